"""Compatibility with release 0.1.0 (tests/fixtures/release-0.1.0) and the later API records (tests/fixtures/api-*)."""

from __future__ import annotations

import ast
import importlib
import json
import re
import subprocess
import sys
import tarfile
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from typing import Any

import pytest

import palette_maas

ROOT = Path(__file__).parents[2]
RELEASE = ROOT / "tests/fixtures/release-0.1.0"
RECORDS = [ROOT / f"tests/fixtures/api-{name}" for name in (ROOT / "tests/public-api/records.txt").read_text().split()]

# Arguments with a new name; the former one goes on working as a keyword.
RENAMED = re.compile(r"ResourcePools\.(update|delete)$")


@pytest.fixture(scope="module")
def api(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("release")
    with tarfile.open(RELEASE / "api.tar.gz") as archive:
        # Python 3.11.2, as in Debian 12, has no filters.
        archive.extraction_filter = getattr(tarfile, "data_filter", None)
        archive.extractall(folder)
    return folder


@pytest.mark.long
def test_its_program_passes_the_type_checker(tmp_path: Path) -> None:
    # What was a mistake then may be right now.
    options = ["--strict", "--no-warn-unused-ignores", "--cache-dir", str(tmp_path)]
    checked = subprocess.run([sys.executable, "-m", "mypy", *options, RELEASE / "consumer.py"], cwd=tmp_path, text=True, capture_output=True)
    assert checked.returncode == 0, checked.stdout + checked.stderr


@pytest.mark.long
def test_each_of_its_names_is_there_and_takes_what_it_took(api: Path) -> None:
    problems = find_breaking_changes(load_package(api / "bindings-python/python"), load_current_package(), RENAMED)
    assert not problems, "\n".join(problems)


@pytest.mark.parametrize("record", [*(pytest.param(record, marks=pytest.mark.long) for record in RECORDS[:-1]), RECORDS[-1]], ids=lambda record: record.name)
def test_recorded_names_keep_their_signatures_and_types(record: Path, tmp_path: Path) -> None:
    # A record omits what later records have. In a stub, the last definition of a name counts.
    for source in reversed(RECORDS[RECORDS.index(record) :]):
        for stub in (source / "python").rglob("*.pyi"):
            joined = tmp_path / stub.relative_to(source / "python")
            joined.parent.mkdir(parents=True, exist_ok=True)
            with joined.open("a") as file:
                file.write(stub.read_text())

    recorded, current = load_package(tmp_path), load_current_package()
    problems = [
        *find_breaking_changes(recorded, current),
        *find_missing_exports(recorded),
        *find_missing_members(recorded),
        *TypeComparison(current).find_changes(recorded, current),
    ]
    assert not problems, "\n".join(problems)


def load_current_package() -> Any:
    return load_package(Path(palette_maas.__file__).parents[1])


@cache
def load_package(folder: Path) -> Any:
    griffe = pytest.importorskip("griffe")
    package = griffe.load("palette_maas", search_paths=[folder], allow_inspection=False)
    # `Old = New` keeps the old name of a class or function, so compare it as that class or function.
    for module in walk_modules(package):
        for name, member in list(module.members.items()):
            if not member.is_alias and member.is_attribute and isinstance(member.value, griffe.ExprName):
                target = module.members.get(member.value.name)
                if target is not None and not target.is_alias and not target.is_attribute:
                    module.set_member(name, griffe.Alias(name, target, parent=module))
    return package


def walk_modules(module: Any) -> Iterator[Any]:
    yield module
    for member in list(module.members.values()):
        if not member.is_alias and member.is_module:
            yield from walk_modules(member)


def find_breaking_changes(old: Any, new: Any, renamed_arguments: re.Pattern[str] | None = None) -> list[str]:
    """Returns removed names, and incompatible changes to parameters, defaults and values."""
    griffe = pytest.importorskip("griffe")

    def is_compatible(breakage: Any) -> bool:
        # It lists private names.
        if breakage.obj.name == "__slots__":
            return True
        if breakage.kind is griffe.BreakageKind.OBJECT_REMOVED and is_inherited_from_list(breakage.obj):
            return True
        if renamed_arguments and renamed_arguments.search(breakage.obj.path):
            return breakage.kind in (griffe.BreakageKind.PARAMETER_REMOVED, griffe.BreakageKind.PARAMETER_ADDED_REQUIRED)
        # griffe compares source text, so a constant is compared by its value here.
        if breakage.kind is griffe.BreakageKind.PARAMETER_CHANGED_DEFAULT and isinstance(breakage.new_value.default, griffe.ExprName):
            constant = getattr(importlib.import_module(breakage.obj.module.path), breakage.new_value.default.name)
            return repr(constant) == str(breakage.old_value.default)
        if breakage.kind is not griffe.BreakageKind.ATTRIBUTE_CHANGED_VALUE:
            return False
        # A required field can gain a default.
        if breakage.old_value is None:
            return True
        # A type alias can gain values and variants.
        is_union = str(breakage.old_value).startswith(("Literal[", "Union["))
        return is_union and TypeComparison(new).includes(str(breakage.new_value), str(breakage.old_value))

    breakages = griffe.find_breaking_changes(old, new)
    return [f"{one.obj.path}: {one.kind.value}: {one.old_value}" for one in breakages if not is_compatible(one)]


def is_inherited_from_list(member: Any) -> bool:
    """Returns whether `List` now inherits this member from the built-in `list`, whose methods griffe does not see."""
    return member.parent.path == "palette_maas._native.List" and issubclass(palette_maas.List, list) and member.name in vars(list)


def find_missing_exports(recorded: Any) -> Iterator[str]:
    """Imports each name that a package re-exports. griffe ignores these names, because they are loaded lazily."""
    for package in filter(lambda module: module.is_init_module, walk_modules(recorded)):
        module = importlib.import_module(package.path)
        for name, target in package.imports.items():
            if target.startswith("palette_maas.") and name[0].isupper() and not hasattr(module, name):
                yield f"{package.path}.{name}: is no longer exported"


def find_missing_members(recorded: Any) -> Iterator[str]:
    """Looks up each method of each exported class. griffe skips a class that a private module defines."""
    for module in walk_modules(recorded):
        if "._" in module.path:
            continue
        current = importlib.import_module(module.path)
        for name in getattr(current, "__all__", ()):
            member = module.members.get(name)
            is_own = member is not None and (not member.is_alias or member.target_path.startswith("palette_maas."))
            if not is_own or not isinstance(getattr(current, name), type):
                continue
            methods = (method for method, value in member.all_members.items() if value.is_function and not method.startswith("_"))
            yield from (f"{module.path}.{name}.{method}: was removed" for method in methods if not hasattr(getattr(current, name), method))


def test_removed_method_of_a_re_exported_class_is_noticed(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delattr("palette_maas._documents._Document.to_yaml")
    assert "palette_maas.driver.ClusterDocument.to_yaml: was removed" in find_missing_members(load_package(RECORDS[-1] / "python"))


class TypeComparison:
    """Compares type annotations, which griffe does not do."""

    def __init__(self, current: Any) -> None:
        members = [member for module in walk_modules(current) for member in module.members.values()]
        aliases = [member for member in members if member.is_alias and member.target_path.startswith("palette_maas.")]
        names = [(alias.name, alias.target_path.rpartition(".")[2]) for alias in aliases]
        self.current_names = {old: new for old, new in names if old != new}
        values = ((member.name, member.value) for member in members if not member.is_alias and member.is_attribute)
        self.literals = {name: str(value) for name, value in values if str(value).startswith("Literal[")}

    def find_changes(self, old: Any, new: Any) -> Iterator[str]:
        for name, before in old.members.items():
            is_private = name.startswith("_") and not name.endswith("__")
            if name not in new.all_members or before.is_alias:
                continue
            after = new.all_members[name]
            if before.is_module or before.is_class:
                # Private modules and classes define public classes and inherited methods.
                yield from self.find_changes(before, after)
            elif is_private or before.kind is not after.kind or (old.is_module and old.name.startswith("_")):
                continue
            elif before.is_function:
                yield from self.find_signature_changes(before, after)
            elif before.annotation and not self.is_compatible_result(str(before.annotation), str(after.annotation)):
                yield f"{before.path}: the type was {before.annotation}, and is now {after.annotation}"

    def find_signature_changes(self, old: Any, new: Any) -> Iterator[str]:
        if new.overloads and not old.overloads:
            # Type checkers ignore the implementation. The last overload must be the former signature.
            new = new.overloads[-1]
        if ("async" in old.labels) != ("async" in new.labels):
            yield f"{old.path}: changed between a coroutine and a blocking function"
        if not self.is_compatible_result(str(old.returns), str(new.returns)):
            yield f"{old.path}: returned {old.returns}, and now returns {new.returns}"
        for parameter in old.parameters:
            if parameter.name in new.parameters:
                annotation = new.parameters[parameter.name].annotation
                if not self.includes(str(annotation), str(parameter.annotation)):
                    yield f"{old.path}({parameter.name}): accepted {parameter.annotation}, and now accepts {annotation}"

    def is_compatible_result(self, old: str, new: str) -> bool:
        """A result can gain variants other than `None`, or become more specific. An unused result can be anything."""
        gains_none = self.includes(new, "None") and not self.includes(old, "None")
        return old == "None" or self.includes(old, new) or (self.includes(new, old) and not gains_none)

    def includes(self, wide: str, narrow: str) -> bool:
        """Returns whether every value of the type `narrow` is a value of the type `wide`."""
        if wide in (narrow, "Any", "object"):
            return True
        return self.includes_node(*(ast.parse(text, mode="eval").body for text in (wide, narrow)))

    def includes_node(self, wide: ast.expr, narrow: ast.expr) -> bool:
        return all(any(self.covers(one, part) for one in split_union(wide)) for part in split_union(narrow))

    def covers(self, wide: ast.expr, narrow: ast.expr) -> bool:
        match wide, narrow:
            case ast.Subscript(), ast.Subscript():
                return self.covers(wide.value, narrow.value) and self.includes_node(wide.slice, narrow.slice)
            case (ast.Tuple(), ast.Tuple()) | (ast.List(), ast.List()):
                return len(wide.elts) == len(narrow.elts) and all(map(self.includes_node, wide.elts, narrow.elts))
        names = [ast.unparse(node) for node in (wide, narrow)]
        if len({self.current_names.get(name, name) for name in names}) == 1:
            return True
        literals = [self.literals.get(name.rpartition(".")[2]) for name in names]
        return all(literals) and self.includes(str(literals[0]), str(literals[1]))


def split_union(node: ast.expr) -> list[ast.expr]:
    """Returns the alternatives of `A | B`, `Union[A, B]` or `Literal[a, b]`."""
    match node:
        case ast.BinOp(op=ast.BitOr()):
            return split_union(node.left) + split_union(node.right)
        case ast.Subscript(value=ast.Name(id="Union" | "Literal")):
            parts = node.slice.elts if isinstance(node.slice, ast.Tuple) else [node.slice]
            return [alternative for part in parts for alternative in split_union(part)]
    return [node]


ANSWERED = {"admission", "capacity-report", "decision", "finding", "network-plan", "plan", "rebuild", "refusal"}


def test_its_documents_are_valid_and_mean_the_same(api: Path) -> None:
    released = sorted((api / "lifecycle-core/schemas").glob("*.json"))
    assert released
    lost = []
    for path in released:
        then, now = (json.loads(text.read_text()) for text in (path, ROOT / "lifecycle-core/schemas" / path.name))
        lost += [f"{path.stem}{place}" for place in Schemas(then, now, path.stem in ANSWERED).lost(then, now)]
    assert not lost, "\n".join(lost)


class Schemas:
    """Two versions of a schema."""

    def __init__(self, then: dict[str, Any], now: dict[str, Any], answered: bool) -> None:
        self.roots = (then, now)
        self.answered = answered
        self.seen: dict[tuple[str, str], list[str]] = {}

    def lost(self, then: Any, now: Any, place: str = "", had_default: bool = True) -> Iterator[str]:
        """Where the present schema allows less than the released one, or means something else."""
        if not isinstance(then, dict) or not isinstance(now, dict):
            if now is False and then is not False:
                yield f"{place}: nothing is allowed"
            return
        references = (then.get("$ref", ""), now.get("$ref", ""))
        if any(references):
            if references not in self.seen:
                self.seen[references] = []  # For schemas that contain themselves.
                before, after = self.roots
                self.seen[references] = list(self.lost(self.resolved(before, then), self.resolved(after, now)))
            yield from (place + one for one in self.seen[references])
            return
        if had_default and then.get("default") != now.get("default"):
            yield f"{place}: the default was {then.get('default')!r}"
        for name in ("type", "enum", "const"):
            allowed, still = (schema[name] if isinstance(schema.get(name), list) else [schema.get(name)] for schema in (then, now))
            if still != [None] and not all(value in still for value in allowed):
                yield f"{place}: {name} was {allowed}"
        for name in ("pattern", "minimum", "maximum"):
            # `^(old|new)$` accepts everything that `^old$` did.
            is_widened = name == "pattern" and name in then and now.get(name, "").startswith(f"^({then[name][1:-1]}|")
            if not self.answered and not is_widened and now.get(name, then.get(name)) != then.get(name):
                yield f"{place}: {name} was {then.get(name)}"
        needed, needs = (set(schema.get("required", ())) for schema in (then, now))
        for name in sorted(needed - needs if self.answered else needs - needed):
            yield f"{place}/{name}: {'may be missing' if self.answered else 'is needed'} now"
        for name, field in then.get("properties", {}).items():
            if name in now.get("properties", {}):
                yield from self.lost(field, now["properties"][name], f"{place}/{name}", name not in needed)
            else:
                yield f"{place}/{name}: is gone"
        for name in ("items", "additionalProperties"):
            if name in then and name in now:
                yield from self.lost(then[name], now[name], f"{place}/{name}")
        for name in ("anyOf", "oneOf"):
            for index, option in enumerate(then.get(name, ())):
                if all(list(self.lost(option, present)) for present in now.get(name, [now])):
                    yield f"{place}/{name}[{index}]: is gone"

    def resolved(self, root: dict[str, Any], schema: dict[str, Any]) -> dict[str, Any]:
        name = schema.get("$ref", "").removeprefix("#/$defs/")
        return {**root["$defs"][name], **{key: value for key, value in schema.items() if key != "$ref"}} if name else schema
