// Made by `make generate` from the definitions in palette-client.

import { type CallOptions, Calls, type Many, type Pages, definite } from '../calls.js';
import type { Metadata } from './metadata.js';

/** When clusters are changed. Mirrors `v1SpcPolicyEntity`. */
export interface MaintenancePolicy {
  /** Name and uid. */
  metadata: Metadata;
  /** What it consists of. */
  spec: MaintenancePolicySpec;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** Which policies to list. Mirrors `v1SpcPolicyFilterSpec`. */
export interface MaintenancePolicyFilter {
  /** Exactly this name. */
  name?: string;
  /** A part of the name. */
  name_contains?: string;
  /** With one of these tags. */
  tags?: Many<string>;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A maintenance policy as it is to be. Mirrors `v1SpcPolicyEntity`. */
export interface MaintenancePolicyOptions {
  /** Annotations. */
  annotations?: Record<string, string> | undefined;
  /** Labels; the console shows them as tags. */
  labels?: Record<string, string> | undefined;
  /** The name. */
  name: string;
  /** The windows. */
  windows?: Many<MaintenanceWindowOptions> | undefined;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** The windows in which clusters are changed. Mirrors `v1SpcPolicySpec`. */
export interface MaintenancePolicySpec {
  /** The windows. */
  windows: MaintenanceWindow[];
}

/** A maintenance policy in a list. Mirrors `v1SpcPolicySummary`. */
export interface MaintenancePolicySummary {
  /** Name and uid. */
  metadata: Metadata;
  /** What it consists of. */
  spec: MaintenancePolicySummarySpec;
  /** How it is. */
  status: MaintenancePolicySummaryStatus;
  /** The same as `metadata.name`. It is not enumerable. */
  readonly name: string;
  /** The same as `metadata.uid`. It is not enumerable. */
  readonly uid: string;
}

/** What a listed policy is. Mirrors `v1SpcPolicySummary.spec`. */
export interface MaintenancePolicySummarySpec {
  /** The kind of resource. */
  kind: string;
}

/** Where a listed policy is in use. Mirrors `v1SpcPolicyStatusSummary`. */
export interface MaintenancePolicySummaryStatus {
  /** The cluster templates that use it. */
  in_use_cluster_templates: TemplateUse[];
}

/** A window in which clusters are changed. Mirrors `v1Schedule`. */
export interface MaintenanceWindow {
  /** How long it lasts, in hours. */
  hours: number;
  /** The name. */
  name: string;
  /** When it begins, in cron's syntax. */
  start: string;
}

/** A window in which clusters are changed. Mirrors `v1Schedule`. */
export interface MaintenanceWindowOptions {
  /** How long it lasts, in hours. */
  hours: number;
  /** The name. */
  name: string;
  /** When it begins, in cron's syntax. */
  start: string;
  /** What has no name in this version: values by their place in the request. */
  extra?: Record<string, unknown>;
}

/** A cluster template that uses something. Mirrors `v1ObjectStateEntity`. */
export interface TemplateUse {
  /** The name. */
  name: string;
  /** Where it is; a free word. */
  state: string;
  /** The uid. */
  uid: string;
}

/** Maintenance policies. */
export class MaintenancePolicies extends Calls {
  /**
   * All of them, page by page.
   *
   * Mirrors `POST /v1/dashboard/spcPolicies`.
   *
   * @throws Those of any call.
   */
  list(filter?: MaintenancePolicyFilter & CallOptions, call?: CallOptions): Pages<MaintenancePolicySummary> {
    return this._pages('MaintenancePolicies.list', {}, () => definite(filter), call);
  }

  /**
   * One policy.
   *
   * Mirrors `GET /v1/spcPolicies/maintenance/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such maintenance policy.
   */
  async get(uid: string | Pick<MaintenancePolicy, 'metadata'>, call?: CallOptions): Promise<MaintenancePolicy> {
    return this._value('MaintenancePolicies.get', { uid }, {}, call);
  }

  /**
   * Creates a policy and returns its uid.
   *
   * Mirrors `POST /v1/spcPolicies/maintenance`.
   *
   * @throws Those of any call.
   */
  async create(options: MaintenancePolicyOptions & CallOptions, call?: CallOptions): Promise<string> {
    return this._value('MaintenancePolicies.create', {}, options, call);
  }

  /**
   * Replaces a policy.
   *
   * Mirrors `PUT /v1/spcPolicies/maintenance/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such maintenance policy.
   */
  async update(
    uid: string | Pick<MaintenancePolicy, 'metadata'>,
    options: MaintenancePolicyOptions & CallOptions,
    call?: CallOptions,
  ): Promise<void> {
    await this._value('MaintenancePolicies.update', { uid }, options, call);
  }

  /**
   * Deletes a policy.
   *
   * Mirrors `DELETE /v1/spcPolicies/{uid}`.
   *
   * @throws `NOT_FOUND` if there is no such maintenance policy.
   */
  async delete(uid: string | Pick<MaintenancePolicy, 'metadata'>, call?: CallOptions): Promise<void> {
    await this._value('MaintenancePolicies.delete', { uid }, {}, call);
  }
}
