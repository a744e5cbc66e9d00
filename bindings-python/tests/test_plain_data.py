"""`to_dict()` of response objects, which caches the keys and short values that it has seen."""

import json
from concurrent.futures import ThreadPoolExecutor

from palette_maas import maas


def with_annotations(machine, annotations):
    return maas.Machine.from_dict({**machine.to_dict(), "workload_annotations": annotations})


def test_dicts_equal_the_json_have_sorted_keys_and_share_no_container(bed):
    machine = maas.Client(bed.maas_url, bed.maas_api_key).machines.list()[0]
    first = machine.to_dict()
    first["zone"].clear()
    first["tag_names"].append("edited")

    assert json.dumps(machine.to_dict()) == json.dumps(json.loads(machine.to_json()), sort_keys=True)


def test_more_shapes_than_the_cache_holds_are_converted_in_several_threads(bed):
    machine = maas.Client(bed.maas_url, bed.maas_api_key).machines.list()[0]
    maps = [{f"key{n}": f'välue "{n}"', "long": "x" * n} for n in range(300)]
    maps.append({f"key{n}": "" for n in range(300)})

    with ThreadPoolExecutor(4) as threads:
        converted = threads.map(lambda it: with_annotations(machine, it).to_dict()["workload_annotations"], maps)
        assert list(converted) == maps
