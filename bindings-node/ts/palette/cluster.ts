// Made by `make generate` from the definitions in palette-client.

import { type AnyCase, type CallOptions, Calls, type List, type Many, type Pages, type Secret, type WaitOptions, definite, named } from '../calls.js';
import type { AttachedProfile, ClusterDefinitionOptions, PackUpdatesOptions } from './attached_profile.js';
import type { Backup, BackupRequest, Backups, Restore, RestoreOptions, Restores } from './backup.js';
import type { NodeCertificates } from './certificate.js';
import type { ImportOptions } from './cluster_import.js';
import type { LogOptions, LogRequest } from './cluster_log.js';
import type { ClusterFilter, ClusterOptions, HostClusterOptions, Location, NamespaceOptions, ProfilesOptions, RbacOptions } from './cluster_options.js';
import type { ClusterFips, ClusterImport, ClusterOverview, ClusterSummary, ProfileSummary, VirtualClusters } from './cluster_overview.js';
import type { ClusterUpdate } from './cluster_parts.js';
import type { ClusterProfileTemplate, ClusterProfileVersion } from './cluster_profile.js';
import type { ClusterConfig, ClusterLocation, ClusterMetadataOptions, ComponentUpgrades } from './cluster_settings.js';
import type { TemplateClusterName, TemplateProfile } from './cluster_template.js';
import type { ClusterProblem } from './cluster_validation.js';
import type { Event, EventFilter } from './event.js';
import type { Machine } from './machine.js';
import type { Condition, Metadata, Reference } from './metadata.js';
import type { Namespace, NamespaceLimits, NamespacesOptions } from './namespace.js';
import type { NodePool, NodePoolOptions } from './node_pool.js';
import type { NodePoolUpdate } from './node_pool_update.js';
import type { Notification, NotificationFilter } from './notification.js';
import type { Pack } from './pack.js';
import type { BackupPolicy, OsPatchPolicy, ScanPolicy } from './policy.js';
import type { ClusterRate, ClusterRateOptions } from './rate.js';
import type { Rbac, RbacsOptions } from './rbac.js';
import type { Repave, RepaveCheck, RepaveState, RepaveValidation } from './repave.js';
import type { ScanOptions, ScanSchedule } from './scan.js';
import type { KubeBenchReport, KubeHunterReport, ScanReports, SonobuoyReport, SyftReport } from './scan_report.js';
import type { ClusterVariables, ProfileValuesOptions } from './variable.js';
import type { WorkspaceCluster } from './workspace.js';

/**
 * When Palette applies a profile change. Mirrors `v1SpcApplySettings.actionType`.
 *
 * A newer server may return other values.
 */
export const ApplyAction = {
  /** Download and install the cluster profile change immediately. */
  Now: 'DownloadAndInstall',
  /** Defer the cluster profile change until you explicitly apply it. */
  Later: 'DownloadAndInstallLater',
} as const;
export type ApplyAction = (typeof ApplyAction)[keyof typeof ApplyAction];

/**
 * The lifecycle state of a cluster.
 *
 * A Running cluster is not necessarily healthy. Check `Health` in the cluster overview.
 *
 * Mirrors `v1ClusterState`.
 *
 * A newer server may return other values.
 */
export const ClusterState = {
  /** The cluster was accepted, but provisioning has not started, for example because its gateway is busy. */
  Pending: 'Pending',
  /** The cluster is being provisioned. */
  Provisioning: 'Provisioning',
  /** The cluster has been provisioned. */
  Running: 'Running',
  /** The cluster is being deleted. */
  Deleting: 'Deleting',
  /** The cluster has been deleted. Palette keeps its record for some time. */
  Deleted: 'Deleted',
  /** The cluster is in an error state. */
  Error: 'Error',
  /** The cluster is being imported. */
  Importing: 'Importing',
  /** The cluster's Palette agent is not reporting. */
  Unknown: 'Unknown',
} as const;
export type ClusterState = (typeof ClusterState)[keyof typeof ClusterState];

/**
 * How Palette manages a cluster. The `Alloy…` values appear only in responses.
 *
 * Mirrors `v1ClusterType`.
 *
 * A newer server may return other values.
 */
export const ClusterType = {
  /** Palette provisioned the cluster and manages it. */
  PureManage: 'PureManage',
  /** Palette is attached to a cluster that it did not provision. */
  PureAttach: 'PureAttach',
  /** An imported cluster that Palette only monitors. */
  AlloyMonitor: 'AlloyMonitor',
  /** An imported cluster on which Palette manages add-ons. */
  AlloyAssist: 'AlloyAssist',
  /** An imported cluster that Palette fully manages. */
  AlloyExtend: 'AlloyExtend',
} as const;
export type ClusterType = (typeof ClusterType)[keyof typeof ClusterType];

/** A service that an add-on exposes. Mirrors `v1SpectroClusterAddOnService`. */
export interface AddOnService {
  /** The endpoint of the add-on service. */
  endpoint: string;
  /** The name of the add-on service. */
  name: string;
}

/** The endpoint of a Kubernetes API server. Mirrors `v1APIEndpoint`. */
export interface ApiEndpoint {
  /** The hostname or IP address of the API server. */
  host: string;
  /** The port of the API server. */
  port: number;
}

/** The status of a pending profile change on a cluster. Mirrors `v1SpcApply`. */
export interface ApplyStatus {
  /** Whether the cluster profile change is applied immediately or deferred. */
  action_type: ApplyAction | null;
  /** Whether the cluster profile change is ready to be applied. */
  can_be_applied: boolean;
  /** When a profile change was last applied. */
  patch_applied_time: string | null;
  /** When the profile change was last modified. */
  last_modified_time: string | null;
  /** The digest of the custom resource definitions (CRDs). */
  crd_digest: string;
  /** The hash of all profiles on the cluster. */
  spc_hash: string;
  /** The hash of the infrastructure profile. */
  spc_infra_hash: string;
}

/**
 * A Kubernetes cluster that Palette manages.
 *
 * `spec` holds the desired state and `status` the observed state. This is a snapshot from the time of the request.
 * To act on the cluster, use `ClusterHandle`.
 *
 * Mirrors `v1SpectroCluster`.
 */
