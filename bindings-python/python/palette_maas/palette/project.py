# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any

from .. import palette
from .._calls import Calls, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model, other_name
from .._typing import NotRequired, TypedDict

__dir__ = _module_dir(__name__)


class Alert(Model):
    """A project alert and its notification channels. Mirrors `v1Alert`."""

    __slots__ = ()

    @property
    def channels(self) -> list[AlertChannel]:
        """The notification channels of the alert."""
        return self._get("channels")

    @property
    def component(self) -> str:
        """The subject of the alert, such as `ClusterHealth`."""
        return self._get("component")


class AlertChannel(Model):
    """An alert channel: the recipients of an alert and the delivery method. Mirrors `v1Channel`."""

    __slots__ = ()

    @property
    def alert_all_users(self) -> bool:
        """Whether the alert channel notifies all users."""
        return self._get("alert_all_users")

    @property
    def created_by(self) -> str:
        """The user who created the channel."""
        return self._get("created_by")

    @property
    def http(self) -> AlertRequest | None:
        """The webhook request that delivers the alert."""
        return self._get("http")

    @property
    def identifiers(self) -> list[str]:
        """The recipients of the alert, such as email addresses."""
        return self._get("identifiers")

    @property
    def is_active(self) -> bool:
        """Whether the alert channel is active."""
        return self._get("is_active")

    @property
    def status(self) -> AlertStatus:
        """The delivery status of the most recent alert."""
        return self._get("status")

    @property
    def kind(self) -> str:
        """The delivery method: `email`, `app` or `http`."""
        return self._get("kind")

    @property
    def uid(self) -> str:
        """The UID of the alert channel."""
        return self._get("uid")

    @other_name
    def type(self) -> str:
        """The same as `kind`."""
        return self.kind


class AlertRequest(Model):
    """The webhook request that delivers an alert. Mirrors `v1Channel.http`."""

    __slots__ = ()

    @property
    def body(self) -> str:
        """The body of the webhook request."""
        return self._get("body")

    @property
    def headers(self) -> dict[str, str]:
        """The HTTP headers of the webhook request."""
        return self._get("headers")

    @property
    def method(self) -> str:
        """The HTTP method used to call the alert webhook."""
        return self._get("method")

    @property
    def url(self) -> str:
        """The URL of the webhook that receives the alerts."""
        return self._get("url")


class AlertStatus(Model):
    """The delivery status of an alert. Mirrors `v1AlertNotificationStatus`."""

    __slots__ = ()

    @property
    def is_succeeded(self) -> bool:
        """Whether the alert was delivered."""
        return self._get("is_succeeded")

    @property
    def message(self) -> str:
        """A human-readable message about the alert's delivery."""
        return self._get("message")

    @property
    def time(self) -> datetime | None:
        """When Palette tried to deliver the alert."""
        return self._get("time")


class Project(Model):
    """A project's name and UID. Mirrors `v1ProjectMetadata`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Reference:
        """The project's name and UID."""
        return self._get("metadata")

    @other_name
    def created_at(self) -> datetime | None:
        """When the resource was created. Palette usually omits this from this list, so use `get`."""
        return self._get("created_at")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid


class ProjectCleanUp(Model):
    """The progress of the cleanup when a project is being deleted. Mirrors `v1ProjectCleanUpStatus`."""

    __slots__ = ()

    @property
    def cleaned_resources(self) -> list[str]:
        """The resources that the project's cleanup has deleted so far."""
        return self._get("cleaned_resources")

    @property
    def message(self) -> str:
        """A human-readable message about the project's cleanup."""
        return self._get("message")

    @property
    def state(self) -> str:
        """The state of the cleanup, as a free-form string from Palette."""
        return self._get("state")


class ProjectDetails(Model):
    """A project with its members, alerts and status. Mirrors `v1Project`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """The project's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> ProjectSpec:
        """The specification of the project."""
        return self._get("spec")

    @property
    def status(self) -> ProjectStatus:
        """The current status of the project."""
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


class ProjectSpec(Model):
    """The members and alerts of a project. Mirrors `v1ProjectSpec`."""

    __slots__ = ()

    @property
    def alerts(self) -> list[Alert]:
        """The alerts that are configured for the project."""
        return self._get("alerts")

    @property
    def logo_url(self) -> str:
        """The URL of the project's logo."""
        return self._get("logo_url")

    @property
    def teams(self) -> list[TeamRoles]:
        """The teams in the project and their roles."""
        return self._get("teams")

    @property
    def users(self) -> list[UserRolesInProject]:
        """The users in the project and their roles."""
        return self._get("users")


class ProjectStatus(Model):
    """The status of a project. Mirrors `v1ProjectStatus`."""

    __slots__ = ()

    @property
    def clean_up_status(self) -> ProjectCleanUp | None:
        """The progress of the cleanup when the project is being deleted."""
        return self._get("clean_up_status")

    @property
    def is_disabled(self) -> bool:
        """Whether the project is disabled."""
        return self._get("is_disabled")


