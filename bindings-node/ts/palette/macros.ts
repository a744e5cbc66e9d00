// Made by `make generate` from the definitions in palette-client.

import { type CallOptions, Calls, type Many } from '../calls.js';

/** A macro: a named value that cluster profiles can reference. Mirrors `v1Macro`. */
export interface Macro {
  /** The name of the macro. */
  name: string;
  /** The value of the macro. */
  value: string;
}

/** A macro: a named value that cluster profiles can reference. Mirrors `v1Macro`. */
export interface MacroOptions {
  /** The name of the macro. */
  name: string;
  /** The value of the macro. */
  value?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Manages the macros of one project. */
export class ProjectMacros extends Calls {
  /** The project uid. */
  declare readonly project_uid: string;

  /** Alias of `project_uid`. */
  get projectUid(): string {
    return this.project_uid;
  }

  /**
   * Lists all project macros.
   *
   * Calls `GET /v1/projects/{uid}/macros`.
   *
   * @throws `NOT_FOUND` if there is no such project macro.
   */
  async list(call?: CallOptions): Promise<Macro[]> {
    return this._value('ProjectMacros.list', {}, {}, call);
  }

  /**
   * Adds macros.
   *
   * Calls `POST /v1/projects/{uid}/macros`.
   *
   * @throws `NOT_FOUND` if there is no such project macro.
   */
  async create(macros: Many<MacroOptions>, call?: CallOptions): Promise<void> {
    await this._value('ProjectMacros.create', { macros }, {}, call);
  }

  /**
   * Updates the given macros. Other macros are kept.
   *
   * Calls `PATCH /v1/projects/{uid}/macros`.
   *
   * @throws `NOT_FOUND` if there is no such project macro.
   */
  async update(macros: Many<MacroOptions>, call?: CallOptions): Promise<void> {
    await this._value('ProjectMacros.update', { macros }, {}, call);
  }

  /**
   * Replaces all macros with the given list.
   *
   * To keep a value, read it with `ProjectMacros.list`, and pass it back with your edits.
   *
   * Calls `PUT /v1/projects/{uid}/macros`.
   *
   * @throws `NOT_FOUND` if there is no such project macro.
   */
  async replace(macros: Many<MacroOptions>, call?: CallOptions): Promise<void> {
    await this._value('ProjectMacros.replace', { macros }, {}, call);
  }

  /**
   * Removes macros.
   *
   * Calls `DELETE /v1/projects/{uid}/macros`.
   *
   * @throws `NOT_FOUND` if there is no such project macro.
   */
  async delete(macros: Many<MacroOptions>, call?: CallOptions): Promise<void> {
    await this._value('ProjectMacros.delete', { macros }, {}, call);
  }
}

/** Manages the macros of the tenant. */
export class TenantMacros extends Calls {
  /** The tenant uid. */
  declare readonly tenant_uid: string;

  /** Alias of `tenant_uid`. */
  get tenantUid(): string {
    return this.tenant_uid;
  }

  /**
   * Lists all tenant macros.
   *
   * Calls `GET /v1/tenants/{tenantUid}/macros`.
   *
   * @throws `NOT_FOUND` if there is no such tenant macro.
   */
  async list(call?: CallOptions): Promise<Macro[]> {
    return this._value('TenantMacros.list', {}, {}, call);
  }

  /**
   * Adds macros.
   *
   * Calls `POST /v1/tenants/{tenantUid}/macros`.
   *
   * @throws `NOT_FOUND` if there is no such tenant macro.
   */
  async create(macros: Many<MacroOptions>, call?: CallOptions): Promise<void> {
    await this._value('TenantMacros.create', { macros }, {}, call);
  }

  /**
   * Updates the given macros. Other macros are kept.
   *
   * Calls `PATCH /v1/tenants/{tenantUid}/macros`.
   *
   * @throws `NOT_FOUND` if there is no such tenant macro.
   */
  async update(macros: Many<MacroOptions>, call?: CallOptions): Promise<void> {
    await this._value('TenantMacros.update', { macros }, {}, call);
  }

  /**
   * Replaces all macros with the given list.
   *
   * To keep a value, read it with `TenantMacros.list`, and pass it back with your edits.
   *
   * Calls `PUT /v1/tenants/{tenantUid}/macros`.
   *
   * @throws `NOT_FOUND` if there is no such tenant macro.
   */
  async replace(macros: Many<MacroOptions>, call?: CallOptions): Promise<void> {
    await this._value('TenantMacros.replace', { macros }, {}, call);
  }

  /**
   * Removes macros.
   *
   * Calls `DELETE /v1/tenants/{tenantUid}/macros`.
   *
   * @throws `NOT_FOUND` if there is no such tenant macro.
   */
  async delete(macros: Many<MacroOptions>, call?: CallOptions): Promise<void> {
    await this._value('TenantMacros.delete', { macros }, {}, call);
  }
}
