// Made by `make generate` from the definitions in palette-client.

import { type CallOptions, Calls, type Many, type Pages, definite } from '../calls.js';
import type { Metadata, Reference } from './metadata.js';
import type { ProjectRoles, ProjectRolesOptions, ResourceRoles, ResourceRolesOptions, Role } from './role.js';
import type { ProjectWorkspaceRoles, WorkspaceRolesOptions } from './workspace_role.js';

/** A team. Mirrors `v1Team`. */
export interface Team {
  /** Name and uid. */
  metadata: Metadata;
  /** What it consists of. */
  spec: TeamSpec;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** Which teams to list, and in which order. */
export interface TeamFilter {
  /** A condition like `metadata.name=lab`; `AND` and `OR` stand without blanks. */
  filters?: string;
  /** An order like `metadata.name=1`; `-1` means descending. */
  order_by?: string;
  /** The fields to answer. All by default. */
  fields?: string;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A team as it is to be. Mirrors `v1Team`. */
export interface TeamOptions {
  /** Annotations. */
  annotations?: Record<string, string> | undefined;
  /** Labels; the console shows them as tags. */
  labels?: Record<string, string> | undefined;
  /** The name. */
  name: string;
  /** The roles' uids. */
  roles?: Many<string> | undefined;
  /** Where it comes from. */
  sources?: Many<string> | undefined;
  /** The users' uids. */
  users?: Many<string> | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Who is in a team, and what it may do. Mirrors `v1TeamSpec`. */
export interface TeamSpec {
  /** The roles' uids. */
  roles: string[];
  /** Where it comes from. */
  sources: string[];
  /** The users' uids. */
  users: string[];
}

/** Teams. */
export class Teams extends Calls {
  /**
   * All of them, page by page.
   *
   * Mirrors `GET /v1/teams`.
   *
   * @throws Those of any call.
   */
  list(filter?: TeamFilter & CallOptions, call?: CallOptions): Pages<Team> {
    return this._pages('Teams.list', {}, () => definite(filter), call);
  }

  /**
   * One team.
   *
   * Mirrors `GET /v1/teams/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such team.
   */
  async get(uid: string | Pick<Team, 'metadata'>, call?: CallOptions): Promise<Team> {
    return this._value('Teams.get', { uid }, {}, call);
  }

  /**
   * Creates a team and returns its uid.
   *
   * Mirrors `POST /v1/teams`.
   *
   * @throws Those of any call.
   */
  async create(options: TeamOptions & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('Teams.create', {}, options, call);
  }

  /**
   * Replaces a team.
   *
   * Mirrors `PUT /v1/teams/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such team.
   */
  async update(uid: string | Pick<Team, 'metadata'>, options: TeamOptions & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('Teams.update', { uid }, options, call);
  }

  /**
   * Deletes a team. Its users stay.
   *
   * Mirrors `DELETE /v1/teams/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such team.
   */
  async delete(uid: string | Pick<Team, 'metadata'>, call?: CallOptions): Promise<void> {
    await this._value('Teams.delete', { uid }, {}, call);
  }

  /**
   * The roles in the tenant.
   *
   * Mirrors `GET /v1/teams/{uid}/roles`.
   *
   * @throws `NOT_FOUND` if there is no such team.
   */
  async tenantRoles(uid: string | Pick<Team, 'metadata'>, call?: CallOptions): Promise<Reference[]> {
    return this._value('Teams.tenant_roles', { uid }, {}, call);
  }

  /**
   * Makes these the only roles in the tenant.
   *
   * Mirrors `PUT /v1/teams/{uid}/roles`.
   *
   * @throws `NOT_FOUND` if there is no such team.
   */
  async replaceTenantRoles(uid: string | Pick<Team, 'metadata'>, roles: Many<string | Pick<Role, 'metadata'>>, call?: CallOptions): Promise<void> {
    await this._value('Teams.replace_tenant_roles', { uid, roles }, {}, call);
  }

  /**
   * The roles in each project.
   *
   * Mirrors `GET /v1/teams/{uid}/projects`.
   *
   * @throws `NOT_FOUND` if there is no such team.
   */
  async projectRoles(uid: string | Pick<Team, 'metadata'>, call?: CallOptions): Promise<ProjectRoles[]> {
    return this._value('Teams.project_roles', { uid }, {}, call);
  }

  /**
   * Makes these the only roles in projects.
   *
   * Mirrors `PUT /v1/teams/{uid}/projects`.
   *
   * @throws `NOT_FOUND` if there is no such team.
   */
  async replaceProjectRoles(uid: string | Pick<Team, 'metadata'>, options?: ProjectRolesOptions & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('Teams.replace_project_roles', { uid }, options, call);
  }

  /**
   * The roles that hold for resources with certain tags.
   *
   * Mirrors `GET /v1/teams/{uid}/resourceRoles`.
   *
   * @throws `NOT_FOUND` if there is no such team.
   */
  async resourceRoles(uid: string | Pick<Team, 'metadata'>, call?: CallOptions): Promise<ResourceRoles[]> {
    return this._value('Teams.resource_roles', { uid }, {}, call);
  }

  /**
   * Adds roles that hold for resources with certain tags.
   *
   * Mirrors `POST /v1/teams/{uid}/resourceRoles`.
   *
   * @throws `NOT_FOUND` if there is no such team.
   */
  async addResourceRoles(uid: string | Pick<Team, 'metadata'>, options?: ResourceRolesOptions & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('Teams.add_resource_roles', { uid }, options, call);
  }

  /**
   * Changes roles that hold for resources with certain tags.
   *
   * Mirrors `PATCH /v1/teams/{uid}/resourceRoles/{resourceRoleUid}`.
   *
   * @throws `NOT_FOUND` if there is no such team.
   */
  async updateResourceRoles(
    uid: string | Pick<Team, 'metadata'>,
    resource_roles: string | Pick<ResourceRoles, 'uid'>,
    options?: ResourceRolesOptions & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('Teams.update_resource_roles', { uid, resource_roles }, options, call);
  }

  /**
   * The roles in each workspace, by project.
   *
   * Mirrors `GET /v1/workspaces/teams/{teamUid}/roles`.
   *
   * @throws `NOT_FOUND` if there is no such team.
   */
  async workspaceRoles(uid: string | Pick<Team, 'metadata'>, call?: CallOptions): Promise<ProjectWorkspaceRoles[]> {
    return this._value('Teams.workspace_roles', { uid }, {}, call);
  }

  /**
   * Makes these the only roles in workspaces.
   *
   * Mirrors `PUT /v1/workspaces/teams/{teamUid}/roles`.
   *
   * @throws `NOT_FOUND` if there is no such team.
   */
  async replaceWorkspaceRoles(uid: string | Pick<Team, 'metadata'>, options?: WorkspaceRolesOptions & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('Teams.replace_workspace_roles', { uid }, options, call);
  }
}
