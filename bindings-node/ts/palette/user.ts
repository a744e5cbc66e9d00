// Made by `make generate` from the definitions in palette-client.

import { type AnyCase, type CallOptions, Calls, type List, type Many, type Pages, definite } from '../calls.js';
import type { Metadata, Reference } from './metadata.js';
import type { ProjectRoles, ProjectRolesOptions, ResourceRoles, ResourceRolesOptions, Role } from './role.js';
import type { Team } from './team.js';
import type { ProjectWorkspaceRoles, WorkspaceRolesOptions } from './workspace_role.js';

/** The desired configuration of a user. Mirrors `v1UserUpdateEntity`. */
export interface UpdateUser {
  /** The name of the user. */
  name: string;
  /** The user's email address. */
  email: string;
  /** The user's first name. */
  first_name?: string | undefined;
  /** The user's last name. */
  last_name?: string | undefined;
  /** The UIDs of the user's roles. */
  roles?: Many<string | Pick<Role, 'metadata'>> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The user that the client's credentials belong to. Mirrors `v1UserInfo`. */
export interface User {
  /** The UID of the user. */
  user_uid: string;
  /** The UID of the user's tenant. */
  tenant_uid: string;
  /** The name of the user's organization. */
  org_name: string;
}

/** A Palette user account. Mirrors `v1User`. */
export interface UserAccount {
  /** The user's metadata, including its name and UID. */
  metadata: Metadata;
  /** The specification of the user. */
  spec: UserAccountSpec;
  /** The current status of the user. */
  status: UserAccountStatus;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
}

/** The name, email address and roles of a user. Mirrors `v1UserSpec`. */
export interface UserAccountSpec {
  /** The user's email address. */
  email_id: string;
  /** The user's first name. */
  first_name: string;
  /** The user's last name. */
  last_name: string;
  /** The UIDs of the user's roles. */
  roles: string[];
}

/** The status of a user account. Mirrors `v1UserStatus`. */
export interface UserAccountStatus {
  /** The link at which the user activates the account and sets a password. */
  activation_link: string;
  /** Whether the user account is active. */
  is_active: boolean;
  /** Whether the password is being reset. */
  is_password_resetting: boolean;
  /** When the user last logged in. */
  last_sign_in: string | null;
}

/** Filter and sort options for listing users. */
export interface UserFilter {
  /** A Palette filter expression, such as `metadata.name=lab`. Join conditions with `AND` or `OR`, without spaces. */
  filters?: string;
  /** The sort order, such as `metadata.name=1`. Use `-1` for descending order. */
  order_by?: string;
  /** The fields to include in the response. Default: all fields. */
  fields?: string;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Settings for a new user. Mirrors `v1UserEntity`. */
export interface UserOptions {
  /** The name of the user. */
  name: string;
  /** The user's email address, to which Palette sends the invitation. */
  email: string;
  /** The user's first name. */
  first_name?: string | undefined;
  /** The user's last name. */
  last_name?: string | undefined;
  /** The login method of the user. */
  login_mode?: string | undefined;
  /** The UIDs of the user's roles. */
  roles?: Many<string | Pick<Role, 'metadata'>> | undefined;
  /** The UIDs of the teams to add the user to. */
  teams?: Many<string | Pick<Team, 'metadata'>> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The roles of a user in the tenant. Mirrors `v1UserRolesEntity`. */
export interface UserRoles {
  /** The roles that are inherited from teams. */
  inherited_roles: Reference[];
  /** The roles that are assigned to the user or team. */
  roles: Reference[];
}

/** A filter for searching users. Mirrors `v1UsersFilterSpec`. */
export interface UserSearch {
  /** Only users with exactly this name. */
  name?: string;
  /** Only users whose name contains this text. */
  name_contains?: string;
  /** Only the user with exactly this email address. */
  email?: string;
  /** Only users whose email address contains this text. */
  email_contains?: string;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A summary of a user, including roles, teams and projects. Mirrors `v1UserSummary`. */
export interface UserSummary {
  /** The user's metadata, including its name and UID. */
  metadata: Metadata;
  /** The specification of the user. */
  spec: UserSummarySpec;
  /** The current status of the user. */
  status: UserAccountStatus;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
}

/** The name, roles, teams and projects in a user summary. Mirrors `v1UserSpecSummary`. */
export interface UserSummarySpec {
  /** The user's email address. */
  email_id: string;
  /** The user's first name. */
  first_name: string;
  /** The user's last name. */
  last_name: string;
  /** The projects that the user can access. */
  projects: Reference[];
  /** The number of projects that the user can access. */
  projects_count: number;
  /** The roles that are assigned to the user. */
  roles: Reference[];
  /** The teams that the user belongs to. */
  teams: Reference[];
}

/** Manages the users of the tenant. */
export class Users extends Calls {
  /**
   * Lists the users, one page at a time.
   *
   * Calls `GET /v1/users`.
   *
   * @throws The errors that any API call can return.
   */
  list(filter?: AnyCase<UserFilter> & CallOptions, call?: CallOptions): Pages<UserAccount> {
    return this._pages('Users.list', {}, () => definite(filter), call);
  }

  /**
   * Searches for users. The results include their roles, teams and projects.
   *
   * Calls `POST /v2/users/summary`, or `POST /v1/users/summary` before Palette 4.10.
   */
  async search(filter?: AnyCase<UserSearch> & CallOptions, call?: CallOptions): Promise<List<UserSummary>> {
    return this._list('Users.search', {}, definite(filter), call);
  }

