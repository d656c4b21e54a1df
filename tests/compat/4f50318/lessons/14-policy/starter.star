# Each request goes to the worker that this returns.
# A worker has id, active (requests under way), average_ms and weight.
def pick(request, workers):
    return workers[0]
