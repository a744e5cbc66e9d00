"""The engine's short calls."""

import re
import signal
import subprocess
import sys
from datetime import timedelta
from pathlib import Path

import pytest

from palette_maas import errors, lifecycle
from palette_maas.pools import PoolsDocument


def pools(image):
    return PoolsDocument.parse(f"{{schema_version: 1, name: lab, pools: [{{name: web, size: 3, image: ubuntu/{image}}}]}}")


def test_rollout_reports_peak_and_minimum():
    plan = lifecycle.plan_rollout(size=5, strategy="contract_first", spare_machines=0)
    assert (plan.feasible, plan.total_peak_machines, plan.total_min_available) == (True, 5, 4)
    assert re.search(rf"steps +{len(plan.steps)}\n", str(plan))
    assert not lifecycle.plan_rollout(5, spare_machines=0).feasible
    assert lifecycle.plan_resize(3, 5, role="control_plane", backend="palette").total_peak_machines == 5


def test_only_palette_ignores_max_parallel():
    peaks = [lifecycle.plan_rollout(6, max_parallel=3, backend=backend).total_peak_machines for backend in ("engine", "cluster_api", "palette")]
    assert peaks == [9, 9, 7]


def test_eligibility():
    force = lifecycle.can_force_delete(deleting_for=timedelta(minutes=10))
    assert (force.allowed, force.code, force.retry_after) == (False, "E_FORCE_TOO_EARLY", timedelta(minutes=5))
    assert not force
    assert lifecycle.can_delete("provisioning").action == "abort"
    assert lifecycle.can_delete_gateway(0).allowed
    assert not lifecycle.can_resize_gateway(3, 1).allowed
    assert lifecycle.check_pool("control_plane", 2, "expand_first").code == "E_CP_SIZE_EVEN"


def test_documents_need_no_server():
    assert lifecycle.plan_change(pools("jammy"), pools("noble"), spare_machines=1).total_peak_machines == 4
    assert not lifecycle.decide(lifecycle.running_world(pools("jammy"))).actions


@pytest.mark.parametrize("argument", [{"size": -1}, {"strategy": "fast"}, {"spare_machines": 10**9}, {"max_parallel": 0}, {"zones": "a"}])
def test_error_names_the_argument(argument):
    with pytest.raises(errors.InvalidInputError, match=next(iter(argument))):
        lifecycle.plan_rollout(**{"size": 3, **argument})


@pytest.mark.skipif(not hasattr(signal, "setitimer"), reason="needs POSIX timers")
def test_signal_handlers_run_during_a_long_plan():
    # If handlers ran only after the computation, its signals would arrive as one.
    program = """
import signal
from palette_maas import lifecycle
frames = []
def interrupt(_, frame):
    frames.append(frame.f_code.co_name)
    if len(frames) == 4:
        raise KeyboardInterrupt
signal.signal(signal.SIGVTALRM, interrupt)
signal.setitimer(signal.ITIMER_VIRTUAL, 0.05, 0.05)
try:
    lifecycle.plan_rollout(10000)
except KeyboardInterrupt:
    signal.setitimer(signal.ITIMER_VIRTUAL, 0)
    print(frames[3])
"""
    assert subprocess.run([sys.executable, "-c", program], capture_output=True, text=True, check=True).stdout == "_call\n"


def test_readme_shows_the_output_of_its_example(capsys):
    readme = (Path(__file__).parents[2] / "README.md").read_text()
    code, output = re.search(r"```python\n(from datetime.*?)```\s+```text\n(.*?)```", readme, re.DOTALL).groups()
    exec(code, {})
    assert capsys.readouterr().out == output
