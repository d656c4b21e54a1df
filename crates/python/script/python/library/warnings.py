"""The library's deprecation warnings are of no use to a learner."""


def warn(*args: object, **options: object) -> None:
    pass


_deprecated = warn
