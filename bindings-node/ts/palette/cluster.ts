// Made by `make generate` from the definitions in palette-client.

import { type CallOptions, Calls, type List, type Many, type Pages, type Secret, type WaitOptions, definite } from '../calls.js';
import type { AttachedProfile, ClusterDefinitionOptions, PackUpdatesOptions } from './attached_profile.js';
import type { Backup, BackupRequest, Backups, Restore, RestoreOptions, Restores } from './backup.js';
import type { NodeCertificates } from './certificate.js';
import type { ImportOptions } from './cluster_import.js';
import type { LogOptions, LogRequest } from './cluster_log.js';
import type { ClusterFilter, ClusterOptions, HostClusterOptions, Location, NamespaceOptions, ProfilesOptions, RbacOptions } from './cluster_options.js';
import type { ClusterFips, ClusterImport, ClusterOverview, ClusterSummary, VirtualClusters } from './cluster_overview.js';
import type { ClusterUpdate } from './cluster_parts.js';
import type { ClusterProfileTemplate } from './cluster_profile.js';
import type { ClusterConfig, ClusterLocation, ClusterMetadataOptions, ComponentUpgrades } from './cluster_settings.js';
import type { ClusterProblem } from './cluster_validation.js';
import type { Event, EventFilter } from './event.js';
import type { Machine } from './machine.js';
import type { Condition, Metadata, Reference } from './metadata.js';
import type { Namespace, NamespaceLimits, NamespacesOptions } from './namespace.js';
import type { NodePool } from './node_pool.js';
import type { Notification, NotificationFilter } from './notification.js';
import type { BackupPolicy, OsPatchPolicy, ScanPolicy } from './policy.js';
import type { ClusterRate, ClusterRateOptions } from './rate.js';
import type { Rbac, RbacsOptions } from './rbac.js';
import type { Repave, RepaveCheck, RepaveState, RepaveValidation } from './repave.js';
import type { ScanOptions, ScanSchedule } from './scan.js';
import type { KubeBenchReport, KubeHunterReport, ScanReports, SonobuoyReport, SyftReport } from './scan_report.js';
import type { ClusterVariables, ProfileValuesOptions } from './variable.js';

/**
 * When a change of profiles is carried out. Mirrors `v1SpcApplySettings.actionType`.
 *
 * Newer servers may send others.
 */
export const ApplyAction = {
  /** At once. */
  Now: 'DownloadAndInstall',
  /** When it is asked for. */
  Later: 'DownloadAndInstallLater',
} as const;
export type ApplyAction = (typeof ApplyAction)[keyof typeof ApplyAction];

/**
 * Where a cluster is. Mirrors `v1ClusterState`.
 *
 * Running does not mean healthy: that is in the overview's `Health`.
 *
 * Newer servers may send others.
 */
export const ClusterState = {
  /** Accepted; also while its gateway is busy. */
  Pending: 'Pending',
  /** Being provisioned. */
  Provisioning: 'Provisioning',
  /** Provisioned. */
  Running: 'Running',
  /** Being deleted. */
  Deleting: 'Deleting',
  /** Deleted; the record stays for a while. */
  Deleted: 'Deleted',
  /** Failed. */
  Error: 'Error',
  /** Being imported. */
  Importing: 'Importing',
  /** Its agent does not report. */
  Unknown: 'Unknown',
} as const;
export type ClusterState = (typeof ClusterState)[keyof typeof ClusterState];

/**
 * Who manages a cluster. Mirrors `v1ClusterType` and, when read, the `Alloy…` values.
 *
 * Newer servers may send others.
 */
export const ClusterType = {
  /** Palette made it. */
  PureManage: 'PureManage',
  /** Palette was attached to it. */
  PureAttach: 'PureAttach',
  /** Imported, watched only. */
  AlloyMonitor: 'AlloyMonitor',
  /** Imported, with add-ons. */
  AlloyAssist: 'AlloyAssist',
  /** Imported, fully managed. */
  AlloyExtend: 'AlloyExtend',
} as const;
export type ClusterType = (typeof ClusterType)[keyof typeof ClusterType];

/** A service of an add-on. Mirrors `v1SpectroClusterAddOnService`. */
export interface AddOnService {
  /** The address. */
  endpoint: string;
  /** The name. */
  name: string;
}

/** Where an API server is. Mirrors `v1APIEndpoint`. */
export interface ApiEndpoint {
  /** The host. */
  host: string;
  /** The port. */
  port: number;
}

/** Whether a change of profiles waits. Mirrors `v1SpcApply`. */
export interface ApplyStatus {
  /** When it is carried out. */
  action_type: ApplyAction | null;
  /** Whether it can be carried out. */
  can_be_applied: boolean;
  /** When it was last carried out. */
  patch_applied_time: string | null;
  /** When it last changed. */
  last_modified_time: string | null;
  /** The digest of its definitions. */
  crd_digest: string;
  /** The digest of all profiles. */
  spc_hash: string;
  /** The digest of the infrastructure's profile. */
  spc_infra_hash: string;
}

