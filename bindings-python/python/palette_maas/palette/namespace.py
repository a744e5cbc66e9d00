# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from datetime import datetime

from .. import palette
from .._listing import module_dir as _module_dir
from .._model import Model, other_name

__dir__ = _module_dir(__name__)


class GpuLimit(Model):
    """The GPU limit for a namespace. Mirrors `v1GpuConfig`."""

    __slots__ = ()

    @property
    def limit(self) -> int:
        """Maximum number of GPUs. -1 means no limit."""
        return self._get("limit")

    @property
    def provider(self) -> str:
        """The vendor of the GPUs that the limit applies to."""
        return self._get("provider")


class Namespace(Model):
    """A namespace that exists on a cluster. Mirrors `v1ClusterNamespace`."""

    __slots__ = ()

    @property
    def namespace(self) -> str:
        """The name of the namespace."""
        return self._get("namespace")

    @property
    def pvc_count(self) -> float:
        """The number of persistent volume claims in the namespace."""
        return self._get("pvc_count")


class NamespaceLimits(Model):
    """The resource quota for a namespace, or for all namespaces that match a pattern. Mirrors
    `v1ClusterNamespaceResource`.
    """

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """The quota's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> NamespaceSpec:
        """The resource quota and the namespaces that it applies to."""
        return self._get("spec")

    @property
    def status(self) -> palette.ResourceStatus:
        """Any errors from applying the quota."""
        return self._get("status")

    @other_name
    def tags(self) -> list[str]:
        """The tags, each as `key` or `key:value`."""
        return self._get("tags")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid

    @other_name
    def created_at(self) -> datetime | None:
        """The same as `metadata.creation_timestamp`."""
        return self.metadata.creation_timestamp


class NamespaceResources(Model):
    """The CPU, memory and GPU limits for a namespace. Mirrors `v1ClusterNamespaceResourceAllocation`."""

    __slots__ = ()

    @property
    def cpu_cores(self) -> float:
        """Maximum number of CPU cores that the namespace can use."""
        return self._get("cpu_cores")

    @property
    def gpu(self) -> GpuLimit | None:
        """The limit on the GPUs that the namespace can use."""
        return self._get("gpu")

    @property
    def memory_mib(self) -> float:
        """Maximum memory that the namespace can use, in MiB."""
        return self._get("memory_mib")


class NamespaceSpec(Model):
    """A resource quota and the namespaces that it applies to. Mirrors `v1ClusterNamespaceSpec`."""

    __slots__ = ()

    @property
    def is_regex(self) -> bool:
        """Whether the name is a regular expression."""
        return self._get("is_regex")

    @property
    def related_object(self) -> palette.Reference | None:
        """The resource that the namespace belongs to."""
        return self._get("related_object")

    @property
    def resources(self) -> NamespaceResources | None:
        """The namespace's CPU, memory and GPU limits."""
        return self._get("resources")
