"""What `random` and `uuid` need of `os`. Programs cannot import it."""

import _host

name = "faultline"


def urandom(size: int) -> bytes:
    words = (_host.random_word().to_bytes(8) for _ in range(0, size, 8))
    return b"".join(words)[:size]
