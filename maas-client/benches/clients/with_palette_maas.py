"""Lists the machines from Python or the CLI: `machines|dicts|requests|urllib|table|json URL KEY`."""

import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path
from time import perf_counter

from measured import measured


def run_cli(output: str) -> None:
    command = [str(Path(sys.executable).with_name("palette-maas")), "maas", "machines", "list", "-o", output]
    with tempfile.TemporaryFile() as printed:
        start = perf_counter()
        child = subprocess.Popen(command, stdout=printed, env={"MAAS_URL": url, "MAAS_API_KEY": key})
        usage = os.wait4(child.pid, 0)[2]
        wall = perf_counter() - start
        printed.seek(0)
        count = sum(line.startswith(b"  {" if output == "json" else b"node") for line in printed)
    print(json.dumps({"count": count, "wall": wall, "processor": usage.ru_utime + usage.ru_stime, "peak_kib": usage.ru_maxrss}))


_, task, url, key = sys.argv
if task in ("table", "json"):
    run_cli(task)
elif task == "requests":
    import requests

    with measured() as cost:
        cost["count"] = sum(m["status_name"] == "Ready" for m in requests.get(f"{url}/api/2.0/machines/", timeout=600).json())
elif task == "urllib":
    from urllib.request import urlopen

    with measured() as cost:
        cost["count"] = len(json.load(urlopen(f"{url}/api/2.0/machines/", timeout=600)))
else:
    from palette_maas import maas

    client = maas.Client(url, key)
    with measured() as cost:
        machines = client.machines.list()
        if task == "dicts":
            cost["count"] = len([machine.to_dict() for machine in machines])
        else:
            cost["count"] = sum(m.status == "Ready" and bool(m.hostname) and m.cpu_count > 0 and m.memory > 0 for m in machines)