  /**
   * Gets a user.
   *
   * Calls `GET /v1/users/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such user.
   */
  async get(uid: string | Pick<UserAccount, 'metadata'>, call?: CallOptions): Promise<UserAccount> {
    return this._value('Users.get', { uid }, {}, call);
  }

  /**
   * Invites a user and returns the UID.
   *
   * Calls `POST /v1/users`.
   *
   * @throws The errors that any API call can return.
   */
  async create(options: AnyCase<UserOptions> & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('Users.create', {}, options, call);
  }

  /**
   * Updates a user's name, email address and roles.
   *
   * The settings that you omit keep their values.
   *
   * Calls `PUT /v1/users/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such user.
   */
  async update(uid: string | Pick<UserAccount, 'metadata'>, options: AnyCase<UpdateUser> & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('Users.update', { uid }, options, call);
  }

  /**
   * Deletes a user.
   *
   * Calls `DELETE /v1/users/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such user.
   */
  async delete(uid: string | Pick<UserAccount, 'metadata'>, call?: CallOptions): Promise<void> {
    await this._value('Users.delete', { uid }, {}, call);
  }

  /**
   * Lists the user's tenant roles.
   *
   * Calls `GET /v1/users/{uid}/roles`.
   *
   * @throws `NOT_FOUND` if there is no such user.
   */
  async tenantRoles(uid: string | Pick<UserAccount, 'metadata'>, call?: CallOptions): Promise<UserRoles> {
    return this._value('Users.tenant_roles', { uid }, {}, call);
  }

  /**
   * Replaces all of the user's tenant roles.
   *
   * Calls `PUT /v1/users/{uid}/roles`.
   *
   * @throws `NOT_FOUND` if there is no such user.
   */
  async replaceTenantRoles(uid: string | Pick<UserAccount, 'metadata'>, roles: Many<string | Pick<Role, 'metadata'>>, call?: CallOptions): Promise<void> {
    await this._value('Users.replace_tenant_roles', { uid, roles }, {}, call);
  }

  /**
   * Lists the user's roles in each project.
   *
   * Calls `GET /v1/users/{uid}/projects`.
   *
   * @throws `NOT_FOUND` if there is no such user.
   */
  async projectRoles(uid: string | Pick<UserAccount, 'metadata'>, call?: CallOptions): Promise<ProjectRoles[]> {
    return this._value('Users.project_roles', { uid }, {}, call);
  }

  /**
   * Replaces all of the user's project roles.
   *
   * To keep a value, read it with `Users.projectRoles`, and pass it back with your edits.
   *
   * Calls `PUT /v1/users/{uid}/projects`.
   *
   * @throws `NOT_FOUND` if there is no such user.
   */
  async replaceProjectRoles(
    uid: string | Pick<UserAccount, 'metadata'>,
    options?: AnyCase<ProjectRolesOptions> & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('Users.replace_project_roles', { uid }, options, call);
  }

  /**
   * Lists the user's resource roles, which apply to resources that match tag filters.
   *
   * Calls `GET /v1/users/{uid}/resourceRoles`.
   *
   * @throws `NOT_FOUND` if there is no such user.
   */
  async resourceRoles(uid: string | Pick<UserAccount, 'metadata'>, call?: CallOptions): Promise<ResourceRoles[]> {
    return this._value('Users.resource_roles', { uid }, {}, call);
  }

  /**
   * Assigns resource roles to the user. They apply to resources that match tag filters.
   *
   * Calls `POST /v1/users/{uid}/resourceRoles`.
   *
   * @throws `NOT_FOUND` if there is no such user.
   */
  async addResourceRoles(
    uid: string | Pick<UserAccount, 'metadata'>,
    options?: AnyCase<ResourceRolesOptions> & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('Users.add_resource_roles', { uid }, options, call);
  }

  /**
   * Removes a resource role assignment from the user.
   *
   * Calls `DELETE /v1/users/{uid}/resourceRoles/{resourceRoleUid}`.
   *
   * @throws `NOT_FOUND` if there is no such user.
   */
  async removeResourceRoles(
    uid: string | Pick<UserAccount, 'metadata'>,
    resource_roles: string | Pick<ResourceRoles, 'uid'>,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('Users.remove_resource_roles', { uid, resource_roles }, {}, call);
  }

  /**
   * Lists the user's roles in each workspace, grouped by project.
   *
   * Calls `GET /v1/workspaces/users/{userUid}/roles`.
   *
   * @throws `NOT_FOUND` if there is no such user.
   */
  async workspaceRoles(uid: string | Pick<UserAccount, 'metadata'>, call?: CallOptions): Promise<ProjectWorkspaceRoles[]> {
    return this._value('Users.workspace_roles', { uid }, {}, call);
  }

  /**
   * Replaces all of the user's workspace roles.
   *
   * To keep a value, read it with `Users.workspaceRoles`, and pass it back with your edits.
   *
   * Calls `PUT /v1/workspaces/users/{userUid}/roles`.
   *
   * @throws `NOT_FOUND` if there is no such user.
   */
  async replaceWorkspaceRoles(uid: string | Pick<UserAccount, 'metadata'>, options?: WorkspaceRolesOptions & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('Users.replace_workspace_roles', { uid }, options, call);
  }
}
