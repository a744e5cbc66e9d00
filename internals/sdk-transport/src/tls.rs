//! Verifies certificates with rustls, according to [`TlsOptions`].
#![cfg_attr(
    not(feature = "reqwest"),
    allow(dead_code, reason = "a custom transport must provide its own TLS")
)]

use std::borrow::Cow;
use std::{
    fmt,
    path::{Path, PathBuf},
    sync::{Arc, Once, PoisonError, RwLock},
};

use ::url::Url;
use rustls::{
    CertificateError, ClientConfig, DigitallySignedStruct, RootCertStore, SignatureScheme,
    client::{
        ResolvesClientCert, WebPkiServerVerifier,
        danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier},
        verify_server_cert_signed_by_trust_anchor, verify_server_name,
    },
    crypto::{
        CryptoProvider, WebPkiSupportedAlgorithms, verify_tls12_signature, verify_tls13_signature,
    },
    pki_types::{CertificateDer, ServerName, UnixTime, pem::PemObject},
    server::ParsedCertificate,
    sign::CertifiedKey,
};

pub use crate::TlsOptions;
use crate::{Error, ErrorKind, Secret, environment, tls_options::Identity};

/// Installs a process-wide rustls crypto provider (`ring` by default), unless a provider is already installed.
///
/// The clients do not require this. They use the installed provider, or else a private provider.
pub fn install_crypto_provider() {
    static ONCE: Once = Once::new();
    ONCE.call_once(|| {
        if CryptoProvider::get_default().is_none() {
            // This fails only if another thread has already installed a provider.
            let _ = bundled_provider().map(CryptoProvider::install_default);
        }
    });
}

impl TlsOptions {
    /// The configuration of a client whose server is at `origin`, directly or behind a proxy.
    pub(crate) fn client_config(
        &self,
        origin: &Url,
        has_proxy: bool,
    ) -> Result<ClientConfig, Error> {
        let provider = crypto_provider()?;
        let mut given = self.configured_certificates()?;
        let verifies_certificate = origin.scheme() == "https" && !self.accept_any_certificate;
        if verifies_certificate && !self.only_these_ca {
            given.extend(self.certificates_from_environment()?);
        }

        let trust = if self.accept_any_certificate {
            TrustPolicy::AcceptAll
        } else if origin.scheme() == "http" && !has_proxy {
            // Plain HTTP needs no certificates, and loading the CAs takes longer than a request.
            TrustPolicy::RejectAll
        } else {
            match self.ca_verifier(&given, &provider) {
                Ok(authorities) => TrustPolicy::Verify { given, authorities },
                // A host without CA certificates, such as a minimal container, can still use plain HTTP.
                Err(_) if origin.scheme() == "http" => TrustPolicy::RejectAll,
                Err(error) => return Err(error),
            }
        };

        let expected = self.server_name.as_deref().map(ServerName::try_from);
        let expected = expected.transpose().map_err(|_| {
            Error::invalid_input("the TLS server name is not a valid hostname")
                .with_hint("use the name in the server's certificate, without a port")
        })?;
        let verifier = Verifier {
            trust,
            expected: expected.map(|name| name.to_owned()),
            provider: Arc::clone(&provider),
        };
        let config = ClientConfig::builder_with_provider(provider)
            .with_safe_default_protocol_versions()
            .map_err(setup_error)?
            .dangerous()
            .with_custom_certificate_verifier(Arc::new(verifier));

        let mut identity = ClientIdentity::default();
        match &self.identity {
            Identity::None => {}
            Identity::Pem(pem) => identity.renew(pem)?,
            Identity::Renewed(renewed) => identity = renewed.clone(),
        }
        let mut config = config.with_client_cert_resolver(Arc::new(identity));
        // Offer only HTTP/1.1, because the client is built without HTTP/2.
        config.alpn_protocols = vec![b"http/1.1".to_vec()];
        Ok(config)
    }

