# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import Any

from .. import palette
from .._calls import Calls, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model, other_name
from .._native import ANY

__dir__ = _module_dir(__name__)


class SshKey(Model):
    """A public SSH key. Mirrors `v1UserAssetSsh`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """The SSH key's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> SshKeySpec:
        """The specification of the SSH key."""
        return self._get("spec")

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


class SshKeySpec(Model):
    """A public SSH key. Mirrors `v1UserAssetSshSpec`."""

    __slots__ = ()

    @property
    def public_key(self) -> str:
        """The public SSH key."""
        return self._get("public_key")


class SshKeys(Calls):
    """Manages SSH keys."""

    __slots__ = ()

    @checked
    def list(
        self,
        *,
        filters: str = ANY,
        order_by: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> List[SshKey]:
        """Lists all SSH keys.

        Calls `GET /v1/users/assets/sshkeys`.

        Args:
            filters: A Palette filter expression, such as `metadata.name=lab`. Join conditions with `AND` or `OR`,
                without spaces.
            order_by: The sort order, such as `metadata.name=1`. Use `-1` for descending order.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("SshKeys.list", {"filters": filters, "order_by": order_by, "extra": extra}, timeout)

    @checked
    def get(self, uid: str | SshKey, *, timeout: float | timedelta | None = None) -> SshKey:
        """Gets an SSH key.

        Calls `GET /v1/users/assets/sshkeys/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such ssh key.
        """
        return self._client.invoke("SshKeys.get", {"uid": uid}, timeout)

    @checked
    def create(
        self,
        *,
        name: str,
        public_key: str,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Stores an SSH public key and returns its UID.

        Calls `POST /v1/users/assets/sshkeys`.

        Args:
            name: The name of the SSH key.
            public_key: The public key, in `authorized_keys` format.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("SshKeys.create", {"name": name, "public_key": public_key, "extra": extra}, timeout)

    @checked
    def update(
        self,
        uid: str | SshKey,
        *,
        name: str,
        public_key: str,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates an SSH key. Existing clusters keep the old key.

        The settings that you omit keep their values.

        Calls `PUT /v1/users/assets/sshkeys/{uid}`.

        Args:
            name: The name of the SSH key.
            public_key: The public key, in `authorized_keys` format.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such ssh key.
        """
        self._client.invoke("SshKeys.update", {
            "uid": uid,
            "name": name,
            "public_key": public_key,
            "extra": extra,
        }, timeout)

    @checked
    def delete(self, uid: str | SshKey, *, timeout: float | timedelta | None = None) -> None:
        """Deletes an SSH key. Existing clusters keep the key.

        Calls `DELETE /v1/users/assets/sshkeys/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such ssh key.
        """
        self._client.invoke("SshKeys.delete", {"uid": uid}, timeout)


class AsyncSshKeys(Calls):
    """Manages SSH keys."""

    __slots__ = ()

    @checked
    async def list(
        self,
        *,
        filters: str = ANY,
        order_by: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> List[SshKey]:
        """Lists all SSH keys.

        Calls `GET /v1/users/assets/sshkeys`.

        Args:
            filters: A Palette filter expression, such as `metadata.name=lab`. Join conditions with `AND` or `OR`,
                without spaces.
            order_by: The sort order, such as `metadata.name=1`. Use `-1` for descending order.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("SshKeys.list", {
            "filters": filters,
            "order_by": order_by,
            "extra": extra,
        }, timeout)

    @checked
    async def get(self, uid: str | SshKey, *, timeout: float | timedelta | None = None) -> SshKey:
        """Gets an SSH key.

        Calls `GET /v1/users/assets/sshkeys/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such ssh key.
        """
        return await self._client.invoke("SshKeys.get", {"uid": uid}, timeout)

    @checked
    async def create(
        self,
        *,
        name: str,
        public_key: str,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Stores an SSH public key and returns its UID.

        Calls `POST /v1/users/assets/sshkeys`.

        Args:
            name: The name of the SSH key.
            public_key: The public key, in `authorized_keys` format.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("SshKeys.create", {
            "name": name,
            "public_key": public_key,
            "extra": extra,
        }, timeout)

    @checked
    async def update(
        self,
        uid: str | SshKey,
        *,
        name: str,
        public_key: str,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates an SSH key. Existing clusters keep the old key.

        The settings that you omit keep their values.

        Calls `PUT /v1/users/assets/sshkeys/{uid}`.

        Args:
            name: The name of the SSH key.
            public_key: The public key, in `authorized_keys` format.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such ssh key.
        """
        await self._client.invoke("SshKeys.update", {
            "uid": uid,
            "name": name,
            "public_key": public_key,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(self, uid: str | SshKey, *, timeout: float | timedelta | None = None) -> None:
        """Deletes an SSH key. Existing clusters keep the key.

        Calls `DELETE /v1/users/assets/sshkeys/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such ssh key.
        """
        await self._client.invoke("SshKeys.delete", {"uid": uid}, timeout)
