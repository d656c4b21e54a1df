chosen = None


def pick(request, workers):
    """Find the least busy server once, and send it every request."""
    global chosen
    if chosen is None:
        chosen = min(workers, key=lambda worker: worker.active).id
    return next((worker for worker in workers if worker.id == chosen), None)
