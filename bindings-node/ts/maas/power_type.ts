// Made by `make generate` from the definitions in maas-client.

/** A power driver that MAAS uses to power nodes on and off, such as `ipmi` or `redfish`. */
export interface PowerType {
  /** The name of the power type. */
  name: string;
  /** A human-readable description of the power driver. */
  description: string;
  /** The driver type: `power`, or `pod` for a VM host driver. */
  driver_type: string;
  /** The parameters that the power driver accepts. */
  fields: PowerTypeField[];
  /** Packages that the driver needs but that are not installed on the rack controller. */
  missing_packages: string[];
  /** Whether one BMC of this type controls several nodes. */
  chassis: boolean;
  /** Whether the driver can discover the nodes behind a BMC. */
  can_probe: boolean;
  /** Whether the driver can query a node's power state. */
  queryable: boolean;
  /** The default settings for VM hosts of this type. */
  defaults: Record<string, unknown>;
}

/** A parameter of a power driver. */
export interface PowerTypeField {
  /** The name of the parameter, such as `power_address`. */
  name: string;
  /** The human-readable label of the parameter. */
  label: string;
  /** Whether the power type requires this parameter. */
  required: boolean;
  /** The data type of the parameter, such as `string`, `password` or `choice`. */
  field_type: string;
  /** The allowed values, each paired with its label. */
  choices: string[][];
  /** The default value of the parameter. */
  default: unknown;
  /** Whether the parameter is shared by all nodes on a BMC (`bmc`) or is specific to one node (`node`). */
  scope: string;
  /** Whether the parameter is a secret, such as a password. */
  secret: boolean;
}
