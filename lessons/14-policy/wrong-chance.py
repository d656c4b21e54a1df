import random


def pick(request, workers):
    """Random: a third of the requests still go to the slow server."""
    return random.choice(workers)
