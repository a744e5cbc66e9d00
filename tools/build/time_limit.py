#!/usr/bin/env python3
"""Runs a Rust test program for Cargo, and stops it with the name of a test that exceeds the time limit.

Rust's test harness only warns about slow tests. `TEST_TIME_LIMIT` sets the limit in seconds.
"""

import os
import re
import select
import signal
import subprocess
import sys
import time
from contextlib import suppress

DEFAULT_LIMIT_SECONDS = 1200
# With several threads, the harness first names a test after this time. With one, it names the test as it starts.
WARNING_SECONDS = 60
SLOW = re.compile(r"test (.+) has been running for over 60 seconds")
NAMED = re.compile(r"test (.+?) \.\.\. (.*)")


class Progress:
    """The tests that the output shows to be running, with their start times."""

    def __init__(self) -> None:
        self.started: dict[str, float] = {}
        self._unfinished_line = b""

    def read(self, output: bytes, now: float) -> list[str]:
        """Returns the complete lines of the output, except those of tests that have passed."""
        *lines, self._unfinished_line = (self._unfinished_line + output).split(b"\n")
        shown = []
        for line in (line.decode(errors="replace") for line in lines):
            if slow := SLOW.fullmatch(line):
                self.started[slow[1]] = now - WARNING_SECONDS
            elif ended := NAMED.fullmatch(line):
                self.started.pop(ended[1], None)
                if ended[2] == "ok":
                    continue
            shown.append(line)

        if starting := NAMED.fullmatch(self._unfinished_line.decode(errors="replace")):
            self.started.setdefault(starting[1], now)
        return shown


def follow(program: subprocess.Popen[bytes], limit: float) -> int:
    assert program.stdout
    progress = Progress()
    while True:
        if select.select([program.stdout], [], [], 1)[0]:
            output = os.read(program.stdout.fileno(), 65536)
            if not output:
                return program.wait()
            for line in progress.read(output, time.monotonic()):
                print(line, flush=True)
        elif program.poll() is not None:
            # A process that a test has left behind keeps the pipe open.
            return program.returncode

        for name, started in progress.started.items():
            if time.monotonic() - started > limit:
                print(f"error: test {name} did not finish within {limit:g} s (TEST_TIME_LIMIT)", file=sys.stderr)
                return 1


def main() -> int:
    limit = float(os.environ.get("TEST_TIME_LIMIT", DEFAULT_LIMIT_SECONDS))
    # Quiet output does not say which test has ended.
    command = [word for word in sys.argv[1:] if word != "--quiet"]
    signal.signal(signal.SIGTERM, signal.default_int_handler)

    # In a process group of its own, the program can be stopped together with the processes that its tests started.
    program = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, preexec_fn=os.setpgrp)
    try:
        status = follow(program, limit)
    except KeyboardInterrupt:
        status = -signal.SIGINT
    finally:
        with suppress(OSError):
            os.killpg(program.pid, signal.SIGKILL)
    return status if status >= 0 else 128 - status


if __name__ == "__main__":
    sys.exit(main())