/** A cluster. Mirrors `v1SpectroCluster`. */
export interface Cluster {
  /** The version of the resource's schema. */
  api_version: string;
  /** The kind of resource. */
  kind: string;
  /** Name, uid, labels; the gateway is the annotation `overlordUid`. */
  metadata: Metadata;
  /** What it is to be. */
  spec: ClusterSpec;
  /** How it is; for a moment after the creation there is none. */
  status: ClusterStatus | null;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** What is to be known of a cluster's profiles. Mirrors `v1ProfileStatus`. */
export interface ClusterProfileStatusSummary {
  /** Whether its values hold macros of the user. */
  has_user_macros: boolean;
}

/** What a cluster is to be. Mirrors `v1SpectroClusterSpec`. */
export interface ClusterSpec {
  /** The cloud configuration. */
  cloud_config_ref: Reference | null;
  /** The cloud, here `maas`. */
  cloud_type: string;
  /** Who manages it. */
  cluster_type: ClusterType | null;
  /** The attached profiles, as they were when they were attached. */
  profiles: ClusterProfileTemplate[];
  /** How it is managed: patches, time zone, location, resources. */
  cluster_config: ClusterConfig;
  /** The cluster template that it is made of. */
  template: TemplateReference | null;
}

/** How a cluster is. Mirrors `v1SpectroClusterStatus`. */
export interface ClusterStatus {
  /** Where it is. */
  state: ClusterState | null;
  /** The steps of its provisioning. */
  conditions: Condition[];
  /** The state of each pack. */
  packs: PackStatus[];
  /** Where its API server is. */
  api_endpoints: ApiEndpoint[];
  /** Whether a repave waits for approval. */
  repave: RepaveSummary | null;
  /** Whether a change of profiles waits to be carried out. */
  spc_apply: ApplyStatus | null;
  /** Addresses of its services. */
  services: LoadBalancerService[];
  /** Past upgrades. */
  upgrades: Upgrade[];
  /** When its creation was aborted. */
  abort_timestamp: string | null;
  /** Services of its add-ons. */
  add_on_services: AddOnService[];
  /** How far its import is. */
  import_status: ClusterImport | null;
  /** Whether it follows FIPS. */
  fips: ClusterFips | null;
  /** Where it stands. */
  location: ClusterLocation | null;
  /** What is to be known of its profiles. */
  profile_status: ClusterProfileStatusSummary | null;
  /** Virtual clusters on it, or the cluster that it runs on. */
  virtual_clusters: VirtualClusters | null;
}

/** The address of a service. Mirrors `v1LoadBalancerService`. */
export interface LoadBalancerService {
  /** The name. */
  name: string;
  /** The host or address. */
  host: string;
  /** The ports. */
  ports: ServicePort[];
}

/** The state of a manifest of a pack. Mirrors `v1ClusterPackManifestStatus`. */
export interface PackManifestStatus {
  /** How it is. */
  condition: Condition | null;
  /** The name. */
  name: string;
  /** The uid. */
  uid: string;
}

/** The state of a pack on a cluster. Mirrors `v1ClusterPackStatus`. */
export interface PackStatus {
  /** The pack. */
  name: string;
  /** Its version. */
  version: string;
  /** The profile that it belongs to. */
  profile_uid: string;
  /** Its kind. */
  kind: string;
  /** Whether it is ready. */
  condition: Condition | null;
  /** When its installation began. */
  start_time: string | null;
  /** When its installation ended. */
  end_time: string | null;
  /** Addresses of its services. */
  services: LoadBalancerService[];
  /** The state of its manifests. */
  manifests: PackManifestStatus[];
  /** The same as `kind`. It is not enumerable. */
  readonly type: string;
}

/** Whether a repave waits. Mirrors `v1ClusterRepaveStatus`. */
export interface RepaveSummary {
  /** Where it is. */
  state: RepaveState | null;
}

/** A port. Mirrors `v1ServicePort`. */
export interface ServicePort {
  /** The number. */
  port: number;
  /** The protocol. */
  protocol: string;
}

/** The cluster template that a cluster is made of. Mirrors `v1SpectroClusterTemplateRef`. */
export interface TemplateReference {
  /** The project's uid. */
  project_uid: string;
  /** The uid. */
  uid: string;
}

/** A past upgrade. Mirrors `v1Upgrades`. */
export interface Upgrade {
  /** Why. */
  reason: string[];
  /** When. */
  timestamp: string | null;
}

/** One cluster, by its uid. */
export class ClusterHandle extends Calls {
  /** The uid. */
  declare readonly uid: string;

  /**
   * The cluster's backups, and when they are made by themselves; nothing if there never was one.
   *
   * @throws As any call.
   */
  async backups(call?: CallOptions): Promise<Backups | null> {
    return this._value('ClusterHandle.backups', {}, {}, call);
  }

  /**
   * Says when backups are made by themselves, and what they hold.
   *
   * @throws As any call.
   */
  async setBackupPolicy(policy: BackupPolicy & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.set_backup_policy', {}, policy, call);
  }

  /**
   * Makes no more backups by itself. Those that there are stay.
   *
   * Mirrors `DELETE /v1/spectroclusters/{uid}/features/backup`.
   *
   * @throws `NOT_FOUND` if there is no such backup.
   */
  async removeBackupPolicy(call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.remove_backup_policy', {}, {}, call);
  }

  /**
   * Makes a backup now and returns the request's uid for `ClusterHandle.waitBackup`.
   *
   * Mirrors `POST /v1/spectroclusters/{uid}/features/backup/onDemand`.
   *
   * @throws `NOT_FOUND` if there is no such backup.
   */
  async backUp(options: BackupPolicy & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('ClusterHandle.back_up', {}, options, call);
  }

  /**
   * Waits until a backup that was asked for is made.
   *
   * @throws `FAILED_STATE` with the server's reason, `TIMEOUT`, `CANCELLED`, and as any call.
   */
  async waitBackup(request_uid: string, wait?: WaitOptions): Promise<BackupRequest> {
    return this._wait('ClusterHandle.wait_backup', { request_uid }, {}, wait);
  }

