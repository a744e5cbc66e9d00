"""Comparison of the JSON Schemas of the documents and of the engine's input and output."""

import json
import re
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from differences import Change, Removal
from release import SCHEMAS, CheckError

# Users read these formats, so a field must stay required. They write the others, so no field may become required.
OUTPUTS = {
    "admission",
    "capacity-report",
    "decision",
    "eligibility",
    "finding",
    "network-plan",
    "plan",
    "rebuild",
    "refusal",
}

ERROR_CODE = re.compile(r"[EW]_[A-Z_]+")

Schema = dict[str, Any]


def find_differences(released: Path, current: Path) -> Iterator[Removal | Change]:
    """Yields each place where a schema under the root `current` breaks data that is valid under `released`."""
    files = sorted((released / SCHEMAS).glob("*.json"))
    if not files:
        raise CheckError(f"found no schema in {released / SCHEMAS}")

    for file in files:
        successor = current / SCHEMAS / file.name
        if not successor.is_file():
            yield Removal("schema", (f"schemas/{file.name}",))
            continue
        old, new = (json.loads(path.read_text(encoding="utf-8")) for path in (file, successor))
        yield from _Comparison(file.stem, old, new).compare(old, new, "", frozenset())


@dataclass(frozen=True)
class _Comparison:
    """Two versions of the schema with this name."""

    name: str
    old_root: Schema
    new_root: Schema

    def compare(
        self, old: Schema | bool, new: Schema | bool, field: str, ancestors: frozenset[tuple[str, str]]
    ) -> Iterator[Removal | Change]:
        """`ancestors` are the pairs of references that lead here. They end the comparison of a recursive schema."""
        if isinstance(old, bool) or isinstance(new, bool):
            if new is False and old is not False:
                yield Change(self._names(field), "accepts no further value")
            return

        references = (old.get("$ref", ""), new.get("$ref", ""))
        if references in ancestors:
            return
        if any(references):
            old, new = _resolved(self.old_root, old), _resolved(self.new_root, new)
            yield from self.compare(old, new, field, ancestors | {references})
            return

        if _alternatives(old) or _alternatives(new):
            yield from self._compare_alternatives(old, new, field, ancestors)
        else:
            yield from self._lost_values(old, new, field)
            yield from (Change(self._names(field), change) for change in self._narrowed_values(old, new))
        yield from self._compare_properties(old, new, field, ancestors)
        for keyword, suffix in (("items", "[]"), ("additionalProperties", "")):
            if keyword in old and keyword in new:
                yield from self.compare(old[keyword], new[keyword], field + suffix, ancestors)

    def _compare_alternatives(
        self, old: Schema, new: Schema, field: str, ancestors: frozenset[tuple[str, str]]
    ) -> Iterator[Removal | Change]:
        """Compares each old alternative with the new alternative of its type that is most like it."""
        for alternative in _alternatives(old) or [old]:
            expected = _resolved(self.old_root, alternative).get("type")
            candidates = [
                (
                    _resolved(self.new_root, candidate).get("type") != expected,
                    list(self.compare(alternative, candidate, field, ancestors)),
                )
                for candidate in _alternatives(new) or [new]
            ]
            if all(differences for _, differences in candidates):
                yield from min(candidates, key=lambda candidate: (candidate[0], len(candidate[1])))[1]

    def _compare_properties(
        self, old: Schema, new: Schema, field: str, ancestors: frozenset[tuple[str, str]]
    ) -> Iterator[Removal | Change]:
        prefix = f"{field}." if field else ""
        was_required, is_required = set(old.get("required", ())), set(new.get("required", ()))
        old_properties, new_properties = old.get("properties", {}), new.get("properties", {})
        # The alternatives have the properties.
        if bool(_alternatives(old)) != bool(_alternatives(new)):
            return

        if self.name in OUTPUTS:
            optional = (was_required - is_required).intersection(new_properties)
            yield from (Change(self._names(prefix + name), "may be missing") for name in sorted(optional))
        else:
            required = is_required - was_required
            yield from (Change(self._names(prefix + name), "is required") for name in sorted(required))

        for name, before in old_properties.items():
            if name not in new_properties:
                yield Removal("field", self._names(prefix + name))
                continue
            after = new_properties[name]
            if name not in was_required and _default(before) != _default(after):
                yield Change(self._names(prefix + name), f"the default was {json.dumps(_default(before))}")
            yield from self.compare(before, after, prefix + name, ancestors)

    def _lost_values(self, old: Schema, new: Schema, field: str) -> Iterator[Removal | Change]:
        """A removed error code is one difference, however many schemas list it."""
        new_values = _values(new)
        for value in _values(old) or ():
            if new_values is None or value in new_values:
                continue
            if isinstance(value, str) and ERROR_CODE.fullmatch(value):
                yield Removal("error code", (value,))
            else:
                yield Change(self._names(field), f"lost the value {json.dumps(value)}")

    def _narrowed_values(self, old: Schema, new: Schema) -> Iterator[str]:
        old_values, new_values = _values(old), _values(new)
        if new_values is not None and old_values is None:
            yield f"accepts only {json.dumps(new_values)}"
        if "type" in new and not set(_as_list(old.get("type"))) <= set(_as_list(new["type"])):
            yield f"the type was {json.dumps(old.get('type'))}"
        if self.name in OUTPUTS:
            return

        # `^(old|new)$` accepts everything that `^old$` did.
        is_widened = "pattern" in old and new.get("pattern", "").startswith(f"^({old['pattern'][1:-1]}|")
        if "pattern" in new and new["pattern"] != old.get("pattern") and not is_widened:
            yield f"the pattern was {json.dumps(old.get('pattern'))}"
        if "minimum" in new and new["minimum"] > old.get("minimum", float("-inf")):
            yield f"the minimum was {json.dumps(old.get('minimum'))}"
        if "maximum" in new and new["maximum"] < old.get("maximum", float("inf")):
            yield f"the maximum was {json.dumps(old.get('maximum'))}"

    def _names(self, field: str) -> tuple[str, ...]:
        """Names a field of a document as the reference pages do, and any other field by its schema."""
        if not field:
            return (f"schemas/{self.name}.json",)
        if self.name.endswith("-document"):
            return (f"{self.name.removesuffix('-document')}.yaml", field)
        return (f"schemas/{self.name}.json", field)


def _resolved(root: Schema, schema: Schema) -> Schema:
    if "$ref" not in schema:
        return schema
    target = root if schema["$ref"] == "#" else root["$defs"][schema["$ref"].removeprefix("#/$defs/")]
    return {**target, **{keyword: value for keyword, value in schema.items() if keyword != "$ref"}}


def _alternatives(schema: Schema) -> list[Schema]:
    return [*schema.get("anyOf", ()), *schema.get("oneOf", ())]


def _default(schema: Schema | bool) -> object:
    return None if isinstance(schema, bool) else schema.get("default")


def _values(schema: Schema) -> list[object] | None:
    return [schema["const"]] if "const" in schema else schema.get("enum")


def _as_list(value: str | list[str] | None) -> list[str | None]:
    return [*value] if isinstance(value, list) else [value]
