# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Callable, Mapping
from datetime import datetime, timedelta
from typing import Any, Literal

from .._calls import Calls, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model, other_name
from .._native import ANY, WaitProgress

__dir__ = _module_dir(__name__)


BootResourceType = Literal["Synced", "Uploaded"]
"""The origin of a boot image.

A newer server may return other values.

* `Synced`: MAAS synced the image from a boot source.
* `Uploaded`: A user uploaded the image.
"""


class BootResource(Model):
    """A boot resource: an OS image that MAAS can deploy."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The ID of the boot image."""
        return self._get("id")

    @property
    def kind(self) -> BootResourceType:
        """Whether the image was synced from a boot source or uploaded."""
        return self._get("kind")

    @property
    def name(self) -> str:
        """The image name as OS and release, such as `ubuntu/jammy`. Uploaded images are listed without the `custom/`
        prefix.
        """
        return self._get("name")

    @property
    def architecture(self) -> str:
        """The architecture and subarchitecture, such as `amd64/ga-22.04`."""
        return self._get("architecture")

    @property
    def title(self) -> str:
        """The display title of the image."""
        return self._get("title")

    @property
    def subarches(self) -> str:
        """The subarchitectures that the image supports, separated by commas."""
        return self._get("subarches")

    @property
    def platform(self) -> str | None:
        """The hardware platform that the image is built for."""
        return self._get("platform")

    @property
    def supported_platforms(self) -> str | None:
        """The hardware platforms that the image supports, separated by commas."""
        return self._get("supported_platforms")

    @property
    def base_image(self) -> str | None:
        """For an uploaded image, the base image that provides its kernel."""
        return self._get("base_image")

    @property
    def last_deployed(self) -> datetime | None:
        """When the image was last deployed."""
        return self._get("last_deployed")

    @property
    def sets(self) -> dict[str, BootResourceSet]:
        """The versions of the image. Not included in list results."""
        return self._get("sets")

    @property
    def resource_uri(self) -> str:
        """The API path of the image."""
        return self._get("resource_uri")

    @other_name
    def deployed_as(self) -> str:
        """The name to pass as `distro_series`, such as `ubuntu/jammy` or `custom/golden`."""
        return self._get("deployed_as")

    @other_name
    def system_and_release(self) -> list[str]:
        """The OS and the release that deploy this image, such as `ubuntu` and `jammy`."""
        return self._get("system_and_release")

    @other_name
    def type(self) -> BootResourceType:
        """The same as `kind`."""
        return self.kind


class BootResourceFile(Model):
    """A file that is part of a boot image."""

    __slots__ = ()

    @property
    def filename(self) -> str:
        """The name of this file of the boot image."""
        return self._get("filename")

    @property
    def filetype(self) -> str:
        """The file type, such as `squashfs`, `boot-kernel` or `root-tgz`."""
        return self._get("filetype")

    @property
    def sha256(self) -> str:
        """The SHA-256 checksum of the file, in hexadecimal."""
        return self._get("sha256")

    @property
    def filename_on_disk(self) -> str | None:
        """The name under which MAAS stores the file on disk."""
        return self._get("filename_on_disk")

    @property
    def size(self) -> int:
        """The size of the file, in bytes."""
        return self._get("size")

    @property
    def complete(self) -> bool:
        """Whether MAAS has received the whole file."""
        return self._get("complete")

    @property
    def progress(self) -> float | None:
        """The transfer progress, in percent. `None` once the file is complete."""
        return self._get("progress")

    @property
    def upload_uri(self) -> str | None:
        """The URI to upload the next chunk to. `None` once the file is complete."""
        return self._get("upload_uri")


class BootResourceSet(Model):
    """One version of a boot image, with its files."""

    __slots__ = ()

    @property
    def version(self) -> str:
        """The version of the image, which is a date."""
        return self._get("version")

    @property
    def label(self) -> str:
        """The label of this image version, such as `stable`."""
        return self._get("label")

    @property
    def size(self) -> int:
        """The size of all files, in bytes."""
        return self._get("size")

    @property
    def complete(self) -> bool:
        """Whether MAAS has received all files of this image version."""
        return self._get("complete")

    @property
    def progress(self) -> float | None:
        """The transfer progress, in percent. `None` once all files are complete."""
        return self._get("progress")

    @property
    def files(self) -> dict[str, BootResourceFile]:
        """The files of this image version, keyed by name."""
        return self._get("files")


