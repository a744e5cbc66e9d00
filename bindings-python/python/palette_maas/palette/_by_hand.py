"""Hand-written additions to the generated Palette client and models."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import timedelta
from typing import Any, Union

from .. import _client, _native, palette
from .._calls import checked
from .._model import Model
from .._typing import Self

Value = Union[str, int, float, bool, None]
Fields = Mapping[str, Union[Value, Sequence[Value]]]
"""Query parameters. A list value repeats the parameter, and `None` omits it."""


class _Scoped(_client._Connected):
    __slots__ = ()

    def project(self, name_or_uid: str | palette.Project | palette.ProjectDetails) -> Self:
        """Returns a client scoped to a project, given by name, UID or object. Closing either client closes both.

        A project name is resolved once, on the first call. That call raises `ScopeError` if the project does not exist.
        """
        return self._of(self._client.scoped(name_or_uid))

    def tenant(self) -> Self:
        """Returns a client scoped to the tenant. Closing either client closes both."""
        return self._of(self._client.scoped(None))


class Blocking(_Scoped, _client.Blocking):
    """Base class of the blocking Palette client, which adds `call()`, `project()` and `tenant()`."""

    __slots__ = ()

    @checked
    def call(
        self,
        method: str,
        path: str,
        *,
        query: Fields | None = None,
        body: Any = None,
        timeout: float | timedelta | None = None,
    ) -> Any:
        """Sends a raw request to any Palette endpoint, with the client's authentication, scope and retries.

        Raises the same errors as the typed methods.

        Args:
            method: The HTTP method.
            path: The path, including the API version: `/v1/spectroclusters/{uid}`.
            query: Query parameters.
            body: The request body, sent as JSON.
            timeout: Timeout for each attempt, in seconds. Overrides the client's timeout.

        Returns:
            The parsed JSON response, or `None` if the response has no body.
        """
        return self._client.call(method, path, {"query": query, "body": body}, timeout)


class Awaited(_Scoped, _client.Awaited):
    """Base class of the asyncio Palette client, which adds `call()`, `project()` and `tenant()`."""

    __slots__ = ()

    @checked
    async def call(
        self,
        method: str,
        path: str,
        *,
        query: Fields | None = None,
        body: Any = None,
        timeout: float | timedelta | None = None,
    ) -> Any:
        """Sends a raw request to any Palette endpoint. See `Client.call`."""
        return await self._client.call(method, path, {"query": query, "body": body}, timeout)


class NodePool(Model):
    """Base class of a Palette node pool, which adds `to_options()`."""

    __slots__ = ()

    def to_options(self) -> palette.NodePoolOptions:
        """Returns the pool's current settings as options that you can edit and pass to `NodePoolHandle.update`."""
        options: palette.NodePoolOptions = _native.node_pool_options(self)
        return options
