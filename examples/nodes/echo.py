#!/usr/bin/env python3
"""An echo node.

faultline test -w echo --bin echo.py --time-limit 5
"""

import json
import sys

for line in sys.stdin:
    request = json.loads(line)
    body = request["body"]
    # Standard output is only for messages, so logs go to standard error.
    print("received", body, file=sys.stderr)

    reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
    if body["type"] == "echo":
        reply["echo"] = body["echo"]
    message = {"src": request["dest"], "dest": request["src"], "body": reply}
    print(json.dumps(message), flush=True)
