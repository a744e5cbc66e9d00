"""Lints the hand-written scripts of the repository in the current directory. run.sh installs the linters."""

import re
import subprocess
import sys
from pathlib import Path
from typing import NamedTuple

CONFIG = Path(__file__).resolve().parent


class Linter(NamedTuple):
    """A command, with patterns for the file extensions and shebang interpreters that it checks."""

    command: list[str]
    extensions: str
    interpreters: str

    def accepts(self, path: Path) -> bool:
        if path.suffix:
            return re.fullmatch(self.extensions, path.suffix[1:]) is not None
        with path.open(encoding="utf-8", errors="replace") as file:
            return re.match(rf"#!.*\b({self.interpreters})\b", file.readline(256)) is not None


LINTERS = [
    Linter(["ruff", "check", "--quiet", "--no-cache", f"--config={CONFIG}/ruff.toml"], "pyi?", "python3?"),
    Linter(["eslint", "--max-warnings=0", f"--config={CONFIG}/eslint.config.mjs"], "[cm]?[jt]s|[jt]sx", "node"),
    Linter(["shellcheck", "--norc", "--external-sources", "--source-path=SCRIPTDIR"], "sh|bash", "sh|bash|dash"),
]


def files_to_check() -> list[str]:
    """Lists the tracked and untracked files that are not ignored, generated or exempt."""
    command = ["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"]
    listed = subprocess.check_output([*command, ":(exclude,attr:linguist-generated)"], encoding="utf-8")
    exempt = (CONFIG / "exempt.txt").read_text(encoding="utf-8").splitlines()
    # Git lists a deleted file until its deletion is staged.
    return sorted(name for name in set(listed.split("\0")).difference(exempt) if Path(name).is_file())


def main() -> int:
    files = files_to_check()
    status = 0
    for linter in LINTERS:
        selected = [name for name in files if linter.accepts(Path(name))]
        if not selected:
            continue
        passed = subprocess.run([*linter.command, "--", *selected], check=False).returncode == 0
        print(f"{linter.command[0]}: {'passed' if passed else 'failed'} ({len(selected)} checked)", flush=True)
        if not passed:
            status = 1
    return status


if __name__ == "__main__":
    sys.exit(main())
