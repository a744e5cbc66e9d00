//! What other people do in MAAS and Kubernetes, without palette-maas.

use maas_client::{CreateTag, MachineUpdate, UpdateTag, UpdateTagNodes};
use serde_json::{Value, json};

use super::checker::ERASE_ON_RELEASE;
use super::document::{LABEL_VALUE, REPLACE_LABEL, RESTART_LABEL, pool_tag};
use super::host::Host;
use super::hosts::Hosts;
use super::lab::Lab;
use super::steps::OtherAction;
use crate::history::name_of;
use crate::region_state::{MAINTENANCE, OWN_KEY, OWN_TEXT};

pub(super) const OUT_OF_SERVICE: &str = "node.kubernetes.io/out-of-service";
pub(super) const AUTOSCALER: &str = "cluster-autoscaler.kubernetes.io/scale-down-disabled";
pub(super) const OTHER_USER: &str = "user1";

pub(super) async fn act(lab: &Lab, action: OtherAction) {
    lab.trace.came_up(&name_of(&action));
    if try_action(lab, action).await {
        lab.trace.took_effect(&name_of(&action));
    }
}

/// Returns whether the action took effect.
pub(super) async fn try_action(lab: &Lab, action: OtherAction) -> bool {
    let host = target(&lab.checker().hosts, action);
    let has_effect = perform(lab, action, host.as_ref()).await.is_some();
    if has_effect {
        lab.trace.log(format_args!(
            "{} {}",
            name_of(&action),
            host.as_ref().map_or("", Host::name)
        ));
        lab.checker()
            .record_other_action(action, host.as_ref().map(Host::id));
    }
    has_effect
}

pub(super) fn has_taint(node: &Value, key: &str) -> bool {
    let mut taints = node["spec"]["taints"].as_array().into_iter().flatten();
    taints.any(|it| it["key"] == key)
}

/// Returns whether a Node has the label, and whether it has the taint, that other people add.
pub(super) fn own_settings(node: &Value) -> [bool; 3] {
    [
        node["metadata"]["annotations"][OWN_KEY].is_string(),
        node["metadata"]["labels"][OWN_KEY].is_string(),
        has_taint(node, OWN_KEY),
    ]
}

pub(super) fn is_cordoned_or_tainted(node: &Value) -> bool {
    node["spec"]["unschedulable"] == true || has_taint(node, OUT_OF_SERVICE)
}

fn target(hosts: &Hosts, action: OtherAction) -> Option<Host> {
    use OtherAction::*;
    let is_deployed_member = |it: &Host| it.is_member() && it.has_status(&["Deployed"]);
    let has_node = |it: &Host, matches: fn(&Value) -> bool| {
        it.is_member() && hosts.node(it).is_some_and(matches)
    };
    match action {
        Lock(index) | MarkBroken(index) | Rename(index) | Customize(index) => {
            hosts.pick(index, |it| is_deployed_member(it) && !it.machine.locked)
        }
        Unlock(index) => hosts.pick(index, |it| it.machine.locked),
        PowerOff(index) => hosts.pick(index, |it| is_deployed_member(it) && it.is_powered()),
        PowerOn(index) => hosts.pick(index, |it| is_deployed_member(it) && !it.is_powered()),
        TagForMaintenance(index) => hosts.pick(index, |it| {
            let is_wanted = if index > 2 {
                it.has_status(&["Ready"])
            } else {
                it.is_member()
            };
            is_wanted && !it.is_in_maintenance()
        }),
        MarkFixed(index) => hosts.pick(index, |it| it.has_status(&["Broken"])),
        Cordon(index) => hosts.pick(index, |it| {
            has_node(it, |node| node["spec"]["unschedulable"] != true)
        }),
        Uncordon(index) => hosts.pick(index, |it| {
            hosts.node(it).is_some_and(is_cordoned_or_tainted)
        }),
        Label(index)
        | Taint(index)
        | TaintOutOfService(index)
        | RequestRestart(index)
        | RequestReplacement(index) => hosts.pick(index, |it| has_node(it, |_| true)),
        ReleaseMember(index) => {
            hosts.pick(index, |it| is_deployed_member(it) && !it.machine.locked)
        }
        AllocateAsOtherUser(index) | Impersonate(index) => {
            hosts.pick(index, |it| it.has_status(&["Ready"]))
        }
        ReleaseAsOtherUser(index) => {
            hosts.pick(index, |it| it.machine.owner.as_deref() == Some(OTHER_USER))
        }
        DeleteTag(_) | BlockEvictions(_) | EraseOnRelease(_) => None,
    }
}

