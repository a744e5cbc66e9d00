//! What differs between a cluster in Palette and what a document wants of it, and the calls that change it. Pure.

use std::collections::BTreeSet;

use lifecycle_core::Code;
use lifecycle_core::spec::{ClusterDocument, ClusterProfile as ProfileDocument};
use palette_client::{ClusterProfile, RepaveReason};

use super::changes::{Changes, Earlier, Replaces};
use super::clusters::Present;
use super::gateway::is_gateway;
use super::part::call::Call;
use super::part::compared::Compared;
use super::part::metadata::not_for_palette;
use super::part::pack::kubernetes_version;
use super::part::sources::Sources;
use super::part::{features, is_of_gateways, pools, profile};
use super::preflight::packs;
use crate::plan::diff::diff_fields;
use crate::{Change, Edit, Problem};

impl Changes {
    /// What has to be done so that the cluster becomes what `document` describes.
    pub(crate) fn between(sources: &Sources<'_>, document: &ClusterDocument) -> Self {
        let present = sources.present;
        let faults = document.check().into_iter().map(Problem::from);
        let skipping = |pools: &mut dyn Iterator<Item = pools::PoolShape>| -> BTreeSet<String> {
            let skipping = pools.filter(|pool| pool.skip_update);
            skipping.map(|pool| pool.name.clone()).collect()
        };
        let mut all = Self {
            problems: faults
                .filter(Problem::is_error)
                .chain(not_for_palette(document.managed_by))
                .chain(sources.details.unread.iter().cloned())
                .collect(),
            control_plane: document.control_plane.name.clone(),
            skip_now: skipping(&mut present.pools.iter().map(pools::of_palette)),
            skip_then: skipping(&mut pools::of_document(document).into_iter()),
            ..Self::default()
        };
        let described = sources.describe(document);
        let mut now = serde_json::to_value(&described).unwrap_or_default();
        now["features"] = features::describe(sources);
        let wanted = serde_json::to_value(document).unwrap_or_default();
        let mut carried_out = Vec::new();
        for field in diff_fields(&now, &wanted) {
            let is_mentioned = !is_gateway(document) || is_of_gateways(&field.path);
            if sources.details.is_unread(&field.path) || !is_mentioned {
                continue;
            }
            match Edit::of(&field.path) {
                Some(Edit::CarriedOut) => carried_out.push(field),
                Some(Edit::OnlyRead(why)) => all.problems.push(field.no_effect_warning(why)),
                Some(Edit::Refused(_)) | None => all.refuse(&field.path, &field.to_string()),
            }
        }
        Compared::new(sources, &described, document, carried_out).tell(&mut all);
        if present.is_paused && !all.steps.is_empty() {
            let message = format!("Palette leaves {} alone: it is paused", present.name);
            let hint = "take that back first, with `set_paused()` of the cluster";
            all.problems
                .push(Problem::new(Code::Unsupported, "", message).hint(hint));
        }
        all
    }

    /// Takes in why Palette waits for an approval. `wanted` is what the document says of the profile.
    pub(crate) fn wait_for(
        &mut self,
        reasons: &[RepaveReason],
        wanted: Option<&ProfileDocument>,
        profile: Option<&ClusterProfile>,
    ) {
        let (replaces, version) = profile::waiting(reasons);
        self.approved_version = version;
        self.earlier = Earlier::Waits(replaces);
        let exchange = self.steps.iter_mut().find(|it| it.call == Call::Profile);
        if let Some(step) = exchange
            && profile::takes_back(reasons, wanted, profile)
        {
            step.replaces = Replaces::Nothing;
            if let Change::Profile { replaces_nodes, .. } = &mut step.change {
                *replaces_nodes = false;
            }
            self.earlier = Earlier::TakenBack;
            // Then nothing waits any more, and the others can be sent.
            self.steps.sort_by_key(|step| step.call != Call::Profile);
        }
    }

    /// Refuses a profile with an older Kubernetes than the cluster has: Palette never goes back, and would say so only when half is sent.
    pub(crate) fn no_way_back(
        &mut self,
        present: &Present,
        document: Option<&ProfileDocument>,
        profile: Option<&ClusterProfile>,
    ) {
        let running = self
            .approved_version
            .or_else(|| present.kubernetes_version());
        let wanted = profile.map(packs).and_then(kubernetes_version);
        let (Some(running), Some(wanted)) = (running, wanted) else {
            return;
        };
        if (wanted.major, wanted.minor) >= (running.major, running.minor) {
            return;
        }
        let message =
            format!("the cluster has Kubernetes {running} and cannot go back to {wanted}");
        let hint =
            format!("name a version of the profile with Kubernetes {running} or a later one");
        // Advice to write down the older version would not help either.
        self.problems
            .retain(|problem| problem.path != "/kubernetes_version");
        let place = match document {
            Some(document) if document.uid.is_some() => "/cluster_profile/uid",
            Some(document) if document.version.is_some() => "/cluster_profile/version",
            _ => "/cluster_profile",
        };
        let problem = Problem::new(Code::Downgrade, place, message);
        self.problems.push(problem.hint(hint));
    }
}
