import protocol


class Proposer(protocol.Proposer):
    def on_start(self):
        super().on_start()
        # P: tell Q regularly that you are alive.
        # Q: notice when P has been silent for too long, and take over.

    def propose(self):
        # Every ballot starts here, including the first and each retry.
        # A leader keeps starting them even after a decision, which is harmless.
        # Only the current leader should go on.
        super().propose()
