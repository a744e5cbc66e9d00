# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from datetime import datetime

from .. import palette
from .._listing import module_dir as _module_dir
from .._model import Model, other_name

__dir__ = _module_dir(__name__)


class Rbac(Model):
    """A set of Kubernetes role bindings that Palette manages on a cluster. Mirrors `v1ClusterRbac`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """The metadata of the role binding set, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> RbacSpec:
        """The role bindings in the set."""
        return self._get("spec")

    @property
    def status(self) -> ResourceStatus:
        """Any errors from applying the role bindings."""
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


class RbacSpec(Model):
    """The contents of a set of role bindings. Mirrors `v1ClusterRbacSpec`."""

    __slots__ = ()

    @property
    def bindings(self) -> list[RoleBinding]:
        """The role bindings in the set."""
        return self._get("bindings")

    @property
    def is_system(self) -> bool:
        """Whether Palette created these role bindings for its own use."""
        return self._get("is_system")

    @property
    def related_object(self) -> palette.Reference | None:
        """The resource that the set of role bindings belongs to."""
        return self._get("related_object")


class ResourceError(Model):
    """An error from applying a role binding or namespace quota. Mirrors `v1ClusterResourceError`."""

    __slots__ = ()

    @property
    def message(self) -> str:
        """A human-readable description of the error."""
        return self._get("message")

    @property
    def name(self) -> str:
        """The name of the resource that failed."""
        return self._get("name")

    @property
    def resource_type(self) -> str:
        """The type of the resource that failed."""
        return self._get("resource_type")


class ResourceStatus(Model):
    """The result of applying role bindings or namespace quotas to a cluster. Mirrors `v1ClusterRbacStatus`."""

    __slots__ = ()

    @property
    def errors(self) -> list[ResourceError]:
        """The errors that occurred when Palette applied the resource."""
        return self._get("errors")


class RoleBinding(Model):
    """A Kubernetes role binding, which grants a role to subjects. Mirrors `v1ClusterRbacBinding`."""

    __slots__ = ()

    @property
    def namespace(self) -> str:
        """The namespace that a `RoleBinding` applies to."""
        return self._get("namespace")

    @property
    def role(self) -> RoleReference | None:
        """The role that is granted."""
        return self._get("role")

    @property
    def subjects(self) -> list[Subject]:
        """The users, groups and service accounts that are granted the role."""
        return self._get("subjects")

    @property
    def kind(self) -> palette.BindingType | None:
        """The kind of binding: `RoleBinding` or `ClusterRoleBinding`."""
        return self._get("kind")

    @other_name
    def type(self) -> palette.BindingType | None:
        """The same as `kind`."""
        return self.kind


class RoleReference(Model):
    """A reference to a Kubernetes `Role` or `ClusterRole`. Mirrors `v1ClusterRoleRef`."""

    __slots__ = ()

    @property
    def kind(self) -> palette.RoleKind | None:
        """The kind of role: `Role` or `ClusterRole`."""
        return self._get("kind")

    @property
    def name(self) -> str:
        """The name of the Kubernetes role."""
        return self._get("name")


class Subject(Model):
    """A subject of a role binding: a user, group or service account. Mirrors `v1ClusterRbacSubjects`."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The name of the user, group or service account that receives the role."""
        return self._get("name")

    @property
    def namespace(self) -> str:
        """The namespace of the service account."""
        return self._get("namespace")

    @property
    def kind(self) -> palette.SubjectType | None:
        """The kind of subject: user, group or service account."""
        return self._get("kind")

    @other_name
    def type(self) -> palette.SubjectType | None:
        """The same as `kind`."""
        return self.kind
