# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

import builtins
from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any, Literal

from .._calls import Calls, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model, other_name
from .._native import ANY, UNSET

__dir__ = _module_dir(__name__)


HardwareType = Literal["Node", "CPU", "Memory", "Storage", "Network", "GPU"]
"""The hardware category of a script or device.

A newer server may return other values.

* `Node`: The node as a whole, not one type of hardware.
* `CPU`: CPU hardware.
* `Memory`: Memory (RAM) hardware.
* `Storage`: Storage hardware, such as disks.
* `Network`: Network hardware, such as NICs.
* `GPU`: GPU hardware.
"""

HardwareTypeName = Literal[
    "CPU",
    "GPU",
    "Memory",
    "Network",
    "Node",
    "Storage",
    "cpu",
    "gpu",
    "memory",
    "network",
    "node",
    "storage",
]
"""A `HardwareType` as an argument: either its display name or its name in the API."""


ScriptParallel = Literal["Disabled", "Run along other instances of this script", "Run along any other script."]
"""Whether a script can run in parallel with other scripts.

A newer server may return other values.

* `Disabled`: The script never runs in parallel with other scripts.
* `Run along other instances of this script`: The script can run in parallel with instances of itself for other devices.
* `Run along any other script.`: The script can run in parallel with any other script.
"""

ScriptParallelName = Literal[
    "Disabled",
    "Run along any other script.",
    "Run along other instances of this script",
    "any",
    "disabled",
    "instance",
]
"""A `ScriptParallel` as an argument: either its display name or its name in the API."""


ScriptType = Literal["Commissioning script", "Testing script", "Release script", "Deployment script"]
"""The phase in which a script runs.

A newer server may return other values.

* `Commissioning script`: The script runs during commissioning.
* `Testing script`: The script runs during hardware testing.
* `Release script`: Runs before a machine is released (MAAS 3.5 or newer).
* `Deployment script`: The script runs during deployment (MAAS 3.8 or newer).
"""

ScriptTypeName = Literal[
    "Commissioning script",
    "Deployment script",
    "Release script",
    "Testing script",
    "commissioning",
    "deployment",
    "release",
    "testing",
]
"""A `ScriptType` as an argument: either its display name or its name in the API."""


class CommissioningScript(Model):
    """A commissioning script in the legacy format used before MAAS 2.3."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The name of the commissioning script."""
        return self._get("name")

    @property
    def content(self) -> str:
        """The script content, base64-encoded."""
        return self._get("content")

    @property
    def deprecated(self) -> str:
        """A deprecation notice that names the API to use instead."""
        return self._get("deprecated")

    @property
    def resource_uri(self) -> str:
        """The API path of the commissioning script, without a trailing slash."""
        return self._get("resource_uri")


class Script(Model):
    """A script that MAAS runs on machines, for example during commissioning or testing."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The ID of the script."""
        return self._get("id")

    @property
    def name(self) -> str:
        """The unique name of the script."""
        return self._get("name")

    @property
    def title(self) -> str:
        """The display title of the script."""
        return self._get("title")

    @property
    def description(self) -> str:
        """A description of the script."""
        return self._get("description")

    @property
    def kind(self) -> ScriptType:
        """The phase in which the script runs."""
        return self._get("kind")

    @property
    def type_name(self) -> str:
        """The display name of the script's type (`kind`)."""
        return self._get("type_name")

    @property
    def hardware_type(self) -> HardwareType:
        """The hardware category that the script applies to."""
        return self._get("hardware_type")

    @property
    def hardware_type_name(self) -> str:
        """The display name of the hardware category (`hardware_type`)."""
        return self._get("hardware_type_name")

    @property
    def tags(self) -> list[str]:
        """Tags that can be used to select the script."""
        return self._get("tags")

    @property
    def parallel(self) -> ScriptParallel:
        """Whether the script can run in parallel with other scripts."""
        return self._get("parallel")

    @property
    def parallel_name(self) -> str:
        """The display name of `parallel`, which says whether the script can run alongside other scripts."""
        return self._get("parallel_name")

    @property
    def results(self) -> Any:
        """The definitions of the results that the script reports, keyed by name."""
        return self._get("results")

    @property
    def parameters(self) -> dict[str, Any]:
        """The parameters that the script accepts, keyed by name."""
        return self._get("parameters")

    @property
    def packages(self) -> dict[str, Any]:
        """The packages to install before the script runs, keyed by package source."""
        return self._get("packages")

    @property
    def timeout(self) -> str:
        """The script's time limit, as `H:MM:SS`."""
        return self._get("timeout")

    @property
    def destructive(self) -> bool:
        """Whether the script destroys data on the machine."""
        return self._get("destructive")

    @property
    def default(self) -> bool:
        """Whether the script is built into MAAS."""
        return self._get("default")

    @property
    def for_hardware(self) -> list[str]:
        """The hardware that the script applies to, as modalias strings or PCI or USB IDs."""
        return self._get("for_hardware")

    @property
    def may_reboot(self) -> bool:
        """Whether the script may reboot the machine."""
        return self._get("may_reboot")

    @property
    def recommission(self) -> bool:
        """Whether commissioning runs again after the script."""
        return self._get("recommission")

    @property
    def apply_configured_networking(self) -> bool:
        """Whether the machine's network configuration is applied before the script runs."""
        return self._get("apply_configured_networking")

    @property
    def history(self) -> list[ScriptRevision]:
        """The revisions of the script, newest first."""
        return self._get("history")

    @property
    def resource_uri(self) -> str:
        """The API path of the script, without a trailing slash."""
        return self._get("resource_uri")

    @other_name
    def type(self) -> ScriptType:
        """The same as `kind`."""
        return self.kind


