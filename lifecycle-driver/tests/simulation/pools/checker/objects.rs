//! Promise 7, by default: after a write, every difference in MAAS and Kubernetes must be one that its command named.

use serde_json::{Value, json};

use super::Checker;
use super::settings::uid;
use crate::checks::Check;
use crate::differences::{Difference, differences, items};
use crate::exemptions::Exemption;
use crate::pools::document::RESTART_LABEL;
use crate::pools::other_people::AUTOSCALER;
use crate::pools::steps::Command;
use crate::region_state::{OWN_KEY, RegionState, is_named};
use crate::requests::{Kind, Write};
use crate::sightings::release_key;

const FENCE: &str = "node.kubernetes.io/out-of-service:NoExecute";

/// The state of the server that a write goes to.
pub(super) enum Objects {
    Maas(RegionState),
    Kubernetes { nodes: Value, pod: Value },
}

impl Checker {
    pub(super) fn read_objects(&mut self, write: &Write) -> Objects {
        let Some(object) = &write.object else {
            self.stored = self.stored.next(&self.region);
            return Objects::Maas(self.stored.clone());
        };

        let cluster = &self.hosts.cluster;
        let nodes = cluster.nodes.iter().map(|(name, node)| {
            let mut node = node.clone();
            let taints = items(&node["spec"]["taints"]).map(|taint| {
                let key = format!(
                    "{}:{}",
                    taint["key"].as_str().unwrap(),
                    taint["effect"].as_str().unwrap()
                );
                (key, taint.to_string())
            });
            node["spec"]["taints"] = Value::from_iter(taints);
            (name, node)
        });
        Objects::Kubernetes {
            nodes: Value::from_iter(nodes),
            pod: json!(cluster.pods.get(object)),
        }
    }

    pub(super) fn check_objects(&mut self, write: &Write, before: &Objects) {
        let after = self.read_objects(write);
        let run = &self.runs[&write.process];
        let host = write.system_id.as_ref().map(|id| self.hosts.get(id));

        let (unnamed, is_unseen) = match (before, &after) {
            (Objects::Maas(before), Objects::Maas(after)) => {
                let is_maintenance = matches!(
                    run.command,
                    Command::BeginMaintenance(_) | Command::EndMaintenance(_)
                );
                let maintained = run.target.as_deref().filter(|_| is_maintenance);
                let found = before
                    .differences(after)
                    .into_iter()
                    .find(|it| !is_named(write, it, maintained) && !self.deletes_vm(write, it));
                let overwrites_text = matches!(write.kind, Kind::UpdateMachine | Kind::Tag);
                let is_unseen = found.as_ref().is_some_and(|it| {
                    overwrites_text
                        && self
                            .sightings
                            .is_unseen(write, &format!("/{}/{}/", it.path[0], it.path[1]))
                });
                // A deployment allocates a machine that was released just before it.
                let deploys_released = write.kind == Kind::Deploy
                    && host.is_some_and(|it| {
                        it.has_status(&["Ready"])
                            && (self.is_unseen(write, it)
                                || self
                                    .sightings
                                    .any_is_recent(write, |key| key == release_key(it.id())))
                    });
                (
                    found.map(|it| it.to_string()),
                    is_unseen || deploys_released,
                )
            }
            (
                Objects::Kubernetes { nodes: before, pod },
                Objects::Kubernetes { nodes: after, .. },
            ) => {
                let name = write.object.as_ref().unwrap();
                // The evictions of one drain follow one read of the Node.
                let is_recent = |uid: &str| {
                    write.kind == Kind::Evict
                        && self.sightings.any_is_recent(write, |key| key == uid)
                };
                let unnamed = match write.kind {
                    Kind::DeleteNode => {
                        (!self.may_delete_node(name)).then(|| format!("it deleted Node {name}"))
                    }
                    Kind::Evict | Kind::DeletePod => {
                        (!may_evict(pod, before)).then(|| format!("it removed pod {name}"))
                    }
                    _ => {
                        let mut changes = differences(&[], before, after).into_iter();
                        changes
                            .find(|it| !self.may_change_node(write, it))
                            .map(|it| it.to_string())
                    }
                };
                self.settings
                    .record_restored_annotation(&before[name], &after[name]);
                let node = pod["spec"]["nodeName"].as_str().unwrap_or(name);
                let node = before.get(node);
                (unnamed, node.is_some_and(|it| is_recent(&uid(it))))
            }
            _ => unreachable!("both states are of the same server"),
        };

        let evidence = unnamed.map(|it| {
            format!(
                "#{} ({}) sent {:?}: {it}",
                write.process, run.step, write.kind
            )
        });
        self.trace.record(
            Check::NamedChanges
                .forbids(evidence)
                .unless(is_unseen, Exemption::ChangeBeforeRequest),
        );
    }

    /// Whether MAAS has deleted a composed VM on its release. Its host gets the resources back.
    fn deletes_vm(&self, write: &Write, difference: &Difference) -> bool {
        let is_deleted =
            |id: &&String| write.kind == Kind::Release && self.region.machine(id).is_none();
        write
            .system_id
            .as_ref()
            .filter(is_deleted)
            .is_some_and(|deleted| match difference.segments().as_slice() {
                ["machines", id, ..] => id == deleted,
                [kind, ..] => ["pods", "virtual-machines"].contains(kind),
                [] => false,
            })
    }

    /// Only the Node of an installation that has ended may be deleted.
    fn may_delete_node(&self, name: &str) -> bool {
        let is_running = self
            .hosts
            .host_of_node(name)
            .is_some_and(|it| it.is_up && it.has_status(&["Deployed"]));
        let mut hosts = self.hosts.all.iter().filter(|it| !it.pools.is_empty());
        !is_running && hosts.any(|it| it.node_names.contains(name))
    }

    fn may_change_node(&self, write: &Write, difference: &Difference) -> bool {
        let Difference { before, after, .. } = difference;
        // The Node of a redeployed machine may be that of its previous installation.
        let host = self
            .hosts
            .all
            .iter()
            .find(|it| !it.pools.is_empty() && it.node_names.contains(&difference.path[0]));
        let is_restored =
            before.is_null() && host.is_some_and(|it| self.settings.was_customized(it));
        let segments = difference.segments();
        if write.object.as_deref() != Some(segments[0]) || host.is_none() {
            return false;
        }

        let node = &self.hosts.cluster.nodes[segments[0]];
        match &segments[1..] {
            ["metadata", "resourceVersion" | "managedFields"] => true,
            // A restart sets it, and then restores the earlier value.
            ["metadata", "annotations", AUTOSCALER] => {
                *after == "true"
                    || *after == self.settings.autoscaler_annotation(node)
                    || is_restored && *after == "false"
            }
            ["metadata", "annotations" | "labels", OWN_KEY] => is_restored,
            ["metadata", "annotations", key] => key.starts_with("palette-maas."),
            ["metadata", "labels", RESTART_LABEL] => after.is_null(),
            ["spec", "unschedulable"] => matches!(write.kind, Kind::Cordon | Kind::Uncordon),
            ["spec", "taints", FENCE] => matches!(write.kind, Kind::Fence | Kind::Unfence),
            ["spec", "taints", key] => is_restored && key.starts_with(OWN_KEY),
            _ => false,
        }
    }
}

/// A drain removes only the pods of the application, and only from a cordoned Node.
fn may_evict(pod: &Value, nodes: &Value) -> bool {
    let node = &nodes[pod["spec"]["nodeName"].as_str().unwrap_or_default()];
    pod["metadata"]["namespace"] == "shop" && node["spec"]["unschedulable"] == true
}
