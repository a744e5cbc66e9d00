"""The manual's rules for names, models and errors hold for every export."""

import inspect
import json
import re

import pytest
from test_claims_calls import ROOT, is_resource, list_calls, parameters
from test_conventions import MODULES, classes, methods
from test_field_access import build, list_classes

from palette_maas import Error, driver, enums, errors, lifecycle, maas, palette, pools
from palette_maas._model import Model

MODELS = list_classes(Model, maas, palette)
REFERENCE = (ROOT / "docs/reference/api.md").read_text(encoding="utf-8")


def test_python_has_every_call_of_the_rust_definitions():
    defined = {
        re.sub(r"\(.*\)", "", f"{api}.{name}")
        for api in ("maas", "palette")
        for name in re.findall(
            r"(?m)^\| `([a-z][^`]+)` \|", (ROOT / f"docs/reference/{api}-calls.md").read_text(encoding="utf-8")
        )
    }
    assert len(defined) > 650
    unlisted = {"maas.version", "maas.machines.borrow", "palette.project", "palette.tenant"}
    assert defined - {call.name for call in list_calls()} == unlisted


def test_every_async_class_has_the_methods_and_parameters_of_its_blocking_class():
    def signatures(owner):
        return {
            name: [(it.name, it.kind, it.default) for it in parameters(method).values()]
            for name, method in methods(owner).items()
            if name not in ("close", "aclose")
        }

    owners = [
        (module, owner)
        for module in (maas, palette)
        for owner in classes(module)
        if is_resource(owner) or owner is module.Client
    ]
    pairs = [
        (owner, getattr(module, f"Async{owner.__name__}"))
        for module, owner in owners
        if not owner.__name__.startswith("Async")
    ]
    assert len(pairs) > 80
    for blocking, asynchronous in pairs:
        assert signatures(blocking) == signatures(asynchronous), blocking


def test_every_option_has_a_keyword_in_snake_case():
    options = [
        (call, it) for call in list_calls() for it in parameters(call.function).values() if it.default is not it.empty
    ]
    assert len(options) > 2000
    assert [
        (call.name, it.name) for call, it in options if it.kind is it.POSITIONAL_ONLY or not it.name.islower()
    ] == []


def test_every_class_and_method_has_a_docstring():
    owners = {it for it in classes(*MODULES) if it.__module__.startswith("palette_maas")}
    documented = [
        *owners,
        *(method for owner in [*owners, lifecycle, driver, pools] for method in methods(owner).values()),
    ]
    assert len(documented) > 2000
    assert [it.__qualname__ for it in documented if not inspect.getdoc(it)] == []


def test_every_model_is_immutable_and_converts_to_json_and_back():
    assert len(MODELS) > 300
    for kind in MODELS:
        model = build(kind)
        assert dict(model).keys() == model.to_dict().keys(), kind
        assert kind.from_dict(json.loads(json.dumps(model.to_dict()))).to_dict() == model.to_dict(), kind
        for name in [*model, "new_field"]:
            assert name.islower(), (kind, name)
            with pytest.raises(AttributeError):
                setattr(model, name, None)


def test_every_error_class_derives_from_error_and_has_a_documented_code():
    kinds = {it for it in classes(*MODULES) if issubclass(it, BaseException) and not issubclass(it, Warning)}
    assert len(kinds) > 15
    assert [kind for kind in kinds if not issubclass(kind, Error)] == []

    page = (ROOT / "docs/reference/error-codes.md").read_text(encoding="utf-8")
    codes = {kind("failed").code for kind in kinds - {Error}} | set(enums.ErrorCode)
    assert [code for code in codes if f"`{code}`" not in page] == []


def test_node_has_the_same_error_classes():
    source = "".join(path.read_text(encoding="utf-8") for path in (ROOT / "bindings-node/ts").rglob("*.ts"))
    in_node = set(re.findall(r"export class (\w+Error) extends \w+Error", source))
    assert len(in_node) > 15
    assert in_node == {kind.__name__ for kind in list_classes(Error, errors)} - {"Error"}


def test_reference_lists_every_event_kind():
    listed = set(re.findall(r"`(\w+)`", REFERENCE.split("An event's `kind` is one of")[1].split(".")[0]))
    assert len(listed) > 10
    assert listed == set(enums.EventKind)


def test_can_delete_accepts_every_cluster_state():
    assert len(enums.ClusterState) > 5
    assert [state for state in enums.ClusterState if not lifecycle.can_delete(state).reason] == []
