//! A document beside what the cluster has.

use lifecycle_core::spec::{ClusterDocument, Rebuild, rebuilds};

use super::sources::Sources;
use crate::plan::diff::FieldDiff;

/// A document beside what the cluster has.
pub(crate) struct Compared<'a> {
    pub(crate) sources: &'a Sources<'a>,
    pub(crate) document: &'a ClusterDocument,
    /// The fields that differ and whose edit is carried out.
    pub(super) fields: Vec<FieldDiff>,
    /// What the differences do to the nodes of each pool.
    pub(super) rebuilds: Vec<Rebuild>,
}

impl<'a> Compared<'a> {
    pub(crate) fn new(
        sources: &'a Sources<'a>,
        described: &ClusterDocument,
        document: &'a ClusterDocument,
        fields: Vec<FieldDiff>,
    ) -> Self {
        Self {
            sources,
            document,
            fields,
            rebuilds: rebuilds(described, document),
        }
    }

    /// The differing fields at these places, with what becomes of them.
    pub(super) fn told(&self, places: &[&str]) -> Vec<String> {
        let is_here = |field: &&FieldDiff| {
            let rests = places
                .iter()
                .filter_map(|place| field.path.strip_prefix(place));
            rests
                .into_iter()
                .any(|rest| rest.is_empty() || rest.starts_with('/'))
        };
        let here = self.fields.iter().filter(is_here);
        here.map(|field| format!("{} {}", field.name(), field.describe_change()))
            .collect()
    }

    /// Whether a difference at one of these places replaces nodes of a pool.
    pub(super) fn rebuilds(&self, is_pool: impl Fn(&str) -> bool, places: &[&str]) -> bool {
        let pools = self.rebuilds.iter().filter(|pool| is_pool(&pool.pool));
        let mut because = pools.flat_map(|pool| &pool.because);
        because.any(|field| places.iter().any(|place| field.starts_with(place)))
    }
}
