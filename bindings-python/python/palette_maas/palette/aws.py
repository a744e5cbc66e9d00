# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, Literal

from .._listing import module_dir as _module_dir
from .._model import Model
from .._native import Secret
from .._typing import NotRequired, TypedDict

__dir__ = _module_dir(__name__)


AwsCredentialType = Literal["secret", "sts", "pod-identity"]
"""The authentication method for an AWS account. Mirrors `v1AwsCloudAccountCredentialType`.

A newer server may return other values.

* `secret`: Authenticates with an access key and a secret key.
* `sts`: Assumes an IAM role through AWS STS.
* `pod-identity`: Authenticates with the identity of the calling pod.
"""


AwsPartition = Literal["aws", "aws-us-gov", "aws-iso", "aws-iso-b"]
"""An AWS partition. Mirrors `v1AwsCloudAccount.partition`.

A newer server may return other values.

* `aws`: The standard commercial AWS partition.
* `aws-us-gov`: The AWS GovCloud (US) partition.
* `aws-iso`: The isolated `aws-iso` partition, for classified workloads.
* `aws-iso-b`: The isolated `aws-iso-b` partition, for classified workloads.
"""


class AwsAccount(Model):
    """The credentials of an AWS account. Mirrors `v1AwsCloudAccount`."""

    __slots__ = ()

    @property
    def access_key(self) -> str:
        """The AWS access key ID."""
        return self._get("access_key")

    @property
    def credential_type(self) -> AwsCredentialType | None:
        """The authentication method: access key, STS role or pod identity."""
        return self._get("credential_type")

    @property
    def partition(self) -> AwsPartition | None:
        """The AWS partition of the account: commercial or GovCloud."""
        return self._get("partition")

    @property
    def pod_identity(self) -> AwsPodIdentity | None:
        """The pod identity settings, for the `pod-identity` credential type."""
        return self._get("pod_identity")

    @property
    def policy_arns(self) -> list[str]:
        """The ARNs of the IAM policies for the nodes."""
        return self._get("policy_arns")

    @property
    def secret_key(self) -> str | None:
        """The AWS secret access key."""
        return self._get("secret_key")

    @property
    def secret_spec(self) -> AwsSecretCloud | None:
        """The credential settings for an AWS Secret region."""
        return self._get("secret_spec")

    @property
    def secret_token(self) -> str | None:
        """The AWS session token."""
        return self._get("secret_token")

    @property
    def sts(self) -> AwsRole | None:
        """The IAM role to assume, for the `sts` credential type."""
        return self._get("sts")


class AwsCredentials(TypedDict):
    """The credentials of an AWS account. Mirrors `v1AwsCloudAccount`."""

    access_key: NotRequired[str]
    """The AWS access key ID."""
    credential_type: NotRequired[AwsCredentialType]
    """The authentication method. Default: an access key."""
    partition: NotRequired[AwsPartition]
    """The AWS partition of the account: commercial or GovCloud."""
    pod_permission_boundary_arn: NotRequired[str]
    """The ARN of the IAM permissions boundary, for the `pod-identity` credential type."""
    pod_role_arn: NotRequired[str]
    """The ARN of the IAM role, for the `pod-identity` credential type."""
    policy_arns: NotRequired[str | Sequence[str]]
    """The ARNs of the IAM policies for the nodes."""
    secret_key: NotRequired[str | Secret[str]]
    """The AWS secret access key."""
    secret_cloud: NotRequired[AwsSecretCloudOptions | Mapping[str, Any]]
    """The credential settings for an AWS Secret region."""
    secret_token: NotRequired[str | Secret[str]]
    """The AWS session token."""
    role_arn: NotRequired[str]
    """The ARN of the IAM role to assume, for the `sts` credential type."""
    external_id: NotRequired[str]
    """The external ID that the IAM role requires."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class AwsPodIdentity(Model):
    """The IAM role settings for AWS pod identity. Mirrors `v1AwsPodIdentityCredentials`."""

    __slots__ = ()

    @property
    def permission_boundary_arn(self) -> str:
        """The ARN of the IAM permissions boundary."""
        return self._get("permission_boundary_arn")

    @property
    def role_arn(self) -> str:
        """The ARN of the IAM role."""
        return self._get("role_arn")


class AwsRole(Model):
    """An IAM role to assume through AWS STS. Mirrors `v1AwsStsCredentials`."""

    __slots__ = ()

    @property
    def arn(self) -> str:
        """The ARN of the IAM role."""
        return self._get("arn")

    @property
    def external_id(self) -> str:
        """The external ID that the IAM role requires."""
        return self._get("external_id")


class AwsSecretCloud(Model):
    """The credential settings for an AWS Secret region. Mirrors `v1AwsSecretSpec`."""

    __slots__ = ()

    @property
    def account_name(self) -> str:
        """The AWS account name."""
        return self._get("account_name")

    @property
    def agency(self) -> str:
        """The agency name used to request credentials from the access portal."""
        return self._get("agency")

    @property
    def is_cap_validation_enabled(self) -> bool:
        """Whether access portal (CAP) validation is enabled. Palette uses this flag to rotate the Secret region's
        credentials.
        """
        return self._get("is_cap_validation_enabled")

    @property
    def mission(self) -> str:
        """The mission name used to request credentials from the access portal."""
        return self._get("mission")

    @property
    def name_prefix(self) -> str:
        """The prefix for the names of AWS resources."""
        return self._get("name_prefix")

    @property
    def permission_boundary(self) -> str:
        """The IAM permissions boundary for the AWS Secret Cloud account."""
        return self._get("permission_boundary")

    @property
    def policy(self) -> str:
        """The IAM policy for the AWS Secret Cloud account."""
        return self._get("policy")

    @property
    def role(self) -> str:
        """The IAM role for the AWS Secret Cloud account."""
        return self._get("role")

    @property
    def tls(self) -> AwsSecretTls | None:
        """The TLS settings for the connection."""
        return self._get("tls")


class AwsSecretCloudOptions(TypedDict):
    """The credential settings for an AWS Secret region. Mirrors `v1AwsSecretSpec`."""

    account_name: NotRequired[str]
    """The AWS account name."""
    agency: NotRequired[str]
    """The agency name used to request credentials from the access portal."""
    is_cap_validation_enabled: NotRequired[bool]
    """Whether access portal (CAP) validation is enabled. Palette uses this flag to rotate the Secret region's
    credentials.
    """
    mission: NotRequired[str]
    """The mission name used to request credentials from the access portal."""
    name_prefix: NotRequired[str]
    """The prefix for the names of AWS resources."""
    permission_boundary: NotRequired[str]
    """The IAM permissions boundary for the AWS Secret Cloud account."""
    policy: NotRequired[str]
    """The IAM policy for the AWS Secret Cloud account."""
    role: NotRequired[str]
    """The IAM role for the AWS Secret Cloud account."""
    ca: NotRequired[str]
    """The PEM-encoded CA certificate."""
    cert: NotRequired[str]
    """The PEM-encoded client certificate."""
    key: NotRequired[str | Secret[str]]
    """The PEM-encoded client private key."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class AwsSecretTls(Model):
    """The TLS settings for connecting to an AWS Secret region. Mirrors `v1AwsSecretTlsConfig`."""

    __slots__ = ()

    @property
    def ca(self) -> str:
        """The PEM-encoded CA certificate."""
        return self._get("ca")

    @property
    def cert(self) -> str:
        """The PEM-encoded client certificate."""
        return self._get("cert")

    @property
    def key(self) -> str | None:
        """The PEM-encoded client private key."""
        return self._get("key")
