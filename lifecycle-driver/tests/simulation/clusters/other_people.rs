//! What other people do in Palette and MAAS without palette-maas, and the failures of both.

use http::Method;
use maas_client::{CreateTag, UpdateTagNodes};
use serde_json::json;
use testbed::maas::MachineSummary;

use super::documents::{Subject, WORKERS};
use super::lab::Lab;
use super::steps::OtherAction;
use crate::history::name_of;

/// The annotation and the add-on profile that other people add.
pub(super) const OWN_KEY: &str = "cost-centre";
pub(super) const OWN_PROFILE: &str = "monitoring";
pub(super) const MAINTENANCE: &str = "maintenance";
pub(super) const OTHER_USER: &str = "user1";
pub(super) const TROUBLE_SECONDS: u64 = 1800;

pub(super) async fn act(lab: &Lab, action: OtherAction) {
    lab.trace.came_up(&name_of(&action));
    if try_action(lab, action).await {
        lab.trace.took_effect(&name_of(&action));
    }
}

/// Returns whether the action took effect.
pub(super) async fn try_action(lab: &Lab, action: OtherAction) -> bool {
    let has_effect = perform(lab, action).await.is_some();
    if has_effect {
        lab.checker().record_other_action(action);
    }
    has_effect
}

fn pick(
    lab: &Lab,
    index: usize,
    matches: impl Fn(&MachineSummary) -> bool,
) -> Option<MachineSummary> {
    let mut machines = lab.testbed.region().machines();
    machines.retain(matches);
    let machine = machines.swap_remove(index.checked_rem(machines.len())?);
    lab.trace.log(format_args!("on {}", machine.hostname));
    Some(machine)
}

/// Returns `None` if the action has no target, or the server rejects it.
async fn perform(lab: &Lab, action: OtherAction) -> Option<()> {
    use OtherAction::*;
    let region = lab.testbed.region();
    let cluster = lab.checker().cluster(Subject::Cluster);
    let nodes = cluster.as_ref().map_or(&[][..], |it| &it.nodes);
    let is_node = |it: &MachineSummary| {
        it.status == "Deployed" && nodes.iter().any(|node| node.system_id == it.system_id)
    };
    let is_worker = |it: &MachineSummary| {
        nodes
            .iter()
            .any(|node| node.system_id == it.system_id && node.is_ready && !node.is_control_plane)
    };
    let is_free = |it: &MachineSummary| it.status == "Ready" && it.pool == "default";
    let config = || Some(lab.palette.cloud_config(&cluster.as_ref()?.config_uid));
    match action {
        Customize => customize(lab, &cluster.as_ref()?.uid, config()?.node_pool(WORKERS)).await?,
        Resize(size) => config()?.node_pool(WORKERS).resize(size).await.ok()?,
        UpgradeProfile => {
            let versions = lab.testbed.palette().profile_versions();
            let profiles =
                json!({"profiles": [{"uid": versions[1].1, "replaceWithProfile": versions[0].1}]});
            let path = format!("/v1/spectroclusters/{}/profiles", cluster.as_ref()?.uid);
            lab.palette
                .call(Method::PATCH, &path, &[], Some(profiles))
                .await
                .ok()?;
        }
        EditProfile(mtu) => {
            for (_, uid) in lab.testbed.palette().profile_versions() {
                let profile = lab.palette.tenant().cluster_profile(uid);
                let edit = palette_client::UpdatePackOptions::new()
                    .patch(json!({"manifests": {"calico": {"vethMtu": mtu}}}));
                profile.update_pack("cni-calico", &edit).await.unwrap();
                profile.publish().await.unwrap();
            }
        }
        OfferGatewayUpgrade => lab.testbed.palette().offer_gateway_upgrade(),
        ApproveRepave => lab
            .palette
            .cluster(&cluster.as_ref()?.uid)
            .approve_repave()
            .await
            .ok()?,
        DeleteNode(index) => {
            let machine = pick(lab, index, is_worker)?;
            let node = nodes.iter().find(|it| it.system_id == machine.system_id)?;
            config()?
                .node_pool(&node.pool)
                .delete_machine(&node.uid)
                .await
                .ok()?;
        }
        Lock(index) => drop(
            lab.maas
                .machine(pick(lab, index, is_worker)?.system_id)
                .lock(None)
                .await
                .ok()?,
        ),
        Unlock(index) => drop(
            lab.maas
                .machine(pick(lab, index, |it| it.locked)?.system_id)
                .unlock(None)
                .await
                .ok()?,
        ),
        PowerOff(index) => region
            .press_power_button(&pick(lab, index, is_worker)?.hostname, false)
            .ok()?,
        BeginMaintenance(index) => {
            lab.maas
                .tags()
                .create(MAINTENANCE, &CreateTag::new())
                .await
                .ok();
            let update = UpdateTagNodes::new().add([pick(lab, index, is_node)?.system_id]);
            lab.maas
                .tags()
                .update_nodes(MAINTENANCE, &update)
                .await
                .ok()?;
        }
        EndMaintenance(index) => {
            let machine = pick(lab, index, |it| it.tags.iter().any(|it| it == MAINTENANCE))?;
            lab.maas
                .tags()
                .update_nodes(
                    MAINTENANCE,
                    &UpdateTagNodes::new().remove([machine.system_id]),
                )
                .await
                .ok()?;
        }
        AllocateAsOtherUser(index) => drop(
            region
                .allocate(
                    &pick(lab, index, is_free)?.system_id,
                    OTHER_USER,
                    OTHER_USER,
                )
                .ok()?,
        ),
        FailDeployment(index) => {
            region.fail_next_deploy(&pick(lab, index, is_free)?.hostname, "a cable is loose");
        }
        Trouble(trouble) => {
            lab.testbed
                .palette()
                .inject(&cluster.as_ref()?.uid, trouble, TROUBLE_SECONDS);
        }
    }
    Some(())
}

async fn customize(lab: &Lab, uid: &str, pool: palette_client::NodePoolHandle) -> Option<()> {
    let cluster = lab.palette.cluster(uid);
    let mut metadata = cluster.get().await.ok()?.metadata;
    // Palette computes these for each response, so they are not settings.
    metadata.annotations.retain(|name, _| {
        !name.ends_with("Uid") && !name.starts_with("scope") && name != "permissions"
    });
    metadata
        .annotations
        .insert(OWN_KEY.to_owned(), "7".to_owned());
    let metadata = json!({"metadata": {"name": metadata.name, "labels": metadata.labels, "annotations": metadata.annotations}});
    let path = |end: &str| format!("/v1/spectroclusters/{uid}/{end}");
    lab.palette
        .call(Method::PATCH, &path("metadata"), &[], Some(metadata))
        .await
        .ok()?;
    let profile = lab
        .palette
        .tenant()
        .cluster_profiles()
        .find(OWN_PROFILE, Some("1.0.0"))
        .await
        .unwrap();
    let profiles = json!({"profiles": [{"uid": profile.metadata.uid}]});
    lab.palette
        .call(Method::PATCH, &path("profiles"), &[], Some(profiles))
        .await
        .ok();
    if let Ok(stored) = pool.get().await {
        let mut options = stored.to_options();
        options.health_check_configuration = Some(
            "unhealthyConditions:\n  - {type: Ready, status: Unknown, timeout: 20m}\n".to_owned(),
        );
        pool.update(&options).await.ok();
    }
    Some(())
}
