// Made by `make generate` from the definitions in palette-client.

import { type AnyCase, type CallOptions, Calls, type List, definite } from '../calls.js';
import type { AwsAccount, AwsCredentials } from './aws.js';
import type { Metadata, Reference } from './metadata.js';

/**
 * The storage provider of a backup location. Mirrors `v1LocationType`.
 *
 * A newer server may return other values.
 */
export const StorageKind = {
  /** AWS S3 or an S3-compatible store. */
  S3: 's3',
  /** Google Cloud Storage. */
  Gcp: 'gcp',
  /** A MinIO object store. */
  Minio: 'minio',
} as const;
export type StorageKind = (typeof StorageKind)[keyof typeof StorageKind];

/** A summary of a backup location, as returned by list calls. Mirrors `v1UserAssetsLocation`. */
export interface BackupLocation {
  /** The backup location's metadata, including its name and UID. */
  metadata: Metadata;
  /** The specification of the backup location. */
  spec: BackupLocationSpec;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
}

/** Filter and sort options for listing backup locations. */
export interface BackupLocationFilter {
  /** A Palette filter expression, such as `metadata.name=lab`. Join conditions with `AND` or `OR`, without spaces. */
  filters?: string;
  /** The sort order, such as `metadata.name=1`. Use `-1` for descending order. */
  order_by?: string;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The provider and default flag of a backup location. Mirrors `v1UserAssetsLocationSpec`. */
export interface BackupLocationSpec {
  /** Whether this is the default backup location. */
  is_default: boolean;
  /** The storage provider: S3, Google Cloud Storage or MinIO. */
  storage: StorageKind | null;
  /** The type of the backup location, as a free-form string. */
  kind: string;
  /** Alias of `kind`. This property is not enumerable. */
  readonly type: string;
}

/** An AWS S3 or S3-compatible bucket. Mirrors `v1S3StorageConfig`. */
export interface Bucket {
  /** The name of the bucket that stores the backups. */
  name: string;
  /** The PEM-encoded CA certificate of the object store. */
  ca_cert: string;
  /** The AWS credentials for accessing the bucket. */
  credentials: AwsAccount | null;
  /** The AWS region of the bucket. */
  region: string;
  /** Whether to use path-style S3 URLs, which put the bucket name in the path. */
  s3_force_path_style: boolean;
  /** The endpoint URL of an S3-compatible store. Not needed for AWS. */
  s3_url: string;
  /** Whether to back up volumes file by file with restic. */
  use_restic: boolean;
}

/** An AWS S3 bucket and the credentials to validate against it. Mirrors `v1AwsS3BucketCredentials`. */
export interface BucketCheckOptions {
  /** The name of the bucket to check. */
  bucket: string;
  /** The AWS credentials for accessing the bucket. */
  credentials: AwsCredentials;
  /** The folder to check in the bucket. */
  folder?: string | undefined;
  /** The AWS region of the bucket. */
  region: string;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A backup location in an S3 or MinIO bucket. Mirrors `v1UserAssetsLocationS3`. */
export interface BucketLocation {
  /** The backup location's metadata, including its name and UID. */
  metadata: Metadata;
  /** The bucket settings of the backup location. */
  spec: BucketLocationSpec;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
}

/** The desired configuration of a backup location in an S3 or MinIO bucket. Mirrors `v1UserAssetsLocationS3`. */
export interface BucketLocationOptions {
  /** The name of the backup location. */
  name: string;
  /** The name of the bucket that stores the backups. */
  bucket: string;
  /** The PEM-encoded CA certificate of the object store. */
  ca_cert?: string | undefined;
  /** The AWS credentials for accessing the bucket. */
  credentials: AwsCredentials;
  /** The AWS region of the bucket. */
  region: string;
  /** Whether to use path-style S3 URLs, which put the bucket name in the path. */
  s3_force_path_style?: boolean | undefined;
  /** The endpoint URL of an S3-compatible store. Not needed for AWS. */
  s3_url?: string | undefined;
  /** Whether to back up volumes file by file with restic. */
  use_restic?: boolean | undefined;
  /** Whether this is the default backup location. */
  is_default?: boolean | undefined;
  /** The type of the backup location, as a free-form string. */
  kind?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The settings of a backup location in an S3 or MinIO bucket. Mirrors `v1UserAssetsLocationS3Spec`. */
export interface BucketLocationSpec {
  /** The bucket and its connection settings. */
  bucket: Bucket | null;
  /** Whether this is the default backup location. */
  is_default: boolean;
  /** The type of the backup location, as a free-form string. */
  kind: string;
  /** Alias of `kind`. This property is not enumerable. */
  readonly type: string;
}

/** Manages backup locations, the object stores that hold backups. */
export class BackupLocations extends Calls {
  /**
   * Lists all backup locations.
   *
   * Calls `GET /v1/users/assets/locations`.
   *
   * @throws The errors that any API call can return.
   */
  async list(filter?: AnyCase<BackupLocationFilter> & CallOptions, call?: CallOptions): Promise<List<BackupLocation>> {
    return this._list('BackupLocations.list', {}, definite(filter), call);
  }

