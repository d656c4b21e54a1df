"""What hash functions use: packing, digests, bytes and integers."""

import re
import struct
from collections.abc import Callable
from random import Random

HELPERS = """\
import array, binascii, ctypes, functools, hashlib, math, operator, struct, zlib
def after(value, change):
    change(value)
    return value
"""

# In a use, each of these stands for a random value:
#
#   $B  bytes          $D  any bytes-like object    $S  a string
#   $N  a small number $K  a number of bits         $I  a large integer
#   $U  the same, from 0 up                         $O  a byte order
#   $(a|b)  one of the alternatives
#
# In PACKING, $F is a format, $V are values for it, and $P is bytes of its size.
PACKING = """\
struct.calcsize($F), struct.Struct($F).size, struct.Struct($F).format
struct.pack($F, *$V)
struct.Struct($F).pack(*$V)
struct.pack($F, *$V[1:])
struct.unpack($F, $(bytes|bytearray|memoryview)($P))
struct.unpack($F, $($D|$S))
struct.unpack_from($F, $P + $B)
struct.unpack_from($F, $D, $N)
struct.unpack_from($F, buffer=$P + $B, offset=$N)
struct.unpack_from($F, memoryview($P * 4).cast('I'), $N)
struct.Struct($F).unpack_from($B + $P, $N)
list(struct.iter_unpack($F, $P * $N))
bool(struct.Struct($F).iter_unpack($D))
after(bytearray($P + $B), lambda b: struct.pack_into($F, b, $N, *$V))
after(bytearray($P), lambda b: struct.pack_into($F, memoryview(b), 0, *$V))
struct.pack_into($F, $P, 0, *$V)
struct.pack('$(<|>)$(b|B|h|H|i|I|l|L|q|Q)', $($I|$N|1.5|$S))
struct.pack('$(<|>)$(e|f|d)', $(1e39|-1e39|1e5|math.inf|$S|None|$N))
struct.pack('$(c|2s|3p)', $($B|$S|$N|b'a'|bytearray(2)))
struct.calcsize('$(1|I1|4 I|<I<I| <I|I |z|u|g|O|<n|{}I|(2)I|-1I|2.0I)')"""

DIGESTS = """\
hashlib.$(md5|sha1|sha224|sha256|sha384|sha512)($D).hexdigest()
hashlib.$(sha3_224|sha3_256|sha3_384|sha3_512|blake2b|blake2s)($D).digest()
hashlib.$(md5|sha1|sha384|sha3_256|blake2b|blake2s)().$(block|digest)_size
hashlib.new('$(md5|MD5|sha256|SHA-256|sha3-256|none)', $D).hexdigest()
hashlib.md5($($S|$N|[1]|None))
hashlib.sha1($B, usedforsecurity=False).name
after(hashlib.sha256($D), lambda h: h.update($D)).copy().hexdigest()
hashlib.blake2$(b|s)($D, digest_size=$N, $(key|salt|person)=$D).hexdigest()
zlib.$(crc32|adler32)($($D|$S))
zlib.crc32($D, $I), zlib.adler32($D, zlib.adler32($B))
binascii.crc32($D, $I), binascii.crc_hqx($D, $U % 65536)
binascii.$(hexlify|b2a_base64)($D)
binascii.unhexlify($B.hex())"""

BYTES = """\
$S.encode('$(utf8|UTF-8|utf_8|ascii|latin1|utf-16|UTF-16LE|utf_16_be)')
$S.encode('$(utf-32|utf-32-le|UTF-32BE|utf16|utf-16-le)', 'surrogatepass')
$S.encode('utf-16').decode('utf-16'), $S.encode('utf-32-be').decode('utf-32be')
$B.decode('$(utf-8|latin-1|utf-16-le|utf-16-be|utf-32-le)')
$(bytes|bytearray)($S, '$(utf-8|ascii|utf-16-be)')
$(bytes|bytearray)($($N|$S|$D|[$N, $K]|map(ord, $S)|range($N)))
$D[$N]
bytes($D[$($N:|:$N|$N:$N|::$N|$N:$N:$N)])
list($(reversed|enumerate|sorted|iter)($D))
$(sum|len|max|bool|tuple)($D)
$(bytes|bytearray)($B).$(ljust|rjust|center)($N, b'\\0')
$(bytes|bytearray)($B) $(+ $D|* $N|== $D|< $B)
$(bytes|bytearray)($B).$(zfill($N)|rstrip(b'\\0')|count(0)|find($K)|lower())
$B.join([$D, $D]), $B.translate(bytes(range(256))[::-1])
$(bytes|bytearray).fromhex($D.hex())
after(bytearray($B), lambda b: b.$(append($N)|extend($D)|reverse()|pop($N)))
after(bytearray($B), lambda b: b.insert($N, $K))
after(bytearray($B), lambda b: operator.setitem(b, slice($N, $N), $D))
after(bytearray($B), lambda b: operator.delitem(b, slice($N, $N)))
memoryview($B * 8 + bytes(8)).cast('$(b|H|i|I|Q)')[$N:].tolist()
memoryview($B)[$N:][:$N].$(tobytes()|nbytes|tolist()|hex())
ord($B[:$N])
array.array('$(b|B|H|i|I|Q)', $($B|$B * 8|[$N, $K]|[$I]|$S))[$N:]
array.array('$(h|I|q)', $B * 8).$(tobytes()|tolist()|itemsize)
after(array.array('I', [1, 2]) * 2, lambda a: a.$(byteswap()|append($I)))
after(array.array('H', [1]), lambda a: a.$(frombytes($D)|extend([$N])))
after(array.array('B', $B), lambda a: operator.setitem(a, $N, $K))"""