export interface Cluster {
  /** The API version of the resource's schema. */
  api_version: string;
  /** The resource kind, as reported by Palette. */
  kind: string;
  /** The cluster's metadata, including its name, UID and labels. The `overlordUid` annotation identifies its gateway. */
  metadata: Metadata;
  /** The desired state of the cluster. */
  spec: ClusterSpec;
  /** The observed state of the cluster. Briefly absent right after creation. */
  status: ClusterStatus | null;
  /** The cluster's state, such as `Running`. This property is not enumerable. */
  readonly state: ClusterState | null;
  /** The conditions that track the cluster's provisioning. This property is not enumerable. */
  readonly conditions: Condition[];
  /** The UID of the cluster's cloud configuration. This property is not enumerable. */
  readonly cloud_config_uid: string | null;
  /** The attached cluster profiles. This property is not enumerable. */
  readonly profiles: ClusterProfileTemplate[];
  /** The packs of all attached profiles. This property is not enumerable. */
  readonly packs: Pack[];
  /** The version of the Kubernetes pack, such as `1.33.4`, if there is such a pack. This property is not enumerable. */
  readonly kubernetes_version: string | null;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.deletion_timestamp`. This property is not enumerable. */
  readonly deleted_at: string | null;
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
}

/** The status of a cluster's profiles. Mirrors `v1ProfileStatus`. */
export interface ClusterProfileStatusSummary {
  /** Whether the pack values contain user-defined macros. */
  has_user_macros: boolean;
}

/** The desired state of a cluster. Mirrors `v1SpectroClusterSpec`. */
export interface ClusterSpec {
  /** A reference to the cluster's cloud configuration. */
  cloud_config_ref: Reference | null;
  /** The cloud type, which is `maas` for MAAS clusters. */
  cloud_type: string;
  /** How Palette manages the cluster. */
  cluster_type: ClusterType | null;
  /** The attached cluster profiles, as copied at the time they were attached. */
  profiles: ClusterProfileTemplate[];
  /** The management settings, such as OS patching, time zone, location and namespaces. */
  cluster_config: ClusterConfig;
  /** The cluster template that the cluster was created from. */
  template: TemplateReference | null;
}

/** The observed state of a cluster. Mirrors `v1SpectroClusterStatus`. */
export interface ClusterStatus {
  /** The lifecycle state of the cluster. */
  state: ClusterState | null;
  /** The conditions that track the cluster's provisioning. */
  conditions: Condition[];
  /** The installation status of each pack. */
  packs: PackStatus[];
  /** The endpoints of the cluster's Kubernetes API server. */
  api_endpoints: ApiEndpoint[];
  /** The repave status, which shows whether a repave is waiting for approval. */
  repave: RepaveSummary | null;
  /** Shows whether a profile change is waiting to be applied. */
  spc_apply: ApplyStatus | null;
  /** The load balancer services that the cluster exposes. */
  services: LoadBalancerService[];
  /** The upgrade history of the cluster. */
  upgrades: Upgrade[];
  /** When the cluster's creation was aborted, if it was. */
  abort_timestamp: string | null;
  /** The services that the cluster's add-ons expose. */
  add_on_services: AddOnService[];
  /** The import status, for an imported cluster. */
  import_status: ClusterImport | null;
  /** The FIPS compliance of the cluster. */
  fips: ClusterFips | null;
  /** The geographic location of the cluster. */
  location: ClusterLocation | null;
  /** The status of the cluster's profiles. */
  profile_status: ClusterProfileStatusSummary | null;
  /** The virtual clusters on this cluster or, for a virtual cluster, its host cluster. */
  virtual_clusters: VirtualClusters | null;
}

/** A load balancer service on a cluster. Mirrors `v1LoadBalancerService`. */
export interface LoadBalancerService {
  /** The name of the Kubernetes load balancer service. */
  name: string;
  /** The hostname or IP address of the service. */
  host: string;
  /** The ports that the service exposes. */
  ports: ServicePort[];
}

/** The status of one manifest in a pack. Mirrors `v1ClusterPackManifestStatus`. */
export interface PackManifestStatus {
  /** The condition that shows the state of the manifest. */
  condition: Condition | null;
  /** The name of the manifest. */
  name: string;
  /** The UID of the manifest. */
  uid: string;
}

/** The installation status of a pack on a cluster. Mirrors `v1ClusterPackStatus`. */
export interface PackStatus {
  /** The name of the pack. */
  name: string;
  /** The version of the pack. */
  version: string;
  /** The UID of the profile that contains the pack. */
  profile_uid: string;
  /** The pack type, such as `spectro` or `helm`. */
  kind: string;
  /** The condition that shows whether the pack is ready. */
  condition: Condition | null;
  /** When installation of the pack started. */
  start_time: string | null;
  /** When installation of the pack finished. */
  end_time: string | null;
  /** The load balancer services that the pack exposes. */
  services: LoadBalancerService[];
  /** The status of the pack's manifests. */
  manifests: PackManifestStatus[];
  /** Alias of `kind`. This property is not enumerable. */
  readonly type: string;
}

/** The repave status of a cluster. Mirrors `v1ClusterRepaveStatus`. */
export interface RepaveSummary {
  /** The approval state of the repave. */
  state: RepaveState | null;
}

/** A port that a service exposes. Mirrors `v1ServicePort`. */
export interface ServicePort {
  /** The port on which the service listens. */
  port: number;
  /** The protocol of the port, such as TCP. */
  protocol: string;
}

/** A reference to the cluster template that a cluster was created from. Mirrors `v1SpectroClusterTemplateRef`. */
export interface TemplateReference {
  /** The UID of the cluster template's project. */
  project_uid: string;
  /** The UID of the cluster template. */
  uid: string;
}

/** An entry in a cluster's upgrade history. Mirrors `v1Upgrades`. */
export interface Upgrade {
  /** The reasons why the cluster was upgraded. */
  reason: string[];
  /** When the cluster was upgraded. */
  timestamp: string | null;
}

/**
 * Operates on one cluster, identified by UID or name.
 *
 * Use the handle to read the cluster's state, change its profiles and settings, download kubeconfigs, and delete
 * it. Creating the handle does not send a request.
 */
export class ClusterHandle extends Calls {
  /** The uid. */
  declare readonly uid: string;

  /** Gets the cluster's backup schedule and backups. Returns `null` if the cluster has never had a backup. */
  async backups(call?: CallOptions): Promise<Backups | null> {
    return this._value('ClusterHandle.backups', {}, {}, call);
  }

  /**
   * Updates the cluster's backup policy: its schedule and its content.
   *
   * The settings that you omit keep their values.
   */
  async setBackupPolicy(policy: AnyCase<BackupPolicy> & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.set_backup_policy', {}, policy, call);
  }

  /**
   * Removes the cluster's backup schedule. Existing backups are kept.
   *
   * Calls `DELETE /v1/spectroclusters/{uid}/features/backup`.
   *
   * @throws `NOT_FOUND` if there is no such backup.
   */
  async removeBackupPolicy(call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.remove_backup_policy', {}, {}, call);
  }

  /**
   * Starts an on-demand backup. Returns the request UID to pass to `ClusterHandle.waitBackup`.
   *
   * Calls `POST /v1/spectroclusters/{uid}/features/backup/onDemand`.
   *
   * @throws `NOT_FOUND` if there is no such backup.
   */
  async backUp(options: AnyCase<BackupPolicy> & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('ClusterHandle.back_up', {}, options, call);
  }

  /**
   * Waits until a requested backup has finished. This does not wait for scheduled backups.
   *
   * @throws `FAILED_STATE`, with the reason from Palette, if the operation fails. `TIMEOUT` if the wait times out.
   * `CANCELLED` if it is cancelled.
   */
  async waitBackup(request_uid: string, wait?: WaitOptions): Promise<BackupRequest> {
    return this._wait('ClusterHandle.wait_backup', { request_uid }, {}, wait);
  }

  /**
   * Deletes a backup of the cluster.
   *
   * Calls `DELETE /v1/spectroclusters/{uid}/features/backup/{backupName}/request/{requestUid}`.
   *
   * @throws `NOT_FOUND` if there is no such backup.
   */
  async deleteBackup(backup: string | Pick<Backup, 'name'>, request_uid: string, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.delete_backup', { backup, request_uid }, {}, call);
  }

  /** Gets the restore history of the cluster. Returns `null` if nothing has been restored to it. */
  async restores(call?: CallOptions): Promise<Restores | null> {
    return this._value('ClusterHandle.restores', {}, {}, call);
  }

  /**
   * Restores a backup of this cluster to the same or another cluster. Returns the request UID to pass to
   * `ClusterHandle.waitRestore` on the destination cluster.
   *
   * Calls `POST /v1/spectroclusters/{uid}/features/restore/onDemand`.
   *
   * @throws `NOT_FOUND` if there is no such backup.
   */
  async restore(options: AnyCase<RestoreOptions> & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('ClusterHandle.restore', {}, options, call);
  }

  /**
   * Waits until a restore to this cluster has finished. This does not wait for the restored pods to become ready.
   *
   * @throws `FAILED_STATE`, with the reason from Palette, if the operation fails. `TIMEOUT` if the wait times out.
   * `CANCELLED` if it is cancelled.
   */
  async waitRestore(request_uid: string, wait?: WaitOptions): Promise<Restore> {
    return this._wait('ClusterHandle.wait_restore', { request_uid }, {}, wait);
  }

  /**
   * Gets the cluster.
   *
   * Calls `GET /v1/spectroclusters/{uid}`.
   *
   * @throws `NOT_FOUND` if the cluster does not exist.
   */
  async get(call?: CallOptions): Promise<Cluster> {
    return this._value('ClusterHandle.get', {}, {}, call);
  }

  /**
   * Gets only the lifecycle state of the cluster. This is the cheapest status request. Briefly returns `null` right
   * after creation.
   *
   * Calls `GET /v1/spectroclusters/{uid}/status`.
   *
   * @throws `NOT_FOUND` if the cluster does not exist.
   */
  async state(call?: CallOptions): Promise<ClusterState | null> {
    return this._value('ClusterHandle.state', {}, {}, call);
  }

  /**
   * Gets the console's summary of the cluster. Use `ClusterHandle.get` instead for the whole cluster.
   *
   * Calls `GET /v1/dashboard/spectroclusters/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such cluster.
   */
  async summary(call?: CallOptions): Promise<ClusterOverview> {
    return this._value('ClusterHandle.summary', {}, {}, call);
  }

