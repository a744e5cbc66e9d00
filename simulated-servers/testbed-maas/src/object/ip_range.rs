//! Reserved IP ranges, and static routes between subnets.

use std::net::IpAddr;

use serde_json::Value;

use super::ObjectDraft;
use super::field::{Field, FieldType};
use super::kind::{Action, Kind, Permission};
use super::kinds::{RESERVED_IP, SUBNET, USER};
use super::ranges::{self, UsageScope, json_ip_to_number, to_number};
use super::subnet;
use crate::oauth::User;
use crate::reply::Reply;
use crate::state::State;

pub(crate) static IP_RANGE: Kind = Kind {
    create: Permission::AnyUser,
    change: Permission::AnyUser,
    fields: &[
        Field::object_reference("subnet", &SUBNET, "id")
            .required()
            .cascade_on_delete(),
        Field::of_type("type", FieldType::Choice(&["dynamic", "reserved"])).required(),
        Field::of_type("start_ip", FieldType::Address).required(),
        Field::of_type("end_ip", FieldType::Address).required(),
        Field::object_reference("user", &USER, "username"),
        Field::text("comment").max_length(255),
    ],
    permits: check_permission,
    prepare: fill_in_owner_and_subnet,
    check: validate_range,
    ..Kind::new("ipranges/", &["ipranges/{id}/"], "IPRange", "IP range")
};

pub(crate) static STATIC_ROUTE: Kind = Kind {
    change: Permission::AdminAfterLookup,
    fields: &[
        Field::object_reference("source", &SUBNET, "")
            .required()
            .cascade_on_delete(),
        Field::object_reference("destination", &SUBNET, "")
            .required()
            .cascade_on_delete(),
        Field::of_type("gateway_ip", FieldType::Address).required(),
        Field::number("metric", 0, i64::MAX).default("0"),
    ],
    check: check_route,
    ..Kind::new(
        "static-routes/",
        &["static-routes/{id}/"],
        "StaticRoute",
        "Static route",
    )
};

pub(crate) fn check_permission(
    _state: &State,
    user: &User,
    range: &Value,
    act: Action,
) -> Result<(), Reply> {
    let is_own = user.admin || range["user"]["username"] == user.name.as_str();
    if is_own || matches!(act, Action::List | Action::Read) {
        return Ok(());
    }
    Err(Reply::error(
        403,
        "Unable to modify IP range. You don't own the IP range.",
    ))
}

/// Makes the caller the owner of a new range. The subnet defaults to that of the start address.
pub(crate) fn fill_in_owner_and_subnet(
    state: &State,
    draft: &mut ObjectDraft,
) -> Result<(), Reply> {
    if !draft.is_new() {
        return Ok(());
    }
    let user = draft.call.user()?;
    if draft.submitted_value("type") == Some("dynamic") && !user.admin {
        return Err(Reply::error(
            403,
            "Unable to create dynamic IP range. You don't have sufficient privileges.",
        ));
    }
    if let (None, Some(start)) = (
        draft.submitted_value("subnet"),
        draft.submitted_value("start_ip"),
    ) && let Some(subnet) = subnet::subnet_containing(state, start)
    {
        draft.set_submitted("subnet", &subnet["id"].to_string());
    }
    draft.set_submitted("user", &user.name);
    check_dynamic_range(state, draft)
}

/// Reproduces the 500 errors of MAAS 3.7.3, which uses a dynamic range's fields before validating them.
fn check_dynamic_range(state: &State, draft: &ObjectDraft) -> Result<(), Reply> {
    let crash = |text: &str| Err(Reply::error(500, text));
    let ip = |field: &str| {
        draft
            .submitted_value(field)
            .and_then(|text| text.parse::<IpAddr>().ok())
    };

    if let (None, Some(start)) = (
        draft.submitted_value("subnet"),
        draft.submitted_value("start_ip"),
    ) && ip("start_ip").is_none()
    {
        return crash(&format!(
            "failed to detect a valid IP address from '{start}'"
        ));
    }

    if draft.submitted_value("type") != Some("dynamic") {
        return Ok(());
    }
    let subnet = draft
        .submitted_value("subnet")
        .and_then(|wanted| subnet::find_subnet_index(state, wanted));
    match (subnet, ip("start_ip"), ip("end_ip")) {
        (None, ..) => crash("'subnet'"),
        (_, None, _) => crash("'start_ip'"),
        (_, _, None) => crash("'end_ip'"),
        (_, Some(start), Some(end)) if to_number(end) < to_number(start) => {
            crash("lower bound IP greater than upper bound!")
        }
        _ => Ok(()),
    }
}

