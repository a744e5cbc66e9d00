//! Warns about a gateway that can be resized only through its node pool.

use palette_client::find_setting_that_would_be_lost;

use crate::Problem;
use crate::palette::store::cluster::StoredCluster;
use crate::warning_codes::SINGLE_ROUTE;

/// Warns that a change to the pool of a gateway fails if Palette refuses the first route. Only a write would tell.
pub(crate) fn single_route_warning(stored: &StoredCluster, tags: &[String]) -> Option<Problem> {
    let setting = find_setting_that_would_be_lost(&stored.profiles, tags)?;
    let message = format!(
        "the change fails if Palette does not let you update the node pool of gateway \"{}\"",
        stored.name
    );
    let reason = format!("Palette's other route would remove the gateway's {setting}");
    let warning = Problem::warning(SINGLE_ROUTE, message).with_evidence("reason", reason);
    Some(warning.hint("if it fails, change the gateway in the Palette UI"))
}
