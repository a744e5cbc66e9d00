// Made by `make generate` from the definitions in palette-client.

import { type CallOptions, Calls, type List, type Many, type Pages, definite } from '../calls.js';
import type { Metadata, Reference } from './metadata.js';
import type { ProjectRoles, ProjectRolesOptions, ResourceRoles, ResourceRolesOptions, Role } from './role.js';
import type { ProjectWorkspaceRoles, WorkspaceRolesOptions } from './workspace_role.js';

/** A user as it is to be. Mirrors `v1UserUpdateEntity`. */
export interface UpdateUser {
  /** The name. */
  name: string;
  /** The e-mail address. */
  email: string;
  /** The first name. */
  first_name?: string | undefined;
  /** The last name. */
  last_name?: string | undefined;
  /** The roles' uids. */
  roles?: Many<string> | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Who the credentials belong to. Mirrors `v1UserInfo`. */
export interface User {
  /** The user's uid. */
  user_uid: string;
  /** The tenant's uid. */
  tenant_uid: string;
  /** The organization's name. */
  org_name: string;
}

/** A user. Mirrors `v1User`. */
export interface UserAccount {
  /** Name and uid. */
  metadata: Metadata;
  /** What it consists of. */
  spec: UserAccountSpec;
  /** How it is. */
  status: UserAccountStatus;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** Who a user is. Mirrors `v1UserSpec`. */
export interface UserAccountSpec {
  /** The e-mail address. */
  email_id: string;
  /** The first name. */
  first_name: string;
  /** The last name. */
  last_name: string;
  /** The roles' uids. */
  roles: string[];
}

/** Whether a user can log in. Mirrors `v1UserStatus`. */
export interface UserAccountStatus {
  /** The address at which the user sets a password. */
  activation_link: string;
  /** Whether it is active. */
  is_active: boolean;
  /** Whether the password is being reset. */
  is_password_resetting: boolean;
  /** When the user last logged in. */
  last_sign_in: string | null;
}

/** Which users to list, and in which order. */
export interface UserFilter {
  /** A condition like `metadata.name=lab`; `AND` and `OR` stand without blanks. */
  filters?: string;
  /** An order like `metadata.name=1`; `-1` means descending. */
  order_by?: string;
  /** The fields to answer. All by default. */
  fields?: string;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A new user. Mirrors `v1UserEntity`. */
export interface UserOptions {
  /** The name. */
  name: string;
  /** The e-mail address, to which the invitation goes. */
  email: string;
  /** The first name. */
  first_name?: string | undefined;
  /** The last name. */
  last_name?: string | undefined;
  /** How the user logs in. */
  login_mode?: string | undefined;
  /** The roles' uids. */
  roles?: Many<string> | undefined;
  /** The teams' uids. */
  teams?: Many<string> | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** The roles of a user in the tenant. Mirrors `v1UserRolesEntity`. */
export interface UserRoles {
  /** The roles that come from teams. */
  inherited_roles: Reference[];
  /** The roles. */
  roles: Reference[];
}

/** Which users to search for. Mirrors `v1UsersFilterSpec`. */
export interface UserSearch {
  /** Exactly this name. */
  name?: string;
  /** A part of the name. */
  name_contains?: string;
  /** Exactly this e-mail address. */
  email?: string;
  /** A part of the e-mail address. */
  email_contains?: string;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A user in a list, with roles, teams and projects. Mirrors `v1UserSummary`. */
export interface UserSummary {
  /** Name and uid. */
  metadata: Metadata;
  /** What it consists of. */
  spec: UserSummarySpec;
  /** How it is. */
  status: UserAccountStatus;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** Who a listed user is. Mirrors `v1UserSpecSummary`. */
export interface UserSummarySpec {
  /** The e-mail address. */
  email_id: string;
  /** The first name. */
  first_name: string;
  /** The last name. */
  last_name: string;
  /** The projects. */
  projects: Reference[];
  /** How many projects there are. */
  projects_count: number;
  /** The roles. */
  roles: Reference[];
  /** The teams. */
  teams: Reference[];
}

/** Users of the tenant. */
export class Users extends Calls {
  /**
   * All of them, page by page.
   *
   * Mirrors `GET /v1/users`.
   *
   * @throws Those of any call.
   */
  list(filter?: UserFilter & CallOptions, call?: CallOptions): Pages<UserAccount> {
    return this._pages('Users.list', {}, () => definite(filter), call);
  }

  /**
   * Users with their roles, teams and projects.
   *
   * Mirrors `POST /v1/users/summary`.
   *
   * @throws Those of any call.
   */
  async search(filter?: UserSearch & CallOptions, call?: CallOptions): Promise<List<UserSummary>> {
    return this._list('Users.search', {}, definite(filter), call);
  }

