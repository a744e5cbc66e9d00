# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any, Literal

from .. import maas
from .._calls import Calls, Handle, checked
from .._model import Model, other_name
from .._native import ANY, List


ResultType = Literal["Commissioning", "Installation", "Testing", "Release", "Deployment"]
"""What a set of scripts was run for.

A newer server may know more of them.

* `Commissioning`: Commissioning.
* `Installation`: Installation of an operating system.
* `Testing`: Hardware tests.
* `Release`: Release.
* `Deployment`: Deployment (MAAS 3.8 or newer).
"""

ResultTypeName = Literal[
    "Commissioning",
    "Deployment",
    "Installation",
    "Release",
    "Testing",
    "commissioning",
    "deployment",
    "installation",
    "release",
    "testing",
]
"""What calls take for a `ResultType`: what people see, or the server's own name."""


class NodeResult(Model):
    """The result of a script, as it was shown before MAAS 2.3."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The number."""
        return self._get("id")

    @property
    def name(self) -> str:
        """The script's name."""
        return self._get("name")

    @property
    def script_result(self) -> int:
        """The exit status."""
        return self._get("script_result")

    @property
    def result_type(self) -> int:
        """0 for commissioning, 1 for installation, 2 for tests."""
        return self._get("result_type")

    @property
    def node(self) -> maas.Reference | None:
        """The node."""
        return self._get("node")

    @property
    def data(self) -> str:
        """What it wrote, in base64."""
        return self._get("data")

    @property
    def created(self) -> datetime | None:
        """When it came."""
        return self._get("created")

    @property
    def updated(self) -> datetime | None:
        """When it last changed."""
        return self._get("updated")

    @property
    def resource_uri(self) -> str:
        """Its path on the server."""
        return self._get("resource_uri")


class ScriptResult(Model):
    """The result of one script."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The number."""
        return self._get("id")

    @property
    def name(self) -> str:
        """The script's name."""
        return self._get("name")

    @property
    def status(self) -> maas.ScriptStatus:
        """How it ended."""
        return self._get("status")

    @property
    def status_name(self) -> str:
        """The same as the server shows it."""
        return self._get("status_name")

    @property
    def exit_status(self) -> int | None:
        """The exit status."""
        return self._get("exit_status")

    @property
    def created(self) -> datetime | None:
        """When it was made."""
        return self._get("created")

    @property
    def updated(self) -> datetime | None:
        """When it last changed."""
        return self._get("updated")

    @property
    def started(self) -> datetime | None:
        """When it began."""
        return self._get("started")

    @property
    def ended(self) -> datetime | None:
        """When it ended."""
        return self._get("ended")

    @property
    def runtime(self) -> str:
        """How long it took, as `H:MM:SS`."""
        return self._get("runtime")

    @property
    def estimated_runtime(self) -> str:
        """How long such a run takes as a rule, as `H:MM:SS`."""
        return self._get("estimated_runtime")

    @property
    def starttime(self) -> float | None:
        """When it began, in seconds since 1970."""
        return self._get("starttime")

    @property
    def endtime(self) -> float | None:
        """When it ended, in seconds since 1970."""
        return self._get("endtime")

    @property
    def parameters(self) -> dict[str, Any]:
        """What it was given, by name."""
        return self._get("parameters")

    @property
    def script_id(self) -> int | None:
        """The script's number."""
        return self._get("script_id")

    @property
    def script_revision_id(self) -> int | None:
        """The number of the script's revision."""
        return self._get("script_revision_id")

    @property
    def suppressed(self) -> bool:
        """Whether its failure does not count."""
        return self._get("suppressed")

    @property
    def output(self) -> str | None:
        """Everything it wrote, in base64, if it was asked for."""
        return self._get("output")

    @property
    def stdout(self) -> str | None:
        """What it wrote to its standard output, in base64, if it was asked for."""
        return self._get("stdout")

    @property
    def stderr(self) -> str | None:
        """What it wrote to its standard error, in base64, if it was asked for."""
        return self._get("stderr")

    @property
    def result(self) -> str | None:
        """The results that it wrote in YAML, in base64, if it was asked for."""
        return self._get("result")


