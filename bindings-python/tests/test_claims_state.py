"""The manual's rules for filters, names, planning and the simulator hold for every call and option."""

import inspect
import re
from dataclasses import replace
from unittest import mock
from urllib.parse import parse_qs, urlsplit

import pytest
from test_claims_calls import UID, code_of, connect, list_calls, list_options, serve

from palette_maas import ANY, Error, lifecycle, testbed

# The resources whose names are unique, and those that need a UID.
WITHOUT_NAMESAKES = {
    "maas.commissioning_scripts",
    "maas.configuration",
    "maas.files",
    "maas.license_keys",
    "maas.networks",
    "maas.resource_pools",
    "maas.scripts",
    "maas.tags",
    "maas.users",
    "maas.zones",
    "palette.cloud_config",
    "palette.data_sinks",
    "palette.node_pool",
    "palette.splunk_sinks",
}
SIMULATOR_OPTIONS = {name: it.default for name, it in inspect.signature(testbed.start).parameters.items()}


@pytest.fixture
def server():
    with serve() as server:
        yield server


def test_no_omitted_filter_restricts_the_request(server, bed):
    clients = connect(bed)
    calls = {call.name: call for call, _ in list_options(ANY) if not call.polls}
    assert len(calls) > 40
    for call in calls.values():
        call.run(clients)
        _, path, body = server.take_requests()[-1]
        assert parse_qs(urlsplit(path).query, keep_blank_values=True).keys() <= {"op", "limit"}, call.name
        assert body in ("", "{}"), call.name


def list_gets():
    """Returns each `get` with the name and the sample of its last key."""
    return [
        (call, *list((call.keys | call.arguments).items())[-1])
        for call in list_calls()
        if call.name.endswith(".get")
        and call.keys | call.arguments
        and f"{call.api}.{call.resource}" not in WITHOUT_NAMESAKES
    ]


def get_by_name(server, clients, call, key, name, matches):
    """Runs a `get` while the server lists `matches` objects of that name, and has no object with that ID."""
    names = dict.fromkeys(["name", "hostname", "fqdn"], name)
    in_maas = [{"id": 700 + n, "vid": 700 + n, "system_id": f"q7{n + 3}gwg", **names} for n in range(matches)]
    in_palette = [
        {"metadata": {"uid": f"{700 + n:024}", "name": name}, "spec": {"emailId": name}} for n in range(matches)
    ]
    listed = in_maas if call.api == "maas" else {"items": in_palette, "summaries": in_palette}
    missing = "not found" if call.api == "maas" else {"code": "ResourceNotFound", "message": f"{name} is not found"}
    server.respond = lambda method, path: (404, missing) if f"/{name}" in path else (200, listed)
    return (
        call.run(clients, **{key: name}) if call.arguments else replace(call, keys=call.keys | {key: name}).run(clients)
    )


def test_every_get_rejects_an_ambiguous_name_and_lists_the_alternatives(server, bed):
    clients = connect(bed)
    gets = list_gets()
    assert len(gets) > 55
    for call, key, _ in gets:
        result = get_by_name(server, clients, call, key, "shared-name", matches=2)
        assert code_of(result) == "INVALID_INPUT" and "use one of" in result.hint, (call.name, result)


@pytest.mark.parametrize("name", SIMULATOR_OPTIONS)
def test_marker_passes_every_option_to_the_simulator(name, request):
    assert len(SIMULATOR_OPTIONS) >= 10
    request.applymarker(pytest.mark.testbed(**{name: SIMULATOR_OPTIONS[name]}))
    with mock.patch.object(testbed, "start", wraps=testbed.start) as start:
        request.getfixturevalue("testbed")
    assert start.call_args.kwargs[name] == SIMULATOR_OPTIONS[name]


@pytest.mark.parametrize("value", [-1, 1.5, [[]], "no such value"], ids=repr)
@pytest.mark.parametrize(
    ("plan", "required"), [(lifecycle.plan_rollout, {"size": 3}), (lifecycle.plan_resize, {"size": 3, "to": 4})]
)
def test_every_invalid_planning_argument_is_named(plan, required, value):
    names = inspect.signature(plan).parameters
    assert len(names) > 10
    wrong = []
    for name in names:
        try:
            plan(**required | {name: value})
            wrong.append((name, "accepted"))
        except Error as error:
            if not re.search(rf"`{name}\b", str(error)):
                wrong.append((name, str(error)))
    assert wrong == []


# The arguments whose samples the simulator rejects.
CREATION_ARGUMENTS = {
    "maas.devices.create": {"mac_addresses": ["52:54:00:12:34:56"]},
    "maas.package_repositories.create": {"url": "http://archive.example/ubuntu"},
    "maas.subnets.create": {"cidr": "192.0.2.0/24"},
}


def test_leftovers_lists_every_created_object(bed):
    calls = [call for call in list_calls() if call.name.endswith(".create") and not call.keys]
    is_listed = {}
    with testbed.environment(bed):
        clients = connect(bed)
        for call in calls:
            before = len(bed.leftovers())
            # Some objects need another object, or a later MAAS version.
            if not isinstance(call.run(clients, **CREATION_ARGUMENTS.get(call.name, {})), Error):
                is_listed[call.name] = len(bed.leftovers()) > before
    assert len(is_listed) > 20
    assert [name for name in is_listed if not is_listed[name]] == ["maas.api_keys.create"]


def test_every_get_rejects_a_name_in_the_form_of_an_id_and_gives_the_id(server, bed):
    clients = connect(bed)
    names = {3: "99", UID: "f" * 24}
    gets = [(call, key, names[value]) for call, key, value in list_gets() if value in names]
    assert len(gets) > 45
    wrong = []
    for call, key, name in gets:
        result = get_by_name(server, clients, call, key, name, matches=1)
        if code_of(result) != "INVALID_INPUT" or "700" not in str(result):
            wrong.append((call.name, result))
    assert wrong == []
