from faultline import Node, randint

HEARTBEAT_INTERVAL = 0.05


def election_timeout():
    return randint(150, 299) / 1000


class Raft(Node):
    def on_start(self):
        self.term = 0
        self.vote = None
        self.entries = []
        self.leader = None
        self.committed = 0
        self.votes = set()
        self.timer = self.after(election_timeout(), self.start_election)

    def reset_timer(self):
        self.timer.restart(election_timeout())

    def check_term(self, term):
        """Adopt a newer term, and return whether this term is current."""
        if term > self.term:
            self.term = term
            self.vote = None
            self.leader = None
        return term == self.term

    def term_at(self, index):
        return self.entries[index - 1][0] if index else 0

    def last_entry(self):
        index = len(self.entries)
        return [self.term_at(index), index]

    def start_election(self):
        self.check_term(self.term + 1)
        self.vote = self.id
        self.votes = {self.id}
        self.reset_timer()
        self.broadcast("request_vote", term=self.term, last=self.last_entry())
        self.count_votes()

    def on_request_vote(self, msg):
        is_current = self.check_term(msg.term)
        is_free = self.vote in (None, msg.src)
        granted = is_current and is_free and msg.last >= self.last_entry()
        if granted:
            self.vote = msg.src
            self.reset_timer()
        self.reply(msg, term=self.term, granted=granted)

    def on_request_vote_ok(self, msg):
        if self.check_term(msg.term) and msg.granted:
            self.votes.add(msg.src)
            self.count_votes()

    def count_votes(self):
        if self.leader is None and 2 * len(self.votes) > len(self.ids):
            self.leader = self.id
            index = len(self.entries) + 1
            self.next_index = dict.fromkeys(self.peers, index)
            self.match_index = dict.fromkeys(self.peers, 0)
            self.heartbeat()

    def heartbeat(self):
        if self.leader != self.id:
            return
        for peer in self.peers:
            prev = self.next_index[peer] - 1
            self.send(
                peer,
                "append_entries",
                term=self.term,
                prev=prev,
                prev_term=self.term_at(prev),
                entries=self.entries[prev:],
                committed=self.committed,
            )
        self.after(HEARTBEAT_INTERVAL, self.heartbeat)
        # The timer keeps running, so a deposed leader can stand again.
        self.reset_timer()

    def on_append_entries(self, msg):
        success = False
        if self.check_term(msg.term):
            self.leader = msg.src
            self.reset_timer()
            success = self.accept(msg)
        # Committed entries always match, so a retry can start after them.
        index = msg.prev + len(msg.entries) if success else self.committed
        self.reply(msg, term=self.term, success=success, index=index)

    def accept(self, msg):
        log, last = self.entries, msg.prev + len(msg.entries)
        if msg.prev > len(log) or self.term_at(msg.prev) != msg.prev_term:
            return False
        # A delayed message must not remove newer entries.
        if log[msg.prev : last] != msg.entries:
            log[msg.prev :] = msg.entries
        self.commit(min(msg.committed, last))
        return True

    def on_append_entries_ok(self, msg):
        if self.check_term(msg.term) and self.leader == self.id:
            self.next_index[msg.src] = msg.index + 1
            if msg.success:
                self.match_index[msg.src] = msg.index
                self.count_copies()

    def count_copies(self):
        stored = sorted([len(self.entries), *self.match_index.values()])
        index = stored[(len(stored) - 1) // 2]  # a majority has this entry
        if self.term_at(index) == self.term:
            self.commit(index)

    def commit(self, index):
        self.committed = max(self.committed, index)

    def on_request(self, msg):
        self.append(msg.body)

    on_read = on_write = on_cas = on_request

    def append(self, command):
        if self.leader == self.id:
            self.entries.append([self.term, command])
            self.count_copies()
