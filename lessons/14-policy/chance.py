# Random: every server is equally likely.
def pick(request, workers):
    return choice(workers)
