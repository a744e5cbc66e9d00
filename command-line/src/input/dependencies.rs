//! Accounts for gateways that the same command installs before their clusters.

use std::collections::BTreeSet;

use lifecycle_core::{Code, Severity};
use lifecycle_driver::any::{AnyDocument, AnyPreview, Described};
use lifecycle_driver::{CheckOutcome, Preflight, Problem};

/// The names of the gateways that have a document in this run.
pub(crate) struct GatewaysInRun(BTreeSet<String>);

impl GatewaysInRun {
    pub(crate) fn new(documents: &[AnyDocument]) -> Self {
        let gateways = documents
            .iter()
            .filter(|document| document.gateway().is_ok());
        Self(
            gateways
                .map(|document| document.name().to_owned())
                .collect(),
        )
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
        let comes_first = gateway.is_some_and(|gateway| self.0.contains(gateway));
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
