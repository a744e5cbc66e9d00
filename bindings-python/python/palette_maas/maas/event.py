# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any

from .. import maas
from .._calls import Calls, checked
from .._model import other_name
from .._native import ANY, List
from . import _by_hand


class Event(_by_hand.Event):
    """Something that happened."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The number; later events have larger ones."""
        return self._get("id")

    @property
    def kind(self) -> str:
        """The type, e.g. `Deployed` or `Node changed status`."""
        return self._get("kind")

    @property
    def level(self) -> str:
        """`DEBUG`, `INFO`, `WARNING`, `ERROR`, `CRITICAL` or `AUDIT`."""
        return self._get("level")

    @property
    def description(self) -> str:
        """What happened, in words; may be empty."""
        return self._get("description")

    @property
    def node(self) -> str:
        """The system id of the node; empty if there is none."""
        return self._get("node")

    @property
    def hostname(self) -> str:
        """The node's hostname."""
        return self._get("hostname")

    @property
    def username(self) -> str:
        """The user who caused it."""
        return self._get("username")

    @property
    def created(self) -> datetime | None:
        """When."""
        return self._get("created")

    @other_name
    def type(self) -> str:
        """The same as `kind`."""
        return self.kind


class EventPage(_by_hand.EventPage):
    """Some events, the newest first."""

    __slots__ = ()

    @property
    def count(self) -> int:
        """How many there are on this page."""
        return self._get("count")

    @property
    def events(self) -> list[Event]:
        """The events."""
        return self._get("events")

    @property
    def next_uri(self) -> str | None:
        """Where newer ones are; never empty."""
        return self._get("next_uri")

    @property
    def prev_uri(self) -> str | None:
        """Where older ones are; `None` at the end."""
        return self._get("prev_uri")


class Events(Calls):
    """Events: what happened to machines."""

    __slots__ = ()

    @checked
    def query(
        self,
        *,
        hostname: str | Sequence[str] = ANY,
        system_id: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned] = ANY,
        mac_address: str | Sequence[str] = ANY,
        zone: str | maas.Zone | Sequence[str | maas.Zone] = ANY,
        agent_name: str = ANY,
        owner: str = ANY,
        level: str = ANY,
        limit: int = ANY,
        after: int = ANY,
        before: int = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> EventPage:
        """One page of events, the newest first. It costs the server some 10 ms, so a cursor (`after` the largest number
        seen so far) is a cheap way to learn of changes.

        Args:
            hostname: The node's hostname.
            system_id: The node's system id.
            mac_address: The MAC address of any interface of the node.
            zone: The availability zone, by name.
            agent_name: The name that was given when the machine was allocated.
            owner: The user who caused it.
            level: This level or above. Default `INFO`.
            limit: At most so many. Default 100, at most 1000.
            after: Only events with a larger number.
            before: Only events with a smaller number.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` for an unknown level or a limit above 1000.
        """
        return self._client.invoke("Events.query", {
            "hostname": hostname,
            "system_id": system_id,
            "mac_address": mac_address,
            "zone": zone,
            "agent_name": agent_name,
            "owner": owner,
            "level": level,
            "limit": limit,
            "after": after,
            "before": before,
            "extra": extra,
        }, timeout)

    @checked
    def list(
        self,
        *,
        hostname: str | Sequence[str] = ANY,
        system_id: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned] = ANY,
        mac_address: str | Sequence[str] = ANY,
        zone: str | maas.Zone | Sequence[str | maas.Zone] = ANY,
        agent_name: str = ANY,
        owner: str = ANY,
        level: str = ANY,
        limit: int = ANY,
        after: int = ANY,
        before: int = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> List[Event]:
        """The newest events that the filter lets through: a page of them.

        Args:
            hostname: The node's hostname.
            system_id: The node's system id.
            mac_address: The MAC address of any interface of the node.
            zone: The availability zone, by name.
            agent_name: The name that was given when the machine was allocated.
            owner: The user who caused it.
            level: This level or above. Default `INFO`.
            limit: At most so many. Default 100, at most 1000.
            after: Only events with a larger number.
            before: Only events with a smaller number.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            As `Events.query`.
        """
        return self._client.invoke("Events.list", {
            "hostname": hostname,
            "system_id": system_id,
            "mac_address": mac_address,
            "zone": zone,
            "agent_name": agent_name,
            "owner": owner,
            "level": level,
            "limit": limit,
            "after": after,
            "before": before,
            "extra": extra,
        }, timeout)


class AsyncEvents(Calls):
    """Events: what happened to machines."""

    __slots__ = ()

    @checked
    async def query(
        self,
        *,
        hostname: str | Sequence[str] = ANY,
        system_id: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned] = ANY,
        mac_address: str | Sequence[str] = ANY,
        zone: str | maas.Zone | Sequence[str | maas.Zone] = ANY,
        agent_name: str = ANY,
        owner: str = ANY,
        level: str = ANY,
        limit: int = ANY,
        after: int = ANY,
        before: int = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> EventPage:
        """One page of events, the newest first. It costs the server some 10 ms, so a cursor (`after` the largest number
        seen so far) is a cheap way to learn of changes.

        Args:
            hostname: The node's hostname.
            system_id: The node's system id.
            mac_address: The MAC address of any interface of the node.
            zone: The availability zone, by name.
            agent_name: The name that was given when the machine was allocated.
            owner: The user who caused it.
            level: This level or above. Default `INFO`.
            limit: At most so many. Default 100, at most 1000.
            after: Only events with a larger number.
            before: Only events with a smaller number.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` for an unknown level or a limit above 1000.
        """
        return await self._client.invoke("Events.query", {
            "hostname": hostname,
            "system_id": system_id,
            "mac_address": mac_address,
            "zone": zone,
            "agent_name": agent_name,
            "owner": owner,
            "level": level,
            "limit": limit,
            "after": after,
            "before": before,
            "extra": extra,
        }, timeout)

    @checked
    async def list(
        self,
        *,
        hostname: str | Sequence[str] = ANY,
        system_id: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | Sequence[str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned] = ANY,
        mac_address: str | Sequence[str] = ANY,
        zone: str | maas.Zone | Sequence[str | maas.Zone] = ANY,
        agent_name: str = ANY,
        owner: str = ANY,
        level: str = ANY,
        limit: int = ANY,
        after: int = ANY,
        before: int = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> List[Event]:
        """The newest events that the filter lets through: a page of them.

        Args:
            hostname: The node's hostname.
            system_id: The node's system id.
            mac_address: The MAC address of any interface of the node.
            zone: The availability zone, by name.
            agent_name: The name that was given when the machine was allocated.
            owner: The user who caused it.
            level: This level or above. Default `INFO`.
            limit: At most so many. Default 100, at most 1000.
            after: Only events with a larger number.
            before: Only events with a smaller number.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            As `Events.query`.
        """
        return await self._client.invoke("Events.list", {
            "hostname": hostname,
            "system_id": system_id,
            "mac_address": mac_address,
            "zone": zone,
            "agent_name": agent_name,
            "owner": owner,
            "level": level,
            "limit": limit,
            "after": after,
            "before": before,
            "extra": extra,
        }, timeout)
