//! Promise 6: once the faults stop, `apply` converges or names a blocker that exists, and nothing is leaked.

use std::time::Duration;

use sdk_transport::{Error, ErrorKind, WaitOptions};
use serde_json::{Value, json};

use super::checker::results::control_plane_of;
use super::checker::settings::is_protected;
use super::checker::wanted::effective_differences;
use super::commands::Users;
use super::documents::{Subject, any_machine, first_cluster, first_gateway};
use super::lab::Lab;
use super::other_people::{OTHER_USER, TROUBLE_SECONDS, try_action};
use super::steps::{Apply, Command, OtherAction};
use crate::checks::Check;
use crate::differences::Difference;

const APPLY: Command = Command::Apply(Apply::APPROVED);
const APPLY_GATEWAY: Command = Command::ApplyGateway(Apply::APPROVED);

pub(super) async fn check(lab: &Lab, users: &mut Users) {
    lab.trace.log("END of faults");
    lab.network.heal();
    remove_blockers(lab).await;
    users.processes.end_all().await;
    if lab.testbed.palette().rules().repave_stalls_deletion {
        try_action(lab, OtherAction::ApproveRepave).await;
    }
    // In this time, injected failures end and Palette finishes what it has started.
    tokio::time::sleep(Duration::from_secs(2 * TROUBLE_SECONDS)).await;

    // Only the same command finishes a machine that it was keeping out.
    let is_kept_out = |pool: &str| pool.starts_with("palette-maas-replacing_");
    while !lab.unfinished_exclusions.lock().unwrap().is_empty()
        && lab
            .testbed
            .region()
            .machines()
            .iter()
            .any(|it| is_kept_out(&it.pool))
    {
        users.run(Command::ResumeReplacement).await;
    }

    lab.checker().release_force_deleted_machines();
    tokio::time::sleep(Duration::from_secs(TROUBLE_SECONDS)).await;
    let gateway = Subject::Gateway.name();
    let names = lab.testbed.palette().account_and_gateway_names();
    if lab.document(Subject::Cluster)["cloud_account"]["gateway"] == gateway
        || names.iter().any(|it| it == gateway)
    {
        converge_gateway(lab, users).await;
    }
    delete_accounts_of_deleted_gateways(lab).await;
    accept_updates(lab).await;
    converge_cluster(lab, users).await;
    let abort_or_delete = match lab.checker().cluster(Subject::Cluster).map(|it| it.state) {
        Some("Pending" | "Provisioning") => Command::Abort,
        _ => Command::Delete,
    };
    for command in [abort_or_delete, Command::DeleteGateway] {
        if matches!(command, Command::DeleteGateway) {
            resize_gateway(lab).await;
        }
        match users.run(command).await.unwrap() {
            Err(error) if error.kind() != ErrorKind::NotFound => {
                return lab
                    .trace
                    .record(Check::NothingLeaks.fails(describe(&error)));
            }
            _ => {}
        }
    }
    lab.checker().check_nothing_leaked();
}

fn describe(error: &Error) -> String {
    format!("{}: {error}", error.code())
}

async fn remove_blockers(lab: &Lab) {
    for action in [
        OtherAction::RestoreBmcs,
        OtherAction::Unlock(0),
        OtherAction::EndMaintenance(0),
        OtherAction::RestoreArchitecture(0),
    ] {
        while try_action(lab, action).await {}
    }
    let region = lab.testbed.region();
    for machine in region
        .machines()
        .iter()
        .filter(|it| it.agent_name == OTHER_USER)
    {
        region.release(&machine.system_id, false).unwrap();
    }
}

/// An interrupted creation leaves its cloud account, which cannot be used with a reinstalled gateway.
async fn delete_accounts_of_deleted_gateways(lab: &Lab) {
    let accounts = lab.palette.cloud_accounts().list(&Default::default());
    for account in accounts.collect_all().await.unwrap() {
        if let Some(uid) = account.gateway_uid()
            && lab
                .palette
                .gateway(uid)
                .get()
                .await
                .is_err_and(|it| it.kind() == ErrorKind::NotFound)
        {
            lab.palette
                .cloud_account(&account.metadata.uid)
                .delete()
                .await
                .unwrap();
        }
    }
}

