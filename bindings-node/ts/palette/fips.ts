// Made by `make generate` from the definitions in palette-client.

/**
 * Whether a feature that is not FIPS-compliant is allowed. Mirrors `v1NonFipsConfig.mode`.
 *
 * A newer server may return other values.
 */
export const NonFipsMode = {
  /** Components that are not FIPS-compliant are allowed. */
  Enabled: 'nonFipsEnabled',
  /** Components that are not FIPS-compliant are not allowed. */
  Disabled: 'nonFipsDisabled',
} as const;
export type NonFipsMode = (typeof NonFipsMode)[keyof typeof NonFipsMode];

/** The categories in which to allow non-FIPS features. Mirrors `v1FipsSettings`. */
export interface FipsOptions {
  /** Whether non-FIPS cluster features, such as backups and scans, are allowed. */
  cluster_features?: NonFipsMode | undefined;
  /** Whether importing non-FIPS clusters is allowed. */
  cluster_imports?: NonFipsMode | undefined;
  /** Whether non-FIPS packs are allowed. */
  packs?: NonFipsMode | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}

/** The categories in which the tenant allows non-FIPS features. Mirrors `v1FipsSettings`. */
export interface FipsSettings {
  /** Whether non-FIPS cluster features, such as backups and scans, are allowed. */
  cluster_features: NonFipsSetting | null;
  /** Whether importing non-FIPS clusters is allowed. */
  cluster_imports: NonFipsSetting | null;
  /** Whether non-FIPS packs are allowed. */
  packs: NonFipsSetting | null;
}

/** The non-FIPS setting for one category of features. Mirrors `v1NonFipsConfig`. */
export interface NonFipsSetting {
  /** Whether components that are not FIPS-compliant are allowed. */
  mode: NonFipsMode | null;
}
