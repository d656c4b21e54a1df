"""A coordinator shares a word count among workers that may fail or lag.

It follows Dean and Ghemawat (2004, section 3), with these differences:

- Workers send heartbeats, whereas their master pings the workers.
- Reduce tasks start only after every map. One that cannot fetch a file gives
  up and reports it, instead of waiting to be told of a new copy.
- The first rename wins. They require only that one attempt's output remains.
- A restarted coordinator begins the job again, which they leave to the client.
- There is no combiner, and no preference for a worker that holds the input.
"""

from faultline import *

system(
    "MapReduce",
    duration=24,
    latency=0.2,
    links="Coord-W1 Coord-W2 Coord-W3 Coord-W4",
)
RERUN = param(
    "rerun", "Rerun lost maps", True, help="Even those that had finished."
)
ATOMIC = param(
    "atomic", "Atomic output", True, help="Reducers rename, and never append."
)
BACKUPS = param(
    "backups", "Backup tasks", False, help="Idle workers copy running tasks."
)
WORK = param(
    "work",
    "Task length",
    2.0,
    between=(0.5, 20),
    unit="s",
    help="How long an average task computes for.",
)
scenario("Normal operation")
scenario("A finished mapper crashes", "4s crash W3")
scenario("Lost maps are not rerun", "4s crash W3", rerun=False)
scenario("A reducer appends late", "7s pause W1", "13s resume W1", atomic=False)
scenario("A straggler", "0s degrade W4 4")
scenario("A straggler, with backup tasks", "0s degrade W4 4", backups=True)

# Each map task's piece of the input, which every worker can read.
SPLITS = {
    "M1": "cat dog cat fox owl",
    "M2": "owl cat dog fox",
    "M3": "dog cat owl cat fox dog",
    "M4": "fox cat dog owl cat fox",
    "M5": "cat dog fox cat owl",
    "M6": "dog fox cat dog",
}
MAPS, REDUCES = list(SPLITS), ["R1", "R2"]
TIMEOUT = 2.5  # Seconds of silence after which a worker is taken for dead.


# The job: all that a user of MapReduce has to write.


def map_words(text: str) -> list[tuple[str, int]]:
    return [(word, 1) for word in text.split()]


def reduce_counts(word: str, counts: list[int]) -> int:
    return sum(counts)


# The framework.


def partition(key: str) -> str:
    """The reduce task for a key. A real job would hash the key."""
    return "R1" if key < "f" else "R2"


class Attempt:
    """One execution of a task."""

    def __init__(self, number: int, task: str, started: float) -> None:
        self.number, self.task, self.started = number, task, started


