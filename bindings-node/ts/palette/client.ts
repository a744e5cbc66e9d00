// Made by `make generate` from the definitions in palette-client.

import { type CallOptions, type Secret, key, named } from '../calls.js';
import { AnyClient } from '../client.js';
import { ApiKeys } from './api_key.js';
import { BackupLocations } from './backup_location.js';
import { type CloudAccount, CloudAccountHandle, CloudAccounts } from './cloud_account.js';
import { type CloudConfig, CloudConfigHandle } from './cloud_config.js';
import { type Cluster, ClusterHandle, Clusters } from './cluster.js';
import { ClusterGroups } from './cluster_group.js';
import type { LogRequest } from './cluster_log.js';
import { type ClusterProfile, ClusterProfileHandle, ClusterProfiles } from './cluster_profile.js';
import { ClusterTemplates } from './cluster_template.js';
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
import { Roles } from './role.js';
import { SplunkSinks } from './splunk_sink.js';
import { SshKeys } from './ssh_key.js';
import { TagFilters } from './tag_filter.js';
import { Teams } from './team.js';
import { TenantSettings } from './tenant.js';
import { type User, Users } from './user.js';
import { Workspaces } from './workspace.js';

/** All calls of the client. */
export abstract class ClientCalls extends AnyClient {
  /** API keys. */
  get apiKeys(): ApiKeys {
    return this._group(ApiKeys);
  }

  /** Stores that keep backups. */
  get backupLocations(): BackupLocations {
    return this._group(BackupLocations);
  }

  /** OCI registries with a name and a password. */
  get basicOciRegistries(): BasicOciRegistries {
    return this._group(BasicOciRegistries);
  }

  /** One MAAS account, by its uid. */
  cloudAccount(uid: string | Pick<CloudAccount, 'metadata'>): CloudAccountHandle {
    return new CloudAccountHandle(this._connection, { uid: key(this, 'CloudAccountHandle', 'uid', uid) });
  }

  /** MAAS accounts. */
  get cloudAccounts(): CloudAccounts {
    return this._group(CloudAccounts);
  }

  /** What a cluster asks of MAAS, by the uid in `spec.cloud_config_ref` of the cluster. */
  cloudConfig(uid: string | Pick<CloudConfig, 'metadata'>): CloudConfigHandle {
    return new CloudConfigHandle(this._connection, { uid: key(this, 'CloudConfigHandle', 'uid', uid) });
  }

  /** Cluster groups. */
  get clusterGroups(): ClusterGroups {
    return this._group(ClusterGroups);
  }

  /** One cluster, by its uid. */
  cluster(uid: string | Pick<Cluster, 'metadata'>): ClusterHandle {
    return new ClusterHandle(this._connection, { uid: key(this, 'ClusterHandle', 'uid', uid) });
  }

  /** One cluster profile, by its uid. */
  clusterProfile(uid: string | Pick<ClusterProfile, 'metadata'>): ClusterProfileHandle {
    return new ClusterProfileHandle(this._connection, { uid: key(this, 'ClusterProfileHandle', 'uid', uid) });
  }

  /** Cluster profiles. */
  get clusterProfiles(): ClusterProfiles {
    return this._group(ClusterProfiles);
  }

  /** Cluster templates. */
  get clusterTemplates(): ClusterTemplates {
    return this._group(ClusterTemplates);
  }

  /** Clusters. */
  get clusters(): Clusters {
    return this._group(Clusters);
  }

  /** The tenant's audit log in AWS CloudWatch, by the uid that `Client.whoami` tells. */
  dataSinks(tenant_uid: string): DataSinks {
    return new DataSinks(this._connection, { tenant_uid: key(this, 'DataSinks', 'tenant_uid', tenant_uid) });
  }

  /** OCI registries of AWS (ECR). */
  get ecrRegistries(): EcrRegistries {
    return this._group(EcrRegistries);
  }

  /** One private cloud gateway, by its uid. */
  gateway(uid: string | Pick<Gateway, 'metadata'>): GatewayHandle {
    return new GatewayHandle(this._connection, { uid: key(this, 'GatewayHandle', 'uid', uid) });
  }

  /** The tenant's private cloud gateways. */
  get gateways(): Gateways {
    return this._group(Gateways);
  }

  /** Registries of Helm charts. */
  get helmRegistries(): HelmRegistries {
    return this._group(HelmRegistries);
  }

  /** The pools of fixed addresses of one gateway. */
  ipPools(gateway_uid: string | Pick<Gateway, 'metadata'>): IpPools {
    return new IpPools(this._connection, { gateway_uid: key(this, 'IpPools', 'gateway_uid', gateway_uid) });
  }

  /** Maintenance policies. */
  get maintenancePolicies(): MaintenancePolicies {
    return this._group(MaintenancePolicies);
  }

