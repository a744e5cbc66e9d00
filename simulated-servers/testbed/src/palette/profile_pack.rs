//! Handlers for the individual packs and manifests of a profile. Every change goes into the profile's draft.

use serde_json::{Value, json};

use super::call::Call;
use super::pack::{Manifest, Pack};
use super::profile::Profile;
use super::reply::{ApiError, HandlerResult, Reply};
use super::state::{State, text};

/// Edits a profile's packs, validates the result, and saves it as the draft.
fn change<T>(
    state: &mut State,
    call: &Call,
    act: impl FnOnce(&mut Vec<Pack>) -> Result<T, ApiError>,
) -> Result<T, ApiError> {
    let profile = state.profile(call.id("uid"))?;
    let mut packs = profile.current_packs().to_vec();
    let done = act(&mut packs)?;
    profile.check_layers(&packs)?;
    state.profile_mut(call.id("uid"))?.draft(packs);
    Ok(done)
}

fn find_pack<'p>(packs: &'p mut [Pack], call: &Call) -> Result<&'p mut Pack, ApiError> {
    let name = call.id("packName");
    let found = packs.iter_mut().find(|pack| pack.name == name);
    found.ok_or_else(|| ApiError::not_found("pack", name))
}

/// Handles `POST /v1/clusterprofiles/{uid}/packs`.
pub(crate) fn add(state: &mut State, call: &Call) -> HandlerResult {
    let pack = Pack::read(state, &call.body["pack"], "pack")?;
    let uid = pack.uid.clone();
    change(state, call, |packs| {
        packs.push(pack);
        Ok(())
    })?;
    Ok(Reply::created(&uid))
}

/// Handles `PUT /v1/clusterprofiles/{uid}/packs/{packName}`.
pub(crate) fn update(state: &mut State, call: &Call) -> HandlerResult {
    let wanted = Pack::read(state, &call.body["pack"], "pack")?;
    change(state, call, |packs| {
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
    change(state, call, |packs| {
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
        name: text(&call.body, "name").to_owned(),
        content: text(&call.body, "content").to_owned(),
    };
    change(state, call, |packs| {
        find_pack(packs, call)?.manifests.push(manifest);
        Ok(())
    })?;
    Ok(Reply::created(&uid))
}

fn manifest<'p>(pack: &'p mut Pack, call: &Call) -> Result<&'p mut Manifest, ApiError> {
    let uid = call.id("manifestUid");
    let found = pack
        .manifests
        .iter_mut()
        .find(|manifest| manifest.uid == uid);
    found.ok_or_else(|| ApiError::not_found("manifest", uid))
}

/// Handles `GET`, `PUT` and `DELETE /v1/clusterprofiles/{uid}/packs/{packName}/manifests/{manifestUid}`.
pub(crate) fn one_manifest(state: &mut State, call: &Call) -> HandlerResult {
    if call.operation.method == "GET" {
        let mut packs = state.profile(call.id("uid"))?.current_packs().to_vec();
        let found = manifest(find_pack(&mut packs, call)?, call)?.json(state);
        return call.shaped_reply(state, &found);
    }
    change(state, call, |packs| {
        let pack = find_pack(packs, call)?;
        let known = manifest(pack, call)?;
        if call.operation.method == "DELETE" {
            let uid = known.uid.clone();
            pack.manifests.retain(|manifest| manifest.uid != uid);
        } else {
            text(&call.body, "content").clone_into(&mut known.content);
        }
        Ok(())
    })?;
    Ok(Reply::no_content())
}

/// The packs of a profile with the contents of their manifests.
fn with_manifests(state: &State, profile: &Profile) -> Value {
    let packs = profile.current_packs().iter().map(|pack| {
        let mut entity = pack.entity(state);
        let manifests = pack.manifests.iter().map(|manifest| manifest.json(state));
        entity["spec"]["manifests"] = manifests.collect();
        entity
    });
    json!({
        "metadata": profile.metadata(state), "spec": {"packs": packs.collect::<Vec<_>>()},
    })
}

/// Handles `GET /v1/clusterprofiles/{uid}/packs/manifests`.
pub(crate) fn manifests(state: &State, call: &Call) -> HandlerResult {
    let profile = state.profile(call.id("uid"))?;
    call.shaped_reply(state, &with_manifests(state, profile))
}

/// Handles `GET /v1/spectroclusters/{uid}/profiles/packs/manifests`.
pub(crate) fn manifests_of_cluster(state: &State, call: &Call) -> HandlerResult {
    let profiles = state.cluster(call.id("uid"))?.profiles.iter();
    let profiles: Vec<Value> = profiles.map(|it| with_manifests(state, it)).collect();
    call.shaped_reply(state, &json!({"profiles": profiles}))
}

/// `GET /v1/spectroclusters/{uid}/manifests`: lists the manifests, or returns one manifest by its UID.
pub(crate) fn attached_manifests(state: &State, call: &Call) -> HandlerResult {
    let packs = state
        .cluster(call.id("uid"))?
        .profiles
        .iter()
        .flat_map(|it| &it.packs);
    let mut all = packs.flat_map(|pack| &pack.manifests);
    let uid = call.id("manifestUid");
    if !uid.is_empty() {
        let found = all.find(|manifest| manifest.uid == uid);
        let found = found.ok_or_else(|| ApiError::not_found("manifest", uid))?;
        return call.shaped_reply(state, &found.json(state));
    }
    let all: Vec<Value> = all.map(|manifest| manifest.json(state)).collect();
    call.shaped_reply(state, &json!({"manifests": all}))
}
