"""Clusters on bare metal: checked, created, rolled and deleted.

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
import warnings
from collections.abc import AsyncIterator, Callable, Generator, Iterator, Mapping, Sequence
from contextlib import contextmanager
from datetime import timedelta
from pathlib import Path
from typing import Any, Generic, TypeVar, Union, cast

from . import _native, errors, lifecycle_types, maas, palette
from ._calls import checked, decisive
from ._data import given
from ._hooks import Hook, Hooks
from ._hooks import checked as checked_hooks
from ._native import ANY, Secret
from ._typing import Self
from .errors import *  # noqa: F403
from .lifecycle_types import (
    Agreement,
    AppliedCluster,
    BackupPolicy,
    CloudAccount,
    ClusterPreview,
    ClusterProfile,
    ControlPlaneDocument,
    CreatedCluster,
    DeletedCluster,
    DeletionPreview,
    Event,
    Features,
    GatewayQuestion,
    ImageRegistry,
    InstalledGateway,
    Look,
    MaasAccess,
    MachineRequirements,
    NetworkDocument,
    NodeSeen,
    OsPatching,
    PackOverride,
    PaletteAccess,
    PoolsPreview,
    Preflight,
    Problem,
    Proxy,
    RepairPreview,
    RepairedServers,
    Resource,
    Scan,
    ScanPolicy,
    SecretSourceEnv,
    SecretSourceFile,
    ServicePreview,
    ServicedPools,
    StrategyCustom,
    StrategyCustomCustom,
    Taint,
    UpdatePreview,
    UpdatedCluster,
    WorkerPoolDocument,
    World,
)

__all__ = [
    "BACK",
    "Agreement",
    "AppliedCluster",
    "AsyncDriver",
    "BackupPolicy",
    "CloudAccount",
    "ClusterDocument",
    "ClusterPreview",
    "ClusterProfile",
    "ControlPlaneDocument",
    "CreatedCluster",
    "DeletedCluster",
    "DeletionPreview",
    "Driver",
    "Event",
    "Features",
    "GatewayDocument",
    "GatewayQuestion",
    "ImageRegistry",
    "InstalledGateway",
    "Look",
    "MaasAccess",
    "MachineRequirements",
    "NetworkDocument",
    "NodeSeen",
    "Operation",
    "OsPatching",
    "PackOverride",
    "PaletteAccess",
    "Preflight",
    "Problem",
    "Proxy",
    "RepairPreview",
    "RepairedServers",
    "Resource",
    "Scan",
    "ScanPolicy",
    "SecretSourceEnv",
    "SecretSourceFile",
    "ServicePreview",
    "ServicedPools",
    "StrategyCustom",
    "StrategyCustomCustom",
    "Taint",
    "UpdatePreview",
    "UpdatedCluster",
    "WorkerPoolDocument",
]
__all__ += errors.__all__

T = TypeVar("T")


_MAX_FILE_BYTES = 32 * 1024 * 1024


class _Document:
    """What documents have in common, whatever they describe."""

    __slots__ = ()

    _schema: str

    @classmethod
    def read(cls, path: str | os.PathLike[str]) -> Self:
        """Reads a YAML or JSON file.

        Raises `InvalidInputError` that names every mistake with its line; `details["problems"]` has them one by one.
        """
        file = os.fspath(path)
        with Path(path).open("rb") as stream:
            # One byte more than the limit lets the native code report an oversized file.
            content = stream.read(_MAX_FILE_BYTES + 1)
        return cls.parse(_native.document_text(content, file), file=file)

    @classmethod
    def parse(cls, text: str, *, file: str = "document") -> Self:
        """Reads YAML or JSON text; mistakes are said to be in `file`. Errors are those of `read()`."""
        read = _native.read_document(cls.__name__, text, file)
        document: Any = cls._shaped(read["document"])  # type: ignore[attr-defined]
        document._text, document._file, document._warnings = text, file, given(list[Problem], read["warnings"])
        return cast("Self", document)

    @classmethod
    def from_dict(cls, fields: Mapping[str, Any]) -> Self:
        """The document with these fields, as `yaml.safe_load()` gives them. A driver's `check()` says what is wrong with it."""
        return cast("Self", cls._shaped(dict(fields)))  # type: ignore[attr-defined]

    def to_yaml(self) -> str:
        """The document as YAML text. Comments of a text that it was read from are not kept."""
        return _native.write_document(type(self).__name__, self)

    @classmethod
    def schema_path(cls) -> Path:
        """The path of the document's JSON Schema, for editors: `# yaml-language-server: $schema=…`."""
        return Path(__file__).with_name("schemas") / cls._schema

    @property
    def warnings(self) -> list[Problem]:
        """What should be known about the document as it was read."""
        return getattr(self, "_warnings", [])


class ClusterDocument(_Document, lifecycle_types.ClusterDocument, of="ClusterDocument"):
    """A cluster as a user describes it: `examples/cluster.yaml` explains every field.

    Its fields can be changed, and what is wrong afterwards still has its line: `document.workers[0].size += 1`.
    """

    __slots__ = ("_text", "_file", "_warnings")

    _schema = "cluster-document.json"


