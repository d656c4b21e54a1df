"""What `pprint` needs of `io`. Programs cannot import it."""


class StringIO:
    def __init__(self) -> None:
        self._parts: list[str] = []
        self.write = self._parts.append

    def getvalue(self) -> str:
        return "".join(self._parts)
