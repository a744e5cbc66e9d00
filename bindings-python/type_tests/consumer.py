"""What a user's type checker must understand, and what it must refuse.

Checked by mypy and pyright in their strict modes, never run. A line marked `type: ignore` is a mistake that both must
find: a mark without a mistake is an error too.
"""

from __future__ import annotations

import asyncio
from datetime import datetime, timedelta
from pathlib import Path
from typing import Any

from typing_extensions import assert_type

import palette_maas
from palette_maas import cluster_api, driver, lifecycle, maas, palette, pools, testbed
from palette_maas.lifecycle_types import Decision, Desired, Finding, Plan, World


def machines(client: maas.Client) -> None:
    found = client.machines.list(pool="prod", status=["ready", "Deployed"], min_cpu=8)
    assert_type(found, palette_maas.List[maas.Machine])
    for machine in found:
        assert_type(machine, maas.Machine)
        assert_type(machine.zone, "maas.Zone | None")
        assert_type(machine.tag_names, list[str])
        assert_type(machine["hostname"], str)  # type: ignore[assert-type]
    first = found[0]
    assert_type(first.cpu_count, int)
    assert_type(found[1:], list[maas.Machine])
    assert_type(found + found, list[maas.Machine])
    assert_type(found.unreadable, list[palette_maas.Error])
    if first.status == "Ready":
        print(dict(first), set(found))
    if first.status == "ready":  # type: ignore[comparison-overlap]
        print("people see `Ready`")
    client.machines.list(poool="prod")  # type: ignore[call-arg]
    client.machines.list(owner=None)  # type: ignore[arg-type]
    client.machines.list(status="redy")  # type: ignore[arg-type]
    first.cpu_count = 3  # type: ignore[misc]
    print(first.hostnam)  # type: ignore[attr-defined]


def documents() -> None:
    assert_type(pools.PoolsDocument({"name": "lab", "pools": []}), pools.PoolsDocument)
    assert_type(pools.PoolsDocument(name="lab", pools=[]), pools.PoolsDocument)
    assert_type(driver.ClusterDocument({"name": "edge"}), driver.ClusterDocument)
    assert_type(driver.GatewayDocument({"name": "edge"}), driver.GatewayDocument)
    pools.PoolsDocument(name="lab")  # type: ignore[call-overload]


def secret_keys(key: palette_maas.Secret[str], machines: maas.Client, clusters_: palette.Client) -> None:
    maas.Client("http://maas.example:5240/MAAS", machines.log_in("admin", key))
    maas.AsyncClient("http://maas.example:5240/MAAS", key)
    maas.Client.from_env(client_identity_pem=key)
    palette.Client("https://palette.example.com", key)
    palette.AsyncClient("https://palette.example.com", api_key=key)
    driver.Driver(machines, clusters_, maas_api_key=key)
    driver.AsyncDriver.from_env(maas_api_key=key)
    clusters_.cloud_accounts.create(name="lab", gateway_uid="…", credentials={"endpoint": "…", "api_key": key})
    maas.Client("http://maas.example:5240/MAAS", machines.machine("p77gwg").power_parameters())  # type: ignore[arg-type]


def as_a_list(client: maas.Client) -> list[maas.Machine]:
    return client.machines.list()


def one_machine(client: maas.Client, machine: maas.Machine) -> None:
    handle = client.machine(machine)
    assert_type(handle, maas.MachineHandle)
    assert_type(handle.deploy(user_data=b"#cloud-config", timeout=timedelta(seconds=30)), maas.Machine)
    assert_type(handle.wait_deployed(timeout=2400, on_progress=lambda look: print(look.state)), maas.Machine)
    assert_type(handle.wait_released(), "maas.Machine | None")
    assert_type(handle.power_parameters(), "palette_maas.Secret[dict[str, object]]")  # type: ignore[assert-type]
    assert_type(client.machines.release_many([machine, "p77gwg"]), list[str])
    handle.update(description=None, zone=machine.zone)
    handle.call("set_storage_layout", storage_layout="lvm")
    handle.update(hostname=3)  # type: ignore[arg-type]
    handle.deploy(distro_series=22)  # type: ignore[arg-type]
    client.machine(None)  # type: ignore[arg-type]
    client.machine(client.zones.get("a"))  # type: ignore[arg-type]


