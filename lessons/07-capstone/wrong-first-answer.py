# Writes well, but reads whatever the first machine says.
last = {"version": 0}

def write_quorum(key, value, w=2):
    last["version"] += 1
    return len([node for node in nodes if put(node, key, value, last["version"])]) >= w

def read_quorum(key, r=2):
    for node in nodes:
        held = get(node, key)
        if held != no_answer and held != None:
            return held.value
    return None

survive(write_quorum, read_quorum)
