"""Compares `decide` on 5,000 machines with a round trip of the same world through JSON text."""

import json
import sys
from collections.abc import Callable
from functools import partial
from statistics import median
from time import process_time

from palette_maas import lifecycle

# A busy host changes its speed within seconds, so the ratio is the median of many adjacent pairs.
PAIRS = 21
MAX_RATIO = 1.5


def measure(work: Callable[[], object]) -> float:
    start = process_time()
    work()
    return process_time() - start


pool = {"size": 50, "image": "ubuntu/jammy", "machines": {"resource_pool": "default"}}
document = {"name": "fleet", "pools": [{"name": f"p{number}", **pool} for number in range(90)]}
world = lifecycle.running_world(document, spare_machines=500)

decide = partial(lifecycle.decide, world)
ratio = median(measure(decide) / measure(lambda: json.loads(json.dumps(world))) for _ in range(PAIRS))
print(f"decide on 5,000 machines against json.dumps and loads: {ratio:.2f}, at most {MAX_RATIO}")
sys.exit(ratio > MAX_RATIO)
