"""What a protocol shows, encoded for `hosted/widgets.rs`."""

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Iterable
    from typing import Any

COLOURS = ("blue", "green", "orange", "purple", "sky", "olive", "grey", "bad")
# Longer texts, and more items in a row, would not fit on any stage.
TEXT_MAX = 200
ITEMS_MAX = 40
CHART_PARTS_MAX = 12
CUTS_MAX = 8


def _colour(colour: str | int | None) -> str:
    if colour is None:
        return ""
    if isinstance(colour, int):
        return COLOURS[colour % 6]
    if colour not in COLOURS:
        raise ValueError(f"colour must be a number or one of {COLOURS}")
    return colour


def _text(value: object) -> str:
    if value is None:
        return "\u2013"
    if isinstance(value, bool):
        return "yes" if value else "no"
    if isinstance(value, float):
        return f"{value:.1f}"
    return str(value)[:TEXT_MAX]


def _number(label: str, value: object) -> float | None:
    if value is None:
        return None
    if not isinstance(value, (int, float)):
        raise TypeError(
            f"{label!r} takes its present value as a number, "
            f"not a {type(value).__name__}"
        )
    return float(value) if abs(value) < float("inf") else None


def _finite(what: str, value: object) -> float:
    if not isinstance(value, (int, float)):
        raise TypeError(
            f"{what} must be a number, not a {type(value).__name__}"
        )
    if not abs(value) < 1e15:
        raise ValueError(f"{what} must be between -1e15 and 1e15")
    return value


def _whole(what: str, value: object, most: int) -> int:
    if not (isinstance(value, int) and 1 <= value <= most):
        raise ValueError(f"{what} must be a whole number from 1 to {most}")
    return value


class _Widget:
    data: list[Any]


def _items(value: object) -> list[list[Any]]:
    """A value as the items of a row or a cell."""
    if isinstance(value, _Widget):
        return [value.data]
    if isinstance(value, dict):
        value = [f"{key}: {_text(held)}" for key, held in value.items()]
    if isinstance(value, (set, frozenset)):
        value = sorted(value, key=str)
    if not isinstance(value, (list, tuple)):
        return [Text(value, "grey" if value is None else None).data]
    return [
        (item if isinstance(item, _Widget) else Chip(item)).data
        for item in value[-ITEMS_MAX:]
    ] or _items(None)


class Text(_Widget):
    def __init__(self, text: object, colour: str | int | None = None) -> None:
        self.data = ["text", _text(text), _colour(colour)]


class Chip(_Widget):
    def __init__(
        self, text: object, colour: str | int | None = None, solid: bool = True
    ) -> None:
        self.data = ["chip", _text(text), _colour(colour), bool(solid)]


class Bar(_Widget):
    def __init__(
        self, share: float, text: object = "", colour: str | int | None = None
    ) -> None:
        self.data = ["bar", _text(text), _colour(colour), float(share)]


class Countdown(_Widget):
    def __init__(
        self, until: float, length: float, colour: str | int | None = None
    ) -> None:
        self.data = ["countdown", "", _colour(colour), until, length]


class Clock(_Widget):
    def __init__(self) -> None:
        self.data = ["clock"]


class Card:
    def __init__(
        self,
        role: str = "",
        /,
        *,
        colour: str | int | None = None,
        leader: bool = False,
        candidate: bool = False,
        filled: bool = False,
        **rows: object,
    ) -> None:
        flags = [bool(leader), bool(candidate), bool(filled)]
        lines = [[k.replace("_", " "), _items(v)] for k, v in rows.items()]
        self.data: list[Any] = [_text(role), _colour(colour), *flags, lines]


class Figure(_Widget):
    def __init__(
        self,
        value: object,
        words: str,
        colour: str | int | None = None,
        note: str = "",
    ) -> None:
        texts = [_text(value), _text(words)]
        self.data = ["figure", *texts, _colour(colour), _text(note)]


class Table(_Widget):
    def __init__(
        self,
        headings: Iterable[str],
        rows: Iterable[Iterable[object]],
        scrolls: bool = False,
        caption: str = "",
        title: str = "",
    ) -> None:
        shown = list(rows)[-10 if scrolls else -ITEMS_MAX :]
        cells = [[_items(cell) for cell in row] for row in shown]
        self.data = ["table", [_text(one) for one in headings], cells, scrolls]
        self.data += [_text(caption), _text(title)]


