# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Callable, Mapping
from datetime import timedelta
from typing import Any, Literal

from .. import palette
from .._calls import Calls, checked
from .._model import Model, other_name
from .._native import List, WaitProgress


OciContent = Literal["helm", "pack", "zarf"]
"""What an OCI registry holds. Mirrors `v1BasicOciRegistrySpec.providerType`.

A newer server may know more of them.

* `helm`: Helm charts.
* `pack`: Packs.
* `zarf`: Zarf packages.
"""


class BasicOciRegistry(Model):
    """An OCI registry with a name and a password. Mirrors `v1BasicOciRegistry`."""

    __slots__ = ()

    @property
    def kind(self) -> str:
        """The kind of resource."""
        return self._get("kind")

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> BasicOciRegistrySpec:
        """What it consists of."""
        return self._get("spec")

    @property
    def status(self) -> OciRegistryStatus:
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


class BasicOciRegistrySpec(Model):
    """Where such a registry is. Mirrors `v1BasicOciRegistrySpec`."""

    __slots__ = ()

    @property
    def auth(self) -> palette.RegistryAuth | None:
        """How to log in."""
        return self._get("auth")

    @property
    def base_content_path(self) -> str:
        """The path of the content below the base path."""
        return self._get("base_content_path")

    @property
    def base_path(self) -> str:
        """The path below the endpoint."""
        return self._get("base_path")

    @property
    def contains_spectro_manifest(self) -> bool:
        """Whether it holds the manifest of Palette's own packs."""
        return self._get("contains_spectro_manifest")

    @property
    def endpoint(self) -> str:
        """The address."""
        return self._get("endpoint")

    @property
    def is_sync_supported(self) -> bool:
        """Whether its packs are read in advance."""
        return self._get("is_sync_supported")

    @property
    def provider_type(self) -> OciContent | None:
        """What it holds."""
        return self._get("provider_type")

    @property
    def registry_uid(self) -> str:
        """The registry's uid."""
        return self._get("registry_uid")

    @property
    def scope(self) -> str:
        """Whom it belongs to."""
        return self._get("scope")


class OciRegistry(Model):
    """An OCI registry in a list. Mirrors `v1OciRegistry`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> OciRegistrySummarySpec:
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


class OciRegistryStatus(Model):
    """How far an OCI registry has been read. Mirrors `v1OciRegistryStatus`."""

    __slots__ = ()

    @property
    def sync(self) -> palette.RegistrySync | None:
        """How far it has been read."""
        return self._get("sync")


class OciRegistrySummarySpec(Model):
    """Where a listed OCI registry is. Mirrors `v1OciRegistrySpec`."""

    __slots__ = ()

    @property
    def contains_spectro_manifest(self) -> bool:
        """Whether it holds the manifest of Palette's own packs."""
        return self._get("contains_spectro_manifest")

    @property
    def default_region(self) -> str:
        """The region."""
        return self._get("default_region")

    @property
    def endpoint(self) -> str:
        """The address."""
        return self._get("endpoint")

    @property
    def is_private(self) -> bool:
        """Whether a log-in is needed."""
        return self._get("is_private")

    @property
    def provider_type(self) -> str:
        """What it holds."""
        return self._get("provider_type")

    @property
    def registry_type(self) -> str:
        """How to log in: `basic` or `ecr`."""
        return self._get("registry_type")

    @property
    def scope(self) -> str:
        """Whom it belongs to."""
        return self._get("scope")


