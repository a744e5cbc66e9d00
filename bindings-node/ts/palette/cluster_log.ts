// Made by `make generate` from the definitions in palette-client.

import type { Many } from '../calls.js';
import type { Metadata } from './metadata.js';

/**
 * The kind of logs to collect. Mirrors `v1ClusterLogFetcherRequest.mode`.
 *
 * A newer server may return other values.
 */
export const LogMode = {
  /** Collect cluster logs. */
  Cluster: 'cluster',
  /** Collect application logs. */
  App: 'app',
} as const;
export type LogMode = (typeof LogMode)[keyof typeof LogMode];

/** Options for collecting a cluster's logs. Mirrors `v1ClusterLogFetcherRequest`. */
export interface LogOptions {
  /** How far back to collect logs, in minutes. */
  duration?: number | undefined;
  /** Label selectors for the pods to collect logs from. Empty means all pods. */
  labels?: Many<string> | undefined;
  /** The namespaces to collect logs from. Empty means all namespaces. */
  namespaces?: Many<string> | undefined;
  /** Whether to collect cluster or application logs. Default: cluster logs. */
  mode?: LogMode | undefined;
  /** Maximum number of lines to collect from each log. */
  lines?: number | undefined;
  /** The paths of log files to collect from the nodes. */
  node_logs?: Many<string> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A request to collect a cluster's logs. Mirrors `v1ClusterLogFetcher`. */
export interface LogRequest {
  /** The log request's metadata, including its name and UID. */
  metadata: Metadata;
  /** The cluster and the collected log file. */
  spec: LogRequestSpec;
  /** The current status of the log request. */
  status: LogRequestStatus;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
  /** Alias of `status.state`. This property is not enumerable. */
  readonly state: string;
}

/** The cluster and log file of a log collection request. Mirrors `v1ClusterLogFetcherSpec`. */
export interface LogRequestSpec {
  /** The UID of the cluster whose logs are collected. */
  cluster_uid: string;
  /** The collected log file. */
  file: string;
}

/** The status of a log collection request. Mirrors `v1ClusterLogFetcherStatus`. */
export interface LogRequestStatus {
  /** The state of the log request, as a free-form string from Palette. */
  state: string;
}
