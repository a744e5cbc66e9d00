//! Comparison of role bindings.
//!
//! The unit is one role for one subject, so the grouping of bindings is never a difference.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::spec::{ClusterDocument, RoleBindingDocument};
use palette_client::{ClusterOptions, Rbac};

use crate::palette::plan::diff::{ChangeSet, FieldComparison, ReplacedNodes, UpdateRequest};
use crate::palette::store::cluster::StoredCluster;
use crate::palette::store::grant::{Grant, GrantChanges};
use crate::palette::store::ownership::Omitted;
use crate::palette::store::role_bindings::Bindings;
use crate::plan::pointer::escape_pointer;
use crate::plan::settings::{ADDED, REMOVED};

fn grants_of_document(bindings: &[RoleBindingDocument]) -> BTreeSet<Grant> {
    let grants = bindings.iter().flat_map(|binding| {
        binding.subjects.iter().map(|subject| Grant {
            namespace: binding.namespace.clone(),
            role_kind: binding.role_kind,
            role: binding.role.clone(),
            subject: subject.clone(),
        })
    });
    grants.collect()
}

/// Returns the bindings that are neither Palette's own nor a workspace's, or `None` if there are none.
pub(crate) fn export_role_bindings(
    sets: &[Rbac],
    stored: &StoredCluster,
) -> Option<Vec<RoleBindingDocument>> {
    let mut subjects = BTreeMap::<_, Vec<_>>::new();
    for grant in Bindings::new(sets, stored).grants(|set| !set.is_foreign) {
        let role = (grant.namespace, grant.role_kind, grant.role);
        subjects.entry(role).or_default().push(grant.subject);
    }

    let bindings =
        subjects.into_iter().map(
            |((namespace, role_kind, role), subjects)| RoleBindingDocument {
                role,
                role_kind,
                namespace,
                subjects,
            },
        );
    let bindings: Vec<_> = bindings.collect();
    (!bindings.is_empty()).then_some(bindings)
}

pub(crate) fn add_role_bindings_to_request(
    document: &ClusterDocument,
    options: &mut ClusterOptions,
) {
    let grants = grants_of_document(document.role_bindings.as_deref().unwrap_or_default());
    if grants.is_empty() {
        return;
    }

    let mut bindings = Bindings::default();
    grants.iter().for_each(|grant| bindings.grant(grant));
    options.rbacs = bindings.into_options();
}

/// Returns the plan's lines for a new cluster.
pub(crate) fn describe_new_grants(document: &ClusterDocument) -> Vec<String> {
    let grants = grants_of_document(document.role_bindings.as_deref().unwrap_or_default());
    grants
        .iter()
        .map(|grant| format!("role_bindings +{grant}"))
        .collect()
}

fn setting_name(grant: &Grant) -> String {
    format!("role_bindings/{}", escape_pointer(&grant.to_string()))
}

/// Returns the names of a document's grants in the record of managed settings.
pub(crate) fn named_grants(document: &ClusterDocument) -> Vec<String> {
    let grants = grants_of_document(document.role_bindings.as_deref().unwrap_or_default());
    grants.iter().map(setting_name).collect()
}

pub(crate) fn compare_role_bindings(comparison: &FieldComparison<'_>, changes: &mut ChangeSet) {
    let stored = comparison.sources.stored;
    let bindings = Bindings::new(&comparison.sources.details.role_bindings, stored);

    let ownership = comparison.sources.ownership;
    let listed = comparison.document.role_bindings.as_deref();
    let desired = grants_of_document(listed.unwrap_or_default());
    let omissions = &mut changes.omissions;
    omissions.named.extend(desired.iter().map(setting_name));

    let added = bindings.added_by_documents(stored);
    let granted = &desired - &bindings.grants(|_| true);
    let mut revoked = &bindings.grants(|set| !set.is_foreign) - &desired;
    revoked.retain(|grant| {
        let setting = Omitted::new(setting_name(grant)).known_as_set(added.contains(grant));
        ownership.decide(setting, omissions)
    });
    if listed.is_none() && ownership.follows_first_release {
        return;
    }

    let mut lines = Vec::new();
    for (grants, sign, change) in [(&revoked, '−', REMOVED), (&granted, '+', ADDED)] {
        for grant in grants {
            changes.settings.set(setting_name(grant), change);
            lines.push(format!("role_bindings {sign}{grant}"));
        }
    }
    let request = UpdateRequest::RoleBindings(GrantChanges { granted, revoked });
    changes.add_settings_change(request, lines, ReplacedNodes::Nothing);
}
