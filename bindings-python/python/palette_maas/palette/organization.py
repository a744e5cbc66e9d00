# Written by `make generate` from the definitions of the calls.

from __future__ import annotations


from .._listing import module_dir as _module_dir
from .._model import Model

__dir__ = _module_dir(__name__)


class LogInMethods(Model):
    """The login methods of an organization. Mirrors `v1LoginResponse`."""

    __slots__ = ()

    @property
    def app_env(self) -> str:
        """The environment name of the Palette installation."""
        return self._get("app_env")

    @property
    def auth_type(self) -> str:
        """The authentication type: `password` or `sso`."""
        return self._get("auth_type")

    @property
    def org_name(self) -> str:
        """The organization's name."""
        return self._get("org_name")

    @property
    def redirect_url(self) -> str:
        """The URL to redirect users to for login."""
        return self._get("redirect_url")

    @property
    def root_domain(self) -> str:
        """The root domain of the Palette installation."""
        return self._get("root_domain")

    @property
    def security_mode(self) -> str:
        """The security mode of the Palette installation, such as FIPS."""
        return self._get("security_mode")

    @property
    def sso_logins(self) -> list[SsoProvider]:
        """The single sign-on (SSO) providers that users can log in with."""
        return self._get("sso_logins")

    @property
    def total_tenants(self) -> float:
        """The number of organizations (tenants) in the installation."""
        return self._get("total_tenants")


class Organization(Model):
    """A Palette organization (tenant) and its login methods. Mirrors `v1Organization`."""

    __slots__ = ()

    @property
    def auth_type(self) -> str:
        """The authentication type: `password` or `sso`."""
        return self._get("auth_type")

    @property
    def name(self) -> str:
        """The name of the organization."""
        return self._get("name")

    @property
    def redirect_url(self) -> str:
        """The URL to redirect users to for login."""
        return self._get("redirect_url")

    @property
    def sso_logins(self) -> list[SsoProvider]:
        """The single sign-on (SSO) providers that users can log in with."""
        return self._get("sso_logins")


class SsoProvider(Model):
    """A single sign-on (SSO) provider that users can log in with. Mirrors `v1SsoLogin`."""

    __slots__ = ()

    @property
    def display_name(self) -> str:
        """The display name of the SSO provider."""
        return self._get("display_name")

    @property
    def logo(self) -> str:
        """The URL of the SSO provider's logo."""
        return self._get("logo")

    @property
    def name(self) -> str:
        """The name of the SSO provider."""
        return self._get("name")

    @property
    def redirect_uri(self) -> str:
        """The URL to redirect users to for login."""
        return self._get("redirect_uri")
