// Made by `make generate` from the definitions in maas-client.

import { type CallOptions, Calls, type List, type Many, named } from '../calls.js';
import type { BlockDevice } from './block_device.js';
import type { Filesystem } from './filesystem.js';
import type { Partition } from './partition.js';

/** What a new datastore is made of. */
export interface CreateVmfsDatastore {
  /** The UUID. Default: a new one. */
  uuid?: string | undefined;
  /** The numbers of whole devices. */
  block_devices?: Many<number | Pick<BlockDevice, 'id'>> | undefined;
  /** The numbers of partitions. */
  partitions?: Many<number | Pick<Partition, 'id'>> | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** What to change of a datastore. */
export interface UpdateVmfsDatastore {
  /** A new name. */
  name?: string | undefined;
  /** The UUID. */
  uuid?: string | undefined;
  /** The numbers of devices to add. */
  add_block_devices?: Many<number | Pick<BlockDevice, 'id'>> | undefined;
  /** The numbers of partitions to add. */
  add_partitions?: Many<number | Pick<Partition, 'id'>> | undefined;
  /** The numbers of partitions to remove. */
  remove_partitions?: Many<number | Pick<Partition, 'id'>> | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A VMFS datastore: where VMware ESXi keeps its machines. */
export interface VmfsDatastore {
  /** The number. */
  id: number;
  /** The machine's system id. */
  system_id: string;
  /** The UUID. */
  uuid: string | null;
  /** The name. */
  name: string;
  /** The devices that it is made of. */
  devices: (BlockDevice | Partition)[];
  /** The filesystem. */
  filesystem: Filesystem | null;
  /** The size, in bytes. */
  size: number;
  /** The size, in words. */
  human_size: string;
  /** Its path on the server. */
  resource_uri: string;
}

/** The VMFS datastores of a node, which has a VMFS storage layout. */
export class VmfsDatastores extends Calls {
  /** The system id. */
  declare readonly system_id: string;

  /** The same as `system_id`. */
  get systemId(): string {
    return this.system_id;
  }

  /**
   * All datastores of the node.
   *
   * @throws `NOT_FOUND` if there is no such vmfs datastore.
   */
  async list(call?: CallOptions): Promise<List<VmfsDatastore>> {
    return this._list('VmfsDatastores.list', {}, {}, call);
  }

  /**
   * One datastore.
   *
   * @throws `NOT_FOUND` if there is no such vmfs datastore.
   */
  async get(datastore: number | Pick<VmfsDatastore, 'id'>, call?: CallOptions): Promise<VmfsDatastore> {
    return this._value('VmfsDatastores.get', { datastore }, {}, call);
  }

  /**
   * Makes a datastore of devices and partitions. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such vmfs datastore.
   */
  create(
    name: string | ({ name: string } & CreateVmfsDatastore & CallOptions),
    options?: CreateVmfsDatastore & CallOptions,
    call?: CallOptions,
  ): Promise<VmfsDatastore>;
  create(name: string, options?: CreateVmfsDatastore & CallOptions, call?: CallOptions): Promise<VmfsDatastore>;
  async create(
    name: string | ({ name: string } & CreateVmfsDatastore & CallOptions),
    options?: CreateVmfsDatastore & CallOptions,
    call?: CallOptions,
  ): Promise<VmfsDatastore> {
    return this._value('VmfsDatastores.create', named({ name }), options, call);
  }

  /**
   * Changes a datastore. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such vmfs datastore.
   */
  async update(datastore: number | Pick<VmfsDatastore, 'id'>, options?: UpdateVmfsDatastore & CallOptions, call?: CallOptions): Promise<VmfsDatastore> {
    return this._value('VmfsDatastores.update', { datastore }, options, call);
  }

  /**
   * Deletes a datastore. Answers whether there was one. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such vmfs datastore.
   */
  async delete(datastore: number | Pick<VmfsDatastore, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('VmfsDatastores.delete', { datastore }, {}, call);
  }
}
