//! Promise 6: once the faults stop, `apply` converges or names a blocker that exists, and no machine is leaked.

use std::time::Duration;

use sdk_transport::{Error, ErrorKind};

use super::commands::Users;
use super::host::{Holder, Host};
use super::lab::Lab;
use super::other_people::try_action;
use super::steps::{Command, OtherAction, Purpose};
use super::{faults, neighbours};
use crate::checks::Check;
use crate::exemptions::Exemption;
use crate::processes::MINUTE;
use crate::site::grant_all_rights;
use lifecycle_driver::Risk;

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
        Err(error) => {
            let checker = lab.checker();
            lab.trace
                .record(checker.check_blocker_exists(&checker.document(), error));
        }
    }

    lab.trace.log("END of other people's changes");
    let text = result.err().map(|it| it.to_string()).unwrap_or_default();
    for host in hosts_that(lab, |it| it.is_erasing_and_named_in(&text)) {
        lab.maas.machine(host.id()).abort(None).await.unwrap();
    }
    remove_blockers(lab, users).await;
    let result = converge(lab, users).await;
    lab.trace
        .record(Check::Converges.forbids(result.as_ref().err().map(describe)));
    let document = lab.checker().document();
    lab.trace
        .record_all(lab.checker().check_pools_match(&document));
    lab.checker().check_members_are_in_balancer();
    match users.run(Command::SavePlan(Purpose::Apply)).await.unwrap() {
        Ok(()) => lab.checker().check_last_plan_is_empty(),
        Err(error) => lab
            .trace
            .record(Check::NextPlanIsEmpty.fails(describe(&error))),
    }

    match users.run(Command::Delete).await.unwrap() {
        Err(error) if error.kind() != ErrorKind::NotFound => lab
            .trace
            .record(Check::NothingLeaks.fails(describe(&error))),
        _ => lab.checker().check_nothing_leaked(),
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
        lab.trace.record(
            Check::Converges
                .holds()
                .unless(true, Exemption::InterruptedService),
        );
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
    grant_all_rights(&lab.testbed);
    lab.checker().allowed.push(Risk::DataLoss);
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
    if neighbours::has_cluster(lab) {
        users.run(Command::DeleteCluster).await;
    }

    while let Some(index) = hosts_that(lab, |it| it.pool().is_some())
        .iter()
        .position(Host::is_uncommissioned)
    {
        if !matches!(users.run(Command::Disown(index)).await, Some(Ok(()))) {
            break;
        }
    }
    // A VM must be gone before its host.
    for host in hosts_that(lab, |it| {
        it.is_uncommissioned() && it.pool().is_none() && it.machine.owner.is_some()
    }) {
        lab.checker().release_by_hand(host.id());
        tokio::time::sleep(MINUTE).await;
    }
    for host in hosts_that(lab, |_| true) {
        lab.region.end_vm_host(host.id()).ok();
    }
    for host in hosts_that(lab, |it| {
        it.is_unmanaged()
            || it.has_lost_owner()
            || matches!(it.holder, Holder::OtherUser | Holder::Borrower(_))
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

    users.run(Command::Resume).await;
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
