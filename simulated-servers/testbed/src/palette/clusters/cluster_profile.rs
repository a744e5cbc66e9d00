//! Handlers for reading, replacing, editing and updating a cluster's profiles.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::cluster::Cluster;
use crate::palette::api::call::Call;
use crate::palette::api::reply::{ApiError, HandlerResult, Reply};
use crate::palette::objects::object::merge_lists_by_key;
use crate::palette::profiles::profile;
use crate::palette::profiles::profile::Profile;
use crate::palette::state::{State, array_items, string_field};

/// Returns the requested profile, with the request's pack value overrides applied.
pub(crate) fn resolve_profile(
    state: &State,
    wanted: &Value,
    place: &str,
) -> Result<Profile, ApiError> {
    let uid = string_field(wanted, "uid");
    let mut profile = state.profile(uid)?.clone();
    profile.draft = None;
    profile.inherited.clone_from(&profile.packs);
    profile.repaves_only_for_node_values = state.rules.repaves_only_for_node_values;

    let named = array_items(&wanted["packValues"]);
    if state.rules.removes_unnamed_packs && !named.is_empty() {
        profile
            .packs
            .retain(|pack| named.iter().any(|entry| entry["name"] == *pack.name));
    }

    for (at, values) in array_items(&wanted["packValues"]).iter().enumerate() {
        let name = string_field(values, "name");
        let Some(pack) = profile.packs.iter_mut().find(|pack| pack.name == name) else {
            let message = format!(
                "{place}.packValues[{at}].name: profile '{}' has no pack '{name}'",
                profile.name
            );
            return Err(ApiError::forbidden_by_rule("InvalidPack", message));
        };
        match string_field(values, "tag") {
            "" => {}
            tag if tag == pack.shown_tag() => {}
            tag => {
                let message = format!(
                    "{place}.packValues[{at}].tag: pack '{name}' of this profile has the tag '{}', not '{tag}'",
                    pack.tag
                );
                return Err(ApiError::forbidden_by_rule("InvalidPack", message));
            }
        }
        pack.apply_values_and_manifests(values);
    }

    profile.variables = array_items(&wanted["variables"]).to_vec();
    profile::check_variables(&profile, &profile.variables, place)?;
    Ok(profile)
}

/// Requires exactly one profile with a Kubernetes layer.
pub(crate) fn ensure_one_infra_profile(profiles: &[Profile], place: &str) -> Result<(), ApiError> {
    let infras = profiles
        .iter()
        .filter(|profile| profile.pack_for_layer("k8s").is_some())
        .count();
    if infras == 1 {
        return Ok(());
    }
    let message = format!(
        "{place}: a cluster must have exactly one profile with a Kubernetes layer, not {infras}"
    );
    Err(ApiError::forbidden_by_rule(
        "ClusterProfilesNotSupported",
        message,
    ))
}

/// Rejects a pack that two profiles have under one display name. A public record of a run against Palette
/// (como-technologies/strata) shows the status and the code.
pub(crate) fn ensure_distinct_packs(profiles: &[Profile]) -> Result<(), ApiError> {
    let mut owners = BTreeMap::new();
    for profile in profiles {
        for pack in profile.packs.iter().filter(|pack| pack.kind != "manifest") {
            let mut lines = pack.values.lines();
            let alias =
                lines.find_map(|line| line.trim().strip_prefix("spectrocloud.com/display-name:"));
            let name = alias.map_or(&*pack.name, |alias| alias.trim().trim_matches(['"', '\'']));
            if owners
                .insert(name, &profile.uid)
                .is_some_and(|other| *other != profile.uid)
            {
                let message = format!("Pack '{name}' is in more than one profile of the cluster");
                return Err(ApiError::new(
                    500,
                    "DuplicateClusterPacksForbidden",
                    message,
                ));
            }
        }
    }
    Ok(())
}

/// What happens to a cluster's profiles that a request omits.
#[derive(Clone, Copy)]
pub(crate) enum OmittedProfiles {
    Keep,
    Remove,
}