  /**
   * Gets the console's summary with the cluster's health. Use `ClusterHandle.get` for everything else.
   *
   * Calls `GET /v1/dashboard/spectroclusters/{uid}/overview`.
   *
   * @throws `NOT_FOUND` if the cluster does not exist.
   */
  async overview(call?: CallOptions): Promise<ClusterOverview> {
    return this._value('ClusterHandle.overview', {}, {}, call);
  }

  /**
   * Deletes the cluster and releases its machines. The driver's `delete` also protects machines in maintenance,
   * waits for the release, deletes a cloud account that it created, and reports leftovers.
   *
   * The cluster's gateway must be running. If the cluster is still being provisioned, this aborts provisioning. Use
   * `ClusterHandle.waitDeleted` to wait for the result.
   *
   * Calls `DELETE /v1/spectroclusters/{uid}`.
   *
   * @throws `NOT_FOUND` if the cluster does not exist.
   */
  async delete(call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.delete', {}, {}, call);
  }

  /**
   * Force-deletes a cluster whose deletion is stuck. Its machines and IP addresses are not released, so you must
   * clean them up manually. The driver's `force_delete` also lists those leftovers, with their cleanup commands.
   *
   * Palette allows this only after the cluster has been in the `Deleting` state for 15 minutes.
   *
   * Calls `DELETE /v1/spectroclusters/{uid}`.
   *
   * @throws `STATE_CONFLICT` or `BAD_REQUEST` if the cluster has not been deleting for long enough. The error names
   * the rule, `E_FORCE_TOO_EARLY` or `E_FORCE_NOT_DELETING`.
   */
  async forceDelete(call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.force_delete', {}, {}, call);
  }

  /**
   * Lists the control plane certificates of each node.
   *
   * Calls `GET /v1/spectroclusters/{uid}/k8certificates`.
   *
   * @throws `NOT_FOUND` if there is no such certificate.
   */
  async certificates(call?: CallOptions): Promise<NodeCertificates[]> {
    return this._value('ClusterHandle.certificates', {}, {}, call);
  }

  /**
   * Renews the control plane certificates, one node at a time.
   *
   * Calls `PATCH /v1/spectroclusters/{uid}/k8certificates/renew`.
   *
   * @throws `NOT_FOUND` if there is no such certificate.
   */
  async renewCertificates(call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.renew_certificates', {}, {}, call);
  }

  /**
   * Waits until the cluster is running and healthy, and each node pool has its size in ready nodes. Warns if you may
   * not read the nodes. To wait for a repave too, use `ClusterHandle.waitNodes`.
   *
   * A cluster reaches Running before it becomes healthy. Conditions that are not yet true are reported as progress,
   * because Palette retries failed steps indefinitely. The wait fails if a repave is waiting for approval, because
   * the cluster cannot progress until you call `ClusterHandle.approveRepave`.
   *
   * @throws `FAILED_STATE`, with the reason from Palette, if the cluster fails, is deleted or has a repave waiting
   * for approval. `TIMEOUT` if the wait times out. `CANCELLED` if it is cancelled.
   */
  async waitRunningAndHealthy(wait?: WaitOptions): Promise<ClusterOverview> {
    return this._wait('ClusterHandle.wait_running_and_healthy', {}, {}, wait);
  }

