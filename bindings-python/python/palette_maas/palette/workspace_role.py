# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from .. import palette
from .._model import Model
from .._typing import NotRequired, TypedDict


class ProjectWorkspaceRoles(Model):
    """The workspace roles of a user or team in one project. Mirrors `v1ProjectsWorkspaces`."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The project's name."""
        return self._get("name")

    @property
    def uid(self) -> str:
        """The UID of the project."""
        return self._get("uid")

    @property
    def workspaces(self) -> list[WorkspaceRoles]:
        """The workspaces in the project, with the roles in each."""
        return self._get("workspaces")


class RolesInWorkspace(TypedDict):
    """The desired roles of a user or team in one workspace. Mirrors `v1WorkspaceRolesPatch`."""

    uid: str | palette.Workspace | WorkspaceRoles | palette.WorkspaceSummary
    """The UID of the workspace."""
    roles: NotRequired[str | Sequence[str]]
    """The UIDs of the roles."""
    extra: NotRequired[Mapping[str, Any]]
    """Additional request values that this version has no field for, keyed by their path in the request."""


class WorkspaceRoles(Model):
    """The roles of a user or team in one workspace. Mirrors `v1WorkspacesRoles`."""

    __slots__ = ()

    @property
    def inherited_roles(self) -> list[palette.Reference]:
        """The roles that are inherited from teams."""
        return self._get("inherited_roles")

    @property
    def name(self) -> str:
        """The workspace's name."""
        return self._get("name")

    @property
    def roles(self) -> list[palette.Reference]:
        """The assigned roles."""
        return self._get("roles")

    @property
    def uid(self) -> str:
        """The UID of the workspace."""
        return self._get("uid")
