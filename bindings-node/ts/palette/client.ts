// Made by `make generate` from the definitions in palette-client.

import { type AnyCase, type CallOptions, type Secret, key, named } from '../calls.js';
import { AnyClient } from '../client.js';
import { ApiKeys } from './api_key.js';
import { BackupLocations } from './backup_location.js';
import { type CloudAccount, CloudAccountHandle, CloudAccounts } from './cloud_account.js';
import { type CloudConfig, CloudConfigHandle } from './cloud_config.js';
import { type Cluster, ClusterHandle, Clusters } from './cluster.js';
import { ClusterGroups } from './cluster_group.js';
import type { LogRequest } from './cluster_log.js';
import type { CloudConfigSummary, ProfileSummary } from './cluster_overview.js';
import { type ClusterProfile, ClusterProfileHandle, type ClusterProfileTemplate, type ClusterProfileVersion, ClusterProfiles } from './cluster_profile.js';
import { ClusterTemplates, type TemplateClusterName, type TemplateProfile } from './cluster_template.js';
import { type CloudWatchOptions, DataSinks } from './data_sink.js';
import { EcrRegistries } from './ecr_registry.js';
import { type Gateway, GatewayHandle, Gateways } from './gateway.js';
import { HelmRegistries } from './helm_registry.js';
import { IpPools } from './ip_pool.js';
import { ProjectMacros, TenantMacros } from './macros.js';
import { MaintenancePolicies } from './maintenance_policy.js';
import type { Reference } from './metadata.js';
import { type NodePool, NodePoolHandle } from './node_pool.js';
import { Notifications } from './notification.js';
import { BasicOciRegistries, OciRegistries } from './oci_registry.js';
import type { LogInMethods, Organization } from './organization.js';
import { Packs } from './pack.js';
import { PackRegistries } from './pack_registry.js';
import { type Project, Projects } from './project.js';
import { Registries } from './registry.js';
import { type ProjectRoles, Roles } from './role.js';
import { SplunkSinks } from './splunk_sink.js';
import { SshKeys } from './ssh_key.js';
import { TagFilters } from './tag_filter.js';
import { Teams } from './team.js';
import { TenantSettings } from './tenant.js';
import { type User, Users } from './user.js';
import { type WorkspaceCluster, Workspaces } from './workspace.js';
import type { ProjectWorkspaceRoles } from './workspace_role.js';

/** The client's API calls. */
export abstract class ClientCalls extends AnyClient {
  /** Manages Palette API keys. */
  get apiKeys(): ApiKeys {
    return this._group(ApiKeys);
  }

  /** Manages backup locations, the object stores that hold backups. */
  get backupLocations(): BackupLocations {
    return this._group(BackupLocations);
  }

  /** Manages OCI registries that use basic authentication. */
  get basicOciRegistries(): BasicOciRegistries {
    return this._group(BasicOciRegistries);
  }

  /** Operates on one MAAS cloud account, identified by UID or name. */
  cloudAccount(uid: string | Pick<CloudAccount, 'metadata'>): CloudAccountHandle {
    return new CloudAccountHandle(this._connection, { uid: key(this, 'CloudAccountHandle', 'uid', uid) });
  }

  /** Lists, creates and validates MAAS cloud accounts. */
  get cloudAccounts(): CloudAccounts {
    return this._group(CloudAccounts);
  }

  /**
   * Operates on a cluster's cloud configuration, which holds its MAAS settings and node pools.
   *
   * Pass the cluster, its name or its UID, or the UID of the cloud configuration.
   */
  cloudConfig(uid: string | Pick<CloudConfig, 'metadata'> | CloudConfigSummary | TemplateClusterName | WorkspaceCluster): CloudConfigHandle {
    return new CloudConfigHandle(this._connection, { uid: key(this, 'CloudConfigHandle', 'uid', uid) });
  }

  /** Manages cluster groups. */
  get clusterGroups(): ClusterGroups {
    return this._group(ClusterGroups);
  }

  /**
   * Operates on one cluster, identified by UID or name.
   *
   * Use the handle to read the cluster's state, change its profiles and settings, download kubeconfigs, and delete
   * it. Creating the handle does not send a request.
   */
  cluster(uid: string | Pick<Cluster, 'metadata'> | TemplateClusterName | WorkspaceCluster): ClusterHandle {
    return new ClusterHandle(this._connection, { uid: key(this, 'ClusterHandle', 'uid', uid) });
  }

