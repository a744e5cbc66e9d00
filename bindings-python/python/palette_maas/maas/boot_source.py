# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any

from .._calls import Calls, Handle, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model

__dir__ = _module_dir(__name__)


class BootSource(Model):
    """A boot source: a mirror that MAAS imports OS images from."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The ID of the boot source."""
        return self._get("id")

    @property
    def name(self) -> str:
        """The name of the boot source. Empty before MAAS 3.8."""
        return self._get("name")

    @property
    def url(self) -> str:
        """The URL of the image mirror."""
        return self._get("url")

    @property
    def priority(self) -> int | None:
        """The priority that decides which boot source MAAS tries first. Not set before MAAS 3.8."""
        return self._get("priority")

    @property
    def enabled(self) -> bool | None:
        """Whether MAAS imports images from this source. Not set before MAAS 3.8."""
        return self._get("enabled")

    @property
    def keyring_filename(self) -> str:
        """The path, on the region controller, of the GPG keyring that verifies the images."""
        return self._get("keyring_filename")

    @property
    def keyring_data(self) -> str:
        """The GPG keyring that verifies the images, base64-encoded."""
        return self._get("keyring_data")

    @property
    def skip_keyring_verification(self) -> bool | None:
        """Whether MAAS skips verifying image signatures. Not set before MAAS 3.8."""
        return self._get("skip_keyring_verification")

    @property
    def created(self) -> datetime | None:
        """When the boot source was created."""
        return self._get("created")

    @property
    def updated(self) -> datetime | None:
        """When the boot source was last modified."""
        return self._get("updated")

    @property
    def resource_uri(self) -> str:
        """The API path of the boot source."""
        return self._get("resource_uri")


class BootSourceSelection(Model):
    """A selection of images that MAAS imports from a boot source."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The ID of the image selection."""
        return self._get("id")

    @property
    def boot_source_id(self) -> int:
        """The ID of the boot source."""
        return self._get("boot_source_id")

    @property
    def os(self) -> str:
        """The operating system, such as `ubuntu`."""
        return self._get("os")

    @property
    def release(self) -> str:
        """The OS release, such as `jammy`."""
        return self._get("release")

    @property
    def arches(self) -> list[str]:
        """The architectures to import, such as `amd64`. `*` means all."""
        return self._get("arches")

    @property
    def subarches(self) -> list[str]:
        """The subarchitectures to import, such as `ga-22.04`. `*` means all."""
        return self._get("subarches")

    @property
    def labels(self) -> list[str]:
        """The image labels to import, such as `stable`. `*` means all."""
        return self._get("labels")

    @property
    def resource_uri(self) -> str:
        """The API path of the selection."""
        return self._get("resource_uri")