def plain_dicts(client: maas.Client, loaded: dict[str, Any], steering: driver.Driver) -> None:
    small, jammy = {"min_cpu": 2}, {"distro_series": "jammy"}
    client.machines.deploy_any(machines=small, deployment=jammy)
    client.machines.deploy_any(machines=loaded, deployment={"distro_series": "jammy"})
    lifecycle.decide(loaded)
    lifecycle.preview(loaded, None, loaded)
    lifecycle.rebuilds(loaded, loaded)
    world: World = {"now_ms": 0, "desired": {"clusters": []}, "memory": loaded}
    lifecycle.decide(world)
    steering.read_back([{"kind": "cluster", "name": "lab"}])
    steering.apply(loaded, timeout=3600)


async def settings(client: maas.AsyncClient, ca: Path) -> None:
    maas.Client("https://maas.example:5443/MAAS", "a:b:c", ca_file=ca)

    async def tell(look: palette_maas.WaitProgress) -> None:
        print(look.state)

    await client.machine("p77gwg").wait_deployed(on_progress=tell)


def objects(client: maas.Client, device: maas.Device, disk: maas.BlockDevice, selection: maas.BootSourceSelection) -> None:
    client.interfaces(device).list()
    client.partitions("p77gwg", disk).list()
    client.partitions("p77gwg", 21).list()
    client.boot_source_selections(selection.boot_source_id).delete(selection)
    client.boot_sources.delete(selection)  # type: ignore[arg-type]
    client.machine(device)  # type: ignore[arg-type]


def nouns(client: maas.Client) -> None:
    assert_type(client.resource_pools.list(), palette_maas.List[maas.ResourcePool])
    assert_type(client.resource_pools.get(0).name, str)
    subnet = client.subnets.get("10.10.0.0/24")
    assert_type(client.subnets.get(subnet), maas.Subnet)
    assert_type(client.subnets.statistics(1).ranges, list[maas.AddressRange])
    page = client.events.query(system_id="p77gwg", limit=5)
    assert_type(page.events, list[maas.Event])
    assert_type([event for event in page], list[maas.Event])
    client.zones.get(3)  # type: ignore[arg-type]


def any_call(client: maas.Client) -> None:
    log = palette_maas.ResponseLog()
    logged = client.with_response_log(log)
    assert_type(logged, maas.Client)
    answer = logged.call("POST", "tags/", form={"name": "gpu", "count": 3, "more": ["a", True]}, timeout=5)
    assert_type(answer, palette_maas.Response)
    assert_type(answer.status, int)
    assert_type(answer.body, bytes)
    assert_type(log.last, "palette_maas.ResponseMeta | None")
    client.call("GET", "zones/", query={"a": object()})  # type: ignore[dict-item]


async def awaiting(client: maas.AsyncClient) -> None:
    assert_type(await client.call("GET", "zones/"), palette_maas.Response)
    assert_type(await client.machines.get("p77gwg"), maas.Machine)
    task = asyncio.create_task(client.zones.list())
    assert_type(await task, palette_maas.List[maas.Zone])
    async with client as same:
        assert_type(same, maas.AsyncClient)
    print(client.zones.list().unreadable)  # type: ignore[attr-defined]


def clusters(client: palette.Client) -> None:
    for cluster in client.project("Default").clusters.list(name_contains="lab"):
        assert_type(cluster, palette.ClusterSummary)
        assert_type(client.cluster(cluster).get().metadata.creation_timestamp, "datetime | None")
    worker: palette.NodePoolOptions = {"name": "workers", "size": 2, "resource_pool": "default"}
    uid = client.clusters.create(
        name="c1", cloud_account_uid="…", domain="maas.example.com", profiles=[{"uid": "…"}], node_pools=[worker]
    )
    assert_type(client.cluster(uid).wait_running_and_healthy(), palette.ClusterOverview)
    assert_type(client.cluster(uid).admin_kubeconfig().expose(), str)
    client.clusters.create(name="c1")  # type: ignore[call-arg]
    workers: palette.NodePoolOptions = {"name": "workers", "siz": 2, "resource_pool": "a"}  # type: ignore[typeddict-unknown-key]
    print(workers)


async def pages(client: palette.AsyncClient) -> None:
    async for profile in client.cluster_profiles.list():
        assert_type(profile, palette.ClusterProfileSummary)
    assert_type(await client.cluster_profiles.list(), list[palette.ClusterProfileSummary])


