// Made by `make generate` from the definitions in maas-client.

import { type CallOptions, type Secret, key, named } from '../calls.js';
import { AnyClient } from '../client.js';
import { ApiKeys } from './api_key.js';
import { Bcaches } from './bcache.js';
import { type BlockDevice, BlockDevices } from './block_device.js';
import { BootResources } from './boot_resource.js';
import { type BootSource, BootSourceSelections, BootSources } from './boot_source.js';
import { CacheSets } from './cache_set.js';
import { Configuration } from './configuration.js';
import { RackControllers, RegionControllers } from './controller.js';
import { Devices } from './device.js';
import { DhcpSnippets } from './dhcp_snippet.js';
import { Discoveries } from './discovery.js';
import { DnsRecords } from './dns_record.js';
import { DnsResources } from './dns_resource.js';
import { Domains } from './domain.js';
import { Events } from './event.js';
import { type Fabric, Fabrics } from './fabric.js';
import { Files } from './file.js';
import { Groups } from './group.js';
import { Interfaces } from './interface.js';
import { IpAddresses } from './ip_address.js';
import { IpRanges } from './ip_range.js';
import { LicenseKeys } from './license_key.js';
import { type Machine, MachineHandle, Machines } from './machine.js';
import { Networks } from './network.js';
import { Nodes } from './node.js';
import { NodeDevices } from './node_device.js';
import { Notifications } from './notification.js';
import { OidcProviders } from './oidc_provider.js';
import { PackageRepositories } from './package_repository.js';
import { Partitions } from './partition.js';
import { Raids } from './raid.js';
import { ReservedIps } from './reserved_ip.js';
import { ResourcePools } from './resource_pool.js';
import { CommissioningScripts, Scripts } from './script.js';
import { NodeResults, ScriptResults } from './script_result.js';
import { Spaces } from './space.js';
import { SshKeys } from './ssh_key.js';
import { SslKeys } from './ssl_key.js';
import { StaticRoutes } from './static_route.js';
import { Subnets } from './subnet.js';
import { Tags } from './tag.js';
import { type User, Users } from './user.js';
import type { Version } from './version.js';
import { Vlans } from './vlan.js';
import { VmClusters } from './vm_cluster.js';
import { VmHosts } from './vm_host.js';
import { VmfsDatastores } from './vmfs_datastore.js';
import { VolumeGroups } from './volume_group.js';
import { Zones } from './zone.js';

/** The client's API calls. */
export abstract class ClientCalls extends AnyClient {
  /** Manages the current user's API keys. */
  get apiKeys(): ApiKeys {
    return this._group(ApiKeys);
  }

  /** Manages the bcache devices of a node. The machine must be Ready or Allocated to change them. */
  bcaches(system_id: string | Pick<Machine, 'system_id'>): Bcaches {
    return new Bcaches(this._connection, { system_id: key(this, 'Bcaches', 'system_id', system_id) });
  }

  /**
   * Manages the block devices of a node. Identify a device by ID or name. The machine must be Ready or Allocated to
   * change its devices.
   */
  blockDevices(system_id: string | Pick<Machine, 'system_id'>): BlockDevices {
    return new BlockDevices(this._connection, { system_id: key(this, 'BlockDevices', 'system_id', system_id) });
  }

  /** Manages boot resources, the OS images that MAAS deploys. */
  get bootResources(): BootResources {
    return this._group(BootResources);
  }

  /** Manages which images MAAS imports from a boot source. */
  bootSourceSelections(boot_source: number | Pick<BootSource, 'id'>): BootSourceSelections {
    return new BootSourceSelections(this._connection, { boot_source: key(this, 'BootSourceSelections', 'boot_source', boot_source) });
  }

  /** Manages boot sources, the mirrors that MAAS imports images from. */
  get bootSources(): BootSources {
    return this._group(BootSources);
  }

  /** Manages the bcache cache sets of a node. The machine must be Ready or Allocated to change them. */
  cacheSets(system_id: string | Pick<Machine, 'system_id'>): CacheSets {
    return new CacheSets(this._connection, { system_id: key(this, 'CacheSets', 'system_id', system_id) });
  }

  /** Manages commissioning scripts through the legacy API from before MAAS 2.3. Use `Scripts` instead. */
  get commissioningScripts(): CommissioningScripts {
    return this._group(CommissioningScripts);
  }

  /**
   * Reads and changes region-wide MAAS settings. Examples are `default_distro_series`, `ntp_servers`, `http_proxy`
   * and `enable_disk_erasing_on_release`. [The MAAS
   * documentation](https://maas.io/docs/reference-configuration-options) lists all settings.
   */
  get configuration(): Configuration {
    return this._group(Configuration);
  }

  /** Manages devices, which get DNS names and IP addresses from MAAS but are not deployed by it. */
  get devices(): Devices {
    return this._group(Devices);
  }

