// Made by `make generate` from the definitions in palette-client.

import { type CallOptions, Calls, type List, type Many, type Secret, type WaitOptions } from '../calls.js';
import type { MaasCredentials } from './cloud_account.js';
import type { ClusterSummary } from './cluster_overview.js';
import type { ClusterProfile, ClusterProfileTemplate, ProfileOptions } from './cluster_profile.js';
import type { ClusterSettings } from './cluster_settings.js';
import type { Health } from './health.js';
import type { IpPool } from './ip_pool.js';
import type { Metadata } from './metadata.js';
import type { NodePoolNetworkOptions } from './node_pool.js';

/** A private cloud gateway. Mirrors `v1Overlord`. */
export interface Gateway {
  /** The kind of resource. */
  kind: string;
  /** Name, uid, annotations. */
  metadata: Metadata;
  /** What it is. */
  spec: GatewaySpec;
  /** How it is. */
  status: GatewayStatus;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** The cloud account that a gateway brings along. Mirrors `v1OverlordMaasAccountCreate`. */
export interface GatewayAccountOptions {
  /** How the gateway reaches MAAS. */
  credentials: MaasCredentials;
  /** The name; that of the gateway is usual. */
  name: string;
  /** Whether all projects may use it. */
  share_with_projects?: boolean | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** The cluster that a gateway is to run on. Mirrors `v1OverlordMaasCloudConfig`. */
export interface GatewayConfigOptions {
  /** The DNS domain in MAAS. */
  domain: string;
  /** Whether the nodes are made hosts of LXD machines. */
  enable_lxd_vm?: boolean | undefined;
  /** NTP servers in place of the image's. */
  ntp_servers?: Many<string> | undefined;
  /** SSH keys of the user `spectro`. */
  ssh_keys?: Many<string> | undefined;
  /** Whether nodes have fixed addresses. */
  static_ip?: boolean | undefined;
  /** YAML that overrides settings of Cluster API. Newer servers only. */
  cluster_api_configuration?: string | undefined;
  /**
   * The gateway's profile (`GatewayHandle.clusterProfile`) with values of one's own: proxies, pod and service
   * ranges.
   */
  profiles?: Many<ProfileOptions> | undefined;
  /** How the cluster is managed. */
  settings?: ClusterSettings | undefined;
  /** The availability zones in MAAS. */
  zones?: Many<string> | undefined;
  /** CPU cores that a machine must have at least; 4 are needed. */
  min_cpu?: number | undefined;
  /** Disk that a machine must have at least, in GiB; 60 are needed. */
  min_disk_gib?: number | undefined;
  /** Memory that a machine must have at least, in MiB; 8192 are needed. */
  min_memory_mib?: number | undefined;
  /** The network, with fixed addresses. */
  network?: NodePoolNetworkOptions | undefined;
  /** The resource pool in MAAS. */
  resource_pool?: string | undefined;
  /** Whether its nodes are LXD machines. */
  use_lxd_vm?: boolean | undefined;
  /** The number of nodes: 1 or 3. It can grow, and never shrink. */
  size: number;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** What a gateway is. Mirrors `v1OverloadSpec`. */
export interface GatewaySpec {
  /** The cloud account that was made for it. */
  cloud_account_uid: string;
  /** The cluster that it runs on; its events and profile updates are read with this uid. */
  spectro_cluster_uid: string;
  /** The tenant. */
  tenant_uid: string;
  /** Its address. */
  ip_address: string;
  /** Its pools of fixed addresses. */
  ip_pools: IpPool[];
  /** Whether it runs on a cluster that the user brought. */
  is_self_hosted: boolean;
  /** Whether it belongs to Palette itself. */
  is_system: boolean;
}

/** How a gateway is. Mirrors `v1OverloadStatus`. */
export interface GatewayStatus {
  /** A free word; `Running` is the only published one. */
  state: string;
  /** Whether it is connected. */
  is_active: boolean;
  /** Whether it is ready. */
  is_ready: boolean;
  /** Its cluster's health. */
  health: Health | null;
  /** Whether an update waits for approval. */
  notifications: PendingNotifications | null;
  /** Commands to install it on a cluster that the user brought. */
  kubectl_commands: string[];
}

/** Whether something waits for the user. Mirrors `v1ClusterNotificationStatus`. */
export interface PendingNotifications {
  /** Whether there is a notification, e.g. of an update. */
  is_available: boolean;
  /** Whether a template's variables are being resolved. */
  is_template_variable_resolution_pending: boolean;
}

/** A gateway that is to run on a cluster of one's own. Mirrors `v1PcgServiceKubectlCommands`. */
export interface SelfHostedGateway {
  /** The commands to run there. */
  kubectl_commands: string[];
  /** The gateway's uid. */
  gateway_uid: string;
}

/** A gateway on a cluster of one's own. Mirrors `v1PcgSelfHostedParams`. */
export interface SelfHostedGatewayOptions {
  /** The cloud that it is for, e.g. `maas`. */
  cloud_type: string;
  /** The gateway's name. */
  name: string;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** What to change of a gateway's own cloud account. Mirrors `v1OverlordMaasAccountEntity`. */
export interface UpdateGatewayAccount {
  /** How the gateway reaches MAAS. The key has to be given every time. */
  credentials: MaasCredentials;
  /** Whether all projects may use it. */
  share_with_projects?: boolean | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** One private cloud gateway, by its uid. */
export class GatewayHandle extends Calls {
  /** The uid. */
  declare readonly uid: string;