/// Returns `None` if the action has no target, or MAAS rejects it.
async fn perform(lab: &Lab, action: OtherAction, host: Option<&Host>) -> Option<()> {
    use OtherAction::*;
    let machine = || Some(lab.maas.machine(host?.id()));
    let label = |key: &str| json!({"metadata": {"labels": {key: LABEL_VALUE}}});
    match action {
        Lock(_) => drop(machine()?.lock(None).await.ok()?),
        Unlock(_) => drop(machine()?.unlock(None).await.ok()?),
        Rename(_) => {
            let update = MachineUpdate::new().hostname(format!("{}x", host?.name()));
            machine()?.update(&update).await.ok()?;
        }
        PowerOff(_) => lab.region.press_power_button(host?.name(), false).unwrap(),
        PowerOn(_) => lab.region.press_power_button(host?.name(), true).unwrap(),
        TagForMaintenance(_) => add_tag(lab, host?, MAINTENANCE).await?,
        MarkBroken(_) => drop(
            lab.maas_as_owner
                .machine(host?.id())
                .mark_broken(Some("a fan is noisy"))
                .await
                .ok()?,
        ),
        MarkFixed(_) => drop(machine()?.mark_fixed(None).await.ok()?),
        DeleteTag(index) => {
            let tags = lab.maas.tags().list().await.unwrap().into_iter();
            let tags = Vec::from_iter(
                tags.map(|it| it.name)
                    .filter(|it| it.starts_with("palette-maas")),
            );
            let tag = &tags[index.checked_rem(tags.len())?];
            lab.trace.log(format_args!("on {tag}"));
            lab.maas.tags().delete(tag).await.unwrap();
            lab.checker().record_deleted_tag(tag);
        }
        Customize(_) => customize(lab, host?).await,
        Cordon(_) => patch_node(lab, host?, |_| json!({"spec": {"unschedulable": true}})),
        Uncordon(_) => patch_node(
            lab,
            host?,
            |node| json!({"spec": {"unschedulable": null, "taints": taints_without(node, OUT_OF_SERVICE)}}),
        ),
        TaintOutOfService(_) => patch_node(lab, host?, |node| add_taint(node, OUT_OF_SERVICE)),
        Label(_) => patch_node(
            lab,
            host?,
            |_| json!({"metadata": {"labels": {OWN_KEY: OWN_TEXT}, "annotations": {OWN_KEY: OWN_TEXT}}}),
        ),
        Taint(_) => patch_node(lab, host?, |node| add_taint(node, OWN_KEY)),
        RequestRestart(_) => patch_node(lab, host?, |_| label(RESTART_LABEL)),
        RequestReplacement(_) => patch_node(lab, host?, |_| label(REPLACE_LABEL)),
        BlockEvictions(is_blocked) => {
            let hosts = &mut lab.checker().hosts;
            hosts.has_kubernetes().then_some(())?;
            hosts.cluster.min_available = if is_blocked { usize::MAX } else { 0 };
        }
        AllocateAsOtherUser(_) => {
            lab.region.allocate(host?.id(), OTHER_USER, "").ok()?;
            lab.region.deploy(host?.id(), "noble").ok();
        }
        Impersonate(_) => {
            let member = lab.checker().hosts.members().next()?.machine.clone();
            lab.region
                .allocate(host?.id(), OTHER_USER, &member.agent_name)
                .ok()?;
            let annotations = member
                .annotations
                .iter()
                .map(|(key, value)| (&**key, &**value));
            lab.region.annotate(host?.id(), annotations).unwrap();
            lab.region.deploy(host?.id(), "noble").ok();
        }
        ReleaseAsOtherUser(_) | ReleaseMember(_) => {
            lab.region.release(host?.id(), false).ok()?;
        }
        EraseOnRelease(erases) => {
            let configuration = lab.maas.configuration();
            configuration
                .set(ERASE_ON_RELEASE, json!(erases))
                .await
                .unwrap();
        }
    }
    Some(())
}

async fn add_tag(lab: &Lab, host: &Host, tag: &str) -> Option<()> {
    let tags = lab.maas.tags();
    tags.create(tag, &CreateTag::new()).await.ok();
    tags.update_nodes(tag, &UpdateTagNodes::new().add([host.id()]))
        .await
        .ok()
        .map(drop)
}

async fn customize(lab: &Lab, host: &Host) {
    add_tag(lab, host, OWN_KEY).await.unwrap();
    let tag = pool_tag(host.pool().unwrap());
    if let Ok(stored) = lab.maas.tags().get(&tag).await {
        let update = UpdateTag::new().comment(format!("{OWN_TEXT}\n{}", stored.comment));
        lab.maas.tags().update(&tag, &update).await.unwrap();
        lab.checker().record_edited_tag(&tag);
    }

    let machine = lab.maas.machine(host.id());
    let description = format!("{OWN_TEXT}\n{}", machine.get().await.unwrap().description);
    machine
        .update(&MachineUpdate::new().description(description))
        .await
        .unwrap();
    lab.region
        .annotate(host.id(), [(OWN_KEY, OWN_TEXT)])
        .unwrap();
    patch_node(lab, host, |node| {
        let mut patch = add_taint(node, OWN_KEY);
        patch["metadata"] = json!({"labels": {OWN_KEY: OWN_TEXT}});
        // A restart overwrites this annotation for some time, so people leave it as they find it.
        if node["metadata"]["annotations"][AUTOSCALER].is_null() {
            patch["metadata"]["annotations"] = json!({AUTOSCALER: "false"});
        }
        patch
    });
}

fn patch_node(lab: &Lab, host: &Host, patch: impl FnOnce(&Value) -> Value) {
    let hosts = &mut lab.checker().hosts;
    if let Some(patch) = hosts.node(host).map(patch) {
        hosts
            .cluster
            .patch_node(&host.node_name, "kubectl", &patch)
            .unwrap();
    }
}

fn taints_without(node: &Value, key: &str) -> Vec<Value> {
    let taints = node["spec"]["taints"].as_array().into_iter().flatten();
    taints.filter(|it| it["key"] != key).cloned().collect()
}

fn add_taint(node: &Value, key: &str) -> Value {
    let mut taints = taints_without(node, key);
    taints.push(json!({"key": key, "effect": "NoSchedule"}));
    json!({"spec": {"taints": taints}})
}
