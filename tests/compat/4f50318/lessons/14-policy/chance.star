# By lot: each with the same chance.
def pick(request, workers):
    return choice(workers)
