"""The last release, whose manual the current build must still satisfy."""

import shutil
import subprocess
from pathlib import Path

VERSION = "0.1.0"
COMMIT = "5c567af5"

# The packages' READMEs are the front pages of their registries.
READMES = (
    "README.md",
    "bindings-node/README.md",
    "bindings-python/README.md",
    "examples/README.md",
    "lifecycle-core/README.md",
    "maas-client/README.md",
    "palette-client/README.md",
    "palette-maas/README.md",
)
SCHEMAS = "lifecycle-core/schemas"


class CheckError(Exception):
    """The check cannot run, so nothing is known about compatibility."""


def extract(repository: Path, folder: Path) -> None:
    """Replaces the contents of the folder with the release's READMEs, docs, examples and schemas."""
    lookup = ["git", "cat-file", "-e", f"{COMMIT}^{{commit}}"]
    if subprocess.run(lookup, cwd=repository, stderr=subprocess.DEVNULL).returncode:
        raise CheckError(
            f"the Git history lacks release {VERSION} (commit {COMMIT})\n"
            "  hint: in a shallow clone, run `git fetch --unshallow`; in a GitHub workflow, set `fetch-depth: 0`"
        )

    archive = subprocess.check_output(["git", "archive", COMMIT, *READMES, "docs", "examples", SCHEMAS], cwd=repository)
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    subprocess.run(["tar", "-x", "-C", folder], input=archive, check=True)
