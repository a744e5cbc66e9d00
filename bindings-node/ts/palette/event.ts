// Made by `make generate` from the definitions in palette-client.

import type { Metadata, Reference } from './metadata.js';

/** Something that happened. Mirrors `v1Event`. */
export interface Event {
  /** Name, uid and time. */
  metadata: Metadata;
  /** How grave it is; a free word. */
  severity: string;
  /** One word for why. */
  reason: string;
  /** A sentence. */
  message: string;
  /** What it happened to. */
  involved_object: Reference | null;
  /** The cluster that it belongs to. */
  related_object: Reference | null;
  /** Who says so. */
  source: EventSource | null;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** Which events to list, and in which order. */
export interface EventFilter {
  /** A condition like `severity=Error`; `AND` and `OR` stand without blanks. */
  filters?: string;
  /** An order like `metadata.creationTimestamp=1`; `-1` means descending. */
  order_by?: string;
  /** The fields to answer. All by default. */
  fields?: string;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Who tells of an event. Mirrors `v1EventSource`. */
export interface EventSource {
  /** The component. */
  component: string;
  /** Its host. */
  host: string;
}