  /**
   * The gateway.
   *
   * Mirrors `GET /v1/overlords/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such gateway.
   */
  async get(call?: CallOptions): Promise<Gateway> {
    return this._value('GatewayHandle.get', {}, {}, call);
  }

  /**
   * Gives the gateway another name.
   *
   * Mirrors `PUT /v1/overlords/{uid}/metadata`.
   *
   * @throws `NOT_FOUND` if there is no such gateway.
   */
  async rename(name: string, call?: CallOptions): Promise<void> {
    await this._value('GatewayHandle.rename', { name }, {}, call);
  }

  /**
   * Has the gateway try these MAAS credentials. Nothing is stored.
   *
   * Mirrors `POST /v1/overlords/maas/{uid}/account/validate`.
   *
   * @throws `BAD_REQUEST` with the gateway's reason if MAAS does not accept them.
   */
  async validateAccount(credentials: MaasCredentials & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('GatewayHandle.validate_account', {}, credentials, call);
  }

  /**
   * Makes the gateway's own cloud account and returns its uid.
   *
   * Mirrors `POST /v1/overlords/maas/{uid}/account`.
   *
   * @throws `NOT_FOUND` if there is no such gateway.
   */
  async createAccount(options: GatewayAccountOptions & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('GatewayHandle.create_account', {}, options, call);
  }

  /**
   * Changes the gateway's own cloud account.
   *
   * Mirrors `PUT /v1/overlords/maas/{uid}/account`.
   *
   * @throws `NOT_FOUND` if there is no such gateway.
   */
  async updateAccount(options: UpdateGatewayAccount & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('GatewayHandle.update_account', {}, options, call);
  }

  /**
   * The profile that a gateway's cluster is made of; its packs hold what can be set.
   *
   * Mirrors `GET /v1/overlords/maas/{uid}/clusterprofile`.
   *
   * @throws `NOT_FOUND` if there is no such gateway.
   */
  async clusterProfile(call?: CallOptions): Promise<ClusterProfile> {
    return this._value('GatewayHandle.cluster_profile', {}, {}, call);
  }

  /**
   * Has Palette make the cluster that the gateway runs on, and returns its uid; see `GatewayHandle.waitRunning`.
   *
   * Mirrors `POST /v1/overlords/maas/{uid}/cloudconfig`.
   *
   * @throws `NOT_FOUND` if there is no such gateway.
   */
  async createConfig(options: GatewayConfigOptions & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('GatewayHandle.create_config', {}, options, call);
  }

  /**
   * Replaces what the gateway's cluster is to be, e.g. after a failure or to let it grow from 1 to 3 nodes.
   *
   * Mirrors `PUT /v1/overlords/maas/{uid}/cloudconfig`.
   *
   * @throws `NOT_FOUND` if there is no such gateway.
   */
  async updateConfig(options: GatewayConfigOptions & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('GatewayHandle.update_config', {}, options, call);
  }

  /**
   * Lets go of everything that the gateway has in MAAS, so that it can be set up again.
   *
   * Mirrors `PUT /v1/overlords/{uid}/reset`.
   *
   * @throws `NOT_FOUND` if there is no such gateway.
   */
  async reset(call?: CallOptions): Promise<void> {
    await this._value('GatewayHandle.reset', {}, {}, call);
  }

