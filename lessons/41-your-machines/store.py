"""A key-value store replicated with Raft (Ongaro and Ousterhout, 2014).

The log is a list of [term, command] entries. It is kept on disk, with the
current term and the vote.
"""

import random
from collections.abc import Callable

from faultline import Message, Node

# Maelstrom's error codes
UNAVAILABLE = 11
NO_SUCH_KEY = 20
MISMATCH = 22


def last_term(log: list) -> int:
    return log[-1][0] if log else 0


class Raft(Node):
    def on_start(self) -> None:
        self.disk.setdefault("term", 0)
        self.disk.setdefault("vote", None)
        self.disk.setdefault("log", [])
        self.leader = None
        self.votes = set()
        self.committed = 0  # the number of committed entries
        self.applied = 0  # the number of entries applied to the store
        self.store = {}
        self.next_index = {}  # for each node, the next entry to send
        self.matched = {}  # for each node, how many entries it has stored
        self.waiting = {}  # the clients' requests, by log index
        self._timer = None
        self.wait_for_leader()

    @property
    def term(self) -> int:
        return self.disk["term"]

    def is_majority(self, count: int) -> bool:
        return 2 * count > len(self.ids)

    def set_timer(self, seconds: float, callback: Callable[[], None]) -> None:
        """Restart the timer: for heartbeats if we lead, else for elections."""
        if self._timer is not None:
            self._timer.cancel()
        self._timer = self.after(seconds, callback)

    # Elections

    def wait_for_leader(self) -> None:
        self.set_timer(random.randint(150, 299) / 1000, self.start_election)

    def see_term(self, term: int) -> None:
        """Become a follower if a later term has begun."""
        if term > self.term:
            if self.leader == self.id:
                self.wait_for_leader()
            self.disk["term"] = term
            self.disk["vote"] = None
            self.leader = None

    def start_election(self) -> None:
        log = self.disk["log"]
        self.see_term(self.term + 1)
        self.disk["vote"] = self.id
        self.votes = {self.id}
        self.broadcast(
            "vote", term=self.term, last_term=last_term(log), length=len(log)
        )
        self.wait_for_leader()
        self.count_votes()

    def on_vote(self, msg: Message) -> None:
        self.see_term(msg.term)
        log = self.disk["log"]
        is_free = self.disk["vote"] in (None, msg.src)
        up_to_date = (msg.last_term, msg.length) >= (last_term(log), len(log))
        if msg.term == self.term and is_free and up_to_date:
            self.disk["vote"] = msg.src
            self.reply(msg, term=self.term)
            self.wait_for_leader()

    def on_vote_ok(self, msg: Message) -> None:
        self.see_term(msg.term)
        if msg.term == self.term and msg.src not in self.votes:
            self.votes.add(msg.src)
            self.count_votes()

    def count_votes(self) -> None:
        if self.leader is None and self.is_majority(len(self.votes)):
            self.log(f"leads in term {self.term}")
            self.leader = self.id
            self.waiting = {}
            self.next_index = dict.fromkeys(self.ids, len(self.disk["log"]))
            self.matched = dict.fromkeys(self.ids, 0)
            self.replicate()

    # Log replication

    def replicate(self) -> None:
        """Send each follower the entries that it lacks, or just a heartbeat."""
        log = self.disk["log"]
        for peer in self.peers:
            index = self.next_index[peer]
            self.send(
                peer,
                "append",
                term=self.term,
                index=index,
                term_before=last_term(log[:index]),
                entries=log[index:],
                committed=self.committed,
            )
        self.set_timer(0.05, self.replicate)

    def on_append(self, msg: Message) -> None:
        self.see_term(msg.term)
        if msg.term < self.term:
            return
        self.leader = msg.src
        self.wait_for_leader()
        log, start = self.disk["log"], msg.index
        if start > len(log) or last_term(log[:start]) != msg.term_before:
            retry_from = min(len(log), start - 1)
            self.reply(msg, term=self.term, fits=False, length=retry_from)
            return
        end = start + len(msg.entries)
        if log[start:end] != msg.entries:
            log[start:] = msg.entries
        self.reply(msg, term=self.term, fits=True, length=end)
        self.commit(min(msg.committed, end))

    def on_append_ok(self, msg: Message) -> None:
        self.see_term(msg.term)
        if self.leader != self.id or msg.term != self.term:
            return
        self.next_index[msg.src] = msg.length
        if msg.fits:
            self.matched[msg.src] = max(msg.length, self.matched[msg.src])
            self.advance_commit()

    def advance_commit(self) -> None:
        """Commit what a majority has, if it ends in the current term."""
        log = self.disk["log"]
        self.matched[self.id] = len(log)
        lengths = sorted(self.matched.values(), reverse=True)
        on_majority = lengths[len(self.ids) // 2]
        if last_term(log[:on_majority]) == self.term:
            self.commit(on_majority)

    def commit(self, length: int) -> None:
        self.committed = max(length, self.committed)
        while self.applied < self.committed:
            _, command = self.disk["log"][self.applied]
            kind, fields = self.apply(command)
            if self.leader == self.id and self.applied in self.waiting:
                self.reply(self.waiting.pop(self.applied), kind, **fields)
            self.applied += 1

    # The store

    def propose(self, msg: Message) -> None:
        """Append a client's request to the log. It is answered on commit."""
        if self.leader != self.id:
            self.reply(
                msg, "error", code=UNAVAILABLE, text=f"ask {self.leader}"
            )
            return
        log = self.disk["log"]
        self.waiting[len(log)] = msg
        log.append([self.term, msg.body])
        self.advance_commit()
        self.replicate()

    on_read = on_write = on_cas = propose

    def apply(self, command: dict) -> tuple[str, dict]:
        """Execute a command, and return the type and fields of the reply."""
        key = command["key"]
        if command["type"] == "write":
            self.store[key] = command["value"]
            return "write_ok", {}
        if key not in self.store:
            return "error", {"code": NO_SUCH_KEY, "text": "no such key"}
        if command["type"] == "read":
            return "read_ok", {"value": self.store[key]}
        if self.store[key] != command["from"]:
            return "error", {"code": MISMATCH, "text": "it holds another value"}
        self.store[key] = command["to"]
        return "cas_ok", {}
