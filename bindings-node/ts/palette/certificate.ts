// Made by `make generate` from the definitions in palette-client.

/** A control plane certificate and its expiry date. Mirrors `v1Certificate`. */
export interface Certificate {
  /** When the certificate expires. */
  expiry: string | null;
  /** The name of the certificate. */
  name: string;
}

/** A certificate authority (CA) and the certificates that it has signed. Mirrors `v1CertificateAuthority`. */
export interface CertificateAuthority {
  /** The certificates that this CA has signed. */
  certificates: Certificate[];
  /** When the CA certificate expires. */
  expiry: string | null;
  /** The name of the certificate authority. */
  name: string;
}

/** The certificates of one control-plane node. Mirrors `v1MachineCertificate`. */
export interface NodeCertificates {
  /** The certificate authorities (CAs) on the node, with the certificates that each has signed. */
  authorities: CertificateAuthority[];
  /** The name of the node that holds the certificates. */
  name: string;
}
