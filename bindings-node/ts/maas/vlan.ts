// Made by `make generate` from the definitions in maas-client.

import { type CallOptions, Calls, type List, named } from '../calls.js';
import type { Controller } from './controller.js';
import type { Fabric } from './fabric.js';
import type { Space } from './space.js';

/** Beside its tag, what a new VLAN has. */
export interface CreateVlan {
  /** The name. Default: the tag. */
  name?: string | undefined;
  /** Free text. */
  description?: string | undefined;
  /** The largest packet, in bytes: 552 to 65535. Default 1500. */
  mtu?: number | undefined;
  /** The space, by name or number. */
  space?: string | Pick<Space, 'name'> | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** What to change of a VLAN. */
export interface UpdateVlan {
  /** A new name. */
  name?: string | undefined;
  /** Free text. */
  description?: string | null | undefined;
  /** Another tag on the wire. */
  vid?: number | undefined;
  /** The number of another fabric, to which it moves. */
  to_fabric?: number | Pick<Fabric, 'id'> | undefined;
  /** The largest packet, in bytes: 552 to 65535. */
  mtu?: number | undefined;
  /** Whether MAAS serves DHCP here. It needs a dynamic range and a rack controller. */
  dhcp_on?: boolean | undefined;
  /** The first rack controller for DHCP, by system id. */
  primary_rack?: string | Pick<Controller, 'system_id'> | null | undefined;
  /** The second rack controller for DHCP, by system id. */
  secondary_rack?: string | Pick<Controller, 'system_id'> | null | undefined;
  /** The number of the VLAN to which DHCP is relayed. */
  relay_vlan?: number | Pick<Vlan, 'id'> | null | undefined;
  /** The space, by name or number. */
  space?: string | Pick<Space, 'name'> | null | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A VLAN of a fabric. */
export interface Vlan {
  /** The number in MAAS; the default VLANs begin at 5001. */
  id: number;
  /** The name. */
  name: string;
  /** The tag on the wire; 0 is untagged. */
  vid: number;
  /** The fabric's name. */
  fabric: string;
  /** The fabric's number. */
  fabric_id: number;
  /** The largest packet, in bytes. */
  mtu: number;
  /** Whether MAAS serves DHCP here. */
  dhcp_on: boolean;
  /** The address of a DHCP server that is not MAAS's. */
  external_dhcp: string | null;
  /** The VLAN to which DHCP is relayed. Older servers send an incomplete object. */
  relay_vlan: unknown | null;
  /** The system id of the first rack controller for DHCP. */
  primary_rack: string | null;
  /** The system id of the second rack controller for DHCP. */
  secondary_rack: string | null;
  /** The space's name, or `undefined`. */
  space: string | null;
  /** Its path on the server. */
  resource_uri: string;
}

/**
 * The VLANs of a fabric, which is named by its number or its name. One is named by its tag on the wire or its
 * name.
 */
export class Vlans extends Calls {
  /** The fabric. */
  declare readonly fabric: string;

  /**
   * All VLANs of the fabric.
   *
   * @throws `NOT_FOUND` if there is no such vlan.
   */
  async list(call?: CallOptions): Promise<List<Vlan>> {
    return this._list('Vlans.list', {}, {}, call);
  }

  /**
   * One VLAN.
   *
   * @throws `NOT_FOUND` if there is no such vlan.
   */
  async get(vlan: number | string | Pick<Vlan, 'vid'>, call?: CallOptions): Promise<Vlan> {
    return this._value('Vlans.get', { vlan }, {}, call);
  }

  /**
   * Creates a VLAN with this tag on the wire: 1 to 4094. Needs an administrator.
   *
   * @throws `BAD_REQUEST` if the fabric has one with this tag.
   */
  create(
    vid: number | ({ vid: number } & CreateVlan & CallOptions),
    options?: CreateVlan & CallOptions,
    call?: CallOptions,
  ): Promise<Vlan>;
  create(vid: number, options?: CreateVlan & CallOptions, call?: CallOptions): Promise<Vlan>;
  async create(
    vid: number | ({ vid: number } & CreateVlan & CallOptions),
    options?: CreateVlan & CallOptions,
    call?: CallOptions,
  ): Promise<Vlan> {
    return this._value('Vlans.create', named({ vid }), options, call);
  }

  /**
   * Changes a VLAN. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such VLAN, `BAD_REQUEST` for what MAAS refuses, such as DHCP without a
   * dynamic range.
   */
  async update(vlan: number | string | Pick<Vlan, 'vid'>, options?: UpdateVlan & CallOptions, call?: CallOptions): Promise<Vlan> {
    return this._value('Vlans.update', { vlan }, options, call);
  }

  /**
   * Deletes a VLAN. Answers whether there was one. Needs an administrator.
   *
   * @throws `BAD_REQUEST` for the fabric's default VLAN.
   */
  async delete(vlan: number | string | Pick<Vlan, 'vid'>, call?: CallOptions): Promise<boolean> {
    return this._value('Vlans.delete', { vlan }, {}, call);
  }
}