/// Resolves a conflict by taking the profile's values. `apply` then restores the document's overrides.
async fn accept_updates(lab: &Lab) {
    let Some(cluster) = lab.checker().cluster(Subject::Cluster) else {
        return;
    };
    let path = format!("/v1/spectroclusters/{}/packRefs", cluster.uid);
    if lab
        .palette
        .cluster(&cluster.uid)
        .apply_profile_updates()
        .await
        .is_err()
        && let Ok(stored) = lab.palette.cluster(&cluster.uid).get().await
    {
        // The Kubernetes pack has the cluster's ranges, which must not change.
        let profiles = Vec::from_iter(stored.spec.profiles.iter().map(|profile| {
            let packs = profile.packs.iter().map(|pack| match &*pack.name {
                "kubernetes" => json!({"name": pack.name, "values": pack.values}),
                _ => json!({"name": pack.name}),
            });
            json!({"uid": profile.uid, "packs": Vec::from_iter(packs)})
        }));
        lab.palette
            .call(
                http::Method::PATCH,
                &path,
                &[],
                Some(json!({"profiles": profiles})),
            )
            .await
            .ok();
    }
}

/// Applies a document, or a relaxed one if it is blocked. Returns whether either has succeeded.
async fn apply_or_relax(lab: &Lab, users: &mut Users, subject: Subject) -> bool {
    let (apply, relaxed): (_, fn(&Lab) -> Value) = match subject {
        Subject::Cluster => (APPLY, relaxed_cluster),
        Subject::Gateway => (APPLY_GATEWAY, relaxed_gateway),
    };
    let mut result = users.run(apply).await.unwrap();
    if let Err(error) = &result {
        let verdict = lab
            .checker()
            .check_blocker_exists(subject, error, &lab.document(subject));
        lab.trace.record(verdict);
        lab.save_document(subject, relaxed(lab));
        result = users.run(apply).await.unwrap();
    }
    lab.trace
        .record(Check::Converges.forbids(result.as_ref().err().map(describe)));
    result.is_ok()
}

async fn converge_gateway(lab: &Lab, users: &mut Users) {
    // Palette's installation request has no machine tags, so a second `apply` adds them.
    let installs_without_tags = lab.checker().cluster(Subject::Gateway).is_none()
        && !lab.document(Subject::Gateway)["machines"]["tags"].is_null();
    if installs_without_tags {
        apply_or_relax(lab, users, Subject::Gateway).await;
    }
    if !apply_or_relax(lab, users, Subject::Gateway).await {
        return;
    }
    let document = lab.document(Subject::Gateway);
    lab.trace.record_all(
        lab.checker()
            .check_matches(Subject::Gateway, &document, false, false),
    );
    users.run(APPLY_GATEWAY).await;
    lab.checker().check_last_plan_was_empty();
    lift_protection(lab, users, Subject::Gateway, APPLY_GATEWAY).await;
}

async fn converge_cluster(lab: &Lab, users: &mut Users) {
    if !apply_or_relax(lab, users, Subject::Cluster).await {
        return;
    }
    let document = lab.document(Subject::Cluster);
    lab.trace.record_all(
        lab.checker()
            .check_matches(Subject::Cluster, &document, false, false),
    );
    users.run(APPLY).await;
    lab.checker().check_last_plan_was_empty();
    users.run(Command::Describe).await;
    check_wait_nodes(lab).await;
    lift_protection(lab, users, Subject::Cluster, APPLY).await;
}

/// Checks that the protection is that of the document, and removes it, so that the deletion can follow.
async fn lift_protection(lab: &Lab, users: &mut Users, subject: Subject, apply: Command) {
    let mut document = lab.document(subject);
    let protects = document
        .as_object_mut()
        .unwrap()
        .remove("deletion_protection")
        == Some(true.into());
    let stored = lab.checker().cluster(subject);
    let is_right = stored.is_none_or(|cluster| is_protected(&cluster) == protects);
    let evidence = || format!("`deletion_protection` is not {protects}");
    lab.trace
        .record(Check::MatchesDocument.requires(is_right, evidence));
    if protects {
        lab.save_document(subject, document);
        users.run(apply).await;
    }
}

