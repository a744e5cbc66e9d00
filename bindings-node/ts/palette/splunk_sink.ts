// Made by `make generate` from the definitions in palette-client.

import { type AnyCase, type CallOptions, Calls, type Secret } from '../calls.js';
import type { Metadata } from './metadata.js';

/**
 * The result of an audit log delivery. Mirrors `v1SinkSyncStatus.status`.
 *
 * A newer server may return other values.
 */
export const DeliveryStatus = {
  /** Palette sent the audit logs to Splunk. */
  Success: 'Success',
  /** Palette failed to send the audit logs to Splunk. */
  Failed: 'Failed',
} as const;
export type DeliveryStatus = (typeof DeliveryStatus)[keyof typeof DeliveryStatus];

/** The status of audit log delivery to a sink. Mirrors `v1SinkSyncStatus`. */
export interface SinkDelivery {
  /** When Palette last tried to send audit logs to Splunk. */
  last_run_time: string | null;
  /** When Palette last sent audit logs to Splunk successfully. */
  last_success_time: string | null;
  /** The reason why audit logs are failing to reach Splunk. */
  message: string;
  /** The result of the most recent delivery. */
  status: DeliveryStatus | null;
}

/** The connection settings for a Splunk HTTP Event Collector (HEC). Mirrors `v1SplunkSinkSpec`. */
export interface SplunkOptions {
  /** The URL of the HTTP Event Collector, such as `https://stack.splunkcloud.com:8088`. */
  hec_url: string;
  /** The token for Splunk's HTTP Event Collector. */
  token: string | Secret;
  /** The Splunk index. Default: the token's default index. */
  index?: string | undefined;
  /** The Splunk source. Default: the token's default source. */
  source?: string | undefined;
  /** The base64-encoded CA certificate. */
  ca?: string | undefined;
  /** Whether to skip verification of the server's TLS certificate. */
  insecure_skip_verify?: boolean | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A sink that exports the audit log to Splunk. Mirrors `v1SplunkSink`. */
export interface SplunkSink {
  /** The Splunk sink's metadata, including its name and UID. */
  metadata: Metadata;
  /** The Splunk HTTP Event Collector that receives the audit log. */
  spec: SplunkSinkSpec;
  /** The current status of the Splunk sink. */
  status: SplunkSinkStatus;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
}

/** The desired configuration of a Splunk sink. Mirrors `v1SplunkSinkEntity`. */
export interface SplunkSinkOptions {
  /** The name of the Splunk sink. */
  name: string;
  /** The Splunk HTTP Event Collector that receives the audit log. */
  collector: SplunkOptions;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The connection settings for a Splunk HTTP Event Collector (HEC). Mirrors `v1SplunkSinkSpec`. */
export interface SplunkSinkSpec {
  /** The URL of the HTTP Event Collector. */
  hec_url: string;
  /** The Splunk index. Empty means the token's default index. */
  index: string;
  /** The Splunk source. Empty means the token's default source. */
  source: string;
  /** The TLS settings for the connection. */
  tls: SplunkTls | null;
  /** The token for Splunk's HTTP Event Collector. */
  token: string | null;
}

/** The delivery status of a Splunk sink. Mirrors `v1SinkStatus`. */
export interface SplunkSinkStatus {
  /** The status of the most recent delivery. */
  sync: SinkDelivery | null;
}

/** The TLS settings for connecting to Splunk. Mirrors `v1TlsCA`. */
export interface SplunkTls {
  /** The base64-encoded CA certificate. */
  ca: string;
  /** Whether the custom TLS settings are enabled. */
  is_enabled: boolean;
  /** Whether to skip verification of the server's TLS certificate. */
  insecure_skip_verify: boolean;
}

/** Manages the export of the tenant's audit log to Splunk. Get the tenant UID from `Client.whoami`. */
export class SplunkSinks extends Calls {
  /** The tenant uid. */
  declare readonly tenant_uid: string;

  /** Alias of `tenant_uid`. */
  get tenantUid(): string {
    return this.tenant_uid;
  }

  /**
   * Gets a Splunk sink.
   *
   * Calls `GET /v1/tenants/{tenantUid}/datasinks/splunk/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such splunk sink.
   */
  async get(uid: string | Pick<SplunkSink, 'metadata'>, call?: CallOptions): Promise<SplunkSink> {
    return this._value('SplunkSinks.get', { uid }, {}, call);
  }

  /**
   * Creates a Splunk sink for the audit log and returns its UID.
   *
   * Calls `POST /v1/tenants/{tenantUid}/datasinks/splunk`.
   *
   * @throws `ALREADY_EXISTS` if the tenant already has a Splunk sink.
   */
  async create(options: AnyCase<SplunkSinkOptions> & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('SplunkSinks.create', {}, options, call);
  }

  /**
   * Updates a Splunk sink.
   *
   * The settings that you omit keep their values.
   *
   * Calls `PUT /v1/tenants/{tenantUid}/datasinks/splunk/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such splunk sink.
   */
  async update(
    uid: string | Pick<SplunkSink, 'metadata'>,
    options: AnyCase<SplunkSinkOptions> & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('SplunkSinks.update', { uid }, options, call);
  }

  /**
   * Deletes a Splunk sink, which stops the export of the audit log.
   *
   * Calls `DELETE /v1/tenants/{tenantUid}/datasinks/splunk/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such splunk sink.
   */
  async delete(uid: string | Pick<SplunkSink, 'metadata'>, call?: CallOptions): Promise<void> {
    await this._value('SplunkSinks.delete', { uid }, {}, call);
  }

  /**
   * Checks whether Palette can reach a Splunk HTTP Event Collector.
   *
   * Calls `POST /v1/tenants/{tenantUid}/datasinks/splunk/validate`.
   *
   * @throws `NOT_FOUND` if there is no such splunk sink.
   */
  async validate(options: AnyCase<SplunkOptions> & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('SplunkSinks.validate', {}, options, call);
  }
}
