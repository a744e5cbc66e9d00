//! The warning about an option that only the response shows to have been ignored.

use serde_json::Value;

use super::warn_of_ignored_option;
use crate::Client;
use crate::compatibility::Feature;

pub(crate) async fn verify_base_image(client: &Client, wanted: &Value, response: &[u8]) {
    let image: Value = serde_json::from_slice(response).unwrap_or_default();
    if image["base_image"] != *wanted
        && client
            .has_feature(Feature::BaseImageField)
            .await
            .unwrap_or(false)
    {
        warn_of_ignored_option("base_image", "except for a new custom image");
    }
}
