// Made by `make generate` from the definitions in maas-client.

import { type AnyCase, type CallOptions, Calls, type List } from '../calls.js';
import type { Reference } from './reference.js';
import type { ResourcePool } from './resource_pool.js';
import type { Zone } from './zone.js';

/** The fields to update on a VM cluster. */
export interface UpdateVmCluster {
  /** The new name of the VM cluster. */
  name?: string | undefined;
  /** The name of the resource pool for the VM cluster's virtual machines. */
  pool?: string | Pick<ResourcePool, 'name'> | undefined;
  /** The name of the availability zone. */
  zone?: string | Pick<Zone, 'name'> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A cluster of LXD hosts. */
export interface VmCluster {
  /** The ID of the VM cluster. */
  id: number;
  /** The name of the VM cluster. */
  name: string;
  /** The LXD project that the VM cluster uses. */
  project: string;
  /** The LXD version of the VM cluster. */
  version: string;
  /** The number of VM hosts in the cluster. */
  vmhost_count: number;
  /** The number of virtual machines in the cluster. */
  vm_count: number;
  /** The total resources of the VM cluster. */
  total: VmClusterResources;
  /** The VM cluster's resources that virtual machines are using. */
  used: VmClusterResources;
  /** The VM cluster's resources that are still available. */
  available: VmClusterResources;
  /** The VM hosts in the cluster. */
  hosts: Reference[];
  /** The API path of the VM cluster, without a trailing slash. */
  resource_uri: string;
}

/** The CPU, memory and storage resources of a VM cluster. */
export interface VmClusterResources {
  /** The number of CPU cores across the VM cluster's hosts. */
  cores: number;
  /** The amount of memory, in MiB. */
  memory: number;
  /** The amount of storage across the VM cluster's hosts, in bytes. */
  storage: number;
}

/** Manages clusters of LXD hosts. Not available in MAAS 4. */
export class VmClusters extends Calls {
  /**
   * Lists all VM clusters. Supported in versions 3.1 to 3.8.
   *
   * @throws The errors that any API call can return.
   */
  async list(call?: CallOptions): Promise<List<VmCluster>> {
    return this._list('VmClusters.list', {}, {}, call);
  }

  /**
   * Gets a VM cluster. Supported in versions 3.1 to 3.8.
   *
   * @throws `NOT_FOUND` if there is no such vm cluster.
   */
  async get(vm_cluster: number | Pick<VmCluster, 'id'>, call?: CallOptions): Promise<VmCluster> {
    return this._value('VmClusters.get', { vm_cluster }, {}, call);
  }

  /**
   * Updates a VM cluster. Requires an administrator. Supported in versions 3.1 to 3.8.
   *
   * @throws `NOT_FOUND` if there is no such vm cluster.
   */
  async update(
    vm_cluster: number | Pick<VmCluster, 'id'>,
    options?: AnyCase<UpdateVmCluster> & CallOptions,
    call?: CallOptions,
  ): Promise<VmCluster> {
    return this._value('VmClusters.update', { vm_cluster }, options, call);
  }

  /**
   * Removes a VM cluster from MAAS. With `decompose`, also deletes its virtual machines. Returns whether it existed.
   * Requires an administrator. Supported in versions 3.1 to 3.8.
   *
   * @throws `NOT_FOUND` if there is no such vm cluster.
   */
  async delete(
    vm_cluster: number | Pick<VmCluster, 'id'>,
    options?: AnyCase<{ decompose?: boolean | undefined }> & CallOptions,
    call?: CallOptions,
  ): Promise<boolean> {
    return this._value('VmClusters.delete', { vm_cluster }, options, call);
  }
}