  /**
   * Gets an AWS S3 backup location.
   *
   * Calls `GET /v1/users/assets/locations/s3/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such backup location.
   */
  async s3(uid: string | Pick<BackupLocation, 'metadata'>, call?: CallOptions): Promise<BucketLocation> {
    return this._value('BackupLocations.s3', { uid }, {}, call);
  }

  /**
   * Gets a MinIO backup location.
   *
   * Calls `GET /v1/users/assets/locations/minio/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such backup location.
   */
  async minio(uid: string | Pick<BackupLocation, 'metadata'>, call?: CallOptions): Promise<BucketLocation> {
    return this._value('BackupLocations.minio', { uid }, {}, call);
  }

  /**
   * Creates an AWS S3 backup location and returns its UID.
   *
   * Calls `POST /v1/users/assets/locations/s3`.
   *
   * @throws The errors that any API call can return.
   */
  async createS3(options: AnyCase<BucketLocationOptions> & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('BackupLocations.create_s3', {}, options, call);
  }

  /**
   * Checks whether Palette can write to an AWS S3 bucket.
   *
   * Calls `POST /v1/clouds/aws/s3/validate`.
   *
   * @throws The errors that any API call can return.
   */
  async validateS3(options: AnyCase<BucketCheckOptions> & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('BackupLocations.validate_s3', {}, options, call);
  }

  /**
   * Creates a MinIO backup location and returns its UID.
   *
   * Calls `POST /v1/users/assets/locations/minio`.
   *
   * @throws The errors that any API call can return.
   */
  async createMinio(options: AnyCase<BucketLocationOptions> & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('BackupLocations.create_minio', {}, options, call);
  }

  /**
   * Updates the settings of an AWS S3 backup location.
   *
   * The settings that you omit keep their values.
   *
   * Calls `PUT /v1/users/assets/locations/s3/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such backup location.
   */
  async updateS3(
    uid: string | Pick<BackupLocation, 'metadata'>,
    options: AnyCase<BucketLocationOptions> & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('BackupLocations.update_s3', { uid }, options, call);
  }

  /**
   * Updates the settings of a MinIO backup location.
   *
   * The settings that you omit keep their values.
   *
   * Calls `PUT /v1/users/assets/locations/minio/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such backup location.
   */
  async updateMinio(
    uid: string | Pick<BackupLocation, 'metadata'>,
    options: AnyCase<BucketLocationOptions> & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('BackupLocations.update_minio', { uid }, options, call);
  }

  /**
   * Sets the default backup location.
   *
   * Calls `PATCH /v1/users/assets/locations/{type}/{uid}/default`.
   *
   * @throws `NOT_FOUND` if there is no such backup location.
   */
  async setDefault(kind: StorageKind, uid: string | Pick<BackupLocation, 'metadata'>, call?: CallOptions): Promise<void> {
    await this._value('BackupLocations.set_default', { kind, uid }, {}, call);
  }

  /**
   * Deletes a backup location of any type. The backups stored in it are kept.
   *
   * Calls `DELETE /v1/users/assets/locations/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such backup location.
   */
  async delete(uid: string | Pick<BackupLocation, 'metadata'>, call?: CallOptions): Promise<void> {
    await this._value('BackupLocations.delete', { uid }, {}, call);
  }

  /**
   * Lists the clusters that use a backup location.
   *
   * Calls `GET /v1/spectroclusters/features/backup/locations/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such backup location.
   */
  async clusters(uid: string | Pick<BackupLocation, 'metadata'>, call?: CallOptions): Promise<Reference[]> {
    return this._value('BackupLocations.clusters', { uid }, {}, call);
  }
}
