"""A password in any input stays out of the CLI's output, plans, logs and errors, and out of MAAS's event log."""

import json
import re
import sys
from contextlib import suppress
from dataclasses import replace
from pathlib import Path

import pytest
import test_claims_cli
from test_claims_calls import READ_BY_POST, connect, hints, list_calls, parts, serve
from test_claims_cli import command_line, write

from palette_maas import Error, Secret, maas, palette, testbed

MASK = "MASKED-BY-PALETTE-MAAS"
# A table can truncate a password, so its prefix is enough.
PLANTED = re.compile(r"zq7-([a-z0-9-]*)")
# These calls exist to export a value, as do the calls that return one text or secret.
EXPORTS = re.compile(r"describe|export|kubeconfig|download|curtin_config")
# A call with one of these verbs can read first, and then write or wait.
WRITES = re.compile(
    r"(abort|add|apply(?!_status)|approve|commission|copy|create|delete|deploy|ensure|force|log_in|power_(cycle|off|on)"
    r"|release|remove|rename|replace|reset|resize|scale|set|test|update|upload)(_|$)"
)
FORMATS = ["table", "wide", "yaml", "name", "csv"]
PLAN_FORMATS = ["table", "wide", "json", "yaml", "name", "markdown"]

pytestmark = pytest.mark.skipif(sys.platform == "win32", reason="needs fork")
run = test_claims_cli.run


@pytest.fixture
def server(bed):
    """Points `run` at the simulator."""
    with testbed.environment(bed):
        yield bed


@pytest.fixture(scope="module")
def reads():
    """The calls that change nothing and export nothing."""
    found = []
    with serve() as recorder, testbed.start(virtual_time=True) as bed:
        clients = connect(bed)
        for call in list_calls():
            name = call.function.__name__
            is_one_value = set(parts(hints(call.function)["return"])) <= {
                str,
                bytes,
                Secret,
            }
            if call.polls or WRITES.match(name) or EXPORTS.search(name) or is_one_value:
                continue
            call.run(clients)
            requests = recorder.take_requests()
            if requests and all(
                method == "GET" or re.search(READ_BY_POST, path)
                for method, path, _ in requests
            ):
                found.append(call)
    return found


def plant(source):
    return f"zq7-{source}"


def url(source):
    return f"http://lab:{plant(source)}@lab.example:3128/"


def values(source):
    """Returns YAML with a password in each form that Helm values commonly use."""
    return f"""\
app:
  db_pwd: {plant(source)}
  ldap: {{bindpw: "{plant(source)}-flow"}}
  apiToken: |
    {plant(source)}-block
  proxy: {url(f"{source}-url")}
  args:
    - --password={plant(source)}-flag
  env:
    - name: DB_PASSWORD
      value: {plant(source)}-env
"""


def manifest(source):
    header = (
        "apiVersion: v1\nkind: Secret\nmetadata:\n  name: shop\n  namespace: default\n"
    )
    return f"{header}stringData:\n  password: {plant(source)}\n  login: {plant(source)}-data\n"


def user_data(source):
    return f"#cloud-config\npassword: {plant(source)}\n"


def find_planted(value, path=""):
    """Yields the JSON path and the input of each planted password."""
    if isinstance(value, dict):
        for key, item in value.items():
            yield from find_planted(key, path)
            yield from find_planted(item, f"{path}.{key}")
    elif isinstance(value, list):
        for item in value:
            yield from find_planted(item, f"{path}[]")
    elif isinstance(value, str):
        yield from ((path, source) for source in PLANTED.findall(value))


class Search:
    """Runs commands, and collects the planted passwords that they print."""

    def __init__(self, run, bed):
        self.run = run
        # A cloud account needs a valid MAAS API key, so the simulator's keys count as planted.
        self.keys = {
            "maas-key": bed.maas_api_key.split(":")[2],
            "palette-key": bed.palette_api_key,
        }
        self.leaks = {}

    def parse(self, text):
        for source, key in self.keys.items():
            text = text.replace(key, plant(source))
        with suppress(ValueError):
            return json.loads(text)
        return text

    def scan(self, origin, text, stream="text"):
        for path, source in find_planted(self.parse(text)):
            paths, sources = self.leaks.setdefault(origin, (set(), set()))
            paths.add(path or stream)
            sources.add(source)

    def check(self, *words, output="table", status=0):
        result = self.run(*words, "-o", output)
        assert status in (None, result.returncode), (
            words,
            output,
            result.stdout[-600:],
            result.stderr[-600:],
        )
        self.scan(" ".join(words), result.stdout, f"-o {output.split('=')[0]}")
        self.scan(" ".join(words), result.stderr, "stderr")

    def report(self):
        return "\n".join(
            f"{origin} | {', '.join(sorted(paths))} | {' '.join(sorted(sources))}"
            for origin, (paths, sources) in self.leaks.items()
        )


