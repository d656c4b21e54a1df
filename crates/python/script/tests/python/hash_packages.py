"""The values are those of the real `mmh3` and `xxhash` packages."""

import mmh3
import xxhash

key = "naïve café 🙂 " * 5
assert mmh3.hash("foo") == -156908512
assert mmh3.hash("", 1) == 1364076727
assert mmh3.hash(key, seed=42, signed=False) == 3415805637
assert mmh3.hash64(key) == (-6838413161890065729, -8177147877145796996)
assert mmh3.hash64(b"a", 7, signed=False) == (
    7877868467366980168,
    6904924653455215251,
)
assert mmh3.hash128(key, 42) == 115981785224087927586343810698144692523
assert (
    mmh3.hash128(key, 1, False, True) == 122491817741532982484352384469924905859
)
assert mmh3.hash_bytes("foo").hex() == "6145f501578671e2877dba2be487af7e"
assert xxhash.xxh32().hexdigest() == "02cc5d05"
assert xxhash.xxh32_intdigest(key.encode(), seed=2**32 + 1) == 1037315454
assert (
    xxhash.xxh64(key.encode(), seed=2**63).copy().intdigest()
    == 18215012861483737200
)
assert xxhash.xxh64_digest(b"a").hex() == "d24ec4f1a98c6e5b"
