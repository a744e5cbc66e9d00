//! The settings that other people change in Palette, although a document has fields for them.

use std::collections::BTreeMap;

use http::Method;
use palette_client::{
    BackupPolicy, ComponentUpgrades, NodePoolOptions, NodePoolUpdate, OsPatchPolicy, ScanPolicy,
    TaintEffect, TaintOptions, UpdateStrategyType,
};
use serde::{Deserialize, Serialize};
use serde_json::json;
use testbed::palette::ClusterSummary;

use super::documents::{INFRA_PROFILE, WORKERS};
use super::lab::Lab;
use super::other_people::OWN_KEY;
use crate::differences::entries;
use crate::region_state::OWN_TEXT;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum OwnSetting {
    /// A tag, the description, the time zone and the pause of agent upgrades.
    Metadata,
    /// Backups, scans and OS patching.
    Schedules,
    /// A label, a taint, the update strategy and the pause between replacements.
    Workers,
    /// A further worker pool.
    Pool,
    /// A value of the network pack, and a variable of the cluster profile.
    Override,
    NtpServers,
}

impl OwnSetting {
    pub(super) const ALL: [Self; 6] = [
        Self::Metadata,
        Self::Schedules,
        Self::Workers,
        Self::Pool,
        Self::Override,
        Self::NtpServers,
    ];

    /// Returns `None` if Palette rejects the first request.
    pub(super) async fn write(self, lab: &Lab, summary: &ClusterSummary) -> Option<()> {
        let cluster = lab.palette.cluster(&summary.uid);
        let config = lab.palette.cloud_config(&summary.config_uid);
        match self {
            Self::Metadata => {
                let mut metadata = cluster.get().await.ok()?.metadata;
                metadata.labels.insert(OWN_KEY.to_owned(), "7".to_owned());
                cluster.set_tags(&metadata.tags()).await.ok()?;
                cluster.set_description(OWN_TEXT).await.ok();
                cluster.set_timezone("Africa/Lagos").await.ok();
                cluster
                    .set_component_upgrades(ComponentUpgrades::Locked)
                    .await
                    .ok();
            }
            Self::Schedules => {
                let scans = ScanPolicy::default().kube_bench("0 7 * * 5");
                cluster.set_scan_policy(&scans).await.ok()?;
                let backups = BackupPolicy::default()
                    .location_name("backup-store")
                    .schedule("0 7 * * *")
                    .keep_hours(72);
                cluster
                    .set_backup_policy(&backups.prefix(OWN_KEY))
                    .await
                    .ok();
                cluster
                    .set_os_patch_policy(&OsPatchPolicy::default().schedule("0 7 * * 6"))
                    .await
                    .ok();
            }
            Self::Workers => {
                let stored = config.node_pool(WORKERS).get().await.ok()?.to_options();
                let mut labels = stored.node_labels;
                labels.extend(BTreeMap::from([(OWN_KEY.to_owned(), "7".to_owned())]));
                let mut taints = stored.taints;
                taints.retain(|taint| taint.key != OWN_KEY);
                taints.push(
                    TaintOptions::default()
                        .key(OWN_KEY)
                        .value("7")
                        .effect(TaintEffect::PreferNoSchedule),
                );

                let mut update = NodePoolUpdate::new()
                    .node_labels(labels)
                    .taints(taints)
                    .node_repave_interval(7);
                if stored.update_strategy != Some(UpdateStrategyType::Custom) {
                    update = update.update_strategy(UpdateStrategyType::ContractFirst);
                }
                cluster.update_node_pool(WORKERS, &update).await.ok()?;
            }
            Self::Pool => {
                let pool = NodePoolOptions::worker_pool(OWN_KEY, 1, "default");
                config
                    .create_node_pool(&pool.min_cpu(4).min_memory_mib(8192))
                    .await
                    .ok()?;
            }
            Self::Override => override_network_pack(lab, summary).await?,
            Self::NtpServers => {
                let stored = config.get().await.ok()?.spec.cluster_config.to_options();
                config
                    .update(&stored.ntp_servers(["time.lab.test"]))
                    .await
                    .ok()?;
            }
        }
        Some(())
    }
}

async fn override_network_pack(lab: &Lab, cluster: &ClusterSummary) -> Option<()> {
    let stored = &cluster.settings["profiles"][INFRA_PROFILE];
    let mut versions = lab.testbed.palette().profile_versions().into_iter();
    let (_, uid) = versions.find(|(version, _)| stored["version"] == *version)?;
    let packs = entries(&stored["packs"]).map(|(name, pack)| {
        let mut values = pack["values"].as_str().unwrap_or_default().to_owned();
        if name == "cni-calico" && !values.contains(OWN_TEXT) {
            values = format!("{}\nowner: {OWN_TEXT}\n", values.trim_end());
        }
        json!({"name": name, "values": values})
    });

    let profile = json!({"uid": uid, "packValues": Vec::from_iter(packs), "variables": [{"name": "region", "value": OWN_TEXT}]});
    let path = format!("/v1/spectroclusters/{}/profiles", cluster.uid);
    let body = Some(json!({"profiles": [profile]}));
    lab.palette
        .call(Method::PATCH, &path, &[], body)
        .await
        .ok()
        .map(drop)
}
