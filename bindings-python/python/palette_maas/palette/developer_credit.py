# Written by `make generate` from the definitions of the calls.

from __future__ import annotations


from .._listing import module_dir as _module_dir
from .._model import Model

__dir__ = _module_dir(__name__)


class DeveloperCredit(Model):
    """The resource quota for each user's virtual clusters. Mirrors `v1DeveloperCredit`."""

    __slots__ = ()

    @property
    def cpu(self) -> float:
        """Maximum number of CPU cores for a developer's virtual clusters."""
        return self._get("cpu")

    @property
    def memory_gib(self) -> float:
        """Maximum memory for a developer's virtual clusters, in GiB."""
        return self._get("memory_gib")

    @property
    def storage_gib(self) -> int:
        """Maximum storage for a developer's virtual clusters, in GiB."""
        return self._get("storage_gib")

    @property
    def virtual_clusters_limit(self) -> float:
        """Maximum number of virtual clusters for each developer."""
        return self._get("virtual_clusters_limit")
