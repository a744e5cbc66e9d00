# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Callable, Mapping
from datetime import timedelta
from typing import Any

from .. import palette
from .._calls import Calls, checked
from .._model import Model, other_name
from .._native import Secret, WaitProgress


class EcrRegistry(Model):
    """An OCI registry of AWS (ECR). Mirrors `v1EcrRegistry`."""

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
    def spec(self) -> EcrRegistrySpec:
        """What it consists of."""
        return self._get("spec")

    @property
    def status(self) -> palette.OciRegistryStatus:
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


class EcrRegistrySpec(Model):
    """Where such a registry is. Mirrors `v1EcrRegistrySpec`."""

    __slots__ = ()

    @property
    def base_content_path(self) -> str:
        """The path of the content below the base path."""
        return self._get("base_content_path")

    @property
    def contains_spectro_manifest(self) -> bool:
        """Whether it holds the manifest of Palette's own packs."""
        return self._get("contains_spectro_manifest")

    @property
    def credentials(self) -> palette.AwsAccount | None:
        """The credentials."""
        return self._get("credentials")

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
    def is_sync_supported(self) -> bool:
        """Whether its packs are read in advance."""
        return self._get("is_sync_supported")

    @property
    def provider_type(self) -> palette.OciContent | None:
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

    @property
    def tls(self) -> palette.RegistryTls | None:
        """How the connection is secured."""
        return self._get("tls")


