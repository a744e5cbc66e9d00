# Written by `make generate` from the definitions of the calls.

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from .. import palette
from .._listing import module_dir as _module_dir
from .._model import Model
from .._typing import NotRequired, TypedDict

__dir__ = _module_dir(__name__)


class ProjectWorkspaceRoles(Model):
    """The workspace roles of a user or team in one project. Mirrors `v1ProjectsWorkspaces`."""

    __slots__ = ()

    @property
    def name(self) -> str:
        """The name of the project that contains the workspaces."""
        return self._get("name")

    @property
    def uid(self) -> str:
        """The UID of the project that contains the workspaces."""
        return self._get("uid")

    @property
    def workspaces(self) -> list[WorkspaceRoles]:
        """The workspaces in the project, with the roles in each."""
        return self._get("workspaces")


class RolesInWorkspace(TypedDict):
    """The desired roles of a user or team in one workspace. Mirrors `v1WorkspaceRolesPatch`."""

    uid: str | palette.Workspace | WorkspaceRoles | palette.WorkspaceSummary
    """The UID of the workspace in which the roles apply."""
    roles: NotRequired[str | palette.Role | Sequence[str | palette.Role]]
    """The UIDs of the roles to assign in the workspace."""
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
        """The name of the workspace in which the roles apply."""
        return self._get("name")

    @property
    def roles(self) -> list[palette.Reference]:
        """The roles that are assigned in the workspace."""
        return self._get("roles")

    @property
    def uid(self) -> str:
        """The UID of the workspace in which the roles apply."""
        return self._get("uid")
