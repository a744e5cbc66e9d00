// Made by `make generate` from the definitions in palette-client.

import { type CallOptions, Calls, type List, definite } from '../calls.js';
import type { AwsAccount, AwsCredentials } from './aws.js';
import type { Metadata, Reference } from './metadata.js';

/**
 * What keeps backups. Mirrors `v1LocationType`.
 *
 * Newer servers may send others.
 */
export const StorageKind = {
  /** AWS S3, or what speaks like it. */
  S3: 's3',
  /** Google Cloud Storage. */
  Gcp: 'gcp',
  /** MinIO. */
  Minio: 'minio',
} as const;
export type StorageKind = (typeof StorageKind)[keyof typeof StorageKind];

/** A store for backups in a list. Mirrors `v1UserAssetsLocation`. */
export interface BackupLocation {
  /** Name and uid. */
  metadata: Metadata;
  /** What it is. */
  spec: BackupLocationSpec;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** Which stores to list, and in which order. */
export interface BackupLocationFilter {
  /** A condition like `metadata.name=lab`; `AND` and `OR` stand without blanks. */
  filters?: string;
  /** An order like `metadata.name=1`; `-1` means descending. */
  order_by?: string;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** What a listed store for backups is. Mirrors `v1UserAssetsLocationSpec`. */
export interface BackupLocationSpec {
  /** Whether it is the default. */
  is_default: boolean;
  /** Disks, per hour. */
  storage: StorageKind | null;
  /** The kind, as a free word. */
  kind: string;
  /** The same as `kind`. It is not enumerable. */
  readonly type: string;
}

/** A bucket of AWS S3, or of what speaks like it. Mirrors `v1S3StorageConfig`. */
export interface Bucket {
  /** The name. */
  name: string;
  /** The certificate authority of the store, in PEM. */
  ca_cert: string;
  /** The credentials. */
  credentials: AwsAccount | null;
  /** The region. */
  region: string;
  /** Whether the bucket stands in the path. */
  s3_force_path_style: boolean;
  /** The address of a store that is not AWS. */
  s3_url: string;
  /** Whether disks are copied file by file. */
  use_restic: boolean;
}

/** A bucket of AWS S3 that is to be checked. Mirrors `v1AwsS3BucketCredentials`. */
export interface BucketCheckOptions {
  /** The bucket's name. */
  bucket: string;
  /** The credentials. */
  credentials: AwsCredentials;
  /** The folder in the bucket. */
  folder?: string | undefined;
  /** The region. */
  region: string;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A bucket for backups. Mirrors `v1UserAssetsLocationS3`. */
export interface BucketLocation {
  /** Name and uid. */
  metadata: Metadata;
  /** Where it is. */
  spec: BucketLocationSpec;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** A bucket for backups as it is to be. Mirrors `v1UserAssetsLocationS3`. */
export interface BucketLocationOptions {
  /** The name. */
  name: string;
  /** The bucket's name. */
  bucket: string;
  /** The certificate authority of the store, in PEM. */
  ca_cert?: string | undefined;
  /** The credentials. */
  credentials: AwsCredentials;
  /** The region. */
  region: string;
  /** Whether the bucket stands in the path. */
  s3_force_path_style?: boolean | undefined;
  /** The address of a store that is not AWS. */
  s3_url?: string | undefined;
  /** Whether disks are copied file by file. */
  use_restic?: boolean | undefined;
  /** Whether it is the default. */
  is_default?: boolean | undefined;
  /** The kind, as a free word. */
  kind?: string | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Where a bucket for backups is. Mirrors `v1UserAssetsLocationS3Spec`. */
export interface BucketLocationSpec {
  /** The bucket. */
  bucket: Bucket | null;
  /** Whether it is the default. */
  is_default: boolean;
  /** The kind, as a free word. */
  kind: string;
  /** The same as `kind`. It is not enumerable. */
  readonly type: string;
}

/** Stores that keep backups. */
export class BackupLocations extends Calls {
  /**
   * All of them.
   *
   * Mirrors `GET /v1/users/assets/locations`.
   *
   * @throws Those of any call.
   */
  async list(filter?: BackupLocationFilter & CallOptions, call?: CallOptions): Promise<List<BackupLocation>> {
    return this._list('BackupLocations.list', {}, definite(filter), call);
  }

