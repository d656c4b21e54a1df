"""Raft as functions on a clock tick, with a leader that answers all clients."""

from faultline import randint

TICK_MS = 50


def on_start(node):
    node.disk.update({"term": 0, "vote": None, "entries": []} | node.disk)
    node.state.update(leader=None, committed=0, role="follower")
    node.state.update(store={}, results={})
    postpone(node)
    node.set_timer("tick", randint(1, TICK_MS))


def postpone(node):
    node.state["deadline"] = node.now_ms + randint(150, 300)


def last_entry(log):
    return [log[-1][0] if log else 0, len(log)]


def on_timer(node, name):
    node.set_timer(name, TICK_MS)
    state, disk = node.state, node.disk
    if state["role"] == "leader":
        push(node)
    elif node.now_ms >= state["deadline"]:
        disk.update(term=disk["term"] + 1, vote=node.id)
        state.update(role="candidate", leader=None, voters=[node.id])
        postpone(node)
        last = last_entry(disk["entries"])
        node.broadcast({"type": "elect", "term": disk["term"], "last": last})


def push(node):
    postpone(node)
    log = node.disk["entries"]
    for peer, length in node.state["agreed"].items():
        message = {
            "type": "push",
            "term": node.disk["term"],
            "base": last_entry(log[:length]),
            "rest": log[length:],
            "committed": node.state["committed"],
        }
        node.send(peer, message)


def on_message(node, message):
    if message.type in ("read", "write", "cas"):
        propose(node, message.body | {"client": message.src})
    elif message.type == "relay":
        if node.state["role"] == "leader":
            propose(node, message.command)
    elif message.term < node.disk["term"]:
        node.send(message.src, {"type": "stale", "term": node.disk["term"]})
    else:
        if message.term > node.disk["term"]:
            node.disk.update(term=message.term, vote=None)
            node.state.update(role="follower", leader=None)
        if message.type in HANDLERS:
            HANDLERS[message.type](node, message)


def propose(node, command):
    if node.state["role"] == "leader":
        node.disk["entries"].append([node.disk["term"], command])
        push(node)
    elif node.state["leader"]:
        node.send(node.state["leader"], {"type": "relay", "command": command})


def elect(node, message):
    is_fit = message.last >= last_entry(node.disk["entries"])
    if is_fit and node.disk["vote"] is None:
        node.disk["vote"] = message.src
        postpone(node)
        node.send(message.src, {"type": "ballot", "term": message.term})


def ballot(node, message):
    state = node.state
    if state["role"] == "candidate" and message.src not in state["voters"]:
        state["voters"].append(message.src)
        if len(state["voters"]) > len(node.ids) / 2:
            agreed = {peer: 0 for peer in node.ids if peer != node.id}
            state.update(role="leader", leader=node.id, agreed=agreed)
            push(node)


def pushed(node, message):
    node.state.update(role="follower", leader=message.src)
    postpone(node)
    log, start = node.disk["entries"], message.base[1]
    if last_entry(log[:start]) != message.base:
        return
    end = start + len(message.rest)
    if log[start:end] != message.rest:
        log[start:] = message.rest
    commit(node, min(end, message.committed))
    node.send(message.src, {"type": "ack", "term": message.term, "end": end})


def ack(node, message):
    if node.state["role"] != "leader" or message.end == 0:
        return
    agreed = node.state["agreed"]
    agreed[message.src] = max(agreed[message.src], message.end)
    copies = 1 + sum(end >= message.end for end in agreed.values())
    is_current = node.disk["entries"][message.end - 1][0] == message.term
    if is_current and copies > len(node.ids) / 2:
        commit(node, message.end)


def commit(node, end):
    state = node.state
    for _, command in node.disk["entries"][state["committed"] : end]:
        state["committed"] += 1
        name = f"{command['client']} {command['msg_id']}"
        if name not in state["results"]:
            state["results"][name] = execute(state["store"], command)
        if state["role"] == "leader":
            answer = state["results"][name] | {"in_reply_to": command["msg_id"]}
            node.send(command["client"], answer)


def execute(store, command):
    kind, key = command["type"], command["key"]
    if kind != "write" and key not in store:
        return {"type": "error", "code": 20}
    if kind == "read":
        return {"type": "read_ok", "value": store[key]}
    if kind == "cas" and store[key] != command["from"]:
        return {"type": "error", "code": 22}
    store[key] = command["to" if kind == "cas" else "value"]
    return {"type": f"{kind}_ok"}


HANDLERS = {"elect": elect, "ballot": ballot, "push": pushed, "ack": ack}
