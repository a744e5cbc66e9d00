# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

import builtins
from collections.abc import Mapping
from datetime import timedelta
from typing import Any

from .._calls import Calls, checked
from .._listing import module_dir as _module_dir
from .._model import Model
from .._native import Secret

__dir__ = _module_dir(__name__)


class OidcProvider(Model):
    """An OpenID Connect (OIDC) identity provider. Only one can be enabled at a time."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The ID of the OIDC provider."""
        return self._get("id")

    @property
    def name(self) -> str:
        """The unique name of the OIDC provider."""
        return self._get("name")

    @property
    def issuer_url(self) -> str:
        """The issuer URL of the provider."""
        return self._get("issuer_url")

    @property
    def client_id(self) -> str:
        """The OAuth client ID that MAAS is registered under."""
        return self._get("client_id")

    @property
    def client_secret(self) -> str:
        """The OAuth client secret that MAAS uses with the OIDC provider."""
        return self._get("client_secret")

    @property
    def enabled(self) -> bool:
        """Whether users log in through this provider."""
        return self._get("enabled")

    @property
    def token_type(self) -> str:
        """The access token type: `JWT` or `Opaque`."""
        return self._get("token_type")

    @property
    def vendor(self) -> str:
        """The provider's vendor: `Generic`, `EntraID`, `Auth0` or `Keycloak`."""
        return self._get("vendor")

    @property
    def redirect_uri(self) -> str:
        """The URI that the provider redirects users to after login."""
        return self._get("redirect_uri")

    @property
    def scopes(self) -> str:
        """The OAuth scopes to request, separated by spaces."""
        return self._get("scopes")


