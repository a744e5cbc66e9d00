# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

import builtins
from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any

from .. import palette
from .._calls import Calls, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model, other_name
from .._native import ANY
from .._pages import AsyncPages, Pages

__dir__ = _module_dir(__name__)


class User(Model):
    """The user that the client's credentials belong to. Mirrors `v1UserInfo`."""

    __slots__ = ()

    @property
    def user_uid(self) -> str:
        """The UID of the user."""
        return self._get("user_uid")

    @property
    def tenant_uid(self) -> str:
        """The UID of the user's tenant."""
        return self._get("tenant_uid")

    @property
    def org_name(self) -> str:
        """The name of the user's organization."""
        return self._get("org_name")


class UserAccount(Model):
    """A Palette user account. Mirrors `v1User`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """The user's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> UserAccountSpec:
        """The specification of the user."""
        return self._get("spec")

    @property
    def status(self) -> UserAccountStatus:
        """The current status of the user."""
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


class UserAccountSpec(Model):
    """The name, email address and roles of a user. Mirrors `v1UserSpec`."""

    __slots__ = ()

    @property
    def email_id(self) -> str:
        """The user's email address."""
        return self._get("email_id")

    @property
    def first_name(self) -> str:
        """The user's first name."""
        return self._get("first_name")

    @property
    def last_name(self) -> str:
        """The user's last name."""
        return self._get("last_name")

    @property
    def roles(self) -> list[str]:
        """The UIDs of the user's roles."""
        return self._get("roles")


class UserAccountStatus(Model):
    """The status of a user account. Mirrors `v1UserStatus`."""

    __slots__ = ()

    @property
    def activation_link(self) -> str:
        """The link at which the user activates the account and sets a password."""
        return self._get("activation_link")

    @property
    def is_active(self) -> bool:
        """Whether the user account is active."""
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
        """The roles that are inherited from teams."""
        return self._get("inherited_roles")

    @property
    def roles(self) -> list[palette.Reference]:
        """The roles that are assigned to the user or team."""
        return self._get("roles")


class UserSummary(Model):
    """A summary of a user, including roles, teams and projects. Mirrors `v1UserSummary`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """The user's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> UserSummarySpec:
        """The specification of the user."""
        return self._get("spec")

    @property
    def status(self) -> UserAccountStatus:
        """The current status of the user."""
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


class UserSummarySpec(Model):
    """The name, roles, teams and projects in a user summary. Mirrors `v1UserSpecSummary`."""

    __slots__ = ()

    @property
    def email_id(self) -> str:
        """The user's email address."""
        return self._get("email_id")

    @property
    def first_name(self) -> str:
        """The user's first name."""
        return self._get("first_name")

    @property
    def last_name(self) -> str:
        """The user's last name."""
        return self._get("last_name")

    @property
    def projects(self) -> list[palette.Reference]:
        """The projects that the user can access."""
        return self._get("projects")

    @property
    def projects_count(self) -> int:
        """The number of projects that the user can access."""
        return self._get("projects_count")

    @property
    def roles(self) -> list[palette.Reference]:
        """The roles that are assigned to the user."""
        return self._get("roles")

    @property
    def teams(self) -> list[palette.Reference]:
        """The teams that the user belongs to."""
        return self._get("teams")


