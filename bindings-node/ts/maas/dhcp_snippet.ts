// Made by `make generate` from the definitions in maas-client.

import { type CallOptions, Calls, type List, named } from '../calls.js';
import type { IpRange } from './ip_range.js';
import type { Machine } from './machine.js';
import type { Subnet } from './subnet.js';

/** Beside name and text, what a new snippet has. */
export interface CreateDhcpSnippet {
  /** Free text. */
  description?: string | undefined;
  /** Whether it is used. Default true. */
  enabled?: boolean | undefined;
  /** The machine that it is for, by system id. */
  node?: string | Pick<Machine, 'system_id'> | undefined;
  /** The subnet that it is for. */
  subnet?: number | string | Pick<Subnet, 'id'> | undefined;
  /** The range that it is for, by number, beside the range's subnet. */
  iprange?: number | Pick<IpRange, 'id'> | undefined;
  /** Whether it holds everywhere. */
  global_snippet?: boolean | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A piece of the DHCP server's configuration. */
export interface DhcpSnippet {
  /** The number. */
  id: number;
  /** The name. */
  name: string;
  /** Free text. */
  description: string;
  /** The text, as in `dhcpd.conf`. */
  value: string;
  /** Whether it is used. */
  enabled: boolean;
  /** Whether it holds everywhere. */
  global_snippet: boolean;
  /** The subnet that it is for. */
  subnet: Subnet | null;
  /** The machine that it is for. */
  node: Machine | null;
  /** The range that it is for. MAAS up to 3.8 does not tell. */
  iprange: IpRange | null;
  /** Its texts, the newest first. */
  history: DhcpSnippetRevision[];
  /** Its path on the server. */
  resource_uri: string;
}

/** An earlier text of a snippet. */
export interface DhcpSnippetRevision {
  /** The number. */
  id: number;
  /** The text. */
  value: string;
  /** When it came. */
  created: string | null;
}

/** What to change of a snippet. */
export interface UpdateDhcpSnippet {
  /** A new name. */
  name?: string | undefined;
  /** A new text; the old one stays in its history. */
  value?: string | undefined;
  /** Free text. */
  description?: string | null | undefined;
  /** Whether it is used. */
  enabled?: boolean | undefined;
  /** The machine that it is for, by system id. */
  node?: string | Pick<Machine, 'system_id'> | null | undefined;
  /** The subnet that it is for. */
  subnet?: number | string | Pick<Subnet, 'id'> | null | undefined;
  /** Whether it holds everywhere. */
  global_snippet?: boolean | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Pieces of the DHCP server's configuration. */
export class DhcpSnippets extends Calls {
  /**
   * All snippets.
   *
   * @throws Those of any call.
   */
  async list(call?: CallOptions): Promise<List<DhcpSnippet>> {
    return this._list('DhcpSnippets.list', {}, {}, call);
  }

  /**
   * One snippet.
   *
   * @throws `NOT_FOUND` if there is no such dhcp snippet.
   */
  async get(dhcp_snippet: number | Pick<DhcpSnippet, 'id'>, call?: CallOptions): Promise<DhcpSnippet> {
    return this._value('DhcpSnippets.get', { dhcp_snippet }, {}, call);
  }

  /**
   * Creates a snippet with this text, as in `dhcpd.conf`. Needs an administrator.
   *
   * @throws `BAD_REQUEST` if the DHCP server does not understand it.
   */
  create(given: ({ name: string; value: string } & CreateDhcpSnippet & CallOptions)): Promise<DhcpSnippet>;
  create(name: string, value: string, options?: CreateDhcpSnippet & CallOptions, call?: CallOptions): Promise<DhcpSnippet>;
  async create(
    name: string | ({ name: string; value: string } & CreateDhcpSnippet & CallOptions),
    value?: string,
    options?: CreateDhcpSnippet & CallOptions,
    call?: CallOptions,
  ): Promise<DhcpSnippet> {
    return this._value('DhcpSnippets.create', named({ name, value }), options, call);
  }

  /**
   * Changes a snippet. Needs an administrator. It is for the node or for the subnet that was given last; without
   * both it holds everywhere.
   *
   * @throws `NOT_FOUND` if there is no such snippet, `BAD_REQUEST` if the DHCP server does not understand it.
   */
  async update(dhcp_snippet: number | Pick<DhcpSnippet, 'id'>, options?: UpdateDhcpSnippet & CallOptions, call?: CallOptions): Promise<DhcpSnippet> {
    return this._value('DhcpSnippets.update', { dhcp_snippet }, options, call);
  }

  /**
   * Goes back to an earlier text: to the revision of this number, or so many steps (`-1`). Needs an administrator.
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
   * Deletes a snippet. Answers whether there was one. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such dhcp snippet.
   */
  async delete(dhcp_snippet: number | Pick<DhcpSnippet, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('DhcpSnippets.delete', { dhcp_snippet }, {}, call);
  }
}
