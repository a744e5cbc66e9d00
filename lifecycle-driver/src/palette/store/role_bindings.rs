//! The role bindings of a cluster, in the sets in which Palette stores them.

use std::collections::BTreeSet;

use palette_client::{Rbac, RbacOptions};

use super::cluster::{StoredCluster, has_other_owner};
use super::grant::{CLUSTER_WIDE_SET, Grant, NAMESPACED_SET};

/// One of Palette's sets of bindings.
pub(crate) struct BindingSet {
    options: RbacOptions,
    /// Whether the set is Palette's own or a workspace's.
    pub(crate) is_foreign: bool,
}

impl BindingSet {
    pub(crate) fn grants(&self) -> impl Iterator<Item = Grant> {
        self.options.bindings.iter().flat_map(|binding| {
            let subjects = binding.subjects.iter();
            subjects.filter_map(|subject| Grant::of(binding, subject))
        })
    }

    pub(crate) fn is_named(&self, name: &str) -> bool {
        !self.is_foreign && self.options.name.as_deref() == Some(name)
    }

    pub(crate) fn is_documents(&self) -> bool {
        self.is_named(CLUSTER_WIDE_SET) || self.is_named(NAMESPACED_SET)
    }

    pub(crate) fn revoke(&mut self, grant: &Grant) {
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
pub(crate) struct Bindings(Vec<BindingSet>);

impl Bindings {
    pub(crate) fn new(sets: &[Rbac], stored: &StoredCluster) -> Self {
        let sets = sets.iter().map(|set| BindingSet {
            options: set.to_options(),
            is_foreign: set.spec.is_system
                || has_other_owner(set.spec.related_object.as_ref(), stored),
        });
        Self(sets.collect())
    }

    pub(crate) fn grants(&self, is_selected: impl Fn(&BindingSet) -> bool) -> BTreeSet<Grant> {
        let sets = self.0.iter().filter(|set| is_selected(set));
        sets.flat_map(BindingSet::grants).collect()
    }

    /// Returns the grants that documents have added, according to what the record of managed settings does not have.
    pub(crate) fn added_by_documents(&self, stored: &StoredCluster) -> BTreeSet<Grant> {
        let Some(record) = &stored.added_bindings else {
            return self.grants(|set| stored.managed.is_none() && set.is_documents());
        };
        let mut grants = self.grants(|set| !set.is_foreign);
        grants.retain(|grant| record.0.contains(&grant.id()));
        grants
    }

    pub(crate) fn grant(&mut self, grant: &Grant) {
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

    pub(crate) fn revoke(&mut self, grant: &Grant) {
        self.0.retain_mut(|set| {
            if set.is_foreign || set.grants().all(|other| other != *grant) {
                return true;
            }
            set.revoke(grant);
            !set.options.bindings.is_empty()
        });
    }

    pub(crate) fn into_options(self) -> Vec<RbacOptions> {
        self.0.into_iter().map(|set| set.options).collect()
    }
}
