"""The driver: documents, and operations that are watched, interrupted and given up."""

from __future__ import annotations

import asyncio
import copy
import gc
import json
import pickle
import signal
import subprocess
import sys
import textwrap
import time
from datetime import timedelta
from pathlib import Path

import palette_maas
import pytest
from polling import RARE_POLLS
from palette_maas import lifecycle, maas, palette, testbed
from palette_maas.driver import AsyncDriver, ClusterDocument, Driver

EXAMPLE = Path(__file__).parents[2] / "examples" / "cluster.yaml"
TEXT = EXAMPLE.read_text(encoding="utf-8")


@pytest.fixture
def bed():
    with testbed.start(virtual_time=True, seed=5) as bed:
        yield bed


def clients(bed, api, **options):
    name = "AsyncClient" if api is AsyncDriver else "Client"
    machines = getattr(maas, name)(bed.maas_url, bed.maas_api_key, clock=bed.clock)
    clusters = getattr(palette, name)(bed.palette_url, bed.palette_api_key, project="Default", clock=bed.clock)
    return api(machines, clusters, maas_api_key=bed.maas_api_key, **options)


@pytest.mark.parametrize("api", [Driver, AsyncDriver])
def test_a_driver_without_palette_reads_the_kubeconfig_first(api, tmp_path):
    machines = maas.Client("http://127.0.0.1:9/MAAS", "a:b:c")
    with pytest.raises(palette_maas.InvalidInputError, match="cannot read the kubeconfig .*nowhere"):
        api.cluster_api(kubeconfig=tmp_path / "nowhere", maas=machines)
    with pytest.raises(palette_maas.InvalidInputError, match="expected a MAAS client"):
        api.cluster_api(kubeconfig=tmp_path / "nowhere", maas="http://127.0.0.1:9/MAAS")
    users, clusters = [{"name": "me", "user": {"token": "t"}}], [{"name": "lab", "cluster": {"server": "http://127.0.0.1:9"}}]
    contexts = [{"name": "lab", "context": {"cluster": "lab", "user": "me"}}]
    text = json.dumps({"current-context": "lab", "contexts": contexts, "clusters": clusters, "users": users})
    (tmp_path / "kubeconfig").write_text(text)
    driver = api.cluster_api(kubeconfig=tmp_path / "kubeconfig", maas=machines, namespace="lab")
    with pytest.raises(palette_maas.InvalidInputError, match="`force_delete` is supported only for clusters that Palette manages"):
        driver.force_delete("edge-lab", reason="a test")


def test_five_mistakes_are_five_findings_with_their_places():
    text = TEXT.replace("size: 3", "size: three").replace("domain:", "domane:").replace("arch:", "arc:")
    text = text.replace("name: edge-lab", "name: Edge Lab").replace("min_cpu: 8", "min_cpu: -1").replace("gateway:", "gatewy:")
    with pytest.raises(palette_maas.InvalidInputError) as caught:
        ClusterDocument.parse(text, file="mine.yaml")
    problems = caught.value.details["problems"]
    assert len(problems) >= 5 and "mine.yaml:" in str(caught.value)
    lines = text.splitlines()
    wrong = next(problem for problem in problems if problem["path"] == "/name")
    assert "Edge Lab" in lines[wrong["position"]["line"] - 1] and wrong["position"]["column"] > 1


def test_a_document_is_read_changed_and_kept(tmp_path):
    with pytest.raises(FileNotFoundError):
        ClusterDocument.read(tmp_path / "nowhere.yaml")
    (tmp_path / "cluster.yaml").write_text(TEXT, encoding="utf-8")
    document = ClusterDocument.read(tmp_path / "cluster.yaml")
    assert document.control_plane.rolling_update == "expand_first", "a default is there although nobody wrote it"
    assert document.workers[0].machines.min_cpu == document["workers"][0]["machines"]["min_cpu"] == 8
    document.workers[0].labels["lab.test/tier"] = "gold"
    document.features.machine_management = None
    for same in (copy.deepcopy(document), pickle.loads(pickle.dumps(document)), json.loads(json.dumps(document))):
        assert same == document and same["workers"][0]["labels"]["lab.test/tier"] == "gold"
    with pytest.raises(AttributeError, match="values_"):
        document.cluster_profile.values = "mine"
    (tmp_path / "latin.yaml").write_bytes("name: münchen".encode("latin-1"))
    with pytest.raises(palette_maas.InvalidInputError, match=r"latin\.yaml is not valid UTF-8"):
        ClusterDocument.read(tmp_path / "latin.yaml")
    with pytest.raises(AttributeError, match="wokers"):
        document.wokers  # noqa: B018


