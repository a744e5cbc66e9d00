# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import Any, Literal

from .. import palette
from .._calls import Handle, checked
from .._listing import module_dir as _module_dir
from .._model import Model, other_name
from .._typing import NotRequired, TypedDict

__dir__ = _module_dir(__name__)


AuditSinkType = Literal["cloudwatch"]
"""The type of an audit log destination. Mirrors `v1DataSinkableSpec.type`.

A newer server may return other values.

* `cloudwatch`: Sends audit logs to AWS CloudWatch.
"""


class AuditSink(Model):
    """One destination for the audit log. Mirrors `v1DataSinkableSpec`."""

    __slots__ = ()

    @property
    def cloud_watch(self) -> CloudWatch | None:
        """The AWS CloudWatch log that receives the audit log."""
        return self._get("cloud_watch")

    @property
    def kind(self) -> AuditSinkType | None:
        """The type of service that receives the audit logs."""
        return self._get("kind")

    @other_name
    def type(self) -> AuditSinkType | None:
        """The same as `kind`."""
        return self.kind


class CloudWatch(Model):
    """An AWS CloudWatch log group and stream, with the credentials to write to it. Mirrors `v1CloudWatch`."""

    __slots__ = ()

    @property
    def credentials(self) -> palette.AwsAccount | None:
        """The AWS credentials for writing to CloudWatch."""
        return self._get("credentials")

    @property
    def group(self) -> str:
        """The CloudWatch log group that receives the audit logs."""
        return self._get("group")

    @property
    def region(self) -> str:
        """The AWS region of the CloudWatch log group."""
        return self._get("region")

    @property
    def stream(self) -> str:
        """The CloudWatch log stream that receives the audit logs."""
        return self._get("stream")


class CloudWatchOptions(TypedDict):
    """An AWS CloudWatch log group and stream, with the credentials to write to it. Mirrors `v1CloudWatch`."""

    credentials: palette.AwsCredentials | Mapping[str, Any]
    """The AWS credentials for writing to CloudWatch."""
    group: str
    """The CloudWatch log group that receives the audit logs."""
    region: str
    """The AWS region of the CloudWatch log group."""
    stream: NotRequired[str]
    """The CloudWatch log stream that receives the audit logs."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class DataSink(Model):
    """A data sink: the destination that the tenant's audit log is exported to. Mirrors `v1DataSinkConfig`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """The data sink's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> DataSinkSpec:
        """The specification of the data sink."""
        return self._get("spec")

    @other_name
    def tags(self) -> list[str]:
        """The tags, each as `key` or `key:value`."""
        return self._get("tags")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid

    @other_name
    def created_at(self) -> datetime | None:
        """The same as `metadata.creation_timestamp`."""
        return self.metadata.creation_timestamp


class DataSinkSpec(Model):
    """The audit log destinations of a data sink. Mirrors `v1DataSinkSpec`."""

    __slots__ = ()

    @property
    def sinks(self) -> list[AuditSink]:
        """The destinations of the audit log."""
        return self._get("sinks")


class DataSinks(Handle):
    """Manages the export of the tenant's audit log to AWS CloudWatch. Get the tenant UID from
    `Client.whoami`.
    """

    __slots__ = ()

    _definition = "DataSinks"

    @property
    def tenant_uid(self) -> str:
        """The object's identifier."""
        return self._keys["tenant_uid"]

    @checked
    def get(self, *, timeout: float | timedelta | None = None) -> DataSink:
        """Gets the data sink that the audit log is exported to.

        Calls `GET /v1/tenants/{tenantUid}/assets/dataSinks`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if no data sink is configured.
        """
        return self._client.invoke("DataSinks.get", {"tenant_uid": self.tenant_uid}, timeout)

    @checked
    def create(
        self,
        *,
        name: str,
        cloud_watch: CloudWatchOptions | Mapping[str, Any],
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Creates a data sink for the audit log and returns its UID.

        Calls `POST /v1/tenants/{tenantUid}/assets/dataSinks`.

        Args:
            name: The name of the data sink.
            cloud_watch: The AWS CloudWatch log that receives the audit log.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such data sink.
        """
        return self._client.invoke("DataSinks.create", {
            "tenant_uid": self.tenant_uid,
            "name": name,
            "cloud_watch": cloud_watch,
            "extra": extra,
        }, timeout)

    @checked
    def update(
        self,
        *,
        name: str,
        cloud_watch: CloudWatchOptions | Mapping[str, Any],
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates the settings of the audit log's data sink.

        The settings that you omit keep their values.

        Calls `PUT /v1/tenants/{tenantUid}/assets/dataSinks`.

        Args:
            name: The name of the data sink.
            cloud_watch: The AWS CloudWatch log that receives the audit log.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such data sink.
        """
        self._client.invoke("DataSinks.update", {
            "tenant_uid": self.tenant_uid,
            "name": name,
            "cloud_watch": cloud_watch,
            "extra": extra,
        }, timeout)

    @checked
    def delete(self, *, timeout: float | timedelta | None = None) -> None:
        """Deletes the data sink, which stops the export of the audit log.

        Calls `DELETE /v1/tenants/{tenantUid}/assets/dataSinks`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such data sink.
        """
        self._client.invoke("DataSinks.delete", {"tenant_uid": self.tenant_uid}, timeout)


class AsyncDataSinks(Handle):
    """Manages the export of the tenant's audit log to AWS CloudWatch. Get the tenant UID from
    `Client.whoami`.
    """

    __slots__ = ()

    _definition = "DataSinks"

    @property
    def tenant_uid(self) -> str:
        """The object's identifier."""
        return self._keys["tenant_uid"]

    @checked
    async def get(self, *, timeout: float | timedelta | None = None) -> DataSink:
        """Gets the data sink that the audit log is exported to.

        Calls `GET /v1/tenants/{tenantUid}/assets/dataSinks`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if no data sink is configured.
        """
        return await self._client.invoke("DataSinks.get", {"tenant_uid": self.tenant_uid}, timeout)

    @checked
    async def create(
        self,
        *,
        name: str,
        cloud_watch: CloudWatchOptions | Mapping[str, Any],
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Creates a data sink for the audit log and returns its UID.

        Calls `POST /v1/tenants/{tenantUid}/assets/dataSinks`.

        Args:
            name: The name of the data sink.
            cloud_watch: The AWS CloudWatch log that receives the audit log.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such data sink.
        """
        return await self._client.invoke("DataSinks.create", {
            "tenant_uid": self.tenant_uid,
            "name": name,
            "cloud_watch": cloud_watch,
            "extra": extra,
        }, timeout)

    @checked
    async def update(
        self,
        *,
        name: str,
        cloud_watch: CloudWatchOptions | Mapping[str, Any],
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates the settings of the audit log's data sink.

        The settings that you omit keep their values.

        Calls `PUT /v1/tenants/{tenantUid}/assets/dataSinks`.

        Args:
            name: The name of the data sink.
            cloud_watch: The AWS CloudWatch log that receives the audit log.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such data sink.
        """
        await self._client.invoke("DataSinks.update", {
            "tenant_uid": self.tenant_uid,
            "name": name,
            "cloud_watch": cloud_watch,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(self, *, timeout: float | timedelta | None = None) -> None:
        """Deletes the data sink, which stops the export of the audit log.

        Calls `DELETE /v1/tenants/{tenantUid}/assets/dataSinks`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such data sink.
        """
        await self._client.invoke("DataSinks.delete", {"tenant_uid": self.tenant_uid}, timeout)
