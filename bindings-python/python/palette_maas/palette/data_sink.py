# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping
from datetime import timedelta
from typing import Any, Literal

from .. import palette
from .._calls import Handle, checked
from .._model import Model, other_name
from .._typing import NotRequired, TypedDict


AuditSinkType = Literal["cloudwatch"]
"""What an audit log goes to. Mirrors `v1DataSinkableSpec.type`.

A newer server may know more of them.

* `cloudwatch`: AWS CloudWatch.
"""


class AuditSink(Model):
    """A place for the audit log. Mirrors `v1DataSinkableSpec`."""

    __slots__ = ()

    @property
    def cloud_watch(self) -> CloudWatch | None:
        """The log in AWS CloudWatch."""
        return self._get("cloud_watch")

    @property
    def kind(self) -> AuditSinkType | None:
        """What it is."""
        return self._get("kind")

    @other_name
    def type(self) -> AuditSinkType | None:
        """The same as `kind`."""
        return self.kind


class CloudWatch(Model):
    """A log in AWS CloudWatch. Mirrors `v1CloudWatch`."""

    __slots__ = ()

    @property
    def credentials(self) -> palette.AwsAccount | None:
        """The credentials."""
        return self._get("credentials")

    @property
    def group(self) -> str:
        """The log group."""
        return self._get("group")

    @property
    def region(self) -> str:
        """The region."""
        return self._get("region")

    @property
    def stream(self) -> str:
        """The log stream."""
        return self._get("stream")


class CloudWatchOptions(TypedDict):
    """A log in AWS CloudWatch. Mirrors `v1CloudWatch`."""

    credentials: palette.AwsCredentials | Mapping[str, Any]
    """The credentials."""
    group: str
    """The log group."""
    region: str
    """The region."""
    stream: NotRequired[str]
    """The log stream."""
    extra: NotRequired[Mapping[str, Any]]
    """What this version has no field for, by its place in the request."""


class DataSink(Model):
    """Where the audit log goes. Mirrors `v1DataSinkConfig`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> DataSinkSpec:
        """What it consists of."""
        return self._get("spec")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid


class DataSinkSpec(Model):
    """Where the audit log goes. Mirrors `v1DataSinkSpec`."""

    __slots__ = ()

    @property
    def sinks(self) -> list[AuditSink]:
        """The sinks."""
        return self._get("sinks")


class DataSinks(Handle):
    """The tenant's audit log in AWS CloudWatch, by the uid that `Client.whoami` tells."""

    __slots__ = ()

    _definition = "DataSinks"

    @property
    def tenant_uid(self) -> str:
        """The object's key."""
        return self._keys["tenant_uid"]

    @checked
    def get(self, *, timeout: float | timedelta | None = None) -> DataSink:
        """Where the audit log goes.

        Mirrors `GET /v1/tenants/{tenantUid}/assets/dataSinks`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if it goes nowhere.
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
        """Sends the audit log somewhere and returns the sink's uid.

        Mirrors `POST /v1/tenants/{tenantUid}/assets/dataSinks`.

        Args:
            name: The name.
            cloud_watch: The log in AWS CloudWatch.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Replaces where the audit log goes.

        Mirrors `PUT /v1/tenants/{tenantUid}/assets/dataSinks`.

        Args:
            name: The name.
            cloud_watch: The log in AWS CloudWatch.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Sends the audit log nowhere.

        Mirrors `DELETE /v1/tenants/{tenantUid}/assets/dataSinks`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such data sink.
        """
        self._client.invoke("DataSinks.delete", {"tenant_uid": self.tenant_uid}, timeout)


class AsyncDataSinks(Handle):
    """The tenant's audit log in AWS CloudWatch, by the uid that `Client.whoami` tells."""

    __slots__ = ()

    _definition = "DataSinks"

    @property
    def tenant_uid(self) -> str:
        """The object's key."""
        return self._keys["tenant_uid"]

    @checked
    async def get(self, *, timeout: float | timedelta | None = None) -> DataSink:
        """Where the audit log goes.

        Mirrors `GET /v1/tenants/{tenantUid}/assets/dataSinks`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if it goes nowhere.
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
        """Sends the audit log somewhere and returns the sink's uid.

        Mirrors `POST /v1/tenants/{tenantUid}/assets/dataSinks`.

        Args:
            name: The name.
            cloud_watch: The log in AWS CloudWatch.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Replaces where the audit log goes.

        Mirrors `PUT /v1/tenants/{tenantUid}/assets/dataSinks`.

        Args:
            name: The name.
            cloud_watch: The log in AWS CloudWatch.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Sends the audit log nowhere.

        Mirrors `DELETE /v1/tenants/{tenantUid}/assets/dataSinks`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such data sink.
        """
        await self._client.invoke("DataSinks.delete", {"tenant_uid": self.tenant_uid}, timeout)
