//! The MAAS version.

use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use jiff::Timestamp;
use sdk_transport::{
    Error,
    definition::{calls, model},
};

use crate::Client;
use crate::compatibility::{Feature, ServerVersion};

/// The version and capabilities of a MAAS server.
#[model]
pub struct Version {
    /// The MAAS version, such as `3.7.3`.
    pub version: String,
    /// Additional version information, such as the build.
    pub subversion: String,
    /// The names of the capabilities that this MAAS server supports.
    pub capabilities: Vec<String>,
}

impl Version {
    /// Returns the major and minor version, such as `(3, 7)`, or `None` if the version cannot be parsed.
    pub fn major_minor(&self) -> Option<(u32, u32)> {
        ServerVersion::parse(&self.version).major_minor()
    }
}

/// A client can outlive an upgrade of MAAS.
const VERSION_TTL: Duration = Duration::from_secs(3600);

/// The version of the server, and when it was read.
pub(crate) type VersionCache = Mutex<Option<(Timestamp, ServerVersion)>>;

impl Client {
    /// Returns the cached version of the server. Fails only if a later attempt could succeed.
    #[doc(hidden)]
    pub async fn server_version(&self) -> Result<ServerVersion, Error> {
        let cache = || {
            self.version_cache()
                .lock()
                .unwrap_or_else(PoisonError::into_inner)
        };
        let cached = *cache();
        if let Some((read_at, version)) = cached
            && self.clock().since(read_at) < VERSION_TTL
        {
            return Ok(version);
        }

        // Boxed because of recursion: the version request also goes through `prepare_call`.
        let version = match Box::pin(self.version()).await {
            Ok(response) => ServerVersion::parse(&response.version),
            Err(error)
                if error.is_retryable() || error.status().is_some_and(|status| status >= 500) =>
            {
                return cached.map(|(_, version)| version).ok_or(error);
            }
            Err(_) => ServerVersion::default(),
        };
        *cache() = Some((self.clock().now(), version));
        Ok(version)
    }

    /// Returns whether the server has a feature.
    #[doc(hidden)]
    pub async fn has_feature(&self, feature: Feature) -> Result<bool, Error> {
        Ok(self.server_version().await?.has(feature))
    }
}

#[calls(noun = "version")]
impl Client {
    /// Gets the MAAS version. The request is anonymous, so it works even with an invalid API key.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) or [`Redirected`](crate::ErrorKind::Redirected) if the URL does not
    /// point to a MAAS API.
    #[get("version/", anonymous, called = "get")]
    pub async fn version(&self) -> Result<Version, Error>;
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn major_and_minor_are_parsed_from_version() {
        let of = |text: &str| {
            Version {
                version: text.into(),
                ..Version::default()
            }
            .major_minor()
        };
        assert_eq!(of("3.7.3"), Some((3, 7)));
        assert_eq!(of("3.8.0~alpha1"), Some((3, 8)));
        assert_eq!(of("nightly"), None);
    }
}