    pub(crate) fn has_own_ca(&self) -> bool {
        let is_set =
            |name: &&str| environment::variable(name).is_some_and(|value| !value.is_empty());
        !self.ca_pem.is_empty()
            || self
                .ca_variables
                .iter()
                .chain(&["SSL_CERT_FILE"])
                .any(is_set)
    }

    fn configured_certificates(&self) -> Result<Vec<CertificateDer<'static>>, Error> {
        let mut given = Vec::new();
        for pem in &self.ca_pem {
            let before = given.len();
            given.extend(CertificateDer::pem_slice_iter(decode_pem(pem).as_bytes()).flatten());
            if given.len() == before {
                return Err(
                    Error::invalid_input("the CA certificate is not in PEM format").with_hint(
                        "use a certificate that starts with `-----BEGIN CERTIFICATE-----`",
                    ),
                );
            }
        }
        Ok(given)
    }

    fn certificates_from_environment(&self) -> Result<Vec<CertificateDer<'static>>, Error> {
        let set = |name: &&str| environment::variable(name).filter(|path| !path.is_empty());
        let mut set = self
            .ca_variables
            .iter()
            .filter_map(|name| Some((name, set(name)?)));
        let Some((name, path)) = set.next() else {
            return Ok(Vec::new());
        };
        let path = Path::new(&path);
        let found = load_certificates(path).map_err(|error| error.to_string());
        let found = found.and_then(|found| {
            if found.is_empty() {
                Err("no certificates found".to_owned())
            } else {
                Ok(found)
            }
        });
        found.map_err(|error| {
            let message = format!(
                "cannot load CA certificates from {name}={}: {error}",
                path.display()
            );
            Error::invalid_input(message)
                .with_hint("point the variable to a PEM file of certificates, or unset it")
        })
    }

    fn ca_verifier(
        &self,
        given: &[CertificateDer<'static>],
        provider: &Arc<CryptoProvider>,
    ) -> Result<Arc<dyn ServerCertVerifier>, Error> {
        let root_override = if self.only_these_ca {
            Some(Vec::new())
        } else {
            per_call_system_roots()
        };
        if let Some(system) = root_override {
            let mut roots = RootCertStore::empty();
            roots.add_parsable_certificates(system);
            for certificate in given {
                roots.add(certificate.clone()).map_err(setup_error)?;
            }
            let these =
                WebPkiServerVerifier::builder_with_provider(Arc::new(roots), Arc::clone(provider));
            return Ok(these.build().map_err(|_| {
                Error::invalid_input(if self.only_these_ca {
                    "the client trusts only the specified CA certificates, \
                     but none were specified"
                } else {
                    "no CA certificates found in SSL_CERT_FILE or SSL_CERT_DIR; point one \
                     to PEM certificates, or unset both"
                })
            })?);
        }
        system_verifier(given, provider)
    }
}

/// A renewable client certificate and private key. Clones share it. Open connections keep using the previous
/// certificate.
#[derive(Clone, Default)]
pub struct ClientIdentity(Arc<RwLock<Option<Arc<CertifiedKey>>>>);

impl ClientIdentity {
    /// Replaces the certificate and private key for new connections. Both must be in one PEM text.
    ///
    /// # Errors
    /// [`InvalidInput`](crate::ErrorKind::InvalidInput) if the text is not such a PEM, or
    /// [`Tls`](crate::ErrorKind::Tls) if the key does not match the certificate.
    pub fn renew(&self, pem: &Secret) -> Result<(), Error> {
        let renewed = crate::client_certificate::load(
            decode_pem(pem.expose().as_bytes()).as_bytes(),
            &*crypto_provider()?,
        )?;
        let mut current = self.0.write().unwrap_or_else(PoisonError::into_inner);
        *current = Some(Arc::new(renewed));
        Ok(())
    }

    fn current_key(&self) -> Option<Arc<CertifiedKey>> {
        let current = self.0.read();
        current.unwrap_or_else(PoisonError::into_inner).clone()
    }
}

impl ResolvesClientCert for ClientIdentity {
    fn resolve(&self, _: &[&[u8]], _: &[SignatureScheme]) -> Option<Arc<CertifiedKey>> {
        self.current_key()
    }

