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


class VolumeGroup(Model):
    """An LVM volume group."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The ID of the volume group."""
        return self._get("id")

    @property
    def system_id(self) -> str:
        """The system ID of the machine."""
        return self._get("system_id")

    @property
    def uuid(self) -> str | None:
        """The UUID of the volume group."""
        return self._get("uuid")

    @property
    def name(self) -> str:
        """The name of the volume group."""
        return self._get("name")

    @property
    def devices(self) -> list[maas.Partition | maas.BlockDevice]:
        """The block devices and partitions that make up the volume group."""
        return self._get("devices")

    @property
    def size(self) -> int:
        """The size of the volume group, in bytes."""
        return self._get("size")

    @property
    def human_size(self) -> str:
        """The size of the volume group, as human-readable text."""
        return self._get("human_size")

    @property
    def available_size(self) -> int:
        """The unused space in the volume group, in bytes."""
        return self._get("available_size")

    @property
    def human_available_size(self) -> str:
        """The unused space in the volume group, as human-readable text."""
        return self._get("human_available_size")

    @property
    def used_size(self) -> int:
        """The used space in the volume group, in bytes."""
        return self._get("used_size")

    @property
    def human_used_size(self) -> str:
        """The used space in the volume group, as human-readable text."""
        return self._get("human_used_size")

    @property
    def logical_volumes(self) -> list[maas.BlockDevice]:
        """The logical volumes in the volume group."""
        return self._get("logical_volumes")

    @property
    def incomplete(self) -> bool | None:
        """Whether MAAS returned only some of this object's fields."""
        return self._get("incomplete")

    @property
    def resource_uri(self) -> str | None:
        """The API path of the volume group."""
        return self._get("resource_uri")


