//! VLANs, looked up by ID or by fabric and VID.

use serde_json::Value;

use super::Draft;
use super::fabric::untagged;
use super::field::{Empty, Field, INVALID_CHOICE, model_name, not_found};
use super::kind::{Guard, Kind};
use super::kinds::{FABRIC, IP_RANGE, SPACE, SUBNET};
use super::placement::change_vlan;
use super::space::UNDEFINED;
use crate::node::Kind as NodeKind;
use crate::reply::Reply;
use crate::state::State;

pub(crate) static VLAN: Kind = Kind {
    list: "fabrics/{fabric_id}/vlans/",
    uri: "vlans/{id}/",
    keys: &["vid", "name"],
    missing: Some("VLAN with specified ID does not exist."),
    within: Some((&FABRIC, "fabric_id")),
    create: Guard::AdminAfterLookup,
    change: Guard::AdminAfterLookup,
    fields: &[
        Field::text("name")
            .default("null")
            .empty(Empty::Null)
            .max_length(256)
            .validation_errors(model_name),
        Field::number("vid", i64::MIN, i64::MAX).required(),
        Field::number("mtu", 552, i64::MAX).default("1500"),
        Field::flag("dhcp_on", false),
        Field::object("relay_vlan", &VLAN, "id").empty(Empty::Null),
    ],
    fixed: r#"{"external_dhcp": null, "primary_rack": null, "secondary_rack": null, "space": "undefined"}"#,
    check,
    saved,
    delete,
    ..Kind::new(
        "vlans/",
        &["fabrics/{fabric_id}/vlans/{vid}/", "vlans/{vlan_id}/"],
        "VLAN",
        "VLAN",
    )
};

pub(crate) fn check(state: &State, draft: &mut Draft) {
    let submitted_value =
        |draft: &Draft, field: &str| draft.submitted_value(field).map(str::to_owned);
    // A new VLAN has no previous VID to fall back on.
    let may_check = draft.is_new() || !draft.is_invalid("vid");
    if may_check && !(0..=4094).contains(&draft.object["vid"].as_i64().unwrap_or(-1)) {
        draft.reject("vid", "VID must be between 0 and 4094.");
    }
    if !draft.is_invalid("mtu") && draft.object["mtu"].as_i64() > Some(65535) {
        draft.reject("mtu", "MTU must be between 552 and 65535.");
    }
    if let Some(fabric) = submitted_value(draft, "fabric").filter(|fabric| !fabric.is_empty()) {
        match state.find_by(&FABRIC, "", &fabric) {
            Some(at) => draft.object["fabric_id"] = state.all(&FABRIC)[at]["id"].clone(),
            None => draft.reject("fabric", &not_found(&fabric)),
        }
    }
    let of_fabric = |fabric: &&Value| fabric["id"] == draft.object["fabric_id"];
    let fabric = state.all(&FABRIC).iter().find(of_fabric);
    draft.object["fabric"] = fabric.map(|fabric| fabric["name"].clone()).into();
    match submitted_value(draft, "space").as_deref() {
        None => {}
        Some("" | UNDEFINED) => draft.object["space"] = UNDEFINED.into(),
        Some(space) => match state.find_by(&SPACE, "", space) {
            Some(at) => draft.object["space"] = state.all(&SPACE)[at]["name"].clone(),
            None => draft.reject("space", &not_found(space)),
        },
    }
    if draft
        .submitted_value("relay_vlan")
        .is_some_and(|wanted| !wanted.is_empty())
    {
        // A VLAN cannot relay to itself, or to a VLAN that also relays.
        let relay = &draft.object["relay_vlan"];
        let is_chain = !relay["relay_vlan"].is_null();
        if !draft.is_invalid("relay_vlan") && (is_chain || relay["id"] == draft.object["id"]) {
            draft.reject("relay_vlan", INVALID_CHOICE);
        }
    }
    check_dhcp(state, draft);
    let id = &draft.object["id"];
    // A fabric's default VLAN is always named `untagged`.
    if untagged(state, &draft.object["fabric_id"]).is_some_and(|first| first["id"] == *id) {
        draft.object["name"] = "untagged".into();
    }
    let taken = |vlan: &Value| {
        ["fabric_id", "vid"]
            .iter()
            .all(|field| vlan[*field] == draft.object[*field])
            && draft.is_other(vlan)
    };
    if !draft.is_invalid("vid") && state.all(&VLAN).iter().any(taken) {
        draft.reject_on_save(
            "A VLAN with the specified VID already exists in the destination fabric.",
        );
    }
}