/// The client's wait agrees with a successful `apply`, under every rule of the simulator.
async fn check_wait_nodes(lab: &Lab) {
    let Some(cluster) = lab.checker().cluster(Subject::Cluster) else {
        return;
    };
    let failure = match lab
        .palette
        .cluster(&cluster.uid)
        .wait_nodes(&WaitOptions::new())
        .await
    {
        Ok(nodes) if nodes.len() == cluster.nodes.len() => None,
        Ok(nodes) => Some(format!(
            "`wait_nodes` returns {} of {} nodes",
            nodes.len(),
            cluster.nodes.len()
        )),
        Err(error) => Some(describe(&error)),
    };
    lab.trace.record(Check::Converges.forbids(failure));
}

/// Grows the gateway with the client, onto the machines of the deleted cluster. Only its size may change.
async fn resize_gateway(lab: &Lab) {
    let Some(before) = lab.checker().cluster(Subject::Gateway) else {
        return;
    };
    let tenant = lab.palette.tenant();
    let is_resized = tenant
        .gateway(Subject::Gateway.name())
        .resize(3)
        .await
        .is_ok();
    if is_resized {
        // Too few machines may match the gateway's constraints.
        let wait = WaitOptions::new().timeout(Duration::from_secs(TROUBLE_SECONDS));
        tenant.cluster(&before.uid).wait_nodes(&wait).await.ok();
    }

    let after = lab.checker().cluster(Subject::Gateway).unwrap();
    let is_new_size = |change: &Difference| {
        let is_size = matches!(
            change.segments()[..],
            ["pools", _, "size"] | ["pools", _, "config", "size"]
        );
        is_resized && is_size && change.after == 3
    };
    let changes = effective_differences(&before.settings, &after.settings);
    let unnamed = changes.iter().find(|change| !is_new_size(change));
    let fault = unnamed.map(|change| format!("`resize` changes {change}"));
    lab.trace.record(Check::NamedChanges.forbids(fault));

    let has_size = !is_resized || control_plane_of(&after)["size"] == 3;
    let evidence = || "`resize` has not stored the size".to_owned();
    lab.trace
        .record(Check::Converges.requires(has_size, evidence));
}

/// Returns a document without limits and constraints, which keeps what the cluster cannot change.
fn relaxed_cluster(lab: &Lab) -> Value {
    let gateway = lab.document(Subject::Cluster)["cloud_account"]["gateway"].clone();
    let checker = lab.checker();
    let Some(cluster) = checker.cluster(Subject::Cluster) else {
        let mut document = first_cluster(gateway.as_str().unwrap());
        document["cloud_account"]["name"] = "unused-name".into();
        return document;
    };
    let mut document = checker.created_with[&Subject::Cluster].clone();
    let size = &control_plane_of(&cluster)["size"];
    document["control_plane"] =
        json!({"name": document["control_plane"]["name"], "size": size, "machines": any_machine()});
    document["control_plane"]
        .as_object_mut()
        .unwrap()
        .retain(|_, value| !value.is_null());
    document["workers"] = first_cluster("")["workers"].take();
    document["cluster_profile"]["version"] =
        cluster.settings["profiles"]["maas-infra"]["version"].clone();
    for field in [
        "max_lost",
        "update_order",
        "addon_profiles",
        "kubernetes_version",
    ] {
        document.as_object_mut().unwrap().remove(field);
    }
    document
}

/// Returns a document without constraints, which keeps what the gateway cannot change.
fn relaxed_gateway(lab: &Lab) -> Value {
    let checker = lab.checker();
    let Some(gateway) = checker.cluster(Subject::Gateway) else {
        return first_gateway();
    };
    let mut document = checker.created_with[&Subject::Gateway].clone();
    document["size"] = control_plane_of(&gateway)["size"].clone();
    document["machines"] = any_machine();
    document
}
