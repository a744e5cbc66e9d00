# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any

from .. import palette
from .._calls import Calls, checked
from .._listing import module_dir as _module_dir
from .._model import Model, other_name
from .._native import ANY
from .._pages import AsyncPages, Pages
from .._typing import NotRequired, TypedDict

__dir__ = _module_dir(__name__)


class MaintenancePolicy(Model):
    """A maintenance policy, which defines when a template's clusters can be updated. Mirrors `v1SpcPolicyEntity`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """The maintenance policy's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> MaintenancePolicySpec:
        """The specification of the maintenance policy."""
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


class MaintenancePolicySpec(Model):
    """The maintenance windows of a policy. Mirrors `v1SpcPolicySpec`."""

    __slots__ = ()

    @property
    def windows(self) -> list[MaintenanceWindow]:
        """The maintenance windows of the policy."""
        return self._get("windows")


class MaintenancePolicySummary(Model):
    """A summary of a maintenance policy, as returned by list calls. Mirrors `v1SpcPolicySummary`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """The maintenance policy's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> MaintenancePolicySummarySpec:
        """The specification of the maintenance policy."""
        return self._get("spec")

    @property
    def status(self) -> MaintenancePolicySummaryStatus:
        """The current status of the maintenance policy."""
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


class MaintenancePolicySummarySpec(Model):
    """The policy kind in a maintenance policy summary. Mirrors `v1SpcPolicySummary.spec`."""

    __slots__ = ()

    @property
    def kind(self) -> str:
        """The kind of policy, such as `maintenance`."""
        return self._get("kind")


class MaintenancePolicySummaryStatus(Model):
    """The cluster templates that use a maintenance policy. Mirrors `v1SpcPolicyStatusSummary`."""

    __slots__ = ()

    @property
    def in_use_cluster_templates(self) -> list[TemplateUse]:
        """The cluster templates that use the maintenance policy."""
        return self._get("in_use_cluster_templates")


class MaintenanceWindow(Model):
    """A recurring maintenance window during which clusters can be updated. Mirrors `v1Schedule`."""

    __slots__ = ()

    @property
    def hours(self) -> int:
        """The duration of the window, in hours."""
        return self._get("hours")

    @property
    def name(self) -> str:
        """The name of the maintenance window."""
        return self._get("name")

    @property
    def start(self) -> str:
        """The start of the window, as a cron expression."""
        return self._get("start")


class MaintenanceWindowOptions(TypedDict):
    """A recurring maintenance window during which clusters can be updated. Mirrors `v1Schedule`."""

    hours: int
    """The duration of the window, in hours."""
    name: str
    """The name of the maintenance window."""
    start: str
    """The start of the window, as a cron expression."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class TemplateUse(Model):
    """A cluster template that uses a maintenance policy. Mirrors `v1ObjectStateEntity`."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The name of the cluster template."""
        return self._get("name")

    @property
    def state(self) -> str:
        """The state of the cluster template, as a free-form string from Palette."""
        return self._get("state")

    @property
    def uid(self) -> str:
        """The UID of the cluster template."""
        return self._get("uid")


