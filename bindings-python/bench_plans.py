"""Prints the CPU time of planning a rolling update from Python. Fails if a plan is slow, compared with parsing JSON."""

import json
import sys
from collections.abc import Callable
from functools import partial
from statistics import median
from time import process_time

from palette_maas import lifecycle

ROUNDS = 3
# A busy host changes its speed within seconds, so the ratio is the median of many adjacent pairs.
PAIRS = 11
MAX_RATIO = 1.0


def measure(work: Callable[[], object]) -> float:
    start = process_time()
    work()
    return process_time() - start


for machines in (500, 5000):
    seconds = min(measure(partial(lifecycle.plan_rollout, machines)) for _ in range(ROUNDS))
    print(f"plan_rollout({machines}) from Python: {seconds:.2f} s of CPU time")

small_objects = json.dumps([{"id": number, "name": f"node{number}"} for number in range(1_000_000)])
parse_small_objects = partial(json.loads, small_objects)
ratio = median(measure(partial(lifecycle.plan_rollout, 1000)) / measure(parse_small_objects) for _ in range(PAIRS))
print(f"plan_rollout(1000) against parsing a million small JSON objects: {ratio:.2f}, at most {MAX_RATIO}")
sys.exit(ratio > MAX_RATIO)
