"""A node's look and the items in it, encoded for `hosted/item.rs`."""

from _host import load_library

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Iterable
    from typing import Any

    from library import _widgets as widgets

    type Colour = str | int | None
else:
    widgets = load_library("_widgets")

_text, _colour, _finite = widgets._text, widgets._colour, widgets._finite

SIGNS = ("check", "cross", "minus", "pause", "star")
SIDES = ("left", "right", "above", "below")
PLACES_MAX = 16
ROWS_MAX = 6


def _choice(name: str, value: str | None, choices: tuple[str, ...]) -> str:
    if value is not None and value not in choices:
        raise ValueError(f"{name} must be one of {choices}, not {value!r}")
    return value or ""


def _size(size: int) -> int:
    return widgets._whole("size", size, PLACES_MAX)


def _each(each: float) -> float:
    if _finite("each", each) <= 0:
        raise ValueError(f"each must be more than 0, not {each}")
    return each


def _cell(item: object) -> list[Any]:
    if item is None:
        return ["blank"]
    if not isinstance(item, widgets._Widget):
        return widgets.Chip(item).data
    if item.data[0] not in ("chip", "tile", "text"):
        raise TypeError(
            "a place holds a value, a Chip or a Tile, "
            f"not a {type(item).__name__}"
        )
    return item.data


class Tile(widgets._Widget):
    def __init__(
        self,
        text: object = "",
        colour: Colour = None,
        note: object = "",
        sign: str | None = None,
        solid: bool = True,
    ) -> None:
        self.data = ["tile", _text(text), _colour(colour), bool(solid)]
        self.data += [_text(note), _choice("sign", sign, SIGNS)]


class Slots(widgets._Widget):
    def __init__(
        self,
        items: Iterable[object],
        size: int = 4,
        upright: bool = False,
        widest: str = "",
    ) -> None:
        items = list(items)
        cells = [_cell(item) for item in items[-_size(size) :]]
        kind = "stack" if upright else "slots"
        self.data = [kind, "", "", cells, size, len(items) - len(cells)]
        self.data.append(_text(widest))


class Tray(widgets._Widget):
    def __init__(
        self,
        items: Iterable[object] | dict[Colour, float] | float,
        size: int | None = None,
        each: float = 1,
        text: object = "",
        widest: str = "",
    ) -> None:
        if isinstance(items, (int, float)):
            items = {"blue": items}
        if isinstance(items, dict):
            counts = [
                [_colour(colour), _finite("a tray's count", count)]
                for colour, count in list(items.items())[:PLACES_MAX]
            ]
            size = _size(8 if size is None else size)
            self.data = ["dots", _text(text), "", counts, size, _each(each)]
        else:
            items, size = list(items), _size(3 if size is None else size)
            cells = [_cell(item) for item in items[:size]]
            further = len(items) - len(cells)
            self.data = ["tray", _text(text), "", cells, size, further]
            self.data.append(_text(widest))


class Steps(widgets._Widget):
    def __init__(
        self,
        states: Iterable[object],
        current: object = None,
        colour: Colour = None,
    ) -> None:
        states = list(states)
        widgets._whole("the number of states", len(states), PLACES_MAX)
        if current is not None and current not in states:
            raise ValueError(f"the states are {states}, without {current!r}")
        cells = []
        for state in states:
            if isinstance(state, widgets._Widget):
                cells.append(_cell(state))
            elif state == current:
                cells.append(widgets.Chip(state, colour).data)
            else:
                cells.append(Tile(state).data)
        self.data = ["steps", "", "", cells, len(cells), 0]


class Coins(widgets._Widget):
    def __init__(
        self, count: float, each: float = 10, colour: Colour = "orange"
    ) -> None:
        coins = _finite("a count of coins", count) / _each(each)
        self.data = ["coins", _text(count), _colour(colour), coins]


class Progress(widgets._Widget):
    def __init__(
        self, start: float, end: float, text: object = "", colour: Colour = None
    ) -> None:
        times = [_finite("start", start), _finite("end", end)]
        self.data = ["progress", _text(text), _colour(colour), *times]


class Gauge(widgets._Widget):
    def __init__(
        self,
        value: float,
        between: tuple[float, float] = (0, 1),
        text: object = "",
        colour: Colour = None,
        spread: float = 0,
        mark: float | None = None,
    ) -> None:
        low, high = (_finite("between", end) for end in between)
        if low >= high:
            raise ValueError(f"between takes (low, high), not {between}")
        length = high - low
        self.data = [
            "gauge",
            _text(text) or _text(value),
            _colour(colour),
            round((_finite("a gauge's value", value) - low) / length, 3),
            round(_finite("spread", spread) / length, 3),
            None if mark is None else (_finite("mark", mark) - low) / length,
        ]


class Look:
    def __init__(
        self,
        role: str = "",
        /,
        *,
        name: object = None,
        caption: object = "",
        value: object = None,
        queue: Tray | None = None,
        holds: object = None,
        durable: bool = False,
        crowd: bool = False,
        timer: bool = True,
        hidden: bool = False,
        side: str | None = None,
        **card: Any,
    ) -> None:
        if queue is not None and not isinstance(queue, Tray):
            raise TypeError(f"queue takes a Tray, not a {type(queue).__name__}")
        if value is not None and not isinstance(value, widgets._Widget):
            value = widgets.Text(value)
        if holds is not None:
            card = {"": holds, **card}
        self.data: list[Any] = widgets.Card(role, **card).data
        if len(self.data[-1]) > ROWS_MAX:
            raise ValueError(f"a Look can have {ROWS_MAX} rows")
        look = [
            "" if name is None else _text(name),
            _text(caption or ""),
            None if value is None else value.data,
            None if queue is None else queue.data,
            _choice("side", side, SIDES),
            *map(bool, (durable, crowd, timer, hidden)),
        ]
        self.data.append(look)
