// Made by `make generate` from the definitions in palette-client.

import type { Many, Secret } from '../calls.js';

/**
 * The authentication method for an AWS account. Mirrors `v1AwsCloudAccountCredentialType`.
 *
 * A newer server may return other values.
 */
export const AwsCredentialType = {
  /** Authenticates with an access key and a secret key. */
  Secret: 'secret',
  /** Assumes an IAM role through AWS STS. */
  Sts: 'sts',
  /** Authenticates with the identity of the calling pod. */
  PodIdentity: 'pod-identity',
} as const;
export type AwsCredentialType = (typeof AwsCredentialType)[keyof typeof AwsCredentialType];

/**
 * An AWS partition. Mirrors `v1AwsCloudAccount.partition`.
 *
 * A newer server may return other values.
 */
export const AwsPartition = {
  /** The standard commercial AWS partition. */
  Aws: 'aws',
  /** The AWS GovCloud (US) partition. */
  UsGov: 'aws-us-gov',
  /** The isolated `aws-iso` partition, for classified workloads. */
  Iso: 'aws-iso',
  /** The isolated `aws-iso-b` partition, for classified workloads. */
  IsoB: 'aws-iso-b',
} as const;
export type AwsPartition = (typeof AwsPartition)[keyof typeof AwsPartition];

/** The credentials of an AWS account. Mirrors `v1AwsCloudAccount`. */
export interface AwsAccount {
  /** The AWS access key ID. */
  access_key: string;
  /** The authentication method: access key, STS role or pod identity. */
  credential_type: AwsCredentialType | null;
  /** The AWS partition of the account: commercial or GovCloud. */
  partition: AwsPartition | null;
  /** The pod identity settings, for the `pod-identity` credential type. */
  pod_identity: AwsPodIdentity | null;
  /** The ARNs of the IAM policies for the nodes. */
  policy_arns: string[];
  /** The AWS secret access key. */
  secret_key: string | null;
  /** The credential settings for an AWS Secret region. */
  secret_spec: AwsSecretCloud | null;
  /** The AWS session token. */
  secret_token: string | null;
  /** The IAM role to assume, for the `sts` credential type. */
  sts: AwsRole | null;
}

/** The credentials of an AWS account. Mirrors `v1AwsCloudAccount`. */
export interface AwsCredentials {
  /** The AWS access key ID. */
  access_key?: string | undefined;
  /** The authentication method. Default: an access key. */
  credential_type?: AwsCredentialType | undefined;
  /** The AWS partition of the account: commercial or GovCloud. */
  partition?: AwsPartition | undefined;
  /** The ARN of the IAM permissions boundary, for the `pod-identity` credential type. */
  pod_permission_boundary_arn?: string | undefined;
  /** The ARN of the IAM role, for the `pod-identity` credential type. */
  pod_role_arn?: string | undefined;
  /** The ARNs of the IAM policies for the nodes. */
  policy_arns?: Many<string> | undefined;
  /** The AWS secret access key. */
  secret_key?: string | Secret | undefined;
  /** The credential settings for an AWS Secret region. */
  secret_cloud?: AwsSecretCloudOptions | undefined;
  /** The AWS session token. */
  secret_token?: string | Secret | undefined;
  /** The ARN of the IAM role to assume, for the `sts` credential type. */
  role_arn?: string | undefined;
  /** The external ID that the IAM role requires. */
  external_id?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The IAM role settings for AWS pod identity. Mirrors `v1AwsPodIdentityCredentials`. */
export interface AwsPodIdentity {
  /** The ARN of the IAM permissions boundary. */
  permission_boundary_arn: string;
  /** The ARN of the IAM role. */
  role_arn: string;
}

/** An IAM role to assume through AWS STS. Mirrors `v1AwsStsCredentials`. */
export interface AwsRole {
  /** The ARN of the IAM role. */
  arn: string;
  /** The external ID that the IAM role requires. */
  external_id: string;
}

/** The credential settings for an AWS Secret region. Mirrors `v1AwsSecretSpec`. */
export interface AwsSecretCloud {
  /** The AWS account name. */
  account_name: string;
  /** The agency name used to request credentials from the access portal. */
  agency: string;
  /**
   * Whether access portal (CAP) validation is enabled. Palette uses this flag to rotate the Secret region's
   * credentials.
   */
  is_cap_validation_enabled: boolean;
  /** The mission name used to request credentials from the access portal. */
  mission: string;
  /** The prefix for the names of AWS resources. */
  name_prefix: string;
  /** The IAM permissions boundary for the AWS Secret Cloud account. */
  permission_boundary: string;
  /** The IAM policy for the AWS Secret Cloud account. */
  policy: string;
  /** The IAM role for the AWS Secret Cloud account. */
  role: string;
  /** The TLS settings for the connection. */
  tls: AwsSecretTls | null;
}

/** The credential settings for an AWS Secret region. Mirrors `v1AwsSecretSpec`. */
export interface AwsSecretCloudOptions {
  /** The AWS account name. */
  account_name?: string | undefined;
  /** The agency name used to request credentials from the access portal. */
  agency?: string | undefined;
  /**
   * Whether access portal (CAP) validation is enabled. Palette uses this flag to rotate the Secret region's
   * credentials.
   */
  is_cap_validation_enabled?: boolean | undefined;
  /** The mission name used to request credentials from the access portal. */
  mission?: string | undefined;
  /** The prefix for the names of AWS resources. */
  name_prefix?: string | undefined;
  /** The IAM permissions boundary for the AWS Secret Cloud account. */
  permission_boundary?: string | undefined;
  /** The IAM policy for the AWS Secret Cloud account. */
  policy?: string | undefined;
  /** The IAM role for the AWS Secret Cloud account. */
  role?: string | undefined;
  /** The PEM-encoded CA certificate. */
  ca?: string | undefined;
  /** The PEM-encoded client certificate. */
  cert?: string | undefined;
  /** The PEM-encoded client private key. */
  key?: string | Secret | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The TLS settings for connecting to an AWS Secret region. Mirrors `v1AwsSecretTlsConfig`. */
export interface AwsSecretTls {
  /** The PEM-encoded CA certificate. */
  ca: string;
  /** The PEM-encoded client certificate. */
  cert: string;
  /** The PEM-encoded client private key. */
  key: string | null;
}
