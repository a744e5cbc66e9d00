// Made by `make generate` from the definitions in palette-client.

import { type AnyCase, type CallOptions, Calls, type Many, type Pages, definite } from '../calls.js';
import type { Metadata, Reference } from './metadata.js';
import type { ProjectRoles, ProjectRolesOptions, ResourceRoles, ResourceRolesOptions, Role } from './role.js';
import type { UserAccount } from './user.js';
import type { ProjectWorkspaceRoles, WorkspaceRolesOptions } from './workspace_role.js';

/** A team: a group of users who share roles. Mirrors `v1Team`. */
export interface Team {
  /** The team's metadata, including its name and UID. */
  metadata: Metadata;
  /** The specification of the team. */
  spec: TeamSpec;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
}

/** Filter and sort options for listing teams. */
export interface TeamFilter {
  /** A Palette filter expression, such as `metadata.name=lab`. Join conditions with `AND` or `OR`, without spaces. */
  filters?: string;
  /** The sort order, such as `metadata.name=1`. Use `-1` for descending order. */
  order_by?: string;
  /** The fields to include in the response. Default: all fields. */
  fields?: string;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The desired configuration of a team. Mirrors `v1Team`. */
export interface TeamOptions {
  /** The annotations of the team. */
  annotations?: Record<string, string> | undefined;
  /** The labels of the team. The Palette console shows them as tags. */
  labels?: Record<string, string> | undefined;
  /** The name of the team. */
  name: string;
  /** The UIDs of the team's roles. */
  roles?: Many<string | Pick<Role, 'metadata'>> | undefined;
  /** The sources that the team originates from. */
  sources?: Many<string> | undefined;
  /** The UIDs of the team's members. */
  users?: Many<string | Pick<UserAccount, 'metadata'>> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The members and roles of a team. Mirrors `v1TeamSpec`. */
export interface TeamSpec {
  /** The UIDs of the team's roles. */
  roles: string[];
  /** The sources that the team originates from. */
  sources: string[];
  /** The UIDs of the team's members. */
  users: string[];
}

/** Manages teams. */
export class Teams extends Calls {
  /**
   * Lists the teams, one page at a time.
   *
   * Calls `GET /v1/teams`.
   *
   * @throws The errors that any API call can return.
   */
  list(filter?: AnyCase<TeamFilter> & CallOptions, call?: CallOptions): Pages<Team> {
    return this._pages('Teams.list', {}, () => definite(filter), call);
  }

  /**
   * Gets a team.
   *
   * Calls `GET /v1/teams/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such team.
   */
  async get(uid: string | Pick<Team, 'metadata'>, call?: CallOptions): Promise<Team> {
    return this._value('Teams.get', { uid }, {}, call);
  }

  /**
   * Creates a team and returns its UID.
   *
   * Calls `POST /v1/teams`.
   *
   * @throws The errors that any API call can return.
   */
  async create(options: TeamOptions & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('Teams.create', {}, options, call);
  }

  /**
   * Updates a team.
   *
   * The settings that you omit keep their values.
   *
   * Calls `PUT /v1/teams/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such team.
   */
  async update(uid: string | Pick<Team, 'metadata'>, options: TeamOptions & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('Teams.update', { uid }, options, call);
  }

  /**
   * Deletes a team. Its users are not deleted.
   *
   * Calls `DELETE /v1/teams/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such team.
   */
  async delete(uid: string | Pick<Team, 'metadata'>, call?: CallOptions): Promise<void> {
    await this._value('Teams.delete', { uid }, {}, call);
  }

  /**
   * Lists the team's tenant roles.
   *
   * Calls `GET /v1/teams/{uid}/roles`.
   *
   * @throws `NOT_FOUND` if there is no such team.
   */
  async tenantRoles(uid: string | Pick<Team, 'metadata'>, call?: CallOptions): Promise<Reference[]> {
    return this._value('Teams.tenant_roles', { uid }, {}, call);
  }

