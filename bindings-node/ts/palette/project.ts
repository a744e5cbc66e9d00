// Made by `make generate` from the definitions in palette-client.

import { type CallOptions, Calls, type List, type Many } from '../calls.js';
import type { AlertOptions } from './alert.js';
import type { Metadata, Reference } from './metadata.js';
import type { Team } from './team.js';
import type { ProjectClusterSettings, RemediationOptions } from './tenant.js';
import type { UserAccount } from './user.js';

/** Who is notified when something is wrong. Mirrors `v1Alert`. */
export interface Alert {
  /** Who is notified, and how. */
  channels: AlertChannel[];
  /** What it is about, e.g. `ClusterHealth`. */
  component: string;
}

/** Who is notified of an alert, and how. Mirrors `v1Channel`. */
export interface AlertChannel {
  /** Whether all users are notified. */
  alert_all_users: boolean;
  /** Who made it. */
  created_by: string;
  /** The request that tells of it. */
  http: AlertRequest | null;
  /** The addresses, e.g. of e-mail. */
  identifiers: string[];
  /** Whether it is active. */
  is_active: boolean;
  /** Whether the last one arrived. */
  status: AlertStatus;
  /** The way: `email`, `app` or `http`. */
  kind: string;
  /** The uid. */
  uid: string;
  /** The same as `kind`. It is not enumerable. */
  readonly type: string;
}

/** The request that tells of an alert. Mirrors `v1Channel.http`. */
export interface AlertRequest {
  /** The body. */
  body: string;
  /** The headers. */
  headers: Record<string, string>;
  /** The HTTP method. */
  method: string;
  /** The address. */
  url: string;
}

/** Whether an alert arrived. Mirrors `v1AlertNotificationStatus`. */
export interface AlertStatus {
  /** Whether it succeeded. */
  is_succeeded: boolean;
  /** A sentence. */
  message: string;
  /** When. */
  time: string | null;
}

/** How to delete a project. Mirrors `v1ProjectCleanup`. */
export interface DeleteProjectOptions {
  /** After how many minutes a cluster that is being deleted is given up. */
  deleting_minutes?: number | undefined;
  /** After how many minutes a cluster that is being provisioned is given up. */
  provisioning_minutes?: number | undefined;
  /** Whether all that is in it is deleted first. By default a project that is in use stays. */
  clean_up?: boolean | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A project's name and uid. Mirrors `v1ProjectMetadata`. */
export interface Project {
  /** Name and uid. */
  metadata: Reference;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** How far the deletion of a project is. Mirrors `v1ProjectCleanUpStatus`. */
export interface ProjectCleanUp {
  /** What has been deleted. */
  cleaned_resources: string[];
  /** A sentence. */
  message: string;
  /** Where it is; a free word. */
  state: string;
}

/** A project. Mirrors `v1Project`. */
export interface ProjectDetails {
  /** Name and uid. */
  metadata: Metadata;
  /** What it consists of. */
  spec: ProjectSpec;
  /** How it is. */
  status: ProjectStatus;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** A project as it is to be. Mirrors `v1ProjectEntity`. */
export interface ProjectOptions {
  /** Annotations, among them `description`. */
  annotations?: Record<string, string> | undefined;
  /** Labels; the console shows them as tags. */
  labels?: Record<string, string> | undefined;
  /** The name. */
  name: string;
  /** The logo's uid. */
  logo_uid?: string | undefined;
  /** The teams with their roles. */
  teams?: Many<TeamRolesOptions> | undefined;
  /** The users with their roles. */
  users?: Many<UserRolesOptions> | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Who may use a project. Mirrors `v1ProjectSpec`. */
export interface ProjectSpec {
  /** Who is notified when something is wrong. */
  alerts: Alert[];
  /** The logo's address. */
  logo_url: string;
  /** The teams with their roles. */
  teams: TeamRoles[];
  /** The users with their roles. */
  users: UserRolesInProject[];
}

/** Whether a project can be used. Mirrors `v1ProjectStatus`. */
export interface ProjectStatus {
  /** How far its deletion is. */
  clean_up_status: ProjectCleanUp | null;
  /** Whether it is disabled. */
  is_disabled: boolean;
}

/** The roles of a team in a project. Mirrors `v1TeamRoleMap`. */
export interface TeamRoles {
  /** The roles' uids. */
  roles: string[];
  /** The team's uid. */
  team_uid: string;
}

/** The roles of a team in a project. Mirrors `v1TeamRoleMap`. */
export interface TeamRolesOptions {
  /** The roles' uids. */
  roles?: Many<string> | undefined;
  /** The team's uid. */
  team_uid: string | Pick<Team, 'metadata'>;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** The roles of a user in a project. Mirrors `v1UserRoleMap`. */
export interface UserRolesInProject {
  /** The roles' uids. */
  roles: string[];
  /** The user's uid. */
  user_uid: string;
}

/** The roles of a user in a project. Mirrors `v1UserRoleMap`. */
export interface UserRolesOptions {
  /** The roles' uids. */
  roles?: Many<string> | undefined;
  /** The user's uid. */
  user_uid: string | Pick<UserAccount, 'metadata'>;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Projects. */
export class Projects extends Calls {
  /**
   * Replaces who is notified of an alert. `get` shows the alerts of a project.
   *
   * The component is what the alert is about, e.g. `ClusterHealth`.
   *
   * Mirrors `PUT /v1/projects/{uid}/alerts/{component}`.
   *
   * @throws `NOT_FOUND` if there is no such project.
   */
  async replaceAlert(
    uid: string | Pick<Project, 'metadata'>,
    component: string,
    options?: AlertOptions & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('Projects.replace_alert', { uid, component }, options, call);
  }

