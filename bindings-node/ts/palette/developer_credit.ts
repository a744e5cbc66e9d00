// Made by `make generate` from the definitions in palette-client.

/** The resource quota for each user's virtual clusters. Mirrors `v1DeveloperCredit`. */
export interface DeveloperCredit {
  /** Maximum number of CPU cores for a developer's virtual clusters. */
  cpu: number;
  /** Maximum memory for a developer's virtual clusters, in GiB. */
  memory_gib: number;
  /** Maximum storage for a developer's virtual clusters, in GiB. */
  storage_gib: number;
  /** Maximum number of virtual clusters for each developer. */
  virtual_clusters_limit: number;
}

/** The resource quota for each user's virtual clusters. Mirrors `v1DeveloperCredit`. */
export interface DeveloperCreditOptions {
  /** Maximum number of CPU cores for a developer's virtual clusters. */
  cpu: number;
  /** Maximum memory for a developer's virtual clusters, in GiB. */
  memory_gib: number;
  /** Maximum storage for a developer's virtual clusters, in GiB. */
  storage_gib: number;
  /** Maximum number of virtual clusters for each developer. */
  virtual_clusters_limit: number;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}