  /**
   * Replaces all of the team's tenant roles.
   *
   * Calls `PUT /v1/teams/{uid}/roles`.
   *
   * @throws `NOT_FOUND` if there is no such team.
   */
  async replaceTenantRoles(uid: string | Pick<Team, 'metadata'>, roles: Many<string | Pick<Role, 'metadata'>>, call?: CallOptions): Promise<void> {
    await this._value('Teams.replace_tenant_roles', { uid, roles }, {}, call);
  }

  /**
   * Lists the team's roles in each project.
   *
   * Calls `GET /v1/teams/{uid}/projects`.
   *
   * @throws `NOT_FOUND` if there is no such team.
   */
  async projectRoles(uid: string | Pick<Team, 'metadata'>, call?: CallOptions): Promise<ProjectRoles[]> {
    return this._value('Teams.project_roles', { uid }, {}, call);
  }

  /**
   * Replaces all of the team's project roles.
   *
   * To keep a value, read it with `Teams.projectRoles`, and pass it back with your edits.
   *
   * Calls `PUT /v1/teams/{uid}/projects`.
   *
   * @throws `NOT_FOUND` if there is no such team.
   */
  async replaceProjectRoles(uid: string | Pick<Team, 'metadata'>, options?: AnyCase<ProjectRolesOptions> & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('Teams.replace_project_roles', { uid }, options, call);
  }

  /**
   * Lists the team's resource roles, which apply to resources that match tag filters.
   *
   * Calls `GET /v1/teams/{uid}/resourceRoles`.
   *
   * @throws `NOT_FOUND` if there is no such team.
   */
  async resourceRoles(uid: string | Pick<Team, 'metadata'>, call?: CallOptions): Promise<ResourceRoles[]> {
    return this._value('Teams.resource_roles', { uid }, {}, call);
  }

  /**
   * Assigns resource roles to the team. They apply to resources that match tag filters.
   *
   * Calls `POST /v1/teams/{uid}/resourceRoles`.
   *
   * @throws `NOT_FOUND` if there is no such team.
   */
  async addResourceRoles(uid: string | Pick<Team, 'metadata'>, options?: AnyCase<ResourceRolesOptions> & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('Teams.add_resource_roles', { uid }, options, call);
  }

  /**
   * Updates one of the team's resource role assignments.
   *
   * The settings that you omit keep their values.
   *
   * Calls `PATCH /v1/teams/{uid}/resourceRoles/{resourceRoleUid}`.
   *
   * @throws `NOT_FOUND` if there is no such team.
   */
  async updateResourceRoles(
    uid: string | Pick<Team, 'metadata'>,
    resource_roles: string | Pick<ResourceRoles, 'uid'>,
    options?: AnyCase<ResourceRolesOptions> & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('Teams.update_resource_roles', { uid, resource_roles }, options, call);
  }

  /**
   * Lists the team's roles in each workspace, grouped by project.
   *
   * Calls `GET /v1/workspaces/teams/{teamUid}/roles`.
   *
   * @throws `NOT_FOUND` if there is no such team.
   */
  async workspaceRoles(uid: string | Pick<Team, 'metadata'>, call?: CallOptions): Promise<ProjectWorkspaceRoles[]> {
    return this._value('Teams.workspace_roles', { uid }, {}, call);
  }

  /**
   * Replaces all of the team's workspace roles.
   *
   * To keep a value, read it with `Teams.workspaceRoles`, and pass it back with your edits.
   *
   * Calls `PUT /v1/workspaces/teams/{teamUid}/roles`.
   *
   * @throws `NOT_FOUND` if there is no such team.
   */
  async replaceWorkspaceRoles(uid: string | Pick<Team, 'metadata'>, options?: WorkspaceRolesOptions & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('Teams.replace_workspace_roles', { uid }, options, call);
  }
}
