// Made by `make generate` from the definitions in palette-client.

import { type AnyCase, type CallOptions, Calls, type List, type Many } from '../calls.js';
import type { AlertOptions } from './alert.js';
import type { Metadata, Reference } from './metadata.js';
import type { ProjectRoles, Role } from './role.js';
import type { Team } from './team.js';
import type { ProjectClusterSettings, RemediationOptions } from './tenant.js';
import type { UserAccount } from './user.js';
import type { ProjectWorkspaceRoles } from './workspace_role.js';

/** A project alert and its notification channels. Mirrors `v1Alert`. */
export interface Alert {
  /** The notification channels of the alert. */
  channels: AlertChannel[];
  /** The subject of the alert, such as `ClusterHealth`. */
  component: string;
}

/** An alert channel: the recipients of an alert and the delivery method. Mirrors `v1Channel`. */
export interface AlertChannel {
  /** Whether the alert channel notifies all users. */
  alert_all_users: boolean;
  /** The user who created the channel. */
  created_by: string;
  /** The webhook request that delivers the alert. */
  http: AlertRequest | null;
  /** The recipients of the alert, such as email addresses. */
  identifiers: string[];
  /** Whether the alert channel is active. */
  is_active: boolean;
  /** The delivery status of the most recent alert. */
  status: AlertStatus;
  /** The delivery method: `email`, `app` or `http`. */
  kind: string;
  /** The UID of the alert channel. */
  uid: string;
  /** Alias of `kind`. This property is not enumerable. */
  readonly type: string;
}

/** The webhook request that delivers an alert. Mirrors `v1Channel.http`. */
export interface AlertRequest {
  /** The body of the webhook request. */
  body: string;
  /** The HTTP headers of the webhook request. */
  headers: Record<string, string>;
  /** The HTTP method used to call the alert webhook. */
  method: string;
  /** The URL of the webhook that receives the alerts. */
  url: string;
}

/** The delivery status of an alert. Mirrors `v1AlertNotificationStatus`. */
export interface AlertStatus {
  /** Whether the alert was delivered. */
  is_succeeded: boolean;
  /** A human-readable message about the alert's delivery. */
  message: string;
  /** When Palette tried to deliver the alert. */
  time: string | null;
}

/** Options for deleting a project. Mirrors `v1ProjectCleanup`. */
export interface DeleteProjectOptions {
  /** The number of minutes after which Palette stops waiting for a cluster that is being deleted. */
  deleting_minutes?: number | undefined;
  /** The number of minutes after which Palette stops waiting for a cluster that is being provisioned. */
  provisioning_minutes?: number | undefined;
  /**
   * Whether to delete all resources in the project first. By default, a project that contains resources is not
   * deleted.
   */
  clean_up?: boolean | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A project's name and UID. Mirrors `v1ProjectMetadata`. */
export interface Project {
  /** The project's name and UID. */
  metadata: Reference;
  /**
   * When the resource was created. Palette usually omits this from this list, so use `get`. This property is not
   * enumerable.
   */
  readonly created_at: string | null;
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
}

/** The progress of the cleanup when a project is being deleted. Mirrors `v1ProjectCleanUpStatus`. */
export interface ProjectCleanUp {
  /** The resources that the project's cleanup has deleted so far. */
  cleaned_resources: string[];
  /** A human-readable message about the project's cleanup. */
  message: string;
  /** The state of the cleanup, as a free-form string from Palette. */
  state: string;
}

/** A project with its members, alerts and status. Mirrors `v1Project`. */
export interface ProjectDetails {
  /** The project's metadata, including its name and UID. */
  metadata: Metadata;
  /** The specification of the project. */
  spec: ProjectSpec;
  /** The current status of the project. */
  status: ProjectStatus;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
}

/** The desired configuration of a project. Mirrors `v1ProjectEntity`. */
export interface ProjectOptions {
  /** The annotations of the project. The `description` annotation holds its description. */
  annotations?: Record<string, string> | undefined;
  /** The labels of the project. The Palette console shows them as tags. */
  labels?: Record<string, string> | undefined;
  /** The name of the project. */
  name: string;
  /** The UID of the project's logo. */
  logo_uid?: string | undefined;
  /** The teams in the project and their roles. */
  teams?: Many<TeamRolesOptions> | undefined;
  /** The users in the project and their roles. */
  users?: Many<UserRolesOptions> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The members and alerts of a project. Mirrors `v1ProjectSpec`. */
export interface ProjectSpec {
  /** The alerts that are configured for the project. */
  alerts: Alert[];
  /** The URL of the project's logo. */
  logo_url: string;
  /** The teams in the project and their roles. */
  teams: TeamRoles[];
  /** The users in the project and their roles. */
  users: UserRolesInProject[];
}

/** The status of a project. Mirrors `v1ProjectStatus`. */
export interface ProjectStatus {
  /** The progress of the cleanup when the project is being deleted. */
  clean_up_status: ProjectCleanUp | null;
  /** Whether the project is disabled. */
  is_disabled: boolean;
}

/** The roles of a team in a project. Mirrors `v1TeamRoleMap`. */
export interface TeamRoles {
  /** The UIDs of the team's roles in the project. */
  roles: string[];
  /** The UID of the team. */
  team_uid: string;
}

/** The roles of a team in a project. Mirrors `v1TeamRoleMap`. */
export interface TeamRolesOptions {
  /** The UIDs of the team's roles in the project. */
  roles?: Many<string | Pick<Role, 'metadata'>> | undefined;
  /** The UID of the team. */
  team_uid: string | Pick<Team, 'metadata'>;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The roles of a user in a project. Mirrors `v1UserRoleMap`. */
export interface UserRolesInProject {
  /** The UIDs of the user's roles in the project. */
  roles: string[];
  /** The UID of the user. */
  user_uid: string;
}

/** The roles of a user in a project. Mirrors `v1UserRoleMap`. */
export interface UserRolesOptions {
  /** The UIDs of the user's roles in the project. */
  roles?: Many<string | Pick<Role, 'metadata'>> | undefined;
  /** The UID of the user. */
  user_uid: string | Pick<UserAccount, 'metadata'>;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Manages projects. */
export class Projects extends Calls {
  /**
   * Replaces the notification channels of a project alert. Use `get` to read a project's alerts.
   *
   * To keep a value, read it with `Projects.get`, and pass it back with your edits.
   *
   * `component` is the subject of the alert, such as `ClusterHealth`.
   *
   * Calls `PUT /v1/projects/{uid}/alerts/{component}`.
   *
   * @throws `NOT_FOUND` if there is no such project.
   */
  async replaceAlert(
    uid: string | Pick<Project, 'metadata'> | ProjectRoles | ProjectWorkspaceRoles,
    component: string,
    options?: AnyCase<AlertOptions> & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('Projects.replace_alert', { uid, component }, options, call);
  }