def write_documents(revision):
    """Writes one document of each kind. Two revisions differ in every password."""
    packs = [
        {"name": "ubuntu-maas", "version": "22.04"},
        {"name": "kubernetes", "version": "1.32.8"},
        {
            "name": "cni-cilium-oss",
            "version": "1.17.6",
            "patch": {"bindpw": plant(f"{revision}-profile-patch")},
        },
        {
            "name": "csi-rook-ceph-helm",
            "version": "1.17.5",
            "values": values(f"{revision}-profile-values"),
        },
        {
            "name": "shop",
            "manifests": [
                {"name": "shop", "content": manifest(f"{revision}-manifest")}
            ],
        },
    ]
    variables = [
        {"name": "db_pwd", "default_value": plant(f"{revision}-variable-default")},
        {
            "name": "login",
            "default_value": plant(f"{revision}-sensitive-default"),
            "sensitive": True,
        },
    ]
    profile = {
        "name": "base",
        "variables": {"db_pwd": plant(f"{revision}-variable")},
        "secret_variables": {"login": {"env": "SHOP_LOGIN", "version": 1}},
        "version": "1.0.0" if revision == "old" else "1.1.0",
        "packs": [
            {
                "name": "cni-cilium-oss",
                "patch": {"apiToken": plant(f"{revision}-cluster-patch")},
            },
            {
                "name": "csi-rook-ceph-helm",
                "values": values(f"{revision}-cluster-values"),
            },
        ],
    }
    machines = {
        "resource_pool": "default",
        "availability_zones": ["default"],
        "min_cpu": 4,
        "min_memory_mib": 8192,
    }
    control_plane = {"size": 1, "allow_workloads": True, "machines": machines}
    cluster = {"name": "shop", "domain": "lab.test", "control_plane": control_plane}
    pool = {
        "name": "db",
        "size": 1,
        "image": "ubuntu/jammy",
        "same_machine": True,
        "rolling_update": "contract_first",
    }
    documents = {
        "site/profile": {
            "name": "base",
            "version": profile["version"],
            "packs": packs,
            "variables": variables,
        },
        "site/cluster": {
            **cluster,
            "cloud_account": {"name": "maas-lab", "gateway": "maas-gateway"},
            "cluster_profile": profile,
        },
        "site/pools": {
            "name": "lab",
            "pools": [{**pool, "user_data": user_data(f"{revision}-pool-user-data")}],
        },
        "cluster-api": {
            **cluster,
            "managed_by": "cluster_api",
            "image": "ubuntu/jammy",
            "kubernetes_version": "1.33.5",
            "network": {"pod_cidr": "10.244.0.0/16"},
            "addons": [manifest(f"{revision}-addon")],
        },
    }
    Path(revision, "site").mkdir(parents=True)
    for name, document in documents.items():
        write(f"{revision}/{name}.yaml", json.dumps(document, indent=2))


def search_rollout(search, revision, log_format):
    for name in ["profile", "cluster", "pools"]:
        path = f"{revision}/site/{name}.yaml"
        for output in [*PLAN_FORMATS, "html"]:
            search.check("plan", path, "--out=plan.json", output=output)
        search.scan(f"saved plan of {path}", Path("plan.json").read_text())

        options = ["--yes", "--verbose", f"--log-format={log_format}"]
        options += {
            "cluster": ["--approve-repave", "--report=run.html"],
            "pools": ["--report=run.html"],
        }.get(name, [])
        search.check(
            "apply", path, *options, output="json" if log_format == "json" else "table"
        )
        if name != "profile":
            search.scan(f"report of {path}", Path("run.html").read_text())


