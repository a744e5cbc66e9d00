# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any, Literal

from .. import maas
from .._calls import Calls, Handle, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model, other_name
from .._native import ANY

__dir__ = _module_dir(__name__)


ResultType = Literal["Commissioning", "Installation", "Testing", "Release", "Deployment"]
"""The phase that a set of script results belongs to.

A newer server may return other values.

* `Commissioning`: Results of commissioning.
* `Installation`: Results of installing the operating system.
* `Testing`: Results of hardware tests.
* `Release`: Results of release scripts.
* `Deployment`: Results of deployment scripts (MAAS 3.8 or newer).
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
"""A `ResultType` as an argument: either its display name or its name in the API."""


class NodeResult(Model):
    """A script result in the legacy format used before MAAS 2.3."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The ID of the script result."""
        return self._get("id")

    @property
    def name(self) -> str:
        """The script's name."""
        return self._get("name")

    @property
    def script_result(self) -> int:
        """The exit status of the script."""
        return self._get("script_result")

    @property
    def result_type(self) -> int:
        """The phase that the script ran in: 0 for commissioning, 1 for installation, 2 for testing."""
        return self._get("result_type")

    @property
    def node(self) -> maas.Reference | None:
        """The node that the script ran on."""
        return self._get("node")

    @property
    def data(self) -> str:
        """The script's output, base64-encoded."""
        return self._get("data")

    @property
    def created(self) -> datetime | None:
        """When the script result was created."""
        return self._get("created")

    @property
    def updated(self) -> datetime | None:
        """When the result was last modified."""
        return self._get("updated")

    @property
    def resource_uri(self) -> str:
        """The API path of the result."""
        return self._get("resource_uri")


class ScriptResult(Model):
    """The result of one script."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The ID of the script result."""
        return self._get("id")

    @property
    def name(self) -> str:
        """The script's name."""
        return self._get("name")

    @property
    def status(self) -> maas.ScriptStatus:
        """The status of the script run."""
        return self._get("status")

    @property
    def status_name(self) -> str:
        """The display name of the script status (`status`)."""
        return self._get("status_name")

    @property
    def exit_status(self) -> int | None:
        """The exit status of the script."""
        return self._get("exit_status")

    @property
    def created(self) -> datetime | None:
        """When the script result was created."""
        return self._get("created")

    @property
    def updated(self) -> datetime | None:
        """When the script result was last modified."""
        return self._get("updated")

    @property
    def started(self) -> datetime | None:
        """When the script started."""
        return self._get("started")

    @property
    def ended(self) -> datetime | None:
        """When the script finished."""
        return self._get("ended")

    @property
    def runtime(self) -> str:
        """How long the script ran, as `H:MM:SS`."""
        return self._get("runtime")

    @property
    def estimated_runtime(self) -> str:
        """The script's estimated run time, as `H:MM:SS`."""
        return self._get("estimated_runtime")

    @property
    def starttime(self) -> float | None:
        """When the script started, as a Unix timestamp in seconds."""
        return self._get("starttime")

    @property
    def endtime(self) -> float | None:
        """When the script finished, as a Unix timestamp in seconds."""
        return self._get("endtime")

    @property
    def parameters(self) -> dict[str, Any]:
        """The parameters that the script ran with, keyed by name."""
        return self._get("parameters")

    @property
    def script_id(self) -> int | None:
        """The ID of the script that produced this result."""
        return self._get("script_id")

    @property
    def script_revision_id(self) -> int | None:
        """The ID of the script revision that ran."""
        return self._get("script_revision_id")

    @property
    def suppressed(self) -> bool:
        """Whether a failure of this script is suppressed (ignored)."""
        return self._get("suppressed")

    @property
    def output(self) -> str | None:
        """The combined stdout and stderr, base64-encoded. Set only if output was requested."""
        return self._get("output")

    @property
    def stdout(self) -> str | None:
        """The standard output, base64-encoded. Set only if output was requested."""
        return self._get("stdout")

    @property
    def stderr(self) -> str | None:
        """The standard error output, base64-encoded. Set only if output was requested."""
        return self._get("stderr")

    @property
    def result(self) -> str | None:
        """The script's YAML results, base64-encoded. Set only if output was requested."""
        return self._get("result")


