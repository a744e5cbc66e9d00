// Made by `make generate` from the definitions in maas-client.

import { type CallOptions, Calls, type List, type Many, definite } from '../calls.js';
import type { Machine } from './machine.js';
import type { Zone } from './zone.js';

/** Something that happened. */
export interface Event {
  /** The number; later events have larger ones. */
  id: number;
  /** The type, e.g. `Deployed` or `Node changed status`. */
  kind: string;
  /** `DEBUG`, `INFO`, `WARNING`, `ERROR`, `CRITICAL` or `AUDIT`. */
  level: string;
  /** What happened, in words; may be empty. */
  description: string;
  /** The system id of the node; empty if there is none. */
  node: string;
  /** The node's hostname. */
  hostname: string;
  /** The user who caused it. */
  username: string;
  /** When. */
  created: string | null;
  /** The same as `kind`. It is not enumerable. */
  readonly type: string;
}

/** Which events to ask for. */
export interface EventFilter {
  /** The node's hostname. */
  hostname?: Many<string>;
  /** The node's system id. */
  system_id?: Many<string | Pick<Machine, 'system_id'>>;
  /** The MAC address of any interface of the node. */
  mac_address?: Many<string>;
  /** The availability zone, by name. */
  zone?: Many<string | Pick<Zone, 'name'>>;
  /** The name that was given when the machine was allocated. */
  agent_name?: string;
  /** The user who caused it. */
  owner?: string;
  /** This level or above. Default `INFO`. */
  level?: string;
  /** At most so many. Default 100, at most 1000. */
  limit?: number;
  /** Only events with a larger number. */
  after?: number;
  /** Only events with a smaller number. */
  before?: number;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Some events, the newest first. */
export interface EventPage {
  /** How many there are on this page. */
  count: number;
  /** The events. */
  events: Event[];
  /** Where newer ones are; never empty. */
  next_uri: string | null;
  /** Where older ones are; `null` at the end. */
  prev_uri: string | null;
}

/** Events: what happened to machines. */
export class Events extends Calls {
  /**
   * One page of events, the newest first. It costs the server some 10 ms, so a cursor (`after` the largest number
   * seen so far) is a cheap way to learn of changes.
   *
   * @throws `BAD_REQUEST` for an unknown level or a limit above 1000.
   */
  async query(filter?: EventFilter & CallOptions, call?: CallOptions): Promise<EventPage> {
    return this._value('Events.query', {}, definite(filter), call);
  }

  /**
   * The newest events that the filter lets through: a page of them.
   *
   * @throws As `Events.query`.
   */
  async list(filter?: EventFilter & CallOptions, call?: CallOptions): Promise<List<Event>> {
    return this._list('Events.list', {}, definite(filter), call);
  }
}
