"""Control of the simulator's clock.

A clock that runs 1000 times faster than real time turns a two-second stall into half an hour, so a busy machine would cause
timeouts. The capture therefore pauses the clock, and advances it one step whenever all the page's processes are waiting.
"""

from __future__ import annotations

import json
import ssl
from contextlib import suppress
from http.client import HTTPConnection, HTTPException, HTTPSConnection
from pathlib import Path
from urllib.parse import urlsplit

STEP_SECONDS = 30


class Simulator:
    """A simulator that a page's shell started.

    Clients read `client_clock`, a copy of the simulator's clock file, so that they never wake in the middle of a step.
    """

    def __init__(self, url: str, clock: Path, ca_file: str, client_clock: Path) -> None:
        self.port = urlsplit(url).port or 0
        self._clock = clock
        self._client_clock = client_clock
        self._connection = (
            HTTPSConnection("127.0.0.1", self.port, timeout=120, context=ssl.create_default_context(cafile=ca_file))
            if url.startswith("https:")
            else HTTPConnection("127.0.0.1", self.port, timeout=120)
        )
        self._request("PUT", "clock", {"paused": True})
        # Undo whatever happened in the simulated time that passed before the pause.
        self._request("POST", "reset", {})
        self.publish_time()

    def step(self) -> None:
        """Advances the clock by one step, unless the page has stopped the simulator."""
        with suppress(ConnectionError, HTTPException):
            self._request("POST", "clock/advance", {"seconds": STEP_SECONDS})
        self.publish_time()

    def publish_time(self) -> None:
        """Copies the simulator's time to the clients' clock file."""
        try:
            reading = self._clock.read_bytes()
        except FileNotFoundError:
            self._client_clock.unlink(missing_ok=True)
            return
        new = self._client_clock.with_suffix(".new")
        new.write_bytes(reading)
        new.replace(self._client_clock)

    def stop(self) -> None:
        with suppress(OSError, HTTPException):
            self._request("POST", "stop", {})

    def _request(self, method: str, path: str, body: dict[str, object]) -> None:
        # The clock file exists until the simulator stops. After that, another process may own the port.
        if not self._clock.exists():
            return
        try:
            self._connection.request(method, f"/_testbed/{path}", json.dumps(body), {"Content-Type": "application/json"})
            response = self._connection.getresponse()
            text = response.read()
        finally:
            self._connection.close()
        if response.status >= 300:
            raise RuntimeError(f"{method} /_testbed/{path} failed with status {response.status}: {text!r}")
