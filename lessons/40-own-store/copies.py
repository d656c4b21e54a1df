from faultline import Node, randint

HEARTBEAT_INTERVAL = 0.05


class Raft(Node):
    """A key-value store on Raft. Edit may_vote and is_safe."""

    def may_vote(self, msg):
        """Should this node vote for the candidate msg.src?

        msg.last_log_term and msg.last_log_index describe the candidate's log.
        """
        is_free = self.disk["vote"] in (None, msg.src)
        theirs = (msg.last_log_term, msg.last_log_index)
        ours = (self.last_log_term(), self.last_log_index())
        return is_free and theirs >= ours

    def is_safe(self, copies):
        """May a current-term entry be committed, given this many copies?"""
        return copies >= 1

    # The rest follows Figure 2 of the Raft paper (Ongaro and Ousterhout, 2014).

    # State

    def on_start(self):
        # Persistent state. A log entry is [term, command]; indexes start at 1.
        self.disk.setdefault("term", 0)
        self.disk.setdefault("vote", None)
        self.disk.setdefault("log", [])

        # Volatile state.
        self.leader = None
        self.votes = set()
        self.committed = 0  # commitIndex
        self.applied = 0  # lastApplied
        self.store = {}  # the state machine

        # Volatile state on leaders.
        self.next_index = {}
        self.match_index = {}

        self.waiting = {}  # command id -> client request to reply to
        self.double_votes = 0
        self.election_timer = self.after(election_timeout(), self.election)
        self.heartbeat_timer = None

    def last_log_index(self):
        return len(self.disk["log"])

    def last_log_term(self):
        return self.term_at(self.last_log_index())

    def term_at(self, index):
        return self.disk["log"][index - 1][0] if index > 0 else 0

    # RequestVote RPC

    def on_request_vote(self, msg):
        if self.check_term(msg.term) and self.may_vote(msg):
            # Not part of Raft: test whether may_vote would vote a second time.
            self.disk["vote"] = self.id
            if self.may_vote(msg):
                self.double_votes += 1

            self.disk["vote"] = msg.src
            self.reply(msg, term=msg.term)
            self.election_timer.restart(election_timeout())

    # AppendEntries RPC

    def on_append_entries(self, msg):
        # 1. Ignore a leader from an earlier term.
        if not self.check_term(msg.term):
            return
        if self.leader != msg.src:
            self.leader = msg.src
            self.propose(self.unanswered())
        self.election_timer.restart(election_timeout())

        # 2. Refuse unless our log has the entry before the new ones.
        log, prev = self.disk["log"], msg.prev_log_index
        if prev > len(log) or self.term_at(prev) != msg.prev_log_term:
            index = min(len(log), prev - 1)
            self.reply(msg, term=msg.term, success=False, index=index)
            return

        # 3, 4. Delete any conflicting entries, and append the new ones.
        last = prev + len(msg.entries)
        if log[prev:last] != msg.entries:
            log[prev:] = msg.entries
        self.reply(msg, term=msg.term, success=True, index=last)

        # 5. Commit what the leader has committed.
        if msg.leader_commit > self.committed:
            self.commit(min(msg.leader_commit, last))

    # Rules for all servers

    def check_term(self, term):
        """Follow a newer term, and return whether this term is current."""
        if term > self.disk["term"]:
            if self.leader == self.id:
                self.election_timer.restart(election_timeout())
            self.disk["term"] = term
            self.disk["vote"] = None
            self.leader = None
        return term == self.disk["term"]

    def commit(self, index):
        self.committed = max(self.committed, index)
        while self.applied < self.committed:
            _, command = self.disk["log"][self.applied]
            self.applied += 1
            result = execute(self.store, command)
            if command["id"] in self.waiting:
                self.reply(self.waiting.pop(command["id"]), **result)

    # Rules for candidates

    def election(self):
        self.disk["term"] += 1
        self.disk["vote"] = self.id
        self.leader = None
        self.votes = {self.id}
        self.broadcast(
            "request_vote",
            term=self.disk["term"],
            last_log_index=self.last_log_index(),
            last_log_term=self.last_log_term(),
        )
        self.election_timer.restart(election_timeout())
        self.count_votes()

    def on_request_vote_ok(self, msg):
        if self.check_term(msg.term):
            self.votes.add(msg.src)
            self.count_votes()

    def count_votes(self):
        if self.leader is None and 2 * len(self.votes) > len(self.ids):
            self.become_leader()

    # Rules for leaders

    def become_leader(self):
        self.log(f"leads in term {self.disk['term']}")
        self.leader = self.id
        self.next_index = dict.fromkeys(self.peers, self.last_log_index() + 1)
        self.match_index = dict.fromkeys(self.peers, 0)
        self.election_timer.cancel()
        self.heartbeat_timer = self.after(HEARTBEAT_INTERVAL, self.heartbeat)
        # The no-op commits whatever earlier leaders left in the log.
        no_op = {"type": "no-op", "id": self.disk["term"]}
        self.propose([no_op, *self.unanswered()])

    def heartbeat(self):
        """Send each follower the entries that it lacks, if any."""
        if self.leader != self.id:
            return
        for peer in self.peers:
            prev = self.next_index[peer] - 1
            self.send(
                peer,
                "append_entries",
                term=self.disk["term"],
                prev_log_index=prev,
                prev_log_term=self.term_at(prev),
                entries=self.disk["log"][prev:],
                leader_commit=self.committed,
            )
        self.heartbeat_timer.restart(HEARTBEAT_INTERVAL)

    def on_append_entries_ok(self, msg):
        if not self.check_term(msg.term) or self.leader != self.id:
            return
        self.next_index[msg.src] = msg.index + 1
        if msg.success and msg.index > self.match_index[msg.src]:
            self.match_index[msg.src] = msg.index
            self.advance_commit_index()

    def advance_commit_index(self):
        """Commit the last current-term entry that has enough copies."""
        for index in range(self.last_log_index(), self.committed, -1):
            copies = 1 + sum(m >= index for m in self.match_index.values())
            is_current = self.term_at(index) == self.disk["term"]
            if is_current and self.is_safe(copies):
                self.commit(index)
                return

    # Clients

    def on_request(self, msg):
        """Propose a client's command. commit() replies once it is applied."""
        number = msg.get("msg_id", randint(0, 999_999_999))
        command_id = f"{msg.src}-{number}"
        self.waiting[command_id] = msg
        self.propose([dict(msg.body, id=command_id)])

    on_read = on_write = on_cas = on_request

    def unanswered(self):
        return [dict(msg.body, id=key) for key, msg in self.waiting.items()]

    def propose(self, commands):
        """Append commands to the log, or forward them to the leader."""
        term, log = self.disk["term"], self.disk["log"]
        if self.leader == self.id:
            # A command that arrives twice must be appended only once.
            known = {command["id"] for _, command in log}
            log.extend([term, c] for c in commands if c["id"] not in known)
            self.advance_commit_index()
            self.heartbeat()
        elif self.leader is not None and commands:
            self.send(self.leader, "forward", term=term, commands=commands)

    def on_forward(self, msg):
        self.check_term(msg.term)
        self.propose(msg.commands)


def election_timeout():
    return randint(150, 299) / 1000


def execute(store, command):
    """Apply a command to the state machine, and return the reply's fields."""
    kind, key = command["type"], command.get("key")
    if kind == "no-op":
        return {}
    if kind == "write":
        store[key] = command["value"]
        return {}
    if key not in store:
        return {"type": "error", "code": 20, "text": "no such key"}
    if kind == "read":
        return {"value": store[key]}
    if store[key] != command["from"]:
        return {"type": "error", "code": 22, "text": "it holds another value"}
    store[key] = command["to"]
    return {}
