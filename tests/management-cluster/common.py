"""What the script and the provider share: calls to API servers, and processes that `stop` finds again."""
import base64
import json
import os
import socket
import ssl
import subprocess
import time
import urllib.error
import urllib.request

CACHE = os.path.abspath(os.environ.get("MANAGEMENT_CLUSTER_CACHE") or os.path.expanduser("~/.cache/palette-maas/management-cluster"))
RUN = f"{CACHE}/run"


class Refused(Exception):
    """A server answered with an error status."""


def call(method, url, data=None, headers={}, context=None):
    """One request without any proxy; returns the body."""
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=context))
    try:
        with opener.open(urllib.request.Request(url, data, headers, method=method), timeout=60) as answer:
            return answer.read()
    except urllib.error.HTTPError as error:
        raise Refused(f"{error.code}: {error.read().decode(errors='replace')[:1000]}") from None


class Kubernetes:
    """The API server whose data lie in `folder`."""

    def __init__(self, folder):
        with open(f"{folder}/kubeconfig") as file:
            cluster = json.load(file)["clusters"][0]["cluster"]
        self.address = cluster["server"]
        self.trust = ssl.create_default_context(cadata=base64.b64decode(cluster["certificate-authority-data"]).decode())

    def __call__(self, method, path, body=None, kind="application/json"):
        data = body if body is None or isinstance(body, bytes) else json.dumps(body).encode()
        return json.loads(call(method, self.address + path, data, {"Content-Type": kind}, self.trust))

    def merge(self, path, changes):
        return self("PATCH", path, changes, "application/merge-patch+json")

    def apply(self, path, object):
        return self("PATCH", f"{path}?fieldManager=management-cluster&force=true", object, "application/apply-patch+yaml")


def free_port():
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return probe.getsockname()[1]


def spawn(name, *command, **environment):
    """Starts a process that outlives this one; its output goes to logs/NAME.log, its id to pids/NAME."""
    for folder in ("logs", "pids"):
        os.makedirs(f"{RUN}/{folder}", exist_ok=True)
    with open(f"{RUN}/logs/{name}.log", "ab") as log:
        process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=log, stderr=log, start_new_session=True, env={**os.environ, **environment})
    with open(f"{RUN}/pids/{name}", "w") as file:
        file.write(str(process.pid))
    with open(f"{RUN}/logs/{name}.json", "w") as file:
        json.dump([name, command, environment], file)
    return process


def restart(name, pause):
    """Stops a process, and restarts it after a pause in seconds."""
    with open(f"{RUN}/logs/{name}.json") as file:
        name, command, environment = json.load(file)
    end(name)
    time.sleep(pause)
    spawn(name, *command, **environment)


def start_server(name, folder, port=0):
    """Starts an API server and waits until it is ready."""
    process = spawn(name, f"{CACHE}/bin/server", "--dir", folder, "--port", str(port))
    wait(lambda: os.path.exists(f"{folder}/kubeconfig"), name, process)
    return Kubernetes(folder)


def wait(condition, name, process=None):
    for _ in range(600):
        if condition():
            return
        if process and process.poll() is not None:
            break
        time.sleep(0.1)
    raise SystemExit(f"{name} does not get ready: see {RUN}/logs/{name}.log")


def end(*names):
    """Ends the processes that spawn() started under these names."""
    pids = {name: open(f"{RUN}/pids/{name}").read() for name in names}

    def alive():  # an id may belong to another process by now
        return [pid for pid in pids.values() if CACHE in subprocess.run(["ps", "-ww", "-o", "args=", "-p", pid], capture_output=True, text=True).stdout]

    for sign in (15, 9):
        for pid in alive():
            os.kill(int(pid), sign)
        for _ in range(100):
            if not alive():
                break
            time.sleep(0.1)
    for name in names:
        os.remove(f"{RUN}/pids/{name}")
