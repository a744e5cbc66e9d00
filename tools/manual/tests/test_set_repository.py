"""The script with which the release workflow writes its repository's address into the packages."""

from __future__ import annotations

import json
import shutil
from pathlib import Path

import parsing
from pages import ROOT, repository_files
from set_repository import READMES, set_repository

URL = "https://git.example/owner/fork"


def test_every_package_names_the_repository(tmp_path: Path) -> None:
    names = [file.relative_to(ROOT) for file in repository_files() if file.name in ("Cargo.toml", "package.json", "pyproject.toml")]
    for name in (*names, *map(Path, READMES)):
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(ROOT / name, tmp_path / name)

    (tmp_path / "bindings-python/README.md").write_text("[a](../docs/index.md#b) ![c](d.png) `[e]`\n\n```python\nf[0](g)\n```\n")

    for _ in range(2):
        set_repository(tmp_path, URL, "abc")

    def read(name: str) -> str:
        return (tmp_path / name).read_text(encoding="utf-8")

    assert json.loads(read("bindings-node/package.json"))["repository"]["url"] == f"git+{URL}.git"
    assert read("bindings-python/pyproject.toml").count(f'Source = "{URL}"') == 1
    for crate in ("palette-maas", "internals/sdk-transport"):
        assert read(f"{crate}/Cargo.toml").count(f'repository = "{URL}"') == 1
    links = f"[a]({URL}/blob/abc/docs/index.md#b) ![c]({URL}/raw/abc/bindings-python/d.png)"
    assert read("bindings-python/README.md") == f"{links} `[e]`\n\n```python\nf[0](g)\n```\n"
    for readme in READMES:
        assert [link.url for link in parsing.links(parsing.parse(read(readme))) if not link.url.startswith("#")] == []
