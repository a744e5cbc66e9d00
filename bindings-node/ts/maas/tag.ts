// Made by `make generate` from the definitions in maas-client.

import { type CallOptions, Calls, type List, type Many, named } from '../calls.js';
import type { Controller } from './controller.js';
import type { Device } from './device.js';
import type { Machine } from './machine.js';

/** Beside its name, what a new tag has. */
export interface CreateTag {
  /** An `XPath` over what `lshw` tells, e.g. `//node[@id="display"]`. */
  definition?: string | undefined;
  /** Free text. */
  comment?: string | undefined;
  /** Kernel options of machines with this tag. */
  kernel_opts?: string | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A tag, by which machines are found and allocated. */
export interface Tag {
  /** The unique name. */
  name: string;
  /** An `XPath` over what `lshw` tells: machines for which it holds have the tag. Empty if they are chosen by hand. */
  definition: string;
  /** Free text. */
  comment: string;
  /** Kernel options of machines with this tag. */
  kernel_opts: string;
  /** Its path on the server; it changes with the name. */
  resource_uri: string;
}

/** How many nodes were changed. */
export interface TagUpdate {
  /** How many got the tag. */
  added: number;
  /** How many lost it. */
  removed: number;
}

/** What to change of a tag. */
export interface UpdateTag {
  /** A new name. The tag's address changes with it. */
  name?: string | undefined;
  /** An `XPath` over what `lshw` tells. */
  definition?: string | null | undefined;
  /** Free text. */
  comment?: string | null | undefined;
  /** Kernel options of machines with this tag. */
  kernel_opts?: string | null | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Whose tag to change. */
export interface UpdateTagNodes {
  /** The nodes that get it, by system id. */
  add?: Many<string | Pick<Machine, 'system_id'>> | undefined;
  /** The nodes that lose it, by system id. */
  remove?: Many<string | Pick<Machine, 'system_id'>> | undefined;
  /** Only if the tag still has this definition. */
  definition?: string | undefined;
  /** The rack controller that found it out, by system id. */
  rack_controller?: string | Pick<Controller, 'system_id'> | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Tags, by which machines are found and allocated. */
export class Tags extends Calls {
  /**
   * All tags.
   *
   * @throws Those of any call.
   */
  async list(call?: CallOptions): Promise<List<Tag>> {
    return this._list('Tags.list', {}, {}, call);
  }

  /**
   * The tag of this name.
   *
   * @throws `NOT_FOUND` if there is no such tag.
   */
  async get(tag: string | Pick<Tag, 'name'>, call?: CallOptions): Promise<Tag> {
    return this._value('Tags.get', { tag }, {}, call);
  }

  /**
   * Creates a tag. Its name has letters, digits, `_` and `-`. Needs an administrator.
   *
   * @throws `ALREADY_EXISTS` if the name is taken.
   */
  create(
    name: string | ({ name: string } & CreateTag & CallOptions),
    options?: CreateTag & CallOptions,
    call?: CallOptions,
  ): Promise<Tag>;
  create(name: string, options?: CreateTag & CallOptions, call?: CallOptions): Promise<Tag>;
  async create(
    name: string | ({ name: string } & CreateTag & CallOptions),
    options?: CreateTag & CallOptions,
    call?: CallOptions,
  ): Promise<Tag> {
    return this._value('Tags.create', named({ name }), options, call);
  }

  /**
   * Changes a tag. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such tag.
   */
  async update(tag: string | Pick<Tag, 'name'>, options?: UpdateTag & CallOptions, call?: CallOptions): Promise<Tag> {
    return this._value('Tags.update', { tag }, options, call);
  }

  /**
   * Deletes a tag; machines lose it. Answers whether there was one. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such tag.
   */
  async delete(tag: string | Pick<Tag, 'name'>, call?: CallOptions): Promise<boolean> {
    return this._value('Tags.delete', { tag }, {}, call);
  }

  /**
   * Gives a tag to machines and takes it from others, in one call however many they are. Machines that are gone lose
   * it without an error.
   *
   * @throws `NOT_FOUND` if there is no such tag, and if a node is not there that should get it: the error names it,
   * the others have the tag, and `details` has the `answer`. `BAD_REQUEST` if the tag has a definition.
   */
  async updateNodes(tag: string | Pick<Tag, 'name'>, options?: UpdateTagNodes & CallOptions, call?: CallOptions): Promise<TagUpdate> {
    return this._value('Tags.update_nodes', { tag }, options, call);
  }

  /**
   * Looks again for which machines the definition holds. Needs an administrator.
   *
   * @throws `NOT_FOUND` if there is no such tag.
   */
  async rebuild(tag: string | Pick<Tag, 'name'>, call?: CallOptions): Promise<void> {
    await this._value('Tags.rebuild', { tag }, {}, call);
  }

  /**
   * All nodes with this tag, of any kind.
   *
   * @throws `NOT_FOUND` if there is no such tag.
   */
  async nodes(tag: string | Pick<Tag, 'name'>, call?: CallOptions): Promise<List<Machine>> {
    return this._list('Tags.nodes', { tag }, {}, call);
  }

  /**
   * The machines with this tag.
   *
   * @throws `NOT_FOUND` if there is no such tag.
   */
  async machines(tag: string | Pick<Tag, 'name'>, call?: CallOptions): Promise<List<Machine>> {
    return this._list('Tags.machines', { tag }, {}, call);
  }

  /**
   * The devices with this tag.
   *
   * @throws `NOT_FOUND` if there is no such tag.
   */
  async devices(tag: string | Pick<Tag, 'name'>, call?: CallOptions): Promise<List<Device>> {
    return this._list('Tags.devices', { tag }, {}, call);
  }

  /**
   * The rack controllers with this tag.
   *
   * @throws `NOT_FOUND` if there is no such tag.
   */
  async rackControllers(tag: string | Pick<Tag, 'name'>, call?: CallOptions): Promise<List<Controller>> {
    return this._list('Tags.rack_controllers', { tag }, {}, call);
  }

  /**
   * The region controllers with this tag.
   *
   * @throws `NOT_FOUND` if there is no such tag.
   */
  async regionControllers(tag: string | Pick<Tag, 'name'>, call?: CallOptions): Promise<List<Controller>> {
    return this._list('Tags.region_controllers', { tag }, {}, call);
  }
}
