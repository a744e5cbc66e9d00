// Made by `make generate` from the definitions in maas-client.

import { type CallOptions, Calls, type List, named } from '../calls.js';

/** Optional settings for a new zone. */
export interface CreateZone {
  /** A description of the zone. */
  description?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The fields to update on a zone. */
export interface UpdateZone {
  /** The new name of the zone. Renaming also changes its API path. */
  name?: string | undefined;
  /** A description of the zone. */
  description?: string | null | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** An availability zone: a group of machines in the same failure domain. */
export interface Zone {
  /** The ID of the zone. */
  id: number;
  /** The unique name, which identifies the zone. */
  name: string;
  /** A description of the zone. */
  description: string;
  /** The API path of the zone. It changes if the zone is renamed. */
  resource_uri: string;
}

/** Manages availability zones. */
export class Zones extends Calls {
  /**
   * Lists all zones.
   *
   * @throws The errors that any API call can return.
   */
  async list(call?: CallOptions): Promise<List<Zone>> {
    return this._list('Zones.list', {}, {}, call);
  }

  /**
   * Gets an availability zone by name.
   *
   * @throws `NOT_FOUND` if the zone does not exist.
   */
  async get(zone: string | Pick<Zone, 'name'>, call?: CallOptions): Promise<Zone> {
    return this._value('Zones.get', { zone }, {}, call);
  }

  /**
   * Creates a zone. Requires an administrator.
   *
   * @throws `ALREADY_EXISTS` if the name is in use.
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
   * Updates a zone. Requires an administrator.
   *
   * @throws `NOT_FOUND` if the zone does not exist.
   */
  async update(zone: string | Pick<Zone, 'name'>, options?: UpdateZone & CallOptions, call?: CallOptions): Promise<Zone> {
    return this._value('Zones.update', { zone }, options, call);
  }

  /**
   * Deletes a zone. Its machines move to the default zone. Succeeds even if the zone does not exist. Requires an
   * administrator.
   *
   * @throws `BAD_REQUEST` for the default zone.
   */
  async delete(zone: string | Pick<Zone, 'name'>, call?: CallOptions): Promise<void> {
    await this._value('Zones.delete', { zone }, {}, call);
  }
}