def test_what_is_wrong_after_a_change_still_has_its_line(bed):
    document = ClusterDocument.parse(TEXT, file="mine.yaml")
    document.workers[0].size = "two"
    with pytest.raises(palette_maas.InvalidInputError, match=r"mine\.yaml:\d+:\d+ /workers/0/size"):
        clients(bed, Driver).apply(document)
    with pytest.raises(palette_maas.InvalidInputError, match=r"ClusterDocument\.read"):
        clients(bed, Driver).check("cluster.yaml")
    with pytest.raises(palette_maas.InvalidInputError, match="timeout"):
        Driver(maas.Client("http://127.0.0.1:1/MAAS", "a:b:c"), palette.Client("http://127.0.0.1:1", "key"), timeout="1h")
    with pytest.raises(palette_maas.InvalidInputError, match="in this order"):
        Driver(None, None)


def test_the_life_of_a_cluster(bed):
    driver = clients(bed, Driver, **RARE_POLLS)
    document = ClusterDocument.parse(TEXT)
    preflight = driver.check(document)
    assert {check.outcome for check in preflight.checks} == {"passed"}, str(preflight)
    assert "Machines" in str(preflight)

    creation = driver.apply(document)
    percents = [event.percent for event in creation if event.kind == "progress"]
    assert percents[-1] == 100 and percents == sorted(percents)
    created = creation.result()
    assert created.look.state == "Running" and {resource.kind for resource in creation.created} >= {"cluster"}
    again = driver.apply(document).result()
    assert (created.is_new, again.is_new, again.uid, again.changes) == (True, False, created.uid, [])

    document.workers[0].size = 3
    preview = driver.preview(document)
    assert [change.pool for change in preview.changes] == ["workers"] and preview.plan.feasible
    assert str(preview.plan).startswith("Plan (Cluster API rules): feasible") and "<td" in preview.plan._repr_html_()
    before = {node.name for node in created.look.nodes}
    assert [node.pool for node in driver.apply(document).result().look.nodes if node.name not in before] == ["workers"]
    assert driver.delete(document.name).result().leftovers == []
    assert bed.leftovers() == []


def test_a_cluster_is_previewed_applied_and_written_down(bed):
    driver = clients(bed, Driver, **RARE_POLLS)
    document = ClusterDocument.parse(TEXT)
    preview = driver.preview(document)
    assert (preview.is_new, preview.feasible, preview.needs_approval, preview.replaces) == (True, True, False, [])
    assert driver.check(document).ok and driver.apply(document).result().is_new
    assert driver.check(document).ok, "an existing cluster passes the check too"

    described = driver.describe("edge-lab")
    assert isinstance(described, ClusterDocument) and described.workers[0].size == 2
    again = ClusterDocument.parse(described.to_yaml())
    assert driver.preview(again).changes == [] and driver.apply(again).result().changes == []

    again["cluster_profile"]["version"] = "1.1.0"
    preview = driver.preview(again)
    nodes = [node.name for node in driver.apply(document).result().look.nodes]
    assert preview.feasible and preview.needs_approval and sorted(preview.replaces) == sorted(nodes)
    assert str(preview).startswith("Cluster edge-lab ") and "Plan: 0 nodes to add, 5 to replace, 0 to remove." in str(preview)
    assert str(preview).count("(one at a time)") == 2
    again.domain = "example.com"
    assert [problem.path for problem in driver.preview(again).blockers] == ["/domain"]
    assert [problem.path for check in driver.check(again).checks for problem in check.problems if problem.severity == "error"] == ["/domain"]

    kubeconfig = driver.kubeconfig("edge-lab")
    assert str(kubeconfig) == "***" and "clusters:" in kubeconfig.expose()
    with pytest.raises(palette_maas.StateConflictError, match="edge-lab"):
        driver.delete_gateway("maas-gateway").result()
    with pytest.raises(palette_maas.NotFoundError):
        driver.describe("nothing")
    with pytest.raises(palette_maas.InvalidInputError):
        driver.describe(5)


def test_the_same_with_coroutines(bed):
    async def main():
        driver = clients(bed, AsyncDriver, **RARE_POLLS)
        document = ClusterDocument.parse(TEXT)
        assert (await driver.preview(document)).is_new
        await driver.apply(document)
        described = await driver.describe("edge-lab")
        assert (await driver.preview(described)).changes == []
        assert "clusters:" in (await driver.kubeconfig(described)).expose()
        with pytest.raises(palette_maas.StateConflictError, match="edge-lab"):
            await driver.delete_gateway("maas-gateway")

    asyncio.run(main())