/// Returns a cluster's profiles after a request. `PUT` replaces the existing profiles, and `PATCH` merges with them.
pub(crate) fn merge_profiles(
    state: &State,
    cluster: &Cluster,
    wanted: &Value,
    omitted: OmittedProfiles,
) -> Result<Vec<Profile>, ApiError> {
    let mut profiles = match omitted {
        OmittedProfiles::Keep => cluster.profiles.clone(),
        OmittedProfiles::Remove => Vec::new(),
    };
    for (at, wanted) in array_items(wanted).iter().enumerate() {
        let place = format!("profiles[{at}]");
        let profile = resolve_profile(state, wanted, &place)?;
        let replaced = string_field(wanted, "replaceWithProfile");
        if !replaced.is_empty() {
            if !cluster.profiles.iter().any(|known| known.uid == replaced) {
                let message =
                    format!("{place}.replaceWithProfile: the cluster has no profile '{replaced}'");
                return Err(ApiError::forbidden_by_rule("InvalidProfile", message));
            }
            profiles.retain(|known| known.uid != replaced);
        }
        profiles.retain(|known| known.uid != profile.uid);
        profiles.push(profile);
    }
    ensure_one_infra_profile(&profiles, "profiles")?;
    ensure_distinct_packs(&profiles)?;
    Ok(profiles)
}

/// Returns a template's profiles with a cluster's variable values. `given` is a list of `{uid, variables}`.
pub(crate) fn resolve_template_profiles(
    state: &State,
    template: &Value,
    given: &[Value],
) -> Result<Vec<Profile>, ApiError> {
    let wanted = array_items(&template["profiles"]);
    let is_known = |profile: &Value| wanted.iter().any(|known| known["uid"] == profile["uid"]);
    if let Some(unknown) = given.iter().position(|profile| !is_known(profile)) {
        let message = format!(
            "spec.profiles[{unknown}].uid: the cluster template has no such profile; set variables only for the template's profiles"
        );
        return Err(ApiError::forbidden_by_rule("InvalidProfile", message));
    }

    let mut profiles = Vec::new();
    for (at, wanted) in wanted.iter().enumerate() {
        let mut wanted = wanted.clone();
        if let Some(own) = given.iter().find(|profile| profile["uid"] == wanted["uid"]) {
            merge_lists_by_key(
                &mut wanted["variables"],
                array_items(&own["variables"]),
                "name",
            );
        }
        profiles.push(resolve_profile(
            state,
            &wanted,
            &format!("spec.profiles[{at}]"),
        )?);
    }

    ensure_one_infra_profile(&profiles, "spec.profiles")?;
    Ok(profiles)
}

/// Handles `GET /v1/spectroclusters/{uid}/profiles`.
pub(crate) fn list(state: &State, call: &Call) -> HandlerResult {
    let cluster = state.cluster(call.path_param("uid"))?;
    let profiles: Vec<Value> = cluster
        .profiles
        .iter()
        .map(|profile| {
            let packs: Vec<Value> = profile.packs.iter().map(|pack| pack.entity_json(state)).collect();
            json!({
                "metadata": state.resource_metadata_json(profile.project.as_deref(), &profile.name, &profile.uid, cluster.created_ms, cluster.modified_ms),
                "spec": {"cloudType": profile.cloud, "packs": packs, "type": profile.kind, "version": profile.revision},
            })
        })
        .collect();
    Ok(Reply::ok(json!({"profiles": profiles})))
}

/// Handles `GET /v1/spectroclusters/{uid}/profiles/{profileUid}/packs/{packName}/config`.
pub(crate) fn get_pack_config(state: &State, call: &Call) -> HandlerResult {
    let name = call.path_param("packName");
    let profile = state
        .cluster(call.path_param("uid"))?
        .profiles
        .iter()
        .find(|profile| profile.uid == call.path_param("profileUid"));
    let pack = profile
        .and_then(|profile| profile.packs.iter().find(|pack| pack.name == name))
        .ok_or_else(|| ApiError::not_found("pack", name))?;
    let inherited = profile
        .and_then(|profile| profile.inherited.iter().find(|pack| pack.name == name))
        .unwrap_or(pack);
    let manifests = pack.manifests.iter().map(|own| {
        let parent = inherited
            .manifests
            .iter()
            .find(|manifest| manifest.name == own.name);
        let is_overridden = parent.is_some_and(|manifest| manifest.content != own.content);
        let parent_uid = parent.map_or("", |manifest| &manifest.uid);
        json!({
            "name": own.name, "uid": own.uid,
            "parentUid": parent_uid, "isOverridden": is_overridden,
        })
    });
    let mut spec = pack.reference_json();
    spec["manifests"] = manifests.collect();
    spec["isValuesOverridden"] = (pack.values != inherited.values).into();
    call.shaped_reply(state, &json!({"items": [{"spec": spec}]}))
}

/// Handles `GET /v1/spectroclusters/{uid}/variables`.
pub(crate) fn list_variables(state: &State, call: &Call) -> HandlerResult {
    let cluster = state.cluster(call.path_param("uid"))?;
    let profiles: Vec<Value> = cluster
        .profiles
        .iter()
        .map(|profile| {
            json!({"profileUid": profile.uid, "variables": profile::variables_with_values(state, profile)})
        })
        .collect();
    call.shaped_reply(state, &Value::from(profiles))
}