class ScriptRevision(Model):
    """A revision of a script's content."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The ID of this revision of the script."""
        return self._get("id")

    @property
    def comment(self) -> str | None:
        """The comment on this revision of the script."""
        return self._get("comment")

    @property
    def created(self) -> datetime | None:
        """When this revision of the script was created."""
        return self._get("created")

    @property
    def data(self) -> str | None:
        """The script content of this revision, base64-encoded. MAAS returns the content only if you set `include_script`."""
        return self._get("data")


class CommissioningScripts(Calls):
    """Manages commissioning scripts through the legacy API from before MAAS 2.3. Use `Scripts` instead."""

    __slots__ = ()

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> builtins.list[str]:
        """Lists the names of all commissioning scripts. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("CommissioningScripts.list", {}, timeout)

    @checked
    def get(self, script: str | CommissioningScript | Script, *, timeout: float | timedelta | None = None) -> bytes:
        """Gets the content of a commissioning script. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such commissioning script.
        """
        return self._client.invoke("CommissioningScripts.get", {"script": script}, timeout)

    @checked
    def create(
        self,
        name: str,
        content: str | bytes,
        *,
        timeout: float | timedelta | None = None,
    ) -> CommissioningScript:
        """Creates a commissioning script. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("CommissioningScripts.create", {"name": name, "content": content}, timeout)

    @checked
    def update(
        self,
        script: str | CommissioningScript | Script,
        content: str | bytes,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces the content of a commissioning script. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such commissioning script.
        """
        self._client.invoke("CommissioningScripts.update", {"script": script, "content": content}, timeout)

    @checked
    def delete(self, script: str | CommissioningScript | Script, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a commissioning script. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such commissioning script.
        """
        return self._client.invoke("CommissioningScripts.delete", {"script": script}, timeout)


class AsyncCommissioningScripts(Calls):
    """Manages commissioning scripts through the legacy API from before MAAS 2.3. Use `Scripts` instead."""

    __slots__ = ()

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> builtins.list[str]:
        """Lists the names of all commissioning scripts. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("CommissioningScripts.list", {}, timeout)

    @checked
    async def get(
        self,
        script: str | CommissioningScript | Script,
        *,
        timeout: float | timedelta | None = None,
    ) -> bytes:
        """Gets the content of a commissioning script. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such commissioning script.
        """
        return await self._client.invoke("CommissioningScripts.get", {"script": script}, timeout)

    @checked
    async def create(
        self,
        name: str,
        content: str | bytes,
        *,
        timeout: float | timedelta | None = None,
    ) -> CommissioningScript:
        """Creates a commissioning script. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("CommissioningScripts.create", {"name": name, "content": content}, timeout)

    @checked
    async def update(
        self,
        script: str | CommissioningScript | Script,
        content: str | bytes,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces the content of a commissioning script. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such commissioning script.
        """
        await self._client.invoke("CommissioningScripts.update", {"script": script, "content": content}, timeout)

    @checked
    async def delete(
        self,
        script: str | CommissioningScript | Script,
        *,
        timeout: float | timedelta | None = None,
    ) -> bool:
        """Deletes a commissioning script. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such commissioning script.
        """
        return await self._client.invoke("CommissioningScripts.delete", {"script": script}, timeout)


class Scripts(Calls):
    """Manages the scripts that run during commissioning, testing and release."""

    __slots__ = ()

    @checked
    def list(
        self,
        *,
        kind: ScriptTypeName = ANY,
        hardware_type: HardwareTypeName = ANY,
        include_script: bool = ANY,
        filters: str | Sequence[str] = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> List[Script]:
        """Lists the scripts that match the filter.

        Args:
            kind: Only scripts that run in this phase.
            hardware_type: Only scripts for this hardware category.
            include_script: Whether to include the script content.
            filters: Only scripts with these names or tags.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("Scripts.list", {
            "kind": kind,
            "hardware_type": hardware_type,
            "include_script": include_script,
            "filters": filters,
            "extra": extra,
        }, timeout)

    @checked
    def get(
        self,
        script: str | CommissioningScript | Script,
        include_script: bool | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> Script:
        """Gets a script. Set `include_script` to include the content of its revisions.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such script.
        """
        return self._client.invoke("Scripts.get", {"script": script, "include_script": include_script}, timeout)

    @checked
    def create(
        self,
        name: str | None = None,
        script: str = UNSET,
        *,
        title: str | None = None,
        description: str | None = None,
        tags: str | Sequence[str] | None = None,
        kind: ScriptTypeName | None = None,
        hardware_type: HardwareTypeName | None = None,
        parallel: ScriptParallelName | None = None,
        time_limit: int | None = None,
        destructive: bool | None = None,
        comment: str | None = None,
        for_hardware: str | Sequence[str] | None = None,
        may_reboot: bool | None = None,
        recommission: bool | None = None,
        apply_configured_networking: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Script:
        """Creates a script with the content `script`. If its embedded metadata has a name, omit `name`, or leave it
        empty in Rust. Requires an administrator.

        Args:
            title: The display title of the script.
            description: A description of the script.
            tags: Tags that can be used to select the script.
            kind: The phase in which the script runs.
            hardware_type: The hardware category that the script applies to.
            parallel: Whether the script can run in parallel with other scripts.
            time_limit: The script's time limit, in seconds.
            destructive: Whether the script destroys data on the machine.
            comment: A comment on this revision of the script.
            for_hardware: The hardware that the script applies to, as modalias strings or PCI or USB IDs.
            may_reboot: Whether the script may reboot the machine.
            recommission: Whether commissioning runs again after the script.
            apply_configured_networking: Whether the machine's network configuration is applied before the script runs.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the name is in use or the content is not a valid script.
        """
        return self._client.invoke("Scripts.create", {
            "name": name,
            "script": script,
            "title": title,
            "description": description,
            "tags": tags,
            "kind": kind,
            "hardware_type": hardware_type,
            "parallel": parallel,
            "time_limit": time_limit,
            "destructive": destructive,
            "comment": comment,
            "for_hardware": for_hardware,
            "may_reboot": may_reboot,
            "recommission": recommission,
            "apply_configured_networking": apply_configured_networking,
            "extra": extra,
        }, timeout)

    @checked
    def update(
        self,
        name: str | CommissioningScript | Script,
        *,
        script: str | None = None,
        title: str | None = None,
        description: str | None = None,
        tags: str | Sequence[str] | None = None,
        kind: ScriptTypeName | None = None,
        hardware_type: HardwareTypeName | None = None,
        parallel: ScriptParallelName | None = None,
        time_limit: int | None = None,
        destructive: bool | None = None,
        comment: str | None = None,
        for_hardware: str | Sequence[str] | None = None,
        may_reboot: bool | None = None,
        recommission: bool | None = None,
        apply_configured_networking: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Script:
        """Updates a script. Requires an administrator.

        Args:
            script: The new content. The previous content stays in the revision history.
            title: The display title of the script.
            description: A description of the script.
            tags: Tags that can be used to select the script.
            kind: The phase in which the script runs.
            hardware_type: The hardware category that the script applies to.
            parallel: Whether the script can run in parallel with other scripts.
            time_limit: The script's time limit, in seconds.
            destructive: Whether the script destroys data on the machine.
            comment: A comment on the new revision of the script.
            for_hardware: The hardware that the script applies to, as modalias strings or PCI or USB IDs.
            may_reboot: Whether the script may reboot the machine.
            recommission: Whether commissioning runs again after the script.
            apply_configured_networking: Whether the machine's network configuration is applied before the script runs.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such script.
        """
        return self._client.invoke("Scripts.update", {
            "name": name,
            "script": script,
            "title": title,
            "description": description,
            "tags": tags,
            "kind": kind,
            "hardware_type": hardware_type,
            "parallel": parallel,
            "time_limit": time_limit,
            "destructive": destructive,
            "comment": comment,
            "for_hardware": for_hardware,
            "may_reboot": may_reboot,
            "recommission": recommission,
            "apply_configured_networking": apply_configured_networking,
            "extra": extra,
        }, timeout)

    @checked
    def delete(self, script: str | CommissioningScript | Script, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a script. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the script is built into MAAS.
        """
        return self._client.invoke("Scripts.delete", {"script": script}, timeout)

    @checked
    def download(
        self,
        script: str | CommissioningScript | Script,
        revision: int | ScriptRevision | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> bytes:
        """Downloads the content of a script or of one of its revisions.

        `revision` selects an earlier revision.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such script.
        """
        return self._client.invoke("Scripts.download", {"script": script, "revision": revision}, timeout)

    @checked
    def revert(
        self,
        script: str | CommissioningScript | Script,
        to: int | str | ScriptRevision,
        *,
        timeout: float | timedelta | None = None,
    ) -> Script:
        """Reverts a script to an earlier revision. `to` is a revision ID, or a negative number of steps such as `-1`.
        Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such script.
        """
        return self._client.invoke("Scripts.revert", {"script": script, "to": to}, timeout)

    @checked
    def add_tag(
        self,
        script: str | CommissioningScript | Script,
        tag: str,
        *,
        timeout: float | timedelta | None = None,
    ) -> Script:
        """Adds a tag to a script. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such script.
        """
        return self._client.invoke("Scripts.add_tag", {"script": script, "tag": tag}, timeout)

    @checked
    def remove_tag(
        self,
        script: str | CommissioningScript | Script,
        tag: str,
        *,
        timeout: float | timedelta | None = None,
    ) -> Script:
        """Removes a tag from a script. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such script.
        """
        return self._client.invoke("Scripts.remove_tag", {"script": script, "tag": tag}, timeout)


class AsyncScripts(Calls):
    """Manages the scripts that run during commissioning, testing and release."""

    __slots__ = ()

    @checked
    async def list(
        self,
        *,
        kind: ScriptTypeName = ANY,
        hardware_type: HardwareTypeName = ANY,
        include_script: bool = ANY,
        filters: str | Sequence[str] = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> List[Script]:
        """Lists the scripts that match the filter.

        Args:
            kind: Only scripts that run in this phase.
            hardware_type: Only scripts for this hardware category.
            include_script: Whether to include the script content.
            filters: Only scripts with these names or tags.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("Scripts.list", {
            "kind": kind,
            "hardware_type": hardware_type,
            "include_script": include_script,
            "filters": filters,
            "extra": extra,
        }, timeout)

    @checked
    async def get(
        self,
        script: str | CommissioningScript | Script,
        include_script: bool | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> Script:
        """Gets a script. Set `include_script` to include the content of its revisions.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such script.
        """
        return await self._client.invoke("Scripts.get", {"script": script, "include_script": include_script}, timeout)

    @checked
    async def create(
        self,
        name: str | None = None,
        script: str = UNSET,
        *,
        title: str | None = None,
        description: str | None = None,
        tags: str | Sequence[str] | None = None,
        kind: ScriptTypeName | None = None,
        hardware_type: HardwareTypeName | None = None,
        parallel: ScriptParallelName | None = None,
        time_limit: int | None = None,
        destructive: bool | None = None,
        comment: str | None = None,
        for_hardware: str | Sequence[str] | None = None,
        may_reboot: bool | None = None,
        recommission: bool | None = None,
        apply_configured_networking: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Script:
        """Creates a script with the content `script`. If its embedded metadata has a name, omit `name`, or leave it
        empty in Rust. Requires an administrator.

        Args:
            title: The display title of the script.
            description: A description of the script.
            tags: Tags that can be used to select the script.
            kind: The phase in which the script runs.
            hardware_type: The hardware category that the script applies to.
            parallel: Whether the script can run in parallel with other scripts.
            time_limit: The script's time limit, in seconds.
            destructive: Whether the script destroys data on the machine.
            comment: A comment on this revision of the script.
            for_hardware: The hardware that the script applies to, as modalias strings or PCI or USB IDs.
            may_reboot: Whether the script may reboot the machine.
            recommission: Whether commissioning runs again after the script.
            apply_configured_networking: Whether the machine's network configuration is applied before the script runs.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the name is in use or the content is not a valid script.
        """
        return await self._client.invoke("Scripts.create", {
            "name": name,
            "script": script,
            "title": title,
            "description": description,
            "tags": tags,
            "kind": kind,
            "hardware_type": hardware_type,
            "parallel": parallel,
            "time_limit": time_limit,
            "destructive": destructive,
            "comment": comment,
            "for_hardware": for_hardware,
            "may_reboot": may_reboot,
            "recommission": recommission,
            "apply_configured_networking": apply_configured_networking,
            "extra": extra,
        }, timeout)

    @checked
    async def update(
        self,
        name: str | CommissioningScript | Script,
        *,
        script: str | None = None,
        title: str | None = None,
        description: str | None = None,
        tags: str | Sequence[str] | None = None,
        kind: ScriptTypeName | None = None,
        hardware_type: HardwareTypeName | None = None,
        parallel: ScriptParallelName | None = None,
        time_limit: int | None = None,
        destructive: bool | None = None,
        comment: str | None = None,
        for_hardware: str | Sequence[str] | None = None,
        may_reboot: bool | None = None,
        recommission: bool | None = None,
        apply_configured_networking: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Script:
        """Updates a script. Requires an administrator.

        Args:
            script: The new content. The previous content stays in the revision history.
            title: The display title of the script.
            description: A description of the script.
            tags: Tags that can be used to select the script.
            kind: The phase in which the script runs.
            hardware_type: The hardware category that the script applies to.
            parallel: Whether the script can run in parallel with other scripts.
            time_limit: The script's time limit, in seconds.
            destructive: Whether the script destroys data on the machine.
            comment: A comment on the new revision of the script.
            for_hardware: The hardware that the script applies to, as modalias strings or PCI or USB IDs.
            may_reboot: Whether the script may reboot the machine.
            recommission: Whether commissioning runs again after the script.
            apply_configured_networking: Whether the machine's network configuration is applied before the script runs.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such script.
        """
        return await self._client.invoke("Scripts.update", {
            "name": name,
            "script": script,
            "title": title,
            "description": description,
            "tags": tags,
            "kind": kind,
            "hardware_type": hardware_type,
            "parallel": parallel,
            "time_limit": time_limit,
            "destructive": destructive,
            "comment": comment,
            "for_hardware": for_hardware,
            "may_reboot": may_reboot,
            "recommission": recommission,
            "apply_configured_networking": apply_configured_networking,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(
        self,
        script: str | CommissioningScript | Script,
        *,
        timeout: float | timedelta | None = None,
    ) -> bool:
        """Deletes a script. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the script is built into MAAS.
        """
        return await self._client.invoke("Scripts.delete", {"script": script}, timeout)

    @checked
    async def download(
        self,
        script: str | CommissioningScript | Script,
        revision: int | ScriptRevision | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> bytes:
        """Downloads the content of a script or of one of its revisions.

        `revision` selects an earlier revision.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such script.
        """
        return await self._client.invoke("Scripts.download", {"script": script, "revision": revision}, timeout)

    @checked
    async def revert(
        self,
        script: str | CommissioningScript | Script,
        to: int | str | ScriptRevision,
        *,
        timeout: float | timedelta | None = None,
    ) -> Script:
        """Reverts a script to an earlier revision. `to` is a revision ID, or a negative number of steps such as `-1`.
        Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such script.
        """
        return await self._client.invoke("Scripts.revert", {"script": script, "to": to}, timeout)

    @checked
    async def add_tag(
        self,
        script: str | CommissioningScript | Script,
        tag: str,
        *,
        timeout: float | timedelta | None = None,
    ) -> Script:
        """Adds a tag to a script. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such script.
        """
        return await self._client.invoke("Scripts.add_tag", {"script": script, "tag": tag}, timeout)

    @checked
    async def remove_tag(
        self,
        script: str | CommissioningScript | Script,
        tag: str,
        *,
        timeout: float | timedelta | None = None,
    ) -> Script:
        """Removes a tag from a script. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such script.
        """
        return await self._client.invoke("Scripts.remove_tag", {"script": script, "tag": tag}, timeout)
