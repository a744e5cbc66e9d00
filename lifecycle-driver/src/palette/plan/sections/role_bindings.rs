//! Comparison of role bindings.
//!
//! The unit is one role for one subject, so the grouping of bindings is never a difference. `apply` revokes only what a
//! document has granted, which the name of its set and a cluster annotation show.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::Code;
use lifecycle_core::spec::{ClusterDocument, RoleBindingDocument};
use palette_client::{ClusterOptions, Rbac};

use crate::Problem;
use crate::palette::plan::diff::{ChangeSet, FieldComparison, ReplacedNodes, UpdateRequest};
use crate::palette::store::added_bindings::BINDINGS_ANNOTATION;
use crate::palette::store::cluster::StoredCluster;
use crate::palette::store::grant::{Grant, GrantChanges};
use crate::palette::store::role_bindings::{Bindings, record_of};
use crate::plan::pointer::escape_pointer;
use crate::plan::settings::{ADDED, REMOVED};
use crate::plan::text::format_names;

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
    let record = record_of(&grants).to_json();
    options
        .annotations
        .insert(BINDINGS_ANNOTATION.to_owned(), record);
}

/// Returns the plan's lines for a new cluster.
pub(crate) fn describe_new_grants(document: &ClusterDocument) -> Vec<String> {
    let grants = grants_of_document(document.role_bindings.as_deref().unwrap_or_default());
    grants
        .iter()
        .map(|grant| format!("role_bindings +{grant}"))
        .collect()
}

pub(crate) fn compare_role_bindings(comparison: &FieldComparison<'_>, changes: &mut ChangeSet) {
    let stored = comparison.sources.stored;
    let bindings = Bindings::new(&comparison.sources.details.role_bindings, stored);

    let recorded = bindings.recorded(stored.added_bindings.as_ref());
    let Some(desired) = &comparison.document.role_bindings else {
        changes.problems.extend(unmanaged_grants_warning(&recorded));
        return;
    };

    let desired = grants_of_document(desired);
    let granted = &desired - &bindings.grants(|_| true);
    let revoked = &bindings.added_by_documents(stored.added_bindings.as_ref()) - &desired;
    let kept = &(&bindings.grants(|set| !set.is_foreign) - &desired) - &revoked;
    changes
        .problems
        .extend(kept_grants_warning(&(&kept - &recorded)));
    changes
        .problems
        .extend(irrevocable_grants_error(&(&kept & &recorded)));

    let mut lines = Vec::new();
    for (grants, sign, change) in [(&revoked, '−', REMOVED), (&granted, '+', ADDED)] {
        for grant in grants {
            let setting = format!("role_bindings/{}", escape_pointer(&grant.to_string()));
            changes.settings.set(setting, change);
            lines.push(format!("role_bindings {sign}{grant}"));
        }
    }
    let request = UpdateRequest::RoleBindings(GrantChanges { granted, revoked });
    changes.add_settings_change(request, lines, ReplacedNodes::Nothing);
}

fn list_grants(grants: &BTreeSet<Grant>) -> Option<String> {
    let names: Vec<String> = grants.iter().map(Grant::to_string).collect();
    (!names.is_empty()).then(|| format_names(&names))
}

fn unmanaged_grants_warning(grants: &BTreeSet<Grant>) -> Option<Problem> {
    let message = "the document has no `role_bindings`, so the roles that it granted earlier stay";
    let warning = Problem::new(Code::BindingKept, "/role_bindings", message)
        .with_evidence("kept", list_grants(grants)?);
    Some(warning.hint("to revoke them, set `role_bindings: []`"))
}

fn irrevocable_grants_error(grants: &BTreeSet<Grant>) -> Option<Problem> {
    let message =
        "cannot revoke role bindings that Palette or another client has moved to another set";
    let error = Problem::new(Code::Unsupported, "/role_bindings", message)
        .with_evidence("still granted", list_grants(grants)?);
    Some(error.hint("revoke them in the Palette UI, or list them in `role_bindings` again"))
}

fn kept_grants_warning(kept: &BTreeSet<Grant>) -> Option<Problem> {
    let message = "the cluster has role bindings that another client has added or rewritten, and `apply` keeps them";
    let warning = Problem::new(Code::BindingKept, "/role_bindings", message)
        .with_evidence("kept", list_grants(kept)?)
        .hint("revoke them in the Palette UI; listing one in `role_bindings` ends this warning, but does not let `apply` revoke it");
    Some(warning)
}
