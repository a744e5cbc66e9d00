// Made by `make generate` from the definitions in palette-client.

import { type CallOptions, Calls, type List, type Many } from '../calls.js';
import type { Metadata } from './metadata.js';

/** A pool of fixed addresses. Mirrors `v1IpPoolEntity`. */
export interface IpPool {
  /** Name and uid. */
  metadata: Metadata;
  /** What it consists of. */
  spec: IpPoolSpec;
  /** Which of its addresses are taken. */
  status: IpPoolStatus;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/**
 * A pool of fixed addresses as it is to be. It is a range (`start`, `end`) or a whole network (`subnet`). Mirrors
 * `v1IpPoolInputEntity`.
 */
export interface IpPoolOptions {
  /** Annotations. */
  annotations?: Record<string, string> | undefined;
  /** Labels; the console shows them as tags. */
  labels?: Record<string, string> | undefined;
  /** The name. */
  name: string;
  /** The last address. */
  end?: string | undefined;
  /** The network's gateway. */
  gateway?: string | undefined;
  /** The DNS servers. */
  name_servers?: Many<string> | undefined;
  /** The search domains. */
  search_domains?: Many<string> | undefined;
  /** The length of the network's prefix, e.g. 24. */
  prefix?: number | undefined;
  /** The first address. */
  start?: string | undefined;
  /** The network (CIDR), in place of a range. */
  subnet?: string | undefined;
  /** Whether only one cluster may use it. */
  restrict_to_single_cluster?: boolean | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** What a pool of addresses consists of. Mirrors `v1IpPoolEntity.spec`. */
export interface IpPoolSpec {
  /** The addresses. */
  pool: IpRange | null;
  /** The gateway's uid. */
  gateway_uid: string;
  /** Whether only one cluster may use it. */
  restrict_to_single_cluster: boolean;
}

/** Which addresses of a pool are taken. Mirrors `v1IpPoolStatus`. */
export interface IpPoolStatus {
  /** The addresses that are taken. */
  allotted_ips: string[];
  /** The uids of the clusters that use it. */
  associated_clusters: string[];
  /** The addresses that are free. */
  available_ips: string[];
  /** Whether anything uses it. */
  in_use: boolean;
}

/** A range of addresses, or a whole network. Mirrors `v1Pool`. */
export interface IpRange {
  /** The last address. */
  end: string;
  /** The network's gateway. */
  gateway: string;
  /** The DNS servers. */
  nameserver: NameServers | null;
  /** The length of the network's prefix, e.g. 24. */
  prefix: number;
  /** The first address. */
  start: string;
  /** The network (CIDR), in place of a range. */
  subnet: string;
}

/** DNS servers. Mirrors `v1Nameserver`. */
export interface NameServers {
  /** The addresses. */
  addresses: string[];
  /** The search domains. */
  search: string[];
}

/** The pools of fixed addresses of one gateway. */
export class IpPools extends Calls {
  /** The gateway uid. */
  declare readonly gateway_uid: string;

  /** The same as `gateway_uid`. */
  get gatewayUid(): string {
    return this.gateway_uid;
  }

  /**
   * All of them.
   *
   * Mirrors `GET /v1/overlords/maas/{uid}/pools`.
   *
   * @throws `NOT_FOUND` if there is no such ip pool.
   */
  async list(call?: CallOptions): Promise<List<IpPool>> {
    return this._list('IpPools.list', {}, {}, call);
  }

  /**
   * Creates a pool and returns its uid.
   *
   * Mirrors `POST /v1/overlords/maas/{uid}/pools`.
   *
   * @throws `NOT_FOUND` if there is no such ip pool.
   */
  async create(options: IpPoolOptions & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('IpPools.create', {}, options, call);
  }

  /**
   * Replaces a pool.
   *
   * Mirrors `PUT /v1/overlords/maas/{uid}/pools/{poolUid}`.
   *
   * @throws `NOT_FOUND` if there is no such ip pool.
   */
  async update(uid: string | Pick<IpPool, 'metadata'>, options: IpPoolOptions & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('IpPools.update', { uid }, options, call);
  }

  /**
   * Deletes a pool that no cluster uses.
   *
   * Mirrors `DELETE /v1/overlords/maas/{uid}/pools/{poolUid}`.
   *
   * @throws `NOT_FOUND` if there is no such ip pool.
   */
  async delete(uid: string | Pick<IpPool, 'metadata'>, call?: CallOptions): Promise<void> {
    await this._value('IpPools.delete', { uid }, {}, call);
  }
}
