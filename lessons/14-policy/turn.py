# Round robin: remember which server is next.
state = {"next": 0}

def pick(request, workers):
    worker = workers[state["next"] % len(workers)]
    state["next"] += 1
    return worker