def test_an_exception_within_the_loop_names_what_exists(bed):
    driver = clients(bed, Driver)
    with pytest.raises(ZeroDivisionError) as caught:
        with driver.apply(ClusterDocument.parse(TEXT)) as operation:
            for event in operation:
                if event.kind == "created" and event.resource.kind == "cluster":
                    1 / 0  # noqa: B018
    if sys.version_info >= (3, 11):
        assert "cluster edge-lab" in caught.value.__notes__[0] and "`abort`" in caught.value.__notes__[0]
    assert [resource.name for resource in driver.read_back(operation.created) if resource.kind == "cluster"] == ["edge-lab"]
    assert driver.abort("edge-lab").result().leftovers == []


@pytest.mark.parametrize("events", [1, 4, 8, 20, 30, 45])
def test_what_exists_is_known_at_every_stage(bed, events):
    driver = clients(bed, Driver)
    operation = driver.apply(ClusterDocument.parse(TEXT))
    for _, _event in zip(range(events), operation, strict=False):
        pass
    operation.stop()
    bed.clock.pause()
    with pytest.raises(palette_maas.CancelledError, match="stopped"):
        operation.result()
    with pytest.raises(palette_maas.CancelledError):
        list(operation)
    named = {resource.name for resource in driver.read_back(operation.created)}
    left = {leftover["name"] for leftover in bed.leftovers()}
    bed.clock.resume()
    assert left <= named, "whatever is there is named"
    if "edge-lab" in named:
        try:
            driver.abort("edge-lab").result()
        except palette_maas.RefusedError as refused:  # On a busy machine it is created by then.
            assert refused.code == "E_ABORT_ALREADY_PROVISIONED"
            driver.delete("edge-lab").result()


def test_two_operations_on_one_cluster_at_once(bed):
    async def main():
        driver = clients(bed, AsyncDriver)
        document = ClusterDocument.parse(TEXT)
        return await asyncio.gather(driver.apply(document), driver.apply(document), return_exceptions=True)

    outcomes = asyncio.run(main())
    (created,) = [it for it in outcomes if not isinstance(it, BaseException) and it.is_new]
    (other,) = [it for it in outcomes if it is not created]
    assert created.name == "edge-lab"
    # The other operation waits for the same cluster, or fails if it tried to create one too.
    assert "edge-lab" in str(other) if isinstance(other, palette_maas.Error) else other.uid == created.uid
    assert [it["name"] for it in bed.leftovers() if it["kind"] == "cluster"] == ["edge-lab"]


def test_a_loop_over_events_tells_why_the_operation_failed(bed):
    bed.inject_fault(method="POST", path="/v1/spectroclusters/maas", kind="status", status=403, body="{}")
    with pytest.raises(palette_maas.ForbiddenError) as caught:
        for _event in clients(bed, Driver).apply(ClusterDocument.parse(TEXT)):
            pass
    assert [resource["kind"] for resource in caught.value.details["created"]] == ["cloud_account"]


def test_an_event_loop_that_is_closed_meanwhile(bed):
    loop = asyncio.new_event_loop()
    driver = clients(bed, AsyncDriver)
    operation = driver.apply(ClusterDocument.parse(TEXT))

    async def first():
        return await anext(operation)

    assert loop.run_until_complete(first()).kind == "step"
    loop.close()
    assert asyncio.run(first()).kind != "", "another event loop resumes the operation"
    operation.stop()