/// Handles `PATCH /v1/spectroclusters/{uid}/variables`.
pub(crate) fn set_variables(state: &mut State, call: &Call) -> HandlerResult {
    let now_ms = state.now_ms;
    let cluster = state.cluster(call.path_param("uid"))?;
    cluster.ensure_updatable()?;
    let mut profiles = cluster.profiles.clone();
    for (at, wanted) in array_items(&call.body).iter().enumerate() {
        let uid = string_field(wanted, "profileUid");
        let profile = profiles.iter_mut().find(|profile| profile.uid == uid);
        let profile = profile.ok_or_else(|| ApiError::not_found("clusterprofile", uid))?;
        let fresh = array_items(&wanted["variables"]);
        let is_fresh = |known: &Value| {
            fresh
                .iter()
                .any(|variable| variable["name"] == known["name"])
        };
        profile.variables.retain(|known| !is_fresh(known));
        profile.variables.extend_from_slice(fresh);
        profile::check_variables(profile, &profile.variables, &format!("[{at}]"))?;
    }
    state
        .cluster_mut(call.path_param("uid"))?
        .apply_profiles(profiles, now_ms);
    Ok(Reply::no_content())
}

/// Rejects a Kubernetes downgrade, an upgrade by more than one minor version, and too much version skew.
fn check_kubernetes_upgrade(
    rules: crate::palette::Rules,
    cluster: &Cluster,
    profiles: &[Profile],
) -> Result<(), ApiError> {
    let version = |profiles: &[Profile]| {
        let mut layers = profiles
            .iter()
            .filter_map(|profile| profile.pack_for_layer("k8s"));
        layers.find_map(|pack| pack.tag.parse::<lifecycle_core::Version>().ok())
    };
    let running = cluster
        .repave
        .approved_revision_and_version()
        .map_or_else(|| version(&cluster.profiles), |(_, version)| *version);
    let (Some(running), Some(fresh)) = (running, version(profiles)) else {
        return Ok(());
    };
    let held = cluster
        .pools
        .iter()
        .filter_map(super::pool::Pool::held_version)
        .min();
    let left_behind = held.filter(|held| rules.limits_worker_skew && fresh.minor > held.minor + 3);

    let message = if fresh < running {
        format!("profiles: Kubernetes cannot be downgraded from {running} to {fresh}")
    } else if fresh.major != running.major || fresh.minor > running.minor + 1 {
        format!("profiles: Kubernetes cannot skip a minor version from {running} to {fresh}")
    } else if let Some(held) = left_behind {
        format!(
            "profiles: a worker pool on Kubernetes {held} would be more than 3 minor versions behind {fresh}"
        )
    } else {
        return Ok(());
    };
    Err(ApiError::new(400, "K8sUpgradeNotSupported", message))
}

/// Changes a cluster's profiles, either immediately or on a later apply request.
fn apply_or_defer_profiles(
    state: &mut State,
    call: &Call,
    profiles: Vec<Profile>,
) -> HandlerResult {
    let now_ms = state.now_ms;
    let is_later = call.body["spcApplySettings"]["actionType"] == "DownloadAndInstallLater";
    if state.rules.repave_blocks_profile_updates
        && state.cluster(call.path_param("uid"))?.repave.is_pending()
    {
        return Err(ApiError::forbidden_by_rule(
            "ClusterUpdateFailure",
            "The profiles cannot change, because a repave is pending for approval",
        ));
    }

    let rules = state.rules;
    let cluster = state.cluster_mut(call.path_param("uid"))?;
    check_kubernetes_upgrade(rules, cluster, &profiles)?;
    if let Some(action) = call.body["spcApplySettings"]["actionType"].as_str() {
        action.clone_into(&mut cluster.apply_action);
    }
    cluster.applied_ms = None;
    if is_later {
        cluster.deferred_profiles = Some((now_ms, profiles));
    } else {
        cluster.deferred_profiles = None;
        cluster.apply_profiles(profiles, now_ms);
    }
    Ok(Reply::no_content())
}

/// Handles `PUT` (replace) and `PATCH` (merge) `/v1/spectroclusters/{uid}/profiles`.
pub(crate) fn update(state: &mut State, call: &Call) -> HandlerResult {
    let cluster = state.cluster(call.path_param("uid"))?;
    cluster.ensure_updatable()?;
    let omitted = if call.operation.method == "PUT" {
        OmittedProfiles::Remove
    } else {
        OmittedProfiles::Keep
    };
    let profiles = merge_profiles(state, cluster, &call.body["profiles"], omitted)?;
    apply_or_defer_profiles(state, call, profiles)
}

