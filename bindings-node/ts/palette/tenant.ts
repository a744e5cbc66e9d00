// Made by `make generate` from the definitions in palette-client.

import { type AnyCase, type CallOptions, Calls, type Many } from '../calls.js';
import type { DeveloperCredit, DeveloperCreditOptions } from './developer_credit.js';
import type { FipsOptions, FipsSettings } from './fips.js';
import type { LoginBanner, LoginBannerOptions } from './login_banner.js';
import type { PasswordPolicy, PasswordPolicyOptions } from './password_policy.js';
import type { ResourceLimit, ResourceLimitOptions } from './resource_limit.js';

/**
 * Whether Palette automatically creates Kubernetes role bindings from users' Palette roles. Mirrors
 * `v1TenantClusterRbacSettings.automaticClusterRoleBinding`.
 *
 * A newer server may return other values.
 */
export const AutomaticRoleBinding = {
  /** The setting has not been configured. */
  Unset: 'none',
  /** Palette creates cluster role bindings automatically. */
  Enabled: 'enabled',
  /** Role bindings are not created automatically. */
  Disabled: 'disabled',
} as const;
export type AutomaticRoleBinding = (typeof AutomaticRoleBinding)[keyof typeof AutomaticRoleBinding];

/** The settings that apply to all clusters in a project. Mirrors `v1ProjectClusterSettings`. */
export interface ProjectClusterSettings {
  /** The settings for automatic replacement of unhealthy nodes. */
  remediation: RemediationSettings | null;
  /** The tenant-wide cluster settings. */
  tenant_cluster_settings: TenantClusterSettings | null;
}

/**
 * The desired settings for node auto-remediation, which replaces unhealthy nodes automatically. Mirrors
 * `v1NodesAutoRemediationSettings`.
 */
export interface RemediationOptions {
  /** Whether auto-remediation is turned off, so that unhealthy nodes are not replaced. */
  is_disabled?: boolean | undefined;
  /** Whether this setting is in effect. */
  is_enabled?: boolean | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/**
 * The settings for node auto-remediation, which replaces unhealthy nodes automatically. Mirrors
 * `v1NodesAutoRemediationSettings`.
 */
export interface RemediationSettings {
  /** Whether auto-remediation is turned off, so that unhealthy nodes are not replaced. */
  is_disabled: boolean;
  /** Whether this setting is in effect. */
  is_enabled: boolean;
}

/** The settings that apply to all clusters in the tenant. Mirrors `v1TenantClusterSettings`. */
export interface TenantClusterSettings {
  /** The settings for automatic replacement of unhealthy nodes. */
  remediation: RemediationSettings | null;
}

/** Manages the tenant's settings. Get the tenant UID from `Client.whoami`. */
export class TenantSettings extends Calls {
  /** The tenant uid. */
  declare readonly tenant_uid: string;

  /** Alias of `tenant_uid`. */
  get tenantUid(): string {
    return this.tenant_uid;
  }

  /**
   * Gets the session timeout, in minutes.
   *
   * Calls `GET /v1/tenants/{tenantUid}/authTokenSettings`.
   *
   * @throws `NOT_FOUND` if there is no such tenant.
   */
  async sessionMinutes(call?: CallOptions): Promise<number> {
    return this._value('TenantSettings.session_minutes', {}, {}, call);
  }

  /**
   * Sets the session timeout, in minutes.
   *
   * Calls `PUT /v1/tenants/{tenantUid}/authTokenSettings`.
   *
   * @throws `NOT_FOUND` if there is no such tenant.
   */
  async setSessionMinutes(minutes: number, call?: CallOptions): Promise<void> {
    await this._value('TenantSettings.set_session_minutes', { minutes }, {}, call);
  }

  /**
   * Gets the settings that apply to all clusters in the tenant.
   *
   * Calls `GET /v1/tenants/{tenantUid}/preferences/clusterSettings`.
   *
   * @throws `NOT_FOUND` if there is no such tenant.
   */
  async clusters(call?: CallOptions): Promise<TenantClusterSettings> {
    return this._value('TenantSettings.clusters', {}, {}, call);
  }

  /**
   * Updates the settings for the remediation of unhealthy nodes across the tenant.
   *
   * The settings that you omit keep their values.
   *
   * Calls `PUT /v1/tenants/{tenantUid}/preferences/clusterSettings/nodesAutoRemediationSetting`.
   *
   * @throws `NOT_FOUND` if there is no such tenant.
   */
  async setRemediation(options?: AnyCase<RemediationOptions> & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('TenantSettings.set_remediation', {}, options, call);
  }

  /**
   * Checks whether Palette automatically creates cluster role bindings from users' roles.
   *
   * Calls `GET /v1/tenants/{tenantUid}/preferences/clusterRbacSettings`.
   *
   * @throws `NOT_FOUND` if there is no such tenant.
   */
  async automaticRoleBinding(call?: CallOptions): Promise<AutomaticRoleBinding | null> {
    return this._value('TenantSettings.automatic_role_binding', {}, {}, call);
  }

