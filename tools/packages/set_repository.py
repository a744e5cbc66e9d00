"""Writes a repository's URL into the package metadata of this checkout, before the release workflow builds the packages.

The sources name no repository, so that a fork publishes its own address. npm needs the address to verify provenance.
"""

from __future__ import annotations

import argparse
import json
import posixpath
import re
from pathlib import Path

# Registries show these files without the rest of the repository, so their relative links would not work.
READMES = ("bindings-node/README.md", "bindings-python/README.md", "palette-maas/README.md", "internals/part-of-palette-maas.md")


def set_repository(root: Path, url: str, revision: str) -> None:
    workspace = (root / "Cargo.toml").read_text(encoding="utf-8")
    for member in re.findall(r'"([^"]+)"', workspace.partition("\nmembers = [")[2].partition("]")[0]):
        _insert(root / member / "Cargo.toml", "license.workspace = true\n", f'repository = "{url}"\n')

    urls = f'[project.urls]\nSource = "{url}"\nChanges = "{url}/blob/{revision}/CHANGELOG.md"\n\n'
    _insert(root / "bindings-python/pyproject.toml", "[project.scripts]\n", urls)

    repository = {"type": "git", "url": f"git+{url}.git", "directory": "bindings-node"}
    _insert(root / "bindings-node/package.json", '  "license":', f'  "repository": {json.dumps(repository)},\n')

    for name in READMES:
        text = (root / name).read_text(encoding="utf-8")
        (root / name).write_text(_with_absolute_links(text, posixpath.dirname(name), url, revision), encoding="utf-8")


def _insert(path: Path, before: str, new: str) -> None:
    text = path.read_text(encoding="utf-8")
    if text.count(before) != 1:
        raise SystemExit(f"{path} must contain {before!r} exactly once")
    if new not in text:
        path.write_text(text.replace(before, new + before), encoding="utf-8")


def _with_absolute_links(text: str, folder: str, url: str, revision: str) -> str:
    def absolute(link: re.Match[str]) -> str:
        if link["code"]:
            return link[0]
        view = "raw" if link["text"].startswith("!") else "blob"
        return f"{link['text']}({url}/{view}/{revision}/{posixpath.normpath(posixpath.join(folder, link['target']))})"

    return re.sub(r"(?P<code>^```.*?^```)|(?P<text>!?\[[^\]]*\])\((?!#|\w+:)(?P<target>[^)\s]+)\)", absolute, text, flags=re.M | re.S)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("url", help="the repository's web address")
    parser.add_argument("revision", help="the commit or tag that links point to")
    arguments = parser.parse_args()
    set_repository(Path(__file__).resolve().parents[2], arguments.url.rstrip("/"), arguments.revision)
