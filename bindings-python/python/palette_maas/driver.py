"""Checks, creates, updates and deletes Kubernetes clusters on MAAS machines.

A document is a YAML file that describes a cluster or a gateway. A `Driver` compares a document with the running cluster
and applies the difference.

```python
import os

from palette_maas import maas, palette
from palette_maas.driver import ClusterDocument, Driver

document = ClusterDocument.read("cluster.yaml")
driver = Driver(maas.Client.from_env(), palette.Client.from_env(), maas_api_key=os.environ["MAAS_API_KEY"])
print(driver.check(document))
for event in driver.apply(document):
    print(event)
```
"""

from __future__ import annotations

import inspect
import os
from collections.abc import Callable
from datetime import timedelta
from typing import Any, cast

from . import _driver_methods, _native, errors, maas, palette
from ._arguments import _DEFAULT_INTERVAL, _DEFAULT_TIMEOUT, _watch_options
from ._arguments import Agreed as Agreed
from ._calls import checked, decisive
from ._data import given
from ._document_set import DocumentSet
from ._document_set import SetPlan as SetPlan
from ._documents import ClusterDocument, GatewayDocument, ProfileDocument
from ._documents import Document as Document
from ._documents import Gateway as Gateway
from ._driver_base import DriverBase
from ._listing import module_dir
from ._native import Secret
from ._operation import Operation
from ._typing import Self
from .errors import *  # noqa: F403
from .lifecycle_types import (
    AddonProfile,
    AffectedResource,
    AppliedCluster,
    AppliedProfile,
    BackupPolicy,
    BindingSubject,
    CloudAccount,
    ClusterPreview,
    ClusterProfile,
    ControlPlaneDocument,
    DeletedCluster,
    DeletedProfile,
    DeletionPreview,
    DocumentCheck,
    DocumentOutcome,
    DocumentPreview,
    DriverStatus as Status,
    Endpoints,
    Event,
    Features,
    GatewayQuestion,
    ImageRegistry,
    InstalledGateway,
    MaasAccess,
    MachineHolders,
    MachineRequirements,
    NamespaceDocument,
    NetworkDocument,
    ObservedCondition,
    ObservedMachine,
    ObservedNode,
    OsPatching,
    PackManifest,
    PackOverride,
    PaletteAccess,
    Preflight,
    Problem,
    ProfilePack,
    ProfilePreview,
    Proxy,
    RepairPreview,
    RepairedMachines,
    ReplacedNodes,
    Resource,
    RoleBindingDocument,
    Risk,
    SavedPlan,
    Scan,
    ScanPolicy,
    SecretSourceEnv,
    SecretSourceFile,
    SecretVariable,
    ServicePreview,
    ServicedPools,
    SetCheck,
    SetOutcome,
    SetPreview,
    StrategyCustom,
    StrategyCustomCustom,
    Taint,
    UnhealthyMachine,
    VariableDefinition,
    WorkerPoolDocument,
)

__all__ = [
    "BACK",
    "AddonProfile",
    "AffectedResource",
    "AppliedCluster",
    "AppliedProfile",
    "AsyncDriver",
    "BackupPolicy",
    "BindingSubject",
    "CloudAccount",
    "ClusterDocument",
    "ClusterPreview",
    "ClusterProfile",
    "ControlPlaneDocument",
    "DeletedCluster",
    "DeletedProfile",
    "DeletionPreview",
    "DocumentCheck",
    "DocumentOutcome",
    "DocumentPreview",
    "DocumentSet",
    "Driver",
    "Endpoints",
    "Event",
    "Features",
    "GatewayDocument",
    "GatewayQuestion",
    "ImageRegistry",
    "InstalledGateway",
    "MaasAccess",
    "MachineHolders",
    "MachineRequirements",
    "NamespaceDocument",
    "NetworkDocument",
    "ObservedCondition",
    "ObservedMachine",
    "ObservedNode",
    "Operation",
    "OsPatching",
    "PackManifest",
    "PackOverride",
    "PaletteAccess",
    "Preflight",
    "Problem",
    "ProfileDocument",
    "ProfilePack",
    "ProfilePreview",
    "Proxy",
    "RepairPreview",
    "RepairedMachines",
    "ReplacedNodes",
    "Resource",
    "RoleBindingDocument",
    "Risk",
    "SavedPlan",
    "Scan",
    "ScanPolicy",
    "SecretSourceEnv",
    "SecretSourceFile",
    "SecretVariable",
    "ServicePreview",
    "ServicedPools",
    "SetCheck",
    "SetOutcome",
    "SetPreview",
    "Status",
    "StrategyCustom",
    "StrategyCustomCustom",
    "Taint",
    "UnhealthyMachine",
    "VariableDefinition",
    "WorkerPoolDocument",
]
__all__ += errors.__all__
__dir__ = module_dir(__name__)

BACK: Any = type("Back", (), {"__repr__": lambda self: "BACK"})()
"""Return this value from the `ask` callback of `gateway_wizard()` to go back to the previous prompt."""


def _maas_variables() -> dict[str, str]:
    return {name: value for name, value in os.environ.items() if name.startswith("MAAS_")}