  /**
   * Those that the key may see.
   *
   * Mirrors `GET /v1/dashboard/projects/metadata`.
   *
   * @throws Those of any call.
   */
  async list(call?: CallOptions): Promise<List<Project>> {
    return this._list('Projects.list', {}, {}, call);
  }

  /**
   * The one with exactly this name.
   *
   * @throws `NOT_FOUND` if there is none that this key may see.
   */
  async find(name: string, call?: CallOptions): Promise<Project> {
    return this._value('Projects.find', { name }, {}, call);
  }

  /**
   * One project with those who may use it.
   *
   * Mirrors `GET /v1/projects/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such project.
   */
  async get(uid: string | Pick<Project, 'metadata'>, call?: CallOptions): Promise<ProjectDetails> {
    return this._value('Projects.get', { uid }, {}, call);
  }

  /**
   * Creates a project and returns its uid.
   *
   * Mirrors `POST /v1/projects`.
   *
   * @throws Those of any call.
   */
  async create(options: ProjectOptions & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('Projects.create', {}, options, call);
  }

  /**
   * Replaces a project's name, labels, users and teams.
   *
   * Mirrors `PUT /v1/projects/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such project.
   */
  async update(uid: string | Pick<Project, 'metadata'>, options: ProjectOptions & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('Projects.update', { uid }, options, call);
  }

  /**
   * Deletes a project.
   *
   * Mirrors `DELETE /v1/projects/{uid}`.
   *
   * @throws `STATE_CONFLICT` while something is in it, unless that is to be deleted too.
   */
  async delete(uid: string | Pick<Project, 'metadata'>, options?: DeleteProjectOptions & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('Projects.delete', { uid }, options, call);
  }

  /**
   * What holds for all clusters of a project.
   *
   * Mirrors `GET /v1/projects/{uid}/preferences/clusterSettings`.
   *
   * @throws `NOT_FOUND` if there is no such project.
   */
  async clusterSettings(uid: string | Pick<Project, 'metadata'>, call?: CallOptions): Promise<ProjectClusterSettings> {
    return this._value('Projects.cluster_settings', { uid }, {}, call);
  }

  /**
   * Says whether nodes that fail are replaced by themselves in a project.
   *
   * Mirrors `PUT /v1/projects/{uid}/preferences/clusterSettings/nodesAutoRemediationSetting`.
   *
   * @throws `NOT_FOUND` if there is no such project.
   */
  async setRemediation(uid: string | Pick<Project, 'metadata'>, options?: RemediationOptions & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('Projects.set_remediation', { uid }, options, call);
  }
}