  /**
   * Deletes a backup.
   *
   * Mirrors `DELETE /v1/spectroclusters/{uid}/features/backup/{backupName}/request/{requestUid}`.
   *
   * @throws `NOT_FOUND` if there is no such backup.
   */
  async deleteBackup(backup: string | Pick<Backup, 'name'>, request_uid: string, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.delete_backup', { backup, request_uid }, {}, call);
  }

  /**
   * What was restored to this cluster; nothing if nothing ever was.
   *
   * @throws As any call.
   */
  async restores(call?: CallOptions): Promise<Restores | null> {
    return this._value('ClusterHandle.restores', {}, {}, call);
  }

  /**
   * Restores a backup of this cluster, here or elsewhere, and returns the request's uid for
   * `ClusterHandle.waitRestore` of the cluster that it is restored to.
   *
   * Mirrors `POST /v1/spectroclusters/{uid}/features/restore/onDemand`.
   *
   * @throws `NOT_FOUND` if there is no such backup.
   */
  async restore(options: RestoreOptions & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('ClusterHandle.restore', {}, options, call);
  }

  /**
   * Waits until a backup is restored to this cluster.
   *
   * @throws `FAILED_STATE` with the server's reason, `TIMEOUT`, `CANCELLED`, and as any call.
   */
  async waitRestore(request_uid: string, wait?: WaitOptions): Promise<Restore> {
    return this._wait('ClusterHandle.wait_restore', { request_uid }, {}, wait);
  }

  /**
   * The cluster.
   *
   * Mirrors `GET /v1/spectroclusters/{uid}`.
   *
   * @throws `NOT_FOUND` and as any call.
   */
  async get(call?: CallOptions): Promise<Cluster> {
    return this._value('ClusterHandle.get', {}, {}, call);
  }

  /**
   * Where the cluster is, alone: the cheapest request. Nothing for a moment after the creation.
   *
   * Mirrors `GET /v1/spectroclusters/{uid}/status`.
   *
   * @throws `NOT_FOUND` and as any call.
   */
  async state(call?: CallOptions): Promise<ClusterState | null> {
    return this._value('ClusterHandle.state', {}, {}, call);
  }

  /**
   * The cluster at a glance, without its health.
   *
   * Mirrors `GET /v1/dashboard/spectroclusters/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such cluster.
   */
  async summary(call?: CallOptions): Promise<ClusterOverview> {
    return this._value('ClusterHandle.summary', {}, {}, call);
  }

  /**
   * The cluster at a glance, with its health.
   *
   * Mirrors `GET /v1/dashboard/spectroclusters/{uid}/overview`.
   *
   * @throws `NOT_FOUND` and as any call.
   */
  async overview(call?: CallOptions): Promise<ClusterOverview> {
    return this._value('ClusterHandle.overview', {}, {}, call);
  }

  /**
   * Deletes the cluster and releases its machines; see `ClusterHandle.waitDeleted`. Its gateway must run.
   *
   * The same call aborts a cluster that is still being provisioned.
   *
   * Mirrors `DELETE /v1/spectroclusters/{uid}`.
   *
   * @throws `NOT_FOUND` and as any call.
   */
  async delete(call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.delete', {}, {}, call);
  }

  /**
   * Forgets a cluster whose deletion is stuck. Machines and addresses stay behind and have to be cleaned by hand.
   *
   * The server allows it after 15 minutes in `Deleting`.
   *
   * Mirrors `DELETE /v1/spectroclusters/{uid}`.
   *
   * @throws `STATE_CONFLICT` or `BAD_REQUEST` if it is too early.
   */
  async forceDelete(call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.force_delete', {}, {}, call);
  }

  /**
   * The certificates of the control plane, by node.
   *
   * Mirrors `GET /v1/spectroclusters/{uid}/k8certificates`.
   *
   * @throws `NOT_FOUND` if there is no such certificate.
   */
  async certificates(call?: CallOptions): Promise<NodeCertificates[]> {
    return this._value('ClusterHandle.certificates', {}, {}, call);
  }

  /**
   * Renews the certificates of the control plane, node after node.
   *
   * Mirrors `PATCH /v1/spectroclusters/{uid}/k8certificates/renew`.
   *
   * @throws `NOT_FOUND` if there is no such certificate.
   */
  async renewCertificates(call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.renew_certificates', {}, {}, call);
  }

  /**
   * Waits until the cluster is running and healthy, which is not the same moment.
   *
   * Conditions that are not yet true are reported as progress: Palette tries for ever, and a failed step may heal. A
   * repave that waits for approval ends the wait, since nothing happens until `ClusterHandle.approveRepave`.
   *
   * @throws `FAILED_STATE` with the server's reason (an error, a deletion, a repave that waits for approval),
   * `TIMEOUT`, `CANCELLED`, and as any call.
   */
  async waitRunningAndHealthy(wait?: WaitOptions): Promise<ClusterOverview> {
    return this._wait('ClusterHandle.wait_running_and_healthy', {}, {}, wait);
  }

  /**
   * Waits until the cluster is gone: its state is `Deleted`, or the server no longer knows it.
   *
   * @throws `FAILED_STATE` with the server's reason, `TIMEOUT`, `CANCELLED`, and as any call.
   */
  async waitDeleted(wait?: WaitOptions): Promise<void> {
    await this._wait('ClusterHandle.wait_deleted', {}, {}, wait);
  }

