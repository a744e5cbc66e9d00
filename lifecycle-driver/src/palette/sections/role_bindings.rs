//! Comparison and update of role bindings.
//!
//! The unit is one role for one subject, so the grouping of bindings is never a difference. `apply` revokes only what a
//! document has granted, which a cluster annotation records.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use lifecycle_core::spec::{
    BindingSubject, BindingSubjectKind, BoundRoleKind, ClusterDocument, RoleBindingDocument,
    fingerprint,
};
use palette_client::{
    BindingType, ClusterHandle, ClusterOptions, Rbac, RbacOptions, RbacsOptions,
    RoleBindingOptions, RoleKind, SubjectOptions, SubjectType,
};
use sdk_transport::Error;
use serde::{Deserialize, Serialize};

use super::collections::{fetch_role_bindings, has_other_owner};
use crate::palette::diff::{
    ChangeSet, FieldComparison, ReplacedNodes, UpdateRequest, UpdateSender,
};
use crate::palette::stored_cluster::StoredCluster;
use crate::plan::pointer::escape_pointer;
use crate::plan::settings::{ADDED, REMOVED};

const BINDINGS_ANNOTATION: &str = "palette-maas/role-bindings";
/// The names of the sets that hold a document's bindings. The Terraform provider also sends one set for each type.
const CLUSTER_WIDE_SET: &str = "palette-maas-cluster-role-bindings";
const NAMESPACED_SET: &str = "palette-maas-role-bindings";

/// One role for one subject.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Grant {
    /// `None` for all namespaces.
    namespace: Option<String>,
    role_kind: BoundRoleKind,
    role: String,
    subject: BindingSubject,
}

impl Grant {
    /// Returns `None` for a kind that this version does not know. Such a binding is never changed.
    fn of(binding: &RoleBindingOptions, subject: &SubjectOptions) -> Option<Self> {
        let kind = match subject.kind.as_ref()? {
            SubjectType::User => BindingSubjectKind::User,
            SubjectType::Group => BindingSubjectKind::Group,
            SubjectType::ServiceAccount => BindingSubjectKind::ServiceAccount,
            _ => return None,
        };
        let mut named = BindingSubject::new(kind, subject.name.clone()?);
        if kind == BindingSubjectKind::ServiceAccount {
            named.namespace.clone_from(&subject.namespace);
        }

        Some(Self {
            namespace: match binding.kind.as_ref()? {
                BindingType::ClusterRoleBinding => None,
                _ => Some(binding.namespace.clone()?),
            },
            role_kind: match binding.role_kind.as_ref()? {
                RoleKind::ClusterRole => BoundRoleKind::ClusterRole,
                RoleKind::Role => BoundRoleKind::Role,
                _ => return None,
            },
            role: binding.role_name.clone()?,
            subject: named,
        })
    }

    /// Identifies the grant in the annotation, so it must not change between releases.
    fn id(&self) -> String {
        let Self {
            namespace,
            role_kind,
            role,
            subject,
        } = self;
        fingerprint(&(
            namespace,
            role_kind,
            role,
            subject.kind,
            &subject.name,
            &subject.namespace,
        ))
    }

    fn to_options(&self) -> RoleBindingOptions {
        let mut subject = SubjectOptions::default()
            .kind(SubjectType::from(&*format!("{:?}", self.subject.kind)))
            .name(&self.subject.name);
        subject.namespace.clone_from(&self.subject.namespace);

        let mut binding = RoleBindingOptions::default()
            .role_kind(RoleKind::from(&*format!("{:?}", self.role_kind)))
            .role_name(&self.role)
            .subjects([subject]);
        binding.namespace.clone_from(&self.namespace);
        binding.kind(match self.namespace {
            Some(_) => BindingType::RoleBinding,
            None => BindingType::ClusterRoleBinding,
        })
    }

    const fn set_name(&self) -> &'static str {
        match self.namespace {
            Some(_) => NAMESPACED_SET,
            None => CLUSTER_WIDE_SET,
        }
    }
}

