"""Neither the developer's environment nor a copy of a document leads to another target, and `repr` gives no access."""

import json
import os

import pytest
from polling import RARE_POLLS

from palette_maas import lifecycle, palette, testbed
from palette_maas.pools import PoolDriver, PoolsDocument


def test_simulated_environment_hides_the_login_profile(bed, monkeypatch):
    monkeypatch.setenv("PALETTE_MAAS_PROFILE", "prod")
    with testbed.environment(bed):
        assert "PALETTE_MAAS_PROFILE" not in os.environ
    assert os.environ["PALETTE_MAAS_PROFILE"] == "prod"


@pytest.mark.parametrize(
    "copy",
    [
        lambda it: json.loads(json.dumps(it)),
        lambda it: PoolsDocument(**it),
        lambda it: PoolsDocument.from_dict(it.to_dict()),
        lambda it: PoolsDocument.parse(json.dumps(it)),
    ],
)
def test_copy_of_a_document_reads_the_same_files(bed, tmp_path, monkeypatch, copy):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "site").mkdir()
    document = "name: lab\npools: [{name: web, size: 1, image: ubuntu/jammy, user_data: init.yaml}]\n"
    (tmp_path / "site/pools.yaml").write_text(document)
    (tmp_path / "site/init.yaml").write_text("#cloud-config\npackages: [nginx]\n")
    (tmp_path / "init.yaml").write_text("#cloud-config\npackages: [htop]\n")
    document = PoolsDocument.read("site/pools.yaml")

    assert lifecycle.plan_change(document, copy(document)).steps == []
    with testbed.environment(bed):
        driver = PoolDriver.from_env(**RARE_POLLS)
        driver.apply(document).result()
        assert driver.preview(copy(document)).releases == []


def test_repr_omits_an_activation_link():
    status = palette.UserAccountStatus.from_dict({"activation_link": "https://palette.example/activate/tulip"})
    assert "tulip" not in repr(status)
    assert status.activation_link.endswith("tulip")
