# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any, Literal

from .. import palette
from .._calls import Calls, checked
from .._listing import module_dir as _module_dir
from .._model import Model, other_name
from .._native import ANY, WaitProgress
from .._pages import AsyncPages, Pages
from .._typing import NotRequired, TypedDict

__dir__ = _module_dir(__name__)


RegistryScope = Literal["system", "tenant", "all"]
"""The scope of the registries to list.

A newer server may return other values.

* `system`: Only Palette's system registries.
* `tenant`: Only the tenant's registries.
* `all`: Both system and tenant registries.
"""


class HelmChartOptions(TypedDict):
    """A Helm chart to synchronize from a registry. Mirrors `v1HelmChartOption`."""

    name: NotRequired[str]
    """The name of the Helm chart."""
    version: NotRequired[str]
    """The version of the Helm chart."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class HelmRegistry(Model):
    """A Helm chart registry. Mirrors `v1HelmRegistry`."""

    __slots__ = ()

    @property
    def api_version(self) -> str:
        """The API version of the resource's schema."""
        return self._get("api_version")

    @property
    def kind(self) -> str:
        """The resource kind, as reported by Palette."""
        return self._get("kind")

    @property
    def metadata(self) -> palette.Metadata:
        """The Helm registry's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> HelmRegistrySpec:
        """The specification of the Helm registry."""
        return self._get("spec")

    @property
    def status(self) -> HelmRegistryStatus:
        """The current status of the Helm registry."""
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


class HelmRegistrySpec(Model):
    """The endpoint and credentials of a Helm registry. Mirrors `v1HelmRegistrySpec`."""

    __slots__ = ()

    @property
    def auth(self) -> palette.RegistryAuth | None:
        """The authentication settings for the registry."""
        return self._get("auth")

    @property
    def endpoint(self) -> str:
        """The endpoint URL of the registry."""
        return self._get("endpoint")

    @property
    def is_private(self) -> bool:
        """Whether the registry requires authentication."""
        return self._get("is_private")

    @property
    def name(self) -> str:
        """The name of the Helm registry."""
        return self._get("name")

    @property
    def registry_uid(self) -> str:
        """The UID of the registry."""
        return self._get("registry_uid")

    @property
    def scope(self) -> str:
        """The scope that owns the Helm registry, such as `project`, `tenant` or `system`."""
        return self._get("scope")


class HelmRegistryStatus(Model):
    """The synchronization status of a Helm registry. Mirrors `v1HelmRegistryStatus`."""

    __slots__ = ()

    @property
    def sync(self) -> palette.RegistrySync | None:
        """The synchronization status of the registry."""
        return self._get("sync")


class HelmRegistrySummary(Model):
    """A summary of a Helm registry, as returned by list calls. Mirrors `v1HelmRegistrySummary`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """The Helm registry's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> HelmRegistrySummarySpec:
        """The specification of the Helm registry."""
        return self._get("spec")

    @property
    def status(self) -> RegistrySummaryStatus:
        """The current status of the Helm registry."""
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


class HelmRegistrySummarySpec(Model):
    """The endpoint and scope in a Helm registry summary. Mirrors `v1HelmRegistrySpecSummary`."""

    __slots__ = ()

    @property
    def endpoint(self) -> str:
        """The endpoint URL of the registry."""
        return self._get("endpoint")

    @property
    def is_private(self) -> bool:
        """Whether the registry requires authentication."""
        return self._get("is_private")

    @property
    def scope(self) -> str:
        """The scope that owns the Helm registry, such as `project`, `tenant` or `system`."""
        return self._get("scope")


class RegistrySummaryStatus(Model):
    """The synchronization status in a registry summary. Mirrors `v1HelmRegistryStatusSummary`."""

    __slots__ = ()

    @property
    def sync(self) -> palette.RegistrySync | None:
        """The synchronization status of the registry."""
        return self._get("sync")


class HelmRegistries(Calls):
    """Manages Helm chart registries."""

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
        """Lists the Helm registries, one page at a time.

        Calls `GET /v1/registries/helm`.

        Args:
            filters: A Palette filter expression, such as `metadata.name=lab`. Join conditions with `AND` or `OR`,
                without spaces.
            order_by: The sort order, such as `metadata.name=1`. Use `-1` for descending order.
            fields: The fields to include in the response. Default: all fields.
            scope: Whether to list system registries, tenant registries or both.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Lists summaries of the Helm registries, one page at a time.

        Calls `GET /v1/registries/helm/summary`.

        Args:
            filters: A Palette filter expression, such as `metadata.name=lab`. Join conditions with `AND` or `OR`,
                without spaces.
            order_by: The sort order, such as `metadata.name=1`. Use `-1` for descending order.
            fields: The fields to include in the response. Default: all fields.
            scope: Whether to list system registries, tenant registries or both.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Gets a Helm registry.

        Calls `GET /v1/registries/helm/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Validates a registry's endpoint and credentials without saving them.

        Calls `POST /v1/registries/helm/validate`.

        Args:
            auth: The authentication settings for the registry.
            endpoint: The endpoint URL of the registry.
            is_private: Whether the registry requires authentication.
            scope: The scope that owns the Helm registry, such as `project`, `tenant` or `system`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Adds a registry and returns its UID.

        Calls `POST /v1/registries/helm`.

        Args:
            name: The name of the Helm registry.
            auth: The authentication settings for the registry.
            endpoint: The endpoint URL of the registry.
            annotations: The annotations of the Helm registry.
            labels: The labels of the Helm registry. The Palette console shows them as tags.
            charts: The charts to synchronize. Empty means all charts.
            skip_sync: Whether to skip the initial synchronization of charts.
            is_private: Whether the registry requires authentication.
            scope: The scope that owns the Helm registry, such as `project`, `tenant` or `system`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Updates a registry's settings.

        The settings that you omit keep their values.

        Calls `PUT /v1/registries/helm/{uid}`.

        Args:
            name: The name of the Helm registry.
            auth: The authentication settings for the registry.
            endpoint: The endpoint URL of the registry.
            annotations: The annotations of the Helm registry.
            labels: The labels of the Helm registry. The Palette console shows them as tags.
            is_private: Whether the registry requires authentication.
            scope: The scope that owns the Helm registry, such as `project`, `tenant` or `system`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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

        Calls `DELETE /v1/registries/helm/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Starts synchronizing the registry's charts. Use `HelmRegistries.wait_synced` to wait for the result.

        Calls `POST /v1/registries/helm/{uid}/sync`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Gets the synchronization status of the registry.

        Calls `GET /v1/registries/helm/{uid}/sync/status`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Waits until the registry has finished synchronizing. This does not wait for a synchronization that has not
        begun.

        Args:
            timeout: Maximum time to wait, in seconds. With 0, the call polls once. Default: 1 hour, unless stated
                above.
            min_delay: Initial delay between polls, in seconds. The delay grows while the state is unchanged. Default:
                5.
            max_delay: Maximum delay between polls, in seconds. Default: 30.
            on_progress: Function to call after each poll. If it raises an exception, the wait ends.

        Raises:
            `FailedStateError`, with the reason from Palette, if the operation fails. `TimeoutError` if the wait times
                out. `CancelledError` if it is cancelled.
        """
        return self._client.invoke("HelmRegistries.wait_synced", {
            "uid": uid,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)


class AsyncHelmRegistries(Calls):
    """Manages Helm chart registries."""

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
        """Lists the Helm registries, one page at a time.

        Calls `GET /v1/registries/helm`.

        Args:
            filters: A Palette filter expression, such as `metadata.name=lab`. Join conditions with `AND` or `OR`,
                without spaces.
            order_by: The sort order, such as `metadata.name=1`. Use `-1` for descending order.
            fields: The fields to include in the response. Default: all fields.
            scope: Whether to list system registries, tenant registries or both.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Lists summaries of the Helm registries, one page at a time.

        Calls `GET /v1/registries/helm/summary`.

        Args:
            filters: A Palette filter expression, such as `metadata.name=lab`. Join conditions with `AND` or `OR`,
                without spaces.
            order_by: The sort order, such as `metadata.name=1`. Use `-1` for descending order.
            fields: The fields to include in the response. Default: all fields.
            scope: Whether to list system registries, tenant registries or both.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Gets a Helm registry.

        Calls `GET /v1/registries/helm/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Validates a registry's endpoint and credentials without saving them.

        Calls `POST /v1/registries/helm/validate`.

        Args:
            auth: The authentication settings for the registry.
            endpoint: The endpoint URL of the registry.
            is_private: Whether the registry requires authentication.
            scope: The scope that owns the Helm registry, such as `project`, `tenant` or `system`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Adds a registry and returns its UID.

        Calls `POST /v1/registries/helm`.

        Args:
            name: The name of the Helm registry.
            auth: The authentication settings for the registry.
            endpoint: The endpoint URL of the registry.
            annotations: The annotations of the Helm registry.
            labels: The labels of the Helm registry. The Palette console shows them as tags.
            charts: The charts to synchronize. Empty means all charts.
            skip_sync: Whether to skip the initial synchronization of charts.
            is_private: Whether the registry requires authentication.
            scope: The scope that owns the Helm registry, such as `project`, `tenant` or `system`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Updates a registry's settings.

        The settings that you omit keep their values.

        Calls `PUT /v1/registries/helm/{uid}`.

        Args:
            name: The name of the Helm registry.
            auth: The authentication settings for the registry.
            endpoint: The endpoint URL of the registry.
            annotations: The annotations of the Helm registry.
            labels: The labels of the Helm registry. The Palette console shows them as tags.
            is_private: Whether the registry requires authentication.
            scope: The scope that owns the Helm registry, such as `project`, `tenant` or `system`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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

        Calls `DELETE /v1/registries/helm/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Starts synchronizing the registry's charts. Use `HelmRegistries.wait_synced` to wait for the result.

        Calls `POST /v1/registries/helm/{uid}/sync`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Gets the synchronization status of the registry.

        Calls `GET /v1/registries/helm/{uid}/sync/status`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Waits until the registry has finished synchronizing. This does not wait for a synchronization that has not
        begun.

        Args:
            timeout: Maximum time to wait, in seconds. With 0, the call polls once. Default: 1 hour, unless stated
                above.
            min_delay: Initial delay between polls, in seconds. The delay grows while the state is unchanged. Default:
                5.
            max_delay: Maximum delay between polls, in seconds. Default: 30.
            on_progress: Function or coroutine function to call after each poll. If it raises an exception, the wait
                ends.

        Raises:
            `FailedStateError`, with the reason from Palette, if the operation fails. `TimeoutError` if the wait times
                out. `CancelledError` if it is cancelled.
        """
        return await self._client.invoke("HelmRegistries.wait_synced", {
            "uid": uid,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)
