#!/usr/bin/env python3
"""An echo node that makes the mistake that its argument names."""

import json
import os
import sys
import time

mistake = sys.argv[1]
# This buffers even if PYTHONUNBUFFERED is set.
stdout = os.fdopen(1, "w", closefd=False)


def send(src, dest, body):
    message = json.dumps({"src": src, "dest": dest, "body": body})
    print(message, file=stdout, flush=mistake != "unflushed")


if mistake == "never-reads":
    time.sleep(600)
for line in sys.stdin:
    request = json.loads(line)
    me, body = request["dest"], request["body"]
    if mistake == "silent":
        continue
    if body["type"] == "gossip":
        send(me, me, body)
        send(me, me, body)
        continue
    reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
    if body["type"] == "init":
        send(me, request["src"], reply)
        continue
    send(me, request["src"], {**reply, "echo": body["echo"]})
    if mistake == "debug":
        print("got a request", flush=True)
    elif mistake == "crash":
        print(body["missing"])
    elif mistake == "killed":
        os.kill(os.getpid(), 9)
    elif mistake == "stops-reading":
        time.sleep(600)
    elif mistake == "storm":
        send(me, me, {"type": "gossip"})
    while mistake == "endless":
        stdout.write("x" * 4096)
