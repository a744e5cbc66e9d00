# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import Any

from .. import maas
from .._calls import Calls, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model
from .._native import KEEP

__dir__ = _module_dir(__name__)


class DhcpSnippet(Model):
    """A DHCP snippet: a custom fragment of the DHCP server's configuration."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The ID of the DHCP snippet."""
        return self._get("id")

    @property
    def name(self) -> str:
        """The name of the DHCP snippet."""
        return self._get("name")

    @property
    def description(self) -> str:
        """A description of the DHCP snippet."""
        return self._get("description")

    @property
    def value(self) -> str:
        """The snippet content, in `dhcpd.conf` syntax."""
        return self._get("value")

    @property
    def enabled(self) -> bool:
        """Whether the DHCP snippet is enabled."""
        return self._get("enabled")

    @property
    def global_snippet(self) -> bool:
        """Whether the snippet applies globally instead of to one subnet or node."""
        return self._get("global_snippet")

    @property
    def subnet(self) -> maas.Subnet | None:
        """The subnet that the snippet applies to."""
        return self._get("subnet")

    @property
    def node(self) -> maas.Machine | None:
        """The machine that the snippet applies to."""
        return self._get("node")

    @property
    def iprange(self) -> maas.IpRange | None:
        """The IP range that the snippet applies to. MAAS 3.8 and older do not return it."""
        return self._get("iprange")

    @property
    def history(self) -> list[DhcpSnippetRevision]:
        """The revisions of the DHCP snippet, newest first."""
        return self._get("history")

    @property
    def resource_uri(self) -> str:
        """The API path of the DHCP snippet."""
        return self._get("resource_uri")


class DhcpSnippetRevision(Model):
    """A revision of a DHCP snippet's content."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The ID of this revision of the DHCP snippet."""
        return self._get("id")

    @property
    def value(self) -> str:
        """The snippet content in this revision."""
        return self._get("value")

    @property
    def created(self) -> datetime | None:
        """When this revision of the DHCP snippet was created."""
        return self._get("created")


class DhcpSnippets(Calls):
    """Manages DHCP snippets, which are custom fragments of `dhcpd.conf`."""

    __slots__ = ()

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[DhcpSnippet]:
        """Lists all DHCP snippets. Supported up to version 3.8.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("DhcpSnippets.list", {}, timeout)

    @checked
    def get(self, dhcp_snippet: int | DhcpSnippet, *, timeout: float | timedelta | None = None) -> DhcpSnippet:
        """Gets a DHCP snippet. Supported up to version 3.8.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such dhcp snippet.
        """
        return self._client.invoke("DhcpSnippets.get", {"dhcp_snippet": dhcp_snippet}, timeout)

    @checked
    def create(
        self,
        name: str,
        value: str,
        *,
        description: str | None = None,
        enabled: bool | None = None,
        node: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | None = None,
        subnet: int | str | maas.Subnet | None = None,
        iprange: int | maas.IpRange | None = None,
        global_snippet: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> DhcpSnippet:
        """Creates a DHCP snippet. `value` uses `dhcpd.conf` syntax. Requires an administrator. Supported up to version
        3.8.

        Args:
            description: A description of the DHCP snippet.
            enabled: Whether the DHCP snippet is enabled. Default: true.
            node: The system ID of the machine that the snippet applies to.
            subnet: The subnet that the snippet applies to.
            iprange: The ID of the IP range that the snippet applies to. Also set `subnet` to the range's subnet.
                Requires version 3.0 or later.
            global_snippet: Whether the snippet applies globally instead of to one subnet or node.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the DHCP server rejects the snippet.
        """
        return self._client.invoke("DhcpSnippets.create", {
            "name": name,
            "value": value,
            "description": description,
            "enabled": enabled,
            "node": node,
            "subnet": subnet,
            "iprange": iprange,
            "global_snippet": global_snippet,
            "extra": extra,
        }, timeout)

    @checked
    def update(
        self,
        dhcp_snippet: int | DhcpSnippet,
        *,
        name: str | None = None,
        value: str | None = None,
        description: str | None = KEEP,
        enabled: bool | None = None,
        node: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | None = KEEP,
        subnet: int | str | maas.Subnet | None = KEEP,
        global_snippet: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> DhcpSnippet:
        """Updates a DHCP snippet. Requires admin permissions. The snippet applies to the node or subnet that was set
        most recently, or globally if it has neither.

        Args:
            name: The new name of the DHCP snippet.
            value: The new content. The previous content stays in the revision history.
            description: A description of the DHCP snippet. `None` clears it.
            enabled: Whether the DHCP snippet is enabled.
            node: The system ID of the machine that the snippet applies to. `None` clears it.
            subnet: The subnet that the snippet applies to. `None` clears it.
            global_snippet: Whether the snippet applies globally instead of to one subnet or node.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the snippet does not exist. `BadRequestError` if the DHCP server rejects it.
        """
        return self._client.invoke("DhcpSnippets.update", {
            "dhcp_snippet": dhcp_snippet,
            "name": name,
            "value": value,
            "description": description,
            "enabled": enabled,
            "node": node,
            "subnet": subnet,
            "global_snippet": global_snippet,
            "extra": extra,
        }, timeout)

    @checked
    def revert(
        self,
        dhcp_snippet: int | DhcpSnippet,
        to: int | DhcpSnippetRevision,
        *,
        timeout: float | timedelta | None = None,
    ) -> DhcpSnippet:
        """Reverts a DHCP snippet to an earlier revision. `to` is a revision ID, or a negative number of steps such as
        `-1`. Requires an administrator. Supported up to version 3.8.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such dhcp snippet.
        """
        return self._client.invoke("DhcpSnippets.revert", {"dhcp_snippet": dhcp_snippet, "to": to}, timeout)

    @checked
    def delete(self, dhcp_snippet: int | DhcpSnippet, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a DHCP snippet. Returns whether it existed. Requires an administrator. Supported up to version 3.8.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such dhcp snippet.
        """
        return self._client.invoke("DhcpSnippets.delete", {"dhcp_snippet": dhcp_snippet}, timeout)