class _Driver(DriverBase):
    """The constructors of `Driver` and `AsyncDriver`."""

    __slots__ = ()

    @checked
    def __init__(
        self,
        maas: maas.Client | maas.AsyncClient | None,
        palette: palette.Client | palette.AsyncClient,
        *,
        maas_endpoint: str | None = None,
        maas_api_key: str | Secret[str] | None = None,
        bootstrap_kubeconfig: str | os.PathLike[str] | None = None,
        without_maas: bool = False,
        interval: float | timedelta = _DEFAULT_INTERVAL,
        timeout: float | timedelta = _DEFAULT_TIMEOUT,
    ) -> None:
        """Creates a driver from a MAAS client and a Palette client.

        Args:
            maas: The MAAS client, whose clock the driver uses. With `None`, the driver uses only Palette, and adds or
                removes nodes only if `without_maas` is set.
            palette: The Palette client, scoped to the project to work in.
            maas_endpoint: The URL at which the Palette gateway reaches MAAS. Default: the URL of `maas`.
            maas_api_key: The MAAS API key for the gateway to use. Required only if the driver has to create the cloud
                account. Palette stores this key.
            bootstrap_kubeconfig: Kubeconfig, with one context, of the temporary cluster to which the driver applies a
                new gateway's manifest. `check()` and `preview()` test that cluster. Default: you apply the manifest.
            without_maas: Send MAAS no request, and add and remove nodes without the checks that need it. Palette may
                then release a machine that is in maintenance, or allocate one whose disks a machine pool keeps.
            interval: Polling interval during an operation, in seconds or as a timedelta. Default: 20 seconds, and 50 in a long wait.
            timeout: Maximum duration of an operation, in seconds or as a timedelta.
        """
        key = maas_api_key.expose() if isinstance(maas_api_key, Secret) else maas_api_key
        if key is not None and not isinstance(key, str):
            raise errors.InvalidInputError(f"`maas_api_key`: expected a str or a Secret, not {type(key).__name__}")
        if not isinstance(without_maas, bool):
            raise errors.InvalidInputError(f"`without_maas`: expected a bool, not {type(without_maas).__name__}")
        watch = _watch_options(interval, timeout)
        try:
            clients = None if maas is None else maas._client, palette._client
        except AttributeError:
            raise errors.InvalidInputError("expected a MAAS client and a Palette client, in this order") from None
        bootstrap = None if bootstrap_kubeconfig is None else os.fspath(bootstrap_kubeconfig)
        self._native = _native.Driver(*clients, self._awaited, watch, maas_endpoint, key, bootstrap, without_maas)

    @classmethod
    @checked
    def from_env(
        cls,
        *,
        maas_endpoint: str | None = None,
        maas_api_key: str | Secret[str] | None = None,
        bootstrap_kubeconfig: str | os.PathLike[str] | None = None,
        without_maas: bool = False,
        interval: float | timedelta = _DEFAULT_INTERVAL,
        timeout: float | timedelta = _DEFAULT_TIMEOUT,
    ) -> Self:
        """Creates a driver from environment variables.

        Reads `MAAS_URL`, `MAAS_API_KEY`, `PALETTE_URL`, `PALETTE_API_KEY` and `PALETTE_PROJECT`. If neither MAAS
        variable is set, the driver uses only Palette.

        Args:
            maas_endpoint: The URL at which the Palette gateway reaches MAAS. Default: `MAAS_URL`.
            maas_api_key: The MAAS API key for the gateway to use. Required only if the driver has to create the cloud
                account. Palette stores this key, so it does not default to your own `MAAS_API_KEY`.
            bootstrap_kubeconfig: Kubeconfig, with one context, of the temporary cluster to which the driver applies a
                new gateway's manifest. `check()` and `preview()` test that cluster. Default: you apply the manifest.
            without_maas: Send MAAS no request, and add and remove nodes without the checks that need it. Palette may
                then release a machine that is in maintenance, or allocate one whose disks a machine pool keeps.
            interval: Polling interval during an operation, in seconds or as a timedelta. Default: 20 seconds, and 50 in a long wait.
            timeout: Maximum duration of an operation, in seconds or as a timedelta.
        """
        client: maas.Client | maas.AsyncClient | None = None
        try:
            client = maas.AsyncClient.from_env() if cls._awaited else maas.Client.from_env()
        except errors.InvalidInputError:
            if not without_maas and _native.call_engine("is_maas_configured", {"variables": _maas_variables()}) == "true":
                raise
        clusters: palette.Client | palette.AsyncClient = palette.AsyncClient.from_env() if cls._awaited else palette.Client.from_env()
        return cls(client, clusters, maas_endpoint=maas_endpoint, maas_api_key=maas_api_key, bootstrap_kubeconfig=bootstrap_kubeconfig, without_maas=without_maas, interval=interval, timeout=timeout)

    @classmethod
    @decisive("kubeconfig", "context")
    def cluster_api(
        cls,
        *,
        maas: maas.Client | maas.AsyncClient,
        kubeconfig: str | os.PathLike[str] | None = None,
        context: str | None = None,
        namespace: str | None = None,
        interval: float | timedelta = _DEFAULT_INTERVAL,
        timeout: float | timedelta = _DEFAULT_TIMEOUT,
    ) -> Self:
        """Creates a driver that manages clusters through Cluster API and its MAAS provider, without Palette.

        `check()`, `preview()`, `apply()`, `delete()`, `describe()` and `kubeconfig()` accept the same documents and
        return the same types as they do with Palette.

        ```python
        from palette_maas import maas
        from palette_maas.driver import ClusterDocument, Driver

        driver = Driver.cluster_api(maas=maas.Client.from_env(), kubeconfig="management.kubeconfig")
        print(driver.check(ClusterDocument.read("cluster.yaml")))
        ```

        Args:
            maas: A client for the MAAS region that the provider allocates machines from. The driver uses this client's
                clock.
            kubeconfig: Path of the management cluster's kubeconfig. Default: the same as `kubectl`, which is the files
                in `KUBECONFIG`, or `~/.kube/config`, or the service account inside a pod.
            context: The kubeconfig context to use. Default: the current context.
            namespace: The namespace for the Cluster API objects, created if it does not exist. Default: the namespace
                of the context, or `default`.
            interval: Polling interval during an operation, in seconds or as a timedelta. Default: 20 seconds, and 50 in a long wait.
            timeout: Maximum duration of an operation, in seconds or as a timedelta.
        """
        places = {"kubeconfig": None if kubeconfig is None else os.fspath(kubeconfig), "context": context, "namespace": namespace}
        management = {name: place for name, place in places.items() if place is not None}
        watch = _watch_options(interval, timeout)
        try:
            client = maas._client
        except AttributeError:
            raise errors.InvalidInputError(f"`maas`: expected a MAAS client, not {maas!r}") from None
        driver = cls.__new__(cls)
        driver._native = _native.Driver.cluster_api(client, cls._awaited, watch, management)
        return driver


