// Made by `make generate` from the definitions in maas-client.

import { type AnyCase, type CallOptions, Calls, type List, type Many, named } from '../calls.js';
import type { Controller } from './controller.js';
import type { Device } from './device.js';
import type { AnyNode, Machine } from './machine.js';

/** Optional settings for a new tag. */
export interface CreateTag {
  /**
   * An `XPath` expression over `lshw` output, such as `//node[@id="display"]`. MAAS applies the tag automatically to
   * matching machines.
   */
  definition?: string | undefined;
  /** A comment on the tag. */
  comment?: string | undefined;
  /** The kernel command-line options for machines with this tag. */
  kernel_opts?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A MAAS tag. Use tags to filter and allocate machines. */
export interface Tag {
  /** The unique name of the tag. */
  name: string;
  /**
   * An `XPath` expression over `lshw` output. MAAS applies the tag automatically to matching machines. Empty for a
   * manually assigned tag.
   */
  definition: string;
  /** A comment on the tag. */
  comment: string;
  /** The kernel command-line options for machines with this tag. */
  kernel_opts: string;
  /** The API path of the tag. It changes if the tag is renamed. */
  resource_uri: string;
}

/** The number of nodes that a tag update changed. */
export interface TagUpdate {
  /** The number of nodes that the tag was added to. */
  added: number;
  /** The number of nodes that the tag was removed from. */
  removed: number;
}

/** The fields to update on a tag. */
export interface UpdateTag {
  /** The new name of the tag. Renaming also changes its API path. */
  name?: string | undefined;
  /** An `XPath` expression over `lshw` output. MAAS applies the tag automatically to matching machines. */
  definition?: string | null | undefined;
  /** A comment on the tag. */
  comment?: string | null | undefined;
  /** The kernel command-line options for machines with this tag. */
  kernel_opts?: string | null | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The nodes to add a tag to or remove it from. */
export interface UpdateTagNodes {
  /** The system IDs of the nodes to add the tag to. */
  add?: Many<string | Pick<Machine, 'system_id'>> | undefined;
  /** The system IDs of the nodes to remove the tag from. */
  remove?: Many<string | Pick<Machine, 'system_id'>> | undefined;
  /** Applies the change only if the tag still has this definition. */
  definition?: string | undefined;
  /**
   * The system ID of the rack controller that evaluated the tag's definition. MAAS 3.4 and older use it only to
   * authorize that controller's own API key. It does not affect which nodes are tagged.
   */
  rack_controller?: string | Pick<Controller, 'system_id'> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Manages the tags that are used to filter and allocate machines. */
export class Tags extends Calls {
  /**
   * Lists all tags.
   *
   * @throws The errors that any API call can return.
   */
  async list(call?: CallOptions): Promise<List<Tag>> {
    return this._list('Tags.list', {}, {}, call);
  }

  /**
   * Gets a tag by name.
   *
   * @throws `NOT_FOUND` if there is no such tag.
   */
  async get(tag: string | Pick<Tag, 'name'>, call?: CallOptions): Promise<Tag> {
    return this._value('Tags.get', { tag }, {}, call);
  }

  /**
   * Creates a tag. The name can contain letters, digits, `_` and `-`. Requires an administrator.
   *
   * @throws `ALREADY_EXISTS` if the name is in use.
   */
  create(
    name: string | (AnyCase<{ name: string }> & AnyCase<CreateTag> & CallOptions),
    options?: AnyCase<CreateTag> & CallOptions,
    call?: CallOptions,
  ): Promise<Tag>;
  create(name: string, options?: AnyCase<CreateTag> & CallOptions, call?: CallOptions): Promise<Tag>;
  async create(
    name: string | (AnyCase<{ name: string }> & AnyCase<CreateTag> & CallOptions),
    options?: AnyCase<CreateTag> & CallOptions,
    call?: CallOptions,
  ): Promise<Tag> {
    return this._value('Tags.create', named({ name }), options, call);
  }

  /**
   * Updates a tag. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such tag.
   */
  async update(tag: string | Pick<Tag, 'name'>, options?: AnyCase<UpdateTag> & CallOptions, call?: CallOptions): Promise<Tag> {
    return this._value('Tags.update', { tag }, options, call);
  }

  /**
   * Deletes a tag, which removes it from all nodes. Returns whether it existed. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such tag.
   */
  async delete(tag: string | Pick<Tag, 'name'>, call?: CallOptions): Promise<boolean> {
    return this._value('Tags.delete', { tag }, {}, call);
  }

  /**
   * Updates which nodes have a tag, for any number of nodes in one call. Removing the tag from a node that no longer
   * exists is not an error.
   *
   * @throws `NOT_FOUND` if the tag does not exist, or a node in `add` does not exist. In the second case, the error
   * names the node, the other nodes are still tagged, and `details` contains the response as `answer`. `BAD_REQUEST`
   * if the tag has a definition.
   */
  async updateNodes(tag: string | Pick<Tag, 'name'>, options?: AnyCase<UpdateTagNodes> & CallOptions, call?: CallOptions): Promise<TagUpdate> {
    return this._value('Tags.update_nodes', { tag }, options, call);
  }

  /**
   * Re-evaluates a tag's definition against all machines. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such tag.
   */
  async rebuild(tag: string | Pick<Tag, 'name'>, call?: CallOptions): Promise<void> {
    await this._value('Tags.rebuild', { tag }, {}, call);
  }

  /**
   * Lists the nodes of any type that have this tag.
   *
   * @throws `NOT_FOUND` if there is no such tag.
   */
  async nodes(tag: string | Pick<Tag, 'name'>, call?: CallOptions): Promise<List<AnyNode>> {
    return this._list('Tags.nodes', { tag }, {}, call);
  }

  /**
   * Lists the machines that have this tag.
   *
   * @throws `NOT_FOUND` if there is no such tag.
   */
  async machines(tag: string | Pick<Tag, 'name'>, call?: CallOptions): Promise<List<Machine>> {
    return this._list('Tags.machines', { tag }, {}, call);
  }

  /**
   * Lists the devices that have this tag.
   *
   * @throws `NOT_FOUND` if there is no such tag.
   */
  async devices(tag: string | Pick<Tag, 'name'>, call?: CallOptions): Promise<List<Device>> {
    return this._list('Tags.devices', { tag }, {}, call);
  }

  /**
   * Lists the rack controllers that have this tag.
   *
   * @throws `NOT_FOUND` if there is no such tag.
   */
  async rackControllers(tag: string | Pick<Tag, 'name'>, call?: CallOptions): Promise<List<Controller>> {
    return this._list('Tags.rack_controllers', { tag }, {}, call);
  }

  /**
   * Lists the region controllers that have this tag.
   *
   * @throws `NOT_FOUND` if there is no such tag.
   */
  async regionControllers(tag: string | Pick<Tag, 'name'>, call?: CallOptions): Promise<List<Controller>> {
    return this._list('Tags.region_controllers', { tag }, {}, call);
  }
}
