# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, Literal

from .._listing import module_dir as _module_dir
from .._typing import NotRequired, TypedDict

__dir__ = _module_dir(__name__)


AlertChannelType = Literal["email", "app", "http"]
"""The delivery method of an alert channel. Mirrors `v1Channel.type`.

A newer server may return other values.

* `email`: Sends alerts by email.
* `app`: Shows a notification in the Palette console.
* `http`: Sends alerts as HTTP requests to a webhook.
"""


class AlertChannelOptions(TypedDict):
    """An alert channel: the recipients of an alert and the delivery method. Mirrors `v1Channel`."""

    kind: AlertChannelType
    """The delivery method: email, console notification or webhook."""
    is_active: NotRequired[bool]
    """Whether the channel is active. Default: true."""
    all_users: NotRequired[bool]
    """Whether to notify all users of the project."""
    identifiers: NotRequired[str | Sequence[str]]
    """The email addresses to notify."""
    url: NotRequired[str]
    """The URL of the webhook that receives the alerts."""
    method: NotRequired[str]
    """The HTTP method of the webhook request, such as `POST`."""
    headers: NotRequired[Mapping[str, str]]
    """The HTTP headers of the webhook request."""
    body: NotRequired[str]
    """The body of the webhook request."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""