  /**
   * The clusters that need the gateway, in all projects that the key may see.
   *
   * @throws As any call.
   */
  async clusters(call?: CallOptions): Promise<ClusterSummary[]> {
    return this._value('GatewayHandle.clusters', {}, {}, call);
  }

  /**
   * Deletes the gateway unless clusters need it. Its own machines stay in MAAS and have to be released there.
   *
   * @throws `STATE_CONFLICT` names the clusters that need it, and as any call.
   */
  async delete(call?: CallOptions): Promise<void> {
    await this._value('GatewayHandle.delete', {}, {}, call);
  }

  /**
   * Deletes the gateway although clusters may need it: they go on running, and Palette can no longer change them.
   *
   * Mirrors `DELETE /v1/overlords/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such gateway.
   */
  async deleteInUse(call?: CallOptions): Promise<void> {
    await this._value('GatewayHandle.delete_in_use', {}, {}, call);
  }

  /**
   * What an update would change of the cluster that the gateway runs on; nothing if there is none.
   *
   * @throws As any call.
   */
  async updates(call?: CallOptions): Promise<ClusterProfileTemplate[]> {
    return this._value('GatewayHandle.updates', {}, {}, call);
  }

  /**
   * Approves the updates that wait, and returns how many there were. The gateway may be away while they are carried
   * out; new clusters wait for it.
   *
   * @throws As any call.
   */
  async applyUpdates(call?: CallOptions): Promise<number> {
    return this._value('GatewayHandle.apply_updates', {}, {}, call);
  }

  /**
   * Waits until the gateway can take on work: running, connected and ready.
   *
   * @throws `TIMEOUT` with what was last seen, `CANCELLED`, and as any call.
   */
  async waitRunning(wait?: WaitOptions): Promise<Gateway> {
    return this._wait('GatewayHandle.wait_running', {}, {}, wait);
  }
}

/** The tenant's private cloud gateways. */
export class Gateways extends Calls {
  /**
   * All of them.
   *
   * Mirrors `GET /v1/overlords`.
   *
   * @throws Those of any call.
   */
  async list(call?: CallOptions): Promise<List<Gateway>> {
    return this._list('Gateways.list', {}, {}, call);
  }

  /**
   * One gateway, by its uid or its name.
   *
   * Mirrors `GET /v1/overlords/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such gateway.
   */
  async get(uid: string | Pick<Gateway, 'metadata'>, call?: CallOptions): Promise<Gateway> {
    return this._value('Gateways.get', { uid }, {}, call);
  }

  /**
   * The one with exactly this name.
   *
   * @throws `NOT_FOUND` if there is none that this key may see.
   */
  async find(name: string, call?: CallOptions): Promise<Gateway> {
    return this._value('Gateways.find', { name }, {}, call);
  }

  /**
   * A code with which a new gateway joins the tenant. It is a secret.
   *
   * Mirrors `GET /v1/overlords/pairing/code`.
   *
   * @throws Those of any call.
   */
  async pairingCode(call?: CallOptions): Promise<Secret> {
    return this._secret('Gateways.pairing_code', {}, {}, call);
  }

  /**
   * What to apply to a cluster (`kubectl apply -f`) that then becomes a gateway: YAML with secrets in it.
   *
   * Mirrors `GET /v1/overlords/maas/manifest`.
   *
   * @throws Those of any call.
   */
  async manifest(pairing_code: string | Secret, call?: CallOptions): Promise<Secret> {
    return this._secret('Gateways.manifest', { pairing_code }, {}, call);
  }

  /**
   * Announces a gateway that is to run on a cluster of one's own, and answers what to run there.
   *
   * Mirrors `POST /v1/pcg/selfHosted`.
   *
   * @throws Those of any call.
   */
  async createSelfHosted(options: SelfHostedGatewayOptions & CallOptions, call?: CallOptions): Promise<SelfHostedGateway> {
    return this._value('Gateways.create_self_hosted', {}, options, call);
  }

  /**
   * Hands all clusters and accounts of one gateway to another. It cannot be undone.
   *
   * Both must run, and reach the same MAAS.
   *
   * Mirrors `POST /v1/overlords/migrate`.
   *
   * @throws Those of any call.
   */
  async migrate(source: string | Pick<Gateway, 'metadata'>, target: string | Pick<Gateway, 'metadata'>, call?: CallOptions): Promise<void> {
    await this._value('Gateways.migrate', { source, target }, {}, call);
  }
}
