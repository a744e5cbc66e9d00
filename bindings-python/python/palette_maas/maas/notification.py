# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping
from datetime import timedelta
from typing import Any, Literal

from .. import maas
from .._calls import Calls, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model

__dir__ = _module_dir(__name__)


NotificationCategory = Literal["error", "warning", "success", "info"]
"""The severity of a notification.

A newer server may return other values.

* `error`: An error notification.
* `warning`: A warning notification.
* `success`: A notification that an operation succeeded.
* `info`: An informational notification.
"""


class Notification(Model):
    """A notification that is shown in the MAAS web UI."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The ID of the notification."""
        return self._get("id")

    @property
    def ident(self) -> str | None:
        """An identifier chosen by the creator of the notification."""
        return self._get("ident")

    @property
    def message(self) -> str:
        """The message text. `{name}` placeholders are filled from `context`."""
        return self._get("message")

    @property
    def context(self) -> dict[str, Any]:
        """The values for the placeholders in the message."""
        return self._get("context")

    @property
    def category(self) -> NotificationCategory:
        """The severity of the notification."""
        return self._get("category")

    @property
    def user(self) -> maas.User | None:
        """The user who sees the notification, if it targets one user."""
        return self._get("user")

    @property
    def users(self) -> bool:
        """Whether the notification is shown to all users."""
        return self._get("users")

    @property
    def admins(self) -> bool:
        """Whether the notification is shown to all admins."""
        return self._get("admins")

    @property
    def dismissable(self) -> bool:
        """Whether users can dismiss the notification."""
        return self._get("dismissable")

    @property
    def resource_uri(self) -> str:
        """The API path of the notification."""
        return self._get("resource_uri")


class Notifications(Calls):
    """Manages notifications in the MAAS web UI."""

    __slots__ = ()

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[Notification]:
        """Lists the notifications that are visible to you.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("Notifications.list", {}, timeout)

    @checked
    def get(self, notification: int | Notification, *, timeout: float | timedelta | None = None) -> Notification:
        """Gets a notification.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such notification.
        """
        return self._client.invoke("Notifications.get", {"notification": notification}, timeout)

    @checked
    def create(
        self,
        message: str,
        *,
        ident: str | None = None,
        context: Mapping[str, Any] | None = None,
        category: NotificationCategory | None = None,
        user: int | None = None,
        users: bool | None = None,
        admins: bool | None = None,
        dismissable: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Notification:
        """Creates a notification. Requires an administrator.

        Args:
            ident: An identifier chosen by the creator of the notification.
            context: The values for `{name}` placeholders in the message.
            category: The severity of the notification.
            user: The ID of the user to show the notification to.
            users: Whether the notification is shown to all users.
            admins: Whether the notification is shown to all admins.
            dismissable: Whether users can dismiss the notification. Default: true.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("Notifications.create", {
            "message": message,
            "ident": ident,
            "context": context,
            "category": category,
            "user": user,
            "users": users,
            "admins": admins,
            "dismissable": dismissable,
            "extra": extra,
        }, timeout)

    @checked
    def update(
        self,
        notification: int | Notification,
        *,
        message: str | None = None,
        ident: str | None = None,
        context: Mapping[str, Any] | None = None,
        category: NotificationCategory | None = None,
        user: int | None = None,
        users: bool | None = None,
        admins: bool | None = None,
        dismissable: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Notification:
        """Updates a notification. Requires admin permissions.

        Args:
            message: The text of the notification.
            ident: An identifier chosen by the creator of the notification.
            context: The values for `{name}` placeholders in the message.
            category: The severity of the notification.
            user: The ID of the user to show the notification to.
            users: Whether the notification is shown to all users.
            admins: Whether the notification is shown to all admins.
            dismissable: Whether users can dismiss the notification.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the notification does not exist.
        """
        return self._client.invoke("Notifications.update", {
            "notification": notification,
            "message": message,
            "ident": ident,
            "context": context,
            "category": category,
            "user": user,
            "users": users,
            "admins": admins,
            "dismissable": dismissable,
            "extra": extra,
        }, timeout)

    @checked
    def dismiss(self, notification: int | Notification, *, timeout: float | timedelta | None = None) -> None:
        """Dismisses a notification for the current user.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `ServerError` if the notification cannot be dismissed.
        """
        self._client.invoke("Notifications.dismiss", {"notification": notification}, timeout)

    @checked
    def delete(self, notification: int | Notification, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a notification. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such notification.
        """
        return self._client.invoke("Notifications.delete", {"notification": notification}, timeout)


class AsyncNotifications(Calls):
    """Manages notifications in the MAAS web UI."""

    __slots__ = ()

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[Notification]:
        """Lists the notifications that are visible to you.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("Notifications.list", {}, timeout)

    @checked
    async def get(self, notification: int | Notification, *, timeout: float | timedelta | None = None) -> Notification:
        """Gets a notification.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such notification.
        """
        return await self._client.invoke("Notifications.get", {"notification": notification}, timeout)

    @checked
    async def create(
        self,
        message: str,
        *,
        ident: str | None = None,
        context: Mapping[str, Any] | None = None,
        category: NotificationCategory | None = None,
        user: int | None = None,
        users: bool | None = None,
        admins: bool | None = None,
        dismissable: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Notification:
        """Creates a notification. Requires an administrator.

        Args:
            ident: An identifier chosen by the creator of the notification.
            context: The values for `{name}` placeholders in the message.
            category: The severity of the notification.
            user: The ID of the user to show the notification to.
            users: Whether the notification is shown to all users.
            admins: Whether the notification is shown to all admins.
            dismissable: Whether users can dismiss the notification. Default: true.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("Notifications.create", {
            "message": message,
            "ident": ident,
            "context": context,
            "category": category,
            "user": user,
            "users": users,
            "admins": admins,
            "dismissable": dismissable,
            "extra": extra,
        }, timeout)

    @checked
    async def update(
        self,
        notification: int | Notification,
        *,
        message: str | None = None,
        ident: str | None = None,
        context: Mapping[str, Any] | None = None,
        category: NotificationCategory | None = None,
        user: int | None = None,
        users: bool | None = None,
        admins: bool | None = None,
        dismissable: bool | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Notification:
        """Updates a notification. Requires admin permissions.

        Args:
            message: The text of the notification.
            ident: An identifier chosen by the creator of the notification.
            context: The values for `{name}` placeholders in the message.
            category: The severity of the notification.
            user: The ID of the user to show the notification to.
            users: Whether the notification is shown to all users.
            admins: Whether the notification is shown to all admins.
            dismissable: Whether users can dismiss the notification.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if the notification does not exist.
        """
        return await self._client.invoke("Notifications.update", {
            "notification": notification,
            "message": message,
            "ident": ident,
            "context": context,
            "category": category,
            "user": user,
            "users": users,
            "admins": admins,
            "dismissable": dismissable,
            "extra": extra,
        }, timeout)

    @checked
    async def dismiss(self, notification: int | Notification, *, timeout: float | timedelta | None = None) -> None:
        """Dismisses a notification for the current user.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `ServerError` if the notification cannot be dismissed.
        """
        await self._client.invoke("Notifications.dismiss", {"notification": notification}, timeout)

    @checked
    async def delete(self, notification: int | Notification, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a notification. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such notification.
        """
        return await self._client.invoke("Notifications.delete", {"notification": notification}, timeout)
