# Written by `make generate` from the definitions of the calls.

from __future__ import annotations


from .. import palette
from .._model import Model, other_name


class GpuLimit(Model):
    """GPUs that a namespace may use. Mirrors `v1GpuConfig`."""

    __slots__ = ()

    @property
    def limit(self) -> int:
        """The most; -1 means no limit."""
        return self._get("limit")

    @property
    def provider(self) -> str:
        """The maker."""
        return self._get("provider")


class Namespace(Model):
    """A namespace that is there. Mirrors `v1ClusterNamespace`."""

    __slots__ = ()

    @property
    def namespace(self) -> str:
        """The name."""
        return self._get("namespace")

    @property
    def pvc_count(self) -> float:
        """The number of volumes that it claims."""
        return self._get("pvc_count")


class NamespaceLimits(Model):
    """What a namespace, or all whose names fit, may use. Mirrors `v1ClusterNamespaceResource`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> NamespaceSpec:
        """What it may use."""
        return self._get("spec")

    @property
    def status(self) -> palette.ResourceStatus:
        """Whether it could be set up."""
        return self._get("status")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid


class NamespaceResources(Model):
    """What a namespace may use. Mirrors `v1ClusterNamespaceResourceAllocation`."""

    __slots__ = ()

    @property
    def cpu_cores(self) -> float:
        """CPU cores."""
        return self._get("cpu_cores")

    @property
    def gpu(self) -> GpuLimit | None:
        """GPUs."""
        return self._get("gpu")

    @property
    def memory_mib(self) -> float:
        """Memory, in MiB."""
        return self._get("memory_mib")


class NamespaceSpec(Model):
    """Which namespaces are meant, and what they may use. Mirrors `v1ClusterNamespaceSpec`."""

    __slots__ = ()

    @property
    def is_regex(self) -> bool:
        """Whether the name is a regular expression."""
        return self._get("is_regex")

    @property
    def related_object(self) -> palette.Reference | None:
        """What it belongs to."""
        return self._get("related_object")

    @property
    def resources(self) -> NamespaceResources | None:
        """What they may use."""
        return self._get("resources")
