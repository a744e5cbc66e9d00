"""Loads the recordings in `tests/fixtures/stored-data-5c567af5` into the simulator."""

import json
import os
import subprocess
import sys
from contextlib import contextmanager
from datetime import datetime, timedelta, timezone
from pathlib import Path
from unittest.mock import patch
from urllib.parse import urlencode, urlsplit
from urllib.request import ProxyHandler, Request, build_opener
from uuid import uuid4

import pytest

from palette_maas import Error, maas, palette, testbed
from palette_maas.driver import ClusterDocument, Driver, GatewayDocument, ProfileDocument
from palette_maas.pools import PoolDriver, PoolsDocument

FIXTURES = Path(__file__).parents[2] / "tests/fixtures/stored-data-5c567af5"
SEED = 5
START = datetime(2027, 1, 4, 9, tzinfo=timezone.utc)
SECRETS = {"REGISTRY_TOKEN": "made-up-1", "WEB_TOKEN": "made-up-2", "PROXY_PASSWORD": "made-up-3"}
DOCUMENT_TYPES = {
    "cluster": ClusterDocument,
    "gateway": GatewayDocument,
    "pools": PoolsDocument,
    "profile": ProfileDocument,
}
POLL_INTERVAL_S = 120


def read(name):
    return json.loads((FIXTURES / f"{name}.json").read_text(encoding="utf-8"))


def document_path(name):
    return FIXTURES / "documents" / f"{name}.yaml"


def document(name):
    """Reads a stored document. The first word of its name is its kind."""
    return DOCUMENT_TYPES[name.split("-")[0]].read(document_path(name))


def checksum(agreement):
    """Computes a saved plan's ID without the code under test: the 64-bit FNV-1a of its canonical JSON."""
    text = json.dumps({**agreement, "id": ""}, sort_keys=True, separators=(",", ":"), ensure_ascii=False)
    digest = 0xCBF29CE484222325
    for byte in text.encode():
        digest = (digest ^ byte) * 0x100000001B3 % 2**64
    return f"{digest:016x}"


def agreements(plan):
    """Returns the `agreement` of each document in a plan file. The CLI saves a set as a list."""
    previews = plan if isinstance(plan, list) else plan.get("documents", [plan])
    return [preview["agreement"] for preview in previews]


@contextmanager
def fails_with(code):
    with pytest.raises(Error) as caught:
        yield caught
    assert caught.value.code == code, caught.value


def run_cli(*words, **options):
    command = [sys.executable, "-m", "palette_maas", *map(str, words)]
    return subprocess.run(command, capture_output=True, encoding="utf-8", check=False, timeout=120, **options)


