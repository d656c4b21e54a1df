# Raft. Edit may_vote and is_safe.

# Should this node vote for message.src?
# Its log: message.last_term and .length.
def may_vote(node, message):
    log = node.disk["log"]
    is_free = node.disk["vote"] in [None, message.src]
    knows_all = [message.last_term, message.length] >= [last_term(log), len(log)]
    return is_free and knows_all

# May a current-term entry be committed?
def is_safe(copies, machines):
    return 2 * copies > machines

# The rest follows the Raft paper (Ongaro and Ousterhout, 2014). The log is a list of
# [term, command] entries. It is kept on disk, with the current term and the vote.

def on_start(node):
    for name, first in {"term": 0, "vote": None, "log": []}.items():
        node.disk.setdefault(name, first)
    node.state.update({"leader": None, "votes": [], "committed": 0, "applied": 0, "store": {}})
    node.state.update({"next": {}, "same": {}, "waiting": {}, "double_votes": 0})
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
        # A leader has no election timer, so it needs one when it steps down.
        if node.state["leader"] == node.id:
            wait_for_leader(node)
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
        # This tests may_vote and is not part of Raft: would it grant a second vote?
        node.disk["vote"] = node.id
        if may_vote(node, message):
            node.state["double_votes"] += 1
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
        for other in node.ids:
            node.state["next"][other] = len(node.disk["log"])
            node.state["same"][other] = 0
        node.cancel_timer("election")
        # The no-op commits whatever earlier leaders left in the log.
        propose(node, [{"type": "no-op", "id": node.disk["term"]}] + unanswered(node))

# The log.

# Only the leader appends; a follower forwards. The id keeps a command from being appended twice.
def propose(node, commands):
    leader = node.state["leader"]
    if leader == node.id:
        known = [command["id"] for _, command in node.disk["log"]]
        for command in commands:
            if command["id"] not in known:
                node.disk["log"].append([node.disk["term"], command])
        find_committed(node)
        copy_log(node)
    elif leader != None and commands:
        node.send(leader, {"type": "forward", "term": node.disk["term"], "commands": commands})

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
    if node.state["leader"] != message.src:
        node.state["leader"] = message.src
        propose(node, unanswered(node))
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
        command = node.disk["log"][index][1]
        answer = apply(node.state["store"], command)
        node.state["applied"] = index + 1
        if command["id"] in node.state["waiting"]:
            node.reply(node.state["waiting"].pop(command["id"]), answer)

# The store.

# The node that received a request replies once it has applied the command.
def on_request(node, message):
    number = message.body.get("msg_id", randint(0, 999999999))
    id = f"{message.src}-{number}"
    node.state["waiting"][id] = message
    propose(node, [dict(message.body, id=id)])

def unanswered(node):
    return [dict(message.body, id=id) for id, message in node.state["waiting"].items()]

def apply(store, command):
    if command["type"] == "no-op":
        return {}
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
        on_request(node, message)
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
    elif message.type == "forward":
        propose(node, message.commands)
