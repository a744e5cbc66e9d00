# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any, Literal

from .. import maas
from .._calls import Calls, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model
from .._native import KEEP

__dir__ = _module_dir(__name__)


RdnsMode = Literal["Disabled", "Enabled", "RFC 2317"]
"""The reverse DNS mode of a subnet.

A newer server may return other values.

* `Disabled`: MAAS creates no reverse DNS zone.
* `Enabled`: MAAS creates a reverse DNS zone for the subnet.
* `RFC 2317`: MAAS also supports classless reverse delegation (RFC 2317) for small subnets.
"""

RdnsModeName = Literal["Disabled", "Enabled", "RFC 2317", "disabled", "enabled", "rfc2317"]
"""A `RdnsMode` as an argument: either its display name or its name in the API."""


class AddressRange(Model):
    """A range of IP addresses in a subnet, with its purpose."""

    __slots__ = ()

    @property
    def start(self) -> str:
        """The first IP address of the range."""
        return self._get("start")

    @property
    def end(self) -> str:
        """The last IP address of the range."""
        return self._get("end")

    @property
    def num_addresses(self) -> float:
        """The number of addresses in the range. Approximate for very large IPv6 ranges."""
        return self._get("num_addresses")

    @property
    def purpose(self) -> list[str]:
        """The purposes of the range, such as `gateway-ip`, `assigned-ip`, `dynamic`, `reserved` or `unused`."""
        return self._get("purpose")


class AddressUser(Model):
    """A summary of the node that uses an IP address."""

    __slots__ = ()

    @property
    def system_id(self) -> str:
        """The system ID of the node."""
        return self._get("system_id")

    @property
    def node_type(self) -> int:
        """The node type. 0 is a machine."""
        return self._get("node_type")

    @property
    def fqdn(self) -> str:
        """The fully qualified domain name of the node."""
        return self._get("fqdn")

    @property
    def hostname(self) -> str:
        """The hostname of the node, without the domain."""
        return self._get("hostname")

    @property
    def is_container(self) -> bool:
        """Whether the node is a container that runs inside another node."""
        return self._get("is_container")

    @property
    def via(self) -> str:
        """The name of the interface that has the address."""
        return self._get("via")


class Subnet(Model):
    """An IPv4 or IPv6 subnet that MAAS knows."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The ID of the subnet. IDs start at 1."""
        return self._get("id")

    @property
    def name(self) -> str:
        """The name of the subnet. Names do not have to be unique."""
        return self._get("name")

    @property
    def description(self) -> str:
        """A description of the subnet."""
        return self._get("description")

    @property
    def cidr(self) -> str:
        """The CIDR of the subnet, such as `10.10.0.0/24` or `2001:db8./64`."""
        return self._get("cidr")

    @property
    def vlan(self) -> maas.Vlan | None:
        """The VLAN that the subnet is on."""
        return self._get("vlan")

    @property
    def space(self) -> str | None:
        """The name of the space, or `undefined` if the subnet is in no space."""
        return self._get("space")

    @property
    def gateway_ip(self) -> str | None:
        """The IP address of the gateway. Empty if the gateway was cleared."""
        return self._get("gateway_ip")

    @property
    def dns_servers(self) -> list[str]:
        """The IP addresses of the subnet's DNS servers."""
        return self._get("dns_servers")

    @property
    def rdns_mode(self) -> RdnsMode:
        """The reverse DNS mode of the subnet."""
        return self._get("rdns_mode")

    @property
    def active_discovery(self) -> bool:
        """Whether MAAS actively scans the subnet for hosts."""
        return self._get("active_discovery")

    @property
    def allow_dns(self) -> bool:
        """Whether machines on the subnet may use MAAS as their DNS server."""
        return self._get("allow_dns")

    @property
    def allow_proxy(self) -> bool:
        """Whether machines on the subnet may use the MAAS HTTP proxy."""
        return self._get("allow_proxy")

    @property
    def managed(self) -> bool:
        """Whether MAAS manages IP allocation. If true, MAAS assigns any address outside reserved ranges. If false, it
        assigns only addresses inside them.
        """
        return self._get("managed")

    @property
    def disabled_boot_architectures(self) -> list[str]:
        """The boot architectures that cannot network-boot on this subnet."""
        return self._get("disabled_boot_architectures")

    @property
    def resource_uri(self) -> str:
        """The API path of the subnet."""
        return self._get("resource_uri")


