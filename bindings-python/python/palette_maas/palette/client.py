# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping
from datetime import timedelta
from os import PathLike
from typing import Any

from .. import _native, palette
from .._calls import checked, decisive, keyed
from .._listing import module_dir as _module_dir
from .._native import Secret, TestbedClock as Clock
from .._typing import Self
from . import _by_hand

__dir__ = _module_dir(__name__)


class Client(_by_hand.Blocking):
    """A client for Palette. It takes a URL, such as `https://api.spectrocloud.com`, and an API key. Its methods are blocking.

    Collections such as `client.clusters` list and create objects. Handles such as `client.cluster("edge-lab")` act on
    one object. Calls apply to a project or to the tenant; `project()` and `tenant()` change the scope. `call()` sends a
    raw request to any endpoint. Use `AsyncClient` for asyncio.

    ```python
    from palette_maas import palette

    with palette.Client.from_env() as client:  # Reads PALETTE_URL, PALETTE_API_KEY and PALETTE_PROJECT.
        for profile in client.cluster_profiles.list():
            print(profile.metadata.name)
    ```
    """

    @decisive("url", "api_key", "project", unless="url")
    def __init__(
        self,
        url: str | None = None,
        api_key: str | Secret[str] | None = None,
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
        project: str | palette.Project | palette.ProjectDetails | None = None,
        clock: Clock | None = None,
    ) -> None:
        """Creates a client without sending a request. If you omit the URL and the key, this is the same as `from_env`.

        Args:
            timeout: Timeout for one attempt, from sending the request to receiving the last byte. Default: 2 minutes.
                For a list, this is the maximum time without receiving data (default: 5 minutes), and the whole list can
                take six times as long.
            connect_timeout: Timeout for establishing a connection. Default: 10 seconds.
            max_attempts: Maximum number of attempts for one call, including the first. Default: 4.
            max_in_flight: Maximum number of concurrent requests. Default: 8.
            application: The application name to add to the `User-Agent` header, such as `provisioner/1.2`.
            headers: Extra headers to send with every request, for example for tracing.
            proxy: The URL of the proxy to use, instead of `HTTP_PROXY` and related variables. Loopback requests bypass
                the proxy.
            no_proxy: Do not use a proxy, even if the environment configures one.
            ca_file: Path of a PEM file with CA certificates to trust, in addition to the default CAs.
            ca_pem: CA certificates to trust, as PEM text, in addition to the default CAs.
            only_these_ca: Trust only the CAs in `ca_file` and `ca_pem`, not the default CAs.
            client_identity_pem: The client certificate and its private key for mutual TLS, in one PEM text.
            server_name: The name to verify in the server's certificate, instead of the host in the URL.
            danger_accept_any_certificate: Disable certificate verification. Anyone who can intercept the connection can
                then read the API key.
            project: The project, or the name or UID of the project, that calls apply to. By default, calls apply to the
                tenant.
            clock: The clock that waits and timeouts use. Pass the simulator's clock in tests.

        Raises:
            `InvalidInputError` if an argument is malformed.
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
        project: str | palette.Project | palette.ProjectDetails | None = None,
        clock: Clock | None = None,
    ) -> Self:
        """Creates a client from the environment variables `PALETTE_URL`, `PALETTE_API_KEY` and, optionally, `PALETTE_PROJECT`. The keyword arguments are the same as the constructor's."""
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
        """Checks whether Palette can write to an AWS CloudWatch log.

        Calls `POST /v1/clouds/aws/cloudwatch/validate`.

        Args:
            credentials: The AWS credentials for writing to CloudWatch.
            group: The CloudWatch log group that receives the audit logs.
            region: The AWS region of the CloudWatch log group.
            stream: The CloudWatch log stream that receives the audit logs.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Downloads collected logs as an archive. Pass the UID of the `LogRequest`.

        Calls `GET /v1/spectroclusters/features/logFetcher/{uid}/download`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Gets the login methods of an organization. Without a name, gets those of the Palette installation. Does not
        require credentials.

        `organization` is the name of the tenant.

        Calls `GET /v1/auth/org`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("Client.log_in_methods", {"organization": organization}, timeout)

    @checked
    def organizations(self, *, timeout: float | timedelta | None = None) -> list[palette.Organization]:
        """Lists the organizations that the current user belongs to.

        Calls `GET /v1/auth/orgs`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Logs in with an email address and password. The client and its clones then use the session, which is renewed
        automatically before it expires.

        Pass `organization` if the email address belongs to several organizations.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `UnauthorizedError` if the password is wrong or multi-factor authentication is required.
        """
        self._client.invoke("Client.log_in", {
            "email": email,
            "password": password,
            "organization": organization,
        }, timeout)

    @checked
    def whoami(self, *, timeout: float | timedelta | None = None) -> palette.User:
        """Gets the user that the credentials belong to. This is the cheapest way to check that the credentials are
        valid.

        Calls `GET /v1/users/info`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `UnauthorizedError` if Palette rejects the credentials.
        """
        return self._client.invoke("Client.whoami", {}, timeout)

    @checked
    def my_roles(self, *, timeout: float | timedelta | None = None) -> list[palette.Reference]:
        """Lists the current user's roles. Includes tenant roles, roles in the client's project if it has one, and roles
        inherited from teams.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `ForbiddenError` if you lack permission to read users, which requires a tenant role.
        """
        return self._client.invoke("Client.my_roles", {}, timeout)

    @property
    def api_keys(self) -> palette.ApiKeys:
        """Manages Palette API keys."""
        return palette.ApiKeys(self._client)

    @property
    def backup_locations(self) -> palette.BackupLocations:
        """Manages backup locations, the object stores that hold backups."""
        return palette.BackupLocations(self._client)

    @property
    def basic_oci_registries(self) -> palette.BasicOciRegistries:
        """Manages OCI registries that use basic authentication."""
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
        """Operates on one MAAS cloud account, identified by UID or name."""
        return palette.CloudAccountHandle(self._client, uid=uid)

    @property
    def cloud_accounts(self) -> palette.CloudAccounts:
        """Lists, creates and validates MAAS cloud accounts."""
        return palette.CloudAccounts(self._client)

    @keyed("get", "update", "set_ssh_keys", "set_ntp_servers", "create_node_pool", "node_pools", "machine_uids")
    def cloud_config(
        self,
        uid: str | palette.CloudConfig | palette.CloudConfigSummary | palette.Cluster | palette.ClusterOverview | palette.ClusterSummary | palette.TemplateClusterName | palette.WorkspaceCluster,
    ) -> palette.CloudConfigHandle:
        """Operates on a cluster's cloud configuration, which holds its MAAS settings and node pools.

        Pass the cluster, its name or its UID, or the UID of the cloud configuration.
        """
        return palette.CloudConfigHandle(self._client, uid=uid)

    @property
    def cluster_groups(self) -> palette.ClusterGroups:
        """Manages cluster groups."""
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
        "delete_namespace",
        "update_namespace_limits",
        "update_node_pool",
        "wait_nodes",
        "node_pools",
        "add_node_pool",
        "scale_node_pool",
        "delete_node_pool",
        "nodes",
        "update",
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
        "sbom",
        "delete_scan_report",
        "variables",
        "update_variables",
    )
    def cluster(
        self,
        uid: str | palette.Cluster | palette.ClusterOverview | palette.ClusterSummary | palette.TemplateClusterName | palette.WorkspaceCluster,
    ) -> palette.ClusterHandle:
        """Operates on one cluster, identified by UID or name.

        Use the handle to read the cluster's state, change its profiles and settings, download kubeconfigs, and delete it.
        Creating the handle does not send a request.
        """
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
        "update_pack",
        "remove_pack",
        "manifests",
        "variables",
        "replace_variables",
        "update_variables",
        "remove_variables",
    )
    def cluster_profile(
        self,
        uid: str | palette.AttachedProfile | palette.ClusterProfile | palette.ClusterProfileSummary | palette.ClusterProfileTemplate | palette.ClusterProfileVersion | palette.ProfileName | palette.ProfileSummary | palette.TemplateProfile,
    ) -> palette.ClusterProfileHandle:
        """Operates on one cluster profile, identified by UID or as `name@version`."""
        return palette.ClusterProfileHandle(self._client, uid=uid)

    @property
    def cluster_profiles(self) -> palette.ClusterProfiles:
        """Lists, creates, imports and deletes cluster profiles."""
        return palette.ClusterProfiles(self._client)

    @property
    def cluster_templates(self) -> palette.ClusterTemplates:
        """Manages cluster templates."""
        return palette.ClusterTemplates(self._client)

    @property
    def clusters(self) -> palette.Clusters:
        """Lists, validates, creates and imports clusters.

        To act on one existing cluster, use `ClusterHandle`.
        """
        return palette.Clusters(self._client)

    @keyed("get", "create", "update", "delete")
    def data_sinks(self, tenant_uid: str) -> palette.DataSinks:
        """Manages the export of the tenant's audit log to AWS CloudWatch. Get the tenant UID from
        `Client.whoami`.
        """
        return palette.DataSinks(self._client, tenant_uid=tenant_uid)

    @property
    def ecr_registries(self) -> palette.EcrRegistries:
        """Manages OCI registries in Amazon ECR."""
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
        "resize",
    )
    def gateway(self, uid: str | palette.Gateway) -> palette.GatewayHandle:
        """Operates on one Private Cloud Gateway, identified by UID or name.

        Use the handle to configure, update and delete the gateway, and to validate MAAS credentials through it.
        """
        return palette.GatewayHandle(self._client, uid=uid)

    @property
    def gateways(self) -> palette.Gateways:
        """Lists, registers and migrates the tenant's Private Cloud Gateways."""
        return palette.Gateways(self._client)

    @property
    def helm_registries(self) -> palette.HelmRegistries:
        """Manages Helm chart registries."""
        return palette.HelmRegistries(self._client)

    @keyed("list", "create", "update", "delete")
    def ip_pools(self, gateway_uid: str | palette.Gateway) -> palette.IpPools:
        """Manages the static IP pools of one gateway."""
        return palette.IpPools(self._client, gateway_uid=gateway_uid)

    @property
    def maintenance_policies(self) -> palette.MaintenancePolicies:
        """Manages maintenance policies."""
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
        cloud_config_uid: str | palette.CloudConfig | palette.CloudConfigSummary | palette.Cluster | palette.ClusterOverview | palette.ClusterSummary | palette.TemplateClusterName | palette.WorkspaceCluster,
        pool: str | palette.NodePool,
    ) -> palette.NodePoolHandle:
        """Operates on one node pool, identified by its cluster and its name.

        Pass the cluster, its name or its UID, or the UID of its cloud configuration.
        Use the handle to resize, update or delete the pool, and to list, cordon or delete its machines.
        """
        return palette.NodePoolHandle(self._client, cloud_config_uid=cloud_config_uid, pool=pool)

    @property
    def notifications(self) -> palette.Notifications:
        """Manages the notifications in the client's project or tenant."""
        return palette.Notifications(self._client)

    @property
    def oci_registries(self) -> palette.OciRegistries:
        """Lists OCI registries of all types."""
        return palette.OciRegistries(self._client)

    @property
    def pack_registries(self) -> palette.PackRegistries:
        """Lists and synchronizes pack registries."""
        return palette.PackRegistries(self._client)

    @property
    def packs(self) -> palette.Packs:
        """Searches and reads the packs in all registries."""
        return palette.Packs(self._client)

    @keyed("list", "create", "update", "replace", "delete")
    def project_macros(
        self,
        project_uid: str | palette.Project | palette.ProjectDetails | palette.ProjectRoles | palette.ProjectWorkspaceRoles,
    ) -> palette.ProjectMacros:
        """Manages the macros of one project."""
        return palette.ProjectMacros(self._client, project_uid=project_uid)

    @property
    def projects(self) -> palette.Projects:
        """Manages projects."""
        return palette.Projects(self._client)

    @property
    def registries(self) -> palette.Registries:
        """Lists and finds registries of all types."""
        return palette.Registries(self._client)

    @property
    def roles(self) -> palette.Roles:
        """Manages roles."""
        return palette.Roles(self._client)

    @keyed("get", "create", "update", "delete", "validate")
    def splunk_sinks(self, tenant_uid: str) -> palette.SplunkSinks:
        """Manages the export of the tenant's audit log to Splunk. Get the tenant UID from
        `Client.whoami`.
        """
        return palette.SplunkSinks(self._client, tenant_uid=tenant_uid)

    @property
    def ssh_keys(self) -> palette.SshKeys:
        """Manages SSH keys."""
        return palette.SshKeys(self._client)

    @property
    def tag_filters(self) -> palette.TagFilters:
        """Manages the tenant's tag filters, which select resources for resource roles."""
        return palette.TagFilters(self._client)

    @property
    def teams(self) -> palette.Teams:
        """Manages teams."""
        return palette.Teams(self._client)

    @keyed("list", "create", "update", "replace", "delete")
    def tenant_macros(self, tenant_uid: str) -> palette.TenantMacros:
        """Manages the macros of the tenant."""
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
        """Manages the tenant's settings. Get the tenant UID from `Client.whoami`."""
        return palette.TenantSettings(self._client, tenant_uid=tenant_uid)

    @property
    def users(self) -> palette.Users:
        """Manages the users of the tenant."""
        return palette.Users(self._client)

    @property
    def workspaces(self) -> palette.Workspaces:
        """Manages the workspaces of a project."""
        return palette.Workspaces(self._client)


