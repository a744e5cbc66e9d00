# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping
from datetime import timedelta
from typing import Any

from .. import maas
from .._calls import Handle, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model
from .._native import KEEP

__dir__ = _module_dir(__name__)


class Vlan(Model):
    """A VLAN of a fabric."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The MAAS database ID of the VLAN, which is not its VID. IDs of default VLANs start at 5001."""
        return self._get("id")

    @property
    def name(self) -> str:
        """The name of the VLAN."""
        return self._get("name")

    @property
    def vid(self) -> int:
        """The 802.1Q VLAN ID (VID). 0 means untagged."""
        return self._get("vid")

    @property
    def fabric(self) -> str:
        """The name of the VLAN's fabric."""
        return self._get("fabric")

    @property
    def fabric_id(self) -> int:
        """The ID of the VLAN's fabric."""
        return self._get("fabric_id")

    @property
    def mtu(self) -> int:
        """The VLAN's MTU, in bytes."""
        return self._get("mtu")

    @property
    def dhcp_on(self) -> bool:
        """Whether MAAS provides DHCP on this VLAN."""
        return self._get("dhcp_on")

    @property
    def external_dhcp(self) -> str | None:
        """The IP address of an external DHCP server on this VLAN, if any."""
        return self._get("external_dhcp")

    @property
    def relay_vlan(self) -> Any | None:
        """The VLAN that DHCP requests are relayed to. Older MAAS versions return only some of its fields."""
        return self._get("relay_vlan")

    @property
    def primary_rack(self) -> str | None:
        """The system ID of the primary rack controller for DHCP."""
        return self._get("primary_rack")

    @property
    def secondary_rack(self) -> str | None:
        """The system ID of the secondary rack controller for DHCP."""
        return self._get("secondary_rack")

    @property
    def space(self) -> str | None:
        """The name of the space, or `undefined` if the VLAN is in no space."""
        return self._get("space")

    @property
    def resource_uri(self) -> str:
        """The API path of the VLAN."""
        return self._get("resource_uri")


