# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import timedelta
from typing import Any

from .. import maas
from .._calls import Calls, checked
from .._model import Model, other_name
from .._native import List, Secret


class VmHost(Model):
    """A VM host: a machine on which MAAS composes virtual ones."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The number."""
        return self._get("id")

    @property
    def name(self) -> str:
        """The name."""
        return self._get("name")

    @property
    def kind(self) -> str:
        """`lxd` or `virsh`."""
        return self._get("kind")

    @property
    def version(self) -> str:
        """The version of that."""
        return self._get("version")

    @property
    def capabilities(self) -> list[str]:
        """What it can do, e.g. `composable`, `over_commit`."""
        return self._get("capabilities")

    @property
    def architectures(self) -> list[str]:
        """The architectures of its machines."""
        return self._get("architectures")

    @property
    def tags(self) -> list[str]:
        """Tags."""
        return self._get("tags")

    @property
    def host(self) -> maas.Reference | None:
        """The machine that it is."""
        return self._get("host")

    @property
    def zone(self) -> maas.Zone | None:
        """The availability zone."""
        return self._get("zone")

    @property
    def pool(self) -> maas.ResourcePool | None:
        """The resource pool of its machines."""
        return self._get("pool")

    @property
    def total(self) -> VmHostResources:
        """All it has."""
        return self._get("total")

    @property
    def used(self) -> VmHostResources:
        """What its machines have."""
        return self._get("used")

    @property
    def available(self) -> VmHostResources:
        """What is left."""
        return self._get("available")

    @property
    def storage_pools(self) -> list[VmHostStoragePool]:
        """Where it keeps the disks of its machines."""
        return self._get("storage_pools")

    @property
    def cpu_over_commit_ratio(self) -> float:
        """How many cores machines may have for each that is there."""
        return self._get("cpu_over_commit_ratio")

    @property
    def memory_over_commit_ratio(self) -> float:
        """How much memory machines may have for each MiB that is there."""
        return self._get("memory_over_commit_ratio")

    @property
    def default_macvlan_mode(self) -> str | None:
        """How macvlan cards of its machines are connected, e.g. `bridge`."""
        return self._get("default_macvlan_mode")

    @property
    def resource_uri(self) -> str:
        """Its path on the server."""
        return self._get("resource_uri")

    @other_name
    def type(self) -> str:
        """The same as `kind`."""
        return self.kind


class VmHostResources(Model):
    """Processors, memory and storage of a VM host."""

    __slots__ = ()

    @property
    def cores(self) -> int:
        """Processor cores."""
        return self._get("cores")

    @property
    def memory(self) -> int:
        """Memory, in MiB."""
        return self._get("memory")

    @property
    def local_storage(self) -> int:
        """Storage, in bytes."""
        return self._get("local_storage")


class VmHostStoragePool(Model):
    """Where a VM host keeps the disks of its machines."""

    __slots__ = ()

    @property
    def id(self) -> str:
        """The key."""
        return self._get("id")

    @property
    def name(self) -> str:
        """The name."""
        return self._get("name")

    @property
    def kind(self) -> str:
        """The type, e.g. `dir`, `lvm`, `zfs`."""
        return self._get("kind")

    @property
    def path(self) -> str:
        """Its path on the host."""
        return self._get("path")

    @property
    def total(self) -> int:
        """The size, in bytes."""
        return self._get("total")

    @property
    def used(self) -> int:
        """What is used, in bytes."""
        return self._get("used")

    @property
    def available(self) -> int:
        """What is left, in bytes."""
        return self._get("available")

    @property
    def default(self) -> bool:
        """Whether new disks come here."""
        return self._get("default")

    @other_name
    def type(self) -> str:
        """The same as `kind`."""
        return self.kind


