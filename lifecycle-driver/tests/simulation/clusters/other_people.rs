//! What other people do in Palette and MAAS beside the commands under test, and the failures of both.

use http::Method;
use lifecycle_core::MachineSet;
use lifecycle_driver::Driver;
use maas_client::{CreateTag, MachineUpdate};
use palette_client::{
    BindingType, ClusterHandle, NamespaceLimits, NamespaceOptions, NamespacesOptions, Rbac,
    RbacOptions, RbacsOptions, RoleBindingOptions, RoleKind, SubjectOptions, SubjectType,
};
use serde_json::json;
use testbed::maas::MachineSummary;
use testbed::palette::ClusterSummary;

use super::documents::{ADD_ON, Subject, WORKERS};
use super::lab::Lab;
use super::steps::OtherAction;
use crate::differences::entries;
use crate::history::name_of;
use crate::region_state::{MAINTENANCE, OWN_TEXT};

/// The name of the annotation, namespace and group that other people add, and of their add-on profile.
pub(super) const OWN_KEY: &str = "cost-centre";
pub(super) const OWN_PROFILE: &str = "monitoring";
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
    let before = lab.checker().read_palette();
    let target = target(lab, action);
    let has_effect = perform(lab, action, target.as_ref()).await.is_some();
    if has_effect {
        lab.trace.log(format_args!(
            "{} {}",
            name_of(&action),
            target.as_ref().map_or("", |it| &it.hostname)
        ));
        let system_id = target.as_ref().map(|it| &*it.system_id);
        lab.checker()
            .record_other_action(action, system_id, &before);
    }
    has_effect
}

fn target(lab: &Lab, action: OtherAction) -> Option<MachineSummary> {
    use OtherAction::*;
    let nodes = lab
        .checker()
        .cluster(Subject::Cluster)
        .map(|it| it.nodes)
        .unwrap_or_default();
    let node_of = |it: &MachineSummary| nodes.iter().find(|node| node.system_id == it.system_id);

    match action {
        DeleteNode(index)
        | Lock(index)
        | PowerOff(index)
        | MaintainWorker(index)
        | LoseWorkerBmc(index) => lab.pick(index, |it| {
            node_of(it).is_some_and(|node| node.is_ready && !node.is_control_plane)
        }),
        MaintainGateway(index) | LoseGatewayBmc(index) => {
            let nodes = lab.checker().cluster(Subject::Gateway)?.nodes;
            lab.pick(index, |it| {
                nodes
                    .iter()
                    .any(|node| node.system_id == it.system_id && node.is_ready)
            })
        }
        Unlock(index) => lab.pick(index, |it| it.locked),
        BeginMaintenance(index) => {
            lab.pick(index, |it| it.status == "Deployed" && node_of(it).is_some())
        }
        EndMaintenance(index) => lab.pick(index, |it| it.tags.iter().any(|it| it == MAINTENANCE)),
        RestoreArchitecture(index) => lab.pick(index, |it| it.architecture.starts_with("arm64")),
        AllocateAsOtherUser(index) | FailDeployment(index) | ChangeArchitecture(index) => {
            lab.pick(index, |it| it.status == "Ready" && it.pool == "default")
        }
        _ => None,
    }
}

/// Returns `None` if the action has no target, or the server rejects it.
async fn perform(lab: &Lab, action: OtherAction, target: Option<&MachineSummary>) -> Option<()> {
    use OtherAction::*;
    let region = lab.testbed.region();
    let cluster = lab.checker().cluster(Subject::Cluster);
    let nodes = cluster.as_ref().map_or(&[][..], |it| &it.nodes);
    let machine = || Some(lab.maas.machine(&target?.system_id));
    let config = || Some(lab.palette.cloud_config(&cluster.as_ref()?.config_uid));

    match action {
        Customize => customize(lab, cluster.as_ref()?).await?,
        CustomizeAddOn => customize_add_on(lab, cluster.as_ref()?).await?,
        Set(setting) => Box::pin(setting.write(lab, cluster.as_ref()?)).await?,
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
        DeleteNode(_) => {
            let system_id = &target?.system_id;
            let node = nodes.iter().find(|it| it.system_id == *system_id)?;
            config()?
                .node_pool(&node.pool)
                .delete_machine(&node.uid)
                .await
                .ok()?;
        }
        Lock(_) => drop(machine()?.lock(None).await.ok()?),
        Unlock(_) => drop(machine()?.unlock(None).await.ok()?),
        PowerOff(_) => region.press_power_button(&target?.hostname, false).ok()?,
        BeginMaintenance(_) | MaintainWorker(_) | MaintainGateway(_) => {
            lab.maas
                .tags()
                .create(MAINTENANCE, &CreateTag::new())
                .await
                .ok();
            let driver = Driver::new(lab.maas.clone(), lab.palette.clone());
            driver
                .begin_maintenance(&MachineSet::Machine(target?.system_id.clone()))
                .await
                .ok()?;
        }
        EndMaintenance(_) => {
            let driver = Driver::new(lab.maas.clone(), lab.palette.clone());
            driver
                .end_maintenance(&MachineSet::Machine(target?.system_id.clone()))
                .await
                .ok()?;
        }
        AllocateAsOtherUser(_) => drop(
            region
                .allocate(&target?.system_id, OTHER_USER, OTHER_USER)
                .ok()?,
        ),
        ChangeArchitecture(_) | RestoreArchitecture(_) => {
            let architecture = if matches!(action, ChangeArchitecture(_)) {
                "arm64/generic"
            } else {
                "amd64/generic"
            };
            machine()?
                .update(&MachineUpdate::new().architecture(architecture))
                .await
                .ok()?;
        }
        FailDeployment(_) => region.fail_next_deploy(&target?.hostname, "a cable is loose"),
        LoseWorkerBmc(_) | LoseGatewayBmc(_) => {
            region.lose_power_controller(&target?.hostname, true);
            lab.checker().lost_bmcs.insert(target?.system_id.clone());
        }
        RestoreBmcs => {
            let lost = std::mem::take(&mut lab.checker().lost_bmcs);
            lost.first()?;
            for machine in lost.iter().filter_map(|it| region.machine(it)) {
                region.lose_power_controller(&machine.hostname, false);
            }
        }
        Trouble(trouble) => {
            lab.testbed
                .palette()
                .inject(&cluster.as_ref()?.uid, trouble, TROUBLE_SECONDS);
        }
    }
    Some(())
}

