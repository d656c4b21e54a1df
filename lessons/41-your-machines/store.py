# A key-value store replicated with Raft. You write the first two functions.

# Should this node vote for the candidate message.src in the term message.term?
# message.last_term and message.length describe the candidate's log.
def may_vote(node, message):
    log = node.disk["log"]
    is_free = node.disk["vote"] in [None, message.src]
    knows_all = [message.last_term, message.length] >= [last_term(log), len(log)]
    return is_free and knows_all

# May the leader commit a current-term entry that `copies` of the nodes have stored?
def is_safe(copies, machines):
    return 2 * copies > machines

# The rest follows the Raft paper (Ongaro and Ousterhout, 2014). The log is a list of
# [term, command] entries. It is kept on disk, with the current term and the vote.

def on_start(node):
    for name, first in {"term": 0, "vote": None, "log": []}.items():
        node.disk.setdefault(name, first)
    node.state.update({"leader": None, "votes": [], "committed": 0, "applied": 0, "store": {}})
    node.state.update({"next": {}, "same": {}, "waiting": {}})
    wait_for_leader(node)

def wait_for_leader(node):
    node.set_timer("election", randint(150, 299))

def on_timer(node, name):
    if name == "election":
        ask_for_votes(node)
    elif node.state["leader"] == node.id:
        copy_log(node)

# Elections.

def see_term(node, term):
    if term > node.disk["term"]:
        node.disk["term"] = term
        node.disk["vote"] = None
        node.state["leader"] = None

def last_term(log):
    return log[-1][0] if log else 0

def ask_for_votes(node):
    log = node.disk["log"]
    see_term(node, node.disk["term"] + 1)
    node.disk["vote"] = node.id
    node.state["votes"] = [node.id]
    node.broadcast({"type": "vote", "term": node.disk["term"], "last_term": last_term(log), "length": len(log)})
    wait_for_leader(node)
    count_votes(node)

def on_vote(node, message):
    if message.term == node.disk["term"] and may_vote(node, message):
        node.disk["vote"] = message.src
        node.reply(message, {"term": message.term})
        wait_for_leader(node)

def on_vote_ok(node, message):
    if message.term == node.disk["term"] and message.src not in node.state["votes"]:
        node.state["votes"].append(message.src)
        count_votes(node)

def count_votes(node):
    if 2 * len(node.state["votes"]) > len(node.ids) and node.state["leader"] == None:
        node.log(f"leads in term {node.disk['term']}")
        node.state["leader"] = node.id
        node.state["waiting"] = {}
        for other in node.ids:
            node.state["next"][other] = len(node.disk["log"])
            node.state["same"][other] = 0
        node.cancel_timer("election")
        copy_log(node)

# The log.

def copy_log(node):
    log = node.disk["log"]
    for other in node.ids:
        if other != node.id:
            next = node.state["next"][other]
            node.send(other, {
                "type": "append",
                "term": node.disk["term"],
                "index": next,
                "term_before": last_term(log[:next]),
                "entries": log[next:],
                "committed": node.state["committed"],
            })
    node.set_timer("copy", 50)

def on_append(node, message):
    if message.term < node.disk["term"]:
        return
    node.state["leader"] = message.src
    wait_for_leader(node)
    log = node.disk["log"]
    if message.index > len(log) or last_term(log[:message.index]) != message.term_before:
        node.reply(message, {"term": message.term, "fits": False, "length": min(len(log), message.index - 1)})
        return
    end = message.index + len(message.entries)
    if log[message.index:end] != message.entries:
        node.disk["log"] = log[:message.index] + message.entries
    node.reply(message, {"term": message.term, "fits": True, "length": end})
    commit(node, min(message.committed, end))

def on_append_ok(node, message):
    if node.state["leader"] != node.id or message.term != node.disk["term"]:
        return
    node.state["next"][message.src] = message.length
    if message.fits:
        node.state["same"][message.src] = max(message.length, node.state["same"][message.src])
        find_committed(node)

def find_committed(node):
    log = node.disk["log"]
    node.state["same"][node.id] = len(log)
    lengths = sorted(node.state["same"].values(), reverse=True)
    safe = [length for copies, length in enumerate(lengths) if is_safe(copies + 1, len(node.ids))]
    if safe and safe[0] > 0 and log[safe[0] - 1][0] == node.disk["term"]:
        commit(node, safe[0])

def commit(node, length):
    node.state["committed"] = max(length, node.state["committed"])
    for index in range(node.state["applied"], node.state["committed"]):
        answer = apply(node.state["store"], node.disk["log"][index][1])
        node.state["applied"] = index + 1
        if index in node.state["waiting"] and node.state["leader"] == node.id:
            node.reply(node.state["waiting"].pop(index), answer)

# The store.

def apply(store, command):
    held = store.get(command["key"])
    if command["type"] == "write":
        store[command["key"]] = command["value"]
    elif held == None:
        return {"type": "error", "code": 20, "text": "no such key"}
    elif command["type"] == "read":
        return {"value": held}
    elif held != command["from"]:
        return {"type": "error", "code": 22, "text": "it holds another value"}
    else:
        store[command["key"]] = command["to"]
    return {}

def on_message(node, message):
    if message.type in ["read", "write", "cas"]:
        if node.state["leader"] != node.id:
            node.reply(message, {"type": "error", "code": 11, "text": f"ask {node.state['leader']}"})
            return
        node.state["waiting"][len(node.disk["log"])] = message
        node.disk["log"].append([node.disk["term"], message.body])
        find_committed(node)
        copy_log(node)
        return
    see_term(node, message.term)
    if message.type == "vote":
        on_vote(node, message)
    elif message.type == "vote_ok":
        on_vote_ok(node, message)
    elif message.type == "append":
        on_append(node, message)
    elif message.type == "append_ok":
        on_append_ok(node, message)
