// Made by `make generate` from the definitions in palette-client.

import { type AnyCase, type CallOptions, Calls, type List, type Many, type Secret, type WaitOptions, definite } from '../calls.js';
import type { MaasCredentials } from './cloud_account.js';
import type { ClusterSummary, ProfileSummary } from './cluster_overview.js';
import type { ClusterProfile, ClusterProfileTemplate, ClusterProfileVersion, ProfileOptions } from './cluster_profile.js';
import type { ClusterSettings } from './cluster_settings.js';
import type { TemplateProfile } from './cluster_template.js';
import type { Health } from './health.js';
import type { IpPool } from './ip_pool.js';
import type { Metadata } from './metadata.js';
import type { NodePoolNetworkOptions } from './node_pool.js';

/** A Private Cloud Gateway (PCG), which connects Palette to a MAAS region. Mirrors `v1Overlord`. */
export interface Gateway {
  /** The resource kind, as reported by Palette. */
  kind: string;
  /** The gateway's metadata, including its name, UID and annotations. */
  metadata: Metadata;
  /** The specification of the gateway. */
  spec: GatewaySpec;
  /** The current status of the gateway. */
  status: GatewayStatus;
  /** Whether Palette reports it as healthy. This property is not enumerable. */
  readonly is_healthy: boolean;
  /** Whether the gateway's state is `Running`. This property is not enumerable. */
  readonly is_running: boolean;
  /**
   * Whether the gateway is being upgraded. Palette queues new clusters until the upgrade ends. This property is not
   * enumerable.
   */
  readonly is_upgrading: boolean;
  /** The health, such as `Healthy`, if Palette reports it. This property is not enumerable. */
  readonly health: string | null;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
  /** Alias of `status.state`. This property is not enumerable. */
  readonly state: string;
}