def _answered(answers: dict[str, Any], question: GatewayQuestion, answer: Any) -> None:
    if answer is BACK:
        answers.pop(question.path, None)
        answers.pop(str(question.get("before")), None)
    else:
        answers[question.path] = answer


class Driver(_Driver, _driver_methods.Driver):
    """Checks, creates, updates and deletes Palette clusters on the machines of one MAAS region.

    Describe the cluster in a `ClusterDocument`. Then call `check()` to validate it, `preview()` to see the plan, and
    `apply()` to make the changes. Methods that make changes return an `Operation`. The driver is stateless: each call
    reads the current state from MAAS and Palette. Use `Driver.cluster_api()` to work without Palette, and `AsyncDriver`
    for asyncio.

    ```python
    import os

    from palette_maas.driver import ClusterDocument, Driver

    # Palette stores this key in the cloud account that the driver creates.
    driver = Driver.from_env(maas_api_key=os.environ["MAAS_API_KEY"])
    document = ClusterDocument.read("cluster.yaml")
    preview = driver.preview(document)
    print(preview)
    driver.apply(document, plan=preview).result()
    print(driver.status(document))
    ```
    """

    __slots__ = ()

    def gateway_wizard(self, ask: Callable[[GatewayQuestion], Any], *, timeout: float | timedelta | None = None) -> GatewayDocument:
        """Builds a gateway document interactively, with the same prompts as Spectro Cloud's installer.

        Each prompt offers the choices that exist in your environment.

        Args:
            ask: Called with each prompt, including the validation error if the previous answer was rejected. Returns
                the answer, or `BACK` to go back one prompt.
        """
        answers: dict[str, Any] = {}
        while "ask" in (step := self._ask("gateway_question", None, {"answers": answers}, timeout)):
            question = given(GatewayQuestion, step["ask"])
            answer = ask(question)
            if inspect.iscoroutine(answer):
                answer.close()
                raise errors.InvalidInputError("`ask` is a coroutine function, which requires an `AsyncDriver`")
            _answered(answers, question, answer)
        return cast(GatewayDocument, GatewayDocument._shaped(step["done"]))


class AsyncDriver(_Driver, _driver_methods.AsyncDriver):
    """The asyncio version of `Driver`. Its read-only methods, such as `check()` and `preview()`, are coroutines."""

    __slots__ = ()

    _awaited = True

    async def gateway_wizard(self, ask: Callable[[GatewayQuestion], Any], *, timeout: float | timedelta | None = None) -> GatewayDocument:
        """Builds a gateway document interactively, with the same prompts as Spectro Cloud's installer.

        Each prompt offers the choices that exist in your environment.

        Args:
            ask: Called with each prompt, including the validation error if the previous answer was rejected. Returns
                the answer, or `BACK` to go back one prompt. Can be a coroutine function.
        """
        answers: dict[str, Any] = {}
        while "ask" in (step := await self._ask("gateway_question", None, {"answers": answers}, timeout)):
            question = given(GatewayQuestion, step["ask"])
            answer = ask(question)
            _answered(answers, question, await answer if inspect.isawaitable(answer) else answer)
        return cast(GatewayDocument, GatewayDocument._shaped(step["done"]))
