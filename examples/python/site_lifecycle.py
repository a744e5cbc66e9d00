"""Builds, changes and removes a whole site in code: a gateway, a cloud account, a cluster profile and clusters.

    python site_lifecycle.py

The example starts its own simulator, because it needs Palette to offer an upgrade and to fail a deletion.
"""

from __future__ import annotations

import tempfile
from pathlib import Path

from palette_maas import maas, testbed
from palette_maas.driver import (
    BackupPolicy,
    CloudAccount,
    ClusterDocument,
    ClusterProfile,
    ControlPlaneDocument,
    Driver,
    Features,
    GatewayDocument,
    MachineRequirements,
    OsPatching,
    PackOverride,
    ProfileDocument,
    ProfilePack,
    Scan,
    ScanPolicy,
    WorkerPoolDocument,
)

MACHINES = MachineRequirements(resource_pool="default", min_cpu=4, min_memory_mib=8192, min_disk_gb=65)


def build_profile(version: str, kubernetes: str) -> ProfileDocument:
    packs = {"ubuntu-maas": "22.04", "kubernetes": kubernetes, "cni-calico": "3.30.2", "csi-rook-ceph-helm": "1.17.5"}
    return ProfileDocument(
        name="base", version=version, packs=[ProfilePack(name=name, version=tag) for name, tag in packs.items()]
    )


def build_cluster(name: str, profile_version: str, web_nodes: int) -> ClusterDocument:
    override = PackOverride(name="cni-calico", patch={"manifests": {"calico": {"vethMtu": 8950}}})
    return ClusterDocument(
        name=name,
        domain="lab.test",
        # The driver creates the cloud account, and deletes it with its last cluster.
        cloud_account=CloudAccount(name="site-account", gateway="site-gateway"),
        cluster_profile=ClusterProfile(name="base", version=profile_version, packs=[override]),
        control_plane=ControlPlaneDocument(size=1, machines=MACHINES),
        workers=[
            WorkerPoolDocument(name="web", size=web_nodes, machines=MACHINES, rolling_update="expand_first"),
            WorkerPoolDocument(name="batch", size=1, machines=MACHINES, rolling_update="contract_first"),
        ],
        features=Features(
            machine_management=OsPatching(schedule="0 3 * * 0"),
            scan_policy=ScanPolicy(kube_bench=Scan(schedule="0 1 * * 1")),
            backup_policy=BackupPolicy(location="backup-store", schedule="0 2 * * *", ttl_hours=720),
        ),
    )


def create_scale_and_upgrade(driver: Driver) -> None:
    print(driver.apply(build_profile("1.0.0", "1.32.8")).result())
    print(driver.apply(build_cluster("shop", "1.0.0", web_nodes=1)).result())
    print(driver.apply(build_cluster("shop", "1.0.0", web_nodes=2)).result())

    print(driver.apply(build_profile("1.1.0", "1.33.4")).result())
    upgraded = build_cluster("shop", "1.1.0", web_nodes=2)
    plan = driver.preview(upgraded)
    print(plan)
    # Passing the plan approves the replacement of the nodes that it lists.
    print(driver.apply(upgraded, plan=plan).result())


def abort_creation(driver: Driver) -> None:
    creation = driver.apply(build_cluster("mistake", "1.1.0", web_nodes=1))
    for event in creation:
        if event.kind == "progress":
            break
    creation.stop()
    print(driver.abort("mistake").result())


def force_stuck_deletion(driver: Driver, servers: testbed.Testbed) -> None:
    driver.apply(build_cluster("stuck", "1.1.0", web_nodes=1)).result()
    servers.inject_fault(
        method="DELETE", path="/v1/spectroclusters/*", kind="trouble", trouble="stuck_deletion", count=1
    )

    deletion = driver.delete("stuck")
    for event in deletion:
        if event.kind == "progress":
            break
    deletion.stop()

    # Palette allows a force delete after 15 minutes. It leaves the machines allocated.
    servers.clock.advance(16 * 60)
    forced = driver.force_delete("stuck", reason="the deletion is stuck").result()
    print(forced)
    with maas.Client.from_env() as client:
        for machine in forced.machines:
            client.machine(machine.system_id).release()


def main() -> None:
    with (
        testbed.start(virtual_time=True, healthy=True, machines=100) as servers,
        testbed.environment(servers),
        tempfile.TemporaryDirectory() as folder,
    ):
        driver = Driver.from_env(maas_api_key=servers.maas_api_key)

        # With a real Palette, apply the manifest to a temporary cluster, or pass `bootstrap_kubeconfig`.
        gateway = GatewayDocument(name="site-gateway", domain="lab.test", size=1, machines=MACHINES)
        print(driver.apply(gateway, manifest=Path(folder, "manifest.yaml")).result())
        create_scale_and_upgrade(driver)

        gateway.size = 3
        print(driver.apply(gateway).result())
        servers.offer_gateway_upgrade()
        plan = driver.preview_upgrade_gateway(gateway)
        print(plan)
        print(driver.upgrade_gateway(gateway, plan=plan).result())

        abort_creation(driver)
        force_stuck_deletion(driver, servers)
        print(driver.delete("shop").result())
        print(driver.delete(gateway).result())


if __name__ == "__main__":
    main()
