# Quorums of two, without any repair.
last = {"version": 0}

def write_quorum(key, value, w=2):
    last["version"] += 1
    stored = 0
    for node in nodes:
        if put(node, key, value, last["version"]):
            stored += 1
    return stored >= w

def read_quorum(key, r=2):
    answers = [get(node, key) for node in nodes]
    answers = [held for held in answers if held != no_answer]
    records = [held for held in answers if held != None]
    if len(answers) < r or not records:
        return None
    return max(records, key=lambda held: held.version).value

survive(write_quorum, read_quorum)
