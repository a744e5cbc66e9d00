// Made by `make generate` from the definitions in maas-client.

import { type AnyCase, type CallOptions, Calls, type List, type Many, definite } from '../calls.js';
import type { Machine } from './machine.js';
import type { Zone } from './zone.js';

/** An entry in the MAAS event log. */
export interface Event {
  /** The ID of the event. IDs increase over time. */
  id: number;
  /** The event type, such as `Deployed` or `Node changed status`. */
  kind: string;
  /** The log level: `DEBUG`, `INFO`, `WARNING`, `ERROR`, `CRITICAL` or `AUDIT`. */
  level: string;
  /** The event message. May be empty. */
  description: string;
  /** The system ID of the node. Empty if the event is not about a node. */
  node: string;
  /** The hostname of the node that the event concerns. */
  hostname: string;
  /** The user who caused the event. */
  username: string;
  /** When the event occurred. */
  created: string | null;
  /** Alias of `kind`. This property is not enumerable. */
  readonly type: string;
}

/** A filter for querying the event log. */
export interface EventFilter {
  /** Only events for nodes with these hostnames. */
  hostname?: Many<string>;
  /** Only events for nodes with these system IDs. */
  system_id?: Many<string | Pick<Machine, 'system_id'>>;
  /** Only events for nodes that have one of these MAC addresses. */
  mac_address?: Many<string>;
  /** Only events for nodes in these availability zones. */
  zone?: Many<string | Pick<Zone, 'name'>>;
  /** Only events for machines that were allocated with this agent name. */
  agent_name?: string;
  /** Only events caused by this user. */
  owner?: string;
  /** Minimum log level of the events to return. Default: `INFO`. */
  level?: string;
  /** Maximum number of events to return, up to 1000. Default: 100. */
  limit?: number;
  /** Only events with an ID greater than this. */
  after?: number;
  /** Only events with an ID less than this. */
  before?: number;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** One page of events, newest first. */
export interface EventPage {
  /** The number of events on this page. */
  count: number;
  /** The events on this page, newest first. */
  events: Event[];
  /** The URI of the page with newer events. Always set. */
  next_uri: string | null;
  /** The URI of the page with older events. `null` on the last page. */
  prev_uri: string | null;
}

/** Queries the MAAS event log. */
export class Events extends Calls {
  /**
   * Gets one page of events, newest first.
   *
   * A query takes MAAS about 10 ms. To poll cheaply for changes, set `after` to the highest event ID that you have
   * seen.
   *
   * @throws `BAD_REQUEST` for an unknown level or a limit above 1000.
   */
  async query(filter?: AnyCase<EventFilter> & CallOptions, call?: CallOptions): Promise<EventPage> {
    return this._value('Events.query', {}, definite(filter), call);
  }

  /**
   * Lists the newest events that match the filter. Returns only the first page.
   *
   * @throws The same errors as `Events.query`.
   */
  async list(filter?: AnyCase<EventFilter> & CallOptions, call?: CallOptions): Promise<List<Event>> {
    return this._list('Events.list', {}, definite(filter), call);
  }
}
