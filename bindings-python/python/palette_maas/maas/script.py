# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

import builtins
from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any, Literal

from .._calls import Calls, checked
from .._model import Model, other_name
from .._native import ANY, List


HardwareType = Literal["Node", "CPU", "Memory", "Storage", "Network", "GPU"]
"""What hardware something is about.

A newer server may know more of them.

* `Node`: The whole node.
* `CPU`: Processors.
* `Memory`: Memory.
* `Storage`: Disks.
* `Network`: Network cards.
* `GPU`: Graphics cards.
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
"""What calls take for a `HardwareType`: what people see, or the server's own name."""


ScriptParallel = Literal["Disabled", "Run along other instances of this script", "Run along any other script."]
"""What may run beside a script.

A newer server may know more of them.

* `Disabled`: Nothing.
* `Run along other instances of this script`: The same script for other hardware.
* `Run along any other script.`: Any script.
"""

ScriptParallelName = Literal[
    "Disabled",
    "Run along any other script.",
    "Run along other instances of this script",
    "any",
    "disabled",
    "instance",
]
"""What calls take for a `ScriptParallel`: what people see, or the server's own name."""


ScriptType = Literal["Commissioning script", "Testing script", "Release script", "Deployment script"]
"""When a script runs.

A newer server may know more of them.

* `Commissioning script`: While a machine is commissioned.
* `Testing script`: While hardware is tested.
* `Release script`: Before a machine is released (MAAS 3.5 or newer).
* `Deployment script`: While a machine is deployed (MAAS 3.8 or newer).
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
"""What calls take for a `ScriptType`: what people see, or the server's own name."""


class CommissioningScript(Model):
    """A commissioning script as it was shown before MAAS 2.3."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The name."""
        return self._get("name")

    @property
    def content(self) -> str:
        """The text, in base64."""
        return self._get("content")

    @property
    def deprecated(self) -> str:
        """What to use instead."""
        return self._get("deprecated")

    @property
    def resource_uri(self) -> str:
        """Its path on the server; without a slash at the end."""
        return self._get("resource_uri")


class Script(Model):
    """A script that runs on machines."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The number."""
        return self._get("id")

    @property
    def name(self) -> str:
        """The unique name."""
        return self._get("name")

    @property
    def title(self) -> str:
        """The title."""
        return self._get("title")

    @property
    def description(self) -> str:
        """Free text."""
        return self._get("description")

    @property
    def kind(self) -> ScriptType:
        """When it runs."""
        return self._get("kind")

    @property
    def type_name(self) -> str:
        """The same as the server shows it."""
        return self._get("type_name")

    @property
    def hardware_type(self) -> HardwareType:
        """What hardware it is for."""
        return self._get("hardware_type")

    @property
    def hardware_type_name(self) -> str:
        """The same as the server shows it."""
        return self._get("hardware_type_name")

    @property
    def tags(self) -> list[str]:
        """Tags, by which it can be chosen."""
        return self._get("tags")

    @property
    def parallel(self) -> ScriptParallel:
        """What may run beside it."""
        return self._get("parallel")

    @property
    def parallel_name(self) -> str:
        """The same as the server shows it."""
        return self._get("parallel_name")

    @property
    def results(self) -> Any:
        """What it tells beside its output, by name."""
        return self._get("results")

    @property
    def parameters(self) -> dict[str, Any]:
        """What it takes, by name."""
        return self._get("parameters")

    @property
    def packages(self) -> dict[str, Any]:
        """What is installed before it runs, by kind."""
        return self._get("packages")

    @property
    def timeout(self) -> str:
        """The longest time it may take, as `H:MM:SS`."""
        return self._get("timeout")

    @property
    def destructive(self) -> bool:
        """Whether it destroys data."""
        return self._get("destructive")

    @property
    def default(self) -> bool:
        """Whether it comes with MAAS."""
        return self._get("default")

    @property
    def for_hardware(self) -> list[str]:
        """The hardware that it is for, as modalias or PCI or USB numbers."""
        return self._get("for_hardware")

    @property
    def may_reboot(self) -> bool:
        """Whether it may restart the machine."""
        return self._get("may_reboot")

    @property
    def recommission(self) -> bool:
        """Whether commissioning begins again after it."""
        return self._get("recommission")

    @property
    def apply_configured_networking(self) -> bool:
        """Whether it runs with the network as configured."""
        return self._get("apply_configured_networking")

    @property
    def history(self) -> list[ScriptRevision]:
        """Its texts, the newest first."""
        return self._get("history")

    @property
    def resource_uri(self) -> str:
        """Its path on the server; without a slash at the end."""
        return self._get("resource_uri")

    @other_name
    def type(self) -> ScriptType:
        """The same as `kind`."""
        return self.kind


class ScriptRevision(Model):
    """An earlier text of a script."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The number."""
        return self._get("id")

    @property
    def comment(self) -> str | None:
        """What was said of it."""
        return self._get("comment")

    @property
    def created(self) -> datetime | None:
        """When it came."""
        return self._get("created")

    @property
    def data(self) -> str | None:
        """The text in base64, if it was asked for."""
        return self._get("data")