class VolumeGroups(Handle):
    """Manages the LVM volume groups of a node. The machine must be Ready or Allocated to change them."""

    __slots__ = ()

    _definition = "VolumeGroups"

    @property
    def system_id(self) -> str:
        """The identifier of the `Machine`."""
        return self._keys["system_id"]

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[VolumeGroup]:
        """Lists all volume groups of the node.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such volume group.
        """
        return self._client.invoke("VolumeGroups.list", {"system_id": self.system_id}, timeout)

    @checked
    def get(self, volume_group: int | VolumeGroup, *, timeout: float | timedelta | None = None) -> VolumeGroup:
        """Gets a volume group.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such volume group.
        """
        return self._client.invoke("VolumeGroups.get", {
            "system_id": self.system_id,
            "volume_group": volume_group,
        }, timeout)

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
    ) -> VolumeGroup:
        """Creates a volume group from block devices and partitions. Requires an administrator.

        Args:
            uuid: The UUID of the volume group. Default: a generated UUID.
            block_devices: The IDs of the block devices to include.
            partitions: The IDs of the partitions to include.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if no device is given or a device is already in use.
        """
        return self._client.invoke("VolumeGroups.create", {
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
        volume_group: int | VolumeGroup,
        *,
        name: str | None = None,
        uuid: str | None = None,
        add_block_devices: int | maas.BlockDevice | Sequence[int | maas.BlockDevice] | None = None,
        remove_block_devices: int | maas.BlockDevice | Sequence[int | maas.BlockDevice] | None = None,
        add_partitions: int | maas.Partition | Sequence[int | maas.Partition] | None = None,
        remove_partitions: int | maas.Partition | Sequence[int | maas.Partition] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> VolumeGroup:
        """Updates a volume group. Requires an administrator.

        Args:
            name: The new name of the volume group.
            uuid: The UUID of the volume group.
            add_block_devices: The IDs of the block devices to add.
            remove_block_devices: The IDs of the block devices to remove.
            add_partitions: The IDs of the partitions to add.
            remove_partitions: The IDs of the partitions to remove.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such volume group.
        """
        return self._client.invoke("VolumeGroups.update", {
            "system_id": self.system_id,
            "volume_group": volume_group,
            "name": name,
            "uuid": uuid,
            "add_block_devices": add_block_devices,
            "remove_block_devices": remove_block_devices,
            "add_partitions": add_partitions,
            "remove_partitions": remove_partitions,
            "extra": extra,
        }, timeout)

    @checked
    def delete(self, volume_group: int | VolumeGroup, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a volume group and its logical volumes. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such volume group.
        """
        return self._client.invoke("VolumeGroups.delete", {
            "system_id": self.system_id,
            "volume_group": volume_group,
        }, timeout)

    @checked
    def create_logical_volume(
        self,
        volume_group: int | VolumeGroup,
        name: str,
        *,
        size: int | None = None,
        uuid: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> maas.BlockDevice:
        """Creates a logical volume in a volume group. Returns a block device whose name combines the group and volume
        names. Requires admin permissions.

        Args:
            size: The volume size, in bytes. Default: the remaining space in the volume group.
            uuid: The UUID of the logical volume. Default: a generated UUID.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the volume group does not have enough free space.
        """
        return self._client.invoke("VolumeGroups.create_logical_volume", {
            "system_id": self.system_id,
            "volume_group": volume_group,
            "name": name,
            "size": size,
            "uuid": uuid,
            "extra": extra,
        }, timeout)

    @checked
    def delete_logical_volume(
        self,
        volume_group: int | VolumeGroup,
        device: int | maas.BlockDevice,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Deletes a logical volume by its block device ID. Succeeds even if the volume does not exist. Requires an
        administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such volume group.
        """
        self._client.invoke("VolumeGroups.delete_logical_volume", {
            "system_id": self.system_id,
            "volume_group": volume_group,
            "device": device,
        }, timeout)


class AsyncVolumeGroups(Handle):
    """Manages the LVM volume groups of a node. The machine must be Ready or Allocated to change them."""

    __slots__ = ()

    _definition = "VolumeGroups"

    @property
    def system_id(self) -> str:
        """The identifier of the `Machine`."""
        return self._keys["system_id"]

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[VolumeGroup]:
        """Lists all volume groups of the node.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such volume group.
        """
        return await self._client.invoke("VolumeGroups.list", {"system_id": self.system_id}, timeout)

    @checked
    async def get(self, volume_group: int | VolumeGroup, *, timeout: float | timedelta | None = None) -> VolumeGroup:
        """Gets a volume group.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such volume group.
        """
        return await self._client.invoke("VolumeGroups.get", {
            "system_id": self.system_id,
            "volume_group": volume_group,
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
    ) -> VolumeGroup:
        """Creates a volume group from block devices and partitions. Requires an administrator.

        Args:
            uuid: The UUID of the volume group. Default: a generated UUID.
            block_devices: The IDs of the block devices to include.
            partitions: The IDs of the partitions to include.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if no device is given or a device is already in use.
        """
        return await self._client.invoke("VolumeGroups.create", {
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
        volume_group: int | VolumeGroup,
        *,
        name: str | None = None,
        uuid: str | None = None,
        add_block_devices: int | maas.BlockDevice | Sequence[int | maas.BlockDevice] | None = None,
        remove_block_devices: int | maas.BlockDevice | Sequence[int | maas.BlockDevice] | None = None,
        add_partitions: int | maas.Partition | Sequence[int | maas.Partition] | None = None,
        remove_partitions: int | maas.Partition | Sequence[int | maas.Partition] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> VolumeGroup:
        """Updates a volume group. Requires an administrator.

        Args:
            name: The new name of the volume group.
            uuid: The UUID of the volume group.
            add_block_devices: The IDs of the block devices to add.
            remove_block_devices: The IDs of the block devices to remove.
            add_partitions: The IDs of the partitions to add.
            remove_partitions: The IDs of the partitions to remove.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such volume group.
        """
        return await self._client.invoke("VolumeGroups.update", {
            "system_id": self.system_id,
            "volume_group": volume_group,
            "name": name,
            "uuid": uuid,
            "add_block_devices": add_block_devices,
            "remove_block_devices": remove_block_devices,
            "add_partitions": add_partitions,
            "remove_partitions": remove_partitions,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(self, volume_group: int | VolumeGroup, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a volume group and its logical volumes. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such volume group.
        """
        return await self._client.invoke("VolumeGroups.delete", {
            "system_id": self.system_id,
            "volume_group": volume_group,
        }, timeout)

    @checked
    async def create_logical_volume(
        self,
        volume_group: int | VolumeGroup,
        name: str,
        *,
        size: int | None = None,
        uuid: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> maas.BlockDevice:
        """Creates a logical volume in a volume group. Returns a block device whose name combines the group and volume
        names. Requires admin permissions.

        Args:
            size: The volume size, in bytes. Default: the remaining space in the volume group.
            uuid: The UUID of the logical volume. Default: a generated UUID.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the volume group does not have enough free space.
        """
        return await self._client.invoke("VolumeGroups.create_logical_volume", {
            "system_id": self.system_id,
            "volume_group": volume_group,
            "name": name,
            "size": size,
            "uuid": uuid,
            "extra": extra,
        }, timeout)

    @checked
    async def delete_logical_volume(
        self,
        volume_group: int | VolumeGroup,
        device: int | maas.BlockDevice,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Deletes a logical volume by its block device ID. Succeeds even if the volume does not exist. Requires an
        administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such volume group.
        """
        await self._client.invoke("VolumeGroups.delete_logical_volume", {
            "system_id": self.system_id,
            "volume_group": volume_group,
            "device": device,
        }, timeout)
