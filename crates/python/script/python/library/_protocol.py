"""A protocol's declarations as it runs, and the handlers of its nodes.

The crate `faultline-declarations` reads the same declarations from the text.
"""

import builtins

from _host import load_library, load_protocol

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Callable
    from typing import Any

    from library.faultline import Node, _Runtime

    type Function = Callable[..., Any]
else:
    from faultline import Node, _Runtime

# What the engine says about this run.
_RUN: dict[str, Any] = vars(builtins)["_run"]
_PARAMS: dict[str, Any] = _RUN["params"]
CLASSES: dict[str, list[str]] = _RUN["classes"]
IS_WATCHED: bool = _RUN["is_watched"]

_systems: list[str] = []
# The nodes, including those that a `count` leaves out of this run.
_declared: list[str] = []
# What `_settings.py` checks and encodes, which only the observer has to do.
_settings: dict[str, Any] = {}


def system(title: str, *args: object, **options: object) -> None:
    _systems.append(title)


def network(*, fifo: bool | str = False, jitter: float = 0.5) -> None:
    _settings.update(fifo=fifo, jitter=jitter)


def zone(
    name: str,
    nodes: str,
    latency: float | None = None,
    to: dict[str, float] | None = None,
) -> None:
    _settings.setdefault("zones", {})[name] = nodes, latency, to or {}


def sample_every(seconds: float) -> None:
    if not (isinstance(seconds, (int, float)) and 0.001 <= seconds <= 60):
        raise ValueError("sample_every() takes 0.001 to 60 seconds")
    _settings["interval"] = seconds


def scenario(title: str, *commands: str, **params: object) -> None:
    pass


def param(name: str, label: str, default: Any, *_: object, **__: object) -> Any:
    return _PARAMS.get(name, default)


def runs_on(
    names: str, count: int | None = None, *_: object, **__: object
) -> Callable[[type[Node]], type[Node]]:
    def declare(cls: type[Node]) -> type[Node]:
        cls.names = names.split()[:count]
        _declared.extend(names.split())
        if CLASSES.get(cls.__name__) != cls.names:
            fixed = "; ".join(f"{k}: {' '.join(v)}" for k, v in CLASSES.items())
            raise ValueError(
                f"the lesson's protocol.py decides the nodes ({fixed}); "
                "a parameter may change their number"
            )
        return cls

    return declare


def command(label: str, example: str = "") -> Callable[[Function], Function]:
    return lambda method: method


def _marker(role: str, first: Any, detail: object) -> Any:
    """A decorator that works with or without brackets."""

    def mark(function: Any) -> Any:
        if hasattr(function, "faultline_role"):
            raise TypeError(f"@{role} needs a function of its own")
        function.faultline_role = role, first if first is not function else ""
        return function

    if callable(first):
        return mark(first)
    first = first or detail
    return mark


def invariant(function: Any = "", /, survives: str = "") -> Any:
    return _marker("invariant", function, survives)


def eventually(
    within: float, survives: str = "", recurring: bool = False
) -> Any:
    if not (isinstance(within, (int, float)) and 0 < within <= 600):
        raise ValueError(
            "@eventually needs a deadline of up to 600 seconds, "
            "as in @eventually(within=10)"
        )
    return _marker("eventually", "", (survives, within, recurring))


def checker(function: Any = "", /, watches: str = "") -> Any:
    return _marker("checker", function, watches)


class Violation(AssertionError):  # noqa: N818
    def __init__(
        self,
        text: str,
        at: float | None = None,
        node: str | None = None,
        request: Any = None,
        cause: Any = None,
    ) -> None:
        super().__init__(text)
        if node is not None and not any(node in v for v in CLASSES.values()):
            raise ValueError(f"node= takes a node's name, not {node!r}")
        self.at = at
        # The node to look at, the sender and time of its request, and a cause.
        self._clue: list[object] = [node, None, None, None]
        if request is not None:
            if getattr(request, "kind", None) != "send":
                raise TypeError("request= takes an event from cluster.sent()")
            self._clue[:3] = request.dest, request.src, request.time
        if cause is not None:
            if not hasattr(cause, "kind"):
                raise TypeError("cause= takes an event from the cluster")
            variable = getattr(cause, "_variable", None)
            self._clue[3] = [cause.node, cause.time, variable]


