"""Runs a module-level client and driver under Gunicorn, Celery and pytest-xdist."""

import json
import socket
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path

import httpx
import pytest

from palette_maas.pools import PoolDriver

pytestmark = pytest.mark.long

NAMES = ["a", "b", "c", "d"]
RESULTS = [{"is_forked": True, "gateways": ["maas-gateway"]}] * len(NAMES)
USERS_TESTS = f"""
import pytest
from application import deploy, maas_client

@pytest.mark.parametrize("name", {NAMES})
def test_writes_without_the_fixture(name):
    deploy(name)

@pytest.mark.parametrize("write", [maas_client.machines.allocate, lambda: deploy("refused")])
def test_only_reads_with_the_fixture(testbed, write):
    assert maas_client.whoami().username == "admin"
    with pytest.raises(Exception, match="refusing to write"):
        write()
"""

pytestmark = [pytest.mark.testbed(virtual_time=True), pytest.mark.usefixtures("testbed")]


@pytest.fixture(autouse=True)
def project(tmp_path, monkeypatch):
    monkeypatch.setenv("PYTHONPATH", str(Path(__file__).parent))
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.chdir(tmp_path)
    Path("queue").mkdir()


@contextmanager
def run_host(command, **options):
    with subprocess.Popen([sys.executable, "-m", *command.split()], **options) as process:
        try:
            yield
        finally:
            process.terminate()


def list_deployed():
    return sorted(PoolDriver.from_env().list())


@pytest.mark.parametrize("threads", [1, 2])
def test_gunicorn_with_preload(threads):
    with socket.create_server(("127.0.0.1", 0)) as listener, ThreadPoolExecutor() as users:
        url = f"http://127.0.0.1:{listener.getsockname()[1]}"
        workers = f"--workers 2 --threads {threads} --timeout 120"
        command = f"gunicorn --preload {workers} --bind fd://{listener.fileno()} application:serve"
        with run_host(command, pass_fds=[listener.fileno()]):
            assert (
                list(users.map(lambda name: httpx.get(f"{url}/{name}", timeout=120, trust_env=False).json(), NAMES))
                == RESULTS
            )
    assert list_deployed() == NAMES


def test_celery_prefork_worker():
    jobs = f"[application.deploy_task.delay(name) for name in {NAMES}]"
    program = f"import json, application; print(json.dumps([job.get(timeout=120) for job in {jobs}]))"
    with run_host("celery --app application:queue worker --pool prefork --concurrency 2 --max-tasks-per-child 1"):
        assert json.loads(subprocess.check_output([sys.executable, "-c", program])) == RESULTS
    assert list_deployed() == NAMES


def test_pytest_xdist():
    Path("test_application.py").write_text(USERS_TESTS)
    subprocess.run([sys.executable, "-m", "pytest", "--numprocesses", "2"], check=True)
    assert list_deployed() == NAMES
