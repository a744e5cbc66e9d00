//! Promises 2, 3 and 5: Palette removes only the nodes that `max_lost`, a plan and maintenance allow.

use std::collections::BTreeMap;

use lifecycle_driver::SavedPlan;
use testbed::palette::{ClusterSummary, NodeSummary};

use super::run::{Losses, Run};
use super::{Checker, Transition, is_in_maintenance};
use crate::checks::{Check, Verdict};
use crate::clusters::documents::INFRA_PROFILE;
use crate::clusters::steps::Command;
use crate::differences::{entries, items};
use crate::exemptions::Exemption;
use crate::sightings::machine_key;

fn pool_size(cluster: &ClusterSummary, pool: &str) -> Option<u64> {
    cluster.settings["pools"][pool]["size"].as_u64()
}

impl<'a> Transition<'a> {
    /// Returns the nodes in use that Palette would have kept without the request, and now replaces or removes.
    pub(super) fn condemned(&self) -> Vec<&'a NodeSummary> {
        let stays = |node: &NodeSummary| {
            self.after
                .nodes
                .iter()
                .any(|it| it.uid == node.uid && !it.is_outdated)
        };
        let nodes = self.before.nodes.iter();
        nodes
            .filter(|it| it.has_joined && !it.is_outdated && !stays(it))
            .collect()
    }

    fn remaining(&self, pool: &str) -> impl Iterator<Item = &'a NodeSummary> {
        let nodes = self.after.nodes.iter();
        nodes.filter(move |it| it.pool == pool && it.has_joined && !it.is_outdated)
    }

    /// Returns how many more of each pool's remaining nodes have become surplus. Palette chooses them.
    fn surplus(&self) -> BTreeMap<&'a str, u64> {
        let pools = entries(&self.after.settings["pools"]).map(|(pool, _)| {
            let count = self.remaining(pool).count() as u64;
            let kept = |cluster| pool_size(cluster, pool).unwrap_or(0).min(count);
            (&**pool, kept(self.before).saturating_sub(kept(self.after)))
        });
        pools.filter(|(_, count)| *count > 0).collect()
    }

    fn deletes_node(&self) -> bool {
        self.write.target.starts_with("DELETE") && self.write.target.contains("/machines/")
    }

    fn replaces(&self, node: &NodeSummary) -> bool {
        self.after.state != "Deleting"
            && pool_size(self.after, &node.pool).is_some()
            && !self.deletes_node()
    }
}

impl Losses {
    fn add(&mut self, transition: &Transition<'_>, run: &Run) {
        for node in transition.condemned() {
            if transition.replaces(node) {
                self.replaced_pools.insert(node.pool.clone());
            }
            // The plan lists the node that this one has replaced, and warns of the replacement.
            let is_successor = pool_size(transition.after, &node.pool).is_none()
                && run.first_nodes.iter().all(|it| it.uid != node.uid)
                && self.replaced_pools.contains(&node.pool);
            if is_successor || !node.is_ready && run.restarts_machines() {
                continue;
            }

            self.named.insert(node.uid.clone(), node.pool.clone());
            // It may be the node that Palette would have chosen.
            self.chosen
                .entry(node.pool.clone())
                .and_modify(|count| *count = count.saturating_sub(1));
        }

        for (pool, count) in transition.surplus() {
            let nodes = transition.before.nodes.iter();
            let deleted = nodes
                .filter(|it| it.pool == pool && self.named.contains_key(&it.uid))
                .count() as u64;
            *self.chosen.entry(pool.to_owned()).or_default() += count.saturating_sub(deleted);
        }
    }

    /// Returns a pool that loses a node that the plan does not allow. A listed node stands for no other.
    pub(super) fn find_excess(&self, plan: &SavedPlan) -> Option<&String> {
        self.named.values().chain(self.chosen.keys()).find(|pool| {
            let listed = plan
                .lost
                .iter()
                .chain(&plan.unfinished)
                .filter(|it| it.pool.as_ref() == Some(pool));
            let named = self.named.iter().filter(|(_, it)| it == pool);
            let unlisted = named
                .clone()
                .filter(|(uid, _)| listed.clone().all(|it| it.uid != **uid));

            let may_choose = plan.chosen.get(*pool).map_or(0, |it| *it as usize);
            let lost = named.count() + self.chosen.get(*pool).map_or(0, |it| *it as usize);
            let recorded_limit = plan
                .settings
                .as_ref()
                .and_then(|settings| settings.get(&format!("pools/{pool}/max_replaced")));
            match recorded_limit {
                Some(most) => lost > may_choose + listed.count().max(most.parse().unwrap()),
                None => unlisted.count() > may_choose || lost > may_choose + listed.count(),
            }
        })
    }
}

