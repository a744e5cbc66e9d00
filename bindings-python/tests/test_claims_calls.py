"""The manual's rules for API calls hold for every method of the MAAS and Palette clients."""

import asyncio
import inspect
import json
import logging
import re
import socketserver
import threading
import typing
from collections.abc import Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import datetime
from functools import cache
from pathlib import Path

import pytest
from test_field_access import build

from palette_maas import ANY, KEEP, AsyncPages, Error, List, Pages, maas, palette, testbed
from palette_maas._calls import Calls
from palette_maas._model import Model

ROOT = Path(__file__).parents[2]
UID = "0123456789abcdef01234567"
SYSTEM_ID = "p77gwg"
# The methods that configure a client, and the context manager that test_borrowing.py covers.
NOT_CALLS = {"close", "project", "tenant", "with_response_log", "borrow"}
# The values of arguments whose type allows more than the client accepts.
SAMPLES = {
    "email": "user@example.com",
    "method": "POST",
    "path": "/v1/lab",
    "tenant_uid": UID,
    "token_key": "Ab3dEf6hJk9mNp2rSt",
    "discovery": "MTAuMC4wLjEsYWE=",
}
# The Palette requests that use POST and change nothing.
READ_BY_POST = r"^/v[12].*/(dashboard|validate|search|summary|rate|download|authenticate)\b"
CREDENTIALS = {"endpoint": "http://maas.example/MAAS", "api_key": "consumer-key:token-key:token-secret"}
PROFILES = {"profiles": [{"uid": UID}]}
# The calls that need an argument which is optional in their signature.
FURTHER_ARGUMENTS = {
    "maas.boot_resources.upload": {"path": str(ROOT / "NOTICE")},
    "maas.machines.apply_each": {"status": "Ready"},
    "maas.scripts.create": {"script": "#!/bin/sh"},
    "palette.cloud_account.update": CREDENTIALS,
    "palette.cloud_accounts.create": CREDENTIALS,
    "palette.cloud_config.create_node_pool": {"size": 1},
    "palette.cluster.add_node_pool": {"size": 1},
    "palette.cluster.replace_profiles": PROFILES,
    "palette.cluster.scan": {"kube_bench": True},
    "palette.cluster.update_profiles": PROFILES,
    "palette.cluster_profiles.validate": {"packs": [{"name": "lab"}]},
    "palette.clusters.download_definition": PROFILES,
    "palette.gateway.create_account": CREDENTIALS,
    "palette.gateway.update_account": {**CREDENTIALS, "preferred_subnets": [], "share_with_projects": True},
    "palette.teams.update_resource_roles": {"filter_uids": [], "project_uids": [], "roles": []},
    "palette.node_pool.update": {"size": 1},
}


@cache
def hints(owner):
    return typing.get_type_hints(owner)


@cache
def parameters(function):
    return dict(list(inspect.signature(function).parameters.items())[1:])


def parts(hint):
    return [typing.get_origin(hint) or hint, *(part for inner in typing.get_args(hint) for part in parts(inner))]


def find_models(hint):
    return list(dict.fromkeys(part for part in parts(hint) if inspect.isclass(part) and issubclass(part, Model)))


def sample(name, hint):
    """Returns a valid value. For an object, returns its ID, which needs no lookup."""
    first = next(part for part in parts(hint) if "Union" not in str(part) and part is not typing.Literal)
    if isinstance(first, str):
        return first
    if hasattr(first, "__required_keys__"):
        required = [
            field for field in first.__required_keys__ if "NotRequired" not in str(first.__annotations__[field])
        ]
        return {field: sample(field, hints(first)[field]) for field in sorted(required)}
    if first is Sequence:
        sequence = hint if typing.get_origin(hint) is Sequence else typing.get_args(hint)[0]
        return [sample(name, typing.get_args(sequence)[0])]
    if first is Mapping:
        return {"site": "lab"} if typing.get_args(hint) == (str, str) else {}
    if first is not str:
        return {bool: True, int: 3, float: 3, datetime: "2030-01-31T12:00:00Z"}.get(first, {})

    models = find_models(hint)
    if models and ".palette." in models[0].__module__:
        return UID
    return SAMPLES.get(name, SYSTEM_ID if models else "lab-value")


