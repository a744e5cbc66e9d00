"""Converts rustdoc JSON to the Rust record: calls of the macros in `macros.rs`, with one line for each item."""

from __future__ import annotations

import json
import re
from collections import defaultdict, deque
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

Json = Any

# The JSON format is unstable. This version is that of Rust 1.95.
FORMAT_VERSION = 57
FACADE = "palette_maas"
CRATES = [
    FACADE, "cluster_api", "lifecycle_core", "lifecycle_driver", "maas_client", "palette_client", "sdk_transport",
    "testbed", "testbed_maas",
]
# An item with several paths is described under the first of these modules that exports it.
MODULE_ORDER = ["root", "lifecycle", "cluster_api", "maas", "palette", "driver", "pools", "testbed"]
AUTO_TRAITS = {"Send", "Sync", "Unpin"}
SUPERTRAITS = AUTO_TRAITS | {"'static", "Clone", "Debug", "Sized"}
# Traits that the record names without a path. `macros.rs` imports those that are not in the standard prelude.
PRELUDE = set(
    "AsMut AsRef Box Clone Copy Debug Default Deserialize Display Eq Fn FnMut FnOnce From Future Hash Into "
    "IntoIterator Iterator Option Ord PartialEq PartialOrd Result Send Serialize Sized String Sync Unpin Vec "
    "BTreeMap BTreeSet Duration".split()
)
# rustdoc reports the module that defines a foreign item, which is often private.
FOREIGN_MODULES = {
    r"(?:core|alloc|std)::collections::.*": "std::collections",
    r"(?:core|alloc|std)::(sync::atomic)": r"std::\1",
    r"(?:core|alloc|std)::(\w+).*": r"std::\1",
    r"serde_core::(de|ser).*": r"serde::\1",
    r"futures_core::(\w+)": r"futures_util::\1",
    r"(tokio_util::\w+).*": r"\1",
    r"tokio::(\w+::(?:watch|mpsc|oneshot|broadcast)|\w+).*": r"tokio::\1",
    r"(http::(?:request|response))": r"\1",
    r"(bytes|http|ipnet|jiff|secrecy|serde_json|url)\b.*": r"\1",
}
# Marks a line that holds only if a future or stream is `Send`. rustdoc does not know that, so the compiler decides.
SEND_CANDIDATE = " // Send?"


class Unnameable(Exception):
    """A signature mentions a type or trait that has no public path."""


@dataclass(frozen=True)
class Item:
    crate: str
    id: int


class Api:
    """The items that are reachable from the `palette-maas` crate, and their public paths."""

    def __init__(self, folder: Path) -> None:
        self.docs = {crate: json.loads((folder / f"{crate}.json").read_text()) for crate in CRATES}
        if (version := self.docs[FACADE]["format_version"]) != FORMAT_VERSION:
            raise SystemExit(f"rustdoc wrote JSON format {version}, but {__file__} reads format {FORMAT_VERSION}")
        self.definitions = {
            (tuple(summary["path"]), summary["kind"]): Item(crate, int(id))
            for crate, doc in self.docs.items()
            for id, summary in doc["paths"].items()
            if summary["crate_id"] == 0 and id in doc["index"]
        }
        self.paths = self.find_paths(FACADE, "")
        # Types such as the result of a method can be reachable without being re-exported.
        self.internal_paths = self.find_paths("sdk_transport", "sdk_transport::")

    def data(self, item: Item) -> Json:
        return self.docs[item.crate]["index"][str(item.id)]

    def resolve(self, crate: str, id: int | None) -> Item | None:
        """Returns the definition that an ID in `crate` refers to, or `None` for a foreign or hidden item."""
        doc = self.docs[crate]
        if str(id) in doc["index"] and doc["index"][str(id)]["crate_id"] == 0:
            return Item(crate, id)
        summary = doc["paths"].get(str(id))
        return summary and self.definitions.get((tuple(summary["path"]), summary["kind"]))

    def exports(self, module: Item) -> Iterator[tuple[str, Item | None]]:
        inner = self.data(module)["inner"]
        for id in inner["module"]["items"] if "module" in inner else inner["enum"]["variants"]:
            data = self.data(Item(module.crate, id))
            if use := data["inner"].get("use"):
                target = self.resolve(module.crate, use["id"])
                if not use["is_glob"]:
                    yield use["name"], target
                elif target:
                    yield from self.exports(target)
            elif data["name"]:
                yield data["name"], Item(module.crate, id)

    def find_paths(self, crate: str, prefix: str) -> dict[Item | str, list[str]]:
        """Maps each item to its paths, preferred path first. A re-exported foreign item is keyed by its path."""
        paths = defaultdict(list)
        modules = deque([(prefix, Item(crate, self.docs[crate]["root"]), ())])
        while modules:
            prefix, module, parents = modules.popleft()
            for name, item in self.exports(module):
                submodule = item and self.data(item)["inner"].get("module")
                # rustdoc keeps private modules whose items are re-exported.
                if submodule and submodule["is_stripped"]:
                    continue
                paths[item or prefix + name].append(prefix + name)
                if submodule and item not in parents:
                    modules.append((f"{prefix}{name}::", item, (*parents, module)))
        return {item: sorted(set(found), key=path_order) for item, found in paths.items()}


