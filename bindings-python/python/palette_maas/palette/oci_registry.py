# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Callable, Mapping
from datetime import datetime, timedelta
from typing import Any, Literal

from .. import palette
from .._calls import Calls, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model, other_name
from .._native import WaitProgress

__dir__ = _module_dir(__name__)


OciContent = Literal["helm", "pack", "zarf"]
"""The type of content in an OCI registry. Mirrors `v1BasicOciRegistrySpec.providerType`.

A newer server may return other values.

* `helm`: The registry contains Helm charts.
* `pack`: The registry contains Palette packs.
* `zarf`: The registry contains Zarf packages.
"""


class BasicOciRegistry(Model):
    """An OCI registry that uses basic authentication (username and password). Mirrors `v1BasicOciRegistry`."""

    __slots__ = ()

    @property
    def kind(self) -> str:
        """The resource kind, as reported by Palette."""
        return self._get("kind")

    @property
    def metadata(self) -> palette.Metadata:
        """The OCI registry's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> BasicOciRegistrySpec:
        """The specification of the OCI registry."""
        return self._get("spec")

    @property
    def status(self) -> OciRegistryStatus:
        """The current status of the OCI registry."""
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


class BasicOciRegistrySpec(Model):
    """The endpoint and credentials of an OCI registry that uses basic authentication. Mirrors `v1BasicOciRegistrySpec`."""

    __slots__ = ()

    @property
    def auth(self) -> palette.RegistryAuth | None:
        """The authentication settings for the registry."""
        return self._get("auth")

    @property
    def base_content_path(self) -> str:
        """The path of the registry's content, relative to the base path."""
        return self._get("base_content_path")

    @property
    def base_path(self) -> str:
        """The base path of the registry, relative to its endpoint."""
        return self._get("base_path")

    @property
    def contains_spectro_manifest(self) -> bool:
        """Whether the registry contains the manifest of Spectro Cloud's packs."""
        return self._get("contains_spectro_manifest")

    @property
    def endpoint(self) -> str:
        """The endpoint URL of the registry."""
        return self._get("endpoint")

    @property
    def is_sync_supported(self) -> bool:
        """Whether Palette synchronizes (indexes) the registry's packs."""
        return self._get("is_sync_supported")

    @property
    def provider_type(self) -> OciContent | None:
        """The type of content in the registry: Helm charts, packs or Zarf packages."""
        return self._get("provider_type")

    @property
    def registry_uid(self) -> str:
        """The UID of the registry."""
        return self._get("registry_uid")

    @property
    def scope(self) -> str:
        """The scope that owns the OCI registry, such as `project`, `tenant` or `system`."""
        return self._get("scope")


class OciRegistry(Model):
    """A summary of an OCI registry, as returned by list calls. Mirrors `v1OciRegistry`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """The OCI registry's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> OciRegistrySummarySpec:
        """The specification of the OCI registry."""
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


class OciRegistryStatus(Model):
    """The synchronization status of an OCI registry. Mirrors `v1OciRegistryStatus`."""

    __slots__ = ()

    @property
    def sync(self) -> palette.RegistrySync | None:
        """The synchronization status of the registry."""
        return self._get("sync")


class OciRegistrySummarySpec(Model):
    """The endpoint, type and scope in an OCI registry summary. Mirrors `v1OciRegistrySpec`."""

    __slots__ = ()

    @property
    def contains_spectro_manifest(self) -> bool:
        """Whether the registry contains the manifest of Spectro Cloud's packs."""
        return self._get("contains_spectro_manifest")

    @property
    def default_region(self) -> str:
        """The default AWS region, for an ECR registry."""
        return self._get("default_region")

    @property
    def endpoint(self) -> str:
        """The endpoint URL of the registry."""
        return self._get("endpoint")

    @property
    def is_private(self) -> bool:
        """Whether the registry requires authentication."""
        return self._get("is_private")

    @property
    def provider_type(self) -> str:
        """The type of content in the registry: Helm charts, packs or Zarf packages."""
        return self._get("provider_type")

    @property
    def registry_type(self) -> str:
        """The registry type: `basic` or `ecr`."""
        return self._get("registry_type")

    @property
    def scope(self) -> str:
        """The scope that owns the OCI registry, such as `project`, `tenant` or `system`."""
        return self._get("scope")


