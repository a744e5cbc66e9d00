// Made by `make generate` from the definitions in palette-client.

import type { Many } from '../calls.js';

/** The description, tags or labels to set on a cluster. */
export interface ClusterUpdate {
  /** A description of the cluster. */
  description?: string | undefined;
  /** The complete list of tags, each written as `key:value` or `key`. */
  tags?: Many<string> | undefined;
  /** The complete set of labels. An alternative to `tags`. */
  labels?: Record<string, string> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}
