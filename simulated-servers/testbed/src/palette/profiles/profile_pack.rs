//! Handlers for the individual packs and manifests of a profile. Every change goes into the profile's draft.

use serde_json::{Value, json};

use super::pack::{Manifest, Pack};
use super::profile::Profile;
use crate::palette::api::call::Call;
use crate::palette::api::reply::{ApiError, HandlerResult, Reply};
use crate::palette::state::{State, string_field};

/// Edits a profile's packs, validates the result, and saves it as the draft.
fn edit_draft_packs<T>(
    state: &mut State,
    call: &Call,
    act: impl FnOnce(&mut Vec<Pack>) -> Result<T, ApiError>,
) -> Result<T, ApiError> {
    let profile = state.profile(call.path_param("uid"))?;
    let mut packs = profile.current_packs().to_vec();
    let done = act(&mut packs)?;
    profile.check_layers(state.rules, &packs)?;
    state.profile_mut(call.path_param("uid"))?.save_draft(packs);
    Ok(done)
}

fn find_pack<'p>(packs: &'p mut [Pack], call: &Call) -> Result<&'p mut Pack, ApiError> {
    let name = call.path_param("packName");
    let found = packs.iter_mut().find(|pack| pack.name == name);
    found.ok_or_else(|| ApiError::not_found("pack", name))
}

/// Handles `POST /v1/clusterprofiles/{uid}/packs`.
pub(crate) fn add(state: &mut State, call: &Call) -> HandlerResult {
    let pack = Pack::from_request_json(state, &call.body["pack"], "pack")?;
    let uid = pack.uid.clone();
    edit_draft_packs(state, call, |packs| {
        packs.push(pack);
        Ok(())
    })?;
    Ok(Reply::created(&uid))
}

/// Handles `PUT /v1/clusterprofiles/{uid}/packs/{packName}`.
pub(crate) fn update(state: &mut State, call: &Call) -> HandlerResult {
    let wanted = Pack::from_request_json(state, &call.body["pack"], "pack")?;
    edit_draft_packs(state, call, |packs| {
        let pack = find_pack(packs, call)?;
        let manifests = std::mem::take(&mut pack.manifests);
        *pack = Pack {
            manifests,
            ..wanted
        };
        Ok(())
    })?;
    Ok(Reply::no_content())
}

/// Handles `DELETE /v1/clusterprofiles/{uid}/packs/{packName}`.
pub(crate) fn remove(state: &mut State, call: &Call) -> HandlerResult {
    edit_draft_packs(state, call, |packs| {
        let name = find_pack(packs, call)?.name.clone();
        packs.retain(|pack| pack.name != name);
        Ok(())
    })?;
    Ok(Reply::no_content())
}

/// Handles `POST /v1/clusterprofiles/{uid}/packs/{packName}/manifests`.
pub(crate) fn add_manifest(state: &mut State, call: &Call) -> HandlerResult {
    let uid = state.uids.next();
    let manifest = Manifest {
        uid: uid.clone(),
        name: string_field(&call.body, "name").to_owned(),
        content: string_field(&call.body, "content").to_owned(),
    };
    edit_draft_packs(state, call, |packs| {
        find_pack(packs, call)?.manifests.push(manifest);
        Ok(())
    })?;
    Ok(Reply::created(&uid))
}

fn find_manifest<'p>(pack: &'p mut Pack, call: &Call) -> Result<&'p mut Manifest, ApiError> {
    let uid = call.path_param("manifestUid");
    let found = pack
        .manifests
        .iter_mut()
        .find(|manifest| manifest.uid == uid);
    found.ok_or_else(|| ApiError::not_found("manifest", uid))
}

/// Handles `GET`, `PUT` and `DELETE /v1/clusterprofiles/{uid}/packs/{packName}/manifests/{manifestUid}`.
pub(crate) fn handle_manifest_request(state: &mut State, call: &Call) -> HandlerResult {
    if call.operation.method == "GET" {
        let mut packs = state
            .profile(call.path_param("uid"))?
            .current_packs()
            .to_vec();
        let found = find_manifest(find_pack(&mut packs, call)?, call)?.to_json(state);
        return call.shaped_reply(state, &found);
    }
    edit_draft_packs(state, call, |packs| {
        let pack = find_pack(packs, call)?;
        let known = find_manifest(pack, call)?;
        if call.operation.method == "DELETE" {
            let uid = known.uid.clone();
            pack.manifests.retain(|manifest| manifest.uid != uid);
        } else {
            string_field(&call.body, "content").clone_into(&mut known.content);
        }
        Ok(())
    })?;
    Ok(Reply::no_content())
}

/// The packs of a profile with the contents of their manifests.
fn profile_with_manifests_json(state: &State, profile: &Profile) -> Value {
    let packs = profile.current_packs().iter().map(|pack| {
        let mut entity = pack.entity_json(state);
        let manifests = pack
            .manifests
            .iter()
            .map(|manifest| manifest.to_json(state));
        entity["spec"]["manifests"] = manifests.collect();
        entity
    });
    json!({
        "metadata": profile.metadata_json(state), "spec": {"packs": packs.collect::<Vec<_>>()},
    })
}

/// Handles `GET /v1/clusterprofiles/{uid}/packs/manifests`.
pub(crate) fn list_profile_manifests(state: &State, call: &Call) -> HandlerResult {
    let profile = state.profile(call.path_param("uid"))?;
    call.shaped_reply(state, &profile_with_manifests_json(state, profile))
}

/// Handles `GET /v1/spectroclusters/{uid}/profiles/packs/manifests`.
pub(crate) fn list_cluster_manifests(state: &State, call: &Call) -> HandlerResult {
    let profiles = state.cluster(call.path_param("uid"))?.profiles.iter();
    let profiles: Vec<Value> = profiles
        .map(|profile| profile_with_manifests_json(state, profile))
        .collect();
    call.shaped_reply(state, &json!({"profiles": profiles}))
}

/// `GET /v1/spectroclusters/{uid}/manifests`: lists the manifests, or returns one manifest by its UID.
pub(crate) fn get_attached_manifests(state: &State, call: &Call) -> HandlerResult {
    let packs = state
        .cluster(call.path_param("uid"))?
        .profiles
        .iter()
        .flat_map(|profile| &profile.packs);
    let mut all = packs.flat_map(|pack| &pack.manifests);
    let uid = call.path_param("manifestUid");
    if !uid.is_empty() {
        let found = all.find(|manifest| manifest.uid == uid);
        let found = found.ok_or_else(|| ApiError::not_found("manifest", uid))?;
        return call.shaped_reply(state, &found.to_json(state));
    }
    let all: Vec<Value> = all.map(|manifest| manifest.to_json(state)).collect();
    call.shaped_reply(state, &json!({"manifests": all}))
}
