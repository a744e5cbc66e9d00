//! Reads how MAAS erases released machines, for time estimates.

use lifecycle_core::Erase;
use maas_client::Client;

pub(crate) const ERASE_ON_RELEASE_SETTING: &str = "enable_disk_erasing_on_release";

/// A setting that cannot be read counts as off, so no safety check may rely on the result.
pub(crate) async fn expected_erasure(maas: &Client) -> Erase {
    if !is_enabled(maas, ERASE_ON_RELEASE_SETTING).await {
        Erase::None
    } else if is_enabled(maas, "disk_erase_with_quick_erase").await {
        Erase::Quick
    } else {
        Erase::Secure
    }
}

async fn is_enabled(maas: &Client, setting: &str) -> bool {
    let value = Box::pin(maas.configuration().get(setting)).await;
    value.is_ok_and(|value| value == true)
}