/// Handles `DELETE /v1/spectroclusters/{uid}/profiles`.
pub(crate) fn detach(state: &mut State, call: &Call) -> HandlerResult {
    let cluster = state.cluster(call.path_param("uid"))?;
    cluster.ensure_updatable()?;
    let mut profiles = cluster.profiles.clone();
    for uid in array_items(&call.body["profileUids"])
        .iter()
        .filter_map(Value::as_str)
    {
        if !profiles.iter().any(|profile| profile.uid == uid) {
            return Err(ApiError::not_found("clusterprofile", uid));
        }
        profiles.retain(|profile| profile.uid != uid);
    }
    ensure_one_infra_profile(&profiles, "profileUids")?;
    apply_or_defer_profiles(state, call, profiles)
}

impl State {
    /// The cluster's profiles that were republished after the cluster applied them.
    pub(crate) fn republished_profiles<'s>(&'s self, cluster: &Cluster) -> Vec<&'s Profile> {
        if cluster.is_deleted() {
            return Vec::new();
        }

        cluster
            .profiles
            .iter()
            .filter_map(|taken| {
                let published = self.profile(&taken.uid).ok()?;
                (published.revision > taken.revision).then_some(published)
            })
            .collect()
    }

    /// Returns the UID of the notification for the cluster's pending profile updates.
    fn update_notification_uid(&self, cluster: &Cluster) -> Option<String> {
        let updates = self.republished_profiles(cluster);
        let what: Vec<String> = updates
            .iter()
            .map(|profile| format!("{}:{}", profile.uid, profile.revision))
            .collect();
        (!what.is_empty()).then(|| {
            crate::palette::profiles::pack::uid_from_name(&format!("{}{what:?}", cluster.uid))
        })
    }
}

/// Handles `GET /v1/spectroclusters/{uid}/profileUpdates`.
pub(crate) fn list_profile_updates(state: &State, call: &Call) -> HandlerResult {
    let cluster = state.cluster(call.path_param("uid"))?;
    let updates = if state.rules.lists_profiles_without_updates {
        cluster
            .profiles
            .iter()
            .filter_map(|copy| state.profile(&copy.uid).ok())
            .collect()
    } else {
        state.republished_profiles(cluster)
    };
    let profiles: Vec<Value> = updates.into_iter().map(Profile::template_json).collect();
    call.shaped_reply(state, &json!({"profiles": profiles}))
}

/// `PATCH /v1/spectroclusters/{uid}/packRefs`: applies the published updates with the request's values. For a gateway,
/// this also approves the repave.
pub(crate) fn apply_updates(state: &mut State, call: &Call) -> HandlerResult {
    let uid = call.path_param("uid");
    let now_ms = state.now_ms;
    let cluster = state.cluster(uid)?;
    cluster.ensure_updatable()?;
    if let Some(notice) = call.query_param("notify")
        && state.update_notification_uid(cluster).as_deref() != Some(notice)
    {
        return Err(ApiError::not_found("notification", notice));
    }

    let mut profiles = cluster.profiles.clone();
    for fresh in state.republished_profiles(cluster) {
        let given = array_items(&call.body["profiles"])
            .iter()
            .find(|given| given["uid"] == fresh.uid.as_str());
        if given.is_none() && !array_items(&call.body["profiles"]).is_empty() {
            continue;
        }
        let taken = profiles.iter_mut().find(|taken| taken.uid == fresh.uid);
        let packs = given.map_or(Value::Null, |given| given["packs"].clone());
        let variables = taken
            .as_ref()
            .map_or(Value::Null, |taken| taken.variables.clone().into());
        let wanted = json!({"uid": fresh.uid, "packValues": packs, "variables": variables});
        if let Some(taken) = taken {
            *taken = resolve_profile(state, &wanted, "profiles")?;
        }
    }
    check_kubernetes_upgrade(state.rules, cluster, &profiles)?;

    let cluster = state.cluster_mut(uid)?;
    cluster.apply_profiles(profiles, now_ms);
    if cluster.is_gateway {
        cluster.is_dormant = false;
        cluster.approve_repave(now_ms);
    }
    Ok(Reply::no_content())
}

