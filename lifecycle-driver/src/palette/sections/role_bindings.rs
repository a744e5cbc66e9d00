//! Comparison and update of role bindings.
//!
//! The unit is one role for one subject, so the grouping of bindings is never a difference. `apply` revokes only what a
//! document has granted, which the name of its set and a cluster annotation show.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::Code;
use lifecycle_core::spec::{ClusterDocument, RoleBindingDocument};
use palette_client::{ClusterOptions, Rbac, RbacOptions, RbacsOptions};
use sdk_transport::Error;

use super::collections::{fetch_role_bindings, has_other_owner};
use super::grant::{CLUSTER_WIDE_SET, Grant, GrantChanges, NAMESPACED_SET};
use crate::Problem;
use crate::palette::added_bindings::{AddedBindings, BINDINGS_ANNOTATION};
use crate::palette::diff::{
    ChangeSet, FieldComparison, ReplacedNodes, UpdateRequest, UpdateSender,
};
use crate::palette::stored_cluster::StoredCluster;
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

fn record_of<'a>(grants: impl IntoIterator<Item = &'a Grant>) -> AddedBindings {
    AddedBindings(grants.into_iter().map(Grant::id).collect())
}

/// One of Palette's sets of bindings.
struct BindingSet {
    options: RbacOptions,
    /// Whether the set is Palette's own or a workspace's.
    is_foreign: bool,
}

impl BindingSet {
    fn grants(&self) -> impl Iterator<Item = Grant> {
        self.options.bindings.iter().flat_map(|binding| {
            let subjects = binding.subjects.iter();
            subjects.filter_map(|subject| Grant::of(binding, subject))
        })
    }

    fn is_named(&self, name: &str) -> bool {
        !self.is_foreign && self.options.name.as_deref() == Some(name)
    }

    fn is_documents(&self) -> bool {
        self.is_named(CLUSTER_WIDE_SET) || self.is_named(NAMESPACED_SET)
    }

    fn revoke(&mut self, grant: &Grant) {
        self.options.bindings.retain_mut(|binding| {
            let before = binding.clone();
            binding
                .subjects
                .retain(|subject| Grant::of(&before, subject).as_ref() != Some(grant));
            !binding.subjects.is_empty() || before.subjects.is_empty()
        });
    }
}

/// All role bindings of a cluster.
#[derive(Default)]
struct Bindings(Vec<BindingSet>);

impl Bindings {
    fn new(sets: &[Rbac], stored: &StoredCluster) -> Self {
        let sets = sets.iter().map(|set| BindingSet {
            options: set.to_options(),
            is_foreign: set.spec.is_system
                || has_other_owner(set.spec.related_object.as_ref(), stored),
        });
        Self(sets.collect())
    }

    fn grants(&self, is_selected: impl Fn(&BindingSet) -> bool) -> BTreeSet<Grant> {
        let sets = self.0.iter().filter(|set| is_selected(set));
        sets.flat_map(BindingSet::grants).collect()
    }

    /// Returns the grants that documents have added. The record alone does not show that, because another user may have
    /// revoked a grant and made an identical one.
    fn added_by_documents(&self, record: Option<&AddedBindings>) -> BTreeSet<Grant> {
        let mut grants = self.grants(BindingSet::is_documents);
        grants.retain(|grant| record.is_none_or(|record| record.0.contains(&grant.id())));
        grants
    }

    /// Returns the grants of documents that still exist, in whichever set.
    fn recorded(&self, record: Option<&AddedBindings>) -> BTreeSet<Grant> {
        let mut grants = self.grants(|set| !set.is_foreign);
        grants.retain(|grant| record.is_some_and(|record| record.0.contains(&grant.id())));
        grants
    }

    fn grant(&mut self, grant: &Grant) {
        let name = grant.set_name();
        match self.0.iter_mut().find(|set| set.is_named(name)) {
            Some(set) => set.options.bindings.push(grant.to_options()),
            None => self.0.push(BindingSet {
                options: RbacOptions::default()
                    .name(name)
                    .bindings([grant.to_options()]),
                is_foreign: false,
            }),
        }
    }

    fn revoke(&mut self, grant: &Grant) {
        for set in self.0.iter_mut().filter(|set| set.is_documents()) {
            set.revoke(grant);
        }
        self.0
            .retain(|set| !set.is_documents() || !set.options.bindings.is_empty());
    }

    fn into_options(self) -> Vec<RbacOptions> {
        self.0.into_iter().map(|set| set.options).collect()
    }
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

pub(crate) async fn send_role_bindings(
    sender: &UpdateSender<'_>,
    changes: &GrantChanges,
) -> Result<(), Error> {
    sender.announce_update("role bindings").await;
    let stored = &sender.diff.stored;
    let cluster = sender.cluster();
    let read = async || {
        let sets = fetch_role_bindings(&sender.context.palette, stored).await?;
        Ok::<_, Error>(Bindings::new(&sets, stored))
    };

    // The record comes first, so that an interrupted run leaves no grant that a later run cannot revoke.
    let before = AddedBindings::from_annotations(&cluster.get().await?.metadata.annotations);
    let current = read().await?;
    let mut added = &current.added_by_documents(before.as_ref()) | &changes.granted;
    added.extend(current.recorded(before.as_ref()));
    let during = record_of(&added);
    if before.as_ref() != Some(&during) {
        during.store(&cluster).await?;
    }

    // The request replaces all bindings, so they are read directly before it.
    let mut bindings = read().await?;
    for grant in &changes.revoked & &added {
        bindings.revoke(&grant);
    }
    for grant in &changes.granted - &bindings.grants(|_| true) {
        bindings.grant(&grant);
    }
    let options = RbacsOptions::default().rbacs(bindings.into_options());
    sender
        .permit
        .replace_role_bindings(&cluster, &options)
        .await?;

    let after = record_of(added.difference(&changes.revoked));
    if after != during {
        after.store(&cluster).await?;
    }
    Ok(())
}
