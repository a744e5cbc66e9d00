# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from datetime import timedelta
from typing import Any, Literal

from .. import palette
from .._calls import Calls, checked
from .._model import Model, other_name
from .._native import ANY, WaitProgress
from .._pages import AsyncPages, Pages
from .._typing import NotRequired, TypedDict


RegistryScope = Literal["system", "tenant", "all"]
"""Whose registries are meant.

A newer server may know more of them.

* `system`: Palette's own.
* `tenant`: The tenant's.
* `all`: Both.
"""


class HelmChartOptions(TypedDict):
    """A Helm chart. Mirrors `v1HelmChartOption`."""

    name: NotRequired[str]
    """The name."""
    version: NotRequired[str]
    """The version."""
    extra: NotRequired[Mapping[str, Any]]
    """What this version has no field for, by its place in the request."""


class HelmRegistry(Model):
    """A registry of Helm charts. Mirrors `v1HelmRegistry`."""

    __slots__ = ()

    @property
    def api_version(self) -> str:
        """The version of the resource's schema."""
        return self._get("api_version")

    @property
    def kind(self) -> str:
        """The kind of resource."""
        return self._get("kind")

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> HelmRegistrySpec:
        """What it consists of."""
        return self._get("spec")

    @property
    def status(self) -> HelmRegistryStatus:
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


class HelmRegistrySpec(Model):
    """Where a registry of Helm charts is. Mirrors `v1HelmRegistrySpec`."""

    __slots__ = ()

    @property
    def auth(self) -> palette.RegistryAuth | None:
        """How to log in."""
        return self._get("auth")

    @property
    def endpoint(self) -> str:
        """The address."""
        return self._get("endpoint")

    @property
    def is_private(self) -> bool:
        """Whether a log-in is needed."""
        return self._get("is_private")

    @property
    def name(self) -> str:
        """The name."""
        return self._get("name")

    @property
    def registry_uid(self) -> str:
        """The registry's uid."""
        return self._get("registry_uid")

    @property
    def scope(self) -> str:
        """Whom it belongs to."""
        return self._get("scope")


class HelmRegistryStatus(Model):
    """How far a registry of Helm charts has been read. Mirrors `v1HelmRegistryStatus`."""

    __slots__ = ()

    @property
    def sync(self) -> palette.RegistrySync | None:
        """How far it has been read."""
        return self._get("sync")