class BootSourceSelections(Handle):
    """Manages which images MAAS imports from a boot source."""

    __slots__ = ()

    _definition = "BootSourceSelections"

    @property
    def boot_source(self) -> str:
        """The identifier of the `BootSource`."""
        return self._keys["boot_source"]

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[BootSourceSelection]:
        """Lists the image selections of the boot source. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such boot source selection.
        """
        return self._client.invoke("BootSourceSelections.list", {"boot_source": self.boot_source}, timeout)

    @checked
    def get(
        self,
        selection: int | BootSourceSelection,
        *,
        timeout: float | timedelta | None = None,
    ) -> BootSourceSelection:
        """Gets an image selection of the boot source. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such boot source selection.
        """
        return self._client.invoke("BootSourceSelections.get", {
            "boot_source": self.boot_source,
            "selection": selection,
        }, timeout)

    @checked
    def create(
        self,
        *,
        os: str | None = None,
        release: str | None = None,
        arches: str | Sequence[str] | None = None,
        subarches: str | Sequence[str] | None = None,
        labels: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> BootSourceSelection:
        """Selects images to import. Call `boot_resources().start_import()` to download them. Requires an administrator.

        Args:
            os: The operating system, such as `ubuntu`.
            release: The OS release, such as `jammy`.
            arches: The architectures to import. Default: all.
            subarches: The subarchitectures to import. Default: all.
            labels: The image labels to import. Default: all.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the boot source does not offer these images.
        """
        return self._client.invoke("BootSourceSelections.create", {
            "boot_source": self.boot_source,
            "os": os,
            "release": release,
            "arches": arches,
            "subarches": subarches,
            "labels": labels,
            "extra": extra,
        }, timeout)

    @checked
    def update(
        self,
        selection: int | BootSourceSelection,
        *,
        os: str | None = None,
        release: str | None = None,
        arches: str | Sequence[str] | None = None,
        subarches: str | Sequence[str] | None = None,
        labels: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> BootSourceSelection:
        """Updates an image selection of the boot source. Requires an administrator.

        Args:
            os: The operating system, such as `ubuntu`.
            release: The OS release, such as `jammy`.
            arches: The architectures to import. Default: all.
            subarches: The subarchitectures to import. Default: all.
            labels: The image labels to import. Default: all.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such boot source selection.
        """
        return self._client.invoke("BootSourceSelections.update", {
            "boot_source": self.boot_source,
            "selection": selection,
            "os": os,
            "release": release,
            "arches": arches,
            "subarches": subarches,
            "labels": labels,
            "extra": extra,
        }, timeout)

    @checked
    def delete(self, selection: int | BootSourceSelection, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a selection. The next import removes its images. Returns whether the selection existed. Requires an
        administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such boot source selection.
        """
        return self._client.invoke("BootSourceSelections.delete", {
            "boot_source": self.boot_source,
            "selection": selection,
        }, timeout)


class AsyncBootSourceSelections(Handle):
    """Manages which images MAAS imports from a boot source."""

    __slots__ = ()

    _definition = "BootSourceSelections"

    @property
    def boot_source(self) -> str:
        """The identifier of the `BootSource`."""
        return self._keys["boot_source"]

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[BootSourceSelection]:
        """Lists the image selections of the boot source. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such boot source selection.
        """
        return await self._client.invoke("BootSourceSelections.list", {"boot_source": self.boot_source}, timeout)

    @checked
    async def get(
        self,
        selection: int | BootSourceSelection,
        *,
        timeout: float | timedelta | None = None,
    ) -> BootSourceSelection:
        """Gets an image selection of the boot source. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such boot source selection.
        """
        return await self._client.invoke("BootSourceSelections.get", {
            "boot_source": self.boot_source,
            "selection": selection,
        }, timeout)

    @checked
    async def create(
        self,
        *,
        os: str | None = None,
        release: str | None = None,
        arches: str | Sequence[str] | None = None,
        subarches: str | Sequence[str] | None = None,
        labels: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> BootSourceSelection:
        """Selects images to import. Call `boot_resources().start_import()` to download them. Requires an administrator.

        Args:
            os: The operating system, such as `ubuntu`.
            release: The OS release, such as `jammy`.
            arches: The architectures to import. Default: all.
            subarches: The subarchitectures to import. Default: all.
            labels: The image labels to import. Default: all.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the boot source does not offer these images.
        """
        return await self._client.invoke("BootSourceSelections.create", {
            "boot_source": self.boot_source,
            "os": os,
            "release": release,
            "arches": arches,
            "subarches": subarches,
            "labels": labels,
            "extra": extra,
        }, timeout)

    @checked
    async def update(
        self,
        selection: int | BootSourceSelection,
        *,
        os: str | None = None,
        release: str | None = None,
        arches: str | Sequence[str] | None = None,
        subarches: str | Sequence[str] | None = None,
        labels: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> BootSourceSelection:
        """Updates an image selection of the boot source. Requires an administrator.

        Args:
            os: The operating system, such as `ubuntu`.
            release: The OS release, such as `jammy`.
            arches: The architectures to import. Default: all.
            subarches: The subarchitectures to import. Default: all.
            labels: The image labels to import. Default: all.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such boot source selection.
        """
        return await self._client.invoke("BootSourceSelections.update", {
            "boot_source": self.boot_source,
            "selection": selection,
            "os": os,
            "release": release,
            "arches": arches,
            "subarches": subarches,
            "labels": labels,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(self, selection: int | BootSourceSelection, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a selection. The next import removes its images. Returns whether the selection existed. Requires an
        administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such boot source selection.
        """
        return await self._client.invoke("BootSourceSelections.delete", {
            "boot_source": self.boot_source,
            "selection": selection,
        }, timeout)


class BootSources(Calls):
    """Manages boot sources, the mirrors that MAAS imports images from."""

    __slots__ = ()

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[BootSource]:
        """Lists all boot sources. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("BootSources.list", {}, timeout)

    @checked
    def get(self, boot_source: int | BootSource, *, timeout: float | timedelta | None = None) -> BootSource:
        """Gets a boot source. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such boot source.
        """
        return self._client.invoke("BootSources.get", {"boot_source": boot_source}, timeout)

    @checked
    def create(
        self,
        url: str,
        *,
        keyring_filename: str | None = None,
        keyring_data: str | bytes | None = None,
        name: str | None = None,
        priority: int | None = None,
        enabled: bool | None = None,
        skip_keyring_verification: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> BootSource:
        """Adds a boot source from which MAAS imports images. Requires an administrator.

        Args:
            keyring_filename: The path, on the region controller, of the GPG keyring that verifies the images.
            keyring_data: The contents of the GPG keyring that verifies the images.
            name: The name of the boot source. Requires version 3.8 or later.
            priority: The priority that decides which boot source MAAS tries first. Requires version 3.8 or later.
            enabled: Whether MAAS imports images from this source. Requires version 3.8 or later.
            skip_keyring_verification: Whether to skip verifying image signatures. Requires version 3.8 or later.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("BootSources.create", {
            "url": url,
            "keyring_filename": keyring_filename,
            "keyring_data": keyring_data,
            "name": name,
            "priority": priority,
            "enabled": enabled,
            "skip_keyring_verification": skip_keyring_verification,
            "extra": extra,
        }, timeout)

    @checked
    def update(
        self,
        boot_source: int | BootSource,
        *,
        url: str | None = None,
        keyring_filename: str | None = None,
        keyring_data: str | bytes | None = None,
        name: str | None = None,
        priority: int | None = None,
        enabled: bool | None = None,
        skip_keyring_verification: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> BootSource:
        """Updates a boot source. Requires admin permissions.

        Args:
            url: The URL of the image mirror.
            keyring_filename: The path, on the region controller, of the GPG keyring that verifies the images.
            keyring_data: The contents of the GPG keyring that verifies the images.
            name: The name of the boot source. Requires version 3.8 or later.
            priority: The priority that decides which boot source MAAS tries first. Requires version 3.8 or later.
            enabled: Whether MAAS imports images from this source. Requires version 3.8 or later.
            skip_keyring_verification: Whether to skip verifying image signatures. Requires version 3.8 or later.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the boot source does not exist. `ServerError` if you set a keyring file on a source that
                has stored keyring data; recreate the source instead.
        """
        return self._client.invoke("BootSources.update", {
            "boot_source": boot_source,
            "url": url,
            "keyring_filename": keyring_filename,
            "keyring_data": keyring_data,
            "name": name,
            "priority": priority,
            "enabled": enabled,
            "skip_keyring_verification": skip_keyring_verification,
            "extra": extra,
        }, timeout)

    @checked
    def delete(self, boot_source: int | BootSource, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a boot source. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such boot source.
        """
        return self._client.invoke("BootSources.delete", {"boot_source": boot_source}, timeout)


class AsyncBootSources(Calls):
    """Manages boot sources, the mirrors that MAAS imports images from."""

    __slots__ = ()

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[BootSource]:
        """Lists all boot sources. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("BootSources.list", {}, timeout)

    @checked
    async def get(self, boot_source: int | BootSource, *, timeout: float | timedelta | None = None) -> BootSource:
        """Gets a boot source. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such boot source.
        """
        return await self._client.invoke("BootSources.get", {"boot_source": boot_source}, timeout)

    @checked
    async def create(
        self,
        url: str,
        *,
        keyring_filename: str | None = None,
        keyring_data: str | bytes | None = None,
        name: str | None = None,
        priority: int | None = None,
        enabled: bool | None = None,
        skip_keyring_verification: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> BootSource:
        """Adds a boot source from which MAAS imports images. Requires an administrator.

        Args:
            keyring_filename: The path, on the region controller, of the GPG keyring that verifies the images.
            keyring_data: The contents of the GPG keyring that verifies the images.
            name: The name of the boot source. Requires version 3.8 or later.
            priority: The priority that decides which boot source MAAS tries first. Requires version 3.8 or later.
            enabled: Whether MAAS imports images from this source. Requires version 3.8 or later.
            skip_keyring_verification: Whether to skip verifying image signatures. Requires version 3.8 or later.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("BootSources.create", {
            "url": url,
            "keyring_filename": keyring_filename,
            "keyring_data": keyring_data,
            "name": name,
            "priority": priority,
            "enabled": enabled,
            "skip_keyring_verification": skip_keyring_verification,
            "extra": extra,
        }, timeout)

    @checked
    async def update(
        self,
        boot_source: int | BootSource,
        *,
        url: str | None = None,
        keyring_filename: str | None = None,
        keyring_data: str | bytes | None = None,
        name: str | None = None,
        priority: int | None = None,
        enabled: bool | None = None,
        skip_keyring_verification: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> BootSource:
        """Updates a boot source. Requires admin permissions.

        Args:
            url: The URL of the image mirror.
            keyring_filename: The path, on the region controller, of the GPG keyring that verifies the images.
            keyring_data: The contents of the GPG keyring that verifies the images.
            name: The name of the boot source. Requires version 3.8 or later.
            priority: The priority that decides which boot source MAAS tries first. Requires version 3.8 or later.
            enabled: Whether MAAS imports images from this source. Requires version 3.8 or later.
            skip_keyring_verification: Whether to skip verifying image signatures. Requires version 3.8 or later.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the boot source does not exist. `ServerError` if you set a keyring file on a source that
                has stored keyring data; recreate the source instead.
        """
        return await self._client.invoke("BootSources.update", {
            "boot_source": boot_source,
            "url": url,
            "keyring_filename": keyring_filename,
            "keyring_data": keyring_data,
            "name": name,
            "priority": priority,
            "enabled": enabled,
            "skip_keyring_verification": skip_keyring_verification,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(self, boot_source: int | BootSource, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a boot source. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such boot source.
        """
        return await self._client.invoke("BootSources.delete", {"boot_source": boot_source}, timeout)
