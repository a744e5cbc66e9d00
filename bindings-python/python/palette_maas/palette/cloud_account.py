# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any

from .. import palette
from .._calls import Calls, Handle, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model, other_name
from .._native import ANY, Secret
from .._pages import AsyncPages, Pages
from .._typing import NotRequired, TypedDict

__dir__ = _module_dir(__name__)


class CloudAccount(Model):
    """A MAAS cloud account: the endpoint and API key that Palette uses to reach a MAAS region. Mirrors `v1MaasAccount`."""

    __slots__ = ()

    @property
    def api_version(self) -> str:
        """The API version of the resource's schema."""
        return self._get("api_version")

    @property
    def kind(self) -> str:
        """The resource kind, as reported by Palette."""
        return self._get("kind")

    @property
    def metadata(self) -> palette.Metadata:
        """The account's metadata, including its name and UID. The `overlordUid` annotation identifies its gateway."""
        return self._get("metadata")

    @property
    def spec(self) -> CloudAccountSpec:
        """The MAAS endpoint and API key."""
        return self._get("spec")

    @property
    def status(self) -> CloudAccountStatus | None:
        """The current status of the cloud account."""
        return self._get("status")

    @other_name
    def state(self) -> str | None:
        """The state that Palette reports."""
        return self._get("state")

    @other_name
    def gateway_uid(self) -> str | None:
        """The UID of the gateway that the resource belongs to."""
        return self._get("gateway_uid")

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


class CloudAccountSpec(Model):
    """The MAAS connection settings of a cloud account. Mirrors `v1MaasCloudAccount`."""

    __slots__ = ()

    @property
    def api_endpoint(self) -> str:
        """The MAAS API endpoint, such as `http://10.11.12.13:5240/MAAS`."""
        return self._get("api_endpoint")

    @property
    def api_key(self) -> str | None:
        """The MAAS API key. Palette may return a masked value, so the client never sends this value back."""
        return self._get("api_key")

    @property
    def preferred_subnets(self) -> list[str]:
        """The subnets to prefer, in order, when choosing the addresses for the Kubernetes API server's DNS name."""
        return self._get("preferred_subnets")


class CloudAccountStatus(Model):
    """The status of a cloud account. Mirrors `v1CloudAccountStatus`."""

    __slots__ = ()

    @property
    def state(self) -> str:
        """The state of the cloud account, as a free-form string from Palette."""
        return self._get("state")

    @property
    def token_expiry(self) -> datetime | None:
        """When the cloud provider's token expires, if the account uses a token."""
        return self._get("token_expiry")

    @property
    def token_generation_time(self) -> datetime | None:
        """When the cloud provider's token was generated, if the account uses a token."""
        return self._get("token_generation_time")


class CloudAccountSummary(Model):
    """A summary of a cloud account of any cloud type. Mirrors `v1CloudAccountSummary`."""

    __slots__ = ()

    @property
    def kind(self) -> str:
        """The cloud type, such as `maas`."""
        return self._get("kind")

    @property
    def metadata(self) -> palette.Metadata:
        """The account's metadata, including its name and UID. The `scope` annotation says whether a project or the tenant
        owns it.
        """
        return self._get("metadata")

    @property
    def spec(self) -> CloudAccountSummarySpec:
        """The identity of the cloud account at its cloud provider."""
        return self._get("spec")

    @property
    def status(self) -> CloudAccountStatus:
        """The current status of the cloud account."""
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

    @other_name
    def state(self) -> str:
        """The same as `status.state`."""
        return self.status.state


class CloudAccountSummarySpec(Model):
    """Identifies a cloud account at its cloud provider. Mirrors `v1CloudAccountSummary.specSummary`."""

    __slots__ = ()

    @property
    def account_id(self) -> str:
        """The account ID at the cloud provider."""
        return self._get("account_id")


