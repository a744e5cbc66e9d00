# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping
from datetime import timedelta
from os import PathLike
from typing import Any

from .. import _native, palette
from .._calls import checked, decisive, keyed
from .._native import Secret, TestbedClock as Clock
from .._typing import Self
from . import _by_hand


class Client(_by_hand.Blocking):
    """A client of Palette: its URL, such as `https://api.spectrocloud.com`, and an API key. Its calls block."""

    @decisive("url", "api_key", "project", unless="url")
    def __init__(
        self,
        url: str | None = None,
        api_key: str | None = None,
        *,
        timeout: float | timedelta | None = None,
        connect_timeout: float | timedelta | None = None,
        max_attempts: int | None = None,
        max_in_flight: int | None = None,
        application: str | None = None,
        headers: Mapping[str, str] | None = None,
        proxy: str | None = None,
        no_proxy: bool | None = None,
        ca_file: str | PathLike[str] | None = None,
        ca_pem: str | None = None,
        only_these_ca: bool | None = None,
        client_identity_pem: str | Secret[str] | None = None,
        server_name: str | None = None,
        danger_accept_any_certificate: bool | None = None,
        project: str | None = None,
        clock: Clock | None = None,
    ) -> None:
        """Nothing is sent yet. Without a URL and a key it is the client of `from_env`.

        Args:
            timeout: The longest time for one attempt, from sending to the last byte. Default 2 minutes. A list may take
                six times as long in all, with no longer silence than this; default 5 minutes of silence.
            connect_timeout: The longest time to connect. Default 10 seconds.
            max_attempts: The most attempts of one call, the first included. Default 4.
            max_in_flight: How many requests are under way at most. Default 8.
            application: The application in the User-Agent, e.g. `provisioner/1.2`.
            headers: Headers on every request, e.g. for tracing.
            proxy: Goes through this proxy instead of what `HTTP_PROXY` and its kin say. Loopback never goes through
                one.
            no_proxy: Goes through no proxy.
            ca_file: Trusts the authorities in this PEM file, beside the usual ones.
            ca_pem: Trusts the authorities in this PEM text, beside the usual ones.
            only_these_ca: Trusts only the authorities given here, not the usual ones.
            client_identity_pem: Presents this certificate and private key, both in one PEM text.
            server_name: Expects this name in the server's certificate instead of the URL's host.
            danger_accept_any_certificate: Accepts any certificate from anybody: whoever sits on the path reads the API
                key.
            project: The project, by name or uid, that the calls apply to. Without one they apply to the tenant.
            clock: The clock of waiters, for simulated servers.

        Raises:
            `InvalidInputError` names what is malformed.
        """
        super().__init__(_native.Client.palette(None if url is None and api_key is None else (url, api_key), {
            "timeout": timeout,
            "connect_timeout": connect_timeout,
            "max_attempts": max_attempts,
            "max_in_flight": max_in_flight,
            "application": application,
            "headers": headers,
            "proxy": proxy,
            "no_proxy": no_proxy,
            "ca_file": ca_file,
            "ca_pem": ca_pem,
            "only_these_ca": only_these_ca,
            "client_identity_pem": client_identity_pem,
            "server_name": server_name,
            "danger_accept_any_certificate": danger_accept_any_certificate,
        }, clock, False, project))

    @classmethod
    @decisive("project")
    def from_env(
        cls,
        *,
        timeout: float | timedelta | None = None,
        connect_timeout: float | timedelta | None = None,
        max_attempts: int | None = None,
        max_in_flight: int | None = None,
        application: str | None = None,
        headers: Mapping[str, str] | None = None,
        proxy: str | None = None,
        no_proxy: bool | None = None,
        ca_file: str | PathLike[str] | None = None,
        ca_pem: str | None = None,
        only_these_ca: bool | None = None,
        client_identity_pem: str | Secret[str] | None = None,
        server_name: str | None = None,
        danger_accept_any_certificate: bool | None = None,
        project: str | None = None,
        clock: Clock | None = None,
    ) -> Self:
        """The client that `PALETTE_URL`, `PALETTE_API_KEY` and, if there is one, `PALETTE_PROJECT` describe. The arguments are those of the class."""
        return cls._of(_native.Client.palette(None, {
            "timeout": timeout,
            "connect_timeout": connect_timeout,
            "max_attempts": max_attempts,
            "max_in_flight": max_in_flight,
            "application": application,
            "headers": headers,
            "proxy": proxy,
            "no_proxy": no_proxy,
            "ca_file": ca_file,
            "ca_pem": ca_pem,
            "only_these_ca": only_these_ca,
            "client_identity_pem": client_identity_pem,
            "server_name": server_name,
            "danger_accept_any_certificate": danger_accept_any_certificate,
        }, clock, False, project))

    @checked
    def validate_cloudwatch(
        self,
        *,
        credentials: palette.AwsCredentials | Mapping[str, Any],
        group: str,
        region: str,
        stream: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Checks whether Palette can write to a log in AWS CloudWatch.

        Mirrors `POST /v1/clouds/aws/cloudwatch/validate`.

        Args:
            credentials: The credentials.
            group: The log group.
            region: The region.
            stream: The log stream.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        self._client.invoke("Client.validate_cloudwatch", {
            "credentials": credentials,
            "group": group,
            "region": region,
            "stream": stream,
            "extra": extra,
        }, timeout)

    @checked
    def download_logs(self, uid: str | palette.LogRequest, *, timeout: float | timedelta | None = None) -> bytes:
        """Collected logs as an archive, by the uid of their `LogRequest`.

        Mirrors `GET /v1/spectroclusters/features/logFetcher/{uid}/download`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such log.
        """
        return self._client.invoke("Client.download_logs", {"uid": uid}, timeout)

    @checked
    def log_in_methods(
        self,
        organization: str | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> palette.LogInMethods:
        """How the users of an organization log in; without a name those of the installation.

        Mirrors `GET /v1/auth/org`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("Client.log_in_methods", {"organization": organization}, timeout)

    @checked
    def organizations(self, *, timeout: float | timedelta | None = None) -> list[palette.Organization]:
        """The organizations that the credentials' user belongs to.

        Mirrors `GET /v1/auth/orgs`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return self._client.invoke("Client.organizations", {}, timeout)

    @checked
    def log_in(
        self,
        email: str,
        password: str | Secret[str],
        organization: str | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Logs in with a password. From then on this client, and all that stem from the same one, use the session,
        which renews itself before it ends.

        The organization is needed if the address is known to several.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `UnauthorizedError` if the password is wrong or a second factor is asked for, and as any call.
        """
        self._client.invoke("Client.log_in", {
            "email": email,
            "password": password,
            "organization": organization,
        }, timeout)

    @checked
    def whoami(self, *, timeout: float | timedelta | None = None) -> palette.User:
        """Who the credentials belong to: the cheapest way to find out whether they are accepted.

        Mirrors `GET /v1/users/info`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `UnauthorizedError` if they are not accepted.
        """
        return self._client.invoke("Client.whoami", {}, timeout)

    @checked
    def my_roles(self, *, timeout: float | timedelta | None = None) -> list[palette.Reference]:
        """The roles that the credentials have here: those in the tenant and, if the client works in a project, those in
        the project, those that come from teams among them.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `ForbiddenError` if they may not read users, which needs a role in the tenant.
        """
        return self._client.invoke("Client.my_roles", {}, timeout)

    @property
    def api_keys(self) -> palette.ApiKeys:
        """API keys."""
        return palette.ApiKeys(self._client)

    @property
    def backup_locations(self) -> palette.BackupLocations:
        """Stores that keep backups."""
        return palette.BackupLocations(self._client)

    @property
    def basic_oci_registries(self) -> palette.BasicOciRegistries:
        """OCI registries with a name and a password."""
        return palette.BasicOciRegistries(self._client)

    @keyed(
        "get",
        "update",
        "rename",
        "replace_key",
        "set_location",
        "delete",
        "zones",
        "domains",
        "resource_pools",
        "subnets",
        "tags",
    )
    def cloud_account(
        self,
        uid: str | palette.CloudAccount | palette.CloudAccountSummary,
    ) -> palette.CloudAccountHandle:
        """One MAAS account, by its uid."""
        return palette.CloudAccountHandle(self._client, uid=uid)

    @property
    def cloud_accounts(self) -> palette.CloudAccounts:
        """MAAS accounts."""
        return palette.CloudAccounts(self._client)

    @keyed("get", "update", "set_ssh_keys", "set_ntp_servers", "create_node_pool", "node_pools", "machine_uids")
    def cloud_config(self, uid: str | palette.CloudConfig | palette.CloudConfigSummary) -> palette.CloudConfigHandle:
        """What a cluster asks of MAAS, by the uid in `spec.cloud_config_ref` of the cluster."""
        return palette.CloudConfigHandle(self._client, uid=uid)

    @property
    def cluster_groups(self) -> palette.ClusterGroups:
        """Cluster groups."""
        return palette.ClusterGroups(self._client)

    @keyed(
        "backups",
        "set_backup_policy",
        "remove_backup_policy",
        "back_up",
        "wait_backup",
        "delete_backup",
        "restores",
        "restore",
        "wait_restore",
        "get",
        "state",
        "summary",
        "overview",
        "delete",
        "force_delete",
        "certificates",
        "renew_certificates",
        "wait_running_and_healthy",
        "wait_deleted",
        "import_manifest",
        "manage_imported",
        "notifications",
        "update_metadata",
        "set_tags",
        "set_description",
        "set_meta_attribute",
        "set_location",
        "set_timezone",
        "set_os_patch_policy",
        "set_host_cluster",
        "set_paused",
        "set_control_plane_health_check_timeout",
        "set_component_upgrades",
        "events",
        "follow_events",
        "admin_kubeconfig",
        "client_kubeconfig",
        "kubeconfig",
        "token_kubeconfig",
        "logs",
        "request_logs",
        "log_request",
        "namespaces",
        "namespace_limits",
        "replace_namespace_limits",
        "update_namespace_limits",
        "node_pools",
        "nodes",
        "update",
        "wait_ready",
        "profiles",
        "update_profiles",
        "replace_profiles",
        "remove_profiles",
        "profile_updates",
        "update_packs",
        "apply_profile_updates",
        "apply_status",
        "apply_changes",
        "rbacs",
        "replace_rbacs",
        "rbac",
        "update_rbac",
        "repave",
        "approve_repave",
        "validate_repave",
        "scan_schedule",
        "set_scan_policy",
        "scan",
        "scan_reports",
        "wait_scan",
        "kube_bench_report",
        "kube_hunter_report",
        "sonobuoy_report",
        "syft_report",
        "software_bill",
        "delete_scan_report",
        "variables",
        "update_variables",
    )
    def cluster(
        self,
        uid: str | palette.Cluster | palette.ClusterOverview | palette.ClusterSummary | palette.TemplateClusterName | palette.WorkspaceCluster,
    ) -> palette.ClusterHandle:
        """One cluster, by its uid."""
        return palette.ClusterHandle(self._client, uid=uid)

    @keyed(
        "get",
        "summary",
        "update",
        "update_metadata",
        "publish",
        "delete",
        "copy",
        "export",
        "download",
        "packs",
        "add_pack",
        "remove_pack",
        "manifests",
        "variables",
        "replace_variables",
        "update_variables",
        "remove_variables",
    )
    def cluster_profile(
        self,
        uid: str | palette.AttachedProfile | palette.ClusterProfile | palette.ClusterProfileSummary | palette.ProfileName | palette.ProfileSummary | palette.TemplateProfile,
    ) -> palette.ClusterProfileHandle:
        """One cluster profile, by its uid."""
        return palette.ClusterProfileHandle(self._client, uid=uid)

    @property
    def cluster_profiles(self) -> palette.ClusterProfiles:
        """Cluster profiles."""
        return palette.ClusterProfiles(self._client)

    @property
    def cluster_templates(self) -> palette.ClusterTemplates:
        """Cluster templates."""
        return palette.ClusterTemplates(self._client)

    @property
    def clusters(self) -> palette.Clusters:
        """Clusters."""
        return palette.Clusters(self._client)

    @keyed("get", "create", "update", "delete")
    def data_sinks(self, tenant_uid: str) -> palette.DataSinks:
        """The tenant's audit log in AWS CloudWatch, by the uid that `Client.whoami` tells."""
        return palette.DataSinks(self._client, tenant_uid=tenant_uid)

    @property
    def ecr_registries(self) -> palette.EcrRegistries:
        """OCI registries of AWS (ECR)."""
        return palette.EcrRegistries(self._client)

    @keyed(
        "get",
        "rename",
        "validate_account",
        "create_account",
        "update_account",
        "cluster_profile",
        "create_config",
        "update_config",
        "reset",
        "clusters",
        "delete",
        "delete_in_use",
        "updates",
        "apply_updates",
        "wait_running",
    )
    def gateway(self, uid: str | palette.Gateway) -> palette.GatewayHandle:
        """One private cloud gateway, by its uid."""
        return palette.GatewayHandle(self._client, uid=uid)

    @property
    def gateways(self) -> palette.Gateways:
        """The tenant's private cloud gateways."""
        return palette.Gateways(self._client)

    @property
    def helm_registries(self) -> palette.HelmRegistries:
        """Registries of Helm charts."""
        return palette.HelmRegistries(self._client)

    @keyed("list", "create", "update", "delete")
    def ip_pools(self, gateway_uid: str | palette.Gateway) -> palette.IpPools:
        """The pools of fixed addresses of one gateway."""
        return palette.IpPools(self._client, gateway_uid=gateway_uid)

    @property
    def maintenance_policies(self) -> palette.MaintenancePolicies:
        """Maintenance policies."""
        return palette.MaintenancePolicies(self._client)

    @keyed(
        "get",
        "update",
        "delete",
        "resize",
        "machines",
        "machine",
        "delete_machine",
        "cordon_machine",
        "uncordon_machine",
        "wait_maintenance",
    )
    def node_pool(
        self,
        cloud_config_uid: str | palette.CloudConfig | palette.CloudConfigSummary,
        pool: str | palette.NodePool,
    ) -> palette.NodePoolHandle:
        """One node pool, by the uid of its cluster's cloud configuration and its name."""
        return palette.NodePoolHandle(self._client, cloud_config_uid=cloud_config_uid, pool=pool)

    @property
    def notifications(self) -> palette.Notifications:
        """What waits for a decision, in the whole scope."""
        return palette.Notifications(self._client)

    @property
    def oci_registries(self) -> palette.OciRegistries:
        """OCI registries of every kind."""
        return palette.OciRegistries(self._client)

    @property
    def pack_registries(self) -> palette.PackRegistries:
        """Registries of packs."""
        return palette.PackRegistries(self._client)

    @property
    def packs(self) -> palette.Packs:
        """The packs of all registries."""
        return palette.Packs(self._client)

    @keyed("list", "create", "update", "replace", "delete")
    def project_macros(
        self,
        project_uid: str | palette.Project | palette.ProjectDetails | palette.ProjectWorkspaceRoles,
    ) -> palette.ProjectMacros:
        """The macros of one project."""
        return palette.ProjectMacros(self._client, project_uid=project_uid)

    @property
    def projects(self) -> palette.Projects:
        """Projects."""
        return palette.Projects(self._client)

    @property
    def registries(self) -> palette.Registries:
        """The registries of all kinds."""
        return palette.Registries(self._client)

    @property
    def roles(self) -> palette.Roles:
        """Roles."""
        return palette.Roles(self._client)

    @keyed("get", "create", "update", "delete", "validate")
    def splunk_sinks(self, tenant_uid: str) -> palette.SplunkSinks:
        """The tenant's audit log in Splunk, by the uid that `Client.whoami` tells."""
        return palette.SplunkSinks(self._client, tenant_uid=tenant_uid)

    @property
    def ssh_keys(self) -> palette.SshKeys:
        """SSH keys."""
        return palette.SshKeys(self._client)

    @property
    def tag_filters(self) -> palette.TagFilters:
        """Tag filters of the tenant."""
        return palette.TagFilters(self._client)

    @property
    def teams(self) -> palette.Teams:
        """Teams."""
        return palette.Teams(self._client)

    @keyed("list", "create", "update", "replace", "delete")
    def tenant_macros(self, tenant_uid: str) -> palette.TenantMacros:
        """The macros of the tenant."""
        return palette.TenantMacros(self._client, tenant_uid=tenant_uid)

    @keyed(
        "session_minutes",
        "set_session_minutes",
        "clusters",
        "set_remediation",
        "automatic_role_binding",
        "set_automatic_role_binding",
        "developer_credit",
        "set_developer_credit",
        "hides_system_cluster_groups",
        "hide_system_cluster_groups",
        "fips",
        "set_fips",
        "login_banner",
        "set_login_banner",
        "password_policy",
        "set_password_policy",
        "resource_limits",
        "update_resource_limits",
    )
    def tenant_settings(self, tenant_uid: str) -> palette.TenantSettings:
        """Settings of the tenant, by the uid that `Client.whoami` tells."""
        return palette.TenantSettings(self._client, tenant_uid=tenant_uid)

    @property
    def users(self) -> palette.Users:
        """Users of the tenant."""
        return palette.Users(self._client)

    @property
    def workspaces(self) -> palette.Workspaces:
        """Workspaces of a project."""
        return palette.Workspaces(self._client)


class AsyncClient(_by_hand.Awaited):
    """A client of Palette: its URL, such as `https://api.spectrocloud.com`, and an API key. Its calls are coroutines."""

    @decisive("url", "api_key", "project", unless="url")
    def __init__(
        self,
        url: str | None = None,
        api_key: str | None = None,
        *,
        timeout: float | timedelta | None = None,
        connect_timeout: float | timedelta | None = None,
        max_attempts: int | None = None,
        max_in_flight: int | None = None,
        application: str | None = None,
        headers: Mapping[str, str] | None = None,
        proxy: str | None = None,
        no_proxy: bool | None = None,
        ca_file: str | PathLike[str] | None = None,
        ca_pem: str | None = None,
        only_these_ca: bool | None = None,
        client_identity_pem: str | Secret[str] | None = None,
        server_name: str | None = None,
        danger_accept_any_certificate: bool | None = None,
        project: str | None = None,
        clock: Clock | None = None,
    ) -> None:
        """Nothing is sent yet. Without a URL and a key it is the client of `from_env`.

        Args:
            timeout: The longest time for one attempt, from sending to the last byte. Default 2 minutes. A list may take
                six times as long in all, with no longer silence than this; default 5 minutes of silence.
            connect_timeout: The longest time to connect. Default 10 seconds.
            max_attempts: The most attempts of one call, the first included. Default 4.
            max_in_flight: How many requests are under way at most. Default 8.
            application: The application in the User-Agent, e.g. `provisioner/1.2`.
            headers: Headers on every request, e.g. for tracing.
            proxy: Goes through this proxy instead of what `HTTP_PROXY` and its kin say. Loopback never goes through
                one.
            no_proxy: Goes through no proxy.
            ca_file: Trusts the authorities in this PEM file, beside the usual ones.
            ca_pem: Trusts the authorities in this PEM text, beside the usual ones.
            only_these_ca: Trusts only the authorities given here, not the usual ones.
            client_identity_pem: Presents this certificate and private key, both in one PEM text.
            server_name: Expects this name in the server's certificate instead of the URL's host.
            danger_accept_any_certificate: Accepts any certificate from anybody: whoever sits on the path reads the API
                key.
            project: The project, by name or uid, that the calls apply to. Without one they apply to the tenant.
            clock: The clock of waiters, for simulated servers.

        Raises:
            `InvalidInputError` names what is malformed.
        """
        super().__init__(_native.Client.palette(None if url is None and api_key is None else (url, api_key), {
            "timeout": timeout,
            "connect_timeout": connect_timeout,
            "max_attempts": max_attempts,
            "max_in_flight": max_in_flight,
            "application": application,
            "headers": headers,
            "proxy": proxy,
            "no_proxy": no_proxy,
            "ca_file": ca_file,
            "ca_pem": ca_pem,
            "only_these_ca": only_these_ca,
            "client_identity_pem": client_identity_pem,
            "server_name": server_name,
            "danger_accept_any_certificate": danger_accept_any_certificate,
        }, clock, True, project))

    @classmethod
    @decisive("project")
    def from_env(
        cls,
        *,
        timeout: float | timedelta | None = None,
        connect_timeout: float | timedelta | None = None,
        max_attempts: int | None = None,
        max_in_flight: int | None = None,
        application: str | None = None,
        headers: Mapping[str, str] | None = None,
        proxy: str | None = None,
        no_proxy: bool | None = None,
        ca_file: str | PathLike[str] | None = None,
        ca_pem: str | None = None,
        only_these_ca: bool | None = None,
        client_identity_pem: str | Secret[str] | None = None,
        server_name: str | None = None,
        danger_accept_any_certificate: bool | None = None,
        project: str | None = None,
        clock: Clock | None = None,
    ) -> Self:
        """The client that `PALETTE_URL`, `PALETTE_API_KEY` and, if there is one, `PALETTE_PROJECT` describe. The arguments are those of the class."""
        return cls._of(_native.Client.palette(None, {
            "timeout": timeout,
            "connect_timeout": connect_timeout,
            "max_attempts": max_attempts,
            "max_in_flight": max_in_flight,
            "application": application,
            "headers": headers,
            "proxy": proxy,
            "no_proxy": no_proxy,
            "ca_file": ca_file,
            "ca_pem": ca_pem,
            "only_these_ca": only_these_ca,
            "client_identity_pem": client_identity_pem,
            "server_name": server_name,
            "danger_accept_any_certificate": danger_accept_any_certificate,
        }, clock, True, project))

    @checked
    async def validate_cloudwatch(
        self,
        *,
        credentials: palette.AwsCredentials | Mapping[str, Any],
        group: str,
        region: str,
        stream: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Checks whether Palette can write to a log in AWS CloudWatch.

        Mirrors `POST /v1/clouds/aws/cloudwatch/validate`.

        Args:
            credentials: The credentials.
            group: The log group.
            region: The region.
            stream: The log stream.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        await self._client.invoke("Client.validate_cloudwatch", {
            "credentials": credentials,
            "group": group,
            "region": region,
            "stream": stream,
            "extra": extra,
        }, timeout)

    @checked
    async def download_logs(self, uid: str | palette.LogRequest, *, timeout: float | timedelta | None = None) -> bytes:
        """Collected logs as an archive, by the uid of their `LogRequest`.

        Mirrors `GET /v1/spectroclusters/features/logFetcher/{uid}/download`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such log.
        """
        return await self._client.invoke("Client.download_logs", {"uid": uid}, timeout)

    @checked
    async def log_in_methods(
        self,
        organization: str | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> palette.LogInMethods:
        """How the users of an organization log in; without a name those of the installation.

        Mirrors `GET /v1/auth/org`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("Client.log_in_methods", {"organization": organization}, timeout)

    @checked
    async def organizations(self, *, timeout: float | timedelta | None = None) -> list[palette.Organization]:
        """The organizations that the credentials' user belongs to.

        Mirrors `GET /v1/auth/orgs`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return await self._client.invoke("Client.organizations", {}, timeout)

    @checked
    async def log_in(
        self,
        email: str,
        password: str | Secret[str],
        organization: str | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Logs in with a password. From then on this client, and all that stem from the same one, use the session,
        which renews itself before it ends.

        The organization is needed if the address is known to several.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `UnauthorizedError` if the password is wrong or a second factor is asked for, and as any call.
        """
        await self._client.invoke("Client.log_in", {
            "email": email,
            "password": password,
            "organization": organization,
        }, timeout)

    @checked
    async def whoami(self, *, timeout: float | timedelta | None = None) -> palette.User:
        """Who the credentials belong to: the cheapest way to find out whether they are accepted.

        Mirrors `GET /v1/users/info`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `UnauthorizedError` if they are not accepted.
        """
        return await self._client.invoke("Client.whoami", {}, timeout)

    @checked
    async def my_roles(self, *, timeout: float | timedelta | None = None) -> list[palette.Reference]:
        """The roles that the credentials have here: those in the tenant and, if the client works in a project, those in
        the project, those that come from teams among them.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `ForbiddenError` if they may not read users, which needs a role in the tenant.
        """
        return await self._client.invoke("Client.my_roles", {}, timeout)

    @property
    def api_keys(self) -> palette.AsyncApiKeys:
        """API keys."""
        return palette.AsyncApiKeys(self._client)

    @property
    def backup_locations(self) -> palette.AsyncBackupLocations:
        """Stores that keep backups."""
        return palette.AsyncBackupLocations(self._client)

    @property
    def basic_oci_registries(self) -> palette.AsyncBasicOciRegistries:
        """OCI registries with a name and a password."""
        return palette.AsyncBasicOciRegistries(self._client)

    @keyed(
        "get",
        "update",
        "rename",
        "replace_key",
        "set_location",
        "delete",
        "zones",
        "domains",
        "resource_pools",
        "subnets",
        "tags",
    )
    def cloud_account(
        self,
        uid: str | palette.CloudAccount | palette.CloudAccountSummary,
    ) -> palette.AsyncCloudAccountHandle:
        """One MAAS account, by its uid."""
        return palette.AsyncCloudAccountHandle(self._client, uid=uid)

    @property
    def cloud_accounts(self) -> palette.AsyncCloudAccounts:
        """MAAS accounts."""
        return palette.AsyncCloudAccounts(self._client)

    @keyed("get", "update", "set_ssh_keys", "set_ntp_servers", "create_node_pool", "node_pools", "machine_uids")
    def cloud_config(
        self,
        uid: str | palette.CloudConfig | palette.CloudConfigSummary,
    ) -> palette.AsyncCloudConfigHandle:
        """What a cluster asks of MAAS, by the uid in `spec.cloud_config_ref` of the cluster."""
        return palette.AsyncCloudConfigHandle(self._client, uid=uid)

    @property
    def cluster_groups(self) -> palette.AsyncClusterGroups:
        """Cluster groups."""
        return palette.AsyncClusterGroups(self._client)

    @keyed(
        "backups",
        "set_backup_policy",
        "remove_backup_policy",
        "back_up",
        "wait_backup",
        "delete_backup",
        "restores",
        "restore",
        "wait_restore",
        "get",
        "state",
        "summary",
        "overview",
        "delete",
        "force_delete",
        "certificates",
        "renew_certificates",
        "wait_running_and_healthy",
        "wait_deleted",
        "import_manifest",
        "manage_imported",
        "notifications",
        "update_metadata",
        "set_tags",
        "set_description",
        "set_meta_attribute",
        "set_location",
        "set_timezone",
        "set_os_patch_policy",
        "set_host_cluster",
        "set_paused",
        "set_control_plane_health_check_timeout",
        "set_component_upgrades",
        "events",
        "follow_events",
        "admin_kubeconfig",
        "client_kubeconfig",
        "kubeconfig",
        "token_kubeconfig",
        "logs",
        "request_logs",
        "log_request",
        "namespaces",
        "namespace_limits",
        "replace_namespace_limits",
        "update_namespace_limits",
        "node_pools",
        "nodes",
        "update",
        "wait_ready",
        "profiles",
        "update_profiles",
        "replace_profiles",
        "remove_profiles",
        "profile_updates",
        "update_packs",
        "apply_profile_updates",
        "apply_status",
        "apply_changes",
        "rbacs",
        "replace_rbacs",
        "rbac",
        "update_rbac",
        "repave",
        "approve_repave",
        "validate_repave",
        "scan_schedule",
        "set_scan_policy",
        "scan",
        "scan_reports",
        "wait_scan",
        "kube_bench_report",
        "kube_hunter_report",
        "sonobuoy_report",
        "syft_report",
        "software_bill",
        "delete_scan_report",
        "variables",
        "update_variables",
    )
    def cluster(
        self,
        uid: str | palette.Cluster | palette.ClusterOverview | palette.ClusterSummary | palette.TemplateClusterName | palette.WorkspaceCluster,
    ) -> palette.AsyncClusterHandle:
        """One cluster, by its uid."""
        return palette.AsyncClusterHandle(self._client, uid=uid)

    @keyed(
        "get",
        "summary",
        "update",
        "update_metadata",
        "publish",
        "delete",
        "copy",
        "export",
        "download",
        "packs",
        "add_pack",
        "remove_pack",
        "manifests",
        "variables",
        "replace_variables",
        "update_variables",
        "remove_variables",
    )
    def cluster_profile(
        self,
        uid: str | palette.AttachedProfile | palette.ClusterProfile | palette.ClusterProfileSummary | palette.ProfileName | palette.ProfileSummary | palette.TemplateProfile,
    ) -> palette.AsyncClusterProfileHandle:
        """One cluster profile, by its uid."""
        return palette.AsyncClusterProfileHandle(self._client, uid=uid)

    @property
    def cluster_profiles(self) -> palette.AsyncClusterProfiles:
        """Cluster profiles."""
        return palette.AsyncClusterProfiles(self._client)

    @property
    def cluster_templates(self) -> palette.AsyncClusterTemplates:
        """Cluster templates."""
        return palette.AsyncClusterTemplates(self._client)

    @property
    def clusters(self) -> palette.AsyncClusters:
        """Clusters."""
        return palette.AsyncClusters(self._client)

    @keyed("get", "create", "update", "delete")
    def data_sinks(self, tenant_uid: str) -> palette.AsyncDataSinks:
        """The tenant's audit log in AWS CloudWatch, by the uid that `Client.whoami` tells."""
        return palette.AsyncDataSinks(self._client, tenant_uid=tenant_uid)

    @property
    def ecr_registries(self) -> palette.AsyncEcrRegistries:
        """OCI registries of AWS (ECR)."""
        return palette.AsyncEcrRegistries(self._client)

    @keyed(
        "get",
        "rename",
        "validate_account",
        "create_account",
        "update_account",
        "cluster_profile",
        "create_config",
        "update_config",
        "reset",
        "clusters",
        "delete",
        "delete_in_use",
        "updates",
        "apply_updates",
        "wait_running",
    )
    def gateway(self, uid: str | palette.Gateway) -> palette.AsyncGatewayHandle:
        """One private cloud gateway, by its uid."""
        return palette.AsyncGatewayHandle(self._client, uid=uid)

    @property
    def gateways(self) -> palette.AsyncGateways:
        """The tenant's private cloud gateways."""
        return palette.AsyncGateways(self._client)

    @property
    def helm_registries(self) -> palette.AsyncHelmRegistries:
        """Registries of Helm charts."""
        return palette.AsyncHelmRegistries(self._client)

    @keyed("list", "create", "update", "delete")
    def ip_pools(self, gateway_uid: str | palette.Gateway) -> palette.AsyncIpPools:
        """The pools of fixed addresses of one gateway."""
        return palette.AsyncIpPools(self._client, gateway_uid=gateway_uid)

    @property
    def maintenance_policies(self) -> palette.AsyncMaintenancePolicies:
        """Maintenance policies."""
        return palette.AsyncMaintenancePolicies(self._client)

    @keyed(
        "get",
        "update",
        "delete",
        "resize",
        "machines",
        "machine",
        "delete_machine",
        "cordon_machine",
        "uncordon_machine",
        "wait_maintenance",
    )
    def node_pool(
        self,
        cloud_config_uid: str | palette.CloudConfig | palette.CloudConfigSummary,
        pool: str | palette.NodePool,
    ) -> palette.AsyncNodePoolHandle:
        """One node pool, by the uid of its cluster's cloud configuration and its name."""
        return palette.AsyncNodePoolHandle(self._client, cloud_config_uid=cloud_config_uid, pool=pool)

    @property
    def notifications(self) -> palette.AsyncNotifications:
        """What waits for a decision, in the whole scope."""
        return palette.AsyncNotifications(self._client)

    @property
    def oci_registries(self) -> palette.AsyncOciRegistries:
        """OCI registries of every kind."""
        return palette.AsyncOciRegistries(self._client)

    @property
    def pack_registries(self) -> palette.AsyncPackRegistries:
        """Registries of packs."""
        return palette.AsyncPackRegistries(self._client)

    @property
    def packs(self) -> palette.AsyncPacks:
        """The packs of all registries."""
        return palette.AsyncPacks(self._client)

    @keyed("list", "create", "update", "replace", "delete")
    def project_macros(
        self,
        project_uid: str | palette.Project | palette.ProjectDetails | palette.ProjectWorkspaceRoles,
    ) -> palette.AsyncProjectMacros:
        """The macros of one project."""
        return palette.AsyncProjectMacros(self._client, project_uid=project_uid)

    @property
    def projects(self) -> palette.AsyncProjects:
        """Projects."""
        return palette.AsyncProjects(self._client)

    @property
    def registries(self) -> palette.AsyncRegistries:
        """The registries of all kinds."""
        return palette.AsyncRegistries(self._client)

    @property
    def roles(self) -> palette.AsyncRoles:
        """Roles."""
        return palette.AsyncRoles(self._client)

    @keyed("get", "create", "update", "delete", "validate")
    def splunk_sinks(self, tenant_uid: str) -> palette.AsyncSplunkSinks:
        """The tenant's audit log in Splunk, by the uid that `Client.whoami` tells."""
        return palette.AsyncSplunkSinks(self._client, tenant_uid=tenant_uid)

    @property
    def ssh_keys(self) -> palette.AsyncSshKeys:
        """SSH keys."""
        return palette.AsyncSshKeys(self._client)

    @property
    def tag_filters(self) -> palette.AsyncTagFilters:
        """Tag filters of the tenant."""
        return palette.AsyncTagFilters(self._client)

    @property
    def teams(self) -> palette.AsyncTeams:
        """Teams."""
        return palette.AsyncTeams(self._client)

    @keyed("list", "create", "update", "replace", "delete")
    def tenant_macros(self, tenant_uid: str) -> palette.AsyncTenantMacros:
        """The macros of the tenant."""
        return palette.AsyncTenantMacros(self._client, tenant_uid=tenant_uid)

    @keyed(
        "session_minutes",
        "set_session_minutes",
        "clusters",
        "set_remediation",
        "automatic_role_binding",
        "set_automatic_role_binding",
        "developer_credit",
        "set_developer_credit",
        "hides_system_cluster_groups",
        "hide_system_cluster_groups",
        "fips",
        "set_fips",
        "login_banner",
        "set_login_banner",
        "password_policy",
        "set_password_policy",
        "resource_limits",
        "update_resource_limits",
    )
    def tenant_settings(self, tenant_uid: str) -> palette.AsyncTenantSettings:
        """Settings of the tenant, by the uid that `Client.whoami` tells."""
        return palette.AsyncTenantSettings(self._client, tenant_uid=tenant_uid)

    @property
    def users(self) -> palette.AsyncUsers:
        """Users of the tenant."""
        return palette.AsyncUsers(self._client)

    @property
    def workspaces(self) -> palette.AsyncWorkspaces:
        """Workspaces of a project."""
        return palette.AsyncWorkspaces(self._client)