impl Checker {
    pub(super) fn check_losses(&mut self, transition: &Transition<'_>) {
        let (write, condemned, surplus) = (
            transition.write,
            transition.condemned(),
            transition.surplus(),
        );
        if condemned.is_empty() && surplus.is_empty() {
            return;
        }
        let run = self.runs.get_mut(&write.process).unwrap();
        run.peak_nodes = run.peak_nodes.max(transition.before.node_count as u64);

        let run = &self.runs[&write.process];
        let mut losses = run.losses.clone();
        losses.add(transition, run);
        let mut pools = condemned
            .iter()
            .map(|it| &*it.pool)
            .chain(surplus.keys().copied());
        let is_surprised = pools.any(|pool| self.has_pool_just_changed(transition, pool));

        let replaced = Vec::from_iter(
            condemned
                .iter()
                .copied()
                .filter(|it| transition.replaces(it)),
        );
        let limits = [
            self.check_approval(transition, &replaced),
            self.check_max_lost(transition, &losses),
            self.check_saved_plan(transition, &losses),
            self.check_remove_first(transition),
        ];
        let limits = limits.into_iter().flatten();
        let limits = limits.chain(self.check_replacement(transition, &condemned));
        self.trace
            .record_all(limits.map(|it| it.unless(is_surprised, Exemption::ChangeBeforeRequest)));
        self.trace
            .record_all(self.check_maintenance(transition, is_surprised));

        if let Some(plan) = &self.runs[&write.process].saved_plan {
            let pools = self.replaced_under_plan.entry(plan.id.clone()).or_default();
            pools.extend(losses.replaced_pools.iter().cloned());
        }
        if !is_surprised {
            self.runs.get_mut(&write.process).unwrap().losses = losses;
        }
    }

    /// Whether someone else has just changed a pool's nodes, or a setting that decides on them.
    fn has_pool_just_changed(&self, transition: &Transition<'_>, pool: &str) -> bool {
        let paths: [&[&str]; 6] = [
            &["nodes", pool],
            &["pools", pool, "size"],
            &["pools", pool, "cloud"],
            &["pools", pool, "config", "skipK8sUpgrade"],
            &["cloud"],
            &["profiles", INFRA_PROFILE],
        ];
        paths
            .iter()
            .any(|path| self.has_just_changed(transition.write, transition.after, path))
    }

    fn check_max_lost(&self, transition: &Transition<'_>, losses: &Losses) -> Option<Verdict> {
        let run = &self.runs[&transition.write.process];
        let limit = run.max_lost()?;

        Some(Check::MaxLost.requires(losses.count() <= limit, || {
            format!(
                "{} and lost {} of {limit}",
                self.describe(transition.write),
                losses.count()
            )
        }))
    }

    fn check_saved_plan(&self, transition: &Transition<'_>, losses: &Losses) -> Option<Verdict> {
        let run = &self.runs[&transition.write.process];
        let plan = run.saved_plan.as_ref()?;
        let evidence = losses.find_excess(plan).map(|pool| {
            format!(
                "{} and exceeded it in pool {pool}",
                self.describe(transition.write)
            )
        });
        Some(Check::SavedPlan.forbids(evidence))
    }

    /// An update deletes only the nodes in `remove_first`, and does so before Palette may choose others.
    fn check_remove_first(&self, transition: &Transition<'_>) -> Option<Verdict> {
        let run = &self.runs[&transition.write.process];
        if !matches!(run.command, Command::Apply(_)) {
            return None;
        }
        let is_named = |node: &NodeSummary| {
            let hostname = self
                .region
                .machine(&node.system_id)
                .map(|it| it.hostname)
                .unwrap_or_default();
            let pools = items(&run.document["workers"]).filter(|it| it["name"] == node.pool);
            pools
                .flat_map(|it| items(&it["remove_first"]))
                .any(|it| *it == hostname)
        };

        let wrong = if transition.deletes_node() {
            transition.condemned().into_iter().find(|it| !is_named(it))
        } else {
            let mut surplus = transition.surplus().into_keys();
            let pool = surplus.find(|pool| {
                run.first_nodes
                    .iter()
                    .any(|it| it.pool == *pool && is_named(it))
            })?;
            transition.remaining(pool).find(|it| is_named(it))
        };
        let evidence = wrong.map(|it| {
            format!(
                "{} with the wrong node, see {}",
                self.describe(transition.write),
                it.system_id
            )
        });
        Some(Check::NamedNodesLeave.forbids(evidence))
    }

    fn check_maintenance(&self, transition: &Transition<'_>, is_surprised: bool) -> Vec<Verdict> {
        let write = transition.write;
        let is_client_call = matches!(self.runs[&write.process].command, Command::AcceptUpdates(_));
        let candidates = transition
            .surplus()
            .into_keys()
            .flat_map(|pool| transition.remaining(pool));
        let outgoing = transition.condemned().into_iter().chain(candidates);

        let protected = outgoing
            .filter_map(|it| self.region.machine(&it.system_id))
            .filter(is_in_maintenance);
        let verdicts = protected.map(|machine| {
            let key = machine_key(&machine.system_id);
            Check::Maintenance
                .fails(format_args!(
                    "{} and may release {}",
                    self.describe(write),
                    machine.hostname
                ))
                .unless(
                    self.runs[&write.process].skips_maas(),
                    Exemption::WithoutMaas,
                )
                .unless(is_client_call, Exemption::ClientCall)
                .unless(
                    is_surprised || self.sightings.any_is_recent(write, |it| it == key),
                    Exemption::ChangeBeforeRequest,
                )
        });
        verdicts.collect()
    }
}
