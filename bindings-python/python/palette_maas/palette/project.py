# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any

from .. import palette
from .._calls import Calls, checked
from .._model import Model, other_name
from .._native import List
from .._typing import NotRequired, TypedDict


class Alert(Model):
    """Who is notified when something is wrong. Mirrors `v1Alert`."""

    __slots__ = ()

    @property
    def channels(self) -> list[AlertChannel]:
        """Who is notified, and how."""
        return self._get("channels")

    @property
    def component(self) -> str:
        """What it is about, e.g. `ClusterHealth`."""
        return self._get("component")


class AlertChannel(Model):
    """Who is notified of an alert, and how. Mirrors `v1Channel`."""

    __slots__ = ()

    @property
    def alert_all_users(self) -> bool:
        """Whether all users are notified."""
        return self._get("alert_all_users")

    @property
    def created_by(self) -> str:
        """Who made it."""
        return self._get("created_by")

    @property
    def http(self) -> AlertRequest | None:
        """The request that tells of it."""
        return self._get("http")

    @property
    def identifiers(self) -> list[str]:
        """The addresses, e.g. of e-mail."""
        return self._get("identifiers")

    @property
    def is_active(self) -> bool:
        """Whether it is active."""
        return self._get("is_active")

    @property
    def status(self) -> AlertStatus:
        """Whether the last one arrived."""
        return self._get("status")

    @property
    def kind(self) -> str:
        """The way: `email`, `app` or `http`."""
        return self._get("kind")

    @property
    def uid(self) -> str:
        """The uid."""
        return self._get("uid")

    @other_name
    def type(self) -> str:
        """The same as `kind`."""
        return self.kind


class AlertRequest(Model):
    """The request that tells of an alert. Mirrors `v1Channel.http`."""

    __slots__ = ()

    @property
    def body(self) -> str:
        """The body."""
        return self._get("body")

    @property
    def headers(self) -> dict[str, str]:
        """The headers."""
        return self._get("headers")

    @property
    def method(self) -> str:
        """The HTTP method."""
        return self._get("method")

    @property
    def url(self) -> str:
        """The address."""
        return self._get("url")


class AlertStatus(Model):
    """Whether an alert arrived. Mirrors `v1AlertNotificationStatus`."""

    __slots__ = ()

    @property
    def is_succeeded(self) -> bool:
        """Whether it succeeded."""
        return self._get("is_succeeded")

    @property
    def message(self) -> str:
        """A sentence."""
        return self._get("message")

    @property
    def time(self) -> datetime | None:
        """When."""
        return self._get("time")


class Project(Model):
    """A project's name and uid. Mirrors `v1ProjectMetadata`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Reference:
        """Name and uid."""
        return self._get("metadata")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid


class ProjectCleanUp(Model):
    """How far the deletion of a project is. Mirrors `v1ProjectCleanUpStatus`."""

    __slots__ = ()

    @property
    def cleaned_resources(self) -> list[str]:
        """What has been deleted."""
        return self._get("cleaned_resources")

    @property
    def message(self) -> str:
        """A sentence."""
        return self._get("message")

    @property
    def state(self) -> str:
        """Where it is; a free word."""
        return self._get("state")


class ProjectDetails(Model):
    """A project. Mirrors `v1Project`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> ProjectSpec:
        """What it consists of."""
        return self._get("spec")

    @property
    def status(self) -> ProjectStatus:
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


class ProjectSpec(Model):
    """Who may use a project. Mirrors `v1ProjectSpec`."""

    __slots__ = ()

    @property
    def alerts(self) -> list[Alert]:
        """Who is notified when something is wrong."""
        return self._get("alerts")

    @property
    def logo_url(self) -> str:
        """The logo's address."""
        return self._get("logo_url")

    @property
    def teams(self) -> list[TeamRoles]:
        """The teams with their roles."""
        return self._get("teams")

    @property
    def users(self) -> list[UserRolesInProject]:
        """The users with their roles."""
        return self._get("users")


