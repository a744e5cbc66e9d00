// Made by `make generate` from the definitions in maas-client.

import { type AnyCase, type CallOptions, Calls, type List, type Many, type Secret, definite } from '../calls.js';
import type { Domain } from './domain.js';
import type { Interface } from './interface.js';
import type { HardwareInfo, MachineFilter, PowerOffOptions, PowerOnOptions, PowerState, ScriptStatus, TestOptions } from './machine.js';
import type { Service } from './node.js';
import type { PowerType } from './power_type.js';
import type { Zone } from './zone.js';

/** A rack or region controller: a node that runs MAAS services. */
export interface Controller {
  /** The controller's system ID, a permanent six-character identifier. */
  system_id: string;
  /** The controller's hostname, without the domain. */
  hostname: string;
  /** The controller's fully qualified domain name. */
  fqdn: string;
  /** A description of the controller. */
  description: string;
  /** The DNS domain of the controller. */
  domain: Domain | null;
  /** The MAAS version that the controller runs. */
  version: string | null;
  /** The services on the controller and their status. Rack controllers only. */
  service_set: Service[];
  /** The hardware UUID reported by the firmware. */
  hardware_uuid: string | null;
  /** Hardware details reported by the firmware, such as vendor, model and serial number. */
  hardware_info: HardwareInfo;
  /** The type of the controller's most recent event. */
  status_action: string | null;
  /** The availability zone of the controller. */
  zone: Zone | null;
  /** The tags of the controller. */
  tag_names: string[];
  /** The controller's CPU architecture, such as `amd64/generic`. */
  architecture: string | null;
  /** The number of CPU cores in the controller. */
  cpu_count: number;
  /** The CPU speed, in MHz, or 0 if unknown. */
  cpu_speed: number;
  /** The controller's memory, in MiB. */
  memory: number;
  /** The swap size, in bytes. `null` means the default size. */
  swap_size: number | null;
  /** The operating system, such as `ubuntu`. */
  osystem: string;
  /** The OS release, such as `jammy`. */
  distro_series: string;
  /** The power driver, such as `ipmi` or `manual`. Empty if power control is not configured. */
  power_type: string;
  /** The power state of the controller. */
  power_state: PowerState;
  /** The IP addresses of the controller. */
  ip_addresses: string[];
  /** The network interfaces of the controller. */
  interface_set: Interface[];
  /** The ID of the most recent commissioning script set. */
  current_commissioning_result_id: number | null;
  /** The ID of the most recent installation script set. */
  current_installation_result_id: number | null;
  /** The ID of the most recent hardware test script set. */
  current_testing_result_id: number | null;
  /** The status of the commissioning scripts. */
  commissioning_status: ScriptStatus;
  /** The display name of the status of the commissioning scripts (`commissioning_status`). */
  commissioning_status_name: string;
  /** The overall status of the controller's hardware tests. */
  testing_status: ScriptStatus;
  /** The display name of the status of the hardware tests (`testing_status`). */
  testing_status_name: string;
  /** The status of the CPU tests. */
  cpu_test_status: ScriptStatus;
  /** The display name of the status of the CPU tests (`cpu_test_status`). */
  cpu_test_status_name: string;
  /** The status of the memory tests. */
  memory_test_status: ScriptStatus;
  /** The display name of the status of the memory tests (`memory_test_status`). */
  memory_test_status_name: string;
  /** The status of the network tests. */
  network_test_status: ScriptStatus;
  /** The display name of the status of the network tests (`network_test_status`). */
  network_test_status_name: string;
  /** The status of the storage tests. */
  storage_test_status: ScriptStatus;
  /** The display name of the status of the storage tests (`storage_test_status`). */
  storage_test_status_name: string;
  /** The status of the network interface tests. */
  interface_test_status: ScriptStatus;
  /** The display name of the status of the interface tests (`interface_test_status`). */
  interface_test_status_name: string;
  /** The status of the tests that are in no other category. */
  other_test_status: ScriptStatus;
  /** The display name of the status of tests in no other category (`other_test_status`). */
  other_test_status_name: string;
  /** The node type: 2 for a rack controller, 3 for a region controller, 4 for both. */
  node_type: number;
  /** The display name of the node type (`node_type`). */
  node_type_name: string;
  /** The API path of the controller. */
  resource_uri: string;
}

/** The fields to update on a controller. */
export interface UpdateController {
  /** A description of the controller. */
  description?: string | null | undefined;
  /** The name of the DNS domain. Rack controllers only. */
  domain?: string | Pick<Domain, 'name'> | undefined;
  /** The name of the availability zone. */
  zone?: string | Pick<Zone, 'name'> | undefined;
  /** The power driver, such as `ipmi`. */
  power_type?: string | undefined;
  /** The parameters of the power driver, such as the BMC address and credentials. */
  power_parameters?: Record<string, unknown> | undefined;
  /** Whether to skip validation of the power parameters. */
  power_parameters_skip_check?: boolean | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** Manages rack controllers, which provide DHCP, boot images and power control for machines. */
export class RackControllers extends Calls {
  /**
   * Lists the rack controllers that match the filter.
   *
   * @throws The errors that any API call can return.
   */
  async list(filter?: AnyCase<MachineFilter> & CallOptions, call?: CallOptions): Promise<List<Controller>> {
    return this._list('RackControllers.list', {}, definite(filter), call);
  }

