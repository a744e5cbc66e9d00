# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

import builtins
from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any

from .. import palette
from .._calls import Calls, checked
from .._listing import module_dir as _module_dir
from .._model import Model, other_name
from .._native import ANY
from .._pages import AsyncPages, Pages

__dir__ = _module_dir(__name__)


class Team(Model):
    """A team: a group of users who share roles. Mirrors `v1Team`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """The team's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> TeamSpec:
        """The specification of the team."""
        return self._get("spec")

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


class TeamSpec(Model):
    """The members and roles of a team. Mirrors `v1TeamSpec`."""

    __slots__ = ()

    @property
    def roles(self) -> list[str]:
        """The UIDs of the team's roles."""
        return self._get("roles")

    @property
    def sources(self) -> list[str]:
        """The sources that the team originates from."""
        return self._get("sources")

    @property
    def users(self) -> list[str]:
        """The UIDs of the team's members."""
        return self._get("users")


class Teams(Calls):
    """Manages teams."""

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
    ) -> Pages[Team]:
        """Lists the teams, one page at a time.

        Calls `GET /v1/teams`.

        Args:
            filters: A Palette filter expression, such as `metadata.name=lab`. Join conditions with `AND` or `OR`,
                without spaces.
            order_by: The sort order, such as `metadata.name=1`. Use `-1` for descending order.
            fields: The fields to include in the response. Default: all fields.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return Pages(self._client, "Teams.list", {
            "filters": filters,
            "order_by": order_by,
            "fields": fields,
            "extra": extra,
        }, timeout)

    @checked
    def get(self, uid: str | Team, *, timeout: float | timedelta | None = None) -> Team:
        """Gets a team.

        Calls `GET /v1/teams/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such team.
        """
        return self._client.invoke("Teams.get", {"uid": uid}, timeout)

    @checked
    def create(
        self,
        *,
        name: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        roles: str | palette.Role | Sequence[str | palette.Role] | None = None,
        sources: str | Sequence[str] | None = None,
        users: str | palette.UserAccount | palette.UserSummary | Sequence[str | palette.UserAccount | palette.UserSummary] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Creates a team and returns its UID.

        Calls `POST /v1/teams`.

        Args:
            name: The name of the team.
            annotations: The annotations of the team.
            labels: The labels of the team. The Palette console shows them as tags.
            roles: The UIDs of the team's roles.
            sources: The sources that the team originates from.
            users: The UIDs of the team's members.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("Teams.create", {
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "roles": roles,
            "sources": sources,
            "users": users,
            "extra": extra,
        }, timeout)

    @checked
    def update(
        self,
        uid: str | Team,
        *,
        name: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        roles: str | palette.Role | Sequence[str | palette.Role] | None = None,
        sources: str | Sequence[str] | None = None,
        users: str | palette.UserAccount | palette.UserSummary | Sequence[str | palette.UserAccount | palette.UserSummary] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates a team.

        The settings that you omit keep their values.

        Calls `PUT /v1/teams/{uid}`.

        Args:
            name: The name of the team.
            annotations: The annotations of the team.
            labels: The labels of the team. The Palette console shows them as tags.
            roles: The UIDs of the team's roles.
            sources: The sources that the team originates from.
            users: The UIDs of the team's members.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such team.
        """
        self._client.invoke("Teams.update", {
            "uid": uid,
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "roles": roles,
            "sources": sources,
            "users": users,
            "extra": extra,
        }, timeout)

    @checked
    def delete(self, uid: str | Team, *, timeout: float | timedelta | None = None) -> None:
        """Deletes a team. Its users are not deleted.

        Calls `DELETE /v1/teams/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such team.
        """
        self._client.invoke("Teams.delete", {"uid": uid}, timeout)

    @checked
    def tenant_roles(
        self,
        uid: str | Team,
        *,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[palette.Reference]:
        """Lists the team's tenant roles.

        Calls `GET /v1/teams/{uid}/roles`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such team.
        """
        return self._client.invoke("Teams.tenant_roles", {"uid": uid}, timeout)

    @checked
    def replace_tenant_roles(
        self,
        uid: str | Team,
        roles: str | palette.Role | Sequence[str | palette.Role],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces all of the team's tenant roles.

        Calls `PUT /v1/teams/{uid}/roles`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such team.
        """
        self._client.invoke("Teams.replace_tenant_roles", {"uid": uid, "roles": roles}, timeout)

    @checked
    def project_roles(
        self,
        uid: str | Team,
        *,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[palette.ProjectRoles]:
        """Lists the team's roles in each project.

        Calls `GET /v1/teams/{uid}/projects`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such team.
        """
        return self._client.invoke("Teams.project_roles", {"uid": uid}, timeout)

    @checked
    def replace_project_roles(
        self,
        uid: str | Team,
        *,
        projects: Sequence[palette.RolesInProject | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces all of the team's project roles.

        To keep a value, read it with `Teams.project_roles`, and pass it back with your edits.

        Calls `PUT /v1/teams/{uid}/projects`.

        Args:
            projects: The complete list of projects and roles. An empty list removes all project roles.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such team.
        """
        self._client.invoke("Teams.replace_project_roles", {"uid": uid, "projects": projects, "extra": extra}, timeout)

    @checked
    def resource_roles(
        self,
        uid: str | Team,
        *,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[palette.ResourceRoles]:
        """Lists the team's resource roles, which apply to resources that match tag filters.

        Calls `GET /v1/teams/{uid}/resourceRoles`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such team.
        """
        return self._client.invoke("Teams.resource_roles", {"uid": uid}, timeout)

    @checked
    def add_resource_roles(
        self,
        uid: str | Team,
        *,
        filter_uids: str | palette.TagFilter | palette.TagFilterSummary | Sequence[str | palette.TagFilter | palette.TagFilterSummary] | None = None,
        project_uids: str | palette.Project | palette.ProjectDetails | palette.ProjectRoles | palette.ProjectWorkspaceRoles | Sequence[str | palette.Project | palette.ProjectDetails | palette.ProjectRoles | palette.ProjectWorkspaceRoles] | None = None,
        roles: str | palette.Role | Sequence[str | palette.Role] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Assigns resource roles to the team. They apply to resources that match tag filters.

        Calls `POST /v1/teams/{uid}/resourceRoles`.

        Args:
            filter_uids: The UIDs of the tag filters that select the resources.
            project_uids: The UIDs of the projects that the roles apply to.
            roles: The UIDs of the roles to assign for the matching resources.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such team.
        """
        self._client.invoke("Teams.add_resource_roles", {
            "uid": uid,
            "filter_uids": filter_uids,
            "project_uids": project_uids,
            "roles": roles,
            "extra": extra,
        }, timeout)

    @checked
    def update_resource_roles(
        self,
        uid: str | Team,
        resource_roles: str | palette.ResourceRoles,
        *,
        filter_uids: str | palette.TagFilter | palette.TagFilterSummary | Sequence[str | palette.TagFilter | palette.TagFilterSummary] | None = None,
        project_uids: str | palette.Project | palette.ProjectDetails | palette.ProjectRoles | palette.ProjectWorkspaceRoles | Sequence[str | palette.Project | palette.ProjectDetails | palette.ProjectRoles | palette.ProjectWorkspaceRoles] | None = None,
        roles: str | palette.Role | Sequence[str | palette.Role] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates one of the team's resource role assignments.

        The settings that you omit keep their values.

        Calls `PATCH /v1/teams/{uid}/resourceRoles/{resourceRoleUid}`.

        Args:
            filter_uids: The UIDs of the tag filters that select the resources.
            project_uids: The UIDs of the projects that the roles apply to.
            roles: The UIDs of the roles to assign for the matching resources.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such team.
        """
        self._client.invoke("Teams.update_resource_roles", {
            "uid": uid,
            "resource_roles": resource_roles,
            "filter_uids": filter_uids,
            "project_uids": project_uids,
            "roles": roles,
            "extra": extra,
        }, timeout)

    @checked
    def workspace_roles(
        self,
        uid: str | Team,
        *,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[palette.ProjectWorkspaceRoles]:
        """Lists the team's roles in each workspace, grouped by project.

        Calls `GET /v1/workspaces/teams/{teamUid}/roles`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such team.
        """
        return self._client.invoke("Teams.workspace_roles", {"uid": uid}, timeout)

    @checked
    def replace_workspace_roles(
        self,
        uid: str | Team,
        *,
        workspaces: Sequence[palette.RolesInWorkspace | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces all of the team's workspace roles.

        To keep a value, read it with `Teams.workspace_roles`, and pass it back with your edits.

        Calls `PUT /v1/workspaces/teams/{teamUid}/roles`.

        Args:
            workspaces: The complete list of workspaces and roles. An empty list removes all workspace roles.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such team.
        """
        self._client.invoke("Teams.replace_workspace_roles", {
            "uid": uid,
            "workspaces": workspaces,
            "extra": extra,
        }, timeout)


class AsyncTeams(Calls):
    """Manages teams."""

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
    ) -> AsyncPages[Team]:
        """Lists the teams, one page at a time.

        Calls `GET /v1/teams`.

        Args:
            filters: A Palette filter expression, such as `metadata.name=lab`. Join conditions with `AND` or `OR`,
                without spaces.
            order_by: The sort order, such as `metadata.name=1`. Use `-1` for descending order.
            fields: The fields to include in the response. Default: all fields.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return AsyncPages(self._client, "Teams.list", {
            "filters": filters,
            "order_by": order_by,
            "fields": fields,
            "extra": extra,
        }, timeout)

    @checked
    async def get(self, uid: str | Team, *, timeout: float | timedelta | None = None) -> Team:
        """Gets a team.

        Calls `GET /v1/teams/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such team.
        """
        return await self._client.invoke("Teams.get", {"uid": uid}, timeout)

    @checked
    async def create(
        self,
        *,
        name: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        roles: str | palette.Role | Sequence[str | palette.Role] | None = None,
        sources: str | Sequence[str] | None = None,
        users: str | palette.UserAccount | palette.UserSummary | Sequence[str | palette.UserAccount | palette.UserSummary] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Creates a team and returns its UID.

        Calls `POST /v1/teams`.

        Args:
            name: The name of the team.
            annotations: The annotations of the team.
            labels: The labels of the team. The Palette console shows them as tags.
            roles: The UIDs of the team's roles.
            sources: The sources that the team originates from.
            users: The UIDs of the team's members.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("Teams.create", {
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "roles": roles,
            "sources": sources,
            "users": users,
            "extra": extra,
        }, timeout)

    @checked
    async def update(
        self,
        uid: str | Team,
        *,
        name: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        roles: str | palette.Role | Sequence[str | palette.Role] | None = None,
        sources: str | Sequence[str] | None = None,
        users: str | palette.UserAccount | palette.UserSummary | Sequence[str | palette.UserAccount | palette.UserSummary] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates a team.

        The settings that you omit keep their values.

        Calls `PUT /v1/teams/{uid}`.

        Args:
            name: The name of the team.
            annotations: The annotations of the team.
            labels: The labels of the team. The Palette console shows them as tags.
            roles: The UIDs of the team's roles.
            sources: The sources that the team originates from.
            users: The UIDs of the team's members.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such team.
        """
        await self._client.invoke("Teams.update", {
            "uid": uid,
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "roles": roles,
            "sources": sources,
            "users": users,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(self, uid: str | Team, *, timeout: float | timedelta | None = None) -> None:
        """Deletes a team. Its users are not deleted.

        Calls `DELETE /v1/teams/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such team.
        """
        await self._client.invoke("Teams.delete", {"uid": uid}, timeout)

    @checked
    async def tenant_roles(
        self,
        uid: str | Team,
        *,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[palette.Reference]:
        """Lists the team's tenant roles.

        Calls `GET /v1/teams/{uid}/roles`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such team.
        """
        return await self._client.invoke("Teams.tenant_roles", {"uid": uid}, timeout)

    @checked
    async def replace_tenant_roles(
        self,
        uid: str | Team,
        roles: str | palette.Role | Sequence[str | palette.Role],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces all of the team's tenant roles.

        Calls `PUT /v1/teams/{uid}/roles`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such team.
        """
        await self._client.invoke("Teams.replace_tenant_roles", {"uid": uid, "roles": roles}, timeout)

    @checked
    async def project_roles(
        self,
        uid: str | Team,
        *,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[palette.ProjectRoles]:
        """Lists the team's roles in each project.

        Calls `GET /v1/teams/{uid}/projects`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such team.
        """
        return await self._client.invoke("Teams.project_roles", {"uid": uid}, timeout)

    @checked
    async def replace_project_roles(
        self,
        uid: str | Team,
        *,
        projects: Sequence[palette.RolesInProject | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces all of the team's project roles.

        To keep a value, read it with `Teams.project_roles`, and pass it back with your edits.

        Calls `PUT /v1/teams/{uid}/projects`.

        Args:
            projects: The complete list of projects and roles. An empty list removes all project roles.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such team.
        """
        await self._client.invoke("Teams.replace_project_roles", {
            "uid": uid,
            "projects": projects,
            "extra": extra,
        }, timeout)

    @checked
    async def resource_roles(
        self,
        uid: str | Team,
        *,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[palette.ResourceRoles]:
        """Lists the team's resource roles, which apply to resources that match tag filters.

        Calls `GET /v1/teams/{uid}/resourceRoles`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such team.
        """
        return await self._client.invoke("Teams.resource_roles", {"uid": uid}, timeout)

    @checked
    async def add_resource_roles(
        self,
        uid: str | Team,
        *,
        filter_uids: str | palette.TagFilter | palette.TagFilterSummary | Sequence[str | palette.TagFilter | palette.TagFilterSummary] | None = None,
        project_uids: str | palette.Project | palette.ProjectDetails | palette.ProjectRoles | palette.ProjectWorkspaceRoles | Sequence[str | palette.Project | palette.ProjectDetails | palette.ProjectRoles | palette.ProjectWorkspaceRoles] | None = None,
        roles: str | palette.Role | Sequence[str | palette.Role] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Assigns resource roles to the team. They apply to resources that match tag filters.

        Calls `POST /v1/teams/{uid}/resourceRoles`.

        Args:
            filter_uids: The UIDs of the tag filters that select the resources.
            project_uids: The UIDs of the projects that the roles apply to.
            roles: The UIDs of the roles to assign for the matching resources.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such team.
        """
        await self._client.invoke("Teams.add_resource_roles", {
            "uid": uid,
            "filter_uids": filter_uids,
            "project_uids": project_uids,
            "roles": roles,
            "extra": extra,
        }, timeout)

    @checked
    async def update_resource_roles(
        self,
        uid: str | Team,
        resource_roles: str | palette.ResourceRoles,
        *,
        filter_uids: str | palette.TagFilter | palette.TagFilterSummary | Sequence[str | palette.TagFilter | palette.TagFilterSummary] | None = None,
        project_uids: str | palette.Project | palette.ProjectDetails | palette.ProjectRoles | palette.ProjectWorkspaceRoles | Sequence[str | palette.Project | palette.ProjectDetails | palette.ProjectRoles | palette.ProjectWorkspaceRoles] | None = None,
        roles: str | palette.Role | Sequence[str | palette.Role] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates one of the team's resource role assignments.

        The settings that you omit keep their values.

        Calls `PATCH /v1/teams/{uid}/resourceRoles/{resourceRoleUid}`.

        Args:
            filter_uids: The UIDs of the tag filters that select the resources.
            project_uids: The UIDs of the projects that the roles apply to.
            roles: The UIDs of the roles to assign for the matching resources.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such team.
        """
        await self._client.invoke("Teams.update_resource_roles", {
            "uid": uid,
            "resource_roles": resource_roles,
            "filter_uids": filter_uids,
            "project_uids": project_uids,
            "roles": roles,
            "extra": extra,
        }, timeout)

    @checked
    async def workspace_roles(
        self,
        uid: str | Team,
        *,
        timeout: float | timedelta | None = None,
    ) -> builtins.list[palette.ProjectWorkspaceRoles]:
        """Lists the team's roles in each workspace, grouped by project.

        Calls `GET /v1/workspaces/teams/{teamUid}/roles`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such team.
        """
        return await self._client.invoke("Teams.workspace_roles", {"uid": uid}, timeout)

    @checked
    async def replace_workspace_roles(
        self,
        uid: str | Team,
        *,
        workspaces: Sequence[palette.RolesInWorkspace | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces all of the team's workspace roles.

        To keep a value, read it with `Teams.workspace_roles`, and pass it back with your edits.

        Calls `PUT /v1/workspaces/teams/{teamUid}/roles`.

        Args:
            workspaces: The complete list of workspaces and roles. An empty list removes all workspace roles.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such team.
        """
        await self._client.invoke("Teams.replace_workspace_roles", {
            "uid": uid,
            "workspaces": workspaces,
            "extra": extra,
        }, timeout)
