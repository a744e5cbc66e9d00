// Made by `make generate` from the definitions in palette-client.

import type { Metadata, Reference } from './metadata.js';

/** An event in a cluster's event log. Mirrors `v1Event`. */
export interface Event {
  /** The event's metadata, including its name, UID and timestamp. */
  metadata: Metadata;
  /** The event's severity, as a free-form string. */
  severity: string;
  /** A short machine-readable reason for the event. */
  reason: string;
  /** A human-readable description of the event. */
  message: string;
  /** The object that the event is about. */
  involved_object: Reference | null;
  /** The cluster that the event belongs to. */
  related_object: Reference | null;
  /** The component that reported the event. */
  source: EventSource | null;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
}

/** Filter and sort options for listing events. */
export interface EventFilter {
  /** A Palette filter expression, such as `severity=Error`. Join conditions with `AND` or `OR`, without spaces. */
  filters?: string;
  /** The sort order, such as `metadata.creationTimestamp=1`. Use `-1` for descending order. */
  order_by?: string;
  /** The fields to include in the response. Default: all fields. */
  fields?: string;
  /** Maximum number of events. Without `order_by`, they are the newest ones, newest first. */
  limit?: number;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The component that reported an event. Mirrors `v1EventSource`. */
export interface EventSource {
  /** The name of the reporting component. */
  component: string;
  /** The host that the component runs on. */
  host: string;
}