class AsyncClient(_by_hand.Awaited):
    """A client for Palette. It takes a URL, such as `https://api.spectrocloud.com`, and an API key. Its methods are coroutines."""

    @decisive("url", "api_key", "project", unless="url")
    def __init__(
        self,
        url: str | None = None,
        api_key: str | Secret[str] | None = None,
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
        project: str | palette.Project | palette.ProjectDetails | None = None,
        clock: Clock | None = None,
    ) -> None:
        """Creates a client without sending a request. If you omit the URL and the key, this is the same as `from_env`.

        Args:
            timeout: Timeout for one attempt, from sending the request to receiving the last byte. Default: 2 minutes.
                For a list, this is the maximum time without receiving data (default: 5 minutes), and the whole list can
                take six times as long.
            connect_timeout: Timeout for establishing a connection. Default: 10 seconds.
            max_attempts: Maximum number of attempts for one call, including the first. Default: 4.
            max_in_flight: Maximum number of concurrent requests. Default: 8.
            application: The application name to add to the `User-Agent` header, such as `provisioner/1.2`.
            headers: Extra headers to send with every request, for example for tracing.
            proxy: The URL of the proxy to use, instead of `HTTP_PROXY` and related variables. Loopback requests bypass
                the proxy.
            no_proxy: Do not use a proxy, even if the environment configures one.
            ca_file: Path of a PEM file with CA certificates to trust, in addition to the default CAs.
            ca_pem: CA certificates to trust, as PEM text, in addition to the default CAs.
            only_these_ca: Trust only the CAs in `ca_file` and `ca_pem`, not the default CAs.
            client_identity_pem: The client certificate and its private key for mutual TLS, in one PEM text.
            server_name: The name to verify in the server's certificate, instead of the host in the URL.
            danger_accept_any_certificate: Disable certificate verification. Anyone who can intercept the connection can
                then read the API key.
            project: The project, or the name or UID of the project, that calls apply to. By default, calls apply to the
                tenant.
            clock: The clock that waits and timeouts use. Pass the simulator's clock in tests.

        Raises:
            `InvalidInputError` if an argument is malformed.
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
        project: str | palette.Project | palette.ProjectDetails | None = None,
        clock: Clock | None = None,
    ) -> Self:
        """Creates a client from the environment variables `PALETTE_URL`, `PALETTE_API_KEY` and, optionally, `PALETTE_PROJECT`. The keyword arguments are the same as the constructor's."""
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
        """Checks whether Palette can write to an AWS CloudWatch log.

        Calls `POST /v1/clouds/aws/cloudwatch/validate`.

        Args:
            credentials: The AWS credentials for writing to CloudWatch.
            group: The CloudWatch log group that receives the audit logs.
            region: The AWS region of the CloudWatch log group.
            stream: The CloudWatch log stream that receives the audit logs.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Downloads collected logs as an archive. Pass the UID of the `LogRequest`.

        Calls `GET /v1/spectroclusters/features/logFetcher/{uid}/download`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Gets the login methods of an organization. Without a name, gets those of the Palette installation. Does not
        require credentials.

        `organization` is the name of the tenant.

        Calls `GET /v1/auth/org`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("Client.log_in_methods", {"organization": organization}, timeout)

    @checked
    async def organizations(self, *, timeout: float | timedelta | None = None) -> list[palette.Organization]:
        """Lists the organizations that the current user belongs to.

        Calls `GET /v1/auth/orgs`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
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
        """Logs in with an email address and password. The client and its clones then use the session, which is renewed
        automatically before it expires.

        Pass `organization` if the email address belongs to several organizations.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `UnauthorizedError` if the password is wrong or multi-factor authentication is required.
        """
        await self._client.invoke("Client.log_in", {
            "email": email,
            "password": password,
            "organization": organization,
        }, timeout)

    @checked
    async def whoami(self, *, timeout: float | timedelta | None = None) -> palette.User:
        """Gets the user that the credentials belong to. This is the cheapest way to check that the credentials are
        valid.

        Calls `GET /v1/users/info`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `UnauthorizedError` if Palette rejects the credentials.
        """
        return await self._client.invoke("Client.whoami", {}, timeout)

    @checked
    async def my_roles(self, *, timeout: float | timedelta | None = None) -> list[palette.Reference]:
        """Lists the current user's roles. Includes tenant roles, roles in the client's project if it has one, and roles
        inherited from teams.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `ForbiddenError` if you lack permission to read users, which requires a tenant role.
        """
        return await self._client.invoke("Client.my_roles", {}, timeout)

    @property
    def api_keys(self) -> palette.AsyncApiKeys:
        """Manages Palette API keys."""
        return palette.AsyncApiKeys(self._client)

    @property
    def backup_locations(self) -> palette.AsyncBackupLocations:
        """Manages backup locations, the object stores that hold backups."""
        return palette.AsyncBackupLocations(self._client)

    @property
    def basic_oci_registries(self) -> palette.AsyncBasicOciRegistries:
        """Manages OCI registries that use basic authentication."""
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
        """Operates on one MAAS cloud account, identified by UID or name."""
        return palette.AsyncCloudAccountHandle(self._client, uid=uid)

    @property
    def cloud_accounts(self) -> palette.AsyncCloudAccounts:
        """Lists, creates and validates MAAS cloud accounts."""
        return palette.AsyncCloudAccounts(self._client)

    @keyed("get", "update", "set_ssh_keys", "set_ntp_servers", "create_node_pool", "node_pools", "machine_uids")
    def cloud_config(
        self,
        uid: str | palette.CloudConfig | palette.CloudConfigSummary | palette.Cluster | palette.ClusterOverview | palette.ClusterSummary | palette.TemplateClusterName | palette.WorkspaceCluster,
    ) -> palette.AsyncCloudConfigHandle:
        """Operates on a cluster's cloud configuration, which holds its MAAS settings and node pools.

        Pass the cluster, its name or its UID, or the UID of the cloud configuration.
        """
        return palette.AsyncCloudConfigHandle(self._client, uid=uid)

    @property
    def cluster_groups(self) -> palette.AsyncClusterGroups:
        """Manages cluster groups."""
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
        "delete_namespace",
        "update_namespace_limits",
        "update_node_pool",
        "wait_nodes",
        "node_pools",
        "add_node_pool",
        "scale_node_pool",
        "delete_node_pool",
        "nodes",
        "update",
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
        "sbom",
        "delete_scan_report",
        "variables",
        "update_variables",
    )
    def cluster(
        self,
        uid: str | palette.Cluster | palette.ClusterOverview | palette.ClusterSummary | palette.TemplateClusterName | palette.WorkspaceCluster,
    ) -> palette.AsyncClusterHandle:
        """Operates on one cluster, identified by UID or name.

        Use the handle to read the cluster's state, change its profiles and settings, download kubeconfigs, and delete it.
        Creating the handle does not send a request.
        """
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
        "update_pack",
        "remove_pack",
        "manifests",
        "variables",
        "replace_variables",
        "update_variables",
        "remove_variables",
    )
    def cluster_profile(
        self,
        uid: str | palette.AttachedProfile | palette.ClusterProfile | palette.ClusterProfileSummary | palette.ClusterProfileTemplate | palette.ClusterProfileVersion | palette.ProfileName | palette.ProfileSummary | palette.TemplateProfile,
    ) -> palette.AsyncClusterProfileHandle:
        """Operates on one cluster profile, identified by UID or as `name@version`."""
        return palette.AsyncClusterProfileHandle(self._client, uid=uid)

    @property
    def cluster_profiles(self) -> palette.AsyncClusterProfiles:
        """Lists, creates, imports and deletes cluster profiles."""
        return palette.AsyncClusterProfiles(self._client)

    @property
    def cluster_templates(self) -> palette.AsyncClusterTemplates:
        """Manages cluster templates."""
        return palette.AsyncClusterTemplates(self._client)

    @property
    def clusters(self) -> palette.AsyncClusters:
        """Lists, validates, creates and imports clusters.

        To act on one existing cluster, use `ClusterHandle`.
        """
        return palette.AsyncClusters(self._client)

    @keyed("get", "create", "update", "delete")
    def data_sinks(self, tenant_uid: str) -> palette.AsyncDataSinks:
        """Manages the export of the tenant's audit log to AWS CloudWatch. Get the tenant UID from
        `Client.whoami`.
        """
        return palette.AsyncDataSinks(self._client, tenant_uid=tenant_uid)

    @property
    def ecr_registries(self) -> palette.AsyncEcrRegistries:
        """Manages OCI registries in Amazon ECR."""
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
        "resize",
    )
    def gateway(self, uid: str | palette.Gateway) -> palette.AsyncGatewayHandle:
        """Operates on one Private Cloud Gateway, identified by UID or name.

        Use the handle to configure, update and delete the gateway, and to validate MAAS credentials through it.
        """
        return palette.AsyncGatewayHandle(self._client, uid=uid)

    @property
    def gateways(self) -> palette.AsyncGateways:
        """Lists, registers and migrates the tenant's Private Cloud Gateways."""
        return palette.AsyncGateways(self._client)

    @property
    def helm_registries(self) -> palette.AsyncHelmRegistries:
        """Manages Helm chart registries."""
        return palette.AsyncHelmRegistries(self._client)

    @keyed("list", "create", "update", "delete")
    def ip_pools(self, gateway_uid: str | palette.Gateway) -> palette.AsyncIpPools:
        """Manages the static IP pools of one gateway."""
        return palette.AsyncIpPools(self._client, gateway_uid=gateway_uid)

    @property
    def maintenance_policies(self) -> palette.AsyncMaintenancePolicies:
        """Manages maintenance policies."""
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
        cloud_config_uid: str | palette.CloudConfig | palette.CloudConfigSummary | palette.Cluster | palette.ClusterOverview | palette.ClusterSummary | palette.TemplateClusterName | palette.WorkspaceCluster,
        pool: str | palette.NodePool,
    ) -> palette.AsyncNodePoolHandle:
        """Operates on one node pool, identified by its cluster and its name.

        Pass the cluster, its name or its UID, or the UID of its cloud configuration.
        Use the handle to resize, update or delete the pool, and to list, cordon or delete its machines.
        """
        return palette.AsyncNodePoolHandle(self._client, cloud_config_uid=cloud_config_uid, pool=pool)

    @property
    def notifications(self) -> palette.AsyncNotifications:
        """Manages the notifications in the client's project or tenant."""
        return palette.AsyncNotifications(self._client)

    @property
    def oci_registries(self) -> palette.AsyncOciRegistries:
        """Lists OCI registries of all types."""
        return palette.AsyncOciRegistries(self._client)

    @property
    def pack_registries(self) -> palette.AsyncPackRegistries:
        """Lists and synchronizes pack registries."""
        return palette.AsyncPackRegistries(self._client)

    @property
    def packs(self) -> palette.AsyncPacks:
        """Searches and reads the packs in all registries."""
        return palette.AsyncPacks(self._client)

    @keyed("list", "create", "update", "replace", "delete")
    def project_macros(
        self,
        project_uid: str | palette.Project | palette.ProjectDetails | palette.ProjectRoles | palette.ProjectWorkspaceRoles,
    ) -> palette.AsyncProjectMacros:
        """Manages the macros of one project."""
        return palette.AsyncProjectMacros(self._client, project_uid=project_uid)

    @property
    def projects(self) -> palette.AsyncProjects:
        """Manages projects."""
        return palette.AsyncProjects(self._client)

    @property
    def registries(self) -> palette.AsyncRegistries:
        """Lists and finds registries of all types."""
        return palette.AsyncRegistries(self._client)

    @property
    def roles(self) -> palette.AsyncRoles:
        """Manages roles."""
        return palette.AsyncRoles(self._client)

    @keyed("get", "create", "update", "delete", "validate")
    def splunk_sinks(self, tenant_uid: str) -> palette.AsyncSplunkSinks:
        """Manages the export of the tenant's audit log to Splunk. Get the tenant UID from
        `Client.whoami`.
        """
        return palette.AsyncSplunkSinks(self._client, tenant_uid=tenant_uid)

    @property
    def ssh_keys(self) -> palette.AsyncSshKeys:
        """Manages SSH keys."""
        return palette.AsyncSshKeys(self._client)

    @property
    def tag_filters(self) -> palette.AsyncTagFilters:
        """Manages the tenant's tag filters, which select resources for resource roles."""
        return palette.AsyncTagFilters(self._client)

    @property
    def teams(self) -> palette.AsyncTeams:
        """Manages teams."""
        return palette.AsyncTeams(self._client)

    @keyed("list", "create", "update", "replace", "delete")
    def tenant_macros(self, tenant_uid: str) -> palette.AsyncTenantMacros:
        """Manages the macros of the tenant."""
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
        """Manages the tenant's settings. Get the tenant UID from `Client.whoami`."""
        return palette.AsyncTenantSettings(self._client, tenant_uid=tenant_uid)

    @property
    def users(self) -> palette.AsyncUsers:
        """Manages the users of the tenant."""
        return palette.AsyncUsers(self._client)

    @property
    def workspaces(self) -> palette.AsyncWorkspaces:
        """Manages the workspaces of a project."""
        return palette.AsyncWorkspaces(self._client)
