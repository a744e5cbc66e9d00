# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

import builtins
from collections.abc import Mapping, Sequence
from datetime import timedelta
from typing import Any

from .._calls import Handle, checked
from .._listing import module_dir as _module_dir
from .._model import Model
from .._typing import NotRequired, TypedDict

__dir__ = _module_dir(__name__)


class Macro(Model):
    """A macro: a named value that cluster profiles can reference. Mirrors `v1Macro`."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The name of the macro."""
        return self._get("name")

    @property
    def value(self) -> str:
        """The value of the macro."""
        return self._get("value")


class MacroOptions(TypedDict):
    """A macro: a named value that cluster profiles can reference. Mirrors `v1Macro`."""

    name: str
    """The name of the macro."""
    value: NotRequired[str]
    """The value of the macro."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class ProjectMacros(Handle):
    """Manages the macros of one project."""

    __slots__ = ()

    _definition = "ProjectMacros"

    @property
    def project_uid(self) -> str:
        """The identifier of the `Project`."""
        return self._keys["project_uid"]

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> builtins.list[Macro]:
        """Lists all project macros.

        Calls `GET /v1/projects/{uid}/macros`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such project macro.
        """
        return self._client.invoke("ProjectMacros.list", {"project_uid": self.project_uid}, timeout)

    @checked
    def create(
        self,
        macros: Sequence[MacroOptions | Mapping[str, Any]],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Adds macros.

        Calls `POST /v1/projects/{uid}/macros`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such project macro.
        """
        self._client.invoke("ProjectMacros.create", {"project_uid": self.project_uid, "macros": macros}, timeout)

    @checked
    def update(
        self,
        macros: Sequence[MacroOptions | Mapping[str, Any]],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates the given macros. Other macros are kept.

        Calls `PATCH /v1/projects/{uid}/macros`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such project macro.
        """
        self._client.invoke("ProjectMacros.update", {"project_uid": self.project_uid, "macros": macros}, timeout)

    @checked
    def replace(
        self,
        macros: Sequence[MacroOptions | Mapping[str, Any]],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces all macros with the given list.

        To keep a value, read it with `ProjectMacros.list`, and pass it back with your edits.

        Calls `PUT /v1/projects/{uid}/macros`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such project macro.
        """
        self._client.invoke("ProjectMacros.replace", {"project_uid": self.project_uid, "macros": macros}, timeout)

    @checked
    def delete(
        self,
        macros: Sequence[MacroOptions | Mapping[str, Any]],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Removes macros.

        Calls `DELETE /v1/projects/{uid}/macros`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such project macro.
        """
        self._client.invoke("ProjectMacros.delete", {"project_uid": self.project_uid, "macros": macros}, timeout)


class AsyncProjectMacros(Handle):
    """Manages the macros of one project."""

    __slots__ = ()

    _definition = "ProjectMacros"

    @property
    def project_uid(self) -> str:
        """The identifier of the `Project`."""
        return self._keys["project_uid"]

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> builtins.list[Macro]:
        """Lists all project macros.

        Calls `GET /v1/projects/{uid}/macros`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such project macro.
        """
        return await self._client.invoke("ProjectMacros.list", {"project_uid": self.project_uid}, timeout)

    @checked
    async def create(
        self,
        macros: Sequence[MacroOptions | Mapping[str, Any]],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Adds macros.

        Calls `POST /v1/projects/{uid}/macros`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such project macro.
        """
        await self._client.invoke("ProjectMacros.create", {"project_uid": self.project_uid, "macros": macros}, timeout)

    @checked
    async def update(
        self,
        macros: Sequence[MacroOptions | Mapping[str, Any]],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates the given macros. Other macros are kept.

        Calls `PATCH /v1/projects/{uid}/macros`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such project macro.
        """
        await self._client.invoke("ProjectMacros.update", {"project_uid": self.project_uid, "macros": macros}, timeout)

    @checked
    async def replace(
        self,
        macros: Sequence[MacroOptions | Mapping[str, Any]],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces all macros with the given list.

        To keep a value, read it with `ProjectMacros.list`, and pass it back with your edits.

        Calls `PUT /v1/projects/{uid}/macros`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such project macro.
        """
        await self._client.invoke("ProjectMacros.replace", {"project_uid": self.project_uid, "macros": macros}, timeout)

    @checked
    async def delete(
        self,
        macros: Sequence[MacroOptions | Mapping[str, Any]],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Removes macros.

        Calls `DELETE /v1/projects/{uid}/macros`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such project macro.
        """
        await self._client.invoke("ProjectMacros.delete", {"project_uid": self.project_uid, "macros": macros}, timeout)


class TenantMacros(Handle):
    """Manages the macros of the tenant."""

    __slots__ = ()

    _definition = "TenantMacros"

    @property
    def tenant_uid(self) -> str:
        """The object's identifier."""
        return self._keys["tenant_uid"]

    @checked
    def list(self, *, timeout: float | timedelta | None = None) -> builtins.list[Macro]:
        """Lists all tenant macros.

        Calls `GET /v1/tenants/{tenantUid}/macros`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant macro.
        """
        return self._client.invoke("TenantMacros.list", {"tenant_uid": self.tenant_uid}, timeout)

    @checked
    def create(
        self,
        macros: Sequence[MacroOptions | Mapping[str, Any]],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Adds macros.

        Calls `POST /v1/tenants/{tenantUid}/macros`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant macro.
        """
        self._client.invoke("TenantMacros.create", {"tenant_uid": self.tenant_uid, "macros": macros}, timeout)

    @checked
    def update(
        self,
        macros: Sequence[MacroOptions | Mapping[str, Any]],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates the given macros. Other macros are kept.

        Calls `PATCH /v1/tenants/{tenantUid}/macros`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant macro.
        """
        self._client.invoke("TenantMacros.update", {"tenant_uid": self.tenant_uid, "macros": macros}, timeout)

    @checked
    def replace(
        self,
        macros: Sequence[MacroOptions | Mapping[str, Any]],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces all macros with the given list.

        To keep a value, read it with `TenantMacros.list`, and pass it back with your edits.

        Calls `PUT /v1/tenants/{tenantUid}/macros`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant macro.
        """
        self._client.invoke("TenantMacros.replace", {"tenant_uid": self.tenant_uid, "macros": macros}, timeout)

    @checked
    def delete(
        self,
        macros: Sequence[MacroOptions | Mapping[str, Any]],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Removes macros.

        Calls `DELETE /v1/tenants/{tenantUid}/macros`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant macro.
        """
        self._client.invoke("TenantMacros.delete", {"tenant_uid": self.tenant_uid, "macros": macros}, timeout)


class AsyncTenantMacros(Handle):
    """Manages the macros of the tenant."""

    __slots__ = ()

    _definition = "TenantMacros"

    @property
    def tenant_uid(self) -> str:
        """The object's identifier."""
        return self._keys["tenant_uid"]

    @checked
    async def list(self, *, timeout: float | timedelta | None = None) -> builtins.list[Macro]:
        """Lists all tenant macros.

        Calls `GET /v1/tenants/{tenantUid}/macros`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant macro.
        """
        return await self._client.invoke("TenantMacros.list", {"tenant_uid": self.tenant_uid}, timeout)

    @checked
    async def create(
        self,
        macros: Sequence[MacroOptions | Mapping[str, Any]],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Adds macros.

        Calls `POST /v1/tenants/{tenantUid}/macros`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant macro.
        """
        await self._client.invoke("TenantMacros.create", {"tenant_uid": self.tenant_uid, "macros": macros}, timeout)

    @checked
    async def update(
        self,
        macros: Sequence[MacroOptions | Mapping[str, Any]],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Updates the given macros. Other macros are kept.

        Calls `PATCH /v1/tenants/{tenantUid}/macros`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant macro.
        """
        await self._client.invoke("TenantMacros.update", {"tenant_uid": self.tenant_uid, "macros": macros}, timeout)

    @checked
    async def replace(
        self,
        macros: Sequence[MacroOptions | Mapping[str, Any]],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Replaces all macros with the given list.

        To keep a value, read it with `TenantMacros.list`, and pass it back with your edits.

        Calls `PUT /v1/tenants/{tenantUid}/macros`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant macro.
        """
        await self._client.invoke("TenantMacros.replace", {"tenant_uid": self.tenant_uid, "macros": macros}, timeout)

    @checked
    async def delete(
        self,
        macros: Sequence[MacroOptions | Mapping[str, Any]],
        *,
        timeout: float | timedelta | None = None,
    ) -> None:
        """Removes macros.

        Calls `DELETE /v1/tenants/{tenantUid}/macros`.

        Args:
            timeout: Maximum time for each attempt, in seconds. Overrides the client's timeout.

        Raises:
            `NotFoundError` if there is no such tenant macro.
        """
        await self._client.invoke("TenantMacros.delete", {"tenant_uid": self.tenant_uid, "macros": macros}, timeout)
