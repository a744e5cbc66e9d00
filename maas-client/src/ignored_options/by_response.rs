//! Warnings about options that only the response shows to have been ignored.

use serde_json::{Map, Value};

use super::{NOT_ERASED_WHEN_READY, warn_of_ignored_option};
use crate::Client;
use crate::compatibility::Feature;

/// The constraints that MAAS does not apply when it composes a VM for an allocation (`api/machines.py`).
const IGNORED_WHEN_COMPOSING: &[&str] = &[
    "hostname",
    "min_cpu_speed_mhz",
    "pool",
    "not_pool",
    "not_zone",
    "subnets",
    "not_subnets",
    "fabrics",
    "not_fabrics",
    "fabric_classes",
    "not_fabric_classes",
    "devices",
    "dry_run",
];

const ERASE_OPTIONS: &[&str] = &["erase", "quick_erase", "secure_erase"];

/// Returns the options of a call that must be compared with its response.
pub(crate) fn options_to_verify(
    call: &str,
    given: &Map<String, Value>,
) -> Vec<(&'static str, Value)> {
    let names: &[&str] = match call {
        "boot_resource.create" => &["base_image"],
        "machine.allocate" if !given.contains_key("system_id") => IGNORED_WHEN_COMPOSING,
        "machine.power_off" | "rack_controller.power_off" => &["stop_mode"],
        "machine.release" => ERASE_OPTIONS,
        _ => &[],
    };
    let options = names
        .iter()
        .filter_map(|name| Some((*name, given.get(*name)?.clone())));
    options.filter(|(_, value)| !value.is_null()).collect()
}

pub(crate) async fn verify(client: &Client, options: &[(&str, Value)], response: &[u8]) {
    let object: Value = serde_json::from_slice(response).unwrap_or_default();
    let may_be_composed =
        object["pod"].is_object() && object["current_commissioning_result_id"].is_null();

    for (name, value) in options {
        let (is_ignored, circumstance) = match *name {
            "base_image" => (
                object["base_image"] != *value
                    && client
                        .has_feature(Feature::BaseImageField)
                        .await
                        .unwrap_or(false),
                "except for a new custom image",
            ),
            "stop_mode" => (
                value == "soft"
                    && object["power_type"]
                        .as_str()
                        .is_some_and(|power_type| power_type != "ipmi"),
                "unless the power type is ipmi, and cuts the power",
            ),
            _ if ERASE_OPTIONS.contains(name) => (
                value == true && object["status_name"] == "Ready",
                NOT_ERASED_WHEN_READY,
            ),
            _ => (
                may_be_composed && value != false && object[name] != *value,
                "when it composes a VM for an allocation",
            ),
        };
        if is_ignored {
            warn_of_ignored_option(name, circumstance);
        }
    }
}