  /**
   * Gets a rack controller.
   *
   * @throws `NOT_FOUND` if there is no such rack controller.
   */
  async get(system_id: string | Pick<Controller, 'system_id'>, call?: CallOptions): Promise<Controller> {
    return this._value('RackControllers.get', { system_id }, {}, call);
  }

  /**
   * Updates a rack controller. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such rack controller.
   */
  async update(
    system_id: string | Pick<Controller, 'system_id'>,
    options?: AnyCase<UpdateController> & CallOptions,
    call?: CallOptions,
  ): Promise<Controller> {
    return this._value('RackControllers.update', { system_id }, options, call);
  }

  /**
   * Removes a rack controller from MAAS. A controller that is still running registers again. Returns whether it
   * existed. Requires an administrator.
   *
   * @throws `BAD_REQUEST` if the controller serves DHCP for a VLAN and `force` is not set.
   */
  async delete(
    system_id: string | Pick<Controller, 'system_id'>,
    options?: AnyCase<{ force?: boolean | undefined }> & CallOptions,
    call?: CallOptions,
  ): Promise<boolean> {
    return this._value('RackControllers.delete', { system_id }, options, call);
  }

  /**
   * Gets the `lshw` and LLDP output for the rack controller. The result is a BSON document with the fields `lshw`
   * and `lldp`.
   *
   * @throws `NOT_FOUND` if there is no such rack controller.
   */
  async details(system_id: string | Pick<Controller, 'system_id'>, call?: CallOptions): Promise<Uint8Array> {
    return this._bytes('RackControllers.details', { system_id }, {}, call);
  }

  /**
   * Gets the power parameters of a rack controller, including passwords. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such rack controller.
   */
  async powerParameters(system_id: string | Pick<Controller, 'system_id'>, call?: CallOptions): Promise<Secret<Record<string, unknown>>> {
    return this._secret('RackControllers.power_parameters', { system_id }, {}, call);
  }

  /**
   * Queries the BMC for the rack controller's power state.
   *
   * @throws `UNAVAILABLE` if the BMC is unreachable.
   */
  async queryPowerState(system_id: string | Pick<Controller, 'system_id'>, call?: CallOptions): Promise<PowerState> {
    return this._value('RackControllers.query_power_state', { system_id }, {}, call);
  }

  /**
   * Powers on a rack controller. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such rack controller.
   */
  async powerOn(
    system_id: string | Pick<Controller, 'system_id'>,
    options?: AnyCase<PowerOnOptions> & CallOptions,
    call?: CallOptions,
  ): Promise<Controller> {
    return this._value('RackControllers.power_on', { system_id }, options, call);
  }

  /**
   * Powers off a rack controller. Returns `null` if MAAS took no power action. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such rack controller.
   */
  async powerOff(
    system_id: string | Pick<Controller, 'system_id'>,
    options?: AnyCase<PowerOffOptions> & CallOptions,
    call?: CallOptions,
  ): Promise<Controller | null> {
    return this._value('RackControllers.power_off', { system_id }, options, call);
  }

  /**
   * Starts hardware tests on a rack controller. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such rack controller. `FAILED_STATE` if `wait` is set and a test fails.
   */
  async test(
    system_id: string | Pick<Controller, 'system_id'>,
    options?: AnyCase<TestOptions> & CallOptions,
    call?: CallOptions,
  ): Promise<Controller> {
    return this._value('RackControllers.test', { system_id }, options, call);
  }

  /**
   * Overrides failed hardware tests so that the controller can be used. Requires an administrator.
   *
   * `comment` is added to the event log.
   *
   * @throws `STATE_CONFLICT` if no test has failed.
   */
  async overrideFailedTesting(
    system_id: string | Pick<Controller, 'system_id'>,
    options?: AnyCase<{ comment?: string | undefined }> & CallOptions,
    call?: CallOptions,
  ): Promise<Controller> {
    return this._value('RackControllers.override_failed_testing', { system_id }, options, call);
  }

  /**
   * Aborts the hardware tests that are running on a rack controller. Requires an administrator.
   *
   * `comment` is added to the event log.
   *
   * @throws `NOT_FOUND` if there is no such rack controller.
   */
  async abort(
    system_id: string | Pick<Controller, 'system_id'>,
    options?: AnyCase<{ comment?: string | undefined }> & CallOptions,
    call?: CallOptions,
  ): Promise<Controller> {
    return this._value('RackControllers.abort', { system_id }, options, call);
  }

  /**
   * Lists the boot images that a rack controller reports. Requires an administrator.
   *
   * @throws `UNAVAILABLE` if the rack controller is not connected.
   */
  async listBootImages(system_id: string | Pick<Controller, 'system_id'>, call?: CallOptions): Promise<unknown> {
    return this._value('RackControllers.list_boot_images', { system_id }, {}, call);
  }

