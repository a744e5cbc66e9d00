# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping
from datetime import timedelta
from typing import Any

from .. import maas
from .._calls import Handle, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model, other_name

__dir__ = _module_dir(__name__)


class Partition(Model):
    """A partition of a block device."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The ID of the partition."""
        return self._get("id")

    @property
    def system_id(self) -> str:
        """The system ID of the machine."""
        return self._get("system_id")

    @property
    def device_id(self) -> int:
        """The ID of the block device that contains the partition."""
        return self._get("device_id")

    @property
    def kind(self) -> str:
        """The type of storage device, which is always `partition`."""
        return self._get("kind")

    @property
    def uuid(self) -> str | None:
        """The UUID of the partition."""
        return self._get("uuid")

    @property
    def path(self) -> str:
        """The path of the partition under `/dev`."""
        return self._get("path")

    @property
    def size(self) -> int:
        """The size of the partition, in bytes."""
        return self._get("size")

    @property
    def bootable(self) -> bool:
        """Whether the partition has the boot flag."""
        return self._get("bootable")

    @property
    def filesystem(self) -> maas.Filesystem | None:
        """The filesystem on the partition."""
        return self._get("filesystem")

    @property
    def used_for(self) -> str:
        """A human-readable summary of what the partition is used for."""
        return self._get("used_for")

    @property
    def tags(self) -> list[str]:
        """The tags of the partition."""
        return self._get("tags")

    @property
    def unchanged(self) -> bool:
        """`true` if the call that returned this partition changed nothing because it was already in the requested state."""
        return self._get("unchanged")

    @property
    def resource_uri(self) -> str:
        """The API path of the partition, without a trailing slash."""
        return self._get("resource_uri")

    @other_name
    def number(self) -> int | None:
        """The partition's number in its device path, such as 2 for `sda-part2`."""
        return self._get("number")

    @other_name
    def type(self) -> str:
        """The same as `kind`."""
        return self.kind


