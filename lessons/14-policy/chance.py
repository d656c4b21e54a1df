import random


def pick(request, workers):
    """Random: every server is equally likely."""
    return random.choice(workers)
