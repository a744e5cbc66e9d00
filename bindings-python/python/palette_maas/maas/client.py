# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping
from datetime import timedelta
from os import PathLike

from .. import _native, maas
from .._calls import checked, decisive, keyed
from .._listing import module_dir as _module_dir
from .._native import Secret, TestbedClock as Clock
from .._typing import Self
from . import _by_hand

__dir__ = _module_dir(__name__)


class Client(_by_hand.Blocking):
    """A client for MAAS. It takes a URL, such as `http://10.11.12.13:5240/MAAS`, and an API key of the form `consumer:token:secret`. Its methods are blocking.

    Collections such as `client.machines` list and create objects. Handles such as `client.machine("node02")` act on one
    object. `call()` sends a raw request to any endpoint. Use `AsyncClient` for asyncio.

    ```python
    from palette_maas import maas

    with maas.Client.from_env() as client:  # Reads MAAS_URL and MAAS_API_KEY.
        for machine in client.machines.list(status="Ready"):
            print(machine.hostname, machine.cpu_count)
    ```
    """

    @decisive("url", "api_key", unless="url")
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
            clock: The clock that waits and timeouts use. Pass the simulator's clock in tests.

        Raises:
            `InvalidInputError` if an argument is malformed.
        """
        super().__init__(_native.Client.maas(None if url is None and api_key is None else (url, api_key), {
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
        }, clock, False))

    @classmethod
    @checked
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
        clock: Clock | None = None,
    ) -> Self:
        """Creates a client from the environment variables `MAAS_URL` and `MAAS_API_KEY`. The keyword arguments are the same as the constructor's."""
        return cls._of(_native.Client.maas(None, {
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
        }, clock, False))

    @checked
    def log_in(
        self,
        username: str,
        password: str | Secret[str],
        name: str | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> Secret[str]:
        """Logs in with a username and password, and returns an API key as `consumer:token:secret`.

        `name` labels the key in the user's preferences. If a key with that name already exists, MAAS returns that
        key.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `UnauthorizedError` if the username or password is wrong. `NotFoundError` if MAAS uses an external identity
                provider.
        """
        return self._client.invoke("Client.log_in", {"username": username, "password": password, "name": name}, timeout)

    @checked
    def whoami(self, *, timeout: float | timedelta | None = None) -> maas.User:
        """Gets the user that the API key belongs to.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `UnauthorizedError` if MAAS rejects the API key.
        """
        return self._client.invoke("Client.whoami", {}, timeout)

    @checked
    def version(self, *, timeout: float | timedelta | None = None) -> maas.Version:
        """Gets the MAAS version. The request is anonymous, so it works even with an invalid API key.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` or `RedirectedError` if the URL does not point to a MAAS API.
        """
        return self._client.invoke("Client.version", {}, timeout)

    @property
    def api_keys(self) -> maas.ApiKeys:
        """Manages the current user's API keys."""
        return maas.ApiKeys(self._client)

    @keyed("list", "get", "create", "update", "delete")
    def bcaches(
        self,
        system_id: str | maas.Applied | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
    ) -> maas.Bcaches:
        """Manages the bcache devices of a node. The machine must be Ready or Allocated to change them."""
        return maas.Bcaches(self._client, system_id=system_id)

    @keyed(
        "list",
        "get",
        "create",
        "update",
        "delete",
        "add_tag",
        "remove_tag",
        "format",
        "unformat",
        "mount",
        "unmount",
        "set_boot_disk",
    )
    def block_devices(
        self,
        system_id: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
    ) -> maas.BlockDevices:
        """Manages the block devices of a node. Identify a device by ID or name. The machine must be Ready or Allocated to
        change its devices.
        """
        return maas.BlockDevices(self._client, system_id=system_id)

    @property
    def boot_resources(self) -> maas.BootResources:
        """Manages boot resources, the OS images that MAAS deploys."""
        return maas.BootResources(self._client)

    @keyed("list", "get", "create", "update", "delete")
    def boot_source_selections(self, boot_source: int | maas.BootSource) -> maas.BootSourceSelections:
        """Manages which images MAAS imports from a boot source."""
        return maas.BootSourceSelections(self._client, boot_source=boot_source)

    @property
    def boot_sources(self) -> maas.BootSources:
        """Manages boot sources, the mirrors that MAAS imports images from."""
        return maas.BootSources(self._client)

    @keyed("list", "get", "create", "update", "delete")
    def cache_sets(
        self,
        system_id: str | maas.Applied | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
    ) -> maas.CacheSets:
        """Manages the bcache cache sets of a node. The machine must be Ready or Allocated to change them."""
        return maas.CacheSets(self._client, system_id=system_id)

    @property
    def commissioning_scripts(self) -> maas.CommissioningScripts:
        """Manages commissioning scripts through the legacy API from before MAAS 2.3. Use `Scripts` instead."""
        return maas.CommissioningScripts(self._client)

    @property
    def configuration(self) -> maas.Configuration:
        """Reads and changes region-wide MAAS settings. Examples are `default_distro_series`, `ntp_servers`, `http_proxy` and
        `enable_disk_erasing_on_release`. [The MAAS documentation](https://maas.io/docs/reference-configuration-options)
        lists all settings.
        """
        return maas.Configuration(self._client)

    @property
    def devices(self) -> maas.Devices:
        """Manages devices, which get DNS names and IP addresses from MAAS but are not deployed by it."""
        return maas.Devices(self._client)

    @property
    def dhcp_snippets(self) -> maas.DhcpSnippets:
        """Manages DHCP snippets, which are custom fragments of `dhcpd.conf`."""
        return maas.DhcpSnippets(self._client)

    @property
    def discoveries(self) -> maas.Discoveries:
        """Manages network discovery, which records hosts that rack controllers observe."""
        return maas.Discoveries(self._client)

    @property
    def dns_records(self) -> maas.DnsRecords:
        """Manages DNS records other than address records, such as CNAME, MX, SRV and TXT."""
        return maas.DnsRecords(self._client)

    @property
    def dns_resources(self) -> maas.DnsResources:
        """Manages DNS resources, which map DNS names to IP addresses."""
        return maas.DnsResources(self._client)

    @property
    def domains(self) -> maas.Domains:
        """Manages DNS domains. Identify a domain by ID or name."""
        return maas.Domains(self._client)

    @property
    def events(self) -> maas.Events:
        """Queries the MAAS event log."""
        return maas.Events(self._client)

    @property
    def fabrics(self) -> maas.Fabrics:
        """Manages fabrics. Identify a fabric by ID or name."""
        return maas.Fabrics(self._client)

    @property
    def files(self) -> maas.Files:
        """Manages the files that the current user has stored in MAAS."""
        return maas.Files(self._client)

    @property
    def groups(self) -> maas.Groups:
        """Manages user groups and their entitlements."""
        return maas.Groups(self._client)

    @keyed(
        "list",
        "get",
        "create_physical",
        "create_bond",
        "create_bridge",
        "create_vlan",
        "update",
        "delete",
        "link_subnet",
        "unlink_subnet",
        "disconnect",
        "set_default_gateway",
        "add_tag",
        "remove_tag",
    )
    def interfaces(
        self,
        system_id: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
    ) -> maas.Interfaces:
        """Manages the network interfaces of a node. Identify an interface by ID or name.

        Admins can change a machine's interfaces while it is New, Ready, Allocated, Broken or Failed testing. The owner of a
        device can also change that device's interfaces.
        """
        return maas.Interfaces(self._client, system_id=system_id)

    @property
    def ip_addresses(self) -> maas.IpAddresses:
        """Manages IP addresses that users reserve for use outside MAAS machines."""
        return maas.IpAddresses(self._client)

    @property
    def ip_ranges(self) -> maas.IpRanges:
        """Manages reserved and dynamic IP ranges."""
        return maas.IpRanges(self._client)

    @property
    def license_keys(self) -> maas.LicenseKeys:
        """Manages licence keys for operating systems such as Windows."""
        return maas.LicenseKeys(self._client)

    @keyed(
        "get",
        "update",
        "delete",
        "commission",
        "test",
        "override_failed_testing",
        "rescue_mode",
        "exit_rescue_mode",
        "set_storage_layout",
        "mount_special",
        "unmount_special",
        "clear_default_gateways",
        "restore_default_configuration",
        "restore_networking_configuration",
        "restore_storage_configuration",
        "details",
        "curtin_config",
        "token",
        "deploy",
        "release",
        "abort",
        "power_on",
        "power_off",
        "query_power_state",
        "power_parameters",
        "lock",
        "unlock",
        "mark_broken",
        "mark_fixed",
        "set_owner_data",
        "set_workload_annotations",
        "call",
        "plan",
        "apply",
        "describe",
        "diagnose",
        "installation_log",
        "interfaces",
        "block_devices",
        "raids",
        "volume_groups",
        "script_results",
        "events",
        "add_tag",
        "remove_tag",
        "power_cycle",
        "wait_deployed",
        "wait_ready",
        "wait_tested",
        "wait_released",
        "wait_status",
        "wait_power",
    )
    def machine(
        self,
        system_id: str | maas.Applied | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
    ) -> maas.MachineHandle:
        """Operates on one machine, identified by system ID or hostname.

        Use the handle to commission, deploy, power and release the machine, and to wait for those operations to finish.
        Creating the handle does not send a request.
        """
        return maas.MachineHandle(self._client, system_id=system_id)

    @property
    def machines(self) -> maas.Machines:
        """Lists, allocates, enlists and deploys machines.

        These calls select machines or act on several at once. To act on one known machine, use `MachineHandle`.
        """
        return maas.Machines(self._client)

    @property
    def networks(self) -> maas.Networks:
        """Reads subnets through the legacy networks API from before MAAS 2.0. This API is read-only."""
        return maas.Networks(self._client)

    @keyed("list", "get", "delete")
    def node_devices(
        self,
        system_id: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
    ) -> maas.NodeDevices:
        """Manages the PCI and USB devices of a node. Identify a device by ID or by bus address, such as `1:0` or
        `0000:01:00.0`.
        """
        return maas.NodeDevices(self._client, system_id=system_id)

    @property
    def node_results(self) -> maas.NodeResults:
        """Reads script results through the legacy API from before MAAS 2.3. Use `ScriptResults` instead."""
        return maas.NodeResults(self._client)

    @property
    def nodes(self) -> maas.Nodes:
        """Manages nodes of any type: machines, devices and controllers. Fields that do not apply to a node's type are empty."""
        return maas.Nodes(self._client)

    @property
    def notifications(self) -> maas.Notifications:
        """Manages notifications in the MAAS web UI."""
        return maas.Notifications(self._client)

    @property
    def oidc_providers(self) -> maas.OidcProviders:
        """Manages OpenID Connect (OIDC) identity providers."""
        return maas.OidcProviders(self._client)

    @property
    def package_repositories(self) -> maas.PackageRepositories:
        """Manages the APT repositories that machines install packages from."""
        return maas.PackageRepositories(self._client)

    @keyed("list", "get", "create", "delete", "add_tag", "remove_tag", "format", "unformat", "mount", "unmount")
    def partitions(
        self,
        system_id: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        device: int | str | maas.BlockDevice,
    ) -> maas.Partitions:
        """Manages the partitions of a block device. The machine must be Ready or Allocated to change them."""
        return maas.Partitions(self._client, system_id=system_id, device=device)

    @property
    def rack_controllers(self) -> maas.RackControllers:
        """Manages rack controllers, which provide DHCP, boot images and power control for machines."""
        return maas.RackControllers(self._client)

    @keyed("list", "get", "create", "update", "delete")
    def raids(
        self,
        system_id: str | maas.Applied | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
    ) -> maas.Raids:
        """Manages the software RAIDs of a node. The machine must be Ready or Allocated to change them."""
        return maas.Raids(self._client, system_id=system_id)

    @property
    def region_controllers(self) -> maas.RegionControllers:
        """Manages region controllers, which serve the MAAS API and maintain its database."""
        return maas.RegionControllers(self._client)

    @property
    def reserved_ips(self) -> maas.ReservedIps:
        """Manages reserved IPs (static DHCP leases for a MAC address)."""
        return maas.ReservedIps(self._client)

    @property
    def resource_pools(self) -> maas.ResourcePools:
        """Manages resource pools."""
        return maas.ResourcePools(self._client)

    @keyed("list", "get", "update", "delete", "download")
    def script_results(
        self,
        system_id: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
    ) -> maas.ScriptResults:
        """Manages the script results of a node. Identify a script set by ID, or as `current-commissioning`, `current-testing`
        or `current-installation`.
        """
        return maas.ScriptResults(self._client, system_id=system_id)

    @property
    def scripts(self) -> maas.Scripts:
        """Manages the scripts that run during commissioning, testing and release."""
        return maas.Scripts(self._client)

    @property
    def spaces(self) -> maas.Spaces:
        """Manages network spaces. Identify a space by ID or name."""
        return maas.Spaces(self._client)

    @property
    def ssh_keys(self) -> maas.SshKeys:
        """Manages the current user's SSH keys."""
        return maas.SshKeys(self._client)

    @property
    def ssl_keys(self) -> maas.SslKeys:
        """Manages the current user's SSL keys."""
        return maas.SslKeys(self._client)

    @property
    def static_routes(self) -> maas.StaticRoutes:
        """Manages static routes between subnets."""
        return maas.StaticRoutes(self._client)

    @property
    def subnets(self) -> maas.Subnets:
        """Manages subnets. Identify a subnet by ID, by CIDR such as `10.10.0.0/24`, or as `name:…`."""
        return maas.Subnets(self._client)

    @property
    def tags(self) -> maas.Tags:
        """Manages the tags that are used to filter and allocate machines."""
        return maas.Tags(self._client)

    @property
    def users(self) -> maas.Users:
        """Manages MAAS user accounts."""
        return maas.Users(self._client)

    @keyed("list", "get", "create", "update", "delete")
    def vlans(self, fabric: int | str | maas.Fabric) -> maas.Vlans:
        """Manages the VLANs of a fabric. Identify the fabric by ID or name, and a VLAN by VID or name."""
        return maas.Vlans(self._client, fabric=fabric)

    @property
    def vm_clusters(self) -> maas.VmClusters:
        """Manages clusters of LXD hosts. Not available in MAAS 4."""
        return maas.VmClusters(self._client)

    @property
    def vm_hosts(self) -> maas.VmHosts:
        """Manages VM hosts, on which MAAS composes virtual machines. Not available in MAAS 4."""
        return maas.VmHosts(self._client)

    @keyed("list", "get", "create", "update", "delete")
    def vmfs_datastores(
        self,
        system_id: str | maas.Applied | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
    ) -> maas.VmfsDatastores:
        """Manages the VMFS datastores of a node. The node must use a VMFS storage layout."""
        return maas.VmfsDatastores(self._client, system_id=system_id)

    @keyed("list", "get", "create", "update", "delete", "create_logical_volume", "delete_logical_volume")
    def volume_groups(
        self,
        system_id: str | maas.Applied | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
    ) -> maas.VolumeGroups:
        """Manages the LVM volume groups of a node. The machine must be Ready or Allocated to change them."""
        return maas.VolumeGroups(self._client, system_id=system_id)

    @property
    def zones(self) -> maas.Zones:
        """Manages availability zones."""
        return maas.Zones(self._client)


class AsyncClient(_by_hand.Awaited):
    """A client for MAAS. It takes a URL, such as `http://10.11.12.13:5240/MAAS`, and an API key of the form `consumer:token:secret`. Its methods are coroutines."""

    @decisive("url", "api_key", unless="url")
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
            clock: The clock that waits and timeouts use. Pass the simulator's clock in tests.

        Raises:
            `InvalidInputError` if an argument is malformed.
        """
        super().__init__(_native.Client.maas(None if url is None and api_key is None else (url, api_key), {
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
        }, clock, True))

    @classmethod
    @checked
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
        clock: Clock | None = None,
    ) -> Self:
        """Creates a client from the environment variables `MAAS_URL` and `MAAS_API_KEY`. The keyword arguments are the same as the constructor's."""
        return cls._of(_native.Client.maas(None, {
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
        }, clock, True))

    @checked
    async def log_in(
        self,
        username: str,
        password: str | Secret[str],
        name: str | None = None,
        *,
        timeout: float | timedelta | None = None,
    ) -> Secret[str]:
        """Logs in with a username and password, and returns an API key as `consumer:token:secret`.

        `name` labels the key in the user's preferences. If a key with that name already exists, MAAS returns that
        key.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `UnauthorizedError` if the username or password is wrong. `NotFoundError` if MAAS uses an external identity
                provider.
        """
        return await self._client.invoke("Client.log_in", {
            "username": username,
            "password": password,
            "name": name,
        }, timeout)

    @checked
    async def whoami(self, *, timeout: float | timedelta | None = None) -> maas.User:
        """Gets the user that the API key belongs to.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `UnauthorizedError` if MAAS rejects the API key.
        """
        return await self._client.invoke("Client.whoami", {}, timeout)

    @checked
    async def version(self, *, timeout: float | timedelta | None = None) -> maas.Version:
        """Gets the MAAS version. The request is anonymous, so it works even with an invalid API key.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` or `RedirectedError` if the URL does not point to a MAAS API.
        """
        return await self._client.invoke("Client.version", {}, timeout)

    @property
    def api_keys(self) -> maas.AsyncApiKeys:
        """Manages the current user's API keys."""
        return maas.AsyncApiKeys(self._client)

    @keyed("list", "get", "create", "update", "delete")
    def bcaches(
        self,
        system_id: str | maas.Applied | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
    ) -> maas.AsyncBcaches:
        """Manages the bcache devices of a node. The machine must be Ready or Allocated to change them."""
        return maas.AsyncBcaches(self._client, system_id=system_id)

    @keyed(
        "list",
        "get",
        "create",
        "update",
        "delete",
        "add_tag",
        "remove_tag",
        "format",
        "unformat",
        "mount",
        "unmount",
        "set_boot_disk",
    )
    def block_devices(
        self,
        system_id: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
    ) -> maas.AsyncBlockDevices:
        """Manages the block devices of a node. Identify a device by ID or name. The machine must be Ready or Allocated to
        change its devices.
        """
        return maas.AsyncBlockDevices(self._client, system_id=system_id)

    @property
    def boot_resources(self) -> maas.AsyncBootResources:
        """Manages boot resources, the OS images that MAAS deploys."""
        return maas.AsyncBootResources(self._client)

    @keyed("list", "get", "create", "update", "delete")
    def boot_source_selections(self, boot_source: int | maas.BootSource) -> maas.AsyncBootSourceSelections:
        """Manages which images MAAS imports from a boot source."""
        return maas.AsyncBootSourceSelections(self._client, boot_source=boot_source)

    @property
    def boot_sources(self) -> maas.AsyncBootSources:
        """Manages boot sources, the mirrors that MAAS imports images from."""
        return maas.AsyncBootSources(self._client)

    @keyed("list", "get", "create", "update", "delete")
    def cache_sets(
        self,
        system_id: str | maas.Applied | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
    ) -> maas.AsyncCacheSets:
        """Manages the bcache cache sets of a node. The machine must be Ready or Allocated to change them."""
        return maas.AsyncCacheSets(self._client, system_id=system_id)

    @property
    def commissioning_scripts(self) -> maas.AsyncCommissioningScripts:
        """Manages commissioning scripts through the legacy API from before MAAS 2.3. Use `Scripts` instead."""
        return maas.AsyncCommissioningScripts(self._client)

    @property
    def configuration(self) -> maas.AsyncConfiguration:
        """Reads and changes region-wide MAAS settings. Examples are `default_distro_series`, `ntp_servers`, `http_proxy` and
        `enable_disk_erasing_on_release`. [The MAAS documentation](https://maas.io/docs/reference-configuration-options)
        lists all settings.
        """
        return maas.AsyncConfiguration(self._client)

    @property
    def devices(self) -> maas.AsyncDevices:
        """Manages devices, which get DNS names and IP addresses from MAAS but are not deployed by it."""
        return maas.AsyncDevices(self._client)

    @property
    def dhcp_snippets(self) -> maas.AsyncDhcpSnippets:
        """Manages DHCP snippets, which are custom fragments of `dhcpd.conf`."""
        return maas.AsyncDhcpSnippets(self._client)

    @property
    def discoveries(self) -> maas.AsyncDiscoveries:
        """Manages network discovery, which records hosts that rack controllers observe."""
        return maas.AsyncDiscoveries(self._client)

    @property
    def dns_records(self) -> maas.AsyncDnsRecords:
        """Manages DNS records other than address records, such as CNAME, MX, SRV and TXT."""
        return maas.AsyncDnsRecords(self._client)

    @property
    def dns_resources(self) -> maas.AsyncDnsResources:
        """Manages DNS resources, which map DNS names to IP addresses."""
        return maas.AsyncDnsResources(self._client)

    @property
    def domains(self) -> maas.AsyncDomains:
        """Manages DNS domains. Identify a domain by ID or name."""
        return maas.AsyncDomains(self._client)

    @property
    def events(self) -> maas.AsyncEvents:
        """Queries the MAAS event log."""
        return maas.AsyncEvents(self._client)

    @property
    def fabrics(self) -> maas.AsyncFabrics:
        """Manages fabrics. Identify a fabric by ID or name."""
        return maas.AsyncFabrics(self._client)

    @property
    def files(self) -> maas.AsyncFiles:
        """Manages the files that the current user has stored in MAAS."""
        return maas.AsyncFiles(self._client)

    @property
    def groups(self) -> maas.AsyncGroups:
        """Manages user groups and their entitlements."""
        return maas.AsyncGroups(self._client)

    @keyed(
        "list",
        "get",
        "create_physical",
        "create_bond",
        "create_bridge",
        "create_vlan",
        "update",
        "delete",
        "link_subnet",
        "unlink_subnet",
        "disconnect",
        "set_default_gateway",
        "add_tag",
        "remove_tag",
    )
    def interfaces(
        self,
        system_id: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
    ) -> maas.AsyncInterfaces:
        """Manages the network interfaces of a node. Identify an interface by ID or name.

        Admins can change a machine's interfaces while it is New, Ready, Allocated, Broken or Failed testing. The owner of a
        device can also change that device's interfaces.
        """
        return maas.AsyncInterfaces(self._client, system_id=system_id)

    @property
    def ip_addresses(self) -> maas.AsyncIpAddresses:
        """Manages IP addresses that users reserve for use outside MAAS machines."""
        return maas.AsyncIpAddresses(self._client)

    @property
    def ip_ranges(self) -> maas.AsyncIpRanges:
        """Manages reserved and dynamic IP ranges."""
        return maas.AsyncIpRanges(self._client)

    @property
    def license_keys(self) -> maas.AsyncLicenseKeys:
        """Manages licence keys for operating systems such as Windows."""
        return maas.AsyncLicenseKeys(self._client)

    @keyed(
        "get",
        "update",
        "delete",
        "commission",
        "test",
        "override_failed_testing",
        "rescue_mode",
        "exit_rescue_mode",
        "set_storage_layout",
        "mount_special",
        "unmount_special",
        "clear_default_gateways",
        "restore_default_configuration",
        "restore_networking_configuration",
        "restore_storage_configuration",
        "details",
        "curtin_config",
        "token",
        "deploy",
        "release",
        "abort",
        "power_on",
        "power_off",
        "query_power_state",
        "power_parameters",
        "lock",
        "unlock",
        "mark_broken",
        "mark_fixed",
        "set_owner_data",
        "set_workload_annotations",
        "call",
        "plan",
        "apply",
        "describe",
        "diagnose",
        "installation_log",
        "interfaces",
        "block_devices",
        "raids",
        "volume_groups",
        "script_results",
        "events",
        "add_tag",
        "remove_tag",
        "power_cycle",
        "wait_deployed",
        "wait_ready",
        "wait_tested",
        "wait_released",
        "wait_status",
        "wait_power",
    )
    def machine(
        self,
        system_id: str | maas.Applied | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
    ) -> maas.AsyncMachineHandle:
        """Operates on one machine, identified by system ID or hostname.

        Use the handle to commission, deploy, power and release the machine, and to wait for those operations to finish.
        Creating the handle does not send a request.
        """
        return maas.AsyncMachineHandle(self._client, system_id=system_id)

    @property
    def machines(self) -> maas.AsyncMachines:
        """Lists, allocates, enlists and deploys machines.

        These calls select machines or act on several at once. To act on one known machine, use `MachineHandle`.
        """
        return maas.AsyncMachines(self._client)

    @property
    def networks(self) -> maas.AsyncNetworks:
        """Reads subnets through the legacy networks API from before MAAS 2.0. This API is read-only."""
        return maas.AsyncNetworks(self._client)

    @keyed("list", "get", "delete")
    def node_devices(
        self,
        system_id: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
    ) -> maas.AsyncNodeDevices:
        """Manages the PCI and USB devices of a node. Identify a device by ID or by bus address, such as `1:0` or
        `0000:01:00.0`.
        """
        return maas.AsyncNodeDevices(self._client, system_id=system_id)

    @property
    def node_results(self) -> maas.AsyncNodeResults:
        """Reads script results through the legacy API from before MAAS 2.3. Use `ScriptResults` instead."""
        return maas.AsyncNodeResults(self._client)

    @property
    def nodes(self) -> maas.AsyncNodes:
        """Manages nodes of any type: machines, devices and controllers. Fields that do not apply to a node's type are empty."""
        return maas.AsyncNodes(self._client)

    @property
    def notifications(self) -> maas.AsyncNotifications:
        """Manages notifications in the MAAS web UI."""
        return maas.AsyncNotifications(self._client)

    @property
    def oidc_providers(self) -> maas.AsyncOidcProviders:
        """Manages OpenID Connect (OIDC) identity providers."""
        return maas.AsyncOidcProviders(self._client)

    @property
    def package_repositories(self) -> maas.AsyncPackageRepositories:
        """Manages the APT repositories that machines install packages from."""
        return maas.AsyncPackageRepositories(self._client)

    @keyed("list", "get", "create", "delete", "add_tag", "remove_tag", "format", "unformat", "mount", "unmount")
    def partitions(
        self,
        system_id: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
        device: int | str | maas.BlockDevice,
    ) -> maas.AsyncPartitions:
        """Manages the partitions of a block device. The machine must be Ready or Allocated to change them."""
        return maas.AsyncPartitions(self._client, system_id=system_id, device=device)

    @property
    def rack_controllers(self) -> maas.AsyncRackControllers:
        """Manages rack controllers, which provide DHCP, boot images and power control for machines."""
        return maas.AsyncRackControllers(self._client)

    @keyed("list", "get", "create", "update", "delete")
    def raids(
        self,
        system_id: str | maas.Applied | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
    ) -> maas.AsyncRaids:
        """Manages the software RAIDs of a node. The machine must be Ready or Allocated to change them."""
        return maas.AsyncRaids(self._client, system_id=system_id)

    @property
    def region_controllers(self) -> maas.AsyncRegionControllers:
        """Manages region controllers, which serve the MAAS API and maintain its database."""
        return maas.AsyncRegionControllers(self._client)

    @property
    def reserved_ips(self) -> maas.AsyncReservedIps:
        """Manages reserved IPs (static DHCP leases for a MAC address)."""
        return maas.AsyncReservedIps(self._client)

    @property
    def resource_pools(self) -> maas.AsyncResourcePools:
        """Manages resource pools."""
        return maas.AsyncResourcePools(self._client)

    @keyed("list", "get", "update", "delete", "download")
    def script_results(
        self,
        system_id: str | maas.Applied | maas.Controller | maas.DeployCheck | maas.Device | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
    ) -> maas.AsyncScriptResults:
        """Manages the script results of a node. Identify a script set by ID, or as `current-commissioning`, `current-testing`
        or `current-installation`.
        """
        return maas.AsyncScriptResults(self._client, system_id=system_id)

    @property
    def scripts(self) -> maas.AsyncScripts:
        """Manages the scripts that run during commissioning, testing and release."""
        return maas.AsyncScripts(self._client)

    @property
    def spaces(self) -> maas.AsyncSpaces:
        """Manages network spaces. Identify a space by ID or name."""
        return maas.AsyncSpaces(self._client)

    @property
    def ssh_keys(self) -> maas.AsyncSshKeys:
        """Manages the current user's SSH keys."""
        return maas.AsyncSshKeys(self._client)

    @property
    def ssl_keys(self) -> maas.AsyncSslKeys:
        """Manages the current user's SSL keys."""
        return maas.AsyncSslKeys(self._client)

    @property
    def static_routes(self) -> maas.AsyncStaticRoutes:
        """Manages static routes between subnets."""
        return maas.AsyncStaticRoutes(self._client)

    @property
    def subnets(self) -> maas.AsyncSubnets:
        """Manages subnets. Identify a subnet by ID, by CIDR such as `10.10.0.0/24`, or as `name:…`."""
        return maas.AsyncSubnets(self._client)

    @property
    def tags(self) -> maas.AsyncTags:
        """Manages the tags that are used to filter and allocate machines."""
        return maas.AsyncTags(self._client)

    @property
    def users(self) -> maas.AsyncUsers:
        """Manages MAAS user accounts."""
        return maas.AsyncUsers(self._client)

    @keyed("list", "get", "create", "update", "delete")
    def vlans(self, fabric: int | str | maas.Fabric) -> maas.AsyncVlans:
        """Manages the VLANs of a fabric. Identify the fabric by ID or name, and a VLAN by VID or name."""
        return maas.AsyncVlans(self._client, fabric=fabric)

    @property
    def vm_clusters(self) -> maas.AsyncVmClusters:
        """Manages clusters of LXD hosts. Not available in MAAS 4."""
        return maas.AsyncVmClusters(self._client)

    @property
    def vm_hosts(self) -> maas.AsyncVmHosts:
        """Manages VM hosts, on which MAAS composes virtual machines. Not available in MAAS 4."""
        return maas.AsyncVmHosts(self._client)

    @keyed("list", "get", "create", "update", "delete")
    def vmfs_datastores(
        self,
        system_id: str | maas.Applied | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
    ) -> maas.AsyncVmfsDatastores:
        """Manages the VMFS datastores of a node. The node must use a VMFS storage layout."""
        return maas.AsyncVmfsDatastores(self._client, system_id=system_id)

    @keyed("list", "get", "create", "update", "delete", "create_logical_volume", "delete_logical_volume")
    def volume_groups(
        self,
        system_id: str | maas.Applied | maas.DeployCheck | maas.Machine | maas.MachineChange | maas.Outcome | maas.Planned,
    ) -> maas.AsyncVolumeGroups:
        """Manages the LVM volume groups of a node. The machine must be Ready or Allocated to change them."""
        return maas.AsyncVolumeGroups(self._client, system_id=system_id)

    @property
    def zones(self) -> maas.AsyncZones:
        """Manages availability zones."""
        return maas.AsyncZones(self._client)