  /**
   * What to apply to a cluster (`kubectl apply -f`) that is to be imported: YAML with secrets in it.
   *
   * Mirrors `GET /v1/spectroclusters/{uid}/import/manifest`.
   *
   * @throws `NOT_FOUND` if there is no such cluster.
   */
  async importManifest(call?: CallOptions): Promise<Uint8Array> {
    return this._bytes('ClusterHandle.import_manifest', {}, {}, call);
  }

  /**
   * Has Palette manage an imported cluster that it only watched.
   *
   * Mirrors `PATCH /v1/spectroclusters/{uid}/import/upgrade`.
   *
   * @throws `NOT_FOUND` if there is no such cluster.
   */
  async manageImported(call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.manage_imported', {}, {}, call);
  }

  /**
   * What waits for a decision on this cluster, page by page. A gateway's notifications are those of the cluster that
   * it runs on.
   *
   * Mirrors `GET /v1/notifications/{objectKind}/{objectUid}`.
   *
   * @throws `NOT_FOUND` if there is no such notification.
   */
  notifications(filter?: NotificationFilter & CallOptions, call?: CallOptions): Pages<Notification> {
    return this._pages('ClusterHandle.notifications', {}, () => definite(filter), call);
  }

  /**
   * Changes name, labels and annotations. To change one of them see `ClusterHandle.setTags` and
   * `ClusterHandle.setDescription`.
   *
   * Mirrors `PATCH /v1/spectroclusters/{uid}/metadata`.
   *
   * @throws `NOT_FOUND` if there is no such cluster.
   */
  async updateMetadata(options: ClusterMetadataOptions & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.update_metadata', {}, options, call);
  }

  /**
   * Makes these the cluster's tags: `key:value`, or `key` alone.
   *
   * @throws As any call.
   */
  async setTags(tags: Many<string>, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.set_tags', { tags }, {}, call);
  }

  /**
   * Sets the cluster's description.
   *
   * @throws As any call.
   */
  async setDescription(text: string, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.set_description', { text }, {}, call);
  }

  /**
   * Sets the free text about the cluster.
   *
   * Mirrors `PATCH /v1/spectroclusters/{uid}/clusterConfig/clusterMetaAttribute`.
   *
   * @throws `NOT_FOUND` if there is no such cluster.
   */
  async setMetaAttribute(text: string, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.set_meta_attribute', { text }, {}, call);
  }

  /**
   * Says where the cluster stands.
   *
   * Mirrors `PUT /v1/spectroclusters/{uid}/location`.
   *
   * @throws `NOT_FOUND` if there is no such cluster.
   */
  async setLocation(location?: Location & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.set_location', {}, location, call);
  }

  /**
   * Sets the time zone of all schedules, e.g. `Europe/Berlin`.
   *
   * Mirrors `PATCH /v1/spectroclusters/{uid}/clusterConfig/timezone`.
   *
   * @throws `NOT_FOUND` if there is no such cluster.
   */
  async setTimezone(timezone: string, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.set_timezone', { timezone }, {}, call);
  }

  /**
   * Says when the nodes' operating system is patched: by a schedule, at the first boot, or once.
   *
   * Mirrors `PATCH /v1/spectroclusters/{uid}/clusterConfig/osPatch`.
   *
   * @throws `NOT_FOUND` if there is no such cluster.
   */
  async setOsPatchPolicy(policy?: OsPatchPolicy & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.set_os_patch_policy', {}, policy, call);
  }

  /**
   * Says whether virtual clusters may run on it, and how they are reached.
   *
   * Mirrors `PATCH /v1/spectroclusters/{uid}/clusterConfig/hostCluster`.
   *
   * @throws `NOT_FOUND` if there is no such cluster.
   */
  async setHostCluster(options?: HostClusterOptions & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.set_host_cluster', {}, options, call);
  }

  /**
   * Has Palette leave the cluster alone, or take care of it again. For virtual clusters.
   *
   * Mirrors `PATCH /v1/spectroclusters/{uid}/clusterConfig/lifecycleConfig`.
   *
   * @throws `NOT_FOUND` if there is no such cluster.
   */
  async setPaused(paused: boolean, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.set_paused', { paused }, {}, call);
  }

  /**
   * Sets how long a control-plane node may be unready before it is replaced, e.g. `10m`.
   *
   * Mirrors `PATCH /v1/spectroclusters/{uid}/clusterConfig/controlPlaneHealthCheckTimeout`.
   *
   * @throws `NOT_FOUND` if there is no such cluster.
   */
  async setControlPlaneHealthCheckTimeout(duration: string, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.set_control_plane_health_check_timeout', { duration }, {}, call);
  }

  /**
   * Says whether Palette's own components on the cluster are updated by themselves.
   *
   * Mirrors `POST /v1/spectroclusters/{uid}/upgrade/settings`.
   *
   * @throws `NOT_FOUND` if there is no such cluster.
   */
  async setComponentUpgrades(upgrades: ComponentUpgrades, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.set_component_upgrades', { upgrades }, {}, call);
  }

  /**
   * The cluster's events, page by page; the server keeps the last 1000.
   *
   * Mirrors `GET /v1/events/components/spectrocluster/{uid}`. A gateway's events are those of the cluster that it
   * runs on.
   *
   * @throws `NOT_FOUND` if there is no such event.
   */
  events(filter?: EventFilter & CallOptions, call?: CallOptions): Pages<Event> {
    return this._pages('ClusterHandle.events', {}, () => definite(filter), call);
  }

