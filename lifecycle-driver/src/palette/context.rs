//! The read-only context of the Palette back end, and the project that it is scoped to.

use lifecycle_core::{ClusterSpec, Policy, World, assume_machines, assume_machines_of_nodes};
use palette_client::MaasCredentials;
use sdk_transport::{Error, ErrorKind, Secret};

use super::store::gateway_cluster::GatewayValues;
use super::store::stored_forms::FoundForms;
use crate::Problem;
use crate::gate::{Consent, Permit, Proposal};
use crate::inventory::cache::MachineListCache;
use crate::maas_access::MaasAccess;
use crate::plan::digest::{CachedKey, DigestKey};
use crate::plan::endpoints::{Endpoints, normalize_url};
use crate::plan::preview::format_palette_project_scope;
use crate::reconcile::Reporter;
use crate::region::LocalClusters;
use crate::run_context::{RunContext, extends_run_context};
use crate::status::planning_input::EngineInput;

pub(crate) const SELECT_PROJECT_HINT: &str =
    "select a project with PALETTE_PROJECT or the Palette client's `project` setting";

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) enum Project {
    /// The scope of the client, whose project name may be unknown.
    #[default]
    ClientDefault,
    Named(String),
    None,
    /// Palette has these projects, and the user must choose one before anything is created.
    Ambiguous(Vec<String>),
}

impl Project {
    /// Returns the project name, or an empty string for the tenant scope.
    pub(crate) fn name(&self) -> Option<&str> {
        match self {
            Self::Named(name) => Some(name),
            Self::None => Some(""),
            Self::ClientDefault | Self::Ambiguous(_) => None,
        }
    }

    /// Returns text such as `in the project Default`.
    pub(crate) fn format_project_phrase(&self) -> Option<String> {
        self.name().map(format_palette_project_scope)
    }

    pub(crate) fn ambiguity_error(&self) -> Option<Error> {
        let Self::Ambiguous(names) = self else {
            return None;
        };
        let error = Error::new(ErrorKind::Scope, "no Palette project is selected")
            .with_evidence("projects", names.join(", "));
        Some(error.with_hint(SELECT_PROJECT_HINT))
    }
}

/// A profile version as it will be after a profile document is applied.
#[derive(Clone, Debug)]
pub(crate) struct PlannedProfile {
    pub(crate) profile: palette_client::ClusterProfile,
    pub(crate) variables: Vec<palette_client::ProfileVariable>,
}

#[derive(Clone, Debug)]
pub(crate) struct Context {
    pub(crate) run: RunContext,
    pub(crate) maas: MaasAccess,
    pub(crate) palette: palette_client::Client,
    pub(crate) project: Project,
    /// The other projects that have a cluster with the name that this project lacks.
    pub(crate) namesake_projects: Vec<String>,
    /// The MAAS URL, if it is known, and the API key for new cloud accounts.
    pub(crate) account: Option<(Option<String>, Secret)>,
    pub(crate) machine_cache: MachineListCache,
    /// The lists that the documents of a run share. They only serve to find that a cluster needs no change.
    pub(crate) run_machine_cache: Option<MachineListCache>,
    pub(crate) local_clusters: LocalClusters,
    /// The profiles that previews and checks treat as published.
    pub(crate) planned_profiles: Vec<PlannedProfile>,
    /// The profiles of the same set as their documents define them, with the passwords that Palette masks.
    pub(crate) written_profiles: Vec<palette_client::ClusterProfile>,
    pub(crate) stored_forms: FoundForms,
    pub(crate) digest_key: CachedKey,
    /// The UID of the listed cluster that the caller has passed in place of a name.
    pub(crate) listed_uid: Option<String>,
    /// From the gateway document of which the cluster document is a part.
    pub(crate) gateway_values: GatewayValues,
}

extends_run_context!(Context);

impl Context {
    pub(crate) fn new(maas: Option<maas_client::Client>, palette: palette_client::Client) -> Self {
        let clock = maas.as_ref().map(maas_client::Client::clock);
        let clock = clock.unwrap_or_else(|| palette.clock()).clone();
        Self {
            run: RunContext::new(clock, Policy::default()),
            maas: MaasAccess::new(maas),
            palette: palette.sending_whole_objects(),
            project: Project::default(),
            namesake_projects: Vec::new(),
            account: None,
            machine_cache: MachineListCache::default(),
            run_machine_cache: None,
            local_clusters: LocalClusters::default(),
            planned_profiles: Vec::new(),
            written_profiles: Vec::new(),
            listed_uid: None,
            gateway_values: GatewayValues::default(),
            digest_key: CachedKey::default(),
            stored_forms: FoundForms::default(),
        }
    }

    /// Returns the context for one operation, which lists its resource pools once and then follows MAAS events, and which
    /// keeps the versions that it selects.
    pub(crate) fn for_operation(&self) -> Self {
        let mut context = Self {
            machine_cache: MachineListCache::enabled(),
            planned_profiles: Vec::new(),
            stored_forms: FoundForms::default(),
            ..self.clone()
        };
        context.limits.versions.enable();
        context
    }

