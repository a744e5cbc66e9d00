// Made by `make generate` from the definitions in palette-client.

/**
 * The level of access that Palette has to an imported cluster. Mirrors `v1ImportClusterConfig.importMode`.
 *
 * A newer server may return other values.
 */
export const ImportMode = {
  /** Palette only monitors the cluster. */
  ReadOnly: 'read-only',
} as const;
export type ImportMode = (typeof ImportMode)[keyof typeof ImportMode];

/**
 * Options for importing an existing cluster. Mirrors `v1SpectroMaasClusterImportEntity` and
 * `v1SpectroGenericClusterImportEntity`.
 */
export interface ImportOptions {
  /** The annotations to set on the imported cluster. */
  annotations?: Record<string, string> | undefined;
  /** The labels of the cluster. The Palette console shows them as tags. */
  labels?: Record<string, string> | undefined;
  /** The name to give the imported cluster in Palette. */
  name: string;
  /** The level of access that Palette has. Default: Palette manages the cluster. */
  mode?: ImportMode | undefined;
  /** The path at which the proxy's CA certificate is mounted in containers. */
  ca_container_mount_path?: string | undefined;
  /** The path of the proxy's CA certificate on the nodes. */
  ca_host_path?: string | undefined;
  /** The URL of the HTTP proxy. */
  http_proxy?: string | undefined;
  /** The URL of the HTTPS proxy. */
  https_proxy?: string | undefined;
  /** The hosts that bypass the proxy, separated by commas. */
  no_proxy?: string | undefined;
  /** Additional request values that this version has no field for, keyed by their path in the request. */
  extra?: Record<string, unknown>;
}