  /**
   * The cluster's events, the oldest first, and then each as it happens, without end. Each comes once.
   *
   * @throws As any call, in place of an element; then the stream has ended.
   */
  followEvents(call?: CallOptions): Pages<Event> {
    return this._pages('ClusterHandle.follow_events', {}, () => ({}), call);
  }

  /**
   * The administrator's kubeconfig. Mirrors `GET /v1/spectroclusters/{uid}/assets/adminKubeconfig`.
   *
   * @throws `NOT_FOUND` until the overview's `has_kube_config` is true.
   */
  async adminKubeconfig(call?: CallOptions): Promise<Secret> {
    return this._secret('ClusterHandle.admin_kubeconfig', {}, {}, call);
  }

  /**
   * The users' kubeconfig, which may ask them to log in. Mirrors `GET
   * /v1/spectroclusters/{uid}/assets/kubeconfigclient`.
   *
   * @throws `NOT_FOUND` until the overview's `has_kube_config_client` is true.
   */
  async clientKubeconfig(call?: CallOptions): Promise<Secret> {
    return this._secret('ClusterHandle.client_kubeconfig', {}, {}, call);
  }

  /**
   * The kubeconfig that the packs of the cluster ask for: with a log-in if they set one up. Mirrors `GET
   * /v1/spectroclusters/{uid}/assets/kubeconfig`.
   *
   * @throws `NOT_FOUND` until the overview's `has_kube_config` is true.
   */
  async kubeconfig(call?: CallOptions): Promise<Secret> {
    return this._secret('ClusterHandle.kubeconfig', {}, {}, call);
  }

  /**
   * The administrator's kubeconfig with a token in place of a certificate. Mirrors `GET
   * /v1/spectroclusters/{uid}/assets/adminTokenKubeconfig`.
   *
   * @throws `NOT_FOUND` until the overview's `has_kube_config` is true.
   */
  async tokenKubeconfig(call?: CallOptions): Promise<Secret> {
    return this._secret('ClusterHandle.token_kubeconfig', {}, {}, call);
  }

  /**
   * Collects logs, waits for them and returns them as an archive.
   *
   * @throws `FAILED_STATE`, `TIMEOUT`, `CANCELLED`, and as any call.
   */
  async logs(options?: LogOptions, wait?: WaitOptions): Promise<string> {
    return this._wait('ClusterHandle.logs', {}, options, wait);
  }

  /**
   * Has logs collected and returns the request's uid.
   *
   * Mirrors `POST /v1/spectroclusters/{uid}/features/logFetcher`.
   *
   * @throws `NOT_FOUND` if there is no such log.
   */
  async requestLogs(options?: LogOptions & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('ClusterHandle.request_logs', {}, options, call);
  }

  /**
   * Logs that were asked for: where their collection is.
   *
   * Mirrors `GET /v1/spectroclusters/{uid}/features/logFetcher`.
   *
   * @throws `NOT_FOUND` if there is no such log.
   */
  async logRequest(request_uid: string, call?: CallOptions): Promise<LogRequest> {
    return this._value('ClusterHandle.log_request', { request_uid }, {}, call);
  }

  /**
   * The namespaces that are there.
   *
   * Mirrors `GET /v1/spectroclusters/{uid}/namespaces`.
   *
   * @throws `NOT_FOUND` if there is no such namespace.
   */
  async namespaces(call?: CallOptions): Promise<Namespace[]> {
    return this._value('ClusterHandle.namespaces', {}, {}, call);
  }

  /**
   * What the namespaces may use.
   *
   * Mirrors `GET /v1/spectroclusters/{uid}/config/namespaces`.
   *
   * @throws `NOT_FOUND` if there is no such namespace.
   */
  async namespaceLimits(call?: CallOptions): Promise<List<NamespaceLimits>> {
    return this._list('ClusterHandle.namespace_limits', {}, {}, call);
  }

  /**
   * Makes these the only limits of namespaces. Those that are not there are created.
   *
   * Mirrors `PUT /v1/spectroclusters/{uid}/config/namespaces`.
   *
   * @throws `NOT_FOUND` if there is no such namespace.
   */
  async replaceNamespaceLimits(options?: NamespacesOptions & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.replace_namespace_limits', {}, options, call);
  }

  /**
   * Changes what one namespace may use.
   *
   * Mirrors `PUT /v1/spectroclusters/{uid}/config/namespaces/{namespaceUid}`.
   *
   * @throws `NOT_FOUND` if there is no such namespace.
   */
  async updateNamespaceLimits(
    namespace: string | Pick<NamespaceLimits, 'metadata'>,
    options: NamespaceOptions & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('ClusterHandle.update_namespace_limits', { namespace }, options, call);
  }

  /**
   * Its node pools, the control plane among them. Nothing while the cluster is being prepared.
   *
   * @throws As `ClusterHandle.get`.
   */
  async nodePools(call?: CallOptions): Promise<NodePool[]> {
    return this._value('ClusterHandle.node_pools', {}, {}, call);
  }

  /**
   * The machines of all its node pools. Nothing while the cluster is being prepared.
   *
   * @throws As `ClusterHandle.get`.
   */
  async nodes(call?: CallOptions): Promise<List<Machine>> {
    return this._list('ClusterHandle.nodes', {}, {}, call);
  }

