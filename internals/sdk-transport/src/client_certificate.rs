//! Loads a client certificate with its private key.

use rustls::{
    crypto::CryptoProvider,
    pki_types::{CertificateDer, PrivateKeyDer, pem::PemObject},
    sign::CertifiedKey,
};

use crate::{Error, ErrorKind};

pub(crate) fn load(pem: &[u8], provider: &CryptoProvider) -> Result<CertifiedKey, Error> {
    let contains = |whole: &[u8], part: &[u8]| memchr::memmem::find(whole, part).is_some();
    if contains(pem, b"BEGIN ENCRYPTED") || contains(pem, b"4,ENCRYPTED") {
        return Err(
            Error::invalid_input("the private key of the client certificate is encrypted")
                .with_hint("decrypt it with `openssl pkey -in KEY -out PLAIN_KEY`"),
        );
    }

    let incomplete = |hint| {
        Error::invalid_input(
            "the client certificate must be PEM text with a certificate and its private key",
        )
        .with_hint(hint)
    };
    let chain: Vec<_> = CertificateDer::pem_slice_iter(pem)
        .collect::<Result<_, _>>()
        .unwrap_or_default();
    let certificate = chain
        .first()
        .ok_or_else(|| incomplete("include a complete `BEGIN CERTIFICATE` block"))?;
    let key = PrivateKeyDer::from_pem_slice(pem)
        .map_err(|_| incomplete("include a complete `BEGIN PRIVATE KEY` block"))?;

    let key = provider
        .key_provider
        .load_private_key(key)
        .map_err(|error| {
            Error::new(
                ErrorKind::Tls,
                "the private key of the client certificate has an unsupported type or size",
            )
            .with_hint("use an RSA key of 2048 to 4096 bits, or a P-256, P-384 or Ed25519 key")
            .with_source(error)
        })?;

    // rustls's own comparison cannot parse X.509 version 1, which servers accept from clients. A certificate of any
    // version contains its public key in this encoding.
    if key
        .public_key()
        .is_some_and(|public_key| !contains(certificate, &public_key))
    {
        return Err(Error::new(ErrorKind::Tls, "the private key does not match the client certificate")
            .with_hint("use the key that the certificate was issued for, and put the certificate before those of its CAs"));
    }
    Ok(CertifiedKey::new(chain, key))
}
