"""Stands in for `ast`: `annotationlib` builds nodes that we never unparse."""


class AST:
    def __init__(self, *args: object, **fields: object) -> None:
        self.__dict__.update(fields)


def unparse(node: AST) -> str:
    return str(getattr(node, "id", "..."))


def __getattr__(name: str) -> type[AST]:
    return AST
