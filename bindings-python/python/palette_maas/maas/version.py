# Written by `make generate` from the definitions of the calls.

from __future__ import annotations


from .._listing import module_dir as _module_dir
from .._model import Model

__dir__ = _module_dir(__name__)


class Version(Model):
    """The version and capabilities of a MAAS server."""

    __slots__ = ()

    @property
    def version(self) -> str:
        """The MAAS version, such as `3.7.3`."""
        return self._get("version")

    @property
    def subversion(self) -> str:
        """Additional version information, such as the build."""
        return self._get("subversion")

    @property
    def capabilities(self) -> list[str]:
        """The names of the capabilities that this MAAS server supports."""
        return self._get("capabilities")