  /**
   * One user.
   *
   * Mirrors `GET /v1/users/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such user.
   */
  async get(uid: string | Pick<UserAccount, 'metadata'>, call?: CallOptions): Promise<UserAccount> {
    return this._value('Users.get', { uid }, {}, call);
  }

  /**
   * Invites a user and returns the uid.
   *
   * Mirrors `POST /v1/users`.
   *
   * @throws Those of any call.
   */
  async create(options: UserOptions & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('Users.create', {}, options, call);
  }

  /**
   * Replaces a user's name, address and roles.
   *
   * Mirrors `PUT /v1/users/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such user.
   */
  async update(uid: string | Pick<UserAccount, 'metadata'>, options: UpdateUser & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('Users.update', { uid }, options, call);
  }

  /**
   * Deletes a user.
   *
   * Mirrors `DELETE /v1/users/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such user.
   */
  async delete(uid: string | Pick<UserAccount, 'metadata'>, call?: CallOptions): Promise<void> {
    await this._value('Users.delete', { uid }, {}, call);
  }

  /**
   * The roles in the tenant.
   *
   * Mirrors `GET /v1/users/{uid}/roles`.
   *
   * @throws `NOT_FOUND` if there is no such user.
   */
  async tenantRoles(uid: string | Pick<UserAccount, 'metadata'>, call?: CallOptions): Promise<UserRoles> {
    return this._value('Users.tenant_roles', { uid }, {}, call);
  }

  /**
   * Makes these the only roles in the tenant.
   *
   * Mirrors `PUT /v1/users/{uid}/roles`.
   *
   * @throws `NOT_FOUND` if there is no such user.
   */
  async replaceTenantRoles(uid: string | Pick<UserAccount, 'metadata'>, roles: Many<string | Pick<Role, 'metadata'>>, call?: CallOptions): Promise<void> {
    await this._value('Users.replace_tenant_roles', { uid, roles }, {}, call);
  }

  /**
   * The roles in each project.
   *
   * Mirrors `GET /v1/users/{uid}/projects`.
   *
   * @throws `NOT_FOUND` if there is no such user.
   */
  async projectRoles(uid: string | Pick<UserAccount, 'metadata'>, call?: CallOptions): Promise<ProjectRoles[]> {
    return this._value('Users.project_roles', { uid }, {}, call);
  }

  /**
   * Makes these the only roles in projects.
   *
   * Mirrors `PUT /v1/users/{uid}/projects`.
   *
   * @throws `NOT_FOUND` if there is no such user.
   */
  async replaceProjectRoles(uid: string | Pick<UserAccount, 'metadata'>, options?: ProjectRolesOptions & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('Users.replace_project_roles', { uid }, options, call);
  }

  /**
   * The roles that hold for resources with certain tags.
   *
   * Mirrors `GET /v1/users/{uid}/resourceRoles`.
   *
   * @throws `NOT_FOUND` if there is no such user.
   */
  async resourceRoles(uid: string | Pick<UserAccount, 'metadata'>, call?: CallOptions): Promise<ResourceRoles[]> {
    return this._value('Users.resource_roles', { uid }, {}, call);
  }

  /**
   * Adds roles that hold for resources with certain tags.
   *
   * Mirrors `POST /v1/users/{uid}/resourceRoles`.
   *
   * @throws `NOT_FOUND` if there is no such user.
   */
  async addResourceRoles(uid: string | Pick<UserAccount, 'metadata'>, options?: ResourceRolesOptions & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('Users.add_resource_roles', { uid }, options, call);
  }

  /**
   * Removes roles that hold for resources with certain tags.
   *
   * Mirrors `DELETE /v1/users/{uid}/resourceRoles/{resourceRoleUid}`.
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
   * The roles in each workspace, by project.
   *
   * Mirrors `GET /v1/workspaces/users/{userUid}/roles`.
   *
   * @throws `NOT_FOUND` if there is no such user.
   */
  async workspaceRoles(uid: string | Pick<UserAccount, 'metadata'>, call?: CallOptions): Promise<ProjectWorkspaceRoles[]> {
    return this._value('Users.workspace_roles', { uid }, {}, call);
  }

  /**
   * Makes these the only roles in workspaces.
   *
   * Mirrors `PUT /v1/workspaces/users/{userUid}/roles`.
   *
   * @throws `NOT_FOUND` if there is no such user.
   */
  async replaceWorkspaceRoles(uid: string | Pick<UserAccount, 'metadata'>, options?: WorkspaceRolesOptions & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('Users.replace_workspace_roles', { uid }, options, call);
  }
}
