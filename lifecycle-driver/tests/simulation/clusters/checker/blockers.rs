//! Promise 6: the blocker that an error names exists.

use lifecycle_driver::TOO_MANY_LOST;
use sdk_transport::Error;
use serde_json::Value;
use testbed::maas::MachineSummary;
use testbed::palette::GatewayResize;

use super::outcomes::rule_of;
use super::results::control_plane_of;
use super::{Checker, is_in_maintenance};
use crate::checks::{Check, Verdict};
use crate::clusters::documents::Subject;
use crate::differences::{entries, items};

/// Returns the node pools of a document. A gateway document has the fields of its only pool at the top level.
fn pools_of(document: &Value) -> impl Iterator<Item = &Value> {
    let workers = document["workers"].as_array().into_iter().flatten();
    workers.chain([document.get("control_plane").unwrap_or(document)])
}

fn accepts(pool: &Value, machine: &MachineSummary) -> bool {
    let wanted = &pool["machines"];
    let minimum = |name: &str| wanted[name].as_u64().unwrap_or(0);
    let zones = &wanted["availability_zones"];

    pool["on_vm_hosts"] != true
        && wanted["resource_pool"] == machine.pool
        && machine.architecture.starts_with("amd64")
        && (zones.is_null() || items(zones).any(|it| *it == machine.zone))
        && items(&wanted["tags"]).all(|tag| machine.tags.iter().any(|it| tag == it))
        && machine.cpu_count >= minimum("min_cpu")
        && machine.memory_mib >= minimum("min_memory_mib")
        && machine.boot_disk_bytes >= minimum("min_disk_gb") * 1_000_000_000
}

fn has_ignored_field(document: &Value) -> bool {
    let fields = [
        "/drain_deadline_s",
        "/erase",
        "/machines/spread_by",
        "/max_unhealthy",
        "/on_drain_deadline",
    ];
    pools_of(document).any(|pool| fields.iter().any(|field| pool.pointer(field).is_some()))
}

/// Whether `values` lacks the top-level keys of a pack that has several.
fn has_partial_values(document: &Value) -> bool {
    let packs = items(&document["cluster_profile"]["packs"])
        .chain(items(&document["addon_profiles"][0]["packs"]));
    packs
        .filter_map(|pack| pack["values"].as_str())
        .any(|values| !values.contains("pack:"))
}

impl Checker {
    /// Whether a free machine meets only the constraints that Palette sends to MAAS.
    fn may_get_unsuitable_machine(&self, subject: Subject, document: &Value) -> bool {
        let machines = self.region.machines();
        pools_of(document).any(|pool| {
            let mut sent = pool.clone();
            sent["machines"]["min_disk_gb"].take();
            if subject == Subject::Gateway && self.cluster(subject).is_none() {
                sent["machines"]["tags"].take();
            }
            machines.iter().any(|it| {
                let mut any_architecture = it.clone();
                "amd64".clone_into(&mut any_architecture.architecture);
                it.status == "Ready" && accepts(&sent, &any_architecture) && !accepts(pool, it)
            })
        })
    }

    /// Whether some pool may find too few free machines, after the other pools have taken what they may need.
    pub(super) fn may_lack_machines(&self, subject: Subject, document: &Value) -> bool {
        let nodes = self.cluster(subject).map(|it| it.nodes).unwrap_or_default();
        let machines = self.region.machines();
        // A pool needs its missing nodes, one for each node that no longer matches, and a spare.
        let needed = |pool: &Value| {
            let own = nodes.iter().filter(|it| {
                pool["name"] == it.pool
                    || it.is_control_plane && pool["name"].is_null()
                    || subject == Subject::Gateway
            });
            let staying = own.filter(|node| {
                machines
                    .iter()
                    .any(|it| it.system_id == node.system_id && accepts(pool, it))
            });
            (pool["size"].as_u64().unwrap() as usize).saturating_sub(staying.count()) + 1
        };
        let total: usize = pools_of(document).map(needed).sum();

        pools_of(document).any(|pool| {
            let free = machines
                .iter()
                .filter(|it| it.status == "Ready" && !is_in_maintenance(it) && accepts(pool, it));
            let mut zones = items(&pool["machines"]["availability_zones"]);
            free.clone().count() < total
                || zones.any(|zone| free.clone().filter(|it| *zone == it.zone).count() < total)
        })
    }