class ScriptSet(Model):
    """The results of scripts that ran together."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The number."""
        return self._get("id")

    @property
    def system_id(self) -> str:
        """The machine's system id."""
        return self._get("system_id")

    @property
    def kind(self) -> ResultType:
        """What it was run for."""
        return self._get("kind")

    @property
    def type_name(self) -> str:
        """The same as the server shows it."""
        return self._get("type_name")

    @property
    def status(self) -> maas.ScriptStatus:
        """How it ended: as the worst of its scripts."""
        return self._get("status")

    @property
    def status_name(self) -> str:
        """The same as the server shows it."""
        return self._get("status_name")

    @property
    def started(self) -> datetime | None:
        """When it began."""
        return self._get("started")

    @property
    def ended(self) -> datetime | None:
        """When it ended."""
        return self._get("ended")

    @property
    def runtime(self) -> str:
        """How long it took, as `H:MM:SS`."""
        return self._get("runtime")

    @property
    def last_ping(self) -> datetime | None:
        """When the machine was last heard of."""
        return self._get("last_ping")

    @property
    def results(self) -> list[ScriptResult]:
        """The result of each script."""
        return self._get("results")

    @property
    def resource_uri(self) -> str:
        """Its path on the server."""
        return self._get("resource_uri")

    @other_name
    def type(self) -> ResultType:
        """The same as `kind`."""
        return self.kind


class NodeResults(Calls):
    """The results of scripts, as they were shown before MAAS 2.3; `ScriptResults` has replaced it."""

    __slots__ = ()

    @checked
    def list(
        self,
        *,
        system_id: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned] = ANY,
        name: str | Sequence[str] = ANY,
        result_type: int = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> List[NodeResult]:
        """The results of commissioning and other scripts.

        Args:
            system_id: The node's system id.
            name: The script's name.
            result_type: 0 for commissioning, 1 for installation, 2 for tests.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("NodeResults.list", {
            "system_id": system_id,
            "name": name,
            "result_type": result_type,
            "extra": extra,
        }, timeout)


class AsyncNodeResults(Calls):
    """The results of scripts, as they were shown before MAAS 2.3; `ScriptResults` has replaced it."""

    __slots__ = ()

    @checked
    async def list(
        self,
        *,
        system_id: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned] = ANY,
        name: str | Sequence[str] = ANY,
        result_type: int = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> List[NodeResult]:
        """The results of commissioning and other scripts.

        Args:
            system_id: The node's system id.
            name: The script's name.
            result_type: 0 for commissioning, 1 for installation, 2 for tests.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("NodeResults.list", {
            "system_id": system_id,
            "name": name,
            "result_type": result_type,
            "extra": extra,
        }, timeout)