def file_name(path: str) -> str:
    module = path.split("::")[0]
    return module if "::" in path and module in MODULE_ORDER else "root"


def path_order(path: str) -> tuple[int, int, str]:
    return MODULE_ORDER.index(file_name(path)), path.count("::"), path


def qualify(path: str) -> str:
    return path if "::" in path else f"{FACADE}::{path}"


def variant(value: Json) -> tuple[str, Json]:
    """Splits an externally tagged enum value into its tag and its content."""
    return (value, None) if isinstance(value, str) else next(iter(value.items()))


def enclose(before: str, parts: list[str], after: str) -> str:
    return before + ", ".join(parts) + after if parts else ""


class Syntax:
    """Formats the types and generics of one crate's JSON as Rust source."""

    def __init__(self, api: Api, crate: str, internal_items: list[Item]) -> None:
        self.api, self.crate, self.internal_items = api, crate, internal_items
        self.self_type = "Self"

    def name(self, path: Json) -> str:
        item = self.api.resolve(self.crate, path["id"])
        if item in self.api.paths:
            return qualify(self.api.paths[item][0])
        if item in self.api.internal_paths:
            if item not in self.internal_items:
                self.internal_items.append(item)
            return self.api.internal_paths[item][0]
        summary = self.api.docs[self.crate]["paths"].get(str(path["id"]))
        *modules, name = summary["path"] if summary else [path["path"]]
        for pattern, replacement in FOREIGN_MODULES.items():
            if match := re.fullmatch(pattern, "::".join(modules)):
                module = match.expand(replacement)
                is_prelude = name in PRELUDE and module.startswith(("std", "serde::"))
                return name if is_prelude and (name != "Result" or module == "std::result") else f"{module}::{name}"
        raise Unnameable("::".join([*modules, name]))

    def path(self, path: Json) -> str:
        return self.name(path) + self.arguments(path["args"])

    def arguments(self, arguments: Json) -> str:
        if not arguments:
            return ""
        kind, inner = variant(arguments)
        if kind == "parenthesized":
            output = f" -> {self.operand(inner['output'])}" if inner["output"] else ""
            return f"({', '.join(map(self.type, inner['inputs']))}){output}"
        parts = []
        for kind, value in map(variant, inner["args"]):
            parts.append(self.type(value) if kind == "type" else value["expr"] if kind == "const" else value)
        for constraint in inner["constraints"]:
            kind, value = variant(constraint["binding"])
            bound = f" = {self.type(value['type'])}" if kind == "equality" else f": {self.bounds(value)}"
            parts.append(constraint["name"] + bound)
        return enclose("<", parts, ">")

    def operand(self, type: Json) -> str:
        """Formats a type in a position where a following `+` would be ambiguous."""
        text = self.type(type)
        return f"({text})" if text.startswith(("dyn ", "impl ")) and " + " in text else text

    def type(self, type: Json) -> str:
        match variant(type):
            case "resolved_path", path:
                return self.path(path)
            case "generic", "Self":
                return self.self_type
            case "primitive", "never":
                return "!"
            case "generic" | "primitive", name:
                return name
            case "tuple", types:
                return f"({', '.join(map(self.type, types))}{',' * (len(types) == 1)})"
            case "slice", element:
                return f"[{self.type(element)}]"
            case "array", array:
                return f"[{self.type(array['type'])}; {array['len']}]"
            case "borrowed_ref", reference:
                lifetime = f"{reference['lifetime']} " if reference["lifetime"] else ""
                return f"&{lifetime}{'mut ' * reference['is_mutable']}{self.operand(reference['type'])}"
            case "impl_trait", bounds:
                return f"impl {self.bounds(bounds)}"
            case "dyn_trait", dyn:
                return "dyn " + " + ".join([*map(self.trait, dyn["traits"]), *filter(None, [dyn["lifetime"]])])
            case "function_pointer", pointer:
                output = pointer["sig"]["output"]
                inputs = ", ".join(self.type(type) for _, type in pointer["sig"]["inputs"])
                return f"{self.binder(pointer)}fn({inputs})" + (f" -> {self.type(output)}" if output else "")
            case "qualified_path", path:
                owner = self.type(path["self_type"])
                if path["trait"] and path["trait"]["path"]:
                    owner = f"<{owner} as {self.path(path['trait'])}>"
                return f"{owner}::{path['name']}"
        raise NotImplementedError(type)

    def binder(self, value: Json) -> str:
        return enclose("for<", [parameter["name"] for parameter in value["generic_params"]], "> ")

    def trait(self, bound: Json) -> str:
        return self.binder(bound) + "?" * (bound.get("modifier") == "maybe") + self.path(bound["trait"])

    def bounds(self, bounds: Json) -> str:
        parts = []
        for kind, bound in map(variant, bounds):
            if kind == "use":
                parts.append(f"use<{', '.join(variant(captured)[1] for captured in bound)}>")
            else:
                parts.append(self.trait(bound) if kind == "trait_bound" else bound)
        return " + ".join(parts)

    def parameters(self, generics: Json) -> list[str]:
        parts = []
        for parameter in generics["params"]:
            name, (kind, inner) = parameter["name"], variant(parameter["kind"])
            if kind == "const":
                parts.append(f"const {name}: {self.type(inner['type'])}")
            elif not inner.get("is_synthetic"):
                bounds = " + ".join(inner["outlives"]) if kind == "lifetime" else self.bounds(inner["bounds"])
                parts.append(f"{name}: {bounds}" if bounds else name)
        return parts

    def predicates(self, generics: Json) -> list[str]:
        parts = []
        for kind, inner in map(variant, generics["where_predicates"]):
            if kind == "bound_predicate":
                parts.append(f"{self.binder(inner)}{self.type(inner['type'])}: {self.bounds(inner['bounds'])}")
            else:
                parts.append(f"{inner['lifetime']}: {' + '.join(inner['outlives'])}")
        return parts


