# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import timedelta
from typing import Any

from .. import maas
from .._calls import Calls, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model, other_name
from .._native import Secret

__dir__ = _module_dir(__name__)


class VmHost(Model):
    """A VM host: an LXD or libvirt host on which MAAS composes virtual machines."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The ID of the VM host."""
        return self._get("id")

    @property
    def name(self) -> str:
        """The name of the VM host."""
        return self._get("name")

    @property
    def kind(self) -> str:
        """The VM host type: `lxd` or `virsh`."""
        return self._get("kind")

    @property
    def version(self) -> str:
        """The version of LXD or libvirt on the host."""
        return self._get("version")

    @property
    def capabilities(self) -> list[str]:
        """The capabilities of the VM host, such as `composable` or `over_commit`."""
        return self._get("capabilities")

    @property
    def architectures(self) -> list[str]:
        """The architectures that the VM host supports."""
        return self._get("architectures")

    @property
    def tags(self) -> list[str]:
        """The tags of the VM host."""
        return self._get("tags")

    @property
    def host(self) -> maas.Reference | None:
        """The MAAS machine that acts as the VM host."""
        return self._get("host")

    @property
    def zone(self) -> maas.Zone | None:
        """The availability zone of the VM host."""
        return self._get("zone")

    @property
    def pool(self) -> maas.ResourcePool | None:
        """The resource pool for the host's virtual machines."""
        return self._get("pool")

    @property
    def total(self) -> VmHostResources:
        """The total resources of the VM host."""
        return self._get("total")

    @property
    def used(self) -> VmHostResources:
        """The resources that virtual machines are using."""
        return self._get("used")

    @property
    def available(self) -> VmHostResources:
        """The resources that are still available."""
        return self._get("available")

    @property
    def storage_pools(self) -> list[VmHostStoragePool]:
        """The storage pools that hold the VM disks."""
        return self._get("storage_pools")

    @property
    def cpu_over_commit_ratio(self) -> float:
        """The CPU overcommit ratio: virtual cores allowed per physical core."""
        return self._get("cpu_over_commit_ratio")

    @property
    def memory_over_commit_ratio(self) -> float:
        """The memory overcommit ratio: VM memory allowed per unit of physical memory."""
        return self._get("memory_over_commit_ratio")

    @property
    def default_macvlan_mode(self) -> str | None:
        """The default macvlan mode for VM interfaces, such as `bridge`."""
        return self._get("default_macvlan_mode")

    @property
    def resource_uri(self) -> str:
        """The API path of the VM host."""
        return self._get("resource_uri")

    @other_name
    def type(self) -> str:
        """The same as `kind`."""
        return self.kind


class VmHostResources(Model):
    """The CPU, memory and storage resources of a VM host."""

    __slots__ = ()

    @property
    def cores(self) -> int:
        """The number of CPU cores on the VM host."""
        return self._get("cores")

    @property
    def memory(self) -> int:
        """The amount of memory, in MiB."""
        return self._get("memory")

    @property
    def local_storage(self) -> int:
        """The amount of storage, in bytes."""
        return self._get("local_storage")


class VmHostStoragePool(Model):
    """A storage pool that holds the VM disks on a VM host."""

    __slots__ = ()

    @property
    def id(self) -> str:
        """The ID of the storage pool."""
        return self._get("id")

    @property
    def name(self) -> str:
        """The name of the storage pool."""
        return self._get("name")

    @property
    def kind(self) -> str:
        """The storage pool type, such as `dir`, `lvm` or `zfs`."""
        return self._get("kind")

    @property
    def path(self) -> str:
        """The path of the storage pool on the host."""
        return self._get("path")

    @property
    def total(self) -> int:
        """The size of the storage pool, in bytes."""
        return self._get("total")

    @property
    def used(self) -> int:
        """The used space in the storage pool, in bytes."""
        return self._get("used")

    @property
    def available(self) -> int:
        """The free space in the storage pool, in bytes."""
        return self._get("available")

    @property
    def default(self) -> bool:
        """Whether this is the default storage pool for new disks."""
        return self._get("default")

    @other_name
    def type(self) -> str:
        """The same as `kind`."""
        return self.kind


