"""The link check, the conversion for the site, and rules that every page must follow."""

from __future__ import annotations

from pathlib import Path

import parsing
from links import broken_links
from pages import ROOT, fences, manual
from site_markdown import convert
from site_pages import write

# The first row is run or parsed by a test. An example under another name, such as `bash` or `python3`, would not be.
LANGUAGES = {
    *("console", "js", "python", "rust", "sh"),
    *("bat", "diff", "fish", "hcl", "ini", "javascript", "json", "powershell", "py", "text", "toml", "yaml"),
}


def test_every_code_block_has_a_known_language() -> None:
    blocks = [(page, fence) for page in manual() for fence in fences(page.read_text(encoding="utf-8").split("\n"))]
    assert [f"{page}:{fence.start + 1}: {fence.info}" for page, fence in blocks if fence.language not in LANGUAGES] == []


def test_index_links_to_every_page() -> None:
    index = ROOT / "docs/index.md"
    linked = {link.target(index) for link in parsing.links(parsing.parse(index.read_text(encoding="utf-8")))}
    assert set((ROOT / "docs").rglob("*.md")) - linked == {index}


def test_missing_files_and_anchors_are_reported(tmp_path: Path) -> None:
    page = tmp_path.resolve() / "page.md"
    page.write_text(
        "# `a[].b`, and C\n\n# `a[].b`, and C\n\n"
        "[ok](#ab-and-c) [ok](page.md#ab-and-c-1) [ok](https://example.com/x) `[ok](code.md)`\n\n"
        '[bad](#other) [bad][ref] <img src="gone.png">\n\n[ref]: gone.md\n'
    )
    assert [message.split("page.md:", 1)[1] for message in broken_links(page, {page})] == [
        "7: #other: no such heading",
        "7: gone.md: no such file in the repository",
        "7: gone.png: no such file in the repository",
    ]


def test_adjacent_examples_become_tabs() -> None:
    converted = convert("```python\na\n```\n\n```rust,no_run\nb\n```\n\nText.\n\n```js\nc\n```\n")
    assert converted.startswith('===! "Python"\n\n    ```python\n    a\n    ```\n\n=== "Rust"\n\n    ```rust\n    b\n    ```\n')
    assert converted.endswith("Text.\n\n```js\nc\n```\n")


def test_collapsed_examples_become_tabs_beside_the_command() -> None:
    converted = convert("```console\n$ a\n```\n\n<details><summary>Python</summary>\n\n```python\nb\n```\n\n</details>\n")
    assert converted.startswith('===! "CLI"\n\n    ```console\n    $ a\n    ```\n\n=== "Python"\n\n    ```python\n    b\n')
    assert "details" not in converted


def test_collapsed_section_with_text_stays_collapsed() -> None:
    converted = convert("<details><summary>SDKs</summary>\n\nText.\n\n```python\nb\n```\n\n</details>\n")
    assert converted.startswith('<details markdown="1"><summary>SDKs</summary>\n\nText.')


def test_lists_are_indented_by_four_spaces() -> None:
    assert convert("Text:\n1. one\n   - nested\n     more\n2. two") == "Text:\n\n1. one\n    - nested\n        more\n2. two"


def test_links_to_repository_files_work_on_the_site(tmp_path: Path) -> None:
    write(tmp_path)
    docs = tmp_path.resolve() / "docs"
    page = docs / "reference/cluster.md"
    assert "(../repository/examples/cluster.yaml.md)" in page.read_text(encoding="utf-8")
    links = [(page, link) for page in docs.rglob("*.md") for link in parsing.links(parsing.parse(page.read_text(encoding="utf-8")))]
    missing = {link.target(page).relative_to(docs).as_posix() for page, link in links if not link.target(page).is_file()}
    assert missing == {"api/python/index.html", "api/typescript/index.html", "api/rust/palette_maas/index.html"}
