// Made by `make generate` from the definitions in palette-client.

import { type AnyCase, type CallOptions, Calls, type Many, type Pages, definite } from '../calls.js';
import type { TemplatePolicy } from './cluster_template.js';
import type { Metadata } from './metadata.js';

/** A maintenance policy, which defines when a template's clusters can be updated. Mirrors `v1SpcPolicyEntity`. */
export interface MaintenancePolicy {
  /** The maintenance policy's metadata, including its name and UID. */
  metadata: Metadata;
  /** The specification of the maintenance policy. */
  spec: MaintenancePolicySpec;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
}

/** A filter for listing maintenance policies. Mirrors `v1SpcPolicyFilterSpec`. */
export interface MaintenancePolicyFilter {
  /** Only maintenance policies with exactly this name. */
  name?: string;
  /** Only maintenance policies whose name contains this text. */
  name_contains?: string;
  /** Only maintenance policies that have one of these tags. */
  tags?: Many<string>;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The desired configuration of a maintenance policy. Mirrors `v1SpcPolicyEntity`. */
export interface MaintenancePolicyOptions {
  /** The annotations of the maintenance policy. */
  annotations?: Record<string, string> | undefined;
  /** The labels of the maintenance policy. The Palette console shows them as tags. */
  labels?: Record<string, string> | undefined;
  /** The name of the maintenance policy. */
  name: string;
  /** The maintenance windows of the policy. */
  windows?: Many<MaintenanceWindowOptions> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The maintenance windows of a policy. Mirrors `v1SpcPolicySpec`. */
export interface MaintenancePolicySpec {
  /** The maintenance windows of the policy. */
  windows: MaintenanceWindow[];
}

/** A summary of a maintenance policy, as returned by list calls. Mirrors `v1SpcPolicySummary`. */
export interface MaintenancePolicySummary {
  /** The maintenance policy's metadata, including its name and UID. */
  metadata: Metadata;
  /** The specification of the maintenance policy. */
  spec: MaintenancePolicySummarySpec;
  /** The current status of the maintenance policy. */
  status: MaintenancePolicySummaryStatus;
  /** The tags, each as `key` or `key:value`. This property is not enumerable. */
  readonly tags: string[];
  /** Alias of `metadata.name`. This property is not enumerable. */
  readonly name: string;
  /** Alias of `metadata.uid`. This property is not enumerable. */
  readonly uid: string;
  /** Alias of `metadata.creation_timestamp`. This property is not enumerable. */
  readonly created_at: string | null;
}

/** The policy kind in a maintenance policy summary. Mirrors `v1SpcPolicySummary.spec`. */
export interface MaintenancePolicySummarySpec {
  /** The kind of policy, such as `maintenance`. */
  kind: string;
}

/** The cluster templates that use a maintenance policy. Mirrors `v1SpcPolicyStatusSummary`. */
export interface MaintenancePolicySummaryStatus {
  /** The cluster templates that use the maintenance policy. */
  in_use_cluster_templates: TemplateUse[];
}

/** A recurring maintenance window during which clusters can be updated. Mirrors `v1Schedule`. */
export interface MaintenanceWindow {
  /** The duration of the window, in hours. */
  hours: number;
  /** The name of the maintenance window. */
  name: string;
  /** The start of the window, as a cron expression. */
  start: string;
}

/** A recurring maintenance window during which clusters can be updated. Mirrors `v1Schedule`. */
export interface MaintenanceWindowOptions {
  /** The duration of the window, in hours. */
  hours: number;
  /** The name of the maintenance window. */
  name: string;
  /** The start of the window, as a cron expression. */
  start: string;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** A cluster template that uses a maintenance policy. Mirrors `v1ObjectStateEntity`. */
export interface TemplateUse {
  /** The name of the cluster template. */
  name: string;
  /** The state of the cluster template, as a free-form string from Palette. */
  state: string;
  /** The UID of the cluster template. */
  uid: string;
}

/** Manages maintenance policies. */
export class MaintenancePolicies extends Calls {
  /**
   * Lists the maintenance policies, one page at a time.
   *
   * Calls `POST /v1/dashboard/spcPolicies`.
   *
   * @throws The errors that any API call can return.
   */
  list(filter?: AnyCase<MaintenancePolicyFilter> & CallOptions, call?: CallOptions): Pages<MaintenancePolicySummary> {
    return this._pages('MaintenancePolicies.list', {}, () => definite(filter), call);
  }

  /**
   * Gets a maintenance policy.
   *
   * Calls `GET /v1/spcPolicies/maintenance/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such maintenance policy.
   */
  async get(uid: string | Pick<MaintenancePolicy, 'metadata'> | TemplatePolicy, call?: CallOptions): Promise<MaintenancePolicy> {
    return this._value('MaintenancePolicies.get', { uid }, {}, call);
  }

  /**
   * Creates a maintenance policy and returns its UID.
   *
   * Calls `POST /v1/spcPolicies/maintenance`.
   *
   * @throws The errors that any API call can return.
   */
  async create(options: MaintenancePolicyOptions & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('MaintenancePolicies.create', {}, options, call);
  }

  /**
   * Updates a maintenance policy.
   *
   * The settings that you omit keep their values.
   *
   * Calls `PUT /v1/spcPolicies/maintenance/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such maintenance policy.
   */
  async update(
    uid: string | Pick<MaintenancePolicy, 'metadata'> | TemplatePolicy,
    options: MaintenancePolicyOptions & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('MaintenancePolicies.update', { uid }, options, call);
  }

  /**
   * Deletes a maintenance policy.
   *
   * Calls `DELETE /v1/spcPolicies/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such maintenance policy.
   */
  async delete(uid: string | Pick<MaintenancePolicy, 'metadata'> | TemplatePolicy, call?: CallOptions): Promise<void> {
    await this._value('MaintenancePolicies.delete', { uid }, {}, call);
  }
}
