// Made by `make generate` from the definitions in palette-client.

import { type CallOptions, Calls, type Secret } from '../calls.js';
import type { Metadata } from './metadata.js';

/**
 * Whether a delivery arrived. Mirrors `v1SinkSyncStatus.status`.
 *
 * Newer servers may send others.
 */
export const DeliveryStatus = {
  /** It did. */
  Success: 'Success',
  /** It did not. */
  Failed: 'Failed',
} as const;
export type DeliveryStatus = (typeof DeliveryStatus)[keyof typeof DeliveryStatus];

/** Whether the audit log arrives. Mirrors `v1SinkSyncStatus`. */
export interface SinkDelivery {
  /** When something was last sent. */
  last_run_time: string | null;
  /** When something last arrived. */
  last_success_time: string | null;
  /** Why nothing arrives. */
  message: string;
  /** Whether the last delivery arrived. */
  status: DeliveryStatus | null;
}

/** An HTTP Event Collector (HEC) of Splunk. Mirrors `v1SplunkSinkSpec`. */
export interface SplunkOptions {
  /** The collector's address, e.g. `https://stack.splunkcloud.com:8088`. */
  hec_url: string;
  /** The collector's token. */
  token: string | Secret;
  /** The index. By default the token's own. */
  index?: string | undefined;
  /** The source. By default the token's own. */
  source?: string | undefined;
  /** The certificate authority, in base64. */
  ca?: string | undefined;
  /** Whether the certificate is not checked. */
  insecure_skip_verify?: boolean | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** An audit log in Splunk. Mirrors `v1SplunkSink`. */
export interface SplunkSink {
  /** Name and uid. */
  metadata: Metadata;
  /** Where it is. */
  spec: SplunkSinkSpec;
  /** How it is. */
  status: SplunkSinkStatus;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** A sink as it is to be. Mirrors `v1SplunkSinkEntity`. */
export interface SplunkSinkOptions {
  /** The name. */
  name: string;
  /** The collector. */
  collector: SplunkOptions;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** An HTTP Event Collector (HEC) of Splunk. Mirrors `v1SplunkSinkSpec`. */
export interface SplunkSinkSpec {
  /** The collector's address. */
  hec_url: string;
  /** The index; the token's own if it is empty. */
  index: string;
  /** The source; the token's own if it is empty. */
  source: string;
  /** How the connection is secured. */
  tls: SplunkTls | null;
  /** The collector's token. */
  token: string | null;
}

/** How an audit log in Splunk is. Mirrors `v1SinkStatus`. */
export interface SplunkSinkStatus {
  /** The last delivery. */
  sync: SinkDelivery | null;
}

/** How the connection to Splunk is secured. Mirrors `v1TlsCA`. */
export interface SplunkTls {
  /** The certificate authority, in base64. */
  ca: string;
  /** Whether these settings hold. */
  is_enabled: boolean;
  /** Whether the certificate is not checked. */
  insecure_skip_verify: boolean;
}

/** The tenant's audit log in Splunk, by the uid that `Client.whoami` tells. */
export class SplunkSinks extends Calls {
  /** The tenant uid. */
  declare readonly tenant_uid: string;

  /** The same as `tenant_uid`. */
  get tenantUid(): string {
    return this.tenant_uid;
  }

  /**
   * A sink.
   *
   * Mirrors `GET /v1/tenants/{tenantUid}/datasinks/splunk/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such splunk sink.
   */
  async get(uid: string | Pick<SplunkSink, 'metadata'>, call?: CallOptions): Promise<SplunkSink> {
    return this._value('SplunkSinks.get', { uid }, {}, call);
  }

  /**
   * Sends the audit log to Splunk and returns the sink's uid.
   *
   * Mirrors `POST /v1/tenants/{tenantUid}/datasinks/splunk`.
   *
   * @throws `ALREADY_EXISTS` if the tenant has one.
   */
  async create(options: SplunkSinkOptions & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('SplunkSinks.create', {}, options, call);
  }

  /**
   * Replaces a sink.
   *
   * Mirrors `PUT /v1/tenants/{tenantUid}/datasinks/splunk/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such splunk sink.
   */
  async update(uid: string | Pick<SplunkSink, 'metadata'>, options: SplunkSinkOptions & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('SplunkSinks.update', { uid }, options, call);
  }

  /**
   * Deletes a sink: the audit log goes to Splunk no more.
   *
   * Mirrors `DELETE /v1/tenants/{tenantUid}/datasinks/splunk/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such splunk sink.
   */
  async delete(uid: string | Pick<SplunkSink, 'metadata'>, call?: CallOptions): Promise<void> {
    await this._value('SplunkSinks.delete', { uid }, {}, call);
  }

  /**
   * Checks whether Palette reaches a collector of Splunk.
   *
   * Mirrors `POST /v1/tenants/{tenantUid}/datasinks/splunk/validate`.
   *
   * @throws `NOT_FOUND` if there is no such splunk sink.
   */
  async validate(options: SplunkOptions & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('SplunkSinks.validate', {}, options, call);
  }
}
