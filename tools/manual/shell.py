"""The isolated bash shell in which the commands of one page run."""

from __future__ import annotations

import os
import select
import shlex
import shutil
import signal
import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory

import processes
from simulator import Simulator

# The only programs on PATH besides palette-maas, so that a page does not depend on what one developer has installed.
TOOLS = """awk base64 basename bash cat chmod cmp cp curl cut diff dirname env expand false find fold grep gzip head ln ls mkdir mktemp mv
    paste printenv rm sed seq sh sleep sort tail tar tee touch tr true uniq wc xargs""".split()
EXAMPLE_PORT = 5240
EXAMPLE_HOME = "/home/user"
TIMEOUT_SECONDS = 300
# Clients read the clock file every 20 ms while they wait.
NOTICE_SECONDS = 0.025


class ShellError(Exception):
    """A command did not finish, or it ended the shell."""


class Shell:
    """A bash process whose environment holds nothing of the developer's: no credentials, profiles, proxies or home folder."""

    def __init__(self, binary: Path, folder: Path, examples: Path) -> None:
        self.home = folder / "home"
        self.directory = self.home
        self._folder = folder
        self._simulators: list[Simulator] = []
        self._current: Simulator | None = None
        self._client_clocks: dict[str, Simulator] = {}
        self._status = 0
        for name in ("home", "bin", "tmp"):
            (folder / name).mkdir()
        (folder / "bin/palette-maas").symlink_to(binary)
        for tool in TOOLS:
            if path := shutil.which(tool):
                (folder / "bin" / tool).symlink_to(path)
        # The doctests run in this folder at the same time, and save a plan there for a moment.
        shutil.copytree(examples, folder / "examples", ignore=shutil.ignore_patterns(".*", "plan.json"))
        environment = {
            "PATH": str(folder / "bin"),
            "HOME": str(self.home),
            "TMPDIR": str(folder / "tmp"),
            "EXAMPLES": str(folder / "examples"),
            "USER": "user",
            "SHELL": "/bin/bash",
            "LC_ALL": "C.UTF-8",
            "TZ": "UTC",
            "NO_COLOR": "1",
        }
        self._bash = subprocess.Popen(
            [str(folder / "bin/bash"), "--norc", "--noprofile", "-o", "pipefail"],
            cwd=self.home,
            env=environment,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            bufsize=0,
            start_new_session=True,
        )

    def run(self, command: str) -> tuple[int, str]:
        """Runs a command and returns its exit status and its combined standard output and standard error."""
        script, output = self._folder / "command", self._folder / "output"
        script.write_text(f"{command}\n", encoding="utf-8")
        # A background job of an earlier command may still have the old file open.
        output.unlink(missing_ok=True)
        if self._current:
            self._current.publish_time()
        report = r'''printf '%s\t%s\t%s\t%s\t%s\n' "$?" "$PWD" "${PALETTE_URL-}" "${PALETTE_MAAS_SIMULATED_CLOCK-}" "${SSL_CERT_FILE-}"'''
        self._send(f"(exit {self._status}); source {shlex.quote(str(script))} >{shlex.quote(str(output))} 2>&1 </dev/null; {report}")
        status, directory, url, clock, ca_file = self._wait().split("\t")
        # With pipefail, `| head` can report the SIGPIPE of the command before it.
        self._status = 0 if int(status) == 128 + signal.SIGPIPE else int(status)
        self.directory = Path(directory)
        self._follow_simulator(url, clock, ca_file)
        return self._status, self._with_example_names(output.read_text(encoding="utf-8", errors="replace"))

    def close(self) -> None:
        """Stops every process that the page started."""
        try:
            for simulator in self._simulators:
                simulator.stop()
        finally:
            processes.kill(self._bash.pid)
            self._bash.communicate()

    def _send(self, line: str) -> None:
        assert self._bash.stdin
        self._bash.stdin.write(f"{line}\n".encode())

    def _wait(self) -> str:
        assert self._bash.stdout
        deadline = time.monotonic() + TIMEOUT_SECONDS
        pause = NOTICE_SECONDS
        while not select.select([self._bash.stdout], [], [], pause)[0]:
            if time.monotonic() > deadline:
                raise ShellError(f"the command did not finish within {TIMEOUT_SECONDS} s")
            pause = 0.005
            # The shell is also idle once the command has finished.
            if self._current and processes.are_idle(self._bash.pid) and not select.select([self._bash.stdout], [], [], 0)[0]:
                self._current.step()
                pause = NOTICE_SECONDS
        line = self._bash.stdout.readline()
        if not line:
            raise ShellError("the command ended the shell")
        return os.fsdecode(line).rstrip("\n")

    def _follow_simulator(self, url: str, clock: str, ca_file: str) -> None:
        """Takes control of the clock when the shell's variables name a new simulator."""
        if not clock or clock in self._client_clocks:
            self._current = self._client_clocks.get(clock)
            return
        client_clock = self._folder / f"tmp/clock-{len(self._simulators)}.json"
        self._current = Simulator(url, Path(clock), ca_file, client_clock)
        self._simulators.append(self._current)
        self._client_clocks[str(client_clock)] = self._current
        self._send(f"export PALETTE_MAAS_SIMULATED_CLOCK={shlex.quote(str(client_clock))}")

    def _with_example_names(self, text: str) -> str:
        for simulator in self._simulators:
            text = text.replace(f"127.0.0.1:{simulator.port}", f"127.0.0.1:{EXAMPLE_PORT}")
        text = text.replace(f"{self._folder}/command: line 1:", "bash:").replace(f"{self._folder}/examples", "examples")
        return text.replace(str(self.home), EXAMPLE_HOME).replace(str(self._folder), "")


@contextmanager
def simulated_shell(binary: Path, examples: Path) -> Iterator[Shell]:
    """Yields a shell in an empty folder, with the variables of a new simulator exported."""
    with TemporaryDirectory(prefix="palette-maas-manual-") as folder:
        shell = Shell(binary, Path(folder).resolve(), examples)
        try:
            status, output = shell.run('variables=$(palette-maas simulate --background --speed 1000) && eval "$variables"')
            if status:
                raise ShellError(f"the simulator did not start: {output}")
            yield shell
        finally:
            shell.close()
