//! The servers that a saved plan is valid for.

use call_definitions::data;

/// The endpoints that a saved plan is valid for.
#[data(Default, Eq)]
pub struct Endpoints {
    /// The MAAS URL. Empty if the plan was made without MAAS.
    pub maas: String,
    /// The Palette URL.
    pub palette: Option<String>,
    /// The Palette project. Empty for the tenant scope.
    pub project: Option<String>,
    /// The UID of the `kube-system` namespace of the Cluster API management cluster.
    pub management_cluster: Option<String>,
}

impl Endpoints {
    /// Returns whether the plan was made with Palette alone.
    pub(crate) const fn lacks_maas(&self) -> bool {
        self.palette.is_some() && self.maas.is_empty()
    }

    pub(crate) fn for_maas(maas: &maas_client::Client) -> Self {
        Self {
            maas: normalize_url(maas.base_url()),
            ..Self::default()
        }
    }
}

/// Removes credentials and trailing slashes, so that equivalent URLs compare equal.
pub(crate) fn normalize_url(url: &url::Url) -> String {
    let mut url = url.clone();
    // Neither call fails for a base URL.
    let _ = (url.set_username(""), url.set_password(None));
    url.as_str().trim_end_matches('/').to_owned()
}
