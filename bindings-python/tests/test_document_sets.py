"""Sets of documents."""

import json
import subprocess
import sys
from pathlib import Path

import pytest
from polling import RARE_POLLS

from palette_maas import InvalidInputError, RefusedError, lifecycle, maas, palette
from palette_maas.driver import ClusterDocument, DocumentSet, Driver, ProfileDocument
from palette_maas.pools import AsyncPoolDriver, PoolDriver, PoolsDocument

SITE = Path(__file__).parents[2] / "examples" / "site"


def pools(name, size=1, **fields):
    return {"name": name, "pools": [{"name": "web", "size": size, "image": "ubuntu/jammy", **fields}]}


def members(client):
    return [it for it in client.machines.list() if "palette-maas.node" in it.workload_annotations]


def test_a_set_takes_paths_and_documents_and_orders_them():
    documents = DocumentSet.read(pools("extra"), [SITE])

    assert [type(it) for it in documents] == [ProfileDocument, ClusterDocument, PoolsDocument, PoolsDocument]
    assert [it.name for it in documents[1:]] == ["shop", "lab", "extra"]
    assert list(DocumentSet.read(documents)) == list(documents)


@pytest.mark.parametrize(
    ("make", "message"),
    [
        (lambda: DocumentSet.read(), "at least one"),
        (lambda: DocumentSet.read(None), "not NoneType"),
        (lambda: DocumentSet.read(SITE / "missing.yaml"), "cannot read"),
        (lambda: DocumentSet.read(SITE, pools("lab")), "duplicate document"),
        (lambda: DocumentSet.read(SITE, recursiv=True), "recursive"),
        (lambda: DocumentSet(str(SITE)), "DocumentSet.read"),
        (lambda: lifecycle.plan_change(DocumentSet(), pools("lab")), "two sets"),
    ],
)
def test_bad_input_is_explained(make, message):
    with pytest.raises(InvalidInputError, match=message):
        make()


def test_an_edited_document_is_planned_as_edited_with_the_lines_of_its_file(client, tmp_path):
    text = "name: {}\npools:\n  - name: web\n    image: ubuntu/jammy\n    size: 1\n"
    (tmp_path / "both.yaml").write_text(text.format("one") + "---\n" + text.format("two"))
    documents = DocumentSet.read(tmp_path)
    documents[1].pools[0].size = 500

    driver = PoolDriver(client, **RARE_POLLS)
    preview = driver.preview(documents)

    assert not preview.feasible and not driver.check(documents).ok
    assert [[it.code for it in document.blockers] for document in preview.documents] == [[], ["E_CAPACITY"]]
    assert "both.yaml:11" in str(preview)
    with pytest.raises(RefusedError, match="E_CAPACITY"):
        driver.apply(documents, plan=preview)


def test_a_directory_is_applied_and_deleted_under_its_saved_plans(bed, client):
    clusters = palette.Client(bed.palette_url, bed.palette_api_key, project="Default", clock=bed.clock)
    driver, documents = Driver(client, clusters, maas_api_key=bed.maas_api_key, **RARE_POLLS), DocumentSet.read(SITE)

    plan = json.loads(json.dumps(driver.preview(documents)))
    outcome = driver.apply(documents, plan=plan).result()
    assert outcome.documents[1].cluster.name == "shop"
    assert not driver.preview(documents).has_changes

    deleted = driver.delete(documents, plan=driver.preview_delete(documents)).result()
    assert [it.name for it in deleted.documents] == ["lab", "shop", "base"]
    assert members(client) == []


def test_max_lost_limits_the_whole_set_and_hooks_reach_every_document(client):
    released = []
    driver = PoolDriver(client, before_release=lambda machine: released.append(machine.name))
    driver.apply(DocumentSet([pools("one"), pools("two")])).result()
    empty = DocumentSet([pools("one", 0), pools("two", 0)])

    with pytest.raises(RefusedError) as refused:
        driver.apply(empty, max_lost=1).result()
    assert refused.value.code == "TOO_MANY_LOST"
    assert [it["name"] for it in refused.value.details["documents"]] == ["one", "two"]
    for unset in ({"plan": None}, {"max_lost": None}):
        with pytest.raises(InvalidInputError):
            driver.apply(empty, **unset)
    assert released == []

    driver.apply(empty, max_lost=2).result()
    assert len(set(released)) == 2


