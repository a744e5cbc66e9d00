"""Objects in the hands of the libraries that people use beside this one: pandas, pydantic, FastAPI."""

from __future__ import annotations

import io
import json
import warnings
from typing import Any

import pytest

import palette_maas
from palette_maas import driver, lifecycle_types, maas, palette, testbed

pandas = pytest.importorskip("pandas")
pydantic = pytest.importorskip("pydantic")


def test_named_objects_take_a_format_width(client: maas.Client) -> None:
    machine = client.machines.find("node02")
    assert f"{machine.zone:12}|{machine.pool:>12}|" == f"{machine.zone.name:12}|{machine.pool.name:>12}|"
    assert f"{machine}" == repr(machine)


def test_list_call_returns_a_real_list(client: maas.Client) -> None:
    zones = client.zones.list()
    assert isinstance(zones, list) and zones.unreadable == []
    zones.sort(reverse=True)
    assert [zone.name for zone in zones] == sorted((zone.name for zone in client.zones.list()), reverse=True)
    assert zones + ("other",) == [*zones, "other"]


def test_a_frame_of_machines_can_be_grouped_compared_and_written(client: maas.Client) -> None:
    machines = client.machines.list()
    frame = pandas.DataFrame(machines)
    memory: dict[str, int] = {}
    for machine in machines:
        assert machine.zone is not None
        memory[machine.zone.name] = memory.get(machine.zone.name, 0) + machine.memory
    assert len(memory) > 1
    grouped = frame.groupby("zone")["memory"].sum()
    assert {str(zone): total for zone, total in grouped.items()} == memory
    assert list(map(str, grouped.index)) == sorted(memory)
    for zone in memory:
        assert grouped[zone] == frame[frame["zone"] == zone]["memory"].sum() == memory[zone]
    for pool in client.resource_pools.list():
        assert (frame["pool"] == pool.name).sum() == len(client.machines.list(pool=pool))
    written = frame[["hostname", "zone", "pool", "domain"]].to_csv(index=False)
    read = pandas.read_csv(io.StringIO(written))
    assert read["zone"].tolist() == [str(machine.zone) for machine in machines]
    # A table from elsewhere knows names only.
    racks = pandas.DataFrame({"zone": list(memory), "site": "north"})
    assert len(frame.merge(racks, on="zone")) == len(machines)


def test_what_is_known_by_its_name_equals_it(client: maas.Client) -> None:
    zone, pool = client.zones.get("zone-a"), client.resource_pools.create("zone-a")
    assert zone == "zone-a" == pool and zone != pool and zone != "zone-b"
    assert {"zone-a": 1}[zone] == 1  # type: ignore[index]
    assert f"{zone}" == "zone-a" and repr(zone) == "Zone('zone-a')"
    assert [str(it) for it in sorted(client.zones.list())] == sorted(it.name for it in client.zones.list())
    machine = client.machines.find("node02")
    assert machine != "node02" and str(machine) == repr(machine)


class Report(pydantic.BaseModel):
    machine: maas.Machine
    zones: list[maas.Zone]
    all: palette_maas.List[maas.Zone]


def test_pydantic_takes_objects_and_lists(client: maas.Client) -> None:
    machine, zones = client.machines.find("node02"), client.zones.list()
    with warnings.catch_warnings():
        warnings.simplefilter("error")
        report = Report(machine=machine, zones=zones, all=zones)
        assert report.machine is machine and report.zones == list(zones) and report.all is zones
        text = report.model_dump_json()
    assert json.loads(text)["machine"] == machine.to_dict()
    assert Report.model_validate_json(text) == report
    with pytest.raises(pydantic.ValidationError, match="expected Machine or a dict of its fields, not int"):
        Report(machine=3, zones=[], all=[])
    with pytest.raises(pydantic.ValidationError, match="cpu_count"):
        Report(machine={"cpu_count": "many"}, zones=[], all=[])
    schema = Report.model_json_schema()
    assert schema["$defs"]["Machine"]["properties"]["cpu_count"]["type"] == "integer"
    assert schema["$defs"]["Zone"]["properties"]["name"]["description"]


def test_pydantic_checks_the_arguments_of_methods(client: maas.Client) -> None:
    listed = pydantic.validate_call(client.machines.list)(hostname="node02", min_cpu="1")
    assert [machine.hostname for machine in listed] == ["node02"]
    with pytest.raises(pydantic.ValidationError, match="min_cpu"):
        pydantic.validate_call(client.machines.list)(min_cpu="many")


@pytest.mark.parametrize("package", [maas, palette])
def test_pydantic_describes_every_model(package: Any) -> None:
    classes = [getattr(package, name) for name in package.__all__]
    models = [it for it in classes if isinstance(it, type) and hasattr(it, "from_json")]
    assert len(models) > 50
    for model in models:
        schema = pydantic.TypeAdapter(list[model]).json_schema(mode="serialization")
        assert schema["$defs"][model.__name__]["title"] == model.__name__


def test_pydantic_takes_results_and_documents() -> None:
    events = pydantic.TypeAdapter(list[driver.Event])
    read = events.validate_json('[{"at_ms": 0, "kind": "step", "message": "a"}, {"at_ms": 1, "kind": "progress", "percent": 7}]')
    assert [type(event) for event in read] == [lifecycle_types.EventStep, lifecycle_types.EventProgress]
    assert json.loads(events.dump_json(read)) == read
    assert "percent" in str(events.json_schema())
    world = pydantic.TypeAdapter(lifecycle_types.World)
    assert world.validate_python({"now_ms": 0, "desired": {"clusters": []}})["now_ms"] == 0
    with pytest.raises(pydantic.ValidationError, match="now_ms"):
        world.validate_python({"now_ms": "soon", "desired": {"clusters": []}})


def test_fastapi_answers_with_machines_and_takes_them(bed: testbed.Testbed, client: maas.Client) -> None:
    fastapi = pytest.importorskip("fastapi")
    application = fastapi.FastAPI()

    @application.get("/machines", response_model=list[maas.Machine])
    def machines() -> Any:
        return client.machines.list()

    @application.get("/zones")
    def zones() -> palette_maas.List[maas.Zone]:
        return client.zones.list()

    @application.get("/untyped")
    def untyped():
        return client.machines.list(status="Ready")

    @application.post("/name")
    def name(machine: maas.Machine) -> str:
        return machine.hostname

    @application.get("/names")
    def names(found: palette_maas.List[maas.Zone] = fastapi.Depends(client.zones.list)) -> list[str]:
        return [zone.name for zone in found]

    with warnings.catch_warnings():
        warnings.simplefilter("ignore")
        from fastapi.testclient import TestClient
    web = TestClient(application)
    assert web.get("/machines").json() == [machine.to_dict() for machine in client.machines.list()]
    assert [zone["name"] for zone in web.get("/zones").json()] == [zone.name for zone in client.zones.list()]
    assert [it["hostname"] for it in web.get("/untyped").json()] == [it.hostname for it in client.machines.list(status="Ready")]
    assert web.get("/names").json() == [zone.name for zone in client.zones.list()]
    assert web.post("/name", json=client.machines.find("node02").to_dict()).json() == "node02"
    assert web.post("/name", json=7).status_code == 422
    schemas = web.get("/openapi.json").json()["components"]["schemas"]
    assert any("interface_set" in schema.get("properties", {}) for schema in schemas.values())
