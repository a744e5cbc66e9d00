//! The rule that a field is honored or refused. Performs no I/O.

use lifecycle_core::spec::ignored_fields::IgnoredValue;

use crate::Problem;

/// An existing cluster, as far as the rule needs it.
pub(crate) struct ExistingCluster<'a> {
    /// Returns whether the value is new, by its ID. A cluster without a record cannot tell, and accepts every value.
    pub(crate) is_new_value: &'a (dyn Fn(&str) -> bool + Sync),
    pub(crate) has_pool: &'a (dyn Fn(&str) -> bool + Sync),
    pub(crate) releases_nodes_of: &'a (dyn Fn(&str) -> bool + Sync),
}

/// Returns an error for each value that this change relies on. `cluster` is absent if it is yet to be created.
///
/// A value that the cluster has had all along stays allowed, so that an unchanged document keeps working.
pub(crate) fn refuse_ignored_values(
    values: &[IgnoredValue],
    cluster: Option<&ExistingCluster<'_>>,
) -> Vec<Problem> {
    let is_refused = |value: &&IgnoredValue| {
        let Some(cluster) = cluster else {
            return true;
        };
        let relies_on_it = |pool: &str| {
            !(cluster.has_pool)(pool)
                || (value.concerns_releases() && (cluster.releases_nodes_of)(pool))
        };
        (cluster.is_new_value)(&value.id) || value.pool.as_deref().is_some_and(relies_on_it)
    };
    values
        .iter()
        .filter(is_refused)
        .map(|value| value.to_finding().into())
        .collect()
}

/// Adds errors, in place of the warnings about the same fields.
pub(crate) fn replace_warnings(problems: &mut Vec<Problem>, errors: Vec<Problem>) {
    problems.retain(|problem| {
        problem.is_error() || errors.iter().all(|error| error.path != problem.path)
    });
    problems.extend(errors);
}
