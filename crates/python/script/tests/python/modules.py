"""The importable modules, against the values that CPython gives."""

import bisect
import collections.abc
import hashlib
import heapq
import itertools
import json
import logging
import math
import random
import re
import string
import struct
import threading
import uuid
import zlib
from collections import (
    ChainMap,
    Counter,
    OrderedDict,
    defaultdict,
    deque,
    namedtuple,
)


def raises(kind, function):
    try:
        function()
    except kind:
        return True
    return False


assert (math.floor(-1.5), math.ceil(1.2), math.trunc(-1.7)) == (-2, 2, -1)
assert (math.sqrt(2), math.log(8, 2), math.log2(2**2000)) == (2**0.5, 3, 2000)
assert (math.gcd(12, -18), math.lcm(4, 6), math.comb(5, 2)) == (6, 12, 10)
assert [math.isqrt(n) for n in (0, 1, 15, 16, 10**20)] == [0, 1, 3, 4, 10**10]
assert math.factorial(20) == 2432902008176640000 and math.hypot(3, 4) == 5
assert math.fsum([1e100, 1.0, -1e100]) == 1.0 and math.prod([2, 3]) == 6
assert math.isclose(math.exp(1), math.e) and math.isnan(math.nan)
assert raises(ValueError, lambda: math.sqrt(-1))
assert raises(ValueError, lambda: math.log(0))
assert raises(OverflowError, lambda: math.exp(1000))

generator = random.Random(42)
assert (
    generator.random() == 0.6394267984578837 and generator.randint(1, 100) == 4
)
assert generator.getrandbits(70) == 281774556622676705531
assert generator.sample(range(10), 3) == [3, 2, 1]
state = random.getstate()
first = [
    random.uniform(1, 2),
    random.choices("abc", [1, 2, 3]),
    random.gauss(0, 1),
]
random.setstate(state)
assert random.uniform(1, 2) == first[0]
assert random.Random("text").random() == 0.8711565613554825

assert hashlib.md5(b"a").hexdigest() == "0cc175b9c0f1b6a831c399e269772661"
assert hashlib.sha1(b"a").hexdigest().startswith("86f7e437")
assert hashlib.new("sha512", b"a").digest_size == 64
assert hashlib.blake2b(b"x", digest_size=8).hexdigest() == "4adf4367f96e584f"
assert hashlib.blake2s(b"x", key=b"k").hexdigest().startswith("b4ee3ecf")
assert hashlib.sha3_256(b"x").hexdigest().startswith("741efa31")
running = hashlib.sha256(b"a")
running.update(b"bc")
assert running.hexdigest().startswith("ba7816bf")
assert raises(TypeError, lambda: hashlib.sha256("text"))
assert (zlib.crc32(b"abc"), zlib.crc32(b"c", zlib.crc32(b"ab"))) == (
    891568578,
) * 2
assert zlib.adler32(b"abc") == 38600999
assert struct.unpack(">Ih", struct.pack(">Ih", 7, -2)) == (7, -2)
assert struct.unpack_from("<H", b"\0\1\2", 1) == (513,)
assert struct.calcsize("bl") == 16
assert raises(struct.error, lambda: struct.pack("B", 256))

assert uuid.uuid4().version == 4 and uuid.uuid4() != uuid.uuid4()
assert uuid.uuid1().version == 1
assert str(uuid.uuid5(uuid.NAMESPACE_DNS, "python.org")).startswith("886313e1")

document = {"b": [1, 2.5, None, True], "a": "é\n"}
assert json.dumps(document, sort_keys=True).startswith(
    '{"a": "\\u00e9\\n", "b": [1'
)
assert json.loads(json.dumps(document, indent=2)) == document
assert json.loads(b"[1]") == [1] and raises(ValueError, lambda: json.loads("{"))

assert re.fullmatch(r"(?P<kind>[a-z]+)_(\d+)", "user_12").groups() == (
    "user",
    "12",
)
assert re.sub(r"(\w)(\d)", r"\2\1", "n1 n2") == "1n 2n"
assert re.split(r"[,;]\s*", "a, b;c") == re.findall(
    "[A-C]", "abc", re.IGNORECASE
)
assert string.Template("$a!").substitute(a=string.ascii_lowercase[:2]) == "ab!"

assert Counter("abca").most_common(1) == [("a", 2)]
assert (
    list(deque(range(5), maxlen=2)) == [3, 4] and ChainMap({}, {1: 2})[1] == 2
)
cache = OrderedDict(a=1, b=2)
cache.move_to_end("a")
assert cache.popitem(last=False) == ("b", 2)
groups = defaultdict(list)
groups[1].append(2)
assert groups == {1: [2]} and isinstance(groups, collections.abc.Mapping)
assert repr(namedtuple("Pair", "a b")(1, 2)) == "Pair(a=1, b=2)"
assert heapq.nsmallest(2, [3, 1, 2]) == [1, 2] and bisect.bisect([1, 3], 2) == 1
assert list(heapq.merge([1, 3], [2])) == [1, 2, 3]
assert list(itertools.islice(itertools.cycle("ab"), 3)) == ["a", "b", "a"]
assert len(list(itertools.combinations(range(5), 3))) == 10
assert [key for key, _ in itertools.groupby("aab")] == ["a", "b"]

lock = threading.Lock()
with lock:
    assert lock.locked() and not lock.acquire(blocking=False)
assert not lock.locked()

logging.basicConfig(
    level=logging.INFO, format="%(levelname)s %(name)s: %(message)s"
)
logging.getLogger("raft.log").debug("hidden")
logging.getLogger("raft.log").info("term %d", 3)
logging.disable()
logging.error("hidden")