  /**
   * Waits until the cluster's state is `Deleted` or Palette no longer has the cluster. This does not wait for MAAS
   * to release and erase the cluster's machines.
   *
   * @throws `FAILED_STATE`, with the reason from Palette, if the operation fails. `TIMEOUT` if the wait times out.
   * `CANCELLED` if it is cancelled.
   */
  async waitDeleted(wait?: WaitOptions): Promise<void> {
    await this._wait('ClusterHandle.wait_deleted', {}, {}, wait);
  }

  /**
   * Gets the manifest that imports the cluster. Apply it with `kubectl apply -f`. The YAML contains secrets.
   *
   * Calls `GET /v1/spectroclusters/{uid}/import/manifest`.
   *
   * @throws `NOT_FOUND` if there is no such cluster.
   */
  async importManifest(call?: CallOptions): Promise<Uint8Array> {
    return this._bytes('ClusterHandle.import_manifest', {}, {}, call);
  }

  /**
   * Upgrades a read-only imported cluster to full management by Palette.
   *
   * Calls `PATCH /v1/spectroclusters/{uid}/import/upgrade`.
   *
   * @throws `NOT_FOUND` if there is no such cluster.
   */
  async manageImported(call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.manage_imported', {}, {}, call);
  }

  /**
   * Lists the cluster's notifications, one page at a time. For a gateway's notifications, use the cluster that the
   * gateway runs on.
   *
   * Calls `GET /v1/notifications/{objectKind}/{objectUid}`.
   *
   * @throws `NOT_FOUND` if there is no such notification.
   */
  notifications(filter?: AnyCase<NotificationFilter> & CallOptions, call?: CallOptions): Pages<Notification> {
    return this._pages('ClusterHandle.notifications', {}, () => definite(filter), call);
  }

  /**
   * Updates the cluster's name, labels and annotations. To change only tags or the description, use
   * `ClusterHandle.setTags` or `ClusterHandle.setDescription`.
   *
   * The settings that you omit keep their values.
   *
   * Calls `PATCH /v1/spectroclusters/{uid}/metadata`.
   *
   * @throws `NOT_FOUND` if there is no such cluster.
   */
  async updateMetadata(options: ClusterMetadataOptions & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.update_metadata', {}, options, call);
  }

  /** Replaces the cluster's tags. Write each tag as `key:value` or `key`. */
  async setTags(tags: Many<string>, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.set_tags', { tags }, {}, call);
  }

  /** Sets the cluster's description. */
  async setDescription(text: string, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.set_description', { text }, {}, call);
  }

  /**
   * Sets the free-form text (meta attribute) that is stored with the cluster.
   *
   * Calls `PATCH /v1/spectroclusters/{uid}/clusterConfig/clusterMetaAttribute`.
   *
   * @throws `NOT_FOUND` if there is no such cluster.
   */
  async setMetaAttribute(text: string, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.set_meta_attribute', { text }, {}, call);
  }

  /**
   * Updates the geographic location of the cluster.
   *
   * The settings that you omit keep their values.
   *
   * Calls `PUT /v1/spectroclusters/{uid}/location`.
   *
   * @throws `NOT_FOUND` if there is no such cluster.
   */
  async setLocation(location?: AnyCase<Location> & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.set_location', {}, location, call);
  }

  /**
   * Sets the time zone for all of the cluster's schedules, such as `Europe/Berlin`.
   *
   * Calls `PATCH /v1/spectroclusters/{uid}/clusterConfig/timezone`.
   *
   * @throws `NOT_FOUND` if there is no such cluster.
   */
  async setTimezone(timezone: string, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.set_timezone', { timezone }, {}, call);
  }

  /**
   * Updates the OS patch policy: patches on a schedule, at first boot, or once.
   *
   * The settings that you omit keep their values.
   *
   * Calls `PATCH /v1/spectroclusters/{uid}/clusterConfig/osPatch`.
   *
   * @throws `NOT_FOUND` if there is no such cluster.
   */
  async setOsPatchPolicy(policy?: AnyCase<OsPatchPolicy> & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.set_os_patch_policy', {}, policy, call);
  }

  /**
   * Updates the settings for hosting and exposing virtual clusters.
   *
   * The settings that you omit keep their values.
   *
   * Calls `PATCH /v1/spectroclusters/{uid}/clusterConfig/hostCluster`.
   *
   * @throws `NOT_FOUND` if there is no such cluster.
   */
  async setHostCluster(options?: AnyCase<HostClusterOptions> & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.set_host_cluster', {}, options, call);
  }

  /**
   * Sets whether a virtual cluster is paused.
   *
   * Calls `PATCH /v1/spectroclusters/{uid}/clusterConfig/lifecycleConfig`.
   *
   * @throws `NOT_FOUND` if there is no such cluster.
   */
  async setPaused(paused: boolean, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.set_paused', { paused }, {}, call);
  }

  /**
   * Sets how long a control plane node can be `NotReady` before it is replaced, such as `10m`.
   *
   * Calls `PATCH /v1/spectroclusters/{uid}/clusterConfig/controlPlaneHealthCheckTimeout`.
   *
   * @throws `NOT_FOUND` if there is no such cluster.
   */
  async setControlPlaneHealthCheckTimeout(duration: string, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.set_control_plane_health_check_timeout', { duration }, {}, call);
  }

  /**
   * Sets whether Palette's components on the cluster are upgraded automatically.
   *
   * Calls `POST /v1/spectroclusters/{uid}/upgrade/settings`.
   *
   * @throws `NOT_FOUND` if there is no such cluster.
   */
  async setComponentUpgrades(upgrades: ComponentUpgrades, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.set_component_upgrades', { upgrades }, {}, call);
  }

  /**
   * Lists the cluster's events, one page at a time. Palette keeps the most recent 1000 events. For a gateway's
   * events, use the cluster that the gateway runs on.
   *
   * Calls `GET /v1/events/components/spectrocluster/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such event.
   */
  events(filter?: AnyCase<EventFilter> & CallOptions, call?: CallOptions): Pages<Event> {
    return this._pages('ClusterHandle.events', {}, () => definite(filter), call);
  }

  /**
   * Streams the cluster's events until the cluster is deleted. Yields the existing events, oldest first, and then
   * each new event exactly once.
   *
   * @throws If a request fails, the stream yields the error and ends.
   */
  followEvents(call?: CallOptions): Pages<Event> {
    return this._events('ClusterHandle.follow_events', {}, () => ({}), call);
  }

  /**
   * Downloads the cluster's admin kubeconfig.
   *
   * Calls `GET /v1/spectroclusters/{uid}/assets/adminKubeconfig`.
   *
   * @throws `NOT_FOUND` until the overview's `has_kube_config` is true. `FORBIDDEN` without
   * `cluster.adminKubeconfigDownload`, which editors and viewers lack.
   */
  async adminKubeconfig(call?: CallOptions): Promise<Secret> {
    return this._secret('ClusterHandle.admin_kubeconfig', {}, {}, call);
  }