    fn has_certs(&self) -> bool {
        self.current_key().is_some()
    }
}

impl fmt::Debug for ClientIdentity {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let is_set = self.current_key().is_some();
        f.debug_tuple("ClientIdentity").field(&is_set).finish()
    }
}

/// Trusts the system CAs and the specified certificates.
#[cfg(feature = "reqwest")]
fn system_verifier(
    given: &[CertificateDer<'static>],
    provider: &Arc<CryptoProvider>,
) -> Result<Arc<dyn ServerCertVerifier>, Error> {
    let system = rustls_platform_verifier::Verifier::new_with_extra_roots(
        given.iter().cloned(),
        Arc::clone(provider),
    );
    let system = system.map_err(|error| match given {
        [] => setup_error(error).with_hint(
            "install the `ca-certificates` package, or pass the server's CA certificate",
        ),
        _ => setup_error(error),
    });
    Ok(Arc::new(system?))
}

#[cfg(not(feature = "reqwest"))]
fn system_verifier(
    _: &[CertificateDer<'static>],
    _: &Arc<CryptoProvider>,
) -> Result<Arc<dyn ServerCertVerifier>, Error> {
    Err(Error::new(
        ErrorKind::Tls,
        "a custom transport must provide its own TLS",
    ))
}

/// Loads the system CAs if the call overrides the environment variables that the default verifier reads.
fn per_call_system_roots() -> Option<Vec<CertificateDer<'static>>> {
    const CERT_FILE_VAR: &str = "SSL_CERT_FILE";
    const CERT_DIR_VAR: &str = "SSL_CERT_DIR";
    // macOS and Windows use a system trust store, and ignore these variables.
    let has_variables = cfg!(all(unix, not(target_vendor = "apple")));
    if !has_variables || environment::is_of_process(&[CERT_FILE_VAR, CERT_DIR_VAR]) {
        return None;
    }
    let folders = environment::variable(CERT_DIR_VAR).unwrap_or_default();
    let file = environment::variable(CERT_FILE_VAR).map(PathBuf::from);
    let named = std::env::split_paths(&folders).chain(file);
    let mut paths: Vec<_> = named.filter(|path| !path.as_os_str().is_empty()).collect();
    if paths.is_empty() {
        paths.extend(["/etc/ssl/certs", "/etc/pki/tls/certs"].map(PathBuf::from));
    }
    let readable = paths.iter().filter_map(|path| load_certificates(path).ok());
    Some(readable.flatten().collect())
}

/// Loads the CA certificates from a PEM file or a directory. Skips unparsable certificates, because bundles contain
/// obsolete ones.
fn load_certificates(path: &Path) -> std::io::Result<Vec<CertificateDer<'static>>> {
    let files = if path.is_dir() {
        let entries: std::io::Result<Vec<_>> = std::fs::read_dir(path)?.collect();
        let files = entries?.into_iter().map(|entry| entry.path());
        files.filter(|file| file.is_file()).collect()
    } else {
        vec![path.to_owned()]
    };
    let mut found = Vec::new();
    for file in files {
        let pem = crate::file::read(file)?;
        let readable = |certificate: &CertificateDer<'static>| {
            RootCertStore::empty().add(certificate.clone()).is_ok()
        };
        found.extend(
            CertificateDer::pem_slice_iter(decode_pem(&pem).as_bytes())
                .flatten()
                .filter(readable),
        );
    }
    Ok(found)
}

/// Returns the application's crypto provider, if it has installed one.
fn crypto_provider() -> Result<Arc<CryptoProvider>, Error> {
    let chosen = CryptoProvider::get_default().cloned();
    chosen
        .or_else(|| bundled_provider().map(Arc::new))
        .ok_or_else(|| {
            Error::new(ErrorKind::Tls, "no TLS crypto provider is available")
                .with_hint("install a rustls crypto provider, or enable the Cargo feature `ring` or `aws-lc-rs`")
        })
}

