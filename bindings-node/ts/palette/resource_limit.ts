// Made by `make generate` from the definitions in palette-client.

/**
 * A kind of resource that a tenant limit applies to. Mirrors `v1ResourceLimitType`.
 *
 * A newer server may return other values.
 */
export const LimitedResource = {
  /** The limit on the number of users. */
  User: 'user',
  /** The limit on the number of projects. */
  Project: 'project',
  /** The limit on the number of API keys. */
  ApiKey: 'apiKey',
  /** The limit on the number of teams. */
  Team: 'team',
  /** The limit on the number of roles. */
  Role: 'role',
  /** The limit on the number of cloud accounts. */
  CloudAccount: 'cloudaccount',
  /** The limit on the number of cluster profiles. */
  ClusterProfile: 'clusterprofile',
  /** The limit on the number of workspaces. */
  Workspace: 'workspace',
  /** The limit on the number of registries. */
  Registry: 'registry',
  /** The limit on the number of private cloud gateways. */
  Gateway: 'privategateway',
  /** The limit on the number of backup locations. */
  BackupLocation: 'location',
  /** The limit on the number of certificates. */
  Certificate: 'certificate',
  /** The limit on the number of macros. */
  Macro: 'macro',
  /** The limit on the number of SSH keys. */
  SshKey: 'sshkey',
  /** The limit on the number of alerts. */
  Alert: 'alert',
  /** The limit on the number of clusters. */
  Cluster: 'spectrocluster',
  /** The limit on the number of edge hosts. */
  EdgeHost: 'edgehost',
  /** The limit on the number of application profiles. */
  AppProfile: 'appprofile',
  /** The limit on the number of application deployments. */
  AppDeployment: 'appdeployment',
  /** The limit on the number of registration tokens of edge hosts. */
  EdgeToken: 'edgetoken',
  /** The limit on the number of cluster groups. */
  ClusterGroup: 'clustergroup',
  /** The limit on the number of tag filters. */
  TagFilter: 'filter',
  /** The limit on the number of administrators of the installation. */
  SystemAdmin: 'systemadmin',
  /** The limit on the number of maintenance policies. */
  MaintenancePolicy: 'spcpolicy',
  /** The limit on the number of cluster templates. */
  ClusterTemplate: 'clustertemplate',
} as const;
export type LimitedResource = (typeof LimitedResource)[keyof typeof LimitedResource];

/** The tenant's limit for one kind of resource. Mirrors `v1TenantResourceLimit`. */
export interface ResourceLimit {
  /** The kind of resource that the limit applies to. */
  kind: LimitedResource | null;
  /** The display name of the resource kind. */
  label: string;
  /** Maximum number of resources of the type that `kind` names. */
  limit: number;
  /** The highest limit that can be set. */
  max_limit: number;
}

/** The desired limit for one kind of resource. Mirrors `v1TenantResourceLimitEntity`. */
export interface ResourceLimitOptions {
  /** The kind of resource that the limit applies to. */
  kind: LimitedResource;
  /** Maximum number of resources of the type that `kind` names. */
  limit: number;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}
