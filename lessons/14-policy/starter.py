# Return the server that should handle this request.
# Each has id, active (unfinished requests), average_ms and weight.
def pick(request, workers):
    return workers[0]
