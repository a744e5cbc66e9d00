//! VLANs, looked up by ID or by fabric and VID.

use serde_json::Value;

use super::ObjectDraft;
use super::fabric::untagged_vlan;
use super::field::{
    EmptyValuePolicy, Field, INVALID_CHOICE, not_found_message, object_name_errors,
};
use super::kind::{Kind, Permission};
use super::kinds::{FABRIC, IP_RANGE, SPACE, SUBNET};
use super::placement::move_interfaces_to_vlan;
use super::space::UNDEFINED_SPACE;
use crate::node::Kind as NodeKind;
use crate::reply::Reply;
use crate::state::State;

pub(crate) static VLAN: Kind = Kind {
    list: "fabrics/{fabric_id}/vlans/",
    uri: "vlans/{id}/",
    keys: &["vid", "name"],
    missing: Some("VLAN with specified ID does not exist."),
    within: Some((&FABRIC, "fabric_id")),
    create: Permission::AdminAfterLookup,
    change: Permission::AdminAfterLookup,
    fields: &[
        Field::text("name")
            .default("null")
            .when_empty(EmptyValuePolicy::Null)
            .max_length(256)
            .with_validator(object_name_errors),
        Field::number("vid", i64::MIN, i64::MAX).required(),
        Field::number("mtu", 552, i64::MAX).default("1500"),
        Field::flag("dhcp_on", false),
        Field::object_reference("relay_vlan", &VLAN, "id").when_empty(EmptyValuePolicy::Null),
    ],
    fixed: r#"{"external_dhcp": null, "primary_rack": null, "secondary_rack": null, "space": "undefined"}"#,
    check: validate_vlan,
    saved: after_save,
    delete,
    ..Kind::new(
        "vlans/",
        &["fabrics/{fabric_id}/vlans/{vid}/", "vlans/{vlan_id}/"],
        "VLAN",
        "VLAN",
    )
};

pub(crate) fn validate_vlan(state: &State, draft: &mut ObjectDraft) {
    let submitted_value =
        |draft: &ObjectDraft, field: &str| draft.submitted_value(field).map(str::to_owned);

    // A new VLAN has no previous VID to fall back on.
    let may_check = draft.is_new() || !draft.is_invalid("vid");
    if may_check && !(0..=4094).contains(&draft.object["vid"].as_i64().unwrap_or(-1)) {
        draft.reject("vid", "VID must be between 0 and 4094.");
    }
    if !draft.is_invalid("mtu") && draft.object["mtu"].as_i64() > Some(65535) {
        draft.reject("mtu", "MTU must be between 552 and 65535.");
    }

    if let Some(fabric) = submitted_value(draft, "fabric").filter(|fabric| !fabric.is_empty()) {
        match state.find_index_by(&FABRIC, "", &fabric) {
            Some(at) => draft.object["fabric_id"] = state.objects_of(&FABRIC)[at]["id"].clone(),
            None => draft.reject("fabric", &not_found_message(&fabric)),
        }
    }
    let of_fabric = |fabric: &&Value| fabric["id"] == draft.object["fabric_id"];
    let fabric = state.objects_of(&FABRIC).iter().find(of_fabric);
    draft.object["fabric"] = fabric.map(|fabric| fabric["name"].clone()).into();

    match submitted_value(draft, "space").as_deref() {
        None => {}
        Some("" | UNDEFINED_SPACE) => draft.object["space"] = UNDEFINED_SPACE.into(),
        Some(space) => match state.find_index_by(&SPACE, "", space) {
            Some(at) => draft.object["space"] = state.objects_of(&SPACE)[at]["name"].clone(),
            None => draft.reject("space", &not_found_message(space)),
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
    if untagged_vlan(state, &draft.object["fabric_id"]).is_some_and(|first| first["id"] == *id) {
        draft.object["name"] = "untagged".into();
    }

    let taken = |vlan: &Value| {
        ["fabric_id", "vid"]
            .iter()
            .all(|field| vlan[*field] == draft.object[*field])
            && draft.is_other_object(vlan)
    };
    if !draft.is_invalid("vid") && state.objects_of(&VLAN).iter().any(taken) {
        draft.reject_on_save(
            "A VLAN with the specified VID already exists in the destination fabric.",
        );
    }
}

/// DHCP needs a dynamic range and a rack controller.
fn check_dhcp(state: &State, draft: &mut ObjectDraft) {
    for field in ["primary_rack", "secondary_rack"] {
        let Some(rack) = draft.submitted_value(field).map(str::to_owned) else {
            continue;
        };
        if rack.is_empty() {
            draft.object[field] = Value::Null;
        } else if state
            .rack_controllers_on_vid(&draft.object["vid"])
            .contains(&rack)
        {
            draft.object[field] = rack.into();
        } else {
            draft.reject(
                field,
                &format!("Select a valid choice. {rack} is not one of the available choices."),
            );
        }
    }
    promote_secondary_rack(draft);

    if draft.object["dhcp_on"] != true {
        return;
    }
    let is_served = |range: &Value| {
        range["type"] == "dynamic" && range["subnet"]["vlan"]["id"] == draft.object["id"]
    };
    if !state.objects_of(&IP_RANGE).iter().any(is_served) {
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
fn promote_secondary_rack(draft: &mut ObjectDraft) {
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
pub(crate) fn after_save(state: &mut State, _old: Option<&Value>, vlan: &Value) {
    for at in 0..state.objects_of(&SUBNET).len() {
        let mut subnet = state.objects_of(&SUBNET)[at].clone();
        if subnet["vlan"]["id"] == vlan["id"] && subnet["space"] != vlan["space"] {
            subnet["space"] = vlan["space"].clone();
            state.replace_object(&SUBNET, at, subnet);
        }
    }
}

/// Moves a deleted VLAN's subnets and interfaces to the fabric's default VLAN.
pub(crate) fn delete(state: &mut State, vlan: &Value) -> Result<(), Reply> {
    let first = untagged_vlan(state, &vlan["fabric_id"])
        .cloned()
        .unwrap_or_default();
    if first["id"] == vlan["id"] {
        return Err(Reply::error(
            400,
            "This VLAN is the default VLAN in the fabric, it cannot be deleted.",
        ));
    }
    state.update_embedded_copies(&VLAN, vlan, &first);
    move_interfaces_to_vlan(state, vlan, &first);
    after_save(state, None, &first);
    Ok(())
}

impl State {
    /// The rack controllers with a NIC on a VLAN with this VID.
    fn rack_controllers_on_vid(&self, vid: &Value) -> Vec<String> {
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