class Partitions(Handle):
    """Manages the partitions of a block device. The machine must be Ready or Allocated to change them."""

    __slots__ = ()

    _definition = "Partitions"

    @property
    def system_id(self) -> str:
        """The identifier of the `Machine`."""
        return self._keys["system_id"]

    @property
    def device(self) -> str:
        """The identifier of the `BlockDevice`."""
        return self._keys["device"]

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[Partition]:
        """Lists all partitions of the device.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the device does not exist.
        """
        return self._client.invoke("Partitions.list", {"system_id": self.system_id, "device": self.device}, timeout)

    @checked
    def get(self, partition: int | Partition, *, timeout: float | timedelta | None = None) -> Partition:
        """Gets a partition.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such partition.
        """
        return self._client.invoke("Partitions.get", {
            "system_id": self.system_id,
            "device": self.device,
            "partition": partition,
        }, timeout)

    @checked
    def create(
        self,
        *,
        size: int | None = None,
        uuid: str | None = None,
        bootable: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Partition:
        """Creates a partition. Requires an administrator.

        Args:
            size: The partition size, in bytes. Default: the remaining space on the device.
            uuid: The UUID of the partition. Default: a generated UUID.
            bootable: Whether the partition has the boot flag.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the device does not have enough free space.
        """
        return self._client.invoke("Partitions.create", {
            "system_id": self.system_id,
            "device": self.device,
            "size": size,
            "uuid": uuid,
            "bootable": bootable,
            "extra": extra,
        }, timeout)

    @checked
    def delete(self, partition: int | Partition, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a partition. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such partition.
        """
        return self._client.invoke("Partitions.delete", {
            "system_id": self.system_id,
            "device": self.device,
            "partition": partition,
        }, timeout)

    @checked
    def add_tag(self, partition: int | Partition, tag: str, *, timeout: float | timedelta | None = None) -> Partition:
        """Adds a tag to a partition. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such partition.
        """
        return self._client.invoke("Partitions.add_tag", {
            "system_id": self.system_id,
            "device": self.device,
            "partition": partition,
            "tag": tag,
        }, timeout)

    @checked
    def remove_tag(
        self,
        partition: int | Partition,
        tag: str,
        *,
        timeout: float | timedelta | None = None,
    ) -> Partition:
        """Removes a tag from a partition. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such partition.
        """
        return self._client.invoke("Partitions.remove_tag", {
            "system_id": self.system_id,
            "device": self.device,
            "partition": partition,
            "tag": tag,
        }, timeout)

    @checked
    def format(
        self,
        partition: int | Partition,
        fstype: str,
        *,
        uuid: str | None = None,
        label: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Partition:
        """Formats a partition with a filesystem. Requires the owner or an administrator.

        Args:
            uuid: The UUID of the filesystem. Default: a generated UUID.
            label: The filesystem label.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the partition belongs to another device, such as a RAID.
        """
        return self._client.invoke("Partitions.format", {
            "system_id": self.system_id,
            "device": self.device,
            "partition": partition,
            "fstype": fstype,
            "uuid": uuid,
            "label": label,
            "extra": extra,
        }, timeout)

    @checked
    def unformat(self, partition: int | Partition, *, timeout: float | timedelta | None = None) -> Partition:
        """Removes the filesystem from a partition. Has no effect if the partition is not formatted. Requires the owner
        or an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such partition.
        """
        return self._client.invoke("Partitions.unformat", {
            "system_id": self.system_id,
            "device": self.device,
            "partition": partition,
        }, timeout)

    @checked
    def mount(
        self,
        partition: int | Partition,
        mount_point: str,
        mount_options: str | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> Partition:
        """Mounts the filesystem at `mount_point`, with optional mount options. Requires the owner or an administrator.

        `mount_options` are options for `mount`, such as `noatime`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if there is no filesystem or the mount point is already in use.
        """
        return self._client.invoke("Partitions.mount", {
            "system_id": self.system_id,
            "device": self.device,
            "partition": partition,
            "mount_point": mount_point,
            "mount_options": mount_options,
        }, timeout)

    @checked
    def unmount(self, partition: int | Partition, *, timeout: float | timedelta | None = None) -> Partition:
        """Unmounts the filesystem. Has no effect if it is not mounted. Requires the owner or an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such partition.
        """
        return self._client.invoke("Partitions.unmount", {
            "system_id": self.system_id,
            "device": self.device,
            "partition": partition,
        }, timeout)


class AsyncPartitions(Handle):
    """Manages the partitions of a block device. The machine must be Ready or Allocated to change them."""

    __slots__ = ()

    _definition = "Partitions"

    @property
    def system_id(self) -> str:
        """The identifier of the `Machine`."""
        return self._keys["system_id"]

    @property
    def device(self) -> str:
        """The identifier of the `BlockDevice`."""
        return self._keys["device"]

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[Partition]:
        """Lists all partitions of the device.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the device does not exist.
        """
        return await self._client.invoke("Partitions.list", {
            "system_id": self.system_id,
            "device": self.device,
        }, timeout)

    @checked
    async def get(self, partition: int | Partition, *, timeout: float | timedelta | None = None) -> Partition:
        """Gets a partition.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such partition.
        """
        return await self._client.invoke("Partitions.get", {
            "system_id": self.system_id,
            "device": self.device,
            "partition": partition,
        }, timeout)

    @checked
    async def create(
        self,
        *,
        size: int | None = None,
        uuid: str | None = None,
        bootable: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Partition:
        """Creates a partition. Requires an administrator.

        Args:
            size: The partition size, in bytes. Default: the remaining space on the device.
            uuid: The UUID of the partition. Default: a generated UUID.
            bootable: Whether the partition has the boot flag.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the device does not have enough free space.
        """
        return await self._client.invoke("Partitions.create", {
            "system_id": self.system_id,
            "device": self.device,
            "size": size,
            "uuid": uuid,
            "bootable": bootable,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(self, partition: int | Partition, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a partition. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such partition.
        """
        return await self._client.invoke("Partitions.delete", {
            "system_id": self.system_id,
            "device": self.device,
            "partition": partition,
        }, timeout)

    @checked
    async def add_tag(
        self,
        partition: int | Partition,
        tag: str,
        *,
        timeout: float | timedelta | None = None,
    ) -> Partition:
        """Adds a tag to a partition. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such partition.
        """
        return await self._client.invoke("Partitions.add_tag", {
            "system_id": self.system_id,
            "device": self.device,
            "partition": partition,
            "tag": tag,
        }, timeout)

    @checked
    async def remove_tag(
        self,
        partition: int | Partition,
        tag: str,
        *,
        timeout: float | timedelta | None = None,
    ) -> Partition:
        """Removes a tag from a partition. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such partition.
        """
        return await self._client.invoke("Partitions.remove_tag", {
            "system_id": self.system_id,
            "device": self.device,
            "partition": partition,
            "tag": tag,
        }, timeout)

    @checked
    async def format(
        self,
        partition: int | Partition,
        fstype: str,
        *,
        uuid: str | None = None,
        label: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Partition:
        """Formats a partition with a filesystem. Requires the owner or an administrator.

        Args:
            uuid: The UUID of the filesystem. Default: a generated UUID.
            label: The filesystem label.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the partition belongs to another device, such as a RAID.
        """
        return await self._client.invoke("Partitions.format", {
            "system_id": self.system_id,
            "device": self.device,
            "partition": partition,
            "fstype": fstype,
            "uuid": uuid,
            "label": label,
            "extra": extra,
        }, timeout)

    @checked
    async def unformat(self, partition: int | Partition, *, timeout: float | timedelta | None = None) -> Partition:
        """Removes the filesystem from a partition. Has no effect if the partition is not formatted. Requires the owner
        or an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such partition.
        """
        return await self._client.invoke("Partitions.unformat", {
            "system_id": self.system_id,
            "device": self.device,
            "partition": partition,
        }, timeout)

    @checked
    async def mount(
        self,
        partition: int | Partition,
        mount_point: str,
        mount_options: str | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> Partition:
        """Mounts the filesystem at `mount_point`, with optional mount options. Requires the owner or an administrator.

        `mount_options` are options for `mount`, such as `noatime`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if there is no filesystem or the mount point is already in use.
        """
        return await self._client.invoke("Partitions.mount", {
            "system_id": self.system_id,
            "device": self.device,
            "partition": partition,
            "mount_point": mount_point,
            "mount_options": mount_options,
        }, timeout)

    @checked
    async def unmount(self, partition: int | Partition, *, timeout: float | timedelta | None = None) -> Partition:
        """Unmounts the filesystem. Has no effect if it is not mounted. Requires the owner or an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such partition.
        """
        return await self._client.invoke("Partitions.unmount", {
            "system_id": self.system_id,
            "device": self.device,
            "partition": partition,
        }, timeout)
