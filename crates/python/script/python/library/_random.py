"""The generator under `random`, seeded by the run unless a program seeds it."""

import _host


class Random:
    def seed(self, value: object = None) -> None:
        if value is None:
            value = _host.random_word()
        number = abs(value) if isinstance(value, int) else hash(value) % 2**64
        shifts = range(0, max(number.bit_length(), 1), 32)
        self._twister = _host.twister(
            [number >> by & 0xFFFFFFFF for by in shifts]
        )

    def random(self) -> float:
        word = self._twister.word
        return ((word() >> 5 << 26) + (word() >> 6)) / 9007199254740992

    def getrandbits(self, count: int) -> int:
        if count < 0:
            raise ValueError("number of bits must be non-negative")
        bits = 0
        for done in range(0, count, 32):
            bits |= self._twister.word() >> max(32 - (count - done), 0) << done
        return bits

    def getstate(self) -> _host.Twister:
        return self._twister.__copy__()

    def setstate(self, state: _host.Twister) -> None:
        self._twister = state.__copy__()
