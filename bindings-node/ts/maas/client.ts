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

/** All calls of the client. */
export abstract class ClientCalls extends AnyClient {
  /** The user's own API keys. */
  get apiKeys(): ApiKeys {
    return this._group(ApiKeys);
  }

  /** The bcaches of a node. They can be changed while the machine is Ready or Allocated. */
  bcaches(system_id: string | Pick<Machine, 'system_id'>): Bcaches {
    return new Bcaches(this._connection, { system_id: key(this, 'Bcaches', 'system_id', system_id) });
  }

  /**
   * The block devices of a node. One is named by its number or its name. They can be changed while the machine is
   * Ready or Allocated.
   */
  blockDevices(system_id: string | Pick<Machine, 'system_id'>): BlockDevices {
    return new BlockDevices(this._connection, { system_id: key(this, 'BlockDevices', 'system_id', system_id) });
  }

  /** Images that machines are installed with. */
  get bootResources(): BootResources {
    return this._group(BootResources);
  }

  /** Which images MAAS gets from a source. */
  bootSourceSelections(boot_source: number | Pick<BootSource, 'id'>): BootSourceSelections {
    return new BootSourceSelections(this._connection, { boot_source: key(this, 'BootSourceSelections', 'boot_source', boot_source) });
  }

  /** Where MAAS gets images. */
  get bootSources(): BootSources {
    return this._group(BootSources);
  }

  /** The fast devices of a node's bcaches. They can be changed while the machine is Ready or Allocated. */
  cacheSets(system_id: string | Pick<Machine, 'system_id'>): CacheSets {
    return new CacheSets(this._connection, { system_id: key(this, 'CacheSets', 'system_id', system_id) });
  }

  /** Commissioning scripts as before MAAS 2.3; `Scripts` has replaced them. */
  get commissioningScripts(): CommissioningScripts {
    return this._group(CommissioningScripts);
  }

  /**
   * Settings of the whole region, such as `default_distro_series`, `ntp_servers`, `http_proxy` or
   * `enable_disk_erasing_on_release`. [MAAS's documentation](https://maas.io/docs/reference-configuration-options)
   * has all names.
   */
  get configuration(): Configuration {
    return this._group(Configuration);
  }

  /** Devices: nodes that MAAS gives names and addresses, but does not install. */
  get devices(): Devices {
    return this._group(Devices);
  }

  /** Pieces of the DHCP server's configuration. */
  get dhcpSnippets(): DhcpSnippets {
    return this._group(DhcpSnippets);
  }

  /** What rack controllers saw on the network. */
  get discoveries(): Discoveries {
    return this._group(Discoveries);
  }

  /** Records in DNS that are no addresses. */
  get dnsRecords(): DnsRecords {
    return this._group(DnsRecords);
  }

  /** Names in DNS and the addresses they lead to. */
  get dnsResources(): DnsResources {
    return this._group(DnsResources);
  }

  /** DNS domains. One is named by its number or its name. */
  get domains(): Domains {
    return this._group(Domains);
  }

  /** Events: what happened to machines. */
  get events(): Events {
    return this._group(Events);
  }

  /** Fabrics. One is named by its number or its name. */
  get fabrics(): Fabrics {
    return this._group(Fabrics);
  }

  /** The user's own files. */
  get files(): Files {
    return this._group(Files);
  }

  /** Groups of users. */
  get groups(): Groups {
    return this._group(Groups);
  }

  /**
   * The interfaces of a node. One is named by its number or its name. They can be changed while the machine is New,
   * Ready, Allocated, Broken or after a failed test: by administrators. Those of a device are its owner's, too.
   */
  interfaces(system_id: string | Pick<Machine, 'system_id'>): Interfaces {
    return new Interfaces(this._connection, { system_id: key(this, 'Interfaces', 'system_id', system_id) });
  }

  /** Addresses that users reserve, outside of machines. */
  get ipAddresses(): IpAddresses {
    return this._group(IpAddresses);
  }

  /** Ranges of addresses that are kept for something. */
  get ipRanges(): IpRanges {
    return this._group(IpRanges);
  }

  /** Licence keys of operating systems. */
  get licenseKeys(): LicenseKeys {
    return this._group(LicenseKeys);
  }

  /** One machine, by its system id. Nothing is sent until one of its calls is made. */
  machine(system_id: string | Pick<Machine, 'system_id'>): MachineHandle {
    return new MachineHandle(this._connection, { system_id: key(this, 'MachineHandle', 'system_id', system_id) });
  }

  /** Machines. */
  get machines(): Machines {
    return this._group(Machines);
  }

  /** Networks: what subnets were called before MAAS 2.0. They can only be read. */
  get networks(): Networks {
    return this._group(Networks);
  }

  /** What is plugged into a node. One is named by its number or its place (`1:0`, `0000:01:00.0`). */
  nodeDevices(system_id: string | Pick<Machine, 'system_id'>): NodeDevices {
    return new NodeDevices(this._connection, { system_id: key(this, 'NodeDevices', 'system_id', system_id) });
  }

  /** The results of scripts, as they were shown before MAAS 2.3; `ScriptResults` has replaced it. */
  get nodeResults(): NodeResults {
    return this._group(NodeResults);
  }