class CommissioningScripts(Calls):
    """Commissioning scripts as before MAAS 2.3; `Scripts` has replaced them."""

    __slots__ = ()

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> builtins.list[str]:
        """The names of all commissioning scripts. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("CommissioningScripts.list", {}, timeout)

    @checked
    def get(self, script: str | CommissioningScript | Script, *, timeout: float | timedelta | None = None) -> bytes:
        """The text of a script. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Creates a script. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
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
        """Changes the text of a script. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such commissioning script.
        """
        self._client.invoke("CommissioningScripts.update", {"script": script, "content": content}, timeout)

    @checked
    def delete(self, script: str | CommissioningScript | Script, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a script. Answers whether there was one. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such commissioning script.
        """
        return self._client.invoke("CommissioningScripts.delete", {"script": script}, timeout)


class AsyncCommissioningScripts(Calls):
    """Commissioning scripts as before MAAS 2.3; `Scripts` has replaced them."""

    __slots__ = ()

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> builtins.list[str]:
        """The names of all commissioning scripts. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("CommissioningScripts.list", {}, timeout)

    @checked
    async def get(
        self,
        script: str | CommissioningScript | Script,
        *,
        timeout: float | timedelta | None = None,
    ) -> bytes:
        """The text of a script. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Creates a script. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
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
        """Changes the text of a script. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Deletes a script. Answers whether there was one. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such commissioning script.
        """
        return await self._client.invoke("CommissioningScripts.delete", {"script": script}, timeout)


class Scripts(Calls):
    """Scripts that run while machines are commissioned, tested or released."""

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
        """The scripts that the filter lets through.

        Args:
            kind: When they run.
            hardware_type: What hardware they are for.
            include_script: Whether to add their texts.
            filters: Names and tags.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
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
        """One script, perhaps with the texts of its history.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such script.
        """
        return self._client.invoke("Scripts.get", {"script": script, "include_script": include_script}, timeout)

    @checked
    def create(
        self,
        name: str,
        script: str,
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
        """Creates a script with this text. Needs an administrator.

        Args:
            title: The title.
            description: Free text.
            tags: Tags, by which it can be chosen.
            kind: When it runs.
            hardware_type: What hardware it is for.
            parallel: What may run beside it.
            time_limit: The longest time it may take, in seconds.
            destructive: Whether it destroys data.
            comment: What to say of this text.
            for_hardware: The hardware that it is for, as modalias or PCI or USB numbers.
            may_reboot: Whether it may restart the machine.
            recommission: Whether commissioning begins again after it.
            apply_configured_networking: Whether it runs with the network as configured.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` if the name is taken, or the text is no script.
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
        """Changes a script. Needs an administrator.

        Args:
            script: A new text; the old one stays in its history.
            title: The title.
            description: Free text.
            tags: Tags, by which it can be chosen.
            kind: When it runs.
            hardware_type: What hardware it is for.
            parallel: What may run beside it.
            time_limit: The longest time it may take, in seconds.
            destructive: Whether it destroys data.
            comment: What to say of the new text.
            for_hardware: The hardware that it is for, as modalias or PCI or USB numbers.
            may_reboot: Whether it may restart the machine.
            recommission: Whether commissioning begins again after it.
            apply_configured_networking: Whether it runs with the network as configured.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Deletes a script. Answers whether there was one. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` if it comes with MAAS.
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
        """The text of a script, or that of a revision.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Goes back to an earlier text: to the revision of this number, or so many steps (`-1`). Needs an
        administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Adds a tag. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Removes a tag. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such script.
        """
        return self._client.invoke("Scripts.remove_tag", {"script": script, "tag": tag}, timeout)


class AsyncScripts(Calls):
    """Scripts that run while machines are commissioned, tested or released."""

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
        """The scripts that the filter lets through.

        Args:
            kind: When they run.
            hardware_type: What hardware they are for.
            include_script: Whether to add their texts.
            filters: Names and tags.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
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
        """One script, perhaps with the texts of its history.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such script.
        """
        return await self._client.invoke("Scripts.get", {"script": script, "include_script": include_script}, timeout)

    @checked
    async def create(
        self,
        name: str,
        script: str,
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
        """Creates a script with this text. Needs an administrator.

        Args:
            title: The title.
            description: Free text.
            tags: Tags, by which it can be chosen.
            kind: When it runs.
            hardware_type: What hardware it is for.
            parallel: What may run beside it.
            time_limit: The longest time it may take, in seconds.
            destructive: Whether it destroys data.
            comment: What to say of this text.
            for_hardware: The hardware that it is for, as modalias or PCI or USB numbers.
            may_reboot: Whether it may restart the machine.
            recommission: Whether commissioning begins again after it.
            apply_configured_networking: Whether it runs with the network as configured.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` if the name is taken, or the text is no script.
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
        """Changes a script. Needs an administrator.

        Args:
            script: A new text; the old one stays in its history.
            title: The title.
            description: Free text.
            tags: Tags, by which it can be chosen.
            kind: When it runs.
            hardware_type: What hardware it is for.
            parallel: What may run beside it.
            time_limit: The longest time it may take, in seconds.
            destructive: Whether it destroys data.
            comment: What to say of the new text.
            for_hardware: The hardware that it is for, as modalias or PCI or USB numbers.
            may_reboot: Whether it may restart the machine.
            recommission: Whether commissioning begins again after it.
            apply_configured_networking: Whether it runs with the network as configured.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Deletes a script. Answers whether there was one. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` if it comes with MAAS.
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
        """The text of a script, or that of a revision.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Goes back to an earlier text: to the revision of this number, or so many steps (`-1`). Needs an
        administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Adds a tag. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Removes a tag. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such script.
        """
        return await self._client.invoke("Scripts.remove_tag", {"script": script, "tag": tag}, timeout)