  /**
   * A bucket of AWS S3.
   *
   * Mirrors `GET /v1/users/assets/locations/s3/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such backup location.
   */
  async s3(uid: string | Pick<BackupLocation, 'metadata'>, call?: CallOptions): Promise<BucketLocation> {
    return this._value('BackupLocations.s3', { uid }, {}, call);
  }

  /**
   * A bucket of MinIO.
   *
   * Mirrors `GET /v1/users/assets/locations/minio/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such backup location.
   */
  async minio(uid: string | Pick<BackupLocation, 'metadata'>, call?: CallOptions): Promise<BucketLocation> {
    return this._value('BackupLocations.minio', { uid }, {}, call);
  }

  /**
   * Adds a bucket of AWS S3 and returns its uid.
   *
   * Mirrors `POST /v1/users/assets/locations/s3`.
   *
   * @throws Those of any call.
   */
  async createS3(options: BucketLocationOptions & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('BackupLocations.create_s3', {}, options, call);
  }

  /**
   * Checks whether Palette can write to a bucket of AWS S3.
   *
   * Mirrors `POST /v1/clouds/aws/s3/validate`.
   *
   * @throws Those of any call.
   */
  async validateS3(options: BucketCheckOptions & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('BackupLocations.validate_s3', {}, options, call);
  }

  /**
   * Adds a bucket of MinIO and returns its uid.
   *
   * Mirrors `POST /v1/users/assets/locations/minio`.
   *
   * @throws Those of any call.
   */
  async createMinio(options: BucketLocationOptions & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('BackupLocations.create_minio', {}, options, call);
  }

  /**
   * Replaces a bucket of AWS S3.
   *
   * Mirrors `PUT /v1/users/assets/locations/s3/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such backup location.
   */
  async updateS3(
    uid: string | Pick<BackupLocation, 'metadata'>,
    options: BucketLocationOptions & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('BackupLocations.update_s3', { uid }, options, call);
  }

  /**
   * Replaces a bucket of MinIO.
   *
   * Mirrors `PUT /v1/users/assets/locations/minio/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such backup location.
   */
  async updateMinio(
    uid: string | Pick<BackupLocation, 'metadata'>,
    options: BucketLocationOptions & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('BackupLocations.update_minio', { uid }, options, call);
  }

  /**
   * Makes a store the default.
   *
   * Mirrors `PATCH /v1/users/assets/locations/{type}/{uid}/default`.
   *
   * @throws `NOT_FOUND` if there is no such backup location.
   */
  async setDefault(kind: StorageKind, uid: string | Pick<BackupLocation, 'metadata'>, call?: CallOptions): Promise<void> {
    await this._value('BackupLocations.set_default', { kind, uid }, {}, call);
  }

  /**
   * Removes a store of any kind. The backups in it stay.
   *
   * Mirrors `DELETE /v1/users/assets/locations/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such backup location.
   */
  async delete(uid: string | Pick<BackupLocation, 'metadata'>, call?: CallOptions): Promise<void> {
    await this._value('BackupLocations.delete', { uid }, {}, call);
  }

  /**
   * The clusters whose backups a store keeps.
   *
   * Mirrors `GET /v1/spectroclusters/features/backup/locations/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such backup location.
   */
  async clusters(uid: string | Pick<BackupLocation, 'metadata'>, call?: CallOptions): Promise<Reference[]> {
    return this._value('BackupLocations.clusters', { uid }, {}, call);
  }
}
