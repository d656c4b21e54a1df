from faultline import Node, randint

HEARTBEAT_INTERVAL = 0.05


def election_timeout():
    return randint(150, 299) / 1000


class Raft(Node):
    def on_start(self):
        self.term = 0
        self.vote = None
        self.leader = None
        self.timer = self.after(election_timeout(), self.start_election)

    def reset_timer(self):
        self.timer.restart(election_timeout())

    def start_election(self):
        pass
