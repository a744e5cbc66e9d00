//! Promise 6: an applied cluster or gateway matches its document, and nothing is leaked.

use serde_json::{Value, json};
use testbed::palette::ClusterSummary;

use super::Checker;
use super::outcomes::is_settled;
use super::profiles::{find_missing_override, find_unnamed_override, profile_in};
use super::wanted::wanted_settings;
use crate::checks::{Check, Verdict};
use crate::clusters::documents::{ADD_ON, INFRA_PROFILE, Subject};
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
        let entry = profile_in(document, profile);
        entries(&stored["packs"]).find_map(|(name, pack)| {
            // An add-on keeps the values that the document omits.
            let unnamed =
                find_unnamed_override(name, pack, entry).filter(|_| profile == INFRA_PROFILE);
            let line = find_missing_override(name, pack, entry).or(unnamed.map(str::to_owned))?;
            Some(format!("pack {name} differs in `{line}`"))
        })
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

    /// Compares every setting that a document names with what Palette stores.
    pub(crate) fn check_matches(
        &self,
        subject: Subject,
        document: &Value,
        is_new: bool,
    ) -> Vec<Verdict> {
        let Some(cluster) = self.cluster(subject) else {
            return vec![
                Check::MatchesDocument.fails(format_args!("{} does not exist", subject.name())),
            ];
        };
        let mut wanted = wanted_settings(subject, document, &cluster.settings);
        // Without its annotation, an add-on is one that no document has attached, so the document does not name it.
        let drops_annotations = json!(self.palette.rules())["annotations"] == "drop";
        wanted.retain(|it| !drops_annotations || it.path != ["profiles", ADD_ON]);
        let (tags, others): (Vec<_>, Vec<_>) = wanted
            .iter()
            .partition(|it| subject == Subject::Gateway && it.field == "tags");

        let mismatch = others
            .iter()
            .find_map(|it| it.find_mismatch(&cluster.settings))
            .or_else(|| find_wrong_pack(&cluster, document).filter(|_| subject == Subject::Cluster))
            .or_else(|| {
                (!is_settled(&cluster)).then(|| format!("it is not settled: {:?}", cluster.nodes))
            });
        let tags = tags.iter().map(|it| {
            Check::MatchesDocument
                .forbids(it.find_mismatch(&cluster.settings))
                .unless(is_new, Exemption::NewGatewayTags)
        });
        tags.chain([Check::MatchesDocument.forbids(mismatch)])
            .collect()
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
