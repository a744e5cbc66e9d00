"""The Palette client accepts what users hold, prints what they ask for, and its hints lead to the job."""

import asyncio
import inspect
import logging
import re
import warnings

import pytest

import palette_maas
from palette_maas import _native, driver, maas, palette, pools, testbed
from palette_maas._model import Model

MACHINES = {"resource_pool": "default", "min_cpu": 4, "min_memory_mib": 8192}
POOLS = [{"name": "cp", "size": 1, "control_plane": True, **MACHINES}, {"name": "workers", "size": 1, **MACHINES}]


@pytest.fixture
def client(bed):
    with testbed.environment(bed):
        yield palette.Client.from_env()


def create_cluster(client, bed, profile="maas-infra@1.0.0"):
    account = client.cloud_accounts.create(
        name="a", gateway_uid="maas-gateway", endpoint=bed.maas_url, api_key=bed.maas_api_key
    )
    cluster = client.cluster(
        client.clusters.create(
            name="lab", cloud_account_uid=account, domain="lab.test", profiles=[profile], node_pools=POOLS
        )
    )
    cluster.wait_running_and_healthy()
    return cluster


def message_of(call):
    with pytest.raises((AttributeError, TypeError, palette_maas.Error)) as caught:
        call()
    return str(caught.value)


def test_objects_stand_for_a_profile_a_project_and_a_cloud_configuration(client, bed):
    project = client.projects.list()[0]
    cluster = create_cluster(client.project(project), bed, client.cluster_profile("maas-infra@1.0.0").get())
    assert palette.Client.from_env(project=project).node_pool(cluster.get(), "workers").get().size == 1
    assert "expected" in message_of(lambda: client.project(cluster.get()))
    assert '{"uid": …}' in message_of(lambda: cluster.update_profiles(profiles=cluster.profiles()))


def test_guesses_lead_to_the_job(client):
    cluster = client.cluster("lab")
    for call, advice in [
        (lambda: cluster.upgrade, "update_profiles"),
        (lambda: client.profiles, "cluster_profiles.list"),
        (lambda: cluster.delete(force=True), "force_delete"),
        (lambda: client.cloud_accounts.validate(gateway="g"), "validate_account"),
        (lambda: client.cluster_profile("p").clone, "the same `name`"),
        (lambda: cluster.scan("kube-bench"), "`kube_bench=`"),
        (lambda: cluster.wait_ready, "wait_running_and_healthy"),
        (lambda: driver.Driver.from_env().plan, "driver.preview"),
        (lambda: driver.Driver.from_env().preflight, "driver.check"),
        (lambda: driver.Driver.from_env().create, "driver.apply"),
        (lambda: pools.PoolDriver.from_env().watch, "driver.reconcile"),
        (lambda: driver.Driver.from_env().delete("lab", agreed={}), "`plan`"),
        (lambda: driver.Driver.from_env().apply({}, on_progress=print), "show_progress"),
        (lambda: asyncio.run(palette.AsyncClient.from_env().cluster("lab").abort()), "driver.abort"),
    ]:
        assert advice in message_of(call)


def test_spelling_gives_one_harmless_suggestion(client):
    for thing in (
        client,
        client.cluster("lab"),
        client.gateway("g"),
        maas.Client.from_env().machine("m"),
        driver.Driver.from_env(),
    ):
        for name in [name for name in dir(type(thing)) if not name.startswith("_")]:
            with pytest.raises(AttributeError) as caught:
                getattr(thing, f"{name}x")
            assert caught.value.obj is None, "Python would add its own suggestion"
            for suggested in re.findall(r"did you mean '(\w+)'", str(caught.value)):
                assert not re.match("delete|remove|force|release|power_off|apply|update$", suggested)


def test_every_replacing_method_says_so_when_an_argument_is_missing(client):
    count = 0
    for cls in (getattr(palette, name) for name in palette.__all__):
        for name, method in vars(cls).items() if inspect.isclass(cls) and not cls.__name__.startswith("Async") else ():
            hint = _native.replacement_hint(f"{cls.__name__}.{name}")
            if hint and any(it.default is it.empty for it in list(inspect.signature(method).parameters.values())[1:]):
                assert hint in message_of(lambda method=method: method(None))
                count += 1
    assert count > 10


def test_update_keeps_what_it_omits(client, bed):
    cluster = create_cluster(client, bed)
    cluster.set_scan_policy(kube_bench="0 1 * * 0")
    log = palette_maas.ResponseLog()
    client.with_response_log(log).cluster(cluster.uid).set_scan_policy(kube_hunter="0 2 * * 0")
    assert "scan" in log.last.operation and log.last.status == 204

    assert sorted(cluster.scan_schedule().spec.scans) == ["kube-bench", "kube-hunter"]


