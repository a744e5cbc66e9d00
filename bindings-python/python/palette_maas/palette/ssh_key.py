# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping
from datetime import timedelta
from typing import Any

from .. import palette
from .._calls import Calls, checked
from .._model import Model, other_name
from .._native import ANY, List


class SshKey(Model):
    """A public SSH key. Mirrors `v1UserAssetSsh`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> SshKeySpec:
        """What it consists of."""
        return self._get("spec")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid


class SshKeySpec(Model):
    """A public SSH key. Mirrors `v1UserAssetSshSpec`."""

    __slots__ = ()

    @property
    def public_key(self) -> str:
        """The public key."""
        return self._get("public_key")


class SshKeys(Calls):
    """SSH keys."""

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
        """All of them.

        Mirrors `GET /v1/users/assets/sshkeys`.

        Args:
            filters: A condition like `metadata.name=lab`; `AND` and `OR` stand without blanks.
            order_by: An order like `metadata.name=1`; `-1` means descending.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("SshKeys.list", {"filters": filters, "order_by": order_by, "extra": extra}, timeout)

    @checked
    def get(self, uid: str | SshKey, *, timeout: float | timedelta | None = None) -> SshKey:
        """One key.

        Mirrors `GET /v1/users/assets/sshkeys/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Stores a key and returns its uid.

        Mirrors `POST /v1/users/assets/sshkeys`.

        Args:
            name: The name.
            public_key: The key, like a line of `authorized_keys`.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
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
        """Replaces a key. Clusters keep what they have.

        Mirrors `PUT /v1/users/assets/sshkeys/{uid}`.

        Args:
            name: The name.
            public_key: The key, like a line of `authorized_keys`.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Deletes a key. Clusters keep what they have.

        Mirrors `DELETE /v1/users/assets/sshkeys/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such ssh key.
        """
        self._client.invoke("SshKeys.delete", {"uid": uid}, timeout)


class AsyncSshKeys(Calls):
    """SSH keys."""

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
        """All of them.

        Mirrors `GET /v1/users/assets/sshkeys`.

        Args:
            filters: A condition like `metadata.name=lab`; `AND` and `OR` stand without blanks.
            order_by: An order like `metadata.name=1`; `-1` means descending.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("SshKeys.list", {
            "filters": filters,
            "order_by": order_by,
            "extra": extra,
        }, timeout)

    @checked
    async def get(self, uid: str | SshKey, *, timeout: float | timedelta | None = None) -> SshKey:
        """One key.

        Mirrors `GET /v1/users/assets/sshkeys/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Stores a key and returns its uid.

        Mirrors `POST /v1/users/assets/sshkeys`.

        Args:
            name: The name.
            public_key: The key, like a line of `authorized_keys`.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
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
        """Replaces a key. Clusters keep what they have.

        Mirrors `PUT /v1/users/assets/sshkeys/{uid}`.

        Args:
            name: The name.
            public_key: The key, like a line of `authorized_keys`.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Deletes a key. Clusters keep what they have.

        Mirrors `DELETE /v1/users/assets/sshkeys/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such ssh key.
        """
        await self._client.invoke("SshKeys.delete", {"uid": uid}, timeout)