@runs_on("Coord", at=[(0, 0.5)])
class Coordinator(Node):
    """Keeps the job's progress in memory, so a restart begins it afresh."""

    def on_start(self) -> None:
        self.heard = dict.fromkeys(Worker.names, self.now)
        self.idle = set(Worker.names)
        self.running: dict[str, Attempt] = {}  # By worker.
        self.done: dict[str, str] = {}  # The worker that finished each task.
        self.durations: list[float] = []
        self.after(0.5, self.schedule)

    def on_heartbeat(self, msg: Message) -> None:
        self.hear(msg)
        self.schedule()

    def on_report(self, msg: Message) -> None:
        """A report is an early heartbeat, so losing one does no harm."""
        self.hear(msg)
        self.after(0, self.schedule)  # Hear simultaneous reports first.

    def hear(self, msg: Message) -> None:
        """Takes in a worker's account of its latest attempt."""
        worker, attempt = msg.src, self.running.get(msg.src)
        self.heard[worker] = self.now
        if attempt and attempt.number != msg.attempt:
            if self.now - attempt.started > TIMEOUT:
                del self.running[worker]  # It never began, or was forgotten.
        elif attempt and msg.state != "busy":
            del self.running[worker]
            self.forget(msg.missing)
            if msg.state == "done" and attempt.task not in self.done:
                self.accept(worker, attempt)
        if msg.state != "busy" and worker not in self.running:
            self.idle.add(worker)
        if not self.unfinished():
            self.send(worker, "rest")
        else:
            self.drop_silent_workers()

    def accept(self, worker: str, attempt: Attempt) -> None:
        """Makes this the one attempt at its task that the job will use."""
        self.done[attempt.task] = worker
        self.durations.append(self.now - attempt.started)
        self.record("accepted", attempt=attempt.number)

    def drop_silent_workers(self) -> None:
        """Writes off their running tasks and their finished maps."""
        for worker, time in list(self.heard.items()):
            if self.now - time > TIMEOUT:
                del self.heard[worker]
                self.idle.discard(worker)
                self.running.pop(worker, None)
                self.record("silent", worker=worker)
                self.forget([m for m in MAPS if self.done.get(m) == worker])

    def forget(self, maps: list[str]) -> None:
        """These maps' files are out of reach, so they must be made again."""
        for task in maps:
            if RERUN and self.done.pop(task, None):
                self.record("forgotten", task=task)

    def unfinished(self) -> list[str]:
        """The remaining maps or, once there are none, the remaining reduces."""
        reduces = [task for task in REDUCES if task not in self.done]
        if not reduces:
            return []  # The job is over, so a lost map no longer matters.
        return [task for task in MAPS if task not in self.done] or reduces

    def attempts(self, task: str) -> list[Attempt]:
        return [one for one in self.running.values() if one.task == task]

    def schedule(self) -> None:
        """Gives each idle worker a waiting task, or else perhaps a backup."""
        for worker in sorted(self.idle):
            tasks = self.unfinished()
            waiting = [t for t in tasks if not self.attempts(t)]
            if waiting:
                self.assign(worker, waiting[0])
            elif BACKUPS and tasks and (task := self.choose_backup()):
                self.assign(worker, task)

    def choose_backup(self) -> str | None:
        """As in the paper, every task that is left gets a second attempt."""
        for task in self.unfinished():
            if len(self.attempts(task)) == 1:
                return task
        return None

    def assign(self, worker: str, task: str) -> None:
        if task not in MAPS + REDUCES:
            raise ValueError(f'a task is a name such as "M4", not {task!r}')
        number = self.disk["attempts"] = self.disk.get("attempts", 0) + 1
        self.idle.discard(worker)
        self.running[worker] = Attempt(number, task, self.now)
        sources = [[m, self.done[m]] for m in MAPS if m in self.done]
        self.send(worker, "assign", task=task, attempt=number, sources=sources)

    def show(self) -> Look:
        return Look(colour="purple", leader=True, timer=False)


