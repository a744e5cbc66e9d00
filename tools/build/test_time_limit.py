"""The time limit of Rust tests, tried on programs that print what Rust's test harness does."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

RUNNER = Path(__file__).with_name("time_limit.py")


def run(script, limit):
    environment = os.environ | {"TEST_TIME_LIMIT": str(limit)}
    command = [sys.executable, RUNNER, "sh", "-c", script]
    return subprocess.run(command, env=environment, capture_output=True, text=True, timeout=120, check=False)


@pytest.mark.parametrize("output", ["test a::hangs has been running for over 60 seconds\\n", "test a::hangs ... "])
def test_hanging_test_is_named(output):
    result = run(f"printf 'test a::passes ... ok\\n{output}'; sleep 600", limit=1)
    assert result.returncode == 1
    assert "test a::hangs did not finish within 1 s" in result.stderr


def test_slow_test_that_has_ended_does_not_count():
    result = run("printf 'test slow has been running for over 60 seconds\\ntest slow ... ok\\n'; sleep 3", limit=61)
    assert (result.returncode, result.stderr) == (0, "")


def test_failure_keeps_its_output_and_exit_status():
    result = run("printf 'test good ... ok\\ntest bad ... FAILED\\nthe reason\\n'; exit 101", limit=60)
    assert (result.returncode, result.stdout) == (101, "test bad ... FAILED\nthe reason\n")
