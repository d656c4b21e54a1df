"""Evaluates a protocol's properties, metrics and results after every event.

`hosted/observer.rs` is the other side.
"""

from _host import load_library

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any

    type Origin = type | str | None
    type Keys = tuple[object, ...]
    type Values = tuple[str, ...] | None

_ALWAYS = ("always",)
# Keys of events that no program can record, since its kinds are strings.
_COMMAND, _FAULT, _LOST = ("command",), ("fault",), ("lost",)
_ROLES = (
    "invariant eventually checker metric results narration stage message_style"
)
_SENTENCE_MAX = 200
_FAULTS = {"down": "crash", "paused": "pause", "up": "resume"}


class Event:
    """Something that a node did. Its fields are attributes."""

    index: int
    time: float
    node: str
    kind: str

    def __repr__(self) -> str:
        return f"Event({vars(self)})"


class NodeView:
    """A node's attributes as plain data. One that is down has only its disk."""

    __slots__ = ("__dict__", "_cluster", "_status", "disk", "id")
    _cluster: Cluster
    _status: str
    id: str
    disk: dict[str, Any]

    def __getattr__(self, name: str) -> Any:
        # The node's own attributes of these names come first.
        if name == "status":
            return self._status
        if name == "clock":
            self._cluster._read.add(_ALWAYS)
            return self._cluster._wall_clocks[self.id]
        why = "is down, so it has" if self._status == "down" else "has"
        raise AttributeError(f"{self.id} {why} no attribute {name!r}")


class _Queries:
    """The lists of events. Each is a copy, which the caller may change."""

    _cluster: Cluster

    def events(
        self,
        *kinds: str,
        by: Origin = None,
        last: int | None = None,
        recent: float | None = None,
    ) -> list[Event]:
        return self._list(kinds or (_ALWAYS,), by, last, recent)

    def sent(
        self,
        *types: str,
        by: Origin = None,
        last: int | None = None,
        recent: float | None = None,
    ) -> list[Event]:
        keys = tuple([("send", one) for one in types])
        return self._list(keys or ("send",), by, last, recent)

    def received(
        self,
        *types: str,
        by: Origin = None,
        last: int | None = None,
        recent: float | None = None,
    ) -> list[Event]:
        keys = tuple([("receive", one) for one in types])
        return self._list(keys or ("receive",), by, last, recent)

    def lost(self, *types: str) -> list[Event]:
        self._cluster._file_losses()
        return self._find((_LOST,), "type", types or None)[:]

    def commands(self, *methods: str) -> list[Event]:
        return self._find((_COMMAND,), "kind", methods or None)[:]

    def faults(self) -> list[Event]:
        return self._find((_FAULT,), "node", None)[:]

    def _list(
        self, keys: Keys, by: Origin, last: int | None, recent: float | None
    ) -> list[Event]:
        found = self._find(keys, "node", self._cluster._names(by))
        first = 0
        if last is not None:
            if not isinstance(last, int) or last < 0:
                raise ValueError(f"last= takes a count, not {last!r}")
            first = max(len(found) - last, 0)
        if recent is not None and found:
            earliest, start = found[-1].time - recent, len(found)
            while start > first and found[start - 1].time >= earliest:
                start -= 1
            first = start
        return found[first:]

    def _find(self, keys: Keys, field: str, values: Values) -> list[Event]:
        raise NotImplementedError


class NewEvents(_Queries):
    """The events that a `@fold` function has not been given yet."""

    def __init__(self, cluster: Cluster, given: dict[object, int]) -> None:
        self.cluster = self._cluster = cluster
        # How many events each query has given, before and after this call.
        self._before, self._after = given, dict(given)

    def _find(self, keys: Keys, field: str, values: Values) -> list[Event]:
        found = self.cluster._select(keys, field, values)
        query = keys, field, values
        self._after[query] = len(found)
        return found[self._before.get(query, 0) :]


