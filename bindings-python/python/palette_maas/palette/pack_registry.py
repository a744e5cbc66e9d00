# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Callable, Mapping
from datetime import timedelta
from typing import Any

from .. import palette
from .._calls import Calls, checked
from .._model import Model, other_name
from .._native import ANY, WaitProgress
from .._pages import AsyncPages, Pages


class PackRegistry(Model):
    """A registry of packs. Mirrors `v1PackRegistry`."""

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
    def spec(self) -> PackRegistrySpec:
        """What it consists of."""
        return self._get("spec")

    @property
    def status(self) -> PackRegistryStatus:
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


class PackRegistrySpec(Model):
    """Where a registry of packs is. Mirrors `v1PackRegistrySpec`."""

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
    def name(self) -> str:
        """The name."""
        return self._get("name")

    @property
    def is_private(self) -> bool:
        """Whether a log-in is needed."""
        return self._get("is_private")

    @property
    def registry_uid(self) -> str:
        """The registry's uid."""
        return self._get("registry_uid")

    @property
    def scope(self) -> str:
        """Whom it belongs to."""
        return self._get("scope")


class PackRegistryStatus(Model):
    """How far a registry of packs has been read. Mirrors `v1PackRegistryStatus`."""

    __slots__ = ()

    @property
    def sync(self) -> palette.RegistrySync | None:
        """How far it has been read."""
        return self._get("sync")


class PackRegistrySummary(Model):
    """A registry of packs in a list. Mirrors `v1PackRegistrySummary`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> PackRegistrySummarySpec:
        """What it consists of."""
        return self._get("spec")

    @property
    def status(self) -> palette.RegistrySummaryStatus:
        """How far it has been read."""
        return self._get("status")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid


class PackRegistrySummarySpec(Model):
    """Where a listed registry of packs is. Mirrors `v1PackRegistrySpecSummary`."""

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


class PackRegistries(Calls):
    """Registries of packs."""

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
        """All of them, page by page.

        Mirrors `GET /v1/registries/pack`.

        Args:
            filters: A condition like `metadata.name=lab`; `AND` and `OR` stand without blanks.
            order_by: An order like `metadata.name=1`; `-1` means descending.
            fields: The fields to answer. All by default.
            scope: Whose registries.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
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
        """All of them at a glance, page by page.

        Mirrors `GET /v1/registries/pack/summary`.

        Args:
            filters: A condition like `metadata.name=lab`; `AND` and `OR` stand without blanks.
            order_by: An order like `metadata.name=1`; `-1` means descending.
            fields: The fields to answer. All by default.
            scope: Whose registries.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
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
        """One registry.

        Mirrors `GET /v1/registries/pack/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Has the packs read again; see `PackRegistries.wait_synced`.

        Mirrors `POST /v1/registries/pack/{uid}/sync`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """How far the packs have been read.

        Mirrors `GET /v1/registries/pack/{uid}/sync/status`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Waits until the packs have been read.

        Args:
            timeout: The longest wait, in seconds; 0 polls once. Default 1 hour.
            min_delay: The delay after the first poll, in seconds; it grows while nothing changes. Default 5.
            max_delay: The longest delay between polls, in seconds. Default 30.
            on_progress: Is called after each poll. What it raises ends the wait.

        Raises:
            `FailedStateError` with the server's reason, `TimeoutError`, `CancelledError`, and as any call.
        """
        return self._client.invoke("PackRegistries.wait_synced", {
            "uid": uid,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)


class AsyncPackRegistries(Calls):
    """Registries of packs."""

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
        """All of them, page by page.

        Mirrors `GET /v1/registries/pack`.

        Args:
            filters: A condition like `metadata.name=lab`; `AND` and `OR` stand without blanks.
            order_by: An order like `metadata.name=1`; `-1` means descending.
            fields: The fields to answer. All by default.
            scope: Whose registries.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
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
        """All of them at a glance, page by page.

        Mirrors `GET /v1/registries/pack/summary`.

        Args:
            filters: A condition like `metadata.name=lab`; `AND` and `OR` stand without blanks.
            order_by: An order like `metadata.name=1`; `-1` means descending.
            fields: The fields to answer. All by default.
            scope: Whose registries.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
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
        """One registry.

        Mirrors `GET /v1/registries/pack/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Has the packs read again; see `PackRegistries.wait_synced`.

        Mirrors `POST /v1/registries/pack/{uid}/sync`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """How far the packs have been read.

        Mirrors `GET /v1/registries/pack/{uid}/sync/status`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        return await self._client.invoke("PackRegistries.wait_synced", {
            "uid": uid,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)
