//! The cluster that Palette is to create, from the document's parts. Pure.

use lifecycle_core::spec::ClusterDocument;
use palette_client::{ClusterOptions, NodePoolOptions};

use super::facts::{PaletteFacts, ProfileFound};
use super::pack_values::with_ranges;
use crate::palette::part::{access, exchange, features, metadata, pools};

/// `facts` has what Palette knows by other names than a document does.
pub(crate) fn cluster(
    document: &ClusterDocument,
    account_uid: &str,
    facts: &PaletteFacts,
) -> ClusterOptions {
    let pools = pools::of_document(document).into_iter();
    let options = ClusterOptions::new(&document.name, account_uid, &document.domain)
        .node_pools(pools.map(|pool| pool.to_options(NodePoolOptions::default())));
    let options = access::create(document, metadata::create(document, options));
    let backups = document.features.backup_policy.as_ref();
    let location = backups.and_then(|policy| facts.location(&policy.location));
    let mut options = features::create(document, location, options);
    if let Ok(ProfileFound::Profile(profile)) = &facts.profile
        && let Some(wanted) = with_ranges(document, profile).cluster_profile
    {
        options.profiles = vec![exchange::options(&wanted, &profile.metadata.uid)];
    }
    options
}
