// Made by `make generate` from the definitions in maas-client.

import { type AnyCase, type CallOptions, Calls, type List } from '../calls.js';
import type { Vlan } from './vlan.js';

/** A fabric: a group of interconnected switches that carry the same VLANs. */
export interface Fabric {
  /** The ID of the fabric. */
  id: number;
  /** The name of the fabric. */
  name: string;
  /** A user-defined fabric class, such as `10g`. */
  class_type: string | null;
  /** The VLANs of the fabric. */
  vlans: Vlan[];
  /** The API path of the fabric. */
  resource_uri: string;
}

/** Settings for creating or updating a fabric. */
export interface FabricOptions {
  /** The name of the fabric. Default: `fabric-` followed by its ID. */
  name?: string | undefined;
  /** A description of the fabric. */
  description?: string | undefined;
  /** A user-defined fabric class, such as `10g`. */
  class_type?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Manages fabrics. Identify a fabric by ID or name. */
export class Fabrics extends Calls {
  /**
   * Lists all fabrics with their VLANs.
   *
   * @throws The errors that any API call can return.
   */
  async list(call?: CallOptions): Promise<List<Fabric>> {
    return this._list('Fabrics.list', {}, {}, call);
  }

  /**
   * Gets a fabric.
   *
   * @throws `NOT_FOUND` if there is no such fabric.
   */
  async get(fabric: number | string | Pick<Fabric, 'id'>, call?: CallOptions): Promise<Fabric> {
    return this._value('Fabrics.get', { fabric }, {}, call);
  }

  /**
   * Creates a fabric with an untagged VLAN. Requires an administrator.
   *
   * @throws `BAD_REQUEST` for a reserved name such as `fabric-1`.
   */
  async create(options?: AnyCase<FabricOptions> & CallOptions, call?: CallOptions): Promise<Fabric> {
    return this._value('Fabrics.create', {}, options, call);
  }

  /**
   * Updates a fabric. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such fabric.
   */
  async update(
    fabric: number | string | Pick<Fabric, 'id'>,
    options?: AnyCase<FabricOptions> & CallOptions,
    call?: CallOptions,
  ): Promise<Fabric> {
    return this._value('Fabrics.update', { fabric }, options, call);
  }

  /**
   * Deletes a fabric that has no subnets or interfaces. Returns whether it existed. Requires an administrator.
   *
   * @throws `BAD_REQUEST` if the fabric is still in use. The error lists what uses it.
   */
  async delete(fabric: number | string | Pick<Fabric, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('Fabrics.delete', { fabric }, {}, call);
  }
}