class GatewayDocument(_Document, lifecycle_types.GatewayDocument, of="GatewayDocument"):
    """A private cloud gateway as a user describes it: `examples/gateway.yaml` explains every field.

    It holds no secret, only the places where secrets are read from. `Driver.guide_gateway()` writes one by questions.
    """

    __slots__ = ("_text", "_file", "_warnings")

    _schema = "gateway-document.json"


Document = Union[ClusterDocument, Mapping[str, Any]]
Gateway = Union[GatewayDocument, Mapping[str, Any]]

Agreed = Union[Agreement, ClusterPreview, PoolsPreview, DeletionPreview, ServicePreview, Mapping[str, Any]]
"""What somebody has agreed to: a preview or its `agreement`, also as `json.load()` reads them."""

BACK: Any = type("Back", (), {"__repr__": lambda self: "BACK"})()
"""What `ask` returns to go back to the question before."""


def _written(document: Document | Gateway) -> dict[str, Any]:
    if isinstance(document, _Document):
        return {"fields": document, "text": getattr(document, "_text", None), "file": getattr(document, "_file", None)}
    if isinstance(document, Mapping):
        return {"fields": document}
    raise errors.InvalidInputError(
        f"`document`: expected a ClusterDocument or a dict, not {type(document).__name__}; read a file with ClusterDocument.read()"
    )


class Operation(Generic[T]):
    """An operation under way: go through its events with `for` or `async for`, or take its result with `result()` or `await`.

    It works while it is asked for its next event or for its result, so a loop can be left before what it announces is done.
    Ctrl-C, or cancelling the task that awaits it, stops it; so does the end of its `with` block. Whatever it leaves is then
    named, in the traceback or in a warning. To take it up again, make the same call once more; after `create`, call `update`.
    """

    __slots__ = ("_native", "_kind", "_name", "_begun", "_outcome", "_hooks", "_is_awaited", "__weakref__")

    def __init__(self, native: _native.Operation, kind: type[T], name: str, hooks: Hooks | None = None, is_awaited: bool = False) -> None:
        self._native, self._kind, self._name, self._begun, self._is_awaited = native, kind, name, False, is_awaited
        self._outcome: T | errors.Error | None = None
        self._hooks = hooks

    @property
    def created(self) -> list[Resource]:
        """What exists by now because of this operation, or may exist because the answer to a call is not known."""
        return given(list[Resource], self._native.created)

    def stop(self) -> None:
        """Stops it where it is; nothing is removed. Whoever still waits for it gets a `CancelledError`."""
        if self._outcome is None:
            self._outcome = errors.CancelledError(f"{self._name} was stopped before its end")
            self._outcome.details = {"created": self.created}
        self._native.stop()
        if self._hooks is not None:
            self._hooks.stop()

    def result(self) -> T:
        """Waits for the end. Raises why it failed; what exists then is in the error's `details["created"]`.

        An event loop would stand still meanwhile: there an operation of an `AsyncDriver` is awaited.
        """
        if self._is_awaited and _within_event_loop():
            raise errors.InvalidInputError(f"`result()` would stop the event loop: write `await driver.{self._name}(…)`")
        for _event in self:
            pass
        return self._told()

    def __await__(self) -> Generator[Any, None, T]:
        return self._awaited().__await__()

    async def _awaited(self) -> T:
        async for _event in self:
            pass
        return self._told()

    def _told(self) -> T:
        if isinstance(self._outcome, errors.Error):
            raise self._outcome
        assert self._outcome is not None
        return self._outcome

    def __iter__(self) -> Iterator[Event]:
        return self

    def __next__(self) -> Event:
        """What happens next. At the end it raises why the operation failed, if it did."""
        if self._outcome is None:
            with self._under_way():
                while (event := self._native.next(awaited=False)) is not None:
                    if self._hooks is None or (question := event.get("question")) is None:
                        return given(Event, event)  # type: ignore[arg-type]
                    self._hooks.answer(self._native, question)
                # Another thread may have stopped it meanwhile.
                if self._outcome is None:
                    self._outcome = given(self._kind, self._native.finish(awaited=False))
        self._told()
        raise StopIteration

    def __aiter__(self) -> AsyncIterator[Event]:
        return self

    async def __anext__(self) -> Event:
        """What happens next. At the end it raises why the operation failed, if it did."""
        if self._outcome is None:
            with self._under_way():
                while (event := await self._native.next(awaited=True)) is not None:
                    if self._hooks is None or (question := event.get("question")) is None:
                        return given(Event, event)  # type: ignore[arg-type]
                    self._hooks.begin(self._native, question)
                if self._outcome is None:
                    self._outcome = given(self._kind, await self._native.finish(awaited=True))
        self._told()
        raise StopAsyncIteration

    def __enter__(self) -> Self:
        return self

    def __exit__(self, kind: object, error: BaseException | None, traceback: object) -> None:
        if self._outcome is None:
            self._stopped_by(error)

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, kind: object, error: BaseException | None, traceback: object) -> None:
        self.__exit__(kind, error, traceback)

    @contextmanager
    def _under_way(self) -> Generator[None, None, None]:
        self._begun = True
        try:
            yield
        except errors.Error as error:
            self._outcome = error
            self._add_note(error)
            raise
        except BaseException as error:
            self._stopped_by(error)
            raise

    def _stopped_by(self, error: BaseException | None) -> None:
        # Nobody sees what ends a generator; Python 3.10 has no notes.
        if error is None or isinstance(error, GeneratorExit) or not self._add_note(error):
            self._warn()
        self.stop()

    def _add_note(self, error: BaseException) -> bool:
        add_note = getattr(error, "add_note", None)
        if add_note and (left := self._native.left()):
            add_note(f"{self._name} was not finished. It leaves:\n{left}")
        return add_note is not None

    def _warn(self) -> None:
        if left := self._native.left():
            message = f"{self._name} was stopped before its end. It leaves:\n{left}"
            warnings.warn(message, RuntimeWarning, stacklevel=3, source=self)

    def __repr__(self) -> str:
        return f"<Operation {self._name}{'' if self._outcome is None else ' (ended)'}>"

    def __del__(self) -> None:
        if getattr(self, "_outcome", self) is not None:
            return
        if self._begun:
            self._warn()
        else:
            message = f"{self._name} was never begun: go through its events, or take its result"
            warnings.warn(message, RuntimeWarning, stacklevel=2, source=self)


