# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import Any, Literal

from .. import palette
from .._calls import Calls, checked
from .._listing import module_dir as _module_dir
from .._model import Model, other_name
from .._native import ANY
from .._pages import AsyncPages, Pages

__dir__ = _module_dir(__name__)


NotificationActionType = Literal[
    "NotifyActionPacksUpdate",
    "NotifyActionClusterProfileUpdate",
    "NotifyActionPackRegistryUpdate",
    "NotifyActionClusterUpdate",
    "NotifyActionNone",
]
"""The action that a notification requests. Mirrors `v1NotificationAction.actionType`.

A newer server may return other values.

* `NotifyActionPacksUpdate`: The notification asks you to update packs.
* `NotifyActionClusterProfileUpdate`: The notification asks you to update a cluster profile.
* `NotifyActionPackRegistryUpdate`: The notification asks you to synchronize a pack registry.
* `NotifyActionClusterUpdate`: The notification asks you to update a cluster.
* `NotifyActionNone`: The notification needs no action.
"""


NotificationType = Literal["NotificationPackUpdate", "NotificationPackRegistryUpdate", "NotificationNone"]
"""The kind of update that a Palette notification announces. Mirrors `v1Notification.type`.

A newer server may return other values.

* `NotificationPackUpdate`: Newer pack versions are available.
* `NotificationPackRegistryUpdate`: A registry has newer packs.
* `NotificationNone`: The notification does not announce a pack or registry update.
"""


class Notification(Model):
    """A Palette notification that may need a decision, such as a pack update. Mirrors `v1Notification`."""

    __slots__ = ()

    @property
    def action(self) -> NotificationAction | None:
        """The action that the notification requests."""
        return self._get("action")

    @property
    def metadata(self) -> palette.Metadata:
        """The notification's metadata, including its name and UID."""
        return self._get("metadata")

    @property
    def related_object(self) -> palette.Reference | None:
        """The resource that the notification belongs to."""
        return self._get("related_object")

    @property
    def source(self) -> NotificationSource | None:
        """The component that reported the notification."""
        return self._get("source")

    @property
    def kind(self) -> NotificationType | None:
        """The type of update that the notification announces."""
        return self._get("kind")

    @other_name
    def tags(self) -> list[str]:
        """The tags, each as `key` or `key:value`."""
        return self._get("tags")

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

    @other_name
    def created_at(self) -> datetime | None:
        """The same as `metadata.creation_timestamp`."""
        return self.metadata.creation_timestamp


class NotificationAction(Model):
    """The action that a notification requests, and its status. Mirrors `v1NotificationAction`."""

    __slots__ = ()

    @property
    def is_seen(self) -> bool:
        """Whether the notification has been acknowledged."""
        return self._get("is_seen")

    @property
    def message(self) -> str:
        """A human-readable description of the requested action."""
        return self._get("message")

    @property
    def kind(self) -> NotificationActionType | None:
        """The type of the requested action."""
        return self._get("kind")

    @property
    def events(self) -> dict[str, dict[str, str]]:
        """The events that triggered the notification, grouped by kind."""
        return self._get("events")

    @property
    def is_done(self) -> bool:
        """Whether the notification has been resolved."""
        return self._get("is_done")

    @property
    def is_info(self) -> bool:
        """Whether the notification is only informational."""
        return self._get("is_info")

    @property
    def link(self) -> str:
        """A link to the page where you can take the action."""
        return self._get("link")


class NotificationSource(Model):
    """The component that raised a notification. Mirrors `v1NotificationSource`."""

    __slots__ = ()

    @property
    def component(self) -> str:
        """The name of the reporting component."""
        return self._get("component")


class Notifications(Calls):
    """Manages the notifications in the client's project or tenant."""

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
        """Lists the notifications, one page at a time.

        Calls `GET /v1/notifications/`.

        Args:
            filters: A Palette filter expression, such as `type=NotificationPackUpdate`. Join conditions with `AND` or
                `OR`, without spaces.
            order_by: The sort order, such as `metadata.creationTimestamp=1`. Use `-1` for descending order.
            fields: The fields to include in the response. Default: all fields.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return Pages(self._client, "Notifications.list", {
            "filters": filters,
            "order_by": order_by,
            "fields": fields,
            "extra": extra,
        }, timeout)

    @checked
    def set_seen(self, uid: str | Notification, *, timeout: float | timedelta | None = None) -> None:
        """Marks a notification as acknowledged.

        Calls `PATCH /v1/notifications/{uid}/ack`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such notification.
        """
        self._client.invoke("Notifications.set_seen", {"uid": uid}, timeout)

    @checked
    def set_done(self, uid: str | Notification, *, timeout: float | timedelta | None = None) -> None:
        """Marks a notification as resolved.

        Calls `PATCH /v1/notifications/{uid}/done`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such notification.
        """
        self._client.invoke("Notifications.set_done", {"uid": uid}, timeout)


class AsyncNotifications(Calls):
    """Manages the notifications in the client's project or tenant."""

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
        """Lists the notifications, one page at a time.

        Calls `GET /v1/notifications/`.

        Args:
            filters: A Palette filter expression, such as `type=NotificationPackUpdate`. Join conditions with `AND` or
                `OR`, without spaces.
            order_by: The sort order, such as `metadata.creationTimestamp=1`. Use `-1` for descending order.
            fields: The fields to include in the response. Default: all fields.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return AsyncPages(self._client, "Notifications.list", {
            "filters": filters,
            "order_by": order_by,
            "fields": fields,
            "extra": extra,
        }, timeout)

    @checked
    async def set_seen(self, uid: str | Notification, *, timeout: float | timedelta | None = None) -> None:
        """Marks a notification as acknowledged.

        Calls `PATCH /v1/notifications/{uid}/ack`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such notification.
        """
        await self._client.invoke("Notifications.set_seen", {"uid": uid}, timeout)

    @checked
    async def set_done(self, uid: str | Notification, *, timeout: float | timedelta | None = None) -> None:
        """Marks a notification as resolved.

        Calls `PATCH /v1/notifications/{uid}/done`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such notification.
        """
        await self._client.invoke("Notifications.set_done", {"uid": uid}, timeout)
