// Made by `make generate` from the definitions in palette-client.

import type { Many } from '../calls.js';
import type { Reference } from './metadata.js';
import type { Role } from './role.js';
import type { Workspace } from './workspace.js';

/** The workspace roles of a user or team in one project. Mirrors `v1ProjectsWorkspaces`. */
export interface ProjectWorkspaceRoles {
  /** The name of the project that contains the workspaces. */
  name: string;
  /** The UID of the project that contains the workspaces. */
  uid: string;
  /** The workspaces in the project, with the roles in each. */
  workspaces: WorkspaceRoles[];
}

/** The desired roles of a user or team in one workspace. Mirrors `v1WorkspaceRolesPatch`. */
export interface RolesInWorkspace {
  /** The UID of the workspace in which the roles apply. */
  uid: string | Pick<Workspace, 'metadata'> | WorkspaceRoles;
  /** The UIDs of the roles to assign in the workspace. */
  roles?: Many<string | Pick<Role, 'metadata'>> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The roles of a user or team in one workspace. Mirrors `v1WorkspacesRoles`. */
export interface WorkspaceRoles {
  /** The roles that are inherited from teams. */
  inherited_roles: Reference[];
  /** The name of the workspace in which the roles apply. */
  name: string;
  /** The roles that are assigned in the workspace. */
  roles: Reference[];
  /** The UID of the workspace in which the roles apply. */
  uid: string;
}

/** The desired workspace roles of a user or team. Mirrors `v1WorkspacesRolesPatch`. */
export interface WorkspaceRolesOptions {
  /** The complete list of workspaces and roles. An empty list removes all workspace roles. */
  workspaces?: Many<RolesInWorkspace> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}
