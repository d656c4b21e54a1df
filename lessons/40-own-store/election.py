from faultline import Node, randint

HEARTBEAT_INTERVAL = 0.05


def election_timeout():
    return randint(150, 299) / 1000


class Raft(Node):
    def on_start(self):
        self.term = 0
        self.vote = None
        self.leader = None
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

    def start_election(self):
        self.check_term(self.term + 1)
        self.vote = self.id
        self.votes = {self.id}
        self.reset_timer()
        self.broadcast("request_vote", term=self.term)
        self.count_votes()

    def on_request_vote(self, msg):
        is_current = self.check_term(msg.term)
        granted = is_current and self.vote in (None, msg.src)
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
            self.heartbeat()

    def heartbeat(self):
        if self.leader != self.id:
            return
        self.broadcast("append_entries", term=self.term)
        self.after(HEARTBEAT_INTERVAL, self.heartbeat)
        # The timer keeps running, so a deposed leader can stand again.
        self.reset_timer()

    def on_append_entries(self, msg):
        if self.check_term(msg.term):
            self.leader = msg.src
            self.reset_timer()

    def on_request(self, msg):
        """Ignore the clients, since there is no log for their requests yet."""

    on_read = on_write = on_cas = on_request
