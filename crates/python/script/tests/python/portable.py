"""Prints what could differ between platforms; portable.txt has the lines."""

import math
import random
import struct
import uuid


class Plain:
    pass


one, other = Plain(), Plain()
print(id(one), id(other), id(one), one, len, map(str, []), (x for x in []))
print(hash("key"), hash(b"key"), hash((1, "a", None)), hash(frozenset("ab")))
print(hash(one), hash(2**70), hash(0.5), hash(Plain), hash(range(3)))
print({3, 1, 2}, {"b", "a"} | {"c"}, {other, one}.pop() is one)
print(1.1**300.5, math.exp(0.1), math.sin(1e22), math.log(3), 7**-3)
print(
    random.random(), random.randrange(2**70), random.gauss(0, 1), uuid.uuid4()
)
print(struct.pack("lP", 1, 2).hex(), list(range(2**40, 2**40 + 2)))
print(len(list(range(100_000))), sum([0] * 100_000), [1, 2][-(2**40) :])