@pytest.mark.asyncio
async def test_the_async_driver_accepts_a_plan_that_the_cli_saved(bed, client, tmp_path):
    for name in ("one", "two"):
        (tmp_path / f"{name}.json").write_text(json.dumps(pools(name)))
    command = [sys.executable, "-m", "palette_maas", "plan", "-f", ".", "--out", "plan.json"]
    variables = {"MAAS_URL": bed.maas_url, "MAAS_API_KEY": bed.maas_api_key, "HOME": str(tmp_path)}
    subprocess.run(command, cwd=tmp_path, env=variables, check=True, capture_output=True)
    driver = AsyncPoolDriver(maas.AsyncClient(bed.maas_url, bed.maas_api_key, clock=bed.clock))
    documents = DocumentSet.read(tmp_path)

    await driver.apply(documents, plan=json.loads((tmp_path / "plan.json").read_text()))

    assert len(members(client)) == 2
    assert not (await driver.preview(documents)).has_changes


def test_an_offline_plan_shares_the_spare_machines():
    before, after = (DocumentSet([pools("one", size), pools("two", size)]) for size in (1, 2))

    assert lifecycle.plan_change(before, after, spare_machines=2).feasible
    scarce = lifecycle.plan_change(before, after, spare_machines=1)
    assert [it.offline.feasible for it in scarce.documents] == [True, False]


def test_a_saved_preview_is_applied_by_its_path(client, tmp_path):
    driver, file = PoolDriver(client, **RARE_POLLS), tmp_path / "plan.json"
    documents = DocumentSet([pools("one"), pools("two")])

    driver.preview(documents).save(file)
    with pytest.raises(InvalidInputError, match="for 2 documents"):
        driver.apply(pools("one"), plan=file)
    driver.apply(DocumentSet(reversed(documents)), plan=str(file), max_lost=0).result()
    assert len(members(client)) == 2

    driver.preview_delete("one").save(file)
    driver.delete("one", plan=file).result()
    assert len(members(client)) == 1

    with pytest.raises(InvalidInputError, match="blocked"):
        driver.preview(pools("two", size=500)).save(file)
    assert not file.exists()


def test_documents_run_concurrently_and_each_event_names_its_document(client):
    driver = PoolDriver(client, **RARE_POLLS)
    documents = DocumentSet([pools("one"), pools("two")])
    assert driver.preview(documents, concurrency=2).duration_p50_s < driver.preview(documents).duration_p50_s

    names = [event.document for event in driver.apply(documents, concurrency=2, fail_fast=True)]
    assert "one" in names[names.index("two") :]

    with pytest.raises(InvalidInputError, match="at least 1"):
        driver.delete(documents, concurrency=0).result()
    driver.delete(documents, concurrency=2).result()
    assert members(client) == []


def test_files_are_excluded_and_a_linked_directory_gives_a_warning(tmp_path):
    (tmp_path / "one.json").write_text(json.dumps(pools("one")))
    (tmp_path / "draft.json").write_text(json.dumps(pools("draft", size=-1)))
    (tmp_path / "linked").symlink_to(SITE)

    with pytest.warns(UserWarning, match="linked"):
        documents = DocumentSet.read(tmp_path, recursive=True, exclude="draft.*")
    assert [document.name for document in documents] == ["one"]


def test_set_with_a_mistyped_pattern_is_not_deleted(client, tmp_path):
    (tmp_path / "keep.json").write_text(json.dumps(pools("keep")))
    driver = PoolDriver(client, **RARE_POLLS)
    with pytest.warns(UserWarning, match="matches no file"):
        documents = DocumentSet.read(tmp_path, exclude="keep.yaml")
    driver.apply(documents).result()

    with pytest.raises(InvalidInputError, match="matches no file"):
        driver.delete(documents).result()
    assert len(members(client)) == 1


def test_offline_check_reads_named_files_but_no_secret(tmp_path):
    pool = "{name: web, size: 1, image: ubuntu/jammy, user_data: join.sh, user_data_secrets: {TOKEN: {env: UNSET}}}"
    (tmp_path / "pools.yaml").write_text(f"{{name: lab, pools: [{pool}]}}")
    documents = DocumentSet.read(tmp_path)
    failed = documents.check_offline()
    assert not failed.ok
    assert "join.sh" in str(failed)

    (tmp_path / "join.sh").write_text("#!/bin/sh\njoin ${TOKEN}\n")
    assert documents.check_offline().ok
