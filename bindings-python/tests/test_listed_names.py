"""Every name that a list returns identifies its object. The calls are in tests/fixtures/awkward-names.json."""

import json
from functools import reduce
from pathlib import Path

import pytest

from palette_maas import errors, maas, palette, testbed

PLAN = json.loads((Path(__file__).parents[2] / "tests/fixtures/awkward-names.json").read_text())


def name_of(item):
    fields = item.to_dict()
    if fields.get("kind") == "partition":
        return fields["path"].rsplit("/", 1)[1]
    names = [fields.get(field) for field in ("hostname", "name", "fqdn", "username", "filename")]
    return next(filter(None, names), None) or fields["metadata"]["name"]


def target(clients, on):
    api, collection, *keys = on
    found = getattr(clients[api], collection)
    return found(*keys) if keys else found


def send(clients, step):
    return getattr(target(clients, step["on"]), step["call"])(*step["arguments"], **step.get("options", {}))


def check_kind(clients, kind):
    def listed():
        return [name_of(item) for item in target(clients, kind["on"]).list()]

    for name in kind["names"]:
        assert name in listed()
        assert name_of(target(clients, kind["on"]).get(name)) == name
        if "update" in kind:
            assert name_of(target(clients, kind["on"]).update(name, **kind["update"])) == name
        if kind.get("is_parent_id_like"):
            with pytest.raises(errors.InvalidInputError, match="pass its ID"):
                target(clients, kind["on"]).delete(name)
        else:
            assert target(clients, kind["on"]).delete(name) is not False
            assert name not in listed()

    for name in kind.get("id_like_names", []):
        for call in ("get", "delete"):
            with pytest.raises(errors.InvalidInputError, match="pass its ID"):
                getattr(target(clients, kind["on"]), call)(name)
        assert name in listed()


def test_listed_names_work_in_every_call(bed):
    with testbed.environment(bed):
        clients = {"maas": maas.Client.from_env(), "palette": palette.Client.from_env()}

    for step in PLAN["setup"]:
        send(clients, step)
    for step in PLAN["references"]:
        assert reduce(dict.get, step["field"].split("/"), send(clients, step).to_dict()) == step["value"], step
    for kind in PLAN["kinds"]:
        check_kind(clients, kind)