def test_attaching_an_unpublished_profile_warns(client, bed):
    cluster = create_cluster(client, bed)
    tag = next(pack.version for pack in client.packs.list() if pack.name == "nginx")
    packs = [{"name": "nginx", "tag": tag}]
    client.cluster_profiles.create(name="web", version="1.0.0", kind="add-on", cloud_type="maas", packs=packs)
    with pytest.warns(UserWarning, match="web@1.0.0 has unpublished changes"):
        cluster.update_profiles(profiles=["web@1.0.0"])

    client.cluster_profile("web@1.0.0").publish()
    with warnings.catch_warnings():
        warnings.simplefilter("error")
        cluster.update_profiles(profiles=["web@1.0.0"])


def test_pool_update_without_a_setting_says_how_to_end_autoscaling(client, bed):
    cluster = create_cluster(client, bed)
    assert "`max_size` to 0" in message_of(lambda: cluster.update_node_pool("workers", min_size=None, max_size=None))


def test_errors_about_a_pool_name_the_right_option(client, bed):
    cluster = create_cluster(client, bed)
    assert "`node_labels`" in message_of(lambda: cluster.add_node_pool(name="gpu", labels={"a": "1"}, **MACHINES))
    assert "key, value, effect" in message_of(lambda: cluster.update_node_pool("workers", taints=["a=b:NoExecute"]))
    assert "node_pools" in message_of(lambda: cluster.delete_node_pool("gpu"))


def test_results_print_what_was_asked_for_without_a_request(client, bed):
    cluster = create_cluster(client, bed)
    profile = client.tenant().cluster_profile("maas-infra@1.1.0")
    profile.update_pack("kubernetes", tag="1.32.8")
    event = cluster.events()[0]
    results = [
        (cluster.node_pools()[1], "NodePool('workers', size=1)"),
        (cluster.profiles()[0], "profile_version='1.0.0'"),
        (event, event.message),
        (cluster.certificates()[0], "Certificate('apiserver', expiry="),
        (profile.get(), "has unpublished changes"),
        (cluster.events(), "read them with `for`"),
        (cluster.admin_kubeconfig(), "expose()"),
    ]
    requests = len(bed.history())
    for result, text in results:
        assert text in repr(result)
    assert len(bed.history()) == requests


def test_every_model_shows_its_message_and_no_sensitive_field():
    models = [
        it for module in (maas, palette) for it in map(module.__getattr__, module.__dir__()) if inspect.isclass(it)
    ]
    models = [it for it in models if issubclass(it, Model)]
    assert len(models) > 400
    for model in models:
        blank = model.from_dict({})
        texts = [name for name in blank._names() if getattr(blank, name) == ""]
        printed = repr(model.from_dict({name: f"<{name}>" for name in texts}))
        assert not any(f"<{name}>" in printed for name in blank._sensitive_names()), printed
        assert "message" not in texts or "<message>" in printed, printed


def test_each_log_record_names_its_document_and_the_operation_ends_once(bed, caplog):
    document = pools.PoolsDocument.from_dict(
        {"name": "lab", "pools": [{"name": "web", "size": 1, "image": "ubuntu/jammy"}]}
    )
    with testbed.environment(bed), caplog.at_level(logging.INFO, "palette_maas"):
        pools.PoolDriver.from_env().apply(document).result()
    assert {(record.document, record.action) for record in caplog.records} == {("lab", "apply")}
    assert sum("operation ended" in record.getMessage() for record in caplog.records) == 1


def test_timeout_is_exact_in_virtual_time(client, bed):
    cluster = create_cluster(client, bed)
    cluster.scale_node_pool("workers", 2)
    slow = {"interval": 300}
    document = pools.PoolsDocument.from_dict(
        {"name": "lab", "pools": [{"name": "web", "size": 1, "image": "ubuntu/jammy"}]}
    )
    for call in (
        lambda: cluster.wait_nodes(timeout=70),
        lambda: pools.PoolDriver.from_env(**slow).apply(document, timeout=70).result(),
        lambda: driver.Driver.from_env(**slow).delete("lab", timeout=70).result(),
    ):
        start = bed.clock.now()
        with pytest.raises(palette_maas.TimeoutError):
            call()
        assert round((bed.clock.now() - start).total_seconds()) == 70