class SubnetStatistics(Model):
    """IP address usage statistics for a subnet."""

    __slots__ = ()

    @property
    def num_available(self) -> float:
        """The number of free IP addresses in the subnet."""
        return self._get("num_available")

    @property
    def largest_available(self) -> float:
        """The size of the largest contiguous block of free addresses."""
        return self._get("largest_available")

    @property
    def num_unavailable(self) -> float:
        """The number of addresses that are in use or reserved."""
        return self._get("num_unavailable")

    @property
    def total_addresses(self) -> float:
        """The total number of IP addresses in the subnet."""
        return self._get("total_addresses")

    @property
    def usage(self) -> float:
        """The fraction of addresses in use, from 0 to 1."""
        return self._get("usage")

    @property
    def usage_string(self) -> str:
        """The percentage of addresses in use, as text such as `39%`."""
        return self._get("usage_string")

    @property
    def available_string(self) -> str:
        """The percentage of free addresses, as text."""
        return self._get("available_string")

    @property
    def first_address(self) -> str:
        """The first IP address of the subnet."""
        return self._get("first_address")

    @property
    def last_address(self) -> str:
        """The last IP address of the subnet."""
        return self._get("last_address")

    @property
    def ip_version(self) -> int:
        """The IP version: 4 or 6."""
        return self._get("ip_version")

    @property
    def ranges(self) -> list[AddressRange]:
        """All used and unused ranges in the subnet."""
        return self._get("ranges")

    @property
    def suggested_gateway(self) -> str | None:
        """The gateway address that MAAS suggests for the subnet."""
        return self._get("suggested_gateway")

    @property
    def suggested_dynamic_range(self) -> AddressRange | None:
        """The dynamic (DHCP) range that MAAS suggests for the subnet."""
        return self._get("suggested_dynamic_range")


class UsedAddress(Model):
    """An IP address that is in use in a subnet."""

    __slots__ = ()

    @property
    def ip(self) -> str:
        """The IP address that is in use."""
        return self._get("ip")

    @property
    def alloc_type(self) -> int:
        """How the address was allocated, such as 4 (reserved by a user) or 6 (discovered)."""
        return self._get("alloc_type")

    @property
    def created(self) -> datetime | None:
        """When the IP address was created."""
        return self._get("created")

    @property
    def updated(self) -> datetime | None:
        """When the IP address was last modified."""
        return self._get("updated")

    @property
    def node_summary(self) -> AddressUser | None:
        """The node that uses the address."""
        return self._get("node_summary")

    @property
    def user(self) -> str | None:
        """The user who reserved the address."""
        return self._get("user")

    @property
    def dns_records(self) -> list[Any]:
        """The DNS records that point to the address."""
        return self._get("dns_records")

    @property
    def bmcs(self) -> list[Any]:
        """The BMCs, including VM hosts and clusters, that use the address."""
        return self._get("bmcs")


