// Made by `make generate` from the definitions in palette-client.

import { type AnyCase, type CallOptions, Calls, type Many, type Pages, definite } from '../calls.js';
import type { Scope } from './cluster_profile.js';
import type { Metadata, Reference } from './metadata.js';
import type { Project } from './project.js';
import type { TagFilterSummary } from './tag_filter.js';
import type { ProjectWorkspaceRoles } from './workspace_role.js';

/**
 * Whether a role is built in or user-defined. Mirrors `v1RoleSpec.type`.
 *
 * A newer server may return other values.
 */
export const RoleOrigin = {
  /** A role that is built into Palette. */
  System: 'system',
  /** A custom role that a user created. */
  User: 'user',
} as const;
export type RoleOrigin = (typeof RoleOrigin)[keyof typeof RoleOrigin];

/** A group of related Palette permissions. Mirrors `v1Permission`. */
export interface Permission {
  /** The name of the permission group. */
  name: string;
  /** The permissions, such as `cluster.create`. */
  permissions: string[];
  /** The scope that the permission group applies to. */
  scope: Scope | null;
}

/** The roles of a user or a team in one project. Mirrors `v1UidRoleSummary`. */
export interface ProjectRoles {
  /** The roles that are inherited from teams. */
  inherited_roles: Reference[];
  /** The name of the project in which the roles apply. */
  name: string;
  /** The roles that are assigned in the project. */
  roles: Reference[];
  /** The UID of the project in which the roles apply. */
  uid: string;
}

/** The roles of a user or a team in all projects. Mirrors `v1ProjectRolesPatch`. */
export interface ProjectRolesOptions {
  /** The complete list of projects and roles. An empty list removes all project roles. */
  projects?: Many<RolesInProject> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/**
 * An assignment of resource roles, which apply only to resources that match tag filters. Mirrors
 * `v1ResourceRolesEntity`.
 */
export interface ResourceRoles {
  /** The tag filters that select the resources. */
  filter_refs: Reference[];
  /** The projects that the roles apply to. */
  project_uids: Reference[];
  /** The roles that are assigned for the matching resources. */
  roles: Reference[];
  /** The UID of the role assignment. */
  uid: string;
}

/**
 * An assignment of resource roles, which apply only to resources that match tag filters. Mirrors
 * `v1ResourceRolesUpdateEntity`.
 */
export interface ResourceRolesOptions {
  /** The UIDs of the tag filters that select the resources. */
  filter_uids?: Many<string | Pick<TagFilterSummary, 'metadata'>> | undefined;
  /** The UIDs of the projects that the roles apply to. */
  project_uids?: Many<string | Pick<Project, 'metadata'> | ProjectRoles | ProjectWorkspaceRoles> | undefined;
  /** The UIDs of the roles to assign for the matching resources. */
  roles?: Many<string | Pick<Role, 'metadata'>> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A Palette role: a named set of permissions. Mirrors `v1Role`. */
export interface Role {
  /** The role's metadata, including its name and UID. */
  metadata: Metadata;
  /** The specification of the role. */
  spec: RoleSpec;
  /** The current status of the role. */
  status: RoleStatus;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
}

/** Filter and sort options for listing roles. */
export interface RoleFilter {
  /** A Palette filter expression, such as `metadata.name=lab`. Join conditions with `AND` or `OR`, without spaces. */
  filters?: string;
  /** The sort order, such as `metadata.name=1`. Use `-1` for descending order. */
  order_by?: string;
  /** The fields to include in the response. Default: all fields. */
  fields?: string;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The desired configuration of a role. Mirrors `v1Role`. */
export interface RoleOptions {
  /** The annotations of the role. */
  annotations?: Record<string, string> | undefined;
  /** The labels of the role. The Palette console shows them as tags. */
  labels?: Record<string, string> | undefined;
  /** The name of the role. */
  name: string;
  /** The permissions that the role grants, such as `cluster.create`. */
  permissions?: Many<string> | undefined;
  /** The scope that the role applies to. */
  scope?: Scope | undefined;
  /** Whether the role is built in or user-defined. Default: user-defined. */
  origin?: RoleOrigin | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The permissions and scope of a role. Mirrors `v1RoleSpec`. */
export interface RoleSpec {
  /** The permissions that the role grants, such as `cluster.create`. */
  permissions: string[];
  /** The scope that the role applies to. */
  scope: Scope | null;
  /** Whether the role is built in or user-defined. */
  origin: RoleOrigin | null;
  /** Alias of `origin`. This property is not enumerable. */
  readonly type: RoleOrigin | null;
}

/** The status of a role. Mirrors `v1RoleStatus`. */
export interface RoleStatus {
  /** Whether the role is enabled. */
  is_enabled: boolean;
}

/** The roles of a user or a team in one project. Mirrors `v1ProjectRolesPatch.projects`. */
export interface RolesInProject {
  /** The UID of the project in which the roles apply. */
  project_uid: string | Pick<Project, 'metadata'> | ProjectRoles | ProjectWorkspaceRoles;
  /** The UIDs of the roles to assign in the project. */
  roles?: Many<string | Pick<Role, 'metadata'>> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Manages roles. */
export class Roles extends Calls {
  /**
   * Lists the roles, one page at a time.
   *
   * Calls `GET /v1/roles`.
   *
   * @throws The errors that any API call can return.
   */
  list(filter?: AnyCase<RoleFilter> & CallOptions, call?: CallOptions): Pages<Role> {
    return this._pages('Roles.list', {}, () => definite(filter), call);
  }

  /**
   * Gets a role.
   *
   * Calls `GET /v1/roles/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such role.
   */
  async get(uid: string | Pick<Role, 'metadata'>, call?: CallOptions): Promise<Role> {
    return this._value('Roles.get', { uid }, {}, call);
  }

  /**
   * Creates a role and returns its UID.
   *
   * Calls `POST /v1/roles`.
   *
   * @throws The errors that any API call can return.
   */
  async create(options: RoleOptions & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('Roles.create', {}, options, call);
  }

  /**
   * Updates a role.
   *
   * The settings that you omit keep their values.
   *
   * Calls `PUT /v1/roles/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such role.
   */
  async update(uid: string | Pick<Role, 'metadata'>, options: RoleOptions & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('Roles.update', { uid }, options, call);
  }

  /**
   * Deletes a role.
   *
   * Calls `DELETE /v1/roles/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such role.
   */
  async delete(uid: string | Pick<Role, 'metadata'>, call?: CallOptions): Promise<void> {
    await this._value('Roles.delete', { uid }, {}, call);
  }

  /**
   * Lists the permissions that can be included in a role.
   *
   * `scope` limits the result to one scope.
   *
   * Calls `GET /v1/permissions`.
   *
   * @throws The errors that any API call can return.
   */
  async permissions(options?: { scope?: Scope | undefined } & CallOptions, call?: CallOptions): Promise<Permission[]> {
    return this._value('Roles.permissions', {}, options, call);
  }
}
