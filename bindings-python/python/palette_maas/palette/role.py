# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

import builtins
from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any, Literal

from .. import palette
from .._calls import Calls, checked
from .._listing import module_dir as _module_dir
from .._model import Model, other_name
from .._native import ANY
from .._pages import AsyncPages, Pages
from .._typing import NotRequired, TypedDict

__dir__ = _module_dir(__name__)


RoleOrigin = Literal["system", "user"]
"""Whether a role is built in or user-defined. Mirrors `v1RoleSpec.type`.

A newer server may return other values.

* `system`: A role that is built into Palette.
* `user`: A custom role that a user created.
"""


class Permission(Model):
    """A group of related Palette permissions. Mirrors `v1Permission`."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The name of the permission group."""
        return self._get("name")

    @property
    def permissions(self) -> list[str]:
        """The permissions, such as `cluster.create`."""
        return self._get("permissions")

    @property
    def scope(self) -> palette.Scope | None:
        """The scope that the permission group applies to."""
        return self._get("scope")


class ProjectRoles(Model):
    """The roles of a user or a team in one project. Mirrors `v1UidRoleSummary`."""

    __slots__ = ()

    @property
    def inherited_roles(self) -> list[palette.Reference]:
        """The roles that are inherited from teams."""
        return self._get("inherited_roles")

    @property
    def name(self) -> str:
        """The name of the project in which the roles apply."""
        return self._get("name")

    @property
    def roles(self) -> list[palette.Reference]:
        """The roles that are assigned in the project."""
        return self._get("roles")

    @property
    def uid(self) -> str:
        """The UID of the project in which the roles apply."""
        return self._get("uid")


class ResourceRoles(Model):
    """An assignment of resource roles, which apply only to resources that match tag filters. Mirrors
    `v1ResourceRolesEntity`.
    """

    __slots__ = ()

    @property
    def filter_refs(self) -> list[palette.Reference]:
        """The tag filters that select the resources."""
        return self._get("filter_refs")

    @property
    def project_uids(self) -> list[palette.Reference]:
        """The projects that the roles apply to."""
        return self._get("project_uids")

    @property
    def roles(self) -> list[palette.Reference]:
        """The roles that are assigned for the matching resources."""
        return self._get("roles")

    @property
    def uid(self) -> str:
        """The UID of the role assignment."""
        return self._get("uid")


class Role(Model):
    """A Palette role: a named set of permissions. Mirrors `v1Role`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """The role's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> RoleSpec:
        """The specification of the role."""
        return self._get("spec")

    @property
    def status(self) -> RoleStatus:
        """The current status of the role."""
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


class RoleSpec(Model):
    """The permissions and scope of a role. Mirrors `v1RoleSpec`."""

    __slots__ = ()

    @property
    def permissions(self) -> list[str]:
        """The permissions that the role grants, such as `cluster.create`."""
        return self._get("permissions")

    @property
    def scope(self) -> palette.Scope | None:
        """The scope that the role applies to."""
        return self._get("scope")

    @property
    def origin(self) -> RoleOrigin | None:
        """Whether the role is built in or user-defined."""
        return self._get("origin")

    @other_name
    def type(self) -> RoleOrigin | None:
        """The same as `origin`."""
        return self.origin


class RoleStatus(Model):
    """The status of a role. Mirrors `v1RoleStatus`."""

    __slots__ = ()

    @property
    def is_enabled(self) -> bool:
        """Whether the role is enabled."""
        return self._get("is_enabled")