  /** Manages DHCP snippets, which are custom fragments of `dhcpd.conf`. */
  get dhcpSnippets(): DhcpSnippets {
    return this._group(DhcpSnippets);
  }

  /** Manages network discovery, which records hosts that rack controllers observe. */
  get discoveries(): Discoveries {
    return this._group(Discoveries);
  }

  /** Manages DNS records other than address records, such as CNAME, MX, SRV and TXT. */
  get dnsRecords(): DnsRecords {
    return this._group(DnsRecords);
  }

  /** Manages DNS resources, which map DNS names to IP addresses. */
  get dnsResources(): DnsResources {
    return this._group(DnsResources);
  }

  /** Manages DNS domains. Identify a domain by ID or name. */
  get domains(): Domains {
    return this._group(Domains);
  }

  /** Queries the MAAS event log. */
  get events(): Events {
    return this._group(Events);
  }

  /** Manages fabrics. Identify a fabric by ID or name. */
  get fabrics(): Fabrics {
    return this._group(Fabrics);
  }

  /** Manages the files that the current user has stored in MAAS. */
  get files(): Files {
    return this._group(Files);
  }

  /** Manages user groups and their entitlements. */
  get groups(): Groups {
    return this._group(Groups);
  }

  /**
   * Manages the network interfaces of a node. Identify an interface by ID or name.
   *
   * Admins can change a machine's interfaces while it is New, Ready, Allocated, Broken or Failed testing. The owner
   * of a device can also change that device's interfaces.
   */
  interfaces(system_id: string | Pick<Machine, 'system_id'>): Interfaces {
    return new Interfaces(this._connection, { system_id: key(this, 'Interfaces', 'system_id', system_id) });
  }

  /** Manages IP addresses that users reserve for use outside MAAS machines. */
  get ipAddresses(): IpAddresses {
    return this._group(IpAddresses);
  }

  /** Manages reserved and dynamic IP ranges. */
  get ipRanges(): IpRanges {
    return this._group(IpRanges);
  }

  /** Manages licence keys for operating systems such as Windows. */
  get licenseKeys(): LicenseKeys {
    return this._group(LicenseKeys);
  }

  /**
   * Operates on one machine, identified by system ID or hostname.
   *
   * Use the handle to commission, deploy, power and release the machine, and to wait for those operations to finish.
   * Creating the handle does not send a request.
   */
  machine(system_id: string | Pick<Machine, 'system_id'>): MachineHandle {
    return new MachineHandle(this._connection, { system_id: key(this, 'MachineHandle', 'system_id', system_id) });
  }

  /**
   * Lists, allocates, enlists and deploys machines.
   *
   * These calls select machines or act on several at once. To act on one known machine, use `MachineHandle`.
   */
  get machines(): Machines {
    return this._group(Machines);
  }

  /** Reads subnets through the legacy networks API from before MAAS 2.0. This API is read-only. */
  get networks(): Networks {
    return this._group(Networks);
  }

  /**
   * Manages the PCI and USB devices of a node. Identify a device by ID or by bus address, such as `1:0` or
   * `0000:01:00.0`.
   */
  nodeDevices(system_id: string | Pick<Machine, 'system_id'>): NodeDevices {
    return new NodeDevices(this._connection, { system_id: key(this, 'NodeDevices', 'system_id', system_id) });
  }

  /** Reads script results through the legacy API from before MAAS 2.3. Use `ScriptResults` instead. */
  get nodeResults(): NodeResults {
    return this._group(NodeResults);
  }

  /**
   * Manages nodes of any type: machines, devices and controllers. Fields that do not apply to a node's type are
   * empty.
   */
  get nodes(): Nodes {
    return this._group(Nodes);
  }

  /** Manages notifications in the MAAS web UI. */
  get notifications(): Notifications {
    return this._group(Notifications);
  }

  /** Manages OpenID Connect (OIDC) identity providers. */
  get oidcProviders(): OidcProviders {
    return this._group(OidcProviders);
  }

  /** Manages the APT repositories that machines install packages from. */
  get packageRepositories(): PackageRepositories {
    return this._group(PackageRepositories);
  }

  /** Manages the partitions of a block device. The machine must be Ready or Allocated to change them. */
  partitions(system_id: string | Pick<Machine, 'system_id'>, device: number | string | Pick<BlockDevice, 'id'>): Partitions {
    return new Partitions(this._connection, { system_id: key(this, 'Partitions', 'system_id', system_id), device: key(this, 'Partitions', 'device', device) });
  }

  /** Manages rack controllers, which provide DHCP, boot images and power control for machines. */
  get rackControllers(): RackControllers {
    return this._group(RackControllers);
  }

  /** Manages the software RAIDs of a node. The machine must be Ready or Allocated to change them. */
  raids(system_id: string | Pick<Machine, 'system_id'>): Raids {
    return new Raids(this._connection, { system_id: key(this, 'Raids', 'system_id', system_id) });
  }

