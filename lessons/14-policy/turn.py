turn = 0


def pick(request, workers):
    """Round robin: give each server a request in turn."""
    global turn
    worker = workers[turn % len(workers)]
    turn += 1
    return worker