@runs_on(
    "W1 W2 W3 W4", at=[(0.24, 0), (0.8, 0), (0.24, 1), (0.8, 1)], fixed=True
)
class Worker(Node):
    """Runs one attempt at a time, and serves the files that its maps wrote."""

    def on_start(self) -> None:
        self.disk.setdefault("files", {})
        self.attempt, self.task, self.state = 0, "", "idle"
        self.missing: list[str] = []
        self.heartbeats = self.every(1, self.tell, "heartbeat")

    def tell(self, kind: str) -> None:
        status = {"attempt": self.attempt, "state": self.state}
        self.send("Coord", kind, missing=self.missing, **status)

    def on_rest(self, msg: Message) -> None:
        """The job is over."""
        self.heartbeats.cancel()

    async def on_assign(self, msg: Message) -> None:
        if self.state == "busy" or msg.attempt <= self.attempt:
            return
        self.attempt, self.task, self.state = msg.attempt, msg.task, "busy"
        self.missing = []
        self.record("began", task=msg.task, attempt=msg.attempt)
        try:
            if msg.task in MAPS:
                await self.run_map(msg.task)
            else:
                await self.run_reduce(msg.task, msg.sources)
            self.state = "done"
        except Timeout:
            self.state = "failed"
        self.record(self.state, task=msg.task, attempt=msg.attempt)
        self.tell("report")

    async def run_map(self, task: str) -> None:
        pairs = map_words(SPLITS[task])
        await self.compute(size=len(pairs) / 5)
        for reducer in REDUCES:
            self.disk["files"][f"{task}-{reducer}"] = [
                [key, value]
                for key, value in pairs
                if partition(key) == reducer
            ]

    async def run_reduce(self, task: str, sources: list[list[str]]) -> None:
        groups: dict[str, list[int]] = {}
        for key, value in await self.shuffle(task, sources):
            groups.setdefault(key, []).append(value)
        await self.compute(size=1)
        lines = [
            [key, reduce_counts(key, groups[key])] for key in sorted(groups)
        ]
        await self.publish(task, lines)

    async def shuffle(self, task: str, sources: list[list[str]]) -> list[list]:
        """Fetches this reducer's file from every map, all at once."""
        calls = {
            name: self.call(worker, "fetch", file=f"{name}-{task}", timeout=2)
            for name, worker in sources
        }
        pairs = []
        for name, call in calls.items():
            try:
                pairs += (await call).pairs
            except Timeout:
                self.missing.append(name)
        if self.missing:
            raise Timeout(f"no answer for {self.missing}")
        return pairs

    def on_fetch(self, msg: Message) -> None:
        if msg.file in self.disk["files"]:
            self.reply(msg, pairs=self.disk["files"][msg.file])

    async def publish(self, task: str, lines: list[list]) -> None:
        if ATOMIC:
            draft = f"{task}.attempt{self.attempt}"
            await self.call(
                "Output", "write", file=draft, lines=lines, timeout=2
            )
            await self.call("Output", "rename", old=draft, new=task, timeout=2)
        else:
            await self.call(
                "Output", "append", file=task, lines=lines, timeout=2
            )

    async def compute(self, size: float) -> None:
        await self.sleep(WORK * size * self.disk.get("slowdown", 1))

    @command("Give W4 a failing disk", example="W4 4")
    def degrade(self, factor: float = 4) -> None:
        """Makes a worker's later tasks take 1 to 100 times as long."""
        if 1 <= factor <= 100:
            self.disk["slowdown"] = factor
        else:
            self.log("The factor must be between 1 and 100.")

    def show(self) -> Look:
        is_busy = self.state == "busy"
        maps = [file[:2] for file in self.disk["files"] if file.endswith("R1")]
        return Look(
            caption="slow" if self.disk.get("slowdown", 1) > 1 else "",
            value=self.task if is_busy else Text("idle", "grey"),
            colour=task_colour(self.task) if is_busy else None,
            filled=is_busy,
            side="above" if self.id in ("W1", "W2") else "below",
            files=Slots([Chip(m, "blue") for m in maps], size=2),
            timer=False,
        )


@runs_on("Output", shape="storage", at=[(1, 0.5)], reliable=True, fixed=True)
class FileSystem(Node):
    """Stands for a replicated file system. Readers look only at R1 and R2."""

    def on_append(self, msg: Message) -> None:
        self.disk[msg.file] = self.disk.get(msg.file, []) + msg.lines
        self.record("published", task=msg.file, worker=msg.src)
        self.reply(msg)

    def on_write(self, msg: Message) -> None:
        self.disk[msg.file] = msg.lines
        self.reply(msg)

    def on_rename(self, msg: Message) -> None:
        """The first draft gets the name, and later ones are thrown away."""
        lines = self.disk.pop(msg.old, None)
        if lines is not None and msg.new not in self.disk:
            self.disk[msg.new] = lines
            self.record("published", task=msg.new, worker=msg.src)
        if msg.new in self.disk:
            self.reply(msg)

    def show(self) -> Look:
        return Look()


# Properties.

WORDS = " ".join(SPLITS.values()).split()
SEQUENTIAL = {word: WORDS.count(word) for word in sorted(set(WORDS))}


def counts(cluster: Cluster) -> dict[str, int]:
    """What somebody who adds up the published lines finds."""
    totals: dict[str, int] = {}
    for task in REDUCES:
        for word, count in cluster["Output"].disk.get(task, []):
            totals[word] = totals.get(word, 0) + count
    return totals


@invariant(survives="crash pause partition loss duplicate latency")
def correct_counts(cluster: Cluster) -> None:
    """Whatever is published equals a sequential count of the input."""
    totals = counts(cluster)
    for word, expected in SEQUENTIAL.items():
        if partition(word) in cluster["Output"].disk:
            found = totals.get(word, 0)
            assert found == expected, (
                f"The output counts “{word}” {found} times, not {expected}."
            )


