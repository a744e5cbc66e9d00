// Made by `make generate` from the definitions in palette-client.

import { type CallOptions, Calls } from '../calls.js';
import type { AwsAccount, AwsCredentials } from './aws.js';
import type { Metadata } from './metadata.js';

/**
 * What an audit log goes to. Mirrors `v1DataSinkableSpec.type`.
 *
 * Newer servers may send others.
 */
export const AuditSinkType = {
  /** AWS CloudWatch. */
  CloudWatch: 'cloudwatch',
} as const;
export type AuditSinkType = (typeof AuditSinkType)[keyof typeof AuditSinkType];

/** A place for the audit log. Mirrors `v1DataSinkableSpec`. */
export interface AuditSink {
  /** The log in AWS CloudWatch. */
  cloud_watch: CloudWatch | null;
  /** What it is. */
  kind: AuditSinkType | null;
  /** The same as `kind`. It is not enumerable. */
  readonly type: AuditSinkType | null;
}

/** A log in AWS CloudWatch. Mirrors `v1CloudWatch`. */
export interface CloudWatch {
  /** The credentials. */
  credentials: AwsAccount | null;
  /** The log group. */
  group: string;
  /** The region. */
  region: string;
  /** The log stream. */
  stream: string;
}

/** A log in AWS CloudWatch. Mirrors `v1CloudWatch`. */
export interface CloudWatchOptions {
  /** The credentials. */
  credentials: AwsCredentials;
  /** The log group. */
  group: string;
  /** The region. */
  region: string;
  /** The log stream. */
  stream?: string | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Where the audit log goes. Mirrors `v1DataSinkConfig`. */
export interface DataSink {
  /** Name and uid. */
  metadata: Metadata;
  /** What it consists of. */
  spec: DataSinkSpec;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** Where the audit log is to go. Mirrors `v1DataSinkConfig`. */
export interface DataSinkOptions {
  /** The name. */
  name: string;
  /** The log in AWS CloudWatch. */
  cloud_watch: CloudWatchOptions;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Where the audit log goes. Mirrors `v1DataSinkSpec`. */
export interface DataSinkSpec {
  /** The sinks. */
  sinks: AuditSink[];
}

/** The tenant's audit log in AWS CloudWatch, by the uid that `Client.whoami` tells. */
export class DataSinks extends Calls {
  /** The tenant uid. */
  declare readonly tenant_uid: string;

  /** The same as `tenant_uid`. */
  get tenantUid(): string {
    return this.tenant_uid;
  }

  /**
   * Where the audit log goes.
   *
   * Mirrors `GET /v1/tenants/{tenantUid}/assets/dataSinks`.
   *
   * @throws `NOT_FOUND` if it goes nowhere.
   */
  async get(call?: CallOptions): Promise<DataSink> {
    return this._value('DataSinks.get', {}, {}, call);
  }

  /**
   * Sends the audit log somewhere and returns the sink's uid.
   *
   * Mirrors `POST /v1/tenants/{tenantUid}/assets/dataSinks`.
   *
   * @throws `NOT_FOUND` if there is no such data sink.
   */
  async create(options: DataSinkOptions & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('DataSinks.create', {}, options, call);
  }

  /**
   * Replaces where the audit log goes.
   *
   * Mirrors `PUT /v1/tenants/{tenantUid}/assets/dataSinks`.
   *
   * @throws `NOT_FOUND` if there is no such data sink.
   */
  async update(options: DataSinkOptions & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('DataSinks.update', {}, options, call);
  }

  /**
   * Sends the audit log nowhere.
   *
   * Mirrors `DELETE /v1/tenants/{tenantUid}/assets/dataSinks`.
   *
   * @throws `NOT_FOUND` if there is no such data sink.
   */
  async delete(call?: CallOptions): Promise<void> {
    await this._value('DataSinks.delete', {}, {}, call);
  }
}