class MaintenancePolicies(Calls):
    """Manages maintenance policies."""

    __slots__ = ()

    @checked
    def list(
        self,
        *,
        name: str = ANY,
        name_contains: str = ANY,
        tags: str | Sequence[str] = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Pages[MaintenancePolicySummary]:
        """Lists the maintenance policies, one page at a time.

        Calls `POST /v1/dashboard/spcPolicies`.

        Args:
            name: Only maintenance policies with exactly this name.
            name_contains: Only maintenance policies whose name contains this text.
            tags: Only maintenance policies that have one of these tags.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return Pages(self._client, "MaintenancePolicies.list", {
            "name": name,
            "name_contains": name_contains,
            "tags": tags,
            "extra": extra,
        }, timeout)

    @checked
    def get(
        self,
        uid: str | MaintenancePolicy | MaintenancePolicySummary | palette.TemplatePolicy,
        *,
        timeout: float | timedelta | None = None,
    ) -> MaintenancePolicy:
        """Gets a maintenance policy.

        Calls `GET /v1/spcPolicies/maintenance/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such maintenance policy.
        """
        return self._client.invoke("MaintenancePolicies.get", {"uid": uid}, timeout)

    @checked
    def create(
        self,
        *,
        name: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        windows: Sequence[MaintenanceWindowOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Creates a maintenance policy and returns its UID.

        Calls `POST /v1/spcPolicies/maintenance`.

        Args:
            name: The name of the maintenance policy.
            annotations: The annotations of the maintenance policy.
            labels: The labels of the maintenance policy. The Palette console shows them as tags.
            windows: The maintenance windows of the policy.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("MaintenancePolicies.create", {
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "windows": windows,
            "extra": extra,
        }, timeout)

    @checked
    def update(
        self,
        uid: str | MaintenancePolicy | MaintenancePolicySummary | palette.TemplatePolicy,
        *,
        name: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        windows: Sequence[MaintenanceWindowOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates a maintenance policy.

        The settings that you omit keep their values.

        Calls `PUT /v1/spcPolicies/maintenance/{uid}`.

        Args:
            name: The name of the maintenance policy.
            annotations: The annotations of the maintenance policy.
            labels: The labels of the maintenance policy. The Palette console shows them as tags.
            windows: The maintenance windows of the policy.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such maintenance policy.
        """
        self._client.invoke("MaintenancePolicies.update", {
            "uid": uid,
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "windows": windows,
            "extra": extra,
        }, timeout)

    @checked
    def delete(
        self,
        uid: str | MaintenancePolicy | MaintenancePolicySummary | palette.TemplatePolicy,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Deletes a maintenance policy.

        Calls `DELETE /v1/spcPolicies/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such maintenance policy.
        """
        self._client.invoke("MaintenancePolicies.delete", {"uid": uid}, timeout)


class AsyncMaintenancePolicies(Calls):
    """Manages maintenance policies."""

    __slots__ = ()

    @checked
    def list(
        self,
        *,
        name: str = ANY,
        name_contains: str = ANY,
        tags: str | Sequence[str] = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> AsyncPages[MaintenancePolicySummary]:
        """Lists the maintenance policies, one page at a time.

        Calls `POST /v1/dashboard/spcPolicies`.

        Args:
            name: Only maintenance policies with exactly this name.
            name_contains: Only maintenance policies whose name contains this text.
            tags: Only maintenance policies that have one of these tags.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return AsyncPages(self._client, "MaintenancePolicies.list", {
            "name": name,
            "name_contains": name_contains,
            "tags": tags,
            "extra": extra,
        }, timeout)

    @checked
    async def get(
        self,
        uid: str | MaintenancePolicy | MaintenancePolicySummary | palette.TemplatePolicy,
        *,
        timeout: float | timedelta | None = None,
    ) -> MaintenancePolicy:
        """Gets a maintenance policy.

        Calls `GET /v1/spcPolicies/maintenance/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such maintenance policy.
        """
        return await self._client.invoke("MaintenancePolicies.get", {"uid": uid}, timeout)

    @checked
    async def create(
        self,
        *,
        name: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        windows: Sequence[MaintenanceWindowOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Creates a maintenance policy and returns its UID.

        Calls `POST /v1/spcPolicies/maintenance`.

        Args:
            name: The name of the maintenance policy.
            annotations: The annotations of the maintenance policy.
            labels: The labels of the maintenance policy. The Palette console shows them as tags.
            windows: The maintenance windows of the policy.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("MaintenancePolicies.create", {
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "windows": windows,
            "extra": extra,
        }, timeout)

    @checked
    async def update(
        self,
        uid: str | MaintenancePolicy | MaintenancePolicySummary | palette.TemplatePolicy,
        *,
        name: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        windows: Sequence[MaintenanceWindowOptions | Mapping[str, Any]] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates a maintenance policy.

        The settings that you omit keep their values.

        Calls `PUT /v1/spcPolicies/maintenance/{uid}`.

        Args:
            name: The name of the maintenance policy.
            annotations: The annotations of the maintenance policy.
            labels: The labels of the maintenance policy. The Palette console shows them as tags.
            windows: The maintenance windows of the policy.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such maintenance policy.
        """
        await self._client.invoke("MaintenancePolicies.update", {
            "uid": uid,
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "windows": windows,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(
        self,
        uid: str | MaintenancePolicy | MaintenancePolicySummary | palette.TemplatePolicy,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Deletes a maintenance policy.

        Calls `DELETE /v1/spcPolicies/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such maintenance policy.
        """
        await self._client.invoke("MaintenancePolicies.delete", {"uid": uid}, timeout)