class BootResources(Calls):
    """Manages boot resources, the OS images that MAAS deploys."""

    __slots__ = ()

    @checked
    def list(
        self,
        *,
        kind: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> List[BootResource]:
        """Lists the images that match the filter.

        Args:
            kind: Only images of this type: `synced` or `uploaded`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("BootResources.list", {"kind": kind, "extra": extra}, timeout)

    @checked
    def get(self, boot_resource: int | BootResource, *, timeout: float | timedelta | None = None) -> BootResource:
        """Gets a boot image, including its files.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such boot resource.
        """
        return self._client.invoke("BootResources.get", {"boot_resource": boot_resource}, timeout)

    @checked
    def create(
        self,
        name: str,
        architecture: str,
        *,
        title: str | None = None,
        filetype: str | None = None,
        base_image: str | None = None,
        sha256: str | None = None,
        size: int | None = None,
        content: str | bytes | None = None,
        keep_old: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> BootResource:
        """Creates a custom image, such as `custom/golden`. Requires an administrator.

        Args:
            title: The display title of the image.
            filetype: The image format: `tgz` (the default), `tbz`, `txz`, `ddtgz`, `ddtbz`, `ddtxz`, `ddtar`, `ddbz2`,
                `ddgz`, `ddxz` or `ddraw`.
            base_image: The base image that provides the kernel, such as `ubuntu/jammy`. Requires version 3.1 or later.
            sha256: The SHA-256 checksum of the image, in hexadecimal.
            size: The size of the image, in bytes.
            content: The image content, up to 10 MiB. Use `upload` to send a larger image in chunks. Supported up to
                version 3.7.
            keep_old: Keep the earlier versions of an image of this name. Default: `false`, so MAAS deletes them at
                once.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if a field is invalid. The error names the field.
        """
        return self._client.invoke("BootResources.create", {
            "name": name,
            "architecture": architecture,
            "title": title,
            "filetype": filetype,
            "base_image": base_image,
            "sha256": sha256,
            "size": size,
            "content": content,
            "keep_old": keep_old,
            "extra": extra,
        }, timeout)

    @checked
    def upload_part(
        self,
        boot_resource: int | BootResource,
        file: int,
        content: str | bytes,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Appends a chunk of at most 10 MiB to an image file. Chunks have no offset, so send each chunk exactly once
        and in order. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the file is already complete or its checksum does not match.
        """
        self._client.invoke("BootResources.upload_part", {
            "boot_resource": boot_resource,
            "file": file,
            "content": content,
        }, timeout)

    @checked
    def delete(self, boot_resource: int | BootResource, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes an image. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such boot resource.
        """
        return self._client.invoke("BootResources.delete", {"boot_resource": boot_resource}, timeout)

    @checked
    def start_import(self, *, timeout: float | timedelta | None = None) -> None:
        """Starts importing images from the boot sources. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        self._client.invoke("BootResources.start_import", {}, timeout)

    @checked
    def stop_import(self, *, timeout: float | timedelta | None = None) -> None:
        """Stops the image import that is in progress. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        self._client.invoke("BootResources.stop_import", {}, timeout)

    @checked
    def is_importing(self, *, timeout: float | timedelta | None = None) -> bool:
        """Checks whether an image import is in progress.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("BootResources.is_importing", {}, timeout)

    @checked
    def upload(
        self,
        name: str,
        architecture: str,
        path: str,
        *,
        title: str | None = None,
        filetype: str | None = None,
        base_image: str | None = None,
        sha256: str | None = None,
        keep_old: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> BootResource:
        """Uploads a custom image from a file. Requires admin permissions.

        For example, use the name `custom/golden` and the architecture `amd64/generic`. An interrupted upload is
        resumed. If MAAS already has the image with the same content, that image is returned unchanged. Other content
        becomes a new version of the image. The call returns once every region controller has a complete copy.

        Args:
            title: The display title of the image.
            filetype: The image format: `tgz` (the default), `tbz`, `txz`, `ddtgz`, `ddtbz`, `ddtxz`, `ddtar`, `ddbz2`,
                `ddgz`, `ddxz` or `ddraw`.
            base_image: The base image that provides the kernel, such as `ubuntu/jammy`. Requires version 3.1 or later.
            sha256: The expected SHA-256 checksum, in hexadecimal. An image with another checksum is not uploaded.
            keep_old: Keep the earlier versions of an image of this name, so that it stays usable if the upload is
                interrupted. They use disk space until you delete the image. With `false`, MAAS deletes them before the
                upload. Default: `true`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `InvalidInputError` if the file cannot be read. `BadRequestError` if MAAS rejects the name, architecture or
                file type.
        """
        return self._client.invoke("BootResources.upload", {
            "name": name,
            "architecture": architecture,
            "path": path,
            "title": title,
            "filetype": filetype,
            "base_image": base_image,
            "sha256": sha256,
            "keep_old": keep_old,
            "extra": extra,
        }, timeout)

    @checked
    def wait_imported(
        self,
        *,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> None:
        """Waits until the image import has finished. MAAS begins an import only after it has responded to the request,
        so the wait lasts up to ten seconds even if no import runs.

        Args:
            timeout: Maximum time to wait, in seconds. With 0, the call polls once. Default: 1 hour, unless stated
                above.
            min_delay: Initial delay between polls, in seconds. The delay grows while the state is unchanged. Default:
                5.
            max_delay: Maximum delay between polls, in seconds. Default: 30.
            on_progress: Function to call after each poll. If it raises an exception, the wait ends.

        Raises:
            `TimeoutError` if the wait times out. `CancelledError` if it is cancelled.
        """
        self._client.invoke("BootResources.wait_imported", {
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)


class AsyncBootResources(Calls):
    """Manages boot resources, the OS images that MAAS deploys."""

    __slots__ = ()

    @checked
    async def list(
        self,
        *,
        kind: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> List[BootResource]:
        """Lists the images that match the filter.

        Args:
            kind: Only images of this type: `synced` or `uploaded`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("BootResources.list", {"kind": kind, "extra": extra}, timeout)

    @checked
    async def get(self, boot_resource: int | BootResource, *, timeout: float | timedelta | None = None) -> BootResource:
        """Gets a boot image, including its files.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such boot resource.
        """
        return await self._client.invoke("BootResources.get", {"boot_resource": boot_resource}, timeout)

    @checked
    async def create(
        self,
        name: str,
        architecture: str,
        *,
        title: str | None = None,
        filetype: str | None = None,
        base_image: str | None = None,
        sha256: str | None = None,
        size: int | None = None,
        content: str | bytes | None = None,
        keep_old: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> BootResource:
        """Creates a custom image, such as `custom/golden`. Requires an administrator.

        Args:
            title: The display title of the image.
            filetype: The image format: `tgz` (the default), `tbz`, `txz`, `ddtgz`, `ddtbz`, `ddtxz`, `ddtar`, `ddbz2`,
                `ddgz`, `ddxz` or `ddraw`.
            base_image: The base image that provides the kernel, such as `ubuntu/jammy`. Requires version 3.1 or later.
            sha256: The SHA-256 checksum of the image, in hexadecimal.
            size: The size of the image, in bytes.
            content: The image content, up to 10 MiB. Use `upload` to send a larger image in chunks. Supported up to
                version 3.7.
            keep_old: Keep the earlier versions of an image of this name. Default: `false`, so MAAS deletes them at
                once.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if a field is invalid. The error names the field.
        """
        return await self._client.invoke("BootResources.create", {
            "name": name,
            "architecture": architecture,
            "title": title,
            "filetype": filetype,
            "base_image": base_image,
            "sha256": sha256,
            "size": size,
            "content": content,
            "keep_old": keep_old,
            "extra": extra,
        }, timeout)

    @checked
    async def upload_part(
        self,
        boot_resource: int | BootResource,
        file: int,
        content: str | bytes,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Appends a chunk of at most 10 MiB to an image file. Chunks have no offset, so send each chunk exactly once
        and in order. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the file is already complete or its checksum does not match.
        """
        await self._client.invoke("BootResources.upload_part", {
            "boot_resource": boot_resource,
            "file": file,
            "content": content,
        }, timeout)

    @checked
    async def delete(self, boot_resource: int | BootResource, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes an image. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such boot resource.
        """
        return await self._client.invoke("BootResources.delete", {"boot_resource": boot_resource}, timeout)

    @checked
    async def start_import(self, *, timeout: float | timedelta | None = None) -> None:
        """Starts importing images from the boot sources. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        await self._client.invoke("BootResources.start_import", {}, timeout)

    @checked
    async def stop_import(self, *, timeout: float | timedelta | None = None) -> None:
        """Stops the image import that is in progress. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        await self._client.invoke("BootResources.stop_import", {}, timeout)

    @checked
    async def is_importing(self, *, timeout: float | timedelta | None = None) -> bool:
        """Checks whether an image import is in progress.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("BootResources.is_importing", {}, timeout)

    @checked
    async def upload(
        self,
        name: str,
        architecture: str,
        path: str,
        *,
        title: str | None = None,
        filetype: str | None = None,
        base_image: str | None = None,
        sha256: str | None = None,
        keep_old: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> BootResource:
        """Uploads a custom image from a file. Requires admin permissions.

        For example, use the name `custom/golden` and the architecture `amd64/generic`. An interrupted upload is
        resumed. If MAAS already has the image with the same content, that image is returned unchanged. Other content
        becomes a new version of the image. The call returns once every region controller has a complete copy.

        Args:
            title: The display title of the image.
            filetype: The image format: `tgz` (the default), `tbz`, `txz`, `ddtgz`, `ddtbz`, `ddtxz`, `ddtar`, `ddbz2`,
                `ddgz`, `ddxz` or `ddraw`.
            base_image: The base image that provides the kernel, such as `ubuntu/jammy`. Requires version 3.1 or later.
            sha256: The expected SHA-256 checksum, in hexadecimal. An image with another checksum is not uploaded.
            keep_old: Keep the earlier versions of an image of this name, so that it stays usable if the upload is
                interrupted. They use disk space until you delete the image. With `false`, MAAS deletes them before the
                upload. Default: `true`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `InvalidInputError` if the file cannot be read. `BadRequestError` if MAAS rejects the name, architecture or
                file type.
        """
        return await self._client.invoke("BootResources.upload", {
            "name": name,
            "architecture": architecture,
            "path": path,
            "title": title,
            "filetype": filetype,
            "base_image": base_image,
            "sha256": sha256,
            "keep_old": keep_old,
            "extra": extra,
        }, timeout)

    @checked
    async def wait_imported(
        self,
        *,
        timeout: float | timedelta | None = None,
        min_delay: float | timedelta | None = None,
        max_delay: float | timedelta | None = None,
        on_progress: Callable[[WaitProgress], object] | None = None,
    ) -> None:
        """Waits until the image import has finished. MAAS begins an import only after it has responded to the request,
        so the wait lasts up to ten seconds even if no import runs.

        Args:
            timeout: Maximum time to wait, in seconds. With 0, the call polls once. Default: 1 hour, unless stated
                above.
            min_delay: Initial delay between polls, in seconds. The delay grows while the state is unchanged. Default:
                5.
            max_delay: Maximum delay between polls, in seconds. Default: 30.
            on_progress: Function or coroutine function to call after each poll. If it raises an exception, the wait
                ends.

        Raises:
            `TimeoutError` if the wait times out. `CancelledError` if it is cancelled.
        """
        await self._client.invoke("BootResources.wait_imported", {
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)
