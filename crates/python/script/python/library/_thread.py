"""Locks for a program that has only one thread."""


def get_ident() -> int:
    return 1


class RLock:
    def __init__(self) -> None:
        self._depth = 0

    def acquire(self, blocking: bool = True, timeout: float = -1) -> bool:
        self._depth += 1
        return True

    def release(self) -> None:
        if not self._depth:
            raise RuntimeError("release unlocked lock")
        self._depth -= 1

    def locked(self) -> bool:
        return self._depth > 0

    def __enter__(self) -> bool:
        return self.acquire()

    def __exit__(self, *exception: object) -> None:
        self.release()


class Lock(RLock):
    def acquire(self, blocking: bool = True, timeout: float = -1) -> bool:
        if not self._depth:
            return super().acquire()
        if blocking and timeout < 0:
            raise RuntimeError(
                "deadlock: this lock is already held, and no other thread can "
                "release it"
            )
        return False
