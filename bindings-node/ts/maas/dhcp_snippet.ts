// Made by `make generate` from the definitions in maas-client.

import { type AnyCase, type CallOptions, Calls, type List, named } from '../calls.js';
import type { IpRange } from './ip_range.js';
import type { AnyNode, Machine } from './machine.js';
import type { Subnet } from './subnet.js';

/** Optional settings for a new DHCP snippet. */
export interface CreateDhcpSnippet {
  /** A description of the DHCP snippet. */
  description?: string | undefined;
  /** Whether the DHCP snippet is enabled. Default: true. */
  enabled?: boolean | undefined;
  /** The system ID of the machine that the snippet applies to. */
  node?: string | Pick<Machine, 'system_id'> | undefined;
  /** The subnet that the snippet applies to. */
  subnet?: number | string | Pick<Subnet, 'id'> | undefined;
  /**
   * The ID of the IP range that the snippet applies to. Also set `subnet` to the range's subnet. Requires version
   * 3.0 or later.
   */
  iprange?: number | Pick<IpRange, 'id'> | undefined;
  /** Whether the snippet applies globally instead of to one subnet or node. */
  global_snippet?: boolean | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A DHCP snippet: a custom fragment of the DHCP server's configuration. */
export interface DhcpSnippet {
  /** The ID of the DHCP snippet. */
  id: number;
  /** The name of the DHCP snippet. */
  name: string;
  /** A description of the DHCP snippet. */
  description: string;
  /** The snippet content, in `dhcpd.conf` syntax. */
  value: string;
  /** Whether the DHCP snippet is enabled. */
  enabled: boolean;
  /** Whether the snippet applies globally instead of to one subnet or node. */
  global_snippet: boolean;
  /** The subnet that the snippet applies to. */
  subnet: Subnet | null;
  /** The machine that the snippet applies to. */
  node: AnyNode | null;
  /** The IP range that the snippet applies to. MAAS 3.8 and older do not return it. */
  iprange: IpRange | null;
  /** The revisions of the DHCP snippet, newest first. */
  history: DhcpSnippetRevision[];
  /** The API path of the DHCP snippet. */
  resource_uri: string;
}

/** A revision of a DHCP snippet's content. */
export interface DhcpSnippetRevision {
  /** The ID of this revision of the DHCP snippet. */
  id: number;
  /** The snippet content in this revision. */
  value: string;
  /** When this revision of the DHCP snippet was created. */
  created: string | null;
}

/** The fields to update on a DHCP snippet. */
export interface UpdateDhcpSnippet {
  /** The new name of the DHCP snippet. */
  name?: string | undefined;
  /** The new content. The previous content stays in the revision history. */
  value?: string | undefined;
  /** A description of the DHCP snippet. */
  description?: string | null | undefined;
  /** Whether the DHCP snippet is enabled. */
  enabled?: boolean | undefined;
  /** The system ID of the machine that the snippet applies to. */
  node?: string | Pick<Machine, 'system_id'> | null | undefined;
  /** The subnet that the snippet applies to. */
  subnet?: number | string | Pick<Subnet, 'id'> | null | undefined;
  /** Whether the snippet applies globally instead of to one subnet or node. */
  global_snippet?: boolean | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Manages DHCP snippets, which are custom fragments of `dhcpd.conf`. */
export class DhcpSnippets extends Calls {
  /**
   * Lists all DHCP snippets. Supported up to version 3.8.
   *
   * @throws The errors that any API call can return.
   */
  async list(call?: CallOptions): Promise<List<DhcpSnippet>> {
    return this._list('DhcpSnippets.list', {}, {}, call);
  }

  /**
   * Gets a DHCP snippet. Supported up to version 3.8.
   *
   * @throws `NOT_FOUND` if there is no such dhcp snippet.
   */
  async get(dhcp_snippet: number | Pick<DhcpSnippet, 'id'>, call?: CallOptions): Promise<DhcpSnippet> {
    return this._value('DhcpSnippets.get', { dhcp_snippet }, {}, call);
  }

  /**
   * Creates a DHCP snippet. `value` uses `dhcpd.conf` syntax. Requires an administrator. Supported up to version
   * 3.8.
   *
   * @throws `BAD_REQUEST` if the DHCP server rejects the snippet.
   */
  create(given: (AnyCase<{ name: string; value: string }> & AnyCase<CreateDhcpSnippet> & CallOptions)): Promise<DhcpSnippet>;
  create(name: string, value: string, options?: AnyCase<CreateDhcpSnippet> & CallOptions, call?: CallOptions): Promise<DhcpSnippet>;
  async create(
    name: string | (AnyCase<{ name: string; value: string }> & AnyCase<CreateDhcpSnippet> & CallOptions),
    value?: string,
    options?: AnyCase<CreateDhcpSnippet> & CallOptions,
    call?: CallOptions,
  ): Promise<DhcpSnippet> {
    return this._value('DhcpSnippets.create', named({ name, value }), options, call);
  }

  /**
   * Updates a DHCP snippet. Requires admin permissions. The snippet applies to the node or subnet that was set most
   * recently, or globally if it has neither.
   *
   * @throws `NOT_FOUND` if the snippet does not exist. `BAD_REQUEST` if the DHCP server rejects it.
   */
  async update(
    dhcp_snippet: number | Pick<DhcpSnippet, 'id'>,
    options?: AnyCase<UpdateDhcpSnippet> & CallOptions,
    call?: CallOptions,
  ): Promise<DhcpSnippet> {
    return this._value('DhcpSnippets.update', { dhcp_snippet }, options, call);
  }

  /**
   * Reverts a DHCP snippet to an earlier revision. `to` is a revision ID, or a negative number of steps such as
   * `-1`. Requires an administrator. Supported up to version 3.8.
   *
   * @throws `NOT_FOUND` if there is no such dhcp snippet.
   */
  async revert(
    dhcp_snippet: number | Pick<DhcpSnippet, 'id'>,
    to: number | Pick<DhcpSnippetRevision, 'id'>,
    call?: CallOptions,
  ): Promise<DhcpSnippet> {
    return this._value('DhcpSnippets.revert', { dhcp_snippet, to }, {}, call);
  }

  /**
   * Deletes a DHCP snippet. Returns whether it existed. Requires an administrator. Supported up to version 3.8.
   *
   * @throws `NOT_FOUND` if there is no such dhcp snippet.
   */
  async delete(dhcp_snippet: number | Pick<DhcpSnippet, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('DhcpSnippets.delete', { dhcp_snippet }, {}, call);
  }
}
