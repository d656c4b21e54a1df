def pick(request, workers):
    """Least connections, reversed: the busiest server gets even more."""
    return max(workers, key=lambda worker: worker.active)
