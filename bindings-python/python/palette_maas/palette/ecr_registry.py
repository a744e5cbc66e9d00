# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Callable, Mapping
from datetime import datetime, timedelta
from typing import Any

from .. import palette
from .._calls import Calls, checked
from .._listing import module_dir as _module_dir
from .._model import Model, other_name
from .._native import Secret, WaitProgress

__dir__ = _module_dir(__name__)


class EcrRegistry(Model):
    """An OCI registry in Amazon Elastic Container Registry (ECR). Mirrors `v1EcrRegistry`."""

    __slots__ = ()

    @property
    def kind(self) -> str:
        """The resource kind, as reported by Palette."""
        return self._get("kind")

    @property
    def metadata(self) -> palette.Metadata:
        """The ECR registry's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> EcrRegistrySpec:
        """The specification of the ECR registry."""
        return self._get("spec")

    @property
    def status(self) -> palette.OciRegistryStatus:
        """The current status of the ECR registry."""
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


class EcrRegistrySpec(Model):
    """The endpoint and credentials of an ECR registry. Mirrors `v1EcrRegistrySpec`."""

    __slots__ = ()

    @property
    def base_content_path(self) -> str:
        """The path of the registry's content, relative to the base path."""
        return self._get("base_content_path")

    @property
    def contains_spectro_manifest(self) -> bool:
        """Whether the registry contains the manifest of Spectro Cloud's packs."""
        return self._get("contains_spectro_manifest")

    @property
    def credentials(self) -> palette.AwsAccount | None:
        """The AWS credentials for accessing the ECR registry."""
        return self._get("credentials")

    @property
    def default_region(self) -> str:
        """The default AWS region of the ECR registry."""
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
    def is_sync_supported(self) -> bool:
        """Whether Palette synchronizes (indexes) the registry's packs."""
        return self._get("is_sync_supported")

    @property
    def provider_type(self) -> palette.OciContent | None:
        """The type of content in the registry: Helm charts, packs or Zarf packages."""
        return self._get("provider_type")

    @property
    def registry_uid(self) -> str:
        """The UID of the registry."""
        return self._get("registry_uid")

    @property
    def scope(self) -> str:
        """The scope that owns the ECR registry, such as `project`, `tenant` or `system`."""
        return self._get("scope")

    @property
    def tls(self) -> palette.RegistryTls | None:
        """The TLS settings for the connection."""
        return self._get("tls")


