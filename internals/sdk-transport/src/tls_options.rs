//! TLS settings: trusted CAs and the client certificate.

use std::{fmt, path::Path};

use crate::{Error, Secret};

/// TLS settings: the CAs to trust and the client certificate to present. By default, the standard public CAs are
/// trusted.
#[derive(Clone, Default)]
pub struct TlsOptions {
    pub(crate) ca_pem: Vec<Vec<u8>>,
    pub(crate) ca_variables: &'static [&'static str],
    pub(crate) only_these_ca: bool,
    pub(crate) identity: Identity,
    pub(crate) server_name: Option<String>,
    pub(crate) accept_any_certificate: bool,
}

impl TlsOptions {
    /// Returns the default TLS options.
    pub fn new() -> Self {
        Self::default()
    }

    /// Trusts the CA certificates in this PEM text, in addition to the default CAs.
    ///
    /// You can also pass the server's own certificate, such as a self-signed certificate. Exactly that certificate is
    /// then accepted, for its names and within its validity period.
    #[must_use]
    pub fn ca_pem(mut self, pem: impl Into<Vec<u8>>) -> Self {
        self.ca_pem.push(pem.into());
        self
    }

    /// Trusts the CA certificates in this PEM file, in addition to the default CAs. See [`TlsOptions::ca_pem`].
    ///
    /// # Errors
    /// [`InvalidInput`](crate::ErrorKind::InvalidInput) if the file cannot be read.
    pub fn ca_file(self, path: impl AsRef<Path>) -> Result<Self, Error> {
        let path = path.as_ref();
        let pem = crate::file::read(path).map_err(|error| {
            Error::invalid_input(format!(
                "cannot read the CA file {}: {error}",
                path.display()
            ))
            .with_source(error)
        })?;
        Ok(self.ca_pem(pem))
    }

    /// Trusts the CA bundle that an environment variable points to, in addition to the default CAs.
    ///
    /// The first of these variables that is set is used. It can point to a PEM file or a directory of PEM files. It
    /// applies only to HTTPS, and is ignored with [`TlsOptions::only_these_ca`].
    #[must_use]
    pub fn ca_variables(mut self, names: &'static [&'static str]) -> Self {
        self.ca_variables = names;
        self
    }

    /// Trusts only the CAs and certificates in these options, not the default CAs.
    #[must_use]
    pub fn only_these_ca(mut self) -> Self {
        self.only_these_ca = true;
        self
    }

    /// Sets the client certificate and private key for mutual TLS. Both must be in one PEM text.
    #[must_use]
    pub fn client_identity_pem(mut self, pem: impl Into<Secret>) -> Self {
        self.identity = Identity::Pem(pem.into());
        self
    }

    /// Sets a renewable client certificate. Each new connection presents the identity's current certificate.
    #[cfg(feature = "client")]
    #[must_use]
    pub fn client_identity(mut self, identity: crate::ClientIdentity) -> Self {
        self.identity = Identity::Renewed(identity);
        self
    }

    /// Sets the name to verify in the server's certificate and to send as SNI, instead of the host in the URL.
    ///
    /// Through a proxy, the certificate is still verified against this name, but SNI uses the host in the URL.
    #[must_use]
    pub fn server_name(mut self, name: impl Into<String>) -> Self {
        self.server_name = Some(name.into());
        self
    }

    /// Disables certificate verification. Anyone who can intercept the connection can then read the API key. Prefer
    /// [`TlsOptions::ca_pem`].
    #[must_use]
    pub fn danger_accept_any_certificate(mut self) -> Self {
        self.accept_any_certificate = true;
        self
    }
}

/// The client certificate for mutual TLS.
#[derive(Clone, Debug, Default)]
pub(crate) enum Identity {
    #[default]
    None,
    /// A certificate and its private key.
    Pem(Secret),
    #[cfg(feature = "client")]
    Renewed(crate::ClientIdentity),
}

impl fmt::Debug for TlsOptions {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("TlsOptions")
            .field("ca_pem", &self.ca_pem.len())
            .field("only_these_ca", &self.only_these_ca)
            .field("client_identity", &self.identity)
            .field("server_name", &self.server_name)
            .field("accept_any_certificate", &self.accept_any_certificate)
            .finish()
    }
}