def metric(function: Any = "", /, unit: str = "") -> Any:
    return _marker("metric", function, unit)


def results(function: Function) -> Any:
    return _marker("results", function, "")


def stage(function: Function) -> Any:
    return _marker("stage", function, "")


def message_style(function: Function) -> Any:
    return _marker("message_style", function, "")


def narration(function: Function) -> Any:
    return _marker("narration", function, "")


def fold(start: Callable[[], object]) -> Callable[[Function], Function]:
    # Without brackets, `start` is the decorated function, which has parameters.
    code = getattr(start, "__code__", None)
    if not callable(start) or (code and code.co_argcount):
        raise TypeError(
            "@fold needs something that makes the first value, "
            "as in @fold(dict) or @fold(int)"
        )

    def decorate(function: Any) -> Function:
        def value(cluster: Any, *arguments: object) -> object:
            return cluster._cluster._fold(function, start, arguments)

        value.__name__, value.__doc__ = function.__name__, function.__doc__
        return value

    return decorate


def _definitions(program: dict[str, Any], is_whole: bool) -> dict[str, Any]:
    """The program's definitions, over the protocol's unless it is a copy."""
    found = program if is_whole else {**vars(load_protocol()), **program}
    for name, names in CLASSES.items():
        cls = found.get(name)
        if not (isinstance(cls, type) and issubclass(cls, Node)):
            raise NameError(f"this protocol needs class {name}(Node):")
        cls.names = names
    own = [name for name in CLASSES if found[name].__module__ == "__main__"]
    if program and not own:
        raise NameError(
            "this program replaces none of the protocol's classes: "
            f"name yours {' or '.join(CLASSES)}"
        )
    return found


class _Host:
    """Runs one node, and returns its card whenever that has changed."""

    def __init__(self, definitions: dict[str, Any]) -> None:
        self.definitions = definitions
        self.interval = _settings.get("interval") if IS_WATCHED else None
        self.sample = -1
        self.card: list[Any] | None = None

    def on_start(self, node: Any, class_name: str) -> object:
        self.runtime = _Runtime(self.definitions[class_name])
        self.runtime.on_start(node)
        return self.shown()

    def on_message(self, node: Any, msg: Any) -> object:
        self.runtime.on_message(node, msg)
        return None if self.interval and self.can_wait() else self.shown()

    def on_timer(self, node: Any, name: str) -> object:
        self.runtime.on_timer(node, name)
        return self.shown()

    def on_command(self, node: Any, order: dict[str, Any]) -> object:
        self.runtime.node = node
        method = getattr(self.runtime.instance, order["type"])
        self.runtime.run(method, *order["arguments"].values())
        return self.shown()

    def can_wait(self) -> bool:
        """Whether a message has shown it in this interval, and a timer will."""
        sample = self.runtime.node.now_ms / 1000 // self.interval
        if sample != self.sample:
            self.sample = sample
            return False
        return any(timer._period for timer in self.runtime.timers.values())

    def shown(self) -> object:
        card: Any = self.runtime.instance.show() if IS_WATCHED else None
        if card is None:
            return None
        if type(card).__name__ not in ("Card", "Look"):
            raise TypeError("show() must return a Card or a Look")
        if card.data == self.card:
            return None
        self.card = card.data
        return self.card


def _encoded_settings() -> object:
    if not _settings:
        return None
    return load_library("_settings").encode(_declared, **_settings)


def install(
    program: dict[str, Any], is_observer: bool, has_imported: bool
) -> dict[str, Function]:
    """The functions that the system calls, by name.

    `program` is empty where a test suite uses the lesson's protocol alone.
    """
    # Importing the protocol calls system() too.
    is_whole = len(_systems) > has_imported
    definitions = _definitions(program, is_whole)
    if is_observer:
        module = load_library("_observer")
        observer = module.Observer(definitions, CLASSES, IS_WATCHED, is_whole)
        return {
            "_properties": observer.listed,
            "_settings": _encoded_settings,
            "_observe": observer.observe,
            "_check": observer.check,
        }
    host = _Host(definitions)
    names = ("on_start", "on_message", "on_timer", "on_command")
    return {name: getattr(host, name) for name in names}
