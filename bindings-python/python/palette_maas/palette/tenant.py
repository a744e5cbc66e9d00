# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import timedelta
from typing import Any, Literal

from .. import palette
from .._calls import Handle, checked
from .._listing import module_dir as _module_dir
from .._model import Model

__dir__ = _module_dir(__name__)


AutomaticRoleBinding = Literal["none", "enabled", "disabled"]
"""Whether Palette automatically creates Kubernetes role bindings from users' Palette roles. Mirrors
`v1TenantClusterRbacSettings.automaticClusterRoleBinding`.

A newer server may return other values.

* `none`: The setting has not been configured.
* `enabled`: Palette creates cluster role bindings automatically.
* `disabled`: Role bindings are not created automatically.
"""


class ProjectClusterSettings(Model):
    """The settings that apply to all clusters in a project. Mirrors `v1ProjectClusterSettings`."""

    __slots__ = ()

    @property
    def remediation(self) -> RemediationSettings | None:
        """The settings for automatic replacement of unhealthy nodes."""
        return self._get("remediation")

    @property
    def tenant_cluster_settings(self) -> TenantClusterSettings | None:
        """The tenant-wide cluster settings."""
        return self._get("tenant_cluster_settings")


class RemediationSettings(Model):
    """The settings for node auto-remediation, which replaces unhealthy nodes automatically. Mirrors
    `v1NodesAutoRemediationSettings`.
    """

    __slots__ = ()

    @property
    def is_disabled(self) -> bool:
        """Whether auto-remediation is turned off, so that unhealthy nodes are not replaced."""
        return self._get("is_disabled")

    @property
    def is_enabled(self) -> bool:
        """Whether this setting is in effect."""
        return self._get("is_enabled")


class TenantClusterSettings(Model):
    """The settings that apply to all clusters in the tenant. Mirrors `v1TenantClusterSettings`."""

    __slots__ = ()

    @property
    def remediation(self) -> RemediationSettings | None:
        """The settings for automatic replacement of unhealthy nodes."""
        return self._get("remediation")


