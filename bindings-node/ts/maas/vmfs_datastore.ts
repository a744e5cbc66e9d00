// Made by `make generate` from the definitions in maas-client.

import { type AnyCase, type CallOptions, Calls, type List, type Many, named } from '../calls.js';
import type { BlockDevice } from './block_device.js';
import type { Filesystem } from './filesystem.js';
import type { Partition } from './partition.js';

/** The member devices of a new VMFS datastore. */
export interface CreateVmfsDatastore {
  /** The UUID of the VMFS datastore. Default: a generated UUID. */
  uuid?: string | undefined;
  /** The IDs of the block devices to include. */
  block_devices?: Many<number | Pick<BlockDevice, 'id'>> | undefined;
  /** The IDs of the partitions to include. */
  partitions?: Many<number | Pick<Partition, 'id'>> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The fields to update on a VMFS datastore. */
export interface UpdateVmfsDatastore {
  /** The new name of the VMFS datastore. */
  name?: string | undefined;
  /** The UUID of the VMFS datastore. */
  uuid?: string | undefined;
  /** The IDs of the block devices to add. */
  add_block_devices?: Many<number | Pick<BlockDevice, 'id'>> | undefined;
  /** The IDs of the partitions to add. */
  add_partitions?: Many<number | Pick<Partition, 'id'>> | undefined;
  /** The IDs of the partitions to remove. */
  remove_partitions?: Many<number | Pick<Partition, 'id'>> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A VMFS datastore, where VMware ESXi stores virtual machines. */
export interface VmfsDatastore {
  /** The ID of the VMFS datastore. */
  id: number;
  /** The system ID of the machine. */
  system_id: string;
  /** The UUID of the VMFS datastore. */
  uuid: string | null;
  /** The name of the VMFS datastore. */
  name: string;
  /** The block devices and partitions that make up the VMFS datastore. */
  devices: (BlockDevice | Partition)[];
  /** The filesystem on the VMFS datastore. */
  filesystem: Filesystem | null;
  /** The size of the VMFS datastore, in bytes. */
  size: number;
  /** The size of the datastore, as human-readable text. */
  human_size: string;
  /** The API path of the VMFS datastore. */
  resource_uri: string;
}

/** Manages the VMFS datastores of a node. The node must use a VMFS storage layout. */
export class VmfsDatastores extends Calls {
  /** The system id. */
  declare readonly system_id: string;

  /** Alias of `system_id`. */
  get systemId(): string {
    return this.system_id;
  }

  /**
   * Lists all datastores of the node.
   *
   * @throws `NOT_FOUND` if there is no such vmfs datastore.
   */
  async list(call?: CallOptions): Promise<List<VmfsDatastore>> {
    return this._list('VmfsDatastores.list', {}, {}, call);
  }

  /**
   * Gets a VMFS datastore.
   *
   * @throws `NOT_FOUND` if there is no such vmfs datastore.
   */
  async get(datastore: number | Pick<VmfsDatastore, 'id'>, call?: CallOptions): Promise<VmfsDatastore> {
    return this._value('VmfsDatastores.get', { datastore }, {}, call);
  }

  /**
   * Creates a VMFS datastore from block devices and partitions. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such vmfs datastore.
   */
  create(
    name: string | (AnyCase<{ name: string }> & AnyCase<CreateVmfsDatastore> & CallOptions),
    options?: AnyCase<CreateVmfsDatastore> & CallOptions,
    call?: CallOptions,
  ): Promise<VmfsDatastore>;
  create(name: string, options?: AnyCase<CreateVmfsDatastore> & CallOptions, call?: CallOptions): Promise<VmfsDatastore>;
  async create(
    name: string | (AnyCase<{ name: string }> & AnyCase<CreateVmfsDatastore> & CallOptions),
    options?: AnyCase<CreateVmfsDatastore> & CallOptions,
    call?: CallOptions,
  ): Promise<VmfsDatastore> {
    return this._value('VmfsDatastores.create', named({ name }), options, call);
  }

  /**
   * Updates a VMFS datastore. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such vmfs datastore.
   */
  async update(
    datastore: number | Pick<VmfsDatastore, 'id'>,
    options?: AnyCase<UpdateVmfsDatastore> & CallOptions,
    call?: CallOptions,
  ): Promise<VmfsDatastore> {
    return this._value('VmfsDatastores.update', { datastore }, options, call);
  }

  /**
   * Deletes a VMFS datastore. Returns whether it existed. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such vmfs datastore.
   */
  async delete(datastore: number | Pick<VmfsDatastore, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('VmfsDatastores.delete', { datastore }, {}, call);
  }
}
