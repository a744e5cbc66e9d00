"""Many machines in one call, and what a program hears of data that they would skip."""

from __future__ import annotations

import base64
import warnings

import pytest

from palette_maas import errors, maas, testbed


def test_deploy_reports_how_many_machines_are_missing(bed: testbed.Testbed, client: maas.Client) -> None:
    bed.fail_next_deploy("node01", "no DHCP answer")
    wanted = {"machines": {"hostname": ["node01", "node02", "node03"]}, "deployment": {"distro_series": "jammy"}}
    done = client.machines.deploy(2, **wanted, concurrency=1)
    assert sorted(machine.hostname for machine in done.machines) == ["node02", "node03"]
    assert [(failure.hostname, failure.reason) for failure in done.failed] == [("node01", "no DHCP answer")]

    client.machines.release_many(done.machines)
    for machine in done.machines:
        client.machine(machine).wait_released()
    wanted["machines"] = {"hostname": ["node02", "static-deployed"]}
    with pytest.raises(errors.NoMatchingMachineError, match="deployed only 1 of 2 machines") as caught:
        client.machines.deploy(2, **wanted)
    assert caught.value.details["missing"] == 1
    assert [machine["hostname"] for machine in caught.value.details["machines"]] == ["node02"]
    client.machines.release_many([machine["system_id"] for machine in caught.value.details["machines"]])


def test_data_that_cloud_init_would_skip_is_warned_of(client: maas.Client) -> None:
    text = "#cloud-config\npackages: [htop]\n"
    for data, said in [
        (base64.b64encode(text.encode()).decode(), "already base64-encoded"),
        ("packages: [htop]\n", "no recognized header"),
        ("ci.yaml", "looks like a file name"),
    ]:
        machine = client.machine(client.machines.allocate())
        with pytest.warns(UserWarning, match=said) as warned:
            machine.deploy(user_data=data)
        assert len(warned) == 1 and warned[0].filename == __file__
    with pytest.raises(errors.InvalidInputError, match=r"line 4.*instead of tabs"):
        client.machine(client.machines.allocate()).deploy(user_data=text + "users:\n\t- ops\n")
    with warnings.catch_warnings():
        warnings.simplefilter("error")
        client.machine(client.machines.allocate()).deploy(user_data=text)


def test_an_empty_text_in_a_list_of_conditions_is_refused(bed: testbed.Testbed, client: maas.Client) -> None:
    deployment = {"distro_series": "jammy"}
    calls = [
        lambda: client.machines.list(tags=[""]),
        lambda: client.machines.allocate(not_tags=" "),
        lambda: client.machines.apply_each({"pool": "pool-b"}, tags=["ssd", ""]),
        lambda: client.machines.check_deployment(machines={"zone": [""]}, deployment=deployment),
        lambda: client.machines.deploy(1, machines={"tags": "ssd,"}, deployment=deployment),
        lambda: client.scripts.list(filters=[""]),
    ]
    for call in calls:
        with pytest.raises(errors.InvalidInputError, match="empty"):
            call()
