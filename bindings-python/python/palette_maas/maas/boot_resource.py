# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Callable, Mapping
from datetime import datetime, timedelta
from typing import Any, Literal

from .._calls import Calls, checked
from .._model import Model, other_name
from .._native import ANY, List, WaitProgress


BootResourceType = Literal["Synced", "Uploaded"]
"""Where an image came from.

A newer server may know more of them.

* `Synced`: A boot source.
* `Uploaded`: A user.
"""


class BootResource(Model):
    """An image that machines are installed with."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The number."""
        return self._get("id")

    @property
    def kind(self) -> BootResourceType:
        """Where it came from."""
        return self._get("kind")

    @property
    def name(self) -> str:
        """The name: operating system and release (`ubuntu/jammy`), or that of an uploaded image without `custom/`."""
        return self._get("name")

    @property
    def architecture(self) -> str:
        """The architecture with the kind of hardware, e.g. `amd64/ga-22.04`."""
        return self._get("architecture")

    @property
    def title(self) -> str:
        """The title."""
        return self._get("title")

    @property
    def subarches(self) -> str:
        """The kinds of hardware that it supports, separated by commas."""
        return self._get("subarches")

    @property
    def platform(self) -> str | None:
        """The platform."""
        return self._get("platform")

    @property
    def supported_platforms(self) -> str | None:
        """The platforms that it supports, separated by commas."""
        return self._get("supported_platforms")

    @property
    def base_image(self) -> str | None:
        """The image whose kernel an uploaded one uses."""
        return self._get("base_image")

    @property
    def last_deployed(self) -> datetime | None:
        """When it was last used."""
        return self._get("last_deployed")

    @property
    def sets(self) -> dict[str, BootResourceSet]:
        """Its versions; not in lists."""
        return self._get("sets")

    @property
    def resource_uri(self) -> str:
        """Its path on the server."""
        return self._get("resource_uri")

    @other_name
    def type(self) -> BootResourceType:
        """The same as `kind`."""
        return self.kind


class BootResourceFile(Model):
    """A file of an image."""

    __slots__ = ()

    @property
    def filename(self) -> str:
        """The name."""
        return self._get("filename")

    @property
    def filetype(self) -> str:
        """What it is, e.g. `squashfs`, `boot-kernel`, `root-tgz`."""
        return self._get("filetype")

    @property
    def sha256(self) -> str:
        """The SHA-256 of its content, in hexadecimal digits."""
        return self._get("sha256")

    @property
    def filename_on_disk(self) -> str | None:
        """The name under which the server keeps it."""
        return self._get("filename_on_disk")

    @property
    def size(self) -> int:
        """The size, in bytes."""
        return self._get("size")

    @property
    def complete(self) -> bool:
        """Whether all of it is there."""
        return self._get("complete")

    @property
    def progress(self) -> float | None:
        """How much of it is there, in percent; `None` if all of it is."""
        return self._get("progress")

    @property
    def upload_uri(self) -> str | None:
        """Where its next part goes; `None` if all of it is there."""
        return self._get("upload_uri")


class BootResourceSet(Model):
    """A version of an image."""

    __slots__ = ()

    @property
    def version(self) -> str:
        """The version: the day on which it came."""
        return self._get("version")

    @property
    def label(self) -> str:
        """The label, e.g. `stable`."""
        return self._get("label")

    @property
    def size(self) -> int:
        """The size of all files, in bytes."""
        return self._get("size")

    @property
    def complete(self) -> bool:
        """Whether all of it is there."""
        return self._get("complete")

    @property
    def progress(self) -> float | None:
        """How much of it is there, in percent; `None` if all of it is."""
        return self._get("progress")

    @property
    def files(self) -> dict[str, BootResourceFile]:
        """The files, by name."""
        return self._get("files")


