# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

import builtins
from collections.abc import Mapping, Sequence
from datetime import timedelta
from typing import Any, Literal

from .. import palette
from .._calls import Calls, checked
from .._model import Model, other_name
from .._native import ANY
from .._pages import AsyncPages, Pages
from .._typing import NotRequired, TypedDict


RoleOrigin = Literal["system", "user"]
"""Who made a role. Mirrors `v1RoleSpec.type`.

A newer server may know more of them.

* `system`: Palette itself.
* `user`: A user.
"""


class Permission(Model):
    """Permissions that belong together. Mirrors `v1Permission`."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The name."""
        return self._get("name")

    @property
    def permissions(self) -> list[str]:
        """The permissions, e.g. `cluster.create`."""
        return self._get("permissions")

    @property
    def scope(self) -> palette.Scope | None:
        """Whom it belongs to."""
        return self._get("scope")


class ProjectRoles(Model):
    """The roles of a user or a team in one project. Mirrors `v1UidRoleSummary`."""

    __slots__ = ()

    @property
    def inherited_roles(self) -> list[palette.Reference]:
        """The roles that come from teams."""
        return self._get("inherited_roles")

    @property
    def name(self) -> str:
        """The project's name."""
        return self._get("name")

    @property
    def roles(self) -> list[palette.Reference]:
        """The roles."""
        return self._get("roles")

    @property
    def uid(self) -> str:
        """The project's uid."""
        return self._get("uid")


class ResourceRoles(Model):
    """Roles that hold for resources with certain tags. Mirrors `v1ResourceRolesEntity`."""

    __slots__ = ()

    @property
    def filter_refs(self) -> list[palette.Reference]:
        """The tag filters that it holds for."""
        return self._get("filter_refs")

    @property
    def project_uids(self) -> list[palette.Reference]:
        """The projects that it holds for."""
        return self._get("project_uids")

    @property
    def roles(self) -> list[palette.Reference]:
        """The roles."""
        return self._get("roles")

    @property
    def uid(self) -> str:
        """The uid."""
        return self._get("uid")


class Role(Model):
    """A role. Mirrors `v1Role`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> RoleSpec:
        """What it consists of."""
        return self._get("spec")

    @property
    def status(self) -> RoleStatus:
        """How it is."""
        return self._get("status")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid


class RoleSpec(Model):
    """What a role allows. Mirrors `v1RoleSpec`."""

    __slots__ = ()

    @property
    def permissions(self) -> list[str]:
        """The permissions, e.g. `cluster.create`."""
        return self._get("permissions")

    @property
    def scope(self) -> palette.Scope | None:
        """Whom it belongs to."""
        return self._get("scope")

    @property
    def origin(self) -> RoleOrigin | None:
        """Who made it."""
        return self._get("origin")

    @other_name
    def type(self) -> RoleOrigin | None:
        """The same as `origin`."""
        return self.origin


class RoleStatus(Model):
    """Whether a role can be used. Mirrors `v1RoleStatus`."""

    __slots__ = ()

    @property
    def is_enabled(self) -> bool:
        """Whether it is on."""
        return self._get("is_enabled")


class RolesInProject(TypedDict):
    """The roles of a user or a team in one project. Mirrors `v1ProjectRolesPatch.projects`."""

    project_uid: str | palette.Project | palette.ProjectDetails | palette.ProjectWorkspaceRoles
    """The project's uid."""
    roles: NotRequired[str | Sequence[str]]
    """The roles' uids."""
    extra: NotRequired[Mapping[str, Any]]
    """What this version has no field for, by its place in the request."""


class Roles(Calls):
    """Roles."""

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
        """All of them, page by page.

        Mirrors `GET /v1/roles`.

        Args:
            filters: A condition like `metadata.name=lab`; `AND` and `OR` stand without blanks.
            order_by: An order like `metadata.name=1`; `-1` means descending.
            fields: The fields to answer. All by default.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return Pages(self._client, "Roles.list", {
            "filters": filters,
            "order_by": order_by,
            "fields": fields,
            "extra": extra,
        }, timeout)

    @checked
    def get(self, uid: str | Role, *, timeout: float | timedelta | None = None) -> Role:
        """One role.

        Mirrors `GET /v1/roles/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Creates a role and returns its uid.

        Mirrors `POST /v1/roles`.

        Args:
            name: The name.
            annotations: Annotations.
            labels: Labels; the console shows them as tags.
            permissions: The permissions, e.g. `cluster.create`.
            scope: Where it holds.
            origin: Who made it. By default a user.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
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
        """Replaces a role.

        Mirrors `PUT /v1/roles/{uid}`.

        Args:
            name: The name.
            annotations: Annotations.
            labels: Labels; the console shows them as tags.
            permissions: The permissions, e.g. `cluster.create`.
            scope: Where it holds.
            origin: Who made it. By default a user.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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

        Mirrors `DELETE /v1/roles/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """The permissions that roles can be made of.

        Mirrors `GET /v1/permissions`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("Roles.permissions", {"scope": scope}, timeout)


class AsyncRoles(Calls):
    """Roles."""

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
        """All of them, page by page.

        Mirrors `GET /v1/roles`.

        Args:
            filters: A condition like `metadata.name=lab`; `AND` and `OR` stand without blanks.
            order_by: An order like `metadata.name=1`; `-1` means descending.
            fields: The fields to answer. All by default.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return AsyncPages(self._client, "Roles.list", {
            "filters": filters,
            "order_by": order_by,
            "fields": fields,
            "extra": extra,
        }, timeout)

    @checked
    async def get(self, uid: str | Role, *, timeout: float | timedelta | None = None) -> Role:
        """One role.

        Mirrors `GET /v1/roles/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Creates a role and returns its uid.

        Mirrors `POST /v1/roles`.

        Args:
            name: The name.
            annotations: Annotations.
            labels: Labels; the console shows them as tags.
            permissions: The permissions, e.g. `cluster.create`.
            scope: Where it holds.
            origin: Who made it. By default a user.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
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
        """Replaces a role.

        Mirrors `PUT /v1/roles/{uid}`.

        Args:
            name: The name.
            annotations: Annotations.
            labels: Labels; the console shows them as tags.
            permissions: The permissions, e.g. `cluster.create`.
            scope: Where it holds.
            origin: Who made it. By default a user.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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

        Mirrors `DELETE /v1/roles/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """The permissions that roles can be made of.

        Mirrors `GET /v1/permissions`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("Roles.permissions", {"scope": scope}, timeout)
