# Looks once, and sends everything to whoever was free then.
state = {}

def pick(request, workers):
    if "chosen" not in state:
        state["chosen"] = min(workers, key=lambda worker: worker.active).id
    for worker in workers:
        if worker.id == state["chosen"]:
            return worker