class Site:
    """A simulator, with clients and drivers for it."""

    def __init__(self, bed):
        self.bed = bed
        self.maas = maas.Client.from_env()
        self.palette = palette.Client.from_env()
        self.driver = Driver.from_env(maas_api_key=bed.maas_api_key, interval=POLL_INTERVAL_S)
        self.pools = PoolDriver.from_env(interval=POLL_INTERVAL_S)
        self._opener = build_opener(ProxyHandler({}))

    def replay(self, name):
        """Sends the requests of a recording and of those that it follows, each at its recorded time."""
        recording = read(name)
        if "follows" in recording:
            self.replay(recording["follows"])

        for request in recording["requests"]:
            self._advance_to(request["at_ms"])
            self.send(request)
        self._advance_to(recording["end_ms"])

    def _advance_to(self, elapsed_ms):
        self.bed.clock.advance(START + timedelta(milliseconds=elapsed_ms) - self.bed.clock.now())

    def send(self, request):
        """Sends a request without the clients under test, and returns the body of the response."""
        method, path = request["request"].split(" ")
        headers, body = self._credentials(request, path), ""
        if "form" in request:
            headers["Content-Type"], body = "application/x-www-form-urlencoded", urlencode(request["form"], doseq=True)
        elif "json" in request:
            headers["Content-Type"], body = "application/json", json.dumps(request["json"])

        body = body.replace("simulator-key", self.bed.maas_api_key).replace("simulator-url", self.bed.palette_url)
        message = Request(self.bed.palette_url + path, body.encode() or None, headers, method=method)
        with self._opener.open(message) as response:
            return response.read()

    def _credentials(self, request, path):
        if not path.startswith("/MAAS/"):
            scope = {} if request.get("tenant") else {"ProjectUid": self.bed.palette_project_uid}
            return {"ApiKey": self.bed.palette_api_key, **scope}

        consumer, token, secret = self.bed.maas_api_key.split(":")
        fields = {
            "version": "1.0",
            "signature_method": "PLAINTEXT",
            "consumer_key": consumer,
            "token": token,
            "signature": f"%26{secret}",
            "nonce": uuid4().hex,
            "timestamp": int(datetime.now(timezone.utc).timestamp()),
        }
        return {"Authorization": "OAuth " + ", ".join(f'oauth_{name}="{value}"' for name, value in fields.items())}

    def get(self, path):
        return json.loads(self.send({"request": f"GET {path}"}))

    def state(self):
        """Returns the UIDs and the metadata that the servers hold, in the form of a recording's `state`."""
        machines = {
            machine["hostname"]: {
                "status": machine["status_name"],
                "resource_pool": machine["pool"]["name"],
                "annotations": machine["workload_annotations"],
            }
            for machine in self.get("/MAAS/api/2.0/machines/")
            if machine["workload_annotations"] or machine["pool"]["name"].startswith("palette-maas")
        }
        resources = {}
        for kind, listed in (
            ("cluster", self.palette.clusters.list()),
            ("account", self.palette.cloud_accounts.list()),
            ("gateway", self.palette.gateways.list()),
        ):
            for item in listed:
                metadata = (self.palette.cluster(item.uid).get() if kind == "cluster" else item).metadata
                entries = {**metadata.labels, **metadata.annotations}
                own = {key: value for key, value in entries.items() if key.startswith("palette-maas")}
                resources[f"{kind} {item.name}"] = {"uid": item.uid, **own}
        return {**machines, **resources}

    @contextmanager
    def record_writes(self):
        """Yields a list that, after the block, has the block's requests that may change something."""
        writes = []
        last_id = max((request["id"] for request in self.bed.history()), default=0)
        yield writes
        writes.extend(request for request in self.bed.history() if request["id"] > last_id and is_write(request))

    def gateway_document(self):
        """Reads `gateway.yaml` with this simulator's URL."""
        text = document_path("gateway").read_text(encoding="utf-8")
        return GatewayDocument.parse(text.replace("http://127.0.0.1:5240", self.bed.palette_url))

    def nodes(self, cluster):
        """Returns the UID of each node, by hostname."""
        return {node.name: node.uid for node in self.driver.nodes(cluster)}

    def machine(self, hostname):
        return self.maas.machine(hostname).get()

    def members(self):
        """Returns the installation ID of each member of the machine pools, by hostname."""
        machines = self.maas.machines.list(agent_name=["palette-maas.lab"])
        return {machine.hostname: machine.current_installation_result_id for machine in machines}

    def move_plan(self, plan, path):
        """Verifies the checksums of a stored plan, and saves it with this simulator's port and new checksums."""
        plan = json.loads(json.dumps(plan))
        for agreement in agreements(plan):
            assert agreement["id"] == checksum(agreement)
            place = agreement["place"]
            for server in ("maas", "palette"):
                if place.get(server):
                    place[server] = self.bed.palette_url + urlsplit(place[server]).path
            agreement["id"] = checksum(agreement)
        path.write_text(json.dumps(plan), encoding="utf-8")
        return path


def is_write(request):
    """Palette also takes searches and validations as POST requests."""
    is_query = any(word in request["path"].lower() for word in ("/dashboard/", "search", "validate"))
    return request["method"] != "GET" and not is_query


@contextmanager
def start():
    """Starts the simulator as it was when the recordings began."""
    options = {"virtual_time": True, "healthy": True, "strict": False, "seed": SEED, "start_time": START}
    with testbed.start(**options) as bed, testbed.environment(bed), patch.dict(os.environ, SECRETS):
        yield Site(bed)


@contextmanager
def load(name):
    """Starts a simulator that holds what version 0.1.0 had stored at the end of a recording."""
    with start() as site:
        site.replay(name)
        assert site.state() == read(name)["state"], "the simulator no longer reproduces the recording"
        yield site