class MaasCredentials(TypedDict):
    """The endpoint and API key that a gateway uses to connect to MAAS. Mirrors `v1MaasCloudAccount`."""

    endpoint: str
    """The MAAS API endpoint, such as `http://10.11.12.13:5240/MAAS`."""
    api_key: str | Secret[str]
    """The MAAS API key, in the form `consumer:key:secret`."""
    preferred_subnets: NotRequired[str | Sequence[str]]
    """The subnet CIDRs to prefer, in order, when choosing the addresses for the Kubernetes API server's DNS name."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class CloudAccountHandle(Handle):
    """Operates on one MAAS cloud account, identified by UID or name."""

    __slots__ = ()

    _definition = "CloudAccountHandle"

    @property
    def uid(self) -> str:
        """The identifier of the `CloudAccount`."""
        return self._keys["uid"]

    @checked
    def get(self, *, timeout: float | timedelta | None = None) -> CloudAccount:
        """Gets the cloud account.

        Calls `GET /v1/cloudaccounts/maas/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cloud account.
        """
        return self._client.invoke("CloudAccountHandle.get", {"uid": self.uid}, timeout)

    @checked
    def update(
        self,
        *,
        name: str,
        gateway_uid: str | palette.Gateway | None = None,
        labels: Mapping[str, str] | None = None,
        credentials: MaasCredentials | Mapping[str, Any] | None = None,
        endpoint: str | None = None,
        api_key: str | Secret[str] | None = None,
        preferred_subnets: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates the cloud account's settings.

        The settings that you omit keep their values.

        Calls `PUT /v1/cloudaccounts/maas/{uid}`.

        Args:
            name: The name of the cloud account. Must be unique within its project or tenant.
            gateway_uid: The UID of the Private Cloud Gateway that connects to MAAS. If omitted, Palette connects to
                MAAS directly.
            labels: The labels of the cloud account. The Palette console shows them as tags.
            credentials: `endpoint`, `api_key` and `preferred_subnets` as one object. Those options override its fields.
            endpoint: The MAAS API endpoint, such as `http://10.11.12.13:5240/MAAS`. Required unless you pass
                `credentials`.
            api_key: The MAAS API key, in the form `consumer:key:secret`. Required unless you pass `credentials`.
            preferred_subnets: The subnet CIDRs to prefer, in order, when choosing the addresses for the Kubernetes API
                server's DNS name.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cloud account.
        """
        self._client.invoke("CloudAccountHandle.update", {
            "uid": self.uid,
            "name": name,
            "gateway_uid": gateway_uid,
            "labels": labels,
            "credentials": credentials,
            "endpoint": endpoint,
            "api_key": api_key,
            "preferred_subnets": preferred_subnets,
            "extra": extra,
        }, timeout)

    @checked
    def rename(self, name: str, *, timeout: float | timedelta | None = None) -> None:
        """Renames the cloud account. You do not need to provide the MAAS API key.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        self._client.invoke("CloudAccountHandle.rename", {"uid": self.uid, "name": name}, timeout)

    @checked
    def replace_key(self, api_key: str | Secret[str], *, timeout: float | timedelta | None = None) -> None:
        """Replaces the account's MAAS API key without changing other settings. The gateway validates the new key first.
        If MAAS rejects it, the account keeps the old key.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError`, with the reason from the gateway, if MAAS rejects the key.
        """
        self._client.invoke("CloudAccountHandle.replace_key", {"uid": self.uid, "api_key": api_key}, timeout)

    @checked
    def set_location(self, latitude: float, longitude: float, *, timeout: float | timedelta | None = None) -> None:
        """Sets the geographic location of the account's machines.

        Calls `PATCH /v1/cloudaccounts/{uid}/geoLocation`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Deletes the cloud account.

        Calls `DELETE /v1/cloudaccounts/maas/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the account does not exist. `StateConflictError` if clusters still use it.
        """
        self._client.invoke("CloudAccountHandle.delete", {"uid": self.uid}, timeout)

    @checked
    def zones(self, *, timeout: float | timedelta | None = None) -> List[palette.MaasZone]:
        """Lists the MAAS availability zones.

        Calls `GET /v1/cloudaccounts/maas/{uid}/properties/azs`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cloud account.
        """
        return self._client.invoke("CloudAccountHandle.zones", {"uid": self.uid}, timeout)

    @checked
    def domains(self, *, timeout: float | timedelta | None = None) -> List[palette.MaasDomain]:
        """Lists the MAAS DNS domains.

        Calls `GET /v1/cloudaccounts/maas/{uid}/properties/domains`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cloud account.
        """
        return self._client.invoke("CloudAccountHandle.domains", {"uid": self.uid}, timeout)

    @checked
    def resource_pools(self, *, timeout: float | timedelta | None = None) -> List[palette.MaasResourcePool]:
        """Lists the MAAS resource pools.

        Calls `GET /v1/cloudaccounts/maas/{uid}/properties/resourcePools`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cloud account.
        """
        return self._client.invoke("CloudAccountHandle.resource_pools", {"uid": self.uid}, timeout)

    @checked
    def subnets(self, *, timeout: float | timedelta | None = None) -> List[palette.MaasSubnet]:
        """Lists the MAAS subnets.

        Calls `GET /v1/cloudaccounts/maas/{uid}/properties/subnets`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cloud account.
        """
        return self._client.invoke("CloudAccountHandle.subnets", {"uid": self.uid}, timeout)

    @checked
    def tags(self, *, timeout: float | timedelta | None = None) -> List[palette.MaasTag]:
        """Lists the MAAS tags.

        Calls `GET /v1/cloudaccounts/maas/{uid}/properties/tags`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cloud account.
        """
        return self._client.invoke("CloudAccountHandle.tags", {"uid": self.uid}, timeout)