async fn customize(lab: &Lab, summary: &ClusterSummary) -> Option<()> {
    let uid = &summary.uid;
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

    for (name, _) in entries(&summary.settings["pools"]) {
        let mut pool = lab
            .palette
            .node_pool(&summary.config_uid, name)
            .get()
            .await
            .ok()?;
        pool.additional_annotations
            .insert(OWN_KEY.to_owned(), "7".to_owned());
        pool.additional_tags
            .insert(OWN_KEY.to_owned(), "7".to_owned());
        let update = palette_client::NodePoolUpdate::new()
            .health_check_configuration(
                "unhealthyConditions:\n  - {type: Ready, status: Unknown, timeout: 20m}\n",
            )
            .node_annotations(pool.additional_annotations)
            .resource_tags(pool.additional_tags);
        cluster.update_node_pool(name, &update).await.ok();
    }
    add_namespace_and_binding(&cluster).await;
    Some(())
}

async fn add_namespace_and_binding(cluster: &ClusterHandle) -> Option<()> {
    let stored = cluster.namespace_limits().await.ok()?;
    let others = stored
        .iter()
        .filter(|namespace| namespace.metadata.name != OWN_KEY);
    let own = NamespaceOptions::default().name(OWN_KEY).cpu_cores(7.0);
    let namespaces = others.map(NamespaceLimits::to_options).chain([own]);
    let options = NamespacesOptions::default().namespaces(namespaces);
    cluster.replace_namespace_limits(&options).await.ok()?;

    let stored = cluster.rbacs().await.ok()?;
    let others = stored.iter().filter(|set| set.metadata.name != OWN_KEY);
    let sets = others.map(Rbac::to_options).chain([group_binding(OWN_KEY)]);
    cluster
        .replace_rbacs(&RbacsOptions::default().rbacs(sets))
        .await
        .ok()
}

fn group_binding(group: &str) -> RbacOptions {
    let binding = RoleBindingOptions::default()
        .kind(BindingType::ClusterRoleBinding)
        .role_kind(RoleKind::ClusterRole)
        .role_name("view")
        .subjects([SubjectOptions::default()
            .kind(SubjectType::Group)
            .name(group)]);
    RbacOptions::default().name(group).bindings([binding])
}

async fn customize_add_on(lab: &Lab, cluster: &ClusterSummary) -> Option<()> {
    let stored = &cluster.settings["profiles"][ADD_ON];
    let profiles = lab.palette.tenant().cluster_profiles();
    let uid = profiles
        .find(ADD_ON, Some(stored["version"].as_str()?))
        .await
        .ok()?
        .metadata
        .uid;

    let pack = &stored["packs"]["nginx"];
    let values = pack["values"]
        .as_str()
        .filter(|it| !it.contains(OWN_TEXT))?;
    let pack = json!({
        "name": "nginx", "tag": pack["tag"], "values": format!("{}\nowner: {OWN_TEXT}\n", values.trim_end()),
        "manifests": [{"name": OWN_KEY, "content": "kind: ResourceQuota"}],
    });
    let profile = json!({"uid": uid, "packValues": [pack], "variables": [{"name": "region", "value": OWN_TEXT}]});
    let path = format!("/v1/spectroclusters/{}/profiles", cluster.uid);
    lab.palette
        .call(
            Method::PATCH,
            &path,
            &[],
            Some(json!({"profiles": [profile]})),
        )
        .await
        .ok()
        .map(drop)
}