class Vlans(Handle):
    """Manages the VLANs of a fabric. Identify the fabric by ID or name, and a VLAN by VID or name."""

    __slots__ = ()

    _definition = "Vlans"

    @property
    def fabric(self) -> str:
        """The identifier of the `Fabric`."""
        return self._keys["fabric"]

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[Vlan]:
        """Lists all VLANs of the fabric.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such vlan.
        """
        return self._client.invoke("Vlans.list", {"fabric": self.fabric}, timeout)

    @checked
    def get(self, vlan: int | str | Vlan, *, timeout: float | timedelta | None = None) -> Vlan:
        """Gets a VLAN.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such vlan.
        """
        return self._client.invoke("Vlans.get", {"fabric": self.fabric, "vlan": vlan}, timeout)

    @checked
    def create(
        self,
        vid: int,
        *,
        name: str | None = None,
        description: str | None = None,
        mtu: int | None = None,
        space: str | maas.Space | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Vlan:
        """Creates a VLAN with a VID from 1 to 4094. Requires an administrator.

        Args:
            name: The name of the VLAN. Default: its VID.
            description: A description of the VLAN.
            mtu: The MTU, in bytes, from 552 to 65535. Default: 1500.
            space: The name or ID of the network space to put the VLAN in.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the fabric already has a VLAN with this VID.
        """
        return self._client.invoke("Vlans.create", {
            "fabric": self.fabric,
            "vid": vid,
            "name": name,
            "description": description,
            "mtu": mtu,
            "space": space,
            "extra": extra,
        }, timeout)

    @checked
    def update(
        self,
        vlan: int | str | Vlan,
        *,
        name: str | None = None,
        description: str | None = KEEP,
        vid: int | None = None,
        to_fabric: int | maas.Fabric | None = None,
        mtu: int | None = None,
        dhcp_on: bool | None = None,
        primary_rack: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | None = KEEP,
        secondary_rack: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | None = KEEP,
        relay_vlan: int | Vlan | None = KEEP,
        space: str | maas.Space | None = KEEP,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Vlan:
        """Updates a VLAN. Requires admin permissions.

        Args:
            name: The new name of the VLAN.
            description: A description of the VLAN. `None` clears it.
            vid: The new 802.1Q VLAN ID (VID).
            to_fabric: The ID of the fabric to move the VLAN to.
            mtu: The MTU, in bytes, from 552 to 65535.
            dhcp_on: Whether MAAS provides DHCP on this VLAN. Requires a dynamic IP range and a rack controller.
            primary_rack: The system ID of the primary rack controller for DHCP. `None` clears it.
            secondary_rack: The system ID of the secondary rack controller for DHCP. `None` clears it.
            relay_vlan: The MAAS ID of the VLAN to relay DHCP requests to. `None` clears it.
            space: The name or ID of the space. `None` clears it.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the VLAN does not exist. `BadRequestError` if MAAS rejects the change, such as enabling
                DHCP without a dynamic range.
        """
        return self._client.invoke("Vlans.update", {
            "fabric": self.fabric,
            "vlan": vlan,
            "name": name,
            "description": description,
            "vid": vid,
            "to_fabric": to_fabric,
            "mtu": mtu,
            "dhcp_on": dhcp_on,
            "primary_rack": primary_rack,
            "secondary_rack": secondary_rack,
            "relay_vlan": relay_vlan,
            "space": space,
            "extra": extra,
        }, timeout)

    @checked
    def delete(self, vlan: int | str | Vlan, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a VLAN. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` for the fabric's default VLAN.
        """
        return self._client.invoke("Vlans.delete", {"fabric": self.fabric, "vlan": vlan}, timeout)


class AsyncVlans(Handle):
    """Manages the VLANs of a fabric. Identify the fabric by ID or name, and a VLAN by VID or name."""

    __slots__ = ()

    _definition = "Vlans"

    @property
    def fabric(self) -> str:
        """The identifier of the `Fabric`."""
        return self._keys["fabric"]

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[Vlan]:
        """Lists all VLANs of the fabric.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such vlan.
        """
        return await self._client.invoke("Vlans.list", {"fabric": self.fabric}, timeout)

    @checked
    async def get(self, vlan: int | str | Vlan, *, timeout: float | timedelta | None = None) -> Vlan:
        """Gets a VLAN.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such vlan.
        """
        return await self._client.invoke("Vlans.get", {"fabric": self.fabric, "vlan": vlan}, timeout)

    @checked
    async def create(
        self,
        vid: int,
        *,
        name: str | None = None,
        description: str | None = None,
        mtu: int | None = None,
        space: str | maas.Space | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Vlan:
        """Creates a VLAN with a VID from 1 to 4094. Requires an administrator.

        Args:
            name: The name of the VLAN. Default: its VID.
            description: A description of the VLAN.
            mtu: The MTU, in bytes, from 552 to 65535. Default: 1500.
            space: The name or ID of the network space to put the VLAN in.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the fabric already has a VLAN with this VID.
        """
        return await self._client.invoke("Vlans.create", {
            "fabric": self.fabric,
            "vid": vid,
            "name": name,
            "description": description,
            "mtu": mtu,
            "space": space,
            "extra": extra,
        }, timeout)

    @checked
    async def update(
        self,
        vlan: int | str | Vlan,
        *,
        name: str | None = None,
        description: str | None = KEEP,
        vid: int | None = None,
        to_fabric: int | maas.Fabric | None = None,
        mtu: int | None = None,
        dhcp_on: bool | None = None,
        primary_rack: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | None = KEEP,
        secondary_rack: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned | None = KEEP,
        relay_vlan: int | Vlan | None = KEEP,
        space: str | maas.Space | None = KEEP,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Vlan:
        """Updates a VLAN. Requires admin permissions.

        Args:
            name: The new name of the VLAN.
            description: A description of the VLAN. `None` clears it.
            vid: The new 802.1Q VLAN ID (VID).
            to_fabric: The ID of the fabric to move the VLAN to.
            mtu: The MTU, in bytes, from 552 to 65535.
            dhcp_on: Whether MAAS provides DHCP on this VLAN. Requires a dynamic IP range and a rack controller.
            primary_rack: The system ID of the primary rack controller for DHCP. `None` clears it.
            secondary_rack: The system ID of the secondary rack controller for DHCP. `None` clears it.
            relay_vlan: The MAAS ID of the VLAN to relay DHCP requests to. `None` clears it.
            space: The name or ID of the space. `None` clears it.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the VLAN does not exist. `BadRequestError` if MAAS rejects the change, such as enabling
                DHCP without a dynamic range.
        """
        return await self._client.invoke("Vlans.update", {
            "fabric": self.fabric,
            "vlan": vlan,
            "name": name,
            "description": description,
            "vid": vid,
            "to_fabric": to_fabric,
            "mtu": mtu,
            "dhcp_on": dhcp_on,
            "primary_rack": primary_rack,
            "secondary_rack": secondary_rack,
            "relay_vlan": relay_vlan,
            "space": space,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(self, vlan: int | str | Vlan, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a VLAN. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` for the fabric's default VLAN.
        """
        return await self._client.invoke("Vlans.delete", {"fabric": self.fabric, "vlan": vlan}, timeout)
