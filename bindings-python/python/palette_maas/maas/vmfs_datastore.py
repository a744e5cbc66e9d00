# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import timedelta
from typing import Any

from .. import maas
from .._calls import Handle, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model

__dir__ = _module_dir(__name__)


class VmfsDatastore(Model):
    """A VMFS datastore, where VMware ESXi stores virtual machines."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The ID of the VMFS datastore."""
        return self._get("id")

    @property
    def system_id(self) -> str:
        """The system ID of the machine."""
        return self._get("system_id")

    @property
    def uuid(self) -> str | None:
        """The UUID of the VMFS datastore."""
        return self._get("uuid")

    @property
    def name(self) -> str:
        """The name of the VMFS datastore."""
        return self._get("name")

    @property
    def devices(self) -> list[maas.Partition | maas.BlockDevice]:
        """The block devices and partitions that make up the VMFS datastore."""
        return self._get("devices")

    @property
    def filesystem(self) -> maas.Filesystem | None:
        """The filesystem on the VMFS datastore."""
        return self._get("filesystem")

    @property
    def size(self) -> int:
        """The size of the VMFS datastore, in bytes."""
        return self._get("size")

    @property
    def human_size(self) -> str:
        """The size of the datastore, as human-readable text."""
        return self._get("human_size")

    @property
    def resource_uri(self) -> str:
        """The API path of the VMFS datastore."""
        return self._get("resource_uri")


class VmfsDatastores(Handle):
    """Manages the VMFS datastores of a node. The node must use a VMFS storage layout."""

    __slots__ = ()

    _definition = "VmfsDatastores"

    @property
    def system_id(self) -> str:
        """The identifier of the `Machine`."""
        return self._keys["system_id"]

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[VmfsDatastore]:
        """Lists all datastores of the node.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such vmfs datastore.
        """
        return self._client.invoke("VmfsDatastores.list", {"system_id": self.system_id}, timeout)

    @checked
    def get(self, datastore: int | VmfsDatastore, *, timeout: float | timedelta | None = None) -> VmfsDatastore:
        """Gets a VMFS datastore.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such vmfs datastore.
        """
        return self._client.invoke("VmfsDatastores.get", {"system_id": self.system_id, "datastore": datastore}, timeout)

    @checked
    def create(
        self,
        name: str,
        *,
        uuid: str | None = None,
        block_devices: int | maas.BlockDevice | Sequence[int | maas.BlockDevice] | None = None,
        partitions: int | maas.Partition | Sequence[int | maas.Partition] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> VmfsDatastore:
        """Creates a VMFS datastore from block devices and partitions. Requires an administrator.

        Args:
            uuid: The UUID of the VMFS datastore. Default: a generated UUID.
            block_devices: The IDs of the block devices to include.
            partitions: The IDs of the partitions to include.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such vmfs datastore.
        """
        return self._client.invoke("VmfsDatastores.create", {
            "system_id": self.system_id,
            "name": name,
            "uuid": uuid,
            "block_devices": block_devices,
            "partitions": partitions,
            "extra": extra,
        }, timeout)

    @checked
    def update(
        self,
        datastore: int | VmfsDatastore,
        *,
        name: str | None = None,
        uuid: str | None = None,
        add_block_devices: int | maas.BlockDevice | Sequence[int | maas.BlockDevice] | None = None,
        add_partitions: int | maas.Partition | Sequence[int | maas.Partition] | None = None,
        remove_partitions: int | maas.Partition | Sequence[int | maas.Partition] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> VmfsDatastore:
        """Updates a VMFS datastore. Requires an administrator.

        Args:
            name: The new name of the VMFS datastore.
            uuid: The UUID of the VMFS datastore.
            add_block_devices: The IDs of the block devices to add.
            add_partitions: The IDs of the partitions to add.
            remove_partitions: The IDs of the partitions to remove.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such vmfs datastore.
        """
        return self._client.invoke("VmfsDatastores.update", {
            "system_id": self.system_id,
            "datastore": datastore,
            "name": name,
            "uuid": uuid,
            "add_block_devices": add_block_devices,
            "add_partitions": add_partitions,
            "remove_partitions": remove_partitions,
            "extra": extra,
        }, timeout)

    @checked
    def delete(self, datastore: int | VmfsDatastore, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a VMFS datastore. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such vmfs datastore.
        """
        return self._client.invoke("VmfsDatastores.delete", {
            "system_id": self.system_id,
            "datastore": datastore,
        }, timeout)


class AsyncVmfsDatastores(Handle):
    """Manages the VMFS datastores of a node. The node must use a VMFS storage layout."""

    __slots__ = ()

    _definition = "VmfsDatastores"

    @property
    def system_id(self) -> str:
        """The identifier of the `Machine`."""
        return self._keys["system_id"]

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[VmfsDatastore]:
        """Lists all datastores of the node.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such vmfs datastore.
        """
        return await self._client.invoke("VmfsDatastores.list", {"system_id": self.system_id}, timeout)

    @checked
    async def get(self, datastore: int | VmfsDatastore, *, timeout: float | timedelta | None = None) -> VmfsDatastore:
        """Gets a VMFS datastore.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such vmfs datastore.
        """
        return await self._client.invoke("VmfsDatastores.get", {
            "system_id": self.system_id,
            "datastore": datastore,
        }, timeout)

    @checked
    async def create(
        self,
        name: str,
        *,
        uuid: str | None = None,
        block_devices: int | maas.BlockDevice | Sequence[int | maas.BlockDevice] | None = None,
        partitions: int | maas.Partition | Sequence[int | maas.Partition] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> VmfsDatastore:
        """Creates a VMFS datastore from block devices and partitions. Requires an administrator.

        Args:
            uuid: The UUID of the VMFS datastore. Default: a generated UUID.
            block_devices: The IDs of the block devices to include.
            partitions: The IDs of the partitions to include.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such vmfs datastore.
        """
        return await self._client.invoke("VmfsDatastores.create", {
            "system_id": self.system_id,
            "name": name,
            "uuid": uuid,
            "block_devices": block_devices,
            "partitions": partitions,
            "extra": extra,
        }, timeout)

    @checked
    async def update(
        self,
        datastore: int | VmfsDatastore,
        *,
        name: str | None = None,
        uuid: str | None = None,
        add_block_devices: int | maas.BlockDevice | Sequence[int | maas.BlockDevice] | None = None,
        add_partitions: int | maas.Partition | Sequence[int | maas.Partition] | None = None,
        remove_partitions: int | maas.Partition | Sequence[int | maas.Partition] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> VmfsDatastore:
        """Updates a VMFS datastore. Requires an administrator.

        Args:
            name: The new name of the VMFS datastore.
            uuid: The UUID of the VMFS datastore.
            add_block_devices: The IDs of the block devices to add.
            add_partitions: The IDs of the partitions to add.
            remove_partitions: The IDs of the partitions to remove.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such vmfs datastore.
        """
        return await self._client.invoke("VmfsDatastores.update", {
            "system_id": self.system_id,
            "datastore": datastore,
            "name": name,
            "uuid": uuid,
            "add_block_devices": add_block_devices,
            "add_partitions": add_partitions,
            "remove_partitions": remove_partitions,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(self, datastore: int | VmfsDatastore, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a VMFS datastore. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such vmfs datastore.
        """
        return await self._client.invoke("VmfsDatastores.delete", {
            "system_id": self.system_id,
            "datastore": datastore,
        }, timeout)
