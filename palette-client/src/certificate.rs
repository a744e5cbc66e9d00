//! Control plane certificates of a cluster.

use jiff::Timestamp;
use sdk_transport::{
    Error,
    definition::{calls, model},
};

use crate::ClusterHandle;

/// The certificates of one control-plane node. Mirrors `v1MachineCertificate`.
#[model]
pub struct NodeCertificates {
    /// The certificate authorities (CAs) on the node, with the certificates that each has signed.
    #[wire("certificateAuthorities")]
    pub authorities: Vec<CertificateAuthority>,
    /// The name of the node that holds the certificates.
    pub name: String,
}

/// A certificate authority (CA) and the certificates that it has signed. Mirrors `v1CertificateAuthority`.
#[model]
pub struct CertificateAuthority {
    /// The certificates that this CA has signed.
    pub certificates: Vec<Certificate>,
    /// When the CA certificate expires.
    pub expiry: Option<Timestamp>,
    /// The name of the certificate authority.
    pub name: String,
}

/// A control plane certificate and its expiry date. Mirrors `v1Certificate`.
#[model]
pub struct Certificate {
    /// When the certificate expires.
    pub expiry: Option<Timestamp>,
    /// The name of the certificate.
    pub name: String,
}

#[calls(noun = "certificate")]
impl ClusterHandle {
    /// Lists the control plane certificates of each node.
    ///
    /// Calls `GET /v1/spectroclusters/{uid}/k8certificates`.
    #[get(
        "/v1/spectroclusters/{uid}/k8certificates",
        called = "list",
        answer = "machineCertificates"
    )]
    pub async fn certificates(&self) -> Result<Vec<NodeCertificates>, Error>;

    /// Renews the control plane certificates, one node at a time.
    ///
    /// Calls `PATCH /v1/spectroclusters/{uid}/k8certificates/renew`.
    #[patch("/v1/spectroclusters/{uid}/k8certificates/renew", called = "renew")]
    pub async fn renew_certificates(&self) -> Result<(), Error>;
}