class AsyncCloudAccountHandle(Handle):
    """Operates on one MAAS cloud account, identified by UID or name."""

    __slots__ = ()

    _definition = "CloudAccountHandle"

    @property
    def uid(self) -> str:
        """The identifier of the `CloudAccount`."""
        return self._keys["uid"]

    @checked
    async def get(self, *, timeout: float | timedelta | None = None) -> CloudAccount:
        """Gets the cloud account.

        Calls `GET /v1/cloudaccounts/maas/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cloud account.
        """
        return await self._client.invoke("CloudAccountHandle.get", {"uid": self.uid}, timeout)

    @checked
    async def update(
        self,
        *,
        name: str,
        gateway_uid: str | palette.Gateway | None = None,
        labels: Mapping[str, str] | None = None,
        credentials: MaasCredentials | Mapping[str, Any] | None = None,
        endpoint: str | None = None,
        api_key: str | Secret[str] | None = None,
        preferred_subnets: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates the cloud account's settings.

        The settings that you omit keep their values.

        Calls `PUT /v1/cloudaccounts/maas/{uid}`.

        Args:
            name: The name of the cloud account. Must be unique within its project or tenant.
            gateway_uid: The UID of the Private Cloud Gateway that connects to MAAS. If omitted, Palette connects to
                MAAS directly.
            labels: The labels of the cloud account. The Palette console shows them as tags.
            credentials: `endpoint`, `api_key` and `preferred_subnets` as one object. Those options override its fields.
            endpoint: The MAAS API endpoint, such as `http://10.11.12.13:5240/MAAS`. Required unless you pass
                `credentials`.
            api_key: The MAAS API key, in the form `consumer:key:secret`. Required unless you pass `credentials`.
            preferred_subnets: The subnet CIDRs to prefer, in order, when choosing the addresses for the Kubernetes API
                server's DNS name.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cloud account.
        """
        await self._client.invoke("CloudAccountHandle.update", {
            "uid": self.uid,
            "name": name,
            "gateway_uid": gateway_uid,
            "labels": labels,
            "credentials": credentials,
            "endpoint": endpoint,
            "api_key": api_key,
            "preferred_subnets": preferred_subnets,
            "extra": extra,
        }, timeout)

    @checked
    async def rename(self, name: str, *, timeout: float | timedelta | None = None) -> None:
        """Renames the cloud account. You do not need to provide the MAAS API key.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        await self._client.invoke("CloudAccountHandle.rename", {"uid": self.uid, "name": name}, timeout)

    @checked
    async def replace_key(self, api_key: str | Secret[str], *, timeout: float | timedelta | None = None) -> None:
        """Replaces the account's MAAS API key without changing other settings. The gateway validates the new key first.
        If MAAS rejects it, the account keeps the old key.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError`, with the reason from the gateway, if MAAS rejects the key.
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
        """Sets the geographic location of the account's machines.

        Calls `PATCH /v1/cloudaccounts/{uid}/geoLocation`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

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
        """Deletes the cloud account.

        Calls `DELETE /v1/cloudaccounts/maas/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the account does not exist. `StateConflictError` if clusters still use it.
        """
        await self._client.invoke("CloudAccountHandle.delete", {"uid": self.uid}, timeout)

    @checked
    async def zones(self, *, timeout: float | timedelta | None = None) -> List[palette.MaasZone]:
        """Lists the MAAS availability zones.

        Calls `GET /v1/cloudaccounts/maas/{uid}/properties/azs`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cloud account.
        """
        return await self._client.invoke("CloudAccountHandle.zones", {"uid": self.uid}, timeout)

    @checked
    async def domains(self, *, timeout: float | timedelta | None = None) -> List[palette.MaasDomain]:
        """Lists the MAAS DNS domains.

        Calls `GET /v1/cloudaccounts/maas/{uid}/properties/domains`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cloud account.
        """
        return await self._client.invoke("CloudAccountHandle.domains", {"uid": self.uid}, timeout)

    @checked
    async def resource_pools(self, *, timeout: float | timedelta | None = None) -> List[palette.MaasResourcePool]:
        """Lists the MAAS resource pools.

        Calls `GET /v1/cloudaccounts/maas/{uid}/properties/resourcePools`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cloud account.
        """
        return await self._client.invoke("CloudAccountHandle.resource_pools", {"uid": self.uid}, timeout)

    @checked
    async def subnets(self, *, timeout: float | timedelta | None = None) -> List[palette.MaasSubnet]:
        """Lists the MAAS subnets.

        Calls `GET /v1/cloudaccounts/maas/{uid}/properties/subnets`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cloud account.
        """
        return await self._client.invoke("CloudAccountHandle.subnets", {"uid": self.uid}, timeout)

    @checked
    async def tags(self, *, timeout: float | timedelta | None = None) -> List[palette.MaasTag]:
        """Lists the MAAS tags.

        Calls `GET /v1/cloudaccounts/maas/{uid}/properties/tags`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cloud account.
        """
        return await self._client.invoke("CloudAccountHandle.tags", {"uid": self.uid}, timeout)


class CloudAccounts(Calls):
    """Lists, creates and validates MAAS cloud accounts."""

    __slots__ = ()

    @checked
    def list(
        self,
        *,
        name: str = ANY,
        state: str | Sequence[str] = ANY,
        tags: str | Sequence[str] = ANY,
        filters: str = ANY,
        order_by: str = ANY,
        fields: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Pages[CloudAccount]:
        """Lists the MAAS cloud accounts, one page at a time.

        Calls `GET /v1/cloudaccounts/maas`.

        Args:
            name: Only cloud accounts with exactly this name.
            state: Only cloud accounts in one of these states.
            tags: Only cloud accounts that have all of these tags, each written as `key:value` or `key`.
            filters: A Palette filter expression, such as `metadata.name=lab`. Join conditions with `AND` or `OR`,
                without spaces.
            order_by: The sort order, such as `metadata.name=1`. Use `-1` for descending order.
            fields: The fields to include in the response, such as `metadata.uid,metadata.name`. Default: all fields.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return Pages(self._client, "CloudAccounts.list", {
            "name": name,
            "state": state,
            "tags": tags,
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
        """Gets a cloud account by UID or name.

        Calls `GET /v1/cloudaccounts/maas/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cloud account.
        """
        return self._client.invoke("CloudAccounts.get", {"uid": uid}, timeout)

    @checked
    def find(self, name: str, *, timeout: float | timedelta | None = None) -> CloudAccount:
        """Finds a cloud account by exact name.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if your API key cannot see a cloud account with this name.
        """
        return self._client.invoke("CloudAccounts.find", {"name": name}, timeout)

    @checked
    def create(
        self,
        *,
        name: str,
        gateway_uid: str | palette.Gateway | None = None,
        labels: Mapping[str, str] | None = None,
        credentials: MaasCredentials | Mapping[str, Any] | None = None,
        endpoint: str | None = None,
        api_key: str | Secret[str] | None = None,
        preferred_subnets: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Creates a cloud account and returns its UID. An account created in tenant scope (with the client's
        `tenant()`) is available to all projects.

        Calls `POST /v1/cloudaccounts/maas`.

        Args:
            name: The name of the cloud account. Must be unique within its project or tenant.
            gateway_uid: The UID of the Private Cloud Gateway that connects to MAAS. If omitted, Palette connects to
                MAAS directly.
            labels: The labels of the cloud account. The Palette console shows them as tags.
            credentials: `endpoint`, `api_key` and `preferred_subnets` as one object. Those options override its fields.
            endpoint: The MAAS API endpoint, such as `http://10.11.12.13:5240/MAAS`. Required unless you pass
                `credentials`.
            api_key: The MAAS API key, in the form `consumer:key:secret`. Required unless you pass `credentials`.
            preferred_subnets: The subnet CIDRs to prefer, in order, when choosing the addresses for the Kubernetes API
                server's DNS name.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `AlreadyExistsError` if the name is in use.
        """
        return self._client.invoke("CloudAccounts.create", {
            "name": name,
            "gateway_uid": gateway_uid,
            "labels": labels,
            "credentials": credentials,
            "endpoint": endpoint,
            "api_key": api_key,
            "preferred_subnets": preferred_subnets,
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
        """Validates MAAS credentials directly from Palette, without a gateway. Nothing is stored. To validate through a
        gateway, use `GatewayHandle.validate_account`.

        Calls `POST /v1/clouds/maas/account/validate`.

        Args:
            endpoint: The MAAS API endpoint, such as `http://10.11.12.13:5240/MAAS`.
            api_key: The MAAS API key, in the form `consumer:key:secret`.
            preferred_subnets: The subnet CIDRs to prefer, in order, when choosing the addresses for the Kubernetes API
                server's DNS name.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError`, with the reason, if MAAS rejects the credentials.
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
        name: str = ANY,
        state: str | Sequence[str] = ANY,
        tags: str | Sequence[str] = ANY,
        filters: str = ANY,
        order_by: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Pages[CloudAccountSummary]:
        """Lists summaries of the cloud accounts for all cloud types, one page at a time.

        Calls `GET /v1/cloudaccounts/summary`.

        Args:
            name: Only cloud accounts with exactly this name.
            state: Only cloud accounts in one of these states.
            tags: Only cloud accounts that have all of these tags, each written as `key:value` or `key`.
            filters: A Palette filter expression, such as `metadata.name=lab`. Join conditions with `AND` or `OR`,
                without spaces.
            order_by: The sort order, such as `metadata.name=1`. Use `-1` for descending order.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return Pages(self._client, "CloudAccounts.summaries", {
            "name": name,
            "state": state,
            "tags": tags,
            "filters": filters,
            "order_by": order_by,
            "extra": extra,
        }, timeout)


class AsyncCloudAccounts(Calls):
    """Lists, creates and validates MAAS cloud accounts."""

    __slots__ = ()

    @checked
    def list(
        self,
        *,
        name: str = ANY,
        state: str | Sequence[str] = ANY,
        tags: str | Sequence[str] = ANY,
        filters: str = ANY,
        order_by: str = ANY,
        fields: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> AsyncPages[CloudAccount]:
        """Lists the MAAS cloud accounts, one page at a time.

        Calls `GET /v1/cloudaccounts/maas`.

        Args:
            name: Only cloud accounts with exactly this name.
            state: Only cloud accounts in one of these states.
            tags: Only cloud accounts that have all of these tags, each written as `key:value` or `key`.
            filters: A Palette filter expression, such as `metadata.name=lab`. Join conditions with `AND` or `OR`,
                without spaces.
            order_by: The sort order, such as `metadata.name=1`. Use `-1` for descending order.
            fields: The fields to include in the response, such as `metadata.uid,metadata.name`. Default: all fields.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return AsyncPages(self._client, "CloudAccounts.list", {
            "name": name,
            "state": state,
            "tags": tags,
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
        """Gets a cloud account by UID or name.

        Calls `GET /v1/cloudaccounts/maas/{uid}`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such cloud account.
        """
        return await self._client.invoke("CloudAccounts.get", {"uid": uid}, timeout)

    @checked
    async def find(self, name: str, *, timeout: float | timedelta | None = None) -> CloudAccount:
        """Finds a cloud account by exact name.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if your API key cannot see a cloud account with this name.
        """
        return await self._client.invoke("CloudAccounts.find", {"name": name}, timeout)

    @checked
    async def create(
        self,
        *,
        name: str,
        gateway_uid: str | palette.Gateway | None = None,
        labels: Mapping[str, str] | None = None,
        credentials: MaasCredentials | Mapping[str, Any] | None = None,
        endpoint: str | None = None,
        api_key: str | Secret[str] | None = None,
        preferred_subnets: str | Sequence[str] | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> str:
        """Creates a cloud account and returns its UID. An account created in tenant scope (with the client's
        `tenant()`) is available to all projects.

        Calls `POST /v1/cloudaccounts/maas`.

        Args:
            name: The name of the cloud account. Must be unique within its project or tenant.
            gateway_uid: The UID of the Private Cloud Gateway that connects to MAAS. If omitted, Palette connects to
                MAAS directly.
            labels: The labels of the cloud account. The Palette console shows them as tags.
            credentials: `endpoint`, `api_key` and `preferred_subnets` as one object. Those options override its fields.
            endpoint: The MAAS API endpoint, such as `http://10.11.12.13:5240/MAAS`. Required unless you pass
                `credentials`.
            api_key: The MAAS API key, in the form `consumer:key:secret`. Required unless you pass `credentials`.
            preferred_subnets: The subnet CIDRs to prefer, in order, when choosing the addresses for the Kubernetes API
                server's DNS name.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `AlreadyExistsError` if the name is in use.
        """
        return await self._client.invoke("CloudAccounts.create", {
            "name": name,
            "gateway_uid": gateway_uid,
            "labels": labels,
            "credentials": credentials,
            "endpoint": endpoint,
            "api_key": api_key,
            "preferred_subnets": preferred_subnets,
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
        """Validates MAAS credentials directly from Palette, without a gateway. Nothing is stored. To validate through a
        gateway, use `GatewayHandle.validate_account`.

        Calls `POST /v1/clouds/maas/account/validate`.

        Args:
            endpoint: The MAAS API endpoint, such as `http://10.11.12.13:5240/MAAS`.
            api_key: The MAAS API key, in the form `consumer:key:secret`.
            preferred_subnets: The subnet CIDRs to prefer, in order, when choosing the addresses for the Kubernetes API
                server's DNS name.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError`, with the reason, if MAAS rejects the credentials.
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
        name: str = ANY,
        state: str | Sequence[str] = ANY,
        tags: str | Sequence[str] = ANY,
        filters: str = ANY,
        order_by: str = ANY,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> AsyncPages[CloudAccountSummary]:
        """Lists summaries of the cloud accounts for all cloud types, one page at a time.

        Calls `GET /v1/cloudaccounts/summary`.

        Args:
            name: Only cloud accounts with exactly this name.
            state: Only cloud accounts in one of these states.
            tags: Only cloud accounts that have all of these tags, each written as `key:value` or `key`.
            filters: A Palette filter expression, such as `metadata.name=lab`. Join conditions with `AND` or `OR`,
                without spaces.
            order_by: The sort order, such as `metadata.name=1`. Use `-1` for descending order.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return AsyncPages(self._client, "CloudAccounts.summaries", {
            "name": name,
            "state": state,
            "tags": tags,
            "filters": filters,
            "order_by": order_by,
            "extra": extra,
        }, timeout)
