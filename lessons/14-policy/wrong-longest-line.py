# The right idea, the wrong way round: whoever has most to do gets more.
def pick(request, workers):
    return max(workers, key=lambda worker: worker.active)
