//! Completes a document with what the cluster keeps, and with the resets of what earlier documents have set.
//!
//! Later steps compare and send the result. Profiles and role bindings apply the same rule in their own comparison.

mod features;
mod merge;
pub(crate) mod namespaces;
mod pools;

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::Code;
use lifecycle_core::spec::ClusterDocument;
use palette_client::{Metadata, labels_from_tags};
use sdk_transport::{Suggestion, message};

use self::merge::{Merge, Section};
use crate::Problem;
use crate::palette::store::cluster::{ClusterDetails, StoredCluster, is_utc};
use crate::palette::store::ownership::{Omissions, Omitted, Ownership};
use crate::plan::pointer::unescape_pointer;
use crate::plan::text::format_names;
use crate::warning_codes::NOT_MANAGED;

pub(crate) struct CompletedDocument {
    /// The worker pools that the cluster keeps follow the document's own.
    pub(crate) document: ClusterDocument,
    pub(crate) omissions: Omissions,
    pub(crate) problems: Vec<Problem>,
}

/// `cluster` is absent if it is yet to be created.
pub(crate) fn complete_document(
    source: &ClusterDocument,
    cluster: Option<(&StoredCluster, &ClusterDetails)>,
    ownership: &Ownership,
) -> CompletedDocument {
    let mut merge = Merge::new(source, ownership);
    let mut document = source.clone();
    let stored = cluster.map(|(stored, _)| stored);

    complete_metadata(&mut merge, &mut document, stored);
    complete_access(&mut merge, &mut document, stored);
    check_ranges(&mut merge, &document, stored.is_none());
    features::complete(&mut merge, &mut document.features, cluster);
    namespaces::complete(&mut merge, &mut document, cluster);
    pools::complete(&mut merge, &mut document, stored);

    CompletedDocument {
        document,
        omissions: merge.omissions,
        problems: merge.problems,
    }
}

fn complete_metadata(
    merge: &mut Merge<'_>,
    document: &mut ClusterDocument,
    stored: Option<&StoredCluster>,
) {
    let root = &Section::root();
    let description = stored.map(|stored| &stored.description);
    let description = description.filter(|text| !text.is_empty());
    merge.optional(
        &root.field("description"),
        &mut document.description,
        description,
    );

    let own = labels_from_tags(&document.tags);
    let none = BTreeMap::new();
    let mut kept = Metadata::default();
    let current = stored.map_or(&none, |stored| &stored.labels);
    kept.labels = merge.kept_entries(&root.field("tags"), own.keys(), current, true);
    document.tags.extend(kept.tags());

    let has_zone = stored.is_some_and(|stored| !is_utc(&stored.settings.timezone));
    if merge.resets(
        &root.field("time_zone"),
        document.time_zone.is_some(),
        has_zone,
    ) {
        document.time_zone = Some("UTC".to_owned());
    }

    let is_paused = stored.is_some_and(|stored| stored.are_agent_upgrades_paused);
    let is_named = document.pause_agent_upgrades.is_some();
    if merge.resets(&root.field("pause_agent_upgrades"), is_named, is_paused) {
        document.pause_agent_upgrades = Some(false);
    }
}

fn complete_access(
    merge: &mut Merge<'_>,
    document: &mut ClusterDocument,
    stored: Option<&StoredCluster>,
) {
    let root = &Section::root();
    let config = stored
        .map(|stored| stored.config.clone())
        .unwrap_or_default();
    merge.node_setting(
        &root.field("ssh_keys"),
        &mut document.ssh_keys,
        &config.ssh_keys,
    );
    merge.node_setting(
        &root.field("ntp_servers"),
        &mut document.ntp_servers,
        &config.ntp_servers,
    );
    merge.plain(
        &root.field("vm_hosts"),
        &mut document.vm_hosts,
        &config.enable_lxd_vm,
    );
}

/// Only the creation sets the ranges. A running cluster cannot change them, so they stay.
fn check_ranges(merge: &mut Merge<'_>, document: &ClusterDocument, is_new: bool) {
    let network = &document.network;
    for (field, range) in [
        ("pod_cidr", network.pod_cidr),
        ("service_cidr", network.service_cidr),
    ] {
        let name = format!("network/{field}");
        let was_set = merge.ownership.was_set(&Omitted::new(name.clone()));
        if range.is_some() {
            merge
                .omissions
                .named
                .extend((is_new || was_set).then_some(name));
        } else if was_set {
            let message =
                format!("Palette cannot reset `network.{field}`, so the cluster keeps its range");
            let problem = Problem::new(Code::LeftOut, "/network", message);
            merge
                .problems
                .push(problem.hint("to get another range, create a new cluster"));
        }
    }
}

/// Returns the settings that no document manages, as a plan lists them.
pub(crate) fn list_kept<'a>(names: impl IntoIterator<Item = &'a String>) -> Vec<String> {
    names
        .into_iter()
        .map(|name| unescape_pointer(name))
        .collect()
}

/// Without a record, a setting that was just removed from the document looks like another client's.
pub(crate) fn unknown_origin_warning(omissions: &Omissions) -> Option<Problem> {
    let settings = &omissions.of_unknown_origin;
    if settings.is_empty() {
        return None;
    }

    let prunable = settings.iter().filter(|(_, is_prunable)| **is_prunable);
    let prunable: BTreeSet<_> = prunable.map(|(name, _)| name).collect();
    let prune = Suggestion::Option("prune");
    let hint = match prunable.len() {
        0 => message![
            "to remove one, list it in the document for one run; ",
            prune,
            " keeps these settings too"
        ],
        count if count == settings.len() => message!["to remove them, apply with ", prune],
        _ => message![
            "to remove ",
            format_names(&list_kept(prunable)),
            ", apply with ",
            prune
        ],
    };
    let message = "the cluster has no record of what its documents have set, so `apply` keeps what this document omits";
    let kept = format_names(&list_kept(settings.keys()));
    Some(
        Problem::warning(NOT_MANAGED, message)
            .with_evidence("kept", kept)
            .hint(hint),
    )
}
