// Made by `make generate` from the definitions in maas-client.

import { type AnyCase, type CallOptions, Calls, type List, named } from '../calls.js';
import type { Controller } from './controller.js';
import type { Fabric } from './fabric.js';
import type { Space } from './space.js';

/** Optional settings for a new VLAN. */
export interface CreateVlan {
  /** The name of the VLAN. Default: its VID. */
  name?: string | undefined;
  /** A description of the VLAN. */
  description?: string | undefined;
  /** The MTU, in bytes, from 552 to 65535. Default: 1500. */
  mtu?: number | undefined;
  /** The name or ID of the network space to put the VLAN in. */
  space?: string | Pick<Space, 'name'> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The fields to update on a VLAN. */
export interface UpdateVlan {
  /** The new name of the VLAN. */
  name?: string | undefined;
  /** A description of the VLAN. */
  description?: string | null | undefined;
  /** The new 802.1Q VLAN ID (VID). */
  vid?: number | undefined;
  /** The ID of the fabric to move the VLAN to. */
  to_fabric?: number | Pick<Fabric, 'id'> | undefined;
  /** The MTU, in bytes, from 552 to 65535. */
  mtu?: number | undefined;
  /** Whether MAAS provides DHCP on this VLAN. Requires a dynamic IP range and a rack controller. */
  dhcp_on?: boolean | undefined;
  /** The system ID of the primary rack controller for DHCP. */
  primary_rack?: string | Pick<Controller, 'system_id'> | null | undefined;
  /** The system ID of the secondary rack controller for DHCP. */
  secondary_rack?: string | Pick<Controller, 'system_id'> | null | undefined;
  /** The MAAS ID of the VLAN to relay DHCP requests to. */
  relay_vlan?: number | Pick<Vlan, 'id'> | null | undefined;
  /** The name or ID of the space. */
  space?: string | Pick<Space, 'name'> | null | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A VLAN of a fabric. */
export interface Vlan {
  /** The MAAS database ID of the VLAN, which is not its VID. IDs of default VLANs start at 5001. */
  id: number;
  /** The name of the VLAN. */
  name: string;
  /** The 802.1Q VLAN ID (VID). 0 means untagged. */
  vid: number;
  /** The name of the VLAN's fabric. */
  fabric: string;
  /** The ID of the VLAN's fabric. */
  fabric_id: number;
  /** The VLAN's MTU, in bytes. */
  mtu: number;
  /** Whether MAAS provides DHCP on this VLAN. */
  dhcp_on: boolean;
  /** The IP address of an external DHCP server on this VLAN, if any. */
  external_dhcp: string | null;
  /** The VLAN that DHCP requests are relayed to. Older MAAS versions return only some of its fields. */
  relay_vlan: unknown | null;
  /** The system ID of the primary rack controller for DHCP. */
  primary_rack: string | null;
  /** The system ID of the secondary rack controller for DHCP. */
  secondary_rack: string | null;
  /** The name of the space, or `undefined` if the VLAN is in no space. */
  space: string | null;
  /** The API path of the VLAN. */
  resource_uri: string;
}

/** Manages the VLANs of a fabric. Identify the fabric by ID or name, and a VLAN by VID or name. */
export class Vlans extends Calls {
  /** The fabric. */
  declare readonly fabric: string;

  /**
   * Lists all VLANs of the fabric.
   *
   * @throws `NOT_FOUND` if there is no such vlan.
   */
  async list(call?: CallOptions): Promise<List<Vlan>> {
    return this._list('Vlans.list', {}, {}, call);
  }

  /**
   * Gets a VLAN.
   *
   * @throws `NOT_FOUND` if there is no such vlan.
   */
  async get(vlan: number | string | Pick<Vlan, 'vid'>, call?: CallOptions): Promise<Vlan> {
    return this._value('Vlans.get', { vlan }, {}, call);
  }

  /**
   * Creates a VLAN with a VID from 1 to 4094. Requires an administrator.
   *
   * @throws `BAD_REQUEST` if the fabric already has a VLAN with this VID.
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
   * Updates a VLAN. Requires admin permissions.
   *
   * @throws `NOT_FOUND` if the VLAN does not exist. `BAD_REQUEST` if MAAS rejects the change, such as enabling DHCP
   * without a dynamic range.
   */
  async update(vlan: number | string | Pick<Vlan, 'vid'>, options?: AnyCase<UpdateVlan> & CallOptions, call?: CallOptions): Promise<Vlan> {
    return this._value('Vlans.update', { vlan }, options, call);
  }

  /**
   * Deletes a VLAN. Returns whether it existed. Requires an administrator.
   *
   * @throws `BAD_REQUEST` for the fabric's default VLAN.
   */
  async delete(vlan: number | string | Pick<Vlan, 'vid'>, call?: CallOptions): Promise<boolean> {
    return this._value('Vlans.delete', { vlan }, {}, call);
  }
}
