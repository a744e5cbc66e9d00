//! Cluster kubeconfigs, which are treated as secrets.

use std::fmt;

use base64::{Engine, engine::general_purpose::STANDARD};
use bytes::Bytes;
use sdk_transport::{
    Error, Secret,
    definition::{Answer, Answered, Described, Type, calls},
};

use crate::cluster::ClusterHandle;
use crate::failure::is_unknown_route;

/// A kubeconfig file. Prints as `***`; use [`Kubeconfig::expose`] to read it.
#[derive(Clone, PartialEq, Eq)]
pub struct Kubeconfig(Secret);

impl Kubeconfig {
    /// Creates a kubeconfig from its YAML text.
    #[must_use]
    pub fn new(text: impl Into<Secret>) -> Self {
        Self(text.into())
    }

    /// Returns the YAML text. It contains credentials for the cluster, so do not log it.
    pub fn expose(&self) -> &str {
        self.0.expose()
    }

    /// Parses a response body, which is either plain text or base64.
    fn from_response(body: &[u8]) -> Result<Self, Error> {
        let text = std::str::from_utf8(body).map_err(|error| {
            Error::decode("the kubeconfig is not valid UTF-8").with_source(error)
        })?;
        let text = text.trim();
        if text.is_empty() {
            return Err(Error::decode("the kubeconfig is empty"));
        }
        let decoded = (!text.contains([':', '\n']))
            .then(|| STANDARD.decode(text.trim_matches('"')).ok())
            .flatten()
            .and_then(|bytes| String::from_utf8(bytes).ok());
        Ok(Self(Secret::new(
            decoded.unwrap_or_else(|| text.to_owned()),
        )))
    }
}

impl fmt::Debug for Kubeconfig {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl fmt::Display for Kubeconfig {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.0, f)
    }
}

impl Answered for Kubeconfig {
    fn answer(self) -> Result<Answer, Error> {
        self.0.answer()
    }
}

impl Described for Kubeconfig {
    const TYPE: Type = Type::Secret;
}

#[calls(noun = "kubeconfig")]
impl ClusterHandle {
    /// Downloads the cluster's admin kubeconfig.
    ///
    /// Calls `GET /v1/spectroclusters/{uid}/assets/adminKubeconfig`.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) until the overview's `has_kube_config` is true.
    /// [`Forbidden`](crate::ErrorKind::Forbidden) without `cluster.adminKubeconfigDownload`, which editors and viewers lack.
    pub async fn admin_kubeconfig(&self) -> Result<Kubeconfig, Error> {
        let file = self.admin_file().await;
        Kubeconfig::from_response(&file.map_err(|error| self.explain_admin_denial(error))?)
    }

    #[get("/v1/spectroclusters/{uid}/assets/adminKubeconfig", called = "admin")]
    async fn admin_file(&self) -> Result<Bytes, Error>;

    /// Downloads the cluster's client kubeconfig, which may require users to log in.
    ///
    /// Calls `GET /v1/spectroclusters/{uid}/assets/kubeconfigclient`.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) until the overview's `has_kube_config_client` is true.
    pub async fn client_kubeconfig(&self) -> Result<Kubeconfig, Error> {
        Kubeconfig::from_response(&self.client_file().await?)
    }

    #[get("/v1/spectroclusters/{uid}/assets/kubeconfigclient", called = "client")]
    async fn client_file(&self) -> Result<Bytes, Error>;

    /// Downloads the cluster's default kubeconfig. It requires a login if the cluster's packs configure one.
    ///
    /// Calls `GET /v1/spectroclusters/{uid}/assets/kubeconfig`. Palette 4.10 lacks that route, and returns
    /// [`ClusterHandle::client_kubeconfig`] or, for a cluster without one, [`ClusterHandle::admin_kubeconfig`].
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) until the overview's `has_kube_config` is true.
    pub async fn kubeconfig(&self) -> Result<Kubeconfig, Error> {
        match self.file().await {
            Err(error) if is_unknown_route(&error) => match self.client_kubeconfig().await {
                Err(error) if error.kind() == crate::ErrorKind::NotFound => {
                    self.admin_kubeconfig().await
                }
                result => result,
            },
            file => Kubeconfig::from_response(&file?),
        }
    }

    #[get("/v1/spectroclusters/{uid}/assets/kubeconfig", called = "get")]
    async fn file(&self) -> Result<Bytes, Error>;

    /// Downloads an admin kubeconfig that uses a token instead of a client certificate.
    ///
    /// Calls `GET /v1/spectroclusters/{uid}/assets/adminTokenKubeconfig`.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) until the overview's `has_kube_config` is true.
    pub async fn token_kubeconfig(&self) -> Result<Kubeconfig, Error> {
        let file = self.token_file().await;
        Kubeconfig::from_response(&file.map_err(|error| self.explain_admin_denial(error))?)
    }

    #[get(
        "/v1/spectroclusters/{uid}/assets/adminTokenKubeconfig",
        called = "token"
    )]
    async fn token_file(&self) -> Result<Bytes, Error>;
}

impl ClusterHandle {
    fn explain_admin_denial(&self, error: Error) -> Error {
        if error.kind() != crate::ErrorKind::Forbidden {
            return error;
        }
        error.with_hint(sdk_transport::message![
            "get the permission `cluster.adminKubeconfigDownload`, which editors and viewers lack, or download the OIDC kubeconfig with ",
            self.uid.suggest(sdk_transport::Suggestion::ClusterCall("client_kubeconfig"))
        ])
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn plain_and_base64_kubeconfigs_are_decoded_and_redacted() {
        let plain = "apiVersion: v1\nkind: Config\n";
        for body in [
            plain.to_owned(),
            STANDARD.encode(plain),
            format!("\"{}\"", STANDARD.encode(plain)),
        ] {
            let config = Kubeconfig::from_response(body.as_bytes()).unwrap();
            assert_eq!(config.expose().trim(), plain.trim());
            assert_eq!(format!("{config:?} {config}"), "*** ***");
        }
        assert!(Kubeconfig::from_response(b" ").is_err());
    }
}
