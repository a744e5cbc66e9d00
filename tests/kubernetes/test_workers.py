"""Machine pools against a real control plane, with only the permissions that the manual grants."""

import re
import shutil
import time
import unittest
from pathlib import Path

from control_plane import ControlPlane, wait_for
from kubelets import NODES, PODS, Kubelets, node_name
from simulator import Simulator

ROOT = Path(__file__).resolve().parents[2]
RBAC = "/apis/rbac.authorization.k8s.io/v1"
APPS = "/apis/apps/v1/namespaces/default"
BUDGETS = "/apis/policy/v1/namespaces/default/poddisruptionbudgets"
SELECTOR = {"matchLabels": {"app": "shop"}}
AUTOSCALER_TAINT = "startup-taint.cluster-autoscaler.kubernetes.io/gpu"
RESTART = ["service", "pools.yaml", "--reboot", "--allow-power-cut", "--yes"]
DOCUMENT = """
name: lab
kubernetes: {kubeconfig: palette-maas.kubeconfig}
pools:
  - name: workers
    size: 2
    image: ubuntu/jammy
    machines: {resource_pool: pool-a}
    drain_deadline_s: 3600
    repair: {power_cycle_after_s: 1, fence: true}
"""


class WorkersTest(unittest.TestCase):
    def setUp(self):
        folder = ROOT / "target/kubernetes" / self.id()
        shutil.rmtree(folder, ignore_errors=True)
        folder.mkdir(parents=True)
        (folder / "pools.yaml").write_text(DOCUMENT)
        self.cluster = ControlPlane(folder)
        self.addCleanup(self.cluster.stop)
        self.cluster.start()
        self.grant_documented_role()
        self.simulator = Simulator(folder)
        self.addCleanup(self.simulator.stop)
        self.kubelets = Kubelets(self.cluster, self.simulator)
        self.kubelets.start()
        self.addCleanup(self.kubelets.stop)
        self.simulator.run("apply", "pools.yaml", "--yes")

    def grant_documented_role(self):
        guide = (ROOT / "docs/guide/kubernetes-workers.md").read_bytes()
        role = self.cluster.request("POST", f"{RBAC}/clusterroles", re.search(rb"(?s)```yaml\n(.*?)```", guide)[1])
        reference = {"kind": "ClusterRole", "name": role["metadata"]["name"]}
        subjects = [{"kind": "User", "name": "palette-maas"}]
        self.cluster.create(f"{RBAC}/clusterrolebindings", "pools", roleRef=reference, subjects=subjects)

    def start_pods(self, kind, replicas, volumes=()):
        mounts = [{"name": it["name"], "mountPath": "/data"} for it in volumes]
        pod = {"containers": [{"name": "shop", "image": "shop", "volumeMounts": mounts}], "volumes": volumes}
        template = {"metadata": {"labels": SELECTOR["matchLabels"]}, "spec": pod}
        spec = {"replicas": replicas, "selector": SELECTOR, "template": template}
        self.cluster.create(f"{APPS}/{kind}", "shop", spec=spec)
        wait_for("the pods", lambda: len(self.nodes_of_running_pods()) == replicas)

    def nodes_of_running_pods(self):
        return [pod["spec"]["nodeName"] for pod in self.cluster.list(PODS) if pod["status"]["phase"] == "Running"]

    def node(self, name):
        return self.cluster.request("GET", f"{NODES}/{name}")

    def taints(self, name):
        return {it["key"].removeprefix("node.kubernetes.io/") for it in self.node(name)["spec"].get("taints", [])}

    def addresses(self, names):
        return {self.node(name)["status"]["addresses"][0]["address"] for name in names}

    def events(self):
        """Returns the reason and the node of each of our Events."""
        events = self.cluster.list("/api/v1/events?fieldSelector=source=palette-maas")
        return {(it["reason"], it["involvedObject"]["name"]) for it in events}

    def test_drain_waits_for_the_disruption_budget(self):
        self.start_pods("deployments", 2)
        self.cluster.create(BUDGETS, "shop", spec={"minAvailable": 2, "selector": SELECTOR})
        placement, nodes = self.nodes_of_running_pods(), set(self.kubelets.boots)
        restart = self.simulator.start(*RESTART)
        wait_for("a blocked drain", lambda: "DrainBlocked" in dict(self.events()))
        assert self.nodes_of_running_pods() == placement
        self.cluster.request("PATCH", f"{BUDGETS}/shop", {"spec": {"minAvailable": 1}})
        self.simulator.finish(restart)
        assert self.kubelets.lost_pods == []
        for name in nodes:
            assert {(it, name) for it in ("DrainStarted", "Restarting", "BackInService")} <= self.events()
            assert "unschedulable" not in self.node(name)["spec"]

    def test_stale_node_with_a_reused_address_is_not_drained_instead(self):
        stale = set(self.kubelets.boots)
        # A deletion by name leaves the Nodes behind.
        self.simulator.run("delete", "pools", "lab", "--yes")
        for machine in self.simulator.control("GET", "inventory"):
            if node_name(machine["hostname"]) in stale:
                self.simulator.run("maas", "machines", "allocate", "--system-id", machine["system_id"])
        wait_for("unreachable nodes", lambda: all("unreachable" in self.taints(name) for name in stale))
        # Pools of the same name would delete their old Nodes.
        (self.cluster.folder / "pools.yaml").write_text(DOCUMENT.replace("name: lab", "name: shop"))
        self.simulator.run("apply", "pools.yaml", "--yes")
        current = set(self.kubelets.boots)
        assert current.isdisjoint(stale)
        assert self.addresses(current) & self.addresses(stale)
        self.start_pods("deployments", 2)
        self.simulator.run(*RESTART)
        assert self.kubelets.lost_pods == []
        assert {name for _, name in self.events()} == current

    def write_update(self, fields=""):
        text = DOCUMENT.replace("jammy", "noble") + "    ready: {within_s: 36000}\n" + fields
        (self.cluster.folder / "pools.yaml").write_text(text)

    def assert_update_waits(self, cause, old):
        update = self.simulator.start("apply", "pools.yaml", "--yes", "--timeout", "20m")
        _, errors = update.communicate(timeout=600)
        assert re.search(f"waiting: .*{cause}", errors), errors
        assert set(self.nodes_of_running_pods()) <= old <= set(self.kubelets.boots)
        assert "DrainStarted" not in dict(self.events())

    def test_update_waits_until_the_new_node_can_take_pods(self):
        self.start_pods("deployments", 2)
        old = set(self.kubelets.boots)
        deliberate = {"key": "gpu-only", "effect": "NoSchedule"}
        self.kubelets.taints = [deliberate, {"key": "node.cilium.io/agent-not-ready", "effect": "NoSchedule"}]
        self.kubelets.breaks_network = True
        self.write_update()
        self.assert_update_waits("NetworkUnavailable", old)

        self.kubelets.breaks_network = False
        new = self.kubelets.without_network.pop()
        self.assert_update_waits("agent-not-ready", old)

        self.kubelets.taints = []
        self.cluster.request("PATCH", f"{NODES}/{new}", {"spec": {"taints": [deliberate]}})
        self.simulator.run("apply", "pools.yaml", "--yes")
        wait_for("the pods", lambda: len(self.nodes_of_running_pods()) == 2)
        assert self.taints(new) == {"gpu-only"}
        assert self.kubelets.lost_pods == []

    def test_working_node_stays_while_its_successor_is_under_pressure_or_cordoned(self):
        self.start_pods("deployments", 2)
        old = set(self.kubelets.boots)
        # Kubernetes itself derives the taint from the condition. Until it has, the other taint holds the update back.
        self.kubelets.fills_disks = True
        self.kubelets.taints = [{"key": AUTOSCALER_TAINT, "effect": "NoSchedule"}]
        self.write_update()
        self.assert_update_waits(AUTOSCALER_TAINT, old)

        self.kubelets.fills_disks, self.kubelets.taints = False, []
        [new] = self.kubelets.with_full_disk
        wait_for("the pressure taint", lambda: "disk-pressure" in self.taints(new))
        others = [it for it in self.node(new)["spec"]["taints"] if it["key"] != AUTOSCALER_TAINT]
        self.cluster.request("PATCH", f"{NODES}/{new}", {"spec": {"taints": others}})
        self.assert_update_waits("disk-pressure", old)

        self.cluster.request("PATCH", f"{NODES}/{new}", {"spec": {"unschedulable": True}})
        self.kubelets.with_full_disk.clear()
        wait_for("the end of the pressure", lambda: self.taints(new) == {"unschedulable"})
        _, errors = self.simulator.start("apply", "pools.yaml", "--yes", "--timeout", "20m").communicate(timeout=600)
        assert "is cordoned" in errors, errors
        assert "DrainStarted" not in dict(self.events())

        self.cluster.request("PATCH", f"{NODES}/{new}", {"spec": {"unschedulable": None}})
        self.simulator.run("apply", "pools.yaml", "--yes")
        wait_for("the pods", lambda: len(set(self.nodes_of_running_pods()) - old) > 0)
        assert self.kubelets.lost_pods == []

    def test_growth_with_a_node_under_pressure_succeeds_with_a_warning(self):
        self.kubelets.taints = [{"key": AUTOSCALER_TAINT, "effect": "NoSchedule"}]
        self.kubelets.fills_disks = True
        (self.cluster.folder / "pools.yaml").write_text(DOCUMENT.replace("size: 2", "size: 3"))
        growth = self.simulator.start("apply", "pools.yaml", "--yes")
        _, errors = growth.communicate(timeout=600)
        assert (growth.returncode, "W_NODE_UNUSABLE" in errors) == (0, True), errors

    def test_hook_that_removes_a_startup_taint_lets_the_update_finish(self):
        # A released machine can return as a successor, so only its boot identifies an old node.
        old = set(self.kubelets.boots.items())
        self.kubelets.taints = [{"key": "node.cilium.io/agent-not-ready", "effect": "NoSchedule"}]
        (self.cluster.folder / "pools.yaml").write_text(
            DOCUMENT.replace("jammy", "noble") + "    ready: {within_s: 1800}\n"
        )
        # The hook asks this test to remove the taint, and waits until it has.
        hook = "echo $MACHINE_NAME > name && mv name called && while [ -e called ]; do sleep 0.1; done"
        update = self.simulator.start("apply", "pools.yaml", "--yes", "--after-deploy", hook)
        called = self.cluster.folder / "called"
        for _ in old:
            wait_for("the hook", called.exists)
            name = node_name(called.read_text().strip())
            self.cluster.request("PATCH", f"{NODES}/{name}", {"spec": {"taints": []}})
            called.unlink()
        _, errors = update.communicate(timeout=600)
        assert (update.returncode, "W_EARLY_HOOK" in errors) == (0, True), errors
        assert not old & set(self.kubelets.boots.items())

    def test_failing_hook_keeps_one_node_drained_until_the_update_is_reverted(self):
        self.start_pods("deployments", 2)
        self.write_update("    rolling_update: contract_first\n")
        update = self.simulator.start("apply", "pools.yaml", "--yes", "--timeout", "20m", "--before-release", "false")
        _, errors = update.communicate(timeout=600)
        assert re.search("waiting: .*before_release", errors), errors
        [drained] = [name for reason, name in self.events() if reason == "DrainStarted"]
        assert len(self.nodes_of_running_pods()) == 2

        (self.cluster.folder / "pools.yaml").write_text(DOCUMENT)
        self.simulator.run("apply", "pools.yaml", "--yes", "--after-deploy", "echo back >> returned")
        assert (self.cluster.folder / "returned").read_text() == "back\n"
        assert "unschedulable" not in self.node(drained)["spec"]

    def test_etcd_node_is_not_released(self):
        name = min(self.kubelets.boots)
        self.edit_metadata(name, "k3s", labels={"node-role.kubernetes.io/etcd": "true"})
        _, errors = self.simulator.start("delete", "pools.yaml", "--yes").communicate(timeout=300)
        assert "is a control plane node" in errors
        assert self.machine(name)["status"] == "Deployed"

    def edit_metadata(self, name, manager, **metadata):
        self.cluster.request("PATCH", f"{NODES}/{name}?fieldManager={manager}", {"metadata": metadata})

    def test_redeployed_node_gets_the_annotations_of_users_only(self):
        name = min(self.kubelets.boots)
        disks = {"node.longhorn.io/default-disks-config": '[{"path":"/srv/data"}]'}
        self.edit_metadata(name, "kubectl-annotate", annotations=disks)
        self.edit_metadata(name, "unknown-tool", labels={"team": "db"})
        expected = self.node(name)["metadata"]
        self.edit_metadata(name, "flanneld", annotations={"flannel.alpha.coreos.com/public-ip": "10.0.0.9"})
        self.edit_metadata(name, "kubectl-label", labels={"nvidia.com/gpu.deploy.dcgm": "paused-for-driver-upgrade"})

        self.write_update("    rolling_update: contract_first\n    same_machine: true\n")
        self.simulator.run("apply", "pools.yaml", "--yes")
        after = self.node(name)["metadata"]
        assert after["uid"] != expected["uid"]
        assert (after["labels"], after["annotations"]) == (expected["labels"], expected["annotations"])

    def hang_node_with_a_volume(self):
        size, modes = {"storage": "1Gi"}, {"accessModes": ["ReadWriteOnce"]}
        volume = {**modes, "capacity": size, "csi": {"driver": "disks", "volumeHandle": "data"}}
        self.cluster.create("/api/v1/persistentvolumes", "data", spec=volume)
        claim = {**modes, "resources": {"requests": size}}
        self.cluster.create("/api/v1/namespaces/default/persistentvolumeclaims", "data", spec=claim)
        self.start_pods("statefulsets", 1, [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}])
        [dead] = self.nodes_of_running_pods()
        self.kubelets.hung.add(dead)
        wait_for("an unreachable node", lambda: "unreachable" in self.taints(dead))
        return dead

    def machine(self, node):
        return next(it for it in self.simulator.control("GET", "inventory") if node_name(it["hostname"]) == node)

    def start_repair_until_off(self, node):
        self.simulator.control("PUT", "clock", {"speed": 2})
        repair = self.simulator.start("repair", "pools.yaml")
        wait_for("the power-off", lambda: self.machine(node)["power_state"] == "off", timeout_s=400)
        return repair

    def test_repair_powers_its_machine_on_during_an_api_server_outage(self):
        dead = self.hang_node_with_a_volume()
        boots = dict(self.kubelets.boots)
        repair = self.start_repair_until_off(dead)

        with self.cluster.api_server_outage():
            assert self.machine(dead)["power_state"] == "off"
            self.simulator.control("PUT", "clock", {"speed": 10})
            wait_for("the power-on", lambda: self.machine(dead)["power_state"] == "on")

        self.simulator.finish(repair)
        assert self.kubelets.boots == {**boots, dead: boots[dead] + 1}
        assert "out-of-service" not in self.taints(dead)
        assert "unschedulable" not in self.node(dead)["spec"]

    def test_repair_that_resumes_during_an_api_server_outage_powers_its_machine_on(self):
        dead = self.hang_node_with_a_volume()
        interrupted = self.start_repair_until_off(dead)
        interrupted.kill()
        interrupted.communicate()

        with self.cluster.api_server_outage():
            assert self.machine(dead)["power_state"] == "off"
            self.simulator.control("PUT", "clock", {"speed": 40})
            repair = self.simulator.start("repair", "pools.yaml")
            _, errors = repair.communicate(timeout=300)

        assert repair.returncode != 0
        assert self.machine(dead)["power_state"] == "on", errors
        assert re.search(rf"may be cordoned: +{self.machine(dead)['hostname']}", errors), errors

    def test_pod_of_a_fenced_node_moves_with_its_volume(self):
        dead = self.hang_node_with_a_volume()

        self.simulator.control("PUT", "clock", {"speed": 1})
        repair = self.simulator.start("repair", "pools.yaml")
        wait_for("the fence", lambda: "out-of-service" in self.taints(dead), timeout_s=400)
        wait_for("the kubelet's next poll", lambda: dead not in self.kubelets.boots, timeout_s=2)
        powered_off_at = self.kubelets.powered_at[dead]
        wait_for("the pod to move", lambda: set(self.nodes_of_running_pods()) - {dead})
        print(f"the pod ran elsewhere {time.monotonic() - powered_off_at:.0f} s after the power-off (target: 60 s)")

        self.simulator.control("PUT", "clock", {"speed": 40})
        self.simulator.finish(repair)
        assert "out-of-service" not in self.taints(dead)
        assert {("Fenced", dead), ("BackInService", dead)} <= self.events()
