"""A controller that uses only the MAAS client and the engine: observe, decide, act and store.

    python controller.py

It runs on the simulator, and restarts halfway through each update. See docs/guide/engine.md.
"""

from __future__ import annotations

import json
import tempfile
from pathlib import Path
from typing import Any

from palette_maas import lifecycle, maas, testbed
from palette_maas.lifecycle_types import Action, Decision, Owner

NAME = "shop"


class Controller:
    def __init__(self, client: maas.Client, file: Path) -> None:
        self.client, self.file = client, file
        self.state: dict[str, Any] = {"memory": {}, "cluster": {}, "nodes": {}}
        if file.exists():
            self.state = json.loads(file.read_text())

    def save(self) -> None:
        draft = self.file.with_suffix(".new")
        draft.write_text(json.dumps(self.state))
        draft.replace(self.file)

    def observe(self, now_ms: int) -> dict[str, Any]:
        machines = {it.system_id: lifecycle.machine_from_maas(it) for it in self.client.machines.list()}
        ours = {it.system_id for it in self.client.machines.list(agent_name=[NAME])}
        nodes = [node for node in self.state["nodes"].values() if node["system_id"] in ours]
        self.state["nodes"] = {node["id"]: node for node in nodes}
        for node in nodes:
            machine = machines[node["system_id"]]
            machine["owner"] = Owner(cluster=NAME, pool=node["pool"], node=node["id"])
            is_ready = machine["status"] == "deployed"  # With Kubernetes, read the Node's Ready condition.
            if node.get("ready") != is_ready:
                node.update(ready=is_ready, ready_since_ms=now_ms)
        clusters = {NAME: self.state["cluster"]}
        return {"as_of_ms": now_ms, "machines": list(machines.values()), "nodes": nodes, "clusters": clusters}

    def act(self, action: Action, now_ms: int) -> None:
        nodes = self.state["nodes"]
        # Save before a request, so that a crash cannot leave a machine that no node records.
        if action.verb == "allocate":
            node = {"id": action.node, "cluster": NAME, "pool": "web", "system_id": action.system_id}
            nodes[action.node] = {**node, "created_ms": now_ms, "object": False}
            self.save()
            self.client.machines.allocate(system_id=[action.system_id], agent_name=NAME)
        elif action.verb == "deploy":
            nodes[action.node]["revision"] = action.revision
            self.save()
            self.client.machine(action.system_id).deploy(distro_series=action.revision, agent_name=NAME)
        elif action.verb == "record":
            (nodes[action.node] if action.node else self.state["cluster"])[action.field] = action.value
        elif action.verb == "drain":  # With Kubernetes, evict the pods, and report "done" once they have left.
            nodes[action.node]["drain"] = {"by": "engine", "state": "done", "started_ms": now_ms}
        elif action.verb == "cancel_drain":
            nodes[action.node]["drain"] = {}
        elif action.verb == "release":
            self.client.machine(action.system_id).release()
        else:
            print("not handled:", action)

    def reconcile(self, pool: dict[str, Any], now_ms: int) -> Decision:
        desired = {"schema_version": 1, "clusters": [{"id": NAME, "requested_ms": 0, "workers": [pool]}]}
        world = {"now_ms": now_ms, "desired": desired, "observed": self.observe(now_ms), "memory": self.state["memory"]}
        decision = lifecycle.decide(world)
        self.state["memory"] = decision.memory
        for diagnostic in decision.diagnostics:
            print("warning:", diagnostic)
        for action in decision.actions:
            self.act(action, now_ms)
        self.save()
        return decision


def roll_out(servers: testbed.Testbed, file: Path, series: str, strategy: str) -> tuple[int, int]:
    """Returns the fewest ready nodes and the most machines on the way."""
    pool = {"id": "web", "role": "worker", "size": 2, "revision": series, "strategy": strategy}
    pool |= {"resource_pool": "default", "arch": "amd64/generic"}
    client = maas.Client.from_env()
    controller, fewest, most = Controller(client, file), 2, 0
    for _ in range(300):
        decision = controller.reconcile(pool, int(servers.clock.now().timestamp() * 1000))
        nodes = controller.state["nodes"].values()
        fewest, most = min(fewest, sum(node.get("ready", False) for node in nodes)), max(most, len(nodes))
        if decision.status.clusters[NAME].state == "running":
            assert [it.distro_series for it in client.machines.list(agent_name=[NAME])] == [series] * 2
            print(f"{series}, {strategy}: at least {fewest} ready, at most {most} allocated")
            return fewest, most
        if any(action.verb == "drain" for action in decision.actions):
            controller = Controller(client, file)  # A restart: only the file remains.
        servers.clock.advance(60)
    raise TimeoutError("the rollout did not finish")


def main() -> None:
    simulator = testbed.start(virtual_time=True, healthy=True)
    with simulator as servers, testbed.environment(servers), tempfile.TemporaryDirectory() as folder:
        file = Path(folder, "state.json")
        roll_out(servers, file, "jammy", "expand_first")
        assert roll_out(servers, file, "noble", "expand_first") == (2, 3)
        assert roll_out(servers, file, "jammy", "contract_first") == (1, 2)


if __name__ == "__main__":
    main()
