// Made by `make generate` from the definitions in palette-client.

import { type CallOptions, Calls, type Many, type Pages, definite } from '../calls.js';
import type { Scope } from './cluster_profile.js';
import type { Metadata, Reference } from './metadata.js';
import type { Project } from './project.js';

/**
 * Who made a role. Mirrors `v1RoleSpec.type`.
 *
 * Newer servers may send others.
 */
export const RoleOrigin = {
  /** Palette itself. */
  System: 'system',
  /** A user. */
  User: 'user',
} as const;
export type RoleOrigin = (typeof RoleOrigin)[keyof typeof RoleOrigin];

/** Permissions that belong together. Mirrors `v1Permission`. */
export interface Permission {
  /** The name. */
  name: string;
  /** The permissions, e.g. `cluster.create`. */
  permissions: string[];
  /** Whom it belongs to. */
  scope: Scope | null;
}

/** The roles of a user or a team in one project. Mirrors `v1UidRoleSummary`. */
export interface ProjectRoles {
  /** The roles that come from teams. */
  inherited_roles: Reference[];
  /** The project's name. */
  name: string;
  /** The roles. */
  roles: Reference[];
  /** The project's uid. */
  uid: string;
}

/** The roles of a user or a team in all projects. Mirrors `v1ProjectRolesPatch`. */
export interface ProjectRolesOptions {
  /** The projects with the roles; none removes all. */
  projects?: Many<RolesInProject> | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Roles that hold for resources with certain tags. Mirrors `v1ResourceRolesEntity`. */
export interface ResourceRoles {
  /** The tag filters that it holds for. */
  filter_refs: Reference[];
  /** The projects that it holds for. */
  project_uids: Reference[];
  /** The roles. */
  roles: Reference[];
  /** The uid. */
  uid: string;
}

/** Roles that hold for resources with certain tags. Mirrors `v1ResourceRolesUpdateEntity`. */
export interface ResourceRolesOptions {
  /** The tag filters' uids. */
  filter_uids?: Many<string> | undefined;
  /** The projects' uids. */
  project_uids?: Many<string> | undefined;
  /** The roles' uids. */
  roles?: Many<string> | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A role. Mirrors `v1Role`. */
export interface Role {
  /** Name and uid. */
  metadata: Metadata;
  /** What it consists of. */
  spec: RoleSpec;
  /** How it is. */
  status: RoleStatus;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** Which roles to list, and in which order. */
export interface RoleFilter {
  /** A condition like `metadata.name=lab`; `AND` and `OR` stand without blanks. */
  filters?: string;
  /** An order like `metadata.name=1`; `-1` means descending. */
  order_by?: string;
  /** The fields to answer. All by default. */
  fields?: string;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A role as it is to be. Mirrors `v1Role`. */
export interface RoleOptions {
  /** Annotations. */
  annotations?: Record<string, string> | undefined;
  /** Labels; the console shows them as tags. */
  labels?: Record<string, string> | undefined;
  /** The name. */
  name: string;
  /** The permissions, e.g. `cluster.create`. */
  permissions?: Many<string> | undefined;
  /** Where it holds. */
  scope?: Scope | undefined;
  /** Who made it. By default a user. */
  origin?: RoleOrigin | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** What a role allows. Mirrors `v1RoleSpec`. */
export interface RoleSpec {
  /** The permissions, e.g. `cluster.create`. */
  permissions: string[];
  /** Whom it belongs to. */
  scope: Scope | null;
  /** Who made it. */
  origin: RoleOrigin | null;
  /** The same as `origin`. It is not enumerable. */
  readonly type: RoleOrigin | null;
}

/** Whether a role can be used. Mirrors `v1RoleStatus`. */
export interface RoleStatus {
  /** Whether it is on. */
  is_enabled: boolean;
}

/** The roles of a user or a team in one project. Mirrors `v1ProjectRolesPatch.projects`. */
export interface RolesInProject {
  /** The project's uid. */
  project_uid: string | Pick<Project, 'metadata'>;
  /** The roles' uids. */
  roles?: Many<string> | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Roles. */
export class Roles extends Calls {
  /**
   * All of them, page by page.
   *
   * Mirrors `GET /v1/roles`.
   *
   * @throws Those of any call.
   */
  list(filter?: RoleFilter & CallOptions, call?: CallOptions): Pages<Role> {
    return this._pages('Roles.list', {}, () => definite(filter), call);
  }

  /**
   * One role.
   *
   * Mirrors `GET /v1/roles/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such role.
   */
  async get(uid: string | Pick<Role, 'metadata'>, call?: CallOptions): Promise<Role> {
    return this._value('Roles.get', { uid }, {}, call);
  }

  /**
   * Creates a role and returns its uid.
   *
   * Mirrors `POST /v1/roles`.
   *
   * @throws Those of any call.
   */
  async create(options: RoleOptions & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('Roles.create', {}, options, call);
  }

  /**
   * Replaces a role.
   *
   * Mirrors `PUT /v1/roles/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such role.
   */
  async update(uid: string | Pick<Role, 'metadata'>, options: RoleOptions & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('Roles.update', { uid }, options, call);
  }

  /**
   * Deletes a role.
   *
   * Mirrors `DELETE /v1/roles/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such role.
   */
  async delete(uid: string | Pick<Role, 'metadata'>, call?: CallOptions): Promise<void> {
    await this._value('Roles.delete', { uid }, {}, call);
  }

  /**
   * The permissions that roles can be made of.
   *
   * Mirrors `GET /v1/permissions`.
   *
   * @throws Those of any call.
   */
  async permissions(options?: { scope?: Scope | undefined } & CallOptions, call?: CallOptions): Promise<Permission[]> {
    return this._value('Roles.permissions', {}, options, call);
  }
}
