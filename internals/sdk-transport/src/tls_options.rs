//! Which servers are trusted, and what the client shows them.

use std::{fmt, path::Path};

use crate::{Error, Secret};

/// How servers prove who they are, and how the client does. By default the web's usual authorities are trusted.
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
    /// The defaults.
    pub fn new() -> Self {
        Self::default()
    }

    /// Trusts the authorities in this PEM text, beside the usual ones.
    ///
    /// A server's own certificate will do as well, such as one that is signed by itself: then exactly this one is accepted,
    /// for the names and the time that it is made for.
    #[must_use]
    pub fn ca_pem(mut self, pem: impl Into<Vec<u8>>) -> Self {
        self.ca_pem.push(pem.into());
        self
    }

    /// Trusts the authorities in this PEM file, beside the usual ones; see [`TlsOptions::ca_pem`].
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

    /// Trusts the authorities in the PEM file, or in the folder of such files, that an environment variable names, beside the usual ones: the
    /// first of these that is set. It counts for HTTPS only, and not beside [`TlsOptions::only_these_ca`].
    #[must_use]
    pub fn ca_variables(mut self, names: &'static [&'static str]) -> Self {
        self.ca_variables = names;
        self
    }

    /// Trusts only the authorities and certificates given here, not the usual ones.
    #[must_use]
    pub fn only_these_ca(mut self) -> Self {
        self.only_these_ca = true;
        self
    }

    /// Presents this certificate and private key (PEM, both in one text) to the server.
    #[must_use]
    pub fn client_identity_pem(mut self, pem: impl Into<Secret>) -> Self {
        self.identity = Identity::Pem(pem.into());
        self
    }

    /// Presents what this identity holds when a connection begins.
    #[cfg(feature = "client")]
    #[must_use]
    pub fn client_identity(mut self, identity: crate::ClientIdentity) -> Self {
        self.identity = Identity::Renewed(identity);
        self
    }

    /// Expects this name in the server's certificate instead of the URL's host, and asks the server for it.
    ///
    /// Through a proxy the certificate is checked alike, but the server is asked for the URL's host (SNI).
    #[must_use]
    pub fn server_name(mut self, name: impl Into<String>) -> Self {
        self.server_name = Some(name.into());
        self
    }

    /// Accepts any certificate from anybody. Whoever sits on the path reads the API key; use [`TlsOptions::ca_pem`].
    #[must_use]
    pub fn danger_accept_any_certificate(mut self) -> Self {
        self.accept_any_certificate = true;
        self
    }
}

/// What the client shows a server that asks who it is.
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
