"""Simulated servers in one process, the program that uses them in another."""

from __future__ import annotations

import os
import shlex
import signal
import subprocess
import sys
import textwrap
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from palette_maas import InvalidInputError, maas, testbed

GATEWAY = Path(__file__).parents[2] / "examples" / "gateway.yaml"


@contextmanager
def serving(*options: str) -> Iterator[dict[str, str]]:
    """The environment for programs that use the servers."""
    command = [sys.executable, "-m", "palette_maas.testbed", *options]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as servers:
        assert servers.stdout is not None
        lines = [servers.stdout.readline() for _ in range(7 if "--tls" in options else 6)]
        try:
            yield os.environ | dict(shlex.split(line)[1].split("=", 1) for line in lines)
        finally:
            servers.send_signal(signal.SIGINT)


def run(program: str, environment: dict[str, str]) -> str:
    command = [sys.executable, "-c", textwrap.dedent(program)]
    return subprocess.run(command, env=environment, stdout=subprocess.PIPE, text=True, check=True, timeout=60).stdout


@pytest.mark.parametrize("clock", ["--speed=1000", "--virtual-time"])
def test_a_program_waits_in_simulated_time(clock: str) -> None:
    program = f"""
        import os
        from pathlib import Path
        from palette_maas import maas, palette
        from palette_maas.driver import Driver, GatewayDocument

        client = maas.Client.from_env()
        machine = client.machine(client.machines.allocate(hostname="node01"))
        machine.deploy()
        print(machine.wait_deployed().status_name)
        text = Path({str(GATEWAY)!r}).read_text()
        for example, ours in [("https://palette.example.com", "PALETTE_URL"), ("http://maas.example:5240/MAAS", "MAAS_URL")]:
            text = text.replace(example, os.environ[ours])
        text = text.replace("no_proxy: [", "no_proxy: [127.0.0.1, ")
        found = Driver(client, palette.Client.from_env()).check(GatewayDocument.parse(text))
        print(*[(check.summary, check.problems) for check in found.checks if check.name == "clocks"])
    """
    with serving(clock) as environment:
        began = time.monotonic()
        assert run(program, environment) == "Deployed\n('local clock compared with MAAS and Palette', [])\n"
        assert time.monotonic() - began < 60, "a deployment takes a quarter of an hour in real time"


def test_a_program_trusts_the_certificate_of_the_servers() -> None:
    program = "from palette_maas import maas; print(len(maas.Client.from_env().zones.list()))"
    with serving("--tls") as environment:
        assert environment["MAAS_URL"].startswith("https://")
        assert run(program, environment) == "3\n"


def test_a_clock_that_is_moved_wakes_programs_elsewhere() -> None:
    program = """
        from palette_maas import maas
        client = maas.Client.from_env()
        machine = client.machine(client.machines.allocate(hostname="node01"))
        machine.deploy()
        print("waiting", flush=True)
        print(machine.wait_deployed().status_name)
    """
    with testbed.start(paused=True) as servers, testbed.environment(servers):
        command = [sys.executable, "-c", textwrap.dedent(program)]
        with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as child:
            assert child.stdout is not None and child.stdout.readline() == "waiting\n"
            while child.poll() is None:
                servers.clock.advance(60)
                time.sleep(0.05)
            assert child.stdout.read() == "Deployed\n"


def test_a_program_may_take_its_key_out_of_the_environment(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("MAAS_URL", "http://maas.example:5240/MAAS")
    monkeypatch.delenv("MAAS_API_KEY", raising=False)
    with testbed.start() as servers, testbed.environment(servers):
        os.environ.pop("MAAS_API_KEY")
    assert os.environ["MAAS_URL"] == "http://maas.example:5240/MAAS"
    assert "MAAS_API_KEY" not in os.environ


def test_of_several_testbeds_the_latest_that_is_left_counts(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("MAAS_URL", "http://maas.example:5240/MAAS")
    outside = dict(os.environ)

    def reached() -> list[testbed.Testbed]:
        with maas.Client.from_env() as client:
            return [it for it in (first, second, third) if client.base_url.startswith(it.maas_url)]

    with testbed.start() as first, testbed.start(tls=True) as second, testbed.start() as third:
        blocks = [testbed.environment(it) for it in (first, second, third)]
        for block in blocks:
            block.__enter__()
        assert reached() == [third]
        blocks[0].__exit__(None, None, None)
        assert reached() == [third]
        blocks[2].__exit__(None, None, None)
        assert reached() == [second]
        with maas.Client.from_env() as client:
            assert len(client.zones.list()) == 3
        blocks[1].__exit__(None, None, None)
    assert dict(os.environ) == outside


def test_servers_that_have_stopped_are_named(monkeypatch: pytest.MonkeyPatch) -> None:
    with testbed.start() as servers, testbed.environment(servers):
        variables = {name: os.environ[name] for name in ("MAAS_URL", "MAAS_API_KEY", "PALETTE_MAAS_SIMULATED_CLOCK")}
    for name, value in variables.items():
        monkeypatch.setenv(name, value)
    with pytest.raises(InvalidInputError, match="PALETTE_MAAS_SIMULATED_CLOCK: cannot read"):
        maas.Client.from_env()
    monkeypatch.setenv("MAAS_URL", "http://maas.example:5240/MAAS")
    maas.Client.from_env()  # a server elsewhere goes by real time


def test_a_program_may_end_right_after_its_last_answer() -> None:
    """A thread that brings an answer can still be in Python then. Without waiting for it, one of some thirty programs crashed."""
    program = """
        import asyncio
        from palette_maas import maas

        async def main():
            async with maas.AsyncClient.from_env() as client:
                await client.version()

        asyncio.run(main())
    """
    command = [sys.executable, "-c", textwrap.dedent(program)]
    with serving() as environment:
        for _ in range(4):
            programs = [subprocess.Popen(command, env=environment) for _ in range(8)]
            assert [program.wait(60) for program in programs] == [0] * 8
