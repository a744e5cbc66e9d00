"""Each driver method acts on what its argument describes, or refuses the argument before any request."""

import pytest
from driver_methods import BACK_ENDS, DOCUMENTS, FURTHER_ARGUMENTS, clear_history, create_driver, list_methods

from palette_maas import Error, errors, palette, testbed
from palette_maas.driver import ClusterDocument, DocumentSet, Driver, GatewayDocument, Operation, ProfileDocument
from palette_maas.pools import PoolsDocument

CLASSES = {"gateway": GatewayDocument, "pools": PoolsDocument, "profile": ProfileDocument}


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


@pytest.mark.parametrize("back_end", BACK_ENDS)
def test_every_method_accepts_only_the_listed_arguments(back_end, bed, driver):
    arguments = list_arguments()
    tested = create_driver(back_end, bed)
    for verb in ("GET", "POST"):
        bed.inject_fault(method=verb, path="*", kind="status", status=401)

    # Refusals come first, because a request of an accepted call can arrive after the history has been cleared.
    wrong = [
        f"{method}({kind}: {type(argument).__name__})"
        for is_listed in (False, True)
        for method, kinds in list_methods(back_end, tested).items()
        for kind, argument in arguments
        if (kind in kinds) == is_listed
        and is_accepted(bed, getattr(tested, method), argument, **FURTHER_ARGUMENTS.get(method, {})) != is_listed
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
