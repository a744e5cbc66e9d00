//! Subnets.

use std::cmp::Reverse;
use std::net::IpAddr;

use ipnet::IpNet;
use serde_json::{Value, json};

use super::address::summarize_addresses;
use super::fabric::{default_vlan, untagged_vlan};
use super::field::{EmptyValuePolicy, Field, FieldType, INVALID_CHOICE, error_unless};
use super::kind::{Kind, Permission, RenderContext, collection_op, object_op};
use super::kinds::{FABRIC, VLAN};
use super::placement::remove_subnet_links;
use super::ranges::{self, UsageScope, subnet_network, to_ip};
use super::{ObjectDraft, create_from_fields, render_object};
use crate::call::{Call, last_value};
use crate::network::LinkMode;
use crate::reply::{HandlerResult, Reply};
use crate::state::is_number;
use crate::state::{State, array_items, equals_parsed_integer};
use crate::version::Version;

pub(crate) static SUBNET: Kind = Kind {
    find: Some(find_subnet_index),
    change: Permission::AdminAfterLookup,
    fields: &[
        Field::text("name")
            .max_length(255)
            .with_validator(name_errors),
        Field::text("description"),
        Field::object_reference("vlan", &VLAN, "id"),
        Field::text("cidr")
            .required()
            .with_validator(cidr_errors)
            .unique("Cidr"),
        Field::of_type("gateway_ip", FieldType::Address).when_empty(EmptyValuePolicy::Null),
        Field::of_type("rdns_mode", FieldType::Code(&["0", "1", "2"])).default("2"),
        Field::flag("active_discovery", false),
        Field::flag("allow_dns", true),
        Field::flag("allow_proxy", true),
        Field::flag("managed", true),
        Field::list("dns_servers"),
        Field::list("disabled_boot_architectures"),
    ],
    operations: &[
        collection_op("POST", "", Permission::Admin, create),
        object_op(
            "GET",
            "reserved_ip_ranges",
            Permission::AnyUser,
            reserved_ranges,
        ),
        object_op(
            "GET",
            "unreserved_ip_ranges",
            Permission::AnyUser,
            unreserved_ranges,
        ),
        object_op("GET", "statistics", Permission::AnyUser, statistics),
        object_op("GET", "ip_addresses", Permission::AnyUser, ip_addresses),
    ],
    check: validate_subnet,
    delete: remove_subnet_links,
    render,
    ..Kind::new("subnets/", &["subnets/{id}/"], "Subnet", "Subnet")
};

/// Returns the index of the subnet that matches an ID, a CIDR, `name:…` or `ip:…`.
pub(crate) fn find_subnet_index(state: &State, specifier: &str) -> Option<usize> {
    // Legacy networks are named `subnet-<id>`.
    let specifier = specifier.strip_prefix("subnet-").unwrap_or(specifier);
    let [found] = subnets_for_specifier(state, specifier)[..] else {
        return None;
    };
    state
        .objects_of(&SUBNET)
        .iter()
        .position(|subnet| subnet["id"] == found["id"])
}

/// Rejects a specifier that the route does not accept (`urls_api.py`), or that matches several subnets.
pub(super) fn check_path_specifier(state: &State, specifier: &str) -> Result<(), Reply> {
    let (address, prefix_length) = specifier.split_once('/').unwrap_or((specifier, "24"));
    let is_routed = address
        .chars()
        .all(|letter| letter.is_alphanumeric() || ".: _-".contains(letter))
        && (2..=3).contains(&prefix_length.len())
        && prefix_length.bytes().all(|byte| byte.is_ascii_digit());
    if !is_routed {
        return Err(Reply::not_found("Subnet"));
    }

    if subnets_for_specifier(state, specifier).len() > 1 {
        let message = "Too many Subnet objects match the given query.";
        return Err(Reply::plain_text(403, message));
    }
    Ok(())
}

