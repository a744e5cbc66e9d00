// Made by `make generate` from the definitions in maas-client.

import { type AnyCase, type CallOptions, Calls, type List } from '../calls.js';
import type { Subnet } from './subnet.js';

/** Optional settings for a new static route. */
export interface CreateStaticRoute {
  /** The route metric. Routes with lower values are preferred. */
  metric?: number | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A static route that MAAS configures on the machines in a subnet. */
export interface StaticRoute {
  /** The ID of the static route. */
  id: number;
  /** The source subnet. Machines with an address in this subnet get the route. */
  source: Subnet | null;
  /** The subnet that the route leads to. */
  destination: Subnet | null;
  /** The gateway's address on the source subnet. */
  gateway_ip: string;
  /** The route metric. Routes with lower values are preferred. */
  metric: number;
  /** The API path of the static route. */
  resource_uri: string;
}

/** The fields to update on a static route. */
export interface UpdateStaticRoute {
  /** The source subnet. Machines with an address in this subnet get the route. */
  source?: number | string | Pick<Subnet, 'id'> | undefined;
  /** The subnet that the route leads to. */
  destination?: number | string | Pick<Subnet, 'id'> | undefined;
  /** The gateway's address on the source subnet. */
  gateway_ip?: string | undefined;
  /** The route metric. Routes with lower values are preferred. */
  metric?: number | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Manages static routes between subnets. */
export class StaticRoutes extends Calls {
  /**
   * Lists all static routes.
   *
   * @throws The errors that any API call can return.
   */
  async list(call?: CallOptions): Promise<List<StaticRoute>> {
    return this._list('StaticRoutes.list', {}, {}, call);
  }

  /**
   * Gets a static route.
   *
   * @throws `NOT_FOUND` if there is no such static route.
   */
  async get(static_route: number | Pick<StaticRoute, 'id'>, call?: CallOptions): Promise<StaticRoute> {
    return this._value('StaticRoutes.get', { static_route }, {}, call);
  }

  /**
   * Creates a static route from a source subnet to a destination subnet. The gateway must be in the source subnet.
   * Requires an administrator.
   *
   * @throws `BAD_REQUEST` if the gateway is not on the source subnet.
   */
  async create(
    source: number | string | Pick<Subnet, 'id'>,
    destination: number | string | Pick<Subnet, 'id'>,
    gateway_ip: string,
    options?: AnyCase<CreateStaticRoute> & CallOptions,
    call?: CallOptions,
  ): Promise<StaticRoute> {
    return this._value('StaticRoutes.create', { source, destination, gateway_ip }, options, call);
  }

  /**
   * Updates a static route. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such static route.
   */
  async update(
    static_route: number | Pick<StaticRoute, 'id'>,
    options?: AnyCase<UpdateStaticRoute> & CallOptions,
    call?: CallOptions,
  ): Promise<StaticRoute> {
    return this._value('StaticRoutes.update', { static_route }, options, call);
  }

  /**
   * Deletes a static route. Returns whether it existed. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such static route.
   */
  async delete(static_route: number | Pick<StaticRoute, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('StaticRoutes.delete', { static_route }, {}, call);
  }
}