/// `PATCH /v1/spectroclusters/clusterTemplates/{uid}/clusters/upgrade`: updates clusters to their current template.
/// Default: all running clusters that use the template.
pub(crate) fn apply_template(state: &mut State, call: &Call) -> HandlerResult {
    let uid = call.path_param("uid");
    let now_ms = state.now_ms;
    let template = state
        .objects_of_kind("clusterTemplate")
        .find(|template| template.uid == uid)
        .ok_or_else(|| ApiError::not_found("clusterTemplate", uid))?;
    let template = template.spec.clone();

    let named = array_items(&call.body["clusterUids"])
        .iter()
        .filter_map(Value::as_str);
    let mut clusters: Vec<String> = named.map(str::to_owned).collect();
    if clusters.is_empty() {
        let all = state.clusters.iter();
        let made_of_it = all.filter(|cluster| {
            cluster.template_uid.as_deref() == Some(uid) && cluster.state() == "Running"
        });
        clusters = made_of_it.map(|cluster| cluster.uid.clone()).collect();
    }

    for uid in clusters {
        let cluster = state.cluster(&uid)?;
        cluster.ensure_updatable()?;
        let known = cluster.profiles.iter();
        let known = known.filter(|known| {
            array_items(&template["profiles"])
                .iter()
                .any(|profile| profile["uid"] == known.uid.as_str())
        });
        let given: Vec<Value> = known
            .map(|known| json!({"uid": known.uid, "variables": known.variables}))
            .collect();
        let profiles = resolve_template_profiles(state, &template, &given)?;
        check_kubernetes_upgrade(state.rules, cluster, &profiles)?;
        state.cluster_mut(&uid)?.apply_profiles(profiles, now_ms);
    }
    Ok(Reply::no_content())
}

/// Returns a cluster's notifications. All profile updates share one notification.
fn cluster_notifications(state: &State, cluster: &Cluster) -> Vec<Value> {
    let Some(uid) = state.update_notification_uid(cluster) else {
        return Vec::new();
    };
    let mark = state.document_or_default(&format!("/v1/notifications/{uid}"), "{}");
    let updates = state.republished_profiles(cluster);
    let names: Vec<&str> = updates
        .iter()
        .map(|profile| profile.name.as_str())
        .collect();
    let events = updates.iter().map(|profile| {
        let packs = profile
            .packs
            .iter()
            .map(|pack| (pack.name.clone(), pack.tag.clone().into()));
        (profile.uid.clone(), Value::Object(packs.collect()))
    });
    let created_ms = cluster.modified_ms;
    vec![json!({
        "metadata": state.resource_metadata_json(cluster.project.as_deref(), "profile-update", &uid, created_ms, created_ms),
        "type": "NotificationPackUpdate", "source": {"component": "palette"},
        "relatedObject": {"kind": "spectrocluster", "name": cluster.name, "uid": cluster.uid},
        "action": {
            "actionType": "NotifyActionClusterUpdate", "ack": mark["ack"] == true, "isDone": mark["isDone"] == true, "isInfo": false, "link": "",
            "actionMessage": format!("updates are available for {}", names.join(", ")), "events": events.collect::<Value>(),
        },
    })]
}

/// Handles `GET /v1/notifications/` and `GET /v1/notifications/{objectKind}/{objectUid}`.
pub(crate) fn list_notifications(state: &State, call: &Call) -> HandlerResult {
    let uid = call.path_param("objectUid");
    if !uid.is_empty() && call.path_param("objectKind") == "spectrocluster" {
        state.cluster(uid)?;
    }
    let clusters = state
        .clusters
        .iter()
        .filter(|cluster| uid.is_empty() || cluster.uid == uid);
    let mut all: Vec<Value> = clusters
        .flat_map(|cluster| cluster_notifications(state, cluster))
        .collect();
    if let Some(is_done) = call.query_param("isDone") {
        all.retain(|notification| notification["action"]["isDone"] == (is_done == "true"));
    }
    call.list_reply(state, all)
}

/// Handles `PATCH /v1/notifications/{uid}/ack` and `…/done`.
pub(crate) fn mark_notification(state: &mut State, call: &Call) -> HandlerResult {
    let uid = call.path_param("uid");
    if !state
        .clusters
        .iter()
        .any(|cluster| state.update_notification_uid(cluster).as_deref() == Some(uid))
    {
        return Err(ApiError::not_found("notification", uid));
    }
    let key = format!("/v1/notifications/{uid}");
    let mut mark = state.document_or_default(&key, "{}");
    let what = if call.url.ends_with("/done") {
        "isDone"
    } else {
        "ack"
    };
    mark[what] = true.into();
    state.documents.insert(key, mark);
    Ok(Reply::no_content())
}