/// The subnets that a specifier names.
pub(crate) fn subnets_for_specifier<'s>(state: &'s State, specifier: &str) -> Vec<&'s Value> {
    let (kind, wanted) = match specifier.split_once(':') {
        Some((
            kind @ ("name" | "cidr" | "ip" | "space" | "fabric" | "vlan" | "vid" | "id"),
            wanted,
        )) => (kind, wanted),
        _ if is_number(specifier) => ("id", specifier),
        _ if specifier.parse::<IpNet>().is_ok() => ("cidr", specifier),
        _ => ("name", specifier),
    };

    let cidr = wanted.parse::<IpNet>().ok();
    let ip = wanted.parse::<IpAddr>().ok();
    let mut found: Vec<&Value> = state
        .objects_of(&SUBNET)
        .iter()
        .filter(|subnet| match kind {
            "name" => subnet["name"] == wanted,
            "cidr" => cidr.is_some() && subnet_network(subnet) == cidr,
            "ip" => subnet_network(subnet)
                .zip(ip)
                .is_some_and(|(network, ip)| network.contains(&ip)),
            "space" => subnet["space"] == wanted,
            "fabric" => subnet["vlan"]["fabric"] == wanted,
            "vlan" => {
                equals_parsed_integer(&subnet["vlan"]["vid"], wanted)
                    || subnet["vlan"]["name"] == wanted
            }
            "vid" => equals_parsed_integer(&subnet["vlan"]["vid"], wanted),
            _ => equals_parsed_integer(&subnet["id"], wanted),
        })
        .collect();

    // An address belongs to the subnet with the longest matching prefix.
    found.sort_by_key(|subnet| Reverse(subnet_network(subnet).map(|network| network.prefix_len())));
    if kind == "ip" {
        found.truncate(1);
    }
    found
}

/// The subnet that an address belongs to.
pub(crate) fn subnet_containing<'s>(state: &'s State, ip: &str) -> Option<&'s Value> {
    subnets_for_specifier(state, &format!("ip:{ip}"))
        .first()
        .copied()
}

pub(crate) fn name_errors(name: &str) -> Vec<String> {
    let is_valid = |c: char| c.is_alphanumeric() || "_.: /-".contains(c);
    error_unless(name.chars().all(is_valid), "Enter a valid value.")
}

fn cidr_errors(cidr: &str) -> Vec<String> {
    match parse(cidr) {
        None => error_unless(false, "Required format: <network>/<prefixlen>."),
        Some(network) => error_unless(
            network.prefix_len() > 0,
            "Prefix length must be greater than 0.",
        ),
    }
}

/// Parses a network with an optional prefix length.
fn parse(cidr: &str) -> Option<IpNet> {
    let whole = || cidr.parse::<IpAddr>().ok().map(IpNet::from);
    cidr.parse::<IpNet>().ok().or_else(whole)
}

pub(crate) fn validate_subnet(state: &State, draft: &mut ObjectDraft) {
    if draft.text_field("name").is_empty() {
        // The default name is the submitted CIDR, including any host bits.
        let cidr = draft
            .submitted_value("cidr")
            .unwrap_or(draft.text_field("cidr"))
            .to_owned();
        draft.object["name"] = cidr.into();
    }

    if check_dns_servers(draft) && draft.is_new() {
        choose_vlan(state, draft);
    }
    if draft.submitted_value("space").is_some() {
        let message =
            "Spaces may no longer be set on subnets. Set the space on the underlying VLAN.";
        draft.reject("space", message);
    }

    for field in ["allow_dns", "allow_proxy"] {
        // These two flags accept different spellings from the other flags.
        if let Some(text) = draft.submitted_value(field).map(str::to_lowercase) {
            draft.object[field] = ["true", "t", "1"].contains(&text.as_str()).into();
        }
    }
    check_boot_architectures(draft);
    draft.object["space"] = draft.object["vlan"]["space"].clone();

    if draft.is_invalid("cidr") {
        return;
    }
    let Some(cidr) = parse(draft.text_field("cidr")) else {
        return;
    };
    let cidr = cidr.trunc();
    draft.object["cidr"] = cidr.to_string().into();

    let gateway = draft.text_field("gateway_ip").parse::<IpAddr>().ok();
    let is_local = |ip: &IpAddr| matches!(ip, IpAddr::V6(ip) if ip.is_unicast_link_local());
    if gateway.is_some_and(|ip| !cidr.contains(&ip) && !is_local(&ip)) {
        draft.reject("gateway_ip", "Gateway IP must be within CIDR range.");
        return;
    }

    let overlaps = |subnet: &Value| {
        draft.is_other_object(subnet)
            && subnet_network(subnet)
                .is_some_and(|other| other.contains(&cidr) || cidr.contains(&other))
    };
    if state.objects_of(&SUBNET).iter().any(overlaps) {
        draft.reject(
            "__all__",
            &format!("Subnet {cidr} would overlap with existing subnets."),
        );
    }
}