class RolesInProject(TypedDict):
    """The roles of a user or a team in one project. Mirrors `v1ProjectRolesPatch.projects`."""

    project_uid: str | palette.Project | palette.ProjectDetails | ProjectRoles | palette.ProjectWorkspaceRoles
    """The UID of the project in which the roles apply."""
    roles: NotRequired[str | Role | Sequence[str | Role]]
    """The UIDs of the roles to assign in the project."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class Roles(Calls):
    """Manages roles."""

    __slots__ = ()

    @checked
    def list(
        self,
        *,
        filters: str = ANY,
        order_by: str = ANY,
        fields: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Pages[Role]:
        """Lists the roles, one page at a time.

        Calls `GET /v1/roles`.

        Args:
            filters: A Palette filter expression, such as `metadata.name=lab`. Join conditions with `AND` or `OR`,
                without spaces.
            order_by: The sort order, such as `metadata.name=1`. Use `-1` for descending order.
            fields: The fields to include in the response. Default: all fields.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return Pages(self._client, "Roles.list", {
            "filters": filters,
            "order_by": order_by,
            "fields": fields,
            "extra": extra,
        }, timeout)

    @checked
    def get(self, uid: str | Role, *, timeout: float | timedelta | None = None) -> Role:
        """Gets a role.

        Calls `GET /v1/roles/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such role.
        """
        return self._client.invoke("Roles.get", {"uid": uid}, timeout)

    @checked
    def create(
        self,
        *,
        name: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        permissions: str | Sequence[str] | None = None,
        scope: palette.Scope | None = None,
        origin: RoleOrigin | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Creates a role and returns its UID.

        Calls `POST /v1/roles`.

        Args:
            name: The name of the role.
            annotations: The annotations of the role.
            labels: The labels of the role. The Palette console shows them as tags.
            permissions: The permissions that the role grants, such as `cluster.create`.
            scope: The scope that the role applies to.
            origin: Whether the role is built in or user-defined. Default: user-defined.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("Roles.create", {
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "permissions": permissions,
            "scope": scope,
            "origin": origin,
            "extra": extra,
        }, timeout)

    @checked
    def update(
        self,
        uid: str | Role,
        *,
        name: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        permissions: str | Sequence[str] | None = None,
        scope: palette.Scope | None = None,
        origin: RoleOrigin | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates a role.

        The settings that you omit keep their values.

        Calls `PUT /v1/roles/{uid}`.

        Args:
            name: The name of the role.
            annotations: The annotations of the role.
            labels: The labels of the role. The Palette console shows them as tags.
            permissions: The permissions that the role grants, such as `cluster.create`.
            scope: The scope that the role applies to.
            origin: Whether the role is built in or user-defined. Default: user-defined.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such role.
        """
        self._client.invoke("Roles.update", {
            "uid": uid,
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "permissions": permissions,
            "scope": scope,
            "origin": origin,
            "extra": extra,
        }, timeout)

    @checked
    def delete(self, uid: str | Role, *, timeout: float | timedelta | None = None) -> None:
        """Deletes a role.

        Calls `DELETE /v1/roles/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such role.
        """
        self._client.invoke("Roles.delete", {"uid": uid}, timeout)

    @checked
    def permissions(
        self,
        scope: palette.Scope | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[Permission]:
        """Lists the permissions that can be included in a role.

        `scope` limits the result to one scope.

        Calls `GET /v1/permissions`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("Roles.permissions", {"scope": scope}, timeout)


class AsyncRoles(Calls):
    """Manages roles."""

    __slots__ = ()

    @checked
    def list(
        self,
        *,
        filters: str = ANY,
        order_by: str = ANY,
        fields: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> AsyncPages[Role]:
        """Lists the roles, one page at a time.

        Calls `GET /v1/roles`.

        Args:
            filters: A Palette filter expression, such as `metadata.name=lab`. Join conditions with `AND` or `OR`,
                without spaces.
            order_by: The sort order, such as `metadata.name=1`. Use `-1` for descending order.
            fields: The fields to include in the response. Default: all fields.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return AsyncPages(self._client, "Roles.list", {
            "filters": filters,
            "order_by": order_by,
            "fields": fields,
            "extra": extra,
        }, timeout)

    @checked
    async def get(self, uid: str | Role, *, timeout: float | timedelta | None = None) -> Role:
        """Gets a role.

        Calls `GET /v1/roles/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such role.
        """
        return await self._client.invoke("Roles.get", {"uid": uid}, timeout)

    @checked
    async def create(
        self,
        *,
        name: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        permissions: str | Sequence[str] | None = None,
        scope: palette.Scope | None = None,
        origin: RoleOrigin | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Creates a role and returns its UID.

        Calls `POST /v1/roles`.

        Args:
            name: The name of the role.
            annotations: The annotations of the role.
            labels: The labels of the role. The Palette console shows them as tags.
            permissions: The permissions that the role grants, such as `cluster.create`.
            scope: The scope that the role applies to.
            origin: Whether the role is built in or user-defined. Default: user-defined.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("Roles.create", {
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "permissions": permissions,
            "scope": scope,
            "origin": origin,
            "extra": extra,
        }, timeout)

    @checked
    async def update(
        self,
        uid: str | Role,
        *,
        name: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        permissions: str | Sequence[str] | None = None,
        scope: palette.Scope | None = None,
        origin: RoleOrigin | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates a role.

        The settings that you omit keep their values.

        Calls `PUT /v1/roles/{uid}`.

        Args:
            name: The name of the role.
            annotations: The annotations of the role.
            labels: The labels of the role. The Palette console shows them as tags.
            permissions: The permissions that the role grants, such as `cluster.create`.
            scope: The scope that the role applies to.
            origin: Whether the role is built in or user-defined. Default: user-defined.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such role.
        """
        await self._client.invoke("Roles.update", {
            "uid": uid,
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "permissions": permissions,
            "scope": scope,
            "origin": origin,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(self, uid: str | Role, *, timeout: float | timedelta | None = None) -> None:
        """Deletes a role.

        Calls `DELETE /v1/roles/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such role.
        """
        await self._client.invoke("Roles.delete", {"uid": uid}, timeout)

    @checked
    async def permissions(
        self,
        scope: palette.Scope | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[Permission]:
        """Lists the permissions that can be included in a role.

        `scope` limits the result to one scope.

        Calls `GET /v1/permissions`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("Roles.permissions", {"scope": scope}, timeout)