  /**
   * Downloads the cluster's client kubeconfig, which may require users to log in.
   *
   * Calls `GET /v1/spectroclusters/{uid}/assets/kubeconfigclient`.
   *
   * @throws `NOT_FOUND` until the overview's `has_kube_config_client` is true.
   */
  async clientKubeconfig(call?: CallOptions): Promise<Secret> {
    return this._secret('ClusterHandle.client_kubeconfig', {}, {}, call);
  }

  /**
   * Downloads the cluster's default kubeconfig. It requires a login if the cluster's packs configure one.
   *
   * Calls `GET /v1/spectroclusters/{uid}/assets/kubeconfig`. Palette 4.10 lacks that route, and returns
   * `ClusterHandle.clientKubeconfig` or, for a cluster without one, `ClusterHandle.adminKubeconfig`.
   *
   * @throws `NOT_FOUND` until the overview's `has_kube_config` is true.
   */
  async kubeconfig(call?: CallOptions): Promise<Secret> {
    return this._secret('ClusterHandle.kubeconfig', {}, {}, call);
  }

  /**
   * Downloads an admin kubeconfig that uses a token instead of a client certificate.
   *
   * Calls `GET /v1/spectroclusters/{uid}/assets/adminTokenKubeconfig`.
   *
   * @throws `NOT_FOUND` until the overview's `has_kube_config` is true.
   */
  async tokenKubeconfig(call?: CallOptions): Promise<Secret> {
    return this._secret('ClusterHandle.token_kubeconfig', {}, {}, call);
  }

  /**
   * Collects the cluster's logs and returns them as an archive. Waits until the collection has finished.
   *
   * @throws `FAILED_STATE` if the collection fails. `TIMEOUT` if the wait times out. `CANCELLED` if it is cancelled.
   */
  async logs(options?: AnyCase<LogOptions>, wait?: WaitOptions): Promise<string> {
    return this._wait('ClusterHandle.logs', {}, options, wait);
  }

  /**
   * Starts collecting logs and returns the request UID.
   *
   * Calls `POST /v1/spectroclusters/{uid}/features/logFetcher`.
   *
   * @throws `NOT_FOUND` if there is no such log.
   */
  async requestLogs(options?: AnyCase<LogOptions> & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('ClusterHandle.request_logs', {}, options, call);
  }

  /**
   * Gets the status of a log collection request.
   *
   * Calls `GET /v1/spectroclusters/{uid}/features/logFetcher`.
   *
   * @throws `NOT_FOUND` if there is no such log.
   */
  async logRequest(request_uid: string, call?: CallOptions): Promise<LogRequest> {
    return this._value('ClusterHandle.log_request', { request_uid }, {}, call);
  }

  /**
   * Lists the namespaces on the cluster.
   *
   * Calls `GET /v1/spectroclusters/{uid}/namespaces`.
   *
   * @throws `NOT_FOUND` if there is no such namespace.
   */
  async namespaces(call?: CallOptions): Promise<Namespace[]> {
    return this._value('ClusterHandle.namespaces', {}, {}, call);
  }

  /**
   * Lists the resource quotas of the cluster's namespaces.
   *
   * Calls `GET /v1/spectroclusters/{uid}/config/namespaces`.
   *
   * @throws `NOT_FOUND` if there is no such namespace.
   */
  async namespaceLimits(call?: CallOptions): Promise<List<NamespaceLimits>> {
    return this._list('ClusterHandle.namespace_limits', {}, {}, call);
  }

  /**
   * Replaces all namespace quotas on the cluster. Namespaces that do not exist are created. Palette deletes each
   * namespace that you omit, with everything in it.
   *
   * To keep a value, read it with `ClusterHandle.namespaceLimits`, and pass it back with your edits.
   *
   * Calls `PUT /v1/spectroclusters/{uid}/config/namespaces`.
   *
   * @throws `NOT_FOUND` if there is no such namespace.
   */
  async replaceNamespaceLimits(options?: AnyCase<NamespacesOptions> & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.replace_namespace_limits', {}, options, call);
  }

  /**
   * Deletes a namespace that Palette manages, with everything in it. The other namespaces and their quotas stay.
   *
   * @throws `NOT_FOUND` if Palette manages no namespace with this name.
   */
  async deleteNamespace(name: string, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.delete_namespace', { name }, {}, call);
  }

  /**
   * Updates the resource quota of one namespace.
   *
   * The settings that you omit keep their values.
   *
   * Calls `PUT /v1/spectroclusters/{uid}/config/namespaces/{namespaceUid}`.
   *
   * @throws `NOT_FOUND` if there is no such namespace.
   */
  async updateNamespaceLimits(
    namespace: string | Pick<NamespaceLimits, 'metadata'>,
    options: AnyCase<NamespaceOptions> & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('ClusterHandle.update_namespace_limits', { namespace }, options, call);
  }

  /**
   * Changes the given settings of a node pool, and keeps all others. These settings replace the pool's nodes:
   * `min_cpu`, `min_memory_mib`, `min_disk_gib`, `resource_pool`, `zones`, `tags`, `architecture`, `use_lxd_vm`,
   * `network`, `kubeadm_configuration`, `cluster_api_configuration` and `health_check_configuration`. So can
   * disabling `skip_kubernetes_upgrade`.
   *
   * Returns before the nodes change; wait with `ClusterHandle.waitNodes`. The driver's `apply` also checks the
   * capacity and asks for your approval. Palette has no conditional update, so another client's edit of the pool
   * between this call's read and its write is lost.
   *
   * @throws `NOT_FOUND` if there is no such cluster or pool. `STATE_CONFLICT` while the cluster is being
   * provisioned.
   */
  updateNodePool(
    name: string | (AnyCase<{ name: string }> & AnyCase<NodePoolUpdate> & CallOptions),
    options?: AnyCase<NodePoolUpdate> & CallOptions,
    call?: CallOptions,
  ): Promise<void>;
  updateNodePool(name: string, options?: AnyCase<NodePoolUpdate> & CallOptions, call?: CallOptions): Promise<void>;
  async updateNodePool(
    name: string | (AnyCase<{ name: string }> & AnyCase<NodePoolUpdate> & CallOptions),
    options?: AnyCase<NodePoolUpdate> & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('ClusterHandle.update_node_pool', named({ name }), options, call);
  }

  /**
   * Waits until each node pool has its size in ready nodes, and no node is leaving or awaits a repave. Returns the
   * nodes. Does not wait for packs to install, or for MAAS to release a machine. The default timeout is 6 hours.
   *
   * Palette reports no version for a node. The wait therefore expects every node that is older than the cluster's
   * last upgrade to be replaced, until its pool has been quiet for its repave interval plus ten minutes. It warns if
   * it ends that way. An autoscaled pool may have any size within its bounds.
   *
   * @throws `FAILED_STATE` if the cluster fails, is deleted or has a repave waiting for approval. `TIMEOUT`, with
   * what remains, if the wait times out. `CANCELLED` if it is cancelled.
   */
  async waitNodes(wait?: WaitOptions): Promise<Machine[]> {
    return this._wait('ClusterHandle.wait_nodes', {}, {}, wait);
  }

