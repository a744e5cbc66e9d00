"""The CLI conventions hold for the command of every API call."""

import json
import os
import re
import subprocess
import sys
from collections.abc import Mapping
from datetime import timedelta
from pathlib import Path

import pytest
from test_claims_calls import find_models, hints, list_calls, parameters, parts, sample, serve

from palette_maas import Secret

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
        # `software_bill` is a former name, which the help omits.
        if call.resource and call.function.__name__ not in ("call", "software_bill"):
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
