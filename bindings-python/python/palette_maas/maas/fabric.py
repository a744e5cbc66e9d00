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


class Fabric(Model):
    """A fabric: a group of interconnected switches that carry the same VLANs."""

    __slots__ = ()

    @property
    def id(self) -> int:
        """The ID of the fabric."""
        return self._get("id")

    @property
    def name(self) -> str:
        """The name of the fabric."""
        return self._get("name")

    @property
    def class_type(self) -> str | None:
        """A user-defined fabric class, such as `10g`."""
        return self._get("class_type")

    @property
    def vlans(self) -> list[maas.Vlan]:
        """The VLANs of the fabric."""
        return self._get("vlans")

    @property
    def resource_uri(self) -> str:
        """The API path of the fabric."""
        return self._get("resource_uri")


class Fabrics(Calls):
    """Manages fabrics. Identify a fabric by ID or name."""

    __slots__ = ()

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> List[Fabric]:
        """Lists all fabrics with their VLANs.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return self._client.invoke("Fabrics.list", {}, timeout)

    @checked
    def get(self, fabric: int | str | Fabric, *, timeout: float | timedelta | None = None) -> Fabric:
        """Gets a fabric.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such fabric.
        """
        return self._client.invoke("Fabrics.get", {"fabric": fabric}, timeout)

    @checked
    def create(
        self,
        *,
        name: str | None = None,
        description: str | None = None,
        class_type: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Fabric:
        """Creates a fabric with an untagged VLAN. Requires an administrator.

        Args:
            name: The name of the fabric. Default: `fabric-` followed by its ID.
            description: A description of the fabric.
            class_type: A user-defined fabric class, such as `10g`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` for a reserved name such as `fabric-1`.
        """
        return self._client.invoke("Fabrics.create", {
            "name": name,
            "description": description,
            "class_type": class_type,
            "extra": extra,
        }, timeout)

    @checked
    def update(
        self,
        fabric: int | str | Fabric,
        *,
        name: str | None = None,
        description: str | None = None,
        class_type: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Fabric:
        """Updates a fabric. Requires an administrator.

        Args:
            name: The name of the fabric. Default: `fabric-` followed by its ID.
            description: A description of the fabric.
            class_type: A user-defined fabric class, such as `10g`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such fabric.
        """
        return self._client.invoke("Fabrics.update", {
            "fabric": fabric,
            "name": name,
            "description": description,
            "class_type": class_type,
            "extra": extra,
        }, timeout)

    @checked
    def delete(self, fabric: int | str | Fabric, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a fabric that has no subnets or interfaces. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the fabric is still in use. The error lists what uses it.
        """
        return self._client.invoke("Fabrics.delete", {"fabric": fabric}, timeout)


class AsyncFabrics(Calls):
    """Manages fabrics. Identify a fabric by ID or name."""

    __slots__ = ()

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> List[Fabric]:
        """Lists all fabrics with their VLANs.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.
        """
        return await self._client.invoke("Fabrics.list", {}, timeout)

    @checked
    async def get(self, fabric: int | str | Fabric, *, timeout: float | timedelta | None = None) -> Fabric:
        """Gets a fabric.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such fabric.
        """
        return await self._client.invoke("Fabrics.get", {"fabric": fabric}, timeout)

    @checked
    async def create(
        self,
        *,
        name: str | None = None,
        description: str | None = None,
        class_type: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Fabric:
        """Creates a fabric with an untagged VLAN. Requires an administrator.

        Args:
            name: The name of the fabric. Default: `fabric-` followed by its ID.
            description: A description of the fabric.
            class_type: A user-defined fabric class, such as `10g`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` for a reserved name such as `fabric-1`.
        """
        return await self._client.invoke("Fabrics.create", {
            "name": name,
            "description": description,
            "class_type": class_type,
            "extra": extra,
        }, timeout)

    @checked
    async def update(
        self,
        fabric: int | str | Fabric,
        *,
        name: str | None = None,
        description: str | None = None,
        class_type: str | None = None,
        extra: Mapping[str, Any] | None = None,
        timeout: float | timedelta | None = None,
    ) -> Fabric:
        """Updates a fabric. Requires an administrator.

        Args:
            name: The name of the fabric. Default: `fabric-` followed by its ID.
            description: A description of the fabric.
            class_type: A user-defined fabric class, such as `10g`.
            extra: Additional request parameters that this version has no argument for.
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such fabric.
        """
        return await self._client.invoke("Fabrics.update", {
            "fabric": fabric,
            "name": name,
            "description": description,
            "class_type": class_type,
            "extra": extra,
        }, timeout)

    @checked
    async def delete(self, fabric: int | str | Fabric, *, timeout: float | timedelta | None = None) -> bool:
        """Deletes a fabric that has no subnets or interfaces. Returns whether it existed. Requires an administrator.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `BadRequestError` if the fabric is still in use. The error lists what uses it.
        """
        return await self._client.invoke("Fabrics.delete", {"fabric": fabric}, timeout)
