//! Application profiles, which describe tiers of services. The simulator stores them but deploys nothing.

use serde_json::{Value, json};

use super::object::{self, Object};
use crate::palette::api::call::Call;
use crate::palette::api::reply::{ApiError, HandlerResult, Reply};
use crate::palette::state::{State, array_items, string_field};

/// Builds a stored tier: the request's fields, plus the copies that responses need.
fn build_tier(state: &mut State, uid: String, wanted: &Value) -> Value {
    let manifests = array_items(&wanted["manifests"]).iter().map(|manifest| {
        let uid = match string_field(manifest, "uid") {
            "" => state.uids.next(),
            uid => uid.to_owned(),
        };
        json!({"kind": "manifest", "name": manifest["name"], "uid": uid, "content": manifest["content"]})
    });
    let mut tier = wanted.clone();
    tier["manifests"] = manifests.collect();
    tier["spec"] = tier.clone();
    tier["metadata"] = json!({"name": wanted["name"], "uid": uid});
    tier["uid"] = uid.into();
    tier
}

/// Assigns UIDs to new tiers, and stores the tiers in both fields that clients read.
pub(crate) fn normalize_tiers(
    state: &mut State,
    _: &Call,
    profile: &mut Object,
) -> Result<(), ApiError> {
    let tiers = array_items(&profile.spec["template"]["appTiers"]).to_vec();
    let tiers = tiers
        .iter()
        .map(|wanted| match string_field(wanted, "uid") {
            "" => {
                let uid = state.uids.next();
                build_tier(state, uid, wanted)
            }
            _ => wanted.clone(),
        });
    let tiers: Value = tiers.collect();
    profile.spec["template"]["appTiers"] = tiers.clone();
    profile.spec["appTiers"] = tiers;
    profile.spec["versions"] = json!([{"uid": profile.uid, "version": profile.spec["version"]}]);
    Ok(())
}

/// Handles `POST /v1/appProfiles/{uid}/tiers`, `PUT` and `DELETE …/{tierUid}`.
pub(crate) fn change_tiers(state: &mut State, call: &Call) -> HandlerResult {
    let uid = call.path_param("uid");
    let tier_uid = call.path_param("tierUid");
    let fresh_uid = match tier_uid {
        "" => state.uids.next(),
        uid => uid.to_owned(),
    };
    let fresh = build_tier(state, fresh_uid.clone(), &call.body);

    let mut profiles = state.objects.iter_mut();
    let profile = profiles.find(|profile| profile.kind_name == "appprofile" && profile.uid == uid);
    let profile = profile.ok_or_else(|| ApiError::not_found("appprofile", uid))?;

    let mut tiers = array_items(&profile.spec["appTiers"]).to_vec();
    let at = tiers.iter().position(|tier| tier["uid"] == tier_uid);
    match (call.operation.method, at) {
        ("POST", _) => tiers.push(fresh),
        ("DELETE", Some(at)) => {
            tiers.remove(at);
        }
        (_, Some(at)) => {
            let mut changed = tiers[at].clone();
            for part in ["spec", "metadata"] {
                object::merge_objects(&mut changed[part], &fresh[part]);
            }
            tiers[at] = changed;
        }
        (_, None) => return Err(ApiError::not_found("appTier", tier_uid)),
    }
    profile.spec["template"]["appTiers"] = tiers.clone().into();
    profile.spec["appTiers"] = tiers.into();

    match call.operation.method {
        "POST" => Ok(Reply::created(&fresh_uid)),
        _ => Ok(Reply::no_content()),
    }
}

/// Handles `GET /v1/appProfiles/{uid}/tiers/{tierUid}/manifests/{manifestUid}`.
pub(crate) fn get_tier_manifest(state: &State, call: &Call) -> HandlerResult {
    let uid = call.path_param("manifestUid");
    let profiles = state.objects_of_kind("appprofile");
    let tiers = profiles.flat_map(|profile| array_items(&profile.spec["appTiers"]));
    let mut manifests = tiers.flat_map(|tier| array_items(&tier["spec"]["manifests"]));
    let found = manifests.find(|manifest| manifest["uid"] == uid);
    let found = found.ok_or_else(|| ApiError::not_found("manifest", uid))?;
    let content = json!({"content": found["content"]});
    call.shaped_reply(
        state,
        &json!({"metadata": found, "spec": {"published": content}}),
    )
}

/// Handles `POST /v1/dashboard/appProfiles`.
pub(crate) fn search(state: &State, call: &Call) -> HandlerResult {
    let mut page = call.paginate(object::visible_objects_of_kind(state, "appprofile", call))?;
    page["appProfiles"] = page["items"].take();
    call.shaped_reply(state, &page)
}