/** Settings for creating a gateway's own cloud account. Mirrors `v1OverlordMaasAccountCreate`. */
export interface GatewayAccountOptions {
  /** `endpoint`, `api_key` and `preferred_subnets` as one object. Those options override its fields. */
  credentials?: MaasCredentials | undefined;
  /** The MAAS API endpoint, such as `http://10.11.12.13:5240/MAAS`. Required unless you pass `credentials`. */
  endpoint?: string | undefined;
  /** The MAAS API key, in the form `consumer:key:secret`. Required unless you pass `credentials`. */
  api_key?: string | Secret | undefined;
  /** The subnet CIDRs to prefer, in order, when choosing the addresses for the Kubernetes API server's DNS name. */
  preferred_subnets?: Many<string> | undefined;
  /** The name of the cloud account. This is usually the gateway's name. */
  name: string;
  /** Whether all projects can use the cloud account. */
  share_with_projects?: boolean | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The configuration of the cluster that a gateway runs on. Mirrors `v1OverlordMaasCloudConfig`. */
export interface GatewayConfigOptions {
  /** The MAAS DNS domain of the gateway's machines. */
  domain: string;
  /** Whether to set up the nodes as hosts for LXD virtual machines. */
  enable_lxd_vm?: boolean | undefined;
  /** NTP servers that override those in the OS image. */
  ntp_servers?: Many<string> | undefined;
  /** The SSH public keys to install for the `spectro` user on each node. */
  ssh_keys?: Many<string> | undefined;
  /** Whether nodes get static IP addresses. */
  static_ip?: boolean | undefined;
  /** YAML that overrides Cluster API settings. Requires a recent Palette version. */
  cluster_api_configuration?: string | undefined;
  /**
   * The gateway's profile (see `GatewayHandle.clusterProfile`) with your own values, such as proxies and the pod and
   * service CIDRs.
   */
  profiles?: Many<ProfileOptions | string | Pick<ClusterProfile, 'metadata'> | ClusterProfileTemplate | ClusterProfileVersion | ProfileSummary | TemplateProfile> | undefined;
  /** The management settings of the gateway's cluster. */
  settings?: ClusterSettings | undefined;
  /** The MAAS availability zones to allocate machines from. */
  zones?: Many<string> | undefined;
  /** Minimum number of CPU cores for each machine. A gateway needs 4. */
  min_cpu?: number | undefined;
  /** Minimum disk size for each machine, in GiB. A gateway needs 60. */
  min_disk_gib?: number | undefined;
  /** Minimum memory for each machine, in MiB. A gateway needs 8192. */
  min_memory_mib?: number | undefined;
  /** The network settings, for nodes with static IP addresses. */
  network?: NodePoolNetworkOptions | undefined;
  /** The MAAS resource pool to allocate machines from. */
  resource_pool?: string | undefined;
  /** Whether the nodes are LXD virtual machines. */
  use_lxd_vm?: boolean | undefined;
  /** The number of nodes: 1 or 3. A gateway can scale up but not down. */
  size: number;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A filter for listing gateways. A gateway must match every field that you set. */
export interface GatewayFilter {
  /** Only gateways with exactly this name. */
  name?: string;
  /** Only gateways in one of these states. */
  state?: Many<string>;
  /** Only gateways that have all of these tags, each written as `key:value` or `key`. */
  tags?: Many<string>;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The specification of a gateway. Mirrors `v1OverloadSpec`. */
export interface GatewaySpec {
  /** The UID of the gateway's own cloud account. */
  cloud_account_uid: string;
  /** The UID of the cluster that the gateway runs on. Use it to read the gateway's events and profile updates. */
  spectro_cluster_uid: string;
  /** The UID of the tenant that owns the gateway. */
  tenant_uid: string;
  /** The IP address of the gateway. */
  ip_address: string;
  /** The gateway's pools of static IP addresses. */
  ip_pools: IpPool[];
  /** Whether the gateway runs on an existing cluster that the user provided. */
  is_self_hosted: boolean;
  /** Whether this is a system gateway, which belongs to Palette itself. */
  is_system: boolean;
}

/** The status of a gateway. Mirrors `v1OverloadStatus`. */
export interface GatewayStatus {
  /** The state of the gateway, as a free-form string. `Running` is the only documented value. */
  state: string;
  /** Whether the gateway is connected to Palette. */
  is_active: boolean;
  /** Whether the gateway is ready. */
  is_ready: boolean;
  /** The health of the cluster that the gateway runs on. */
  health: Health | null;
  /** Shows whether an update is waiting for approval. */
  notifications: PendingNotifications | null;
  /** The `kubectl` commands that install a self-hosted gateway on an existing cluster. */
  kubectl_commands: string[];
}

/** Shows whether a cluster or gateway has notifications that need attention. Mirrors `v1ClusterNotificationStatus`. */
export interface PendingNotifications {
  /** Whether a notification is pending, for example about an update. */
  is_available: boolean;
  /** Whether cluster template variables are still waiting to be resolved. */
  is_template_variable_resolution_pending: boolean;
}

/** A newly registered self-hosted gateway, with its installation commands. Mirrors `v1PcgServiceKubectlCommands`. */
export interface SelfHostedGateway {
  /** The `kubectl` commands that install the gateway on your cluster. */
  kubectl_commands: string[];
  /** The UID of the gateway. */
  gateway_uid: string;
}

/** Settings for a self-hosted gateway, which runs on an existing cluster. Mirrors `v1PcgSelfHostedParams`. */
export interface SelfHostedGatewayOptions {
  /** The cloud type that the gateway serves, such as `maas`. */
  cloud_type: string;
  /** The gateway's name. */
  name: string;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The fields to update on a gateway's own cloud account. Mirrors `v1OverlordMaasAccountEntity`. */
export interface UpdateGatewayAccount {
  /** `endpoint`, `api_key` and `preferred_subnets` as one object. Those options override its fields. */
  credentials?: MaasCredentials | undefined;
  /** The MAAS API endpoint, such as `http://10.11.12.13:5240/MAAS`. Required unless you pass `credentials`. */
  endpoint?: string | undefined;
  /** The MAAS API key, in the form `consumer:key:secret`. Required unless you pass `credentials`. */
  api_key?: string | Secret | undefined;
  /** The subnet CIDRs to prefer, in order, when choosing the addresses for the Kubernetes API server's DNS name. */
  preferred_subnets?: Many<string> | undefined;
  /** Whether all projects can use the cloud account. */
  share_with_projects?: boolean | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/**
 * Operates on one Private Cloud Gateway, identified by UID or name.
 *
 * Use the handle to configure, update and delete the gateway, and to validate MAAS credentials through it.
 */
export class GatewayHandle extends Calls {
  /** The uid. */
  declare readonly uid: string;

  /**
   * Gets the gateway.
   *
   * Calls `GET /v1/overlords/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such gateway.
   */
  async get(call?: CallOptions): Promise<Gateway> {
    return this._value('GatewayHandle.get', {}, {}, call);
  }

  /**
   * Renames the gateway.
   *
   * Calls `PUT /v1/overlords/{uid}/metadata`.
   *
   * @throws `NOT_FOUND` if there is no such gateway.
   */
  async rename(name: string, call?: CallOptions): Promise<void> {
    await this._value('GatewayHandle.rename', { name }, {}, call);
  }

