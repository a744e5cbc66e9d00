"""The current build, which the check shares with `make test`, and the commands that run against it."""

import json
import os
import subprocess
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path
from tempfile import TemporaryFile
from typing import Any

from release import CheckError

TIME_LIMIT_SECONDS = int(os.environ.get("TEST_TIME_LIMIT", "1200"))
# Some examples use the servers that these variables name, instead of a simulator.
_SERVER_VARIABLES = ("KUBECONFIG", "MAAS_", "PALETTE_", "SPECTROCLOUD_")


@dataclass(frozen=True)
class Compilation:
    """The result of `cargo test --no-run`: the test programs by package folder, and the compiler's errors."""

    executables: dict[str, Path]
    errors: list[dict[str, Any]]


@dataclass(frozen=True)
class Build:
    """The CLI, the packages and the Rust tests of the repository at `root`."""

    root: Path

    @property
    def cli(self) -> Path:
        return self.root / os.environ.get("CARGO_TARGET_DIR", "target") / "debug/palette-maas"

    def install_python(self) -> Path:
        """Returns an interpreter that has the Python package."""
        require(["bash", "bindings-python/test.sh", "--install"], self.root)
        return self.root / "target/python/venv/bin/python"

    def install_node(self) -> Path:
        """Returns a `node_modules` folder that has the Node.js package."""
        require(["bash", "bindings-node/test.sh", "--install"], self.root)
        return self.root / "target/node/node_modules"

    def compile_test(self, name: str, **variables: str) -> Compilation:
        """Compiles the test targets with this name. Any other options would make Cargo rebuild the dependencies."""
        cargo = ["cargo", "--config", "tools/build/optimised.toml", "test", "--locked", "--workspace"]
        command = [*cargo, "--test", name, "--no-run", "--message-format=json"]
        done = subprocess.run(command, cwd=self.root, env=os.environ | variables, capture_output=True, text=True)

        messages = [json.loads(line) for line in done.stdout.splitlines()]
        diagnostics = [it["message"] for it in messages if it["reason"] == "compiler-message"]
        errors = [diagnostic for diagnostic in diagnostics if diagnostic["level"] == "error"]
        if done.returncode and not errors:
            raise CheckError(f"`{' '.join(command)}` failed:\n{done.stderr}")

        tests = [it for it in messages if it.get("executable") and it["target"]["kind"] == ["test"]]
        return Compilation({Path(it["manifest_path"]).parent.name: Path(it["executable"]) for it in tests}, errors)


def run(command: Sequence[str | Path], folder: Path, **variables: str) -> str | None:
    """Runs a command without the developer's servers. Returns its output if it fails, and None if it succeeds."""
    inherited = {name: value for name, value in os.environ.items() if not name.startswith(_SERVER_VARIABLES)}
    # A simulator in the background could keep a pipe open.
    with TemporaryFile("w+", encoding="utf-8", errors="replace") as output:
        try:
            status = subprocess.call(
                command,
                cwd=folder,
                env=inherited | variables,
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=output,
                timeout=TIME_LIMIT_SECONDS,
            )
            ending = f"exit status {status}"
        except subprocess.TimeoutExpired:
            status, ending = None, f"did not finish within {TIME_LIMIT_SECONDS} s (TEST_TIME_LIMIT)"
        output.seek(0)
        return None if status == 0 else output.read() + ending


def require(command: Sequence[str | Path], folder: Path) -> str:
    """Runs a command that the check itself needs, and returns its standard output."""
    done = subprocess.run(command, cwd=folder, capture_output=True, text=True)
    if done.returncode:
        raise CheckError(f"`{' '.join(map(str, command))}` failed:\n{done.stdout}{done.stderr}")
    return done.stdout
