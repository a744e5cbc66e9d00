# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import Any, Literal

from .. import palette
from .._calls import Handle, checked
from .._model import Model, other_name
from .._native import Secret
from .._typing import NotRequired, TypedDict


DeliveryStatus = Literal["Success", "Failed"]
"""Whether a delivery arrived. Mirrors `v1SinkSyncStatus.status`.

A newer server may know more of them.

* `Success`: It did.
* `Failed`: It did not.
"""


class SinkDelivery(Model):
    """Whether the audit log arrives. Mirrors `v1SinkSyncStatus`."""

    __slots__ = ()

    @property
    def last_run_time(self) -> datetime | None:
        """When something was last sent."""
        return self._get("last_run_time")

    @property
    def last_success_time(self) -> datetime | None:
        """When something last arrived."""
        return self._get("last_success_time")

    @property
    def message(self) -> str:
        """Why nothing arrives."""
        return self._get("message")

    @property
    def status(self) -> DeliveryStatus | None:
        """Whether the last delivery arrived."""
        return self._get("status")


class SplunkOptions(TypedDict):
    """An HTTP Event Collector (HEC) of Splunk. Mirrors `v1SplunkSinkSpec`."""

    hec_url: str
    """The collector's address, e.g. `https://stack.splunkcloud.com:8088`."""
    token: str | Secret[str]
    """The collector's token."""
    index: NotRequired[str]
    """The index. By default the token's own."""
    source: NotRequired[str]
    """The source. By default the token's own."""
    ca: NotRequired[str]
    """The certificate authority, in base64."""
    insecure_skip_verify: NotRequired[bool]
    """Whether the certificate is not checked."""
    extra: NotRequired[Mapping[str, Any]]
    """What this version has no field for, by its place in the request."""


class SplunkSink(Model):
    """An audit log in Splunk. Mirrors `v1SplunkSink`."""

    __slots__ = ()

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def spec(self) -> SplunkSinkSpec:
        """Where it is."""
        return self._get("spec")

    @property
    def status(self) -> SplunkSinkStatus:
        """How it is."""
        return self._get("status")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid


class SplunkSinkSpec(Model):
    """An HTTP Event Collector (HEC) of Splunk. Mirrors `v1SplunkSinkSpec`."""

    __slots__ = ()

    @property
    def hec_url(self) -> str:
        """The collector's address."""
        return self._get("hec_url")

    @property
    def index(self) -> str:
        """The index; the token's own if it is empty."""
        return self._get("index")

    @property
    def source(self) -> str:
        """The source; the token's own if it is empty."""
        return self._get("source")

    @property
    def tls(self) -> SplunkTls | None:
        """How the connection is secured."""
        return self._get("tls")

    @property
    def token(self) -> str | None:
        """The collector's token."""
        return self._get("token")


class SplunkSinkStatus(Model):
    """How an audit log in Splunk is. Mirrors `v1SinkStatus`."""

    __slots__ = ()

    @property
    def sync(self) -> SinkDelivery | None:
        """The last delivery."""
        return self._get("sync")


class SplunkTls(Model):
    """How the connection to Splunk is secured. Mirrors `v1TlsCA`."""

    __slots__ = ()

    @property
    def ca(self) -> str:
        """The certificate authority, in base64."""
        return self._get("ca")

    @property
    def is_enabled(self) -> bool:
        """Whether these settings hold."""
        return self._get("is_enabled")

    @property
    def insecure_skip_verify(self) -> bool:
        """Whether the certificate is not checked."""
        return self._get("insecure_skip_verify")


class SplunkSinks(Handle):
    """The tenant's audit log in Splunk, by the uid that `Client.whoami` tells."""

    __slots__ = ()

    _definition = "SplunkSinks"

    @property
    def tenant_uid(self) -> str:
        """The object's key."""
        return self._keys["tenant_uid"]

    @checked
    def get(self, uid: str | SplunkSink, *, timeout: float | timedelta | None = None) -> SplunkSink:
        """A sink.

        Mirrors `GET /v1/tenants/{tenantUid}/datasinks/splunk/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Sends the audit log to Splunk and returns the sink's uid.

        Mirrors `POST /v1/tenants/{tenantUid}/datasinks/splunk`.

        Args:
            name: The name.
            collector: The collector.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `AlreadyExistsError` if the tenant has one.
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
        """Replaces a sink.

        Mirrors `PUT /v1/tenants/{tenantUid}/datasinks/splunk/{uid}`.

        Args:
            name: The name.
            collector: The collector.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Deletes a sink: the audit log goes to Splunk no more.

        Mirrors `DELETE /v1/tenants/{tenantUid}/datasinks/splunk/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Checks whether Palette reaches a collector of Splunk.

        Mirrors `POST /v1/tenants/{tenantUid}/datasinks/splunk/validate`.

        Args:
            hec_url: The collector's address, e.g. `https://stack.splunkcloud.com:8088`.
            token: The collector's token.
            index: The index. By default the token's own.
            source: The source. By default the token's own.
            ca: The certificate authority, in base64.
            insecure_skip_verify: Whether the certificate is not checked.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
    """The tenant's audit log in Splunk, by the uid that `Client.whoami` tells."""

    __slots__ = ()

    _definition = "SplunkSinks"

    @property
    def tenant_uid(self) -> str:
        """The object's key."""
        return self._keys["tenant_uid"]

    @checked
    async def get(self, uid: str | SplunkSink, *, timeout: float | timedelta | None = None) -> SplunkSink:
        """A sink.

        Mirrors `GET /v1/tenants/{tenantUid}/datasinks/splunk/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Sends the audit log to Splunk and returns the sink's uid.

        Mirrors `POST /v1/tenants/{tenantUid}/datasinks/splunk`.

        Args:
            name: The name.
            collector: The collector.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `AlreadyExistsError` if the tenant has one.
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
        """Replaces a sink.

        Mirrors `PUT /v1/tenants/{tenantUid}/datasinks/splunk/{uid}`.

        Args:
            name: The name.
            collector: The collector.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Deletes a sink: the audit log goes to Splunk no more.

        Mirrors `DELETE /v1/tenants/{tenantUid}/datasinks/splunk/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
        """Checks whether Palette reaches a collector of Splunk.

        Mirrors `POST /v1/tenants/{tenantUid}/datasinks/splunk/validate`.

        Args:
            hec_url: The collector's address, e.g. `https://stack.splunkcloud.com:8088`.
            token: The collector's token.
            index: The index. By default the token's own.
            source: The source. By default the token's own.
            ca: The certificate authority, in base64.
            insecure_skip_verify: Whether the certificate is not checked.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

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