    pub(crate) fn check_blocker_exists(
        &self,
        subject: Subject,
        error: &Error,
        document: &Value,
    ) -> Verdict {
        let fixed = [
            "/domain",
            "/network",
            "/cloud_account",
            "/control_plane/name",
            "/vm_hosts",
        ];
        let is_other_cluster = fixed.iter().any(|field| {
            document.pointer(field)
                != self
                    .created_with
                    .get(&subject)
                    .and_then(|it| it.pointer(field))
        });
        let cluster = self.cluster(subject);
        let is_older = cluster.as_ref().is_some_and(|it| {
            it.settings["profiles"]["maas-infra"]["version"]
                != document["cluster_profile"]["version"]
        });
        let size = document.get("control_plane").unwrap_or(document)["size"].as_u64();
        let shrinks_control_plane =
            cluster.is_some_and(|it| control_plane_of(&it)["size"].as_u64() > size);
        let has_proxy = !document["proxy"].is_null();
        let addon_version = document["addon_profiles"][0]["version"].as_str();
        let lacks_addon = addon_version
            .is_some_and(|it| self.palette.published_profiles()[format!("ingress@{it}")].is_null());

        let exists = match error.code() {
            _ if rule_of(error) == Some("W_PCG_SINGLE_ROUTE") => {
                self.palette.rules().gateway_resize == GatewayResize::CloudConfig
                    && !document["machines"]["tags"].is_null()
            }
            TOO_MANY_LOST => !document["max_lost"].is_null(),
            "E_CAPACITY"
            | "E_NO_SPARE"
            | "E_NO_SPARE_SINGLE_NODE"
            | "E_CONTRACT_WOULD_LOSE_CAPACITY"
            | "E_AZ_NO_MACHINES" => self.may_lack_machines(subject, document),
            "E_UNSENT_CONSTRAINT" => self.may_get_unsuitable_machine(subject, document),
            "E_UNSUPPORTED" => {
                is_other_cluster
                    || has_ignored_field(document)
                    || shrinks_control_plane
                    || has_proxy && !self.palette.rules().gateways_have_proxy_values
            }
            "E_NO_PROXY" => {
                has_proxy
                    && items(&document["proxy"]["no_proxy"]).all(|it| *it != document["domain"])
            }
            "E_CP_CONTRACT_SINGLE" => {
                document["control_plane"]["rolling_update"] == "contract_first"
            }
            "E_POOL_DUPLICATE" => document["workers"][0]["name"] == document["workers"][1]["name"],
            "E_SURGE_AND_UNAVAILABLE_ZERO" => pools_of(document).any(|pool| {
                let custom = &pool["rolling_update"]["custom"];
                custom["max_surge"] == 0 && custom["max_unavailable"] == 0
            }),
            // The tenant shares its cloud accounts with every project.
            "E_NAME_TAKEN" => {
                entries(&self.palette.stored_resources()["accounts"]).any(|(uid, it)| {
                    self.neighbours.contains(uid)
                        && it["project"].is_null()
                        && it["name"] == document["cloud_account"]["name"]
                })
            }
            "E_DOWNGRADE" => is_older,
            "E_PCG_SHRINK" => shrinks_control_plane,
            "NOT_FOUND" | "E_NOT_FOUND" => lacks_addon,
            "E_INVALID" if lacks_addon || has_partial_values(document) => true,
            "E_INVALID" => items(&document["update_order"])
                .any(|name| pools_of(document).all(|it| it["name"] != *name)),
            _ => false,
        };
        Check::BlockerExists.requires(exists, || format!("{}: {error}", error.code()))
    }
}
