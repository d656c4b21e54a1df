import ctypes


def u32(x):
    return ctypes.c_uint(x).value


def get16bits(d, i):
    return d[i] | (d[i + 1] << 8)


def hash(key):
    data = key.encode("utf-8")
    h = len(data)
    i = 0
    while i + 4 <= len(data):
        h += get16bits(data, i)
        h = u32((h << 16) ^ (get16bits(data, i + 2) << 11) ^ h)
        h = u32(h + (h >> 11))
        i += 4
    match len(data) & 3:
        case 3:
            h += get16bits(data, i)
            h = u32(h ^ h << 16 ^ ctypes.c_byte(data[i + 2]).value << 18)
            h += h >> 11
        case 2:
            h += get16bits(data, i)
            h = u32(h ^ h << 11)
            h += h >> 17
        case 1:
            h += ctypes.c_byte(data[i]).value
            h = u32(h ^ h << 10)
            h += h >> 1
    for left, right in [(3, 5), (4, 17), (25, 6)]:
        h = u32(h ^ h << left)
        h += h >> right
    return u32(h)
