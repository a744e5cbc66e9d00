// Made by `make generate` from the definitions in maas-client.

import { type AnyCase, type CallOptions, Calls, type List, type Many, type Secret, definite } from '../calls.js';
import type { AnyNode, Machine, MachineFilter } from './machine.js';
import type { Zone } from './zone.js';

/** A service that runs on a controller. */
export interface Service {
  /** The name of the service, such as `dhcpd`. */
  name: string;
  /** The service status: `running`, `degraded`, `dead`, `off` or `unknown`. */
  status: string;
  /** Details about the service status. */
  status_info: string;
}

/**
 * Manages nodes of any type: machines, devices and controllers. Fields that do not apply to a node's type are
 * empty.
 */
export class Nodes extends Calls {
  /**
   * Lists the nodes that match the filter.
   *
   * @throws The errors that any API call can return.
   */
  async list(filter?: AnyCase<MachineFilter> & CallOptions, call?: CallOptions): Promise<List<AnyNode>> {
    return this._list('Nodes.list', {}, definite(filter), call);
  }

  /**
   * Gets a node.
   *
   * @throws `NOT_FOUND` if there is no such node.
   */
  async get(system_id: string | Pick<Machine, 'system_id'>, call?: CallOptions): Promise<AnyNode> {
    return this._value('Nodes.get', { system_id }, {}, call);
  }

  /**
   * Deletes a node. Returns whether it existed. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such node.
   */
  async delete(system_id: string | Pick<Machine, 'system_id'>, call?: CallOptions): Promise<boolean> {
    return this._value('Nodes.delete', { system_id }, {}, call);
  }

  /**
   * Gets the `lshw` and LLDP output for the node. The result is a BSON document with the fields `lshw` and `lldp`.
   *
   * @throws `NOT_FOUND` if there is no such node.
   */
  async details(system_id: string | Pick<Machine, 'system_id'>, call?: CallOptions): Promise<Uint8Array> {
    return this._bytes('Nodes.details', { system_id }, {}, call);
  }

  /**
   * Gets the power parameters of a node, including passwords. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such node.
   */
  async powerParameters(system_id: string | Pick<Machine, 'system_id'>, call?: CallOptions): Promise<Secret<Record<string, unknown>>> {
    return this._secret('Nodes.power_parameters', { system_id }, {}, call);
  }

  /**
   * Checks whether any node has this MAC address.
   *
   * @throws The errors that any API call can return.
   */
  async isRegistered(mac_address: string, call?: CallOptions): Promise<boolean> {
    return this._value('Nodes.is_registered', { mac_address }, {}, call);
  }

  /**
   * Checks whether the node with this MAC address is being commissioned or deployed.
   *
   * @throws The errors that any API call can return.
   */
  async isActionInProgress(mac_address: string, call?: CallOptions): Promise<boolean> {
    return this._value('Nodes.is_action_in_progress', { mac_address }, {}, call);
  }

  /**
   * Moves nodes to an availability zone. Requires an administrator.
   *
   * @throws The errors that any API call can return.
   */
  async setZone(zone: string | Pick<Zone, 'name'>, system_ids: Many<string | Pick<Machine, 'system_id'>>, call?: CallOptions): Promise<void> {
    await this._value('Nodes.set_zone', { zone, system_ids }, {}, call);
  }
}
