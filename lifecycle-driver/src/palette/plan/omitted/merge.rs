//! Applies the rule for omitted settings to each shape of field.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::spec::ClusterDocument;
use serde::Serialize;

use crate::Problem;
use crate::palette::store::gateway_cluster::{is_gateway_cluster, is_gateway_field};
use crate::palette::store::ownership::{Omissions, Omitted, Ownership};
use crate::plan::pointer::escape_pointer;

/// A part of a document.
#[derive(Clone)]
pub(super) struct Section {
    /// Its name in the record.
    pub(super) name: String,
    /// Its pointer among the document's written defaults.
    pointer: String,
}

impl Section {
    pub(super) const fn root() -> Self {
        Self {
            name: String::new(),
            pointer: String::new(),
        }
    }

    pub(super) fn pool(name: &str, is_control_plane: bool) -> Self {
        Self {
            name: format!("pools/{name}"),
            pointer: if is_control_plane {
                "/control_plane".to_owned()
            } else {
                format!("/workers/{name}")
            },
        }
    }

    pub(super) fn field(&self, key: &str) -> Self {
        let key = escape_pointer(key);
        let separator = if self.name.is_empty() { "" } else { "/" };
        Self {
            name: format!("{}{separator}{key}", self.name),
            pointer: format!("{}/{key}", self.pointer),
        }
    }
}

pub(super) struct Merge<'a> {
    source: &'a ClusterDocument,
    pub(super) ownership: &'a Ownership,
    pub(super) omissions: Omissions,
    pub(super) problems: Vec<Problem>,
}

impl<'a> Merge<'a> {
    pub(super) fn new(source: &'a ClusterDocument, ownership: &'a Ownership) -> Self {
        Self {
            source,
            ownership,
            omissions: Omissions::default(),
            problems: Vec::new(),
        }
    }

    pub(super) const fn is_gateway(&self) -> bool {
        is_gateway_cluster(self.source)
    }

    pub(super) fn has_written_default(&self, field: &Section) -> bool {
        self.source.written_defaults.contains(&field.pointer)
    }

    pub(super) fn name(&mut self, field: &Section) {
        self.omissions.named.insert(field.name.clone());
    }

    /// Decides about a value that the cluster has. A gateway keeps what its document cannot express, without a word.
    pub(super) fn removes(&mut self, field: &Section, is_prunable: bool) -> bool {
        if self.is_gateway() && !is_gateway_field(&field.pointer) {
            return false;
        }
        let setting = Omitted::new(field.name.clone()).prunable_if(is_prunable);
        self.ownership.decide(setting, &mut self.omissions)
    }

    /// Merges a field whose default stands for its omission. Returns whether the cluster keeps another value.
    pub(super) fn plain<T: Clone + Default + PartialEq>(
        &mut self,
        field: &Section,
        desired: &mut T,
        current: &T,
    ) -> bool {
        if *desired != T::default() || self.has_written_default(field) {
            self.name(field);
            return false;
        }

        let is_kept = *current != T::default() && !self.removes(field, true);
        if is_kept {
            desired.clone_from(current);
        }
        is_kept
    }

    /// Like [`Self::plain`], for a field whose change replaces nodes.
    pub(super) fn node_setting<T>(&mut self, field: &Section, desired: &mut T, current: &T)
    where
        T: Clone + Default + PartialEq + Serialize,
    {
        if self.plain(field, desired, current) {
            self.omissions.add_node_setting(field.name.clone(), current);
        }
    }

    /// Merges a field that a request removes by omitting it.
    pub(super) fn optional<T: Clone>(
        &mut self,
        field: &Section,
        desired: &mut Option<T>,
        current: Option<&T>,
    ) {
        if desired.is_some() {
            self.name(field);
        } else if current.is_some() && !self.removes(field, true) {
            *desired = current.cloned();
        }
    }

    /// Returns whether to reset a field that a request keeps by omitting it.
    pub(super) fn resets(&mut self, field: &Section, is_named: bool, is_set: bool) -> bool {
        if is_named {
            self.name(field);
        }
        !is_named && is_set && self.removes(field, false)
    }

    /// Returns the entries of the cluster that stay beside those with the `named` keys.
    pub(super) fn kept_entries<'k, V: Clone>(
        &mut self,
        field: &Section,
        named: impl Iterator<Item = &'k String>,
        current: &BTreeMap<String, V>,
        is_prunable: bool,
    ) -> BTreeMap<String, V> {
        let named: BTreeSet<_> = named.collect();
        for key in &named {
            self.name(&field.field(key));
        }

        let mut kept = current.clone();
        kept.retain(|key, _| !named.contains(key) && !self.removes(&field.field(key), is_prunable));
        kept
    }
}
