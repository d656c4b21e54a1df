def pick(request, workers):
    """Return the server that should handle this request."""
    # Each has id, active (unfinished requests), average_ms and weight.
    return workers[0]