def sample_required(function):
    required = [
        name for name, it in parameters(function).items() if it.default is it.empty and it.kind != it.VAR_KEYWORD
    ]
    return {name: sample(name, hints(function)[name]) for name in required}


@dataclass
class Call:
    """A client method, with valid arguments."""

    api: str
    resource: str
    keys: dict
    function: typing.Callable

    @property
    def name(self):
        return ".".join(filter(None, [self.api, self.resource, self.function.__name__]))

    @property
    def arguments(self):
        return sample_required(self.function) | FURTHER_ARGUMENTS.get(self.name, {})

    @property
    def returns(self):
        return parts(hints(self.function)["return"])[0]

    @property
    def polls(self):
        return self.function.__name__.startswith(("wait", "watch", "follow"))

    def start(self, clients, **options):
        owner = getattr(clients[self.api], self.resource) if self.resource else clients[self.api]
        owner = owner(**self.keys) if self.keys else owner
        named = self.arguments | options
        positional = [
            named.pop(name) for name, it in parameters(self.function).items() if it.kind is it.POSITIONAL_ONLY
        ]
        return getattr(owner, self.function.__name__)(*positional, **named)

    def run(self, clients, **options):
        """Returns the result or the error."""
        try:
            result = self.start(clients, **options)
            return result[:1] if isinstance(result, Pages) else result
        except Error as error:
            return error


def is_resource(kind):
    return inspect.isclass(kind) and not typing.get_origin(kind) and issubclass(kind, Calls)


def walk(api, owner, resource="", keys=None):
    for name in dir(owner):
        member = inspect.getattr_static(owner, name)
        function = member.fget if isinstance(member, property) else member
        if name.startswith("_") or name in NOT_CALLS or not inspect.isfunction(function):
            continue
        result = hints(function)["return"]
        if is_resource(result):
            # A handle's own resources, such as `machine(…).interfaces`, are also resources of the client.
            if not resource:
                yield from walk(api, result, name, sample_required(function))
        elif function is member:
            yield Call(api, resource, keys or {}, function)


@cache
def list_calls():
    calls = [*walk("maas", maas.Client), *walk("palette", palette.Client)]
    assert len(calls) > 750
    # The server below always responds to a version request.
    return [call for call in calls if call.name != "maas.version"]


class Handler(socketserver.StreamRequestHandler):
    def handle(self):
        while line := self.rfile.readline().decode():
            method, path, _ = line.split()
            headers = ""
            while header := self.rfile.readline().strip():
                headers += f"{header.decode()}\n"
            length = re.search(r"(?i)content-length: (\d+)", headers)
            body = self.rfile.read(int(length[1]) if length else 0).decode()
            if boundary := re.search(r"boundary=(\S+)", headers):
                body = body.replace(boundary[1], "")

            response = self.server.dispatch(method, path, body)
            if response is None:
                return
            text = json.dumps(response[1])
            head = f"HTTP/1.1 {response[0]} \r\nContent-Type: application/json\r\nContent-Length: {len(text)}"
            self.wfile.write(f"{head}\r\n\r\n{text}".encode())


class Server(socketserver.ThreadingTCPServer):
    """Records requests. `respond` returns a status and a body, or `None` to close the connection."""

    daemon_threads = True

    def __init__(self):
        super().__init__(("127.0.0.1", 0), Handler)
        self.requests = []
        self.respond = lambda method, path: (403, {"message": "denied"})

    def dispatch(self, method, path, body):
        # Without a version number, the client allows the calls of every MAAS release.
        if path.endswith("/2.0/version/"):
            return 200, {"version": "", "subversion": "", "capabilities": []}
        # Before a deletion, the client confirms that the system ID is not a hostname.
        if path.endswith(f"/nodes/?hostname={SYSTEM_ID}"):
            return 200, []
        self.requests.append((method, path, body))
        return self.respond(method, path)

    def take_requests(self):
        requests, self.requests = self.requests, []
        return requests