class AsyncDhcpSnippets(Calls):
    """Manages DHCP snippets, which are custom fragments of `dhcpd.conf`."""

    __slots__ = ()

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[DhcpSnippet]:
        """Lists all DHCP snippets. Supported up to version 3.8.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("DhcpSnippets.list", {}, timeout)

    @checked
    async def get(self, dhcp_snippet: int | DhcpSnippet, *, timeout: float | timedelta | None = None) -> DhcpSnippet:
        """Gets a DHCP snippet. Supported up to version 3.8.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such dhcp snippet.
        """
        return await self._client.invoke("DhcpSnippets.get", {"dhcp_snippet": dhcp_snippet}, timeout)

    @checked
    async def create(
        self,
        name: str,
        value: str,
        *,
        description: str | None = None,
        enabled: bool | None = None,
        node: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | None = None,
        subnet: int | str | maas.Subnet | None = None,
        iprange: int | maas.IpRange | None = None,
        global_snippet: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> DhcpSnippet:
        """Creates a DHCP snippet. `value` uses `dhcpd.conf` syntax. Requires an administrator. Supported up to version
        3.8.

        Args:
            description: A description of the DHCP snippet.
            enabled: Whether the DHCP snippet is enabled. Default: true.
            node: The system ID of the machine that the snippet applies to.
            subnet: The subnet that the snippet applies to.
            iprange: The ID of the IP range that the snippet applies to. Also set `subnet` to the range's subnet.
                Requires version 3.0 or later.
            global_snippet: Whether the snippet applies globally instead of to one subnet or node.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the DHCP server rejects the snippet.
        """
        return await self._client.invoke("DhcpSnippets.create", {
            "name": name,
            "value": value,
            "description": description,
            "enabled": enabled,
            "node": node,
            "subnet": subnet,
            "iprange": iprange,
            "global_snippet": global_snippet,
            "extra": extra,
        }, timeout)

    @checked
    async def update(
        self,
        dhcp_snippet: int | DhcpSnippet,
        *,
        name: str | None = None,
        value: str | None = None,
        description: str | None = KEEP,
        enabled: bool | None = None,
        node: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | None = KEEP,
        subnet: int | str | maas.Subnet | None = KEEP,
        global_snippet: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> DhcpSnippet:
        """Updates a DHCP snippet. Requires admin permissions. The snippet applies to the node or subnet that was set
        most recently, or globally if it has neither.

        Args:
            name: The new name of the DHCP snippet.
            value: The new content. The previous content stays in the revision history.
            description: A description of the DHCP snippet. `None` clears it.
            enabled: Whether the DHCP snippet is enabled.
            node: The system ID of the machine that the snippet applies to. `None` clears it.
            subnet: The subnet that the snippet applies to. `None` clears it.
            global_snippet: Whether the snippet applies globally instead of to one subnet or node.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the snippet does not exist. `BadRequestError` if the DHCP server rejects it.
        """
        return await self._client.invoke("DhcpSnippets.update", {
            "dhcp_snippet": dhcp_snippet,
            "name": name,
            "value": value,
            "description": description,
            "enabled": enabled,
            "node": node,
            "subnet": subnet,
            "global_snippet": global_snippet,
            "extra": extra,
        }, timeout)

    @checked
    async def revert(
        self,
        dhcp_snippet: int | DhcpSnippet,
        to: int | DhcpSnippetRevision,
        *,
        timeout: float | timedelta | None = None,
    ) -> DhcpSnippet:
        """Reverts a DHCP snippet to an earlier revision. `to` is a revision ID, or a negative number of steps such as
        `-1`. Requires an administrator. Supported up to version 3.8.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such dhcp snippet.
        """
        return await self._client.invoke("DhcpSnippets.revert", {"dhcp_snippet": dhcp_snippet, "to": to}, timeout)

    @checked
    async def delete(self, dhcp_snippet: int | DhcpSnippet, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a DHCP snippet. Returns whether it existed. Requires an administrator. Supported up to version 3.8.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such dhcp snippet.
        """
        return await self._client.invoke("DhcpSnippets.delete", {"dhcp_snippet": dhcp_snippet}, timeout)
