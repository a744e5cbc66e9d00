"""Stands in for the kubelets of the simulator's machines, and for a CSI attacher. No container runs."""

import threading
import time
from http.client import HTTPException
from urllib.error import HTTPError

NODES = "/api/v1/nodes"
PODS = "/api/v1/namespaces/default/pods"
ATTACHMENTS = "/apis/storage.k8s.io/v1/volumeattachments"
CAPACITY = {"cpu": "4", "memory": "8Gi", "pods": "110"}


def node_name(hostname):
    """Differs from the hostname, so that only the address matches a node to its machine."""
    return f"worker-{hostname}"


class Kubelets(threading.Thread):
    def __init__(self, cluster, simulator):
        super().__init__(daemon=True)
        self.cluster = cluster
        self.simulator = simulator
        self.stopped = threading.Event()
        # The boot count of each running node.
        self.boots = {}
        # Nodes that send no heartbeat until they reboot.
        self.hung = set()
        # When each node was last seen with power.
        self.powered_at = {}
        # The pods that were running when their healthy node went down.
        self.lost_pods = []
        # The taints with which new nodes register.
        self.taints = []
        # Whether new nodes report NetworkUnavailable, and the nodes that do.
        self.breaks_network = False
        self.without_network = set()
        # Whether new nodes report DiskPressure, and the nodes that do.
        self.fills_disks = False
        self.with_full_disk = set()

    def run(self):
        while not self.stopped.wait(0.5):
            if self.cluster.is_down:
                continue
            try:
                self.sync()
            except (OSError, HTTPException) as error:
                is_retried = isinstance(error, HTTPError) and error.code in (404, 409, 429)
                if not is_retried and not self.cluster.is_down:
                    raise

    def stop(self):
        self.stopped.set()
        self.join()

    def sync(self):
        machines = self.simulator.control("GET", "inventory")
        pods, attachments = self.cluster.list(PODS), self.cluster.list(ATTACHMENTS)
        for attachment in attachments:
            path = f"{ATTACHMENTS}/{attachment['metadata']['name']}/status"
            self.cluster.request("PATCH", path, {"status": {"attached": True}})
        for machine in machines:
            name = node_name(machine["hostname"])
            own_pods = [pod for pod in pods if pod["spec"].get("nodeName") == name]
            is_on = machine["status"] == "Deployed" and machine["power_state"] == "on"
            if name in self.boots and (not is_on or self.boots[name] != machine["starts"]):
                del self.boots[name]
                if name not in self.hung:
                    self.lost_pods += [pod["metadata"]["name"] for pod in own_pods]
                self.hung.discard(name)
            if not is_on or machine["hostname"] in self.simulator.already_deployed:
                continue
            self.powered_at[name] = time.monotonic()
            if name not in self.boots:
                self.register(name, machine)
            if name not in self.hung:
                self.run_pods(name, own_pods)

    def register(self, name, machine):
        if not self.cluster.exists(f"{NODES}/{name}"):
            annotations = {"volumes.kubernetes.io/controller-managed-attach-detach": "true"}
            metadata = {"name": name, "annotations": annotations, "labels": {"kubernetes.io/hostname": name}}
            node = {"metadata": metadata, "spec": {"taints": self.taints}}
            self.cluster.request("POST", f"{NODES}?fieldManager=kubelet", node)
            if self.breaks_network:
                self.without_network.add(name)
            if self.fills_disks:
                self.with_full_disk.add(name)
        status = {
            "addresses": [{"type": "InternalIP", "address": self.simulator.address(machine["hostname"])}],
            "nodeInfo": {"bootID": f"{name}-{machine['starts']}"},
            "capacity": CAPACITY,
        }
        self.cluster.request("PATCH", f"{NODES}/{name}/status", {"status": status})
        self.boots[name] = machine["starts"]

    def run_pods(self, name, pods):
        """Sends a heartbeat, ends deleted pods and starts new ones. A pod with a claim waits for its volume."""
        mounting = [pod for pod in pods if any("persistentVolumeClaim" in it for it in pod["spec"]["volumes"])]
        ready = {"type": "Ready", "status": "True"}
        network = {"type": "NetworkUnavailable", "status": str(name in self.without_network)}
        disk = {"type": "DiskPressure", "status": str(name in self.with_full_disk)}
        status = {
            "conditions": [{**ready, "lastHeartbeatTime": time.strftime("%FT%TZ", time.gmtime())}, network, disk],
            "volumesInUse": ["kubernetes.io/csi/disks^data"] if mounting else [],
        }
        node = self.cluster.request("PATCH", f"{NODES}/{name}/status", {"status": status})
        for pod in pods:
            path = f"{PODS}/{pod['metadata']['name']}"
            if "deletionTimestamp" in pod["metadata"]:
                self.cluster.request("DELETE", f"{path}?gracePeriodSeconds=0")
            elif pod not in mounting or node["status"].get("volumesAttached"):
                self.cluster.request("PATCH", f"{path}/status", {"status": {"phase": "Running", "conditions": [ready]}})
