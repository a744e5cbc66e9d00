// Made by `make generate` from the definitions in maas-client.

import { type CallOptions, Calls } from '../calls.js';

/**
 * Reads and changes region-wide MAAS settings. Examples are `default_distro_series`, `ntp_servers`, `http_proxy`
 * and `enable_disk_erasing_on_release`. [The MAAS
 * documentation](https://maas.io/docs/reference-configuration-options) lists all settings.
 */
export class Configuration extends Calls {
  /**
   * Gets the value of a setting. The value is a string, a number or a boolean, or `null` if it is not set.
   *
   * @throws `BAD_REQUEST` if the setting does not exist. The error lists the valid names.
   */
  async get(name: string, call?: CallOptions): Promise<unknown> {
    return this._value('Configuration.get', { name }, {}, call);
  }

  /**
   * Changes a setting. An empty string clears it. Pass a list for a setting with several values, such as
   * `ntp_servers`. Requires an administrator.
   *
   * @throws `BAD_REQUEST` if the setting does not exist or the value is invalid.
   */
  async set(name: string, value: unknown, call?: CallOptions): Promise<void> {
    await this._value('Configuration.set', { name, value }, {}, call);
  }
}
