# A chaos monkey crashes the three
# replicas in turn. You can use:
#
# nodes: the names of the replicas
# put(node, key, value, version):
#   True if it was stored in time
# get(node, key): what is stored there,
#   with .value and .version; None if
#   there is nothing; or no_answer

# Returns True if the write succeeded.
def write_quorum(key, value, w=2):
    return put("A", key, value, 1)

# Returns the latest value, or None.
def read_quorum(key, r=2):
    held = get("A", key)
    if held == None or held == no_answer:
        return None
    return held.value

survive(write_quorum, read_quorum)
