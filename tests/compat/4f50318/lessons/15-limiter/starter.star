# Every request passes that this returns True for.
# client is a name, now is the time in seconds.
def allow(client, now):
    return True
