import random
from functools import reduce

T = list(range(256))
random.Random(1990).shuffle(T)


def hash(message):
    data = message.encode()
    lanes = (reduce(lambda h, b: T[h ^ b], data, T[j]) for j in range(8))
    return int.from_bytes(lanes, byteorder="big")