def _within_event_loop() -> bool:
    import asyncio  # Whoever imports a driver may never need an event loop.

    try:
        asyncio.get_running_loop()
    except RuntimeError:
        return False
    return True


def _milliseconds(name: str, value: float | timedelta) -> int:
    seconds = value.total_seconds() if isinstance(value, timedelta) else value
    if isinstance(seconds, bool) or not isinstance(seconds, (int, float)) or not 0 < seconds < 1e12:
        raise errors.InvalidInputError(f"`{name}`: expected a positive number of seconds or a timedelta, not {value!r}")
    return round(seconds * 1000)


def _limits(timeout: float | timedelta | None = None, agreed: Agreed = ANY, max_lost: int | str = ANY) -> dict[str, Any]:
    """What holds for one operation, as the native module reads it."""
    return {"timeout_ms": None if timeout is None else _milliseconds("timeout", timeout), "agreed": agreed, "max_lost": max_lost}


def _name_of(cluster: str | Document | Gateway) -> str:
    name = cluster.get("name") if isinstance(cluster, Mapping) else cluster
    if not isinstance(name, str) or not name:
        raise errors.InvalidInputError(f"`cluster`: expected the name of a cluster or its document, not {cluster!r}")
    return name


def _service(
    tests: Sequence[str],
    parameters: Mapping[str, Mapping[str, str]] | None,
    pools: Sequence[str],
    max_parallel: int,
    between: float | timedelta,
    older_than: float | timedelta | None,
    allow_power_cut: bool,
) -> dict[str, Any]:
    names = {"tests": tests, "pools": pools}
    for name, value in names.items():
        if isinstance(value, str):
            raise errors.InvalidInputError(f"`{name}`: expected a list of names, such as [{value!r}]")
    return {
        **{name: list(value) for name, value in names.items()},
        "parameters": {script: dict(values) for script, values in (parameters or {}).items()},
        "max_parallel": max_parallel,
        "between_s": _milliseconds("between", between) // 1000 if between else 0,
        "older_than_s": None if older_than is None else _milliseconds("older_than", older_than) // 1000,
        "allow_power_cut": allow_power_cut,
    }


def _repair(machines: Sequence[str], allowed: Mapping[str, Any] | None, watch: bool) -> dict[str, Any]:
    if isinstance(machines, str):
        raise errors.InvalidInputError(f"`machines`: expected a list of names, such as [{machines!r}]")
    return {"machines": list(machines), "allowed": allowed, "watch": watch}