  /**
   * Starts syncing boot images from the region to a rack controller. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such rack controller.
   */
  async importBootImages(system_id: string | Pick<Controller, 'system_id'>, call?: CallOptions): Promise<void> {
    await this._value('RackControllers.import_boot_images', { system_id }, {}, call);
  }

  /**
   * Starts syncing boot images from the region to all rack controllers. Requires an administrator.
   *
   * @throws The errors that any API call can return.
   */
  async importAllBootImages(call?: CallOptions): Promise<void> {
    await this._value('RackControllers.import_all_boot_images', {}, {}, call);
  }

  /**
   * Lists the supported power drivers and their parameters. Requires an administrator.
   *
   * @throws The errors that any API call can return.
   */
  async powerTypes(call?: CallOptions): Promise<List<PowerType>> {
    return this._list('RackControllers.power_types', {}, {}, call);
  }

  /**
   * Gets the power parameters of several rack controllers, including passwords. The result is keyed by system ID.
   * Requires an administrator.
   *
   * `system_ids` limits the result to these nodes.
   *
   * @throws The errors that any API call can return.
   */
  async allPowerParameters(
    options?: AnyCase<{ system_ids?: Many<string | Pick<Controller, 'system_id'>> }> & CallOptions,
    call?: CallOptions,
  ): Promise<Secret<Record<string, unknown>>> {
    return this._secret('RackControllers.all_power_parameters', {}, options, call);
  }

  /**
   * Checks whether a rack controller has this MAC address.
   *
   * @throws The errors that any API call can return.
   */
  async isRegistered(mac_address: string, call?: CallOptions): Promise<boolean> {
    return this._value('RackControllers.is_registered', { mac_address }, {}, call);
  }

  /**
   * Moves rack controllers to an availability zone. Requires an administrator.
   *
   * @throws The errors that any API call can return.
   */
  async setZone(zone: string | Pick<Zone, 'name'>, system_ids: Many<string | Pick<Controller, 'system_id'>>, call?: CallOptions): Promise<void> {
    await this._value('RackControllers.set_zone', { zone, system_ids }, {}, call);
  }
}

/** Manages region controllers, which serve the MAAS API and maintain its database. */
export class RegionControllers extends Calls {
  /**
   * Lists the region controllers that match the filter.
   *
   * @throws The errors that any API call can return.
   */
  async list(filter?: AnyCase<MachineFilter> & CallOptions, call?: CallOptions): Promise<List<Controller>> {
    return this._list('RegionControllers.list', {}, definite(filter), call);
  }

  /**
   * Gets a region controller.
   *
   * @throws `NOT_FOUND` if there is no such region controller.
   */
  async get(system_id: string | Pick<Controller, 'system_id'>, call?: CallOptions): Promise<Controller> {
    return this._value('RegionControllers.get', { system_id }, {}, call);
  }

  /**
   * Updates a region controller. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such region controller.
   */
  async update(
    system_id: string | Pick<Controller, 'system_id'>,
    options?: AnyCase<UpdateController> & CallOptions,
    call?: CallOptions,
  ): Promise<Controller> {
    return this._value('RegionControllers.update', { system_id }, options, call);
  }

  /**
   * Removes a region controller from MAAS. A controller that is still running registers again. Returns whether it
   * existed. Requires an administrator.
   *
   * With `force`, MAAS also deletes a VM host on the controller.
   *
   * @throws `NOT_FOUND` if there is no such region controller.
   */
  async delete(
    system_id: string | Pick<Controller, 'system_id'>,
    options?: AnyCase<{ force?: boolean | undefined }> & CallOptions,
    call?: CallOptions,
  ): Promise<boolean> {
    return this._value('RegionControllers.delete', { system_id }, options, call);
  }

  /**
   * Gets the `lshw` and LLDP output for the region controller. The result is a BSON document with the fields `lshw`
   * and `lldp`.
   *
   * @throws `NOT_FOUND` if there is no such region controller.
   */
  async details(system_id: string | Pick<Controller, 'system_id'>, call?: CallOptions): Promise<Uint8Array> {
    return this._bytes('RegionControllers.details', { system_id }, {}, call);
  }

  /**
   * Gets the power parameters of a region controller, including passwords. Requires an administrator.
   *
   * @throws `NOT_FOUND` if there is no such region controller.
   */
  async powerParameters(system_id: string | Pick<Controller, 'system_id'>, call?: CallOptions): Promise<Secret<Record<string, unknown>>> {
    return this._secret('RegionControllers.power_parameters', { system_id }, {}, call);
  }

  /**
   * Checks whether a region controller has this MAC address.
   *
   * @throws The errors that any API call can return.
   */
  async isRegistered(mac_address: string, call?: CallOptions): Promise<boolean> {
    return this._value('RegionControllers.is_registered', { mac_address }, {}, call);
  }

  /**
   * Moves region controllers to an availability zone. Requires an administrator.
   *
   * @throws The errors that any API call can return.
   */
  async setZone(zone: string | Pick<Zone, 'name'>, system_ids: Many<string | Pick<Controller, 'system_id'>>, call?: CallOptions): Promise<void> {
    await this._value('RegionControllers.set_zone', { zone, system_ids }, {}, call);
  }
}