  /** Operates on one cluster profile, identified by UID or as `name@version`. */
  clusterProfile(
    uid: string | Pick<ClusterProfile, 'metadata'> | ClusterProfileTemplate | ClusterProfileVersion | ProfileSummary | TemplateProfile,
  ): ClusterProfileHandle {
    return new ClusterProfileHandle(this._connection, { uid: key(this, 'ClusterProfileHandle', 'uid', uid) });
  }

  /** Lists, creates, imports and deletes cluster profiles. */
  get clusterProfiles(): ClusterProfiles {
    return this._group(ClusterProfiles);
  }

  /** Manages cluster templates. */
  get clusterTemplates(): ClusterTemplates {
    return this._group(ClusterTemplates);
  }

  /**
   * Lists, validates, creates and imports clusters.
   *
   * To act on one existing cluster, use `ClusterHandle`.
   */
  get clusters(): Clusters {
    return this._group(Clusters);
  }

  /** Manages the export of the tenant's audit log to AWS CloudWatch. Get the tenant UID from `Client.whoami`. */
  dataSinks(tenant_uid: string): DataSinks {
    return new DataSinks(this._connection, { tenant_uid: key(this, 'DataSinks', 'tenant_uid', tenant_uid) });
  }

  /** Manages OCI registries in Amazon ECR. */
  get ecrRegistries(): EcrRegistries {
    return this._group(EcrRegistries);
  }

  /**
   * Operates on one Private Cloud Gateway, identified by UID or name.
   *
   * Use the handle to configure, update and delete the gateway, and to validate MAAS credentials through it.
   */
  gateway(uid: string | Pick<Gateway, 'metadata'>): GatewayHandle {
    return new GatewayHandle(this._connection, { uid: key(this, 'GatewayHandle', 'uid', uid) });
  }

  /** Lists, registers and migrates the tenant's Private Cloud Gateways. */
  get gateways(): Gateways {
    return this._group(Gateways);
  }

  /** Manages Helm chart registries. */
  get helmRegistries(): HelmRegistries {
    return this._group(HelmRegistries);
  }

  /** Manages the static IP pools of one gateway. */
  ipPools(gateway_uid: string | Pick<Gateway, 'metadata'>): IpPools {
    return new IpPools(this._connection, { gateway_uid: key(this, 'IpPools', 'gateway_uid', gateway_uid) });
  }

  /** Manages maintenance policies. */
  get maintenancePolicies(): MaintenancePolicies {
    return this._group(MaintenancePolicies);
  }

  /**
   * Operates on one node pool, identified by its cluster and its name.
   *
   * Pass the cluster, its name or its UID, or the UID of its cloud configuration. Use the handle to resize, update
   * or delete the pool, and to list, cordon or delete its machines.
   */
  nodePool(
    cloud_config_uid: string | Pick<CloudConfig, 'metadata'> | CloudConfigSummary | TemplateClusterName | WorkspaceCluster,
    pool: string | Pick<NodePool, 'name'>,
  ): NodePoolHandle {
    return new NodePoolHandle(this._connection, { cloud_config_uid: key(this, 'NodePoolHandle', 'cloud_config_uid', cloud_config_uid), pool: key(this, 'NodePoolHandle', 'pool', pool) });
  }

  /** Manages the notifications in the client's project or tenant. */
  get notifications(): Notifications {
    return this._group(Notifications);
  }

  /** Lists OCI registries of all types. */
  get ociRegistries(): OciRegistries {
    return this._group(OciRegistries);
  }

  /** Lists and synchronizes pack registries. */
  get packRegistries(): PackRegistries {
    return this._group(PackRegistries);
  }

  /** Searches and reads the packs in all registries. */
  get packs(): Packs {
    return this._group(Packs);
  }

  /** Manages the macros of one project. */
  projectMacros(project_uid: string | Pick<Project, 'metadata'> | ProjectRoles | ProjectWorkspaceRoles): ProjectMacros {
    return new ProjectMacros(this._connection, { project_uid: key(this, 'ProjectMacros', 'project_uid', project_uid) });
  }

  /** Manages projects. */
  get projects(): Projects {
    return this._group(Projects);
  }

  /** Lists and finds registries of all types. */
  get registries(): Registries {
    return this._group(Registries);
  }

  /** Manages roles. */
  get roles(): Roles {
    return this._group(Roles);
  }

