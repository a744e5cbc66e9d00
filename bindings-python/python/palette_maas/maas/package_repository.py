# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import timedelta
from typing import Any

from .._calls import Calls, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model
from .._native import KEEP

__dir__ = _module_dir(__name__)


class PackageRepository(Model):
    """An APT repository that deployed machines install packages from."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The ID of the package repository."""
        return self._get("id")

    @property
    def name(self) -> str:
        """The name of the package repository."""
        return self._get("name")

    @property
    def url(self) -> str:
        """The URL of the repository."""
        return self._get("url")

    @property
    def distributions(self) -> list[str]:
        """The distributions (releases) to use. Empty means the machine's own release."""
        return self._get("distributions")

    @property
    def disabled_pockets(self) -> list[str]:
        """The pockets to disable, such as `updates`. Ubuntu archives only."""
        return self._get("disabled_pockets")

    @property
    def disabled_components(self) -> list[str]:
        """The components to disable, such as `multiverse`. Ubuntu archives only."""
        return self._get("disabled_components")

    @property
    def disable_sources(self) -> bool:
        """Whether source packages (`deb-src`) are disabled."""
        return self._get("disable_sources")

    @property
    def components(self) -> list[str]:
        """The components to enable. Does not apply to Ubuntu archives."""
        return self._get("components")

    @property
    def arches(self) -> list[str]:
        """The architectures that the repository supports."""
        return self._get("arches")

    @property
    def key(self) -> str:
        """The GPG public key that verifies the repository."""
        return self._get("key")

    @property
    def enabled(self) -> bool:
        """Whether the package repository is enabled."""
        return self._get("enabled")

    @property
    def resource_uri(self) -> str:
        """The API path of the package repository."""
        return self._get("resource_uri")