@contextmanager
def serve():
    """Starts a server, and points the environment at it."""
    with Server() as server, pytest.MonkeyPatch.context() as patch:
        threading.Thread(target=server.serve_forever, args=[0.02], daemon=True).start()
        origin = f"http://127.0.0.1:{server.server_address[1]}"
        patch.setenv("MAAS_URL", f"{origin}/MAAS")
        patch.setenv("MAAS_API_KEY", "consumer-key:token-key:token-secret")
        patch.setenv("PALETTE_URL", origin)
        patch.setenv("PALETTE_API_KEY", "palette-key")
        patch.setenv("PALETTE_PROJECT", UID)
        try:
            yield server
        finally:
            server.shutdown()


@pytest.fixture
def server():
    with serve() as server:
        yield server


def connect(bed, kind="Client"):
    """The simulator's clock skips the delays of retries and rate limits."""
    modules = {"maas": maas, "palette": palette}
    return {api: getattr(module, kind)(clock=bed.clock, max_attempts=2) for api, module in modules.items()}


@pytest.fixture
def clients(server, bed):
    return connect(bed)


def code_of(result):
    """Returns the error code. An `_each` call has one for each machine."""
    return getattr(result[0] if isinstance(result, list) and result else result, "code", None)


def list_options(default):
    return [
        (call, name) for call in list_calls() for name, it in parameters(call.function).items() if it.default is default
    ]


def test_every_call_reports_a_rejection_with_its_code_and_logs_at_debug_level(server, clients, caplog):
    caplog.set_level(logging.DEBUG, "palette_maas")
    for call in list_calls():
        caplog.clear()
        result = call.run(clients)

        assert code_of(result) == ("UNAUTHORIZED" if call.name == "maas.log_in" else "FORBIDDEN"), (call.name, result)
        assert {(it.name, it.levelname) for it in caplog.records} == {(f"palette_maas.{call.api}", "DEBUG")}, call.name
        if isinstance(result, Error):
            assert result.message in str(result), call.name
            assert not result.hint or (result.hint in str(result) and result.hint not in result.message), call.name


@pytest.mark.asyncio
async def test_every_async_call_sends_the_requests_of_the_blocking_call(server, clients, bed):
    async_clients = connect(bed, "AsyncClient")
    for call in list_calls():
        expected = code_of(call.run(clients)), [request[:2] for request in server.take_requests()]

        pending = call.start(async_clients)
        assert isinstance(pending, AsyncPages) if call.returns is Pages else asyncio.iscoroutine(pending), call.name
        (result,) = await asyncio.gather(
            anext(aiter(pending)) if call.returns is Pages else pending, return_exceptions=True
        )
        assert (code_of(result), [request[:2] for request in server.take_requests()]) == expected, call.name


@pytest.mark.asyncio
@pytest.mark.filterwarnings("ignore::RuntimeWarning")
async def test_every_async_call_is_cancelled_before_its_response(server):
    loop = asyncio.get_running_loop()
    held = asyncio.Queue()

    def hold(method, path):
        release = threading.Event()
        loop.call_soon_threadsafe(held.put_nowait, release)
        release.wait()

    server.respond = hold
    for call in list_calls():
        # A new client has not reached any rate limit.
        async with {"maas": maas, "palette": palette}[call.api].AsyncClient(max_attempts=1) as client:
            task = asyncio.ensure_future(call.start({call.api: client}))
            release = await asyncio.wait_for(held.get(), 60)
            task.cancel()
            await asyncio.wait([task], timeout=60)
            release.set()
        assert task.cancelled(), call.name


def test_no_creation_is_repeated_after_a_lost_response(server, clients):
    server.respond = lambda method, path: None
    unknown, repeated = [], []
    for call in list_calls():
        if call.polls:
            continue
        code = code_of(call.run(clients))
        writes = [request for request in server.take_requests() if request[0] != "GET"]

        if code == "OUTCOME_UNKNOWN":
            assert len(writes) == 1, call.name
            unknown.append(call.name)
        elif writes:
            assert (code, len(writes)) == ("TRANSPORT", 2), call.name
            repeated.append(call.name)

    assert len(unknown) > 100
    # MAAS replaces a file of the same name.
    assert [name for name in repeated if re.search(r"\.(create|allocate|compose|copy|deploy)", name)] == [
        "maas.files.create"
    ]


