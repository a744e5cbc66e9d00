// Made by `make generate` from the definitions in maas-client.

import { type CallOptions, Calls, type List, type Many, type Secret, named } from '../calls.js';
import type { Domain } from './domain.js';
import type { Reference } from './reference.js';
import type { ResourcePool } from './resource_pool.js';
import type { Zone } from './zone.js';

/** What a new virtual machine has. */
export interface ComposeOptions {
  /** The name. Default: one that MAAS invents. */
  hostname?: string | undefined;
  /** Processor cores. Default 1. */
  cores?: number | undefined;
  /** The numbers of the host's cores that only it gets, instead of `cores`. */
  pinned_cores?: Many<number> | undefined;
  /** The least speed of the processor, in MHz. */
  min_cpu_speed_mhz?: number | undefined;
  /** Memory, in MiB. Default 1024. */
  memory_mib?: number | undefined;
  /** Whether its memory is of huge pages. */
  hugepages_backed?: boolean | undefined;
  /** The architecture, e.g. `amd64/generic`. */
  architecture?: string | undefined;
  /** Disks with sizes in GB, e.g. `root:20(pool),data:100`. */
  storage?: string | undefined;
  /** Interfaces with these properties, e.g. `eth0:space=dmz`. */
  interfaces?: string | undefined;
  /** The number of the DNS domain. */
  domain?: number | Pick<Domain, 'id'> | undefined;
  /** The number of the availability zone. */
  zone?: number | Pick<Zone, 'id'> | undefined;
  /** The number of the resource pool. */
  pool?: number | Pick<ResourcePool, 'id'> | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Beside type and address, what a new VM host has. */
export interface CreateVmHost {
  /** The user who logs in; `virsh` only. */
  power_user?: string | undefined;
  /** The password of that, or LXD's trust password. */
  power_pass?: string | Secret | undefined;
  /** The name. Default: one that MAAS invents. */
  name?: string | undefined;
  /** The availability zone, by name. */
  zone?: string | Pick<Zone, 'name'> | undefined;
  /** The resource pool of its machines, by name. */
  pool?: string | Pick<ResourcePool, 'name'> | undefined;
  /** Tags. */
  tags?: Many<string> | undefined;
  /** The LXD project. Default: `default`. */
  project?: string | undefined;
  /** The certificate for LXD, in PEM. */
  certificate?: string | undefined;
  /** The private key of that, in PEM. */
  key?: string | Secret | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** What to change of a VM host. */
export interface UpdateVmHost {
  /** A new name. */
  name?: string | undefined;
  /** The availability zone, by name. */
  zone?: string | Pick<Zone, 'name'> | undefined;
  /** The resource pool of its machines, by name. */
  pool?: string | Pick<ResourcePool, 'name'> | undefined;
  /** Tags. */
  tags?: Many<string> | undefined;
  /** How many cores machines may have for each that is there: 0 to 10. */
  cpu_over_commit_ratio?: number | undefined;
  /** How much memory machines may have for each MiB that is there: 0 to 10. */
  memory_over_commit_ratio?: number | undefined;
  /** The storage pool to which new disks come. */
  default_storage_pool?: string | undefined;
  /** How macvlan cards of its machines are connected: `bridge`, `passthru`, `private` or `vepa`. */
  default_macvlan_mode?: string | undefined;
  /** The address. */
  power_address?: string | undefined;
  /** The password. */
  power_pass?: string | Secret | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A VM host: a machine on which MAAS composes virtual ones. */
export interface VmHost {
  /** The number. */
  id: number;
  /** The name. */
  name: string;
  /** `lxd` or `virsh`. */
  kind: string;
  /** The version of that. */
  version: string;
  /** What it can do, e.g. `composable`, `over_commit`. */
  capabilities: string[];
  /** The architectures of its machines. */
  architectures: string[];
  /** Tags. */
  tags: string[];
  /** The machine that it is. */
  host: Reference | null;
  /** The availability zone. */
  zone: Zone | null;
  /** The resource pool of its machines. */
  pool: ResourcePool | null;
  /** All it has. */
  total: VmHostResources;
  /** What its machines have. */
  used: VmHostResources;
  /** What is left. */
  available: VmHostResources;
  /** Where it keeps the disks of its machines. */
  storage_pools: VmHostStoragePool[];
  /** How many cores machines may have for each that is there. */
  cpu_over_commit_ratio: number;
  /** How much memory machines may have for each MiB that is there. */
  memory_over_commit_ratio: number;
  /** How macvlan cards of its machines are connected, e.g. `bridge`. */
  default_macvlan_mode: string | null;
  /** Its path on the server. */
  resource_uri: string;
  /** The same as `kind`. It is not enumerable. */
  readonly type: string;
}

/** Processors, memory and storage of a VM host. */
export interface VmHostResources {
  /** Processor cores. */
  cores: number;
  /** Memory, in MiB. */
  memory: number;
  /** Storage, in bytes. */
  local_storage: number;
}

/** Where a VM host keeps the disks of its machines. */
export interface VmHostStoragePool {
  /** The key. */
  id: string;
  /** The name. */
  name: string;
  /** The type, e.g. `dir`, `lvm`, `zfs`. */
  kind: string;
  /** Its path on the host. */
  path: string;
  /** The size, in bytes. */
  total: number;
  /** What is used, in bytes. */
  used: number;
  /** What is left, in bytes. */
  available: number;
  /** Whether new disks come here. */
  default: boolean;
  /** The same as `kind`. It is not enumerable. */
  readonly type: string;
}

/** VM hosts: machines on which MAAS composes virtual ones. MAAS 4 has none any more. */
export class VmHosts extends Calls {
  /**
   * All VM hosts. Only versions up to 3.8 know it.
   *
   * @throws Those of any call.
   */
  async list(call?: CallOptions): Promise<List<VmHost>> {
    return this._list('VmHosts.list', {}, {}, call);
  }

