// Made by `make generate` from the definitions in maas-client.

import { type AnyCase, type CallOptions, Calls, type List, definite } from '../calls.js';
import type { BlockDevice } from './block_device.js';
import type { Interface } from './interface.js';
import type { HardwareType, HardwareTypeName } from './script.js';

/**
 * The bus that a device is attached to.
 *
 * A newer server may return other values.
 */
export const Bus = {
  /** The PCI Express bus. */
  Pcie: 'PCIE',
  /** The USB bus. */
  Usb: 'USB',
} as const;
export type Bus = (typeof Bus)[keyof typeof Bus];

/** A `Bus` as an argument: either its display name or its name in the API. */
export type BusName =
  | Bus
  | 'pcie'
  | 'usb';

/** A PCI or USB device in a node. */
export interface NodeDevice {
  /** The ID of the PCI or USB device. */
  id: number;
  /** The system ID of the node. */
  system_id: string;
  /** The bus that the device is attached to. */
  bus: Bus;
  /** The display name of the device's bus type (`bus`). */
  bus_name: string;
  /** The hardware category of the device, such as storage, network or GPU. */
  hardware_type: HardwareType;
  /** The display name of the hardware category (`hardware_type`). */
  hardware_type_name: string;
  /** The device's vendor ID, in hexadecimal. */
  vendor_id: string;
  /** The device's product ID, in hexadecimal. */
  product_id: string;
  /** The name of the device's vendor. */
  vendor_name: string;
  /** The device's product name. */
  product_name: string;
  /** The kernel driver that the device used during commissioning. */
  commissioning_driver: string;
  /** The number of the PCI or USB bus that the device is on. */
  bus_number: number;
  /** The device number on the bus. */
  device_number: number;
  /** The device's PCI address. */
  pci_address: string | null;
  /** The index of the NUMA node that the device is attached to. */
  numa_node: number | null;
  /** The corresponding network interface, if the device is a NIC. */
  physical_interface: Interface | null;
  /** The corresponding block device, if the device is a disk. */
  physical_blockdevice: BlockDevice | null;
  /** The API path of the device. */
  resource_uri: string;
}

/** A filter for listing a node's PCI and USB devices. */
export interface NodeDeviceFilter {
  /** Only devices on this type of bus: PCIe or USB. */
  bus?: BusName;
  /** Only devices in this hardware category. */
  hardware_type?: HardwareTypeName;
  /** Only devices with this vendor ID, in hexadecimal. */
  vendor_id?: string;
  /** Only devices with this product ID, in hexadecimal. */
  product_id?: string;
  /** Only devices with this vendor name. */
  vendor_name?: string;
  /** Only devices with this product name. */
  product_name?: string;
  /** Only devices that used this kernel driver during commissioning. */
  commissioning_driver?: string;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/**
 * Manages the PCI and USB devices of a node. Identify a device by ID or by bus address, such as `1:0` or
 * `0000:01:00.0`.
 */
export class NodeDevices extends Calls {
  /** The system id. */
  declare readonly system_id: string;

  /** Alias of `system_id`. */
  get systemId(): string {
    return this.system_id;
  }

  /**
   * Lists the devices that match the filter. Requires version 3.0 or later.
   *
   * @throws `NOT_FOUND` if there is no such node device.
   */
  async list(filter?: AnyCase<NodeDeviceFilter> & CallOptions, call?: CallOptions): Promise<List<NodeDevice>> {
    return this._list('NodeDevices.list', {}, definite(filter), call);
  }

  /**
   * Gets a PCI or USB device of the node. Requires version 3.0 or later.
   *
   * @throws `NOT_FOUND` if there is no such node device.
   */
  async get(device: number | string | Pick<NodeDevice, 'id'>, call?: CallOptions): Promise<NodeDevice> {
    return this._value('NodeDevices.get', { device }, {}, call);
  }

  /**
   * Removes a PCI or USB device from the node's record. Returns whether it existed. Requires an administrator.
   * Requires version 3.0 or later.
   *
   * @throws `NOT_FOUND` if there is no such node device.
   */
  async delete(device: number | string | Pick<NodeDevice, 'id'>, call?: CallOptions): Promise<boolean> {
    return this._value('NodeDevices.delete', { device }, {}, call);
  }
}
