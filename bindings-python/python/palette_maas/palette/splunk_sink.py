# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import Any, Literal

from .. import palette
from .._calls import Handle, checked
from .._listing import module_dir as _module_dir
from .._model import Model, other_name
from .._native import Secret
from .._typing import NotRequired, TypedDict

__dir__ = _module_dir(__name__)


DeliveryStatus = Literal["Success", "Failed"]
"""The result of an audit log delivery. Mirrors `v1SinkSyncStatus.status`.

A newer server may return other values.

* `Success`: Palette sent the audit logs to Splunk.
* `Failed`: Palette failed to send the audit logs to Splunk.
"""


class SinkDelivery(Model):
    """The status of audit log delivery to a sink. Mirrors `v1SinkSyncStatus`."""

    __slots__ = ()

    @property
    def last_run_time(self) -> datetime | None:
        """When Palette last tried to send audit logs to Splunk."""
        return self._get("last_run_time")

    @property
    def last_success_time(self) -> datetime | None:
        """When Palette last sent audit logs to Splunk successfully."""
        return self._get("last_success_time")

    @property
    def message(self) -> str:
        """The reason why audit logs are failing to reach Splunk."""
        return self._get("message")

    @property
    def status(self) -> DeliveryStatus | None:
        """The result of the most recent delivery."""
        return self._get("status")


class SplunkOptions(TypedDict):
    """The connection settings for a Splunk HTTP Event Collector (HEC). Mirrors `v1SplunkSinkSpec`."""

    hec_url: str
    """The URL of the HTTP Event Collector, such as `https://stack.splunkcloud.com:8088`."""
    token: str | Secret[str]
    """The token for Splunk's HTTP Event Collector."""
    index: NotRequired[str]
    """The Splunk index. Default: the token's default index."""
    source: NotRequired[str]
    """The Splunk source. Default: the token's default source."""
    ca: NotRequired[str]
    """The base64-encoded CA certificate."""
    insecure_skip_verify: NotRequired[bool]
    """Whether to skip verification of the server's TLS certificate."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class SplunkSink(Model):
    """A sink that exports the audit log to Splunk. Mirrors `v1SplunkSink`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """The Splunk sink's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def spec(self) -> SplunkSinkSpec:
        """The Splunk HTTP Event Collector that receives the audit log."""
        return self._get("spec")

    @property
    def status(self) -> SplunkSinkStatus:
        """The current status of the Splunk sink."""
        return self._get("status")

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


class SplunkSinkSpec(Model):
    """The connection settings for a Splunk HTTP Event Collector (HEC). Mirrors `v1SplunkSinkSpec`."""

    __slots__ = ()

    @property
    def hec_url(self) -> str:
        """The URL of the HTTP Event Collector."""
        return self._get("hec_url")

    @property
    def index(self) -> str:
        """The Splunk index. Empty means the token's default index."""
        return self._get("index")

    @property
    def source(self) -> str:
        """The Splunk source. Empty means the token's default source."""
        return self._get("source")

    @property
    def tls(self) -> SplunkTls | None:
        """The TLS settings for the connection."""
        return self._get("tls")

    @property
    def token(self) -> str | None:
        """The token for Splunk's HTTP Event Collector."""
        return self._get("token")


class SplunkSinkStatus(Model):
    """The delivery status of a Splunk sink. Mirrors `v1SinkStatus`."""

    __slots__ = ()

    @property
    def sync(self) -> SinkDelivery | None:
        """The status of the most recent delivery."""
        return self._get("sync")


class SplunkTls(Model):
    """The TLS settings for connecting to Splunk. Mirrors `v1TlsCA`."""

    __slots__ = ()

    @property
    def ca(self) -> str:
        """The base64-encoded CA certificate."""
        return self._get("ca")

    @property
    def is_enabled(self) -> bool:
        """Whether the custom TLS settings are enabled."""
        return self._get("is_enabled")

    @property
    def insecure_skip_verify(self) -> bool:
        """Whether to skip verification of the server's TLS certificate."""
        return self._get("insecure_skip_verify")


