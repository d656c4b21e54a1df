# Trusts the list of machines that answered a second ago, and needs them all.
last = {"version": 0}

def write_quorum(key, value, w=2):
    last["version"] += 1
    machines = alive()
    return len([node for node in machines if put(node, key, value, last["version"])]) == len(machines)

def read_quorum(key, r=2):
    answers = [get(node, key) for node in nodes]
    answers = [held for held in answers if held != no_answer]
    records = [held for held in answers if held != None]
    if len(answers) < r or not records:
        return None
    return max(records, key=lambda held: held.version).value

survive(write_quorum, read_quorum)
