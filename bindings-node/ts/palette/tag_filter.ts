// Made by `make generate` from the definitions in palette-client.

import { type CallOptions, Calls, type Many, type Pages } from '../calls.js';
import type { Metadata } from './metadata.js';

/**
 * The logical operator that combines conditions. Mirrors `v1SearchFilterConjunctionOperator`.
 *
 * A newer server may return other values.
 */
export const Conjunction = {
  /** All conditions must match. */
  And: 'and',
  /** At least one condition must match. */
  Or: 'or',
} as const;
export type Conjunction = (typeof Conjunction)[keyof typeof Conjunction];

/**
 * The operator that compares a tag with a list of values. Mirrors `v1SearchFilterKeyValueOperator`.
 *
 * A newer server may return other values.
 */
export const TagOperator = {
  /** The tag's value equals one of the listed values. */
  Equals: 'eq',
} as const;
export type TagOperator = (typeof TagOperator)[keyof typeof TagOperator];

/** A condition on a tag. Mirrors `v1TagFilterItem`. */
export interface TagCondition {
  /** The tag key to test. */
  key: string;
  /** Whether to negate the condition. */
  negation: boolean;
  /** The operator that compares the tag with the condition's values. */
  operator: TagOperator | null;
  /** The tag values to compare against. */
  values: string[];
}

/** A condition on a tag. Mirrors `v1TagFilterItem`. */
export interface TagConditionOptions {
  /** The tag key to test. */
  key: string;
  /** Whether to negate the condition. */
  negation?: boolean | undefined;
  /** The operator that compares the tag with the condition's values. */
  operator?: TagOperator | undefined;
  /** The tag values to compare against. The tag must have one of them. */
  values?: Many<string> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A group of tag conditions, combined with AND or OR. Mirrors `v1TagFilterGroup`. */
export interface TagConditions {
  /** Whether all conditions must match (AND) or at least one (OR). */
  conjunction: Conjunction | null;
  /** The conditions that the filter tests a resource's tags against. */
  filters: TagCondition[];
}

/** A tag filter, which selects the resources that resource roles apply to. Mirrors `v1TagFilterSummary`. */
export interface TagFilter {
  /** The tag filter's metadata, including its name and UID. */
  metadata: Metadata;
  /** The specification of the tag filter. */
  spec: TagFilterSpec;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
}

/** The desired configuration of a tag filter. Mirrors `v1TagFilter`. */
export interface TagFilterOptions {
  /** The name of the tag filter. */
  name: string;
  /** Whether all conditions must match (AND) or at least one (OR). */
  conjunction?: Conjunction | undefined;
  /** The conditions that the filter tests a resource's tags against. */
  conditions?: Many<TagConditionOptions> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The conditions of a tag filter. Mirrors `v1TagFilterSpec`. */
export interface TagFilterSpec {
  /** The conditions that a resource's tags must satisfy. */
  group: TagConditions | null;
}

/** A summary of a tag filter, as returned by list calls. Mirrors `v1FilterSummary`. */
export interface TagFilterSummary {
  /** The tag filter's metadata, including its name and UID. */
  metadata: Metadata;
  /** The specification of the tag filter. */
  spec: TagFilterSummarySpec;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
}

/** The filter type in a tag filter summary. Mirrors `v1FilterSummarySpec`. */
export interface TagFilterSummarySpec {
  /** The type of the filter. */
  filter_type: string;
}

/** Manages the tenant's tag filters, which select resources for resource roles. */
export class TagFilters extends Calls {
  /**
   * Lists the tag filters, one page at a time.
   *
   * Calls `GET /v1/filters`.
   *
   * @throws The errors that any API call can return.
   */
  list(call?: CallOptions): Pages<TagFilterSummary> {
    return this._pages('TagFilters.list', {}, () => ({}), call);
  }

  /**
   * Gets a tag filter.
   *
   * Calls `GET /v1/filters/tag/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such tag filter.
   */
  async get(uid: string | Pick<TagFilterSummary, 'metadata'>, call?: CallOptions): Promise<TagFilter> {
    return this._value('TagFilters.get', { uid }, {}, call);
  }

  /**
   * Creates a tag filter and returns its UID.
   *
   * Calls `POST /v1/filters/tag`.
   *
   * @throws The errors that any API call can return.
   */
  async create(options: TagFilterOptions & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('TagFilters.create', {}, options, call);
  }

  /**
   * Updates a tag filter.
   *
   * The settings that you omit keep their values.
   *
   * Calls `PUT /v1/filters/tag/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such tag filter.
   */
  async update(uid: string | Pick<TagFilterSummary, 'metadata'>, options: TagFilterOptions & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('TagFilters.update', { uid }, options, call);
  }

  /**
   * Deletes a tag filter.
   *
   * Calls `DELETE /v1/filters/tag/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such tag filter.
   */
  async delete(uid: string | Pick<TagFilterSummary, 'metadata'>, call?: CallOptions): Promise<void> {
    await this._value('TagFilters.delete', { uid }, {}, call);
  }
}
