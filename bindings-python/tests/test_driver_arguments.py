"""Each driver method acts on what its argument describes, or refuses the argument before any request."""

import json
from pathlib import Path
from urllib.request import ProxyHandler, Request, build_opener

import pytest

from palette_maas import Error, errors, maas, palette, testbed
from palette_maas.driver import ClusterDocument, DocumentSet, Driver, GatewayDocument, Operation, ProfileDocument
from palette_maas.pools import PoolDriver, PoolsDocument

TABLE = json.loads((Path(__file__).parents[2] / "tests/fixtures/driver-arguments.json").read_text())
DOCUMENTS = TABLE["documents"]
CLASSES = {"gateway": GatewayDocument, "pools": PoolsDocument, "profile": ProfileDocument}
FURTHER_ARGUMENTS = {
    "force_delete": {"reason": "a test"},
    "install_gateway": {"manifest": "manifest.yaml"},
    "scale": {"size": 1},
    **{method: {"machine": "node01"} for method in ("remove", "readmit")},
    **{method: {"machines": "node01"} for method in ("adopt", "preview_adopt", "disown", "preview_disown")},
}


@pytest.fixture
def driver(bed, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with testbed.environment(bed):
        driver = Driver.from_env(maas_api_key=bed.maas_api_key, interval=600)
        driver.apply(DOCUMENTS["cluster"]).result()
        yield driver


def list_arguments():
    client = palette.Client.from_env()
    return [
        ("name", "lab"),
        *DOCUMENTS.items(),
        *((kind, CLASSES.get(kind, ClusterDocument).from_dict(fields)) for kind, fields in DOCUMENTS.items()),
        ("listed_cluster", client.clusters.find("lab")),
        ("listed_cluster", client.cluster("lab").get()),
        ("listed_gateway", client.gateways.find("maas-gateway")),
        ("listed_account", client.cloud_accounts.find("lab")),
        ("listed_profile", next(iter(client.cluster_profiles.list()))),
    ]


def create_driver(back_end, bed):
    if back_end != "cluster_api":
        return (Driver if back_end == "palette" else PoolDriver).from_env(timeout=60)
    kubeconfig = {
        "current-context": "lab",
        "contexts": [{"name": "lab", "context": {"cluster": "lab", "user": "lab"}}],
        "clusters": [{"name": "lab", "cluster": {"server": bed.palette_url}}],
        "users": [{"name": "lab", "user": {"token": "made-up"}}],
    }
    Path("kubeconfig").write_text(json.dumps(kubeconfig))
    return Driver.cluster_api(maas=maas.Client.from_env(), kubeconfig="kubeconfig", timeout=60)


def clear_history(bed):
    build_opener(ProxyHandler({})).open(Request(f"{bed.palette_url.rstrip('/')}/_testbed/history", method="DELETE")).close()


def is_accepted(bed, call, argument, **options):
    """Returns whether the call sends a request, or succeeds without one."""
    clear_history(bed)
    try:
        result = call(argument, **options)
        if isinstance(result, Operation):
            with result:  # `reconcile` never ends.
                result = any(bed.history() for _ in result) or result.result()
    except Error:
        return bool(bed.history())
    return bool(bed.history()) or getattr(result, "feasible", True)


@pytest.mark.parametrize("back_end", ["palette", "cluster_api", "pools"])
def test_every_method_accepts_only_the_listed_arguments(back_end, bed, driver):
    arguments = list_arguments()
    tested = create_driver(back_end, bed)
    expected = {method: kinds.split() for methods, kinds in TABLE[back_end].items() for method in methods.split()}
    for verb in ("GET", "POST"):
        bed.inject_fault(method=verb, path="*", kind="status", status=401)

    methods = {name for name in dir(type(tested)) if not name.startswith("_")} - set(TABLE["other_arguments"].split())
    wrong = [
        f"{method}({kind}: {type(argument).__name__})"
        for method in sorted(methods)
        for kind, argument in arguments
        if is_accepted(bed, getattr(tested, method), argument, **FURTHER_ARGUMENTS.get(method, {})) != (kind in expected[method])
    ]
    assert wrong == []


def test_deleting_another_kind_of_document_keeps_the_cluster(driver):
    for kind in ("cluster_api", "gateway", "pools", "profile"):
        for argument in (DOCUMENTS[kind], DocumentSet([DOCUMENTS[kind]])):
            with pytest.raises((errors.InvalidInputError, errors.NotFoundError)):
                driver.delete(argument).result()
    assert driver.status({"name": "lab"}).state == "Running"


def test_listed_cluster_does_not_stand_for_a_new_cluster_of_its_name(driver):
    listed = palette.Client.from_env().clusters.find("lab")
    driver.delete(listed).result()
    applied = driver.apply(DOCUMENTS["cluster"]).result()

    with pytest.raises(errors.StateConflictError, match=listed.uid):
        driver.delete(listed).result()
    assert driver.status(applied).state == "Running"
