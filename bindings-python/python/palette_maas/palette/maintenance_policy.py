# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import timedelta
from typing import Any

from .. import palette
from .._calls import Calls, checked
from .._model import Model, other_name
from .._native import ANY
from .._pages import AsyncPages, Pages
from .._typing import NotRequired, TypedDict


class MaintenancePolicy(Model):
    """When clusters are changed. Mirrors `v1SpcPolicyEntity`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> MaintenancePolicySpec:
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


class MaintenancePolicySpec(Model):
    """The windows in which clusters are changed. Mirrors `v1SpcPolicySpec`."""

    __slots__ = ()

    @property
    def windows(self) -> list[MaintenanceWindow]:
        """The windows."""
        return self._get("windows")


class MaintenancePolicySummary(Model):
    """A maintenance policy in a list. Mirrors `v1SpcPolicySummary`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> MaintenancePolicySummarySpec:
        """What it consists of."""
        return self._get("spec")

    @property
    def status(self) -> MaintenancePolicySummaryStatus:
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


class MaintenancePolicySummarySpec(Model):
    """What a listed policy is. Mirrors `v1SpcPolicySummary.spec`."""

    __slots__ = ()

    @property
    def kind(self) -> str:
        """The kind of resource."""
        return self._get("kind")


class MaintenancePolicySummaryStatus(Model):
    """Where a listed policy is in use. Mirrors `v1SpcPolicyStatusSummary`."""

    __slots__ = ()

    @property
    def in_use_cluster_templates(self) -> list[TemplateUse]:
        """The cluster templates that use it."""
        return self._get("in_use_cluster_templates")


class MaintenanceWindow(Model):
    """A window in which clusters are changed. Mirrors `v1Schedule`."""

    __slots__ = ()

    @property
    def hours(self) -> int:
        """How long it lasts, in hours."""
        return self._get("hours")

    @property
    def name(self) -> str:
        """The name."""
        return self._get("name")

    @property
    def start(self) -> str:
        """When it begins, in cron's syntax."""
        return self._get("start")


class MaintenanceWindowOptions(TypedDict):
    """A window in which clusters are changed. Mirrors `v1Schedule`."""

    hours: int
    """How long it lasts, in hours."""
    name: str
    """The name."""
    start: str
    """When it begins, in cron's syntax."""
    extra: NotRequired[Mapping[str, Any]]
    """What this version has no field for, by its place in the request."""


class TemplateUse(Model):
    """A cluster template that uses something. Mirrors `v1ObjectStateEntity`."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The name."""
        return self._get("name")

    @property
    def state(self) -> str:
        """Where it is; a free word."""
        return self._get("state")

    @property
    def uid(self) -> str:
        """The uid."""
        return self._get("uid")


class MaintenancePolicies(Calls):
    """Maintenance policies."""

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
        """All of them, page by page.

        Mirrors `POST /v1/dashboard/spcPolicies`.

        Args:
            name: Exactly this name.
            name_contains: A part of the name.
            tags: With one of these tags.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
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
        """One policy.

        Mirrors `GET /v1/spcPolicies/maintenance/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Creates a policy and returns its uid.

        Mirrors `POST /v1/spcPolicies/maintenance`.

        Args:
            name: The name.
            annotations: Annotations.
            labels: Labels; the console shows them as tags.
            windows: The windows.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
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
        """Replaces a policy.

        Mirrors `PUT /v1/spcPolicies/maintenance/{uid}`.

        Args:
            name: The name.
            annotations: Annotations.
            labels: Labels; the console shows them as tags.
            windows: The windows.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Deletes a policy.

        Mirrors `DELETE /v1/spcPolicies/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such maintenance policy.
        """
        self._client.invoke("MaintenancePolicies.delete", {"uid": uid}, timeout)


class AsyncMaintenancePolicies(Calls):
    """Maintenance policies."""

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
        """All of them, page by page.

        Mirrors `POST /v1/dashboard/spcPolicies`.

        Args:
            name: Exactly this name.
            name_contains: A part of the name.
            tags: With one of these tags.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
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
        """One policy.

        Mirrors `GET /v1/spcPolicies/maintenance/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Creates a policy and returns its uid.

        Mirrors `POST /v1/spcPolicies/maintenance`.

        Args:
            name: The name.
            annotations: Annotations.
            labels: Labels; the console shows them as tags.
            windows: The windows.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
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
        """Replaces a policy.

        Mirrors `PUT /v1/spcPolicies/maintenance/{uid}`.

        Args:
            name: The name.
            annotations: Annotations.
            labels: Labels; the console shows them as tags.
            windows: The windows.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Deletes a policy.

        Mirrors `DELETE /v1/spcPolicies/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such maintenance policy.
        """
        await self._client.invoke("MaintenancePolicies.delete", {"uid": uid}, timeout)