@eventually(
    within=12 * WORK + 6,
    survives="crash pause partition loss duplicate latency",
)
def job_finishes(cluster: Cluster) -> None:
    """Every reduce task publishes its output."""
    for task in REDUCES:
        assert task in cluster["Output"].disk, f"{task} has no output."


@metric(unit="s")
def job_time(cluster: Cluster) -> float | None:
    """When the output was complete, or 0 until then."""
    times: dict[str, float] = {}
    for e in cluster.events("published", by=FileSystem):
        times.setdefault(e.task, e.time)
    return round(max(times.values()), 1) if len(times) == len(REDUCES) else None


@metric
def attempts(cluster: Cluster) -> int:
    """Attempts that workers have begun. The job has eight tasks."""
    return cluster.count("began", by=Worker)


@metric
def failed_attempts(cluster: Cluster) -> int:
    """Attempts that gave up because another node did not answer."""
    return cluster.count("failed", by=Worker)


@metric
def intermediate_files(cluster: Cluster) -> int:
    """Files that map tasks have left on the workers' disks."""
    return sum(len(one.disk.get("files", {})) for one in cluster.all(Worker))


# The exercise's checkers.


@checker
def finishes_in_time(cluster: Cluster, lengths: float) -> None:
    """The workers publish the output within so many task lengths."""
    for msg in cluster.received(by=FileSystem):
        if msg.src not in Worker.names:
            text = f"{msg.src} sent Output a {msg.type} message"
            raise Violation(f"{text}, but only workers may.", at=msg.time)
    deadline = lengths * WORK
    seconds = job_time(cluster)
    if seconds is None or seconds > deadline:
        published = cluster.events("published", by=FileSystem)
        done = {e.task for e in published if e.time <= deadline}
        missing = " or ".join(task for task in REDUCES if task not in done)
        detail = f" There was no output from {missing}." if missing else ""
        raise Violation(
            f"The job was unfinished at {deadline:g} s, although an average "
            f"task takes only {WORK:g} s.{detail}",
            at=deadline,
        )


@checker
def no_needless_backups(cluster: Cluster) -> None:
    """A task that a healthy worker has begun is not begun again."""
    degraded = {e.node: e.time for e in cluster.commands("degrade")}
    healthy: dict[str, Event] = {}
    for e in cluster.events("began", by=Worker):
        if first := healthy.get(e.task):
            raise Violation(
                f"{e.node} began {e.task} at {e.time:.1f} s, although the "
                f"healthy {first.node} had begun it at {first.time:.1f} s.",
                at=e.time,
                node=e.node,
            )
        # A worker that degrades during the shuffle then computes slowly.
        if degraded.get(e.node, cluster.now + 1) > e.time + 0.1:
            healthy[e.task] = e


# Pictures.


def task_colour(task: str) -> str:
    return "blue" if task in MAPS else "green"


class Bars:
    """The attempts in view. A job that drags on scrolls out to the left."""

    def __init__(self) -> None:
        self.ends: dict[Event, Event | None] = {}  # By an attempt's beginning.
        self.reported: set[int] = set()
        self.left = 0
        self.right = max(8 * WORK, 8)


