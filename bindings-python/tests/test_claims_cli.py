"""The CLI conventions hold for the command of every API call."""

import json
import os
import re
import select
import signal
import subprocess
import sys
from collections.abc import Mapping
from datetime import timedelta
from pathlib import Path

import pytest
from driver_methods import DOCUMENTS
from polling import RARE_POLLS
from test_claims_calls import ROOT, find_models, hints, list_calls, parameters, parts, sample, serve

from palette_maas import ANY, Secret, maas, testbed
from palette_maas.driver import Driver
from palette_maas.pools import PoolDriver

# Starting Python takes several times as long as a command, so one process forks for each command.
RUNNER = """
import json, os, sys
from palette_maas import _native

for line in sys.stdin:
    if os.fork() == 0:
        for number, stream in enumerate([open(os.devnull), open("stdout", "w"), open("stderr", "w")]):
            os.dup2(stream.fileno(), number)
        words, environment = json.loads(line)
        os.environ.update(environment)
        os._exit(_native.run_command(["palette-maas"], words))
    print(os.waitstatus_to_exitcode(os.wait()[1]), flush=True)
"""

# The arguments that have no option of their own.
SDK_ONLY = {"extra", "timeout", "min_delay", "max_delay"}
# The objects that need a field which is optional in their type.
OBJECTS = {
    "interface_constraints": {"label": "boot", "name": "eth0"},
    "node_pools": {"name": "workers", "resource_pool": "default", "size": 1},
}

pytestmark = pytest.mark.skipif(sys.platform == "win32", reason="needs fork")


@pytest.fixture
def server():
    with serve() as server:
        yield server