class _Fold:
    """A `@fold` function's value, and how far it has read."""

    def __init__(self, value: Any) -> None:
        self.value = value
        self.given: dict[object, int] = {}
        self.reads: set[object] = set()
        self.is_stale = True

    def update(self, function: Any, cluster: Cluster, arguments: Any) -> None:
        new = NewEvents(cluster, self.given)
        value = function(self.value, new, *arguments)
        if value is not None:
            self.value = value
        self.given, self.is_stale = new._after, False


class Cluster(_Queries):
    # Only checkers have it.
    last_fault: float

    def __init__(self, classes: dict[str, list[str]]) -> None:
        self._cluster = self
        self._classes = classes
        self._now = 0.0
        self._history: list[Event] = []
        self._nodes: dict[str, NodeView] = {}
        self._wall_clocks: dict[str, float] = {}
        self._incarnations: dict[str, int] = {}
        self._kinds: dict[object, list[Event]] = {_ALWAYS: self._history}
        # Each query's answer, and how many events of each key it has examined.
        self._indexes: dict[object, tuple[list[Event], list[int]]] = {}
        self._folds: dict[object, _Fold] = {}
        self._sends: dict[str, dict[int, Event]] = {}
        # Losses become events only if somebody asks.
        self._losses: list[tuple[float, int, list[Any]]] = []
        # Each event's true vector clock, computed only if somebody asks.
        self._clocks: list[dict[str, int]] = []
        self._latest: dict[str, dict[str, int]] = {}
        # The kinds of event and the nodes that the running function has read,
        # and those that the latest event has changed.
        self._read: set[object] = set()
        self._changed: set[object] = set()
        # The events and commands since the observer last looked.
        self._fresh: list[Event] = []
        # For each variable that a checker watches, its latest value by node.
        self._watched: dict[str, dict[str, object]] = {}

    @property
    def now(self) -> float:
        self._read.add(_ALWAYS)
        return self._now

    @property
    def history(self) -> list[Event]:
        self._read.add(_ALWAYS)
        return self._history

    def __getitem__(self, name: str) -> NodeView:
        self._read.add(("node", name))
        return self._nodes[name]

    def all(self, cls: type) -> list[NodeView]:
        return [self[name] for name in self._classes[cls.__name__]]

    def running(self, cls: type) -> list[NodeView]:
        return [node for node in self.all(cls) if node._status != "down"]

    def count(self, *kinds: str, by: Origin = None) -> int:
        return len(self._select(kinds or (_ALWAYS,), "node", self._names(by)))

    def changes(self, variable: str, by: Origin = None) -> list[Event]:
        if variable not in self._watched:
            raise ValueError(f"no @checker has watches={variable!r}")
        return self._list((("change", variable),), by, None, None)

    def happened_before(self, first: Event, second: Event) -> bool:
        for event in self._history[len(self._clocks) : second.index + 1]:
            clock = dict(self._latest.get(event.node, {}))
            if event.kind == "receive":
                sender = self._clocks[vars(event)["cause"].index]
                for node, index in sender.items():
                    clock[node] = max(index, clock.get(node, -1))
            clock[event.node] = event.index
            self._clocks.append(clock)
            self._latest[event.node] = clock
        known = self._clocks[second.index].get(first.node, -1)
        return first is not second and first.index <= known

    def _find(self, keys: Keys, field: str, values: Values) -> list[Event]:
        return self._select(keys, field, values)

    def _select(self, keys: Keys, field: str, values: Values) -> list[Event]:
        self._read.update(keys)
        return self._index(keys, field, values)

    def _index(self, keys: Keys, field: str, values: Values) -> list[Event]:
        """The events under these keys whose field has one of these values.

        It keeps the list, and looks only at new events the next time.
        """
        if values is None and len(keys) == 1:
            return self._kinds.get(keys[0], [])
        query = keys, field, values
        if query not in self._indexes:
            self._indexes[query] = [], [0] * len(keys)
        found, counts = self._indexes[query]
        new: list[Event] = []
        for place, key in enumerate(keys):
            events = self._kinds.get(key, ())
            if len(events) > counts[place]:
                new += events[counts[place] :]
                counts[place] = len(events)
        if new:
            if values is not None:
                new = [one for one in new if getattr(one, field) in values]
            if len(keys) > 1:
                new.sort(key=lambda event: event.index)
            found += new
        return found

    def _names(self, origin: Origin) -> Values:
        if origin is None:
            return None
        if isinstance(origin, type):
            return tuple(self._classes[origin.__name__])
        if origin in self._nodes:
            return (origin,)
        raise ValueError(f"by= takes a class or a node, not {origin!r}")

    def _file_losses(self) -> None:
        for time, index, messages in self._losses:
            for src, number in messages:
                send = self._index(("send",), "node", (src,))[number - 1]
                event = Event()
                event.__dict__ = {**vars(send), "cause": send}
                event.time, event.index, event.kind = time, index, "lost"
                self._kinds.setdefault(_LOST, []).append(event)
        self._losses = []

    def _fold(self, function: Any, start: Any, arguments: Any) -> Any:
        """A `@fold` function's value, brought up to date."""
        key = function, arguments
        fold = self._folds.get(key)
        if fold is None or fold.is_stale:
            # If the function raises, its half-updated value is forgotten.
            fold = self._folds.pop(key, None) or _Fold(start())
            callers_reads, self._read = self._read, fold.reads
            try:
                fold.update(function, self, arguments)
            finally:
                self._read = callers_reads
                callers_reads.update(fold.reads)
            self._folds[key] = fold
        else:
            self._read.update(fold.reads)
        return fold.value

    def _new(self, node: str, kind: str, fields: dict[str, Any]) -> Event:
        event = Event()
        event.__dict__ = fields
        event.index, event.time = len(self._history), self._now
        event.node, event.kind = node, kind
        self._fresh.append(event)
        return event

    def _file(self, key: object, event: Event) -> None:
        self._changed.add(key)
        self._kinds.setdefault(key, []).append(event)

    def _add(self, node: str, kind: str, fields: dict[str, Any]) -> Event:
        event = self._new(node, kind, fields)
        self._history.append(event)
        self._file(kind, event)
        return event

    def _add_command(self, node: str, order: dict[str, Any]) -> None:
        self._file(_COMMAND, self._new(node, order["type"], order["arguments"]))

    def _add_message(
        self, node: str, kind: str, fields: Any, other: str, serial: int
    ) -> None:
        event = self._add(node, kind, fields)
        self._file((kind, fields["type"]), event)
        if kind == "send":
            fields["src"], fields["dest"] = node, other
            self._sends.setdefault(node, {})[serial] = event
        else:
            fields["src"], fields["dest"] = other, node
            fields["cause"] = self._sends[other][serial]
        # A dictionary that has grown has spare room, and its copy has none.
        event.__dict__ = fields.copy()

    def _update(
        self, name: str, status: str, incarnation: int, state: Any, disk: Any
    ) -> None:
        before = self._nodes.get(name)
        if before is not None and incarnation != self._incarnations[name]:
            self._file(_FAULT, self._add(name, "restart", {}))
        elif before is not None and status != before._status:
            self._file(_FAULT, self._add(name, _FAULTS[status], {}))
        node = self._nodes[name] = NodeView()
        if status != "down":
            node.__dict__ = state
        node.id, node.disk = name, disk
        node._cluster, node._status = self, status
        self._changed.add(("node", name))
        self._incarnations[name] = incarnation
        if self._watched and status != "down":
            self._file_changes(name, {**disk, **state})

    def _file_changes(self, node: str, values: dict[str, Any]) -> None:
        for variable, latest in self._watched.items():
            value = values.get(variable)
            if value != latest.get(node):
                latest[node] = value
                event = Event()
                event.__dict__ = {"value": value, "_variable": variable}
                event.index, event.time = len(self._history), self._now
                event.node, event.kind = node, "change"
                self._file(("change", variable), event)


