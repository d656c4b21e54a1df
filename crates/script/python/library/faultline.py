"""`Node`, built on the three handler functions. `faultline.pyi` documents it."""

import builtins

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Callable, Coroutine, Generator
    from typing import Any

__all__ = ["Call", "Message", "Node", "Timeout", "Timer"]

# Messages are the engine's records; `struct()` makes one.
Message = type(vars(builtins)["struct"]())


class Timeout(Exception):
    pass


class Timer:
    __slots__ = ("_args", "_callback", "_name", "_period", "_runtime")

    def __init__(
        self,
        runtime: _Runtime,
        name: str,
        callback: Callable[..., object],
        args: tuple[object, ...] = (),
        period: float | None = None,
    ) -> None:
        self._runtime, self._callback, self._args = runtime, callback, args
        self._period = period
        # The stage shows the name, and setting a name again would restart that timer.
        self._name, count = name, 1
        while self._name in runtime.timers:
            count += 1
            self._name = f"{name} {count}"

    def _start(self, seconds: float) -> Timer:
        if not isinstance(seconds, (int, float)):
            raise TypeError("a timer takes the number of seconds first")
        self._runtime.node.set_timer(self._name, seconds * 1000)
        self._runtime.timers[self._name] = self
        return self

    def _fire(self) -> None:
        if self._period is not None:
            self._start(self._period)
        self._runtime.run(self._callback, *self._args)

    def cancel(self) -> None:
        if self._runtime.timers.get(self._name) is self:
            del self._runtime.timers[self._name]
            self._runtime.node.cancel_timer(self._name)


class Call:
    """A result that arrives later. Awaiting it suspends the handler until then."""

    __slots__ = ("_outcome", "_waiting")

    def __init__(self) -> None:
        self._outcome: list[Any] = []
        self._waiting: list[Callable[[], object]] = []

    def _finish(self, outcome: object) -> None:
        self._outcome.append(outcome)
        for resume in self._waiting:
            resume()

    def __await__(self) -> Generator[Call, None, Any]:
        if not self._outcome:
            yield self
        if isinstance(self._outcome[0], Timeout):
            raise self._outcome[0]
        return self._outcome[0]


class Node:
    # The instance's __dict__ is `node.state`, so our own state must stay out of it.
    __slots__ = ("__dict__", "_runtime")
    _runtime: _Runtime

    @property
    def id(self) -> Any:
        return self._runtime.node.id

    @property
    def ids(self) -> Any:
        return self._runtime.node.ids

    @property
    def peers(self) -> list[str]:
        return [other for other in self.ids if other != self.id]

    @property
    def neighbours(self) -> Any:
        return self._runtime.node.neighbours

    @property
    def now(self) -> Any:
        return self._runtime.node.now_ms / 1000

    @property
    def disk(self) -> Any:
        return self._runtime.node.disk

    def on_start(self) -> object:
        pass

    def on_message(self, msg: Any) -> object:
        is_reply = "in_reply_to" in msg or msg.type.endswith(("_ok", "error"))
        if is_reply:
            return None
        raise NotImplementedError(
            f"{type(self).__name__} received a message of type {msg.type!r}: "
            f"write def {_handler_name(msg)}(self, msg):"
        )

    def send(self, to: str, type: str, /, **fields: object) -> None:
        self._runtime.node.send(to, _body(type, fields))

    def broadcast(self, type: str, /, **fields: object) -> None:
        self._runtime.node.broadcast(_body(type, fields))

    def reply(self, msg: Any, type: str | None = None, /, **fields: object) -> None:
        self._runtime.node.reply(msg, fields if type is None else _body(type, fields))

    def call(
        self,
        to: str,
        type: str,
        /,
        *,
        timeout: float = 1.0,
        on_reply: Callable[[Any], object] | None = None,
        on_timeout: Callable[[], object] | None = None,
        **fields: object,
    ) -> Call:
        runtime, call = self._runtime, Call()
        runtime.last_id = msg_id = runtime.last_id + 1

        def answered(reply: object) -> None:
            timer.cancel()
            if on_reply:
                runtime.run(on_reply, reply)
            call._finish(reply)

        def expired() -> None:
            del runtime.calls[to, msg_id]
            if on_timeout:
                runtime.run(on_timeout)
            call._finish(Timeout(f"{to} did not reply to {type} within {timeout} s"))

        runtime.node.send(to, _body(type, fields | {"msg_id": msg_id}))
        timer = Timer(runtime, f"{type} timeout", expired)._start(timeout)
        runtime.calls[to, msg_id] = answered
        return call

    def after(
        self, seconds: float, callback: Callable[..., object], *args: object
    ) -> Timer:
        return Timer(self._runtime, _name(callback), callback, args)._start(seconds)

    def every(
        self, seconds: float, callback: Callable[..., object], *args: object
    ) -> Timer:
        if isinstance(seconds, (int, float)) and seconds < 0.001:
            raise ValueError("every() needs a period of at least 0.001 seconds")
        timer = Timer(self._runtime, _name(callback), callback, args, seconds)
        return timer._start(seconds)

    def sleep(self, seconds: float) -> Call:
        call = Call()
        Timer(self._runtime, "sleep", call._finish, (None,))._start(seconds)
        return call

    def log(self, text: object) -> None:
        self._runtime.node.log(str(text))