  /**
   * Validates MAAS credentials through the gateway without saving them.
   *
   * Calls `POST /v1/overlords/maas/{uid}/account/validate`.
   *
   * @throws `BAD_REQUEST`, with the reason from the gateway, if MAAS rejects the credentials.
   */
  async validateAccount(credentials: AnyCase<MaasCredentials> & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('GatewayHandle.validate_account', {}, credentials, call);
  }

  /**
   * Creates the gateway's own cloud account and returns its UID.
   *
   * Calls `POST /v1/overlords/maas/{uid}/account`.
   *
   * @throws `NOT_FOUND` if there is no such gateway.
   */
  async createAccount(options: AnyCase<GatewayAccountOptions> & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('GatewayHandle.create_account', {}, options, call);
  }

  /**
   * Updates the gateway's own cloud account.
   *
   * The settings that you omit keep their values.
   *
   * Calls `PUT /v1/overlords/maas/{uid}/account`.
   *
   * @throws `NOT_FOUND` if there is no such gateway.
   */
  async updateAccount(options?: AnyCase<UpdateGatewayAccount> & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('GatewayHandle.update_account', {}, options, call);
  }

  /**
   * Gets the cluster profile for the gateway's cluster. Its pack values show the settings that you can override.
   *
   * Calls `GET /v1/overlords/maas/{uid}/clusterprofile`.
   *
   * @throws `NOT_FOUND` if there is no such gateway.
   */
  async clusterProfile(call?: CallOptions): Promise<ClusterProfile> {
    return this._value('GatewayHandle.cluster_profile', {}, {}, call);
  }

  /**
   * Starts provisioning the gateway's cluster and returns its UID. Use `GatewayHandle.waitRunning` to wait for the
   * result.
   *
   * Calls `POST /v1/overlords/maas/{uid}/cloudconfig`.
   *
   * @throws `NOT_FOUND` if there is no such gateway.
   */
  async createConfig(options: AnyCase<GatewayConfigOptions> & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('GatewayHandle.create_config', {}, options, call);
  }

  /**
   * Updates the configuration of the gateway's cluster. Use it to retry after a failure. To scale from 1 to 3 nodes,
   * use `GatewayHandle.resize`.
   *
   * The settings that you omit keep their values.
   *
   * Calls `PUT /v1/overlords/maas/{uid}/cloudconfig`.
   *
   * @throws `FORBIDDEN`, with the rule `E_PCG_SHRINK`, if a running gateway would lose nodes. `BAD_REQUEST`, with
   * the rule `E_PCG_SIZE`, if the size is neither 1 nor 3.
   */
  async updateConfig(options: AnyCase<GatewayConfigOptions> & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('GatewayHandle.update_config', {}, options, call);
  }

  /**
   * Resets the gateway so that it can be set up again. The gateway gives up all of its resources in MAAS.
   *
   * Calls `PUT /v1/overlords/{uid}/reset`.
   *
   * @throws `NOT_FOUND` if there is no such gateway.
   */
  async reset(call?: CallOptions): Promise<void> {
    await this._value('GatewayHandle.reset', {}, {}, call);
  }

  /**
   * Lists the clusters that depend on the gateway. Covers all projects that your API key can see.
   *
   * @throws `STATE_CONFLICT` if a MAAS cluster names no gateway, and its cloud account cannot be read.
   */
  async clusters(call?: CallOptions): Promise<ClusterSummary[]> {
    return this._value('GatewayHandle.clusters', {}, {}, call);
  }

  /**
   * Deletes the gateway if no clusters depend on it. The driver's `delete_gateway` also releases the gateway's own
   * machines, and reports leftovers. After this call, you must release them in MAAS.
   *
   * @throws `STATE_CONFLICT` if clusters depend on the gateway. The error names them, and the rule `E_PCG_IN_USE`.
   */
  async delete(call?: CallOptions): Promise<void> {
    await this._value('GatewayHandle.delete', {}, {}, call);
  }

  /**
   * Deletes the gateway even if clusters depend on it. Those clusters keep running, but Palette can no longer change
   * them.
   *
   * Calls `DELETE /v1/overlords/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such gateway.
   */
  async deleteInUse(call?: CallOptions): Promise<void> {
    await this._value('GatewayHandle.delete_in_use', {}, {}, call);
  }

  /** Lists the pending profile updates for the gateway's cluster. The list is empty if there are none. */
  async updates(call?: CallOptions): Promise<ClusterProfileTemplate[]> {
    return this._value('GatewayHandle.updates', {}, {}, call);
  }

