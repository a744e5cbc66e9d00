// Made by `make generate` from the definitions in maas-client.

import { type CallOptions, Calls, type List, named } from '../calls.js';

/** Beside its name, what a new zone has. */
export interface CreateZone {
  /** Free text. */
  description?: string | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** What to change of a zone. */
export interface UpdateZone {
  /** A new name. The zone's address changes with it. */
  name?: string | undefined;
  /** Free text. */
  description?: string | null | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** An availability zone: machines that share a point of failure. */
export interface Zone {
  /** The number. */
  id: number;
  /** The unique name, by which everything refers to the zone. */
  name: string;
  /** Free text. */
  description: string;
  /** Its path on the server; it changes with the name. */
  resource_uri: string;
}

/** Availability zones. */
export class Zones extends Calls {
  /**
   * All zones.
   *
   * @throws Those of any call.
   */
  async list(call?: CallOptions): Promise<List<Zone>> {
    return this._list('Zones.list', {}, {}, call);
  }

  /**
   * The zone of this name.
   *
   * @throws `NOT_FOUND` if there is none.
   */
  async get(zone: string | Pick<Zone, 'name'>, call?: CallOptions): Promise<Zone> {
    return this._value('Zones.get', { zone }, {}, call);
  }

  /**
   * Creates a zone. Needs an administrator.
   *
   * @throws `ALREADY_EXISTS` if the name is taken.
   */
  create(
    name: string | ({ name: string } & CreateZone & CallOptions),
    options?: CreateZone & CallOptions,
    call?: CallOptions,
  ): Promise<Zone>;
  create(name: string, options?: CreateZone & CallOptions, call?: CallOptions): Promise<Zone>;
  async create(
    name: string | ({ name: string } & CreateZone & CallOptions),
    options?: CreateZone & CallOptions,
    call?: CallOptions,
  ): Promise<Zone> {
    return this._value('Zones.create', named({ name }), options, call);
  }

  /**
   * Changes a zone. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is none of this name.
   */
  async update(zone: string | Pick<Zone, 'name'>, options?: UpdateZone & CallOptions, call?: CallOptions): Promise<Zone> {
    return this._value('Zones.update', { zone }, options, call);
  }

  /**
   * Deletes a zone; its machines move to the default zone. A zone that does not exist is no error to MAAS. Needs an
   * administrator.
   *
   * @throws `BAD_REQUEST` for the default zone.
   */
  async delete(zone: string | Pick<Zone, 'name'>, call?: CallOptions): Promise<void> {
    await this._value('Zones.delete', { zone }, {}, call);
  }
}
