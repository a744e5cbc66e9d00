//! Promise 6: an applied cluster or gateway matches its document, and nothing is leaked.

use serde_json::Value;
use testbed::palette::ClusterSummary;

use super::Checker;
use super::outcomes::is_settled;
use super::profiles::{find_missing_override, find_unnamed_override, profile_in};
use super::wanted::wanted_settings;
use crate::checks::{Check, Verdict};
use crate::clusters::documents::{INFRA_PROFILE, Subject};
use crate::differences::entries;
use crate::exemptions::Exemption;

pub(super) fn control_plane_name(settings: &Value) -> &str {
    let mut pools = entries(&settings["pools"]);
    pools
        .find(|(_, it)| it["config"]["isControlPlane"] == true)
        .unwrap()
        .0
}

pub(crate) fn control_plane_of(cluster: &ClusterSummary) -> &Value {
    &cluster.settings["pools"][control_plane_name(&cluster.settings)]
}

fn find_wrong_pack(cluster: &ClusterSummary, document: &Value) -> Option<String> {
    entries(&cluster.settings["profiles"]).find_map(|(profile, stored)| {
        entries(&stored["packs"]).find_map(|(name, pack)| {
            let line = find_missing_override(name, pack, profile_in(document, profile))?;
            Some(format!("pack {name} lacks `{line}`"))
        })
    })
}

/// Returns an override of the cluster profile that the document lacks. An add-on keeps the values that it omits.
fn find_removed_override(cluster: &ClusterSummary, document: &Value) -> Option<String> {
    let packs = &cluster.settings["profiles"][INFRA_PROFILE]["packs"];
    entries(packs).find_map(|(name, pack)| {
        let line = find_unnamed_override(name, pack, profile_in(document, INFRA_PROFILE))?;
        Some(format!("pack {name} still has `{line}`"))
    })
}

impl Checker {
    pub(crate) fn check_last_plan_was_empty(&self) {
        self.trace.record(match &self.last_plan {
            Some(plan) => {
                let is_empty = plan.feasible && plan.changes.is_empty() && plan.replaces.is_empty();
                Check::NextPlanIsEmpty.requires(is_empty, || plan)
            }
            None => Check::Converges.fails("Palette is still working"),
        });
    }

    /// Compares every setting that a document names, or has to remove, with what Palette stores.
    pub(crate) fn check_matches(
        &self,
        subject: Subject,
        document: &Value,
        is_new: bool,
        prunes: bool,
    ) -> Vec<Verdict> {
        let Some(cluster) = self.cluster(subject) else {
            return vec![
                Check::MatchesDocument.fails(format_args!("{} does not exist", subject.name())),
            ];
        };
        let authors = self.authors_of(&cluster);
        let mut wanted = wanted_settings(subject, document, &cluster.settings);
        wanted.retain(|it| authors.must_match(it, prunes));
        let mismatches = wanted.iter().filter_map(|it| {
            let mismatch = it.find_mismatch(&cluster.settings)?;
            let is_gateway_tag = subject == Subject::Gateway && it.field == "tags";

            Some(
                Check::MatchesDocument
                    .fails(mismatch)
                    .unless(is_new && is_gateway_tag, Exemption::NewGatewayTags),
            )
        });
        let mut verdicts = Vec::from_iter(mismatches);

        if subject == Subject::Cluster {
            verdicts.extend(
                find_wrong_pack(&cluster, document).map(|it| Check::MatchesDocument.fails(it)),
            );
            verdicts.extend(
                find_removed_override(&cluster, document)
                    .map(|it| Check::MatchesDocument.fails(it)),
            );
        }
        verdicts.push(Check::MatchesDocument.requires(is_settled(&cluster), || {
            format!("it is not settled: {:?}", cluster.nodes)
        }));
        verdicts
    }

    /// Releases the machines that a force delete has left allocated, as the manual tells the user to.
    pub(crate) fn release_force_deleted_machines(&mut self) {
        if !std::mem::take(&mut self.has_forced_deletion) {
            return;
        }
        self.trace.record(
            Check::NothingLeaks
                .holds()
                .unless(true, Exemption::ForceDelete),
        );

        let clusters = self.palette.clusters();
        let is_node = |id: &String| {
            clusters
                .iter()
                .flat_map(|it| &it.nodes)
                .any(|it| it.system_id == *id)
        };
        for machine in self.region.machines() {
            let id = &machine.system_id;
            if machine.owner.is_some() && !self.neighbours.contains(id) && !is_node(id) {
                self.region.release(id, false).ok();
            }
        }
    }

    pub(crate) fn check_nothing_leaked(&self) {
        let state = self.read_palette();
        let name_of = |(uid, it): (&String, &Value)| (uid.clone(), it["name"].to_string());
        let gateways = entries(&state.resources["gateways"])
            .filter(|(_, it)| it["name"] == Subject::Gateway.name());
        let resources = entries(&state.resources["accounts"])
            .chain(gateways)
            .map(name_of);
        let clusters = state
            .clusters
            .iter()
            .map(|it| (it.uid.clone(), it.name.clone()));
        let machines = self
            .region
            .machines()
            .into_iter()
            .filter(|it| it.owner.is_some());

        let all = resources
            .chain(clusters)
            .chain(machines.map(|it| (it.system_id, it.hostname)));
        let leaked = Vec::from_iter(
            all.filter(|(id, _)| !self.neighbours.contains(id))
                .map(|(_, name)| name),
        );
        self.trace
            .record(Check::NothingLeaks.requires(leaked.is_empty(), || leaked.join(", ")));
    }
}