class ScriptResults(Handle):
    """The results of the scripts of a machine. A result is named by its number, or `current-commissioning`, `current-testing` or
    `current-installation`.
    """

    __slots__ = ()

    _definition = "ScriptResults"

    @property
    def system_id(self) -> str:
        """The key of the `Machine`."""
        return self._keys["system_id"]

    @checked
    def list(
        self,
        *,
        kind: ResultTypeName = ANY,
        hardware_type: maas.HardwareTypeName = ANY,
        include_output: bool = ANY,
        filters: str | Sequence[str] = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> List[ScriptSet]:
        """All results that the filter lets through, the newest first.

        Args:
            kind: What the scripts were run for.
            hardware_type: What hardware they are for.
            include_output: Whether to add what they wrote.
            filters: Names and tags of scripts, and names of hardware such as `sda`.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such script result.
        """
        return self._client.invoke("ScriptResults.list", {
            "system_id": self.system_id,
            "kind": kind,
            "hardware_type": hardware_type,
            "include_output": include_output,
            "filters": filters,
            "extra": extra,
        }, timeout)

    @checked
    def get(
        self,
        result: int | str | ScriptSet,
        *,
        hardware_type: maas.HardwareTypeName = ANY,
        include_output: bool = ANY,
        filters: str | Sequence[str] = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> ScriptSet:
        """One result.

        Args:
            hardware_type: What hardware the scripts are for.
            include_output: Whether to add what they wrote.
            filters: Names and tags of scripts, and names of hardware such as `sda`.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such script result.
        """
        return self._client.invoke("ScriptResults.get", {
            "system_id": self.system_id,
            "result": result,
            "hardware_type": hardware_type,
            "include_output": include_output,
            "filters": filters,
            "extra": extra,
        }, timeout)

    @checked
    def update(
        self,
        result: int | str | ScriptSet,
        *,
        suppressed: bool | None = None,
        hardware_type: maas.HardwareTypeName | None = None,
        include_output: bool | None = None,
        filters: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> ScriptSet:
        """Lets failures count or not. Needs an administrator.

        Args:
            suppressed: Whether failures do not count.
            hardware_type: What hardware the scripts are for.
            include_output: Whether to answer what they wrote.
            filters: Names and tags of scripts, and names of hardware such as `sda`.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such script result.
        """
        return self._client.invoke("ScriptResults.update", {
            "system_id": self.system_id,
            "result": result,
            "suppressed": suppressed,
            "hardware_type": hardware_type,
            "include_output": include_output,
            "filters": filters,
            "extra": extra,
        }, timeout)

    @checked
    def delete(self, result: int | str | ScriptSet, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a result. Answers whether there was one. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` if it is the current one.
        """
        return self._client.invoke("ScriptResults.delete", {"system_id": self.system_id, "result": result}, timeout)

    @checked
    def download(
        self,
        result: int | str | ScriptSet,
        *,
        hardware_type: maas.HardwareTypeName = ANY,
        filters: str | Sequence[str] = ANY,
        output: str = ANY,
        filetype: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> bytes:
        """What the scripts wrote, as text or as an archive.

        Args:
            hardware_type: What hardware the scripts are for.
            filters: Names and tags of scripts, and names of hardware such as `sda`.
            output: `combined` (the default), `stdout`, `stderr`, `result` or `all`.
            filetype: `txt` (the default) or `tar.xz`.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such script result.
        """
        return self._client.invoke("ScriptResults.download", {
            "system_id": self.system_id,
            "result": result,
            "hardware_type": hardware_type,
            "filters": filters,
            "output": output,
            "filetype": filetype,
            "extra": extra,
        }, timeout)


class AsyncScriptResults(Handle):
    """The results of the scripts of a machine. A result is named by its number, or `current-commissioning`, `current-testing` or
    `current-installation`.
    """

    __slots__ = ()

    _definition = "ScriptResults"

    @property
    def system_id(self) -> str:
        """The key of the `Machine`."""
        return self._keys["system_id"]

    @checked
    async def list(
        self,
        *,
        kind: ResultTypeName = ANY,
        hardware_type: maas.HardwareTypeName = ANY,
        include_output: bool = ANY,
        filters: str | Sequence[str] = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> List[ScriptSet]:
        """All results that the filter lets through, the newest first.

        Args:
            kind: What the scripts were run for.
            hardware_type: What hardware they are for.
            include_output: Whether to add what they wrote.
            filters: Names and tags of scripts, and names of hardware such as `sda`.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such script result.
        """
        return await self._client.invoke("ScriptResults.list", {
            "system_id": self.system_id,
            "kind": kind,
            "hardware_type": hardware_type,
            "include_output": include_output,
            "filters": filters,
            "extra": extra,
        }, timeout)

    @checked
    async def get(
        self,
        result: int | str | ScriptSet,
        *,
        hardware_type: maas.HardwareTypeName = ANY,
        include_output: bool = ANY,
        filters: str | Sequence[str] = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> ScriptSet:
        """One result.

        Args:
            hardware_type: What hardware the scripts are for.
            include_output: Whether to add what they wrote.
            filters: Names and tags of scripts, and names of hardware such as `sda`.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such script result.
        """
        return await self._client.invoke("ScriptResults.get", {
            "system_id": self.system_id,
            "result": result,
            "hardware_type": hardware_type,
            "include_output": include_output,
            "filters": filters,
            "extra": extra,
        }, timeout)

    @checked
    async def update(
        self,
        result: int | str | ScriptSet,
        *,
        suppressed: bool | None = None,
        hardware_type: maas.HardwareTypeName | None = None,
        include_output: bool | None = None,
        filters: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> ScriptSet:
        """Lets failures count or not. Needs an administrator.

        Args:
            suppressed: Whether failures do not count.
            hardware_type: What hardware the scripts are for.
            include_output: Whether to answer what they wrote.
            filters: Names and tags of scripts, and names of hardware such as `sda`.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such script result.
        """
        return await self._client.invoke("ScriptResults.update", {
            "system_id": self.system_id,
            "result": result,
            "suppressed": suppressed,
            "hardware_type": hardware_type,
            "include_output": include_output,
            "filters": filters,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(self, result: int | str | ScriptSet, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a result. Answers whether there was one. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` if it is the current one.
        """
        return await self._client.invoke("ScriptResults.delete", {
            "system_id": self.system_id,
            "result": result,
        }, timeout)

    @checked
    async def download(
        self,
        result: int | str | ScriptSet,
        *,
        hardware_type: maas.HardwareTypeName = ANY,
        filters: str | Sequence[str] = ANY,
        output: str = ANY,
        filetype: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> bytes:
        """What the scripts wrote, as text or as an archive.

        Args:
            hardware_type: What hardware the scripts are for.
            filters: Names and tags of scripts, and names of hardware such as `sda`.
            output: `combined` (the default), `stdout`, `stderr`, `result` or `all`.
            filetype: `txt` (the default) or `tar.xz`.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such script result.
        """
        return await self._client.invoke("ScriptResults.download", {
            "system_id": self.system_id,
            "result": result,
            "hardware_type": hardware_type,
            "filters": filters,
            "output": output,
            "filetype": filetype,
            "extra": extra,
        }, timeout)
