//! Refuses an update that relies on a field which Palette ignores. Performs no I/O.

use lifecycle_core::ManagedBy;
use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::spec::ignored_fields::ignored_cluster_values;

use super::diff::ChangeSet;
use crate::gate::Effect;
use crate::palette::context::Context;
use crate::palette::store::cluster::StoredCluster;
use crate::palette::store::gateway_cluster::is_gateway_cluster;
use crate::preflight::ignored_fields::{ExistingCluster, refuse_ignored_values, replace_warnings};

/// Also names the values for the record, which is how a later run tells an edit from an unchanged document.
pub(super) fn check_ignored_values(
    context: &Context,
    document: &ClusterDocument,
    stored: &StoredCluster,
    effect: &Effect,
    changes: &mut ChangeSet,
) {
    let values = if is_gateway_cluster(document) {
        changes.omissions.named.extend(context.gateway_values.ids());
        context.gateway_values.ignored.clone()
    } else {
        ignored_cluster_values(document, ManagedBy::Palette)
    };
    changes
        .omissions
        .named
        .extend(values.iter().map(|value| value.id.clone()));

    let cluster = ExistingCluster {
        is_new_value: &|id| stored.managed.iter().any(|record| !record.contains(id)),
        has_pool: &|pool| stored.pool(pool).is_some(),
        releases_nodes_of: &|pool| effect.releases_nodes_of(pool),
    };
    if !context.limits.follows_first_release() {
        replace_warnings(
            &mut changes.problems,
            refuse_ignored_values(&values, Some(&cluster)),
        );
    }
}