class EcrRegistries(Calls):
    """OCI registries of AWS (ECR)."""

    __slots__ = ()

    @checked
    def get(
        self,
        uid: str | EcrRegistry | palette.OciRegistry | palette.Registry,
        *,
        timeout: float | timedelta | None = None,
    ) -> EcrRegistry:
        """One registry.

        Mirrors `GET /v1/registries/oci/{uid}/ecr`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such ecr registry.
        """
        return self._client.invoke("EcrRegistries.get", {"uid": uid}, timeout)

    @checked
    def validate(
        self,
        *,
        endpoint: str,
        base_content_path: str | None = None,
        contains_spectro_manifest: bool | None = None,
        credentials: palette.AwsCredentials | Mapping[str, Any] | None = None,
        default_region: str | None = None,
        is_private: bool = False,
        is_sync_supported: bool | None = None,
        provider_type: palette.OciContent | None = None,
        scope: str | None = None,
        ca: str | None = None,
        certificate: str | None = None,
        tls: bool | None = None,
        insecure_skip_verify: bool | None = None,
        key: str | Secret[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Has the server try a registry. Nothing is stored.

        Mirrors `POST /v1/registries/oci/ecr/validate`.

        Args:
            endpoint: The address.
            base_content_path: The path of the content below the base path.
            contains_spectro_manifest: Whether it holds the manifest of Palette's own packs.
            credentials: The credentials.
            default_region: The region.
            is_private: Whether a log-in is needed.
            is_sync_supported: Whether its packs are read in advance.
            provider_type: What it holds.
            scope: Whom it belongs to.
            ca: The certificate authority, in PEM.
            certificate: The client's certificate, in PEM.
            tls: Whether the connection is secured with what follows.
            insecure_skip_verify: Whether the server's certificate is not checked.
            key: The client's key, in PEM.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        self._client.invoke("EcrRegistries.validate", {
            "base_content_path": base_content_path,
            "contains_spectro_manifest": contains_spectro_manifest,
            "credentials": credentials,
            "default_region": default_region,
            "endpoint": endpoint,
            "is_private": is_private,
            "is_sync_supported": is_sync_supported,
            "provider_type": provider_type,
            "scope": scope,
            "ca": ca,
            "certificate": certificate,
            "tls": tls,
            "insecure_skip_verify": insecure_skip_verify,
            "key": key,
            "extra": extra,
        }, timeout)

    @checked
    def create(
        self,
        skip_sync: bool | None = None,
        *,
        name: str,
        endpoint: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        base_content_path: str | None = None,
        contains_spectro_manifest: bool | None = None,
        credentials: palette.AwsCredentials | Mapping[str, Any] | None = None,
        default_region: str | None = None,
        is_private: bool = False,
        is_sync_supported: bool | None = None,
        provider_type: palette.OciContent | None = None,
        scope: str | None = None,
        ca: str | None = None,
        certificate: str | None = None,
        tls: bool | None = None,
        insecure_skip_verify: bool | None = None,
        key: str | Secret[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Adds a registry and returns its uid.

        Mirrors `POST /v1/registries/oci/ecr`.

        Args:
            name: The name.
            endpoint: The address.
            annotations: Annotations.
            labels: Labels; the console shows them as tags.
            base_content_path: The path of the content below the base path.
            contains_spectro_manifest: Whether it holds the manifest of Palette's own packs.
            credentials: The credentials.
            default_region: The region.
            is_private: Whether a log-in is needed.
            is_sync_supported: Whether its packs are read in advance.
            provider_type: What it holds.
            scope: Whom it belongs to.
            ca: The certificate authority, in PEM.
            certificate: The client's certificate, in PEM.
            tls: Whether the connection is secured with what follows.
            insecure_skip_verify: Whether the server's certificate is not checked.
            key: The client's key, in PEM.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("EcrRegistries.create", {
            "skip_sync": skip_sync,
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "base_content_path": base_content_path,
            "contains_spectro_manifest": contains_spectro_manifest,
            "credentials": credentials,
            "default_region": default_region,
            "endpoint": endpoint,
            "is_private": is_private,
            "is_sync_supported": is_sync_supported,
            "provider_type": provider_type,
            "scope": scope,
            "ca": ca,
            "certificate": certificate,
            "tls": tls,
            "insecure_skip_verify": insecure_skip_verify,
            "key": key,
            "extra": extra,
        }, timeout)

    @checked
    def update(
        self,
        uid: str | EcrRegistry | palette.OciRegistry | palette.Registry,
        *,
        name: str,
        endpoint: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        base_content_path: str | None = None,
        contains_spectro_manifest: bool | None = None,
        credentials: palette.AwsCredentials | Mapping[str, Any] | None = None,
        default_region: str | None = None,
        is_private: bool = False,
        is_sync_supported: bool | None = None,
        provider_type: palette.OciContent | None = None,
        scope: str | None = None,
        ca: str | None = None,
        certificate: str | None = None,
        tls: bool | None = None,
        insecure_skip_verify: bool | None = None,
        key: str | Secret[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces a registry's settings.

        Mirrors `PUT /v1/registries/oci/{uid}/ecr`.

        Args:
            name: The name.
            endpoint: The address.
            annotations: Annotations.
            labels: Labels; the console shows them as tags.
            base_content_path: The path of the content below the base path.
            contains_spectro_manifest: Whether it holds the manifest of Palette's own packs.
            credentials: The credentials.
            default_region: The region.
            is_private: Whether a log-in is needed.
            is_sync_supported: Whether its packs are read in advance.
            provider_type: What it holds.
            scope: Whom it belongs to.
            ca: The certificate authority, in PEM.
            certificate: The client's certificate, in PEM.
            tls: Whether the connection is secured with what follows.
            insecure_skip_verify: Whether the server's certificate is not checked.
            key: The client's key, in PEM.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such ecr registry.
        """
        self._client.invoke("EcrRegistries.update", {
            "uid": uid,
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "base_content_path": base_content_path,
            "contains_spectro_manifest": contains_spectro_manifest,
            "credentials": credentials,
            "default_region": default_region,
            "endpoint": endpoint,
            "is_private": is_private,
            "is_sync_supported": is_sync_supported,
            "provider_type": provider_type,
            "scope": scope,
            "ca": ca,
            "certificate": certificate,
            "tls": tls,
            "insecure_skip_verify": insecure_skip_verify,
            "key": key,
            "extra": extra,
        }, timeout)

    @checked
    def delete(
        self,
        uid: str | EcrRegistry | palette.OciRegistry | palette.Registry,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Removes a registry.

        Mirrors `DELETE /v1/registries/oci/{uid}/ecr`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such ecr registry.
        """
        self._client.invoke("EcrRegistries.delete", {"uid": uid}, timeout)

    @checked
    def sync(
        self,
        uid: str | EcrRegistry | palette.OciRegistry | palette.Registry,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Has the packs read again; see `EcrRegistries.wait_synced`.

        Mirrors `POST /v1/registries/oci/{uid}/ecr/sync`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such ecr registry.
        """
        self._client.invoke("EcrRegistries.sync", {"uid": uid}, timeout)

    @checked
    def sync_status(
        self,
        uid: str | EcrRegistry | palette.OciRegistry | palette.Registry,
        *,
        timeout: float | timedelta | None = None,
    ) -> palette.RegistrySync:
        """How far the packs have been read.

        Mirrors `GET /v1/registries/oci/{uid}/ecr/sync/status`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such ecr registry.
        """
        return self._client.invoke("EcrRegistries.sync_status", {"uid": uid}, timeout)

    @checked
    def wait_synced(
        self,
        uid: str | EcrRegistry | palette.OciRegistry | palette.Registry,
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
        return self._client.invoke("EcrRegistries.wait_synced", {
            "uid": uid,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)


class AsyncEcrRegistries(Calls):
    """OCI registries of AWS (ECR)."""

    __slots__ = ()

    @checked
    async def get(
        self,
        uid: str | EcrRegistry | palette.OciRegistry | palette.Registry,
        *,
        timeout: float | timedelta | None = None,
    ) -> EcrRegistry:
        """One registry.

        Mirrors `GET /v1/registries/oci/{uid}/ecr`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such ecr registry.
        """
        return await self._client.invoke("EcrRegistries.get", {"uid": uid}, timeout)

    @checked
    async def validate(
        self,
        *,
        endpoint: str,
        base_content_path: str | None = None,
        contains_spectro_manifest: bool | None = None,
        credentials: palette.AwsCredentials | Mapping[str, Any] | None = None,
        default_region: str | None = None,
        is_private: bool = False,
        is_sync_supported: bool | None = None,
        provider_type: palette.OciContent | None = None,
        scope: str | None = None,
        ca: str | None = None,
        certificate: str | None = None,
        tls: bool | None = None,
        insecure_skip_verify: bool | None = None,
        key: str | Secret[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Has the server try a registry. Nothing is stored.

        Mirrors `POST /v1/registries/oci/ecr/validate`.

        Args:
            endpoint: The address.
            base_content_path: The path of the content below the base path.
            contains_spectro_manifest: Whether it holds the manifest of Palette's own packs.
            credentials: The credentials.
            default_region: The region.
            is_private: Whether a log-in is needed.
            is_sync_supported: Whether its packs are read in advance.
            provider_type: What it holds.
            scope: Whom it belongs to.
            ca: The certificate authority, in PEM.
            certificate: The client's certificate, in PEM.
            tls: Whether the connection is secured with what follows.
            insecure_skip_verify: Whether the server's certificate is not checked.
            key: The client's key, in PEM.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        await self._client.invoke("EcrRegistries.validate", {
            "base_content_path": base_content_path,
            "contains_spectro_manifest": contains_spectro_manifest,
            "credentials": credentials,
            "default_region": default_region,
            "endpoint": endpoint,
            "is_private": is_private,
            "is_sync_supported": is_sync_supported,
            "provider_type": provider_type,
            "scope": scope,
            "ca": ca,
            "certificate": certificate,
            "tls": tls,
            "insecure_skip_verify": insecure_skip_verify,
            "key": key,
            "extra": extra,
        }, timeout)

    @checked
    async def create(
        self,
        skip_sync: bool | None = None,
        *,
        name: str,
        endpoint: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        base_content_path: str | None = None,
        contains_spectro_manifest: bool | None = None,
        credentials: palette.AwsCredentials | Mapping[str, Any] | None = None,
        default_region: str | None = None,
        is_private: bool = False,
        is_sync_supported: bool | None = None,
        provider_type: palette.OciContent | None = None,
        scope: str | None = None,
        ca: str | None = None,
        certificate: str | None = None,
        tls: bool | None = None,
        insecure_skip_verify: bool | None = None,
        key: str | Secret[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Adds a registry and returns its uid.

        Mirrors `POST /v1/registries/oci/ecr`.

        Args:
            name: The name.
            endpoint: The address.
            annotations: Annotations.
            labels: Labels; the console shows them as tags.
            base_content_path: The path of the content below the base path.
            contains_spectro_manifest: Whether it holds the manifest of Palette's own packs.
            credentials: The credentials.
            default_region: The region.
            is_private: Whether a log-in is needed.
            is_sync_supported: Whether its packs are read in advance.
            provider_type: What it holds.
            scope: Whom it belongs to.
            ca: The certificate authority, in PEM.
            certificate: The client's certificate, in PEM.
            tls: Whether the connection is secured with what follows.
            insecure_skip_verify: Whether the server's certificate is not checked.
            key: The client's key, in PEM.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("EcrRegistries.create", {
            "skip_sync": skip_sync,
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "base_content_path": base_content_path,
            "contains_spectro_manifest": contains_spectro_manifest,
            "credentials": credentials,
            "default_region": default_region,
            "endpoint": endpoint,
            "is_private": is_private,
            "is_sync_supported": is_sync_supported,
            "provider_type": provider_type,
            "scope": scope,
            "ca": ca,
            "certificate": certificate,
            "tls": tls,
            "insecure_skip_verify": insecure_skip_verify,
            "key": key,
            "extra": extra,
        }, timeout)

    @checked
    async def update(
        self,
        uid: str | EcrRegistry | palette.OciRegistry | palette.Registry,
        *,
        name: str,
        endpoint: str,
        annotations: Mapping[str, str] | None = None,
        labels: Mapping[str, str] | None = None,
        base_content_path: str | None = None,
        contains_spectro_manifest: bool | None = None,
        credentials: palette.AwsCredentials | Mapping[str, Any] | None = None,
        default_region: str | None = None,
        is_private: bool = False,
        is_sync_supported: bool | None = None,
        provider_type: palette.OciContent | None = None,
        scope: str | None = None,
        ca: str | None = None,
        certificate: str | None = None,
        tls: bool | None = None,
        insecure_skip_verify: bool | None = None,
        key: str | Secret[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces a registry's settings.

        Mirrors `PUT /v1/registries/oci/{uid}/ecr`.

        Args:
            name: The name.
            endpoint: The address.
            annotations: Annotations.
            labels: Labels; the console shows them as tags.
            base_content_path: The path of the content below the base path.
            contains_spectro_manifest: Whether it holds the manifest of Palette's own packs.
            credentials: The credentials.
            default_region: The region.
            is_private: Whether a log-in is needed.
            is_sync_supported: Whether its packs are read in advance.
            provider_type: What it holds.
            scope: Whom it belongs to.
            ca: The certificate authority, in PEM.
            certificate: The client's certificate, in PEM.
            tls: Whether the connection is secured with what follows.
            insecure_skip_verify: Whether the server's certificate is not checked.
            key: The client's key, in PEM.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such ecr registry.
        """
        await self._client.invoke("EcrRegistries.update", {
            "uid": uid,
            "annotations": annotations,
            "labels": labels,
            "name": name,
            "base_content_path": base_content_path,
            "contains_spectro_manifest": contains_spectro_manifest,
            "credentials": credentials,
            "default_region": default_region,
            "endpoint": endpoint,
            "is_private": is_private,
            "is_sync_supported": is_sync_supported,
            "provider_type": provider_type,
            "scope": scope,
            "ca": ca,
            "certificate": certificate,
            "tls": tls,
            "insecure_skip_verify": insecure_skip_verify,
            "key": key,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(
        self,
        uid: str | EcrRegistry | palette.OciRegistry | palette.Registry,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Removes a registry.

        Mirrors `DELETE /v1/registries/oci/{uid}/ecr`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such ecr registry.
        """
        await self._client.invoke("EcrRegistries.delete", {"uid": uid}, timeout)

    @checked
    async def sync(
        self,
        uid: str | EcrRegistry | palette.OciRegistry | palette.Registry,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Has the packs read again; see `EcrRegistries.wait_synced`.

        Mirrors `POST /v1/registries/oci/{uid}/ecr/sync`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such ecr registry.
        """
        await self._client.invoke("EcrRegistries.sync", {"uid": uid}, timeout)

    @checked
    async def sync_status(
        self,
        uid: str | EcrRegistry | palette.OciRegistry | palette.Registry,
        *,
        timeout: float | timedelta | None = None,
    ) -> palette.RegistrySync:
        """How far the packs have been read.

        Mirrors `GET /v1/registries/oci/{uid}/ecr/sync/status`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such ecr registry.
        """
        return await self._client.invoke("EcrRegistries.sync_status", {"uid": uid}, timeout)

    @checked
    async def wait_synced(
        self,
        uid: str | EcrRegistry | palette.OciRegistry | palette.Registry,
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
        return await self._client.invoke("EcrRegistries.wait_synced", {
            "uid": uid,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)