class Subnets(Calls):
    """Manages subnets. Identify a subnet by ID, by CIDR such as `10.10.0.0/24`, or as `name:…`."""

    __slots__ = ()

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[Subnet]:
        """Lists all subnets.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("Subnets.list", {}, timeout)

    @checked
    def get(self, subnet: int | str | Subnet, *, timeout: float | timedelta | None = None) -> Subnet:
        """Gets a subnet.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the subnet does not exist.
        """
        return self._client.invoke("Subnets.get", {"subnet": subnet}, timeout)

    @checked
    def create(
        self,
        cidr: str,
        *,
        name: str | None = None,
        description: str | None = None,
        vlan: int | maas.Vlan | None = None,
        fabric: int | maas.Fabric | None = None,
        vid: int | None = None,
        gateway_ip: str | None = None,
        dns_servers: str | Sequence[str] | None = None,
        rdns_mode: RdnsModeName | None = None,
        active_discovery: bool | None = None,
        allow_dns: bool | None = None,
        allow_proxy: bool | None = None,
        managed: bool | None = None,
        disabled_boot_architectures: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Subnet:
        """Creates a subnet with a CIDR such as `10.10.0.0/24`. Requires an administrator.

        Args:
            name: The name of the subnet. Default: its CIDR.
            description: A description of the subnet.
            vlan: The MAAS ID of the VLAN. Default: the VLAN given by `fabric` and `vid`, or else the default VLAN.
            fabric: The ID of the fabric to create the subnet in.
            vid: The 802.1Q ID (VID) of the subnet's VLAN.
            gateway_ip: The IP address of the gateway.
            dns_servers: The IP addresses of the DNS servers.
            rdns_mode: The reverse DNS mode of the subnet.
            active_discovery: Whether MAAS actively scans the subnet for hosts.
            allow_dns: Whether machines may use MAAS for DNS.
            allow_proxy: Whether machines may use MAAS's proxy.
            managed: Whether MAAS may assign any address that is outside the reserved ranges.
            disabled_boot_architectures: The boot architectures that cannot network-boot on this subnet. Requires
                version 3.0 or later.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `AlreadyExistsError` if a subnet with this CIDR exists. `BadRequestError` if a field is invalid; the error
                names the field. `InvalidInputError` if `vid` contradicts `vlan`.
        """
        return self._client.invoke("Subnets.create", {
            "cidr": cidr,
            "name": name,
            "description": description,
            "vlan": vlan,
            "fabric": fabric,
            "vid": vid,
            "gateway_ip": gateway_ip,
            "dns_servers": dns_servers,
            "rdns_mode": rdns_mode,
            "active_discovery": active_discovery,
            "allow_dns": allow_dns,
            "allow_proxy": allow_proxy,
            "managed": managed,
            "disabled_boot_architectures": disabled_boot_architectures,
            "extra": extra,
        }, timeout)

    @checked
    def update(
        self,
        subnet: int | str | Subnet,
        *,
        name: str | None = None,
        description: str | None = KEEP,
        vlan: int | maas.Vlan | None = None,
        fabric: int | maas.Fabric | None = None,
        vid: int | None = None,
        cidr: str | None = None,
        gateway_ip: str | None = KEEP,
        dns_servers: str | Sequence[str] | None = KEEP,
        rdns_mode: RdnsModeName | None = None,
        active_discovery: bool | None = None,
        allow_dns: bool | None = None,
        allow_proxy: bool | None = None,
        managed: bool | None = None,
        disabled_boot_architectures: str | Sequence[str] | None = KEEP,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Subnet:
        """Updates a subnet. Requires an administrator.

        Args:
            name: The new name of the subnet.
            description: A description of the subnet. `None` clears it.
            vlan: The MAAS ID of the VLAN to move the subnet to.
            fabric: The ID of the fabric to move the subnet to. Use with `vid`.
            vid: The VID of the VLAN to move the subnet to.
            cidr: The new CIDR of the subnet.
            gateway_ip: The IP address of the gateway. `None` clears it.
            dns_servers: The IP addresses of the DNS servers. `None` clears it.
            rdns_mode: The reverse DNS mode of the subnet.
            active_discovery: Whether MAAS actively scans the subnet for hosts.
            allow_dns: Whether machines may use MAAS for DNS.
            allow_proxy: Whether machines may use MAAS's proxy.
            managed: Whether MAAS may assign any address that is outside the reserved ranges.
            disabled_boot_architectures: The boot architectures that cannot network-boot on this subnet. Requires
                version 3.0 or later. `None` clears it.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the subnet does not exist. `InvalidInputError` if `fabric` or `vid` contradicts `vlan`.
        """
        return self._client.invoke("Subnets.update", {
            "subnet": subnet,
            "name": name,
            "description": description,
            "vlan": vlan,
            "fabric": fabric,
            "vid": vid,
            "cidr": cidr,
            "gateway_ip": gateway_ip,
            "dns_servers": dns_servers,
            "rdns_mode": rdns_mode,
            "active_discovery": active_discovery,
            "allow_dns": allow_dns,
            "allow_proxy": allow_proxy,
            "managed": managed,
            "disabled_boot_architectures": disabled_boot_architectures,
            "extra": extra,
        }, timeout)

    @checked
    def delete(
        self,
        subnet: int | str | Subnet,
        force: bool | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> bool:
        """Deletes a subnet. Machines that are linked to it lose the link. Returns whether it existed. Requires an
        administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if DHCP depends on the subnet, or if nodes use its addresses and `force` is not set.
        """
        return self._client.invoke("Subnets.delete", {"subnet": subnet, "force": force}, timeout)

    @checked
    def ip_addresses(
        self,
        subnet: int | str | Subnet,
        *,
        with_username: bool | None = None,
        with_summary: bool | None = None,
        with_node_summary: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> List[UsedAddress]:
        """Lists the IP addresses in use in a subnet, with the node or user that uses each.

        Args:
            with_username: Whether to include the user who reserved each address. Default: true.
            with_summary: Whether to include a summary of what uses each address. Default: true.
            with_node_summary: Whether to include the node that uses each address. Default: true.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such subnet.
        """
        return self._client.invoke("Subnets.ip_addresses", {
            "subnet": subnet,
            "with_username": with_username,
            "with_summary": with_summary,
            "with_node_summary": with_node_summary,
            "extra": extra,
        }, timeout)

    @checked
    def reserved_ip_ranges(
        self,
        subnet: int | str | Subnet,
        *,
        timeout: float | timedelta | None = None,
    ) -> List[AddressRange]:
        """Lists the IP ranges of a subnet that are reserved or in use.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the subnet does not exist.
        """
        return self._client.invoke("Subnets.reserved_ip_ranges", {"subnet": subnet}, timeout)

    @checked
    def unreserved_ip_ranges(
        self,
        subnet: int | str | Subnet,
        *,
        timeout: float | timedelta | None = None,
    ) -> List[AddressRange]:
        """Lists the free IP ranges of a subnet.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the subnet does not exist.
        """
        return self._client.invoke("Subnets.unreserved_ip_ranges", {"subnet": subnet}, timeout)

    @checked
    def statistics(self, subnet: int | str | Subnet, *, timeout: float | timedelta | None = None) -> SubnetStatistics:
        """Gets the IP usage statistics of a subnet. Includes all ranges, and the gateway and dynamic range that MAAS
        suggests.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the subnet does not exist.
        """
        return self._client.invoke("Subnets.statistics", {"subnet": subnet}, timeout)


class AsyncSubnets(Calls):
    """Manages subnets. Identify a subnet by ID, by CIDR such as `10.10.0.0/24`, or as `name:…`."""

    __slots__ = ()

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[Subnet]:
        """Lists all subnets.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("Subnets.list", {}, timeout)

    @checked
    async def get(self, subnet: int | str | Subnet, *, timeout: float | timedelta | None = None) -> Subnet:
        """Gets a subnet.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the subnet does not exist.
        """
        return await self._client.invoke("Subnets.get", {"subnet": subnet}, timeout)

    @checked
    async def create(
        self,
        cidr: str,
        *,
        name: str | None = None,
        description: str | None = None,
        vlan: int | maas.Vlan | None = None,
        fabric: int | maas.Fabric | None = None,
        vid: int | None = None,
        gateway_ip: str | None = None,
        dns_servers: str | Sequence[str] | None = None,
        rdns_mode: RdnsModeName | None = None,
        active_discovery: bool | None = None,
        allow_dns: bool | None = None,
        allow_proxy: bool | None = None,
        managed: bool | None = None,
        disabled_boot_architectures: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Subnet:
        """Creates a subnet with a CIDR such as `10.10.0.0/24`. Requires an administrator.

        Args:
            name: The name of the subnet. Default: its CIDR.
            description: A description of the subnet.
            vlan: The MAAS ID of the VLAN. Default: the VLAN given by `fabric` and `vid`, or else the default VLAN.
            fabric: The ID of the fabric to create the subnet in.
            vid: The 802.1Q ID (VID) of the subnet's VLAN.
            gateway_ip: The IP address of the gateway.
            dns_servers: The IP addresses of the DNS servers.
            rdns_mode: The reverse DNS mode of the subnet.
            active_discovery: Whether MAAS actively scans the subnet for hosts.
            allow_dns: Whether machines may use MAAS for DNS.
            allow_proxy: Whether machines may use MAAS's proxy.
            managed: Whether MAAS may assign any address that is outside the reserved ranges.
            disabled_boot_architectures: The boot architectures that cannot network-boot on this subnet. Requires
                version 3.0 or later.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `AlreadyExistsError` if a subnet with this CIDR exists. `BadRequestError` if a field is invalid; the error
                names the field. `InvalidInputError` if `vid` contradicts `vlan`.
        """
        return await self._client.invoke("Subnets.create", {
            "cidr": cidr,
            "name": name,
            "description": description,
            "vlan": vlan,
            "fabric": fabric,
            "vid": vid,
            "gateway_ip": gateway_ip,
            "dns_servers": dns_servers,
            "rdns_mode": rdns_mode,
            "active_discovery": active_discovery,
            "allow_dns": allow_dns,
            "allow_proxy": allow_proxy,
            "managed": managed,
            "disabled_boot_architectures": disabled_boot_architectures,
            "extra": extra,
        }, timeout)

    @checked
    async def update(
        self,
        subnet: int | str | Subnet,
        *,
        name: str | None = None,
        description: str | None = KEEP,
        vlan: int | maas.Vlan | None = None,
        fabric: int | maas.Fabric | None = None,
        vid: int | None = None,
        cidr: str | None = None,
        gateway_ip: str | None = KEEP,
        dns_servers: str | Sequence[str] | None = KEEP,
        rdns_mode: RdnsModeName | None = None,
        active_discovery: bool | None = None,
        allow_dns: bool | None = None,
        allow_proxy: bool | None = None,
        managed: bool | None = None,
        disabled_boot_architectures: str | Sequence[str] | None = KEEP,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Subnet:
        """Updates a subnet. Requires an administrator.

        Args:
            name: The new name of the subnet.
            description: A description of the subnet. `None` clears it.
            vlan: The MAAS ID of the VLAN to move the subnet to.
            fabric: The ID of the fabric to move the subnet to. Use with `vid`.
            vid: The VID of the VLAN to move the subnet to.
            cidr: The new CIDR of the subnet.
            gateway_ip: The IP address of the gateway. `None` clears it.
            dns_servers: The IP addresses of the DNS servers. `None` clears it.
            rdns_mode: The reverse DNS mode of the subnet.
            active_discovery: Whether MAAS actively scans the subnet for hosts.
            allow_dns: Whether machines may use MAAS for DNS.
            allow_proxy: Whether machines may use MAAS's proxy.
            managed: Whether MAAS may assign any address that is outside the reserved ranges.
            disabled_boot_architectures: The boot architectures that cannot network-boot on this subnet. Requires
                version 3.0 or later. `None` clears it.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the subnet does not exist. `InvalidInputError` if `fabric` or `vid` contradicts `vlan`.
        """
        return await self._client.invoke("Subnets.update", {
            "subnet": subnet,
            "name": name,
            "description": description,
            "vlan": vlan,
            "fabric": fabric,
            "vid": vid,
            "cidr": cidr,
            "gateway_ip": gateway_ip,
            "dns_servers": dns_servers,
            "rdns_mode": rdns_mode,
            "active_discovery": active_discovery,
            "allow_dns": allow_dns,
            "allow_proxy": allow_proxy,
            "managed": managed,
            "disabled_boot_architectures": disabled_boot_architectures,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(
        self,
        subnet: int | str | Subnet,
        force: bool | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> bool:
        """Deletes a subnet. Machines that are linked to it lose the link. Returns whether it existed. Requires an
        administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if DHCP depends on the subnet, or if nodes use its addresses and `force` is not set.
        """
        return await self._client.invoke("Subnets.delete", {"subnet": subnet, "force": force}, timeout)

    @checked
    async def ip_addresses(
        self,
        subnet: int | str | Subnet,
        *,
        with_username: bool | None = None,
        with_summary: bool | None = None,
        with_node_summary: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> List[UsedAddress]:
        """Lists the IP addresses in use in a subnet, with the node or user that uses each.

        Args:
            with_username: Whether to include the user who reserved each address. Default: true.
            with_summary: Whether to include a summary of what uses each address. Default: true.
            with_node_summary: Whether to include the node that uses each address. Default: true.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such subnet.
        """
        return await self._client.invoke("Subnets.ip_addresses", {
            "subnet": subnet,
            "with_username": with_username,
            "with_summary": with_summary,
            "with_node_summary": with_node_summary,
            "extra": extra,
        }, timeout)

    @checked
    async def reserved_ip_ranges(
        self,
        subnet: int | str | Subnet,
        *,
        timeout: float | timedelta | None = None,
    ) -> List[AddressRange]:
        """Lists the IP ranges of a subnet that are reserved or in use.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the subnet does not exist.
        """
        return await self._client.invoke("Subnets.reserved_ip_ranges", {"subnet": subnet}, timeout)

    @checked
    async def unreserved_ip_ranges(
        self,
        subnet: int | str | Subnet,
        *,
        timeout: float | timedelta | None = None,
    ) -> List[AddressRange]:
        """Lists the free IP ranges of a subnet.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the subnet does not exist.
        """
        return await self._client.invoke("Subnets.unreserved_ip_ranges", {"subnet": subnet}, timeout)

    @checked
    async def statistics(
        self,
        subnet: int | str | Subnet,
        *,
        timeout: float | timedelta | None = None,
    ) -> SubnetStatistics:
        """Gets the IP usage statistics of a subnet. Includes all ranges, and the gateway and dynamic range that MAAS
        suggests.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the subnet does not exist.
        """
        return await self._client.invoke("Subnets.statistics", {"subnet": subnet}, timeout)
