from itertools import accumulate

MOD_ADLER = 65521


def hash(key: str) -> int:
    sums = list(accumulate(bytes(key, "UTF-8"), initial=1))
    return (sum(sums[1:]) % MOD_ADLER) << 16 | sums[-1] % MOD_ADLER
