from faultline import Node, Timeout


class Log(Node):
    """Each log has a leader, which stores it and assigns its offsets."""

    def leader_of(self, key):
        return self.ids[sum(key.encode()) % len(self.ids)]

    async def at_leader(self, action, key, value=None):
        """Run one of the last four methods on the key's leader."""
        leader = self.leader_of(key)
        if leader == self.id:
            return getattr(self, action)(key, value)
        reply = await self.call(
            leader, "forward", action=action, key=key, value=value, timeout=1.5
        )
        return reply.result

    def on_forward(self, msg):
        self.reply(msg, result=getattr(self, msg.action)(msg.key, msg.value))

    def give_up(self, msg):
        # Code 0 admits that the leader may have executed the request.
        self.reply(msg, "error", code=0, text="the leader did not answer")

    async def on_send(self, msg):
        try:
            offset = await self.at_leader("append", msg.key, msg.msg)
        except Timeout:
            return self.give_up(msg)
        self.reply(msg, offset=offset)

    async def on_poll(self, msg):
        msgs = {}
        for key, start in msg.offsets.items():
            try:
                msgs[key] = await self.at_leader("fetch", key, start)
            except Timeout:
                return self.give_up(msg)
        self.reply(msg, msgs=msgs)

    async def on_commit_offsets(self, msg):
        for key, offset in msg.offsets.items():
            try:
                await self.at_leader("commit", key, offset)
            except Timeout:
                return self.give_up(msg)
        self.reply(msg)

    async def on_list_committed_offsets(self, msg):
        offsets = {}
        for key in msg["keys"]:
            try:
                offset = await self.at_leader("committed", key)
            except Timeout:
                return self.give_up(msg)
            if offset is not None:
                offsets[key] = offset
        self.reply(msg, offsets=offsets)

    def append(self, key, message):
        log = self.disk.setdefault(f"log {key}", [])
        log.append(message)
        return len(log) - 1

    def fetch(self, key, start):
        return list(enumerate(self.disk.get(f"log {key}", [])))[start:]

    def commit(self, key, offset):
        self.disk[f"committed {key}"] = max(offset, self.committed(key) or 0)

    def committed(self, key, _=None):
        return self.disk.get(f"committed {key}")
