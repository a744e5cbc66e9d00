"""Converts cluster documents to and from Cluster API manifests for the MAAS provider. Does not need Palette.

```python
from palette_maas import cluster_api
from palette_maas.driver import ClusterDocument

manifests = cluster_api.manifests(ClusterDocument.read("cluster.yaml"))
for warning in manifests.warnings:
    print(warning)
print(manifests.yaml)
```
"""

from __future__ import annotations

from collections.abc import Awaitable
from datetime import timedelta
from typing import Any, cast, overload

from . import _native, errors, maas
from ._data import given
from ._documents import ClusterDocument, Document, _written
from ._listing import module_dir
from .lifecycle_types import Manifests, Preflight, Problem

__all__ = ["Manifests", "check", "document", "manifests"]
__dir__ = module_dir(__name__)


def manifests(document: Document, *, namespace: str | None = None, earlier: str | None = None) -> Manifests:
    """Generates Cluster API manifests for `kubectl apply -f`, Argo CD or Flux. Sends no requests.

    Add-on files are read relative to the document. The result's `warnings` lists the settings that Cluster API does not
    support.

    Args:
        document: The cluster document. With `managed_by: cluster_api`, it needs no cluster profile or cloud account.
        namespace: The namespace for all objects, which must exist. Default: the namespace that you apply them to.
        earlier: The manifests that are currently applied, as YAML or JSON text. Equivalent values are kept as they are,
            so that a changed SSH key comment or a reordered list does not replace machines.

    Raises:
        InvalidInputError: The cluster would never start, or would get machines that do not match the document.
            `details["problems"]` lists every reason.
    """
    options = {"namespace": namespace, "earlier": earlier}
    return given(Manifests, _native.cluster_api("manifests", [_written(document), options]))


def document(manifests: str, *, file: str = "manifests") -> ClusterDocument:
    """Converts a cluster's Cluster API manifests, in YAML or JSON, to a document.

    The document's `warnings` lists the settings that a document cannot express. `file` is the file name to show in
    error messages.
    """
    read = _native.cluster_api("document", [manifests, file])
    found: Any = ClusterDocument._shaped(read["document"])
    found._warnings = given(list[Problem], read["warnings"])
    return cast(ClusterDocument, found)


@overload
def check(document: Document, maas: maas.Client, *, timeout: float | timedelta | None = None) -> Preflight: ...
@overload
def check(document: Document, maas: maas.AsyncClient, *, timeout: float | timedelta | None = None) -> Awaitable[Preflight]: ...
def check(
    document: Document, maas: maas.Client | maas.AsyncClient, *, timeout: float | timedelta | None = None
) -> Preflight | Awaitable[Preflight]:
    """Checks that MAAS has everything that the cluster's manifests need. Changes nothing.

    Pass a client with the API key that the provider uses. The checks are:

    - The image exists, and its name matches the Kubernetes version.
    - Enough free machines match the provider's allocation constraints.
    - The zones, resource pools and domain exist.
    - The API key belongs to an admin.
    """
    try:
        client = maas._client
    except AttributeError:
        raise errors.InvalidInputError("`maas`: expected a MAAS client") from None
    from .maas import AsyncClient

    awaited = isinstance(maas, AsyncClient)
    driver = _native.Driver(client, None, awaited, {}, None, None)
    answer = driver.ask("check_manifests", {"target": _written(document)}, timeout)
    if not awaited:
        return given(Preflight, answer)

    async def checked() -> Preflight:
        return given(Preflight, await answer)

    return checked()