  /** Manages the export of the tenant's audit log to Splunk. Get the tenant UID from `Client.whoami`. */
  splunkSinks(tenant_uid: string): SplunkSinks {
    return new SplunkSinks(this._connection, { tenant_uid: key(this, 'SplunkSinks', 'tenant_uid', tenant_uid) });
  }

  /** Manages SSH keys. */
  get sshKeys(): SshKeys {
    return this._group(SshKeys);
  }

  /** Manages the tenant's tag filters, which select resources for resource roles. */
  get tagFilters(): TagFilters {
    return this._group(TagFilters);
  }

  /** Manages teams. */
  get teams(): Teams {
    return this._group(Teams);
  }

  /** Manages the macros of the tenant. */
  tenantMacros(tenant_uid: string): TenantMacros {
    return new TenantMacros(this._connection, { tenant_uid: key(this, 'TenantMacros', 'tenant_uid', tenant_uid) });
  }

  /** Manages the tenant's settings. Get the tenant UID from `Client.whoami`. */
  tenantSettings(tenant_uid: string): TenantSettings {
    return new TenantSettings(this._connection, { tenant_uid: key(this, 'TenantSettings', 'tenant_uid', tenant_uid) });
  }

  /** Manages the users of the tenant. */
  get users(): Users {
    return this._group(Users);
  }

  /** Manages the workspaces of a project. */
  get workspaces(): Workspaces {
    return this._group(Workspaces);
  }

  /**
   * Checks whether Palette can write to an AWS CloudWatch log.
   *
   * Calls `POST /v1/clouds/aws/cloudwatch/validate`.
   *
   * @throws The errors that any API call can return.
   */
  async validateCloudwatch(options: AnyCase<CloudWatchOptions> & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('Client.validate_cloudwatch', {}, options, call);
  }

  /**
   * Downloads collected logs as an archive. Pass the UID of the `LogRequest`.
   *
   * Calls `GET /v1/spectroclusters/features/logFetcher/{uid}/download`.
   *
   * @throws `NOT_FOUND` if there is no such log.
   */
  async downloadLogs(uid: string | Pick<LogRequest, 'metadata'>, call?: CallOptions): Promise<Uint8Array> {
    return this._bytes('Client.download_logs', { uid }, {}, call);
  }

  /**
   * Gets the login methods of an organization. Without a name, gets those of the Palette installation. Does not
   * require credentials.
   *
   * `organization` is the name of the tenant.
   *
   * Calls `GET /v1/auth/org`.
   *
   * @throws The errors that any API call can return.
   */
  async logInMethods(options?: { organization?: string | undefined } & CallOptions, call?: CallOptions): Promise<LogInMethods> {
    return this._value('Client.log_in_methods', {}, options, call);
  }

  /**
   * Lists the organizations that the current user belongs to.
   *
   * Calls `GET /v1/auth/orgs`.
   *
   * @throws The errors that any API call can return.
   */
  async organizations(call?: CallOptions): Promise<Organization[]> {
    return this._value('Client.organizations', {}, {}, call);
  }

  /**
   * Logs in with an email address and password. The client and its clones then use the session, which is renewed
   * automatically before it expires.
   *
   * Pass `organization` if the email address belongs to several organizations.
   *
   * @throws `UNAUTHORIZED` if the password is wrong or multi-factor authentication is required.
   */
  logIn(given: ({ email: string; password: string | Secret } & { organization?: string | undefined } & CallOptions)): Promise<void>;
  logIn(
    email: string,
    password: string | Secret,
    options?: { organization?: string | undefined } & CallOptions,
    call?: CallOptions,
  ): Promise<void>;
  async logIn(
    email: string | ({ email: string; password: string | Secret } & { organization?: string | undefined } & CallOptions),
    password?: string | Secret,
    options?: { organization?: string | undefined } & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('Client.log_in', named({ email, password }), options, call);
  }

  /**
   * Gets the user that the credentials belong to. This is the cheapest way to check that the credentials are valid.
   *
   * Calls `GET /v1/users/info`.
   *
   * @throws `UNAUTHORIZED` if Palette rejects the credentials.
   */
  async whoami(call?: CallOptions): Promise<User> {
    return this._value('Client.whoami', {}, {}, call);
  }

  /**
   * Lists the current user's roles. Includes tenant roles, roles in the client's project if it has one, and roles
   * inherited from teams.
   *
   * @throws `FORBIDDEN` if you lack permission to read users, which requires a tenant role.
   */
  async myRoles(call?: CallOptions): Promise<Reference[]> {
    return this._value('Client.my_roles', {}, {}, call);
  }
}
