// Made by `make generate` from the definitions in palette-client.

import { type AnyCase, type CallOptions, Calls, type Many } from '../calls.js';
import type { PoolMachines } from './machine.js';
import type { Condition, Metadata, Reference } from './metadata.js';
import type { NodePool, NodePoolOptions } from './node_pool.js';

/** The cloud configuration of a cluster, which holds its MAAS settings and node pools. Mirrors `v1MaasCloudConfig`. */
export interface CloudConfig {
  /** The API version of the resource's schema. */
  api_version: string;
  /** The resource kind, as reported by Palette. */
  kind: string;
  /** The cloud configuration's metadata, including its name and UID. */
  metadata: Metadata;
  /** The cloud account, cluster-wide MAAS settings and node pools. */
  spec: CloudConfigSpec;
  /** The cluster's provisioning status and node image. */
  status: CloudConfigStatus;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
}

/** The cloud account, cluster-wide MAAS settings and node pools of a cluster. Mirrors `v1MaasCloudConfigSpec`. */
export interface CloudConfigSpec {
  /** The cloud account that the cluster uses. */
  cloud_account_ref: Reference | null;
  /** The MAAS settings that apply to the whole cluster. */
  cluster_config: MaasConfig;
  /** The node pools of the cluster. */
  node_pools: NodePool[];
}

/** The provisioning status and node image of a cloud configuration. Mirrors `v1MaasCloudConfigStatus`. */
export interface CloudConfigStatus {
  /** The status conditions that track the cluster's provisioning. */
  conditions: Condition[];
  /** The OS image of the nodes. */
  node_image: NodeImage | null;
  /** The ID of the source image that the node image was built from. */
  source_image_id: string;
  /** The digest of the Ansible role that built the node image. */
  ansible_role_digest: string;
  /** Whether the node image includes add-on layers. */
  is_addon_layer: boolean;
  /** The digest of each Ansible role that built the node image. */
  role_digest: Record<string, string>;
  /** Whether the nodes use a Cluster API image. */
  uses_capi_image: boolean;
}

/** The MAAS settings that apply to a whole cluster. Mirrors `v1MaasClusterConfig`. */
export interface MaasConfig {
  /** The MAAS DNS domain. Cannot be changed after the cluster is created. */
  domain: string;
  /** NTP servers that override those in the OS image. */
  ntp_servers: string[];
  /** The SSH public keys to install for the `spectro` user on each node. */
  ssh_keys: string[];
  /** Whether nodes get static IP addresses from an IP pool. */
  static_ip: boolean;
  /** Whether to set up the nodes as hosts for LXD virtual machines. */
  enable_lxd_vm: boolean;
  /** YAML that overrides Cluster API settings. */
  cluster_api_configuration: string | null;
}

/** The desired MAAS settings for a whole cluster. Mirrors `v1MaasClusterConfig`. */
export interface MaasConfigOptions {
  /** The cluster's current MAAS DNS domain. It cannot be changed. */
  domain: string;
  /** Whether to set up the nodes as hosts for LXD virtual machines. */
  enable_lxd_vm?: boolean | undefined;
  /** NTP servers that override those in the OS image. */
  ntp_servers?: Many<string> | undefined;
  /** The SSH public keys to install for the `spectro` user on each node. */
  ssh_keys?: Many<string> | undefined;
  /** Whether nodes get static IP addresses from an IP pool. */
  static_ip?: boolean | undefined;
  /** YAML that overrides Cluster API settings. Requires a recent Palette version. */
  cluster_api_configuration?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The OS image of a cluster's nodes. Mirrors `v1MaasImage`. */
export interface NodeImage {
  /** The name of the node image. */
  name: string;
  /** The state of the node image, as a free-form string from Palette. */
  state: string;
}

/**
 * Operates on a cluster's cloud configuration, which holds its MAAS settings and node pools.
 *
 * Pass the cluster, its name or its UID, or the UID of the cloud configuration.
 */
export class CloudConfigHandle extends Calls {
  /** The uid. */
  declare readonly uid: string;

  /**
   * Gets the cloud configuration.
   *
   * Calls `GET /v1/cloudconfigs/maas/{configUid}`.
   *
   * @throws `NOT_FOUND` if the cloud configuration does not exist.
   */
  async get(call?: CallOptions): Promise<CloudConfig> {
    return this._value('CloudConfigHandle.get', {}, {}, call);
  }

  /**
   * Updates the cluster-wide settings, such as SSH keys and NTP servers. This repaves all nodes, one at a time.
   *
   * The settings that you omit keep their values.
   *
   * Calls `PUT /v1/cloudconfigs/maas/{configUid}/clusterConfig`.
   *
   * @throws `NOT_FOUND` if there is no such cloud config.
   */
  async update(options: AnyCase<MaasConfigOptions> & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('CloudConfigHandle.update', {}, options, call);
  }

  /**
   * Replaces the SSH keys of the `spectro` user. This repaves all nodes, one at a time.
   *
   * @throws The same errors as `CloudConfigHandle.get` and `CloudConfigHandle.update`.
   */
  async setSshKeys(keys: Many<string>, call?: CallOptions): Promise<void> {
    await this._value('CloudConfigHandle.set_ssh_keys', { keys }, {}, call);
  }

  /**
   * Replaces the cluster's NTP servers. An empty list restores those in the OS image. This repaves all nodes, one at
   * a time.
   *
   * @throws The same errors as `CloudConfigHandle.get` and `CloudConfigHandle.update`.
   */
  async setNtpServers(servers: Many<string>, call?: CallOptions): Promise<void> {
    await this._value('CloudConfigHandle.set_ntp_servers', { servers }, {}, call);
  }

  /**
   * Adds a node pool and returns its UID.
   *
   * Calls `POST /v1/cloudconfigs/maas/{configUid}/machinePools`.
   *
   * @throws `NOT_FOUND` if there is no such cloud config.
   */
  async createNodePool(options: AnyCase<NodePoolOptions> & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('CloudConfigHandle.create_node_pool', {}, options, call);
  }

  /**
   * Lists the node pools in the cloud configuration.
   *
   * @throws The same errors as `CloudConfigHandle.get`.
   */
  async nodePools(call?: CallOptions): Promise<NodePool[]> {
    return this._value('CloudConfigHandle.node_pools', {}, {}, call);
  }

  /**
   * Lists the UIDs of all machines in the cluster, grouped by node pool.
   *
   * Calls `GET /v1/cloudconfigs/{configUid}/machinePools/machineUids`.
   *
   * @throws `NOT_FOUND` if there is no such machine.
   */
  async machineUids(call?: CallOptions): Promise<Record<string, PoolMachines>> {
    return this._value('CloudConfigHandle.machine_uids', {}, {}, call);
  }
}
