// Made by `make generate` from the definitions in palette-client.

import type { Many } from '../calls.js';
import type { Metadata } from './metadata.js';

/**
 * Whose logs are collected. Mirrors `v1ClusterLogFetcherRequest.mode`.
 *
 * Newer servers may send others.
 */
export const LogMode = {
  /** Those of the cluster. */
  Cluster: 'cluster',
  /** Those of applications. */
  App: 'app',
} as const;
export type LogMode = (typeof LogMode)[keyof typeof LogMode];

/** Which logs to collect. Mirrors `v1ClusterLogFetcherRequest`. */
export interface LogOptions {
  /** How far back, in minutes. */
  duration?: number | undefined;
  /** The labels of the pods; all if there are none. */
  labels?: Many<string> | undefined;
  /** The namespaces; all if there are none. */
  namespaces?: Many<string> | undefined;
  /** Whose logs. By default the cluster's. */
  mode?: LogMode | undefined;
  /** The most lines of each log. */
  lines?: number | undefined;
  /** The nodes' own logs, by their paths. */
  node_logs?: Many<string> | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Logs that were asked for. Mirrors `v1ClusterLogFetcher`. */
export interface LogRequest {
  /** Name and uid. */
  metadata: Metadata;
  /** What was collected. */
  spec: LogRequestSpec;
  /** Where it is. */
  status: LogRequestStatus;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** What logs were collected. Mirrors `v1ClusterLogFetcherSpec`. */
export interface LogRequestSpec {
  /** The cluster's uid. */
  cluster_uid: string;
  /** The file. */
  file: string;
}

/** Where a collection of logs is. Mirrors `v1ClusterLogFetcherStatus`. */
export interface LogRequestStatus {
  /** Where it is; a free word. */
  state: string;
}