/// DHCP needs a dynamic range and a rack controller.
fn check_dhcp(state: &State, draft: &mut Draft) {
    for field in ["primary_rack", "secondary_rack"] {
        let Some(rack) = draft.submitted_value(field).map(str::to_owned) else {
            continue;
        };
        if rack.is_empty() {
            draft.object[field] = Value::Null;
        } else if state.racks_on(&draft.object["vid"]).contains(&rack) {
            draft.object[field] = rack.into();
        } else {
            draft.reject(
                field,
                &format!("Select a valid choice. {rack} is not one of the available choices."),
            );
        }
    }
    promote_rack(draft);
    if draft.object["dhcp_on"] != true {
        return;
    }
    let is_served = |range: &Value| {
        range["type"] == "dynamic" && range["subnet"]["vlan"]["id"] == draft.object["id"]
    };
    if !state.all(&IP_RANGE).iter().any(is_served) {
        draft.reject(
            "dhcp_on",
            "dhcp can only be turned on when a dynamic IP range is defined.",
        );
    } else if draft.object["primary_rack"].is_null() {
        draft.reject(
            "__all__",
            "dhcp can only be turned on when a primary rack controller is set.",
        );
    } else {
        draft.object["relay_vlan"] = Value::Null;
    }
}

/// Promotes the secondary rack controller when the primary is removed, even if the request removes both.
fn promote_rack(draft: &mut Draft) {
    let before = draft.old.as_ref().map(|old| old["secondary_rack"].clone());
    let Some(second) = before.filter(|second| !second.is_null()) else {
        return;
    };
    if draft.object["primary_rack"].is_null() {
        draft.object["primary_rack"] = second.clone();
    }
    if draft.object["primary_rack"] == second {
        draft.object["secondary_rack"] = Value::Null;
    }
}

/// Copies the VLAN's space to its subnets.
pub(crate) fn saved(state: &mut State, _old: Option<&Value>, vlan: &Value) {
    for at in 0..state.all(&SUBNET).len() {
        let mut subnet = state.all(&SUBNET)[at].clone();
        if subnet["vlan"]["id"] == vlan["id"] && subnet["space"] != vlan["space"] {
            subnet["space"] = vlan["space"].clone();
            state.put(&SUBNET, at, subnet);
        }
    }
}

/// Moves a deleted VLAN's subnets and interfaces to the fabric's default VLAN.
pub(crate) fn delete(state: &mut State, vlan: &Value) -> Result<(), Reply> {
    let first = untagged(state, &vlan["fabric_id"])
        .cloned()
        .unwrap_or_default();
    if first["id"] == vlan["id"] {
        return Err(Reply::error(
            400,
            "This VLAN is the default VLAN in the fabric, it cannot be deleted.",
        ));
    }
    state.refresh(&VLAN, vlan, &first);
    change_vlan(state, vlan, &first);
    saved(state, None, &first);
    Ok(())
}

impl State {
    /// The rack controllers with a NIC on a VLAN with this VID.
    fn racks_on(&self, vid: &Value) -> Vec<String> {
        let is_on = |vlan: Option<u64>| {
            vlan.and_then(|id| self.vlan(id))
                .is_some_and(|vlan| vlan["vid"] == *vid)
        };
        let racks = self.nodes.iter().filter(|node| {
            let mut interfaces = node.network.interfaces.iter();
            node.kind == NodeKind::RackController
                && interfaces.any(|interface| is_on(interface.vlan))
        });
        racks.map(|rack| rack.system_id().to_owned()).collect()
    }
}
