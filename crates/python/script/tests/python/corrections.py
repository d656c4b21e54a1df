"""What RustPython alone gets wrong. This passes in CPython too."""

import base64
import json
import re
from collections import deque

total = 5


def shadowed():
    inner = [total for total in range(3)]  # noqa: C416
    return inner, total, (lambda: total)()


assert shadowed() == ([0, 1, 2], 5, 5)
assert [f"{n=}" for n in [1]] == ["n=1"]
assert [m for n in [1, 2] if (m := 2 * n) and any(m > k for k in [3])] == [4]
assert [eval("n") for n in [1]] == [1]
assert [(lambda n=n: n)(n=2) for n in [1]] == [2]


class Log(deque):
    if total:

        def counts(self):
            return [super().count(n) for n in self]


assert Log([1, 1]).counts() == [2, 2]
assert repr(Log([1], 3) * 4) == "Log([1, 1, 1], maxlen=3)"

number = re.compile(r"(?P<whole>\d+)(?!\.)|(?P<real>\d+\.\d*)")
assert number.findall("1.5 2") == [("", "1.5"), ("2", "")]
assert re.fullmatch(r"(?:(ab){2}c){1,2}?d", "ababcababcd")
assert not re.match(r"(\d\d?){3}x", "12x")
assert re.findall(rb"(a)|(b)", b"b") == [(b"", b"b")]
assert re.findall(r"\w+", "हिन्दी") == ["ह", "न", "द"]
assert re.findall(r"\b.", "हिन्दी x") == ["ह", "ि", "न", "्", "द", "ी", "x"]
assert not re.match(r"\w", "Ⓐ") and re.match(r"\W", "Ⓐ")
assert re.match(r"[\w\S]", "Ⓐ") and re.match(r"[^\w]", "Ⓐ")
assert re.findall(r"(?=(\w+))", "ab") == ["ab", "b"]
assert [m.pos for m in re.compile("a").finditer("aaa", 1)] == [1, 1]
assert re.sub("[ab]", lambda m: {"a": "x"}.get(m[0]), "abc") == "xc"

assert json.dumps([2**-25]) == str([2**-25]) == "[2.9802322387695312e-08]"
assert str([0 / -4, False / -4, -1 / 10**400]) == "[-0.0, -0.0, -0.0]"
assert str([0 / 4, -1 / -(10**400), -1 / 4]) == "[0.0, 0.0, -0.25]"
assert round(float("inf"), -2) == float("inf")
assert list(reversed("café"[::2])) == ["f", "c"]
assert b" \v".isspace() and not b"".isspace()
assert base64.b64decode(base64.b64encode("é".encode())).decode() == "é"

for data in [b"", b"a", b"abc", b"abcd"]:
    for first in [slice(None), slice(None, None, -1), slice(None, None, 2)]:
        for second in [
            slice(9, None),
            slice(-9, None, -1),
            slice(8, 6, -4),
            slice(None, None, -1),
            slice(1, None, 2),
        ]:
            view, wanted = memoryview(bytearray(data))[first], data[first]
            assert bytes(view[second]) == wanted[second]
            assert view.__getitem__(second).tolist() == list(wanted[second])
            view[second] = wanted[second]
            assert view.tobytes() == wanted

# Combining marks, variation selectors and fillers are printable.
for mark in "\u0301\u094d\u20e3\ufe0f\u3164\uff9e":
    assert mark.isprintable()
    assert repr("e" + mark) == f"'e{mark}'"
for hidden in "\x7f\x85\xa0\xad\u0378\u200d\u2028\u2029\ue000":
    assert not hidden.isprintable()
    assert repr(hidden) == ascii(hidden)