def search_documents(search, client):
    write_documents("old")
    write_documents("new")
    for path in ["site", "cluster-api.yaml"]:
        for output in PLAN_FORMATS:
            search.check("plan", "--from", f"old/{path}", f"new/{path}", output=output)

    earlier = {machine.system_id for machine in client.machines.list(status="Deployed")}
    search_rollout(search, "old", "text")
    annotations = {
        name: plant(f"annotation-{name.split('_')[-1]}")
        for name in ["password", "db_pwd", "vpn_psk", "bindpw"]
    }
    for machine in client.machines.list(status="Deployed"):
        if machine.system_id not in earlier:
            client.machine(machine).set_workload_annotations(
                {**annotations, "proxy": url("annotation-url"), "rack": "rack-17"}
            )
    search_rollout(search, "new", "json")

    for target in [[], ["shop"], ["lab"], ["--machines"]]:
        for output in ["json", *FORMATS]:
            search.check("status", *target, output=output)
    search.check("inventory", output="json")


def search_errors(search, bed):
    profile = "name: broken\nversion: 1.0.0\npacks:\n  - name: kubernetes\n    version: 1.32.8\n    "
    pools = (
        "name: broken\npools:\n  - name: db\n    size: 1\n    image: ubuntu/jammy\n    "
    )
    documents = {
        "syntax": profile + "patch: {db_pwd: %s",
        "type": profile + "manifests: 'db_pwd: %s'",
        "values": profile + "values: 'db_pwd: [%s'",
        "field": pools + "db_pwd: %s",
        "user-data": pools + "user_data: {password: %s}",
    }
    for name, text in documents.items():
        write(f"{name}.yaml", text % plant(f"invalid-{name}"))
        for output in ["table", "json"]:
            search.check("plan", f"{name}.yaml", output=output, status=1)

    machines = {"resource_pool": "default", "min_cpu": 4, "min_memory_mib": 8192}
    for revision in ["old", "new"]:
        gateway = {"name": "lab", "domain": "lab.test", "size": 1, "machines": machines}
        gateway["maas"] = {"url": bed.maas_url, "api_key": {"env": "MAAS_API_KEY"}}
        gateway["palette"] = {
            "url": bed.palette_url,
            "api_key": {"env": "PALETTE_API_KEY"},
        }
        gateway["proxy"] = dict.fromkeys(
            ["http_proxy", "https_proxy"], url(f"{revision}-gateway-proxy")
        )
        write(f"{revision}/gateway.yaml", json.dumps(gateway, indent=2))
    for output in ["table", "json"]:
        search.check(
            "plan",
            "--from",
            "old/gateway.yaml",
            "new/gateway.yaml",
            output=output,
            status=None,
        )

    search.check(
        "maas", "machines", "list", f"db_pwd={plant('unknown-argument')}", status=1
    )
    search.check(
        "maas",
        "machine",
        "update",
        "node01",
        f"--power-parameters={{power_pass: {plant('flag')}",
        status=1,
    )


def plant_in_maas(client):
    """Returns the values of arguments, by argument name or by resource."""
    client.configuration.set("http_proxy", url("maas-proxy"))
    client.users.create(
        username="lab",
        email="lab@example.com",
        password=plant("user"),
        is_superuser=False,
    )
    client.package_repositories.create(name="lab", url=url("repository"))
    client.tags.create(
        name="iscsi", kernel_opts=f"iscsi_password={plant('kernel-options')}"
    )
    host = client.vm_hosts.create(
        kind="virsh",
        power_address="qemu+ssh://lab@vm.example/system",
        power_pass=plant("vm-host"),
    )
    script = f"""\
#!/bin/sh
# --- Start MAAS 1.0 script metadata ---
# parameters:
#   db_pwd: {{type: string, default: {plant("script-default")}}}
#   login: {{type: password}}
# --- End MAAS 1.0 script metadata ---
DB_PASSWORD={plant("script")}
"""
    client.scripts.create(name="lab-check", script=script)

    system_id = client.machines.list(status="Ready")[0].system_id
    machine = client.machine(system_id)
    parameters = {
        "db_pwd": plant("script-parameter"),
        "login": plant("script-password"),
    }
    machine.test(testing_scripts=["lab-check"], parameters=parameters, wait=True)
    client.machines.allocate(system_id=system_id)
    machine.deploy(user_data=user_data("user-data"), wait=True)
    machine.set_workload_annotations({"apiToken": plant("machine-annotation")})
    power = {
        "power_address": "192.0.2.1",
        "power_user": "lab",
        "power_pass": plant("power"),
        "k_g": plant("bmc-key"),
    }
    machine.update(power_type="ipmi", power_parameters=power)
    return {
        "system_id": [system_id],
        "maas.configuration": ["http_proxy"],
        "maas.scripts": ["lab-check"],
        "maas.vm_hosts": [host.id],
    }


