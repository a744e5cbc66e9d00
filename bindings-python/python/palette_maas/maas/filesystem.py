# Written by `make generate` from the definitions of the calls.

from __future__ import annotations


from .._listing import module_dir as _module_dir
from .._model import Model

__dir__ = _module_dir(__name__)


class Filesystem(Model):
    """A filesystem on a block device or partition, or a special filesystem such as `tmpfs`."""

    __slots__ = ()

    @property
    def fstype(self) -> str:
        """The filesystem type, such as `ext4`, `fat32`, `lvm-pv` or `tmpfs`."""
        return self._get("fstype")

    @property
    def label(self) -> str | None:
        """The filesystem label."""
        return self._get("label")

    @property
    def uuid(self) -> str | None:
        """The UUID of the filesystem."""
        return self._get("uuid")

    @property
    def mount_point(self) -> str | None:
        """The path at which the filesystem is mounted."""
        return self._get("mount_point")

    @property
    def mount_options(self) -> str | None:
        """The mount options, as in `/etc/fstab`."""
        return self._get("mount_options")
