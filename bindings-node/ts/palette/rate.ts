// Made by `make generate` from the definitions in palette-client.

import type { Many } from '../calls.js';
import type { CloudCost } from './cluster_overview.js';
import type { NodePoolOptions } from './node_pool.js';

/**
 * The period that a cost estimate covers.
 *
 * A newer server may return other values.
 */
export const RatePeriod = {
  /** Report costs per hour. */
  Hour: 'hourly',
  /** Report costs per month. */
  Month: 'monthly',
  /** Report costs per year. */
  Year: 'yearly',
} as const;
export type RatePeriod = (typeof RatePeriod)[keyof typeof RatePeriod];

/** A machine type of a cloud. Mirrors `v1InstanceType`. */
export interface CloudInstanceType {
  /** The category of the machine type. */
  category: string;
  /** The machine type's price for each operating system. */
  cost: InstanceCost | null;
  /** The number of CPU cores of the machine type. */
  cpu: number;
  /** The number of GPUs of the machine type. */
  gpu: number;
  /** The memory of the machine type, in GiB. */
  memory: number;
  /** The zones in which the machine type is not available. */
  non_supported_zones: string[];
  /** The machine type's price per hour. */
  price: number;
  /** The CPU architectures that the machine type supports. */
  supported_architectures: string[];
  /** The name of the machine type. */
  kind: string;
  /** Alias of `kind`. This property is not enumerable. */
  readonly type: string;
}

/** The estimated cost of one machine. Mirrors `v1CloudRate`. */
export interface CloudRate {
  /** The compute cost of the machine. */
  compute: ComputeRate | null;
  /** The cost of each of the machine's disks. */
  storage: StorageRate[];
  /** The total compute and storage cost per hour. */
  total: number;
}

/** Machine and disk types with their prices. Mirrors `v1CloudResourceMetadata`. */
export interface CloudResources {
  /** The cloud's machine types, keyed by name. */
  instance_types: Record<string, CloudInstanceType>;
  /** The cloud's disk types, keyed by name. */
  storage_types: Record<string, StorageType>;
}

/** The estimated cost of a cluster. Mirrors `v1SpectroClusterRate`. */
export interface ClusterRate {
  /** The estimated cost of each node pool. */
  node_pools: NodePoolRate[];
  /** The name of the cluster. */
  name: string;
  /** The estimated cost of the whole cluster. */
  rate: CloudCost;
  /** The machine and disk prices that the estimate is based on. */
  resources: CloudResources | null;
}

/** The cluster configuration to estimate the cost of. Mirrors `v1SpectroMaasClusterRateEntity`. */
export interface ClusterRateOptions {
  /** The MAAS DNS domain of the cluster's machines. */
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
  /** The node pools of the cluster. */
  node_pools?: Many<NodePoolOptions> | undefined;
  /** The period to estimate the cost for. Default: one hour. */
  period?: RatePeriod | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The price of a machine type. Mirrors `v1ComputeRate`. */
export interface ComputeRate {
  /** The compute price per hour. */
  rate: number;
  /** The machine type that the price applies to. */
  kind: string;
  /** Alias of `kind`. This property is not enumerable. */
  readonly type: string;
}

/** The price of a machine type. Mirrors `v1InstanceCost`. */
export interface InstanceCost {
  /** The machine type's price for each operating system. */
  prices: InstancePrice[];
}

/** The price of a machine type with one operating system. Mirrors `v1InstancePrice`. */
export interface InstancePrice {
  /** The machine type's on-demand price per hour. */
  on_demand: number;
  /** The operating system that the price applies to. */
  os: string;
  /** The machine type's spot price per hour. */
  spot: number;
}

/** The estimated cost of a node pool. Mirrors `v1MachinePoolRate`. */
export interface NodePoolRate {
  /** The name of the node pool. */
  name: string;
  /** The number of nodes in the pool. */
  nodes: number;
  /** The estimated cost of one node. */
  rate: CloudRate | null;
}

/** The price of a disk type. Mirrors `v1StorageCost`. */
export interface StorageCost {
  /** The amount of usage that is free of charge. */
  discounted_usage: string;
  /** The price tiers, by amount used. */
  prices: StoragePrice[];
}

/** One price tier of a disk type. Mirrors `v1StoragePrice`. */
export interface StoragePrice {
  /** The upper usage limit of this price tier. */
  limit: string;
  /** The storage price in this pricing tier. */
  price: string;
}

/** The price of a disk type. Mirrors `v1StorageRate`. */
export interface StorageRate {
  /** The I/O operations per second (IOPS) of the disk. */
  iops: number;
  /** The storage price per hour. */
  rate: number;
  /** The size of the disk, in GB. */
  size_gb: number;
  /** The throughput of the disk. */
  throughput: number;
  /** The disk type that the price applies to. */
  kind: string;
  /** Alias of `kind`. This property is not enumerable. */
  readonly type: string;
}

/** A disk type of a cloud. Mirrors `v1StorageType`. */
export interface StorageType {
  /** The cost of storage capacity. */
  cost: StorageCost | null;
  /** The cost of I/O operations. */
  iops_cost: StorageCost | null;
  /** The kind of storage. */
  kind: string;
  /** The name of the disk type. */
  name: string;
  /** The cost of disk throughput. */
  throughput_cost: StorageCost | null;
}
