# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping
from datetime import timedelta
from typing import Any, Literal

from .. import maas
from .._calls import Handle, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model, other_name

__dir__ = _module_dir(__name__)


BlockDeviceType = Literal["physical", "virtual"]
"""Whether a block device is physical or virtual.

A newer server may return other values.

* `physical`: A physical disk.
* `virtual`: A device built on other devices: a logical volume, a RAID or a bcache.
"""


class BlockDevice(Model):
    """A block device of a machine."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The ID of the block device."""
        return self._get("id")

    @property
    def system_id(self) -> str:
        """The system ID of the machine."""
        return self._get("system_id")

    @property
    def name(self) -> str:
        """The device name, such as `sda`."""
        return self._get("name")

    @property
    def kind(self) -> BlockDeviceType:
        """Whether the block device is physical or virtual."""
        return self._get("kind")

    @property
    def uuid(self) -> str | None:
        """The UUID of the block device. Only virtual devices have one."""
        return self._get("uuid")

    @property
    def path(self) -> str:
        """The path of the block device under `/dev`."""
        return self._get("path")

    @property
    def id_path(self) -> str | None:
        """A persistent device path, such as one under `/dev/disk/by-id`."""
        return self._get("id_path")

    @property
    def model(self) -> str | None:
        """The disk's model."""
        return self._get("model")

    @property
    def serial(self) -> str | None:
        """The disk's serial number."""
        return self._get("serial")

    @property
    def firmware_version(self) -> str | None:
        """The disk's firmware version."""
        return self._get("firmware_version")

    @property
    def size(self) -> int:
        """The size of the block device, in bytes."""
        return self._get("size")

    @property
    def block_size(self) -> int:
        """The disk's block size, in bytes."""
        return self._get("block_size")

    @property
    def available_size(self) -> int:
        """The unused space on the block device, in bytes."""
        return self._get("available_size")

    @property
    def used_size(self) -> int:
        """The used space on the block device, in bytes."""
        return self._get("used_size")

    @property
    def used_for(self) -> str:
        """A human-readable summary of what the block device is used for."""
        return self._get("used_for")

    @property
    def tags(self) -> list[str]:
        """The tags of the block device, such as `ssd` or `rotary`."""
        return self._get("tags")

    @property
    def filesystem(self) -> maas.Filesystem | None:
        """The filesystem on the whole device, if it has no partitions."""
        return self._get("filesystem")

    @property
    def partition_table_type(self) -> str | None:
        """The partition table type, `MBR` or `GPT`, if the device has a partition table."""
        return self._get("partition_table_type")

    @property
    def partitions(self) -> list[maas.Partition]:
        """The partitions on the block device."""
        return self._get("partitions")

    @property
    def storage_pool(self) -> str | None:
        """The VM host storage pool that contains the disk."""
        return self._get("storage_pool")

    @property
    def numa_node(self) -> int | None:
        """The index of the NUMA node that the block device is attached to."""
        return self._get("numa_node")

    @property
    def unchanged(self) -> bool:
        """`true` if the call that returned this block device changed nothing because it was already in the requested
        state.
        """
        return self._get("unchanged")

    @property
    def resource_uri(self) -> str:
        """The API path of the block device."""
        return self._get("resource_uri")

    @other_name
    def identity(self) -> str | None:
        """The disk's stable identity, as machine descriptions take it, if the disk has one."""
        return self._get("identity")

    @other_name
    def type(self) -> BlockDeviceType:
        """The same as `kind`."""
        return self.kind


