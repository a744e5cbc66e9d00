# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

import builtins
from collections.abc import Mapping, Sequence
from datetime import timedelta
from typing import Any

from .. import palette
from .._calls import Calls, checked
from .._model import Model, other_name
from .._native import ANY
from .._pages import AsyncPages, Pages


class Team(Model):
    """A team. Mirrors `v1Team`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> TeamSpec:
        """What it consists of."""
        return self._get("spec")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid


class TeamSpec(Model):
    """Who is in a team, and what it may do. Mirrors `v1TeamSpec`."""

    __slots__ = ()

    @property
    def roles(self) -> list[str]:
        """The roles' uids."""
        return self._get("roles")

    @property
    def sources(self) -> list[str]:
        """Where it comes from."""
        return self._get("sources")

    @property
    def users(self) -> list[str]:
        """The users' uids."""
        return self._get("users")


class Teams(Calls):
    """Teams."""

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
        """All of them, page by page.

        Mirrors `GET /v1/teams`.

        Args:
            filters: A condition like `metadata.name=lab`; `AND` and `OR` stand without blanks.
            order_by: An order like `metadata.name=1`; `-1` means descending.
            fields: The fields to answer. All by default.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return Pages(self._client, "Teams.list", {
            "filters": filters,
            "order_by": order_by,
            "fields": fields,
            "extra": extra,
        }, timeout)

    @checked
    def get(self, uid: str | Team, *, timeout: float | timedelta | None = None) -> Team:
        """One team.

        Mirrors `GET /v1/teams/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        roles: str | Sequence[str] | None = None,
        sources: str | Sequence[str] | None = None,
        users: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Creates a team and returns its uid.

        Mirrors `POST /v1/teams`.

        Args:
            name: The name.
            annotations: Annotations.
            labels: Labels; the console shows them as tags.
            roles: The roles' uids.
            sources: Where it comes from.
            users: The users' uids.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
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
        roles: str | Sequence[str] | None = None,
        sources: str | Sequence[str] | None = None,
        users: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces a team.

        Mirrors `PUT /v1/teams/{uid}`.

        Args:
            name: The name.
            annotations: Annotations.
            labels: Labels; the console shows them as tags.
            roles: The roles' uids.
            sources: Where it comes from.
            users: The users' uids.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Deletes a team. Its users stay.

        Mirrors `DELETE /v1/teams/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """The roles in the tenant.

        Mirrors `GET /v1/teams/{uid}/roles`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Makes these the only roles in the tenant.

        Mirrors `PUT /v1/teams/{uid}/roles`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """The roles in each project.

        Mirrors `GET /v1/teams/{uid}/projects`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Makes these the only roles in projects.

        Mirrors `PUT /v1/teams/{uid}/projects`.

        Args:
            projects: The projects with the roles; none removes all.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """The roles that hold for resources with certain tags.

        Mirrors `GET /v1/teams/{uid}/resourceRoles`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such team.
        """
        return self._client.invoke("Teams.resource_roles", {"uid": uid}, timeout)

    @checked
    def add_resource_roles(
        self,
        uid: str | Team,
        *,
        filter_uids: str | Sequence[str] | None = None,
        project_uids: str | Sequence[str] | None = None,
        roles: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Adds roles that hold for resources with certain tags.

        Mirrors `POST /v1/teams/{uid}/resourceRoles`.

        Args:
            filter_uids: The tag filters' uids.
            project_uids: The projects' uids.
            roles: The roles' uids.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        filter_uids: str | Sequence[str] | None = None,
        project_uids: str | Sequence[str] | None = None,
        roles: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Changes roles that hold for resources with certain tags.

        Mirrors `PATCH /v1/teams/{uid}/resourceRoles/{resourceRoleUid}`.

        Args:
            filter_uids: The tag filters' uids.
            project_uids: The projects' uids.
            roles: The roles' uids.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """The roles in each workspace, by project.

        Mirrors `GET /v1/workspaces/teams/{teamUid}/roles`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Makes these the only roles in workspaces.

        Mirrors `PUT /v1/workspaces/teams/{teamUid}/roles`.

        Args:
            workspaces: The workspaces; none takes all roles away.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such team.
        """
        self._client.invoke("Teams.replace_workspace_roles", {
            "uid": uid,
            "workspaces": workspaces,
            "extra": extra,
        }, timeout)


class AsyncTeams(Calls):
    """Teams."""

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
        """All of them, page by page.

        Mirrors `GET /v1/teams`.

        Args:
            filters: A condition like `metadata.name=lab`; `AND` and `OR` stand without blanks.
            order_by: An order like `metadata.name=1`; `-1` means descending.
            fields: The fields to answer. All by default.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return AsyncPages(self._client, "Teams.list", {
            "filters": filters,
            "order_by": order_by,
            "fields": fields,
            "extra": extra,
        }, timeout)

    @checked
    async def get(self, uid: str | Team, *, timeout: float | timedelta | None = None) -> Team:
        """One team.

        Mirrors `GET /v1/teams/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        roles: str | Sequence[str] | None = None,
        sources: str | Sequence[str] | None = None,
        users: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Creates a team and returns its uid.

        Mirrors `POST /v1/teams`.

        Args:
            name: The name.
            annotations: Annotations.
            labels: Labels; the console shows them as tags.
            roles: The roles' uids.
            sources: Where it comes from.
            users: The users' uids.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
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
        roles: str | Sequence[str] | None = None,
        sources: str | Sequence[str] | None = None,
        users: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces a team.

        Mirrors `PUT /v1/teams/{uid}`.

        Args:
            name: The name.
            annotations: Annotations.
            labels: Labels; the console shows them as tags.
            roles: The roles' uids.
            sources: Where it comes from.
            users: The users' uids.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Deletes a team. Its users stay.

        Mirrors `DELETE /v1/teams/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """The roles in the tenant.

        Mirrors `GET /v1/teams/{uid}/roles`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Makes these the only roles in the tenant.

        Mirrors `PUT /v1/teams/{uid}/roles`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """The roles in each project.

        Mirrors `GET /v1/teams/{uid}/projects`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Makes these the only roles in projects.

        Mirrors `PUT /v1/teams/{uid}/projects`.

        Args:
            projects: The projects with the roles; none removes all.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """The roles that hold for resources with certain tags.

        Mirrors `GET /v1/teams/{uid}/resourceRoles`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such team.
        """
        return await self._client.invoke("Teams.resource_roles", {"uid": uid}, timeout)

    @checked
    async def add_resource_roles(
        self,
        uid: str | Team,
        *,
        filter_uids: str | Sequence[str] | None = None,
        project_uids: str | Sequence[str] | None = None,
        roles: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Adds roles that hold for resources with certain tags.

        Mirrors `POST /v1/teams/{uid}/resourceRoles`.

        Args:
            filter_uids: The tag filters' uids.
            project_uids: The projects' uids.
            roles: The roles' uids.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        filter_uids: str | Sequence[str] | None = None,
        project_uids: str | Sequence[str] | None = None,
        roles: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Changes roles that hold for resources with certain tags.

        Mirrors `PATCH /v1/teams/{uid}/resourceRoles/{resourceRoleUid}`.

        Args:
            filter_uids: The tag filters' uids.
            project_uids: The projects' uids.
            roles: The roles' uids.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """The roles in each workspace, by project.

        Mirrors `GET /v1/workspaces/teams/{teamUid}/roles`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Makes these the only roles in workspaces.

        Mirrors `PUT /v1/workspaces/teams/{teamUid}/roles`.

        Args:
            workspaces: The workspaces; none takes all roles away.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such team.
        """
        await self._client.invoke("Teams.replace_workspace_roles", {
            "uid": uid,
            "workspaces": workspaces,
            "extra": extra,
        }, timeout)
