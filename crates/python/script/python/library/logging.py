"""The everyday part of `logging`. Records go to the program's output."""

import sys

from _host import now_ns

TYPE_CHECKING = False
if TYPE_CHECKING:
    from typing import Any

NOTSET, DEBUG, INFO, WARNING, ERROR, CRITICAL = 0, 10, 20, 30, 40, 50
WARN, FATAL = WARNING, CRITICAL
BASIC_FORMAT = "%(levelname)s:%(name)s:%(message)s"
_NAMES = ["NOTSET", "DEBUG", "INFO", "WARNING", "ERROR", "CRITICAL"]


def getLevelName(level: int) -> str:
    return (
        _NAMES[level // 10] if level in range(0, 60, 10) else f"Level {level}"
    )


def _number(level: int | str) -> int:
    return _NAMES.index(level) * 10 if isinstance(level, str) else level


class _Record(dict[str, object]):
    def __missing__(self, field: str) -> int:
        # Such as lineno or thread.
        return 0


class Formatter:
    def __init__(
        self,
        fmt: str | None = None,
        datefmt: str | None = None,
        style: str = "%",
    ) -> None:
        self._fmt, self._style = fmt or "%(message)s", style

    def format(self, record: _Record) -> str:
        return (
            self._fmt.format_map(record)
            if self._style == "{"
            else self._fmt % record
        )


class Handler:
    def __init__(self, stream: object = None) -> None:
        self.level = NOTSET
        self.formatter = Formatter()

    def setLevel(self, level: int | str) -> None:
        self.level = _number(level)

    def setFormatter(self, formatter: Formatter) -> None:
        self.formatter = formatter

    def emit(self, record: _Record) -> None:
        print(self.formatter.format(record))


StreamHandler = Handler


class NullHandler(Handler):
    def emit(self, record: _Record) -> None:
        pass


class Logger:
    def __init__(self, name: str, parent: Logger | None = None) -> None:
        self.name, self.parent = name, parent
        self.level = NOTSET if parent else WARNING
        self.handlers: list[Handler] = []
        self.propagate, self.disabled = True, False

    def setLevel(self, level: int | str) -> None:
        self.level = _number(level)

    def addHandler(self, handler: Handler) -> None:
        self.handlers.append(handler)

    def getEffectiveLevel(self) -> int:
        inherits = self.level == NOTSET and self.parent
        return inherits.getEffectiveLevel() if inherits else self.level

    def isEnabledFor(self, level: int) -> bool:
        is_disabled = self.disabled or level <= _disabled_up_to
        return not is_disabled and level >= self.getEffectiveLevel()

    def getChild(self, suffix: str) -> Logger:
        return getLogger(f"{self.name}.{suffix}" if self.parent else suffix)

    def hasHandlers(self) -> bool:
        return bool(self._all_handlers())

    def _all_handlers(self) -> list[Handler]:
        above = (
            self.parent._all_handlers()
            if self.parent and self.propagate
            else []
        )
        return self.handlers + above

    def log(
        self, level: int, message: object, *args: object, **options: Any
    ) -> None:
        if not self.isEnabledFor(level):
            return
        seconds = now_ns() / 1e9
        record = _Record(
            name=self.name,
            levelno=level,
            levelname=getLevelName(level),
            message=str(message) % args if args else str(message),
            created=seconds,
            asctime=f"{seconds:.3f}",
        )
        for handler in self._all_handlers() or [Handler()]:
            if level >= handler.level:
                handler.emit(record)

    def debug(self, message: object, *args: object, **options: Any) -> None:
        self.log(DEBUG, message, *args)

    def info(self, message: object, *args: object, **options: Any) -> None:
        self.log(INFO, message, *args)

    def warning(self, message: object, *args: object, **options: Any) -> None:
        self.log(WARNING, message, *args)

    def error(self, message: object, *args: object, **options: Any) -> None:
        self.log(ERROR, message, *args)

    def critical(self, message: object, *args: object, **options: Any) -> None:
        self.log(CRITICAL, message, *args)

    def exception(self, message: object, *args: object, **options: Any) -> None:
        self.log(ERROR, message, *args)
        self.log(ERROR, "%r", sys.exc_info()[1])


_disabled_up_to = NOTSET
root = Logger("root")
_loggers = {"": root}
log, debug, info, warning = root.log, root.debug, root.info, root.warning
error, critical, exception = root.error, root.critical, root.exception


def getLogger(name: str | None = None) -> Logger:
    name = name or ""
    if name not in _loggers:
        _loggers[name] = Logger(name, getLogger(name.rpartition(".")[0]))
    return _loggers[name]


def disable(level: int = CRITICAL) -> None:
    global _disabled_up_to
    _disabled_up_to = level


def basicConfig(
    *,
    level: int | str | None = None,
    format: str = BASIC_FORMAT,
    style: str = "%",
    **options: Any,
) -> None:
    root.handlers = [Handler()]
    root.handlers[0].setFormatter(Formatter(format, style=style))
    if level is not None:
        root.setLevel(level)