class BasicOciRegistries(Calls):
    """Manages OCI registries that use basic authentication."""

    __slots__ = ()

    @checked
    def get(
        self,
        uid: str | BasicOciRegistry | OciRegistry | palette.Registry,
        *,
        timeout: float | timedelta | None = None,
    ) -> BasicOciRegistry:
        """Gets an OCI registry.

        Calls `GET /v1/registries/oci/{uid}/basic`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Validates a registry's endpoint and credentials without saving them.

        Calls `POST /v1/registries/oci/basic/validate`.

        Args:
            auth: The authentication settings for the registry.
            endpoint: The endpoint URL of the registry.
            base_content_path: The path of the registry's content, relative to the base path.
            base_path: The base path of the registry, relative to its endpoint.
            contains_spectro_manifest: Whether the registry contains the manifest of Spectro Cloud's packs.
            is_sync_supported: Whether Palette synchronizes (indexes) the registry's packs.
            provider_type: The type of content in the registry: Helm charts, packs or Zarf packages.
            scope: The scope that owns the OCI registry, such as `project`, `tenant` or `system`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Adds a registry and returns its UID.

        With `skip_sync`, Palette does not synchronize the packs at creation.

        Calls `POST /v1/registries/oci/basic`.

        Args:
            name: The name of the OCI registry.
            auth: The authentication settings for the registry.
            endpoint: The endpoint URL of the registry.
            annotations: The annotations of the OCI registry.
            labels: The labels of the OCI registry. The Palette console shows them as tags.
            base_content_path: The path of the registry's content, relative to the base path.
            base_path: The base path of the registry, relative to its endpoint.
            contains_spectro_manifest: Whether the registry contains the manifest of Spectro Cloud's packs.
            is_sync_supported: Whether Palette synchronizes (indexes) the registry's packs.
            provider_type: The type of content in the registry: Helm charts, packs or Zarf packages.
            scope: The scope that owns the OCI registry, such as `project`, `tenant` or `system`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Updates a registry's settings.

        The settings that you omit keep their values.

        Calls `PUT /v1/registries/oci/{uid}/basic`.

        Args:
            name: The name of the OCI registry.
            auth: The authentication settings for the registry.
            endpoint: The endpoint URL of the registry.
            annotations: The annotations of the OCI registry.
            labels: The labels of the OCI registry. The Palette console shows them as tags.
            base_content_path: The path of the registry's content, relative to the base path.
            base_path: The base path of the registry, relative to its endpoint.
            contains_spectro_manifest: Whether the registry contains the manifest of Spectro Cloud's packs.
            is_sync_supported: Whether Palette synchronizes (indexes) the registry's packs.
            provider_type: The type of content in the registry: Helm charts, packs or Zarf packages.
            scope: The scope that owns the OCI registry, such as `project`, `tenant` or `system`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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

        Calls `DELETE /v1/registries/oci/{uid}/basic`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Starts synchronizing the registry's packs. Use `BasicOciRegistries.wait_synced` to wait for the result.

        Calls `POST /v1/registries/oci/{uid}/basic/sync`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Gets the synchronization status of the registry.

        Calls `GET /v1/registries/oci/{uid}/basic/sync/status`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        return self._client.invoke("BasicOciRegistries.wait_synced", {
            "uid": uid,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)


class AsyncBasicOciRegistries(Calls):
    """Manages OCI registries that use basic authentication."""

    __slots__ = ()

    @checked
    async def get(
        self,
        uid: str | BasicOciRegistry | OciRegistry | palette.Registry,
        *,
        timeout: float | timedelta | None = None,
    ) -> BasicOciRegistry:
        """Gets an OCI registry.

        Calls `GET /v1/registries/oci/{uid}/basic`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Validates a registry's endpoint and credentials without saving them.

        Calls `POST /v1/registries/oci/basic/validate`.

        Args:
            auth: The authentication settings for the registry.
            endpoint: The endpoint URL of the registry.
            base_content_path: The path of the registry's content, relative to the base path.
            base_path: The base path of the registry, relative to its endpoint.
            contains_spectro_manifest: Whether the registry contains the manifest of Spectro Cloud's packs.
            is_sync_supported: Whether Palette synchronizes (indexes) the registry's packs.
            provider_type: The type of content in the registry: Helm charts, packs or Zarf packages.
            scope: The scope that owns the OCI registry, such as `project`, `tenant` or `system`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Adds a registry and returns its UID.

        With `skip_sync`, Palette does not synchronize the packs at creation.

        Calls `POST /v1/registries/oci/basic`.

        Args:
            name: The name of the OCI registry.
            auth: The authentication settings for the registry.
            endpoint: The endpoint URL of the registry.
            annotations: The annotations of the OCI registry.
            labels: The labels of the OCI registry. The Palette console shows them as tags.
            base_content_path: The path of the registry's content, relative to the base path.
            base_path: The base path of the registry, relative to its endpoint.
            contains_spectro_manifest: Whether the registry contains the manifest of Spectro Cloud's packs.
            is_sync_supported: Whether Palette synchronizes (indexes) the registry's packs.
            provider_type: The type of content in the registry: Helm charts, packs or Zarf packages.
            scope: The scope that owns the OCI registry, such as `project`, `tenant` or `system`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Updates a registry's settings.

        The settings that you omit keep their values.

        Calls `PUT /v1/registries/oci/{uid}/basic`.

        Args:
            name: The name of the OCI registry.
            auth: The authentication settings for the registry.
            endpoint: The endpoint URL of the registry.
            annotations: The annotations of the OCI registry.
            labels: The labels of the OCI registry. The Palette console shows them as tags.
            base_content_path: The path of the registry's content, relative to the base path.
            base_path: The base path of the registry, relative to its endpoint.
            contains_spectro_manifest: Whether the registry contains the manifest of Spectro Cloud's packs.
            is_sync_supported: Whether Palette synchronizes (indexes) the registry's packs.
            provider_type: The type of content in the registry: Helm charts, packs or Zarf packages.
            scope: The scope that owns the OCI registry, such as `project`, `tenant` or `system`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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

        Calls `DELETE /v1/registries/oci/{uid}/basic`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Starts synchronizing the registry's packs. Use `BasicOciRegistries.wait_synced` to wait for the result.

        Calls `POST /v1/registries/oci/{uid}/basic/sync`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Gets the synchronization status of the registry.

        Calls `GET /v1/registries/oci/{uid}/basic/sync/status`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        return await self._client.invoke("BasicOciRegistries.wait_synced", {
            "uid": uid,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)


class OciRegistries(Calls):
    """Lists OCI registries of all types."""

    __slots__ = ()

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[OciRegistry]:
        """Lists all OCI registries.

        Calls `GET /v1/registries/oci/summary`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("OciRegistries.list", {}, timeout)


class AsyncOciRegistries(Calls):
    """Lists OCI registries of all types."""

    __slots__ = ()

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[OciRegistry]:
        """Lists all OCI registries.

        Calls `GET /v1/registries/oci/summary`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("OciRegistries.list", {}, timeout)
