//! Finds the settings of a gateway that a resize through its cloud configuration would lose.

use palette_client::has_masked_value;

use crate::Problem;
use crate::palette::store::cluster::StoredCluster;
use crate::warning_codes::SINGLE_ROUTE;

pub(crate) const USE_PALETTE_UI: &str = "change the gateway in the Palette UI";

/// Warns that a change to the pool of a gateway fails if Palette refuses the first route. Only a write would tell.
pub(crate) fn single_route_warning(stored: &StoredCluster, tags: &[String]) -> Option<Problem> {
    let setting = find_setting_that_would_be_lost(stored, tags)?;
    let message = format!(
        "the change fails if Palette does not let you update the node pool of gateway \"{}\"",
        stored.name
    );
    let reason = format!("Palette's other route would remove the gateway's {setting}");
    let warning = Problem::warning(SINGLE_ROUTE, message).with_evidence("reason", reason);
    Some(warning.hint(format!("if it fails, {USE_PALETTE_UI}")))
}

/// Only the refused route could have given the pool labels, annotations or taints, so any that it has are Palette's own.
pub(crate) fn find_setting_that_would_be_lost(
    stored: &StoredCluster,
    tags: &[String],
) -> Option<&'static str> {
    let has_passwords = stored.packs().any(|pack| has_masked_value(&pack.values));
    let settings = [
        ("machine tags", !tags.is_empty()),
        ("masked passwords", has_passwords),
    ];
    let mut settings = settings.into_iter();
    settings.find_map(|(name, is_set)| is_set.then_some(name))
}
