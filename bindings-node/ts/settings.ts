// Made by `make generate` from the settings that all clients share.

/** Client settings other than the URL and credentials. */
export interface Settings {
  /**
   * Timeout for one attempt, from sending the request to receiving the last byte. Default: 2 minutes. For a list,
   * this is the maximum time without receiving data (default: 5 minutes), and the whole list can take six times as
   * long. In milliseconds.
   */
  timeoutMs?: number | undefined;
  /** Timeout for establishing a connection. Default: 10 seconds. In milliseconds. */
  connectTimeoutMs?: number | undefined;
  /** Maximum number of attempts for one call, including the first. Default: 4. */
  maxAttempts?: number | undefined;
  /** Maximum number of concurrent requests. Default: 8. */
  maxInFlight?: number | undefined;
  /** The application name to add to the `User-Agent` header, such as `provisioner/1.2`. */
  application?: string | undefined;
  /** Extra headers to send with every request, for example for tracing. */
  headers?: Record<string, string> | undefined;
  /** The URL of the proxy to use, instead of `HTTP_PROXY` and related variables. Loopback requests bypass the proxy. */
  proxy?: string | undefined;
  /** Do not use a proxy, even if the environment configures one. */
  noProxy?: boolean | undefined;
  /** Path of a PEM file with CA certificates to trust, in addition to the default CAs. */
  caFile?: string | undefined;
  /** CA certificates to trust, as PEM text, in addition to the default CAs. */
  caPem?: string | undefined;
  /** Trust only the CAs in `ca_file` and `ca_pem`, not the default CAs. */
  onlyTheseCa?: boolean | undefined;
  /** The client certificate and its private key for mutual TLS, in one PEM text. */
  clientIdentityPem?: string | undefined;
  /** The name to verify in the server's certificate, instead of the host in the URL. */
  serverName?: string | undefined;
  /** Disable certificate verification. Anyone who can intercept the connection can then read the API key. */
  dangerAcceptAnyCertificate?: boolean | undefined;
}