  /**
   * Sets whether Palette automatically creates cluster role bindings from users' roles.
   *
   * Calls `PUT /v1/tenants/{tenantUid}/preferences/clusterRbacSettings`.
   *
   * @throws `NOT_FOUND` if there is no such tenant.
   */
  async setAutomaticRoleBinding(mode: AutomaticRoleBinding, call?: CallOptions): Promise<void> {
    await this._value('TenantSettings.set_automatic_role_binding', { mode }, {}, call);
  }

  /**
   * Gets the resource quota for each user's virtual clusters.
   *
   * Calls `GET /v1/tenants/{tenantUid}/preferences/developerCredit`.
   *
   * @throws `NOT_FOUND` if there is no such tenant.
   */
  async developerCredit(call?: CallOptions): Promise<DeveloperCredit> {
    return this._value('TenantSettings.developer_credit', {}, {}, call);
  }

  /**
   * Updates the quota for each user's virtual clusters.
   *
   * The settings that you omit keep their values.
   *
   * Calls `PUT /v1/tenants/{tenantUid}/preferences/developerCredit`.
   *
   * @throws `NOT_FOUND` if there is no such tenant.
   */
  async setDeveloperCredit(options: AnyCase<DeveloperCreditOptions> & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('TenantSettings.set_developer_credit', {}, options, call);
  }

  /**
   * Checks whether system-scoped cluster groups are hidden from users.
   *
   * Calls `GET /v1/tenants/{tenantUid}/preferences/clusterGroup`.
   *
   * @throws `NOT_FOUND` if there is no such tenant.
   */
  async hidesSystemClusterGroups(call?: CallOptions): Promise<boolean> {
    return this._value('TenantSettings.hides_system_cluster_groups', {}, {}, call);
  }

  /**
   * Sets whether system-scoped cluster groups are hidden from the tenant's users.
   *
   * Calls `PUT /v1/tenants/{tenantUid}/preferences/clusterGroup`.
   *
   * @throws `NOT_FOUND` if there is no such tenant.
   */
  async hideSystemClusterGroups(hide: boolean, call?: CallOptions): Promise<void> {
    await this._value('TenantSettings.hide_system_cluster_groups', { hide }, {}, call);
  }

  /**
   * Gets the tenant's settings for non-FIPS features.
   *
   * Calls `GET /v1/tenants/{tenantUid}/preferences/fips`.
   *
   * @throws `NOT_FOUND` if there is no such tenant.
   */
  async fips(call?: CallOptions): Promise<FipsSettings> {
    return this._value('TenantSettings.fips', {}, {}, call);
  }

  /**
   * Updates the non-FIPS features that the tenant allows.
   *
   * The settings that you omit keep their values.
   *
   * Calls `PUT /v1/tenants/{tenantUid}/preferences/fips`.
   *
   * @throws `NOT_FOUND` if there is no such tenant.
   */
  async setFips(options?: AnyCase<FipsOptions> & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('TenantSettings.set_fips', {}, options, call);
  }

  /**
   * Gets the tenant's login banner.
   *
   * Calls `GET /v1/tenants/{tenantUid}/loginBanner`.
   *
   * @throws `NOT_FOUND` if there is no such tenant.
   */
  async loginBanner(call?: CallOptions): Promise<LoginBanner> {
    return this._value('TenantSettings.login_banner', {}, {}, call);
  }

  /**
   * Updates the login banner.
   *
   * The settings that you omit keep their values.
   *
   * Calls `PUT /v1/tenants/{tenantUid}/loginBanner`.
   *
   * @throws `NOT_FOUND` if there is no such tenant.
   */
  async setLoginBanner(options?: AnyCase<LoginBannerOptions> & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('TenantSettings.set_login_banner', {}, options, call);
  }

  /**
   * Gets the tenant's password policy.
   *
   * Calls `GET /v1/tenants/{tenantUid}/password/policy`.
   *
   * @throws `NOT_FOUND` if there is no such tenant.
   */
  async passwordPolicy(call?: CallOptions): Promise<PasswordPolicy> {
    return this._value('TenantSettings.password_policy', {}, {}, call);
  }

  /**
   * Updates the password policy.
   *
   * The settings that you omit keep their values.
   *
   * Calls `POST /v1/tenants/{tenantUid}/password/policy`.
   *
   * @throws `NOT_FOUND` if there is no such tenant.
   */
  async setPasswordPolicy(options?: AnyCase<PasswordPolicyOptions> & CallOptions, call?: CallOptions): Promise<void> {
    await this._value('TenantSettings.set_password_policy', {}, options, call);
  }

  /**
   * Lists the tenant's limits for all kinds of resources.
   *
   * Calls `GET /v1/tenants/{tenantUid}/resourceLimits`.
   *
   * @throws `NOT_FOUND` if there is no such tenant.
   */
  async resourceLimits(call?: CallOptions): Promise<ResourceLimit[]> {
    return this._value('TenantSettings.resource_limits', {}, {}, call);
  }

  /**
   * Updates the given resource limits. Other limits are kept.
   *
   * Calls `PATCH /v1/tenants/{tenantUid}/resourceLimits`.
   *
   * @throws `NOT_FOUND` if there is no such tenant.
   */
  async updateResourceLimits(limits: Many<ResourceLimitOptions>, call?: CallOptions): Promise<void> {
    await this._value('TenantSettings.update_resource_limits', { limits }, {}, call);
  }
}
