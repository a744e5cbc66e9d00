# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping
from datetime import timedelta
from typing import Any, Literal

from .. import palette
from .._calls import Calls, checked
from .._model import Model, other_name
from .._native import ANY
from .._pages import AsyncPages, Pages


NotificationActionType = Literal[
    "NotifyActionPacksUpdate",
    "NotifyActionClusterProfileUpdate",
    "NotifyActionPackRegistryUpdate",
    "NotifyActionClusterUpdate",
    "NotifyActionNone",
]
"""What a notification asks for. Mirrors `v1NotificationAction.actionType`.

A newer server may know more of them.

* `NotifyActionPacksUpdate`: To update packs.
* `NotifyActionClusterProfileUpdate`: To update a profile.
* `NotifyActionPackRegistryUpdate`: To read a registry again.
* `NotifyActionClusterUpdate`: To update a cluster.
* `NotifyActionNone`: Nothing.
"""


NotificationType = Literal["NotificationPackUpdate", "NotificationPackRegistryUpdate", "NotificationNone"]
"""What a notification is about. Mirrors `v1Notification.type`.

A newer server may know more of them.

* `NotificationPackUpdate`: Newer packs.
* `NotificationPackRegistryUpdate`: A registry that has newer packs.
* `NotificationNone`: Nothing in particular.
"""


class Notification(Model):
    """Something that waits for a decision. Mirrors `v1Notification`."""

    __slots__ = ()

    @property
    def action(self) -> NotificationAction | None:
        """What it asks for."""
        return self._get("action")

    @property
    def metadata(self) -> palette.Metadata:
        """Name and uid."""
        return self._get("metadata")

    @property
    def related_object(self) -> palette.Reference | None:
        """What it belongs to."""
        return self._get("related_object")

    @property
    def source(self) -> NotificationSource | None:
        """Who says so."""
        return self._get("source")

    @property
    def kind(self) -> NotificationType | None:
        """What it is about."""
        return self._get("kind")

    @other_name
    def type(self) -> NotificationType | None:
        """The same as `kind`."""
        return self.kind

    @other_name
    def name(self) -> str:
        """The same as `metadata.name`."""
        return self.metadata.name

    @other_name
    def uid(self) -> str:
        """The same as `metadata.uid`."""
        return self.metadata.uid


class NotificationAction(Model):
    """What a notification asks for. Mirrors `v1NotificationAction`."""

    __slots__ = ()

    @property
    def is_seen(self) -> bool:
        """Whether it has been seen."""
        return self._get("is_seen")

    @property
    def message(self) -> str:
        """What to do, for people."""
        return self._get("message")

    @property
    def kind(self) -> NotificationActionType | None:
        """What to do."""
        return self._get("kind")

    @property
    def events(self) -> dict[str, dict[str, str]]:
        """What it is about, by kind."""
        return self._get("events")

    @property
    def is_done(self) -> bool:
        """Whether it is settled."""
        return self._get("is_done")

    @property
    def is_info(self) -> bool:
        """Whether it only informs."""
        return self._get("is_info")

    @property
    def link(self) -> str:
        """The address to go on at."""
        return self._get("link")


class NotificationSource(Model):
    """Who tells. Mirrors `v1NotificationSource`."""

    __slots__ = ()

    @property
    def component(self) -> str:
        """The component."""
        return self._get("component")


class Notifications(Calls):
    """What waits for a decision, in the whole scope."""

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
    ) -> Pages[Notification]:
        """The notifications, page by page.

        Mirrors `GET /v1/notifications/`.

        Args:
            filters: A condition like `type=NotificationPackUpdate`; `AND` and `OR` stand without blanks.
            order_by: An order like `metadata.creationTimestamp=1`; `-1` means descending.
            fields: The fields to answer. All by default.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return Pages(self._client, "Notifications.list", {
            "filters": filters,
            "order_by": order_by,
            "fields": fields,
            "extra": extra,
        }, timeout)

    @checked
    def set_seen(self, uid: str | Notification, *, timeout: float | timedelta | None = None) -> None:
        """Marks one as seen.

        Mirrors `PATCH /v1/notifications/{uid}/ack`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such notification.
        """
        self._client.invoke("Notifications.set_seen", {"uid": uid}, timeout)

    @checked
    def set_done(self, uid: str | Notification, *, timeout: float | timedelta | None = None) -> None:
        """Marks one as settled.

        Mirrors `PATCH /v1/notifications/{uid}/done`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such notification.
        """
        self._client.invoke("Notifications.set_done", {"uid": uid}, timeout)


class AsyncNotifications(Calls):
    """What waits for a decision, in the whole scope."""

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
    ) -> AsyncPages[Notification]:
        """The notifications, page by page.

        Mirrors `GET /v1/notifications/`.

        Args:
            filters: A condition like `type=NotificationPackUpdate`; `AND` and `OR` stand without blanks.
            order_by: An order like `metadata.creationTimestamp=1`; `-1` means descending.
            fields: The fields to answer. All by default.
            extra: What this version has no argument for, by its name in the request.
            timeout: The longest time for each attempt, in seconds, instead of the client's.
        """
        return AsyncPages(self._client, "Notifications.list", {
            "filters": filters,
            "order_by": order_by,
            "fields": fields,
            "extra": extra,
        }, timeout)

    @checked
    async def set_seen(self, uid: str | Notification, *, timeout: float | timedelta | None = None) -> None:
        """Marks one as seen.

        Mirrors `PATCH /v1/notifications/{uid}/ack`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such notification.
        """
        await self._client.invoke("Notifications.set_seen", {"uid": uid}, timeout)

    @checked
    async def set_done(self, uid: str | Notification, *, timeout: float | timedelta | None = None) -> None:
        """Marks one as settled.

        Mirrors `PATCH /v1/notifications/{uid}/done`.

        Args:
            timeout: The longest time for each attempt, in seconds, instead of the client's.

        Raises:
            `NotFoundError` if there is no such notification.
        """
        await self._client.invoke("Notifications.set_done", {"uid": uid}, timeout)
