//! Settings of the region.

use std::net::IpAddr;

use serde_json::{Value, json};

use super::field::{EmptyValuePolicy, Field, FieldType, url_errors};
use super::kind::{Kind, Permission, collection_op};
use super::kinds::BOOT_RESOURCE;
use crate::call::{Call, last_value};
use crate::hostname;
use crate::reply::{HandlerResult, Reply};
use crate::state::State;
use crate::storage::layout::invalid_choice_message;

/// Stores only the settings that have been set. The others use their defaults.
pub(crate) static SETTING: Kind = Kind {
    keys: &["name"],
    numbered: false,
    operations: &[
        collection_op("GET", "get_config", Permission::AnyUser, get),
        collection_op("POST", "set_config", Permission::Admin, set),
    ],
    ..Kind::new("maas/", &[""], "Config", "Config")
};

/// A text setting that defaults to null.
const fn nullable_text_setting(name: &'static str) -> Field {
    Field::text(name).default("null")
}

const fn positive_integer_setting(name: &'static str, fallback: &'static str) -> Field {
    Field::number(name, 1, i64::MAX).default(fallback)
}

const fn integer_setting(name: &'static str, fallback: &'static str) -> Field {
    Field::number(name, i64::MIN, i64::MAX).default(fallback)
}

const STORAGE_LAYOUT_CHOICES: FieldType =
    FieldType::Choice(&["bcache", "blank", "custom", "flat", "lvm", "vmfs6", "vmfs7"]);

/// All settings in the order in which MAAS names them.
const SETTINGS: &[Field] = &[
    Field::text("maas_name").default("\"vm\"").required(),
    Field::text("theme"),
    nullable_text_setting("kernel_opts"),
    Field::flag("enable_http_proxy", true),
    integer_setting("maas_proxy_port", "8000"),
    Field::flag("use_peer_proxy", false),
    Field::flag("prefer_v4_proxy", false),
    nullable_text_setting("http_proxy").with_validator(url_errors),
    integer_setting("default_dns_ttl", "30"),
    nullable_text_setting("upstream_dns"),
    Field::text("dnssec_validation").default("\"auto\""),
    Field::text("maas_internal_domain").default("\"maas-internal\""),
    nullable_text_setting("dns_trusted_acl"),
    Field::text("ntp_servers").default("\"ntp.ubuntu.com\""),
    Field::flag("ntp_external_only", false),
    nullable_text_setting("allow_only_trusted_transfers"),
    nullable_text_setting("remote_syslog").when_empty(EmptyValuePolicy::Null),
    integer_setting("maas_syslog_port", "5247"),
    Field::text("network_discovery").default("\"enabled\""),
    integer_setting("active_discovery_interval", "10800"),
    Field::text("default_boot_interface_link_type").default("\"auto\""),
    Field::text("default_osystem").default("\"ubuntu\""),
    Field::text("default_distro_series").default("\"noble\""),
    Field::text("default_min_hwe_kernel"),
    Field::flag("enable_kernel_crash_dump", false),
    Field::of_type("default_storage_layout", STORAGE_LAYOUT_CHOICES)
        .default("\"flat\"")
        .required(),
    Field::text("commissioning_distro_series").default("\"noble\""),
    Field::flag("enable_third_party_drivers", true),
    nullable_text_setting("windows_kms_host"),
    Field::flag("enable_disk_erasing_on_release", false),
    Field::flag("disk_erase_with_secure_erase", true),
    Field::flag("disk_erase_with_quick_erase", false),
    Field::flag("boot_images_auto_import", true),
    Field::flag("boot_images_no_proxy", false),
    Field::flag("curtin_verbose", true),
    Field::flag("force_v1_network_yaml", false),
    Field::flag("enable_analytics", true),
    Field::flag("completed_intro", true),
    positive_integer_setting("max_node_commissioning_results", "10"),
    positive_integer_setting("max_node_testing_results", "10"),
    positive_integer_setting("max_node_installation_results", "3"),
    positive_integer_setting("max_node_release_results", "3"),
    positive_integer_setting("subnet_ip_exhaustion_threshold_count", "16"),
    Field::flag("release_notifications", true),
    Field::flag("use_rack_proxy", true),
    positive_integer_setting("node_timeout", "30"),
    Field::flag("prometheus_enabled", false),
    nullable_text_setting("prometheus_push_gateway"),
    integer_setting("prometheus_push_interval", "60"),
    Field::flag("promtail_enabled", false),
    integer_setting("promtail_port", "5238"),
    Field::flag("enlist_commissioning", true),
    Field::text("maas_auto_ipmi_user")
        .default("\"maas\"")
        .max_length(20),
    Field::text("maas_auto_ipmi_user_privilege_level").default("\"ADMIN\""),
    Field::text("maas_auto_ipmi_k_g_bmc_key").max_length(20),
    Field::text("maas_auto_ipmi_cipher_suite_id").default("\"3\""),
    nullable_text_setting("maas_auto_ipmi_workaround_flags"),
    Field::text("vcenter_server"),
    Field::text("vcenter_username"),
    Field::text("vcenter_password"),
    Field::text("vcenter_datacenter"),
    Field::text("hardware_sync_interval").default("\"15m\""),
    Field::flag("tls_cert_expiration_notification_enabled", false),
    positive_integer_setting("tls_cert_expiration_notification_interval", "30"),
    Field::number("session_length", 10, 1_209_600).default("1209600"),
    Field::flag("auto_vlan_creation", true),
];

