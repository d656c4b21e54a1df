"""What a protocol draws around its nodes, encoded for `hosted/scenery.rs`."""

from _host import load_library

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Iterable
    from typing import Any

    from library import _widgets as widgets
    from library._observer import Cluster, Event, Watched

    type Colour = str | int | None
else:
    widgets = load_library("_widgets")

_text, _colour = widgets._text, widgets._colour

BOARDS = ("grid", "table", "timeline")
BOARDS_MAX = 3
BLOCKS_MAX = 40
CELLS_MAX = 64
COLUMNS_MAX = 16
KEY_MAX = 8


def _key(meanings: dict[str, Colour]) -> list[list[str]]:
    if not isinstance(meanings, dict) or len(meanings) > KEY_MAX:
        raise ValueError(
            f"a key is a dictionary of up to {KEY_MAX} colours, "
            'as in {"retry": "orange"}'
        )
    return [[_text(label), _colour(one)] for label, one in meanings.items()]


def _nodes(names: Iterable[str]) -> list[str]:
    classes = load_library("_protocol").CLASSES
    known = [name for members in classes.values() for name in members]
    names = names.split() if isinstance(names, str) else list(names)
    for name in names:
        if name not in known:
            raise ValueError(f"the nodes are {known}, without {name!r}")
    return names


class Legend(widgets._Widget):
    def __init__(self, key: dict[str, Colour], note: str = "") -> None:
        self.data = ["legend", _text(note), _key(key)]


class Region(widgets._Widget):
    def __init__(
        self,
        name: str,
        nodes: Iterable[str],
        colour: Colour = None,
        note: str = "",
    ) -> None:
        self.data = ["region", _text(name), _colour(colour), _nodes(nodes)]
        self.data.append(_text(note))


class Link(widgets._Widget):
    def __init__(
        self,
        source: str,
        target: str,
        text: object = "",
        colour: Colour = None,
        arrow: bool = False,
        solid: bool = True,
    ) -> None:
        ends = _nodes([source, target])
        self.data = ["link", _text(text), _colour(colour), ends]
        self.data += [bool(arrow), bool(solid)]


class Grid(widgets._Widget):
    def __init__(
        self,
        cells: Iterable[object],
        columns: int,
        title: str = "",
        key: dict[str, Colour] | None = None,
    ) -> None:
        cells = list(cells)
        if len(cells) > CELLS_MAX:
            raise ValueError(
                f"a grid can have {CELLS_MAX} cells, not {len(cells)}"
            )
        widgets._whole("columns", columns, COLUMNS_MAX)
        items = [[] if one is None else widgets._items(one) for one in cells]
        self.data = ["grid", _text(title), items, columns, _key(key or {})]


class Style:
    def __init__(
        self,
        label: object = None,
        colour: Colour = None,
        detail: object = "",
        hollow: bool | None = None,
        hidden: bool = False,
    ) -> None:
        self.data = [
            None if label is None else _text(label),
            _colour(colour),
            _text(detail),
            None if hollow is None else bool(hollow),
            bool(hidden),
        ]


def _encode(blocks: object, now: float) -> list[list[Any]]:
    if not isinstance(blocks, (list, tuple)):
        raise TypeError("@stage must return a list")
    encoded = []
    for block in blocks:
        if isinstance(block, str):
            block = widgets.Text(block)
        if isinstance(block, widgets.Timeline):
            block._trim(now)
        kind = block.data[0] if isinstance(block, widgets._Widget) else None
        if kind in ("text", "legend", "region", "link", *BOARDS):
            encoded.append(block.data)
        elif block is not None:
            raise TypeError(
                "@stage can show a sentence, Legend, Region, Link, Grid, "
                f"Table or Timeline, but not a {type(block).__name__}"
            )
    return encoded


class Scenery:
    """Calls the `@stage` and `@message_style` functions for the observer.

    Unless the program `is_whole`, their exceptions are ignored: a learner's
    class need not have the attributes or send the fields that they expect.
    """

    def __init__(self, is_whole: bool) -> None:
        self.is_whole = is_whole
        self.pictures: dict[str, list[list[Any]]] = {}
        self.blocks: list[list[Any]] = []

    def new_blocks(
        self, cluster: Cluster, functions: dict[str, Watched]
    ) -> object:
        """Every block, with None for those that have not changed."""
        for name, one in functions.items():
            try:
                if one.update(cluster):
                    self.pictures[name] = _encode(one.value, cluster._now)
                    one.reads = cluster._read  # A constant is drawn once.
            except Exception:
                if self.is_whole:
                    raise
                self.pictures[name] = []
        blocks = [one for own in self.pictures.values() for one in own]
        if blocks == self.blocks:
            return None
        boards = sum(block[0] in BOARDS for block in blocks)
        if boards > BOARDS_MAX or len(blocks) > BLOCKS_MAX:
            raise ValueError(
                f"the stage can show {BOARDS_MAX} grids, tables and "
                f"timelines, and {BLOCKS_MAX} things in all"
            )
        before, self.blocks = self.blocks, blocks
        return [
            None if before[index : index + 1] == [block] else block
            for index, block in enumerate(blocks)
        ]

    def new_styles(
        self, cluster: Cluster, function: Any, sends: list[tuple[int, Event]]
    ) -> object:
        """The sender, serial number and style of each new message."""
        # What it reads must not count against the function that ran last.
        cluster._read = set()
        styles = []
        for serial, msg in sends:
            try:
                style = function(cluster, msg)
            except Exception:
                if self.is_whole:
                    raise
                continue
            if isinstance(style, Style):
                styles.append([msg.node, serial, style.data])
            elif style is not None:
                raise TypeError("@message_style must return a Style or None")
        return styles or None