def create_draft(client):
    pack = {
        "name": "shop",
        "kind": "manifest",
        "layer": "addon",
        "values": values("draft"),
    }
    pack["manifests"] = [{"name": "shop", "content": manifest("draft-manifest")}]
    return uid_of(
        client.cluster_profiles.create(
            name="draft", cloud_type="all", kind="add-on", packs=[pack], publish=False
        )
    )


def uid_of(created):
    return getattr(created, "uid", created)


def plant_in_palette(client, bed):
    """Returns the values of arguments, by argument name or by resource."""
    project, tenant = bed.palette_project_uid, client.whoami().tenant_uid
    client.project_macros(project).create(
        macros=[{"name": "db_pwd", "value": plant("project-macro")}]
    )
    client.tenant_macros(tenant).create(
        macros=[{"name": "apiToken", "value": plant("tenant-macro")}]
    )
    alert = {
        "kind": "http",
        "method": "POST",
        "url": f"https://alerts.example/hook?token={plant('alert-query')}",
        "headers": {
            "Authorization": f"Bearer {plant('alert-header')}",
            "X-Api-Key": plant("alert-key"),
        },
        "body": json.dumps({"apiToken": plant("alert-body")}),
    }
    client.projects.replace_alert(project, "ClusterHealth", channels=[alert])
    client.splunk_sinks(tenant).create(
        name="lab",
        collector={"hec_url": "https://splunk.example", "token": plant("splunk")},
    )

    def registry(name):
        auth = {"kind": "basic", "username": "lab", "password": plant(name)}
        return {"name": name, "endpoint": f"https://{name}.example", "auth": auth}

    def aws(source):
        return {
            "credential_type": "secret",
            "access_key": "lab",
            "secret_key": plant(source),
        }

    cluster = client.clusters.get(client.clusters.find("shop"))
    profile = client.cluster_profiles.find("base", version="1.1.0")
    client.cluster_profile(profile).update_pack(
        "csi-rook-ceph-helm", values=values("notification")
    )
    client.cluster_profile(profile).publish()
    objects = {
        "cluster": [
            cluster,
            client.clusters.import_generic(
                name="imported", http_proxy=url("cluster-proxy")
            ),
        ],
        "cluster_profile": [profile, create_draft(client)],
        "cloud_config": [cluster.cloud_config_uid],
        "cloud_account": [
            client.cloud_accounts.create(
                name="lab",
                gateway_uid=bed.palette_gateway_uid,
                endpoint=bed.maas_url,
                api_key=bed.maas_api_key,
            )
        ],
        "helm_registries": [client.helm_registries.create(**registry("helm"))],
        "basic_oci_registries": [client.basic_oci_registries.create(**registry("oci"))],
        "ecr_registries": [
            client.ecr_registries.create(
                name="ecr",
                endpoint="ecr.example",
                is_private=True,
                credentials=aws("ecr"),
            )
        ],
        "backup_locations": [
            client.backup_locations.create_s3(
                name="lab", bucket="lab", region="us-east-1", credentials=aws("backup")
            )
        ],
        "gateway": [bed.palette_gateway_uid],
        "project": [project],
    }
    return {
        **{
            f"palette.{name}": [uid_of(it) for it in found]
            for name, found in objects.items()
        },
        "project_uid": [project],
        "tenant_uid": [tenant],
        "gateway_uid": [bed.palette_gateway_uid],
        "cloud_config_uid": [cluster.cloud_config_uid],
        "palette.node_pool": ["control-plane"],
        "pack": ["shop"],
        "palette.clusters.find": ["shop"],
        "palette.cluster_profiles.find": ["draft"],
        "palette.cloud_accounts.find": ["lab"],
        "palette.projects.find": ["Default"],
        "palette.registries.find": ["helm"],
    }