/// Returns a setting's name in error messages, and its allowed values.
fn setting_choices(state: &State, name: &str) -> Option<(&'static str, Vec<String>)> {
    let images = state.objects_of(&BOOT_RESOURCE).iter();
    let images = images.filter_map(|image| image["name"].as_str()?.split_once('/'));
    let mut known: Vec<&str> = match name {
        "default_osystem" => images.map(|(system, _)| system).chain(["custom"]).collect(),
        "default_distro_series" | "commissioning_distro_series" => images
            .filter(|(system, _)| *system == "ubuntu")
            .map(|(_, series)| series)
            .collect(),
        "default_min_hwe_kernel" => state.commissioning_kernels().collect(),
        "active_discovery_interval" => vec![
            "0", "604800", "86400", "43200", "21600", "10800", "3600", "1800", "600",
        ],
        "dnssec_validation" => vec!["auto", "yes", "no"],
        "network_discovery" => vec!["enabled", "disabled"],
        _ => return None,
    };
    if name.ends_with("series") || name == "default_osystem" || name.ends_with("kernel") {
        known.sort_unstable();
        known.dedup();
    }

    let noun = match name {
        "default_osystem" => "osystem",
        "default_distro_series" => "release",
        _ => SETTINGS.iter().find(|setting| setting.name == name)?.name,
    };
    if name == "default_min_hwe_kernel" {
        known.insert(0, "");
    }
    Some((noun, known.into_iter().map(str::to_owned).collect()))
}

/// Validates and normalizes list and interval settings, as MAAS does.
fn normalize_value(name: &str, text: &str) -> Result<String, String> {
    let parts = || {
        let parts = text.split(|c: char| c == ',' || c.is_whitespace());
        parts.filter(|part| !part.is_empty())
    };
    let is_address = |part: &str| part.parse::<IpAddr>().is_ok();

    match name {
        "upstream_dns" => {
            if let Some(bad) = parts().find(|part| !is_address(part)) {
                return Err(format!(
                    "Invalid IP address: {bad}; provide a list of space-separated IP addresses"
                ));
            }
        }
        "ntp_servers" => {
            let mut hosts = parts().filter(|part| !is_address(part));
            if let Some(refusal) = hosts.find_map(hostname::hostname_error) {
                return Err(format!("Invalid hostname: {refusal}"));
            }
        }
        "hardware_sync_interval" => {
            let unit = text.trim_start_matches(|c: char| c.is_ascii_digit());
            let has_number = unit.len() < text.len();
            let is_interval = has_number && unit.trim_start().starts_with(['h', 'm', 's']);
            if !(text.is_empty() || is_interval) {
                return Err(format!(
                    "'{text}' is not a valid interval. Only 'h|hr|hour|hours, m|min|minute|minutes.s|sec|second|seconds' are valid units"
                ));
            }
            return Ok(text.to_owned());
        }
        _ => return Ok(text.to_owned()),
    }

    Ok(parts().collect::<Vec<_>>().join(" "))
}

fn find_setting(name: &str) -> Option<&'static Field> {
    SETTINGS.iter().find(|setting| setting.name == name)
}

fn require_setting(name: &str) -> Result<&'static Field, Reply> {
    find_setting(name).ok_or_else(|| {
        let known: Vec<&str> = SETTINGS.iter().map(|setting| setting.name).collect();
        let known = known.join(", ");
        let message =
            format!("{name} is not a valid config setting (valid settings are: {known}).");
        Reply::model_field_error(name, &message)
    })
}

impl State {
    /// Returns a setting's value or default. An unknown setting is null.
    pub(crate) fn setting(&self, name: &str) -> Value {
        if let Some(at) = self.find_index_by(&SETTING, "name", name) {
            return self.objects_of(&SETTING)[at]["value"].clone();
        }
        find_setting(name)
            .map(Field::default_value)
            .unwrap_or_default()
    }

    /// Returns the value of a string setting.
    pub(crate) fn setting_text(&self, name: &str) -> String {
        self.setting(name).as_str().unwrap_or_default().to_owned()
    }
}

fn get(state: &mut State, call: &Call) -> HandlerResult {
    let name = last_value(&call.query, "name");
    let name = name.ok_or_else(|| Reply::error(400, "No provided name!"))?;
    require_setting(name)?;
    let value = state.setting(name);
    Ok(Reply::with_content_type(
        "application/json",
        value.to_string().into(),
    ))
}

fn set(state: &mut State, call: &Call) -> HandlerResult {
    let name = call.form.required_value("name")?;
    let setting = require_setting(name)?;
    let text = call.form.required_value("value")?;
    if let Some((noun, known)) = setting_choices(state, name)
        && !text.is_empty()
        && !known.iter().any(|choice| choice == text)
    {
        let message = invalid_choice_message(noun, text, known.into_iter());
        return Err(Reply::field_error(name, &message));
    }
    let text = normalize_value(name, text).map_err(|fault| Reply::field_error(name, &fault))?;
    let value = setting
        .parse_submitted(state, &[&text])
        .map_err(|validation_errors| Reply::form_errors(&json!({ name: validation_errors })))?;
    let object = json!({ "name": name, "value": value.unwrap_or(Value::Null) });
    match state.find_index_by(&SETTING, "name", name) {
        Some(at) => state.objects_of_mut(&SETTING)[at] = object,
        None => state.objects_of_mut(&SETTING).push(object),
    }
    Ok(Reply::plain_text(200, "OK"))
}