  /** Manages region controllers, which serve the MAAS API and maintain its database. */
  get regionControllers(): RegionControllers {
    return this._group(RegionControllers);
  }

  /** Manages reserved IPs (static DHCP leases for a MAC address). */
  get reservedIps(): ReservedIps {
    return this._group(ReservedIps);
  }

  /** Manages resource pools. */
  get resourcePools(): ResourcePools {
    return this._group(ResourcePools);
  }

  /**
   * Manages the script results of a node. Identify a script set by ID, or as `current-commissioning`,
   * `current-testing` or `current-installation`.
   */
  scriptResults(system_id: string | Pick<Machine, 'system_id'>): ScriptResults {
    return new ScriptResults(this._connection, { system_id: key(this, 'ScriptResults', 'system_id', system_id) });
  }

  /** Manages the scripts that run during commissioning, testing and release. */
  get scripts(): Scripts {
    return this._group(Scripts);
  }

  /** Manages network spaces. Identify a space by ID or name. */
  get spaces(): Spaces {
    return this._group(Spaces);
  }

  /** Manages the current user's SSH keys. */
  get sshKeys(): SshKeys {
    return this._group(SshKeys);
  }

  /** Manages the current user's SSL keys. */
  get sslKeys(): SslKeys {
    return this._group(SslKeys);
  }

  /** Manages static routes between subnets. */
  get staticRoutes(): StaticRoutes {
    return this._group(StaticRoutes);
  }

  /** Manages subnets. Identify a subnet by ID, by CIDR such as `10.10.0.0/24`, or as `name:…`. */
  get subnets(): Subnets {
    return this._group(Subnets);
  }

  /** Manages the tags that are used to filter and allocate machines. */
  get tags(): Tags {
    return this._group(Tags);
  }

  /** Manages MAAS user accounts. */
  get users(): Users {
    return this._group(Users);
  }

  /** Manages the VLANs of a fabric. Identify the fabric by ID or name, and a VLAN by VID or name. */
  vlans(fabric: number | string | Pick<Fabric, 'id'>): Vlans {
    return new Vlans(this._connection, { fabric: key(this, 'Vlans', 'fabric', fabric) });
  }

  /** Manages clusters of LXD hosts. Not available in MAAS 4. */
  get vmClusters(): VmClusters {
    return this._group(VmClusters);
  }

  /** Manages VM hosts, on which MAAS composes virtual machines. Not available in MAAS 4. */
  get vmHosts(): VmHosts {
    return this._group(VmHosts);
  }

  /** Manages the VMFS datastores of a node. The node must use a VMFS storage layout. */
  vmfsDatastores(system_id: string | Pick<Machine, 'system_id'>): VmfsDatastores {
    return new VmfsDatastores(this._connection, { system_id: key(this, 'VmfsDatastores', 'system_id', system_id) });
  }

  /** Manages the LVM volume groups of a node. The machine must be Ready or Allocated to change them. */
  volumeGroups(system_id: string | Pick<Machine, 'system_id'>): VolumeGroups {
    return new VolumeGroups(this._connection, { system_id: key(this, 'VolumeGroups', 'system_id', system_id) });
  }

  /** Manages availability zones. */
  get zones(): Zones {
    return this._group(Zones);
  }

  /**
   * Logs in with a username and password, and returns an API key as `consumer:token:secret`.
   *
   * `name` labels the key in the user's preferences. If a key with that name already exists, MAAS returns that key.
   *
   * @throws `UNAUTHORIZED` if the username or password is wrong. `NOT_FOUND` if MAAS uses an external identity
   * provider.
   */
  logIn(given: ({ username: string; password: string | Secret } & { name?: string | undefined } & CallOptions)): Promise<Secret>;
  logIn(
    username: string,
    password: string | Secret,
    options?: { name?: string | undefined } & CallOptions,
    call?: CallOptions,
  ): Promise<Secret>;
  async logIn(
    username: string | ({ username: string; password: string | Secret } & { name?: string | undefined } & CallOptions),
    password?: string | Secret,
    options?: { name?: string | undefined } & CallOptions,
    call?: CallOptions,
  ): Promise<Secret> {
    return this._secret('Client.log_in', named({ username, password }), options, call);
  }

  /**
   * Gets the user that the API key belongs to.
   *
   * @throws `UNAUTHORIZED` if MAAS rejects the API key.
   */
  async whoami(call?: CallOptions): Promise<User> {
    return this._value('Client.whoami', {}, {}, call);
  }

  /**
   * Gets the MAAS version. The request is anonymous, so it works even with an invalid API key.
   *
   * @throws `NOT_FOUND` or `REDIRECTED` if the URL does not point to a MAAS API.
   */
  async version(call?: CallOptions): Promise<Version> {
    return this._value('Client.version', {}, {}, call);
  }
}
