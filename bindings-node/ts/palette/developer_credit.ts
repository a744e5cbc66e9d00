// Made by `make generate` from the definitions in palette-client.

/** The resource quota for each user's virtual clusters. Mirrors `v1DeveloperCredit`. */
export interface DeveloperCredit {
  /** Maximum number of CPU cores. */
  cpu: number;
  /** Maximum memory, in GiB. */
  memory_gib: number;
  /** Maximum storage, in GiB. */
  storage_gib: number;
  /** Maximum number of virtual clusters. */
  virtual_clusters_limit: number;
}

/** The resource quota for each user's virtual clusters. Mirrors `v1DeveloperCredit`. */
export interface DeveloperCreditOptions {
  /** Maximum number of CPU cores. */
  cpu: number;
  /** Maximum memory, in GiB. */
  memory_gib: number;
  /** Maximum storage, in GiB. */
  storage_gib: number;
  /** Maximum number of virtual clusters. */
  virtual_clusters_limit: number;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}
