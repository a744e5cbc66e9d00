// Made by `make generate` from the definitions in maas-client.

/** The version and capabilities of a MAAS server. */
export interface Version {
  /** The MAAS version, such as `3.7.3`. */
  version: string;
  /** Additional version information, such as the build. */
  subversion: string;
  /** The names of the capabilities that this MAAS server supports. */
  capabilities: string[];
}
