// Made by `make generate` from the definitions in palette-client.

import { type AnyCase, type CallOptions, Calls, type List, type Many } from '../calls.js';
import type { Metadata } from './metadata.js';

/** A pool of static IP addresses that a gateway assigns to nodes. Mirrors `v1IpPoolEntity`. */
export interface IpPool {
  /** The IP pool's metadata, including its name and UID. */
  metadata: Metadata;
  /** The specification of the IP pool. */
  spec: IpPoolSpec;
  /** The allocated and available addresses of the pool. */
  status: IpPoolStatus;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
}

/**
 * The desired configuration of an IP pool. Set either a range (`start` and `end`) or a whole `subnet`. Mirrors
 * `v1IpPoolInputEntity`.
 */
export interface IpPoolOptions {
  /** The annotations of the IP pool. */
  annotations?: Record<string, string> | undefined;
  /** The labels of the IP pool. The Palette console shows them as tags. */
  labels?: Record<string, string> | undefined;
  /** The name of the IP pool. */
  name: string;
  /** The last IP address of the range. */
  end?: string | undefined;
  /** The IP address of the network's default gateway. */
  gateway?: string | undefined;
  /** The DNS servers for the nodes. */
  name_servers?: Many<string> | undefined;
  /** The DNS search domains. */
  search_domains?: Many<string> | undefined;
  /** The network prefix length, such as 24. */
  prefix?: number | undefined;
  /** The first IP address of the range. */
  start?: string | undefined;
  /** The subnet CIDR. An alternative to `start` and `end`. */
  subnet?: string | undefined;
  /** Whether the IP pool is restricted to a single cluster. */
  restrict_to_single_cluster?: boolean | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The specification of an IP pool. Mirrors `v1IpPoolEntity.spec`. */
export interface IpPoolSpec {
  /** The address range and network settings of the pool. */
  pool: IpRange | null;
  /** The UID of the Private Cloud Gateway that owns the IP pool. */
  gateway_uid: string;
  /** Whether the IP pool is restricted to a single cluster. */
  restrict_to_single_cluster: boolean;
}

/** The allocated and available addresses of an IP pool. Mirrors `v1IpPoolStatus`. */
export interface IpPoolStatus {
  /** The IP addresses that are allocated from the IP pool. */
  allotted_ips: string[];
  /** The UIDs of the clusters that use the pool. */
  associated_clusters: string[];
  /** The IP addresses that are still available in the IP pool. */
  available_ips: string[];
  /** Whether the pool is in use. */
  in_use: boolean;
}

/** A range of IP addresses or a whole subnet, with its network settings. Mirrors `v1Pool`. */
export interface IpRange {
  /** The last IP address of the range. */
  end: string;
  /** The IP address of the network's default gateway. */
  gateway: string;
  /** The DNS servers for the nodes. */
  nameserver: NameServers | null;
  /** The network prefix length, such as 24. */
  prefix: number;
  /** The first IP address of the range. */
  start: string;
  /** The subnet CIDR. An alternative to `start` and `end`. */
  subnet: string;
}

/** DNS servers and search domains. Mirrors `v1Nameserver`. */
export interface NameServers {
  /** The IP addresses of the DNS servers. */
  addresses: string[];
  /** The DNS search domains. */
  search: string[];
}

/** Manages the static IP pools of one gateway. */
export class IpPools extends Calls {
  /** The gateway uid. */
  declare readonly gateway_uid: string;

  /** Alias of `gateway_uid`. */
  get gatewayUid(): string {
    return this.gateway_uid;
  }

  /**
   * Lists all IP pools.
   *
   * Calls `GET /v1/overlords/maas/{uid}/pools`.
   *
   * @throws `NOT_FOUND` if there is no such ip pool.
   */
  async list(call?: CallOptions): Promise<List<IpPool>> {
    return this._list('IpPools.list', {}, {}, call);
  }

  /**
   * Creates an IP pool and returns its UID.
   *
   * Calls `POST /v1/overlords/maas/{uid}/pools`.
   *
   * @throws `NOT_FOUND` if there is no such ip pool.
   */
  async create(options: AnyCase<IpPoolOptions> & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('IpPools.create', {}, options, call);
  }

  /**
   * Updates an IP pool.
   *
   * The settings that you omit keep their values.
   *
   * Calls `PUT /v1/overlords/maas/{uid}/pools/{poolUid}`.
   *
   * @throws `NOT_FOUND` if there is no such ip pool.
   */
  async update(uid: string | Pick<IpPool, 'metadata'>, options: AnyCase<IpPoolOptions> & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('IpPools.update', { uid }, options, call);
  }

  /**
   * Deletes a pool that no cluster uses.
   *
   * Calls `DELETE /v1/overlords/maas/{uid}/pools/{poolUid}`.
   *
   * @throws `NOT_FOUND` if there is no such ip pool.
   */
  async delete(uid: string | Pick<IpPool, 'metadata'>, call?: CallOptions): Promise<void> {
    await this._value('IpPools.delete', { uid }, {}, call);
  }
}