class BlockDevices(Handle):
    """Manages the block devices of a node. Identify a device by ID or name. The machine must be Ready or Allocated to
    change its devices.
    """

    __slots__ = ()

    _definition = "BlockDevices"

    @property
    def system_id(self) -> str:
        """The identifier of the `Machine`."""
        return self._keys["system_id"]

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[BlockDevice]:
        """Lists all block devices of the node.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such block device.
        """
        return self._client.invoke("BlockDevices.list", {"system_id": self.system_id}, timeout)

    @checked
    def get(self, device: int | str | BlockDevice, *, timeout: float | timedelta | None = None) -> BlockDevice:
        """Gets a block device.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such block device.
        """
        return self._client.invoke("BlockDevices.get", {"system_id": self.system_id, "device": device}, timeout)

    @checked
    def create(
        self,
        name: str,
        size: int,
        block_size: int,
        *,
        model: str | None = None,
        serial: str | None = None,
        id_path: str | None = None,
        numa_node: int | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> BlockDevice:
        """Adds a disk that commissioning did not detect. Sizes are in bytes. Requires an administrator.

        Args:
            model: The disk's model.
            serial: The disk's serial number.
            id_path: A persistent device path, such as one under `/dev/disk/by-id`. Use it if there is no model and
                serial number.
            numa_node: The index of the NUMA node that the block device is attached to.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such block device.
        """
        return self._client.invoke("BlockDevices.create", {
            "system_id": self.system_id,
            "name": name,
            "size": size,
            "block_size": block_size,
            "model": model,
            "serial": serial,
            "id_path": id_path,
            "numa_node": numa_node,
            "extra": extra,
        }, timeout)

    @checked
    def update(
        self,
        device: int | str | BlockDevice,
        *,
        name: str | None = None,
        model: str | None = None,
        serial: str | None = None,
        id_path: str | None = None,
        size: int | None = None,
        block_size: int | None = None,
        numa_node: int | None = None,
        uuid: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> BlockDevice:
        """Updates a block device. Requires an administrator.

        Args:
            name: The new name of the block device.
            model: The disk's model.
            serial: The disk's serial number.
            id_path: A persistent device path, such as one under `/dev/disk/by-id`.
            size: The size of the block device, in bytes.
            block_size: The disk's block size, in bytes.
            numa_node: The index of the NUMA node that the block device is attached to.
            uuid: The UUID of the block device. Only virtual devices have one.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such block device. `InvalidInputError` if MAAS would ignore a change, such as
                a new size on a Deployed machine.
        """
        return self._client.invoke("BlockDevices.update", {
            "system_id": self.system_id,
            "device": device,
            "name": name,
            "model": model,
            "serial": serial,
            "id_path": id_path,
            "size": size,
            "block_size": block_size,
            "numa_node": numa_node,
            "uuid": uuid,
            "extra": extra,
        }, timeout)

    @checked
    def delete(self, device: int | str | BlockDevice, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a block device. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such block device.
        """
        return self._client.invoke("BlockDevices.delete", {"system_id": self.system_id, "device": device}, timeout)

    @checked
    def add_tag(
        self,
        device: int | str | BlockDevice,
        tag: str,
        *,
        timeout: float | timedelta | None = None,
    ) -> BlockDevice:
        """Adds a tag to a block device. Storage constraints can match the tag during allocation. Requires an
        administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such block device.
        """
        return self._client.invoke("BlockDevices.add_tag", {
            "system_id": self.system_id,
            "device": device,
            "tag": tag,
        }, timeout)

    @checked
    def remove_tag(
        self,
        device: int | str | BlockDevice,
        tag: str,
        *,
        timeout: float | timedelta | None = None,
    ) -> BlockDevice:
        """Removes a tag from a block device. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such block device.
        """
        return self._client.invoke("BlockDevices.remove_tag", {
            "system_id": self.system_id,
            "device": device,
            "tag": tag,
        }, timeout)

    @checked
    def format(
        self,
        device: int | str | BlockDevice,
        fstype: str,
        *,
        uuid: str | None = None,
        label: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> BlockDevice:
        """Formats the whole block device with a filesystem. Requires the owner or an administrator.

        Args:
            uuid: The UUID of the filesystem. Default: a generated UUID.
            label: The filesystem label.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the device has partitions or belongs to another device, such as a RAID.
        """
        return self._client.invoke("BlockDevices.format", {
            "system_id": self.system_id,
            "device": device,
            "fstype": fstype,
            "uuid": uuid,
            "label": label,
            "extra": extra,
        }, timeout)

    @checked
    def unformat(self, device: int | str | BlockDevice, *, timeout: float | timedelta | None = None) -> BlockDevice:
        """Removes the filesystem from a block device. Has no effect if the device is not formatted. Requires the owner
        or an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such block device.
        """
        return self._client.invoke("BlockDevices.unformat", {"system_id": self.system_id, "device": device}, timeout)

    @checked
    def mount(
        self,
        device: int | str | BlockDevice,
        mount_point: str,
        mount_options: str | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> BlockDevice:
        """Mounts the filesystem at `mount_point`, with optional mount options. Requires the owner or an administrator.

        `mount_options` are options for `mount`, such as `noatime`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if there is no filesystem or the mount point is already in use.
        """
        return self._client.invoke("BlockDevices.mount", {
            "system_id": self.system_id,
            "device": device,
            "mount_point": mount_point,
            "mount_options": mount_options,
        }, timeout)

    @checked
    def unmount(self, device: int | str | BlockDevice, *, timeout: float | timedelta | None = None) -> BlockDevice:
        """Unmounts the filesystem. Has no effect if it is not mounted. Requires the owner or an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such block device.
        """
        return self._client.invoke("BlockDevices.unmount", {"system_id": self.system_id, "device": device}, timeout)

    @checked
    def set_boot_disk(self, device: int | str | BlockDevice, *, timeout: float | timedelta | None = None) -> None:
        """Sets this disk as the machine's boot disk. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such block device.
        """
        self._client.invoke("BlockDevices.set_boot_disk", {"system_id": self.system_id, "device": device}, timeout)


class AsyncBlockDevices(Handle):
    """Manages the block devices of a node. Identify a device by ID or name. The machine must be Ready or Allocated to
    change its devices.
    """

    __slots__ = ()

    _definition = "BlockDevices"

    @property
    def system_id(self) -> str:
        """The identifier of the `Machine`."""
        return self._keys["system_id"]

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[BlockDevice]:
        """Lists all block devices of the node.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such block device.
        """
        return await self._client.invoke("BlockDevices.list", {"system_id": self.system_id}, timeout)

    @checked
    async def get(self, device: int | str | BlockDevice, *, timeout: float | timedelta | None = None) -> BlockDevice:
        """Gets a block device.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such block device.
        """
        return await self._client.invoke("BlockDevices.get", {"system_id": self.system_id, "device": device}, timeout)

    @checked
    async def create(
        self,
        name: str,
        size: int,
        block_size: int,
        *,
        model: str | None = None,
        serial: str | None = None,
        id_path: str | None = None,
        numa_node: int | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> BlockDevice:
        """Adds a disk that commissioning did not detect. Sizes are in bytes. Requires an administrator.

        Args:
            model: The disk's model.
            serial: The disk's serial number.
            id_path: A persistent device path, such as one under `/dev/disk/by-id`. Use it if there is no model and
                serial number.
            numa_node: The index of the NUMA node that the block device is attached to.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such block device.
        """
        return await self._client.invoke("BlockDevices.create", {
            "system_id": self.system_id,
            "name": name,
            "size": size,
            "block_size": block_size,
            "model": model,
            "serial": serial,
            "id_path": id_path,
            "numa_node": numa_node,
            "extra": extra,
        }, timeout)

    @checked
    async def update(
        self,
        device: int | str | BlockDevice,
        *,
        name: str | None = None,
        model: str | None = None,
        serial: str | None = None,
        id_path: str | None = None,
        size: int | None = None,
        block_size: int | None = None,
        numa_node: int | None = None,
        uuid: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> BlockDevice:
        """Updates a block device. Requires an administrator.

        Args:
            name: The new name of the block device.
            model: The disk's model.
            serial: The disk's serial number.
            id_path: A persistent device path, such as one under `/dev/disk/by-id`.
            size: The size of the block device, in bytes.
            block_size: The disk's block size, in bytes.
            numa_node: The index of the NUMA node that the block device is attached to.
            uuid: The UUID of the block device. Only virtual devices have one.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such block device. `InvalidInputError` if MAAS would ignore a change, such as
                a new size on a Deployed machine.
        """
        return await self._client.invoke("BlockDevices.update", {
            "system_id": self.system_id,
            "device": device,
            "name": name,
            "model": model,
            "serial": serial,
            "id_path": id_path,
            "size": size,
            "block_size": block_size,
            "numa_node": numa_node,
            "uuid": uuid,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(self, device: int | str | BlockDevice, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a block device. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such block device.
        """
        return await self._client.invoke("BlockDevices.delete", {
            "system_id": self.system_id,
            "device": device,
        }, timeout)

    @checked
    async def add_tag(
        self,
        device: int | str | BlockDevice,
        tag: str,
        *,
        timeout: float | timedelta | None = None,
    ) -> BlockDevice:
        """Adds a tag to a block device. Storage constraints can match the tag during allocation. Requires an
        administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such block device.
        """
        return await self._client.invoke("BlockDevices.add_tag", {
            "system_id": self.system_id,
            "device": device,
            "tag": tag,
        }, timeout)

    @checked
    async def remove_tag(
        self,
        device: int | str | BlockDevice,
        tag: str,
        *,
        timeout: float | timedelta | None = None,
    ) -> BlockDevice:
        """Removes a tag from a block device. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such block device.
        """
        return await self._client.invoke("BlockDevices.remove_tag", {
            "system_id": self.system_id,
            "device": device,
            "tag": tag,
        }, timeout)

    @checked
    async def format(
        self,
        device: int | str | BlockDevice,
        fstype: str,
        *,
        uuid: str | None = None,
        label: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> BlockDevice:
        """Formats the whole block device with a filesystem. Requires the owner or an administrator.

        Args:
            uuid: The UUID of the filesystem. Default: a generated UUID.
            label: The filesystem label.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the device has partitions or belongs to another device, such as a RAID.
        """
        return await self._client.invoke("BlockDevices.format", {
            "system_id": self.system_id,
            "device": device,
            "fstype": fstype,
            "uuid": uuid,
            "label": label,
            "extra": extra,
        }, timeout)

    @checked
    async def unformat(
        self,
        device: int | str | BlockDevice,
        *,
        timeout: float | timedelta | None = None,
    ) -> BlockDevice:
        """Removes the filesystem from a block device. Has no effect if the device is not formatted. Requires the owner
        or an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such block device.
        """
        return await self._client.invoke("BlockDevices.unformat", {
            "system_id": self.system_id,
            "device": device,
        }, timeout)

    @checked
    async def mount(
        self,
        device: int | str | BlockDevice,
        mount_point: str,
        mount_options: str | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> BlockDevice:
        """Mounts the filesystem at `mount_point`, with optional mount options. Requires the owner or an administrator.

        `mount_options` are options for `mount`, such as `noatime`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if there is no filesystem or the mount point is already in use.
        """
        return await self._client.invoke("BlockDevices.mount", {
            "system_id": self.system_id,
            "device": device,
            "mount_point": mount_point,
            "mount_options": mount_options,
        }, timeout)

    @checked
    async def unmount(
        self,
        device: int | str | BlockDevice,
        *,
        timeout: float | timedelta | None = None,
    ) -> BlockDevice:
        """Unmounts the filesystem. Has no effect if it is not mounted. Requires the owner or an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such block device.
        """
        return await self._client.invoke("BlockDevices.unmount", {
            "system_id": self.system_id,
            "device": device,
        }, timeout)

    @checked
    async def set_boot_disk(self, device: int | str | BlockDevice, *, timeout: float | timedelta | None = None) -> None:
        """Sets this disk as the machine's boot disk. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such block device.
        """
        await self._client.invoke("BlockDevices.set_boot_disk", {
            "system_id": self.system_id,
            "device": device,
        }, timeout)