class Chart(_Widget):
    """Holds the present values; `hosted/charts.rs` keeps their past."""

    def __init__(
        self,
        title: str,
        unit: str = "",
        length: float = 30,
        faults: bool = True,
    ) -> None:
        if not (isinstance(length, (int, float)) and 1 <= length <= 600):
            raise ValueError("a chart's length must be 1 to 600 seconds")
        self._parts: list[list[Any]] = []
        self.data = ["chart", _text(title), _text(unit), length, self._parts]
        self.data += [not faults, None]

    def line(
        self,
        label: str,
        value: float | None,
        colour: str | int | None = None,
        filled: bool = False,
        stacked: bool = False,
    ) -> None:
        self._add("line", label, _number(label, value), colour, filled, stacked)

    def rate(
        self,
        label: str,
        count: float,
        colour: str | int | None = None,
        filled: bool = False,
        stacked: bool = False,
    ) -> None:
        self._add("rate", label, _number(label, count), colour, filled, stacked)

    def now(
        self, label: str, colour: str | int | None = None, unit: str = ""
    ) -> None:
        labels = [part[1] for part in self._parts if part[0] != "state"]
        if label not in labels:
            raise ValueError(f"the lines are {labels}, without {label!r}")
        self.data[-1] = [label, _colour(colour), _text(unit)]

    def limit(self, label: str, value: float | None) -> None:
        self._add("limit", label, _number(label, value), None)

    def state(
        self, lane: str, text: object, colour: str | int | None = None
    ) -> None:
        self._add("state", lane, "" if text is None else _text(text), colour)

    def _add(
        self,
        kind: str,
        label: str,
        value: object,
        colour: str | int | None,
        filled: bool = False,
        stacked: bool = False,
    ) -> None:
        key = [kind, _text(label)]
        if any(part[:2] == key for part in self._parts):
            raise ValueError(f"this chart already has the {kind} {label!r}")
        if len(self._parts) == CHART_PARTS_MAX:
            raise ValueError(
                f"a chart can have {CHART_PARTS_MAX} lines and lanes"
            )
        look = [_colour(colour), bool(filled), bool(stacked)]
        self._parts.append([*key, value, *look])


class Timeline(_Widget):
    def __init__(
        self,
        lanes: Iterable[str],
        length: float = 10,
        start: float | None = None,
        title: str = "Timeline",
        caption: str = "",
    ) -> None:
        self._lanes = [_text(lane) for lane in lanes]
        self._items: list[list[Any]] = []
        self._cuts: list[list[Any]] = []
        self._length = length
        self.data = ["timeline", self._lanes, self._items, start, length]
        self.data += [_text(title), _text(caption), self._cuts]

    def span(
        self,
        lane: str,
        start: float,
        end: float | None,
        text: object = "",
        colour: str | int | None = None,
        solid: bool = True,
    ) -> None:
        self._add("span", lane, start, end, _text(text), colour, solid)

    def mark(
        self,
        lane: str,
        time: float,
        text: object = "",
        colour: str | int | None = None,
        solid: bool = True,
    ) -> None:
        self._add("mark", lane, time, time, _text(text), colour, solid)

    def arrow(
        self,
        lane: str,
        start: float,
        to: str,
        end: float | None,
        colour: str | int | None = None,
        solid: bool = True,
        text: object = "",
        lost: bool = False,
    ) -> None:
        self._check(to)
        self._add("arrow", lane, start, end, to, colour, solid)
        if text != "" or lost:
            self._items[-1] += [_text(text), bool(lost)]

    def cut(
        self,
        times: dict[str, float],
        text: object = "",
        colour: str | int | None = "purple",
    ) -> None:
        for lane in times:
            self._check(lane)
        moments = [
            [lane, _finite("a cut's time", times[lane])]
            for lane in self._lanes
            if lane in times
        ]
        self._cuts.append([moments, _text(text), _colour(colour)])
        del self._cuts[:-CUTS_MAX]

    def _check(self, lane: str) -> None:
        if lane not in self._lanes:
            raise ValueError(f"the lanes are {self._lanes}, without {lane!r}")

    def _add(
        self,
        kind: str,
        lane: str,
        start: float,
        end: float | None,
        text: str,
        colour: str | int | None,
        solid: bool,
    ) -> None:
        self._check(lane)
        item = [kind, lane, start, end, text, _colour(colour), bool(solid)]
        self._items.append(item)

    def _trim(self, now: float) -> None:
        """Drops what has scrolled out of view, which keeps the tape small."""
        ends = [now if one[3] is None else one[3] for one in self._items]
        last = min(now, max(ends, default=now))
        first = last - self._length if self.data[3] is None else self.data[3]
        kept = [one for one in self._items if one[3] is None or one[3] >= first]
        self._items[:] = sorted(kept, key=lambda one: one[2])


def encode_results(blocks: Iterable[object], now: float) -> list[list[Any]]:
    encoded: list[list[Any]] = []
    for block in blocks:
        if isinstance(block, Timeline):
            block._trim(now)
        if isinstance(block, Chart) and any(
            other[:2] == block.data[:2] for other in encoded
        ):
            raise ValueError(f"two charts have the title {block.data[1]!r}")
        if block is not None:
            widget = block if isinstance(block, _Widget) else Text(block)
            if widget.data[0] in ("legend", "region", "link"):
                raise TypeError(f"a {type(block).__name__} belongs in @stage")
            encoded.append(widget.data)
    return encoded
