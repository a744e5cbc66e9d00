# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Callable, Mapping
from datetime import datetime, timedelta
from typing import Any

from .. import palette
from .._calls import Calls, checked
from .._listing import module_dir as _module_dir
from .._model import Model, other_name
from .._native import ANY, WaitProgress
from .._pages import AsyncPages, Pages

__dir__ = _module_dir(__name__)


class PackRegistry(Model):
    """A registry of packs in Palette's native format. Mirrors `v1PackRegistry`."""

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
        """The pack registry's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> PackRegistrySpec:
        """The specification of the pack registry."""
        return self._get("spec")

    @property
    def status(self) -> PackRegistryStatus:
        """The current status of the pack registry."""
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


class PackRegistrySpec(Model):
    """The endpoint and credentials of a pack registry. Mirrors `v1PackRegistrySpec`."""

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
    def name(self) -> str:
        """The name of the pack registry."""
        return self._get("name")

    @property
    def is_private(self) -> bool:
        """Whether the registry requires authentication."""
        return self._get("is_private")

    @property
    def registry_uid(self) -> str:
        """The UID of the registry."""
        return self._get("registry_uid")

    @property
    def scope(self) -> str:
        """The scope that owns the pack registry, such as `project`, `tenant` or `system`."""
        return self._get("scope")


class PackRegistryStatus(Model):
    """The synchronization status of a pack registry. Mirrors `v1PackRegistryStatus`."""

    __slots__ = ()

    @property
    def sync(self) -> palette.RegistrySync | None:
        """The synchronization status of the registry."""
        return self._get("sync")


class PackRegistrySummary(Model):
    """A summary of a pack registry, as returned by list calls. Mirrors `v1PackRegistrySummary`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """The pack registry's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> PackRegistrySummarySpec:
        """The specification of the pack registry."""
        return self._get("spec")

    @property
    def status(self) -> palette.RegistrySummaryStatus:
        """The synchronization status of the registry."""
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


class PackRegistrySummarySpec(Model):
    """The endpoint and scope in a pack registry summary. Mirrors `v1PackRegistrySpecSummary`."""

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
        """The scope that owns the pack registry, such as `project`, `tenant` or `system`."""
        return self._get("scope")


class PackRegistries(Calls):
    """Lists and synchronizes pack registries."""

    __slots__ = ()

    @checked
    def list(
        self,
        *,
        filters: str = ANY,
        order_by: str = ANY,
        fields: str = ANY,
        scope: palette.RegistryScope = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Pages[PackRegistry]:
        """Lists the pack registries, one page at a time.

        Calls `GET /v1/registries/pack`.

        Args:
            filters: A Palette filter expression, such as `metadata.name=lab`. Join conditions with `AND` or `OR`,
                without spaces.
            order_by: The sort order, such as `metadata.name=1`. Use `-1` for descending order.
            fields: The fields to include in the response. Default: all fields.
            scope: Whether to list system registries, tenant registries or both.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return Pages(self._client, "PackRegistries.list", {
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
        scope: palette.RegistryScope = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Pages[PackRegistrySummary]:
        """Lists summaries of the pack registries, one page at a time.

        Calls `GET /v1/registries/pack/summary`.

        Args:
            filters: A Palette filter expression, such as `metadata.name=lab`. Join conditions with `AND` or `OR`,
                without spaces.
            order_by: The sort order, such as `metadata.name=1`. Use `-1` for descending order.
            fields: The fields to include in the response. Default: all fields.
            scope: Whether to list system registries, tenant registries or both.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return Pages(self._client, "PackRegistries.summaries", {
            "filters": filters,
            "order_by": order_by,
            "fields": fields,
            "scope": scope,
            "extra": extra,
        }, timeout)

    @checked
    def get(
        self,
        uid: str | PackRegistry | PackRegistrySummary | palette.Registry,
        *,
        timeout: float | timedelta | None = None,
    ) -> PackRegistry:
        """Gets a pack registry.

        Calls `GET /v1/registries/pack/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such pack registry.
        """
        return self._client.invoke("PackRegistries.get", {"uid": uid}, timeout)

    @checked
    def sync(
        self,
        uid: str | PackRegistry | PackRegistrySummary | palette.Registry,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Starts synchronizing the registry's packs. Use `PackRegistries.wait_synced` to wait for the result.

        Calls `POST /v1/registries/pack/{uid}/sync`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such pack registry.
        """
        self._client.invoke("PackRegistries.sync", {"uid": uid}, timeout)

    @checked
    def sync_status(
        self,
        uid: str | PackRegistry | PackRegistrySummary | palette.Registry,
        *,
        timeout: float | timedelta | None = None,
    ) -> palette.RegistrySync:
        """Gets the synchronization status of the registry.

        Calls `GET /v1/registries/pack/{uid}/sync/status`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such pack registry.
        """
        return self._client.invoke("PackRegistries.sync_status", {"uid": uid}, timeout)

    @checked
    def wait_synced(
        self,
        uid: str | PackRegistry | PackRegistrySummary | palette.Registry,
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
        return self._client.invoke("PackRegistries.wait_synced", {
            "uid": uid,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)


class AsyncPackRegistries(Calls):
    """Lists and synchronizes pack registries."""

    __slots__ = ()

    @checked
    def list(
        self,
        *,
        filters: str = ANY,
        order_by: str = ANY,
        fields: str = ANY,
        scope: palette.RegistryScope = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> AsyncPages[PackRegistry]:
        """Lists the pack registries, one page at a time.

        Calls `GET /v1/registries/pack`.

        Args:
            filters: A Palette filter expression, such as `metadata.name=lab`. Join conditions with `AND` or `OR`,
                without spaces.
            order_by: The sort order, such as `metadata.name=1`. Use `-1` for descending order.
            fields: The fields to include in the response. Default: all fields.
            scope: Whether to list system registries, tenant registries or both.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return AsyncPages(self._client, "PackRegistries.list", {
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
        scope: palette.RegistryScope = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> AsyncPages[PackRegistrySummary]:
        """Lists summaries of the pack registries, one page at a time.

        Calls `GET /v1/registries/pack/summary`.

        Args:
            filters: A Palette filter expression, such as `metadata.name=lab`. Join conditions with `AND` or `OR`,
                without spaces.
            order_by: The sort order, such as `metadata.name=1`. Use `-1` for descending order.
            fields: The fields to include in the response. Default: all fields.
            scope: Whether to list system registries, tenant registries or both.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return AsyncPages(self._client, "PackRegistries.summaries", {
            "filters": filters,
            "order_by": order_by,
            "fields": fields,
            "scope": scope,
            "extra": extra,
        }, timeout)

    @checked
    async def get(
        self,
        uid: str | PackRegistry | PackRegistrySummary | palette.Registry,
        *,
        timeout: float | timedelta | None = None,
    ) -> PackRegistry:
        """Gets a pack registry.

        Calls `GET /v1/registries/pack/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such pack registry.
        """
        return await self._client.invoke("PackRegistries.get", {"uid": uid}, timeout)

    @checked
    async def sync(
        self,
        uid: str | PackRegistry | PackRegistrySummary | palette.Registry,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Starts synchronizing the registry's packs. Use `PackRegistries.wait_synced` to wait for the result.

        Calls `POST /v1/registries/pack/{uid}/sync`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such pack registry.
        """
        await self._client.invoke("PackRegistries.sync", {"uid": uid}, timeout)

    @checked
    async def sync_status(
        self,
        uid: str | PackRegistry | PackRegistrySummary | palette.Registry,
        *,
        timeout: float | timedelta | None = None,
    ) -> palette.RegistrySync:
        """Gets the synchronization status of the registry.

        Calls `GET /v1/registries/pack/{uid}/sync/status`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such pack registry.
        """
        return await self._client.invoke("PackRegistries.sync_status", {"uid": uid}, timeout)

    @checked
    async def wait_synced(
        self,
        uid: str | PackRegistry | PackRegistrySummary | palette.Registry,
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
        return await self._client.invoke("PackRegistries.wait_synced", {
            "uid": uid,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)