class EcrRegistries(Calls):
    """Manages OCI registries in Amazon ECR."""

    __slots__ = ()

    @checked
    def get(
        self,
        uid: str | EcrRegistry | palette.OciRegistry | palette.Registry,
        *,
        timeout: float | timedelta | None = None,
    ) -> EcrRegistry:
        """Gets an ECR registry.

        Calls `GET /v1/registries/oci/{uid}/ecr`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Validates a registry's endpoint and credentials without saving them.

        Calls `POST /v1/registries/oci/ecr/validate`.

        Args:
            endpoint: The endpoint URL of the registry.
            base_content_path: The path of the registry's content, relative to the base path.
            contains_spectro_manifest: Whether the registry contains the manifest of Spectro Cloud's packs.
            credentials: The AWS credentials for accessing the ECR registry.
            default_region: The default AWS region of the ECR registry.
            is_private: Whether the registry requires authentication.
            is_sync_supported: Whether Palette synchronizes (indexes) the registry's packs.
            provider_type: The type of content in the registry: Helm charts, packs or Zarf packages.
            scope: The scope that owns the ECR registry, such as `project`, `tenant` or `system`.
            ca: The PEM-encoded CA certificate.
            certificate: The PEM-encoded client certificate.
            tls: Whether the custom TLS settings are enabled.
            insecure_skip_verify: Whether to skip verification of the server's TLS certificate.
            key: The PEM-encoded client private key.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Adds a registry and returns its UID.

        With `skip_sync`, Palette does not synchronize the packs at creation.

        Calls `POST /v1/registries/oci/ecr`.

        Args:
            name: The name of the ECR registry.
            endpoint: The endpoint URL of the registry.
            annotations: The annotations of the ECR registry.
            labels: The labels of the ECR registry. The Palette console shows them as tags.
            base_content_path: The path of the registry's content, relative to the base path.
            contains_spectro_manifest: Whether the registry contains the manifest of Spectro Cloud's packs.
            credentials: The AWS credentials for accessing the ECR registry.
            default_region: The default AWS region of the ECR registry.
            is_private: Whether the registry requires authentication.
            is_sync_supported: Whether Palette synchronizes (indexes) the registry's packs.
            provider_type: The type of content in the registry: Helm charts, packs or Zarf packages.
            scope: The scope that owns the ECR registry, such as `project`, `tenant` or `system`.
            ca: The PEM-encoded CA certificate.
            certificate: The PEM-encoded client certificate.
            tls: Whether the custom TLS settings are enabled.
            insecure_skip_verify: Whether to skip verification of the server's TLS certificate.
            key: The PEM-encoded client private key.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        is_private: bool | None = None,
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
        """Updates a registry's settings.

        The settings that you omit keep their values.

        Calls `PUT /v1/registries/oci/{uid}/ecr`.

        Args:
            name: The name of the ECR registry.
            endpoint: The endpoint URL of the registry.
            annotations: The annotations of the ECR registry.
            labels: The labels of the ECR registry. The Palette console shows them as tags.
            base_content_path: The path of the registry's content, relative to the base path.
            contains_spectro_manifest: Whether the registry contains the manifest of Spectro Cloud's packs.
            credentials: The AWS credentials for accessing the ECR registry.
            default_region: The default AWS region of the ECR registry.
            is_private: Whether the registry requires authentication.
            is_sync_supported: Whether Palette synchronizes (indexes) the registry's packs.
            provider_type: The type of content in the registry: Helm charts, packs or Zarf packages.
            scope: The scope that owns the ECR registry, such as `project`, `tenant` or `system`.
            ca: The PEM-encoded CA certificate.
            certificate: The PEM-encoded client certificate.
            tls: Whether the custom TLS settings are enabled.
            insecure_skip_verify: Whether to skip verification of the server's TLS certificate.
            key: The PEM-encoded client private key.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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

        Calls `DELETE /v1/registries/oci/{uid}/ecr`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Starts synchronizing the registry's packs. Use `EcrRegistries.wait_synced` to wait for the result.

        Calls `POST /v1/registries/oci/{uid}/ecr/sync`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Gets the synchronization status of the registry.

        Calls `GET /v1/registries/oci/{uid}/ecr/sync/status`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Waits until the registry has finished synchronizing.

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
        return self._client.invoke("EcrRegistries.wait_synced", {
            "uid": uid,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)


class AsyncEcrRegistries(Calls):
    """Manages OCI registries in Amazon ECR."""

    __slots__ = ()

    @checked
    async def get(
        self,
        uid: str | EcrRegistry | palette.OciRegistry | palette.Registry,
        *,
        timeout: float | timedelta | None = None,
    ) -> EcrRegistry:
        """Gets an ECR registry.

        Calls `GET /v1/registries/oci/{uid}/ecr`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Validates a registry's endpoint and credentials without saving them.

        Calls `POST /v1/registries/oci/ecr/validate`.

        Args:
            endpoint: The endpoint URL of the registry.
            base_content_path: The path of the registry's content, relative to the base path.
            contains_spectro_manifest: Whether the registry contains the manifest of Spectro Cloud's packs.
            credentials: The AWS credentials for accessing the ECR registry.
            default_region: The default AWS region of the ECR registry.
            is_private: Whether the registry requires authentication.
            is_sync_supported: Whether Palette synchronizes (indexes) the registry's packs.
            provider_type: The type of content in the registry: Helm charts, packs or Zarf packages.
            scope: The scope that owns the ECR registry, such as `project`, `tenant` or `system`.
            ca: The PEM-encoded CA certificate.
            certificate: The PEM-encoded client certificate.
            tls: Whether the custom TLS settings are enabled.
            insecure_skip_verify: Whether to skip verification of the server's TLS certificate.
            key: The PEM-encoded client private key.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Adds a registry and returns its UID.

        With `skip_sync`, Palette does not synchronize the packs at creation.

        Calls `POST /v1/registries/oci/ecr`.

        Args:
            name: The name of the ECR registry.
            endpoint: The endpoint URL of the registry.
            annotations: The annotations of the ECR registry.
            labels: The labels of the ECR registry. The Palette console shows them as tags.
            base_content_path: The path of the registry's content, relative to the base path.
            contains_spectro_manifest: Whether the registry contains the manifest of Spectro Cloud's packs.
            credentials: The AWS credentials for accessing the ECR registry.
            default_region: The default AWS region of the ECR registry.
            is_private: Whether the registry requires authentication.
            is_sync_supported: Whether Palette synchronizes (indexes) the registry's packs.
            provider_type: The type of content in the registry: Helm charts, packs or Zarf packages.
            scope: The scope that owns the ECR registry, such as `project`, `tenant` or `system`.
            ca: The PEM-encoded CA certificate.
            certificate: The PEM-encoded client certificate.
            tls: Whether the custom TLS settings are enabled.
            insecure_skip_verify: Whether to skip verification of the server's TLS certificate.
            key: The PEM-encoded client private key.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        is_private: bool | None = None,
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
        """Updates a registry's settings.

        The settings that you omit keep their values.

        Calls `PUT /v1/registries/oci/{uid}/ecr`.

        Args:
            name: The name of the ECR registry.
            endpoint: The endpoint URL of the registry.
            annotations: The annotations of the ECR registry.
            labels: The labels of the ECR registry. The Palette console shows them as tags.
            base_content_path: The path of the registry's content, relative to the base path.
            contains_spectro_manifest: Whether the registry contains the manifest of Spectro Cloud's packs.
            credentials: The AWS credentials for accessing the ECR registry.
            default_region: The default AWS region of the ECR registry.
            is_private: Whether the registry requires authentication.
            is_sync_supported: Whether Palette synchronizes (indexes) the registry's packs.
            provider_type: The type of content in the registry: Helm charts, packs or Zarf packages.
            scope: The scope that owns the ECR registry, such as `project`, `tenant` or `system`.
            ca: The PEM-encoded CA certificate.
            certificate: The PEM-encoded client certificate.
            tls: Whether the custom TLS settings are enabled.
            insecure_skip_verify: Whether to skip verification of the server's TLS certificate.
            key: The PEM-encoded client private key.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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

        Calls `DELETE /v1/registries/oci/{uid}/ecr`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Starts synchronizing the registry's packs. Use `EcrRegistries.wait_synced` to wait for the result.

        Calls `POST /v1/registries/oci/{uid}/ecr/sync`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Gets the synchronization status of the registry.

        Calls `GET /v1/registries/oci/{uid}/ecr/sync/status`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Waits until the registry has finished synchronizing.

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
        return await self._client.invoke("EcrRegistries.wait_synced", {
            "uid": uid,
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)