class ProjectStatus(Model):
    """Whether a project can be used. Mirrors `v1ProjectStatus`."""

    __slots__ = ()

    @property
    def clean_up_status(self) -> ProjectCleanUp | None:
        """How far its deletion is."""
        return self._get("clean_up_status")

    @property
    def is_disabled(self) -> bool:
        """Whether it is disabled."""
        return self._get("is_disabled")


class TeamRoles(Model):
    """The roles of a team in a project. Mirrors `v1TeamRoleMap`."""

    __slots__ = ()

    @property
    def roles(self) -> list[str]:
        """The roles' uids."""
        return self._get("roles")

    @property
    def team_uid(self) -> str:
        """The team's uid."""
        return self._get("team_uid")


class TeamRolesOptions(TypedDict):
    """The roles of a team in a project. Mirrors `v1TeamRoleMap`."""

    roles: NotRequired[str | Sequence[str]]
    """The roles' uids."""
    team_uid: str | palette.Team
    """The team's uid."""
    extra: NotRequired[Mapping[str, Any]]
    """What this version has no field for, by its place in the request."""


class UserRolesInProject(Model):
    """The roles of a user in a project. Mirrors `v1UserRoleMap`."""

    __slots__ = ()

    @property
    def roles(self) -> list[str]:
        """The roles' uids."""
        return self._get("roles")

    @property
    def user_uid(self) -> str:
        """The user's uid."""
        return self._get("user_uid")


class UserRolesOptions(TypedDict):
    """The roles of a user in a project. Mirrors `v1UserRoleMap`."""

    roles: NotRequired[str | Sequence[str]]
    """The roles' uids."""
    user_uid: str | palette.UserAccount | palette.UserSummary
    """The user's uid."""
    extra: NotRequired[Mapping[str, Any]]
    """What this version has no field for, by its place in the request."""