  /** Nodes of any kind: machines, devices, controllers. What a kind does not have is empty. */
  get nodes(): Nodes {
    return this._group(Nodes);
  }

  /** Notifications in MAAS's web page. */
  get notifications(): Notifications {
    return this._group(Notifications);
  }

  /** Identity providers that speak OpenID Connect. */
  get oidcProviders(): OidcProviders {
    return this._group(OidcProviders);
  }

  /** Where machines get their packages. */
  get packageRepositories(): PackageRepositories {
    return this._group(PackageRepositories);
  }

  /** The partitions of a block device. They can be changed while the machine is Ready or Allocated. */
  partitions(system_id: string | Pick<Machine, 'system_id'>, device: number | string | Pick<BlockDevice, 'id'>): Partitions {
    return new Partitions(this._connection, { system_id: key(this, 'Partitions', 'system_id', system_id), device: key(this, 'Partitions', 'device', device) });
  }

  /** Rack controllers, which serve machines with DHCP, images and power. */
  get rackControllers(): RackControllers {
    return this._group(RackControllers);
  }

  /** The software RAIDs of a node. They can be changed while the machine is Ready or Allocated. */
  raids(system_id: string | Pick<Machine, 'system_id'>): Raids {
    return new Raids(this._connection, { system_id: key(this, 'Raids', 'system_id', system_id) });
  }

  /** Region controllers, which hold the database and answer the API. */
  get regionControllers(): RegionControllers {
    return this._group(RegionControllers);
  }

  /** Addresses that always go to the same card. */
  get reservedIps(): ReservedIps {
    return this._group(ReservedIps);
  }

  /** Resource pools. */
  get resourcePools(): ResourcePools {
    return this._group(ResourcePools);
  }

  /**
   * The results of the scripts of a machine. A result is named by its number, or `current-commissioning`,
   * `current-testing` or `current-installation`.
   */
  scriptResults(system_id: string | Pick<Machine, 'system_id'>): ScriptResults {
    return new ScriptResults(this._connection, { system_id: key(this, 'ScriptResults', 'system_id', system_id) });
  }

  /** Scripts that run while machines are commissioned, tested or released. */
  get scripts(): Scripts {
    return this._group(Scripts);
  }

  /** Spaces. One is named by its number or its name. */
  get spaces(): Spaces {
    return this._group(Spaces);
  }

  /** The user's own SSH keys. */
  get sshKeys(): SshKeys {
    return this._group(SshKeys);
  }

  /** The user's own SSL keys. */
  get sslKeys(): SslKeys {
    return this._group(SslKeys);
  }

  /** Routes that machines get beside the default one. */
  get staticRoutes(): StaticRoutes {
    return this._group(StaticRoutes);
  }

  /** Subnets. One is named by its number, its network (`10.10.0.0/24`), or `name:…`. */
  get subnets(): Subnets {
    return this._group(Subnets);
  }

  /** Tags, by which machines are found and allocated. */
  get tags(): Tags {
    return this._group(Tags);
  }

  /** Users. */
  get users(): Users {
    return this._group(Users);
  }

  /**
   * The VLANs of a fabric, which is named by its number or its name. One is named by its tag on the wire or its
   * name.
   */
  vlans(fabric: number | string | Pick<Fabric, 'id'>): Vlans {
    return new Vlans(this._connection, { fabric: key(this, 'Vlans', 'fabric', fabric) });
  }

  /** Clusters of LXD hosts. MAAS 4 has none any more. */
  get vmClusters(): VmClusters {
    return this._group(VmClusters);
  }

  /** VM hosts: machines on which MAAS composes virtual ones. MAAS 4 has none any more. */
  get vmHosts(): VmHosts {
    return this._group(VmHosts);
  }

  /** The VMFS datastores of a node, which has a VMFS storage layout. */
  vmfsDatastores(system_id: string | Pick<Machine, 'system_id'>): VmfsDatastores {
    return new VmfsDatastores(this._connection, { system_id: key(this, 'VmfsDatastores', 'system_id', system_id) });
  }

  /** The LVM volume groups of a node. They can be changed while the machine is Ready or Allocated. */
  volumeGroups(system_id: string | Pick<Machine, 'system_id'>): VolumeGroups {
    return new VolumeGroups(this._connection, { system_id: key(this, 'VolumeGroups', 'system_id', system_id) });
  }

  /** Availability zones. */
  get zones(): Zones {
    return this._group(Zones);
  }

  /**
   * Makes an API key for a user who has a name and a password: `consumer:token:secret`. `name` is what the key is
   * called in the user's preferences; one that is called so already is answered again.
   *
   * @throws `UNAUTHORIZED` if they do not fit, `NOT_FOUND` if users log in through an identity provider.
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
   * The user to whom the API key belongs.
   *
   * @throws `UNAUTHORIZED` if the server does not accept the key.
   */
  async whoami(call?: CallOptions): Promise<User> {
    return this._value('Client.whoami', {}, {}, call);
  }

  /**
   * The server's version. It is asked without credentials, so a wrong key does not matter.
   *
   * @throws `NOT_FOUND` or `REDIRECTED` if no MAAS answers at this URL.
   */
  async version(call?: CallOptions): Promise<Version> {
    return this._value('Client.version', {}, {}, call);
  }
}
