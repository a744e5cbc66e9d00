// Made by `make generate` from the definitions in maas-client.

import { type CallOptions, Calls, type List, type Secret } from '../calls.js';

/** The licence key for one release of an operating system, such as Windows. */
export interface LicenseKey {
  /** The operating system that the key licenses, such as `windows`. */
  osystem: string;
  /** The OS release that the key licenses, such as `win2012r2`. */
  distro_series: string;
  /** The licence key of the operating system. */
  license_key: string;
  /** The API path of the licence key. */
  resource_uri: string;
}

/** Manages licence keys for operating systems such as Windows. */
export class LicenseKeys extends Calls {
  /**
   * Lists all licence keys. Requires an administrator.
   *
   * @throws The errors that any API call can return.
   */
  async list(call?: CallOptions): Promise<List<LicenseKey>> {
    return this._list('LicenseKeys.list', {}, {}, call);
  }

  /**
   * Gets the licence key for an OS release. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such license key.
   */
  async get(osystem: string, distro_series: string, call?: CallOptions): Promise<LicenseKey> {
    return this._value('LicenseKeys.get', { osystem, distro_series }, {}, call);
  }

  /**
   * Stores the licence key for an OS release. MAAS must already have an image for the release. Requires an
   * administrator.
   *
   * @throws `BAD_REQUEST` if the image does not exist or does not accept this key.
   */
  async create(osystem: string, distro_series: string, license_key: string | Secret, call?: CallOptions): Promise<LicenseKey> {
    return this._value('LicenseKeys.create', { osystem, distro_series, license_key }, {}, call);
  }

  /**
   * Updates the licence key for an OS release. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such license key.
   */
  async update(osystem: string, distro_series: string, license_key: string | Secret, call?: CallOptions): Promise<LicenseKey> {
    return this._value('LicenseKeys.update', { osystem, distro_series, license_key }, {}, call);
  }

  /**
   * Deletes the licence key for an OS release. Returns whether it existed. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such license key.
   */
  async delete(osystem: string, distro_series: string, call?: CallOptions): Promise<boolean> {
    return this._value('LicenseKeys.delete', { osystem, distro_series }, {}, call);
  }
}
