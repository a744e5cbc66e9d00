"""Every kind of driver, and a valid call of each of its methods."""

import inspect
import json
from functools import partial
from pathlib import Path
from urllib.request import ProxyHandler, Request, build_opener

from palette_maas import maas
from palette_maas.driver import AsyncDriver, Driver
from palette_maas.pools import AsyncPoolDriver, PoolDriver

BACK_ENDS = ["palette", "cluster_api", "pools"]
TABLE = json.loads((Path(__file__).parents[2] / "tests/fixtures/driver-arguments.json").read_text())
DOCUMENTS = TABLE["documents"]
FURTHER_ARGUMENTS = {
    "force_delete": {"reason": "a test"},
    **{method: {"size": 1} for method in ("scale", "preview_scale", "resize_gateway", "preview_resize_gateway")},
    **{method: {"pool": "workers"} for method in ("replace", "preview_replace")},
    **{method: {"machine": "node01"} for method in ("remove", "readmit")},
    **{method: {"machines": "node01"} for method in ("adopt", "preview_adopt", "disown", "preview_disown")},
}


def clear_history(bed):
    build_opener(ProxyHandler({})).open(
        Request(f"{bed.palette_url.rstrip('/')}/_testbed/history", method="DELETE")
    ).close()


def create_driver(back_end, bed, is_async=False):
    """Reads the environment. For Cluster API, writes a kubeconfig into the current directory."""
    clusters, pools, client = (
        (AsyncDriver, AsyncPoolDriver, maas.AsyncClient) if is_async else (Driver, PoolDriver, maas.Client)
    )
    if back_end != "cluster_api":
        return (clusters if back_end == "palette" else pools).from_env(timeout=60)
    kubeconfig = {
        "current-context": "lab",
        "contexts": [{"name": "lab", "context": {"cluster": "lab", "user": "lab"}}],
        "clusters": [{"name": "lab", "cluster": {"server": bed.palette_url}}],
        "users": [{"name": "lab", "user": {"token": "made-up"}}],
    }
    Path("kubeconfig").write_text(json.dumps(kubeconfig))
    return clusters.cluster_api(maas=client.from_env(), kubeconfig="kubeconfig", timeout=60)


def list_methods(back_end, driver):
    """Returns the kinds of argument that each method accepts. Fails for a method that the table lacks."""
    kinds = {method: kinds.split() for methods, kinds in TABLE[back_end].items() for method in methods.split()}
    return {
        name: kinds[name]
        for name in dir(type(driver))
        if not name.startswith("_") and name not in TABLE["other_arguments"].split()
    }


def list_calls(back_end, driver):
    """Returns each method that reaches a server, with its required arguments."""
    calls = {}
    for method, kinds in list_methods(back_end, driver).items():
        if kinds and method != "vendor_installers":
            kind = back_end if back_end in kinds and back_end != "palette" else kinds[0]
            calls[method] = partial(
                getattr(driver, method), DOCUMENTS.get(kind, "lab"), **FURTHER_ARGUMENTS.get(method, {})
            )
    for method, arguments in (TABLE["other_calls"] | TABLE.get(f"{back_end}_calls", {})).items():
        if hasattr(driver, method):
            calls[method] = partial(getattr(driver, method), *arguments)
    return calls


async def finish(result):
    """Waits for the result of a blocking or an asynchronous call."""
    return await result if inspect.isawaitable(result) else result
