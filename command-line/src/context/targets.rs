//! Describes the endpoints that a command acts on, for headings and confirmation prompts.

use std::collections::BTreeSet;
use std::fmt::{self, Display, Formatter};

use lifecycle_driver::any::{AnyDocument, AnyDriver, AnyPreview};
use sdk_transport::Error;
use sdk_transport::text::into_one_line;
use url::Url;

use crate::context::backend::BackendArgs;
use crate::session::Session;

/// The display names of endpoints and projects, without credentials.
#[derive(Default)]
pub(crate) struct Targets {
    /// `MAAS http://maas:5240/MAAS`
    maas: BTreeSet<String>,
    /// `Palette https://api.spectrocloud.com`
    palette: BTreeSet<String>,
    /// `in the project Default`
    projects: BTreeSet<String>,
    /// `the management cluster https://10.0.0.1:6443`
    management: BTreeSet<String>,
}

impl Targets {
    /// Adds the endpoints that a driver uses.
    pub(crate) fn add(
        &mut self,
        session: &Session,
        backend: &BackendArgs,
        driver: &AnyDriver,
        document: Option<&AnyDocument>,
    ) -> Result<(), Error> {
        let servers = session.servers()?;
        let maas = servers.maas()?;
        self.maas
            .insert(format!("MAAS {}", display_url(maas.base_url())));
        match driver {
            AnyDriver::Pools(_) => {}
            AnyDriver::ClusterApi(_) => {
                self.management
                    .insert(backend.describe_management_cluster());
            }
            AnyDriver::Clusters(_) => {
                let gateway = document.and_then(|document| document.gateway().ok());
                let named =
                    gateway.and_then(|gateway| Url::parse(&gateway.palette.as_ref()?.url).ok());
                let url = match named {
                    Some(url) => url,
                    None => servers.palette()?.base_url().clone(),
                };
                self.palette
                    .insert(format!("Palette {}", display_url(&url)));
            }
        }
        Ok(())
    }

    /// Adds a Palette project, in the form `in the project Default`.
    pub(crate) fn add_project(&mut self, project: Option<String>) {
        self.projects.extend(project);
    }

    /// Adds the project of a previewed cluster.
    pub(crate) fn add_preview_project(&mut self, preview: &AnyPreview) {
        if let AnyPreview::ClusterPreview(preview) = preview {
            self.add_project(preview.place());
        }
    }

    /// Returns the project if exactly one is known.
    pub(crate) fn project(&self) -> Option<&String> {
        self.projects.first().filter(|_| self.projects.len() == 1)
    }

    /// Removes the project from a preview if [`Targets::heading`] already names it.
    pub(crate) fn omit_shared_project(&self, preview: &mut AnyPreview) {
        if let (Some(_), AnyPreview::ClusterPreview(preview)) = (self.project(), preview) {
            preview.project = None;
        }
    }

    /// `On MAAS http://maas:5240/MAAS:`
    pub(crate) fn heading(&self) -> String {
        format!("On {}:", self.describe())
    }

    fn describe(&self) -> String {
        let project = self.project().map(|project| format!(" {project}"));
        let project = project.unwrap_or_default();
        let palette = self
            .palette
            .iter()
            .map(|endpoint| format!("{endpoint}{project}"));
        let servers = self.maas.iter().cloned().chain(palette);
        let mut servers: Vec<String> = servers.chain(self.management.iter().cloned()).collect();
        let last = servers.pop().unwrap_or_default();
        into_one_line(match &*servers {
            [] => last,
            first => format!("{} and {last}", first.join(", ")),
        })
    }
}

/// `on MAAS http://maas:5240/MAAS`
impl Display for Targets {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        write!(f, "on {}", self.describe())
    }
}

/// Formats a URL without credentials, query or API path.
pub(crate) fn display_url(url: &Url) -> String {
    let path = url.path().trim_end_matches('/');
    let path = path.strip_suffix("/api/2.0").unwrap_or(path);
    format!("{}{path}", url.origin().ascii_serialization())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn displayed_urls_omit_credentials() {
        for (url, shown) in [
            (
                "http://eve:pass@maas:5240/MAAS/api/2.0/",
                "http://maas:5240/MAAS",
            ),
            (
                "https://key@palette.lab/?key=secret#key",
                "https://palette.lab",
            ),
        ] {
            assert_eq!(display_url(&Url::parse(url).unwrap()), shown);
        }
    }
}