class TeamRoles(Model):
    """The roles of a team in a project. Mirrors `v1TeamRoleMap`."""

    __slots__ = ()

    @property
    def roles(self) -> list[str]:
        """The UIDs of the team's roles in the project."""
        return self._get("roles")

    @property
    def team_uid(self) -> str:
        """The UID of the team."""
        return self._get("team_uid")


class TeamRolesOptions(TypedDict):
    """The roles of a team in a project. Mirrors `v1TeamRoleMap`."""

    roles: NotRequired[str | palette.Role | Sequence[str | palette.Role]]
    """The UIDs of the team's roles in the project."""
    team_uid: str | palette.Team
    """The UID of the team."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class UserRolesInProject(Model):
    """The roles of a user in a project. Mirrors `v1UserRoleMap`."""

    __slots__ = ()

    @property
    def roles(self) -> list[str]:
        """The UIDs of the user's roles in the project."""
        return self._get("roles")

    @property
    def user_uid(self) -> str:
        """The UID of the user."""
        return self._get("user_uid")


class UserRolesOptions(TypedDict):
    """The roles of a user in a project. Mirrors `v1UserRoleMap`."""

    roles: NotRequired[str | palette.Role | Sequence[str | palette.Role]]
    """The UIDs of the user's roles in the project."""
    user_uid: str | palette.UserAccount | palette.UserSummary
    """The UID of the user."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class Projects(Calls):
    """Manages projects."""

    __slots__ = ()

    @checked
    def replace_alert(
        self,
        uid: str | Project | ProjectDetails | palette.ProjectRoles | palette.ProjectWorkspaceRoles,
        component: str,
        *,
        channels: Sequence[palette.AlertChannelOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces the notification channels of a project alert. Use `get` to read a project's alerts.

        To keep a value, read it with `Projects.get`, and pass it back with your edits.

        `component` is the subject of the alert, such as `ClusterHealth`.

        Calls `PUT /v1/projects/{uid}/alerts/{component}`.

        Args:
            channels: The notification channels. An empty list removes the alert.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Lists the projects that your API key can see.

        Calls `GET /v1/dashboard/projects/metadata`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("Projects.list", {}, timeout)

    @checked
    def find(self, name: str, *, timeout: float | timedelta | None = None) -> Project:
        """Finds a project by exact name.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if your API key cannot see a project with this name.
        """
        return self._client.invoke("Projects.find", {"name": name}, timeout)

    @checked
    def get(
        self,
        uid: str | Project | ProjectDetails | palette.ProjectRoles | palette.ProjectWorkspaceRoles,
        *,
        timeout: float | timedelta | None = None,
    ) -> ProjectDetails:
        """Gets a project, including its users and teams.

        Calls `GET /v1/projects/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Creates a project and returns its UID.

        Calls `POST /v1/projects`.

        Args:
            name: The name of the project.
            annotations: The annotations of the project. The `description` annotation holds its description.
            labels: The labels of the project. The Palette console shows them as tags.
            logo_uid: The UID of the project's logo.
            teams: The teams in the project and their roles.
            users: The users in the project and their roles.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        uid: str | Project | ProjectDetails | palette.ProjectRoles | palette.ProjectWorkspaceRoles,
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
        """Updates a project's name, labels, users and teams.

        The settings that you omit keep their values.

        Calls `PUT /v1/projects/{uid}`.

        Args:
            name: The name of the project.
            annotations: The annotations of the project. The `description` annotation holds its description.
            labels: The labels of the project. The Palette console shows them as tags.
            logo_uid: The UID of the project's logo.
            teams: The teams in the project and their roles.
            users: The users in the project and their roles.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        uid: str | Project | ProjectDetails | palette.ProjectRoles | palette.ProjectWorkspaceRoles,
        *,
        deleting_minutes: int | None = None,
        provisioning_minutes: int | None = None,
        clean_up: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Deletes a project.

        Calls `DELETE /v1/projects/{uid}`.

        Args:
            deleting_minutes: The number of minutes after which Palette stops waiting for a cluster that is being
                deleted.
            provisioning_minutes: The number of minutes after which Palette stops waiting for a cluster that is being
                provisioned.
            clean_up: Whether to delete all resources in the project first. By default, a project that contains
                resources is not deleted.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError` if the project still contains resources and `clean_up` is not set.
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
        uid: str | Project | ProjectDetails | palette.ProjectRoles | palette.ProjectWorkspaceRoles,
        *,
        timeout: float | timedelta | None = None,
    ) -> palette.ProjectClusterSettings:
        """Gets the settings that apply to all clusters in a project.

        Calls `GET /v1/projects/{uid}/preferences/clusterSettings`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such project.
        """
        return self._client.invoke("Projects.cluster_settings", {"uid": uid}, timeout)

    @checked
    def set_remediation(
        self,
        uid: str | Project | ProjectDetails | palette.ProjectRoles | palette.ProjectWorkspaceRoles,
        *,
        is_disabled: bool | None = None,
        is_enabled: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates the settings for the remediation of unhealthy nodes in a project.

        The settings that you omit keep their values.

        Calls `PUT /v1/projects/{uid}/preferences/clusterSettings/nodesAutoRemediationSetting`.

        Args:
            is_disabled: Whether auto-remediation is turned off, so that unhealthy nodes are not replaced.
            is_enabled: Whether this setting is in effect.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
    """Manages projects."""

    __slots__ = ()

    @checked
    async def replace_alert(
        self,
        uid: str | Project | ProjectDetails | palette.ProjectRoles | palette.ProjectWorkspaceRoles,
        component: str,
        *,
        channels: Sequence[palette.AlertChannelOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces the notification channels of a project alert. Use `get` to read a project's alerts.

        To keep a value, read it with `Projects.get`, and pass it back with your edits.

        `component` is the subject of the alert, such as `ClusterHealth`.

        Calls `PUT /v1/projects/{uid}/alerts/{component}`.

        Args:
            channels: The notification channels. An empty list removes the alert.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Lists the projects that your API key can see.

        Calls `GET /v1/dashboard/projects/metadata`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("Projects.list", {}, timeout)

    @checked
    async def find(self, name: str, *, timeout: float | timedelta | None = None) -> Project:
        """Finds a project by exact name.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if your API key cannot see a project with this name.
        """
        return await self._client.invoke("Projects.find", {"name": name}, timeout)

    @checked
    async def get(
        self,
        uid: str | Project | ProjectDetails | palette.ProjectRoles | palette.ProjectWorkspaceRoles,
        *,
        timeout: float | timedelta | None = None,
    ) -> ProjectDetails:
        """Gets a project, including its users and teams.

        Calls `GET /v1/projects/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Creates a project and returns its UID.

        Calls `POST /v1/projects`.

        Args:
            name: The name of the project.
            annotations: The annotations of the project. The `description` annotation holds its description.
            labels: The labels of the project. The Palette console shows them as tags.
            logo_uid: The UID of the project's logo.
            teams: The teams in the project and their roles.
            users: The users in the project and their roles.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        uid: str | Project | ProjectDetails | palette.ProjectRoles | palette.ProjectWorkspaceRoles,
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
        """Updates a project's name, labels, users and teams.

        The settings that you omit keep their values.

        Calls `PUT /v1/projects/{uid}`.

        Args:
            name: The name of the project.
            annotations: The annotations of the project. The `description` annotation holds its description.
            labels: The labels of the project. The Palette console shows them as tags.
            logo_uid: The UID of the project's logo.
            teams: The teams in the project and their roles.
            users: The users in the project and their roles.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        uid: str | Project | ProjectDetails | palette.ProjectRoles | palette.ProjectWorkspaceRoles,
        *,
        deleting_minutes: int | None = None,
        provisioning_minutes: int | None = None,
        clean_up: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Deletes a project.

        Calls `DELETE /v1/projects/{uid}`.

        Args:
            deleting_minutes: The number of minutes after which Palette stops waiting for a cluster that is being
                deleted.
            provisioning_minutes: The number of minutes after which Palette stops waiting for a cluster that is being
                provisioned.
            clean_up: Whether to delete all resources in the project first. By default, a project that contains
                resources is not deleted.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError` if the project still contains resources and `clean_up` is not set.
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
        uid: str | Project | ProjectDetails | palette.ProjectRoles | palette.ProjectWorkspaceRoles,
        *,
        timeout: float | timedelta | None = None,
    ) -> palette.ProjectClusterSettings:
        """Gets the settings that apply to all clusters in a project.

        Calls `GET /v1/projects/{uid}/preferences/clusterSettings`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such project.
        """
        return await self._client.invoke("Projects.cluster_settings", {"uid": uid}, timeout)

    @checked
    async def set_remediation(
        self,
        uid: str | Project | ProjectDetails | palette.ProjectRoles | palette.ProjectWorkspaceRoles,
        *,
        is_disabled: bool | None = None,
        is_enabled: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates the settings for the remediation of unhealthy nodes in a project.

        The settings that you omit keep their values.

        Calls `PUT /v1/projects/{uid}/preferences/clusterSettings/nodesAutoRemediationSetting`.

        Args:
            is_disabled: Whether auto-remediation is turned off, so that unhealthy nodes are not replaced.
            is_enabled: Whether this setting is in effect.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such project.
        """
        await self._client.invoke("Projects.set_remediation", {
            "uid": uid,
            "is_disabled": is_disabled,
            "is_enabled": is_enabled,
            "extra": extra,
        }, timeout)