class BootResources(Calls):
    """Images that machines are installed with."""

    __slots__ = ()

    @checked
    def list(
        self,
        *,
        kind: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> List[BootResource]:
        """The images that the filter lets through.

        Args:
            kind: `synced` or `uploaded`.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("BootResources.list", {"kind": kind, "extra": extra}, timeout)

    @checked
    def get(self, boot_resource: int | BootResource, *, timeout: float | timedelta | None = None) -> BootResource:
        """One image with its files.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> BootResource:
        """Adds an image of the user's own, e.g. `custom/golden`. Needs an administrator.

        Args:
            title: The title.
            filetype: `tgz` (the default), `tbz`, `txz`, `ddtgz`, `ddtbz`, `ddtxz`, `ddtar`, `ddbz2`, `ddgz`, `ddxz` or
                `ddraw`.
            base_image: The image whose kernel it uses, e.g. `ubuntu/jammy`.
            sha256: The SHA-256 of the content, in hexadecimal digits.
            size: The size of the content, in bytes.
            content: The content itself, if it has at most 10 MiB. Else it is sent in parts, as `upload` does. Only
                versions up to 3.7 know it.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` names the refused fields.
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
        """Appends a part of at most 10 MiB to a file of an image. Parts carry no place: each is sent once, in order.
        Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` if the file is complete, or its hash is another one.
        """
        self._client.invoke("BootResources.upload_part", {
            "boot_resource": boot_resource,
            "file": file,
            "content": content,
        }, timeout)

    @checked
    def delete(self, boot_resource: int | BootResource, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes an image. Answers whether there was one. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such boot resource.
        """
        return self._client.invoke("BootResources.delete", {"boot_resource": boot_resource}, timeout)

    @checked
    def start_import(self, *, timeout: float | timedelta | None = None) -> None:
        """Begins to get images from the boot sources. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        self._client.invoke("BootResources.start_import", {}, timeout)

    @checked
    def stop_import(self, *, timeout: float | timedelta | None = None) -> None:
        """Stops the import of images. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        self._client.invoke("BootResources.stop_import", {}, timeout)

    @checked
    def is_importing(self, *, timeout: float | timedelta | None = None) -> bool:
        """Whether images are being imported.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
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
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> BootResource:
        """Uploads an image from a file, e.g. `custom/golden` for `amd64/generic`. An upload that was broken off is gone
        on with; an image that is there already with this content is answered as it is. Needs an administrator.

        Args:
            title: The title.
            filetype: `tgz` (the default), `tbz`, `txz`, `ddtgz`, `ddtbz`, `ddtxz`, `ddtar`, `ddbz2`, `ddgz`, `ddxz` or
                `ddraw`.
            base_image: The image whose kernel it uses, e.g. `ubuntu/jammy`.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `InvalidInputError` if the file cannot be read, `BadRequestError` if the server refuses name, architecture
                or type.
        """
        return self._client.invoke("BootResources.upload", {
            "name": name,
            "architecture": architecture,
            "path": path,
            "title": title,
            "filetype": filetype,
            "base_image": base_image,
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
        """Waits until the import of images has ended.

        Args:
            timeout: The longest wait, in seconds; 0 polls once. Default 1 hour.
            min_delay: The delay after the first poll, in seconds; it grows while nothing changes. Default 5.
            max_delay: The longest delay between polls, in seconds. Default 30.
            on_progress: Is called after each poll. What it raises ends the wait.

        Raises:
            `TimeoutError`, `CancelledError`.
        """
        self._client.invoke("BootResources.wait_imported", {
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)


class AsyncBootResources(Calls):
    """Images that machines are installed with."""

    __slots__ = ()

    @checked
    async def list(
        self,
        *,
        kind: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> List[BootResource]:
        """The images that the filter lets through.

        Args:
            kind: `synced` or `uploaded`.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("BootResources.list", {"kind": kind, "extra": extra}, timeout)

    @checked
    async def get(self, boot_resource: int | BootResource, *, timeout: float | timedelta | None = None) -> BootResource:
        """One image with its files.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> BootResource:
        """Adds an image of the user's own, e.g. `custom/golden`. Needs an administrator.

        Args:
            title: The title.
            filetype: `tgz` (the default), `tbz`, `txz`, `ddtgz`, `ddtbz`, `ddtxz`, `ddtar`, `ddbz2`, `ddgz`, `ddxz` or
                `ddraw`.
            base_image: The image whose kernel it uses, e.g. `ubuntu/jammy`.
            sha256: The SHA-256 of the content, in hexadecimal digits.
            size: The size of the content, in bytes.
            content: The content itself, if it has at most 10 MiB. Else it is sent in parts, as `upload` does. Only
                versions up to 3.7 know it.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` names the refused fields.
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
        """Appends a part of at most 10 MiB to a file of an image. Parts carry no place: each is sent once, in order.
        Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` if the file is complete, or its hash is another one.
        """
        await self._client.invoke("BootResources.upload_part", {
            "boot_resource": boot_resource,
            "file": file,
            "content": content,
        }, timeout)

    @checked
    async def delete(self, boot_resource: int | BootResource, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes an image. Answers whether there was one. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such boot resource.
        """
        return await self._client.invoke("BootResources.delete", {"boot_resource": boot_resource}, timeout)

    @checked
    async def start_import(self, *, timeout: float | timedelta | None = None) -> None:
        """Begins to get images from the boot sources. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        await self._client.invoke("BootResources.start_import", {}, timeout)

    @checked
    async def stop_import(self, *, timeout: float | timedelta | None = None) -> None:
        """Stops the import of images. Needs an administrator.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        await self._client.invoke("BootResources.stop_import", {}, timeout)

    @checked
    async def is_importing(self, *, timeout: float | timedelta | None = None) -> bool:
        """Whether images are being imported.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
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
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> BootResource:
        """Uploads an image from a file, e.g. `custom/golden` for `amd64/generic`. An upload that was broken off is gone
        on with; an image that is there already with this content is answered as it is. Needs an administrator.

        Args:
            title: The title.
            filetype: `tgz` (the default), `tbz`, `txz`, `ddtgz`, `ddtbz`, `ddtxz`, `ddtar`, `ddbz2`, `ddgz`, `ddxz` or
                `ddraw`.
            base_image: The image whose kernel it uses, e.g. `ubuntu/jammy`.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `InvalidInputError` if the file cannot be read, `BadRequestError` if the server refuses name, architecture
                or type.
        """
        return await self._client.invoke("BootResources.upload", {
            "name": name,
            "architecture": architecture,
            "path": path,
            "title": title,
            "filetype": filetype,
            "base_image": base_image,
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
        """Waits until the import of images has ended.

        Args:
            timeout: The longest wait, in seconds; 0 polls once. Default 1 hour.
            min_delay: The delay after the first poll, in seconds; it grows while nothing changes. Default 5.
            max_delay: The longest delay between polls, in seconds. Default 30.
            on_progress: Is called after each poll, and awaited if it is a coroutine function. What it raises ends the
                wait.

        Raises:
            `TimeoutError`, `CancelledError`.
        """
        await self._client.invoke("BootResources.wait_imported", {
            "timeout": timeout,
            "min_delay": min_delay,
            "max_delay": max_delay,
        }, on_progress=on_progress)
