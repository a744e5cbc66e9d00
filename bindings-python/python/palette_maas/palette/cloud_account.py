# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any

from .. import palette
from .._calls import Calls, Handle, checked
from .._model import Model, other_name
from .._native import ANY, List, Secret
from .._pages import AsyncPages, Pages
from .._typing import NotRequired, TypedDict


class CloudAccount(Model):
    """A MAAS account. Mirrors `v1MaasAccount`."""

    __slots__ = ()

    @property
    def api_version(self) -> str:
        """The version of the resource's schema."""
        return self._get("api_version")

    @property
    def kind(self) -> str:
        """The kind of resource."""
        return self._get("kind")

    @property
    def metadata(self) -> palette.Metadata:
        """Name, uid; the gateway is the annotation `overlordUid`."""
        return self._get("metadata")

    @property
    def spec(self) -> CloudAccountSpec:
        """How MAAS is reached."""
        return self._get("spec")

    @property
    def status(self) -> CloudAccountStatus | None:
        """Its state."""
        return self._get("status")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid


class CloudAccountSpec(Model):
    """How MAAS is reached. Mirrors `v1MaasCloudAccount`."""

    __slots__ = ()

    @property
    def api_endpoint(self) -> str:
        """MAAS's own endpoint, e.g. `http://10.11.12.13:5240/MAAS`."""
        return self._get("api_endpoint")

    @property
    def api_key(self) -> str | None:
        """The MAAS API key; the server may send a mask in its place. Never sent back."""
        return self._get("api_key")

    @property
    def preferred_subnets(self) -> list[str]:
        """The subnets whose addresses the API server's DNS name prefers, in order."""
        return self._get("preferred_subnets")


class CloudAccountStatus(Model):
    """The state of an account. Mirrors `v1CloudAccountStatus`."""

    __slots__ = ()

    @property
    def state(self) -> str:
        """A free word."""
        return self._get("state")

    @property
    def token_expiry(self) -> datetime | None:
        """When the cloud's token ends, if there is one."""
        return self._get("token_expiry")

    @property
    def token_generation_time(self) -> datetime | None:
        """When the cloud's token was made, if there is one."""
        return self._get("token_generation_time")


class CloudAccountSummary(Model):
    """An account of any cloud at a glance. Mirrors `v1CloudAccountSummary`."""

    __slots__ = ()

    @property
    def kind(self) -> str:
        """The cloud, e.g. `maas`."""
        return self._get("kind")

    @property
    def metadata(self) -> palette.Metadata:
        """Name, uid; the annotation `scope` says whom it belongs to."""
        return self._get("metadata")

    @property
    def spec(self) -> CloudAccountSummarySpec:
        """Which account of the cloud it is."""
        return self._get("spec")

    @property
    def status(self) -> CloudAccountStatus:
        """Its state."""
        return self._get("status")

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid


class CloudAccountSummarySpec(Model):
    """Which account of its cloud an account is. Mirrors `v1CloudAccountSummary.specSummary`."""

    __slots__ = ()

    @property
    def account_id(self) -> str:
        """The account's id in the cloud."""
        return self._get("account_id")


class MaasCredentials(TypedDict):
    """How a gateway reaches MAAS. Mirrors `v1MaasCloudAccount`."""

    endpoint: str
    """MAAS's own endpoint, e.g. `http://10.11.12.13:5240/MAAS`."""
    api_key: str | Secret[str]
    """The MAAS API key, `consumer:key:secret`."""
    preferred_subnets: NotRequired[str | Sequence[str]]
    """The subnets (CIDR) whose addresses the API server's DNS name prefers, in order."""
    extra: NotRequired[Mapping[str, Any]]
    """What this version has no field for, by its place in the request."""