class PackageRepositories(Calls):
    """Manages the APT repositories that machines install packages from."""

    __slots__ = ()

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[PackageRepository]:
        """Lists all package repositories.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("PackageRepositories.list", {}, timeout)

    @checked
    def get(
        self,
        repository: int | PackageRepository,
        *,
        timeout: float | timedelta | None = None,
    ) -> PackageRepository:
        """Gets a package repository.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such package repository.
        """
        return self._client.invoke("PackageRepositories.get", {"repository": repository}, timeout)

    @checked
    def create(
        self,
        name: str,
        url: str,
        *,
        distributions: str | Sequence[str] | None = None,
        disabled_pockets: str | Sequence[str] | None = None,
        disabled_components: str | Sequence[str] | None = None,
        disable_sources: bool | None = None,
        components: str | Sequence[str] | None = None,
        arches: str | Sequence[str] | None = None,
        key: str | None = None,
        enabled: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> PackageRepository:
        """Adds a package repository. Requires an administrator.

        Args:
            distributions: The distributions (releases) to use. Default: the machine's own release.
            disabled_pockets: The pockets to disable, such as `updates`.
            disabled_components: The components to disable, such as `multiverse`.
            disable_sources: Whether source packages (`deb-src`) are disabled.
            components: The components to enable, such as `main`.
            arches: The architectures that the repository supports.
            key: The GPG public key that verifies the repository.
            enabled: Whether the package repository is enabled. Default: true.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("PackageRepositories.create", {
            "name": name,
            "url": url,
            "distributions": distributions,
            "disabled_pockets": disabled_pockets,
            "disabled_components": disabled_components,
            "disable_sources": disable_sources,
            "components": components,
            "arches": arches,
            "key": key,
            "enabled": enabled,
            "extra": extra,
        }, timeout)

    @checked
    def update(
        self,
        repository: int | PackageRepository,
        *,
        name: str | None = None,
        url: str | None = None,
        distributions: str | Sequence[str] | None = KEEP,
        disabled_pockets: str | Sequence[str] | None = KEEP,
        disabled_components: str | Sequence[str] | None = KEEP,
        disable_sources: bool | None = None,
        components: str | Sequence[str] | None = KEEP,
        arches: str | Sequence[str] | None = KEEP,
        key: str | None = KEEP,
        enabled: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> PackageRepository:
        """Updates a package repository. Requires an administrator.

        Args:
            name: The new name of the package repository.
            url: The URL of the repository.
            distributions: The distributions (releases) to use from the repository. `None` clears it.
            disabled_pockets: The pockets to disable, such as `updates`. `None` clears it.
            disabled_components: The components to disable, such as `multiverse`. `None` clears it.
            disable_sources: Whether source packages (`deb-src`) are disabled.
            components: The components to enable, such as `main`. `None` clears it.
            arches: The architectures that the repository supports. `None` clears it.
            key: The GPG public key that verifies the repository. `None` clears it.
            enabled: Whether the package repository is enabled.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such package repository.
        """
        return self._client.invoke("PackageRepositories.update", {
            "repository": repository,
            "name": name,
            "url": url,
            "distributions": distributions,
            "disabled_pockets": disabled_pockets,
            "disabled_components": disabled_components,
            "disable_sources": disable_sources,
            "components": components,
            "arches": arches,
            "key": key,
            "enabled": enabled,
            "extra": extra,
        }, timeout)

    @checked
    def delete(self, repository: int | PackageRepository, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a package repository. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such package repository.
        """
        return self._client.invoke("PackageRepositories.delete", {"repository": repository}, timeout)


class AsyncPackageRepositories(Calls):
    """Manages the APT repositories that machines install packages from."""

    __slots__ = ()

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[PackageRepository]:
        """Lists all package repositories.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("PackageRepositories.list", {}, timeout)

    @checked
    async def get(
        self,
        repository: int | PackageRepository,
        *,
        timeout: float | timedelta | None = None,
    ) -> PackageRepository:
        """Gets a package repository.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such package repository.
        """
        return await self._client.invoke("PackageRepositories.get", {"repository": repository}, timeout)

    @checked
    async def create(
        self,
        name: str,
        url: str,
        *,
        distributions: str | Sequence[str] | None = None,
        disabled_pockets: str | Sequence[str] | None = None,
        disabled_components: str | Sequence[str] | None = None,
        disable_sources: bool | None = None,
        components: str | Sequence[str] | None = None,
        arches: str | Sequence[str] | None = None,
        key: str | None = None,
        enabled: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> PackageRepository:
        """Adds a package repository. Requires an administrator.

        Args:
            distributions: The distributions (releases) to use. Default: the machine's own release.
            disabled_pockets: The pockets to disable, such as `updates`.
            disabled_components: The components to disable, such as `multiverse`.
            disable_sources: Whether source packages (`deb-src`) are disabled.
            components: The components to enable, such as `main`.
            arches: The architectures that the repository supports.
            key: The GPG public key that verifies the repository.
            enabled: Whether the package repository is enabled. Default: true.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("PackageRepositories.create", {
            "name": name,
            "url": url,
            "distributions": distributions,
            "disabled_pockets": disabled_pockets,
            "disabled_components": disabled_components,
            "disable_sources": disable_sources,
            "components": components,
            "arches": arches,
            "key": key,
            "enabled": enabled,
            "extra": extra,
        }, timeout)

    @checked
    async def update(
        self,
        repository: int | PackageRepository,
        *,
        name: str | None = None,
        url: str | None = None,
        distributions: str | Sequence[str] | None = KEEP,
        disabled_pockets: str | Sequence[str] | None = KEEP,
        disabled_components: str | Sequence[str] | None = KEEP,
        disable_sources: bool | None = None,
        components: str | Sequence[str] | None = KEEP,
        arches: str | Sequence[str] | None = KEEP,
        key: str | None = KEEP,
        enabled: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> PackageRepository:
        """Updates a package repository. Requires an administrator.

        Args:
            name: The new name of the package repository.
            url: The URL of the repository.
            distributions: The distributions (releases) to use from the repository. `None` clears it.
            disabled_pockets: The pockets to disable, such as `updates`. `None` clears it.
            disabled_components: The components to disable, such as `multiverse`. `None` clears it.
            disable_sources: Whether source packages (`deb-src`) are disabled.
            components: The components to enable, such as `main`. `None` clears it.
            arches: The architectures that the repository supports. `None` clears it.
            key: The GPG public key that verifies the repository. `None` clears it.
            enabled: Whether the package repository is enabled.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such package repository.
        """
        return await self._client.invoke("PackageRepositories.update", {
            "repository": repository,
            "name": name,
            "url": url,
            "distributions": distributions,
            "disabled_pockets": disabled_pockets,
            "disabled_components": disabled_components,
            "disable_sources": disable_sources,
            "components": components,
            "arches": arches,
            "key": key,
            "enabled": enabled,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(self, repository: int | PackageRepository, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a package repository. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such package repository.
        """
        return await self._client.invoke("PackageRepositories.delete", {"repository": repository}, timeout)
