seen = {}

def score(worker, request=0):
    wait = worker.active * worker.mean_ms
    return wait + seen.get(worker.id, 0) % 7

def pick(request, workers):
    best = min(workers, key=lambda worker: score(worker, request))
    seen[best.id] = seen.get(best.id, 0) + 1
    return best

def hash(key):
    workers = [struct(id=i, active=(i * 7) % 5, mean_ms=2.5) for i in range(10)]
    return pick(key, workers).id