def test_every_filter_rejects_none(server, clients):
    filters = list_options(ANY)
    assert len(filters) > 450
    assert [
        (call.name, name) for call, name in filters if code_of(call.run(clients, **{name: None})) != "INVALID_INPUT"
    ] == []
    assert server.requests == []


def test_no_filter_treats_an_empty_list_as_omitted(server, clients):
    filters = [(call, name) for call, name in list_options(ANY) if Sequence in parts(hints(call.function)[name])]
    assert len(filters) > 250
    for call, name in filters:
        result = call.run(clients, **{name: []})
        requests = server.take_requests()

        if name.startswith("not_"):
            assert requests, (call.name, name)
        elif not call.polls:
            returns_list = call.returns in (list, List, Pages) and call.resource != "events"
            assert result == [] if returns_list else code_of(result) == "INVALID_INPUT", (call.name, name, result)
            assert requests == [], (call.name, name)


def test_none_changes_the_request_for_every_clearable_field(server, clients):
    clearable = list_options(KEEP)
    assert len(clearable) > 30
    # Some updates read the object first.
    found = {"id": 3, "system_id": SYSTEM_ID, "name": "lab", "node": {"system_id": SYSTEM_ID}, "subnet": {"id": 3}}
    server.respond = lambda method, path: (200, found) if method == "GET" else (403, "denied")
    unchanged = []
    for call, name in clearable:
        call.run(clients)
        omitted = server.take_requests()
        call.run(clients, **{name: None})
        if server.take_requests() in ([], omitted):
            unchanged.append((call.name, name))
    # MAAS cannot remove a forwarder, so the client rejects the update.
    assert unchanged == [("maas.domains.update", "forward_dns_servers")]


def test_every_maas_list_reports_an_unreadable_item(server, clients):
    # Events arrive in pages, not in an array.
    calls = [
        call for call in list_calls() if re.fullmatch(r"maas\.(?!events)\w+\.list", call.name) and call.returns is List
    ]
    assert len(calls) > 40
    server.respond = lambda method, path: (200, [True])
    wrong = []
    for call in calls:
        result = call.run(clients)
        if not isinstance(result, list) or [error.code for error in result.unreadable] != ["DECODE"]:
            wrong.append((call.name, result))
    assert wrong == []


@cache
def build_with_id(model):
    ids = {"id": 3, "vid": 3, "system_id": SYSTEM_ID, "uid": UID, "metadata": {"uid": UID, "name": UID}}
    ids |= {"token_key": SAMPLES["token_key"], "discovery_id": SAMPLES["discovery"]}
    text = UID if ".palette." in model.__module__ else SYSTEM_ID
    fields = build(model).to_dict()
    names = {name: text for name in fields if name.endswith(("name", "_uid"))}
    return model.from_dict(fields | names | {name: ids[name] for name in ids.keys() & fields.keys()})


@pytest.mark.filterwarnings("ignore:MAAS ignores")
def test_every_argument_takes_a_response_object_in_place_of_its_id(server, clients):
    count = 0
    wrong = []
    for call in list_calls():
        for name in parameters(call.function):
            hint = hints(call.function)[name]
            models = find_models(hint)
            if not models or parts(hint)[1] not in (int, str):
                continue
            call.run(clients, **{name: sample(name, hint)})
            by_id = server.take_requests()
            # The accepted models take turns, which keeps the test short.
            model = models[count % len(models)]
            result = call.run(clients, **{name: build_with_id(model)})
            if server.take_requests() != by_id or not by_id:
                wrong.append((call.name, name, result))
            count += 1
    assert count > 500
    assert wrong == []


def test_no_call_of_an_earlier_client_writes_while_a_simulator_runs(server):
    earlier = [(call, {"maas": maas, "palette": palette}[call.api].Client.from_env()) for call in list_calls()]
    refused = 0
    with testbed.start() as bed, testbed.environment(bed):
        for call, client in earlier:
            with client:
                result = call.run({call.api: client})
            refused += "refusing to write" in str(result)
            for method, path, _ in server.take_requests():
                assert method == "GET" or (method == "POST" and re.search(READ_BY_POST, path)), call.name
    assert refused > 350
