"""The processes that a page started. They all belong to the session of its shell."""

from __future__ import annotations

import os
import re
import signal
from contextlib import suppress
from pathlib import Path

_THREAD = re.compile(rb"^State:\s+(\S).*^voluntary_ctxt_switches:\s+(\d+)", re.M | re.S)


def members(session: int) -> list[int]:
    """Returns the IDs of the processes in a session, or an empty list on a system without /proc."""
    found = []
    for name in os.listdir("/proc") if os.path.isdir("/proc") else []:
        with suppress(OSError):
            if name.isdigit() and os.getsid(int(name)) == session:
                found.append(int(name))
    return found


def are_idle(session: int) -> bool:
    """Returns whether every thread in a session was asleep at the same instant.

    One scan is not enough, because a thread can wake another that was already scanned. If a second scan finds the same
    context-switch counts, no thread ran between the two.
    """
    first = _sleeping_threads(session)
    return first is not None and first == _sleeping_threads(session)


def _sleeping_threads(session: int) -> dict[str, bytes] | None:
    switches = {}
    try:
        for process in members(session):
            for thread in os.listdir(f"/proc/{process}/task"):
                status = _THREAD.search(Path(f"/proc/{process}/task/{thread}/status").read_bytes())
                if not status or status[1] not in (b"S", b"Z"):
                    return None
                switches[thread] = status[2]
    except OSError:  # A thread exited during the scan.
        return None
    return switches


def kill(session: int) -> None:
    """Kills every process in a session."""
    with suppress(OSError):
        os.killpg(session, signal.SIGKILL)
    for process in members(session):
        with suppress(OSError):
            os.kill(process, signal.SIGKILL)