  /**
   * Approves the gateway's pending updates and returns their number. The gateway may be unavailable during the
   * update, and new clusters wait until it is back. It keeps its own pack values, such as its ranges and its proxy.
   *
   * This call checks no machine. The driver's `upgrade_gateway` first checks for maintenance, locks and a spare
   * machine.
   *
   * @throws `STATE_CONFLICT`, before any change, if one of those values cannot be kept.
   */
  async applyUpdates(call?: CallOptions): Promise<number> {
    return this._value('GatewayHandle.apply_updates', {}, {}, call);
  }

  /**
   * Waits until the gateway is running. The default timeout is 6 hours, which covers the upgrade of three nodes.
   * This does not wait for the new nodes of a resize, because the gateway stays running; use
   * `ClusterHandle.waitNodes` on the gateway's cluster for those.
   *
   * @throws `TIMEOUT`, with the last observed state, if the wait times out. `CANCELLED` if it is cancelled.
   */
  async waitRunning(wait?: WaitOptions): Promise<Gateway> {
    return this._wait('GatewayHandle.wait_running', {}, {}, wait);
  }

  /**
   * Scales the gateway from 1 node to 3, and keeps its other settings. Returns before the new nodes exist.
   *
   * To wait for them, call `ClusterHandle.waitNodes` in the tenant scope, on the cluster in the gateway's
   * `spec.spectro_cluster_uid`. This call does not check that MAAS has free machines.
   *
   * @throws `FORBIDDEN`, with the rule `E_PCG_SHRINK`, if a running gateway would lose nodes. `BAD_REQUEST`, with
   * the rule `E_PCG_SIZE`, if the size is neither 1 nor 3. `STATE_CONFLICT` if Palette manages no nodes for the
   * gateway.
   */
  async resize(size: number, call?: CallOptions): Promise<void> {
    await this._value('GatewayHandle.resize', { size }, {}, call);
  }
}

/** Lists, registers and migrates the tenant's Private Cloud Gateways. */
export class Gateways extends Calls {
  /**
   * Lists the gateways that match the filter.
   *
   * Calls `GET /v1/overlords`.
   *
   * @throws The errors that any API call can return.
   */
  async list(filter?: GatewayFilter & CallOptions, call?: CallOptions): Promise<List<Gateway>> {
    return this._list('Gateways.list', {}, definite(filter), call);
  }

  /**
   * Gets a gateway by UID or name.
   *
   * Calls `GET /v1/overlords/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such gateway.
   */
  async get(uid: string | Pick<Gateway, 'metadata'>, call?: CallOptions): Promise<Gateway> {
    return this._value('Gateways.get', { uid }, {}, call);
  }

  /**
   * Finds a gateway by exact name.
   *
   * @throws `NOT_FOUND` if your API key cannot see a gateway with this name.
   */
  async find(name: string, call?: CallOptions): Promise<Gateway> {
    return this._value('Gateways.find', { name }, {}, call);
  }

  /**
   * Gets a pairing code for registering a new gateway with the tenant. The code is a secret.
   *
   * Calls `GET /v1/overlords/pairing/code`.
   *
   * @throws The errors that any API call can return.
   */
  async pairingCode(call?: CallOptions): Promise<Secret> {
    return this._secret('Gateways.pairing_code', {}, {}, call);
  }

  /**
   * Gets the manifest that installs a gateway on a cluster. Apply it with `kubectl apply -f`. The YAML contains
   * secrets.
   *
   * Calls `GET /v1/overlords/maas/manifest`.
   *
   * @throws The errors that any API call can return.
   */
  async manifest(pairing_code: string | Secret, call?: CallOptions): Promise<Secret> {
    return this._secret('Gateways.manifest', { pairing_code }, {}, call);
  }

  /**
   * Registers a self-hosted gateway and returns the commands that install it on your cluster.
   *
   * Calls `POST /v1/pcg/selfHosted`.
   *
   * @throws The errors that any API call can return.
   */
  async createSelfHosted(options: AnyCase<SelfHostedGatewayOptions> & CallOptions, call?: CallOptions): Promise<SelfHostedGateway> {
    return this._value('Gateways.create_self_hosted', {}, options, call);
  }

  /**
   * Moves all clusters and cloud accounts from one gateway to another. This cannot be undone.
   *
   * Both gateways must be running and connected to the same MAAS.
   *
   * Calls `POST /v1/overlords/migrate`.
   *
   * @throws The errors that any API call can return.
   */
  async migrate(source: string | Pick<Gateway, 'metadata'>, target: string | Pick<Gateway, 'metadata'>, call?: CallOptions): Promise<void> {
    await this._value('Gateways.migrate', { source, target }, {}, call);
  }
}