/// Checks that the DNS servers are IP addresses. Accepts spaces as well as commas between them.
fn check_dns_servers(draft: &mut ObjectDraft) -> bool {
    let servers: Vec<String> = array_items(&draft.object["dns_servers"])
        .iter()
        .filter_map(Value::as_str)
        .flat_map(str::split_whitespace)
        .map(str::to_owned)
        .collect();
    let is_not_address = |server: &&String| server.parse::<IpAddr>().is_err();
    if let Some(bad) = servers.iter().find(is_not_address) {
        draft.reject(
            "__all__",
            &format!("Invalid IP address: {bad}; provide a list of space-separated IP addresses"),
        );
        return false;
    }
    draft.object["dns_servers"] = servers.into();
    true
}

/// Network boot methods and their DHCP architecture codes.
const BOOT_METHODS: [(&str, &str); 10] = [
    ("pxe", "00:00"),
    ("uefi_amd64_tftp", "00:07"),
    ("uefi_amd64_http", "00:10"),
    ("uefi_ebc_tftp", "00:09"),
    ("uefi_arm64_tftp", "00:0B"),
    ("uefi_arm64_http", "00:13"),
    ("open-firmware_ppc64el", "00:0C"),
    ("powernv", "00:0E"),
    ("s390x", "00:1F"),
    ("s390x_partition", "00:20"),
];

/// Validates `disabled_boot_architectures`, and converts codes to names.
fn check_boot_architectures(draft: &mut ObjectDraft) {
    let mut names: Vec<&str> = Vec::new();
    let given = array_items(&draft.object["disabled_boot_architectures"]).to_vec();
    let given = given.iter().filter_map(Value::as_str);
    for wanted in given.flat_map(str::split_whitespace) {
        let octet = wanted.replace("0x", "00:");
        let mut known = BOOT_METHODS.iter();
        match known.find(|(name, number)| *name == wanted || *number == octet) {
            Some((name, _)) if !names.contains(name) => names.push(name),
            Some(_) => {}
            None => {
                let message = format!("Unknown boot architecture {wanted}");
                draft.reject("disabled_boot_architectures", &message);
            }
        }
    }
    draft.object["disabled_boot_architectures"] = names.into();
}

/// Selects a new subnet's VLAN by fabric or VID, if the request does not specify a VLAN.
fn choose_vlan(state: &State, draft: &mut ObjectDraft) {
    let submitted_value =
        |field: &str| draft.submitted_value(field).filter(|text| !text.is_empty());
    if draft.is_invalid("vlan") {
        return;
    }

    if !draft.object["vlan"].is_null() {
        let Some(fabric) = submitted_value("fabric") else {
            return;
        };
        let Some(at) = state.find_index_by(&FABRIC, "id", fabric) else {
            return draft.reject("fabric", INVALID_CHOICE);
        };
        let fabric = &state.objects_of(&FABRIC)[at];
        let vlan = draft.object["vlan"].clone();
        if vlan["fabric_id"] != fabric["id"] {
            let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
            let of_vlan = text(&vlan["fabric"]);
            let name = text(&vlan["name"]);
            let fabric = text(&fabric["name"]);
            let message = format!("VLAN {of_vlan}.{name} is not in fabric name={fabric}.");
            draft.reject("vlan", &message);
        }
        return;
    }

    let fabric =
        match submitted_value("fabric").map(|fabric| state.find_index_by(&FABRIC, "id", fabric)) {
            None => json!(0),
            Some(Some(at)) => state.objects_of(&FABRIC)[at]["id"].clone(),
            Some(None) => return draft.reject("fabric", INVALID_CHOICE),
        };
    let vid = submitted_value("vid").unwrap_or("0").to_owned();
    let of_vid =
        |vlan: &&Value| vlan["fabric_id"] == fabric && equals_parsed_integer(&vlan["vid"], &vid);
    let found = if vid == "0" {
        untagged_vlan(state, &fabric)
    } else {
        state.objects_of(&VLAN).iter().find(of_vid)
    };

    match (found, submitted_value("fabric")) {
        (Some(vlan), _) => draft.object["vlan"] = vlan.clone(),
        (None, None) => draft.reject("vid", &format!("No VLAN with vid {vid} in default fabric.")),
        (None, Some(fabric)) => {
            let fabric = state
                .find_index_by(&FABRIC, "id", fabric)
                .map(|at| &state.objects_of(&FABRIC)[at]);
            let name = fabric
                .and_then(|fabric| fabric["name"].as_str())
                .unwrap_or_default();
            let message = format!("No VLAN with vid {vid} in fabric name={name}.");
            draft.reject("vid", &message);
        }
    }
}

