"""Raft with awaited RPCs, a no-op per term, and followers that refuse."""

import random

from faultline import Node, Timeout


class Raft(Node):
    def on_start(self):
        saved = self.disk.get("saved", [0, None, []])
        self.term, self.voted_for, entries = saved
        self.entries = list(entries)
        self.leader = None
        self.committed = 0
        self.matched = {}
        self.pending = {}
        self.values = {}
        self.alarm = self.after(random.uniform(0.15, 0.3), self.campaign)

    def save(self):
        self.disk["saved"] = [self.term, self.voted_for, list(self.entries)]

    def snooze(self):
        self.alarm.restart(random.uniform(0.15, 0.3))

    def observe(self, term):
        if term > self.term:
            if self.leader == self.id:
                self.snooze()
            self.term, self.voted_for, self.leader = term, None, None
            self.pending.clear()
            self.save()

    def term_of(self, index):
        return self.entries[index - 1]["term"] if index else 0

    def position(self):
        return [self.term_of(len(self.entries)), len(self.entries)]

    def campaign(self):
        self.observe(self.term + 1)
        self.voted_for = self.id
        self.save()
        self.snooze()
        ballots = {self.id}
        for peer in self.peers:
            self.spawn(self.canvass(peer, self.term, ballots))

    async def canvass(self, peer, term, ballots):
        try:
            reply = await self.call(peer, "vote", term=term, at=self.position())
        except Timeout:
            return
        self.observe(reply.term)
        if reply.granted and self.term == term and self.leader is None:
            ballots.add(peer)
            if len(ballots) > len(self.ids) // 2:
                self.lead()

    def on_vote(self, msg):
        self.observe(msg.term)
        granted = (
            msg.term == self.term
            and self.voted_for in (None, msg.src)
            and msg.at >= self.position()
        )
        if granted:
            self.voted_for = msg.src
            self.save()
            self.snooze()
        self.reply(msg, term=self.term, granted=granted)

    def lead(self):
        self.leader = self.id
        self.alarm.cancel()
        self.matched = {}
        self.add(None)
        for peer in self.peers:
            self.spawn(self.replicate(peer, self.term))

    def add(self, command):
        self.entries.append({"term": self.term, "command": command})
        self.save()

    async def replicate(self, peer, term):
        start = len(self.entries) - 1
        while self.term == term:
            batch = self.entries[start:]
            try:
                reply = await self.call(
                    peer,
                    "append",
                    timeout=0.08,
                    term=term,
                    start=start,
                    before=self.term_of(start),
                    batch=batch,
                    committed=self.committed,
                )
            except Timeout:
                continue
            self.observe(reply.term)
            if self.term != term:
                return
            if reply.success:
                start = self.matched[peer] = start + len(batch)
                self.tally(start)
                await self.sleep(0.04)
            else:
                start -= 1

    def tally(self, index):
        copies = 1 + sum(m >= index for m in self.matched.values())
        if copies > len(self.ids) // 2 and self.term_of(index) == self.term:
            self.apply_up_to(index)

    def on_append(self, msg):
        self.observe(msg.term)
        success = False
        if msg.term == self.term:
            self.leader = msg.src
            self.snooze()
            is_known = msg.start <= len(self.entries)
            success = is_known and self.term_of(msg.start) == msg.before
        if success:
            for index, entry in enumerate(msg.batch, msg.start + 1):
                is_new = index > len(self.entries)
                if is_new or self.term_of(index) != entry["term"]:
                    self.entries[index - 1 :] = [entry]
                    self.save()
            self.apply_up_to(min(msg.committed, msg.start + len(msg.batch)))
        self.reply(msg, term=self.term, success=success)

    def apply_up_to(self, index):
        while self.committed < index:
            command = self.entries[self.committed]["command"]
            self.committed += 1
            result = command and self.execute(command)
            if self.committed in self.pending:
                self.reply(self.pending.pop(self.committed), **result)

    def execute(self, command):
        key = command["key"]
        match command:
            case {"type": "write", "value": value}:
                self.values[key] = value
            case _ if key not in self.values:
                return {"type": "error", "code": 20}
            case {"type": "read"}:
                return {"value": self.values[key]}
            case {"from": old, "to": new} if self.values[key] == old:
                self.values[key] = new
            case _:
                return {"type": "error", "code": 22}
        return {}

    def on_read(self, msg):
        if self.leader == self.id:
            self.add(msg.body)
            self.pending[len(self.entries)] = msg
        else:
            self.reply(msg, "error", code=11, text="not the leader")

    on_write = on_cas = on_read
