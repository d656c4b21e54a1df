def expected_ms(worker) -> float:
    """Estimate how long a new request would take on this server."""
    # The extra 50 ms makes the queue count even before a latency is known.
    return (worker.active + 1) * (worker.average_ms + 50)


def pick(request, workers):
    """Pick the server that should finish the request first."""
    return min(workers, key=expected_ms)
