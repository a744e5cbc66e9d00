"""A printed document hides user data, pack values and variables."""

import json
import pprint
from pathlib import Path

import pytest

from palette_maas.driver import ClusterDocument, GatewayDocument, ProfileDocument
from palette_maas.pools import PoolsDocument

DOCUMENTS = json.loads((Path(__file__).parents[2] / "tests/fixtures/sensitive-documents.json").read_text())["documents"]
CLASSES = {"cluster": ClusterDocument, "gateway": GatewayDocument, "pools": PoolsDocument, "profile": ProfileDocument}


@pytest.mark.parametrize("kind", DOCUMENTS)
def test_every_kind_hides_its_secrets(kind):
    for document in (CLASSES[kind].from_dict(DOCUMENTS[kind]), CLASSES[kind](DOCUMENTS[kind])):
        assert "hunter2" in json.dumps(document)
        assert "hunter2" not in f"{document} {document!r} {pprint.pformat(document)} {list(document.values())}"
