//! Fabrics: groups of interconnected switches.

use serde_json::{Value, json};

use super::field::{EmptyValuePolicy, Field, object_name_errors};
use super::given_name;
use super::kind::{Kind, Permission, RenderContext};
use super::kinds::{SUBNET, VLAN};
use super::{ObjectDraft, render_embedded};
use crate::reply::Reply;
use crate::state::State;

pub(crate) static FABRIC: Kind = Kind {
    keys: &["id", "name"],
    change: Permission::AdminAfterLookup,
    fields: &[
        Field::text("name")
            .when_empty(EmptyValuePolicy::Unchanged)
            .max_length(256)
            .with_validator(name_errors)
            .unique("Name"),
        Field::text("class_type")
            .default("null")
            .when_empty(EmptyValuePolicy::Unchanged)
            .max_length(256)
            .with_validator(object_name_errors),
    ],
    check: validate_fabric,
    saved: after_save,
    delete,
    render,
    ..Kind::new("fabrics/", &["fabrics/{id}/"], "Fabric", "Fabric")
};

pub(crate) fn name_errors(name: &str) -> Vec<String> {
    given_name::validation_errors(name, "fabric")
}

pub(crate) fn validate_fabric(_state: &State, draft: &mut ObjectDraft) {
    given_name::reject_reserved_name(draft, "fabric");
}

/// Creates the untagged VLAN of a new fabric, and keeps the fabric name on its VLANs up to date.
pub(crate) fn after_save(state: &mut State, old: Option<&Value>, new: &Value) {
    if old.is_none() {
        given_name::assign_default_name(state, &FABRIC, "fabric", new);
        let name = state
            .objects_of(&FABRIC)
            .iter()
            .find(|fabric| fabric["id"] == new["id"])
            .map(|fabric| fabric["name"].clone());
        let id = state.allocate_id(VLAN.store);
        let vlan = json!({
            "vid": 0, "mtu": 1500, "dhcp_on": false, "external_dhcp": null, "relay_vlan": null, "primary_rack": null,
            "secondary_rack": null, "fabric": name, "fabric_id": new["id"], "id": id, "space": "undefined",
            "name": "untagged", "resource_uri": format!("/MAAS/api/2.0/vlans/{id}/"),
        });
        state.objects_of_mut(&VLAN).push(vlan);
        return;
    }
    for at in 0..state.objects_of(&VLAN).len() {
        let mut vlan = state.objects_of(&VLAN)[at].clone();
        if vlan["fabric_id"] == new["id"] && vlan["fabric"] != new["name"] {
            vlan["fabric"] = new["name"].clone();
            state.replace_object(&VLAN, at, vlan);
        }
    }
}

pub(crate) fn delete(state: &mut State, fabric: &Value) -> Result<(), Reply> {
    if fabric["id"] == 0 {
        return Err(Reply::error(
            400,
            "This fabric is the default fabric, it cannot be deleted.",
        ));
    }
    let mut subnets: Vec<&str> = state
        .objects_of(&SUBNET)
        .iter()
        .filter(|subnet| subnet["vlan"]["fabric_id"] == fabric["id"])
        .filter_map(|subnet| subnet["cidr"].as_str())
        .collect();
    if !subnets.is_empty() {
        subnets.sort_by_key(|cidr| super::ranges::cidr_sort_key(cidr));
        let subnets = subnets.join(", ");
        return Err(Reply::error(
            400,
            &format!("Can't delete fabric; the following subnets are still present: {subnets}"),
        ));
    }
    state
        .objects_of_mut(&VLAN)
        .retain(|vlan| vlan["fabric_id"] != fabric["id"]);
    Ok(())
}

pub(crate) fn render(state: &State, fabric: &mut Value, _render_context: RenderContext) {
    let vlans = state.objects_of(&VLAN).iter();
    fabric["vlans"] = vlans
        .filter(|vlan| vlan["fabric_id"] == fabric["id"])
        .map(|vlan| render_embedded(state, &VLAN, vlan))
        .collect();
}

/// Returns the untagged VLAN of the default fabric, which is created on first use.
pub(crate) fn default_vlan(state: &mut State) -> Value {
    if !state
        .objects_of(&FABRIC)
        .iter()
        .any(|fabric| fabric["id"] == 0)
    {
        let mut fabric = json!({ "name": "", "class_type": null, "id": 0 });
        fabric["resource_uri"] = FABRIC.uri(&fabric).into();
        state.objects_of_mut(&FABRIC).push(fabric.clone());
        after_save(state, None, &fabric);
    }
    untagged_vlan(state, &json!(0)).cloned().unwrap_or_default()
}

/// The first VLAN of a fabric.
pub(crate) fn untagged_vlan<'s>(state: &'s State, fabric_id: &Value) -> Option<&'s Value> {
    state
        .objects_of(&VLAN)
        .iter()
        .filter(|vlan| vlan["fabric_id"] == *fabric_id)
        .min_by_key(|vlan| vlan["id"].as_u64())
}
