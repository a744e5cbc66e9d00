//! Accounts for the gateways and cluster profiles that the same command applies before their clusters.

use std::collections::BTreeSet;

use lifecycle_core::{Code, Severity};
use lifecycle_driver::any::{AnyDocument, AnyDriver, AnyPreview, Described, PlannedProfiles};
use lifecycle_driver::{CheckOutcome, Preflight, Problem};
use sdk_transport::Error;

use crate::invocation::Invocation;

/// What the other documents of this run provide to its clusters.
#[derive(Default)]
pub(crate) struct Dependencies {
    gateways: BTreeSet<String>,
    pub(crate) profiles: PlannedProfiles,
}

/// Returns whether `cluster` names the profile that `profile` describes, in any version.
pub(crate) fn uses_profile(cluster: &AnyDocument, profile: &AnyDocument) -> bool {
    let (Described::Cluster(cluster), Described::Profile(profile)) =
        (&cluster.described, &profile.described)
    else {
        return false;
    };
    let main = cluster
        .cluster_profile
        .iter()
        .filter_map(|it| it.name.as_ref());
    main.chain(cluster.addon_profiles.iter().map(|it| &it.name))
        .any(|name| *name == profile.name)
}

impl Dependencies {
    pub(crate) async fn plan(
        invocation: &Invocation,
        documents: &[AnyDocument],
    ) -> Result<Self, Error> {
        let mut dependencies = Self::default();
        for document in documents {
            if document.gateway().is_ok() {
                dependencies.gateways.insert(document.name().to_owned());
            } else if documents.iter().any(|it| uses_profile(it, document)) {
                let driver = AnyDriver::Clusters(Box::new(
                    invocation.resolve_api_config()?.palette_driver()?,
                ));
                dependencies.profiles.add(&driver, document).await;
            }
        }
        Ok(dependencies)
    }

    /// Turns a missing or unhealthy gateway into a warning if the gateway is applied first. Returns whether it did.
    fn downgrade_gateway_error_to_warning(
        &self,
        document: &AnyDocument,
        problem: &mut Problem,
    ) -> bool {
        let Described::Cluster(cluster) = &document.described else {
            return false;
        };
        let gateway = cluster
            .cloud_account
            .as_ref()
            .map(|account| &account.gateway);
        let comes_first = gateway.is_some_and(|gateway| self.gateways.contains(gateway));
        let codes = [Code::PcgMissing, Code::PcgUnhealthy].map(Code::as_str);
        let is_downgraded = comes_first && codes.contains(&&*problem.code);
        if is_downgraded {
            problem.severity = Severity::Warning;
            "no action is needed: this command applies the gateway's document first"
                .clone_into(&mut problem.hint);
        }
        is_downgraded
    }

    pub(crate) fn downgrade_preflight_gateway_errors(
        &self,
        document: &AnyDocument,
        mut preflight: Preflight,
    ) -> Preflight {
        for check in &mut preflight.checks {
            let mut problems = check.problems.iter_mut();
            if problems.any(|problem| self.downgrade_gateway_error_to_warning(document, problem)) {
                check.outcome = CheckOutcome::Warned;
            }
        }
        let is_ok = !preflight.problems().any(Problem::is_error);
        preflight.ok = is_ok;
        preflight
    }

    pub(crate) fn downgrade_preview_gateway_blockers(
        &self,
        document: &AnyDocument,
        preview: AnyPreview,
    ) -> AnyPreview {
        let AnyPreview::ClusterPreview(mut preview) = preview else {
            return preview;
        };
        let blockers = std::mem::take(&mut preview.blockers);
        for mut blocker in blockers {
            if self.downgrade_gateway_error_to_warning(document, &mut blocker) {
                preview.warnings.push(blocker);
            } else {
                preview.blockers.push(blocker);
            }
        }
        preview.feasible = preview.blockers.is_empty();
        AnyPreview::ClusterPreview(preview)
    }
}