@fold(Bars)
def visible_bars(bars: Bars, new: NewEvents) -> None:
    bars.reported.update(msg.attempt for msg in new.received("report"))
    for e in new.events("began", "done", "failed", "crash", by=Worker):
        bars.right = max(8 * WORK, 8 * (e.time // 8 + 1))
        bars.left = max(0, bars.right - max(8 * WORK, 48))
        for began, end in list(bars.ends.items()):
            if end and end.time < bars.left:
                del bars.ends[began]
            elif not end and began.node == e.node and e.kind != "began":
                bars.ends[began] = e
        if e.kind == "began":
            bars.ends[e] = None


def task_bars(cluster: Cluster) -> Timeline:
    """A bar for each attempt, coloured by what has become of it."""
    visible = visible_bars(cluster)
    length = visible.right - visible.left
    bars = Timeline(Worker.names, length, start=visible.left, title="Tasks")
    published = cluster.events("published", by=FileSystem)
    accepted = {e.attempt for e in cluster.events("accepted")}
    lost = lost_attempts(cluster)
    for e, end in visible.ends.items():
        if e.task in MAPS:
            is_used = e.attempt in accepted or e.attempt not in visible.reported
        else:
            is_used = any(
                (p.task, p.worker) == (e.task, e.node) for p in published
            )
        colour = task_colour(e.task)
        if end and (end.kind != "done" or e.attempt in lost):
            colour = "bad"
        elif end and not is_used:
            colour = "grey"
        is_done = end is not None and end.kind == "done"
        bars.span(e.node, e.time, end and end.time, e.task, colour, is_done)
    return bars


def lost_attempts(cluster: Cluster) -> set[int]:
    """Finished maps that were written off, or whose worker is down."""
    status = {e.node: e.kind for e in cluster.faults()}
    forgotten = {e.task: e.index for e in cluster.events("forgotten")}
    return {
        e.attempt
        for e in cluster.events("done", by=Worker)
        if e.task in MAPS
        and (
            status.get(e.node) == "crash" or forgotten.get(e.task, 0) > e.index
        )
    }


@stage
def progress(cluster: Cluster) -> list[object]:
    found = ", ".join(f"{word} {n}" for word, n in counts(cluster).items())
    seconds = job_time(cluster)
    label = f"Done in {seconds:.1f} s" if seconds else "Output"
    return [f"{label}: {found or 'nothing yet'}", task_bars(cluster)]


@stage
def legend(cluster: Cluster) -> list[object]:
    key = {"map": "blue", "reduce": "green", "lost": "bad", "unused": "grey"}
    return [Legend(key)]


@message_style
def style(cluster: Cluster, msg: Event) -> Style:
    if msg.type in ("heartbeat", "rest") or msg.src == msg.dest:
        return Style(hidden=True)
    if msg.type == "assign":
        return Style(msg.task, task_colour(msg.task))
    if msg.type == "report":
        return Style(msg.state, "grey", hollow=True)
    if msg.dest == "Output":
        return Style(msg.type, "green")
    return Style("", "blue" if msg.type == "fetch_ok" else "grey")


@results
def summary(cluster: Cluster) -> list[object]:
    finished = cluster.events("done", by=Worker)
    if seconds := job_time(cluster):
        note = f"{attempts(cluster)} attempts for {len(MAPS + REDUCES)} tasks"
        figure = Figure(f"{seconds:.1f} s", "to finish the job", note=note)
    else:
        files = intermediate_files(cluster)
        figure = Figure(files, "intermediate files written")
    lost = lost_attempts(cluster)
    in_use: dict[str, Event] = {}
    for e in finished:
        if e.task not in in_use or in_use[e.task].attempt in lost:
            in_use[e.task] = e
    rows = []
    for task, text in SPLITS.items():
        cells: list[object] = [task, None, None]
        if e := in_use.get(task):
            colour = "bad" if e.attempt in lost else "blue"
            cells = [f"{task} on {e.node}"]
            for reducer in REDUCES:
                words = [w for w in text.split() if partition(w) == reducer]
                cells.append(Chip(" ".join(words), colour))
        rows.append(cells)
    caption = "Each box is a file, in which every word is paired with a 1."
    return [
        figure,
        Table(["Map", "For R1", "For R2"], rows, caption=caption),
    ]


@narration
def story(cluster: Cluster, e: Event) -> str | None:
    match e.kind:
        case "began":
            first = next(x for x in cluster.events("began") if x.task == e.task)
            again = "" if e is first else "another attempt at "
            return f"{e.node} begins {again}{e.task}."
        case "done" if e.task in MAPS:
            return f"{e.node} finishes {e.task}, and keeps its two files."
        case "failed":
            return f"{e.node} gets no answer, and gives up on {e.task}."
        case "silent":
            return f"The coordinator takes the silent {e.worker} for dead."
        case "forgotten":
            return f"The files of {e.task} are out of reach, so it must rerun."
        case "published":
            return f"{e.worker} publishes the output of {e.task}."
        case "degrade":
            return f"{e.node} is given a failing disk."
    return None
