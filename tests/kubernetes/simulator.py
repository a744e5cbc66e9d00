"""A simulated MAAS, and the CLI that is connected to it."""

import json
import os
import re
import subprocess
from urllib.parse import urljoin

from control_plane import send


class Simulator:
    def __init__(self, folder):
        self.folder = folder
        # No login profile or variable of the user may lead to a real MAAS.
        self.environment = {"PATH": os.environ["PATH"], "HOME": str(folder), "TMPDIR": str(folder)}
        self.processes = []
        exports = self.run("simulate", "--background", "--speed", "40")
        self.environment.update(re.findall(r"^export (\w+)='(.*)'$", exports, re.MULTILINE))
        machines = self.control("GET", "inventory")
        self.already_deployed = {it["hostname"] for it in machines if it["status"] != "Ready"}

    def start(self, *arguments):
        process = subprocess.Popen(
            ["palette-maas", *arguments],
            cwd=self.folder,
            env=self.environment,
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            text=True,
        )
        self.processes.append(process)
        return process

    def finish(self, process):
        """Returns the output of a command, which must succeed."""
        output, errors = process.communicate(timeout=600)
        assert process.returncode == 0, output + errors
        return output

    def run(self, *arguments):
        return self.finish(self.start(*arguments))

    def control(self, method, path, body=None):
        return send(method, urljoin(self.environment["MAAS_URL"], f"/_testbed/{path}"), body)

    def address(self, hostname):
        return json.loads(self.run("maas", "machine", "get", hostname, "-o", "json"))["ip_addresses"][0]

    def stop(self):
        for process in self.processes:
            if process.returncode is None:
                process.kill()
                print(*process.communicate())
        self.run("simulate", "--stop")