    /// Gives an error a way past it: a warning if the user ignores blockers, and otherwise a hint that names that option.
    pub(crate) fn overridable(&self, problem: Problem) -> Problem {
        if self.ignores_validation || !problem.is_error() {
            return problem.into_warning();
        }
        problem.waivable()
    }

    /// Returns a context that sends each read only once. Use it for one observation, and never for a write.
    pub(crate) fn reading_once(&self) -> Self {
        let responses = self.forecast.responses().unwrap_or_default();
        Self {
            maas: self
                .maas
                .map(|maas| maas.with_read_cache(responses.clone())),
            palette: self.palette.with_read_cache(responses),
            ..self.clone()
        }
    }

    /// Asks the gate, and reports what it could not check.
    pub(crate) fn admit(
        &self,
        proposal: Proposal,
        consent: Consent,
        report: &Reporter,
    ) -> Result<Permit, Error> {
        proposal.admit_and_warn(&self.limits, consent, report)
    }

    /// Returns the credentials for a new cloud account. `url` takes the place of the driver's URL.
    pub(crate) fn maas_credentials(&self, url: Option<&String>) -> Result<MaasCredentials, Error> {
        let account = self.account.as_ref();
        match account.and_then(|(endpoint, key)| Some((url.or(endpoint.as_ref())?, key))) {
            Some((endpoint, key)) => Ok(MaasCredentials::new(endpoint.clone(), key.clone())),
            None if self.maas.is_unknown() => {
                let error = self.maas.refuse(
                    "create the cloud account",
                    "the account stores a MAAS URL and API key",
                );
                Err(error.with_hint(
                    "use an existing cloud account, or provide the MAAS URL and API key",
                ))
            }
            None => Err(Error::invalid_input(
                "cannot create the cloud account without a MAAS API key",
            )
            .with_hint(
                "pass a MAAS API key to the driver, or create the cloud account in the Palette UI",
            )),
        }
    }

    pub(crate) fn endpoints(&self) -> Endpoints {
        Endpoints {
            palette: Some(normalize_url(self.palette.base_url())),
            project: self.project.name().map(str::to_owned),
            ..self
                .maas
                .client()
                .map(Endpoints::for_maas)
                .unwrap_or_default()
        }
    }

    /// Returns the key for the digests in saved plans, which is the tenant's UID.
    pub(crate) async fn digest_key(&self) -> Result<Option<DigestKey>, Error> {
        let read = async { Ok(DigestKey::new(&self.palette.whoami().await?.tenant_uid)) };
        self.digest_key.get_or_read(Box::pin(read)).await
    }

    pub(crate) fn build_planning_input(&self, parts: EngineInput<'_>) -> World {
        parts.into_planner_state(self.now_ms(), &self.policy)
    }

    /// Returns the engine's input for a change to `target`. Without MAAS, it has as many machines as the change needs.
    /// A node whose machine is hidden gets one that fits its pool.
    pub(crate) fn build_input_for_change(
        &self,
        parts: EngineInput<'_>,
        target: &ClusterSpec,
    ) -> World {
        let status = parts.status;
        let mut world = self.build_planning_input(parts);
        if self.maas.is_unknown() {
            assume_machines(&mut world, target);
        } else if let Some(status) = status {
            assume_machines_of_nodes(&mut world, target, &status.unknown_machines);
        }
        world
    }

    /// Switches to the tenant scope, which owns gateways and their clusters.
    pub(crate) fn for_tenant(&self) -> Self {
        Self {
            palette: self.palette.tenant(),
            ..self.clone()
        }
    }

    /// Switches to the project that a document names.
    pub(crate) fn in_project(&self, project: Option<&str>) -> Self {
        let mut context = self.clone();
        if let Some(name) = project.filter(|_| project != self.palette.project_name_or_uid()) {
            context.palette = self.palette.project(name);
            context.project = Project::default();
        }
        context
    }

    pub(crate) fn with_project(&self, project: Project) -> Self {
        Self {
            project,
            ..self.clone()
        }
    }

    pub(crate) fn with_project_scope(&self, uid: String, name: String) -> Self {
        Self {
            palette: self.palette.project(uid),
            ..self.with_project(Project::Named(name))
        }
    }

    pub(crate) fn without_project(&self) -> Self {
        Self {
            palette: self.palette.tenant(),
            ..self.with_project(Project::None)
        }
    }
}

pub(super) fn normalize_maas_endpoint(endpoint: &str) -> String {
    let endpoint = endpoint.trim().trim_end_matches('/');
    let root = endpoint.strip_suffix("/api/2.0").unwrap_or(endpoint);
    root.trim_end_matches('/').to_ascii_lowercase()
}

pub(super) fn is_same_url(one: &str, other: &str) -> bool {
    normalize_maas_endpoint(one) == normalize_maas_endpoint(other)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn equivalent_maas_endpoints_normalize_to_the_same_url() {
        for text in [
            "http://h:5240/MAAS",
            "http://H:5240/MAAS/",
            "http://h:5240/MAAS/api/2.0/",
        ] {
            assert_eq!(normalize_maas_endpoint(text), "http://h:5240/maas");
        }
        assert_ne!(
            normalize_maas_endpoint("http://h:5240/MAAS"),
            normalize_maas_endpoint("http://h:5241/MAAS")
        );
    }
}