/// Such as `ClusterRole view for Group shop in namespace web`.
impl fmt::Display for Grant {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let BindingSubject {
            kind,
            name,
            namespace,
        } = &self.subject;
        write!(f, "{:?} {} for {kind:?} ", self.role_kind, self.role)?;
        if let Some(namespace) = namespace {
            write!(f, "{namespace}/")?;
        }
        match &self.namespace {
            Some(namespace) => write!(f, "{name} in namespace {namespace}"),
            None => write!(f, "{name} in all namespaces"),
        }
    }
}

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

/// The annotation's value: the IDs of the grants that documents have added.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct AddedBindings(BTreeSet<String>);

impl AddedBindings {
    pub(crate) fn from_annotations(annotations: &BTreeMap<String, String>) -> Option<Self> {
        serde_json::from_str(annotations.get(BINDINGS_ANNOTATION)?).ok()
    }

    fn of<'a>(grants: impl IntoIterator<Item = &'a Grant>) -> Self {
        Self(grants.into_iter().map(Grant::id).collect())
    }

    fn to_json(&self) -> String {
        serde_json::to_string(self).unwrap_or_default()
    }

    /// An empty record is written too, because a missing one means that Palette has dropped it.
    async fn store(&self, cluster: &ClusterHandle) -> Result<(), Error> {
        cluster
            .set_own_annotation(BINDINGS_ANNOTATION, Some(&self.to_json()))
            .await
    }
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

    /// Returns the grants that documents have added. Without a record, the names of the sets identify them.
    fn added_by_documents(&self, record: Option<&AddedBindings>) -> BTreeSet<Grant> {
        let Some(record) = record else {
            return self.grants(BindingSet::is_documents);
        };
        // Another client may have regrouped the bindings.
        let has_named_sets = self.0.iter().any(BindingSet::is_documents);
        let mut grants =
            self.grants(|set| set.is_documents() || !(has_named_sets || set.is_foreign));
        grants.retain(|grant| record.0.contains(&grant.id()));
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

    /// Removes one copy of the grant, so that an identical binding of another user stays.
    fn revoke(&mut self, grant: &Grant) {
        let has_grant = |set: &BindingSet| !set.is_foreign && set.grants().any(|own| own == *grant);
        let named = self
            .0
            .iter()
            .position(|set| set.is_documents() && has_grant(set));
        let Some(index) = named.or_else(|| self.0.iter().position(has_grant)) else {
            return;
        };
        self.0[index].revoke(grant);
        if self.0[index].options.bindings.is_empty() {
            self.0.remove(index);
        }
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
    let record = AddedBindings::of(&grants).to_json();
    options
        .annotations
        .insert(BINDINGS_ANNOTATION.to_owned(), record);
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct GrantChanges {
    granted: BTreeSet<Grant>,
    revoked: BTreeSet<Grant>,
}

pub(crate) fn compare_role_bindings(comparison: &FieldComparison<'_>, changes: &mut ChangeSet) {
    let Some(desired) = &comparison.document.role_bindings else {
        return;
    };
    let stored = comparison.sources.stored;
    let bindings = Bindings::new(&comparison.sources.details.role_bindings, stored);

    let desired = grants_of_document(desired);
    let granted = &desired - &bindings.grants(|_| true);
    let revoked = &bindings.added_by_documents(stored.added_bindings.as_ref()) - &desired;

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
    let added = &read().await?.added_by_documents(before.as_ref()) | &changes.granted;
    let during = AddedBindings::of(&added);
    if before.as_ref() != Some(&during) {
        during.store(&cluster).await?;
    }

    // The request replaces all bindings, so they are read directly before it.
    let mut bindings = read().await?;
    for grant in &changes.revoked & &bindings.added_by_documents(Some(&during)) {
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

    let after = AddedBindings::of(added.difference(&changes.revoked));
    if after != during {
        after.store(&cluster).await?;
    }
    Ok(())
}
