from faultline import Node


class Log(Node):
    def on_send(self, msg):
        log = self.disk.setdefault(msg.key, [])
        log.append(msg.msg)
        self.reply(msg, offset=len(log) - 1)

    def on_poll(self, msg):
        # For msg.offsets = {"k1": 1}, reply with [offset, message] pairs,
        # such as {"k1": [[1, 7], [2, 9]]}.
        self.reply(msg, msgs={})

    def on_commit_offsets(self, msg):
        # Keep the highest offset for each log in msg.offsets.
        self.reply(msg)

    def on_list_committed_offsets(self, msg):
        # For msg["keys"] = ["k1"], reply with a dict such as {"k1": 2}.
        self.reply(msg, offsets={})
