/** Converts cluster documents to and from Cluster API manifests for the MAAS provider. Does not need Palette. */

import './external.js';

import { open, stringify } from './call.js';
import { decided } from './decisive.js';
import { ClusterDocument, written } from './documents.js';
import { runQuery } from './driver-calls.js';
import { invalidInput } from './error.js';
import type { ClusterDocument as ClusterFields, Manifests, Preflight, Problem } from './lifecycle-types.js';
import { Client as MaasClient } from './maas.js';
import { clusterApi, NativeDriver } from './native.js';
import { type OperationOptions } from './operation-options.js';
import { optionsOf } from './plain-data.js';
import { inWordsToo } from './words.js';

export type { Manifests, Preflight, Problem } from './lifecycle-types.js';

/** Options for generating Cluster API manifests from a cluster document. */
export interface ManifestsOptions {
  /** The namespace for all objects, which must exist. Default: the namespace that you apply them to. */
  namespace?: string;
  /**
   * The manifests that are currently applied, as YAML or JSON text.
   *
   * Equivalent values are kept as they are, so that a changed SSH key comment or a reordered list does not replace
   * machines.
   */
  earlier?: string | undefined;
}

/**
 * Generates Cluster API manifests for `kubectl apply -f`, Argo CD or Flux. Sends no requests.
 *
 * Add-on files are read relative to the document. The result's `warnings` lists the settings that Cluster API does not
 * support.
 *
 * ```ts
 * const { yaml, warnings } = clusterApi.manifests(await ClusterDocument.read('cluster.yaml'));
 * ```
 *
 * @throws {@link index.InvalidInputError | InvalidInputError} if the cluster would never start, or would get machines
 * that do not match the document. `details.problems` lists every reason.
 */
export function manifests(document: ClusterFields, options: ManifestsOptions = {}): Manifests {
  const given = optionsOf(options);
  decided(given, 'namespace');
  const answer = open(clusterApi('manifests', stringify([written(document), given]))) as Manifests;
  return inWordsToo('Manifests', { ...answer, warnings: answer.warnings ?? [] });
}

/**
 * Converts a cluster's Cluster API manifests, in YAML or JSON, to a document.
 *
 * The document's `warnings` lists the settings that a document cannot express. `file` is the file name to show in error
 * messages.
 */
export function document(manifests: string, file = 'manifests'): ClusterDocument {
  if (typeof manifests !== 'string') throw invalidInput(`expected the manifests as a string, not ${typeof manifests}`);
  const read = open(clusterApi('document', stringify([manifests, file]))) as { document: ClusterFields; warnings: Problem[] };
  return ClusterDocument._of(read.document, read.warnings);
}

/**
 * Checks that MAAS has everything that the cluster's manifests need. Changes nothing.
 *
 * Pass a client with the API key that the provider uses. The checks are:
 *
 * - The image exists, and its name matches the Kubernetes version.
 * - Enough free machines match the provider's allocation constraints.
 * - The zones, resource pools and domain exist.
 * - The API key belongs to an admin.
 */
export async function check(document: ClusterFields, maas: MaasClient, options?: OperationOptions): Promise<Preflight> {
  if (!(maas instanceof MaasClient)) throw invalidInput('`maas` must be a MAAS client');
  const driver = new NativeDriver();
  open(driver.open(maas._connection.native, undefined, '{}'));
  return runQuery(driver, 'check_manifests', 'Preflight', { target: written(document) }, options);
}
