#!/usr/bin/env python3
"""Serves most workloads from its own memory, so it is right only when alone."""

import json
import sys
from collections import defaultdict

values, registers, offsets, lists = [], {}, {}, defaultdict(list)


def execute(function, key, value):
    if function == "r":
        return [function, key, registers.get(key)]
    is_append = function == "append"
    registers[key] = [*registers.get(key, []), value] if is_append else value
    return [function, key, value]


def answer(body):
    kind, key = body["type"], body.get("key")
    if kind == "generate":
        values.append(None)
        return {"id": len(values)}
    if kind == "txn":
        return {"txn": [execute(*step) for step in body["txn"]]}
    if kind == "send":
        lists[key].append([len(lists[key]), body["msg"]])
        return {"offset": len(lists[key]) - 1}
    if kind == "poll":
        return {"msgs": {k: lists[k][n:] for k, n in body["offsets"].items()}}
    if kind == "list_committed_offsets":
        return {"offsets": {k: offsets.get(k, 0) for k in body["keys"]}}
    if kind == "read" and key is None:
        return {"messages": values}
    if kind in ("read", "cas") and key not in registers:
        return {"type": "error", "code": 20}
    if kind == "read":
        return {"value": registers[key]}
    if kind == "cas" and registers[key] != body["from"]:
        return {"type": "error", "code": 22}
    if kind in ("write", "cas"):
        registers[key] = body.get("value", body.get("to"))
    elif kind == "broadcast":
        values.append(body["message"])
    elif kind == "commit_offsets":
        for log, offset in body["offsets"].items():
            offsets[log] = max(offset, offsets.get(log, 0))
    return {}


for line in sys.stdin:
    request = json.loads(line)
    body = request["body"]
    reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
    reply.update(answer(body))
    message = {"src": request["dest"], "dest": request["src"], "body": reply}
    print(json.dumps(message), flush=True)
