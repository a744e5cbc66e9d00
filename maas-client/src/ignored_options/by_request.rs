//! Corrections and checks that depend only on the request.

use std::net::IpAddr;

use ipnet::IpNet;
use ring::digest::{SHA256, digest};
use sdk_transport::{Error, Suggestion, definition::Request, message};
use serde_json::{Map, Value};

use super::{ignored_option_error, warn_of_ignored_option};
use crate::upload::digest_to_hex;

type Form = Map<String, Value>;

/// Rewrites the fields that MAAS would misread, and reports the fields that it would ignore.
pub(crate) fn correct(call: &str, request: &mut Request) -> Result<(), Error> {
    let Some(form) = &mut request.body else {
        return Ok(());
    };

    match call {
        "bcache.update" => reject_together(form, "backing_device", &["backing_partition"])?,
        "boot_resource.create" => {
            if let Some((_, content)) = request.files.iter().flatten().next() {
                check_image_content(form, content)?;
            }
        }
        "dhcp_snippet.create" | "dhcp_snippet.update" => {
            reject_together(form, "global_snippet", &["node", "subnet"])?;
        }
        "interface.link_subnet" if !text(form, "mode").eq_ignore_ascii_case("static") => {
            reject(form, &["ip_address"], "unless the mode is static")?;
        }
        "ip_address.release" if !is_set(form, "force") => {
            warn(form, &["discovered"], "unless the release is forced");
        }
        "ip_address.reserve" => check_reserved_address(form)?,
        "machine.add_chassis" if text(form, "chassis_type") != "proxmox" => {
            warn(form, &["token_name", "token_secret"], "except for Proxmox");
        }
        "machine.allocate" | "machine.deploy" => check_bridge_settings(form),
        "machine.clone_to" => join_destinations(form),
        "machine.create" => check_commissioning_settings(form),
        "machine.power_off" | "rack_controller.power_off" => check_stop_mode(form)?,
        "machine.release" => correct_erasure(form)?,
        "machine.set_storage_layout" => check_layout_settings(form),
        // An empty value keeps the stored list, but an empty JSON list clears it (`forms/script.py`).
        "script.update" if form.contains_key("for_hardware") && !is_set(form, "for_hardware") => {
            form.insert("for_hardware".to_owned(), "[]".into());
        }
        // Any text counts as true, including `false` (`api/scriptresults.py`).
        "script_result.update" if !is_set(form, "include_output") => {
            form.remove("include_output");
        }
        "vlan.update" => reject_together(form, "dhcp_on", &["relay_vlan"])?,
        "vm_host.compose" => check_core_count(form)?,
        "vm_host.create" | "vm_host.update" => correct_vm_host_credentials(form)?,
        _ => {}
    }
    Ok(())
}

fn text<'a>(form: &'a Form, name: &str) -> &'a str {
    form.get(name).and_then(Value::as_str).unwrap_or_default()
}

/// Whether the field has a value other than false, zero or empty.
fn is_set(form: &Form, name: &str) -> bool {
    match form.get(name) {
        None | Some(Value::Null | Value::Bool(false)) => false,
        Some(Value::String(text)) => !text.is_empty(),
        Some(other) => other.as_u64() != Some(0),
    }
}

fn is_false(form: &Form, name: &str) -> bool {
    form.get(name) == Some(&Value::Bool(false))
}

fn first_set<'a>(form: &Form, names: &[&'a str]) -> Option<&'a str> {
    names.iter().copied().find(|name| is_set(form, name))
}

fn reject(form: &Form, names: &[&str], circumstance: &str) -> Result<(), Error> {
    match first_set(form, names) {
        Some(name) => Err(ignored_option_error(name, circumstance)),
        None => Ok(()),
    }
}

/// Warns of fields that do not apply. The request still does what its other fields say.
fn warn(form: &Form, names: &[&str], circumstance: &str) {
    for name in names.iter().filter(|name| is_set(form, name)) {
        warn_of_ignored_option(name, circumstance);
    }
}

/// Rejects the fields that MAAS ignores if `overriding` is set.
fn reject_together(form: &Form, overriding: &str, names: &[&str]) -> Result<(), Error> {
    match first_set(form, names) {
        Some(name) if is_set(form, overriding) => Err(overridden_error(name, overriding)),
        _ => Ok(()),
    }
}

fn overridden_error(ignored: &str, overriding: &str) -> Error {
    Error::invalid_input(message![
        "MAAS ignores ",
        Suggestion::argument(ignored),
        " because ",
        Suggestion::argument(overriding),
        " contradicts it"
    ])
    .with_hint("omit one of the two options")
}

/// MAAS verifies the checksum and size only for an upload in chunks.
fn check_image_content(form: &Form, content: &[u8]) -> Result<(), Error> {
    let actual_sha256 = digest_to_hex(&digest(&SHA256, content));
    let size = form.get("size").and_then(Value::as_u64);
    let wrong =
        if is_set(form, "sha256") && !text(form, "sha256").eq_ignore_ascii_case(&actual_sha256) {
            "sha256"
        } else if size.is_some_and(|size| size != content.len() as u64) {
            "size"
        } else {
            return Ok(());
        };

    let message = message![
        Suggestion::argument(wrong),
        " does not match the content of the image"
    ];
    Err(Error::invalid_input(message).with_hint("check that the image is complete"))
}

/// MAAS derives the subnet from the address, if there is one.
fn check_reserved_address(form: &Form) -> Result<(), Error> {
    let subnet = text(form, "subnet").parse::<IpNet>();
    match (subnet, text(form, "ip").parse::<IpAddr>()) {
        (Ok(subnet), Ok(ip)) if !subnet.contains(&ip) => Err(overridden_error("subnet", "ip")),
        _ => Ok(()),
    }
}

