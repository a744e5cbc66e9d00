// Made by `make generate` from the definitions in maas-client.

import { type CallOptions, Calls, type List, named } from '../calls.js';
import type { Subnet } from './subnet.js';
import type { User } from './user.js';

/**
 * What a range of addresses is for.
 *
 * Newer servers may send others.
 */
export const IpRangeType = {
  /** MAAS's DHCP gives them out. */
  Dynamic: 'dynamic',
  /** MAAS leaves them alone; on a subnet that it does not manage, it uses only these. */
  Reserved: 'reserved',
} as const;
export type IpRangeType = (typeof IpRangeType)[keyof typeof IpRangeType];

/** Beside its type and addresses, what a new range has. */
export interface CreateIpRange {
  /** The number of the subnet. Default: the one that has the addresses. */
  subnet?: number | Pick<Subnet, 'id'> | undefined;
  /** Free text. */
  comment?: string | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A range of addresses that is kept for something. */
export interface IpRange {
  /** The number. */
  id: number;
  /** What it is for. */
  kind: IpRangeType;
  /** The first address. */
  start_ip: string;
  /** The last address. */
  end_ip: string;
  /** The subnet. */
  subnet: Subnet | null;
  /** Who made it. */
  user: User | null;
  /** Free text. */
  comment: string;
  /** Its path on the server. */
  resource_uri: string;
  /** The same as `kind`. It is not enumerable. */
  readonly type: IpRangeType;
}

/** What to change of a range. */
export interface UpdateIpRange {
  /** The first address. */
  start_ip?: string | undefined;
  /** The last address. */
  end_ip?: string | undefined;
  /** Free text. MAAS keeps the old one where an empty one is given. */
  comment?: string | null | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Ranges of addresses that are kept for something. */
export class IpRanges extends Calls {
  /**
   * All ranges.
   *
   * @throws Those of any call.
   */
  async list(call?: CallOptions): Promise<List<IpRange>> {
    return this._list('IpRanges.list', {}, {}, call);
  }

  /**
   * One range.
   *
   * @throws `NOT_FOUND` if there is no such ip range.
   */
  async get(ip_range: number | Pick<IpRange, 'id'>, call?: CallOptions): Promise<IpRange> {
    return this._value('IpRanges.get', { ip_range }, {}, call);
  }

  /**
   * Keeps the addresses from the first to the last one. A dynamic range needs an administrator.
   *
   * @throws `BAD_REQUEST` if one of them is in use, in another range or outside the subnet.
   */
  create(given: ({ kind: IpRangeType; start_ip: string; end_ip: string } & CreateIpRange & CallOptions)): Promise<IpRange>;
  create(kind: IpRangeType, start_ip: string, end_ip: string, options?: CreateIpRange & CallOptions, call?: CallOptions): Promise<IpRange>;
  async create(
    kind: IpRangeType | ({ kind: IpRangeType; start_ip: string; end_ip: string } & CreateIpRange & CallOptions),
    start_ip?: string,
    end_ip?: string,
    options?: CreateIpRange & CallOptions,
    call?: CallOptions,
  ): Promise<IpRange> {
    return this._value('IpRanges.create', named({ kind, start_ip, end_ip }), options, call);
  }

  /**
   * Changes a range. Needs the owner or an administrator.
   *
   * @throws `NOT_FOUND` if there is no such ip range.
   */
  async update(ip_range: number | Pick<IpRange, 'id'>, options?: UpdateIpRange & CallOptions, call?: CallOptions): Promise<IpRange> {
    return this._value('IpRanges.update', { ip_range }, options, call);
  }

  /**
   * Gives the addresses of a range free. Answers whether there was one. Needs the owner or an administrator.
   *
   * @throws `NOT_FOUND` if there is no such ip range.
   */
  async delete(ip_range: number | Pick<IpRange, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('IpRanges.delete', { ip_range }, {}, call);
  }
}