  /**
   * Lists the cluster's node pools, including the control plane pool. The list is empty while Palette is still
   * preparing the cluster.
   *
   * @throws The same errors as `ClusterHandle.get`.
   */
  async nodePools(call?: CallOptions): Promise<NodePool[]> {
    return this._value('ClusterHandle.node_pools', {}, {}, call);
  }

  /**
   * Adds a node pool and returns its UID. Returns before the nodes exist; wait with `ClusterHandle.waitNodes`.
   *
   * @throws The same errors as `ClusterHandle.get` and `CloudConfigHandle.createNodePool`.
   */
  async addNodePool(options: AnyCase<NodePoolOptions> & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('ClusterHandle.add_node_pool', {}, options, call);
  }

  /**
   * Scales a node pool to `size` nodes. Returns before the nodes change; wait with `ClusterHandle.waitNodes`.
   *
   * A minimum and a maximum that both equal the old size follow it. The driver's `apply` also checks the capacity.
   *
   * @throws `NOT_FOUND` if there is no such cluster or pool.
   */
  async scaleNodePool(name: string, size: number, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.scale_node_pool', { name, size }, {}, call);
  }

  /**
   * Deletes a node pool and its nodes.
   *
   * @throws `NOT_FOUND` if there is no such cluster or pool.
   */
  async deleteNodePool(name: string, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.delete_node_pool', { name }, {}, call);
  }

  /**
   * Lists the machines in all of the cluster's node pools. The list is empty while Palette is still preparing the
   * cluster.
   *
   * @throws The same errors as `ClusterHandle.get`.
   */
  async nodes(call?: CallOptions): Promise<List<Machine>> {
    return this._list('ClusterHandle.nodes', {}, {}, call);
  }

  /**
   * Updates the cluster's description, or replaces all its tags or labels. To change its profiles or node pools, use
   * `ClusterHandle.updateProfiles` or `ClusterHandle.updateNodePool`.
   *
   * @throws `INVALID_INPUT` if both `labels` and `tags` are set.
   */
  async update(options?: ClusterUpdate & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.update', {}, options, call);
  }

  /**
   * Lists the profiles attached to the cluster, with their pack values.
   *
   * Calls `GET /v1/spectroclusters/{uid}/profiles`.
   *
   * @throws `NOT_FOUND` if the cluster does not exist.
   */
  async profiles(call?: CallOptions): Promise<AttachedProfile[]> {
    return this._value('ClusterHandle.profiles', {}, {}, call);
  }

  /**
   * Updates the cluster's profiles. New profiles are attached, and attached profiles get the given values or
   * versions. Another version of an attached profile upgrades it. Profiles, variables and overrides that you omit
   * are kept.
   *
   * Calls `PATCH /v1/spectroclusters/{uid}/profiles`.
   *
   * @throws `STATE_CONFLICT` while the cluster is being provisioned, and, before any change, if an override or the
   * value of a sensitive variable cannot be kept.
   */
  async updateProfiles(options?: AnyCase<ProfilesOptions> & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.update_profiles', {}, options, call);
  }

  /**
   * Replaces all profiles on the cluster. Profiles that are not listed are detached.
   *
   * To keep a value, read it with `ClusterHandle.profiles`, and pass it back with your edits.
   *
   * Calls `PUT /v1/spectroclusters/{uid}/profiles`.
   *
   * @throws `STATE_CONFLICT` while the cluster is being provisioned.
   */
  async replaceProfiles(options?: AnyCase<ProfilesOptions> & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.replace_profiles', {}, options, call);
  }

  /**
   * Detaches profiles from the cluster. The infrastructure profile cannot be detached.
   *
   * Calls `DELETE /v1/spectroclusters/{uid}/profiles`.
   *
   * @throws `NOT_FOUND` if there is no such cluster.
   */
  async removeProfiles(
    profile_uids: Many<string | Pick<AttachedProfile, 'metadata'> | ClusterProfileTemplate | ClusterProfileVersion | ProfileSummary | TemplateProfile>,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('ClusterHandle.remove_profiles', { profile_uids }, {}, call);
  }

  /**
   * Lists the pending profile updates. Each entry shows an attached profile as it is published now, without the
   * cluster's overrides. The list is empty if there are no updates.
   *
   * Calls `GET /v1/spectroclusters/{uid}/profileUpdates`.
   */
  async profileUpdates(call?: CallOptions): Promise<ClusterProfileTemplate[]> {
    return this._value('ClusterHandle.profile_updates', {}, {}, call);
  }

  /**
   * Approves pack updates that `ClusterHandle.profileUpdates` lists. A pack keeps the cluster's overrides, unless
   * you pass values that differ from the update's.
   *
   * Calls `PATCH /v1/spectroclusters/{uid}/packRefs`.
   *
   * @throws `STATE_CONFLICT`, before any change, if an override cannot be kept.
   */
  async updatePacks(options?: AnyCase<PackUpdatesOptions> & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.update_packs', {}, options, call);
  }

  /**
   * Approves all pending profile updates, and keeps the cluster's own pack values and manifests. Returns the number
   * of profiles that change. See `ClusterHandle.profileUpdates`.
   *
   * @throws `STATE_CONFLICT`, before any change, if an override cannot be kept.
   */
  async applyProfileUpdates(call?: CallOptions): Promise<number> {
    return this._value('ClusterHandle.apply_profile_updates', {}, {}, call);
  }

  /**
   * Checks whether a profile change is waiting to be applied.
   *
   * Calls `GET /v1/spectroclusters/{uid}/status/spcApply`.
   *
   * @throws `NOT_FOUND` if there is no such cluster.
   */
  async applyStatus(call?: CallOptions): Promise<ApplyStatus> {
    return this._value('ClusterHandle.apply_status', {}, {}, call);
  }

  /**
   * Applies the profile changes that were deferred.
   *
   * Calls `POST /v1/spectroclusters/{uid}/status/spcApply`.
   *
   * @throws `NOT_FOUND` if there is no such cluster.
   */
  async applyChanges(call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.apply_changes', {}, {}, call);
  }

  /**
   * Lists the cluster's role bindings.
   *
   * Calls `GET /v1/spectroclusters/{uid}/config/rbacs`.
   *
   * @throws `NOT_FOUND` if there is no such rbac.
   */
  async rbacs(call?: CallOptions): Promise<List<Rbac>> {
    return this._list('ClusterHandle.rbacs', {}, {}, call);
  }

