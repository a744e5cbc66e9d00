# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import Any, Literal

from .._calls import Calls, checked
from .._model import Model, other_name
from .._native import List, Secret
from .._typing import NotRequired, TypedDict


RegistryAuthType = Literal["noAuth", "basic", "token"]
"""A way to log in to a registry. Mirrors `v1RegistryAuth.type`.

A newer server may know more of them.

* `noAuth`: None is needed.
* `basic`: Name and password.
* `token`: A token.
"""


class Registry(Model):
    """A registry at a glance. Mirrors `v1RegistryMetadata`."""

    __slots__ = ()

    @property
    def is_default(self) -> bool:
        """Whether it is the default."""
        return self._get("is_default")

    @property
    def is_private(self) -> bool:
        """Whether a log-in is needed."""
        return self._get("is_private")

    @property
    def kind(self) -> str:
        """What it holds: `pack`, `helm` or `oci`."""
        return self._get("kind")

    @property
    def name(self) -> str:
        """The name."""
        return self._get("name")

    @property
    def scope(self) -> str:
        """Whom it belongs to."""
        return self._get("scope")

    @property
    def uid(self) -> str:
        """The uid."""
        return self._get("uid")


class RegistryAuth(Model):
    """How to log in to a registry. Mirrors `v1RegistryAuth`."""

    __slots__ = ()

    @property
    def password(self) -> str | None:
        """The password."""
        return self._get("password")

    @property
    def tls(self) -> RegistryTls | None:
        """How the connection is secured."""
        return self._get("tls")

    @property
    def token(self) -> str | None:
        """The token."""
        return self._get("token")

    @property
    def kind(self) -> RegistryAuthType | None:
        """The way."""
        return self._get("kind")

    @property
    def username(self) -> str:
        """The user's name."""
        return self._get("username")

    @other_name
    def type(self) -> RegistryAuthType | None:
        """The same as `kind`."""
        return self.kind


class RegistryAuthOptions(TypedDict):
    """How to log in to a registry. Mirrors `v1RegistryAuth`."""

    password: NotRequired[str | Secret[str]]
    """The password."""
    ca: NotRequired[str]
    """The certificate authority, in PEM."""
    certificate: NotRequired[str]
    """The client's certificate, in PEM."""
    tls: NotRequired[bool]
    """Whether the connection is secured with what follows."""
    insecure_skip_verify: NotRequired[bool]
    """Whether the server's certificate is not checked."""
    key: NotRequired[str | Secret[str]]
    """The client's key, in PEM."""
    token: NotRequired[str | Secret[str]]
    """The token."""
    kind: NotRequired[RegistryAuthType]
    """The way. By default none."""
    username: NotRequired[str]
    """The user's name."""
    extra: NotRequired[Mapping[str, Any]]
    """What this version has no field for, by its place in the request."""


class RegistrySync(Model):
    """How far the packs of a registry have been read. Mirrors `v1RegistrySyncStatus`."""

    __slots__ = ()

    @property
    def is_sync_supported(self) -> bool:
        """Whether its packs are read in advance."""
        return self._get("is_sync_supported")

    @property
    def last_run_time(self) -> datetime | None:
        """When it was last tried."""
        return self._get("last_run_time")

    @property
    def last_synced_time(self) -> datetime | None:
        """When it last succeeded."""
        return self._get("last_synced_time")

    @property
    def message(self) -> str:
        """A sentence."""
        return self._get("message")

    @property
    def state(self) -> str:
        """Where it is; a free word."""
        return self._get("state")


class RegistryTls(Model):
    """How the connection to a registry is secured. Mirrors `v1TlsConfiguration`."""

    __slots__ = ()

    @property
    def ca(self) -> str:
        """The certificate authority, in PEM."""
        return self._get("ca")

    @property
    def certificate(self) -> str:
        """The client's certificate, in PEM."""
        return self._get("certificate")

    @property
    def enabled(self) -> bool:
        """Whether it is on."""
        return self._get("enabled")

    @property
    def insecure_skip_verify(self) -> bool:
        """Whether the server's certificate is not checked."""
        return self._get("insecure_skip_verify")

    @property
    def key(self) -> str:
        """The key."""
        return self._get("key")


class Registries(Calls):
    """The registries of all kinds."""

    __slots__ = ()

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[Registry]:
        """All of them at a glance.

        Mirrors `GET /v1/registries/metadata`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("Registries.list", {}, timeout)

    @checked
    def find(self, name: str, *, timeout: float | timedelta | None = None) -> Registry:
        """The one with exactly this name.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is none that this key may see.
        """
        return self._client.invoke("Registries.find", {"name": name}, timeout)


class AsyncRegistries(Calls):
    """The registries of all kinds."""

    __slots__ = ()

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[Registry]:
        """All of them at a glance.

        Mirrors `GET /v1/registries/metadata`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("Registries.list", {}, timeout)

    @checked
    async def find(self, name: str, *, timeout: float | timedelta | None = None) -> Registry:
        """The one with exactly this name.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is none that this key may see.
        """
        return await self._client.invoke("Registries.find", {"name": name}, timeout)