  /**
   * Changes what people read of the cluster, and leaves the rest as it is. What it consists of is changed by the
   * driver's `apply`.
   *
   * @throws `INVALID_INPUT` for labels beside tags, which are the same, and as any call.
   */
  async update(options?: ClusterUpdate & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.update', {}, options, call);
  }

  /**
   * Waits until the cluster can be used: `ClusterHandle.waitRunningAndHealthy` under the name that machines have for
   * it.
   *
   * @throws As `ClusterHandle.waitRunningAndHealthy`.
   */
  async waitReady(wait?: WaitOptions): Promise<ClusterOverview> {
    return this._wait('ClusterHandle.wait_ready', {}, {}, wait);
  }

  /**
   * The attached profiles with the packs' values.
   *
   * Mirrors `GET /v1/spectroclusters/{uid}/profiles`.
   *
   * @throws `NOT_FOUND` and as any call.
   */
  async profiles(call?: CallOptions): Promise<AttachedProfile[]> {
    return this._value('ClusterHandle.profiles', {}, {}, call);
  }

  /**
   * Adds these profiles, or changes their values or versions; other profiles stay.
   *
   * Mirrors `PATCH /v1/spectroclusters/{uid}/profiles`.
   *
   * @throws `STATE_CONFLICT` while the cluster is being provisioned.
   */
  async updateProfiles(options?: ProfilesOptions & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.update_profiles', {}, options, call);
  }

  /**
   * Makes these the cluster's only profiles: those that are not listed are detached.
   *
   * Mirrors `PUT /v1/spectroclusters/{uid}/profiles`.
   *
   * @throws `STATE_CONFLICT` while the cluster is being provisioned.
   */
  async replaceProfiles(options?: ProfilesOptions & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.replace_profiles', {}, options, call);
  }

  /**
   * Detaches these profiles. One that makes the infrastructure stays.
   *
   * Mirrors `DELETE /v1/spectroclusters/{uid}/profiles`.
   *
   * @throws `NOT_FOUND` if there is no such cluster.
   */
  async removeProfiles(profile_uids: Many<string | Pick<AttachedProfile, 'metadata'>>, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.remove_profiles', { profile_uids }, {}, call);
  }

  /**
   * The attached profiles as an update would leave them; nothing if there is no update.
   *
   * Mirrors `GET /v1/spectroclusters/{uid}/profileUpdates`.
   *
   * @throws `NOT_FOUND` if there is no such cluster.
   */
  async profileUpdates(call?: CallOptions): Promise<ClusterProfileTemplate[]> {
    return this._value('ClusterHandle.profile_updates', {}, {}, call);
  }

  /**
   * Approves an update of packs, which `ClusterHandle.profileUpdates` shows.
   *
   * Mirrors `PATCH /v1/spectroclusters/{uid}/packRefs`.
   *
   * @throws `NOT_FOUND` if there is no such cluster.
   */
  async updatePacks(options?: PackUpdatesOptions & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.update_packs', {}, options, call);
  }

  /**
   * Approves all that `ClusterHandle.profileUpdates` shows, and returns the number of profiles that change.
   *
   * @throws As any call.
   */
  async applyProfileUpdates(call?: CallOptions): Promise<number> {
    return this._value('ClusterHandle.apply_profile_updates', {}, {}, call);
  }

  /**
   * Whether a change of profiles waits to be carried out.
   *
   * Mirrors `GET /v1/spectroclusters/{uid}/status/spcApply`.
   *
   * @throws `NOT_FOUND` if there is no such cluster.
   */
  async applyStatus(call?: CallOptions): Promise<ApplyStatus> {
    return this._value('ClusterHandle.apply_status', {}, {}, call);
  }

  /**
   * Carries out the changes of profiles that were made to be carried out later.
   *
   * Mirrors `POST /v1/spectroclusters/{uid}/status/spcApply`.
   *
   * @throws `NOT_FOUND` if there is no such cluster.
   */
  async applyChanges(call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.apply_changes', {}, {}, call);
  }

  /**
   * The cluster's role bindings.
   *
   * Mirrors `GET /v1/spectroclusters/{uid}/config/rbacs`.
   *
   * @throws `NOT_FOUND` if there is no such rbac.
   */
  async rbacs(call?: CallOptions): Promise<List<Rbac>> {
    return this._list('ClusterHandle.rbacs', {}, {}, call);
  }

  /**
   * Makes these the cluster's only role bindings.
   *
   * Mirrors `PUT /v1/spectroclusters/{uid}/config/rbacs`.
   *
   * @throws `NOT_FOUND` if there is no such rbac.
   */
  async replaceRbacs(options?: RbacsOptions & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.replace_rbacs', {}, options, call);
  }

  /**
   * One of the cluster's role bindings.
   *
   * Mirrors `GET /v1/spectroclusters/{uid}/config/rbacs/{rbacUid}`.
   *
   * @throws `NOT_FOUND` if there is no such rbac.
   */
  async rbac(rbac: string | Pick<Rbac, 'metadata'>, call?: CallOptions): Promise<Rbac> {
    return this._value('ClusterHandle.rbac', { rbac }, {}, call);
  }

  /**
   * Changes one of the cluster's role bindings.
   *
   * Mirrors `PUT /v1/spectroclusters/{uid}/config/rbacs/{rbacUid}`.
   *
   * @throws `NOT_FOUND` if there is no such rbac.
   */
  async updateRbac(rbac: string | Pick<Rbac, 'metadata'>, options?: RbacOptions & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.update_rbac', { rbac }, options, call);
  }

