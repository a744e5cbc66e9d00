// Made by `make generate` from the definitions in palette-client.

import { type CallOptions, Calls, type Many, type Pages } from '../calls.js';
import type { Metadata } from './metadata.js';

/**
 * How conditions belong together. Mirrors `v1SearchFilterConjunctionOperator`.
 *
 * Newer servers may send others.
 */
export const Conjunction = {
  /** All must hold. */
  And: 'and',
  /** One must hold. */
  Or: 'or',
} as const;
export type Conjunction = (typeof Conjunction)[keyof typeof Conjunction];

/**
 * How a tag is compared. Mirrors `v1SearchFilterKeyValueOperator`.
 *
 * Newer servers may send others.
 */
export const TagOperator = {
  /** It is one of the values. */
  Equals: 'eq',
} as const;
export type TagOperator = (typeof TagOperator)[keyof typeof TagOperator];

/** A condition on a tag. Mirrors `v1TagFilterItem`. */
export interface TagCondition {
  /** The key. */
  key: string;
  /** Whether it must not hold. */
  negation: boolean;
  /** How it is compared. */
  operator: TagOperator | null;
  /** The values, in YAML. */
  values: string[];
}

/** A condition on a tag. Mirrors `v1TagFilterItem`. */
export interface TagConditionOptions {
  /** The tag's key. */
  key: string;
  /** Whether it must not hold. */
  negation?: boolean | undefined;
  /** How they are compared. */
  operator?: TagOperator | undefined;
  /** The values, of which the tag must have one. */
  values?: Many<string> | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Conditions on tags. Mirrors `v1TagFilterGroup`. */
export interface TagConditions {
  /** Whether all must hold or one. */
  conjunction: Conjunction | null;
  /** The conditions. */
  filters: TagCondition[];
}

/** A tag filter. Mirrors `v1TagFilterSummary`. */
export interface TagFilter {
  /** Name and uid. */
  metadata: Metadata;
  /** What it consists of. */
  spec: TagFilterSpec;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** A tag filter as it is to be. Mirrors `v1TagFilter`. */
export interface TagFilterOptions {
  /** The name. */
  name: string;
  /** Whether all conditions must hold, or one. */
  conjunction?: Conjunction | undefined;
  /** The conditions. */
  conditions?: Many<TagConditionOptions> | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** Which tags a filter lets through. Mirrors `v1TagFilterSpec`. */
export interface TagFilterSpec {
  /** The conditions. */
  group: TagConditions | null;
}

/** A tag filter in a list. Mirrors `v1FilterSummary`. */
export interface TagFilterSummary {
  /** Name and uid. */
  metadata: Metadata;
  /** What it consists of. */
  spec: TagFilterSummarySpec;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** What a listed filter is. Mirrors `v1FilterSummarySpec`. */
export interface TagFilterSummarySpec {
  /** The kind. */
  filter_type: string;
}

/** Tag filters of the tenant. */
export class TagFilters extends Calls {
  /**
   * All of them, page by page.
   *
   * Mirrors `GET /v1/filters`.
   *
   * @throws Those of any call.
   */
  list(call?: CallOptions): Pages<TagFilterSummary> {
    return this._pages('TagFilters.list', {}, () => ({}), call);
  }

  /**
   * One filter.
   *
   * Mirrors `GET /v1/filters/tag/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such tag filter.
   */
  async get(uid: string | Pick<TagFilterSummary, 'metadata'>, call?: CallOptions): Promise<TagFilter> {
    return this._value('TagFilters.get', { uid }, {}, call);
  }

  /**
   * Creates a filter and returns its uid.
   *
   * Mirrors `POST /v1/filters/tag`.
   *
   * @throws Those of any call.
   */
  async create(options: TagFilterOptions & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('TagFilters.create', {}, options, call);
  }

  /**
   * Replaces a filter.
   *
   * Mirrors `PUT /v1/filters/tag/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such tag filter.
   */
  async update(uid: string | Pick<TagFilterSummary, 'metadata'>, options: TagFilterOptions & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('TagFilters.update', { uid }, options, call);
  }

  /**
   * Deletes a filter.
   *
   * Mirrors `DELETE /v1/filters/tag/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such tag filter.
   */
  async delete(uid: string | Pick<TagFilterSummary, 'metadata'>, call?: CallOptions): Promise<void> {
    await this._value('TagFilters.delete', { uid }, {}, call);
  }
}
