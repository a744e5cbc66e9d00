//! Fabrics: groups of interconnected switches.

use serde_json::{Value, json};

use super::field::{Empty, Field, model_name};
use super::given_name;
use super::kind::{Guard, Kind, RenderContext};
use super::kinds::{SUBNET, VLAN};
use super::{Draft, embedded};
use crate::reply::Reply;
use crate::state::State;

pub(crate) static FABRIC: Kind = Kind {
    keys: &["id", "name"],
    change: Guard::AdminAfterLookup,
    fields: &[
        Field::text("name")
            .empty(Empty::Unchanged)
            .max_length(256)
            .validation_errors(name_errors)
            .unique("Name"),
        Field::text("class_type")
            .default("null")
            .empty(Empty::Unchanged)
            .max_length(256)
            .validation_errors(model_name),
    ],
    check,
    saved,
    delete,
    render,
    ..Kind::new("fabrics/", &["fabrics/{id}/"], "Fabric", "Fabric")
};

pub(crate) fn name_errors(name: &str) -> Vec<String> {
    given_name::validation_errors(name, "fabric")
}

pub(crate) fn check(_state: &State, draft: &mut Draft) {
    given_name::check(draft, "fabric");
}

/// Creates the untagged VLAN of a new fabric, and keeps the fabric name on its VLANs up to date.
pub(crate) fn saved(state: &mut State, old: Option<&Value>, new: &Value) {
    if old.is_none() {
        given_name::give(state, &FABRIC, "fabric", new);
        let name = state
            .all(&FABRIC)
            .iter()
            .find(|fabric| fabric["id"] == new["id"])
            .map(|fabric| fabric["name"].clone());
        let id = state.allocate_id(VLAN.store);
        let vlan = json!({
            "vid": 0, "mtu": 1500, "dhcp_on": false, "external_dhcp": null, "relay_vlan": null, "primary_rack": null,
            "secondary_rack": null, "fabric": name, "fabric_id": new["id"], "id": id, "space": "undefined",
            "name": "untagged", "resource_uri": format!("/MAAS/api/2.0/vlans/{id}/"),
        });
        state.all_mut(&VLAN).push(vlan);
        return;
    }
    for at in 0..state.all(&VLAN).len() {
        let mut vlan = state.all(&VLAN)[at].clone();
        if vlan["fabric_id"] == new["id"] && vlan["fabric"] != new["name"] {
            vlan["fabric"] = new["name"].clone();
            state.put(&VLAN, at, vlan);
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
        .all(&SUBNET)
        .iter()
        .filter(|subnet| subnet["vlan"]["fabric_id"] == fabric["id"])
        .filter_map(|subnet| subnet["cidr"].as_str())
        .collect();
    if !subnets.is_empty() {
        subnets.sort_by_key(|cidr| super::ranges::order(cidr));
        let subnets = subnets.join(", ");
        return Err(Reply::error(
            400,
            &format!("Can't delete fabric; the following subnets are still present: {subnets}"),
        ));
    }
    state
        .all_mut(&VLAN)
        .retain(|vlan| vlan["fabric_id"] != fabric["id"]);
    Ok(())
}

pub(crate) fn render(state: &State, fabric: &mut Value, _render_context: RenderContext) {
    let vlans = state.all(&VLAN).iter();
    fabric["vlans"] = vlans
        .filter(|vlan| vlan["fabric_id"] == fabric["id"])
        .map(|vlan| embedded(state, &VLAN, vlan))
        .collect();
}

/// Returns the untagged VLAN of the default fabric, which is created on first use.
pub(crate) fn default_vlan(state: &mut State) -> Value {
    if !state.all(&FABRIC).iter().any(|fabric| fabric["id"] == 0) {
        let mut fabric = json!({ "name": "", "class_type": null, "id": 0 });
        fabric["resource_uri"] = FABRIC.uri(&fabric).into();
        state.all_mut(&FABRIC).push(fabric.clone());
        saved(state, None, &fabric);
    }
    untagged(state, &json!(0)).cloned().unwrap_or_default()
}

/// The first VLAN of a fabric.
pub(crate) fn untagged<'s>(state: &'s State, fabric_id: &Value) -> Option<&'s Value> {
    state
        .all(&VLAN)
        .iter()
        .filter(|vlan| vlan["fabric_id"] == *fabric_id)
        .min_by_key(|vlan| vlan["id"].as_u64())
}
