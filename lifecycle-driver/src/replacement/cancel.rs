//! Ends the unfinished replacements of a cluster without deleting another node.

use std::collections::BTreeSet;

use sdk_transport::Error;

use super::ReplacedNodes;
use super::back_end::{ClusterFacts, ClusterNodes, Environment};
use super::keep_out::{Exclusion, not_kept_out_warning};
use super::record::Record;
use super::selection::read_exclusions;
use crate::plan::text::format_names;
use crate::reconcile::Reporter;
use crate::{ClusterPreview, Problem};

const CAUSE: &str = "its replacement is canceled";

pub(super) async fn preview_cancellation(
    env: &Environment,
    facts: &ClusterFacts,
) -> Result<ClusterPreview, Error> {
    let mut preview = ClusterPreview::empty(&env.cluster);
    preview.project.clone_from(&env.project);
    preview.feasible = true;
    preview.warnings = list_warnings(facts, &read_exclusions(env, facts).await?);
    preview.remaining = facts.list_replacement_work();
    preview.plan = crate::plan::empty_plan();

    let staying = list_staying_nodes(facts);
    preview.plan.notes.push(if facts.records.is_empty() {
        "No replacement is unfinished.".to_owned()
    } else if staying.is_empty() {
        "This cancels the unfinished replacement.".to_owned()
    } else {
        let names = format_names(&staying);
        format!("This cancels the unfinished replacement, and keeps {names}.")
    });
    Ok(preview)
}

pub(super) async fn cancel(
    env: &Environment,
    back_end: &dyn ClusterNodes,
    facts: &ClusterFacts,
    report: &Reporter,
) -> Result<ReplacedNodes, Error> {
    let mut records = facts.records.values();
    if records.any(|it| it.as_record().is_none_or(|it| it.keep_out.is_some())) {
        let reason = "a machine may have to return to its resource pool";
        env.maas.require("cancel this replacement", reason)?;
    }

    // The records go last, because only they lead a repeated command to the machines.
    let exclusions = read_exclusions(env, facts).await?;
    if let Some(maas) = env.maas.client() {
        for exclusion in &exclusions {
            let step = format!(
                "{} (machine): returning to its resource pool",
                exclusion.hostname
            );
            report.announce_step(step).await;
            Box::pin(exclusion.end(maas)).await?;
        }
    }
    for key in facts.records.keys() {
        back_end.store_record(key, None).await?;
    }

    let warnings = list_warnings(facts, &exclusions);
    for warning in &warnings {
        report.warn(warning.clone());
    }
    Ok(ReplacedNodes {
        canceled: Some(list_staying_nodes(facts)),
        warnings,
        duration_s: report.duration_s(),
        ..ReplacedNodes::empty(&env.cluster)
    })
}

fn list_staying_nodes(facts: &ClusterFacts) -> Vec<String> {
    let records = facts.records.values().filter_map(|it| it.as_record());
    let nodes = records.flat_map(|record| record.split_begun(&facts.status).1);
    nodes.map(|node| node.name.clone()).collect()
}

fn list_warnings(facts: &ClusterFacts, exclusions: &[Exclusion]) -> Vec<Problem> {
    let records = facts.records.values().filter_map(|it| it.as_record());
    let wished = records.flat_map(Record::machines_to_keep_out);
    let moved = exclusions.iter().map(|exclusion| &exclusion.hostname);
    let names: BTreeSet<&String> = wished.map(|(node, _)| &node.name).chain(moved).collect();
    let names = names.into_iter();
    names
        .map(|name| not_kept_out_warning(name, CAUSE))
        .collect()
}