  /**
   * Replaces all role bindings that Palette manages on the cluster.
   *
   * To keep a value, read it with `ClusterHandle.rbacs`, and pass it back with your edits.
   *
   * Calls `PUT /v1/spectroclusters/{uid}/config/rbacs`.
   *
   * @throws `NOT_FOUND` if there is no such rbac.
   */
  async replaceRbacs(options?: AnyCase<RbacsOptions> & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.replace_rbacs', {}, options, call);
  }

  /**
   * Gets one set of role bindings on the cluster.
   *
   * Calls `GET /v1/spectroclusters/{uid}/config/rbacs/{rbacUid}`.
   *
   * @throws `NOT_FOUND` if there is no such rbac.
   */
  async rbac(rbac: string | Pick<Rbac, 'metadata'>, call?: CallOptions): Promise<Rbac> {
    return this._value('ClusterHandle.rbac', { rbac }, {}, call);
  }

  /**
   * Updates one set of role bindings on the cluster.
   *
   * The settings that you omit keep their values.
   *
   * Calls `PUT /v1/spectroclusters/{uid}/config/rbacs/{rbacUid}`.
   *
   * @throws `NOT_FOUND` if there is no such rbac.
   */
  async updateRbac(rbac: string | Pick<Rbac, 'metadata'>, options?: AnyCase<RbacOptions> & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.update_rbac', { rbac }, options, call);
  }

  /**
   * Gets the repave that is in progress or waiting for approval.
   *
   * Calls `GET /v1/spectroclusters/{uid}/repave/status`.
   *
   * @throws `NOT_FOUND` if the cluster or the repave does not exist.
   */
  async repave(call?: CallOptions): Promise<Repave> {
    return this._value('ClusterHandle.repave', {}, {}, call);
  }

  /**
   * Approves the pending repave. Returns before any node is replaced; wait with `ClusterHandle.waitNodes`.
   *
   * Calls `PATCH /v1/spectroclusters/{uid}/repave/approve`.
   *
   * @throws `STATE_CONFLICT` or `BAD_REQUEST` if no repave is waiting for approval.
   */
  async approveRepave(call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.approve_repave', {}, {}, call);
  }

  /**
   * Checks whether applying these profiles would repave the cluster's nodes.
   *
   * Calls `POST /v1/spectroclusters/{uid}/validate/repave`.
   *
   * @throws `NOT_FOUND` if there is no such repave.
   */
  async validateRepave(check?: RepaveCheck & CallOptions, call?: CallOptions): Promise<RepaveValidation> {
    return this._value('ClusterHandle.validate_repave', {}, check, call);
  }

  /** Gets the cluster's scheduled compliance scans. Returns `null` if no scan is scheduled. */
  async scanSchedule(call?: CallOptions): Promise<ScanSchedule | null> {
    return this._value('ClusterHandle.scan_schedule', {}, {}, call);
  }

  /**
   * Updates the cluster's compliance scan schedules. An empty schedule turns its scan off.
   *
   * The settings that you omit keep their values.
   */
  async setScanPolicy(policy?: AnyCase<ScanPolicy> & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.set_scan_policy', {}, policy, call);
  }

  /**
   * Starts on-demand compliance scans. Returns the request UID to pass to `ClusterHandle.waitScan`.
   *
   * Calls `POST /v1/spectroclusters/{uid}/features/complianceScan/onDemand`.
   *
   * @throws `NOT_FOUND` if there is no such scan.
   */
  async scan(options?: AnyCase<ScanOptions> & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('ClusterHandle.scan', {}, options, call);
  }

  /**
   * Lists the cluster's scan reports, without their findings.
   *
   * Calls `GET /v1/spectroclusters/{uid}/features/complianceScan/logs/drivers`.
   *
   * @throws `NOT_FOUND` if there is no such scan.
   */
  async scanReports(call?: CallOptions): Promise<ScanReports> {
    return this._value('ClusterHandle.scan_reports', {}, {}, call);
  }

  /**
   * Waits until the requested scans have finished and returns their reports. This does not wait for scheduled scans.
   *
   * @throws `FAILED_STATE`, with the reason from Palette, if the operation fails. `TIMEOUT` if the wait times out.
   * `CANCELLED` if it is cancelled.
   */
  async waitScan(request_uid: string, wait?: WaitOptions): Promise<ScanReports> {
    return this._wait('ClusterHandle.wait_scan', { request_uid }, {}, wait);
  }

  /**
   * Gets a kube-bench (CIS configuration security) report, including its findings.
   *
   * Calls `GET /v1/spectroclusters/{uid}/features/complianceScan/logs/{logUid}/drivers/kubeBench`.
   *
   * @throws `NOT_FOUND` if there is no such scan.
   */
  async kubeBenchReport(report: string | Pick<KubeBenchReport, 'metadata'>, call?: CallOptions): Promise<KubeBenchReport> {
    return this._value('ClusterHandle.kube_bench_report', { report }, {}, call);
  }

  /**
   * Gets a kube-hunter (penetration test) report, including its findings.
   *
   * Calls `GET /v1/spectroclusters/{uid}/features/complianceScan/logs/{logUid}/drivers/kubeHunter`.
   *
   * @throws `NOT_FOUND` if there is no such scan.
   */
  async kubeHunterReport(report: string | Pick<KubeHunterReport, 'metadata'>, call?: CallOptions): Promise<KubeHunterReport> {
    return this._value('ClusterHandle.kube_hunter_report', { report }, {}, call);
  }

  /**
   * Gets a Sonobuoy (conformance) report, including its findings.
   *
   * Calls `GET /v1/spectroclusters/{uid}/features/complianceScan/logs/{logUid}/drivers/sonobuoy`.
   *
   * @throws `NOT_FOUND` if there is no such scan.
   */
  async sonobuoyReport(report: string | Pick<SonobuoyReport, 'metadata'>, call?: CallOptions): Promise<SonobuoyReport> {
    return this._value('ClusterHandle.sonobuoy_report', { report }, {}, call);
  }

  /**
   * Gets a Syft (SBOM) report, including its vulnerabilities.
   *
   * Calls `GET /v1/spectroclusters/{uid}/features/complianceScan/logs/{logUid}/drivers/syft`.
   *
   * @throws `NOT_FOUND` if there is no such scan.
   */
  async syftReport(report: string | Pick<SyftReport, 'metadata'>, call?: CallOptions): Promise<SyftReport> {
    return this._value('ClusterHandle.syft_report', { report }, {}, call);
  }