/// `POST subnets/`. Without a VLAN or fabric, uses the default fabric and creates it if needed.
pub(crate) fn create(state: &mut State, call: &Call) -> HandlerResult {
    let is_placed = ["vlan", "fabric"]
        .iter()
        .any(|field| call.form.get(field).is_some_and(|text| !text.is_empty()));
    let fabrics = state.objects_of(&FABRIC).len();
    let vlans = state.objects_of(&VLAN).len();
    if !is_placed {
        default_vlan(state);
    }
    match create_from_fields(state, &SUBNET, call, call.form.fields.clone()) {
        Ok(at) => {
            let subnet = render_object(
                state,
                &SUBNET,
                &state.objects_of(&SUBNET)[at],
                RenderContext::Saved,
            );
            Ok(Reply::json(&subnet))
        }
        Err(refusal) => {
            // Roll the request back. The IDs remain consumed.
            state.objects_of_mut(&FABRIC).truncate(fabrics);
            state.objects_of_mut(&VLAN).truncate(vlans);
            Err(refusal)
        }
    }
}

/// Create and update responses echo the form, in which a missing gateway is an empty string.
pub(crate) fn render(_state: &State, subnet: &mut Value, render_context: RenderContext) {
    if render_context == RenderContext::Saved && subnet["gateway_ip"].is_null() {
        subnet["gateway_ip"] = "".into();
    }
}

fn subnet_at(state: &State, at: usize) -> Result<(&Value, IpNet), Reply> {
    let subnet = &state.objects_of(&SUBNET)[at];
    let network = subnet_network(subnet).ok_or_else(|| Reply::not_found("Subnet"))?;
    Ok((subnet, network))
}

fn reserved_ranges(state: &mut State, _call: &Call, place: usize) -> HandlerResult {
    let (subnet, network) = subnet_at(state, place)?;
    let taken = ranges::used_ranges(state, subnet, UsageScope::All, &Value::Null);
    let taken = taken
        .iter()
        .map(|range| ranges::render_with_purpose(&network, range));
    Ok(Reply::json(&taken.collect::<Vec<_>>()))
}

fn unreserved_ranges(state: &mut State, _call: &Call, place: usize) -> HandlerResult {
    let (subnet, network) = subnet_at(state, place)?;
    let taken = ranges::used_ranges(state, subnet, UsageScope::All, &Value::Null);
    let free = ranges::free_ranges(&network, &taken);
    let free = free.iter().map(|range| ranges::render(&network, range));
    Ok(Reply::json(&free.collect::<Vec<_>>()))
}

