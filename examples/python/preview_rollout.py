"""Compares rolling update strategies and checks lifecycle rules, without a server."""

from __future__ import annotations

from datetime import timedelta

from palette_maas import lifecycle


def main() -> None:
    """Prints two rolling updates, two rule checks and the plan for a deletion."""
    print(lifecycle.plan_rollout(size=3, strategy="expand_first", spare_machines=1))
    print(lifecycle.plan_rollout(size=3, strategy="contract_first", spare_machines=0))

    print(lifecycle.check_pool("control_plane", 2))
    print(lifecycle.can_force_delete(deleting_for=timedelta(minutes=10)))

    world = lifecycle.running_world({"name": "lab", "pools": [{"name": "web", "size": 3, "image": "ubuntu/jammy"}]})
    print(lifecycle.preview(world, {"kind": "delete", "id": "lab", "actor_role": "project_admin"}))


if __name__ == "__main__":
    main()
