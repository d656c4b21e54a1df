# By lot: a third of the requests still goes to the slow worker.
def pick(request, workers):
    return choice(workers)
