# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping
from datetime import timedelta
from typing import Any

from .. import maas
from .._calls import Calls, checked
from .._list import List
from .._listing import module_dir as _module_dir
from .._model import Model

__dir__ = _module_dir(__name__)


class StaticRoute(Model):
    """A static route that MAAS configures on the machines in a subnet."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The ID of the static route."""
        return self._get("id")

    @property
    def source(self) -> maas.Subnet | None:
        """The source subnet. Machines with an address in this subnet get the route."""
        return self._get("source")

    @property
    def destination(self) -> maas.Subnet | None:
        """The subnet that the route leads to."""
        return self._get("destination")

    @property
    def gateway_ip(self) -> str:
        """The gateway's address on the source subnet."""
        return self._get("gateway_ip")

    @property
    def metric(self) -> int:
        """The route metric. Routes with lower values are preferred."""
        return self._get("metric")

    @property
    def resource_uri(self) -> str:
        """The API path of the static route."""
        return self._get("resource_uri")


class StaticRoutes(Calls):
    """Manages static routes between subnets."""

    __slots__ = ()

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[StaticRoute]:
        """Lists all static routes.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("StaticRoutes.list", {}, timeout)

    @checked
    def get(self, static_route: int | StaticRoute, *, timeout: float | timedelta | None = None) -> StaticRoute:
        """Gets a static route.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such static route.
        """
        return self._client.invoke("StaticRoutes.get", {"static_route": static_route}, timeout)

    @checked
    def create(
        self,
        source: int | str | maas.Subnet,
        destination: int | str | maas.Subnet,
        gateway_ip: str,
        *,
        metric: int | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> StaticRoute:
        """Creates a static route from a source subnet to a destination subnet. The gateway must be in the source
        subnet. Requires an administrator.

        Args:
            metric: The route metric. Routes with lower values are preferred.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the gateway is not on the source subnet.
        """
        return self._client.invoke("StaticRoutes.create", {
            "source": source,
            "destination": destination,
            "gateway_ip": gateway_ip,
            "metric": metric,
            "extra": extra,
        }, timeout)

    @checked
    def update(
        self,
        static_route: int | StaticRoute,
        *,
        source: int | str | maas.Subnet | None = None,
        destination: int | str | maas.Subnet | None = None,
        gateway_ip: str | None = None,
        metric: int | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> StaticRoute:
        """Updates a static route. Requires an administrator.

        Args:
            source: The source subnet. Machines with an address in this subnet get the route.
            destination: The subnet that the route leads to.
            gateway_ip: The gateway's address on the source subnet.
            metric: The route metric. Routes with lower values are preferred.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such static route.
        """
        return self._client.invoke("StaticRoutes.update", {
            "static_route": static_route,
            "source": source,
            "destination": destination,
            "gateway_ip": gateway_ip,
            "metric": metric,
            "extra": extra,
        }, timeout)

    @checked
    def delete(self, static_route: int | StaticRoute, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a static route. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such static route.
        """
        return self._client.invoke("StaticRoutes.delete", {"static_route": static_route}, timeout)


class AsyncStaticRoutes(Calls):
    """Manages static routes between subnets."""

    __slots__ = ()

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[StaticRoute]:
        """Lists all static routes.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("StaticRoutes.list", {}, timeout)

    @checked
    async def get(self, static_route: int | StaticRoute, *, timeout: float | timedelta | None = None) -> StaticRoute:
        """Gets a static route.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such static route.
        """
        return await self._client.invoke("StaticRoutes.get", {"static_route": static_route}, timeout)

    @checked
    async def create(
        self,
        source: int | str | maas.Subnet,
        destination: int | str | maas.Subnet,
        gateway_ip: str,
        *,
        metric: int | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> StaticRoute:
        """Creates a static route from a source subnet to a destination subnet. The gateway must be in the source
        subnet. Requires an administrator.

        Args:
            metric: The route metric. Routes with lower values are preferred.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the gateway is not on the source subnet.
        """
        return await self._client.invoke("StaticRoutes.create", {
            "source": source,
            "destination": destination,
            "gateway_ip": gateway_ip,
            "metric": metric,
            "extra": extra,
        }, timeout)

    @checked
    async def update(
        self,
        static_route: int | StaticRoute,
        *,
        source: int | str | maas.Subnet | None = None,
        destination: int | str | maas.Subnet | None = None,
        gateway_ip: str | None = None,
        metric: int | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> StaticRoute:
        """Updates a static route. Requires an administrator.

        Args:
            source: The source subnet. Machines with an address in this subnet get the route.
            destination: The subnet that the route leads to.
            gateway_ip: The gateway's address on the source subnet.
            metric: The route metric. Routes with lower values are preferred.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such static route.
        """
        return await self._client.invoke("StaticRoutes.update", {
            "static_route": static_route,
            "source": source,
            "destination": destination,
            "gateway_ip": gateway_ip,
            "metric": metric,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(self, static_route: int | StaticRoute, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a static route. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such static route.
        """
        return await self._client.invoke("StaticRoutes.delete", {"static_route": static_route}, timeout)
