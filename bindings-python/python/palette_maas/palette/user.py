# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

import builtins
from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any

from .. import palette
from .._calls import Calls, checked
from .._model import Model, other_name
from .._native import ANY, List
from .._pages import AsyncPages, Pages


class User(Model):
    """Who the credentials belong to. Mirrors `v1UserInfo`."""

    __slots__ = ()

    @property
    def user_uid(self) -> str:
        """The user's uid."""
        return self._get("user_uid")

    @property
    def tenant_uid(self) -> str:
        """The tenant's uid."""
        return self._get("tenant_uid")

    @property
    def org_name(self) -> str:
        """The organization's name."""
        return self._get("org_name")


class UserAccount(Model):
    """A user. Mirrors `v1User`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> UserAccountSpec:
        """What it consists of."""
        return self._get("spec")

    @property
    def status(self) -> UserAccountStatus:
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


class UserAccountSpec(Model):
    """Who a user is. Mirrors `v1UserSpec`."""

    __slots__ = ()

    @property
    def email_id(self) -> str:
        """The e-mail address."""
        return self._get("email_id")

    @property
    def first_name(self) -> str:
        """The first name."""
        return self._get("first_name")

    @property
    def last_name(self) -> str:
        """The last name."""
        return self._get("last_name")

    @property
    def roles(self) -> list[str]:
        """The roles' uids."""
        return self._get("roles")


class UserAccountStatus(Model):
    """Whether a user can log in. Mirrors `v1UserStatus`."""

    __slots__ = ()

    @property
    def activation_link(self) -> str:
        """The address at which the user sets a password."""
        return self._get("activation_link")

    @property
    def is_active(self) -> bool:
        """Whether it is active."""
        return self._get("is_active")

    @property
    def is_password_resetting(self) -> bool:
        """Whether the password is being reset."""
        return self._get("is_password_resetting")

    @property
    def last_sign_in(self) -> datetime | None:
        """When the user last logged in."""
        return self._get("last_sign_in")


class UserRoles(Model):
    """The roles of a user in the tenant. Mirrors `v1UserRolesEntity`."""

    __slots__ = ()

    @property
    def inherited_roles(self) -> list[palette.Reference]:
        """The roles that come from teams."""
        return self._get("inherited_roles")

    @property
    def roles(self) -> list[palette.Reference]:
        """The roles."""
        return self._get("roles")


