"""Prints the CPU seconds of `decide` for the world in the given file, then of writing the world and reading the decision."""

import json
import sys
from collections.abc import Callable
from time import thread_time

from palette_maas import lifecycle


def best_seconds(work: Callable[[], object]) -> float:
    best, spent = float("inf"), 0.0
    while spent < 0.8:
        # Several at a time: the system keeps its accounts in steps of some milliseconds.
        begun = thread_time()
        for _ in range(5):
            work()
        took = thread_time() - begun
        best, spent = min(best, took / 5), spent + took
    return best


with open(sys.argv[1], encoding="utf-8") as file:
    world = json.load(file)
decision = json.dumps(lifecycle.decide(world))
print(best_seconds(lambda: lifecycle.decide(world)), best_seconds(lambda: (json.dumps(world), json.loads(decision))))