  /**
   * The repave that is under way or waits for approval. Mirrors `GET /v1/spectroclusters/{uid}/repave/status`.
   *
   * @throws `NOT_FOUND` and as any call.
   */
  async repave(call?: CallOptions): Promise<Repave> {
    return this._value('ClusterHandle.repave', {}, {}, call);
  }

  /**
   * Approves the repave that waits. Mirrors `PATCH /v1/spectroclusters/{uid}/repave/approve`.
   *
   * @throws `STATE_CONFLICT` or `BAD_REQUEST` if none waits, and as any call.
   */
  async approveRepave(call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.approve_repave', {}, {}, call);
  }

  /**
   * Whether these profiles would replace nodes. Mirrors `POST /v1/spectroclusters/{uid}/validate/repave`.
   *
   * @throws As any call.
   */
  async validateRepave(check?: RepaveCheck & CallOptions, call?: CallOptions): Promise<RepaveValidation> {
    return this._value('ClusterHandle.validate_repave', {}, check, call);
  }

  /**
   * Which scans run by themselves; nothing if none does.
   *
   * @throws As any call.
   */
  async scanSchedule(call?: CallOptions): Promise<ScanSchedule | null> {
    return this._value('ClusterHandle.scan_schedule', {}, {}, call);
  }

  /**
   * Says which scans run by themselves, and when.
   *
   * @throws As any call.
   */
  async setScanPolicy(policy?: ScanPolicy & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.set_scan_policy', {}, policy, call);
  }

  /**
   * Runs scans now and returns the request's uid for `ClusterHandle.waitScan`.
   *
   * Mirrors `POST /v1/spectroclusters/{uid}/features/complianceScan/onDemand`.
   *
   * @throws `NOT_FOUND` if there is no such scan.
   */
  async scan(options?: ScanOptions & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('ClusterHandle.scan', {}, options, call);
  }

  /**
   * The reports of all scans, without their findings.
   *
   * Mirrors `GET /v1/spectroclusters/{uid}/features/complianceScan/logs/drivers`.
   *
   * @throws `NOT_FOUND` if there is no such scan.
   */
  async scanReports(call?: CallOptions): Promise<ScanReports> {
    return this._value('ClusterHandle.scan_reports', {}, {}, call);
  }

  /**
   * Waits until the scans of a request are done, and returns their reports.
   *
   * @throws `FAILED_STATE` with the server's reason, `TIMEOUT`, `CANCELLED`, and as any call.
   */
  async waitScan(request_uid: string, wait?: WaitOptions): Promise<ScanReports> {
    return this._wait('ClusterHandle.wait_scan', { request_uid }, {}, wait);
  }

  /**
   * A report on configuration security with its findings.
   *
   * Mirrors `GET /v1/spectroclusters/{uid}/features/complianceScan/logs/{logUid}/drivers/kubeBench`.
   *
   * @throws `NOT_FOUND` if there is no such scan.
   */
  async kubeBenchReport(report: string | Pick<KubeBenchReport, 'metadata'>, call?: CallOptions): Promise<KubeBenchReport> {
    return this._value('ClusterHandle.kube_bench_report', { report }, {}, call);
  }

  /**
   * A report on penetration tests with its findings.
   *
   * Mirrors `GET /v1/spectroclusters/{uid}/features/complianceScan/logs/{logUid}/drivers/kubeHunter`.
   *
   * @throws `NOT_FOUND` if there is no such scan.
   */
  async kubeHunterReport(report: string | Pick<KubeHunterReport, 'metadata'>, call?: CallOptions): Promise<KubeHunterReport> {
    return this._value('ClusterHandle.kube_hunter_report', { report }, {}, call);
  }

  /**
   * A report on conformance with its findings.
   *
   * Mirrors `GET /v1/spectroclusters/{uid}/features/complianceScan/logs/{logUid}/drivers/sonobuoy`.
   *
   * @throws `NOT_FOUND` if there is no such scan.
   */
  async sonobuoyReport(report: string | Pick<SonobuoyReport, 'metadata'>, call?: CallOptions): Promise<SonobuoyReport> {
    return this._value('ClusterHandle.sonobuoy_report', { report }, {}, call);
  }

  /**
   * A report on software with its vulnerabilities.
   *
   * Mirrors `GET /v1/spectroclusters/{uid}/features/complianceScan/logs/{logUid}/drivers/syft`.
   *
   * @throws `NOT_FOUND` if there is no such scan.
   */
  async syftReport(report: string | Pick<SyftReport, 'metadata'>, call?: CallOptions): Promise<SyftReport> {
    return this._value('ClusterHandle.syft_report', { report }, {}, call);
  }

  /**
   * The software bill of materials of one image.
   *
   * Mirrors `GET /v1/spectroclusters/{uid}/features/complianceScan/logs/{logUid}/drivers/syft/sbom`.
   *
   * @throws `NOT_FOUND` if there is no such scan.
   */
  async softwareBill(report: string | Pick<SyftReport, 'metadata'>, image: string, call?: CallOptions): Promise<Uint8Array> {
    return this._bytes('ClusterHandle.software_bill', { report, image }, {}, call);
  }

  /**
   * Deletes a report.
   *
   * Mirrors `DELETE /v1/spectroclusters/{uid}/features/complianceScan/logs/{logUid}`.
   *
   * @throws `NOT_FOUND` if there is no such scan.
   */
  async deleteScanReport(report: string, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.delete_scan_report', { report }, {}, call);
  }