class _Driver:
    """What needs no answer before it begins."""

    __slots__ = ("_native",)

    _awaited = False

    @checked
    def __init__(
        self,
        maas: maas.Client | maas.AsyncClient,
        palette: palette.Client | palette.AsyncClient,
        *,
        maas_endpoint: str | None = None,
        maas_api_key: str | Secret[str] | None = None,
        interval: float | timedelta = 20,
        timeout: float | timedelta = 24 * 3600,
    ) -> None:
        """A driver over a client of MAAS and a client of Palette whose scope is the project to work in.

        Args:
            maas: MAAS. Its clock is the driver's.
            palette: Palette.
            maas_endpoint: MAAS's address as Palette's gateway sees it. Default that of `maas`.
            maas_api_key: The key with which the gateway reaches MAAS. Needed only where the cloud account has to be created;
                Palette keeps it.
            interval: The time between two looks at a running operation, in seconds or as timedelta.
            timeout: The longest an operation may take.
        """
        key = maas_api_key if isinstance(maas_api_key, str) or maas_api_key is None else maas_api_key.expose()
        watch = {"interval_ms": _milliseconds("interval", interval), "timeout_ms": _milliseconds("timeout", timeout)}
        try:
            clients = maas._client, palette._client
        except AttributeError:
            raise errors.InvalidInputError("a driver takes a client of MAAS and a client of Palette, in this order") from None
        self._native = _native.Driver(*clients, self._awaited, watch, maas_endpoint, key)

    @classmethod
    @checked
    def from_env(
        cls,
        *,
        maas_endpoint: str | None = None,
        maas_api_key: str | Secret[str] | None = None,
        interval: float | timedelta = 20,
        timeout: float | timedelta = 24 * 3600,
    ) -> Self:
        """A driver over the servers that `MAAS_URL`, `MAAS_API_KEY`, `PALETTE_URL`, `PALETTE_API_KEY` and `PALETTE_PROJECT` name.

        Args:
            maas_endpoint: MAAS's address as Palette's gateway sees it. Default `MAAS_URL`.
            maas_api_key: The key with which the gateway reaches MAAS. Needed only where the cloud account has to be created;
                Palette keeps it, so that your own is not taken for it.
            interval: The time between two looks at a running operation, in seconds or as timedelta.
            timeout: The longest an operation may take.
        """
        client: maas.Client | maas.AsyncClient = maas.AsyncClient.from_env() if cls._awaited else maas.Client.from_env()
        clusters: palette.Client | palette.AsyncClient = palette.AsyncClient.from_env() if cls._awaited else palette.Client.from_env()
        return cls(client, clusters, maas_endpoint=maas_endpoint, maas_api_key=maas_api_key, interval=interval, timeout=timeout)

    def _begin(
        self,
        name: str,
        asked: object,
        kind: type[T],
        limits: dict[str, Any],
        hooks: Mapping[str, Callable[[NodeSeen], Any]] | None = None,
    ) -> Operation[T]:
        hooks = dict(hooks or {})
        return Operation(self._native.start(name, asked, list(hooks), limits), kind, name, Hooks(hooks), self._awaited)

    @classmethod
    @decisive("kubeconfig", "context")
    def cluster_api(
        cls,
        *,
        maas: maas.Client | maas.AsyncClient,
        kubeconfig: str | os.PathLike[str] | None = None,
        context: str | None = None,
        namespace: str | None = None,
        interval: float | timedelta = 20,
        timeout: float | timedelta = 24 * 3600,
    ) -> Self:
        """A driver for clusters without Palette: Cluster API carries them out, with its provider for MAAS.

        `check()`, `preview()`, `apply()`, `delete()`, `describe()` and `kubeconfig()` take the same documents and answer alike.

        Args:
            maas: The MAAS whose machines the provider uses. Its clock is the driver's.
            kubeconfig: That of the management cluster. Default what `kubectl` reads: the files in `KUBECONFIG`, or
                `~/.kube/config`, and in a pod its service account.
            context: The context in it. Default the current one.
            namespace: Where the objects of clusters are; made if there is none. Default that of the context, or else `default`.
            interval: The time between two looks at a running operation, in seconds or as timedelta.
            timeout: The longest an operation may take.
        """
        places = {"kubeconfig": None if kubeconfig is None else os.fspath(kubeconfig), "context": context, "namespace": namespace}
        management = {name: place for name, place in places.items() if place is not None}
        watch = {"interval_ms": _milliseconds("interval", interval), "timeout_ms": _milliseconds("timeout", timeout)}
        try:
            client = maas._client
        except AttributeError:
            raise errors.InvalidInputError(f"`maas`: expected a client of MAAS, not {maas!r}") from None
        driver = cls.__new__(cls)
        driver._native = _native.Driver.cluster_api(client, cls._awaited, watch, management)
        return driver

    @checked
    def apply(
        self,
        document: Document,
        *,
        approve_repave: bool = False,
        wait_for_approval: bool = False,
        despite_blockers: bool = False,
        agreed: Agreed = ANY,
        max_lost: int | str = ANY,
        timeout: float | timedelta | None = None,
    ) -> Operation[AppliedCluster]:
        """Creates the cluster, makes the one that there is as described, or goes on with what an earlier run left.

        It can be called again at any time: what is done already is not done twice. To have it do what you have seen, and nothing else:

        ```python
        preview = driver.preview(document)
        print(preview)
        driver.apply(document, agreed=preview).result()
        ```

        Args:
            document: The cluster as it should be.
            approve_repave: Whether to approve that nodes are replaced. Otherwise a call that would replace any ends with
                `RefusedError` and the code `APPROVAL_NEEDED` before it changes anything: `details["replaces"]` has their names.
                Nodes that an approved call has left to replace need no second approval.
            wait_for_approval: Whether to wait until somebody approves it in Palette, which asks only where a profile changes.
            despite_blockers: As for `update()`.
            agreed: A preview or its `agreement`, also from a saved plan. It approves the replacements that it names. What would need
                more ends with `RefusedError` and the code `PLAN_CHANGED`.
            max_lost: How many machines in use may be lost, such as 2 or `"20%"` of them. If it would be more, the call ends with `RefusedError` and the
                code `TOO_MANY_LOST` before it changes anything. It comes before `max_lost` of the document.
            timeout: The longest time for the whole operation, in seconds, instead of the driver's. What it has begun goes on then, and the
                same call takes it up again.
        """
        options = {
            "approve_repave": approve_repave,
            "wait_for_approval": wait_for_approval,
            "despite_blockers": despite_blockers,
        }
        return self._begin("apply", [_written(document), options], AppliedCluster, _limits(timeout, agreed, max_lost))

    @checked
    def create(self, document: Document, *, agreed: Agreed = ANY, timeout: float | timedelta | None = None) -> Operation[CreatedCluster]:
        """Creates the cluster and watches it until it is running, healthy and all of its nodes are ready.

        `agreed` and `timeout` are those of `apply()`.
        """
        return self._begin("create", _written(document), CreatedCluster, _limits(timeout, agreed))

    @checked
    def update(
        self,
        document: Document,
        *,
        approve_repave: bool = False,
        despite_blockers: bool = False,
        agreed: Agreed = ANY,
        max_lost: int | str = ANY,
        timeout: float | timedelta | None = None,
    ) -> Operation[UpdatedCluster]:
        """Makes the cluster as the document describes it, and compares what happened with the plan.

        If nothing differs but the cluster is not there yet, because its creation or an earlier update was left, it waits
        for that.

        Args:
            document: The cluster as it should be.
            approve_repave: Whether to approve that nodes are replaced, if Palette asks. Otherwise the update waits until
                somebody does.
            despite_blockers: Whether to begin although the plan has a blocker, such as too few machines: Palette then waits
                until it is gone. Otherwise `RefusedError`, before anything is changed.
            agreed: As for `apply()`.
            max_lost: As for `apply()`.
            timeout: As for `apply()`.
        """
        options = {"approve_repave": approve_repave, "despite_blockers": despite_blockers}
        return self._begin("update", [_written(document), options], UpdatedCluster, _limits(timeout, agreed, max_lost))

    @checked
    def delete(self, cluster: str | Document, *, agreed: Agreed = ANY, timeout: float | timedelta | None = None) -> Operation[DeletedCluster]:
        """Deletes a cluster and the cloud account that was made for it, waits until MAAS has every machine back, and looks whether anything is
        left over.

        It takes the name or the document. One that is still being provisioned is refused: see `abort()`.

        Args:
            cluster: The cluster's name, or its document.
            agreed: What `preview_delete()` has shown, or its `agreement`. If more would be lost by now, the call ends with `RefusedError` and the code
                `PLAN_CHANGED`, and nothing is deleted.
            timeout: That of `apply()`.
        """
        return self._begin("delete", _name_of(cluster), DeletedCluster, _limits(timeout, agreed))

    @checked
    def service(
        self,
        cluster: str | Document,
        *,
        tests: Sequence[str] = (),
        parameters: Mapping[str, Mapping[str, str]] | None = None,
        pools: Sequence[str] = (),
        max_parallel: int = 1,
        between: float | timedelta = 0,
        older_than: float | timedelta | None = None,
        allow_power_cut: bool = False,
        before_service: Hook | None = None,
        after_service: Hook | None = None,
        shut_down: Hook | None = None,
        agreed: Agreed = ANY,
        timeout: float | timedelta | None = None,
    ) -> Operation[ServicedPools]:
        """Restarts the workers of a running cluster in turns, or has MAAS test them, while the others carry on.

        Each one is drained first, and neither a health check nor the provider replaces it while it is away. The first failure stops the rest, and
        that server stays out of service. The same call goes on after an interruption, or once the server was mended, with those that are left.
        Through Palette servers are restarted and not tested.

        Args:
            cluster: The cluster's name, or its document.
            tests: Names or tags of MAAS's testing scripts. Without any, the servers are restarted.
            parameters: What the scripts take: `{"firmware-r740": {"version": "2.19"}}`.
            pools: The worker pools, by name; all without any.
            max_parallel: So many servers may be away at the same time, with those that are locked, in maintenance, or out of service for another call.
            between: The pause after each server, in seconds or as timedelta.
            older_than: Only servers that have not passed all of the tests for this time, in seconds or as timedelta.
            allow_power_cut: Whether servers may lose their power while their systems run, if neither MAAS nor `shut_down` can have these shut down.
                Without it they are refused.
            before_service: Is called with a server before it is taken out of service. If it raises, the server stays, and no further one has its turn.
            after_service: Is called once that server is in service again.
            shut_down: Is called to have the system of a drained server shut down that MAAS cannot ask, for example by `ssh … poweroff`.
            agreed: What `preview_service()` has shown for the same arguments, or its `agreement`: no other server is switched off.
            timeout: That of `apply()`.
        """
        options = _service(tests, parameters, pools, max_parallel, between, older_than, allow_power_cut)
        given = {"before_service": before_service, "after_service": after_service, "shut_down": shut_down}
        hooks = checked_hooks(given, self._awaited, "Driver")
        return self._begin("service", [_name_of(cluster), options], ServicedPools, _limits(timeout, agreed), hooks)

    @checked
    def repair(
        self,
        cluster: str | Document,
        *,
        machines: Sequence[str] = (),
        allowed: Mapping[str, Any] | None = None,
        watch: bool = False,
        before_service: Hook | None = None,
        after_service: Hook | None = None,
        shut_down: Hook | None = None,
        timeout: float | timedelta | None = None,
    ) -> Operation[RepairedServers]:
        """Brings workers of a running cluster back that do not answer any more, and does what labels on their nodes ask for.

        Args:
            cluster: The cluster's name, or its document.
            machines: Host names of servers that are repaired now, whatever they answer.
            allowed: What may be done with silent servers, as `repair` in a pool's document: `{"restart_after_s": 600, "power_cycle_after_s": 1800}`.
            watch: Whether it goes on until it is stopped.
            before_service: Is called with a server before it is taken out of service. If it raises, the server stays.
            after_service: Is called once that server is in service again.
            shut_down: Is called to have the system of a drained server shut down that MAAS cannot ask.
            timeout: That of `apply()`.
        """
        given = {"before_service": before_service, "after_service": after_service, "shut_down": shut_down}
        hooks = checked_hooks(given, self._awaited, "Driver")
        return self._begin("repair", [_name_of(cluster), _repair(machines, allowed, watch)], RepairedServers, _limits(timeout), hooks)

    @checked
    def abort(self, cluster: str | Document, *, timeout: float | timedelta | None = None) -> Operation[DeletedCluster]:
        """Stops a cluster that is still being provisioned and gives everything back. `timeout` is that of `apply()`."""
        return self._begin("abort", _name_of(cluster), DeletedCluster, _limits(timeout))

    @checked
    def force_delete(self, cluster: str | Document, *, reason: str) -> Operation[DeletedCluster]:
        """Declares a cluster deleted that has been Deleting for at least 15 minutes. Machines stay behind and are named.

        Only administrators of the tenant or of the project may: Palette is asked what the key is.

        Args:
            cluster: The cluster's name, or its document.
            reason: Why, for the record.
        """
        return self._begin("force_delete", [_name_of(cluster), reason], DeletedCluster, _limits())

    @checked
    def delete_gateway(
        self, gateway: str | Gateway, *, agreed: Agreed = ANY, timeout: float | timedelta | None = None
    ) -> Operation[DeletedCluster]:
        """Deletes a private cloud gateway and waits until MAAS has its machines back.

        It takes the name or the document. Machines that do not come back are in `leftovers`, with the command that releases them.
        `agreed` is what `preview_delete_gateway()` has shown, and `timeout` that of `apply()`.
        """
        return self._begin("delete_gateway", _name_of(gateway), DeletedCluster, _limits(timeout, agreed))

    @checked
    def install_gateway(
        self, gateway: Gateway, *, manifest: str | os.PathLike[str], agreed: Agreed = ANY, timeout: float | timedelta | None = None
    ) -> Operation[InstalledGateway]:
        """Installs a private cloud gateway and waits until it can take on work: about forty minutes.

        The same call goes on with an installation that was broken off.

        Args:
            gateway: The gateway as it should be.
            manifest: The file for what has to be applied to a small cluster that reaches Palette and MAAS (`kind create
                cluster` will do). The event of the kind `apply_manifest` says when. It holds secrets.
            agreed: A plan that `palette-maas plan gateway.yaml -o json` has saved: no more machines are taken.
            timeout: As for `apply()`.
        """
        given = [_written(gateway), os.fspath(manifest)]
        return self._begin("install_gateway", given, InstalledGateway, _limits(timeout, agreed))


