"""A gateway's manifest against a real API server."""

import shutil
import unittest
from pathlib import Path

from control_plane import ControlPlane
from simulator import Simulator

ROOT = Path(__file__).resolve().parents[2]
SETTINGS = "/api/v1/namespaces/jet-system/configmaps/hubble-info"
DOCUMENT = """name: north
domain: lab.test
size: 1
machines: {resource_pool: default, min_cpu: 4, min_memory_mib: 8192}
"""
APPLY = ["apply", "gateway.yaml", "--yes", "--bootstrap-kubeconfig"]


class GatewayTest(unittest.TestCase):
    def setUp(self):
        folder = ROOT / "target/kubernetes" / self.id()
        shutil.rmtree(folder, ignore_errors=True)
        folder.mkdir(parents=True)
        (folder / "gateway.yaml").write_text(DOCUMENT)

        self.cluster = ControlPlane(folder)
        self.addCleanup(self.cluster.stop)
        self.cluster.start()
        self.simulator = Simulator(folder)
        self.addCleanup(self.simulator.stop)

    def failure(self, *arguments):
        process = self.simulator.start(*arguments)
        output = "".join(process.communicate(timeout=600))
        self.assertNotEqual(process.returncode, 0, output)
        return output

    def test_manifest_is_applied_and_a_repeated_run_keeps_it(self):
        self.assertIn("create namespaces", self.failure(*APPLY, "palette-maas.kubeconfig"))

        # The cluster has no node, so the agent never starts.
        self.simulator.control("PUT", "palette", {"rules": {"applies_manifests": False}})
        output = self.failure(*APPLY, "admin.kubeconfig", "--timeout", "20m")
        settings = self.cluster.request("GET", SETTINGS)
        self.assertRegex(output, r"jet-system/jet-\S+ is Pending")
        self.assertNotIn(settings["data"]["pairingCode"], output)
        self.assertEqual(self.cluster.list("/apis/simulator.test/v1/agents"), [])

        self.simulator.control("PUT", "palette", {"rules": {"applies_manifests": True}})
        self.assertIn("gateway north is running", self.simulator.run(*APPLY, "admin.kubeconfig"))
        self.assertEqual(self.cluster.request("GET", SETTINGS), settings)
