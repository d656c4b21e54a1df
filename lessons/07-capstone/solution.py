# Every write gets a higher version. This needs a single writer that never crashes.
last = {"version": 0}

# Returns True if at least w replicas have stored the value.
def write_quorum(key, value, w=2):
    last["version"] += 1
    return store(nodes, key, value, last["version"]) >= w

# Returns the newest value among at least r replies, or None.
def read_quorum(key, r=2):
    answers = [(node, get(node, key)) for node in nodes]
    answers = [(node, held) for node, held in answers if held != no_answer]
    records = [held for node, held in answers if held != None]
    if len(answers) < r or not records:
        return None
    newest = max(records, key=lambda held: held.version)
    # Read repair: update the replicas that are behind.
    behind = [node for node, held in answers if held != newest]
    store(behind, key, newest.value, newest.version)
    return newest.value

# Writes a value to these replicas, and counts the acknowledgements.
def store(machines, key, value, version):
    return len([node for node in machines if put(node, key, value, version)])

survive(write_quorum, read_quorum)
