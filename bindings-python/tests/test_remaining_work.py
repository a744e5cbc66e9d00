"""An upgrade that is interrupted and resumed, from Python and from the command."""

import json
import os
import subprocess
import sys

import pytest

from palette_maas import errors, palette, testbed
from palette_maas.driver import Driver

MACHINES = {"resource_pool": "default", "min_cpu": 2, "min_memory_mib": 4096}


def cluster(version):
    return {
        "name": "shop",
        "domain": "lab.test",
        "cloud_account": {"name": "maas-lab", "gateway": "maas-gateway"},
        "cluster_profile": {"name": "maas-infra", "version": version},
        "control_plane": {"size": 1, "machines": MACHINES},
        "workers": [{"name": "workers", "size": 2, "machines": MACHINES}],
    }


@pytest.fixture
def workers(bed):
    """Creates the cluster, and returns the names of its workers."""
    with testbed.environment(bed):
        created = Driver.from_env(maas_api_key=bed.maas_api_key, interval=600).apply(cluster("1.0.0")).result()
        yield sorted(node.name for node in created.look.nodes if node.pool == "workers")


@pytest.mark.parametrize("has_maas", [True, False])
def test_second_plan_names_and_estimates_the_remaining_nodes(workers, has_maas):
    if has_maas:
        driver = Driver.from_env(interval=120)
    else:
        driver = Driver(None, palette.Client.from_env(), without_maas=True, interval=120)
    with pytest.raises(errors.TimeoutError, match="still to replace"):
        driver.apply(cluster("1.1.0"), approve_repave=True, timeout=1800).result()

    plan = driver.preview(cluster("1.1.0"))
    assert plan.has_changes and not plan.needs_approval
    remaining = sorted((item.kind, item.state, item.name) for item in plan.remaining)
    assert remaining == [("replace_node", "open", name) for name in workers]

    applied = driver.apply(cluster("1.1.0")).result()
    assert plan.plan.duration_p50_s == pytest.approx(applied.duration_s, rel=0.25)
    assert not driver.preview(cluster("1.1.0")).has_changes


@pytest.mark.parametrize("flags", [[], ["--without-maas"]])
def test_command_resumes_the_upgrade(bed, workers, flags, tmp_path):
    document = tmp_path / "cluster.yaml"
    document.write_text(json.dumps(cluster("1.1.0")))

    def run(command, *arguments):
        line = [sys.executable, "-m", "palette_maas", command, document, *flags, *arguments]
        return subprocess.run(line, capture_output=True, text=True, timeout=120, env=os.environ, check=False)

    assert run("apply", "--yes", "--approve-repave", "--timeout", "30m").returncode == 1
    plan = run("plan", "--detailed-exitcode")
    assert plan.returncode == 2
    assert f"{', '.join(workers)} (unfinished update)" in plan.stdout
    estimate = json.loads(run("plan", "-o", "json").stdout)["plan"]["duration_p50_s"]

    began = bed.clock.now()
    assert run("apply", "--yes").returncode == 0
    assert estimate == pytest.approx((bed.clock.now() - began).total_seconds(), rel=0.25)
    assert run("plan", "--detailed-exitcode").returncode == 0