class SplunkSinks(Handle):
    """Manages the export of the tenant's audit log to Splunk. Get the tenant UID from
    `Client.whoami`.
    """

    __slots__ = ()

    _definition = "SplunkSinks"

    @property
    def tenant_uid(self) -> str:
        """The object's identifier."""
        return self._keys["tenant_uid"]

    @checked
    def get(self, uid: str | SplunkSink, *, timeout: float | timedelta | None = None) -> SplunkSink:
        """Gets a Splunk sink.

        Calls `GET /v1/tenants/{tenantUid}/datasinks/splunk/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such splunk sink.
        """
        return self._client.invoke("SplunkSinks.get", {"tenant_uid": self.tenant_uid, "uid": uid}, timeout)

    @checked
    def create(
        self,
        *,
        name: str,
        collector: SplunkOptions | Mapping[str, Any],
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Creates a Splunk sink for the audit log and returns its UID.

        Calls `POST /v1/tenants/{tenantUid}/datasinks/splunk`.

        Args:
            name: The name of the Splunk sink.
            collector: The Splunk HTTP Event Collector that receives the audit log.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `AlreadyExistsError` if the tenant already has a Splunk sink.
        """
        return self._client.invoke("SplunkSinks.create", {
            "tenant_uid": self.tenant_uid,
            "name": name,
            "collector": collector,
            "extra": extra,
        }, timeout)

    @checked
    def update(
        self,
        uid: str | SplunkSink,
        *,
        name: str,
        collector: SplunkOptions | Mapping[str, Any],
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates a Splunk sink.

        The settings that you omit keep their values.

        Calls `PUT /v1/tenants/{tenantUid}/datasinks/splunk/{uid}`.

        Args:
            name: The name of the Splunk sink.
            collector: The Splunk HTTP Event Collector that receives the audit log.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such splunk sink.
        """
        self._client.invoke("SplunkSinks.update", {
            "tenant_uid": self.tenant_uid,
            "uid": uid,
            "name": name,
            "collector": collector,
            "extra": extra,
        }, timeout)

    @checked
    def delete(self, uid: str | SplunkSink, *, timeout: float | timedelta | None = None) -> None:
        """Deletes a Splunk sink, which stops the export of the audit log.

        Calls `DELETE /v1/tenants/{tenantUid}/datasinks/splunk/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such splunk sink.
        """
        self._client.invoke("SplunkSinks.delete", {"tenant_uid": self.tenant_uid, "uid": uid}, timeout)

    @checked
    def validate(
        self,
        *,
        hec_url: str,
        token: str | Secret[str],
        index: str | None = None,
        source: str | None = None,
        ca: str | None = None,
        insecure_skip_verify: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Checks whether Palette can reach a Splunk HTTP Event Collector.

        Calls `POST /v1/tenants/{tenantUid}/datasinks/splunk/validate`.

        Args:
            hec_url: The URL of the HTTP Event Collector, such as `https://stack.splunkcloud.com:8088`.
            token: The token for Splunk's HTTP Event Collector.
            index: The Splunk index. Default: the token's default index.
            source: The Splunk source. Default: the token's default source.
            ca: The base64-encoded CA certificate.
            insecure_skip_verify: Whether to skip verification of the server's TLS certificate.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such splunk sink.
        """
        self._client.invoke("SplunkSinks.validate", {
            "tenant_uid": self.tenant_uid,
            "hec_url": hec_url,
            "token": token,
            "index": index,
            "source": source,
            "ca": ca,
            "insecure_skip_verify": insecure_skip_verify,
            "extra": extra,
        }, timeout)


class AsyncSplunkSinks(Handle):
    """Manages the export of the tenant's audit log to Splunk. Get the tenant UID from
    `Client.whoami`.
    """

    __slots__ = ()

    _definition = "SplunkSinks"

    @property
    def tenant_uid(self) -> str:
        """The object's identifier."""
        return self._keys["tenant_uid"]

    @checked
    async def get(self, uid: str | SplunkSink, *, timeout: float | timedelta | None = None) -> SplunkSink:
        """Gets a Splunk sink.

        Calls `GET /v1/tenants/{tenantUid}/datasinks/splunk/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such splunk sink.
        """
        return await self._client.invoke("SplunkSinks.get", {"tenant_uid": self.tenant_uid, "uid": uid}, timeout)

    @checked
    async def create(
        self,
        *,
        name: str,
        collector: SplunkOptions | Mapping[str, Any],
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Creates a Splunk sink for the audit log and returns its UID.

        Calls `POST /v1/tenants/{tenantUid}/datasinks/splunk`.

        Args:
            name: The name of the Splunk sink.
            collector: The Splunk HTTP Event Collector that receives the audit log.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `AlreadyExistsError` if the tenant already has a Splunk sink.
        """
        return await self._client.invoke("SplunkSinks.create", {
            "tenant_uid": self.tenant_uid,
            "name": name,
            "collector": collector,
            "extra": extra,
        }, timeout)

    @checked
    async def update(
        self,
        uid: str | SplunkSink,
        *,
        name: str,
        collector: SplunkOptions | Mapping[str, Any],
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates a Splunk sink.

        The settings that you omit keep their values.

        Calls `PUT /v1/tenants/{tenantUid}/datasinks/splunk/{uid}`.

        Args:
            name: The name of the Splunk sink.
            collector: The Splunk HTTP Event Collector that receives the audit log.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such splunk sink.
        """
        await self._client.invoke("SplunkSinks.update", {
            "tenant_uid": self.tenant_uid,
            "uid": uid,
            "name": name,
            "collector": collector,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(self, uid: str | SplunkSink, *, timeout: float | timedelta | None = None) -> None:
        """Deletes a Splunk sink, which stops the export of the audit log.

        Calls `DELETE /v1/tenants/{tenantUid}/datasinks/splunk/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such splunk sink.
        """
        await self._client.invoke("SplunkSinks.delete", {"tenant_uid": self.tenant_uid, "uid": uid}, timeout)

    @checked
    async def validate(
        self,
        *,
        hec_url: str,
        token: str | Secret[str],
        index: str | None = None,
        source: str | None = None,
        ca: str | None = None,
        insecure_skip_verify: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Checks whether Palette can reach a Splunk HTTP Event Collector.

        Calls `POST /v1/tenants/{tenantUid}/datasinks/splunk/validate`.

        Args:
            hec_url: The URL of the HTTP Event Collector, such as `https://stack.splunkcloud.com:8088`.
            token: The token for Splunk's HTTP Event Collector.
            index: The Splunk index. Default: the token's default index.
            source: The Splunk source. Default: the token's default source.
            ca: The base64-encoded CA certificate.
            insecure_skip_verify: Whether to skip verification of the server's TLS certificate.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such splunk sink.
        """
        await self._client.invoke("SplunkSinks.validate", {
            "tenant_uid": self.tenant_uid,
            "hec_url": hec_url,
            "token": token,
            "index": index,
            "source": source,
            "ca": ca,
            "insecure_skip_verify": insecure_skip_verify,
            "extra": extra,
        }, timeout)
