//! The hint for a failed TLS handshake. It names the cause, and never a setting that is already in place.

use crate::{Message, Suggestion, TlsOptions, tls_options::Identity};

/// Parts of rustls's error texts, each with its hint. The first match counts.
const HINTS: [(&[&str], &str); 9] = [
    (
        &["InvalidContentType"],
        "try `http://` in the URL, because this port does not use TLS",
    ),
    (
        &["certificate expired", "certificate not valid yet"],
        "renew the server's certificate, or correct this host's clock",
    ),
    (
        &["not valid for any names"],
        "reissue the certificate with the server's hostname as a subjectAltName; the common name is ignored",
    ),
    (
        &["not valid for name", "NotValidForName"],
        "use the hostname in the server's certificate, or reissue the certificate with this name as a subjectAltName",
    ),
    (
        &["UnsupportedCertVersion"],
        "the server's certificate is X.509 version 1; reissue it with the server's hostname as a subjectAltName",
    ),
    (
        &["UnsupportedSignatureAlgorithm"],
        "reissue the server's certificates with SHA-256, and with an RSA key of at least 2048 bits or a P-256 or P-384 key",
    ),
    (
        &["InvalidPurpose", "extended key usage"],
        "reissue the server's certificate with the extended key usage `serverAuth`",
    ),
    (
        &["alert: CertificateExpired"],
        "renew the client certificate",
    ),
    (
        &["alert: ProtocolVersion", "peer is incompatible"],
        "enable TLS 1.2 or later on the server",
    ),
];

pub(super) fn tls_hint(error: &str, options: &TlsOptions, has_own_ca: bool) -> Message {
    let has = |parts: &[&str]| parts.iter().any(|part| error.contains(part));
    if let Some((_, hint)) = HINTS.iter().find(|(parts, _)| has(parts)) {
        return (*hint).into();
    }

    let has_identity = !matches!(options.identity, Identity::None);
    let hint = if has(&["alert: HandshakeFailure"]) {
        "check that the server offers an ECDHE cipher suite, and which client certificate it requires"
    } else if has(&[
        "alert: Certificate",
        "alert: BadCertificate",
        "alert: UnsupportedCertificate",
        "alert: UnknownCA",
        "alert: DecryptError",
    ]) {
        if has_identity {
            "the server rejected the client certificate; use a current one from a CA that the server trusts"
        } else {
            "the server requires a client certificate; configure one with its private key"
        }
    } else if !has(&["invalid peer certificate"]) {
        "look for the cause in the server's TLS settings and its log"
    } else if !has_own_ca {
        return Suggestion::TrustCa.into();
    } else if has(&["CaUsedAsEndEntity"]) {
        "the server's certificate is marked as a CA; reissue it with `CA:FALSE`, or trust exactly that certificate"
    } else if has(&["BadSignature"]) {
        "the configured CA has another key than the server's CA, or an RSA key has fewer than 2048 bits; replace that certificate"
    } else {
        "the configured CA certificates do not verify the server; check that they include its issuer and any intermediate CA"
    };
    hint.into()
}