class HelmRegistrySummary(Model):
    """A registry of Helm charts in a list. Mirrors `v1HelmRegistrySummary`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> HelmRegistrySummarySpec:
        """What it consists of."""
        return self._get("spec")

    @property
    def status(self) -> RegistrySummaryStatus:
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


class HelmRegistrySummarySpec(Model):
    """Where a listed registry of Helm charts is. Mirrors `v1HelmRegistrySpecSummary`."""

    __slots__ = ()

    @property
    def endpoint(self) -> str:
        """The address."""
        return self._get("endpoint")

    @property
    def is_private(self) -> bool:
        """Whether a log-in is needed."""
        return self._get("is_private")

    @property
    def scope(self) -> str:
        """Whom it belongs to."""
        return self._get("scope")


class RegistrySummaryStatus(Model):
    """How far a listed registry has been read. Mirrors `v1HelmRegistryStatusSummary`."""

    __slots__ = ()

    @property
    def sync(self) -> palette.RegistrySync | None:
        """How far it has been read."""
        return self._get("sync")


class HelmRegistries(Calls):
    """Registries of Helm charts."""

    __slots__ = ()

    @checked
    def list(
        self,
        *,
        filters: str = ANY,
        order_by: str = ANY,
        fields: str = ANY,
        scope: RegistryScope = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Pages[HelmRegistry]:
        """All of them, page by page.

        Mirrors `GET /v1/registries/helm`.

        Args:
            filters: A condition like `metadata.name=lab`; `AND` and `OR` stand without blanks.
            order_by: An order like `metadata.name=1`; `-1` means descending.
            fields: The fields to answer. All by default.
            scope: Whose registries.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return Pages(self._client, "HelmRegistries.list", {
            "filters": filters,
            "order_by": order_by,
            "fields": fields,
            "scope": scope,
            "extra": extra,
        }, timeout)

    @checked
    def summaries(
        self,
        *,
        filters: str = ANY,
        order_by: str = ANY,
        fields: str = ANY,
        scope: RegistryScope = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Pages[HelmRegistrySummary]:
        """All of them at a glance, page by page.

        Mirrors `GET /v1/registries/helm/summary`.

        Args:
            filters: A condition like `metadata.name=lab`; `AND` and `OR` stand without blanks.
            order_by: An order like `metadata.name=1`; `-1` means descending.
            fields: The fields to answer. All by default.
            scope: Whose registries.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return Pages(self._client, "HelmRegistries.summaries", {
            "filters": filters,
            "order_by": order_by,
            "fields": fields,
            "scope": scope,
            "extra": extra,
        }, timeout)

    @checked
    def get(
        self,
        uid: str | HelmRegistry | HelmRegistrySummary | palette.Registry,
        *,
        timeout: float | timedelta | None = None,
    ) -> HelmRegistry:
        """One registry.

        Mirrors `GET /v1/registries/helm/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such helm registry.
        """
        return self._client.invoke("HelmRegistries.get", {"uid": uid}, timeout)

    @checked
    def validate(
        self,
        *,
        auth: palette.RegistryAuthOptions | Mapping[str, Any],
        endpoint: str,
        is_private: bool | None = None,
        scope: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Has the server try a registry. Nothing is stored.

        Mirrors `POST /v1/registries/helm/validate`.

        Args:
            auth: How to log in.
            endpoint: The address.
            is_private: Whether a log-in is needed.
            scope: Whom it belongs to.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        self._client.invoke("HelmRegistries.validate", {
            "auth": auth,
            "endpoint": endpoint,
            "is_private": is_private,
            "scope": scope,
            "extra": extra,
        }, timeout)

    @checked
    def create(
        self,
        *,
        name: str,
        auth: palette.RegistryAuthOptions | Mapping[str, Any],
        endpoint: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        charts: Sequence[HelmChartOptions | Mapping[str, Any]] | None = None,
        skip_sync: bool | None = None,
        is_private: bool | None = None,
        scope: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Adds a registry and returns its uid.

        Mirrors `POST /v1/registries/helm`.

        Args:
            name: The name.
            auth: How to log in.
            endpoint: The address.
            annotations: Annotations.
            labels: Labels; the console shows them as tags.
            charts: The charts to read; all if there are none.
            skip_sync: Whether the charts are not read yet.
            is_private: Whether a log-in is needed.
            scope: Whom it belongs to.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("HelmRegistries.create", {
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "auth": auth,
            "charts": charts,
            "skip_sync": skip_sync,
            "endpoint": endpoint,
            "is_private": is_private,
            "scope": scope,
            "extra": extra,
        }, timeout)

    @checked
    def update(
        self,
        uid: str | HelmRegistry | HelmRegistrySummary | palette.Registry,
        *,
        name: str,
        auth: palette.RegistryAuthOptions | Mapping[str, Any],
        endpoint: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        is_private: bool | None = None,
        scope: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces a registry's settings.

        Mirrors `PUT /v1/registries/helm/{uid}`.

        Args:
            name: The name.
            auth: How to log in.
            endpoint: The address.
            annotations: Annotations.
            labels: Labels; the console shows them as tags.
            is_private: Whether a log-in is needed.
            scope: Whom it belongs to.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such helm registry.
        """
        self._client.invoke("HelmRegistries.update", {
            "uid": uid,
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "auth": auth,
            "endpoint": endpoint,
            "is_private": is_private,
            "scope": scope,
            "extra": extra,
        }, timeout)

    @checked
    def delete(
        self,
        uid: str | HelmRegistry | HelmRegistrySummary | palette.Registry,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Removes a registry.

        Mirrors `DELETE /v1/registries/helm/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such helm registry.
        """
        self._client.invoke("HelmRegistries.delete", {"uid": uid}, timeout)

    @checked
    def sync(
        self,
        uid: str | HelmRegistry | HelmRegistrySummary | palette.Registry,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Has the charts read again; see `HelmRegistries.wait_synced`.

        Mirrors `POST /v1/registries/helm/{uid}/sync`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such helm registry.
        """
        self._client.invoke("HelmRegistries.sync", {"uid": uid}, timeout)

    @checked
    def sync_status(
        self,
        uid: str | HelmRegistry | HelmRegistrySummary | palette.Registry,
        *,
        timeout: float | timedelta | None = None,
    ) -> palette.RegistrySync:
        """How far the charts have been read.

        Mirrors `GET /v1/registries/helm/{uid}/sync/status`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such helm registry.
        """
        return self._client.invoke("HelmRegistries.sync_status", {"uid": uid}, timeout)

    @checked
    def wait_synced(
        self,
        uid: str | HelmRegistry | HelmRegistrySummary | palette.Registry,
        *,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> palette.RegistrySync:
        """Waits until the packs have been read.

        Args:
            timeout: The longest wait, in seconds; 0 polls once. Default 1 hour.
            min_delay: The delay after the first poll, in seconds; it grows while nothing changes. Default 5.
            max_delay: The longest delay between polls, in seconds. Default 30.
            on_progress: Is called after each poll. What it raises ends the wait.

        Raises:
            `FailedStateError` with the server's reason, `TimeoutError`, `CancelledError`, and as any call.
        """
        return self._client.invoke("HelmRegistries.wait_synced", {
            "uid": uid,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)


class AsyncHelmRegistries(Calls):
    """Registries of Helm charts."""

    __slots__ = ()

    @checked
    def list(
        self,
        *,
        filters: str = ANY,
        order_by: str = ANY,
        fields: str = ANY,
        scope: RegistryScope = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> AsyncPages[HelmRegistry]:
        """All of them, page by page.

        Mirrors `GET /v1/registries/helm`.

        Args:
            filters: A condition like `metadata.name=lab`; `AND` and `OR` stand without blanks.
            order_by: An order like `metadata.name=1`; `-1` means descending.
            fields: The fields to answer. All by default.
            scope: Whose registries.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return AsyncPages(self._client, "HelmRegistries.list", {
            "filters": filters,
            "order_by": order_by,
            "fields": fields,
            "scope": scope,
            "extra": extra,
        }, timeout)

    @checked
    def summaries(
        self,
        *,
        filters: str = ANY,
        order_by: str = ANY,
        fields: str = ANY,
        scope: RegistryScope = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> AsyncPages[HelmRegistrySummary]:
        """All of them at a glance, page by page.

        Mirrors `GET /v1/registries/helm/summary`.

        Args:
            filters: A condition like `metadata.name=lab`; `AND` and `OR` stand without blanks.
            order_by: An order like `metadata.name=1`; `-1` means descending.
            fields: The fields to answer. All by default.
            scope: Whose registries.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return AsyncPages(self._client, "HelmRegistries.summaries", {
            "filters": filters,
            "order_by": order_by,
            "fields": fields,
            "scope": scope,
            "extra": extra,
        }, timeout)

    @checked
    async def get(
        self,
        uid: str | HelmRegistry | HelmRegistrySummary | palette.Registry,
        *,
        timeout: float | timedelta | None = None,
    ) -> HelmRegistry:
        """One registry.

        Mirrors `GET /v1/registries/helm/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such helm registry.
        """
        return await self._client.invoke("HelmRegistries.get", {"uid": uid}, timeout)

    @checked
    async def validate(
        self,
        *,
        auth: palette.RegistryAuthOptions | Mapping[str, Any],
        endpoint: str,
        is_private: bool | None = None,
        scope: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Has the server try a registry. Nothing is stored.

        Mirrors `POST /v1/registries/helm/validate`.

        Args:
            auth: How to log in.
            endpoint: The address.
            is_private: Whether a log-in is needed.
            scope: Whom it belongs to.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        await self._client.invoke("HelmRegistries.validate", {
            "auth": auth,
            "endpoint": endpoint,
            "is_private": is_private,
            "scope": scope,
            "extra": extra,
        }, timeout)

    @checked
    async def create(
        self,
        *,
        name: str,
        auth: palette.RegistryAuthOptions | Mapping[str, Any],
        endpoint: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        charts: Sequence[HelmChartOptions | Mapping[str, Any]] | None = None,
        skip_sync: bool | None = None,
        is_private: bool | None = None,
        scope: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Adds a registry and returns its uid.

        Mirrors `POST /v1/registries/helm`.

        Args:
            name: The name.
            auth: How to log in.
            endpoint: The address.
            annotations: Annotations.
            labels: Labels; the console shows them as tags.
            charts: The charts to read; all if there are none.
            skip_sync: Whether the charts are not read yet.
            is_private: Whether a log-in is needed.
            scope: Whom it belongs to.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("HelmRegistries.create", {
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "auth": auth,
            "charts": charts,
            "skip_sync": skip_sync,
            "endpoint": endpoint,
            "is_private": is_private,
            "scope": scope,
            "extra": extra,
        }, timeout)

    @checked
    async def update(
        self,
        uid: str | HelmRegistry | HelmRegistrySummary | palette.Registry,
        *,
        name: str,
        auth: palette.RegistryAuthOptions | Mapping[str, Any],
        endpoint: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        is_private: bool | None = None,
        scope: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces a registry's settings.

        Mirrors `PUT /v1/registries/helm/{uid}`.

        Args:
            name: The name.
            auth: How to log in.
            endpoint: The address.
            annotations: Annotations.
            labels: Labels; the console shows them as tags.
            is_private: Whether a log-in is needed.
            scope: Whom it belongs to.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such helm registry.
        """
        await self._client.invoke("HelmRegistries.update", {
            "uid": uid,
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "auth": auth,
            "endpoint": endpoint,
            "is_private": is_private,
            "scope": scope,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(
        self,
        uid: str | HelmRegistry | HelmRegistrySummary | palette.Registry,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Removes a registry.

        Mirrors `DELETE /v1/registries/helm/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such helm registry.
        """
        await self._client.invoke("HelmRegistries.delete", {"uid": uid}, timeout)

    @checked
    async def sync(
        self,
        uid: str | HelmRegistry | HelmRegistrySummary | palette.Registry,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Has the charts read again; see `HelmRegistries.wait_synced`.

        Mirrors `POST /v1/registries/helm/{uid}/sync`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such helm registry.
        """
        await self._client.invoke("HelmRegistries.sync", {"uid": uid}, timeout)

    @checked
    async def sync_status(
        self,
        uid: str | HelmRegistry | HelmRegistrySummary | palette.Registry,
        *,
        timeout: float | timedelta | None = None,
    ) -> palette.RegistrySync:
        """How far the charts have been read.

        Mirrors `GET /v1/registries/helm/{uid}/sync/status`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such helm registry.
        """
        return await self._client.invoke("HelmRegistries.sync_status", {"uid": uid}, timeout)

    @checked
    async def wait_synced(
        self,
        uid: str | HelmRegistry | HelmRegistrySummary | palette.Registry,
        *,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> palette.RegistrySync:
        """Waits until the packs have been read.

        Args:
            timeout: The longest wait, in seconds; 0 polls once. Default 1 hour.
            min_delay: The delay after the first poll, in seconds; it grows while nothing changes. Default 5.
            max_delay: The longest delay between polls, in seconds. Default 30.
            on_progress: Is called after each poll, and awaited if it is a coroutine function. What it raises ends the
                wait.

        Raises:
            `FailedStateError` with the server's reason, `TimeoutError`, `CancelledError`, and as any call.
        """
        return await self._client.invoke("HelmRegistries.wait_synced", {
            "uid": uid,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)