pub(crate) fn validate_range(state: &State, draft: &mut ObjectDraft) {
    const BOUND_FIELDS: [&str; 2] = ["start_ip", "end_ip"];
    let reject = |draft: &mut ObjectDraft, fields: &[&str], message: &str| {
        fields.iter().for_each(|field| draft.reject(field, message));
    };

    if draft.is_invalid("type") {
        return;
    }
    let ip = |field: &str| draft.text_field(field).parse::<IpAddr>().ok();
    let (Some(start), Some(end)) = (ip("start_ip"), ip("end_ip")) else {
        return reject(
            draft,
            &BOUND_FIELDS,
            "Start IP address and end IP address are both required.",
        );
    };
    let subnet = draft.object["subnet"].clone();
    let Some(network) = ranges::subnet_network(&subnet) else {
        return;
    };

    let first = to_number(start);
    let last = to_number(end);
    let kind = draft.text_field("type").to_owned();
    let holds_reserved = |reserved: &Value| {
        reserved["subnet"]["id"] == subnet["id"]
            && json_ip_to_number(&reserved["ip"]).is_some_and(|ip| (first..=last).contains(&ip))
    };
    if kind == "dynamic" && state.objects_of(&RESERVED_IP).iter().any(holds_reserved) {
        draft.reject(
            "__all__",
            "The dynamic IP range cannot include reserved IPs.",
        );
    }

    let within = format!("must be within subnet: {network}.");
    let has_start = network.contains(&start);
    let has_end = network.contains(&end);
    if start.is_ipv4() != end.is_ipv4() {
        let message = "Start IP address and end IP address must be in the same address family.";
        reject(draft, &BOUND_FIELDS, message);
    } else if last < first {
        let message = "End IP address must not be less than Start IP address.";
        reject(draft, &["end_ip"], message);
    } else if !has_start && !has_end {
        reject(draft, &BOUND_FIELDS, &format!("IP addresses {within}"));
    } else if !has_start {
        reject(draft, &["start_ip"], &format!("Start IP address {within}"));
    } else if !has_end {
        reject(draft, &["end_ip"], &format!("End IP address {within}"));
    } else if start == network.network() {
        let message = "Reserved network address cannot be included in IP range.";
        reject(draft, &["start_ip"], message);
    } else if start.is_ipv4() && end == network.broadcast() {
        let message = "Broadcast address cannot be included in IP range.";
        reject(draft, &["end_ip"], message);
    } else if start.is_ipv6() && kind == "dynamic" && last - first < 255 {
        let message = "IPv6 dynamic range must be at least 256 addresses in size.";
        reject(draft, &BOUND_FIELDS, message);
    } else {
        let what = if kind == "dynamic" {
            UsageScope::ExceptDiscovered
        } else {
            UsageScope::Ranges
        };
        let taken = ranges::used_ranges(state, &subnet, what, &draft.object["id"]);
        let free = ranges::free_ranges(&network, &taken);
        if free.is_empty() {
            let message = format!("There is no room for any {kind} ranges on this subnet.");
            reject(draft, &BOUND_FIELDS, &message);
        } else if !free
            .iter()
            .any(|range| range.contains_address(first) && range.contains_address(last))
        {
            let what = if kind == "dynamic" {
                "IP address or range"
            } else {
                "range"
            };
            let message = format!("Requested {kind} range conflicts with an existing {what}.");
            reject(draft, &BOUND_FIELDS, &message);
        }
    }
}

/// Checks that a static route connects two different subnets, and that its gateway is in the source subnet.
fn check_route(state: &State, draft: &mut ObjectDraft) {
    if draft.is_invalid("source") || draft.is_invalid("destination") {
        return;
    }

    let source = &draft.object["source"];
    let destination = &draft.object["destination"];
    let is_v6 =
        |subnet: &Value| ranges::subnet_network(subnet).map(|network| network.addr().is_ipv6());
    let is_same = |other: &Value| {
        let same = |field: &str| other[field]["id"] == draft.object[field]["id"];
        same("source")
            && same("destination")
            && other["gateway_ip"] == draft.object["gateway_ip"]
            && draft.is_other_object(other)
    };
    let gateway = draft.text_field("gateway_ip").parse::<IpAddr>().ok();
    let outside = ranges::subnet_network(source)
        .zip(gateway)
        .is_some_and(|(network, gateway)| !network.contains(&gateway));

    let mut refusals = Vec::new();
    if outside {
        let cidr = source["cidr"].as_str().unwrap_or_default();
        refusals.push(("gateway_ip", format!("Enter an IP address in {cidr}.")));
    }
    let whole = if source["id"] == destination["id"] {
        Some("source and destination cannot be the same subnet.")
    } else if is_v6(source) != is_v6(destination) {
        Some("source and destination must be the same IP version.")
    } else if outside {
        Some("gateway_ip must be with in the source subnet.")
    } else if state.objects_of(&STATIC_ROUTE).iter().any(is_same) {
        Some("Static route with this Source, Destination and Gateway IP already exists.")
    } else {
        None
    };
    refusals.extend(whole.map(|message| ("__all__", message.to_owned())));

    for (field, message) in refusals {
        draft.reject(field, &message);
    }
}
