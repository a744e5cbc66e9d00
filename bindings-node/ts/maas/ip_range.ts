// Made by `make generate` from the definitions in maas-client.

import { type AnyCase, type CallOptions, Calls, type List, named } from '../calls.js';
import type { Subnet } from './subnet.js';
import type { User } from './user.js';

/**
 * The purpose of an IP range.
 *
 * A newer server may return other values.
 */
export const IpRangeType = {
  /** MAAS leases the range's IP addresses through DHCP. */
  Dynamic: 'dynamic',
  /** On a managed subnet, MAAS never assigns these addresses. On an unmanaged subnet, it assigns only these. */
  Reserved: 'reserved',
} as const;
export type IpRangeType = (typeof IpRangeType)[keyof typeof IpRangeType];

/** Optional settings for a new IP range. */
export interface CreateIpRange {
  /** The ID of the subnet. Default: the subnet that contains the range. */
  subnet?: number | Pick<Subnet, 'id'> | undefined;
  /** A comment on the IP range. */
  comment?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A reserved or dynamic range of IP addresses in a subnet. */
export interface IpRange {
  /** The ID of the IP range. */
  id: number;
  /** Whether the range is dynamic or reserved. */
  kind: IpRangeType;
  /** The first IP address of the range. */
  start_ip: string;
  /** The last IP address of the range. */
  end_ip: string;
  /** The subnet that contains the IP range. */
  subnet: Subnet | null;
  /** The user who created the range. */
  user: User | null;
  /** A comment on the IP range. */
  comment: string;
  /** The API path of the IP range. */
  resource_uri: string;
  /** Alias of `kind`. This property is not enumerable. */
  readonly type: IpRangeType;
}

/** The fields to update on an IP range. */
export interface UpdateIpRange {
  /** The first IP address of the range. */
  start_ip?: string | undefined;
  /** The last IP address of the range. */
  end_ip?: string | undefined;
  /** A comment on the range. MAAS ignores an empty value and keeps the existing comment. */
  comment?: string | null | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Manages reserved and dynamic IP ranges. */
export class IpRanges extends Calls {
  /**
   * Lists all IP ranges.
   *
   * @throws The errors that any API call can return.
   */
  async list(call?: CallOptions): Promise<List<IpRange>> {
    return this._list('IpRanges.list', {}, {}, call);
  }

  /**
   * Gets an IP range.
   *
   * @throws `NOT_FOUND` if there is no such ip range.
   */
  async get(ip_range: number | Pick<IpRange, 'id'>, call?: CallOptions): Promise<IpRange> {
    return this._value('IpRanges.get', { ip_range }, {}, call);
  }

  /**
   * Creates a reserved or dynamic IP range. A dynamic range requires admin permissions.
   *
   * @throws `BAD_REQUEST` if an address is in use, in another range or outside the subnet.
   */
  create(
    given: (AnyCase<{ kind: IpRangeType; start_ip: string; end_ip: string }> & AnyCase<CreateIpRange> & CallOptions),
  ): Promise<IpRange>;
  create(
    kind: IpRangeType,
    start_ip: string,
    end_ip: string,
    options?: AnyCase<CreateIpRange> & CallOptions,
    call?: CallOptions,
  ): Promise<IpRange>;
  async create(
    kind: IpRangeType | (AnyCase<{ kind: IpRangeType; start_ip: string; end_ip: string }> & AnyCase<CreateIpRange> & CallOptions),
    start_ip?: string,
    end_ip?: string,
    options?: AnyCase<CreateIpRange> & CallOptions,
    call?: CallOptions,
  ): Promise<IpRange> {
    return this._value('IpRanges.create', named({ kind, start_ip, end_ip }), options, call);
  }

  /**
   * Updates an IP range. Requires the owner or an administrator.
   *
   * @throws `NOT_FOUND` if there is no such ip range.
   */
  async update(ip_range: number | Pick<IpRange, 'id'>, options?: AnyCase<UpdateIpRange> & CallOptions, call?: CallOptions): Promise<IpRange> {
    return this._value('IpRanges.update', { ip_range }, options, call);
  }

  /**
   * Deletes an IP range, which frees its addresses. Returns whether it existed. Requires the owner or an
   * administrator.
   *
   * @throws `NOT_FOUND` if there is no such ip range.
   */
  async delete(ip_range: number | Pick<IpRange, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('IpRanges.delete', { ip_range }, {}, call);
  }
}