/// Bridge settings alone create no bridge. With an explicit `bridge_all=false`, the caller expects none.
fn check_bridge_settings(form: &Form) {
    let is_vm_host = is_set(form, "install_kvm") || is_set(form, "register_vmhost");
    if is_vm_host || form.contains_key("bridge_all") {
        return;
    }

    let settings: &[&str] = match text(form, "bridge_type") {
        "standard" => &["bridge_stp", "bridge_fd"],
        _ => &["bridge_type", "bridge_stp", "bridge_fd"],
    };
    warn(form, settings, "without `bridge_all`");
}

/// MAAS reads only the last `destinations` field, and splits it at commas (`forms/clone.py`).
fn join_destinations(form: &mut Form) {
    if let Some(Value::Array(system_ids)) = form.get("destinations") {
        let joined = system_ids
            .iter()
            .filter_map(Value::as_str)
            .collect::<Vec<_>>()
            .join(",");
        form.insert("destinations".to_owned(), joined.into());
    }
}

/// MAAS does not store these settings for a later commissioning run.
fn check_commissioning_settings(form: &Form) {
    if !is_false(form, "commission") && !is_set(form, "deployed") {
        return;
    }
    warn(
        form,
        &["commission"],
        "for a machine that is already deployed",
    );

    let settings: &[&str] = match text(form, "testing_scripts") {
        "none" => &["enable_ssh", "commissioning_scripts"],
        _ => &["enable_ssh", "commissioning_scripts", "testing_scripts"],
    };
    warn(form, settings, "unless it commissions the new machine");
}

/// MAAS cuts the power if it does not know the mode.
fn check_stop_mode(form: &Form) -> Result<(), Error> {
    match text(form, "stop_mode") {
        "hard" | "soft" => Ok(()),
        _ => reject(form, &["stop_mode"], "unless it is \"hard\" or \"soft\""),
    }
}

/// MAAS 3.4 and older ignore an erase method without `erase`. Newer versions erase even if `erase` is false.
///
/// MAAS 3.4 and older also take an omitted `quick_erase` from a setting, and then leave the data on the disks.
fn correct_erasure(form: &mut Form) -> Result<(), Error> {
    let Some(method) = first_set(form, &["secure_erase", "quick_erase", "erase"]) else {
        return Ok(());
    };
    if is_false(form, "erase") {
        return Err(overridden_error("erase", method));
    }

    form.entry("quick_erase").or_insert(false.into());
    form.insert("erase".to_owned(), true.into());
    Ok(())
}

/// Each layout reads only its own settings (`storage_layouts.py`).
fn check_layout_settings(form: &Form) {
    const BOOT: &[&str] = &["boot_size"];
    const ROOT: &[&str] = &["root_size", "root_device"];
    const LVM: &[&str] = &["vg_name", "lv_name", "lv_size"];
    const CACHE: &[&str] = &["cache_device", "cache_mode", "cache_size", "cache_no_part"];

    let layout = text(form, "storage_layout");
    let ignored = match layout {
        "flat" => [LVM, CACHE].concat(),
        "lvm" => CACHE.to_vec(),
        "bcache" => LVM.to_vec(),
        "vmfs6" | "vmfs7" => [BOOT, LVM, CACHE].concat(),
        "blank" | "custom" => [BOOT, ROOT, LVM, CACHE].concat(),
        _ => Vec::new(),
    };
    warn(form, &ignored, &format!("for the {layout} layout"));
}

/// A VM with pinned cores has exactly those cores.
fn check_core_count(form: &Form) -> Result<(), Error> {
    let pinned = form.get("pinned_cores").and_then(Value::as_array);
    let pinned = pinned.map_or(0, Vec::len) as u64;
    match form.get("cores").and_then(Value::as_u64) {
        Some(cores) if pinned > 0 && cores != pinned => {
            Err(overridden_error("cores", "pinned_cores"))
        }
        _ => Ok(()),
    }
}

/// MAAS reads only the settings of the host's driver (`forms/pods.py`).
fn correct_vm_host_credentials(form: &mut Form) -> Result<(), Error> {
    if text(form, "type") == "virsh" {
        let lxd_settings: &[&str] = match text(form, "project") {
            "default" => &["certificate", "key"],
            _ => &["certificate", "key", "project"],
        };
        warn(form, lxd_settings, "for a virsh host");
        return move_user_into_address(form);
    }
    warn(form, &["power_user"], "except for a new virsh host");

    // LXD has its own name for the password. An update does not name the driver, so send both names.
    if let Some(password) = form.get("power_pass").cloned() {
        form.entry("password").or_insert(password);
    }
    Ok(())
}

/// The virsh driver takes the username from the address, as in `qemu+ssh://user@host/system`.
fn move_user_into_address(form: &mut Form) -> Result<(), Error> {
    let user = match form.remove("power_user") {
        Some(Value::String(user)) if !user.is_empty() => user,
        _ => return Ok(()),
    };
    let no_host = || ignored_option_error("power_user", "unless the address is a URL with a host");

    let mut address = url::Url::parse(text(form, "power_address")).map_err(|_| no_host())?;
    if address.username() == user {
        return Ok(());
    }
    if !address.username().is_empty() {
        return Err(overridden_error("power_user", "power_address"));
    }

    address.set_username(&user).map_err(|()| no_host())?;
    form.insert("power_address".to_owned(), address.as_str().into());
    Ok(())
}