@pytest.fixture
def run(server, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("LAB_SECRET", "lab-value")
    with subprocess.Popen(
        [sys.executable, "-c", RUNNER], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True
    ) as runner:

        def run(*words):
            print(json.dumps([words, dict(os.environ)]), file=runner.stdin, flush=True)
            status = int(runner.stdout.readline())
            return subprocess.CompletedProcess(words, status, Path("stdout").read_text(), Path("stderr").read_text())

        yield run


def command(call):
    return call.name.replace("_", "-").split(".")


def write(name, text):
    Path(name).write_text(text)
    return f"@{name}"


def spell(call, name, value):
    if Secret in parts(hints(call.function)[name])[:4]:
        return write(f"{name}.secret", value)
    return value if isinstance(value, str) else json.dumps(value)


def command_line(call, **texts):
    """Returns a valid command. Each of `texts` is the list of values of one argument."""
    words = [*command(call), *map(str, call.keys.values())]
    for name, values in ({name: [spell(call, name, value)] for name, value in call.arguments.items()} | texts).items():
        parameter = parameters(call.function)[name]
        is_positional = parameter.default is parameter.empty and parameter.kind is not parameter.KEYWORD_ONLY
        words += values if is_positional else [f"--{name.replace('_', '-')}={value}" for value in values]
    return words


def list_arguments(is_wanted):
    """Returns one call for each name and type of argument, because the CLI parses a value by those two."""
    found = {}
    for call in list_calls():
        for name in sorted(parameters(call.function).keys() - SDK_ONLY):
            hint = hints(call.function)[name]
            if call.function.__name__ != "call" and is_wanted(name, hint):
                found.setdefault((call.api, name, str(hint)), (call, name, hint))
    return list(found.values())


def find_differences(run, server, cases):
    """Returns the arguments whose spellings send different requests, or none."""
    wrong = []
    for call, name, *spellings in cases:
        outcomes = [(run(*command_line(call, **{name: values})).stderr, server.take_requests()) for values in spellings]
        if not all(requests and requests == outcomes[0][1] for _, requests in outcomes):
            wrong.append((call.name, name, outcomes))
    return wrong


def test_every_call_has_a_command_with_and_without_the_name_of_its_api(run):
    resources = {}
    for call in list_calls():
        if call.resource and call.function.__name__ != "call":
            api, resource, name = command(call)
            resources.setdefault((api, resource), set()).add(name)
    assert len(resources) > 80

    top_level = set(re.findall(r"(?m)^  ([a-z-]+)  ", run("--help").stdout))
    wrong = []
    for (api, resource), names in resources.items():
        needs_api = resource in top_level or (api == "palette" and ("maas", resource) in resources)
        page = run(*[api] * needs_api, resource, "--help").stdout
        if f"palette-maas {api} {resource} " not in page or names - set(re.findall(r"(?m)^  ([\w-]+)", page)):
            wrong.append((api, resource))
    assert wrong == []


def test_every_secret_is_read_from_a_variable_or_a_file(run, server):
    secrets = list_arguments(lambda name, hint: Secret in parts(hint) and not {Mapping, bytes} & set(parts(hint)))
    assert len(secrets) > 8
    cases = [(call, name, ["env:LAB_SECRET"], [write("secret", "lab-value")]) for call, name, _ in secrets]
    assert find_differences(run, server, cases) == []


def test_key_value_pairs_are_read_from_arguments_or_a_file(run, server):
    mappings = list_arguments(lambda name, hint: "Mapping[str, str" in str(hint) or name == "power_parameters")
    assert len(mappings) > 4
    cases = [(call, name, ["site=lab"], [write("pairs", "site: lab")]) for call, name, _ in mappings]
    assert find_differences(run, server, cases) == []


@pytest.mark.long
def test_every_object_is_read_inline_or_from_a_file(run, server):
    cases = []
    for call, name, hint in list_arguments(lambda name, hint: any(hasattr(it, "__total__") for it in parts(hint))):
        text = json.dumps(OBJECTS.get(name) or call.arguments.get(name) or sample(name, hint))
        cases.append((call, name, [text], [write(f"{len(cases)}.json", text)]))
    assert len(cases) > 40
    assert find_differences(run, server, cases) == []


def test_every_duration_takes_seconds_or_units(run, server):
    durations = list_arguments(lambda name, hint: timedelta in parts(hint))
    durations += [(call, "timeout", None) for call in list_calls() if call.function.__name__.startswith("wait")]
    assert len(durations) > 15
    assert find_differences(run, server, [(call, name, ["90"], ["1m 30s"]) for call, name, _ in durations]) == []


def test_every_script_key_and_certificate_rejects_a_bare_file_name(run, server):
    pattern = r"(^|_)(script|key|ssh_keys|ca|cert|certificate|user_data|content)$"
    contents = list_arguments(
        lambda name, hint: re.search(pattern, name) and str in parts(hint) and not find_models(hint)
    )
    assert len(contents) > 10
    wrong = []
    for call, name, _ in contents:
        result = run(*command_line(call, **{name: ["lab.pem"]}))
        if server.take_requests() or "`@" not in result.stderr:
            wrong.append((call.name, name, result.stderr))
    assert wrong == []


def test_every_each_command_continues_after_a_failure_and_exits_with_status_1(run, server):
    calls = [call for call in list_calls() if call.name.endswith("_each") and "system_ids" in call.arguments]
    assert len(calls) >= 5
    machines = ["p77gwg", "p88gwg"]
    server.respond = lambda method, path: (200, []) if method == "GET" else (403, "denied")
    for call in calls:
        result = run(*command_line(call, system_ids=machines), "-o", "json")
        writes = [path for method, path, _ in server.take_requests() if method != "GET"]
        assert (result.returncode, len(writes), len(json.loads(result.stdout))) == (1, 2, 2), result
        assert all(machine in result.stderr for machine in machines), result


@pytest.mark.long
def test_every_resource_reads_options_from_a_file(run, server):
    cases = {}
    for call in list_calls():
        has_filters = any(it.default is ANY for it in parameters(call.function).values())
        if has_filters or call.polls or call.function.__name__ == "call":
            continue
        for name, it in parameters(call.function).items():
            hint = hints(call.function)[name]
            is_option = it.kind is it.KEYWORD_ONLY and name not in {*SDK_ONLY, *call.arguments}
            # One option for each resource keeps the test short. The sample is not a valid `stop_mode`.
            if is_option and name != "stop_mode" and parts(hint)[1:2] in ([str], [int]):
                cases.setdefault((call.api, call.resource), (call, name, sample(name, hint)))
    assert len(cases) > 50

    wrong = []
    for call, name, value in cases.values():
        run(*command_line(call, **{name: [spell(call, name, value)]}))
        expected = server.take_requests()
        write("options.yaml", f"{name}: {json.dumps(value)}")
        result = run(*command_line(call), "-f", "options.yaml")
        if server.take_requests() != expected or not expected:
            wrong.append((call.name, name, result.stderr))
    assert wrong == []


def test_every_vlan_argument_takes_a_name_a_tag_or_an_id(run, server):
    vlan = {"id": 5002, "vid": 10, "name": "storage", "fabric": "lab", "fabric_id": 3}
    lists = {"fabrics": [{"id": 3, "name": "lab", "vlans": [vlan]}], "vlans": [vlan]}

    def respond(method, path):
        if method == "GET":
            return 200, lists.get(
                path.split("/")[-2], {"id": 3, "system_id": "p77gwg", "name": "eth0", "type": "physical"}
            )
        # MAAS takes only an ID in a form.
        field = re.search(r"(\w*vlan)=10\b", server.requests[-1][2])
        return (
            (400, {field[1]: ["Select a valid choice. That choice is not one of the available choices."]})
            if field
            else (403, "denied")
        )

    server.respond = respond
    arguments = [
        (call, name)
        for call in list_calls()
        for name in parameters(call.function)
        if maas.Vlan in find_models(hints(call.function)[name])
    ]
    assert len(arguments) > 10
    wrong = []
    for call, name in arguments:
        # After a fabric, a number is always a VLAN tag.
        ids = [] if (call.resource, name) == ("vlans", "vlan") else ["5002"]
        for spelling in ["storage", "10", "lab/10", *ids]:
            run(*command_line(call, **{name: [spelling]}))
            _, path, body = server.take_requests()[-1]
            if not path.endswith("/fabrics/3/vlans/10/") and "5002" not in body:
                wrong.append((call.name, name, spelling, path, body))
    assert wrong == []


def natural_order(text):
    return re.sub(r"\d+", lambda number: number[0].zfill(20), text.lower())


@pytest.mark.long
def test_every_list_can_be_sorted_and_printed_as_yaml_or_selected_fields(run, bed):
    calls = [call for call in list_calls() if call.name.endswith(".list") and not call.keys and not call.arguments]
    count = 0
    with testbed.environment(bed):
        for call in calls:
            # The simulator lacks some lists, and others are empty.
            objects = json.loads(run(*command(call), "-o", "json").stdout or "[]")
            if not objects or not isinstance(objects[0], dict):
                continue
            prefix = ".metadata" if "metadata" in objects[0] else ""
            rows = [it.get("metadata", it) for it in objects]
            field = next(
                name
                for name in ["id", "name", "system_id", *rows[0]]
                if all(row.get(name) not in (None, "") for row in rows)
            )
            path, values = f"{prefix}.{field}", [str(row[field]) for row in rows]

            text = run(*command(call), "-o", "yaml").stdout
            assert re.findall(r"(?m)^[- ] (\w+):", text) == [name for it in objects for name in it], call.name
            assert run(*command(call), "-o", f"jsonpath={{{path}}}").stdout.splitlines() == values, call.name
            table = run(*command(call), "-o", f"custom-columns=VALUE:{path}", f"--sort-by=-{path[1:]}").stdout
            assert table.splitlines() == ["VALUE", *sorted(values, key=natural_order, reverse=True)], call.name
            count += 1
    assert count > 20


def list_watches():
    """Returns the watches that change nothing. `apply` and `repair` have no `-w`."""
    page = (ROOT / "docs/reference/cli.md").read_text(encoding="utf-8")
    sections = re.split(r"(?m)^#+ palette-maas ", page)
    watches = [[*text.splitlines()[0].split(), "--watch"] for text in sections if "`-w, --watch`" in text]
    for call in list_calls():
        if call.function.__name__.startswith(("watch", "follow")):
            watches.append([*command(call), *(DOCUMENTS["cluster"]["name"] for _ in call.keys)])
    assert len(watches) >= 5
    return watches


def test_every_watch_prints_json_lines_and_ends_on_ctrl_c_or_a_closed_pipe(bed):
    with testbed.environment(bed):
        Driver.from_env(maas_api_key=bed.maas_api_key, **RARE_POLLS).apply(DOCUMENTS["cluster"]).result()
        PoolDriver.from_env().apply(DOCUMENTS["pools"]).result()
        for words in list_watches():
            for is_interrupted in (True, False):
                with subprocess.Popen(
                    [sys.executable, "-m", "palette_maas", *words, "-o", "json"], stdout=subprocess.PIPE
                ) as watch:
                    try:
                        assert select.select([watch.stdout], [], [], 60)[0], words
                        assert isinstance(json.loads(watch.stdout.readline()), dict), words
                        if is_interrupted:
                            watch.send_signal(signal.SIGINT)
                            watch.communicate(timeout=60)
                        else:
                            watch.stdout.close()
                        assert watch.wait(60) in ((0, 130) if is_interrupted else (0,)), words
                    finally:
                        watch.kill()
