# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import Any, Literal

from .._calls import Calls, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model, other_name
from .._native import Secret
from .._typing import NotRequired, TypedDict

__dir__ = _module_dir(__name__)


RegistryAuthType = Literal["noAuth", "basic", "token"]
"""The authentication method for a registry. Mirrors `v1RegistryAuth.type`.

A newer server may return other values.

* `noAuth`: The registry needs no authentication.
* `basic`: Basic authentication with a username and password.
* `token`: The registry authenticates requests with a token.
"""


class Registry(Model):
    """A summary of a registry of any type. Mirrors `v1RegistryMetadata`."""

    __slots__ = ()

    @property
    def is_default(self) -> bool:
        """Whether this is the default registry."""
        return self._get("is_default")

    @property
    def is_private(self) -> bool:
        """Whether the registry requires authentication."""
        return self._get("is_private")

    @property
    def kind(self) -> str:
        """The registry type: `pack`, `helm` or `oci`."""
        return self._get("kind")

    @property
    def name(self) -> str:
        """The name of the registry."""
        return self._get("name")

    @property
    def scope(self) -> str:
        """The scope that owns the registry, such as `project`, `tenant` or `system`."""
        return self._get("scope")

    @property
    def uid(self) -> str:
        """The UID of the registry."""
        return self._get("uid")


class RegistryAuth(Model):
    """The authentication settings for a registry. Mirrors `v1RegistryAuth`."""

    __slots__ = ()

    @property
    def password(self) -> str | None:
        """The password for basic authentication."""
        return self._get("password")

    @property
    def tls(self) -> RegistryTls | None:
        """The TLS settings for the connection."""
        return self._get("tls")

    @property
    def token(self) -> str | None:
        """The access token, if the registry uses token authentication."""
        return self._get("token")

    @property
    def kind(self) -> RegistryAuthType | None:
        """The registry's authentication method."""
        return self._get("kind")

    @property
    def username(self) -> str:
        """The username for basic authentication."""
        return self._get("username")

    @other_name
    def type(self) -> RegistryAuthType | None:
        """The same as `kind`."""
        return self.kind


class RegistryAuthOptions(TypedDict):
    """The authentication settings for a registry. Mirrors `v1RegistryAuth`."""

    password: NotRequired[str | Secret[str]]
    """The password for basic authentication."""
    ca: NotRequired[str]
    """The PEM-encoded CA certificate."""
    certificate: NotRequired[str]
    """The PEM-encoded client certificate."""
    tls: NotRequired[bool]
    """Whether the custom TLS settings are enabled."""
    insecure_skip_verify: NotRequired[bool]
    """Whether to skip verification of the server's TLS certificate."""
    key: NotRequired[str | Secret[str]]
    """The PEM-encoded client private key."""
    token: NotRequired[str | Secret[str]]
    """The access token, if the registry uses token authentication."""
    kind: NotRequired[RegistryAuthType]
    """The authentication method. Default: no authentication."""
    username: NotRequired[str]
    """The username for basic authentication."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class RegistrySync(Model):
    """The synchronization status of a registry. Mirrors `v1RegistrySyncStatus`."""

    __slots__ = ()

    @property
    def is_sync_supported(self) -> bool:
        """Whether Palette synchronizes (indexes) the registry's packs."""
        return self._get("is_sync_supported")

    @property
    def last_run_time(self) -> datetime | None:
        """When Palette last tried to synchronize the registry."""
        return self._get("last_run_time")

    @property
    def last_synced_time(self) -> datetime | None:
        """When Palette last synchronized the registry successfully."""
        return self._get("last_synced_time")

    @property
    def message(self) -> str:
        """A human-readable message about the registry's synchronization."""
        return self._get("message")

    @property
    def state(self) -> str:
        """The state of the synchronization, as a free-form string from Palette."""
        return self._get("state")


class RegistryTls(Model):
    """The TLS settings for connecting to a registry. Mirrors `v1TlsConfiguration`."""

    __slots__ = ()

    @property
    def ca(self) -> str:
        """The PEM-encoded CA certificate."""
        return self._get("ca")

    @property
    def certificate(self) -> str:
        """The PEM-encoded client certificate."""
        return self._get("certificate")

    @property
    def enabled(self) -> bool:
        """Whether the custom TLS settings are enabled."""
        return self._get("enabled")

    @property
    def insecure_skip_verify(self) -> bool:
        """Whether to skip verification of the server's TLS certificate."""
        return self._get("insecure_skip_verify")

    @property
    def key(self) -> str:
        """The private key of the client certificate."""
        return self._get("key")


class Registries(Calls):
    """Lists and finds registries of all types."""

    __slots__ = ()

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[Registry]:
        """Lists summaries of all registries.

        Calls `GET /v1/registries/metadata`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("Registries.list", {}, timeout)

    @checked
    def find(self, name: str, *, timeout: float | timedelta | None = None) -> Registry:
        """Finds a registry by exact name.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if your API key cannot see a registry with this name.
        """
        return self._client.invoke("Registries.find", {"name": name}, timeout)


class AsyncRegistries(Calls):
    """Lists and finds registries of all types."""

    __slots__ = ()

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[Registry]:
        """Lists summaries of all registries.

        Calls `GET /v1/registries/metadata`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("Registries.list", {}, timeout)

    @checked
    async def find(self, name: str, *, timeout: float | timedelta | None = None) -> Registry:
        """Finds a registry by exact name.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if your API key cannot see a registry with this name.
        """
        return await self._client.invoke("Registries.find", {"name": name}, timeout)
