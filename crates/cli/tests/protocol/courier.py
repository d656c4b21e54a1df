"""A sender resends each word until the store has acknowledged it."""

from faultline import (
    Node,
    Violation,
    checker,
    command,
    eventually,
    param,
    runs_on,
    scenario,
    system,
)

system("Courier", duration=6, latency=0.05)
RETRY = param("retry", "Retry", True)
scenario("Broken on purpose", "1s say A hi", "2s crash Store", retry=False)


@runs_on("A")
class Sender(Node):
    def on_start(self):
        self.disk.setdefault("words", [])
        if RETRY:
            self.every(1, self.flush)

    @command("Say a word", example="A hi")
    def say(self, word: str):
        """Sends a word to the store."""
        self.disk["words"].append(word)
        self.flush()

    def flush(self):
        for word in self.disk["words"]:
            self.send("Store", "put", word=word)

    def on_put_ok(self, msg):
        self.disk["words"] = [w for w in self.disk["words"] if w != msg.word]


@runs_on("Store", fixed=True)
class Store(Node):
    def on_put(self, msg):
        self.record("stored", word=msg.word)
        self.reply(msg, word=msg.word)


@eventually(within=2, survives="crash pause partition loss latency")
def all_stored(cluster):
    """The store gets every word."""
    stored = {event.word for event in cluster.events("stored", by=Store)}
    for order in cluster.commands("say"):
        assert order.word in stored, f"Store lacks {order.word}."


@checker
def falls_silent(cluster, seconds):
    """Resending stops."""
    last = max(cluster.last_fault, *(one.time for one in cluster.commands()))
    for msg in cluster.sent("put"):
        if msg.time > last + seconds:
            raise Violation(f"A sent {msg.word} yet again.", at=msg.time)