  /**
   * Lists the projects that your API key can see.
   *
   * Calls `GET /v1/dashboard/projects/metadata`.
   *
   * @throws The errors that any API call can return.
   */
  async list(call?: CallOptions): Promise<List<Project>> {
    return this._list('Projects.list', {}, {}, call);
  }

  /**
   * Finds a project by exact name.
   *
   * @throws `NOT_FOUND` if your API key cannot see a project with this name.
   */
  async find(name: string, call?: CallOptions): Promise<Project> {
    return this._value('Projects.find', { name }, {}, call);
  }

  /**
   * Gets a project, including its users and teams.
   *
   * Calls `GET /v1/projects/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such project.
   */
  async get(uid: string | Pick<Project, 'metadata'> | ProjectRoles | ProjectWorkspaceRoles, call?: CallOptions): Promise<ProjectDetails> {
    return this._value('Projects.get', { uid }, {}, call);
  }

  /**
   * Creates a project and returns its UID.
   *
   * Calls `POST /v1/projects`.
   *
   * @throws The errors that any API call can return.
   */
  async create(options: AnyCase<ProjectOptions> & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('Projects.create', {}, options, call);
  }

  /**
   * Updates a project's name, labels, users and teams.
   *
   * The settings that you omit keep their values.
   *
   * Calls `PUT /v1/projects/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such project.
   */
  async update(
    uid: string | Pick<Project, 'metadata'> | ProjectRoles | ProjectWorkspaceRoles,
    options: AnyCase<ProjectOptions> & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('Projects.update', { uid }, options, call);
  }

  /**
   * Deletes a project.
   *
   * Calls `DELETE /v1/projects/{uid}`.
   *
   * @throws `STATE_CONFLICT` if the project still contains resources and `clean_up` is not set.
   */
  async delete(
    uid: string | Pick<Project, 'metadata'> | ProjectRoles | ProjectWorkspaceRoles,
    options?: AnyCase<DeleteProjectOptions> & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('Projects.delete', { uid }, options, call);
  }

  /**
   * Gets the settings that apply to all clusters in a project.
   *
   * Calls `GET /v1/projects/{uid}/preferences/clusterSettings`.
   *
   * @throws `NOT_FOUND` if there is no such project.
   */
  async clusterSettings(uid: string | Pick<Project, 'metadata'> | ProjectRoles | ProjectWorkspaceRoles, call?: CallOptions): Promise<ProjectClusterSettings> {
    return this._value('Projects.cluster_settings', { uid }, {}, call);
  }

  /**
   * Updates the settings for the remediation of unhealthy nodes in a project.
   *
   * The settings that you omit keep their values.
   *
   * Calls `PUT /v1/projects/{uid}/preferences/clusterSettings/nodesAutoRemediationSetting`.
   *
   * @throws `NOT_FOUND` if there is no such project.
   */
  async setRemediation(
    uid: string | Pick<Project, 'metadata'> | ProjectRoles | ProjectWorkspaceRoles,
    options?: AnyCase<RemediationOptions> & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('Projects.set_remediation', { uid }, options, call);
  }
}
