"""Every field of every recorded MAAS object can be read, and has the value that Rust decodes."""

import json
import re
from datetime import datetime
from pathlib import Path

import pytest

from palette_maas import _native, maas

RECORDINGS = Path(__file__).parents[2] / "tests/recordings"
EXPORTS = {name.lower(): getattr(maas, name) for name in maas.__all__}
MODELS = {name: cls for name, cls in EXPORTS.items() if isinstance(cls, type) and issubclass(cls, _native.Model)}
# The last word of a `resource_uri`, where it is not the name of the model.
WORDS = {
    "bcache-cache-set": "CacheSet",
    "devices": "Device",
    "discovery": "Discovery",
    "dnsresourcerecords": "DnsRecord",
    "ipaddresses": "IpAddress",
    "package-repositories": "PackageRepository",
    "pods": "VmHost",
    "rackcontrollers": "Controller",
    "regioncontrollers": "Controller",
    "results": "ScriptSet",
    "selections": "BootSourceSelection",
}


def model_of(uri):
    if re.search(r"/nodes/\w+/devices/", uri):
        return maas.NodeDevice
    for word in reversed(uri.split("/")):
        name = WORDS.get(word, word).lower().replace("-", "")
        if model := MODELS.get(name) or MODELS.get(name.removesuffix("s")):
            return model
    return None


def recorded_objects():
    for file in sorted(RECORDINGS.glob("maas-*/*.json")):
        response = json.loads(file.read_text())["response"] or {}
        body = response.get("json") if response.get("status") in (200, 201) else None
        for item in body if isinstance(body, list) else [body]:
            if isinstance(item, dict) and (model := model_of(item.get("resource_uri") or "")):
                yield model, item


def assert_same(value, decoded, seen):
    if isinstance(value, _native.Model):
        assert repr(value).startswith(type(value).__name__)
        for name in value._names():
            assert_same(getattr(value, name), decoded[name], seen)
            if name in ("devices", "spare_devices"):
                seen.update((type(member), member.kind) for member in getattr(value, name))
    elif isinstance(value, list):
        for element, expected in zip(value, decoded, strict=True):
            assert_same(element, expected, seen)
    elif isinstance(value, dict):
        assert value.keys() == decoded.keys()
        for key, element in value.items():
            assert_same(element, decoded[key], seen)
    elif isinstance(value, datetime):
        assert decoded.startswith(value.strftime("%Y-%m-%dT%H:%M:%S"))
    elif not isinstance(value, _native.Secret):
        assert value == decoded


def test_every_recorded_object_is_readable():
    members, models = set(), set()
    for model, recorded in recorded_objects():
        value = model.from_dict(recorded)
        assert_same(value, json.loads(value.to_json()), members)
        models.add(model)

    assert len(models) > 30
    assert {(maas.Partition, "partition"), (maas.BlockDevice, "physical")} <= members
    assert (maas.BlockDevice, "partition") not in members


def test_computed_properties_of_maas_objects(client):
    client.machine("node05").set_storage_layout("lvm")
    (member,) = client.volume_groups("node05").list()[0].devices
    assert member.number == int(member.path[-1])
    assert "s3z9nb0k" in client.block_devices("node05").update("sda", model="860 EVO", serial="S3Z9NB0K").identity
    assert "ubuntu/jammy" in [image.deployed_as for image in client.boot_resources.list()]
    with pytest.raises(AttributeError):
        _ = member.identity
