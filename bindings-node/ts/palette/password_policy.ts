// Made by `make generate` from the definitions in palette-client.

/** The complexity and expiry rules for user passwords. Mirrors `v1TenantPasswordPolicyEntity`. */
export interface PasswordPolicy {
  /** The number of days after which a password expires. */
  expiry_days: number;
  /** The number of days before expiry at which the user gets the first reminder. */
  reminder_days: number;
  /** Whether `regex` is used instead of the length and character rules. */
  is_regex: boolean;
  /** The regular expression that passwords must match. */
  regex: string;
  /** Minimum password length. */
  min_length: number;
  /** Maximum password length. */
  max_length: number;
  /** Minimum number of uppercase letters in a password. */
  min_uppercase: number;
  /** Minimum number of lowercase letters in a password. */
  min_lowercase: number;
  /** Minimum number of digits in a password. */
  min_digits: number;
  /** Minimum number of special characters in a password. */
  min_special: number;
  /** When the password policy was created. */
  creation_timestamp: string | null;
  /** When the password policy was last modified. */
  update_timestamp: string | null;
}

/**
 * The desired password policy. Set either a regular expression or the length and character rules. Mirrors
 * `v1TenantPasswordPolicyEntity`.
 */
export interface PasswordPolicyOptions {
  /** The number of days after which a password expires. */
  expiry_days?: number | undefined;
  /** The number of days before expiry at which the user gets the first reminder. */
  reminder_days?: number | undefined;
  /** A regular expression that passwords must match. If set, the length and character rules do not apply. */
  regex?: string | undefined;
  /** Minimum password length. */
  min_length?: number | undefined;
  /** Maximum password length. */
  max_length?: number | undefined;
  /** Minimum number of uppercase letters in a password. */
  min_uppercase?: number | undefined;
  /** Minimum number of lowercase letters in a password. */
  min_lowercase?: number | undefined;
  /** Minimum number of digits in a password. */
  min_digits?: number | undefined;
  /** Minimum number of special characters in a password. */
  min_special?: number | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}