  /**
   * Downloads the software bill of materials (SBOM) of one container image.
   *
   * Calls `GET /v1/spectroclusters/{uid}/features/complianceScan/logs/{logUid}/drivers/syft/sbom`.
   *
   * @throws `NOT_FOUND` if there is no such scan.
   */
  async sbom(report: string | Pick<SyftReport, 'metadata'>, image: string, call?: CallOptions): Promise<Uint8Array> {
    return this._bytes('ClusterHandle.sbom', { report, image }, {}, call);
  }

  /**
   * Deletes a scan report.
   *
   * Calls `DELETE /v1/spectroclusters/{uid}/features/complianceScan/logs/{logUid}`.
   *
   * @throws `NOT_FOUND` if there is no such scan.
   */
  async deleteScanReport(report: string, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.delete_scan_report', { report }, {}, call);
  }

  /**
   * Lists the variables of the cluster's profiles and their values.
   *
   * Calls `GET /v1/spectroclusters/{uid}/variables`.
   *
   * @throws `NOT_FOUND` if there is no such variable.
   */
  async variables(call?: CallOptions): Promise<ClusterVariables[]> {
    return this._value('ClusterHandle.variables', {}, {}, call);
  }

  /**
   * Updates variable values on the cluster. Variables that you omit keep their values. This may repave nodes.
   *
   * Calls `PATCH /v1/spectroclusters/{uid}/variables`.
   *
   * @throws `NOT_FOUND` if there is no such variable.
   */
  async updateVariables(profiles: Many<ProfileValuesOptions> | Many<AnyCase<ProfileValuesOptions>>, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.update_variables', { profiles }, {}, call);
  }
}

/**
 * Lists, validates, creates and imports clusters.
 *
 * To act on one existing cluster, use `ClusterHandle`.
 */
export class Clusters extends Calls {
  /**
   * Lists the clusters that match the filter, one page at a time.
   *
   * Calls `POST /v1/dashboard/spectroclusters/search`.
   *
   * @throws The errors that any API call can return.
   */
  list(filter?: AnyCase<ClusterFilter> & CallOptions, call?: CallOptions): Pages<ClusterSummary> {
    return this._pages('Clusters.list', {}, () => definite(filter), call);
  }

  /**
   * Gets a cluster by UID or name.
   *
   * Calls `GET /v1/spectroclusters/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such cluster.
   */
  async get(uid: string | Pick<Cluster, 'metadata'> | TemplateClusterName | WorkspaceCluster, call?: CallOptions): Promise<Cluster> {
    return this._value('Clusters.get', { uid }, {}, call);
  }

  /**
   * Finds a cluster by exact name. Deleted clusters and virtual clusters are ignored.
   *
   * @throws `NOT_FOUND` if your API key cannot see a cluster with this name. `INVALID_INPUT` if several clusters
   * have the name, for example in different projects.
   */
  async find(name: string, call?: CallOptions): Promise<ClusterSummary> {
    return this._value('Clusters.find', { name }, {}, call);
  }

  /**
   * Checks whether a name is available for a new cluster.
   *
   * Calls `GET /v1/spectroclusters/validate/name`.
   *
   * @throws `ALREADY_EXISTS` or `BAD_REQUEST`, with the reason from Palette, if the name cannot be used.
   */
  async validateName(name: string, call?: CallOptions): Promise<void> {
    await this._value('Clusters.validate_name', { name }, {}, call);
  }

  /**
   * Validates a cluster without creating it. Returns the problems that Palette found, or an empty list if the
   * cluster can be created.
   *
   * Calls `POST /v1/spectroclusters/maas/validate`.
   *
   * @throws Fails if Palette cannot validate the request at all, for example because the cloud account does not
   * exist.
   */
  async validate(options: AnyCase<ClusterOptions> & CallOptions, call?: CallOptions): Promise<ClusterProblem[]> {
    return this._value('Clusters.validate', {}, options, call);
  }

  /**
   * Creates a cluster and returns its UID. Use `ClusterHandle.waitRunningAndHealthy` to wait for provisioning.
   *
   * Calls `POST /v1/spectroclusters/maas`.
   *
   * @throws `ALREADY_EXISTS` if the name is in use. `BAD_REQUEST` if Palette rejects the options.
   */
  async create(options: AnyCase<ClusterOptions> & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('Clusters.create', {}, options, call);
  }

  /**
   * Estimates the hourly cost of a cluster. Covers the machines and disks of clouds that have pricing data.
   *
   * Calls `POST /v1/spectroclusters/maas/rate`.
   *
   * @throws The errors that any API call can return.
   */
  async rate(options: AnyCase<ClusterRateOptions> & CallOptions, call?: CallOptions): Promise<ClusterRate> {
    return this._value('Clusters.rate', {}, options, call);
  }

  /**
   * Downloads a cluster definition as a `tar.gz` archive. You can use the archive to create a cluster without
   * Palette.
   *
   * Calls `POST /v1/spectroclusters/spc/download`.
   *
   * @throws The errors that any API call can return.
   */
  async downloadDefinition(options: AnyCase<ClusterDefinitionOptions> & CallOptions, call?: CallOptions): Promise<Uint8Array> {
    return this._bytes('Clusters.download_definition', {}, options, call);
  }

  /**
   * Imports a Kubernetes cluster that was created outside Palette. Returns the cluster's UID.
   *
   * To complete the import, apply the manifest from `ClusterHandle.importManifest` to the cluster.
   *
   * Calls `POST /v1/spectroclusters/maas/import`.
   *
   * @throws The errors that any API call can return.
   */
  async importExisting(options: AnyCase<ImportOptions> & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('Clusters.import_existing', {}, options, call);
  }

  /**
   * Registers an existing cluster on any cloud for import and returns its UID. In all other respects, this call
   * behaves like `Clusters.importExisting`.
   *
   * Calls `POST /v1/spectroclusters/generic/import`.
   *
   * @throws The errors that any API call can return.
   */
  async importGeneric(options: AnyCase<ImportOptions> & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('Clusters.import_generic', {}, options, call);
  }

  /**
   * Gets the default setting for automatic upgrades of Palette's components. Individual clusters can override it.
   *
   * Calls `GET /v1/spectroclusters/upgrade/settings`.
   *
   * @throws The errors that any API call can return.
   */
  async defaultComponentUpgrades(call?: CallOptions): Promise<ComponentUpgrades | null> {
    return this._value('Clusters.default_component_upgrades', {}, {}, call);
  }

  /**
   * Sets the default for automatic upgrades of Palette's components. Individual clusters can override it.
   *
   * Calls `POST /v1/spectroclusters/upgrade/settings`.
   *
   * @throws The errors that any API call can return.
   */
  async setDefaultComponentUpgrades(upgrades: ComponentUpgrades, call?: CallOptions): Promise<void> {
    await this._value('Clusters.set_default_component_upgrades', { upgrades }, {}, call);
  }
}
