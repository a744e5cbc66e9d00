"""Objects in the place of their keys: an object is taken for what it is, or refused before anything is sent."""

from __future__ import annotations

import copy
import pickle
from collections.abc import Callable

import pytest

import palette_maas
from palette_maas import maas, palette, testbed

Call = Callable[[maas.Client], object]


def source(client: maas.Client) -> maas.BootSource:
    return client.boot_sources.create("http://127.0.0.1:9/images/", keyring_filename="/usr/share/keyrings/x.gpg")


def test_a_selection_does_not_delete_the_boot_source_of_its_number(client: maas.Client) -> None:
    one = source(client)
    selection = maas.BootSourceSelection.from_dict({"id": one.id, "os": "ubuntu"})
    with pytest.raises(palette_maas.InvalidInputError, match="`boot_source` is a BootSourceSelection; expected a BootSource"):
        client.boot_sources.delete(selection)  # type: ignore[arg-type]
    assert client.boot_sources.get(one) == one
    assert client.boot_sources.delete(one)


@pytest.mark.parametrize(
    ("call", "said"),
    [
        (lambda c: c.zones.delete(c.resource_pools.list()[0]), "`zone` is a ResourcePool; expected a Zone"),
        (lambda c: c.zones.delete(c.machines.list()[0].pool), "`zone` is a ResourcePool; expected a Zone"),
        (lambda c: c.machines.list(pool=c.zones.list()), "`pool[0]` is a Zone; expected a ResourcePool"),
        (lambda c: c.machine(c.devices.list()[0]), "`system_id` is a Device; expected a Machine"),
        (lambda c: c.machines.release_many(c.devices.list()), "`system_ids[0]` is a Device; expected a Machine"),
        (lambda c: c.vlans(c.zones.list()[0]), "`fabric` is a Zone; expected a Fabric"),
        (lambda c: c.machine("p77gwg").update(description=c.zones.list()[0]), "must be text, not an object of type Zone"),
        (
            lambda c: c.machine("p77gwg").plan(
                interfaces=[{"name": "eth0", "links": [{"mode": "auto", "subnet": c.subnets.list()[0].vlan}]}]
            ),
            "`interfaces[0].links[0].subnet` is a Vlan; expected a Subnet",
        ),
    ],
)
def test_an_object_of_another_kind_is_refused(client: maas.Client, call: Call, said: str) -> None:
    with pytest.raises(palette_maas.InvalidInputError) as caught:
        call(client)
    assert said in str(caught.value)


def test_every_way_to_name_an_object_works(client: maas.Client) -> None:
    machine = client.machines.find("node01")
    disk = client.block_devices(machine).list()[0]
    for device in (disk, disk.id, str(disk.id), disk.name):
        assert client.partitions(machine, device).list() == client.partitions(machine, disk.id).list()
    fabric = client.fabrics.list()[0]
    for key in (fabric, fabric.id, str(fabric.id), fabric.name):
        assert client.vlans(key).list() == client.vlans(fabric.id).list()
    one = source(client)
    for number in (one, one.id):
        assert client.boot_source_selections(number).list() == []


def test_objects_stand_within_descriptions_and_constraints(client: maas.Client) -> None:
    machine = client.machines.find("node02")
    fabric = client.fabrics.list()[0]
    vlan = client.vlans(fabric).create(220, name="guests")
    subnet = client.subnets.create("10.220.0.0/24", vlan=vlan)
    handle = client.machine(machine)
    by_object = handle.plan(vlans=[{"parent": "eth0", "vlan": vlan, "links": [{"mode": "auto", "subnet": subnet}]}])
    by_key = handle.plan(vlans=[{"parent": "eth0", "vlan": vlan.id, "links": [{"mode": "auto", "subnet": str(subnet.id)}]}])
    assert by_object == by_key != []
    assert client.machines.list(interface_constraints=[{"label": "a", "subnet": subnet, "fabric": fabric}]) == []
    checked = client.machines.check_deployment(machines={"system_id": machine, "zone": machine.zone}, deployment={})
    assert [check.system_id for check in checked] == [machine.system_id]


def test_whatever_names_a_node_is_one(client: maas.Client) -> None:
    machine = client.machines.allocate()
    (check,) = client.machines.check_deployment(machines={"system_id": machine}, deployment={})
    (released,) = client.machines.release_each(machine)
    for node in (machine, client.nodes.get(machine), check, released):
        assert client.machine(node).get().system_id == machine.system_id
    device, rack = client.devices.list()[0], client.rack_controllers.list()[0]
    for other in (machine, device, rack):
        assert client.nodes.get(other).system_id == other.system_id
        client.interfaces(other).list()


def test_palettes_summaries_name_what_they_sum_up(bed: testbed.Testbed) -> None:
    with palette.Client(bed.palette_url, bed.palette_api_key, clock=bed.clock, project="Default") as client:
        (profile, *_) = client.cluster_profiles.list()
        assert client.cluster_profile(profile).get().metadata.uid == profile.metadata.uid
        assert client.cluster_profile(profile.metadata).uid == profile.metadata.uid
        with pytest.raises(palette_maas.InvalidInputError, match="`uid` is a ClusterProfileSummary; expected a Cluster"):
            client.cluster(profile)  # type: ignore[arg-type]


def test_a_field_is_read_once(client: maas.Client) -> None:
    machine = client.machines.find("node02")
    cards = machine.interface_set
    assert machine.interface_set[0] is cards[0]
    cards.clear()
    assert [card.name for card in machine.interface_set] == ["eth0", "eth1"]


def test_one_machine_is_equal_whichever_call_it_comes_from() -> None:
    with testbed.start(paused=True) as bed, maas.Client(bed.maas_url, bed.maas_api_key) as client:
        for listed in client.machines.list():
            got = client.machines.get(listed)
            found = client.machines.find(listed.hostname)
            again = maas.Machine.from_dict(found.to_dict())
            for other in (got, found, again, pickle.loads(pickle.dumps(found)), copy.deepcopy(found)):
                assert (other == listed) is True and hash(other) == hash(listed), listed
            assert len({listed, got, found, again}) == 1
            assert type(found.storage) is type(got.storage) is type(listed.storage)