NO_GENERICS = {"params": [], "where_predicates": []}


def parameter_names(generics: Json, *kinds: str) -> list[str]:
    parameters = [(parameter["name"], *variant(parameter["kind"])) for parameter in generics["params"]]
    return [name for name, kind, inner in parameters if kind in kinds and not inner.get("is_synthetic")]


class Recorder:
    """Writes the macro calls for each item."""

    def __init__(self, api: Api) -> None:
        self.api = api
        self.internal_items: list[Item] = []
        self.omitted: list[str] = []

    def files(self) -> dict[str, list[str]]:
        files: dict[str, list[str]] = {name: [] for name in MODULE_ORDER}
        for item, paths in sorted(self.api.paths.items(), key=lambda entry: entry[1][0]):
            lines = [] if isinstance(item, str) else list(self.item(item, qualify(paths[0])))
            # An item's own lines already use its first path.
            if other_paths := paths[1:] if lines else paths:
                lines.append(f"paths! {{ {', '.join(map(qualify, other_paths))} }}")
            files[file_name(paths[0])] += lines
        # The list grows while it is read.
        for item in self.internal_items:
            files["root"] += self.item(item, self.api.internal_paths[item][0])
        return files

    def children(self, item: Item, ids: list[int]) -> list[Json]:
        return [self.api.data(Item(item.crate, id)) for id in ids]

    def attempt(self, description: str, lines: Iterator[str]) -> list[str]:
        try:
            return list(lines)
        except Unnameable as error:
            self.omitted.append(f"{description}: {error} has no public path")
            return []

    def item(self, item: Item, path: str) -> Iterator[str]:
        syntax = Syntax(self.api, item.crate, self.internal_items)
        kind, inner = variant(self.api.data(item)["inner"])
        if kind in ("struct", "enum"):
            yield from self.shape(syntax, item, path)
            yield from self.implementations(syntax, item, path, inner["impls"])
        elif kind == "function":
            for line in self.attempt(path, self.function(syntax, path, inner, NO_GENERICS)):
                signature, marker, _ = line.partition(SEND_CANDIDATE)
                yield f"function! {{ {signature} }}{marker}"
        elif kind in ("constant", "static"):
            yield from self.attempt(path, self.constant(syntax, path, inner, kind))
        elif kind == "type_alias":
            yield from self.attempt(path, self.alias(syntax, path, inner))
        elif kind == "trait":
            yield from self.attempt(path, self.trait(syntax, item, path, inner))

    def constant(self, syntax: Syntax, path: str, inner: Json, kind: str = "constant") -> Iterator[str]:
        if array := inner["type"].get("array"):
            yield f"list_type! {{ {path}: [{syntax.type(array['type'])}] }}"
        else:
            yield f"{kind}_type! {{ {path}: {syntax.type(inner['type'])} }}"

    def alias(self, syntax: Syntax, path: str, inner: Json) -> Iterator[str]:
        generics, owner = self.generic_type(syntax, path, inner["generics"])
        yield f"alias! {{ {generics}{owner} = {syntax.type(inner['type'])} }}"

    def generic_type(self, syntax: Syntax, path: str, generics: Json) -> tuple[str, str]:
        names = parameter_names(generics, "lifetime", "type", "const")
        return enclose("[", syntax.parameters(generics), "] "), path + enclose("<", names, ">")

    def fields(self, syntax: Syntax, item: Item, path: str, shape: Json) -> list[str]:
        """Formats the public fields of a struct or variant. Tuple fields are named by their position."""
        kind, inner = variant(shape)
        ids = inner if kind == "tuple" else inner["fields"] if inner else []
        fields = []
        for field in self.children(item, [id for id in ids if id is not None]):
            try:
                fields.append(f"{field['name']}: {syntax.type(field['inner']['struct_field'])}")
            except Unnameable as error:
                self.omitted.append(f"type of {path}.{field['name']}: {error} has no public path")
                fields.append(f"{field['name']}: _")
        return fields

    def shape(self, syntax: Syntax, item: Item, path: str) -> Iterator[str]:
        data = self.api.data(item)
        kind, inner = variant(data["inner"])
        generics, owner = self.generic_type(syntax, path, inner["generics"])
        syntax.self_type = owner
        if kind == "enum":
            yield f"variants! {{ {generics}{owner} {{"
            for member in self.children(item, inner["variants"]):
                shape = member["inner"]["variant"]["kind"]
                fields = self.fields(syntax, item, f"{path}::{member['name']}", shape)
                if variant(shape)[0] == "tuple":
                    yield f"    {member['name']}({', '.join(field.split(': ', 1)[1] for field in fields)}),"
                else:
                    yield f"    {member['name']}{'' if shape == 'plain' else ' { ' + ', '.join(fields) + ' }'},"
            yield "} }"
            return
        shape, content = variant(inner["kind"])
        is_private = None in content if shape == "tuple" else shape == "plain" and content["has_stripped_fields"]
        macro = "fields" if is_private or "non_exhaustive" in data["attrs"] else "constructible"
        if fields := self.fields(syntax, item, path, inner["kind"]):
            yield f"{macro}! {{ {generics}{owner} {{"
            yield from (f"    {field}," for field in fields)
            yield "} }"
        elif shape == "unit" and macro == "constructible":
            yield f"constant_type! {{ {path}: {path} }}"

    def implementations(self, syntax: Syntax, item: Item, path: str, ids: list[int]) -> Iterator[str]:
        traits: dict[tuple[str, str, str], set[str]] = defaultdict(set)
        methods: dict[str, list[str]] = defaultdict(list)
        constants = []
        own_generics = variant(self.api.data(item)["inner"])[1]["generics"]
        for block in (data["inner"]["impl"] for data in self.children(item, ids)):
            if block["blanket_impl"] or block["is_negative"]:
                continue
            # rustdoc lists `impl From<A> for B` under both types.
            target = block["for"].get("resolved_path")
            if target and (other := self.api.resolve(item.crate, target["id"])) != item:
                if other in self.api.paths and other.crate == item.crate:
                    continue
            try:
                owner = syntax.self_type = syntax.type(block["for"])
                if block["trait"]:
                    if bound := self.trait_bound(syntax, item, block):
                        # rustdoc omits the type's own bounds from the implementations of auto traits.
                        generics = syntax.parameters(own_generics if block["is_synthetic"] else block["generics"])
                        predicates = syntax.predicates(block["generics"])
                        if generics == ["'de"] and bound == "Deserialize<'de>":
                            generics, bound = [], "DeserializeOwned"
                        bound, count = re.subn(r"&(?!')", "&'r ", bound)
                        generics = ["'r"] * bool(count) + generics
                        traits[enclose("[", generics, "] "), owner, enclose(" where [", predicates, "]")].add(bound)
                    continue
            except Unnameable:
                # Implementations of the project's hidden traits are not part of the API.
                continue
            is_generic = block["generics"]["params"] or "'_" in owner
            syntax.self_type = owner if is_generic else "This"
            for member in self.children(item, block["items"]):
                kind, inner = variant(member["inner"])
                name = f"{path}::{member['name']}"
                if kind == "function":
                    lines = self.attempt(name, self.function(syntax, member["name"], inner, block["generics"]))
                    methods[f"{'generic_' if is_generic else ''}methods! {{ {owner} {{"] += lines
                else:
                    syntax.self_type = owner
                    constants += self.attempt(name, self.constant(syntax, name, inner))
                    syntax.self_type = owner if is_generic else "This"
        for (generics, owner, predicates), bounds in sorted(traits.items()):
            yield f"implements! {{ {generics}{owner}{predicates} => {' + '.join(sorted(bounds))} }}"
        yield from sorted(constants)
        for header, lines in sorted(methods.items()):
            if lines:
                yield header
                yield from (f"    {line}" for line in sorted(lines, key=lambda line: re.search(r"fn (\w+)", line)[1]))
                yield "} }"

    def trait_bound(self, syntax: Syntax, item: Item, block: Json) -> str | None:
        """Formats an implemented trait with its associated types. Returns `None` if programs cannot rely on it."""
        name = block["trait"]["path"].split("::")[-1]
        if name in ("Drop", "StructuralPartialEq", "TrivialClone") or block["is_synthetic"] and name not in AUTO_TRAITS:
            return None
        bound = syntax.path(block["trait"])
        members = [member for member in self.children(item, block["items"]) if "assoc_type" in member["inner"]]
        types = [f"{member['name']} = {syntax.type(member['inner']['assoc_type']['type'])}" for member in members]
        if types and bound.endswith(">"):
            return f"{bound[:-1]}, {', '.join(types)}>"
        return bound + enclose("<", types, ">")

    def function(self, syntax: Syntax, name: str, function: Json, outer: Json) -> Iterator[str]:
        generics, signature = function["generics"], function["sig"]
        parameters = syntax.parameters(outer) + syntax.parameters(generics)
        predicates = syntax.predicates(outer) + syntax.predicates(generics)
        inputs = [
            ("this" if argument == "self" else argument if re.fullmatch(r"[a-z]\w*", argument) else f"argument{index}",
             syntax.type(type))
            for index, (argument, type) in enumerate(signature["inputs"])
        ]
        output = syntax.type(signature["output"]) if signature["output"] else "()"
        # The record has free functions, so the lifetime that a result borrows from `&self` needs a name.
        elided = r"&(?!')|'_"
        borrows = [type for _, type in inputs if re.search(r"&|'", type)]
        if inputs and inputs[0][0] == "this" and inputs[0][1].startswith("&") and re.search(elided, output):
            if len(borrows) > 1 or "'" in inputs[0][1]:
                parameters.insert(0, "'this")
                inputs[0] = ("this", "&'this " + inputs[0][1][1:])
                output = re.sub(elided, lambda match: "&'this " if match[0] == "&" else "'this", output)
        parameters.sort(key=lambda parameter: not parameter.startswith("'"))
        if function["header"]["is_async"]:
            output = f"impl Future<Output = {output}>"

        def format_line(inputs: list[tuple[str, str]], output: str, predicates: list[str]) -> str:
            return "".join([
                "#[const] " * function["header"]["is_const"],
                enclose("[", parameters, "] "),
                f"fn {name}{enclose('<', parameter_names(generics, 'type', 'const'), '>')}",
                f"({', '.join(f'{argument}: {type}' for argument, type in inputs)})",
                f" -> {output}" * (output != "()"),
                enclose(" where [", predicates, "]"),
                ";",
            ])

        yield format_line(inputs, output, predicates)
        if output.startswith("impl ") and not re.search(r"\+ Send( \+ [^<>]*|( \+ use<[^<>]*>))?$", output):
            # A generic future is `Send` only if its arguments are.
            inputs = [(argument, type + " + Send + Sync" * type.startswith("impl ")) for argument, type in inputs]
            types = parameter_names(outer, "type") + parameter_names(generics, "type")
            predicates = predicates + [f"{type}: Send + Sync" for type in types]
            yield format_line(inputs, f"{output} + Send", predicates) + SEND_CANDIDATE

    def trait(self, syntax: Syntax, item: Item, path: str, trait: Json) -> Iterator[str]:
        """Implements the trait twice: with its required methods only, and with all its methods."""
        members = self.children(item, trait["items"])
        if trait["generics"]["params"] or any("function" not in member["inner"] for member in members):
            self.omitted.append(f"members of {path}: the trait has generics, associated types or constants")
            return
        if not set(filter(None, syntax.bounds(trait["bounds"]).split(" + "))) <= SUPERTRAITS:
            self.omitted.append(f"members of {path}: `implementable!` does not implement its supertraits")
            return
        methods = []
        for member in sorted(members, key=lambda member: member["name"]):
            function = member["inner"]["function"]
            signature, generics = function["sig"], function["generics"]
            inputs = [f"{'self' if name == 'self' else '_'}: {syntax.type(type)}" for name, type in signature["inputs"]]
            methods.append((function["has_body"], "".join([
                "    " + "async " * function["header"]["is_async"],
                f"fn {member['name']}{enclose('<', syntax.parameters(generics), '>')}({', '.join(inputs)})",
                f" -> {syntax.type(signature['output'])}" if signature["output"] else "",
                enclose(" where ", syntax.predicates(generics), ""),
                " { loop {} }",
            ])))
        required = [line for has_default, line in methods if not has_default]
        for lines in [required] + [[line for _, line in methods]] * (len(required) < len(methods)):
            yield f"implementable! {{ {path} {{"
            yield from lines
            yield "} }"
        if trait["is_dyn_compatible"]:
            yield f"implements! {{ dyn {path} => {syntax.bounds(trait['bounds']) or path} }}"


def resolve_send_candidates(lines: list[str], rejected: set[int]) -> list[str]:
    """Drops the `Send` candidates whose index is in `rejected`, and the lines that the other candidates imply."""
    result: list[str] = []
    for index, line in enumerate(lines):
        if not line.endswith(SEND_CANDIDATE):
            result.append(line)
        elif index not in rejected:
            line = line.removesuffix(SEND_CANDIDATE)
            if "".join(line.rsplit(" + Send", 1)) == result[-1]:
                result.pop()
            result.append(line)
    return result
