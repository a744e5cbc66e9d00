"""Simulated MAAS and Palette servers on loopback, with a simulated clock and fault injection."""

from __future__ import annotations

import argparse
import itertools
import os
import shlex
import signal
import threading
import weakref
from collections.abc import Generator
from contextlib import contextmanager, suppress
from datetime import datetime

from . import _native, errors
from ._calls import checked
from ._listing import module_dir
from ._native import Testbed
from ._native import TestbedClock as Clock

__all__ = ["Clock", "Testbed", "environment", "start"]
__dir__ = module_dir(__name__)


@checked
def start(
    *,
    speed: float = 1.0,
    virtual_time: bool = False,
    seed: int = 0,
    start_time: datetime | None = None,
    paused: bool = False,
    port: int = 0,
    tls: bool = False,
    healthy: bool = False,
    machines: int = 0,
    maas_version: str = "3.7",
    strict: bool | None = None,
) -> Testbed:
    """Starts the simulated MAAS and Palette servers on loopback.

    Args:
        speed: Simulated seconds per real second.
        virtual_time: Instead of running at a speed, advance the clock only while its clients wait, and skip those
            waits. A busy computer then cannot cause a timeout. `time.sleep()` does not advance the clock.
        seed: Seed for the simulator's random numbers.
        start_time: Initial simulated time, as a timezone-aware datetime. Default: now.
        paused: Start with the simulated clock paused.
        port: The port to listen on. Default: any free port.
        tls: Serve HTTPS, with a certificate signed by the testbed's own CA.
        healthy: Make every simulated machine work. By default, `node22`, `node23` and `node24` are faulty.
        machines: Total number of machines. To reach this number, the simulator copies its built-in free machines.
        maas_version: MAAS version to simulate: 2.9, 3.2, 3.4 to 3.8, or 4.0.
        strict: Make Palette do everything that public sources say of a real one. Default: off, unless the environment
            variable `PALETTE_MAAS_SIMULATE_STRICT` is `1`.
    """
    servers = _native.start(
        speed=speed,
        virtual_time=virtual_time,
        seed=seed,
        start_time=start_time,
        paused=paused,
        port=port,
        tls=tls,
        healthy=healthy,
        machines=machines,
        maas_version=maas_version,
        strict=strict,
    )
    _started.add(servers)
    return servers


def _share_clocks() -> None:
    """Makes each running simulator publish its clock, so that the clients of a forked child can follow it."""
    for servers in list(_started):
        with suppress(errors.InvalidInputError):  # It has stopped, or belongs to the parent process.
            servers._environment()


_started: weakref.WeakSet[Testbed] = weakref.WeakSet()
if hasattr(os, "register_at_fork"):
    os.register_at_fork(before=_share_clocks)

_block_numbers = itertools.count(1)
_entered: list[tuple[Clock, int, dict[str, str | None]]] = []
"""For each active `environment()` block: the testbed's clock, the block's number and the previous values of the variables."""


@contextmanager
def environment(testbed: Testbed) -> Generator[Testbed]:
    """Sets environment variables so that `from_env()` clients use this testbed and its simulated clock.

    Use it to test code without modifying it. Inside the `with` block:

    - `MAAS_URL`, `MAAS_API_KEY`, `PALETTE_URL`, `PALETTE_API_KEY` and `PALETTE_PROJECT` point to the testbed.
    - Variables that could select other servers, such as `PALETTE_MAAS_PROFILE`, are unset.
    - `PALETTE_MAAS_SIMULATED_CLOCK` shares the simulated clock with child processes.
    - With `tls`, `SSL_CERT_FILE` points to the testbed's CA certificate.
    - A client or driver that was created earlier from the replaced variables can read, but refuses to write.

    If several blocks overlap, the most recent block that is still open takes effect.
    """
    ours = testbed._environment()
    before = {name: os.environ.get(name) for name in ours}
    entry = (testbed.clock, next(_block_numbers), before)
    for name, value in ours.items():
        if value:
            os.environ[name] = value
        else:
            os.environ.pop(name, None)
    _entered.append(entry)
    _native.set_environment_clock(*entry[:2])
    try:
        yield testbed
    finally:
        index = _entered.index(entry)
        later = [found for _, _, found in _entered[index + 1 :]]
        del _entered[index]
        clock, block = _entered[-1][:2] if _entered else (None, 0)
        _native.set_environment_clock(clock, block)
        for name, earlier in before.items():
            # A later block saved this testbed's values, and must restore the earlier ones instead.
            following = next((found for found in later if name in found), None)
            if following is not None:
                following[name] = earlier
            elif earlier is None:
                os.environ.pop(name, None)
            else:
                os.environ[name] = earlier


def _main() -> None:
    """Starts the servers, prints `export` lines for a shell, and serves until Ctrl-C."""
    parser = argparse.ArgumentParser(
        prog="python -m palette_maas.testbed",
        description="Start simulated MAAS and Palette servers on loopback, and print their URLs and API keys "
        "as `export` lines for a shell. Press Ctrl-C to stop them.",
    )
    parser.add_argument("--port", type=int, default=0, help="port on 127.0.0.1 (default: any free port)")
    clock = parser.add_mutually_exclusive_group()
    clock.add_argument("--speed", type=float, default=1.0, help="simulated seconds per real second (default: 1)")
    clock.add_argument("--virtual-time", action="store_true", help="advance the clock only while clients wait, and skip those waits")
    parser.add_argument("--seed", type=int, default=0, help="random seed (default: 0)")
    parser.add_argument("--machines", type=int, default=0, help="number of simulated machines (default: the built-in sample inventory)")
    parser.add_argument("--tls", action="store_true", help="serve HTTPS, and export the path of the CA certificate as SSL_CERT_FILE")
    options = vars(parser.parse_args())
    # A shell starts background jobs with SIGINT ignored.
    signal.signal(signal.SIGINT, signal.default_int_handler)
    try:
        with start(**options) as servers:
            for name, value in servers._environment().items():
                print(f"export {name}={shlex.quote(value)}", flush=True)
            while True:  # On some systems, a wait without a timeout cannot be interrupted.
                threading.Event().wait(3600)
    except KeyboardInterrupt:
        pass


if __name__ == "__main__":
    _main()
