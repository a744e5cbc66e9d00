// Made by `make generate` from the definitions in palette-client.

import type { Many } from '../calls.js';
import type { AttachedProfile } from './attached_profile.js';
import type { ProfileSummary } from './cluster_overview.js';
import type { ClusterProfileTemplate, ClusterProfileVersion, Variable } from './cluster_profile.js';
import type { TemplateProfile } from './cluster_template.js';

/**
 * The data type of a profile variable. Mirrors `v1VariableFormat`.
 *
 * A newer server may return other values.
 */
export const VariableFormat = {
  /** The variable holds a text string. */
  Text: 'string',
  /** The variable holds a number. */
  Number: 'number',
  /** The variable holds `true` or `false`. */
  Boolean: 'boolean',
  /** The variable holds an IPv4 address. */
  Ipv4: 'ipv4',
  /** The variable holds an IPv4 CIDR. */
  Ipv4Cidr: 'ipv4cidr',
  /** The variable holds an IPv6 address. */
  Ipv6: 'ipv6',
  /** The variable holds a version number. */
  Version: 'version',
  /** The variable holds base64-encoded data. */
  Base64: 'base64',
} as const;
export type VariableFormat = (typeof VariableFormat)[keyof typeof VariableFormat];

/**
 * The input control that the Palette console shows for a variable. Mirrors `v1VariableInputType`.
 *
 * A newer server may return other values.
 */
export const VariableInput = {
  /** Users enter the variable's value in a single-line text field. */
  Text: 'text',
  /** Users select the variable's value from a dropdown list. */
  Dropdown: 'dropdown',
  /** Users enter the variable's value in a multi-line text field. */
  Multiline: 'multiline',
} as const;
export type VariableInput = (typeof VariableInput)[keyof typeof VariableInput];

/** A variable of a profile with its value on a cluster. Mirrors `v1SpectroClusterVariableResponse`. */
export interface ClusterVariable {
  /** The default value of the variable. */
  default_value: string;
  /** A description of the variable. */
  description: string;
  /** The display name of the variable. */
  display_name: string;
  /** The expected format of the value. */
  format: VariableFormat | null;
  /** Whether the variable is hidden in the Palette console. */
  hidden: boolean;
  /** Whether the value cannot be changed after it is set on a cluster. */
  immutable: boolean;
  /** The input control that the Palette console shows for the variable. */
  input_type: VariableInput | null;
  /** Whether the value is sensitive. Palette masks sensitive values in responses. */
  is_sensitive: boolean;
  /** The name of the variable. */
  name: string;
  /** The choices available for the variable. */
  options: VariableChoice[];
  /** A regular expression that the value must match. */
  regex: string;
  /** Whether the variable requires a value. */
  required: boolean;
  /** The value on this cluster. Masked if the variable is sensitive. */
  value: string;
}

/** The variables of one profile on a cluster. Mirrors `v1SpectroClusterVariables`. */
export interface ClusterVariables {
  /** The UID of the cluster profile that defines the variables. */
  profile_uid: string;
  /** The variables and their values on the cluster. */
  variables: ClusterVariable[];
}

/** Values for the variables of one profile on a cluster. Mirrors `v1SpectroClusterVariableUpdateEntity`. */
export interface ProfileValuesOptions {
  /** The UID of the cluster profile that defines the variables. */
  profile_uid: string | Pick<AttachedProfile, 'metadata'> | ClusterProfileTemplate | ClusterProfileVersion | ProfileSummary | TemplateProfile;
  /** The variables and the values to set. */
  variables?: Many<Variable> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The definition of a cluster profile variable. Mirrors `v1Variable`. */
export interface ProfileVariable {
  /** The default value of the variable. */
  default_value: string;
  /** A description of the variable. */
  description: string;
  /** The display name of the variable. */
  display_name: string;
  /** The expected format of the value. */
  format: VariableFormat | null;
  /** Whether the variable is hidden in the Palette console. */
  hidden: boolean;
  /** Whether the value cannot be changed after it is set on a cluster. */
  immutable: boolean;
  /** The input control that the Palette console shows for the variable. */
  input_type: VariableInput | null;
  /** Whether the value is sensitive. Palette masks sensitive values in responses. */
  is_sensitive: boolean;
  /** The name of the variable. */
  name: string;
  /** The choices available for the variable. */
  options: VariableChoice[];
  /** A regular expression that the value must match. */
  regex: string;
  /** Whether the variable requires a value. */
  required: boolean;
}

/** One choice in a variable's dropdown list. Mirrors `v1VariableOption`. */
export interface VariableChoice {
  /** Whether this is the default choice. */
  is_default: boolean;
  /** A description of this choice in the variable's dropdown list. */
  description: string;
  /** The display name of the choice. */
  label: string;
  /** The value that the variable takes if this choice is selected. */
  value: string;
}

/** One choice in a variable's dropdown list. Mirrors `v1VariableOption`. */
export interface VariableChoiceOptions {
  /** Whether this is the default choice. */
  is_default?: boolean | undefined;
  /** A description of this choice in the variable's dropdown list. */
  description?: string | undefined;
  /** The display name of the choice. */
  label?: string | undefined;
  /** The value that the variable takes if this choice is selected. */
  value: string;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The desired definition of a cluster profile variable. Mirrors `v1Variable`. */
export interface VariableOptions {
  /** The default value of the variable. */
  default_value?: string | undefined;
  /** A description of the variable. */
  description?: string | undefined;
  /** The display name of the variable. */
  display_name?: string | undefined;
  /** The expected format of the value. */
  format?: VariableFormat | undefined;
  /** Whether the variable is hidden in the Palette console. */
  hidden?: boolean | undefined;
  /** Whether the value cannot be changed after it is set on a cluster. */
  immutable?: boolean | undefined;
  /** The input control that the Palette console shows for the variable. */
  input_type?: VariableInput | undefined;
  /** Whether the value is sensitive. Palette masks sensitive values in responses. */
  is_sensitive?: boolean | undefined;
  /** The name of the variable. */
  name: string;
  /** The choices available for the variable. */
  options?: Many<VariableChoiceOptions> | undefined;
  /** A regular expression that the value must match. */
  regex?: string | undefined;
  /** Whether the variable requires a value. */
  required?: boolean | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The variable definitions of a profile. Mirrors `v1Variables`. */
export interface VariablesOptions {
  /** The variables of the profile. */
  variables?: Many<VariableOptions> | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}