  /**
   * The variables of the cluster's profiles with their values.
   *
   * Mirrors `GET /v1/spectroclusters/{uid}/variables`.
   *
   * @throws `NOT_FOUND` if there is no such variable.
   */
  async variables(call?: CallOptions): Promise<ClusterVariables[]> {
    return this._value('ClusterHandle.variables', {}, {}, call);
  }

  /**
   * Changes values; variables that are not named keep theirs. It may replace nodes.
   *
   * Mirrors `PATCH /v1/spectroclusters/{uid}/variables`.
   *
   * @throws `NOT_FOUND` if there is no such variable.
   */
  async updateVariables(profiles: Many<ProfileValuesOptions>, call?: CallOptions): Promise<void> {
    await this._value('ClusterHandle.update_variables', { profiles }, {}, call);
  }
}

/** Clusters. */
export class Clusters extends Calls {
  /**
   * The clusters, page by page.
   *
   * Mirrors `POST /v1/dashboard/spectroclusters/search`.
   *
   * @throws Those of any call.
   */
  list(filter?: ClusterFilter & CallOptions, call?: CallOptions): Pages<ClusterSummary> {
    return this._pages('Clusters.list', {}, () => definite(filter), call);
  }

  /**
   * One cluster, by its uid or its name.
   *
   * Mirrors `GET /v1/spectroclusters/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such cluster.
   */
  async get(uid: string | Pick<Cluster, 'metadata'>, call?: CallOptions): Promise<Cluster> {
    return this._value('Clusters.get', { uid }, {}, call);
  }

  /**
   * The cluster with exactly this name that is not deleted. A virtual cluster inside another is never meant.
   *
   * @throws `NOT_FOUND` if there is none that this key may see, `INVALID_INPUT` if there are several, as in
   * different projects.
   */
  async find(name: string, call?: CallOptions): Promise<ClusterSummary> {
    return this._value('Clusters.find', { name }, {}, call);
  }

  /**
   * Asks whether a new cluster may have this name.
   *
   * Mirrors `GET /v1/spectroclusters/validate/name`.
   *
   * @throws `ALREADY_EXISTS` or `BAD_REQUEST` with the server's reason if not.
   */
  async validateName(name: string, call?: CallOptions): Promise<void> {
    await this._value('Clusters.validate_name', { name }, {}, call);
  }

  /**
   * Has the server check a cluster without creating it, and answers what is wrong with it: nothing if it would be
   * created.
   *
   * Mirrors `POST /v1/spectroclusters/maas/validate`.
   *
   * @throws As any call, and for what makes the request one that Palette cannot check, such as an account that is
   * not there.
   */
  async validate(options: ClusterOptions & CallOptions, call?: CallOptions): Promise<ClusterProblem[]> {
    return this._value('Clusters.validate', {}, options, call);
  }

  /**
   * Creates a cluster and returns its uid; see `ClusterHandle.waitRunningAndHealthy`.
   *
   * Mirrors `POST /v1/spectroclusters/maas`.
   *
   * @throws `ALREADY_EXISTS`, `BAD_REQUEST` and as any call.
   */
  async create(options: ClusterOptions & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('Clusters.create', {}, options, call);
  }

  /**
   * What a cluster would cost per hour, for machines and disks of clouds that have a price.
   *
   * Mirrors `POST /v1/spectroclusters/maas/rate`.
   *
   * @throws Those of any call.
   */
  async rate(options: ClusterRateOptions & CallOptions, call?: CallOptions): Promise<ClusterRate> {
    return this._value('Clusters.rate', {}, options, call);
  }

  /**
   * Profiles with values of one's own as an archive (`tar.gz`), from which a cluster can be made without Palette.
   *
   * Mirrors `POST /v1/spectroclusters/spc/download`.
   *
   * @throws Those of any call.
   */
  async downloadDefinition(options: ClusterDefinitionOptions & CallOptions, call?: CallOptions): Promise<Uint8Array> {
    return this._bytes('Clusters.download_definition', {}, options, call);
  }

  /**
   * Announces a cluster on MAAS that exists already, and returns its uid. It is imported once the manifest of
   * `ClusterHandle.importManifest` is applied to it.
   *
   * Mirrors `POST /v1/spectroclusters/maas/import`.
   *
   * @throws Those of any call.
   */
  async importExisting(options: ImportOptions & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('Clusters.import_existing', {}, options, call);
  }

  /**
   * Announces a cluster on any cloud that exists already, and returns its uid; otherwise like
   * `Clusters.importExisting`.
   *
   * Mirrors `POST /v1/spectroclusters/generic/import`.
   *
   * @throws Those of any call.
   */
  async importGeneric(options: ImportOptions & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('Clusters.import_generic', {}, options, call);
  }

  /**
   * Whether Palette's own components are updated by themselves, where a cluster does not say otherwise.
   *
   * Mirrors `GET /v1/spectroclusters/upgrade/settings`.
   *
   * @throws Those of any call.
   */
  async defaultComponentUpgrades(call?: CallOptions): Promise<ComponentUpgrades | null> {
    return this._value('Clusters.default_component_upgrades', {}, {}, call);
  }

  /**
   * Says whether Palette's own components are updated by themselves, where a cluster does not say otherwise.
   *
   * Mirrors `POST /v1/spectroclusters/upgrade/settings`.
   *
   * @throws Those of any call.
   */
  async setDefaultComponentUpgrades(upgrades: ComponentUpgrades, call?: CallOptions): Promise<void> {
    await this._value('Clusters.set_default_component_upgrades', { upgrades }, {}, call);
  }
}