fn bundled_provider() -> Option<CryptoProvider> {
    #[cfg(feature = "ring")]
    return Some(rustls::crypto::ring::default_provider());
    #[cfg(all(feature = "aws-lc-rs", not(feature = "ring")))]
    return Some(rustls::crypto::aws_lc_rs::default_provider());
    #[cfg(not(any(feature = "ring", feature = "aws-lc-rs")))]
    None
}

fn setup_error(error: rustls::Error) -> Error {
    Error::new(ErrorKind::Tls, format!("cannot set up TLS: {error}"))
        .with_hint("check that each CA certificate is a complete X.509 certificate")
        .with_source(error)
}

/// The server certificates that the client accepts.
#[derive(Debug)]
enum TrustPolicy {
    AcceptAll,
    RejectAll,
    Verify {
        /// Certificates that are trusted directly, regardless of their issuer.
        given: Vec<CertificateDer<'static>>,
        /// Verifies all other certificates against the trusted CAs.
        authorities: Arc<dyn ServerCertVerifier>,
    },
}

#[derive(Debug)]
struct Verifier {
    trust: TrustPolicy,
    /// The name that the certificate must match. Default: the URL's host.
    expected: Option<ServerName<'static>>,
    provider: Arc<CryptoProvider>,
}

impl Verifier {
    /// Checks the validity period and the names of a directly trusted certificate.
    fn check_pinned(
        &self,
        certificate: &CertificateDer<'_>,
        name: &ServerName<'_>,
        now: UnixTime,
    ) -> Result<(), rustls::Error> {
        let certificate = ParsedCertificate::try_from(certificate)?;
        // Verification always fails with an empty root store, but it checks the validity period first.
        let checked = verify_server_cert_signed_by_trust_anchor(
            &certificate,
            &RootCertStore::empty(),
            &[],
            now,
            self.provider.signature_verification_algorithms.all,
        );
        match checked {
            Ok(()) | Err(rustls::Error::InvalidCertificate(CertificateError::UnknownIssuer)) => {}
            // Most tools mark a self-signed certificate as a CA.
            Err(rustls::Error::InvalidCertificate(CertificateError::Other(other)))
                if other.to_string() == "CaUsedAsEndEntity" => {}
            Err(error) => return Err(error),
        }
        verify_server_name(&certificate, name)
    }

    fn check_signature(
        &self,
        check: impl FnOnce(&WebPkiSupportedAlgorithms) -> Result<HandshakeSignatureValid, rustls::Error>,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        match self.trust {
            // Skip the check, because rustls cannot parse the key of some old certificates.
            TrustPolicy::AcceptAll => Ok(HandshakeSignatureValid::assertion()),
            _ => check(&self.provider.signature_verification_algorithms),
        }
    }
}

impl ServerCertVerifier for Verifier {
    fn verify_server_cert(
        &self,
        certificate: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        name: &ServerName<'_>,
        ocsp_response: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, rustls::Error> {
        let name = self.expected.as_ref().unwrap_or(name);
        match &self.trust {
            TrustPolicy::AcceptAll => {}
            TrustPolicy::RejectAll => return Err(CertificateError::UnknownIssuer.into()),
            TrustPolicy::Verify { given, .. } if given.contains(certificate) => {
                self.check_pinned(certificate, name, now)?;
            }
            TrustPolicy::Verify { authorities, .. } => {
                return authorities.verify_server_cert(
                    certificate,
                    intermediates,
                    name,
                    ocsp_response,
                    now,
                );
            }
        }
        Ok(ServerCertVerified::assertion())
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        self.check_signature(|algorithms| {
            verify_tls12_signature(message, certificate, signature, algorithms)
        })
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        self.check_signature(|algorithms| {
            verify_tls13_signature(message, certificate, signature, algorithms)
        })
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.provider
            .signature_verification_algorithms
            .supported_schemes()
    }
}
/// Decodes a PEM file. A comment in another encoding does no harm.
fn decode_pem(pem: &[u8]) -> Cow<'_, str> {
    encoding_rs::UTF_8.decode(pem).0
}
