# Whoever is likely to be done first: few requests under way, and quick ones.
def pick(request, workers):
    return min(workers, key=lambda worker: (worker.active + 1) * (worker.average_ms + 50))
