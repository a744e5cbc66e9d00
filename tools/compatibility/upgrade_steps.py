"""The upgrade steps in the changelog."""

import re
from collections.abc import Iterator
from dataclasses import dataclass

from markdown_it.token import Token
from parsing import parse

_REMOVAL = re.compile(r"\b(removed?|renamed?|replaced?|former)\b", re.IGNORECASE)
_SENTENCE_END = re.compile(r"[.;](\s|$)")
_SUCCESSOR = re.compile(r"\b(with|by|to|use)\b")


@dataclass(frozen=True)
class Step:
    """A bullet or a table row.

    The subject of a step is the row's first cell, or the bullet's first sentence up to the "with" of "Replace A with
    B". The rest of the step says what to use instead, so its names must not excuse their own removal.
    """

    names: frozenset[str]
    subjects: frozenset[str]
    announces_removal: bool


def read_steps(changelog: str, version: str) -> list[Step]:
    """Returns the steps under each heading "Upgrade from VERSION", including those under its subheadings."""
    tokens = list(_section(parse(changelog), f"Upgrade from {version}"))
    steps = []
    column_title = ""
    for index, token in enumerate(tokens):
        if token.type == "thead_open":
            column_title = _inline_tokens(tokens, index)[0].content
        elif token.type == "list_item_open":
            steps.append(_step(_inline_tokens(tokens, index), is_row=False))
        elif token.type == "tr_open" and tokens[index + 1].type == "td_open":
            steps.append(_step(_inline_tokens(tokens, index), is_row=True, column_title=column_title))
    return steps


def _section(tokens: list[Token], title: str) -> Iterator[Token]:
    section_tag = None
    for index, token in enumerate(tokens):
        if token.type == "heading_open" and (section_tag is None or token.tag <= section_tag):
            section_tag = token.tag if tokens[index + 1].content == title else None
        if section_tag:
            yield token


def _inline_tokens(tokens: list[Token], opening: int) -> list[Token]:
    """Returns the paragraphs or cells of the element that starts at this index."""
    level = tokens[opening].level
    closing = next(index for index in range(opening + 1, len(tokens)) if tokens[index].level == level)
    return [token for token in tokens[opening:closing] if token.type == "inline"]


def _step(parts: list[Token], is_row: bool, column_title: str = "") -> Step:
    subject = (parts[0].children or []) if parts else []
    if not is_row:
        subject = list(_subject_of_bullet(subject))

    prose = " ".join([column_title, *(token.content for token in subject if token.type == "text")])
    return Step(
        names=frozenset(name for part in parts for name in _code_spans(part.children or [])),
        subjects=frozenset(_code_spans(subject)),
        announces_removal=_REMOVAL.search(prose) is not None,
    )


def _subject_of_bullet(tokens: list[Token]) -> Iterator[Token]:
    is_after_removal = False
    for token in tokens:
        if token.type == "text":
            ends = [_SENTENCE_END.search(token.content)]
            removal = _REMOVAL.search(token.content)
            if removal or is_after_removal:
                ends.append(_SUCCESSOR.search(token.content, removal.end() if removal and not is_after_removal else 0))
                is_after_removal = True
            if any(ends):
                yield token.copy(content=token.content[: min(end.start() for end in ends if end)])
                return
        yield token


def _code_spans(tokens: list[Token]) -> Iterator[str]:
    """Yields the text in backticks. The text of a link only refers to further reading."""
    is_in_link = False
    for token in tokens:
        if token.type in ("link_open", "link_close"):
            is_in_link = token.type == "link_open"
        elif token.type == "code_inline" and not is_in_link:
            yield token.content