class CloudAccountHandle(Handle):
    """One MAAS account, by its uid."""

    __slots__ = ()

    _definition = "CloudAccountHandle"

    @property
    def uid(self) -> str:
        """The key of the `CloudAccount`."""
        return self._keys["uid"]

    @checked
    def get(self, *, timeout: float | timedelta | None = None) -> CloudAccount:
        """The account.

        Mirrors `GET /v1/cloudaccounts/maas/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cloud account.
        """
        return self._client.invoke("CloudAccountHandle.get", {"uid": self.uid}, timeout)

    @checked
    def update(
        self,
        *,
        name: str,
        credentials: MaasCredentials | Mapping[str, Any],
        gateway_uid: str | palette.Gateway | None = None,
        labels: Mapping[str, str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces the account.

        Mirrors `PUT /v1/cloudaccounts/maas/{uid}`.

        Args:
            name: The name; unique in its scope.
            credentials: How MAAS is reached. The key has to be given at every update: the server does not give it back.
            gateway_uid: The gateway that reaches MAAS. Without one, Palette itself tries to.
            labels: Labels; the console shows them as tags.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cloud account.
        """
        self._client.invoke("CloudAccountHandle.update", {
            "uid": self.uid,
            "name": name,
            "gateway_uid": gateway_uid,
            "labels": labels,
            "credentials": credentials,
            "extra": extra,
        }, timeout)

    @checked
    def rename(self, name: str, *, timeout: float | timedelta | None = None) -> None:
        """Gives the account another name; the key need not be given.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        self._client.invoke("CloudAccountHandle.rename", {"uid": self.uid, "name": name}, timeout)

    @checked
    def replace_key(self, api_key: str | Secret[str], *, timeout: float | timedelta | None = None) -> None:
        """Gives the account another MAAS API key and leaves everything else as it is. The gateway tries the new key
        first: if MAAS does not accept it, the account keeps the old one.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` with the gateway's reason if MAAS does not accept the key, and as any call.
        """
        self._client.invoke("CloudAccountHandle.replace_key", {"uid": self.uid, "api_key": api_key}, timeout)

    @checked
    def set_location(self, latitude: float, longitude: float, *, timeout: float | timedelta | None = None) -> None:
        """Says where the account's machines stand.

        Mirrors `PATCH /v1/cloudaccounts/{uid}/geoLocation`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cloud account.
        """
        self._client.invoke("CloudAccountHandle.set_location", {
            "uid": self.uid,
            "latitude": latitude,
            "longitude": longitude,
        }, timeout)

    @checked
    def delete(self, *, timeout: float | timedelta | None = None) -> None:
        """Deletes the account.

        Mirrors `DELETE /v1/cloudaccounts/maas/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError`, or `StateConflictError` while clusters use it.
        """
        self._client.invoke("CloudAccountHandle.delete", {"uid": self.uid}, timeout)

    @checked
    def zones(self, *, timeout: float | timedelta | None = None) -> List[palette.MaasZone]:
        """The availability zones.

        Mirrors `GET /v1/cloudaccounts/maas/{uid}/properties/azs`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cloud account.
        """
        return self._client.invoke("CloudAccountHandle.zones", {"uid": self.uid}, timeout)

    @checked
    def domains(self, *, timeout: float | timedelta | None = None) -> List[palette.MaasDomain]:
        """The DNS domains.

        Mirrors `GET /v1/cloudaccounts/maas/{uid}/properties/domains`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cloud account.
        """
        return self._client.invoke("CloudAccountHandle.domains", {"uid": self.uid}, timeout)

    @checked
    def resource_pools(self, *, timeout: float | timedelta | None = None) -> List[palette.MaasResourcePool]:
        """The resource pools.

        Mirrors `GET /v1/cloudaccounts/maas/{uid}/properties/resourcePools`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cloud account.
        """
        return self._client.invoke("CloudAccountHandle.resource_pools", {"uid": self.uid}, timeout)

    @checked
    def subnets(self, *, timeout: float | timedelta | None = None) -> List[palette.MaasSubnet]:
        """The subnets.

        Mirrors `GET /v1/cloudaccounts/maas/{uid}/properties/subnets`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cloud account.
        """
        return self._client.invoke("CloudAccountHandle.subnets", {"uid": self.uid}, timeout)

    @checked
    def tags(self, *, timeout: float | timedelta | None = None) -> List[palette.MaasTag]:
        """The tags.

        Mirrors `GET /v1/cloudaccounts/maas/{uid}/properties/tags`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cloud account.
        """
        return self._client.invoke("CloudAccountHandle.tags", {"uid": self.uid}, timeout)


class AsyncCloudAccountHandle(Handle):
    """One MAAS account, by its uid."""

    __slots__ = ()

    _definition = "CloudAccountHandle"

    @property
    def uid(self) -> str:
        """The key of the `CloudAccount`."""
        return self._keys["uid"]

    @checked
    async def get(self, *, timeout: float | timedelta | None = None) -> CloudAccount:
        """The account.

        Mirrors `GET /v1/cloudaccounts/maas/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cloud account.
        """
        return await self._client.invoke("CloudAccountHandle.get", {"uid": self.uid}, timeout)

    @checked
    async def update(
        self,
        *,
        name: str,
        credentials: MaasCredentials | Mapping[str, Any],
        gateway_uid: str | palette.Gateway | None = None,
        labels: Mapping[str, str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces the account.

        Mirrors `PUT /v1/cloudaccounts/maas/{uid}`.

        Args:
            name: The name; unique in its scope.
            credentials: How MAAS is reached. The key has to be given at every update: the server does not give it back.
            gateway_uid: The gateway that reaches MAAS. Without one, Palette itself tries to.
            labels: Labels; the console shows them as tags.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cloud account.
        """
        await self._client.invoke("CloudAccountHandle.update", {
            "uid": self.uid,
            "name": name,
            "gateway_uid": gateway_uid,
            "labels": labels,
            "credentials": credentials,
            "extra": extra,
        }, timeout)

    @checked
    async def rename(self, name: str, *, timeout: float | timedelta | None = None) -> None:
        """Gives the account another name; the key need not be given.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        await self._client.invoke("CloudAccountHandle.rename", {"uid": self.uid, "name": name}, timeout)

    @checked
    async def replace_key(self, api_key: str | Secret[str], *, timeout: float | timedelta | None = None) -> None:
        """Gives the account another MAAS API key and leaves everything else as it is. The gateway tries the new key
        first: if MAAS does not accept it, the account keeps the old one.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` with the gateway's reason if MAAS does not accept the key, and as any call.
        """
        await self._client.invoke("CloudAccountHandle.replace_key", {"uid": self.uid, "api_key": api_key}, timeout)

    @checked
    async def set_location(
        self,
        latitude: float,
        longitude: float,
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Says where the account's machines stand.

        Mirrors `PATCH /v1/cloudaccounts/{uid}/geoLocation`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cloud account.
        """
        await self._client.invoke("CloudAccountHandle.set_location", {
            "uid": self.uid,
            "latitude": latitude,
            "longitude": longitude,
        }, timeout)

    @checked
    async def delete(self, *, timeout: float | timedelta | None = None) -> None:
        """Deletes the account.

        Mirrors `DELETE /v1/cloudaccounts/maas/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError`, or `StateConflictError` while clusters use it.
        """
        await self._client.invoke("CloudAccountHandle.delete", {"uid": self.uid}, timeout)

    @checked
    async def zones(self, *, timeout: float | timedelta | None = None) -> List[palette.MaasZone]:
        """The availability zones.

        Mirrors `GET /v1/cloudaccounts/maas/{uid}/properties/azs`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cloud account.
        """
        return await self._client.invoke("CloudAccountHandle.zones", {"uid": self.uid}, timeout)

    @checked
    async def domains(self, *, timeout: float | timedelta | None = None) -> List[palette.MaasDomain]:
        """The DNS domains.

        Mirrors `GET /v1/cloudaccounts/maas/{uid}/properties/domains`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cloud account.
        """
        return await self._client.invoke("CloudAccountHandle.domains", {"uid": self.uid}, timeout)

    @checked
    async def resource_pools(self, *, timeout: float | timedelta | None = None) -> List[palette.MaasResourcePool]:
        """The resource pools.

        Mirrors `GET /v1/cloudaccounts/maas/{uid}/properties/resourcePools`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cloud account.
        """
        return await self._client.invoke("CloudAccountHandle.resource_pools", {"uid": self.uid}, timeout)

    @checked
    async def subnets(self, *, timeout: float | timedelta | None = None) -> List[palette.MaasSubnet]:
        """The subnets.

        Mirrors `GET /v1/cloudaccounts/maas/{uid}/properties/subnets`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cloud account.
        """
        return await self._client.invoke("CloudAccountHandle.subnets", {"uid": self.uid}, timeout)

    @checked
    async def tags(self, *, timeout: float | timedelta | None = None) -> List[palette.MaasTag]:
        """The tags.

        Mirrors `GET /v1/cloudaccounts/maas/{uid}/properties/tags`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cloud account.
        """
        return await self._client.invoke("CloudAccountHandle.tags", {"uid": self.uid}, timeout)


class CloudAccounts(Calls):
    """MAAS accounts."""

    __slots__ = ()

    @checked
    def list(
        self,
        *,
        filters: str = ANY,
        order_by: str = ANY,
        fields: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Pages[CloudAccount]:
        """The accounts, page by page. Mirrors `GET /v1/cloudaccounts/maas`.

        Args:
            filters: A condition like `metadata.name=lab`; `AND` and `OR` stand without blanks.
            order_by: An order like `metadata.name=1`; `-1` means descending.
            fields: The fields to answer, like `metadata.uid,metadata.name`. All by default.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return Pages(self._client, "CloudAccounts.list", {
            "filters": filters,
            "order_by": order_by,
            "fields": fields,
            "extra": extra,
        }, timeout)

    @checked
    def get(
        self,
        uid: str | CloudAccount | CloudAccountSummary,
        *,
        timeout: float | timedelta | None = None,
    ) -> CloudAccount:
        """One account, by its uid or its name.

        Mirrors `GET /v1/cloudaccounts/maas/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cloud account.
        """
        return self._client.invoke("CloudAccounts.get", {"uid": uid}, timeout)

    @checked
    def find(self, name: str, *, timeout: float | timedelta | None = None) -> CloudAccount:
        """The account with exactly this name.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is none that this key may see.
        """
        return self._client.invoke("CloudAccounts.find", {"name": name}, timeout)

    @checked
    def create(
        self,
        *,
        name: str,
        credentials: MaasCredentials | Mapping[str, Any],
        gateway_uid: str | palette.Gateway | None = None,
        labels: Mapping[str, str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Creates an account and returns its uid. In the tenant's scope (`tenant()` of the client) all projects may use
        it.

        Mirrors `POST /v1/cloudaccounts/maas`.

        Args:
            name: The name; unique in its scope.
            credentials: How MAAS is reached. The key has to be given at every update: the server does not give it back.
            gateway_uid: The gateway that reaches MAAS. Without one, Palette itself tries to.
            labels: Labels; the console shows them as tags.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `AlreadyExistsError` and as any call.
        """
        return self._client.invoke("CloudAccounts.create", {
            "name": name,
            "gateway_uid": gateway_uid,
            "labels": labels,
            "credentials": credentials,
            "extra": extra,
        }, timeout)

    @checked
    def validate(
        self,
        *,
        endpoint: str,
        api_key: str | Secret[str],
        preferred_subnets: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Has Palette itself try these credentials, without a gateway; see `GatewayHandle.validate_account`. Nothing is
        stored.

        Mirrors `POST /v1/clouds/maas/account/validate`.

        Args:
            endpoint: MAAS's own endpoint, e.g. `http://10.11.12.13:5240/MAAS`.
            api_key: The MAAS API key, `consumer:key:secret`.
            preferred_subnets: The subnets (CIDR) whose addresses the API server's DNS name prefers, in order.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` with the reason if MAAS does not accept them.
        """
        self._client.invoke("CloudAccounts.validate", {
            "endpoint": endpoint,
            "api_key": api_key,
            "preferred_subnets": preferred_subnets,
            "extra": extra,
        }, timeout)

    @checked
    def summaries(
        self,
        *,
        filters: str = ANY,
        order_by: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Pages[CloudAccountSummary]:
        """The accounts of all clouds at a glance, page by page.

        Mirrors `GET /v1/cloudaccounts/summary`.

        Args:
            filters: A condition like `metadata.name=lab`; `AND` and `OR` stand without blanks.
            order_by: An order like `metadata.name=1`; `-1` means descending.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return Pages(self._client, "CloudAccounts.summaries", {
            "filters": filters,
            "order_by": order_by,
            "extra": extra,
        }, timeout)


class AsyncCloudAccounts(Calls):
    """MAAS accounts."""

    __slots__ = ()

    @checked
    def list(
        self,
        *,
        filters: str = ANY,
        order_by: str = ANY,
        fields: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> AsyncPages[CloudAccount]:
        """The accounts, page by page. Mirrors `GET /v1/cloudaccounts/maas`.

        Args:
            filters: A condition like `metadata.name=lab`; `AND` and `OR` stand without blanks.
            order_by: An order like `metadata.name=1`; `-1` means descending.
            fields: The fields to answer, like `metadata.uid,metadata.name`. All by default.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return AsyncPages(self._client, "CloudAccounts.list", {
            "filters": filters,
            "order_by": order_by,
            "fields": fields,
            "extra": extra,
        }, timeout)

    @checked
    async def get(
        self,
        uid: str | CloudAccount | CloudAccountSummary,
        *,
        timeout: float | timedelta | None = None,
    ) -> CloudAccount:
        """One account, by its uid or its name.

        Mirrors `GET /v1/cloudaccounts/maas/{uid}`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such cloud account.
        """
        return await self._client.invoke("CloudAccounts.get", {"uid": uid}, timeout)

    @checked
    async def find(self, name: str, *, timeout: float | timedelta | None = None) -> CloudAccount:
        """The account with exactly this name.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is none that this key may see.
        """
        return await self._client.invoke("CloudAccounts.find", {"name": name}, timeout)

    @checked
    async def create(
        self,
        *,
        name: str,
        credentials: MaasCredentials | Mapping[str, Any],
        gateway_uid: str | palette.Gateway | None = None,
        labels: Mapping[str, str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Creates an account and returns its uid. In the tenant's scope (`tenant()` of the client) all projects may use
        it.

        Mirrors `POST /v1/cloudaccounts/maas`.

        Args:
            name: The name; unique in its scope.
            credentials: How MAAS is reached. The key has to be given at every update: the server does not give it back.
            gateway_uid: The gateway that reaches MAAS. Without one, Palette itself tries to.
            labels: Labels; the console shows them as tags.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `AlreadyExistsError` and as any call.
        """
        return await self._client.invoke("CloudAccounts.create", {
            "name": name,
            "gateway_uid": gateway_uid,
            "labels": labels,
            "credentials": credentials,
            "extra": extra,
        }, timeout)

    @checked
    async def validate(
        self,
        *,
        endpoint: str,
        api_key: str | Secret[str],
        preferred_subnets: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Has Palette itself try these credentials, without a gateway; see `GatewayHandle.validate_account`. Nothing is
        stored.

        Mirrors `POST /v1/clouds/maas/account/validate`.

        Args:
            endpoint: MAAS's own endpoint, e.g. `http://10.11.12.13:5240/MAAS`.
            api_key: The MAAS API key, `consumer:key:secret`.
            preferred_subnets: The subnets (CIDR) whose addresses the API server's DNS name prefers, in order.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `BadRequestError` with the reason if MAAS does not accept them.
        """
        await self._client.invoke("CloudAccounts.validate", {
            "endpoint": endpoint,
            "api_key": api_key,
            "preferred_subnets": preferred_subnets,
            "extra": extra,
        }, timeout)

    @checked
    def summaries(
        self,
        *,
        filters: str = ANY,
        order_by: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> AsyncPages[CloudAccountSummary]:
        """The accounts of all clouds at a glance, page by page.

        Mirrors `GET /v1/cloudaccounts/summary`.

        Args:
            filters: A condition like `metadata.name=lab`; `AND` and `OR` stand without blanks.
            order_by: An order like `metadata.name=1`; `-1` means descending.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return AsyncPages(self._client, "CloudAccounts.summaries", {
            "filters": filters,
            "order_by": order_by,
            "extra": extra,
        }, timeout)
