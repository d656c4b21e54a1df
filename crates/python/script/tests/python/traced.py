"""The kinds of function whose lines `differential/lines.py` does not draw."""

calls = 0


class Counter:
    def __init__(self):
        self.total = 0

    def __enter__(self):
        return self

    def __exit__(self, *error):
        self.total += 1

    def __bool__(self):
        return self.total > 1

    @property
    def double(self):
        """A docstring is no line."""
        return 2 * self.total


def codes(key):
    for letter in key:
        yield ord(letter)


def factorial(number):
    global calls
    calls += 1
    return number * factorial(number - 1) if number else 1


async def inner():
    return 1


async def outer():
    first = await inner()
    return first + await inner()


def hash(key):
    def add(amount):
        counter.total += amount

    with Counter() as counter:
        for code in codes(key):
            if not counter or counter.double > 300:
                add(code)
    try:
        outer().send(None)
    except StopIteration as stop:
        add(stop.value)
    while True:
        add(-100)
        if counter.total < 0:
            break
    return max([1, 2], key=lambda number: -factorial(number))
