"""Hand-written additions to the generated MAAS client and models."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from datetime import timedelta
from typing import Union

from .. import _client, maas
from .._calls import checked
from .._model import Model
from .._native import Response

Value = Union[str, int, float, bool, None]
Fields = Mapping[str, Union[Value, Sequence[Value]]]
"""Query or form parameters. A list value repeats the parameter, and `None` omits it."""


class Blocking(_client.Blocking):
    """Base class of the blocking MAAS client, which adds `call()`."""

    __slots__ = ()

    @checked
    def call(
        self,
        method: str,
        path: str,
        *,
        query: Fields | None = None,
        form: Fields | None = None,
        body: str | bytes | None = None,
        content_type: str | None = None,
        timeout: float | timedelta | None = None,
    ) -> Response:
        """Sends a raw request to any MAAS endpoint, with the client's authentication, retries and error handling.

        If the outcome of a request is unknown, GET, PUT and DELETE are retried, but POST is not.

        Args:
            method: The HTTP method.
            path: The path relative to the API base URL, with the trailing slash: `tags/`, `machines/p77gwg/`.
            query: Query parameters. Put the name of a MAAS operation in `op`.
            form: Form fields, which most MAAS operations expect.
            body: A raw request body, for endpoints that do not take a form.
            content_type: The content type of `body`. Default: `application/octet-stream`.
            timeout: Timeout for each attempt, in seconds. Overrides the client's timeout.
        """
        content = {"query": query, "form": form, "body": body, "content_type": content_type}
        return self._client.call(method, path, content, timeout)


class Awaited(_client.Awaited):
    """Base class of the asyncio MAAS client, which adds `call()`."""

    __slots__ = ()

    @checked
    async def call(
        self,
        method: str,
        path: str,
        *,
        query: Fields | None = None,
        form: Fields | None = None,
        body: str | bytes | None = None,
        content_type: str | None = None,
        timeout: float | timedelta | None = None,
    ) -> Response:
        """Sends a raw request to any MAAS endpoint. See `Client.call`."""
        content = {"query": query, "form": form, "body": body, "content_type": content_type}
        return await self._client.call(method, path, content, timeout)


class Event(Model):
    """Base class of a MAAS event, which prints as one log line."""

    __slots__ = ()

    def _shown(self) -> list[str]:
        time = f"{self['created']:%H:%M:%S}" if self["created"] else ""
        words = [time, self["hostname"], self["kind"]]
        if self["description"]:
            words.append(repr(self["description"]))
        return [" ".join(filter(None, words))]


class EventPage(Model):
    """Base class of a page of MAAS events. Iterating over the page yields its events."""

    __slots__ = ()

    def __iter__(self) -> Iterator[maas.Event]:
        return iter(self["events"])

    def __len__(self) -> int:
        return len(self["events"])

    def _shown(self) -> list[str]:
        return [repr(event) for event in self]
