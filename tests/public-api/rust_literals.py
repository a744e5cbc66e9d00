"""Finds the structs of a Rust record that must not gain a field, because their release offered no base value."""

import re
from pathlib import Path

STRUCT = re.compile(r"^constructible! \{ ((?:\[.*?\] )?([\w:]+)(?:<.*>)?) \{\n((?:    .*\n)*)", re.MULTILINE)


def has_base_value(struct: str, record: str) -> bool:
    """Returns whether the struct has `Default` or `new`, with which a literal can end."""
    name = rf"(?:\[.*?\] )?{struct}(?:<.*?>)?"
    default = rf"^implements! \{{ {name} =>.*\bDefault\b"
    constructor = rf"^(?:generic_)?methods! \{{ {name} \{{\n(?:    .*\n)*?    .*\bfn new\b"
    return re.search(f"{default}|{constructor}", record, re.MULTILINE) is not None


def format_checks(folder: Path) -> list[str]:
    """Returns the lines of a Rust module that fails to compile if such a struct gains a field."""
    record = "".join(file.read_text() for file in sorted(folder.glob("*.rs")))
    lines = ["use crate::macros::prelude::*;", ""]
    for declaration, struct, body in STRUCT.findall(record):
        if not has_base_value(struct, record):
            fields = ", ".join(line.split(":")[0].strip() for line in body.splitlines())
            lines.append(f"no_new_fields! {{ {declaration} {{ {fields} }} }}")
    return lines
