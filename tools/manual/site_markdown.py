"""Converts GitHub Markdown to the dialect of the site generator, which is based on Python-Markdown."""

from __future__ import annotations

import re

import parsing
from pages import Fence, fences

# Each language's tab label, and its name for the highlighter.
LANGUAGES = {
    "console": ("CLI", "console"),
    "sh": ("CLI", "sh"),
    "python": ("Python", "python"),
    "py": ("Python", "python"),
    "js": ("JavaScript", "js"),
    "javascript": ("JavaScript", "js"),
    "rust": ("Rust", "rust"),
}

_MARKER = re.compile(r" *((?:[-*+]|\d+[.)]) +)")
_COLLAPSED = re.compile(r"^<details><summary>(.*?)</summary>\n(.*?)^</details>$", re.M | re.S)


def convert(text: str) -> str:
    return "\n".join(_with_tabs(_with_strict_layout(_COLLAPSED.sub(_expanded, text))))


def _expanded(section: re.Match[str]) -> str:
    """Expands a collapsed section that has only examples, so that they become tabs. Any other section stays collapsed."""
    summary, body = section.groups()
    lines = body.split("\n")
    examples = {at for fence in fences(lines) if fence.language in LANGUAGES for at in range(fence.start, fence.end + 1)}
    has_text = any(line.strip() for at, line in enumerate(lines) if at not in examples)
    return f'<details markdown="1"><summary>{summary}</summary>\n{body}</details>' if has_text else body.strip("\n")


def _with_strict_layout(text: str) -> list[str]:
    """Indents list content by four spaces, separates blocks with blank lines, and gives headings GitHub's anchors."""
    tokens = parsing.parse(text)
    original = text.split("\n")
    lines = list(original)
    for at, anchor in parsing.headings(tokens).items():
        lines[at] += f" {{ #{anchor} }}"
    separated = set()
    for index, token in enumerate(tokens):
        if not token.map:
            continue
        start, end = token.map
        if token.type == "list_item_open" and (marker := _MARKER.match(original[start])):
            for at in range(start + 1, end):
                lines[at] = lines[at] and " " * (4 - len(marker[1])) + lines[at]
            is_loose = not tokens[index + 1].hidden
            if is_loose or (index > 1 and tokens[index - 2].type in ("fence", "table_close")):
                separated.add(start)
        elif token.level == 0 or token.type in ("fence", "table_open"):
            separated.add(start)
        # GitHub needs `\|` for a pipe in a table's code span. Python-Markdown would show the backslash.
        if token.type == "tr_open":
            lines[start] = re.sub(r"`[^`]*`", lambda code: code[0].replace("\\|", "|"), lines[start])
    for at in sorted(separated, reverse=True):
        if at > 0 and lines[at - 1].strip():
            lines.insert(at, "")
    return lines


def _with_tabs(lines: list[str]) -> list[str]:
    """Turns adjacent examples in different languages into tabs."""
    groups: list[list[Fence]] = []
    for fence in fences(lines):
        if fence.language not in LANGUAGES:
            continue
        group = groups[-1] if groups else []
        is_adjacent = bool(group) and not "".join(lines[group[-1].end + 1 : fence.start]).strip()
        if is_adjacent and all(LANGUAGES[it.language][0] != LANGUAGES[fence.language][0] for it in group):
            group.append(fence)
        else:
            groups.append([fence])

    lines = list(lines)
    for group in reversed(groups):
        new = []
        for fence in group:
            label, language = LANGUAGES[fence.language]
            # Drops attributes such as `,no_run`, which the highlighter does not know.
            block = [f"```{language}" + (f' title="{fence.title}"' if fence.title else ""), *fence.body, "```"]
            if len(group) > 1:
                # `===!` starts a new set of tabs.
                block = [f'==={"!" if fence is group[0] else ""} "{label}"', "", *(f"    {line}" for line in block), ""]
            new += [(fence.indent + line).rstrip() for line in block]
        lines[group[0].start : group[-1].end + 1] = new
    return lines