class VmHosts(Calls):
    """VM hosts: machines on which MAAS composes virtual ones. MAAS 4 has none any more."""

    __slots__ = ()

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[VmHost]:
        """All VM hosts. Only versions up to 3.8 know it.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("VmHosts.list", {}, timeout)

    @checked
    def get(self, vm_host: int | VmHost, *, timeout: float | timedelta | None = None) -> VmHost:
        """One VM host. Only versions up to 3.8 know it.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such vm host.
        """
        return self._client.invoke("VmHosts.get", {"vm_host": vm_host}, timeout)

    @checked
    def create(
        self,
        kind: str,
        power_address: str,
        *,
        power_user: str | None = None,
        power_pass: str | Secret[str] | None = None,
        name: str | None = None,
        zone: str | maas.Zone | None = None,
        pool: str | maas.ResourcePool | None = None,
        tags: str | Sequence[str] | None = None,
        project: str | None = None,
        certificate: str | None = None,
        key: str | Secret[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> VmHost:
        """Adds a VM host: `lxd` or `virsh`, with its address. Needs an administrator. Only versions up to 3.8 know it.

        Args:
            power_user: The user who logs in; `virsh` only.
            power_pass: The password of that, or LXD's trust password.
            name: The name. Default: one that MAAS invents.
            zone: The availability zone, by name.
            pool: The resource pool of its machines, by name.
            tags: Tags.
            project: The LXD project. Default: `default`.
            certificate: The certificate for LXD, in PEM.
            key: The private key of that, in PEM.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `UnavailableError` if no rack controller reaches it.
        """
        return self._client.invoke("VmHosts.create", {
            "kind": kind,
            "power_address": power_address,
            "power_user": power_user,
            "power_pass": power_pass,
            "name": name,
            "zone": zone,
            "pool": pool,
            "tags": tags,
            "project": project,
            "certificate": certificate,
            "key": key,
            "extra": extra,
        }, timeout)

    @checked
    def update(
        self,
        vm_host: int | VmHost,
        *,
        name: str | None = None,
        zone: str | maas.Zone | None = None,
        pool: str | maas.ResourcePool | None = None,
        tags: str | Sequence[str] | None = None,
        cpu_over_commit_ratio: float | None = None,
        memory_over_commit_ratio: float | None = None,
        default_storage_pool: str | None = None,
        default_macvlan_mode: str | None = None,
        power_address: str | None = None,
        power_pass: str | Secret[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> VmHost:
        """Changes a VM host. Needs an administrator. Only versions up to 3.8 know it.

        Args:
            name: A new name.
            zone: The availability zone, by name.
            pool: The resource pool of its machines, by name.
            tags: Tags.
            cpu_over_commit_ratio: How many cores machines may have for each that is there: 0 to 10.
            memory_over_commit_ratio: How much memory machines may have for each MiB that is there: 0 to 10.
            default_storage_pool: The storage pool to which new disks come.
            default_macvlan_mode: How macvlan cards of its machines are connected: `bridge`, `passthru`, `private` or
                `vepa`.
            power_address: The address.
            power_pass: The password.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such vm host.
        """
        return self._client.invoke("VmHosts.update", {
            "vm_host": vm_host,
            "name": name,
            "zone": zone,
            "pool": pool,
            "tags": tags,
            "cpu_over_commit_ratio": cpu_over_commit_ratio,
            "memory_over_commit_ratio": memory_over_commit_ratio,
            "default_storage_pool": default_storage_pool,
            "default_macvlan_mode": default_macvlan_mode,
            "power_address": power_address,
            "power_pass": power_pass,
            "extra": extra,
        }, timeout)

    @checked
    def delete(
        self,
        vm_host: int | VmHost,
        decompose: bool | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> bool:
        """Forgets a VM host; with `decompose` its machines are deleted too. Answers whether there was one. Needs an
        administrator. Only versions up to 3.8 know it.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such vm host.
        """
        return self._client.invoke("VmHosts.delete", {"vm_host": vm_host, "decompose": decompose}, timeout)

    @checked
    def parameters(self, vm_host: int | VmHost, *, timeout: float | timedelta | None = None) -> Secret[dict[str, Any]]:
        """Its address and credentials, passwords included. Needs an administrator. Only versions up to 3.8 know it.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such vm host.
        """
        return self._client.invoke("VmHosts.parameters", {"vm_host": vm_host}, timeout)

    @checked
    def compose(
        self,
        vm_host: int | VmHost,
        *,
        hostname: str | None = None,
        cores: int | None = None,
        pinned_cores: int | Sequence[int] | None = None,
        min_cpu_speed_mhz: int | None = None,
        memory_mib: int | None = None,
        hugepages_backed: bool | None = None,
        architecture: str | None = None,
        storage: str | None = None,
        interfaces: str | None = None,
        domain: int | maas.Domain | None = None,
        zone: int | maas.Zone | None = None,
        pool: int | maas.ResourcePool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> maas.Reference:
        """Composes a virtual machine; it is commissioned then. Needs an administrator. Only versions up to 3.8 know it.

        Args:
            hostname: The name. Default: one that MAAS invents.
            cores: Processor cores. Default 1.
            pinned_cores: The numbers of the host's cores that only it gets, instead of `cores`.
            min_cpu_speed_mhz: The least speed of the processor, in MHz.
            memory_mib: Memory, in MiB. Default 1024.
            hugepages_backed: Whether its memory is of huge pages.
            architecture: The architecture, e.g. `amd64/generic`.
            storage: Disks with sizes in GB, e.g. `root:20(pool),data:100`.
            interfaces: Interfaces with these properties, e.g. `eth0:space=dmz`.
            domain: The number of the DNS domain.
            zone: The number of the availability zone.
            pool: The number of the resource pool.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` if there is not so much left.
        """
        return self._client.invoke("VmHosts.compose", {
            "vm_host": vm_host,
            "hostname": hostname,
            "cores": cores,
            "pinned_cores": pinned_cores,
            "min_cpu_speed_mhz": min_cpu_speed_mhz,
            "memory_mib": memory_mib,
            "hugepages_backed": hugepages_backed,
            "architecture": architecture,
            "storage": storage,
            "interfaces": interfaces,
            "domain": domain,
            "zone": zone,
            "pool": pool,
            "extra": extra,
        }, timeout)

    @checked
    def refresh(self, vm_host: int | VmHost, *, timeout: float | timedelta | None = None) -> VmHost:
        """Looks again at what it has. Needs an administrator. Only versions up to 3.8 know it.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `UnavailableError` if no rack controller reaches it.
        """
        return self._client.invoke("VmHosts.refresh", {"vm_host": vm_host}, timeout)

    @checked
    def add_tag(self, vm_host: int | VmHost, tag: str, *, timeout: float | timedelta | None = None) -> VmHost:
        """Adds a tag. Needs an administrator. Only versions up to 3.8 know it.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such vm host.
        """
        return self._client.invoke("VmHosts.add_tag", {"vm_host": vm_host, "tag": tag}, timeout)

    @checked
    def remove_tag(self, vm_host: int | VmHost, tag: str, *, timeout: float | timedelta | None = None) -> VmHost:
        """Removes a tag. Needs an administrator. Only versions up to 3.8 know it.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such vm host.
        """
        return self._client.invoke("VmHosts.remove_tag", {"vm_host": vm_host, "tag": tag}, timeout)


class AsyncVmHosts(Calls):
    """VM hosts: machines on which MAAS composes virtual ones. MAAS 4 has none any more."""

    __slots__ = ()

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[VmHost]:
        """All VM hosts. Only versions up to 3.8 know it.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("VmHosts.list", {}, timeout)

    @checked
    async def get(self, vm_host: int | VmHost, *, timeout: float | timedelta | None = None) -> VmHost:
        """One VM host. Only versions up to 3.8 know it.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such vm host.
        """
        return await self._client.invoke("VmHosts.get", {"vm_host": vm_host}, timeout)

    @checked
    async def create(
        self,
        kind: str,
        power_address: str,
        *,
        power_user: str | None = None,
        power_pass: str | Secret[str] | None = None,
        name: str | None = None,
        zone: str | maas.Zone | None = None,
        pool: str | maas.ResourcePool | None = None,
        tags: str | Sequence[str] | None = None,
        project: str | None = None,
        certificate: str | None = None,
        key: str | Secret[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> VmHost:
        """Adds a VM host: `lxd` or `virsh`, with its address. Needs an administrator. Only versions up to 3.8 know it.

        Args:
            power_user: The user who logs in; `virsh` only.
            power_pass: The password of that, or LXD's trust password.
            name: The name. Default: one that MAAS invents.
            zone: The availability zone, by name.
            pool: The resource pool of its machines, by name.
            tags: Tags.
            project: The LXD project. Default: `default`.
            certificate: The certificate for LXD, in PEM.
            key: The private key of that, in PEM.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `UnavailableError` if no rack controller reaches it.
        """
        return await self._client.invoke("VmHosts.create", {
            "kind": kind,
            "power_address": power_address,
            "power_user": power_user,
            "power_pass": power_pass,
            "name": name,
            "zone": zone,
            "pool": pool,
            "tags": tags,
            "project": project,
            "certificate": certificate,
            "key": key,
            "extra": extra,
        }, timeout)

    @checked
    async def update(
        self,
        vm_host: int | VmHost,
        *,
        name: str | None = None,
        zone: str | maas.Zone | None = None,
        pool: str | maas.ResourcePool | None = None,
        tags: str | Sequence[str] | None = None,
        cpu_over_commit_ratio: float | None = None,
        memory_over_commit_ratio: float | None = None,
        default_storage_pool: str | None = None,
        default_macvlan_mode: str | None = None,
        power_address: str | None = None,
        power_pass: str | Secret[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> VmHost:
        """Changes a VM host. Needs an administrator. Only versions up to 3.8 know it.

        Args:
            name: A new name.
            zone: The availability zone, by name.
            pool: The resource pool of its machines, by name.
            tags: Tags.
            cpu_over_commit_ratio: How many cores machines may have for each that is there: 0 to 10.
            memory_over_commit_ratio: How much memory machines may have for each MiB that is there: 0 to 10.
            default_storage_pool: The storage pool to which new disks come.
            default_macvlan_mode: How macvlan cards of its machines are connected: `bridge`, `passthru`, `private` or
                `vepa`.
            power_address: The address.
            power_pass: The password.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such vm host.
        """
        return await self._client.invoke("VmHosts.update", {
            "vm_host": vm_host,
            "name": name,
            "zone": zone,
            "pool": pool,
            "tags": tags,
            "cpu_over_commit_ratio": cpu_over_commit_ratio,
            "memory_over_commit_ratio": memory_over_commit_ratio,
            "default_storage_pool": default_storage_pool,
            "default_macvlan_mode": default_macvlan_mode,
            "power_address": power_address,
            "power_pass": power_pass,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(
        self,
        vm_host: int | VmHost,
        decompose: bool | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> bool:
        """Forgets a VM host; with `decompose` its machines are deleted too. Answers whether there was one. Needs an
        administrator. Only versions up to 3.8 know it.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such vm host.
        """
        return await self._client.invoke("VmHosts.delete", {"vm_host": vm_host, "decompose": decompose}, timeout)

    @checked
    async def parameters(
        self,
        vm_host: int | VmHost,
        *,
        timeout: float | timedelta | None = None,
    ) -> Secret[dict[str, Any]]:
        """Its address and credentials, passwords included. Needs an administrator. Only versions up to 3.8 know it.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such vm host.
        """
        return await self._client.invoke("VmHosts.parameters", {"vm_host": vm_host}, timeout)

    @checked
    async def compose(
        self,
        vm_host: int | VmHost,
        *,
        hostname: str | None = None,
        cores: int | None = None,
        pinned_cores: int | Sequence[int] | None = None,
        min_cpu_speed_mhz: int | None = None,
        memory_mib: int | None = None,
        hugepages_backed: bool | None = None,
        architecture: str | None = None,
        storage: str | None = None,
        interfaces: str | None = None,
        domain: int | maas.Domain | None = None,
        zone: int | maas.Zone | None = None,
        pool: int | maas.ResourcePool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> maas.Reference:
        """Composes a virtual machine; it is commissioned then. Needs an administrator. Only versions up to 3.8 know it.

        Args:
            hostname: The name. Default: one that MAAS invents.
            cores: Processor cores. Default 1.
            pinned_cores: The numbers of the host's cores that only it gets, instead of `cores`.
            min_cpu_speed_mhz: The least speed of the processor, in MHz.
            memory_mib: Memory, in MiB. Default 1024.
            hugepages_backed: Whether its memory is of huge pages.
            architecture: The architecture, e.g. `amd64/generic`.
            storage: Disks with sizes in GB, e.g. `root:20(pool),data:100`.
            interfaces: Interfaces with these properties, e.g. `eth0:space=dmz`.
            domain: The number of the DNS domain.
            zone: The number of the availability zone.
            pool: The number of the resource pool.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` if there is not so much left.
        """
        return await self._client.invoke("VmHosts.compose", {
            "vm_host": vm_host,
            "hostname": hostname,
            "cores": cores,
            "pinned_cores": pinned_cores,
            "min_cpu_speed_mhz": min_cpu_speed_mhz,
            "memory_mib": memory_mib,
            "hugepages_backed": hugepages_backed,
            "architecture": architecture,
            "storage": storage,
            "interfaces": interfaces,
            "domain": domain,
            "zone": zone,
            "pool": pool,
            "extra": extra,
        }, timeout)

    @checked
    async def refresh(self, vm_host: int | VmHost, *, timeout: float | timedelta | None = None) -> VmHost:
        """Looks again at what it has. Needs an administrator. Only versions up to 3.8 know it.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `UnavailableError` if no rack controller reaches it.
        """
        return await self._client.invoke("VmHosts.refresh", {"vm_host": vm_host}, timeout)

    @checked
    async def add_tag(self, vm_host: int | VmHost, tag: str, *, timeout: float | timedelta | None = None) -> VmHost:
        """Adds a tag. Needs an administrator. Only versions up to 3.8 know it.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such vm host.
        """
        return await self._client.invoke("VmHosts.add_tag", {"vm_host": vm_host, "tag": tag}, timeout)

    @checked
    async def remove_tag(self, vm_host: int | VmHost, tag: str, *, timeout: float | timedelta | None = None) -> VmHost:
        """Removes a tag. Needs an administrator. Only versions up to 3.8 know it.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such vm host.
        """
        return await self._client.invoke("VmHosts.remove_tag", {"vm_host": vm_host, "tag": tag}, timeout)
