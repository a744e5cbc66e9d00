"""Generates the MAAS provider's CRDs from tests/fixtures/kinds/maas-provider.txt. Run this file to print them as JSON.

The parser supports only the part of the description format that the file uses, and fails on the rest.
"""
import json
import pathlib
from typing import NamedTuple

DESCRIPTION = pathlib.Path(__file__).resolve().parents[1] / "fixtures/kinds/maas-provider.txt"
BUILT_IN_TYPES = {
    **{name: {"type": name} for name in ("boolean", "integer", "object", "string")},
    "int64": {"type": "integer", "format": "int64"},
    "time": {"type": "string", "format": "date-time"},
}
BOUNDS = {"range": ("minimum", "maximum"), "length": ("minLength", "maxLength")}


class Entry(NamedTuple):
    """The text after the colon of a line, and the entries that are indented below the line."""
    value: str
    children: dict


def parse(text):
    """Returns the top-level entries by name."""
    levels = [{}]
    for line in text.splitlines():
        content = line.lstrip(" ")
        if not content or content.startswith("#"):
            continue
        depth = (len(line) - len(content)) // 2
        key, value = content.split(": ", 1)
        entry = levels[depth][key] = Entry(value, {})
        levels[depth + 1:] = [entry.children]
    return levels[0]


def to_schema(entry, named_types):
    """Returns an entry's OpenAPI schema. Named types are inlined, because a CRD cannot contain references."""
    name, *options = entry.value.split()
    if name.endswith("]"):
        container, element = name[:-1].split("[", 1)
        json_type, keyword = {"": ("array", "items"), "map": ("object", "additionalProperties")}[container]
        schema = {"type": json_type, keyword: to_schema(Entry(element, entry.children), named_types)}
    elif name.startswith("enum("):
        schema = {"type": "string", "enum": name[len("enum("):-1].split("|")}
    elif name in BUILT_IN_TYPES:
        schema = dict(BUILT_IN_TYPES[name])
        for key, field in entry.children.items():
            schema.setdefault("properties", {})[key.rstrip("!")] = to_schema(field, named_types)
            if key.endswith("!"):
                schema.setdefault("required", []).append(key.rstrip("!"))
    else:
        schema = to_schema(named_types[name], named_types)
    for option in options:
        key, value = option.split("=", 1)
        if key == "default":
            schema[key] = json.loads(value)
        elif key == "pattern":
            schema[key] = value
        else:
            schema.update((keyword, int(bound)) for keyword, bound in zip(BOUNDS[key], value.split("..")) if bound)
    return schema


def to_crd(api_version, kind, schema):
    group, version = api_version.split("/")
    plural = f"{kind.lower()}s"
    schema["properties"].update(apiVersion={"type": "string"}, kind={"type": "string"}, metadata={"type": "object"})
    return {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": f"{plural}.{group}"},
        "spec": {
            "group": group,
            "names": {"kind": kind, "listKind": f"{kind}List", "singular": kind.lower(), "plural": plural,
                      "categories": ["cluster-api"]},
            "scope": "Namespaced",
            "versions": [{"name": version, "served": True, "storage": True, "subresources": {"status": {}},
                          "schema": {"openAPIV3Schema": schema}}],
        },
    }


def provider_crds():
    entries = parse(DESCRIPTION.read_text())
    return [to_crd(*key.split(), to_schema(entry, entries)) for key, entry in entries.items() if " " in key]


if __name__ == "__main__":
    print(json.dumps(provider_crds(), indent=2))