def _body(kind: object, fields: dict[str, object]) -> dict[str, object]:
    if not isinstance(kind, str):
        raise TypeError('give the type as a string and then the fields: "add", delta=1')
    return {"type": kind, **fields}


def _name(callback: object) -> str:
    if not callable(callback):
        raise TypeError("pass the function itself, without (): self.flush")
    return str(getattr(callback, "__name__", "timer")).replace("<lambda>", "timer")


def _handler_name(msg: Any) -> str:
    return "on_" + str(msg.type).replace("-", "_")


class _Runtime:
    """Turns the three handler functions into calls of one `Node`'s methods."""

    def __init__(self, cls: type[Node]) -> None:
        self.instance = cls.__new__(cls)
        self.instance._runtime = self
        self.node: Any = None
        self.timers: dict[str, Timer] = {}
        self.calls: dict[tuple[str, int], Callable[[Any], None]] = {}
        self.last_id = 0

    def on_start(self, node: Any) -> None:
        self.node = node
        # A reply to an earlier incarnation must not match a new request.
        self.last_id = int(node.now_ms * 1000)
        self.instance.__dict__ = node.state
        type(self.instance).__init__(self.instance)
        self.run(self.instance.on_start)

    def on_message(self, node: Any, msg: Any) -> None:
        self.node = node
        answered = self.calls.pop((msg.src, msg.get("in_reply_to")), None)
        if answered:
            answered(msg)
            return
        name = _handler_name(msg)
        handler = None if name == "on_start" else getattr(self.instance, name, None)
        self.run(handler or self.instance.on_message, msg)

    def on_timer(self, node: Any, name: str) -> None:
        self.node = node
        self.timers.pop(name)._fire()

    def run(self, callback: Callable[..., Any], *args: object) -> None:
        result = callback(*args)
        if type(result).__name__ == "coroutine":
            self.resume(result)

    def resume(self, handler: Coroutine[Call, None, object]) -> None:
        try:
            awaited = handler.send(None)
        except StopIteration:
            return
        awaited._waiting.append(lambda: self.resume(handler))


def _install_handlers(program: dict[str, Any]) -> None:
    """Defines the handler functions for a program's last subclass of `Node`."""
    classes = [
        value
        for value in program.values()
        if isinstance(value, type) and issubclass(value, Node) and value is not Node
    ]
    if classes and "on_message" not in program:
        runtime = _Runtime(classes[-1])
        for name in ("on_start", "on_message", "on_timer"):
            program[name] = getattr(runtime, name)


def __getattr__(name: str) -> object:
    # A system's built-ins can be imported, so that outside editors know them.
    if name.startswith("_") or name not in vars(builtins):
        raise AttributeError(f"faultline has no {name} in this system")
    return vars(builtins)[name]