class ScriptSet(Model):
    """The results of scripts that ran together."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The ID of the script set."""
        return self._get("id")

    @property
    def system_id(self) -> str:
        """The system ID of the machine."""
        return self._get("system_id")

    @property
    def kind(self) -> ResultType:
        """The phase that the scripts ran in, such as commissioning or testing."""
        return self._get("kind")

    @property
    def type_name(self) -> str:
        """The display name of the script set's type (`kind`)."""
        return self._get("type_name")

    @property
    def status(self) -> maas.ScriptStatus:
        """The overall status, which is the worst status of any script in the set."""
        return self._get("status")

    @property
    def status_name(self) -> str:
        """The display name of the script status (`status`)."""
        return self._get("status_name")

    @property
    def started(self) -> datetime | None:
        """When the first script in the set started."""
        return self._get("started")

    @property
    def ended(self) -> datetime | None:
        """When the last script in the set finished."""
        return self._get("ended")

    @property
    def runtime(self) -> str:
        """How long the set of scripts ran, as `H:MM:SS`."""
        return self._get("runtime")

    @property
    def last_ping(self) -> datetime | None:
        """When the machine last contacted MAAS during the run."""
        return self._get("last_ping")

    @property
    def results(self) -> list[ScriptResult]:
        """The result of each script in the set."""
        return self._get("results")

    @property
    def resource_uri(self) -> str:
        """The API path of the script set."""
        return self._get("resource_uri")

    @other_name
    def type(self) -> ResultType:
        """The same as `kind`."""
        return self.kind


class NodeResults(Calls):
    """Reads script results through the legacy API from before MAAS 2.3. Use `ScriptResults` instead."""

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
        """Lists the results of commissioning and other scripts.

        Args:
            system_id: Only results for nodes with these system IDs.
            name: Only results of scripts with these names.
            result_type: Only results from this phase: 0 for commissioning, 1 for installation, 2 for testing.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("NodeResults.list", {
            "system_id": system_id,
            "name": name,
            "result_type": result_type,
            "extra": extra,
        }, timeout)


class AsyncNodeResults(Calls):
    """Reads script results through the legacy API from before MAAS 2.3. Use `ScriptResults` instead."""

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
        """Lists the results of commissioning and other scripts.

        Args:
            system_id: Only results for nodes with these system IDs.
            name: Only results of scripts with these names.
            result_type: Only results from this phase: 0 for commissioning, 1 for installation, 2 for testing.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("NodeResults.list", {
            "system_id": system_id,
            "name": name,
            "result_type": result_type,
            "extra": extra,
        }, timeout)


class ScriptResults(Handle):
    """Manages the script results of a node. Identify a script set by ID, or as `current-commissioning`, `current-testing`
    or `current-installation`.
    """

    __slots__ = ()

    _definition = "ScriptResults"

    @property
    def system_id(self) -> str:
        """The identifier of the `Machine`."""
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
        """Lists the script sets that match the filter, newest first.

        Args:
            kind: Only results from this phase, such as commissioning or testing.
            hardware_type: Only results of scripts for this hardware category.
            include_output: Whether to include the scripts' output.
            filters: Only results that match these script names, script tags or device names, such as `sda`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Gets a set of script results.

        Args:
            hardware_type: Only results of scripts for this hardware category.
            include_output: Whether to include the scripts' output.
            filters: Only results that match these script names, script tags or device names, such as `sda`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Sets whether failed script results are suppressed. Requires an administrator.

        Args:
            suppressed: Whether to suppress (ignore) failures of the selected scripts.
            hardware_type: Only results of scripts for this hardware category.
            include_output: Whether to include the scripts' output in the response.
            filters: Only results that match these script names, script tags or device names, such as `sda`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Deletes a set of script results. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if it is the node's current script set.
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
        """Downloads script output as text or as an archive.

        Args:
            hardware_type: Only results of scripts for this hardware category.
            filters: Only results that match these script names, script tags or device names, such as `sda`.
            output: The output to download: `combined` (the default), `stdout`, `stderr`, `result` or `all`.
            filetype: The download format: `txt` (the default) or `tar.xz`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
    """Manages the script results of a node. Identify a script set by ID, or as `current-commissioning`, `current-testing`
    or `current-installation`.
    """

    __slots__ = ()

    _definition = "ScriptResults"

    @property
    def system_id(self) -> str:
        """The identifier of the `Machine`."""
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
        """Lists the script sets that match the filter, newest first.

        Args:
            kind: Only results from this phase, such as commissioning or testing.
            hardware_type: Only results of scripts for this hardware category.
            include_output: Whether to include the scripts' output.
            filters: Only results that match these script names, script tags or device names, such as `sda`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Gets a set of script results.

        Args:
            hardware_type: Only results of scripts for this hardware category.
            include_output: Whether to include the scripts' output.
            filters: Only results that match these script names, script tags or device names, such as `sda`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Sets whether failed script results are suppressed. Requires an administrator.

        Args:
            suppressed: Whether to suppress (ignore) failures of the selected scripts.
            hardware_type: Only results of scripts for this hardware category.
            include_output: Whether to include the scripts' output in the response.
            filters: Only results that match these script names, script tags or device names, such as `sda`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Deletes a set of script results. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if it is the node's current script set.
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
        """Downloads script output as text or as an archive.

        Args:
            hardware_type: Only results of scripts for this hardware category.
            filters: Only results that match these script names, script tags or device names, such as `sda`.
            output: The output to download: `combined` (the default), `stdout`, `stderr`, `result` or `all`.
            filetype: The download format: `txt` (the default) or `tar.xz`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
