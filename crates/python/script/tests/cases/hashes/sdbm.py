from ctypes import c_uint32


def hash(key):
    h = c_uint32(0)
    for c in key.encode("utf8"):
        h.value = c + (h.value << 6) + (h.value << 16) - h.value
    return h.value
