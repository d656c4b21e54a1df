# Two of three are enough, but nobody can tell which value is newer.
def write_quorum(key, value, w=2):
    return len([node for node in nodes if put(node, key, value, 1)]) >= w

def read_quorum(key, r=2):
    answers = [get(node, key) for node in nodes]
    answers = [held for held in answers if held != no_answer]
    records = [held for held in answers if held != None]
    if len(answers) < r or not records:
        return None
    return max(records, key=lambda held: held.version).value

survive(write_quorum, read_quorum)
