# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any

from .. import maas
from .._calls import Calls, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import other_name
from .._native import ANY
from . import _by_hand

__dir__ = _module_dir(__name__)


class Event(_by_hand.Event):
    """An entry in the MAAS event log."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The ID of the event. IDs increase over time."""
        return self._get("id")

    @property
    def kind(self) -> str:
        """The event type, such as `Deployed` or `Node changed status`."""
        return self._get("kind")

    @property
    def level(self) -> str:
        """The log level: `DEBUG`, `INFO`, `WARNING`, `ERROR`, `CRITICAL` or `AUDIT`."""
        return self._get("level")

    @property
    def description(self) -> str:
        """The event message. May be empty."""
        return self._get("description")

    @property
    def node(self) -> str:
        """The system ID of the node. Empty if the event is not about a node."""
        return self._get("node")

    @property
    def hostname(self) -> str:
        """The hostname of the node that the event concerns."""
        return self._get("hostname")

    @property
    def username(self) -> str:
        """The user who caused the event."""
        return self._get("username")

    @property
    def created(self) -> datetime | None:
        """When the event occurred."""
        return self._get("created")

    @other_name
    def type(self) -> str:
        """The same as `kind`."""
        return self.kind


class EventPage(_by_hand.EventPage):
    """One page of events, newest first."""

    __slots__ = ()

    @property
    def count(self) -> int:
        """The number of events on this page."""
        return self._get("count")

    @property
    def events(self) -> list[Event]:
        """The events on this page, newest first."""
        return self._get("events")

    @property
    def next_uri(self) -> str | None:
        """The URI of the page with newer events. Always set."""
        return self._get("next_uri")

    @property
    def prev_uri(self) -> str | None:
        """The URI of the page with older events. `None` on the last page."""
        return self._get("prev_uri")


class Events(Calls):
    """Queries the MAAS event log."""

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
        """Gets one page of events, newest first.

        A query takes MAAS about 10 ms. To poll cheaply for changes, set `after` to the highest event ID that you
        have seen.

        Args:
            hostname: Only events for nodes with these hostnames.
            system_id: Only events for nodes with these system IDs.
            mac_address: Only events for nodes that have one of these MAC addresses.
            zone: Only events for nodes in these availability zones.
            agent_name: Only events for machines that were allocated with this agent name.
            owner: Only events caused by this user.
            level: Minimum log level of the events to return. Default: `INFO`.
            limit: Maximum number of events to return, up to 1000. Default: 100.
            after: Only events with an ID greater than this.
            before: Only events with an ID less than this.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Lists the newest events that match the filter. Returns only the first page.

        Args:
            hostname: Only events for nodes with these hostnames.
            system_id: Only events for nodes with these system IDs.
            mac_address: Only events for nodes that have one of these MAC addresses.
            zone: Only events for nodes in these availability zones.
            agent_name: Only events for machines that were allocated with this agent name.
            owner: Only events caused by this user.
            level: Minimum log level of the events to return. Default: `INFO`.
            limit: Maximum number of events to return, up to 1000. Default: 100.
            after: Only events with an ID greater than this.
            before: Only events with an ID less than this.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            The same errors as `Events.query`.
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
    """Queries the MAAS event log."""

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
        """Gets one page of events, newest first.

        A query takes MAAS about 10 ms. To poll cheaply for changes, set `after` to the highest event ID that you
        have seen.

        Args:
            hostname: Only events for nodes with these hostnames.
            system_id: Only events for nodes with these system IDs.
            mac_address: Only events for nodes that have one of these MAC addresses.
            zone: Only events for nodes in these availability zones.
            agent_name: Only events for machines that were allocated with this agent name.
            owner: Only events caused by this user.
            level: Minimum log level of the events to return. Default: `INFO`.
            limit: Maximum number of events to return, up to 1000. Default: 100.
            after: Only events with an ID greater than this.
            before: Only events with an ID less than this.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Lists the newest events that match the filter. Returns only the first page.

        Args:
            hostname: Only events for nodes with these hostnames.
            system_id: Only events for nodes with these system IDs.
            mac_address: Only events for nodes that have one of these MAC addresses.
            zone: Only events for nodes in these availability zones.
            agent_name: Only events for machines that were allocated with this agent name.
            owner: Only events caused by this user.
            level: Minimum log level of the events to return. Default: `INFO`.
            limit: Maximum number of events to return, up to 1000. Default: 100.
            after: Only events with an ID greater than this.
            before: Only events with an ID less than this.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            The same errors as `Events.query`.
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
