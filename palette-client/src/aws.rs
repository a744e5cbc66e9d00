//! AWS credentials for registries, backup locations and audit log sinks.

use sdk_transport::{
    Secret,
    definition::{model, open_enum, options},
};

/// The authentication method for an AWS account. Mirrors `v1AwsCloudAccountCredentialType`.
#[open_enum]
pub enum AwsCredentialType {
    /// Authenticates with an access key and a secret key.
    Secret = "secret",
    /// Assumes an IAM role through AWS STS.
    Sts = "sts",
    /// Authenticates with the identity of the calling pod.
    PodIdentity = "pod-identity",
}

/// An AWS partition. Mirrors `v1AwsCloudAccount.partition`.
#[open_enum]
pub enum AwsPartition {
    /// The standard commercial AWS partition.
    Aws = "aws",
    /// The AWS GovCloud (US) partition.
    UsGov = "aws-us-gov",
    /// The isolated `aws-iso` partition, for classified workloads.
    Iso = "aws-iso",
    /// The isolated `aws-iso-b` partition, for classified workloads.
    IsoB = "aws-iso-b",
}

/// The credentials of an AWS account. Mirrors `v1AwsCloudAccount`.
#[model]
pub struct AwsAccount {
    /// The AWS access key ID.
    pub access_key: String,
    /// The authentication method: access key, STS role or pod identity.
    pub credential_type: Option<AwsCredentialType>,
    /// The AWS partition of the account: commercial or GovCloud.
    pub partition: Option<AwsPartition>,
    /// The pod identity settings, for the `pod-identity` credential type.
    pub pod_identity: Option<AwsPodIdentity>,
    /// The ARNs of the IAM policies for the nodes.
    #[wire("policyARNs")]
    pub policy_arns: Vec<String>,
    /// The AWS secret access key.
    pub secret_key: Option<Secret>,
    /// The credential settings for an AWS Secret region.
    pub secret_spec: Option<AwsSecretCloud>,
    /// The AWS session token.
    pub secret_token: Option<Secret>,
    /// The IAM role to assume, for the `sts` credential type.
    pub sts: Option<AwsRole>,
}

/// An IAM role to assume through AWS STS. Mirrors `v1AwsStsCredentials`.
#[model]
pub struct AwsRole {
    /// The ARN of the IAM role.
    pub arn: String,
    /// The external ID that the IAM role requires.
    pub external_id: String,
}

/// The IAM role settings for AWS pod identity. Mirrors `v1AwsPodIdentityCredentials`.
#[model]
pub struct AwsPodIdentity {
    /// The ARN of the IAM permissions boundary.
    pub permission_boundary_arn: String,
    /// The ARN of the IAM role.
    pub role_arn: String,
}

/// The credential settings for an AWS Secret region. Mirrors `v1AwsSecretSpec`.
#[model]
pub struct AwsSecretCloud {
    /// The AWS account name.
    pub account_name: String,
    /// The agency name used to request credentials from the access portal.
    pub agency: String,
    /// Whether access portal (CAP) validation is enabled. Palette uses this flag to rotate the Secret region's
    /// credentials.
    pub is_cap_validation_enabled: bool,
    /// The mission name used to request credentials from the access portal.
    pub mission: String,
    /// The prefix for the names of AWS resources.
    pub name_prefix: String,
    /// The IAM permissions boundary for the AWS Secret Cloud account.
    pub permission_boundary: String,
    /// The IAM policy for the AWS Secret Cloud account.
    pub policy: String,
    /// The IAM role for the AWS Secret Cloud account.
    pub role: String,
    /// The TLS settings for the connection.
    pub tls: Option<AwsSecretTls>,
}

/// The TLS settings for connecting to an AWS Secret region. Mirrors `v1AwsSecretTlsConfig`.
#[model]
pub struct AwsSecretTls {
    /// The PEM-encoded CA certificate.
    pub ca: String,
    /// The PEM-encoded client certificate.
    pub cert: String,
    /// The PEM-encoded client private key.
    pub key: Option<Secret>,
}

/// The credentials of an AWS account. Mirrors `v1AwsCloudAccount`.
#[options]
pub struct AwsCredentials {
    /// The AWS access key ID.
    #[wire("accessKey")]
    pub access_key: Option<String>,
    /// The authentication method. Default: an access key.
    #[wire("credentialType")]
    pub credential_type: Option<AwsCredentialType>,
    /// The AWS partition of the account: commercial or GovCloud.
    pub partition: Option<AwsPartition>,
    /// The ARN of the IAM permissions boundary, for the `pod-identity` credential type.
    #[wire("podIdentity/permissionBoundaryArn")]
    pub pod_permission_boundary_arn: Option<String>,
    /// The ARN of the IAM role, for the `pod-identity` credential type.
    #[wire("podIdentity/roleArn")]
    pub pod_role_arn: Option<String>,
    /// The ARNs of the IAM policies for the nodes.
    #[wire("policyARNs")]
    pub policy_arns: Vec<String>,
    /// The AWS secret access key.
    #[wire("secretKey")]
    pub secret_key: Option<Secret>,
    /// The credential settings for an AWS Secret region.
    #[wire("secretSpec")]
    pub secret_cloud: Option<AwsSecretCloudOptions>,
    /// The AWS session token.
    #[wire("secretToken")]
    pub secret_token: Option<Secret>,
    /// The ARN of the IAM role to assume, for the `sts` credential type.
    #[wire("sts/arn")]
    pub role_arn: Option<String>,
    /// The external ID that the IAM role requires.
    #[wire("sts/externalId")]
    pub external_id: Option<String>,
}

/// The credential settings for an AWS Secret region. Mirrors `v1AwsSecretSpec`.
#[options]
pub struct AwsSecretCloudOptions {
    /// The AWS account name.
    #[wire("accountName")]
    pub account_name: Option<String>,
    /// The agency name used to request credentials from the access portal.
    pub agency: Option<String>,
    /// Whether access portal (CAP) validation is enabled. Palette uses this flag to rotate the Secret region's
    /// credentials.
    #[wire("isCapValidationEnabled")]
    pub is_cap_validation_enabled: Option<bool>,
    /// The mission name used to request credentials from the access portal.
    pub mission: Option<String>,
    /// The prefix for the names of AWS resources.
    #[wire("namePrefix")]
    pub name_prefix: Option<String>,
    /// The IAM permissions boundary for the AWS Secret Cloud account.
    #[wire("permissionBoundary")]
    pub permission_boundary: Option<String>,
    /// The IAM policy for the AWS Secret Cloud account.
    pub policy: Option<String>,
    /// The IAM role for the AWS Secret Cloud account.
    pub role: Option<String>,
    /// The PEM-encoded CA certificate.
    #[wire("tls/ca")]
    pub ca: Option<String>,
    /// The PEM-encoded client certificate.
    #[wire("tls/cert")]
    pub cert: Option<String>,
    /// The PEM-encoded client private key.
    #[wire("tls/key")]
    pub key: Option<Secret>,
}
