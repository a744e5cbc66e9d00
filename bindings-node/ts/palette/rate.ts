// Made by `make generate` from the definitions in palette-client.

import type { Many } from '../calls.js';
import type { CloudCost } from './cluster_overview.js';
import type { NodePoolOptions } from './node_pool.js';

/**
 * How long a price is asked for.
 *
 * Newer servers may send others.
 */
export const RatePeriod = {
  /** An hour. */
  Hour: 'hourly',
  /** A month. */
  Month: 'monthly',
  /** A year. */
  Year: 'yearly',
} as const;
export type RatePeriod = (typeof RatePeriod)[keyof typeof RatePeriod];

/** A machine type of a cloud. Mirrors `v1InstanceType`. */
export interface CloudInstanceType {
  /** The category. */
  category: string;
  /** The price by operating system. */
  cost: InstanceCost | null;
  /** CPU cores. */
  cpu: number;
  /** GPUs. */
  gpu: number;
  /** Memory, in GiB. */
  memory: number;
  /** The zones that lack it. */
  non_supported_zones: string[];
  /** The price per hour. */
  price: number;
  /** The architectures. */
  supported_architectures: string[];
  /** The kind. */
  kind: string;
  /** The same as `kind`. It is not enumerable. */
  readonly type: string;
}

/** What a machine costs. Mirrors `v1CloudRate`. */
export interface CloudRate {
  /** The machine. */
  compute: ComputeRate | null;
  /** Its disks. */
  storage: StorageRate[];
  /** All together, per hour. */
  total: number;
}

/** Machine and disk types with their prices. Mirrors `v1CloudResourceMetadata`. */
export interface CloudResources {
  /** The machine types by name. */
  instance_types: Record<string, CloudInstanceType>;
  /** The disk types by name. */
  storage_types: Record<string, StorageType>;
}

/** What a cluster costs. Mirrors `v1SpectroClusterRate`. */
export interface ClusterRate {
  /** What each node pool costs. */
  node_pools: NodePoolRate[];
  /** The name. */
  name: string;
  /** What the whole costs. */
  rate: CloudCost;
  /** The prices that were used. */
  resources: CloudResources | null;
}

/** A cluster whose price is asked for. Mirrors `v1SpectroMaasClusterRateEntity`. */
export interface ClusterRateOptions {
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
  /** The node pools. */
  node_pools?: Many<NodePoolOptions> | undefined;
  /** For how long. By default for an hour. */
  period?: RatePeriod | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** The price of a machine type. Mirrors `v1ComputeRate`. */
export interface ComputeRate {
  /** The price per hour. */
  rate: number;
  /** The kind. */
  kind: string;
  /** The same as `kind`. It is not enumerable. */
  readonly type: string;
}

/** The price of a machine type. Mirrors `v1InstanceCost`. */
export interface InstanceCost {
  /** The price by operating system. */
  prices: InstancePrice[];
}

/** The price of a machine type with one operating system. Mirrors `v1InstancePrice`. */
export interface InstancePrice {
  /** The price on demand, per hour. */
  on_demand: number;
  /** The operating system. */
  os: string;
  /** The price on the spot market, per hour. */
  spot: number;
}

/** What a node pool costs. Mirrors `v1MachinePoolRate`. */
export interface NodePoolRate {
  /** The name. */
  name: string;
  /** The number of nodes. */
  nodes: number;
  /** What one node costs. */
  rate: CloudRate | null;
}

/** The price of a disk type. Mirrors `v1StorageCost`. */
export interface StorageCost {
  /** What is free. */
  discounted_usage: string;
  /** The price by the amount. */
  prices: StoragePrice[];
}

/** The price of a disk type up to an amount. Mirrors `v1StoragePrice`. */
export interface StoragePrice {
  /** The amount up to which it holds. */
  limit: string;
  /** The price. */
  price: string;
}

/** The price of a disk type. Mirrors `v1StorageRate`. */
export interface StorageRate {
  /** Operations per second. */
  iops: number;
  /** The price per hour. */
  rate: number;
  /** The size, in GB. */
  size_gb: number;
  /** The throughput. */
  throughput: number;
  /** The kind. */
  kind: string;
  /** The same as `kind`. It is not enumerable. */
  readonly type: string;
}

/** A disk type of a cloud. Mirrors `v1StorageType`. */
export interface StorageType {
  /** The cost. */
  cost: StorageCost | null;
  /** The cost of operations. */
  iops_cost: StorageCost | null;
  /** The kind of resource. */
  kind: string;
  /** The name. */
  name: string;
  /** The cost of throughput. */
  throughput_cost: StorageCost | null;
}
