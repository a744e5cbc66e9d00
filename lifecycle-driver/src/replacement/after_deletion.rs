//! Keeps out the machines of a deleted cluster that an unfinished replacement had yet to keep out.
//!
//! `replace` cannot do that, because it no longer finds the cluster.

use std::collections::BTreeMap;

use maas_client::Client;
use sdk_transport::{Error, Suggestion, message};

use super::keep_out::{Exclusion, Outcome, not_kept_out_warning};
use super::record::{Record, Records};
use crate::Problem;
use crate::gate::Permit;
use crate::plan::text::format_names;
use crate::reconcile::Reporter;
use crate::warning_codes::{NOT_KEPT_OUT, UNFINISHED_REPLACEMENT};

fn list_hostnames(records: &Records) -> Vec<String> {
    let records = records.values().filter_map(|it| it.as_record());
    let machines = records.flat_map(Record::machines_to_keep_out);
    machines.map(|(node, _)| node.name.clone()).collect()
}

/// Returns the warning with which the plan of a deletion names these machines.
pub(crate) fn announce_keep_out(records: &Records) -> Option<Problem> {
    let names = list_hostnames(records);
    let message = format!(
        "an unfinished replacement keeps out {}, which the deletion marks Broken after the release",
        format_names(&names)
    );
    let hint = message![
        "to prevent that, first call `replace` with ",
        Suggestion::Option("cancel")
    ];
    (!names.is_empty()).then(|| Problem::warning(UNFINISHED_REPLACEMENT, message).hint(hint))
}

/// `records` are those that the cluster had, if they are known. Whatever fails is reported as a warning.
pub(crate) async fn keep_machines_out(
    maas: Option<&Client>,
    (cluster_uid, records): (&str, Option<&Records>),
    permit: Permit,
    report: &Reporter,
) {
    let Some(maas) = maas else {
        for name in records.map(list_hostnames).unwrap_or_default() {
            report.warn(not_kept_out_warning(&name, "the deletion ran without MAAS"));
        }
        return;
    };
    if records.is_some_and(Records::is_empty) {
        return;
    }
    let finished = Box::pin(finish(maas, cluster_uid, records, permit, report)).await;
    if let Some(error) = finished.err().filter(|_| records.is_some()) {
        let message = "cannot finish keeping out the machines of an unfinished replacement";
        let hint = "mark them Broken in MAAS, and move them out of the resource pools `palette-maas-replacing_…`";
        let warning = Problem::warning(NOT_KEPT_OUT, message).hint(hint);
        report.warn(warning.with_evidence("cause", error.message()));
    }
}

async fn finish(
    maas: &Client,
    cluster_uid: &str,
    records: Option<&Records>,
    permit: Permit,
    report: &Reporter,
) -> Result<(), Error> {
    let listed = Exclusion::list_for_cluster(maas, cluster_uid).await?;
    let listed = listed.into_iter().map(|it| (it.system_id.clone(), it));
    let mut exclusions: BTreeMap<String, Exclusion> = listed.collect();

    for (key, stored) in records.into_iter().flatten() {
        let Some(record) = stored.as_record() else {
            continue;
        };
        let reason = record.keep_out.as_deref().unwrap_or_default();
        for (node, system_id) in record.machines_to_keep_out() {
            let request = (cluster_uid.to_owned(), key.clone());
            let earlier = exclusions.remove(system_id);
            match Exclusion::catch_up(maas, system_id, request, reason, earlier.as_ref()).await? {
                Ok(exclusion) => exclusions.extend(exclusion.map(|it| (system_id.to_owned(), it))),
                Err(cause) => report.warn(not_kept_out_warning(&node.name, &cause)),
            }
        }
    }

    for exclusion in exclusions.values() {
        match exclusion.try_finish(maas, permit).await? {
            Outcome::MarkedBroken => {
                report.report_step(format!("{} (machine): marked Broken", exclusion.hostname));
            }
            Outcome::Deleted => {}
            Outcome::Pending(status) | Outcome::Stuck(status) => {
                let hint = format!(
                    "once it is released, mark it Broken in MAAS, move it to resource pool \"{}\", and delete the temporary one",
                    exclusion.resource_pool
                );
                report.warn(exclusion.stuck_warning(&status).hint(hint));
            }
        }
    }
    Ok(())
}
