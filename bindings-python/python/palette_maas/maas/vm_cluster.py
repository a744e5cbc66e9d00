# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping
from datetime import timedelta
from typing import Any

from .. import maas
from .._calls import Calls, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model

__dir__ = _module_dir(__name__)


class VmCluster(Model):
    """A cluster of LXD hosts."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The ID of the VM cluster."""
        return self._get("id")

    @property
    def name(self) -> str:
        """The name of the VM cluster."""
        return self._get("name")

    @property
    def project(self) -> str:
        """The LXD project that the VM cluster uses."""
        return self._get("project")

    @property
    def version(self) -> str:
        """The LXD version of the VM cluster."""
        return self._get("version")

    @property
    def vmhost_count(self) -> int:
        """The number of VM hosts in the cluster."""
        return self._get("vmhost_count")

    @property
    def vm_count(self) -> int:
        """The number of virtual machines in the cluster."""
        return self._get("vm_count")

    @property
    def total(self) -> VmClusterResources:
        """The total resources of the VM cluster."""
        return self._get("total")

    @property
    def used(self) -> VmClusterResources:
        """The VM cluster's resources that virtual machines are using."""
        return self._get("used")

    @property
    def available(self) -> VmClusterResources:
        """The VM cluster's resources that are still available."""
        return self._get("available")

    @property
    def hosts(self) -> list[maas.Reference]:
        """The VM hosts in the cluster."""
        return self._get("hosts")

    @property
    def resource_uri(self) -> str:
        """The API path of the VM cluster, without a trailing slash."""
        return self._get("resource_uri")


class VmClusterResources(Model):
    """The CPU, memory and storage resources of a VM cluster."""

    __slots__ = ()

    @property
    def cores(self) -> int:
        """The number of CPU cores across the VM cluster's hosts."""
        return self._get("cores")

    @property
    def memory(self) -> int:
        """The amount of memory, in MiB."""
        return self._get("memory")

    @property
    def storage(self) -> int:
        """The amount of storage across the VM cluster's hosts, in bytes."""
        return self._get("storage")


class VmClusters(Calls):
    """Manages clusters of LXD hosts. Not available in MAAS 4."""

    __slots__ = ()

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[VmCluster]:
        """Lists all VM clusters. Supported in versions 3.1 to 3.8.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("VmClusters.list", {}, timeout)

    @checked
    def get(self, vm_cluster: int | VmCluster, *, timeout: float | timedelta | None = None) -> VmCluster:
        """Gets a VM cluster. Supported in versions 3.1 to 3.8.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such vm cluster.
        """
        return self._client.invoke("VmClusters.get", {"vm_cluster": vm_cluster}, timeout)

    @checked
    def update(
        self,
        vm_cluster: int | VmCluster,
        *,
        name: str | None = None,
        pool: str | maas.ResourcePool | None = None,
        zone: str | maas.Zone | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> VmCluster:
        """Updates a VM cluster. Requires an administrator. Supported in versions 3.1 to 3.8.

        Args:
            name: The new name of the VM cluster.
            pool: The name of the resource pool for the VM cluster's virtual machines.
            zone: The name of the availability zone.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such vm cluster.
        """
        return self._client.invoke("VmClusters.update", {
            "vm_cluster": vm_cluster,
            "name": name,
            "pool": pool,
            "zone": zone,
            "extra": extra,
        }, timeout)

    @checked
    def delete(
        self,
        vm_cluster: int | VmCluster,
        decompose: bool | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> bool:
        """Removes a VM cluster from MAAS. With `decompose`, also deletes its virtual machines. Returns whether it
        existed. Requires an administrator. Supported in versions 3.1 to 3.8.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such vm cluster.
        """
        return self._client.invoke("VmClusters.delete", {"vm_cluster": vm_cluster, "decompose": decompose}, timeout)


class AsyncVmClusters(Calls):
    """Manages clusters of LXD hosts. Not available in MAAS 4."""

    __slots__ = ()

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[VmCluster]:
        """Lists all VM clusters. Supported in versions 3.1 to 3.8.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("VmClusters.list", {}, timeout)

    @checked
    async def get(self, vm_cluster: int | VmCluster, *, timeout: float | timedelta | None = None) -> VmCluster:
        """Gets a VM cluster. Supported in versions 3.1 to 3.8.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such vm cluster.
        """
        return await self._client.invoke("VmClusters.get", {"vm_cluster": vm_cluster}, timeout)

    @checked
    async def update(
        self,
        vm_cluster: int | VmCluster,
        *,
        name: str | None = None,
        pool: str | maas.ResourcePool | None = None,
        zone: str | maas.Zone | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> VmCluster:
        """Updates a VM cluster. Requires an administrator. Supported in versions 3.1 to 3.8.

        Args:
            name: The new name of the VM cluster.
            pool: The name of the resource pool for the VM cluster's virtual machines.
            zone: The name of the availability zone.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such vm cluster.
        """
        return await self._client.invoke("VmClusters.update", {
            "vm_cluster": vm_cluster,
            "name": name,
            "pool": pool,
            "zone": zone,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(
        self,
        vm_cluster: int | VmCluster,
        decompose: bool | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> bool:
        """Removes a VM cluster from MAAS. With `decompose`, also deletes its virtual machines. Returns whether it
        existed. Requires an administrator. Supported in versions 3.1 to 3.8.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such vm cluster.
        """
        return await self._client.invoke("VmClusters.delete", {
            "vm_cluster": vm_cluster,
            "decompose": decompose,
        }, timeout)
