"""Arguments, lists and updates behave alike in every call."""

import csv
import io
import json
import re
from collections.abc import Mapping, Sequence

import pytest
import test_claims_cli as cli
from test_claims_calls import list_calls, parameters, parts, sample
from test_claims_cli import command, find_differences, list_arguments, write

from palette_maas import testbed

pytestmark = cli.pytestmark
run = cli.run
server = cli.server


@pytest.mark.long
def test_every_list_is_read_from_a_file(run, server):
    cases = []
    for call, name, hint in list_arguments(lambda name, hint: Sequence in parts(hint) and Mapping not in parts(hint)):
        item = str(sample(name, hint))
        cases.append((call, name, [item, item], [write(f"{len(cases)}.list", f"{item}\n{item}\n")]))
    assert len(cases) > 60
    assert find_differences(run, server, cases) == []


@pytest.mark.long
def test_every_list_prints_one_name_and_one_csv_row_for_each_object(run, bed):
    calls = [call for call in list_calls() if call.name.endswith(".list") and not call.keys]
    count = 0
    wrong = []
    with testbed.environment(bed):
        for call in calls:
            # The simulator lacks some lists, and others are empty.
            if objects := json.loads(run(*command(call), "-o", "json").stdout or "[]"):
                names = run(*command(call), "-o", "name").stdout.splitlines()
                rows = list(csv.reader(io.StringIO(run(*command(call), "-o", "csv", "--no-headers").stdout)))
                if not len(objects) == len(rows) == len(names) == len(set(names) - {""}):
                    wrong.append((call.name, len(objects), len(rows), names[:5]))
                count += 1
    assert count > 20
    assert not wrong, str(wrong)


def test_every_option_is_described():
    options = [
        (call, name)
        for call in list_calls() for name, it in parameters(call.function).items()
        if it.default is not it.empty
    ]
    assert len(options) > 2000
    missing = [
        f"{call.name}({name})"
        for call, name in options
        if not re.search(rf"\b{name}[:`]", call.function.__doc__)
    ]
    assert not missing, " ".join(missing)