  /**
   * One VM host. Only versions up to 3.8 know it.
   *
   * @throws `NOT_FOUND` if there is no such vm host.
   */
  async get(vm_host: number | Pick<VmHost, 'id'>, call?: CallOptions): Promise<VmHost> {
    return this._value('VmHosts.get', { vm_host }, {}, call);
  }

  /**
   * Adds a VM host: `lxd` or `virsh`, with its address. Needs an administrator. Only versions up to 3.8 know it.
   *
   * @throws `UNAVAILABLE` if no rack controller reaches it.
   */
  create(given: ({ kind: string; power_address: string } & CreateVmHost & CallOptions)): Promise<VmHost>;
  create(kind: string, power_address: string, options?: CreateVmHost & CallOptions, call?: CallOptions): Promise<VmHost>;
  async create(
    kind: string | ({ kind: string; power_address: string } & CreateVmHost & CallOptions),
    power_address?: string,
    options?: CreateVmHost & CallOptions,
    call?: CallOptions,
  ): Promise<VmHost> {
    return this._value('VmHosts.create', named({ kind, power_address }), options, call);
  }

  /**
   * Changes a VM host. Needs an administrator. Only versions up to 3.8 know it.
   *
   * @throws `NOT_FOUND` if there is no such vm host.
   */
  async update(vm_host: number | Pick<VmHost, 'id'>, options?: UpdateVmHost & CallOptions, call?: CallOptions): Promise<VmHost> {
    return this._value('VmHosts.update', { vm_host }, options, call);
  }

  /**
   * Forgets a VM host; with `decompose` its machines are deleted too. Answers whether there was one. Needs an
   * administrator. Only versions up to 3.8 know it.
   *
   * @throws `NOT_FOUND` if there is no such vm host.
   */
  async delete(
    vm_host: number | Pick<VmHost, 'id'>,
    options?: { decompose?: boolean | undefined } & CallOptions,
    call?: CallOptions,
  ): Promise<boolean> {
    return this._value('VmHosts.delete', { vm_host }, options, call);
  }

  /**
   * Its address and credentials, passwords included. Needs an administrator. Only versions up to 3.8 know it.
   *
   * @throws `NOT_FOUND` if there is no such vm host.
   */
  async parameters(vm_host: number | Pick<VmHost, 'id'>, call?: CallOptions): Promise<Secret<Record<string, unknown>>> {
    return this._secret('VmHosts.parameters', { vm_host }, {}, call);
  }

  /**
   * Composes a virtual machine; it is commissioned then. Needs an administrator. Only versions up to 3.8 know it.
   *
   * @throws `BAD_REQUEST` if there is not so much left.
   */
  async compose(vm_host: number | Pick<VmHost, 'id'>, options?: ComposeOptions & CallOptions, call?: CallOptions): Promise<Reference> {
    return this._value('VmHosts.compose', { vm_host }, options, call);
  }

  /**
   * Looks again at what it has. Needs an administrator. Only versions up to 3.8 know it.
   *
   * @throws `UNAVAILABLE` if no rack controller reaches it.
   */
  async refresh(vm_host: number | Pick<VmHost, 'id'>, call?: CallOptions): Promise<VmHost> {
    return this._value('VmHosts.refresh', { vm_host }, {}, call);
  }

  /**
   * Adds a tag. Needs an administrator. Only versions up to 3.8 know it.
   *
   * @throws `NOT_FOUND` if there is no such vm host.
   */
  async addTag(vm_host: number | Pick<VmHost, 'id'>, tag: string, call?: CallOptions): Promise<VmHost> {
    return this._value('VmHosts.add_tag', { vm_host, tag }, {}, call);
  }

  /**
   * Removes a tag. Needs an administrator. Only versions up to 3.8 know it.
   *
   * @throws `NOT_FOUND` if there is no such vm host.
   */
  async removeTag(vm_host: number | Pick<VmHost, 'id'>, tag: string, call?: CallOptions): Promise<VmHost> {
    return this._value('VmHosts.remove_tag', { vm_host, tag }, {}, call);
  }
}
