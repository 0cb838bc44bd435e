"""The seed of one round of a soak that generates its cases. Such a script has the labels `soak seeded`.

`tools/dev soak` starts the script again with the next seed until its time is up, so a round should take seconds.
"""
import os

VARIABLE = "PRAVO_SOAK_SEED"


def seed():
    return int(os.environ.setdefault(VARIABLE, "1"))


def cases(count):
    """The arguments `first` and `count` of a generator that numbers its cases. No two seeds share a case."""
    return {"first": seed() * count, "count": count}


def is_round():
    """If so, assert nothing about the mix of cases: a small sample of new ones would fail by chance.

    The generator's test in a tier asserts that, on fixed seeds.
    """
    return VARIABLE in os.environ
