//! Describes the remaining work in plans and errors.

use std::collections::BTreeMap;

use sdk_transport::Error;

use super::{RemainingWork, WorkKind, of_kind};
use crate::Problem;
use crate::plan::text::format_names;
use crate::replacement::temporary_pool::temporary_pool;
use crate::warning_codes::{UNFINISHED_REPLACEMENT, UNFINISHED_UPGRADE};

/// Returns the names of the items of one kind by their pool or profile: first the open ones, then the unknown ones.
pub(crate) fn names_by_group(
    work: &[RemainingWork],
    kind: WorkKind,
) -> BTreeMap<&str, [Vec<String>; 2]> {
    let mut groups: BTreeMap<&str, [Vec<String>; 2]> = BTreeMap::new();
    for item in of_kind(work, kind).filter(|item| !item.name.is_empty()) {
        let [open, unknown] = groups.entry(&item.group).or_default();
        if item.is_open() { open } else { unknown }.push(item.name.clone());
    }
    groups.values_mut().flatten().for_each(|names| names.sort());
    groups
}

/// Returns a warning for each pool in which Palette has yet to replace nodes, or may do so.
pub(crate) fn unfinished_upgrade_warnings(work: &[RemainingWork]) -> Vec<Problem> {
    let pools = names_by_group(work, WorkKind::ReplaceNode).into_iter();
    let warnings = pools.map(|(pool, [open, unknown])| {
        let verb = if open.is_empty() { "may be" } else { "is" };
        let message = format!("the upgrade of pool \"{pool}\" {verb} unfinished");
        let hint = if open.is_empty() {
            "Palette reports no version for a node; `apply` waits until these nodes are replaced or the pool stays quiet"
        } else {
            "Palette continues it, with the `rolling_update` that the pool has at that time"
        };
        Problem::warning(UNFINISHED_UPGRADE, message)
            .with_evidence("still to replace", format_names(&open))
            .with_evidence("not verified", format_names(&unknown))
            .hint(hint)
    });
    warnings.collect()
}

/// Returns a warning for each interrupted `replace` that has some of this work.
pub(crate) fn unfinished_replacement_warnings<'a>(
    work: impl Iterator<Item = &'a RemainingWork>,
) -> Vec<Problem> {
    let mut requests: BTreeMap<&str, Vec<RemainingWork>> = BTreeMap::new();
    for item in work {
        if let Some(command) = &item.command {
            requests.entry(command).or_default().push(item.clone());
        }
    }

    let warnings = requests.into_iter().map(|(command, work)| {
        let nodes = of_kind(&work, WorkKind::DeleteNode).map(|item| item.name.clone());
        let machines = of_kind(&work, WorkKind::KeepMachineOut).map(|item| {
            format!(
                "{} (may be in resource pool \"{}\")",
                item.name,
                temporary_pool(&item.id)
            )
        });
        let gone = of_kind(&work, WorkKind::AddSuccessor).map(|item| item.name.clone());
        Problem::warning(
            UNFINISHED_REPLACEMENT,
            "an interrupted `replace` is unfinished",
        )
        .with_evidence("not replaced", format_names(&Vec::from_iter(nodes)))
        .with_evidence("without a successor", format_names(&Vec::from_iter(gone)))
        .with_evidence("not marked Broken", format_names(&Vec::from_iter(machines)))
        .hint(format!(
            "to finish it, run `{command}`; to end it, pass only the cluster and `--cancel`"
        ))
    });
    warnings.collect()
}

/// Names the remaining work in the error of a timeout.
pub(crate) fn name_remaining_work(mut error: Error, work: &[RemainingWork]) -> Error {
    let mut names: BTreeMap<&str, Vec<String>> = BTreeMap::new();
    for item in work.iter().filter(|item| !item.name.is_empty()) {
        let label = match item.kind {
            _ if !item.is_open() => "not verified",
            WorkKind::ReplaceNode => "still to replace",
            WorkKind::ReleaseMachine => "still to release",
            WorkKind::RunHook => "still to join",
            WorkKind::InstallPack => "still to install",
            WorkKind::DeleteNode => "left to `replace`",
            WorkKind::AddSuccessor => "without a successor",
            WorkKind::KeepMachineOut => "still to keep out",
        };
        names.entry(label).or_default().push(item.name.clone());
    }
    for (label, names) in &mut names {
        names.sort();
        error = error.with_evidence(*label, format_names(names));
    }
    error
}

/// Returns one sentence for each pool or profile with machines to release or packs to install.
pub(crate) fn describe_releases_and_packs(work: &[RemainingWork]) -> Vec<String> {
    let mut sentences = Vec::new();
    for (pool, [machines, _]) in names_by_group(work, WorkKind::ReleaseMachine) {
        let machines = format_names(&machines);
        sentences.push(format!(
            "Still to release from pool \"{pool}\": {machines}."
        ));
    }
    for (profile, [open, unknown]) in names_by_group(work, WorkKind::InstallPack) {
        for (label, packs) in [("Still to install", open), ("Not verified yet", unknown)] {
            if !packs.is_empty() {
                let packs = format_names(&packs);
                sentences.push(format!("{label} from profile \"{profile}\": {packs}."));
            }
        }
    }
    sentences
}
