# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from datetime import timedelta

from .._calls import Calls, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model

__dir__ = _module_dir(__name__)


class SshKey(Model):
    """An SSH public key. MAAS installs it on the machines that its owner deploys."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The ID of the SSH key."""
        return self._get("id")

    @property
    def key(self) -> str:
        """The public key, in `authorized_keys` format."""
        return self._get("key")

    @property
    def keysource(self) -> str:
        """The account that the key was imported from, such as `lp:name`. Empty if the key was uploaded."""
        return self._get("keysource")

    @property
    def resource_uri(self) -> str:
        """The API path of the SSH key."""
        return self._get("resource_uri")


class SshKeys(Calls):
    """Manages the current user's SSH keys."""

    __slots__ = ()

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[SshKey]:
        """Lists your SSH keys.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("SshKeys.list", {}, timeout)

    @checked
    def get(self, ssh_key: int | SshKey, *, timeout: float | timedelta | None = None) -> SshKey:
        """Gets an SSH key.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such ssh key.
        """
        return self._client.invoke("SshKeys.get", {"ssh_key": ssh_key}, timeout)

    @checked
    def create(self, key: str, *, timeout: float | timedelta | None = None) -> SshKey:
        """Adds an SSH public key in `authorized_keys` format.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the key is invalid. `AlreadyExistsError` if you have already added it.
        """
        return self._client.invoke("SshKeys.create", {"key": key}, timeout)

    @checked
    def import_from(self, keysource: str, *, timeout: float | timedelta | None = None) -> List[SshKey]:
        """Imports SSH keys from a Launchpad (`lp:name`) or GitHub (`gh:name`) account. MAAS must be able to reach that
        service.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("SshKeys.import_from", {"keysource": keysource}, timeout)

    @checked
    def delete(self, ssh_key: int | SshKey, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes an SSH key. Returns whether it existed.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `ForbiddenError` if the key belongs to another user.
        """
        return self._client.invoke("SshKeys.delete", {"ssh_key": ssh_key}, timeout)


class AsyncSshKeys(Calls):
    """Manages the current user's SSH keys."""

    __slots__ = ()

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[SshKey]:
        """Lists your SSH keys.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("SshKeys.list", {}, timeout)

    @checked
    async def get(self, ssh_key: int | SshKey, *, timeout: float | timedelta | None = None) -> SshKey:
        """Gets an SSH key.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such ssh key.
        """
        return await self._client.invoke("SshKeys.get", {"ssh_key": ssh_key}, timeout)

    @checked
    async def create(self, key: str, *, timeout: float | timedelta | None = None) -> SshKey:
        """Adds an SSH public key in `authorized_keys` format.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the key is invalid. `AlreadyExistsError` if you have already added it.
        """
        return await self._client.invoke("SshKeys.create", {"key": key}, timeout)

    @checked
    async def import_from(self, keysource: str, *, timeout: float | timedelta | None = None) -> List[SshKey]:
        """Imports SSH keys from a Launchpad (`lp:name`) or GitHub (`gh:name`) account. MAAS must be able to reach that
        service.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("SshKeys.import_from", {"keysource": keysource}, timeout)

    @checked
    async def delete(self, ssh_key: int | SshKey, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes an SSH key. Returns whether it existed.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `ForbiddenError` if the key belongs to another user.
        """
        return await self._client.invoke("SshKeys.delete", {"ssh_key": ssh_key}, timeout)
