"""The comparison of two versions of a JSON Schema."""

import json

import pytest
from release import SCHEMAS
from schemas import find_differences

TEXT = {"type": "string"}
POOL = {"$ref": "#/$defs/Pool"}


@pytest.fixture
def compare(tmp_path):
    def differences(old, new, name="cluster-document"):
        for version, schema in (("old", old), ("new", new)):
            (tmp_path / version / SCHEMAS).mkdir(parents=True, exist_ok=True)
            if schema:
                (tmp_path / version / SCHEMAS / f"{name}.json").write_text(json.dumps(schema))
        return list(map(str, find_differences(tmp_path / "old", tmp_path / "new")))

    return differences


def record(*required, **properties):
    return {"type": "object", "required": required, "properties": properties}


@pytest.mark.parametrize(
    ("narrow", "wide", "description"),
    [
        (TEXT, {"type": ["string", "null"]}, 'the type was ["string", "null"]'),
        ({"enum": ["a"]}, {"enum": ["a", "b"]}, 'lost the value "b"'),
        ({"oneOf": [{"const": "a"}]}, {"oneOf": [{"const": "a"}, {"const": "b"}]}, 'lost the value "b"'),
        ({"const": "a"}, {"anyOf": [{"const": "a"}, {"const": "b"}]}, 'lost the value "b"'),
        (TEXT | {"enum": ["a"]}, TEXT, 'accepts only ["a"]'),
        ({"minimum": 1}, {"minimum": 0}, "the minimum was 0"),
        ({"maximum": 9}, {}, "the maximum was null"),
        ({"pattern": "^a$"}, {"pattern": "^(a|b)$"}, 'the pattern was "^(a|b)$"'),
        ({"additionalProperties": False}, {"additionalProperties": TEXT}, "accepts no further value"),
    ],
)
def test_field_may_accept_more_but_not_less(compare, narrow, wide, description):
    assert compare(record(x=narrow), record(x=wide)) == []
    assert compare(record(x=wide), record(x=narrow)) == [f"changed field: cluster.yaml: x: {description}"]


def test_lost_error_code_is_reported_as_its_removal(compare):
    old, new = record(code={"enum": ["E_OLD", "E_KEPT"]}), record(code={"enum": ["E_KEPT"]})
    assert compare(old, new, "finding") == ["removed error code: E_OLD"]


def test_input_may_not_require_more(compare):
    assert compare(record("x", x=TEXT), record(x=TEXT | {"default": "a"})) == []
    assert compare(record(x=TEXT), record("x", x=TEXT)) == ["changed field: cluster.yaml: x: is required"]


def test_output_may_not_promise_less(compare):
    assert compare(record(x=TEXT), record("x", x=TEXT), "plan") == []
    assert compare(record("x", x=TEXT), record(x=TEXT), "plan") == [
        "changed field: schemas/plan.json: x: may be missing"
    ]


def test_each_use_of_a_type_keeps_its_default(compare):
    def schema(default):
        return record(a=POOL | {"default": "x"}, b=POOL | {"default": default}) | {"$defs": {"Pool": TEXT}}

    assert compare(schema("x"), schema("y")) == ['changed field: cluster.yaml: b: the default was "x"']


def test_removed_field_of_an_optional_recursive_type_has_its_full_name(compare):
    def schema(**fields):
        pools = {"anyOf": [{"type": "array", "items": POOL}, {"type": "null"}]}
        return record(pools=pools) | {"$defs": {"Pool": record(parent=POOL, **fields)}}

    assert compare(schema(size=TEXT), schema()) == ["removed field: cluster.yaml: pools[].size"]


def test_removed_schema_is_reported(compare):
    assert compare(TEXT, None, "world") == ["removed schema: schemas/world.json"]