class VmHosts(Calls):
    """Manages VM hosts, on which MAAS composes virtual machines. Not available in MAAS 4."""

    __slots__ = ()

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[VmHost]:
        """Lists all VM hosts. Supported up to version 3.8.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("VmHosts.list", {}, timeout)

    @checked
    def get(self, vm_host: int | VmHost, *, timeout: float | timedelta | None = None) -> VmHost:
        """Gets a VM host. Supported up to version 3.8.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Registers an `lxd` or `virsh` VM host at the given address. Requires an administrator. Supported up to
        version 3.8.

        Args:
            power_user: The username for connecting to the host. `virsh` only.
            power_pass: The password for `virsh`, or the trust password for LXD.
            name: The name of the VM host. Default: a name generated by MAAS.
            zone: The name of the availability zone.
            pool: The name of the resource pool for the VM host's virtual machines.
            tags: The tags of the VM host.
            project: The LXD project in which MAAS manages VMs. Default: `default`. Requires version 3.0 or later.
            certificate: The PEM-encoded client certificate for LXD. Requires version 3.1 or later.
            key: The PEM-encoded private key of the client certificate. Requires version 3.1 or later.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `UnavailableError` if no rack controller can reach the host.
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
        """Updates a VM host. Requires an administrator. Supported up to version 3.8.

        Args:
            name: The new name of the VM host.
            zone: The name of the availability zone.
            pool: The name of the resource pool for the VM host's virtual machines.
            tags: The tags of the VM host.
            cpu_over_commit_ratio: The CPU overcommit ratio (virtual cores per physical core), from 0 to 10.
            memory_over_commit_ratio: The memory overcommit ratio (VM memory per unit of physical memory), from 0 to 10.
            default_storage_pool: The default storage pool for new disks.
            default_macvlan_mode: The default macvlan mode for VM interfaces: `bridge`, `passthru`, `private` or `vepa`.
            power_address: The address that MAAS uses to connect to the VM host.
            power_pass: The password for connecting to the VM host.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Removes a VM host from MAAS. With `decompose`, also deletes its virtual machines. Returns whether it existed.
        Requires an administrator. Supported up to version 3.8.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such VM host. `InvalidInputError` if `decompose` is false on MAAS 2.9, which
                always deletes the virtual machines that it composed.
        """
        return self._client.invoke("VmHosts.delete", {"vm_host": vm_host, "decompose": decompose}, timeout)

    @checked
    def parameters(self, vm_host: int | VmHost, *, timeout: float | timedelta | None = None) -> Secret[dict[str, Any]]:
        """Gets the address and credentials of a VM host, including passwords. Requires an administrator. Supported up
        to version 3.8.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Composes a virtual machine on a VM host. MAAS then commissions it. Requires an administrator. Supported up to
        version 3.8.

        Args:
            hostname: The hostname of the virtual machine. Default: a name generated by MAAS.
            cores: The number of CPU cores. Default: 1.
            pinned_cores: The indexes of the host cores to pin the VM to. An alternative to `cores`.
            min_cpu_speed_mhz: Minimum CPU speed of the new VM, in MHz.
            memory_mib: The memory of the new VM, in MiB. Default: 1024.
            hugepages_backed: Whether to back the VM's memory with huge pages.
            architecture: The CPU architecture of the new VM, such as `amd64/generic`.
            storage: The disks to create, with sizes in GB, such as `root:20(pool),data:100`.
            interfaces: The interfaces to create, as constraints such as `eth0:space=dmz`.
            domain: The ID of the DNS domain.
            zone: The ID of the availability zone.
            pool: The ID of the resource pool.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the host does not have enough free resources. `InvalidInputError` if you request pinned
                cores or huge pages on a virsh host.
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
        """Refreshes the resource information of a VM host. Requires an administrator. Supported up to version 3.8.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `UnavailableError` if no rack controller can reach the host.
        """
        return self._client.invoke("VmHosts.refresh", {"vm_host": vm_host}, timeout)

    @checked
    def add_tag(self, vm_host: int | VmHost, tag: str, *, timeout: float | timedelta | None = None) -> VmHost:
        """Adds a tag to a VM host. Requires an administrator. Supported up to version 3.8.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such vm host.
        """
        return self._client.invoke("VmHosts.add_tag", {"vm_host": vm_host, "tag": tag}, timeout)

    @checked
    def remove_tag(self, vm_host: int | VmHost, tag: str, *, timeout: float | timedelta | None = None) -> VmHost:
        """Removes a tag from a VM host. Requires an administrator. Supported up to version 3.8.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such vm host.
        """
        return self._client.invoke("VmHosts.remove_tag", {"vm_host": vm_host, "tag": tag}, timeout)


class AsyncVmHosts(Calls):
    """Manages VM hosts, on which MAAS composes virtual machines. Not available in MAAS 4."""

    __slots__ = ()

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[VmHost]:
        """Lists all VM hosts. Supported up to version 3.8.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("VmHosts.list", {}, timeout)

    @checked
    async def get(self, vm_host: int | VmHost, *, timeout: float | timedelta | None = None) -> VmHost:
        """Gets a VM host. Supported up to version 3.8.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Registers an `lxd` or `virsh` VM host at the given address. Requires an administrator. Supported up to
        version 3.8.

        Args:
            power_user: The username for connecting to the host. `virsh` only.
            power_pass: The password for `virsh`, or the trust password for LXD.
            name: The name of the VM host. Default: a name generated by MAAS.
            zone: The name of the availability zone.
            pool: The name of the resource pool for the VM host's virtual machines.
            tags: The tags of the VM host.
            project: The LXD project in which MAAS manages VMs. Default: `default`. Requires version 3.0 or later.
            certificate: The PEM-encoded client certificate for LXD. Requires version 3.1 or later.
            key: The PEM-encoded private key of the client certificate. Requires version 3.1 or later.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `UnavailableError` if no rack controller can reach the host.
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
        """Updates a VM host. Requires an administrator. Supported up to version 3.8.

        Args:
            name: The new name of the VM host.
            zone: The name of the availability zone.
            pool: The name of the resource pool for the VM host's virtual machines.
            tags: The tags of the VM host.
            cpu_over_commit_ratio: The CPU overcommit ratio (virtual cores per physical core), from 0 to 10.
            memory_over_commit_ratio: The memory overcommit ratio (VM memory per unit of physical memory), from 0 to 10.
            default_storage_pool: The default storage pool for new disks.
            default_macvlan_mode: The default macvlan mode for VM interfaces: `bridge`, `passthru`, `private` or `vepa`.
            power_address: The address that MAAS uses to connect to the VM host.
            power_pass: The password for connecting to the VM host.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Removes a VM host from MAAS. With `decompose`, also deletes its virtual machines. Returns whether it existed.
        Requires an administrator. Supported up to version 3.8.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such VM host. `InvalidInputError` if `decompose` is false on MAAS 2.9, which
                always deletes the virtual machines that it composed.
        """
        return await self._client.invoke("VmHosts.delete", {"vm_host": vm_host, "decompose": decompose}, timeout)

    @checked
    async def parameters(
        self,
        vm_host: int | VmHost,
        *,
        timeout: float | timedelta | None = None,
    ) -> Secret[dict[str, Any]]:
        """Gets the address and credentials of a VM host, including passwords. Requires an administrator. Supported up
        to version 3.8.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Composes a virtual machine on a VM host. MAAS then commissions it. Requires an administrator. Supported up to
        version 3.8.

        Args:
            hostname: The hostname of the virtual machine. Default: a name generated by MAAS.
            cores: The number of CPU cores. Default: 1.
            pinned_cores: The indexes of the host cores to pin the VM to. An alternative to `cores`.
            min_cpu_speed_mhz: Minimum CPU speed of the new VM, in MHz.
            memory_mib: The memory of the new VM, in MiB. Default: 1024.
            hugepages_backed: Whether to back the VM's memory with huge pages.
            architecture: The CPU architecture of the new VM, such as `amd64/generic`.
            storage: The disks to create, with sizes in GB, such as `root:20(pool),data:100`.
            interfaces: The interfaces to create, as constraints such as `eth0:space=dmz`.
            domain: The ID of the DNS domain.
            zone: The ID of the availability zone.
            pool: The ID of the resource pool.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the host does not have enough free resources. `InvalidInputError` if you request pinned
                cores or huge pages on a virsh host.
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
        """Refreshes the resource information of a VM host. Requires an administrator. Supported up to version 3.8.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `UnavailableError` if no rack controller can reach the host.
        """
        return await self._client.invoke("VmHosts.refresh", {"vm_host": vm_host}, timeout)

    @checked
    async def add_tag(self, vm_host: int | VmHost, tag: str, *, timeout: float | timedelta | None = None) -> VmHost:
        """Adds a tag to a VM host. Requires an administrator. Supported up to version 3.8.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such vm host.
        """
        return await self._client.invoke("VmHosts.add_tag", {"vm_host": vm_host, "tag": tag}, timeout)

    @checked
    async def remove_tag(self, vm_host: int | VmHost, tag: str, *, timeout: float | timedelta | None = None) -> VmHost:
        """Removes a tag from a VM host. Requires an administrator. Supported up to version 3.8.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such vm host.
        """
        return await self._client.invoke("VmHosts.remove_tag", {"vm_host": vm_host, "tag": tag}, timeout)