  /** One node pool, by the uid of its cluster's cloud configuration and its name. */
  nodePool(cloud_config_uid: string | Pick<CloudConfig, 'metadata'>, pool: string | Pick<NodePool, 'name'>): NodePoolHandle {
    return new NodePoolHandle(this._connection, { cloud_config_uid: key(this, 'NodePoolHandle', 'cloud_config_uid', cloud_config_uid), pool: key(this, 'NodePoolHandle', 'pool', pool) });
  }

  /** What waits for a decision, in the whole scope. */
  get notifications(): Notifications {
    return this._group(Notifications);
  }

  /** OCI registries of every kind. */
  get ociRegistries(): OciRegistries {
    return this._group(OciRegistries);
  }

  /** Registries of packs. */
  get packRegistries(): PackRegistries {
    return this._group(PackRegistries);
  }

  /** The packs of all registries. */
  get packs(): Packs {
    return this._group(Packs);
  }

  /** The macros of one project. */
  projectMacros(project_uid: string | Pick<Project, 'metadata'>): ProjectMacros {
    return new ProjectMacros(this._connection, { project_uid: key(this, 'ProjectMacros', 'project_uid', project_uid) });
  }

  /** Projects. */
  get projects(): Projects {
    return this._group(Projects);
  }

  /** The registries of all kinds. */
  get registries(): Registries {
    return this._group(Registries);
  }

  /** Roles. */
  get roles(): Roles {
    return this._group(Roles);
  }

  /** The tenant's audit log in Splunk, by the uid that `Client.whoami` tells. */
  splunkSinks(tenant_uid: string): SplunkSinks {
    return new SplunkSinks(this._connection, { tenant_uid: key(this, 'SplunkSinks', 'tenant_uid', tenant_uid) });
  }

  /** SSH keys. */
  get sshKeys(): SshKeys {
    return this._group(SshKeys);
  }

  /** Tag filters of the tenant. */
  get tagFilters(): TagFilters {
    return this._group(TagFilters);
  }

  /** Teams. */
  get teams(): Teams {
    return this._group(Teams);
  }

  /** The macros of the tenant. */
  tenantMacros(tenant_uid: string): TenantMacros {
    return new TenantMacros(this._connection, { tenant_uid: key(this, 'TenantMacros', 'tenant_uid', tenant_uid) });
  }

  /** Settings of the tenant, by the uid that `Client.whoami` tells. */
  tenantSettings(tenant_uid: string): TenantSettings {
    return new TenantSettings(this._connection, { tenant_uid: key(this, 'TenantSettings', 'tenant_uid', tenant_uid) });
  }

  /** Users of the tenant. */
  get users(): Users {
    return this._group(Users);
  }

  /** Workspaces of a project. */
  get workspaces(): Workspaces {
    return this._group(Workspaces);
  }

  /**
   * Checks whether Palette can write to a log in AWS CloudWatch.
   *
   * Mirrors `POST /v1/clouds/aws/cloudwatch/validate`.
   *
   * @throws Those of any call.
   */
  async validateCloudwatch(options: CloudWatchOptions & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('Client.validate_cloudwatch', {}, options, call);
  }

  /**
   * Collected logs as an archive, by the uid of their `LogRequest`.
   *
   * Mirrors `GET /v1/spectroclusters/features/logFetcher/{uid}/download`.
   *
   * @throws `NOT_FOUND` if there is no such log.
   */
  async downloadLogs(uid: string | Pick<LogRequest, 'metadata'>, call?: CallOptions): Promise<Uint8Array> {
    return this._bytes('Client.download_logs', { uid }, {}, call);
  }

  /**
   * How the users of an organization log in; without a name those of the installation.
   *
   * Mirrors `GET /v1/auth/org`.
   *
   * @throws Those of any call.
   */
  async logInMethods(options?: { organization?: string | undefined } & CallOptions, call?: CallOptions): Promise<LogInMethods> {
    return this._value('Client.log_in_methods', {}, options, call);
  }

  /**
   * The organizations that the credentials' user belongs to.
   *
   * Mirrors `GET /v1/auth/orgs`.
   *
   * @throws Those of any call.
   */
  async organizations(call?: CallOptions): Promise<Organization[]> {
    return this._value('Client.organizations', {}, {}, call);
  }

  /**
   * Logs in with a password. From then on this client, and all that stem from the same one, use the session, which
   * renews itself before it ends.
   *
   * The organization is needed if the address is known to several.
   *
   * @throws `UNAUTHORIZED` if the password is wrong or a second factor is asked for, and as any call.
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
   * Who the credentials belong to: the cheapest way to find out whether they are accepted.
   *
   * Mirrors `GET /v1/users/info`.
   *
   * @throws `UNAUTHORIZED` if they are not accepted.
   */
  async whoami(call?: CallOptions): Promise<User> {
    return this._value('Client.whoami', {}, {}, call);
  }

  /**
   * The roles that the credentials have here: those in the tenant and, if the client works in a project, those in
   * the project, those that come from teams among them.
   *
   * @throws `FORBIDDEN` if they may not read users, which needs a role in the tenant.
   */
  async myRoles(call?: CallOptions): Promise<Reference[]> {
    return this._value('Client.my_roles', {}, {}, call);
  }
}