class Users(Calls):
    """Manages the users of the tenant."""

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
        """Lists the users, one page at a time.

        Calls `GET /v1/users`.

        Args:
            filters: A Palette filter expression, such as `metadata.name=lab`. Join conditions with `AND` or `OR`,
                without spaces.
            order_by: The sort order, such as `metadata.name=1`. Use `-1` for descending order.
            fields: The fields to include in the response. Default: all fields.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Searches for users. The results include their roles, teams and projects.

        Calls `POST /v2/users/summary`, or `POST /v1/users/summary` before Palette 4.10.

        Args:
            name: Only users with exactly this name.
            name_contains: Only users whose name contains this text.
            email: Only the user with exactly this email address.
            email_contains: Only users whose email address contains this text.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Gets a user.

        Calls `GET /v1/users/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        roles: str | palette.Role | Sequence[str | palette.Role] | None = None,
        teams: str | palette.Team | Sequence[str | palette.Team] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Invites a user and returns the UID.

        Calls `POST /v1/users`.

        Args:
            name: The name of the user.
            email: The user's email address, to which Palette sends the invitation.
            first_name: The user's first name.
            last_name: The user's last name.
            login_mode: The login method of the user.
            roles: The UIDs of the user's roles.
            teams: The UIDs of the teams to add the user to.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        roles: str | palette.Role | Sequence[str | palette.Role] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates a user's name, email address and roles.

        The settings that you omit keep their values.

        Calls `PUT /v1/users/{uid}`.

        Args:
            name: The name of the user.
            email: The user's email address.
            first_name: The user's first name.
            last_name: The user's last name.
            roles: The UIDs of the user's roles.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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

        Calls `DELETE /v1/users/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Lists the user's tenant roles.

        Calls `GET /v1/users/{uid}/roles`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Replaces all of the user's tenant roles.

        Calls `PUT /v1/users/{uid}/roles`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Lists the user's roles in each project.

        Calls `GET /v1/users/{uid}/projects`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Replaces all of the user's project roles.

        To keep a value, read it with `Users.project_roles`, and pass it back with your edits.

        Calls `PUT /v1/users/{uid}/projects`.

        Args:
            projects: The complete list of projects and roles. An empty list removes all project roles.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Lists the user's resource roles, which apply to resources that match tag filters.

        Calls `GET /v1/users/{uid}/resourceRoles`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such user.
        """
        return self._client.invoke("Users.resource_roles", {"uid": uid}, timeout)

    @checked
    def add_resource_roles(
        self,
        uid: str | UserAccount | UserSummary,
        *,
        filter_uids: str | palette.TagFilter | palette.TagFilterSummary | Sequence[str | palette.TagFilter | palette.TagFilterSummary] | None = None,
        project_uids: str | palette.Project | palette.ProjectDetails | palette.ProjectRoles | palette.ProjectWorkspaceRoles | Sequence[str | palette.Project | palette.ProjectDetails | palette.ProjectRoles | palette.ProjectWorkspaceRoles] | None = None,
        roles: str | palette.Role | Sequence[str | palette.Role] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Assigns resource roles to the user. They apply to resources that match tag filters.

        Calls `POST /v1/users/{uid}/resourceRoles`.

        Args:
            filter_uids: The UIDs of the tag filters that select the resources.
            project_uids: The UIDs of the projects that the roles apply to.
            roles: The UIDs of the roles to assign for the matching resources.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Removes a resource role assignment from the user.

        Calls `DELETE /v1/users/{uid}/resourceRoles/{resourceRoleUid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Lists the user's roles in each workspace, grouped by project.

        Calls `GET /v1/workspaces/users/{userUid}/roles`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Replaces all of the user's workspace roles.

        To keep a value, read it with `Users.workspace_roles`, and pass it back with your edits.

        Calls `PUT /v1/workspaces/users/{userUid}/roles`.

        Args:
            workspaces: The complete list of workspaces and roles. An empty list removes all workspace roles.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such user.
        """
        self._client.invoke("Users.replace_workspace_roles", {
            "uid": uid,
            "workspaces": workspaces,
            "extra": extra,
        }, timeout)


class AsyncUsers(Calls):
    """Manages the users of the tenant."""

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
        """Lists the users, one page at a time.

        Calls `GET /v1/users`.

        Args:
            filters: A Palette filter expression, such as `metadata.name=lab`. Join conditions with `AND` or `OR`,
                without spaces.
            order_by: The sort order, such as `metadata.name=1`. Use `-1` for descending order.
            fields: The fields to include in the response. Default: all fields.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Searches for users. The results include their roles, teams and projects.

        Calls `POST /v2/users/summary`, or `POST /v1/users/summary` before Palette 4.10.

        Args:
            name: Only users with exactly this name.
            name_contains: Only users whose name contains this text.
            email: Only the user with exactly this email address.
            email_contains: Only users whose email address contains this text.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Gets a user.

        Calls `GET /v1/users/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        roles: str | palette.Role | Sequence[str | palette.Role] | None = None,
        teams: str | palette.Team | Sequence[str | palette.Team] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Invites a user and returns the UID.

        Calls `POST /v1/users`.

        Args:
            name: The name of the user.
            email: The user's email address, to which Palette sends the invitation.
            first_name: The user's first name.
            last_name: The user's last name.
            login_mode: The login method of the user.
            roles: The UIDs of the user's roles.
            teams: The UIDs of the teams to add the user to.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        roles: str | palette.Role | Sequence[str | palette.Role] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates a user's name, email address and roles.

        The settings that you omit keep their values.

        Calls `PUT /v1/users/{uid}`.

        Args:
            name: The name of the user.
            email: The user's email address.
            first_name: The user's first name.
            last_name: The user's last name.
            roles: The UIDs of the user's roles.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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

        Calls `DELETE /v1/users/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Lists the user's tenant roles.

        Calls `GET /v1/users/{uid}/roles`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Replaces all of the user's tenant roles.

        Calls `PUT /v1/users/{uid}/roles`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Lists the user's roles in each project.

        Calls `GET /v1/users/{uid}/projects`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Replaces all of the user's project roles.

        To keep a value, read it with `Users.project_roles`, and pass it back with your edits.

        Calls `PUT /v1/users/{uid}/projects`.

        Args:
            projects: The complete list of projects and roles. An empty list removes all project roles.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Lists the user's resource roles, which apply to resources that match tag filters.

        Calls `GET /v1/users/{uid}/resourceRoles`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such user.
        """
        return await self._client.invoke("Users.resource_roles", {"uid": uid}, timeout)

    @checked
    async def add_resource_roles(
        self,
        uid: str | UserAccount | UserSummary,
        *,
        filter_uids: str | palette.TagFilter | palette.TagFilterSummary | Sequence[str | palette.TagFilter | palette.TagFilterSummary] | None = None,
        project_uids: str | palette.Project | palette.ProjectDetails | palette.ProjectRoles | palette.ProjectWorkspaceRoles | Sequence[str | palette.Project | palette.ProjectDetails | palette.ProjectRoles | palette.ProjectWorkspaceRoles] | None = None,
        roles: str | palette.Role | Sequence[str | palette.Role] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Assigns resource roles to the user. They apply to resources that match tag filters.

        Calls `POST /v1/users/{uid}/resourceRoles`.

        Args:
            filter_uids: The UIDs of the tag filters that select the resources.
            project_uids: The UIDs of the projects that the roles apply to.
            roles: The UIDs of the roles to assign for the matching resources.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Removes a resource role assignment from the user.

        Calls `DELETE /v1/users/{uid}/resourceRoles/{resourceRoleUid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Lists the user's roles in each workspace, grouped by project.

        Calls `GET /v1/workspaces/users/{userUid}/roles`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Replaces all of the user's workspace roles.

        To keep a value, read it with `Users.workspace_roles`, and pass it back with your edits.

        Calls `PUT /v1/workspaces/users/{userUid}/roles`.

        Args:
            workspaces: The complete list of workspaces and roles. An empty list removes all workspace roles.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such user.
        """
        await self._client.invoke("Users.replace_workspace_roles", {
            "uid": uid,
            "workspaces": workspaces,
            "extra": extra,
        }, timeout)
