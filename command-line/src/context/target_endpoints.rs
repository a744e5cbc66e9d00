//! Describes the endpoints that a command acts on, for headings and confirmation prompts.

use std::collections::BTreeSet;
use std::fmt::{self, Display, Formatter};

use lifecycle_driver::any::{AnyDocument, AnyDriver};
use sdk_transport::Error;
use sdk_transport::text::into_one_line;
use url::Url;

use crate::context::driver_selection::BackendArgs;
use crate::invocation::Invocation;

/// The display names of endpoints and projects, without credentials.
#[derive(Default)]
pub(crate) struct TargetEndpoints {
    /// `MAAS http://maas:5240/MAAS`
    maas: BTreeSet<String>,
    /// `Palette https://api.spectrocloud.com`
    palette: BTreeSet<String>,
    /// `in the project Default`
    projects: BTreeSet<String>,
    /// `the management cluster https://10.0.0.1:6443, namespace default`
    management: BTreeSet<String>,
}

impl TargetEndpoints {
    /// Adds the endpoints that a driver uses.
    pub(crate) fn add_driver_endpoints(
        &mut self,
        invocation: &Invocation,
        backend: &BackendArgs,
        driver: &AnyDriver,
        document: Option<&AnyDocument>,
    ) -> Result<(), Error> {
        let servers = invocation.resolve_api_config()?;
        if let Ok(maas) = servers.maas_client() {
            let url = format_url_without_credentials(maas.base_url());
            self.maas.insert(format!("MAAS {url}"));
        }

        match driver {
            AnyDriver::Pools(_) => {}
            AnyDriver::ClusterApi(driver) => {
                self.management.insert(format!(
                    "{}, namespace {}",
                    backend.describe_management_cluster(),
                    driver.namespace()
                ));
            }
            AnyDriver::Clusters(_) => {
                let gateway = document.and_then(|document| document.gateway().ok());
                let named =
                    gateway.and_then(|gateway| Url::parse(&gateway.palette.as_ref()?.url).ok());
                let url = match named {
                    Some(url) => url,
                    None => servers.palette_client()?.base_url().clone(),
                };
                self.palette
                    .insert(format!("Palette {}", format_url_without_credentials(&url)));
            }
        }
        Ok(())
    }

    /// Adds a Palette project, in the form `in the project Default`.
    pub(crate) fn add_palette_project(&mut self, project: Option<String>) {
        self.projects.extend(project);
    }

    /// Returns the project if exactly one is known.
    fn palette_project_if_only_one(&self) -> Option<&String> {
        match self.projects.len() {
            1 => self.projects.first(),
            _ => None,
        }
    }

    /// Returns the name of each endpoint, in the order in which plans show them.
    pub(crate) fn names(&self) -> Vec<String> {
        let names = self
            .palette
            .iter()
            .chain(&self.management)
            .chain(&self.maas);
        names.cloned().collect()
    }

    /// Formats the heading that a plan has, such as `Machine pools lab (MAAS http://maas:5240/MAAS)`.
    pub(crate) fn format_heading(&self, kind: &str, name: &str) -> String {
        let mut endpoints = self.names();
        if let (Some(palette), Some(project)) =
            (endpoints.first_mut(), self.palette_project_if_only_one())
        {
            *palette = format!("{palette}, {}", project.trim_start_matches("in the "));
        }
        into_one_line(format!("{kind} {name} ({})", endpoints.join("; ")))
    }

    fn describe_endpoints(&self) -> String {
        let projects = self.projects.iter().map(|project| format!(" {project}"));
        let project = projects.collect::<Vec<_>>().join(" and");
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
impl Display for TargetEndpoints {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        write!(f, "on {}", self.describe_endpoints())
    }
}

/// Formats a URL without credentials, query or API path.
pub(crate) fn format_url_without_credentials(url: &Url) -> String {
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
            assert_eq!(
                format_url_without_credentials(&Url::parse(url).unwrap()),
                shown
            );
        }
    }
}