#[allow(clippy::cast_precision_loss)]
fn statistics(state: &mut State, call: &Call, place: usize) -> HandlerResult {
    let (subnet, network) = subnet_at(state, place)?;
    let taken = ranges::used_ranges(state, subnet, UsageScope::All, &Value::Null);
    let free = ranges::free_ranges(&network, &taken);
    let (first, last) = ranges::host_address_bounds(&network);
    let total = last - first + 1;
    let available: u128 = free.iter().map(ranges::Range::size).sum();
    let usage = (total - available) as f64 / total as f64;
    let percent = (usage * 100.0).round();

    let mut statistics = json!({
        "num_available": ranges::address_count_json(available),
        "largest_available": ranges::address_count_json(free.iter().map(ranges::Range::size).max().unwrap_or(0)),
        "num_unavailable": ranges::address_count_json(total - available),
        "total_addresses": ranges::address_count_json(total),
        "usage": usage,
        "usage_string": format!("{percent:.0}%"),
        "available_string": format!("{:.0}%", 100.0 - percent),
        "first_address": to_ip(first, &network).to_string(),
        "last_address": to_ip(last, &network).to_string(),
        "ip_version": if matches!(network, IpNet::V4(_)) { 4 } else { 6 },
    });

    if call.query_flag("include_ranges")? {
        let mut all: Vec<ranges::Range> = taken.iter().chain(&free).cloned().collect();
        all.sort_by_key(|range| range.start);
        let all = all
            .iter()
            .map(|range| ranges::render_with_purpose(&network, range));
        statistics["ranges"] = all.collect();
    }
    if call.query_flag("include_suggestions")? {
        let (gateway, dynamic) = suggest_gateway_and_range(&network, &taken, &free);
        statistics["suggested_gateway"] = gateway.map(|ip| to_ip(ip, &network).to_string()).into();
        statistics["suggested_dynamic_range"] = dynamic
            .map(|range| ranges::render_with_purpose(&network, &range))
            .into();
    }

    Ok(Reply::json(&statistics))
}

/// Returns the gateway and dynamic range that MAAS suggests for a subnet that lacks them.
fn suggest_gateway_and_range(
    network: &IpNet,
    taken: &[ranges::Range],
    free: &[ranges::Range],
) -> (Option<u128>, Option<ranges::Range>) {
    let (first, last) = ranges::host_address_bounds(network);
    let has = |purpose: &str| taken.iter().any(|range| range.purpose.contains(purpose));
    let is_free = |ip: u128| free.iter().any(|range| range.contains_address(ip));

    let gateway = match network {
        _ if has("gateway-ip") => None,
        IpNet::V6(_) => (last - first > 1).then(|| first - 1),
        IpNet::V4(_) if is_free(first) => Some(first),
        IpNet::V4(_) if is_free(last) => Some(last),
        IpNet::V4(_) => free.first().map(|range| range.start),
    };
    if has("dynamic") {
        return (gateway, None);
    }

    // On a tie, the last range wins.
    let Some(largest) = free.iter().max_by_key(|range| range.size()) else {
        return (gateway, None);
    };
    let mut start = largest.start;
    let mut end = largest.end;
    match gateway {
        Some(ip) if ip == start => start += 1,
        Some(ip) if ip == end => end -= 1,
        _ => {}
    }
    if start > end {
        return (gateway, None);
    }

    // Limit the range, to leave room for other uses.
    let quarter = (last - first + 1) / 4;
    let available = free.iter().map(ranges::Range::size).sum::<u128>();
    let size = end - start + 1;
    if size > quarter {
        start = end - quarter;
    } else if size >= available / 2 {
        start = end + 1 - available / 2;
    }

    let range = (start < end).then(|| ranges::Range::new(start, end, "proposed-dynamic"));
    (gateway, range)
}

pub(crate) fn ip_addresses(state: &mut State, call: &Call, place: usize) -> HandlerResult {
    let (_, network) = subnet_at(state, place)?;
    let with_summary =
        last_value(&call.query, "with_summary").is_none() || call.query_flag("with_summary")?;
    let with_username =
        last_value(&call.query, "with_username").is_none() || call.query_flag("with_username")?;
    Ok(Reply::json(&summarize_addresses(
        state,
        &network,
        with_username,
        with_summary,
    )))
}

/// From 3.7 on, MAAS deletes a subnet whose addresses nodes use only with `force` (`Subnet.delete`).
pub(crate) fn check_unused(state: &State, call: &Call) -> Result<(), Reply> {
    let Some(index) = find_subnet_index(state, call.path_id()) else {
        return Ok(());
    };
    if state.version < Version::V3_7 || !call.user()?.admin || call.query_flag("force")? {
        return Ok(());
    }

    let id = state.objects_of(&SUBNET)[index]["id"].as_u64();
    let mut links = state.nodes.iter().flat_map(|node| node.network.links());
    if links.any(|link| link.subnet == id && link.address.is_some() && link.mode != LinkMode::Dhcp)
    {
        let message = "Cannot delete a subnet that has IP addresses in use by nodes. (Use the 'force' parameter to override.)";
        return Err(Reply::error(400, message));
    }
    Ok(())
}
