"""Kubernetes workers that version 0.1.0 left in the middle of a change."""

import json
import threading
from contextlib import contextmanager
from datetime import timedelta
from http.server import BaseHTTPRequestHandler, HTTPServer
from urllib.parse import urlsplit

from stored_data import POLL_INTERVAL_S, document_path, load, read

from palette_maas.pools import PoolDriver, PoolsDocument

STARTUP_TAINT = {"key": "node.cilium.io/agent-not-ready", "effect": "NoSchedule"}
SCALE_DOWN_DISABLED = "cluster-autoscaler.kubernetes.io/scale-down-disabled"


def merge_patch(target, patch):
    if not isinstance(patch, dict):
        return patch
    merged = dict(target) if isinstance(target, dict) else {}
    merged.update({key: merge_patch(merged.get(key), value) for key, value in patch.items()})
    return {key: value for key, value in merged.items() if value is not None}


class Kubernetes:
    """A minimal Kubernetes API. Each deployed member gets a Node, and no pod can be evicted."""

    def __init__(self, site, nodes, pods):
        self.site, self.nodes, self.pods = site, nodes, pods
        self.new_node_taints = []
        self.pod_deleted_at = None

    def run_kubelets(self):
        for machine in self.site.get("/MAAS/api/2.0/machines/?agent_name=palette-maas.lab"):
            name = machine["hostname"]
            is_running = (machine["status_name"], machine["power_state"]) == ("Deployed", "on")
            if is_running and name not in self.nodes:
                self.nodes[name] = {
                    "metadata": {"name": name, "uid": f"uid-{name}", "resourceVersion": "1"},
                    "spec": {"providerID": f"maas:///default/{machine['system_id']}", "taints": self.new_node_taints},
                    "status": {"nodeInfo": {"bootID": "boot"}},
                }
            if name in self.nodes:
                status = self.nodes[name]["status"]
                ready = [{"type": "Ready", "status": "True" if is_running else "Unknown"}]
                if is_running and status.get("conditions", ready) != ready:
                    status["nodeInfo"]["bootID"] += "-again"
                status["conditions"] = ready

    def respond(self, method, path, body):
        match method, path.strip("/").split("/"):
            case "GET", [*_, "nodes"]:
                self.run_kubelets()
                return 200, {"metadata": {}, "items": list(self.nodes.values())}
            case "GET", [*_, "nodes", name] if name in self.nodes:
                return 200, self.nodes[name]
            case "PATCH", [*_, "nodes", name]:
                self.nodes[name] = merge_patch(self.nodes[name], body)
                return 200, self.nodes[name]
            case "DELETE", [*_, "nodes", name]:
                return 200, self.nodes.pop(name)
            case "GET", [*_, "pods"]:
                return 200, {"metadata": {}, "items": self.pods}
            case "POST", [*_, "eviction"]:
                return 429, {"kind": "Status", "code": 429, "message": "the disruption budget allows no eviction"}
            case "DELETE", [*_, "pods", _]:
                self.pod_deleted_at = self.site.bed.clock.now()
                return 200, self.pods.pop()
            case "GET", [*_, "persistentvolumes" | "volumeattachments" | "poddisruptionbudgets"]:
                return 200, {"metadata": {}, "items": []}
            case "POST", [*_, "selfsubjectaccessreviews" | "events"]:
                return 201, {"status": {"allowed": True}}
        return 404, {"kind": "Status", "code": 404, "reason": "NotFound"}


@contextmanager
def serve(kubernetes, folder):
    """Serves the API on loopback, and yields the stored document with a kubeconfig for it."""

    class Handler(BaseHTTPRequestHandler):
        def answer(self):
            body = json.loads(self.rfile.read(int(self.headers.get("Content-Length", 0))) or "null")
            status, response = kubernetes.respond(self.command, urlsplit(self.path).path, body)
            self.send_response(status)
            self.send_header("Content-Type", "application/json")
            self.end_headers()
            self.wfile.write(json.dumps(response).encode())

        do_GET = do_POST = do_PATCH = do_DELETE = answer

        def log_message(self, *_):
            pass

    with HTTPServer(("127.0.0.1", 0), Handler) as server:
        kubeconfig = {
            "current-context": "lab",
            "clusters": [{"name": "lab", "cluster": {"server": f"http://127.0.0.1:{server.server_port}"}}],
            "contexts": [{"name": "lab", "context": {"cluster": "lab", "user": "lab"}}],
            "users": [{"name": "lab", "user": {"token": "made-up"}}],
        }
        (folder / "workers.kubeconfig").write_text(json.dumps(kubeconfig))
        (folder / "pools.yaml").write_bytes(document_path("pools-workers").read_bytes())

        threading.Thread(target=server.serve_forever, args=[0.01], daemon=True).start()
        try:
            yield PoolsDocument.read(folder / "pools.yaml")
        finally:
            server.shutdown()


@contextmanager
def load_workers(name, folder):
    recording = read(name)
    with load(name) as site:
        kubernetes = Kubernetes(site, recording["nodes"], recording["pods"])
        with serve(kubernetes, folder) as pools:
            yield site, kubernetes, pools


def test_machine_that_had_its_early_hook_gets_before_release(tmp_path):
    with load_workers("workers-early-hook", tmp_path) as (site, _, pools):
        calls = []
        driver = PoolDriver(site.maas, interval=POLL_INTERVAL_S, before_release=lambda node: calls.append(node.name))
        pools.pools[0].size = 0
        driver.apply(pools).result()

        assert (calls, site.members()) == (["node21"], {})


def test_outage_does_not_count_towards_the_deadline_of_a_resumed_drain(tmp_path):
    with load_workers("workers-paused-drain", tmp_path) as (site, kubernetes, pools):
        resumed_at = site.bed.clock.now()
        pools.pools[0].size = 0
        site.pools.apply(pools).result()

        # The drain has lasted 26 of its 30 minutes, but only 4 of them count.
        assert timedelta(minutes=26) <= kubernetes.pod_deleted_at - resumed_at < timedelta(minutes=30)
        assert site.members() == {}


def test_resumed_restart_restores_the_annotation_of_the_autoscaler(tmp_path):
    with load_workers("workers-interrupted-restart", tmp_path) as (site, kubernetes, pools):
        site.pools.service(pools, allow_power_cut=True).result()

        node = kubernetes.nodes["node21"]
        assert node["metadata"]["annotations"][SCALE_DOWN_DISABLED] == "false"
        assert not node["spec"].get("unschedulable")
        assert site.machine("node21").power_state == "on"