class Projects(Calls):
    """Projects."""

    __slots__ = ()

    @checked
    def replace_alert(
        self,
        uid: str | Project | ProjectDetails | palette.ProjectWorkspaceRoles,
        component: str,
        *,
        channels: Sequence[palette.AlertChannelOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces who is notified of an alert. `get` shows the alerts of a project.

        The component is what the alert is about, e.g. `ClusterHealth`.

        Mirrors `PUT /v1/projects/{uid}/alerts/{component}`.

        Args:
            channels: The ways; none removes the alert.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such project.
        """
        self._client.invoke("Projects.replace_alert", {
            "uid": uid,
            "component": component,
            "channels": channels,
            "extra": extra,
        }, timeout)

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[Project]:
        """Those that the key may see.

        Mirrors `GET /v1/dashboard/projects/metadata`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("Projects.list", {}, timeout)

    @checked
    def find(self, name: str, *, timeout: float | timedelta | None = None) -> Project:
        """The one with exactly this name.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is none that this key may see.
        """
        return self._client.invoke("Projects.find", {"name": name}, timeout)

    @checked
    def get(
        self,
        uid: str | Project | ProjectDetails | palette.ProjectWorkspaceRoles,
        *,
        timeout: float | timedelta | None = None,
    ) -> ProjectDetails:
        """One project with those who may use it.

        Mirrors `GET /v1/projects/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such project.
        """
        return self._client.invoke("Projects.get", {"uid": uid}, timeout)

    @checked
    def create(
        self,
        *,
        name: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        logo_uid: str | None = None,
        teams: Sequence[TeamRolesOptions | Mapping[str, Any]] | None = None,
        users: Sequence[UserRolesOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Creates a project and returns its uid.

        Mirrors `POST /v1/projects`.

        Args:
            name: The name.
            annotations: Annotations, among them `description`.
            labels: Labels; the console shows them as tags.
            logo_uid: The logo's uid.
            teams: The teams with their roles.
            users: The users with their roles.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("Projects.create", {
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "logo_uid": logo_uid,
            "teams": teams,
            "users": users,
            "extra": extra,
        }, timeout)

    @checked
    def update(
        self,
        uid: str | Project | ProjectDetails | palette.ProjectWorkspaceRoles,
        *,
        name: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        logo_uid: str | None = None,
        teams: Sequence[TeamRolesOptions | Mapping[str, Any]] | None = None,
        users: Sequence[UserRolesOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces a project's name, labels, users and teams.

        Mirrors `PUT /v1/projects/{uid}`.

        Args:
            name: The name.
            annotations: Annotations, among them `description`.
            labels: Labels; the console shows them as tags.
            logo_uid: The logo's uid.
            teams: The teams with their roles.
            users: The users with their roles.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such project.
        """
        self._client.invoke("Projects.update", {
            "uid": uid,
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "logo_uid": logo_uid,
            "teams": teams,
            "users": users,
            "extra": extra,
        }, timeout)

    @checked
    def delete(
        self,
        uid: str | Project | ProjectDetails | palette.ProjectWorkspaceRoles,
        *,
        deleting_minutes: int | None = None,
        provisioning_minutes: int | None = None,
        clean_up: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Deletes a project.

        Mirrors `DELETE /v1/projects/{uid}`.

        Args:
            deleting_minutes: After how many minutes a cluster that is being deleted is given up.
            provisioning_minutes: After how many minutes a cluster that is being provisioned is given up.
            clean_up: Whether all that is in it is deleted first. By default a project that is in use stays.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `StateConflictError` while something is in it, unless that is to be deleted too.
        """
        self._client.invoke("Projects.delete", {
            "uid": uid,
            "deleting_minutes": deleting_minutes,
            "provisioning_minutes": provisioning_minutes,
            "clean_up": clean_up,
            "extra": extra,
        }, timeout)

    @checked
    def cluster_settings(
        self,
        uid: str | Project | ProjectDetails | palette.ProjectWorkspaceRoles,
        *,
        timeout: float | timedelta | None = None,
    ) -> palette.ProjectClusterSettings:
        """What holds for all clusters of a project.

        Mirrors `GET /v1/projects/{uid}/preferences/clusterSettings`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such project.
        """
        return self._client.invoke("Projects.cluster_settings", {"uid": uid}, timeout)

    @checked
    def set_remediation(
        self,
        uid: str | Project | ProjectDetails | palette.ProjectWorkspaceRoles,
        *,
        is_disabled: bool = False,
        is_enabled: bool = False,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Says whether nodes that fail are replaced by themselves in a project.

        Mirrors `PUT /v1/projects/{uid}/preferences/clusterSettings/nodesAutoRemediationSetting`.

        Args:
            is_disabled: Whether they are left as they are.
            is_enabled: Whether the setting holds.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such project.
        """
        self._client.invoke("Projects.set_remediation", {
            "uid": uid,
            "is_disabled": is_disabled,
            "is_enabled": is_enabled,
            "extra": extra,
        }, timeout)


class AsyncProjects(Calls):
    """Projects."""

    __slots__ = ()

    @checked
    async def replace_alert(
        self,
        uid: str | Project | ProjectDetails | palette.ProjectWorkspaceRoles,
        component: str,
        *,
        channels: Sequence[palette.AlertChannelOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces who is notified of an alert. `get` shows the alerts of a project.

        The component is what the alert is about, e.g. `ClusterHealth`.

        Mirrors `PUT /v1/projects/{uid}/alerts/{component}`.

        Args:
            channels: The ways; none removes the alert.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such project.
        """
        await self._client.invoke("Projects.replace_alert", {
            "uid": uid,
            "component": component,
            "channels": channels,
            "extra": extra,
        }, timeout)

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[Project]:
        """Those that the key may see.

        Mirrors `GET /v1/dashboard/projects/metadata`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("Projects.list", {}, timeout)

    @checked
    async def find(self, name: str, *, timeout: float | timedelta | None = None) -> Project:
        """The one with exactly this name.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is none that this key may see.
        """
        return await self._client.invoke("Projects.find", {"name": name}, timeout)

    @checked
    async def get(
        self,
        uid: str | Project | ProjectDetails | palette.ProjectWorkspaceRoles,
        *,
        timeout: float | timedelta | None = None,
    ) -> ProjectDetails:
        """One project with those who may use it.

        Mirrors `GET /v1/projects/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such project.
        """
        return await self._client.invoke("Projects.get", {"uid": uid}, timeout)

    @checked
    async def create(
        self,
        *,
        name: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        logo_uid: str | None = None,
        teams: Sequence[TeamRolesOptions | Mapping[str, Any]] | None = None,
        users: Sequence[UserRolesOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Creates a project and returns its uid.

        Mirrors `POST /v1/projects`.

        Args:
            name: The name.
            annotations: Annotations, among them `description`.
            labels: Labels; the console shows them as tags.
            logo_uid: The logo's uid.
            teams: The teams with their roles.
            users: The users with their roles.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("Projects.create", {
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "logo_uid": logo_uid,
            "teams": teams,
            "users": users,
            "extra": extra,
        }, timeout)

    @checked
    async def update(
        self,
        uid: str | Project | ProjectDetails | palette.ProjectWorkspaceRoles,
        *,
        name: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        logo_uid: str | None = None,
        teams: Sequence[TeamRolesOptions | Mapping[str, Any]] | None = None,
        users: Sequence[UserRolesOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces a project's name, labels, users and teams.

        Mirrors `PUT /v1/projects/{uid}`.

        Args:
            name: The name.
            annotations: Annotations, among them `description`.
            labels: Labels; the console shows them as tags.
            logo_uid: The logo's uid.
            teams: The teams with their roles.
            users: The users with their roles.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such project.
        """
        await self._client.invoke("Projects.update", {
            "uid": uid,
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "logo_uid": logo_uid,
            "teams": teams,
            "users": users,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(
        self,
        uid: str | Project | ProjectDetails | palette.ProjectWorkspaceRoles,
        *,
        deleting_minutes: int | None = None,
        provisioning_minutes: int | None = None,
        clean_up: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Deletes a project.

        Mirrors `DELETE /v1/projects/{uid}`.

        Args:
            deleting_minutes: After how many minutes a cluster that is being deleted is given up.
            provisioning_minutes: After how many minutes a cluster that is being provisioned is given up.
            clean_up: Whether all that is in it is deleted first. By default a project that is in use stays.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `StateConflictError` while something is in it, unless that is to be deleted too.
        """
        await self._client.invoke("Projects.delete", {
            "uid": uid,
            "deleting_minutes": deleting_minutes,
            "provisioning_minutes": provisioning_minutes,
            "clean_up": clean_up,
            "extra": extra,
        }, timeout)

    @checked
    async def cluster_settings(
        self,
        uid: str | Project | ProjectDetails | palette.ProjectWorkspaceRoles,
        *,
        timeout: float | timedelta | None = None,
    ) -> palette.ProjectClusterSettings:
        """What holds for all clusters of a project.

        Mirrors `GET /v1/projects/{uid}/preferences/clusterSettings`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such project.
        """
        return await self._client.invoke("Projects.cluster_settings", {"uid": uid}, timeout)

    @checked
    async def set_remediation(
        self,
        uid: str | Project | ProjectDetails | palette.ProjectWorkspaceRoles,
        *,
        is_disabled: bool = False,
        is_enabled: bool = False,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Says whether nodes that fail are replaced by themselves in a project.

        Mirrors `PUT /v1/projects/{uid}/preferences/clusterSettings/nodesAutoRemediationSetting`.

        Args:
            is_disabled: Whether they are left as they are.
            is_enabled: Whether the setting holds.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such project.
        """
        await self._client.invoke("Projects.set_remediation", {
            "uid": uid,
            "is_disabled": is_disabled,
            "is_enabled": is_enabled,
            "extra": extra,
        }, timeout)