def list_commands(call, known):
    """Returns a command for each known object. The one argument that `known` does not name is the object."""
    resource = f"{call.api}.{call.resource}"
    names = [*call.keys, *call.arguments]
    named = {name: known[name][0] for name in names if name in known}
    rest = [name for name in names if name not in known]
    objects = (
        known.get(call.name)
        or known.get(resource.removesuffix("s"))
        or known.get(resource, [])
    )
    if len(rest) > 1:
        return []
    return [
        command_line(
            replace(call, keys={name: given[name] for name in call.keys}),
            **{name: [str(given[name])] for name in call.arguments},
        )
        for given in ([{**named, rest[0]: it} for it in objects] if rest else [named])
    ]


def identify(item):
    if not isinstance(item, dict):
        return []
    fields = item | (item.get("metadata") or {})
    return [
        fields[name]
        for name in ["uid", "id", "name", "username"]
        if fields.get(name) is not None
    ][:1]


def search_calls(search, reads, known):
    """Returns the inputs that `--show-secrets` shows."""
    shown, succeeded, formatted = set(), set(), set()
    # Lists run first, because they supply the IDs for other calls.
    for call in sorted(reads, key=lambda call: call.function.__name__ != "list"):
        for words in list_commands(call, known):
            # Masking only removes text, so a response without a password needs no second command.
            result = search.run(*words, "-o", "json", "--show-secrets")
            search.scan(" ".join(words), result.stderr, "stderr")
            if result.returncode:
                search.check(*words, output="json", status=None)
                continue
            succeeded.add(call.name)
            response = search.parse(result.stdout)
            if (
                call.function.__name__ == "list"
                and response
                and isinstance(response, list)
            ):
                item = max(response, key=lambda item: any(find_planted(item)))
                known.setdefault(f"{call.api}.{call.resource}", identify(item))

            found = sorted(find_planted(response))
            shown |= {source for _, source in found}
            if not found:
                continue
            search.check(*words, output="json")
            if call.name not in formatted:
                formatted.add(call.name)
                path = found[0][0].removeprefix("[]").replace("[]", "[*]") or "."
                for output in [
                    *FORMATS,
                    f"jsonpath={{{path}}}",
                    f"custom-columns=VALUE:{path}",
                ]:
                    search.check(*words, output=output, status=None)
    assert len(succeeded) > 200
    return shown


@pytest.mark.long
def test_no_output_contains_a_planted_password(reads, run, bed, monkeypatch):
    monkeypatch.setenv("SHOP_LOGIN", plant("secret-variable"))
    search = Search(run, bed)
    with (
        maas.Client.from_env() as maas_client,
        palette.Client.from_env() as palette_client,
    ):
        search_documents(search, maas_client)
        search_errors(search, bed)
        known = plant_in_maas(maas_client) | plant_in_palette(palette_client, bed)
    shown = search_calls(search, reads, known)

    events = run(
        "maas",
        "events",
        "query",
        "--level=DEBUG",
        "--limit=1000",
        "--show-secrets",
        "-o",
        "json",
    ).stdout
    search.scan("MAAS event log", events)

    # The redeployment logs an ordinary annotation, so the search read the right events.
    assert "rack-17" in events
    assert {
        "power",
        "maas-proxy",
        "annotation-pwd",
        "script-default",
        "project-macro",
        "alert-header",
    } <= shown
    assert {
        "draft",
        "notification",
        "new-cluster-values",
        "new-profile-patch",
        "new-manifest",
        "new-variable",
    } <= shown
    if search.leaks:
        pytest.fail(
            f"command | JSON paths and formats | planted inputs\n{search.report()}",
            pytrace=False,
        )


def test_masked_values_cannot_be_written_back(run):
    with palette.Client.from_env() as client:
        uid = create_draft(client)
        get = ["palette", "cluster-profile", "get", uid, "-o", "json"]
        masked = json.loads(run(*get).stdout)["spec"]["draft"]["packs"][0]["values"]
        assert MASK in masked

        result = run(
            "palette",
            "cluster-profile",
            "update-pack",
            uid,
            "shop",
            f"--values={write('values.yaml', masked)}",
            "-o",
            "json",
        )
        assert result.returncode == 1
        assert "INVALID_INPUT" in result.stdout + result.stderr
        with pytest.raises(Error) as raised:
            client.cluster_profile(uid).update_pack("shop", values=masked)
        assert raised.value.code == "INVALID_INPUT"

        assert json.loads(run(*get, "--show-secrets").stdout)["spec"]["draft"]["packs"][
            0
        ]["values"] == values("draft")