def test_ctrl_c_names_what_exists():
    program = """
        import signal
        signal.signal(signal.SIGINT, signal.default_int_handler)
        from palette_maas import maas, palette, testbed
        from palette_maas.driver import ClusterDocument, Driver
        with testbed.start(speed=10, seed=5) as bed, testbed.environment(bed):
            driver = Driver(maas.Client.from_env(), palette.Client.from_env(), maas_api_key=bed.maas_api_key)
            for event in driver.apply(ClusterDocument.read("FILE")):
                if event.kind == "created" and event.resource.kind == "cluster":
                    print("created", flush=True)
    """
    program = textwrap.dedent(program).replace("FILE", str(EXAMPLE))
    child = subprocess.Popen([sys.executable, "-c", program], stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
    assert child.stdout is not None and child.stdout.readline() == "created\n"
    child.send_signal(signal.SIGINT)
    _, errors = child.communicate(timeout=60)
    assert "KeyboardInterrupt" in errors and "cluster edge-lab (" in errors and errors.count("`abort` during provisioning") == 1, errors


def test_what_is_given_up_is_named(bed):
    driver = clients(bed, Driver)
    operation = driver.apply(ClusterDocument.parse(TEXT))
    next(event for event in operation if event.kind == "created")
    with pytest.warns(RuntimeWarning, match="apply was stopped before it finished. Current state:"):
        del operation
    with pytest.warns(RuntimeWarning, match="cloud account"):
        with driver.apply(ClusterDocument.parse(TEXT.replace("maas-lab", "another"))) as operation:
            for event in operation:
                if event.kind == "created":
                    break
    with pytest.warns(RuntimeWarning, match="delete was never started"):
        driver.delete("edge-lab")


def test_an_event_loop_that_is_closed_for_good_ends_the_operation(bed):
    """Nothing goes on behind the back of a program whose loop is gone."""
    loop = asyncio.new_event_loop()
    driver = clients(bed, AsyncDriver)
    bed.inject_fault(method="POST", path="/v1/cloudaccounts/maas", kind="delay", ms=3000)

    async def create():
        await driver.apply(ClusterDocument.parse(TEXT))

    task = loop.create_task(create())
    while not any(call["path"] == "/v1/cloudaccounts/maas" and call["method"] == "POST" for call in bed.history()):
        loop.run_until_complete(asyncio.sleep(0.02))
    loop.close()
    time.sleep(4)
    calls = [(call["method"], call["path"]) for call in bed.history()]
    assert ("POST", "/v1/spectroclusters/maas") not in calls
    with pytest.warns(RuntimeWarning, match="cloud account"):
        del task, loop
        gc.collect()


def test_what_was_left_is_taken_up_again(bed):
    driver = clients(bed, Driver)
    document = ClusterDocument.parse(TEXT)
    creation = driver.apply(document)
    next(event for event in creation if event.kind == "created" and event.resource.kind == "cluster")
    creation.stop()
    assert driver.apply(document).result().look.state == "Running"
    document.workers[0].size = 3
    assert "workers" in str(driver.preview(document)) and "Plan: 1 node to add" in str(driver.preview(document))
    assert driver.delete(document).result().leftovers == []


def test_cancelling_the_task_stops_the_operation(bed):
    async def main():
        driver = clients(bed, AsyncDriver)
        assert (await driver.check(ClusterDocument.parse(TEXT))).checks
        operation = driver.apply(ClusterDocument.parse(TEXT))
        seen = asyncio.Event()

        async def watch():
            async for event in operation:
                if event.kind == "created" and event.resource.kind == "cluster":
                    seen.set()

        task = asyncio.create_task(watch())
        await asyncio.wait_for(seen.wait(), 30)
        task.cancel()
        with pytest.raises(asyncio.CancelledError):
            await task
        assert [resource.name for resource in operation.created if resource.kind == "cluster"] == ["edge-lab"]
        operation.stop()
        gone = await driver.abort("edge-lab")
        assert gone.leftovers == []

    asyncio.run(main())


def test_an_operation_takes_as_long_as_its_call_says(bed):
    driver = clients(bed, Driver)
    document = ClusterDocument.parse(TEXT)
    began = bed.clock.now()
    with pytest.raises(TimeoutError) as late:
        driver.apply(document, timeout=timedelta(minutes=10)).result()
    assert bed.clock.now() - began >= timedelta(minutes=10)
    assert document.name in [created["name"] for created in late.value.details["created"]]
    # What was begun has gone on, and the same call takes it up again.
    assert driver.apply(document).result().look.state == "Running"
    with pytest.raises(TimeoutError):
        driver.delete(document, timeout=1).result()
    with pytest.raises(palette_maas.InvalidInputError, match="`timeout`: expected a positive number of seconds"):
        driver.apply(document, timeout="1h")


def test_the_engine_answers_about_a_running_cluster(bed):
    driver = clients(bed, Driver, **RARE_POLLS)
    document = ClusterDocument.parse(TEXT)
    before = driver.observe(document)
    assert lifecycle.preview(before).min_etcd_tolerance == {} and len(before["observed"]["machines"]) > 5
    driver.apply(document).result()
    world = driver.observe("edge-lab")
    names = {machine.hostname for machine in maas.Client(bed.maas_url, bed.maas_api_key).machines.list(status="Deployed")}
    assert {node["id"] for node in world["observed"]["nodes"]} <= names
    # Three members of etcd: one may fail.
    assert lifecycle.preview(world).min_etcd_tolerance == {"edge-lab": 1}
    with pytest.raises(palette_maas.Error, match="nowhere"):
        driver.observe("nowhere")
