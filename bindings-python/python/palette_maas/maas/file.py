# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from datetime import timedelta

from .._calls import Calls, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model

__dir__ = _module_dir(__name__)


class File(Model):
    """A file that a user has stored in MAAS. Each user has a separate set of files."""

    __slots__ = ()

    @property
    def filename(self) -> str:
        """The file name. May contain slashes."""
        return self._get("filename")

    @property
    def anon_resource_uri(self) -> str:
        """A URI from which anyone can download the file without an API key."""
        return self._get("anon_resource_uri")

    @property
    def content(self) -> str | None:
        """The file content, base64-encoded. Not included in list results."""
        return self._get("content")

    @property
    def resource_uri(self) -> str:
        """The API path of the file."""
        return self._get("resource_uri")


class Files(Calls):
    """Manages the files that the current user has stored in MAAS."""

    __slots__ = ()

    @checked
    def list(self, prefix: str | None = None, *, timeout: float | timedelta | None = None) -> List[File]:
        """Lists your files, optionally only those whose names start with `prefix`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("Files.list", {"prefix": prefix}, timeout)

    @checked
    def get(self, filename: str | File, *, timeout: float | timedelta | None = None) -> File:
        """Gets a file with its base64-encoded content. Use `Files.read` to get the raw bytes.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such file.
        """
        return self._client.invoke("Files.get", {"filename": filename}, timeout)

    @checked
    def read(self, filename: str | File, *, timeout: float | timedelta | None = None) -> bytes:
        """Downloads the content of a file.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the file does not exist.
        """
        return self._client.invoke("Files.read", {"filename": filename}, timeout)

    @checked
    def read_by_key(self, key: str, *, timeout: float | timedelta | None = None) -> bytes:
        """Downloads a file without credentials, using the secret key in its `anon_resource_uri`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the file does not exist.
        """
        return self._client.invoke("Files.read_by_key", {"key": key}, timeout)

    @checked
    def create(self, filename: str, content: str | bytes, *, timeout: float | timedelta | None = None) -> None:
        """Uploads a file of at most 10 MiB. Replaces an existing file with the same name.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        self._client.invoke("Files.create", {"filename": filename, "content": content}, timeout)

    @checked
    def delete(self, filename: str | File, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a file. Returns whether it existed.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("Files.delete", {"filename": filename}, timeout)


class AsyncFiles(Calls):
    """Manages the files that the current user has stored in MAAS."""

    __slots__ = ()

    @checked
    async def list(self, prefix: str | None = None, *, timeout: float | timedelta | None = None) -> List[File]:
        """Lists your files, optionally only those whose names start with `prefix`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("Files.list", {"prefix": prefix}, timeout)

    @checked
    async def get(self, filename: str | File, *, timeout: float | timedelta | None = None) -> File:
        """Gets a file with its base64-encoded content. Use `Files.read` to get the raw bytes.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such file.
        """
        return await self._client.invoke("Files.get", {"filename": filename}, timeout)

    @checked
    async def read(self, filename: str | File, *, timeout: float | timedelta | None = None) -> bytes:
        """Downloads the content of a file.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the file does not exist.
        """
        return await self._client.invoke("Files.read", {"filename": filename}, timeout)

    @checked
    async def read_by_key(self, key: str, *, timeout: float | timedelta | None = None) -> bytes:
        """Downloads a file without credentials, using the secret key in its `anon_resource_uri`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the file does not exist.
        """
        return await self._client.invoke("Files.read_by_key", {"key": key}, timeout)

    @checked
    async def create(self, filename: str, content: str | bytes, *, timeout: float | timedelta | None = None) -> None:
        """Uploads a file of at most 10 MiB. Replaces an existing file with the same name.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        await self._client.invoke("Files.create", {"filename": filename, "content": content}, timeout)

    @checked
    async def delete(self, filename: str | File, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a file. Returns whether it existed.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("Files.delete", {"filename": filename}, timeout)
