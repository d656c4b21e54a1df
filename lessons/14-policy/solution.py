# Pick the server that should finish first: few active requests and low latency.
def pick(request, workers):
    return min(workers, key=lambda worker: (worker.active + 1) * (worker.average_ms + 50))
