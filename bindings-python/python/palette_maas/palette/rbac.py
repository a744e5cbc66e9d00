# Written by `make generate` from the definitions of the calls.

from __future__ import annotations


from .. import palette
from .._model import Model, other_name


class Rbac(Model):
    """Role bindings on a cluster. Mirrors `v1ClusterRbac`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> RbacSpec:
        """Who may do what."""
        return self._get("spec")

    @property
    def status(self) -> ResourceStatus:
        """Whether it could be done."""
        return self._get("status")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid


class RbacSpec(Model):
    """Who may do what on a cluster. Mirrors `v1ClusterRbacSpec`."""

    __slots__ = ()

    @property
    def bindings(self) -> list[RoleBinding]:
        """The bindings."""
        return self._get("bindings")

    @property
    def is_system(self) -> bool:
        """Whether it is Palette's own."""
        return self._get("is_system")

    @property
    def related_object(self) -> palette.Reference | None:
        """What it belongs to."""
        return self._get("related_object")


class ResourceError(Model):
    """Why something could not be set up. Mirrors `v1ClusterResourceError`."""

    __slots__ = ()

    @property
    def message(self) -> str:
        """A sentence."""
        return self._get("message")

    @property
    def name(self) -> str:
        """The name."""
        return self._get("name")

    @property
    def resource_type(self) -> str:
        """The kind of resource."""
        return self._get("resource_type")


class ResourceStatus(Model):
    """Whether role bindings or limits of namespaces could be set up. Mirrors `v1ClusterRbacStatus`."""

    __slots__ = ()

    @property
    def errors(self) -> list[ResourceError]:
        """What went wrong."""
        return self._get("errors")


class RoleBinding(Model):
    """Who gets which role. Mirrors `v1ClusterRbacBinding`."""

    __slots__ = ()

    @property
    def namespace(self) -> str:
        """The namespace."""
        return self._get("namespace")

    @property
    def role(self) -> RoleReference | None:
        """The role."""
        return self._get("role")

    @property
    def subjects(self) -> list[Subject]:
        """Who gets it."""
        return self._get("subjects")

    @property
    def kind(self) -> palette.BindingType | None:
        """How far it reaches."""
        return self._get("kind")

    @other_name
    def type(self) -> palette.BindingType | None:
        """The same as `kind`."""
        return self.kind


class RoleReference(Model):
    """A role of Kubernetes. Mirrors `v1ClusterRoleRef`."""

    __slots__ = ()

    @property
    def kind(self) -> palette.RoleKind | None:
        """The kind of resource."""
        return self._get("kind")

    @property
    def name(self) -> str:
        """The name."""
        return self._get("name")


class Subject(Model):
    """Who gets a role. Mirrors `v1ClusterRbacSubjects`."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The name."""
        return self._get("name")

    @property
    def namespace(self) -> str:
        """The namespace."""
        return self._get("namespace")

    @property
    def kind(self) -> palette.SubjectType | None:
        """The kind."""
        return self._get("kind")

    @other_name
    def type(self) -> palette.SubjectType | None:
        """The same as `kind`."""
        return self.kind