def pooled(client: maas.Client, later: maas.AsyncClient) -> None:
    async def drain(machine: pools.ObservedNode) -> None:
        print(machine.name, machine.addresses[0])

    keeper = pools.PoolDriver(client, is_ready=lambda machine: machine.zone == "a", after_deploy=lambda machine: print(machine.pool))
    assert_type(keeper.apply(pools.PoolsDocument.read("pools.yaml")).result(), pools.AppliedPools)
    assert_type(keeper.begin_maintenance(zone="a"), list[str])
    preview = keeper.preview_delete("lab")
    assert_type(preview, pools.DeletionPreview)
    keeper.delete("lab", plan=preview, timeout=60)
    keeper.delete("lab", plan=preview.agreement)  # type: ignore[arg-type]
    for event in keeper.reconcile("pools.yaml"):
        print(event.at_ms)
    pools.AsyncPoolDriver(later, before_release=drain)
    pools.PoolDriver(client, is_ready=lambda machine: machine.nam)  # type: ignore[attr-defined]


def driven(machines: maas.Client, clusters_: palette.Client) -> None:
    document = driver.ClusterDocument.read("cluster.yaml")
    document.workers[0].size += 1
    assert_type(document.workers[0].machines.resource_pool, "str | None")  # type: ignore[assert-type]
    with driver.Driver(machines, clusters_).apply(document) as creation:
        for event in creation:
            if event.kind == "progress":
                assert_type(event.percent, int)
            if event.kind == "node":
                print(event.zone, event.percent)  # type: ignore[attr-defined]
            if event.kind == "progres":  # type: ignore[comparison-overlap]
                print(event)
        assert_type(creation.result(), driver.AppliedCluster)
    plan = driver.Driver(machines, clusters_).preview(document).plan
    assert_type(driver.Driver(machines, clusters_).preview(document).replaces, list[str])
    assert_type(driver.Driver(machines, clusters_).check(document), driver.Preflight)
    assert_type(driver.Driver(machines, clusters_).describe("edge-lab"), driver.ClusterDocument)
    assert_type(driver.Driver(machines, clusters_).kubeconfig("edge-lab").expose(), str)
    assert_type(plan, Plan)
    print(plan.steps[0].actions, plan.stepz)  # type: ignore[attr-defined]
    driver.Driver(clusters_, machines)  # type: ignore[arg-type]


async def driven_async(machines: maas.AsyncClient, clusters_: palette.AsyncClient) -> None:
    steering = driver.AsyncDriver(machines, clusters_, interval=timedelta(seconds=5))
    operation = steering.delete("edge-lab")
    async for event in operation:
        print(event.at_ms)
    assert_type(await operation, driver.DeletedCluster)


def errors(client: maas.Client) -> None:
    try:
        client.whoami()
    except palette_maas.TimeoutError as error:
        also: TimeoutError = error
        print(also)
    except palette_maas.Error as error:
        assert_type(error.code, str)
        assert_type(error.status, "int | None")
        assert_type(error.fields, dict[str, list[str]])


def engine() -> None:
    desired: Desired = {"clusters": []}
    assert_type(lifecycle.validate(desired), list[Finding])
    world: World = {"now_ms": 0, "desired": desired}
    assert_type(lifecycle.decide(world), Decision)
    plan = lifecycle.preview(world, {"kind": "pause", "id": "c1"}, {"alternatives": False})
    assert_type(plan, Plan)
    lifecycle.preview(world, {"kind": "pauze", "id": "c1"})  # type: ignore[arg-type]


def servers() -> None:
    with testbed.start(speed=1000) as bed:
        assert_type(bed, testbed.Testbed)
        with maas.Client(bed.maas_url, bed.maas_api_key, clock=bed.clock) as client:
            assert_type(client, maas.Client)
        assert_type(bed.clock.now(), datetime)
    maas.Client("http://maas.example:5240/MAAS", "a:b:c", timeuot=3)  # type: ignore[call-arg]
    maas.Client("http://maas.example:5240/MAAS")


def manifests(document: driver.ClusterDocument, client: maas.Client) -> None:
    written = cluster_api.manifests(document, namespace="clusters")
    assert_type(written.yaml, str)
    assert_type(written.warnings[0].path, str)
    assert_type(cluster_api.document(written.yaml), driver.ClusterDocument)
    assert_type(cluster_api.check(document, client).ok, bool)
    cluster_api.manifests(document, namespcae="clusters")  # type: ignore[call-arg]


def running_clusters(client: palette.Client) -> list[str]:
    from palette_maas.enums import ClusterState

    return [it.name for it in client.clusters.list(state=ClusterState.RUNNING) if it.state != ClusterState.DELETING]