class TenantSettings(Handle):
    """Manages the tenant's settings. Get the tenant UID from `Client.whoami`."""

    __slots__ = ()

    _definition = "TenantSettings"

    @property
    def tenant_uid(self) -> str:
        """The object's identifier."""
        return self._keys["tenant_uid"]

    @checked
    def session_minutes(self, *, timeout: float | timedelta | None = None) -> int:
        """Gets the session timeout, in minutes.

        Calls `GET /v1/tenants/{tenantUid}/authTokenSettings`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant.
        """
        return self._client.invoke("TenantSettings.session_minutes", {"tenant_uid": self.tenant_uid}, timeout)

    @checked
    def set_session_minutes(self, minutes: int, *, timeout: float | timedelta | None = None) -> None:
        """Sets the session timeout, in minutes.

        Calls `PUT /v1/tenants/{tenantUid}/authTokenSettings`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant.
        """
        self._client.invoke("TenantSettings.set_session_minutes", {
            "tenant_uid": self.tenant_uid,
            "minutes": minutes,
        }, timeout)

    @checked
    def clusters(self, *, timeout: float | timedelta | None = None) -> TenantClusterSettings:
        """Gets the settings that apply to all clusters in the tenant.

        Calls `GET /v1/tenants/{tenantUid}/preferences/clusterSettings`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant.
        """
        return self._client.invoke("TenantSettings.clusters", {"tenant_uid": self.tenant_uid}, timeout)

    @checked
    def set_remediation(
        self,
        *,
        is_disabled: bool | None = None,
        is_enabled: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates the settings for the remediation of unhealthy nodes across the tenant.

        The settings that you omit keep their values.

        Calls `PUT /v1/tenants/{tenantUid}/preferences/clusterSettings/nodesAutoRemediationSetting`.

        Args:
            is_disabled: Whether auto-remediation is turned off, so that unhealthy nodes are not replaced.
            is_enabled: Whether this setting is in effect.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant.
        """
        self._client.invoke("TenantSettings.set_remediation", {
            "tenant_uid": self.tenant_uid,
            "is_disabled": is_disabled,
            "is_enabled": is_enabled,
            "extra": extra,
        }, timeout)

    @checked
    def automatic_role_binding(self, *, timeout: float | timedelta | None = None) -> AutomaticRoleBinding | None:
        """Checks whether Palette automatically creates cluster role bindings from users' roles.

        Calls `GET /v1/tenants/{tenantUid}/preferences/clusterRbacSettings`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant.
        """
        return self._client.invoke("TenantSettings.automatic_role_binding", {"tenant_uid": self.tenant_uid}, timeout)

    @checked
    def set_automatic_role_binding(
        self,
        mode: AutomaticRoleBinding,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Sets whether Palette automatically creates cluster role bindings from users' roles.

        Calls `PUT /v1/tenants/{tenantUid}/preferences/clusterRbacSettings`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant.
        """
        self._client.invoke("TenantSettings.set_automatic_role_binding", {
            "tenant_uid": self.tenant_uid,
            "mode": mode,
        }, timeout)

    @checked
    def developer_credit(self, *, timeout: float | timedelta | None = None) -> palette.DeveloperCredit:
        """Gets the resource quota for each user's virtual clusters.

        Calls `GET /v1/tenants/{tenantUid}/preferences/developerCredit`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant.
        """
        return self._client.invoke("TenantSettings.developer_credit", {"tenant_uid": self.tenant_uid}, timeout)

    @checked
    def set_developer_credit(
        self,
        *,
        cpu: int,
        memory_gib: int,
        storage_gib: int,
        virtual_clusters_limit: int,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates the quota for each user's virtual clusters.

        The settings that you omit keep their values.

        Calls `PUT /v1/tenants/{tenantUid}/preferences/developerCredit`.

        Args:
            cpu: Maximum number of CPU cores for a developer's virtual clusters.
            memory_gib: Maximum memory for a developer's virtual clusters, in GiB.
            storage_gib: Maximum storage for a developer's virtual clusters, in GiB.
            virtual_clusters_limit: Maximum number of virtual clusters for each developer.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant.
        """
        self._client.invoke("TenantSettings.set_developer_credit", {
            "tenant_uid": self.tenant_uid,
            "cpu": cpu,
            "memory_gib": memory_gib,
            "storage_gib": storage_gib,
            "virtual_clusters_limit": virtual_clusters_limit,
            "extra": extra,
        }, timeout)

    @checked
    def hides_system_cluster_groups(self, *, timeout: float | timedelta | None = None) -> bool:
        """Checks whether system-scoped cluster groups are hidden from users.

        Calls `GET /v1/tenants/{tenantUid}/preferences/clusterGroup`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant.
        """
        return self._client.invoke("TenantSettings.hides_system_cluster_groups", {
            "tenant_uid": self.tenant_uid,
        }, timeout)

    @checked
    def hide_system_cluster_groups(self, hide: bool, *, timeout: float | timedelta | None = None) -> None:
        """Sets whether system-scoped cluster groups are hidden from the tenant's users.

        Calls `PUT /v1/tenants/{tenantUid}/preferences/clusterGroup`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant.
        """
        self._client.invoke("TenantSettings.hide_system_cluster_groups", {
            "tenant_uid": self.tenant_uid,
            "hide": hide,
        }, timeout)

    @checked
    def fips(self, *, timeout: float | timedelta | None = None) -> palette.FipsSettings:
        """Gets the tenant's settings for non-FIPS features.

        Calls `GET /v1/tenants/{tenantUid}/preferences/fips`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant.
        """
        return self._client.invoke("TenantSettings.fips", {"tenant_uid": self.tenant_uid}, timeout)

    @checked
    def set_fips(
        self,
        *,
        cluster_features: palette.NonFipsMode | None = None,
        cluster_imports: palette.NonFipsMode | None = None,
        packs: palette.NonFipsMode | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates the non-FIPS features that the tenant allows.

        The settings that you omit keep their values.

        Calls `PUT /v1/tenants/{tenantUid}/preferences/fips`.

        Args:
            cluster_features: Whether non-FIPS cluster features, such as backups and scans, are allowed.
            cluster_imports: Whether importing non-FIPS clusters is allowed.
            packs: Whether non-FIPS packs are allowed.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant.
        """
        self._client.invoke("TenantSettings.set_fips", {
            "tenant_uid": self.tenant_uid,
            "cluster_features": cluster_features,
            "cluster_imports": cluster_imports,
            "packs": packs,
            "extra": extra,
        }, timeout)

    @checked
    def login_banner(self, *, timeout: float | timedelta | None = None) -> palette.LoginBanner:
        """Gets the tenant's login banner.

        Calls `GET /v1/tenants/{tenantUid}/loginBanner`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant.
        """
        return self._client.invoke("TenantSettings.login_banner", {"tenant_uid": self.tenant_uid}, timeout)

    @checked
    def set_login_banner(
        self,
        *,
        is_enabled: bool | None = None,
        title: str | None = None,
        message: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates the login banner.

        The settings that you omit keep their values.

        Calls `PUT /v1/tenants/{tenantUid}/loginBanner`.

        Args:
            is_enabled: Whether the login banner is shown. Default: true if `message` is set.
            title: The title of the login banner.
            message: The text of the login banner.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant.
        """
        self._client.invoke("TenantSettings.set_login_banner", {
            "tenant_uid": self.tenant_uid,
            "is_enabled": is_enabled,
            "title": title,
            "message": message,
            "extra": extra,
        }, timeout)

    @checked
    def password_policy(self, *, timeout: float | timedelta | None = None) -> palette.PasswordPolicy:
        """Gets the tenant's password policy.

        Calls `GET /v1/tenants/{tenantUid}/password/policy`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant.
        """
        return self._client.invoke("TenantSettings.password_policy", {"tenant_uid": self.tenant_uid}, timeout)

    @checked
    def set_password_policy(
        self,
        *,
        expiry_days: int | None = None,
        reminder_days: int | None = None,
        regex: str | None = None,
        min_length: int | None = None,
        max_length: int | None = None,
        min_uppercase: int | None = None,
        min_lowercase: int | None = None,
        min_digits: int | None = None,
        min_special: int | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates the password policy.

        The settings that you omit keep their values.

        Calls `POST /v1/tenants/{tenantUid}/password/policy`.

        Args:
            expiry_days: The number of days after which a password expires.
            reminder_days: The number of days before expiry at which the user gets the first reminder.
            regex: A regular expression that passwords must match. If set, the length and character rules do not apply.
            min_length: Minimum password length.
            max_length: Maximum password length.
            min_uppercase: Minimum number of uppercase letters in a password.
            min_lowercase: Minimum number of lowercase letters in a password.
            min_digits: Minimum number of digits in a password.
            min_special: Minimum number of special characters in a password.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant.
        """
        self._client.invoke("TenantSettings.set_password_policy", {
            "tenant_uid": self.tenant_uid,
            "expiry_days": expiry_days,
            "reminder_days": reminder_days,
            "regex": regex,
            "min_length": min_length,
            "max_length": max_length,
            "min_uppercase": min_uppercase,
            "min_lowercase": min_lowercase,
            "min_digits": min_digits,
            "min_special": min_special,
            "extra": extra,
        }, timeout)

    @checked
    def resource_limits(self, *, timeout: float | timedelta | None = None) -> list[palette.ResourceLimit]:
        """Lists the tenant's limits for all kinds of resources.

        Calls `GET /v1/tenants/{tenantUid}/resourceLimits`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant.
        """
        return self._client.invoke("TenantSettings.resource_limits", {"tenant_uid": self.tenant_uid}, timeout)

    @checked
    def update_resource_limits(
        self,
        limits: Sequence[palette.ResourceLimitOptions | Mapping[str, Any]],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates the given resource limits. Other limits are kept.

        Calls `PATCH /v1/tenants/{tenantUid}/resourceLimits`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant.
        """
        self._client.invoke("TenantSettings.update_resource_limits", {
            "tenant_uid": self.tenant_uid,
            "limits": limits,
        }, timeout)


class AsyncTenantSettings(Handle):
    """Manages the tenant's settings. Get the tenant UID from `Client.whoami`."""

    __slots__ = ()

    _definition = "TenantSettings"

    @property
    def tenant_uid(self) -> str:
        """The object's identifier."""
        return self._keys["tenant_uid"]

    @checked
    async def session_minutes(self, *, timeout: float | timedelta | None = None) -> int:
        """Gets the session timeout, in minutes.

        Calls `GET /v1/tenants/{tenantUid}/authTokenSettings`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant.
        """
        return await self._client.invoke("TenantSettings.session_minutes", {"tenant_uid": self.tenant_uid}, timeout)

    @checked
    async def set_session_minutes(self, minutes: int, *, timeout: float | timedelta | None = None) -> None:
        """Sets the session timeout, in minutes.

        Calls `PUT /v1/tenants/{tenantUid}/authTokenSettings`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant.
        """
        await self._client.invoke("TenantSettings.set_session_minutes", {
            "tenant_uid": self.tenant_uid,
            "minutes": minutes,
        }, timeout)

    @checked
    async def clusters(self, *, timeout: float | timedelta | None = None) -> TenantClusterSettings:
        """Gets the settings that apply to all clusters in the tenant.

        Calls `GET /v1/tenants/{tenantUid}/preferences/clusterSettings`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant.
        """
        return await self._client.invoke("TenantSettings.clusters", {"tenant_uid": self.tenant_uid}, timeout)

    @checked
    async def set_remediation(
        self,
        *,
        is_disabled: bool | None = None,
        is_enabled: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates the settings for the remediation of unhealthy nodes across the tenant.

        The settings that you omit keep their values.

        Calls `PUT /v1/tenants/{tenantUid}/preferences/clusterSettings/nodesAutoRemediationSetting`.

        Args:
            is_disabled: Whether auto-remediation is turned off, so that unhealthy nodes are not replaced.
            is_enabled: Whether this setting is in effect.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant.
        """
        await self._client.invoke("TenantSettings.set_remediation", {
            "tenant_uid": self.tenant_uid,
            "is_disabled": is_disabled,
            "is_enabled": is_enabled,
            "extra": extra,
        }, timeout)

    @checked
    async def automatic_role_binding(self, *, timeout: float | timedelta | None = None) -> AutomaticRoleBinding | None:
        """Checks whether Palette automatically creates cluster role bindings from users' roles.

        Calls `GET /v1/tenants/{tenantUid}/preferences/clusterRbacSettings`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant.
        """
        return await self._client.invoke("TenantSettings.automatic_role_binding", {
            "tenant_uid": self.tenant_uid,
        }, timeout)

    @checked
    async def set_automatic_role_binding(
        self,
        mode: AutomaticRoleBinding,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Sets whether Palette automatically creates cluster role bindings from users' roles.

        Calls `PUT /v1/tenants/{tenantUid}/preferences/clusterRbacSettings`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant.
        """
        await self._client.invoke("TenantSettings.set_automatic_role_binding", {
            "tenant_uid": self.tenant_uid,
            "mode": mode,
        }, timeout)

    @checked
    async def developer_credit(self, *, timeout: float | timedelta | None = None) -> palette.DeveloperCredit:
        """Gets the resource quota for each user's virtual clusters.

        Calls `GET /v1/tenants/{tenantUid}/preferences/developerCredit`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant.
        """
        return await self._client.invoke("TenantSettings.developer_credit", {"tenant_uid": self.tenant_uid}, timeout)

    @checked
    async def set_developer_credit(
        self,
        *,
        cpu: int,
        memory_gib: int,
        storage_gib: int,
        virtual_clusters_limit: int,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates the quota for each user's virtual clusters.

        The settings that you omit keep their values.

        Calls `PUT /v1/tenants/{tenantUid}/preferences/developerCredit`.

        Args:
            cpu: Maximum number of CPU cores for a developer's virtual clusters.
            memory_gib: Maximum memory for a developer's virtual clusters, in GiB.
            storage_gib: Maximum storage for a developer's virtual clusters, in GiB.
            virtual_clusters_limit: Maximum number of virtual clusters for each developer.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant.
        """
        await self._client.invoke("TenantSettings.set_developer_credit", {
            "tenant_uid": self.tenant_uid,
            "cpu": cpu,
            "memory_gib": memory_gib,
            "storage_gib": storage_gib,
            "virtual_clusters_limit": virtual_clusters_limit,
            "extra": extra,
        }, timeout)

    @checked
    async def hides_system_cluster_groups(self, *, timeout: float | timedelta | None = None) -> bool:
        """Checks whether system-scoped cluster groups are hidden from users.

        Calls `GET /v1/tenants/{tenantUid}/preferences/clusterGroup`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant.
        """
        return await self._client.invoke("TenantSettings.hides_system_cluster_groups", {
            "tenant_uid": self.tenant_uid,
        }, timeout)

    @checked
    async def hide_system_cluster_groups(self, hide: bool, *, timeout: float | timedelta | None = None) -> None:
        """Sets whether system-scoped cluster groups are hidden from the tenant's users.

        Calls `PUT /v1/tenants/{tenantUid}/preferences/clusterGroup`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant.
        """
        await self._client.invoke("TenantSettings.hide_system_cluster_groups", {
            "tenant_uid": self.tenant_uid,
            "hide": hide,
        }, timeout)

    @checked
    async def fips(self, *, timeout: float | timedelta | None = None) -> palette.FipsSettings:
        """Gets the tenant's settings for non-FIPS features.

        Calls `GET /v1/tenants/{tenantUid}/preferences/fips`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant.
        """
        return await self._client.invoke("TenantSettings.fips", {"tenant_uid": self.tenant_uid}, timeout)

    @checked
    async def set_fips(
        self,
        *,
        cluster_features: palette.NonFipsMode | None = None,
        cluster_imports: palette.NonFipsMode | None = None,
        packs: palette.NonFipsMode | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates the non-FIPS features that the tenant allows.

        The settings that you omit keep their values.

        Calls `PUT /v1/tenants/{tenantUid}/preferences/fips`.

        Args:
            cluster_features: Whether non-FIPS cluster features, such as backups and scans, are allowed.
            cluster_imports: Whether importing non-FIPS clusters is allowed.
            packs: Whether non-FIPS packs are allowed.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant.
        """
        await self._client.invoke("TenantSettings.set_fips", {
            "tenant_uid": self.tenant_uid,
            "cluster_features": cluster_features,
            "cluster_imports": cluster_imports,
            "packs": packs,
            "extra": extra,
        }, timeout)

    @checked
    async def login_banner(self, *, timeout: float | timedelta | None = None) -> palette.LoginBanner:
        """Gets the tenant's login banner.

        Calls `GET /v1/tenants/{tenantUid}/loginBanner`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant.
        """
        return await self._client.invoke("TenantSettings.login_banner", {"tenant_uid": self.tenant_uid}, timeout)

    @checked
    async def set_login_banner(
        self,
        *,
        is_enabled: bool | None = None,
        title: str | None = None,
        message: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates the login banner.

        The settings that you omit keep their values.

        Calls `PUT /v1/tenants/{tenantUid}/loginBanner`.

        Args:
            is_enabled: Whether the login banner is shown. Default: true if `message` is set.
            title: The title of the login banner.
            message: The text of the login banner.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant.
        """
        await self._client.invoke("TenantSettings.set_login_banner", {
            "tenant_uid": self.tenant_uid,
            "is_enabled": is_enabled,
            "title": title,
            "message": message,
            "extra": extra,
        }, timeout)

    @checked
    async def password_policy(self, *, timeout: float | timedelta | None = None) -> palette.PasswordPolicy:
        """Gets the tenant's password policy.

        Calls `GET /v1/tenants/{tenantUid}/password/policy`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant.
        """
        return await self._client.invoke("TenantSettings.password_policy", {"tenant_uid": self.tenant_uid}, timeout)

    @checked
    async def set_password_policy(
        self,
        *,
        expiry_days: int | None = None,
        reminder_days: int | None = None,
        regex: str | None = None,
        min_length: int | None = None,
        max_length: int | None = None,
        min_uppercase: int | None = None,
        min_lowercase: int | None = None,
        min_digits: int | None = None,
        min_special: int | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates the password policy.

        The settings that you omit keep their values.

        Calls `POST /v1/tenants/{tenantUid}/password/policy`.

        Args:
            expiry_days: The number of days after which a password expires.
            reminder_days: The number of days before expiry at which the user gets the first reminder.
            regex: A regular expression that passwords must match. If set, the length and character rules do not apply.
            min_length: Minimum password length.
            max_length: Maximum password length.
            min_uppercase: Minimum number of uppercase letters in a password.
            min_lowercase: Minimum number of lowercase letters in a password.
            min_digits: Minimum number of digits in a password.
            min_special: Minimum number of special characters in a password.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant.
        """
        await self._client.invoke("TenantSettings.set_password_policy", {
            "tenant_uid": self.tenant_uid,
            "expiry_days": expiry_days,
            "reminder_days": reminder_days,
            "regex": regex,
            "min_length": min_length,
            "max_length": max_length,
            "min_uppercase": min_uppercase,
            "min_lowercase": min_lowercase,
            "min_digits": min_digits,
            "min_special": min_special,
            "extra": extra,
        }, timeout)

    @checked
    async def resource_limits(self, *, timeout: float | timedelta | None = None) -> list[palette.ResourceLimit]:
        """Lists the tenant's limits for all kinds of resources.

        Calls `GET /v1/tenants/{tenantUid}/resourceLimits`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant.
        """
        return await self._client.invoke("TenantSettings.resource_limits", {"tenant_uid": self.tenant_uid}, timeout)

    @checked
    async def update_resource_limits(
        self,
        limits: Sequence[palette.ResourceLimitOptions | Mapping[str, Any]],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates the given resource limits. Other limits are kept.

        Calls `PATCH /v1/tenants/{tenantUid}/resourceLimits`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant.
        """
        await self._client.invoke("TenantSettings.update_resource_limits", {
            "tenant_uid": self.tenant_uid,
            "limits": limits,
        }, timeout)
