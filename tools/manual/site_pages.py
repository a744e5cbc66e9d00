"""Writes the input of the site generator: the pages, the repository files that they link to, and the configuration."""

from __future__ import annotations

import argparse
import json
import posixpath
import re
import shutil
from pathlib import Path

import parsing
from pages import ROOT, fences, manual, repository_files
from site_markdown import convert

DOCS = ROOT / "docs"
IMAGES = (".png", ".svg", ".jpg", ".gif")
# Larger files are offered for download instead of shown.
LARGEST_SHOWN = 200_000
HIGHLIGHTED = {".service": "ini", ".mjs": "js", "": "text"}
UNSEARCHED = "---\nsearch:\n  exclude: true\n---\n"

_API_PAGE = re.compile(r"`target/site/(api/[\w/]+\.html)`")


class Site:
    """Copies pages into a folder, together with everything that they link to."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self._files = repository_files()
        self._added: dict[Path, str] = {}

    def add(self, path: Path) -> str:
        """Adds a file or folder of the repository, and returns its path on the site."""
        if (path / "README.md").is_file():
            return self.add(path / "README.md")
        if path in self._added:
            return self._added[path]
        name = path.relative_to(DOCS).as_posix() if DOCS in path.parents else f"repository/{path.relative_to(ROOT).as_posix()}"
        # The generator skips hidden files.
        name = name.replace("/.", "/dot-")
        is_copied = path.is_file() and path.suffix != ".md" and (path.suffix in IMAGES or not _is_short_text(path))
        if not is_copied and path.suffix != ".md":
            name += ".md"
        self._added[path] = name
        destination = self._folder / name
        destination.parent.mkdir(parents=True, exist_ok=True)
        if is_copied:
            shutil.copy(path, destination)
        else:
            destination.write_text(self._page(path, name), encoding="utf-8")
        return name

    def _page(self, path: Path, name: str) -> str:
        title = f"# {path.relative_to(ROOT).as_posix()}\n\n"
        if path.is_dir():
            files = [file for file in self._files if file.parent == path]
            folders = {file.relative_to(path).parts[0] for file in self._files if path in file.parent.parents}
            entries = [f"- `{folder}/`\n" for folder in sorted(folders)]
            entries += [f"- [`{file.name}`]({_relative(self.add(file), name)})\n" for file in files]
            return UNSEARCHED + title + "".join(entries)
        text = path.read_text(encoding="utf-8")
        if path.suffix != ".md":
            return f"{UNSEARCHED}{title}``````{HIGHLIGHTED.get(path.suffix, path.suffix[1:])}\n{text.rstrip()}\n``````\n"
        is_searched = path.parent == ROOT or path in manual()
        return ("" if is_searched else UNSEARCHED) + convert(self._with_site_links(text, path, name))

    def _with_site_links(self, text: str, page: Path, name: str) -> str:
        urls = {}
        for link in parsing.links(parsing.parse(text)):
            target = link.target(page)
            if not target.exists():
                raise SystemExit(f"{page}:{link.line}: {link.url}: no such file")
            anchor = f"#{link.anchor}" if link.anchor and target.suffix == ".md" else ""
            urls[link.url] = _relative(self.add(target), name) + anchor
        lines = text.split("\n")
        code = {at for fence in fences(lines) for at in range(fence.start, fence.end + 1)}
        for at in set(range(len(lines))) - code:
            line = re.sub(r'(\]\(|^\[[^\]]+\]: |\b(?:href|src)=")([^\s)"]+)', lambda it: it[1] + urls.get(it[2], it[2]), lines[at])
            lines[at] = _API_PAGE.sub(lambda it: f"[`{it[1]}`]({_relative(it[1], name)})", line)
        return "\n".join(lines)

    def navigation(self) -> list[dict[str, object]]:
        """Returns a section for each second-level heading of docs/index.md, with the pages that are linked below it."""
        index = DOCS / "index.md"
        navigation: list[dict[str, object]] = [{"Home": self.add(index)}]
        for section in re.split(r"^## ", index.read_text(encoding="utf-8"), flags=re.M)[1:]:
            pages = re.findall(r"\[([^\]]+)\]\(([^)#]+\.md)\)", section)
            navigation.append({section.partition("\n")[0]: [{title: self.add((DOCS / url).resolve())} for title, url in pages]})
        apis = {"Python": "python", "TypeScript": "typescript", "Rust": "rust/palette_maas"}
        navigation.append({"API pages": [{title: f"api/{folder}/index.html"} for title, folder in apis.items()]})
        return navigation


def _is_short_text(path: Path) -> bool:
    return path.stat().st_size <= LARGEST_SHOWN and b"\0" not in path.read_bytes()


def _relative(target: str, page: str) -> str:
    return posixpath.relpath(target, posixpath.dirname(page) or ".")


def write(folder: Path) -> None:
    site = Site(folder / "docs")
    for page in sorted(DOCS.rglob("*.md")):
        site.add(page)
    # JSON is valid YAML.
    settings = Path(__file__).with_name("site.yml").read_text(encoding="utf-8")
    (folder / "mkdocs.yml").write_text(f"{settings}nav: {json.dumps(site.navigation())}\n", encoding="utf-8")
    shutil.copy(Path(__file__).with_name("site.css"), folder / "docs")


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path, help="where to write the input")
    write(parser.parse_args().folder)
