# Gives up at the first machine that is dead.
last = {"version": 0}

def write_quorum(key, value, w=2):
    last["version"] += 1
    for node in nodes:
        if not put(node, key, value, last["version"]):
            return False
    return True

def read_quorum(key, r=2):
    for node in nodes:
        held = get(node, key)
        if held != no_answer and held != None:
            return held.value
    return None

survive(write_quorum, read_quorum)