class OidcProviders(Calls):
    """Manages OpenID Connect (OIDC) identity providers."""

    __slots__ = ()

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> builtins.list[OidcProvider]:
        """Lists all OIDC providers.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("OidcProviders.list", {}, timeout)

    @checked
    def get(self, provider: int | OidcProvider, *, timeout: float | timedelta | None = None) -> OidcProvider:
        """Gets an OIDC provider. Requires an administrator. Requires version 3.8 or later.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such oidc provider.
        """
        return self._client.invoke("OidcProviders.get", {"provider": provider}, timeout)

    @checked
    def active(self, *, timeout: float | timedelta | None = None) -> OidcProvider:
        """Gets the OIDC provider that is enabled. Requires an administrator. Requires version 3.8 or later.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if no provider is enabled.
        """
        return self._client.invoke("OidcProviders.active", {}, timeout)

    @checked
    def create(
        self,
        name: str,
        issuer_url: str,
        client_id: str,
        client_secret: str | Secret[str],
        redirect_uri: str,
        *,
        enabled: bool | None = None,
        token_type: str | None = None,
        vendor: str | None = None,
        scopes: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> OidcProvider:
        """Creates an OIDC provider. Requires an administrator. Requires version 3.8 or later.

        Args:
            enabled: Whether users log in through this provider. Default: false.
            token_type: The access token type: `JWT` (the default) or `Opaque`.
            vendor: The provider's vendor: `Generic` (the default), `EntraID`, `Auth0` or `Keycloak`.
            scopes: The OAuth scopes to request, separated by spaces. Default: `openid profile email`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError` if the name is in use or another provider is already enabled.
        """
        return self._client.invoke("OidcProviders.create", {
            "name": name,
            "issuer_url": issuer_url,
            "client_id": client_id,
            "client_secret": client_secret,
            "redirect_uri": redirect_uri,
            "enabled": enabled,
            "token_type": token_type,
            "vendor": vendor,
            "scopes": scopes,
            "extra": extra,
        }, timeout)

    @checked
    def update(
        self,
        provider: int | OidcProvider,
        *,
        name: str | None = None,
        issuer_url: str | None = None,
        client_id: str | None = None,
        client_secret: str | Secret[str] | None = None,
        enabled: bool | None = None,
        token_type: str | None = None,
        vendor: str | None = None,
        redirect_uri: str | None = None,
        scopes: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> OidcProvider:
        """Updates an OIDC provider. Requires an administrator. Requires version 3.8 or later.

        Args:
            name: The new name of the OIDC provider.
            issuer_url: The issuer URL of the provider.
            client_id: The OAuth client ID that MAAS is registered under.
            client_secret: The OAuth client secret that MAAS uses with the OIDC provider.
            enabled: Whether users log in through this provider.
            token_type: The access token type: `JWT` or `Opaque`.
            vendor: The provider's vendor: `Generic`, `EntraID`, `Auth0` or `Keycloak`.
            redirect_uri: The URI that the provider redirects users to after login.
            scopes: The OAuth scopes to request, separated by spaces.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such oidc provider.
        """
        return self._client.invoke("OidcProviders.update", {
            "provider": provider,
            "name": name,
            "issuer_url": issuer_url,
            "client_id": client_id,
            "client_secret": client_secret,
            "enabled": enabled,
            "token_type": token_type,
            "vendor": vendor,
            "redirect_uri": redirect_uri,
            "scopes": scopes,
            "extra": extra,
        }, timeout)

    @checked
    def delete(self, provider: int | OidcProvider, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes an OIDC provider. Returns whether it existed. Requires an administrator. Requires version 3.8 or
        later.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError` if the provider is enabled.
        """
        return self._client.invoke("OidcProviders.delete", {"provider": provider}, timeout)


class AsyncOidcProviders(Calls):
    """Manages OpenID Connect (OIDC) identity providers."""

    __slots__ = ()

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> builtins.list[OidcProvider]:
        """Lists all OIDC providers.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("OidcProviders.list", {}, timeout)

    @checked
    async def get(self, provider: int | OidcProvider, *, timeout: float | timedelta | None = None) -> OidcProvider:
        """Gets an OIDC provider. Requires an administrator. Requires version 3.8 or later.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such oidc provider.
        """
        return await self._client.invoke("OidcProviders.get", {"provider": provider}, timeout)

    @checked
    async def active(self, *, timeout: float | timedelta | None = None) -> OidcProvider:
        """Gets the OIDC provider that is enabled. Requires an administrator. Requires version 3.8 or later.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if no provider is enabled.
        """
        return await self._client.invoke("OidcProviders.active", {}, timeout)

    @checked
    async def create(
        self,
        name: str,
        issuer_url: str,
        client_id: str,
        client_secret: str | Secret[str],
        redirect_uri: str,
        *,
        enabled: bool | None = None,
        token_type: str | None = None,
        vendor: str | None = None,
        scopes: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> OidcProvider:
        """Creates an OIDC provider. Requires an administrator. Requires version 3.8 or later.

        Args:
            enabled: Whether users log in through this provider. Default: false.
            token_type: The access token type: `JWT` (the default) or `Opaque`.
            vendor: The provider's vendor: `Generic` (the default), `EntraID`, `Auth0` or `Keycloak`.
            scopes: The OAuth scopes to request, separated by spaces. Default: `openid profile email`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError` if the name is in use or another provider is already enabled.
        """
        return await self._client.invoke("OidcProviders.create", {
            "name": name,
            "issuer_url": issuer_url,
            "client_id": client_id,
            "client_secret": client_secret,
            "redirect_uri": redirect_uri,
            "enabled": enabled,
            "token_type": token_type,
            "vendor": vendor,
            "scopes": scopes,
            "extra": extra,
        }, timeout)

    @checked
    async def update(
        self,
        provider: int | OidcProvider,
        *,
        name: str | None = None,
        issuer_url: str | None = None,
        client_id: str | None = None,
        client_secret: str | Secret[str] | None = None,
        enabled: bool | None = None,
        token_type: str | None = None,
        vendor: str | None = None,
        redirect_uri: str | None = None,
        scopes: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> OidcProvider:
        """Updates an OIDC provider. Requires an administrator. Requires version 3.8 or later.

        Args:
            name: The new name of the OIDC provider.
            issuer_url: The issuer URL of the provider.
            client_id: The OAuth client ID that MAAS is registered under.
            client_secret: The OAuth client secret that MAAS uses with the OIDC provider.
            enabled: Whether users log in through this provider.
            token_type: The access token type: `JWT` or `Opaque`.
            vendor: The provider's vendor: `Generic`, `EntraID`, `Auth0` or `Keycloak`.
            redirect_uri: The URI that the provider redirects users to after login.
            scopes: The OAuth scopes to request, separated by spaces.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such oidc provider.
        """
        return await self._client.invoke("OidcProviders.update", {
            "provider": provider,
            "name": name,
            "issuer_url": issuer_url,
            "client_id": client_id,
            "client_secret": client_secret,
            "enabled": enabled,
            "token_type": token_type,
            "vendor": vendor,
            "redirect_uri": redirect_uri,
            "scopes": scopes,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(self, provider: int | OidcProvider, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes an OIDC provider. Returns whether it existed. Requires an administrator. Requires version 3.8 or
        later.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `StateConflictError` if the provider is enabled.
        """
        return await self._client.invoke("OidcProviders.delete", {"provider": provider}, timeout)