class UserSummary(Model):
    """A user in a list, with roles, teams and projects. Mirrors `v1UserSummary`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> UserSummarySpec:
        """What it consists of."""
        return self._get("spec")

    @property
    def status(self) -> UserAccountStatus:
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


class UserSummarySpec(Model):
    """Who a listed user is. Mirrors `v1UserSpecSummary`."""

    __slots__ = ()

    @property
    def email_id(self) -> str:
        """The e-mail address."""
        return self._get("email_id")

    @property
    def first_name(self) -> str:
        """The first name."""
        return self._get("first_name")

    @property
    def last_name(self) -> str:
        """The last name."""
        return self._get("last_name")

    @property
    def projects(self) -> list[palette.Reference]:
        """The projects."""
        return self._get("projects")

    @property
    def projects_count(self) -> int:
        """How many projects there are."""
        return self._get("projects_count")

    @property
    def roles(self) -> list[palette.Reference]:
        """The roles."""
        return self._get("roles")

    @property
    def teams(self) -> list[palette.Reference]:
        """The teams."""
        return self._get("teams")


class Users(Calls):
    """Users of the tenant."""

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
    ) -> Pages[UserAccount]:
        """All of them, page by page.

        Mirrors `GET /v1/users`.

        Args:
            filters: A condition like `metadata.name=lab`; `AND` and `OR` stand without blanks.
            order_by: An order like `metadata.name=1`; `-1` means descending.
            fields: The fields to answer. All by default.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return Pages(self._client, "Users.list", {
            "filters": filters,
            "order_by": order_by,
            "fields": fields,
            "extra": extra,
        }, timeout)

    @checked
    def search(
        self,
        *,
        name: str = ANY,
        name_contains: str = ANY,
        email: str = ANY,
        email_contains: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> List[UserSummary]:
        """Users with their roles, teams and projects.

        Mirrors `POST /v1/users/summary`.

        Args:
            name: Exactly this name.
            name_contains: A part of the name.
            email: Exactly this e-mail address.
            email_contains: A part of the e-mail address.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("Users.search", {
            "name": name,
            "name_contains": name_contains,
            "email": email,
            "email_contains": email_contains,
            "extra": extra,
        }, timeout)

    @checked
    def get(self, uid: str | UserAccount | UserSummary, *, timeout: float | timedelta | None = None) -> UserAccount:
        """One user.

        Mirrors `GET /v1/users/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such user.
        """
        return self._client.invoke("Users.get", {"uid": uid}, timeout)

    @checked
    def create(
        self,
        *,
        name: str,
        email: str,
        first_name: str | None = None,
        last_name: str | None = None,
        login_mode: str | None = None,
        roles: str | Sequence[str] | None = None,
        teams: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Invites a user and returns the uid.

        Mirrors `POST /v1/users`.

        Args:
            name: The name.
            email: The e-mail address, to which the invitation goes.
            first_name: The first name.
            last_name: The last name.
            login_mode: How the user logs in.
            roles: The roles' uids.
            teams: The teams' uids.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("Users.create", {
            "name": name,
            "email": email,
            "first_name": first_name,
            "last_name": last_name,
            "login_mode": login_mode,
            "roles": roles,
            "teams": teams,
            "extra": extra,
        }, timeout)

    @checked
    def update(
        self,
        uid: str | UserAccount | UserSummary,
        *,
        name: str,
        email: str,
        first_name: str | None = None,
        last_name: str | None = None,
        roles: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces a user's name, address and roles.

        Mirrors `PUT /v1/users/{uid}`.

        Args:
            name: The name.
            email: The e-mail address.
            first_name: The first name.
            last_name: The last name.
            roles: The roles' uids.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such user.
        """
        self._client.invoke("Users.update", {
            "uid": uid,
            "name": name,
            "email": email,
            "first_name": first_name,
            "last_name": last_name,
            "roles": roles,
            "extra": extra,
        }, timeout)

    @checked
    def delete(self, uid: str | UserAccount | UserSummary, *, timeout: float | timedelta | None = None) -> None:
        """Deletes a user.

        Mirrors `DELETE /v1/users/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such user.
        """
        self._client.invoke("Users.delete", {"uid": uid}, timeout)

    @checked
    def tenant_roles(
        self,
        uid: str | UserAccount | UserSummary,
        *,
        timeout: float | timedelta | None = None,
    ) -> UserRoles:
        """The roles in the tenant.

        Mirrors `GET /v1/users/{uid}/roles`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such user.
        """
        return self._client.invoke("Users.tenant_roles", {"uid": uid}, timeout)

    @checked
    def replace_tenant_roles(
        self,
        uid: str | UserAccount | UserSummary,
        roles: str | palette.Role | Sequence[str | palette.Role],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Makes these the only roles in the tenant.

        Mirrors `PUT /v1/users/{uid}/roles`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such user.
        """
        self._client.invoke("Users.replace_tenant_roles", {"uid": uid, "roles": roles}, timeout)

    @checked
    def project_roles(
        self,
        uid: str | UserAccount | UserSummary,
        *,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[palette.ProjectRoles]:
        """The roles in each project.

        Mirrors `GET /v1/users/{uid}/projects`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such user.
        """
        return self._client.invoke("Users.project_roles", {"uid": uid}, timeout)

    @checked
    def replace_project_roles(
        self,
        uid: str | UserAccount | UserSummary,
        *,
        projects: Sequence[palette.RolesInProject | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Makes these the only roles in projects.

        Mirrors `PUT /v1/users/{uid}/projects`.

        Args:
            projects: The projects with the roles; none removes all.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such user.
        """
        self._client.invoke("Users.replace_project_roles", {"uid": uid, "projects": projects, "extra": extra}, timeout)

    @checked
    def resource_roles(
        self,
        uid: str | UserAccount | UserSummary,
        *,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[palette.ResourceRoles]:
        """The roles that hold for resources with certain tags.

        Mirrors `GET /v1/users/{uid}/resourceRoles`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such user.
        """
        return self._client.invoke("Users.resource_roles", {"uid": uid}, timeout)

    @checked
    def add_resource_roles(
        self,
        uid: str | UserAccount | UserSummary,
        *,
        filter_uids: str | Sequence[str] | None = None,
        project_uids: str | Sequence[str] | None = None,
        roles: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Adds roles that hold for resources with certain tags.

        Mirrors `POST /v1/users/{uid}/resourceRoles`.

        Args:
            filter_uids: The tag filters' uids.
            project_uids: The projects' uids.
            roles: The roles' uids.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such user.
        """
        self._client.invoke("Users.add_resource_roles", {
            "uid": uid,
            "filter_uids": filter_uids,
            "project_uids": project_uids,
            "roles": roles,
            "extra": extra,
        }, timeout)

    @checked
    def remove_resource_roles(
        self,
        uid: str | UserAccount | UserSummary,
        resource_roles: str | palette.ResourceRoles,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Removes roles that hold for resources with certain tags.

        Mirrors `DELETE /v1/users/{uid}/resourceRoles/{resourceRoleUid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such user.
        """
        self._client.invoke("Users.remove_resource_roles", {"uid": uid, "resource_roles": resource_roles}, timeout)

    @checked
    def workspace_roles(
        self,
        uid: str | UserAccount | UserSummary,
        *,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[palette.ProjectWorkspaceRoles]:
        """The roles in each workspace, by project.

        Mirrors `GET /v1/workspaces/users/{userUid}/roles`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such user.
        """
        return self._client.invoke("Users.workspace_roles", {"uid": uid}, timeout)

    @checked
    def replace_workspace_roles(
        self,
        uid: str | UserAccount | UserSummary,
        *,
        workspaces: Sequence[palette.RolesInWorkspace | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Makes these the only roles in workspaces.

        Mirrors `PUT /v1/workspaces/users/{userUid}/roles`.

        Args:
            workspaces: The workspaces; none takes all roles away.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such user.
        """
        self._client.invoke("Users.replace_workspace_roles", {
            "uid": uid,
            "workspaces": workspaces,
            "extra": extra,
        }, timeout)


class AsyncUsers(Calls):
    """Users of the tenant."""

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
    ) -> AsyncPages[UserAccount]:
        """All of them, page by page.

        Mirrors `GET /v1/users`.

        Args:
            filters: A condition like `metadata.name=lab`; `AND` and `OR` stand without blanks.
            order_by: An order like `metadata.name=1`; `-1` means descending.
            fields: The fields to answer. All by default.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return AsyncPages(self._client, "Users.list", {
            "filters": filters,
            "order_by": order_by,
            "fields": fields,
            "extra": extra,
        }, timeout)

    @checked
    async def search(
        self,
        *,
        name: str = ANY,
        name_contains: str = ANY,
        email: str = ANY,
        email_contains: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> List[UserSummary]:
        """Users with their roles, teams and projects.

        Mirrors `POST /v1/users/summary`.

        Args:
            name: Exactly this name.
            name_contains: A part of the name.
            email: Exactly this e-mail address.
            email_contains: A part of the e-mail address.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("Users.search", {
            "name": name,
            "name_contains": name_contains,
            "email": email,
            "email_contains": email_contains,
            "extra": extra,
        }, timeout)

    @checked
    async def get(
        self,
        uid: str | UserAccount | UserSummary,
        *,
        timeout: float | timedelta | None = None,
    ) -> UserAccount:
        """One user.

        Mirrors `GET /v1/users/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such user.
        """
        return await self._client.invoke("Users.get", {"uid": uid}, timeout)

    @checked
    async def create(
        self,
        *,
        name: str,
        email: str,
        first_name: str | None = None,
        last_name: str | None = None,
        login_mode: str | None = None,
        roles: str | Sequence[str] | None = None,
        teams: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Invites a user and returns the uid.

        Mirrors `POST /v1/users`.

        Args:
            name: The name.
            email: The e-mail address, to which the invitation goes.
            first_name: The first name.
            last_name: The last name.
            login_mode: How the user logs in.
            roles: The roles' uids.
            teams: The teams' uids.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("Users.create", {
            "name": name,
            "email": email,
            "first_name": first_name,
            "last_name": last_name,
            "login_mode": login_mode,
            "roles": roles,
            "teams": teams,
            "extra": extra,
        }, timeout)

    @checked
    async def update(
        self,
        uid: str | UserAccount | UserSummary,
        *,
        name: str,
        email: str,
        first_name: str | None = None,
        last_name: str | None = None,
        roles: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces a user's name, address and roles.

        Mirrors `PUT /v1/users/{uid}`.

        Args:
            name: The name.
            email: The e-mail address.
            first_name: The first name.
            last_name: The last name.
            roles: The roles' uids.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such user.
        """
        await self._client.invoke("Users.update", {
            "uid": uid,
            "name": name,
            "email": email,
            "first_name": first_name,
            "last_name": last_name,
            "roles": roles,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(self, uid: str | UserAccount | UserSummary, *, timeout: float | timedelta | None = None) -> None:
        """Deletes a user.

        Mirrors `DELETE /v1/users/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such user.
        """
        await self._client.invoke("Users.delete", {"uid": uid}, timeout)

    @checked
    async def tenant_roles(
        self,
        uid: str | UserAccount | UserSummary,
        *,
        timeout: float | timedelta | None = None,
    ) -> UserRoles:
        """The roles in the tenant.

        Mirrors `GET /v1/users/{uid}/roles`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such user.
        """
        return await self._client.invoke("Users.tenant_roles", {"uid": uid}, timeout)

    @checked
    async def replace_tenant_roles(
        self,
        uid: str | UserAccount | UserSummary,
        roles: str | palette.Role | Sequence[str | palette.Role],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Makes these the only roles in the tenant.

        Mirrors `PUT /v1/users/{uid}/roles`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such user.
        """
        await self._client.invoke("Users.replace_tenant_roles", {"uid": uid, "roles": roles}, timeout)

    @checked
    async def project_roles(
        self,
        uid: str | UserAccount | UserSummary,
        *,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[palette.ProjectRoles]:
        """The roles in each project.

        Mirrors `GET /v1/users/{uid}/projects`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such user.
        """
        return await self._client.invoke("Users.project_roles", {"uid": uid}, timeout)

    @checked
    async def replace_project_roles(
        self,
        uid: str | UserAccount | UserSummary,
        *,
        projects: Sequence[palette.RolesInProject | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Makes these the only roles in projects.

        Mirrors `PUT /v1/users/{uid}/projects`.

        Args:
            projects: The projects with the roles; none removes all.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such user.
        """
        await self._client.invoke("Users.replace_project_roles", {
            "uid": uid,
            "projects": projects,
            "extra": extra,
        }, timeout)

    @checked
    async def resource_roles(
        self,
        uid: str | UserAccount | UserSummary,
        *,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[palette.ResourceRoles]:
        """The roles that hold for resources with certain tags.

        Mirrors `GET /v1/users/{uid}/resourceRoles`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such user.
        """
        return await self._client.invoke("Users.resource_roles", {"uid": uid}, timeout)

    @checked
    async def add_resource_roles(
        self,
        uid: str | UserAccount | UserSummary,
        *,
        filter_uids: str | Sequence[str] | None = None,
        project_uids: str | Sequence[str] | None = None,
        roles: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Adds roles that hold for resources with certain tags.

        Mirrors `POST /v1/users/{uid}/resourceRoles`.

        Args:
            filter_uids: The tag filters' uids.
            project_uids: The projects' uids.
            roles: The roles' uids.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such user.
        """
        await self._client.invoke("Users.add_resource_roles", {
            "uid": uid,
            "filter_uids": filter_uids,
            "project_uids": project_uids,
            "roles": roles,
            "extra": extra,
        }, timeout)

    @checked
    async def remove_resource_roles(
        self,
        uid: str | UserAccount | UserSummary,
        resource_roles: str | palette.ResourceRoles,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Removes roles that hold for resources with certain tags.

        Mirrors `DELETE /v1/users/{uid}/resourceRoles/{resourceRoleUid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such user.
        """
        await self._client.invoke("Users.remove_resource_roles", {
            "uid": uid,
            "resource_roles": resource_roles,
        }, timeout)

    @checked
    async def workspace_roles(
        self,
        uid: str | UserAccount | UserSummary,
        *,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[palette.ProjectWorkspaceRoles]:
        """The roles in each workspace, by project.

        Mirrors `GET /v1/workspaces/users/{userUid}/roles`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such user.
        """
        return await self._client.invoke("Users.workspace_roles", {"uid": uid}, timeout)

    @checked
    async def replace_workspace_roles(
        self,
        uid: str | UserAccount | UserSummary,
        *,
        workspaces: Sequence[palette.RolesInWorkspace | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Makes these the only roles in workspaces.

        Mirrors `PUT /v1/workspaces/users/{userUid}/roles`.

        Args:
            workspaces: The workspaces; none takes all roles away.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such user.
        """
        await self._client.invoke("Users.replace_workspace_roles", {
            "uid": uid,
            "workspaces": workspaces,
            "extra": extra,
        }, timeout)