def _answered(answers: dict[str, Any], question: GatewayQuestion, answer: Any) -> None:
    if answer is BACK:
        answers.pop(question.path, None)
        answers.pop(str(question.get("before")), None)
    else:
        answers[question.path] = answer


class Driver(_Driver):
    """Checks, creates, rolls and deletes clusters through Palette, on machines of one MAAS region.

    It keeps nothing between calls: what it knows it reads from the two servers.
    """

    __slots__ = ()

    def check(self, document: Document | Gateway) -> Preflight:
        """Looks at everything that `apply()` needs, whether the cluster exists or not, and says everything that it found at once.

        It takes the document of a cluster or of a gateway, and changes nothing. Of a cluster that exists only that is an error which keeps it from
        becoming as described. Through Cluster API, what a management cluster would say that does not answer is skipped.
        """
        return given(Preflight, self._native.ask("check", _written(document)))

    def preflight(self, document: Document) -> Preflight:
        """Looks at everything that `create()` needs, for a cluster that must not exist yet, and says everything at once. Changes nothing."""
        return given(Preflight, self._native.ask("preflight", _written(document)))

    def preview(self, document: Document) -> ClusterPreview:
        """What `apply()` would do, whether the cluster exists or not: which nodes it replaces, whether that needs an approval, the plan.

        Changes nothing. What stands in the way is in `blockers`.
        """
        return given(ClusterPreview, self._native.ask("preview", _written(document)))

    def preview_delete(self, cluster: str | Document) -> DeletionPreview:
        """What `delete()` would give back, to agree to: `driver.delete("lab", agreed=preview)`. Changes nothing. What stands in the way is in `blockers`."""
        return given(DeletionPreview, self._native.ask("preview_delete", _name_of(cluster)))

    def preview_service(
        self,
        cluster: str | Document,
        *,
        tests: Sequence[str] = (),
        parameters: Mapping[str, Mapping[str, str]] | None = None,
        pools: Sequence[str] = (),
        max_parallel: int = 1,
        between: float | timedelta = 0,
        older_than: float | timedelta | None = None,
        allow_power_cut: bool = False,
        shut_down: Hook | None = None,
    ) -> ServicePreview:
        """What `service()` would do with these arguments. Changes nothing, and calls nothing. What stands in the way is in `blockers`."""
        options = _service(tests, parameters, pools, max_parallel, between, older_than, allow_power_cut)
        return given(ServicePreview, self._native.ask("preview_service", [_name_of(cluster), options, ["shut_down"] if shut_down else []]))

    def preview_repair(
        self, cluster: str | Document, *, machines: Sequence[str] = (), allowed: Mapping[str, Any] | None = None
    ) -> RepairPreview:
        """Which workers do not answer, and what `repair()` would do with these arguments. Changes nothing."""
        return given(RepairPreview, self._native.ask("preview_repair", [_name_of(cluster), _repair(machines, allowed, False)]))

    def preview_update(self, document: Document) -> UpdatePreview:
        """What differs between the cluster and the document, and the plan of the update. Changes nothing."""
        return given(UpdatePreview, self._native.ask("preview_update", _written(document)))

    def observe(self, cluster: str | Document) -> World:
        """What both servers show of a cluster, as the world that the engine judges: `lifecycle.preview(world, request)` says what would happen.

        It takes the name of a running cluster, or the document of one that need not exist yet.
        """
        asked = _written(cluster) if isinstance(cluster, Mapping) else _name_of(cluster)
        return cast(World, self._native.ask("observe", asked))

    def describe(self, cluster: str) -> ClusterDocument:
        """The document of the running cluster of this name: applying it changes nothing, and `to_yaml()` writes it."""
        return cast(ClusterDocument, ClusterDocument._shaped(self._native.ask("describe", _name_of(cluster))))

    def status(self, cluster: str | Document) -> Look:
        """The nodes and machines of a cluster as they are now, and its state."""
        return given(Look, self._native.ask("status", _name_of(cluster)))

    def nodes(self, cluster: str | Document) -> list[NodeSeen]:
        """The nodes of a cluster as they are now."""
        return self.status(cluster).nodes

    def kubeconfig(self, cluster: str | Document) -> Secret[str]:
        """The kubeconfig of a cluster, with the rights of an administrator. It prints as `***`; `expose()` reads it."""
        return cast("Secret[str]", self._native.kubeconfig(_name_of(cluster)))

    def read_back(self, created: Sequence[Resource | Mapping[str, Any]]) -> list[Resource]:
        """Which of these things exist now, with the machines that an existing cluster holds: for after an interruption."""
        return given(list[Resource], self._native.ask("read_back", created))

    def preflight_gateway(self, gateway: Gateway) -> Preflight:
        """Looks at everything that the installation of a gateway needs and says everything at once. Changes nothing."""
        return given(Preflight, self._native.ask("preflight_gateway", _written(gateway)))

    def preview_delete_gateway(self, gateway: str | Gateway) -> DeletionPreview:
        """What `delete_gateway()` would give back, to agree to. Changes nothing. What stands in the way is in `blockers`."""
        return given(DeletionPreview, self._native.ask("preview_delete_gateway", _name_of(gateway)))

    def guide_gateway(self, ask: Callable[[GatewayQuestion], Any]) -> GatewayDocument:
        """Asks what the vendor's installer asks, with what really exists to choose from, and gives the document of the answers.

        Args:
            ask: Gets a question, with what was wrong with the last answer to it, and returns the answer, or `BACK`.
        """
        answers: dict[str, Any] = {}
        while "ask" in (step := self._native.ask("gateway_question", answers)):
            question = given(GatewayQuestion, step["ask"])
            answer = ask(question)
            if inspect.iscoroutine(answer):
                answer.close()
                raise errors.InvalidInputError("`ask` is a coroutine function: AsyncDriver awaits it, Driver cannot")
            _answered(answers, question, answer)
        return cast(GatewayDocument, GatewayDocument._shaped(step["done"]))

    def vendor_installers(self, gateway: Gateway) -> list[str]:
        """What to type and to answer in the vendor's own installers: the command line of today and the container of 2021."""
        return given(list[str], self._native.ask("vendor_installers", _written(gateway)))