INTEGERS = """\
int.from_bytes($($D|list($B)|iter($B)|$S|$N), $O, signed=$(True|False))
int.from_bytes(bytes=$B, byteorder=$O)
$($I|$K|$N).to_bytes($N or 1, $O, signed=$(True|False))
$($U|$K).to_bytes(length=$N, byteorder=$O)
$I $(+|-|*|//|%|&|^|/|<|==) $($I|$N)
$I | $I, ~$I, -$I, abs($I)
$I $(<<|>>) $($K|$N)
$I.bit_$(length|count)()
divmod($I, $I)
pow($I, $($K|$N), $($I|$N))
$N ** $K
$(hex|bin|oct|float|str)($I)
int(format($I, '$(x|08x|#X|_x)'), 16), f'{$I:032b}'
int($I * 0.6180339887 % 1 * 2**32)
operator.$(xor|and_|or_|mul|mod|ixor|iadd)($I, $I)
operator.$(lshift|rshift)($I, $K), operator.$(invert|index)($I)
functools.reduce(operator.xor, $D$(|, $I))
functools.$(cache|lru_cache)(functools.partial(pow, mod=97))($I, $K)
math.$(floor|ceil|trunc|modf|frexp)($I / 7)
math.$(isqrt|sqrt)($I)
math.$(gcd|lcm|fmod)($I, $I), math.prod($D)
int(abs(math.sin($K)) * 2**32), int($K ** (1 / 3) * 2**20 + 0.5)
ctypes.c_$(|u)int$(|8|16|32|64)($($I|$N|True|1.5|$S|)).value
ctypes.c_$(byte|ubyte|short|ushort|longlong|ulonglong|size_t)($I).value
after(ctypes.c_int32(), lambda c: setattr(c, 'value', $I)).value
ctypes.sizeof(ctypes.c_uint$(8|16|32|64)$(|()))
$(bytes|bool|repr)(ctypes.c_$(|u)int16($I))"""


def fill(use: str, random: Random, given: dict[str, str]) -> str:
    """Replaces a use's placeholders, from the last to the first."""

    def data() -> str:
        drawn = random.randbytes(random.choice([0, 1, 2, 3, 4, 8, 11]))
        # Only CPython escapes an apostrophe in a bytearray's repr.
        return repr(drawn.replace(b"'", b"a"))

    def large() -> int:
        bits = random.choice([0, 7, 8, 16, 31, 32, 63, 64, 70])
        return random.choice([2**bits, 2**bits - 1, random.getrandbits(bits)])

    buffers = ["bytes", "bytearray", "memoryview"]
    values: dict[str, Callable[[], object]] = {
        "B": data,
        "D": lambda: f"{random.choice(buffers)}({data()})",
        "I": lambda: large() * random.choice([1, 1, -1]),
        "K": lambda: random.choice([0, 1, 5, 31, 32, 33, 63, 64, 128, 256]),
        "N": lambda: random.randint(-4, 9),
        "O": lambda: repr(random.choice(["big", "little"])),
        "S": lambda: ascii(random.choice(["", "a", "key_17", "é\0", "日本🙂"])),
        "U": large,
    }
    while (start := use.rfind("$(")) >= 0:
        end = start + 2
        while use.count("(", start, end) > use.count(")", start, end):
            end += 1
        choice = random.choice(use[start + 2 : end - 1].split("|"))
        use = use[:start] + choice + use[end:]
    return re.sub(
        r"\$(\w)", lambda m: f"({given.get(m[1]) or values[m[1]]()})", use
    )


def layout(random: Random) -> dict[str, str]:
    order = random.choice(["<", ">", "!", "=", "@", ""])
    # A native long has 32 bits on Windows.
    codes = "xcbB?hHiIqQefds" + ("" if order in "@" else "lL")
    format = order + random.choice(["", " "]).join(
        random.choice(["", "", "0", "1", "3"]) + random.choice(codes)
        for _ in range(random.randint(0, 3))
    )
    # These make no NaN. A native bool must be 0 or 1.
    alphabet = [0, 1] if "?" in format else [0, 1, 0x35, 0x80, 0xC7]
    packed = bytes(random.choices(alphabet, k=struct.calcsize(format)))
    return {
        "F": repr(random.choice([format, format, format.encode()])),
        "P": repr(packed),
        "V": repr(struct.unpack(format, packed)),
    }


def program(uses: str, random: Random) -> str:
    lines = uses.split("\n")
    # The engine keeps 200 lines of output.
    lines *= 190 // len(lines)
    filled = (fill(use, random, layout(random)) for use in lines)
    return HELPERS + "\n".join(f"show(lambda: ({use}))" for use in filled)
