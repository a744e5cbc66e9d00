"""Prints the seconds of CPU time that `decide` takes for the world in the given JSON file, as the best of several runs."""

import json
import sys
from time import thread_time

from palette_maas import lifecycle

with open(sys.argv[1], encoding="utf-8") as file:
    world = json.load(file)
best, spent = float("inf"), 0.0
while spent < 0.8:
    # Several at a time: the system keeps its accounts in steps of some milliseconds.
    begun = thread_time()
    for _ in range(5):
        lifecycle.decide(world)
    took = thread_time() - begun
    best, spent = min(best, took / 5), spent + took
print(best)