class Watched:
    """A function of the cluster, called again only if what it read changes."""

    def __init__(self, function: Any) -> None:
        self.function = function
        self.reads: set[object] = {_ALWAYS}
        self.value: Any = None

    def update(self, cluster: Cluster) -> bool:
        """Whether it was called."""
        if self.reads.isdisjoint(cluster._changed):
            return False
        cluster._read = self.reads = set()
        try:
            self.value = self.function(cluster)
        finally:
            # One that reads nothing may be using a cache that another fills.
            self.reads = self.reads or {_ALWAYS}
        return True


class Observer:
    def __init__(
        self,
        definitions: dict[str, Any],
        classes: dict[str, list[str]],
        is_watched: bool,
        is_whole: bool,
    ) -> None:
        self.cluster, self.is_watched = Cluster(classes), is_watched
        self.is_whole = is_whole
        self.roles: dict[str, dict[str, Watched]] = {
            role: {} for role in _ROLES.split()
        }
        seen: list[object] = []
        for name, value in definitions.items():
            role = getattr(value, "faultline_role", None)
            # A second name for a function does not declare it again.
            if isinstance(role, tuple) and value not in seen:
                seen.append(value)
                self.roles[role[0]][name] = Watched(value)
        for checker in self.roles["checker"].values():
            for variable in checker.function.faultline_role[1].split():
                self.cluster._watched[variable] = {}
        self.progress: dict[str, object] = {}
        # What has changed since the last sample.
        self.unsampled: set[object] = set()
        self.metrics: object = None
        self.results: object = None
        self.scenery: Any = None
        if is_watched and (self.roles["stage"] or self.roles["message_style"]):
            self.scenery = load_library("_stage").Scenery(is_whole)

    def listed(self) -> object:
        """The invariants, the liveness properties and the narration."""
        return [
            [
                [name, _sentence(one.function), one.function.faultline_role[1]]
                for name, one in self.roles[role].items()
            ]
            for role in ("invariant", "eventually", "narration")
        ]

    def observe(
        self, now: float, nodes: Any, events: Any, losses: Any
    ) -> object:
        """Between two samples there are no `nodes`."""
        cluster = self.cluster
        cluster._now, cluster._changed = now, self.unsampled
        cluster._fresh = []
        for name, clock, *changes in nodes:
            cluster._wall_clocks[name] = clock
            if changes:
                cluster._update(name, *changes)
        for event in events:
            if len(event) == 3:
                cluster._add(*event)
            elif len(event) == 2:
                cluster._add_command(*event)
            else:
                cluster._add_message(*event)
        if cluster._changed:
            cluster._changed.add(_ALWAYS)
        if losses:
            cluster._losses.append((now, len(cluster._history), losses))
            cluster._changed.add(_LOST)
        for fold in cluster._folds.values():
            if not fold.reads.isdisjoint(cluster._changed):
                fold.is_stale = True
        if nodes:
            self.unsampled = set()
        else:
            cluster._changed = set()
        answer = [
            self.violations() if nodes else None,
            self.new_progress() if nodes else None,
            self.new_metrics() if nodes else None,
            self.new_results() if nodes else None,
            self.new_sentences(),
            self.new_scenery(events, bool(nodes)) if self.scenery else None,
        ]
        return None if answer == [None] * len(answer) else answer

    def violations(self) -> object:
        found, invariants = {}, self.roles["invariant"]
        for name, one in list(invariants.items()):
            try:
                if one.update(self.cluster):
                    _require(one.value, "invariant", name)
            except AssertionError as error:
                found[name] = [_reason(error, one.function), *_clue(error)]
                # A violation is final, so there is no need to look again.
                del invariants[name]
        return found or None

    def new_progress(self) -> object:
        """The liveness properties whose state has changed, by name.

        A state is True, False or a count, with what is being waited for.
        """
        changed = []
        for name, one in self.roles["eventually"].items():
            try:
                if not one.update(self.cluster):
                    continue
                progress = _progress(name, one)
            except AssertionError as error:
                progress = [name, False, str(error), *_clue(error)]
            if progress != self.progress.get(name):
                self.progress[name] = progress
                changed.append(progress)
        return changed or None

    def check(
        self, name: str, limit: float | None, now: float, last_fault: float
    ) -> object:
        """True, or what went wrong and when; None if it is not a checker."""
        if name not in self.roles["checker"]:
            return None
        function, cluster = self.roles["checker"][name].function, self.cluster
        cluster._now, cluster.last_fault = now, last_fault
        limits = [] if limit is None else [limit]
        try:
            _require(function(cluster, *limits), "checker", name)
        except AssertionError as error:
            at = getattr(error, "at", None)
            return [_reason(error, function), at, *_clue(error)]
        return True

    def new_metrics(self) -> object:
        metrics = {}
        for name, one in self.roles["metric"].items():
            one.update(self.cluster)
            metrics[name] = one.value
        if metrics == self.metrics:
            return None
        self.metrics = metrics
        return metrics

    def new_results(self) -> object:
        if not self.is_watched or not self.roles["results"]:
            return None
        *_, one = self.roles["results"].values()
        if not one.update(self.cluster):
            return None
        encode = load_library("_widgets").encode_results
        results = encode(one.value, self.cluster._now)
        if results == self.results:
            return None
        self.results = results
        return results

    def new_scenery(self, events: Any, is_sample: bool) -> object:
        cluster, blocks, styles = self.cluster, None, None
        if is_sample:
            blocks = self.scenery.new_blocks(cluster, self.roles["stage"])
        if self.roles["message_style"]:
            *_, one = self.roles["message_style"].values()
            sends = [
                (event[4], cluster._sends[event[0]][event[4]])
                for event in events
                if event[1] == "send"
            ]
            styles = self.scenery.new_styles(cluster, one.function, sends)
        return None if blocks is None and styles is None else [blocks, styles]

    def new_sentences(self) -> object:
        if not self.is_watched or not self.roles["narration"]:
            return None
        *_, one = self.roles["narration"].values()
        # What it reads must not count against the function that ran last.
        self.cluster._read = set()
        sentences = []
        for event in self.cluster._fresh:
            try:
                sentence = one.function(self.cluster, event)
            except Exception:
                if self.is_whole:
                    raise
                continue  # A learner's class need not send the same fields.
            if sentence is not None and not isinstance(sentence, str):
                raise TypeError("@narration must return a string or None")
            if sentence and sentence not in sentences:
                sentences.append(sentence)
        return [sentence[:_SENTENCE_MAX] for sentence in sentences] or None


def _require(value: object, role: str, name: str) -> None:
    """Makes returning False the same as failing an assertion."""
    if value is False:
        raise AssertionError
    if value is not None and value is not True:
        raise TypeError(
            f"the {role} {name} returned a {type(value).__name__}: "
            "return True or False, or use assert"
        )


def _reason(error: AssertionError, function: Any) -> str:
    return str(error) or f"Violated: {_sentence(function)}."


def _clue(error: AssertionError) -> list[object]:
    return getattr(error, "_clue", [])


def _progress(name: str, one: Watched) -> list[object]:
    *_, is_recurring = one.function.faultline_role[1]
    if not is_recurring:
        _require(one.value, "property", name)
        return [name, True, ""]
    count, why = one.value if isinstance(one.value, tuple) else (one.value, "")
    if type(count) is not int:
        raise TypeError(f"{name} is recurring, so it must return a count")
    return [name, count, str(why)]


def _sentence(function: Any) -> str:
    paragraph = (function.__doc__ or function.__name__).split("\n\n")[0]
    return " ".join(paragraph.split()).rstrip(".")
