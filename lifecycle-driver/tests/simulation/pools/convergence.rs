//! Promise 6: once the faults stop, `apply` converges or names a blocker that exists, and no machine is leaked.

use std::time::Duration;

use sdk_transport::{Error, ErrorKind};

use super::commands::Users;
use super::faults;
use super::hosts::Host;
use super::lab::Lab;
use super::other_people::{OTHER_USER, try_action};
use super::steps::{Command, OtherAction, Purpose};

/// In this time, leases expire and MAAS queries each BMC.
const SETTLE_TIME: Duration = Duration::from_secs(8 * 60);

pub(super) async fn check(lab: &Lab, users: &mut Users) {
    lab.trace.log("END of faults");
    faults::heal(lab);
    users.processes.end_all().await;
    tokio::time::sleep(SETTLE_TIME).await;

    let result = users.run(Command::Apply).await.unwrap();
    match &result {
        Ok(()) => lab.checker().check_fences_have_ended(),
        Err(error) => lab.checker().check_blocker_exists(error),
    }

    lab.trace.log("END of other people's changes");
    let text = result.err().map(|it| it.to_string()).unwrap_or_default();
    for host in hosts_that(lab, |it| it.is_erasing_and_named_in(&text)) {
        lab.maas.machine(host.id()).abort(None).await.unwrap();
    }
    remove_blockers(lab, users).await;
    if let Err(error) = converge(lab, users).await {
        return lab.trace.violate("apply converges", describe(&error));
    }
    lab.checker().check_pools_match_document();
    match users.run(Command::SavePlan(Purpose::Apply)).await.unwrap() {
        Ok(()) => lab.checker().check_last_plan_is_empty(),
        Err(error) => lab
            .trace
            .violate("the plan after apply is empty", describe(&error)),
    }

    match users.run(Command::Delete).await.unwrap() {
        Err(error) if error.kind() != ErrorKind::NotFound => {
            lab.trace.violate("delete succeeds", describe(&error));
        }
        _ => lab.checker().check_nothing_leaked(),
    }
    for machine in lab.maas.machines().list(&Default::default()).await.unwrap() {
        lab.checker()
            .check_description(&machine.system_id, &machine.description);
    }
}

fn describe(error: &Error) -> String {
    format!("{}: {error}", error.code())
}

/// Applies the document. As the manual says, it deletes the stale Nodes and removes the faulty machines that an error
/// names, and finishes a rolling restart that has stopped.
async fn converge(lab: &Lab, users: &mut Users) -> Result<(), Error> {
    let mut result = users.run(Command::Apply).await.unwrap();
    if result.as_ref().is_err_and(|error| {
        lab.checker()
            .hosts
            .delete_stale_nodes_named_in(&error.to_string())
    }) {
        result = users.run(Command::Apply).await.unwrap();
    }
    let text = result
        .as_ref()
        .err()
        .map(Error::to_string)
        .unwrap_or_default();
    let members = hosts_that(lab, |it| it.pool().is_some());
    let has_failed = |index: &usize| {
        text.contains(&format!(
            "{} has failed its hardware tests",
            members[*index].name()
        ))
    };
    let failed = Vec::from_iter((0..members.len()).filter(has_failed));
    if !failed.is_empty() {
        for index in failed {
            users.run(Command::Remove(index)).await;
        }
        result = users.run(Command::Apply).await.unwrap();
    }
    let unfinished = lab.checker().unfinished_services();
    if !unfinished.is_empty() {
        for service in unfinished {
            users.run(Command::Service(service)).await;
        }
        result = users.run(Command::Apply).await.unwrap();
    }
    result
}

fn hosts_that(lab: &Lab, matches: impl Fn(&Host) -> bool) -> Vec<Host> {
    lab.checker()
        .hosts
        .all
        .iter()
        .filter(|it| matches(it))
        .cloned()
        .collect()
}

/// Undoes everything that may stop `apply`, and frees enough machines.
async fn remove_blockers(lab: &Lab, users: &mut Users) {
    for action in [
        OtherAction::Unlock(0),
        OtherAction::Uncordon(0),
        OtherAction::MarkFixed(0),
    ] {
        while try_action(lab, action).await {}
    }
    try_action(lab, OtherAction::BlockEvictions(false)).await;
    try_action(lab, OtherAction::EraseOnRelease(false)).await;
    for _ in hosts_that(lab, Host::is_in_maintenance) {
        users.run(Command::EndMaintenance(0)).await;
    }
    for host in hosts_that(lab, |it| it.is_preexisting) {
        lab.region.end_vm_host(host.id()).ok();
    }
    users.run(Command::Resume).await;
    // MAAS would release an enlisted machine to New.
    let is_enlisted = |it: &Host| it.name().starts_with("old");
    while let Some(index) = hosts_that(lab, |it| it.pool().is_some())
        .iter()
        .position(is_enlisted)
    {
        if !matches!(users.run(Command::Disown(index)).await, Some(Ok(()))) {
            break;
        }
    }
    let is_unmanaged =
        |it: &Host| it.pool().is_none() && (it.is_preexisting || it.has_annotation("disowned"));
    for host in hosts_that(lab, |it| {
        is_unmanaged(it) || it.machine.owner.as_deref() == Some(OTHER_USER)
    }) {
        lab.checker().release_by_hand(host.id());
    }
    for host in hosts_that(lab, Host::is_member) {
        let mut checker = lab.checker();
        if !host.is_powered() && host.has_lost_address(&checker.hosts) {
            checker.release_by_hand(host.id());
        }
    }
    for host in hosts_that(lab, |it| {
        it.is_member() && !it.is_powered() && it.has_manual_power()
    }) {
        lab.region.press_power_button(host.name(), true).unwrap();
    }
    tokio::time::sleep(SETTLE_TIME).await;
    let excluded = hosts_that(lab, |it| {
        it.has_annotation("removed") || it.tenure > 0 && !it.is_member()
    });
    for index in (0..excluded.len()).rev() {
        users.run(Command::Readmit(index)).await;
    }
    let checker = lab.checker();
    let pools = checker
        .hosts
        .all
        .iter()
        .filter_map(|it| it.pool().map(str::to_owned));
    let lacks_disks = |pool: &str| {
        checker
            .hosts
            .all
            .iter()
            .any(|it| checker.is_disk_hidden_from(it, pool))
    };
    let document = checker
        .document()
        .relaxed(pools, checker.hosts.has_kubernetes(), lacks_disks);
    drop(checker);
    lab.save_document(document);
}