class AsyncDriver(_Driver):
    """The same as `Driver`, whose questions are coroutines."""

    __slots__ = ()

    _awaited = True

    async def check(self, document: Document | Gateway) -> Preflight:
        """Looks at everything that `apply()` needs, whether the cluster exists or not, and says everything that it found at once.

        It takes the document of a cluster or of a gateway, and changes nothing. Of a cluster that exists only that is an error which keeps it from
        becoming as described. Through Cluster API, what a management cluster would say that does not answer is skipped.
        """
        return given(Preflight, await self._native.ask("check", _written(document)))

    async def preflight(self, document: Document) -> Preflight:
        """Looks at everything that `create()` needs, for a cluster that must not exist yet, and says everything at once. Changes nothing."""
        return given(Preflight, await self._native.ask("preflight", _written(document)))

    async def preview(self, document: Document) -> ClusterPreview:
        """What `apply()` would do, whether the cluster exists or not: which nodes it replaces, whether that needs an approval, the plan.

        Changes nothing. What stands in the way is in `blockers`.
        """
        return given(ClusterPreview, await self._native.ask("preview", _written(document)))

    async def preview_delete(self, cluster: str | Document) -> DeletionPreview:
        """What `delete()` would give back, to agree to: `driver.delete("lab", agreed=preview)`. Changes nothing. What stands in the way is in `blockers`."""
        return given(DeletionPreview, await self._native.ask("preview_delete", _name_of(cluster)))

    async def preview_service(
        self,
        cluster: str | Document,
        *,
        tests: Sequence[str] = (),
        parameters: Mapping[str, Mapping[str, str]] | None = None,
        pools: Sequence[str] = (),
        max_parallel: int = 1,
        between: float | timedelta = 0,
        older_than: float | timedelta | None = None,
        allow_power_cut: bool = False,
        shut_down: Hook | None = None,
    ) -> ServicePreview:
        """What `service()` would do with these arguments. Changes nothing, and calls nothing. What stands in the way is in `blockers`."""
        options = _service(tests, parameters, pools, max_parallel, between, older_than, allow_power_cut)
        return given(ServicePreview, await self._native.ask("preview_service", [_name_of(cluster), options, ["shut_down"] if shut_down else []]))

    async def preview_repair(
        self, cluster: str | Document, *, machines: Sequence[str] = (), allowed: Mapping[str, Any] | None = None
    ) -> RepairPreview:
        """Which workers do not answer, and what `repair()` would do with these arguments. Changes nothing."""
        return given(RepairPreview, await self._native.ask("preview_repair", [_name_of(cluster), _repair(machines, allowed, False)]))

    async def preview_update(self, document: Document) -> UpdatePreview:
        """What differs between the cluster and the document, and the plan of the update. Changes nothing."""
        return given(UpdatePreview, await self._native.ask("preview_update", _written(document)))

    async def observe(self, cluster: str | Document) -> World:
        """What both servers show of a cluster, as the world that the engine judges: `lifecycle.preview(world, request)` says what would happen.

        It takes the name of a running cluster, or the document of one that need not exist yet.
        """
        asked = _written(cluster) if isinstance(cluster, Mapping) else _name_of(cluster)
        return cast(World, await self._native.ask("observe", asked))

    async def describe(self, cluster: str) -> ClusterDocument:
        """The document of the running cluster of this name: applying it changes nothing, and `to_yaml()` writes it."""
        return cast(ClusterDocument, ClusterDocument._shaped(await self._native.ask("describe", _name_of(cluster))))

    async def status(self, cluster: str | Document) -> Look:
        """The nodes and machines of a cluster as they are now, and its state."""
        return given(Look, await self._native.ask("status", _name_of(cluster)))

    async def nodes(self, cluster: str | Document) -> list[NodeSeen]:
        """The nodes of a cluster as they are now."""
        return (await self.status(cluster)).nodes

    async def kubeconfig(self, cluster: str | Document) -> Secret[str]:
        """The kubeconfig of a cluster, with the rights of an administrator. It prints as `***`; `expose()` reads it."""
        return cast("Secret[str]", await self._native.kubeconfig(_name_of(cluster)))

    async def read_back(self, created: Sequence[Resource | Mapping[str, Any]]) -> list[Resource]:
        """Which of these things exist now, with the machines that an existing cluster holds: for after an interruption."""
        return given(list[Resource], await self._native.ask("read_back", created))

    async def preflight_gateway(self, gateway: Gateway) -> Preflight:
        """Looks at everything that the installation of a gateway needs and says everything at once. Changes nothing."""
        return given(Preflight, await self._native.ask("preflight_gateway", _written(gateway)))

    async def preview_delete_gateway(self, gateway: str | Gateway) -> DeletionPreview:
        """What `delete_gateway()` would give back, to agree to. Changes nothing. What stands in the way is in `blockers`."""
        return given(DeletionPreview, await self._native.ask("preview_delete_gateway", _name_of(gateway)))

    async def guide_gateway(self, ask: Callable[[GatewayQuestion], Any]) -> GatewayDocument:
        """Asks what the vendor's installer asks, with what really exists to choose from, and gives the document of the answers.

        Args:
            ask: Gets a question, with what was wrong with the last answer to it, and returns the answer, or `BACK`. A coroutine function is awaited.
        """
        answers: dict[str, Any] = {}
        while "ask" in (step := await self._native.ask("gateway_question", answers)):
            question = given(GatewayQuestion, step["ask"])
            answer = ask(question)
            _answered(answers, question, await answer if inspect.isawaitable(answer) else answer)
        return cast(GatewayDocument, GatewayDocument._shaped(step["done"]))

    async def vendor_installers(self, gateway: Gateway) -> list[str]:
        """What to type and to answer in the vendor's own installers: the command line of today and the container of 2021."""
        return given(list[str], await self._native.ask("vendor_installers", _written(gateway)))
