"""A real etcd, kube-apiserver, controller manager and scheduler on loopback, with their default timers."""

import json
import secrets
import socket
import ssl
import subprocess
import time
import urllib.request
from contextlib import contextmanager, suppress


def wait_for(description, condition, timeout_s=180):
    """Returns the first true result of `condition`."""
    deadline = time.monotonic() + timeout_s
    while not (result := condition()):
        if time.monotonic() > deadline:
            raise TimeoutError(f"timed out waiting for {description}")
        time.sleep(0.5)
    return result


def send(method, url, body=None, headers=None, tls=None):
    """Sends JSON, or bytes as they are, and returns the JSON response."""
    data = body if body is None or isinstance(body, bytes) else json.dumps(body).encode()
    request = urllib.request.Request(url, data, headers or {}, method=method)
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=tls))
    with opener.open(request, timeout=30) as response:
        return json.loads(response.read() or "null")


def free_port():
    with socket.create_server(("127.0.0.1", 0)) as server:
        return server.getsockname()[1]


class ControlPlane:
    """Writes its logs, `admin.kubeconfig` and `palette-maas.kubeconfig` to a folder. The second user has no role."""

    def __init__(self, folder):
        self.folder = folder
        self.port = free_port()
        self.url = f"https://127.0.0.1:{self.port}"
        self.tokens = {"admin": secrets.token_hex(), "palette-maas": secrets.token_hex()}
        self.processes = []
        self.is_down = False

    def start(self):
        self.write_credentials()
        etcd = f"http://127.0.0.1:{free_port()}"
        self.spawn(
            "etcd",
            f"--listen-client-urls={etcd}",
            f"--advertise-client-urls={etcd}",
            f"--listen-peer-urls=http://127.0.0.1:{free_port()}",
            "--unsafe-no-fsync",
        )
        self.spawn(
            "kube-apiserver",
            f"--etcd-servers={etcd}",
            f"--secure-port={self.port}",
            "--bind-address=127.0.0.1",
            "--advertise-address=127.0.0.1",
            "--endpoint-reconciler-type=none",
            "--cert-dir=.",
            "--token-auth-file=tokens.csv",
            "--authorization-mode=RBAC",
            f"--service-account-issuer={self.url}",
            "--service-account-key-file=accounts.key",
            "--service-account-signing-key-file=accounts.key",
        )
        wait_for("the API server", lambda: self.exists("/api/v1/namespaces/default"))
        options = ["--kubeconfig=admin.kubeconfig", "--leader-elect=false", "--secure-port=0"]
        self.spawn("kube-controller-manager", *options, "--flex-volume-plugin-dir=plugins")
        self.spawn("kube-scheduler", *options)
        wait_for("the controllers", lambda: self.exists("/api/v1/namespaces/default/serviceaccounts/default"))

    def write_credentials(self):
        subprocess.run(["openssl", "genrsa", "-out", "accounts.key"], cwd=self.folder, check=True, capture_output=True)
        users = "{admin},admin,1,system:masters\n{palette-maas},palette-maas,2\n"
        (self.folder / "tokens.csv").write_text(users.format_map(self.tokens))
        cluster = {"server": self.url, "certificate-authority": "apiserver.crt"}
        for user, token in self.tokens.items():
            config = {
                "apiVersion": "v1",
                "kind": "Config",
                "current-context": "lab",
                "contexts": [{"name": "lab", "context": {"cluster": "lab", "user": user}}],
                "clusters": [{"name": "lab", "cluster": cluster}],
                "users": [{"name": user, "user": {"token": token}}],
            }
            (self.folder / f"{user}.kubeconfig").write_text(json.dumps(config))

    def spawn(self, *command):
        with (self.folder / f"{command[0]}.log").open("a") as log:
            self.processes.append(subprocess.Popen(command, cwd=self.folder, stdout=log, stderr=log))

    @contextmanager
    def api_server_outage(self):
        """Kills the API server, and starts it again afterwards."""
        server = next(it for it in reversed(self.processes) if it.args[0] == "kube-apiserver")
        self.is_down = True
        server.kill()
        server.wait()
        yield
        self.spawn(*server.args)
        wait_for("the API server", lambda: self.exists("/api/v1/nodes"))
        self.is_down = False

    def stop(self):
        for process in reversed(self.processes):
            process.kill()
            process.wait()

    def request(self, method, path, body=None):
        """Sends a request as the administrator. A body of bytes is YAML."""
        kind = "merge-patch+json" if method == "PATCH" else "yaml" if isinstance(body, bytes) else "json"
        headers = {"Authorization": f"Bearer {self.tokens['admin']}", "Content-Type": f"application/{kind}"}
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        tls.load_verify_locations(self.folder / "apiserver.crt")
        return send(method, self.url + path, body, headers, tls)

    def create(self, path, name, **fields):
        return self.request("POST", path, {"metadata": {"name": name}, **fields})

    def list(self, path):
        return self.request("GET", path)["items"]

    def exists(self, path):
        with suppress(OSError):
            return bool(self.request("GET", path))
        return False
