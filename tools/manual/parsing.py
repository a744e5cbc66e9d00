"""The links and heading anchors of a page, as GitHub reads them."""

from __future__ import annotations

import re
from dataclasses import dataclass
from pathlib import Path
from urllib.parse import unquote, urlsplit

from markdown_it import MarkdownIt
from markdown_it.token import Token

_HTML_LINK = re.compile(r'<(?:a|img|source)\b[^>]*\b(?:href|src|srcset)="([^"]+)"')
_HTML_ANCHOR = re.compile(r'<\w+\b[^>]*\b(?:id|name)="([^"]+)"')


@dataclass(frozen=True)
class Link:
    """A relative link or image. `line` is the first line of the block that contains it."""

    line: int
    url: str

    @property
    def anchor(self) -> str:
        return unquote(urlsplit(self.url).fragment)

    def target(self, page: Path) -> Path:
        path = unquote(urlsplit(self.url).path)
        return (page.parent / path).resolve() if path else page


def parse(text: str) -> list[Token]:
    return MarkdownIt("commonmark").enable("table").parse(text)


def links(tokens: list[Token]) -> list[Link]:
    found: list[Link] = []
    line = 1
    for block in tokens:
        line = block.map[0] + 1 if block.map else line
        for token in (block, *(block.children or ())):
            if token.type in ("link_open", "image"):
                found.append(Link(line, str(token.attrs.get("href", token.attrs.get("src")))))
            elif token.type.startswith("html_"):
                found += [Link(line, url) for url in _HTML_LINK.findall(token.content)]
    return [link for link in found if not any(urlsplit(link.url)[:2])]


def headings(tokens: list[Token]) -> dict[int, str]:
    """Returns the anchor of each heading, by the index of its line."""
    found: dict[int, str] = {}
    for opening, inline in zip(tokens, tokens[1:]):
        if opening.type != "heading_open" or not opening.map:
            continue
        text = "".join(token.content for token in inline.children or () if token.type in ("text", "code_inline"))
        anchor = slug = re.sub(r"[^\w\- ]", "", text.lower()).replace(" ", "-")
        repeats = 0
        while anchor in found.values():
            repeats += 1
            anchor = f"{slug}-{repeats}"
        found[opening.map[0]] = anchor
    return found


def anchors(tokens: list[Token]) -> set[str]:
    html = [token.content for block in tokens for token in (block, *(block.children or ())) if token.type.startswith("html_")]
    return {*headings(tokens).values(), *_HTML_ANCHOR.findall("".join(html))}
