// Made by `make generate` from the definitions in palette-client.

import { type CallOptions, Calls, type Many } from '../calls.js';
import type { PoolMachines } from './machine.js';
import type { Condition, Metadata, Reference } from './metadata.js';
import type { NodePool, NodePoolOptions } from './node_pool.js';

/** The cloud configuration of a cluster. Mirrors `v1MaasCloudConfig`. */
export interface CloudConfig {
  /** The version of the resource's schema. */
  api_version: string;
  /** The kind of resource. */
  kind: string;
  /** Name and uid. */
  metadata: Metadata;
  /** What is asked. */
  spec: CloudConfigSpec;
  /** What came of it. */
  status: CloudConfigStatus;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** What a cluster asks of MAAS. Mirrors `v1MaasCloudConfigSpec`. */
export interface CloudConfigSpec {
  /** The cloud account. */
  cloud_account_ref: Reference | null;
  /** What holds for the whole cluster. */
  cluster_config: MaasConfig;
  /** The node pools. */
  node_pools: NodePool[];
}

/** What came of it. Mirrors `v1MaasCloudConfigStatus`. */
export interface CloudConfigStatus {
  /** The steps. */
  conditions: Condition[];
  /** The image of the nodes. */
  node_image: NodeImage | null;
  /** The image that it was made from. */
  source_image_id: string;
  /** The digest of the recipe that the image was made by. */
  ansible_role_digest: string;
  /** Whether add-ons are part of the image. */
  is_addon_layer: boolean;
  /** The digest of each recipe that the image was made by. */
  role_digest: Record<string, string>;
  /** Whether it is an image of Cluster API. */
  uses_capi_image: boolean;
}

/** What holds for the whole cluster. Mirrors `v1MaasClusterConfig`. */
export interface MaasConfig {
  /** The DNS domain in MAAS; it cannot be changed. */
  domain: string;
  /** NTP servers in place of the image's. */
  ntp_servers: string[];
  /** SSH keys of the user `spectro`. */
  ssh_keys: string[];
  /** Whether nodes have fixed addresses from an IP pool. */
  static_ip: boolean;
  /** Whether the nodes are made hosts of LXD machines. */
  enable_lxd_vm: boolean;
  /** YAML that overrides settings of Cluster API. */
  cluster_api_configuration: string | null;
}

/** What holds for the whole cluster, as it is to be. What is left out is removed. Mirrors `v1MaasClusterConfig`. */
export interface MaasConfigOptions {
  /** The DNS domain in MAAS, as it is: it cannot be changed. */
  domain: string;
  /** Whether the nodes are made hosts of LXD machines. */
  enable_lxd_vm?: boolean | undefined;
  /** NTP servers in place of the image's. */
  ntp_servers?: Many<string> | undefined;
  /** SSH keys of the user `spectro`. */
  ssh_keys?: Many<string> | undefined;
  /** Whether nodes have fixed addresses from an IP pool. */
  static_ip?: boolean | undefined;
  /** YAML that overrides settings of Cluster API. Newer servers only. */
  cluster_api_configuration?: string | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** An image. Mirrors `v1MaasImage`. */
export interface NodeImage {
  /** The name. */
  name: string;
  /** A free word. */
  state: string;
}

/** What a cluster asks of MAAS, by the uid in `spec.cloud_config_ref` of the cluster. */
export class CloudConfigHandle extends Calls {
  /** The uid. */
  declare readonly uid: string;

  /**
   * The configuration. Mirrors `GET /v1/cloudconfigs/maas/{configUid}`.
   *
   * @throws `NOT_FOUND` and as any call.
   */
  async get(call?: CallOptions): Promise<CloudConfig> {
    return this._value('CloudConfigHandle.get', {}, {}, call);
  }

  /**
   * Replaces what holds for the whole cluster: SSH keys, NTP servers. It replaces all nodes, one after the other.
   *
   * Mirrors `PUT /v1/cloudconfigs/maas/{configUid}/clusterConfig`.
   *
   * @throws `NOT_FOUND` if there is no such cloud config.
   */
  async update(options: MaasConfigOptions & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('CloudConfigHandle.update', {}, options, call);
  }

  /**
   * Makes these the only SSH keys of the user `spectro`. It replaces all nodes, one after the other.
   *
   * @throws As `CloudConfigHandle.get` and `CloudConfigHandle.update`.
   */
  async setSshKeys(keys: Many<string>, call?: CallOptions): Promise<void> {
    await this._value('CloudConfigHandle.set_ssh_keys', { keys }, {}, call);
  }

  /**
   * Makes these the only NTP servers; none means the image's. It replaces all nodes, one after the other.
   *
   * @throws As `CloudConfigHandle.get` and `CloudConfigHandle.update`.
   */
  async setNtpServers(servers: Many<string>, call?: CallOptions): Promise<void> {
    await this._value('CloudConfigHandle.set_ntp_servers', { servers }, {}, call);
  }

  /**
   * Adds a node pool and returns its uid.
   *
   * Mirrors `POST /v1/cloudconfigs/maas/{configUid}/machinePools`.
   *
   * @throws `NOT_FOUND` if there is no such cloud config.
   */
  async createNodePool(options: NodePoolOptions & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('CloudConfigHandle.create_node_pool', {}, options, call);
  }

  /**
   * The node pools, which are part of the configuration.
   *
   * @throws As `CloudConfigHandle.get`.
   */
  async nodePools(call?: CallOptions): Promise<NodePool[]> {
    return this._value('CloudConfigHandle.node_pools', {}, {}, call);
  }

  /**
   * The uids of all machines of the cluster, by pool.
   *
   * Mirrors `GET /v1/cloudconfigs/{configUid}/machinePools/machineUids`.
   *
   * @throws `NOT_FOUND` if there is no such machine.
   */
  async machineUids(call?: CallOptions): Promise<Record<string, PoolMachines>> {
    return this._value('CloudConfigHandle.machine_uids', {}, {}, call);
  }
}
