// Made by `make generate` from the definitions in palette-client.

import { type AnyCase, type CallOptions, Calls } from '../calls.js';
import type { AwsAccount, AwsCredentials } from './aws.js';
import type { Metadata } from './metadata.js';

/**
 * The type of an audit log destination. Mirrors `v1DataSinkableSpec.type`.
 *
 * A newer server may return other values.
 */
export const AuditSinkType = {
  /** Sends audit logs to AWS CloudWatch. */
  CloudWatch: 'cloudwatch',
} as const;
export type AuditSinkType = (typeof AuditSinkType)[keyof typeof AuditSinkType];

/** One destination for the audit log. Mirrors `v1DataSinkableSpec`. */
export interface AuditSink {
  /** The AWS CloudWatch log that receives the audit log. */
  cloud_watch: CloudWatch | null;
  /** The type of service that receives the audit logs. */
  kind: AuditSinkType | null;
  /** Alias of `kind`. This property is not enumerable. */
  readonly type: AuditSinkType | null;
}

/** An AWS CloudWatch log group and stream, with the credentials to write to it. Mirrors `v1CloudWatch`. */
export interface CloudWatch {
  /** The AWS credentials for writing to CloudWatch. */
  credentials: AwsAccount | null;
  /** The CloudWatch log group that receives the audit logs. */
  group: string;
  /** The AWS region of the CloudWatch log group. */
  region: string;
  /** The CloudWatch log stream that receives the audit logs. */
  stream: string;
}

/** An AWS CloudWatch log group and stream, with the credentials to write to it. Mirrors `v1CloudWatch`. */
export interface CloudWatchOptions {
  /** The AWS credentials for writing to CloudWatch. */
  credentials: AwsCredentials;
  /** The CloudWatch log group that receives the audit logs. */
  group: string;
  /** The AWS region of the CloudWatch log group. */
  region: string;
  /** The CloudWatch log stream that receives the audit logs. */
  stream?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A data sink: the destination that the tenant's audit log is exported to. Mirrors `v1DataSinkConfig`. */
export interface DataSink {
  /** The data sink's metadata, including its name and UID. */
  metadata: Metadata;
  /** The specification of the data sink. */
  spec: DataSinkSpec;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
}

/** The desired configuration of the audit log's data sink. Mirrors `v1DataSinkConfig`. */
export interface DataSinkOptions {
  /** The name of the data sink. */
  name: string;
  /** The AWS CloudWatch log that receives the audit log. */
  cloud_watch: CloudWatchOptions;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The audit log destinations of a data sink. Mirrors `v1DataSinkSpec`. */
export interface DataSinkSpec {
  /** The destinations of the audit log. */
  sinks: AuditSink[];
}

/** Manages the export of the tenant's audit log to AWS CloudWatch. Get the tenant UID from `Client.whoami`. */
export class DataSinks extends Calls {
  /** The tenant uid. */
  declare readonly tenant_uid: string;

  /** Alias of `tenant_uid`. */
  get tenantUid(): string {
    return this.tenant_uid;
  }

  /**
   * Gets the data sink that the audit log is exported to.
   *
   * Calls `GET /v1/tenants/{tenantUid}/assets/dataSinks`.
   *
   * @throws `NOT_FOUND` if no data sink is configured.
   */
  async get(call?: CallOptions): Promise<DataSink> {
    return this._value('DataSinks.get', {}, {}, call);
  }

  /**
   * Creates a data sink for the audit log and returns its UID.
   *
   * Calls `POST /v1/tenants/{tenantUid}/assets/dataSinks`.
   *
   * @throws `NOT_FOUND` if there is no such data sink.
   */
  async create(options: AnyCase<DataSinkOptions> & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('DataSinks.create', {}, options, call);
  }

  /**
   * Updates the settings of the audit log's data sink.
   *
   * The settings that you omit keep their values.
   *
   * Calls `PUT /v1/tenants/{tenantUid}/assets/dataSinks`.
   *
   * @throws `NOT_FOUND` if there is no such data sink.
   */
  async update(options: AnyCase<DataSinkOptions> & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('DataSinks.update', {}, options, call);
  }

  /**
   * Deletes the data sink, which stops the export of the audit log.
   *
   * Calls `DELETE /v1/tenants/{tenantUid}/assets/dataSinks`.
   *
   * @throws `NOT_FOUND` if there is no such data sink.
   */
  async delete(call?: CallOptions): Promise<void> {
    await this._value('DataSinks.delete', {}, {}, call);
  }
}