class BasicOciRegistries(Calls):
    """OCI registries with a name and a password."""

    __slots__ = ()

    @checked
    def get(
        self,
        uid: str | BasicOciRegistry | OciRegistry | palette.Registry,
        *,
        timeout: float | timedelta | None = None,
    ) -> BasicOciRegistry:
        """One registry.

        Mirrors `GET /v1/registries/oci/{uid}/basic`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such basic oci registry.
        """
        return self._client.invoke("BasicOciRegistries.get", {"uid": uid}, timeout)

    @checked
    def validate(
        self,
        *,
        auth: palette.RegistryAuthOptions | Mapping[str, Any],
        endpoint: str,
        base_content_path: str | None = None,
        base_path: str | None = None,
        contains_spectro_manifest: bool | None = None,
        is_sync_supported: bool | None = None,
        provider_type: OciContent | None = None,
        scope: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Has the server try a registry. Nothing is stored.

        Mirrors `POST /v1/registries/oci/basic/validate`.

        Args:
            auth: How to log in.
            endpoint: The address.
            base_content_path: The path of the content below the base path.
            base_path: The path below the endpoint.
            contains_spectro_manifest: Whether it holds the manifest of Palette's own packs.
            is_sync_supported: Whether its packs are read in advance.
            provider_type: What it holds.
            scope: Whom it belongs to.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        self._client.invoke("BasicOciRegistries.validate", {
            "auth": auth,
            "base_content_path": base_content_path,
            "base_path": base_path,
            "contains_spectro_manifest": contains_spectro_manifest,
            "endpoint": endpoint,
            "is_sync_supported": is_sync_supported,
            "provider_type": provider_type,
            "scope": scope,
            "extra": extra,
        }, timeout)

    @checked
    def create(
        self,
        skip_sync: bool | None = None,
        *,
        name: str,
        auth: palette.RegistryAuthOptions | Mapping[str, Any],
        endpoint: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        base_content_path: str | None = None,
        base_path: str | None = None,
        contains_spectro_manifest: bool | None = None,
        is_sync_supported: bool | None = None,
        provider_type: OciContent | None = None,
        scope: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Adds a registry and returns its uid.

        Mirrors `POST /v1/registries/oci/basic`.

        Args:
            name: The name.
            auth: How to log in.
            endpoint: The address.
            annotations: Annotations.
            labels: Labels; the console shows them as tags.
            base_content_path: The path of the content below the base path.
            base_path: The path below the endpoint.
            contains_spectro_manifest: Whether it holds the manifest of Palette's own packs.
            is_sync_supported: Whether its packs are read in advance.
            provider_type: What it holds.
            scope: Whom it belongs to.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("BasicOciRegistries.create", {
            "skip_sync": skip_sync,
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "auth": auth,
            "base_content_path": base_content_path,
            "base_path": base_path,
            "contains_spectro_manifest": contains_spectro_manifest,
            "endpoint": endpoint,
            "is_sync_supported": is_sync_supported,
            "provider_type": provider_type,
            "scope": scope,
            "extra": extra,
        }, timeout)

    @checked
    def update(
        self,
        uid: str | BasicOciRegistry | OciRegistry | palette.Registry,
        *,
        name: str,
        auth: palette.RegistryAuthOptions | Mapping[str, Any],
        endpoint: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        base_content_path: str | None = None,
        base_path: str | None = None,
        contains_spectro_manifest: bool | None = None,
        is_sync_supported: bool | None = None,
        provider_type: OciContent | None = None,
        scope: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces a registry's settings.

        Mirrors `PUT /v1/registries/oci/{uid}/basic`.

        Args:
            name: The name.
            auth: How to log in.
            endpoint: The address.
            annotations: Annotations.
            labels: Labels; the console shows them as tags.
            base_content_path: The path of the content below the base path.
            base_path: The path below the endpoint.
            contains_spectro_manifest: Whether it holds the manifest of Palette's own packs.
            is_sync_supported: Whether its packs are read in advance.
            provider_type: What it holds.
            scope: Whom it belongs to.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such basic oci registry.
        """
        self._client.invoke("BasicOciRegistries.update", {
            "uid": uid,
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "auth": auth,
            "base_content_path": base_content_path,
            "base_path": base_path,
            "contains_spectro_manifest": contains_spectro_manifest,
            "endpoint": endpoint,
            "is_sync_supported": is_sync_supported,
            "provider_type": provider_type,
            "scope": scope,
            "extra": extra,
        }, timeout)

    @checked
    def delete(
        self,
        uid: str | BasicOciRegistry | OciRegistry | palette.Registry,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Removes a registry.

        Mirrors `DELETE /v1/registries/oci/{uid}/basic`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such basic oci registry.
        """
        self._client.invoke("BasicOciRegistries.delete", {"uid": uid}, timeout)

    @checked
    def sync(
        self,
        uid: str | BasicOciRegistry | OciRegistry | palette.Registry,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Has the packs read again; see `BasicOciRegistries.wait_synced`.

        Mirrors `POST /v1/registries/oci/{uid}/basic/sync`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such basic oci registry.
        """
        self._client.invoke("BasicOciRegistries.sync", {"uid": uid}, timeout)

    @checked
    def sync_status(
        self,
        uid: str | BasicOciRegistry | OciRegistry | palette.Registry,
        *,
        timeout: float | timedelta | None = None,
    ) -> palette.RegistrySync:
        """How far the packs have been read.

        Mirrors `GET /v1/registries/oci/{uid}/basic/sync/status`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such basic oci registry.
        """
        return self._client.invoke("BasicOciRegistries.sync_status", {"uid": uid}, timeout)

    @checked
    def wait_synced(
        self,
        uid: str | BasicOciRegistry | OciRegistry | palette.Registry,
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
        return self._client.invoke("BasicOciRegistries.wait_synced", {
            "uid": uid,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)


class AsyncBasicOciRegistries(Calls):
    """OCI registries with a name and a password."""

    __slots__ = ()

    @checked
    async def get(
        self,
        uid: str | BasicOciRegistry | OciRegistry | palette.Registry,
        *,
        timeout: float | timedelta | None = None,
    ) -> BasicOciRegistry:
        """One registry.

        Mirrors `GET /v1/registries/oci/{uid}/basic`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such basic oci registry.
        """
        return await self._client.invoke("BasicOciRegistries.get", {"uid": uid}, timeout)

    @checked
    async def validate(
        self,
        *,
        auth: palette.RegistryAuthOptions | Mapping[str, Any],
        endpoint: str,
        base_content_path: str | None = None,
        base_path: str | None = None,
        contains_spectro_manifest: bool | None = None,
        is_sync_supported: bool | None = None,
        provider_type: OciContent | None = None,
        scope: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Has the server try a registry. Nothing is stored.

        Mirrors `POST /v1/registries/oci/basic/validate`.

        Args:
            auth: How to log in.
            endpoint: The address.
            base_content_path: The path of the content below the base path.
            base_path: The path below the endpoint.
            contains_spectro_manifest: Whether it holds the manifest of Palette's own packs.
            is_sync_supported: Whether its packs are read in advance.
            provider_type: What it holds.
            scope: Whom it belongs to.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        await self._client.invoke("BasicOciRegistries.validate", {
            "auth": auth,
            "base_content_path": base_content_path,
            "base_path": base_path,
            "contains_spectro_manifest": contains_spectro_manifest,
            "endpoint": endpoint,
            "is_sync_supported": is_sync_supported,
            "provider_type": provider_type,
            "scope": scope,
            "extra": extra,
        }, timeout)

    @checked
    async def create(
        self,
        skip_sync: bool | None = None,
        *,
        name: str,
        auth: palette.RegistryAuthOptions | Mapping[str, Any],
        endpoint: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        base_content_path: str | None = None,
        base_path: str | None = None,
        contains_spectro_manifest: bool | None = None,
        is_sync_supported: bool | None = None,
        provider_type: OciContent | None = None,
        scope: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Adds a registry and returns its uid.

        Mirrors `POST /v1/registries/oci/basic`.

        Args:
            name: The name.
            auth: How to log in.
            endpoint: The address.
            annotations: Annotations.
            labels: Labels; the console shows them as tags.
            base_content_path: The path of the content below the base path.
            base_path: The path below the endpoint.
            contains_spectro_manifest: Whether it holds the manifest of Palette's own packs.
            is_sync_supported: Whether its packs are read in advance.
            provider_type: What it holds.
            scope: Whom it belongs to.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("BasicOciRegistries.create", {
            "skip_sync": skip_sync,
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "auth": auth,
            "base_content_path": base_content_path,
            "base_path": base_path,
            "contains_spectro_manifest": contains_spectro_manifest,
            "endpoint": endpoint,
            "is_sync_supported": is_sync_supported,
            "provider_type": provider_type,
            "scope": scope,
            "extra": extra,
        }, timeout)

    @checked
    async def update(
        self,
        uid: str | BasicOciRegistry | OciRegistry | palette.Registry,
        *,
        name: str,
        auth: palette.RegistryAuthOptions | Mapping[str, Any],
        endpoint: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        base_content_path: str | None = None,
        base_path: str | None = None,
        contains_spectro_manifest: bool | None = None,
        is_sync_supported: bool | None = None,
        provider_type: OciContent | None = None,
        scope: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces a registry's settings.

        Mirrors `PUT /v1/registries/oci/{uid}/basic`.

        Args:
            name: The name.
            auth: How to log in.
            endpoint: The address.
            annotations: Annotations.
            labels: Labels; the console shows them as tags.
            base_content_path: The path of the content below the base path.
            base_path: The path below the endpoint.
            contains_spectro_manifest: Whether it holds the manifest of Palette's own packs.
            is_sync_supported: Whether its packs are read in advance.
            provider_type: What it holds.
            scope: Whom it belongs to.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such basic oci registry.
        """
        await self._client.invoke("BasicOciRegistries.update", {
            "uid": uid,
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "auth": auth,
            "base_content_path": base_content_path,
            "base_path": base_path,
            "contains_spectro_manifest": contains_spectro_manifest,
            "endpoint": endpoint,
            "is_sync_supported": is_sync_supported,
            "provider_type": provider_type,
            "scope": scope,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(
        self,
        uid: str | BasicOciRegistry | OciRegistry | palette.Registry,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Removes a registry.

        Mirrors `DELETE /v1/registries/oci/{uid}/basic`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such basic oci registry.
        """
        await self._client.invoke("BasicOciRegistries.delete", {"uid": uid}, timeout)

    @checked
    async def sync(
        self,
        uid: str | BasicOciRegistry | OciRegistry | palette.Registry,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Has the packs read again; see `BasicOciRegistries.wait_synced`.

        Mirrors `POST /v1/registries/oci/{uid}/basic/sync`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such basic oci registry.
        """
        await self._client.invoke("BasicOciRegistries.sync", {"uid": uid}, timeout)

    @checked
    async def sync_status(
        self,
        uid: str | BasicOciRegistry | OciRegistry | palette.Registry,
        *,
        timeout: float | timedelta | None = None,
    ) -> palette.RegistrySync:
        """How far the packs have been read.

        Mirrors `GET /v1/registries/oci/{uid}/basic/sync/status`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such basic oci registry.
        """
        return await self._client.invoke("BasicOciRegistries.sync_status", {"uid": uid}, timeout)

    @checked
    async def wait_synced(
        self,
        uid: str | BasicOciRegistry | OciRegistry | palette.Registry,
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
        return await self._client.invoke("BasicOciRegistries.wait_synced", {
            "uid": uid,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)


class OciRegistries(Calls):
    """OCI registries of every kind."""

    __slots__ = ()

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[OciRegistry]:
        """All of them.

        Mirrors `GET /v1/registries/oci/summary`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("OciRegistries.list", {}, timeout)


class AsyncOciRegistries(Calls):
    """OCI registries of every kind."""

    __slots__ = ()

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[OciRegistry]:
        """All of them.

        Mirrors `GET /v1/registries/oci/summary`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("OciRegistries.list", {}, timeout)
