//! Carries the pack overrides that no document manages over to the selected version of a profile.

use lifecycle_core::Code;
use lifecycle_core::spec::PackOverride;
use pack_values::{Baseline, Deviations, Values};
use palette_client::{Client, ClusterProfile, Pack, has_masked_value};
use sdk_transport::{Error, ErrorKind, Suggestion, message};

use crate::Problem;
use crate::palette::store::ownership::Ownership;
use crate::palette::store::packs::published_packs;
use crate::palette::store::profiles::{AttachedProfile, ProfileEntry};

/// Adds the overrides that the cluster keeps to the entry. Returns an error for each one that cannot be carried over.
pub(super) async fn add_kept_overrides(
    palette: &Client,
    entry: &mut ProfileEntry,
    profile: &ClusterProfile,
    attached: &AttachedProfile,
    ownership: &Ownership,
) -> Result<Vec<Problem>, Error> {
    let mut problems = Vec::new();
    for pack in published_packs(profile) {
        let is_named = entry.desired.packs.iter().any(|own| own.name == pack.name);
        let current = attached
            .pack(&pack.name)
            .filter(|current| attached.overrides(current));
        let Some(current) = current.filter(|_| !is_named) else {
            continue;
        };
        if ownership.removes(&attached.omitted_pack(&pack.name)) {
            continue;
        }

        let is_same_version =
            attached.copy.uid == profile.metadata.uid && !attached.has_pending_update;
        let values = if is_same_version || current.values == pack.values {
            Ok(current.values.clone())
        } else {
            merge(palette, attached, current, pack).await?
        };
        match values {
            Ok(values) => entry
                .desired
                .packs
                .push(PackOverride::new(&pack.name).values(values)),
            Err(reason) => problems.push(conflict_error(entry, &pack.name, &reason)),
        }
    }
    Ok(problems)
}

/// Returns the values of `new` with the overrides in `current`. The inner error is the reason why there are none.
async fn merge(
    palette: &Client,
    attached: &AttachedProfile,
    current: &Pack,
    new: &Pack,
) -> Result<Result<String, String>, Error> {
    // Palette no longer has the values that the cluster copied, so the client reconstructs them.
    if attached.has_pending_update {
        let cluster = palette.cluster(&attached.cluster_uid);
        return match Box::pin(cluster.carry_overrides(&attached.copy, current, new)).await {
            Err(error) if error.kind() == ErrorKind::StateConflict => {
                Ok(Err(error.message().to_owned()))
            }
            merged => Ok(Ok(merged?.unwrap_or_else(|| new.values.clone()))),
        };
    }
    if has_masked_value(&current.values) {
        return Ok(Err("Palette masks a password in them".to_owned()));
    }
    if new.values.is_empty() {
        return Ok(Err("Palette does not return the new values".to_owned()));
    }

    let old = attached
        .source_pack(&current.name)
        .map_or("", |old| &old.values);
    let merge = || {
        let baseline = Baseline::new(Values::parse(old)?, Deviations::default());
        baseline.merge(
            &Values::parse(&current.values)?,
            &Values::parse(&new.values)?,
            &RANGE_KEYS,
        )
    };
    Ok(merge().map_err(|error| error.to_string()))
}

/// A running cluster keeps its ranges, whatever the new version has.
const RANGE_KEYS: [&str; 2] = ["podCIDR", "serviceClusterIpRange"];

fn conflict_error(entry: &ProfileEntry, pack: &str, reason: &str) -> Problem {
    let message =
        format!("cannot carry the cluster's own values of pack \"{pack}\" over to the new version");
    let choose = "write the values that you want as the pack's `patch`; `describe --patches` shows the present ones";
    let hint = if entry.is_addon() {
        message![choose]
    } else {
        message![choose, ", and ", Suggestion::Option("prune"), " drops them"]
    };
    Problem::new(Code::Unsupported, &entry.path, message)
        .with_evidence("reason", reason)
        .hint(hint)
}
