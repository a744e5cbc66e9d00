"""Prints the CPU time of planning a rolling update from Python."""

from time import process_time

from palette_maas import lifecycle


def measure(size: int) -> float:
    start = process_time()
    lifecycle.plan_rollout(size)
    return process_time() - start


for machines in (500, 5000):
    print(f"plan_rollout({machines}) from Python: {min(measure(machines) for _ in range(2)):.2f} s of CPU time")
