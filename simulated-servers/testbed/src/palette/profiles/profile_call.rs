//! Handlers for the cluster profile endpoints.

use serde_json::{Value, json};

use super::pack::Pack;
use super::pack_constraints::{ensure_validation_route, unmet_constraints};
use super::profile::{Profile, check_layers, variable_definition_json};
use crate::palette::api::call::Call;
use crate::palette::api::reply::{ApiError, HandlerResult, Reply};
use crate::palette::objects::object::text_matches;
use crate::palette::state::{State, array_items, string_field};

/// Rejects an invalid version, or a version that already exists.
fn check_version(state: &State, call: &Call, name: &str, version: &str) -> Result<(), ApiError> {
    let core = version.split(['-', '+']).next().unwrap_or_default();
    // The reference of the vendor's Terraform provider lists `1.2` as valid.
    let is_version = |text: &str| text.parse::<lifecycle_core::Version>().is_ok();
    if !is_version(core) && !is_version(&format!("{core}.0")) {
        let message = format!("spec.version: '{version}' is not a version such as 1.0.0");
        return Err(ApiError::forbidden_by_rule("VersionParseFailure", message));
    }
    let is_taken = |profile: &Profile| {
        (profile.name.as_str(), profile.version.as_str()) == (name, version)
            && profile.project == call.project
    };
    if state.profiles.iter().any(is_taken) {
        let message = format!("Cluster profile '{name}' with version '{version}' already exists");
        return Err(ApiError::new(409, "ClusterProfileAlreadyExists", message));
    }
    Ok(())
}

fn parse_template_packs(state: &State, template: &Value) -> Result<Vec<Pack>, ApiError> {
    let packs = array_items(&template["packs"]).iter().enumerate();
    packs
        .map(|(at, pack)| {
            Pack::from_request_json(state, pack, &format!("spec.template.packs[{at}]"))
        })
        .collect()
}

fn version_or_default(spec: &Value) -> &str {
    match string_field(spec, "version") {
        "" => "1.0.0",
        version => version,
    }
}

/// Builds a profile from a `v1ClusterProfileEntity` or from the similar import format.
fn build_profile(state: &mut State, call: &Call, wanted: &Value) -> Result<Profile, ApiError> {
    let metadata = &wanted["metadata"];
    let spec = &wanted["spec"];
    let name = string_field(metadata, "name");
    if name.is_empty() {
        return Err(ApiError::invalid("metadata.name: is required"));
    }
    check_version(state, call, name, version_or_default(spec))?;

    let kind = match string_field(&spec["template"], "type") {
        "" => "cluster",
        kind => kind,
    };
    let cloud = string_field(&spec["template"], "cloudType");
    if kind != "add-on" && !["maas", "edge-native", "all", ""].contains(&cloud) {
        let message = format!(
            "spec.template.cloudType: profiles for '{cloud}' are not simulated, only for 'maas' and 'edge-native'"
        );
        return Err(ApiError::invalid(message));
    }
    let packs = parse_template_packs(state, &spec["template"])?;
    check_layers(state.rules, kind, &packs)?;

    Ok(Profile {
        uid: state.uids.next(),
        name: name.to_owned(),
        version: version_or_default(spec).to_owned(),
        kind: kind.to_owned(),
        cloud: if cloud.is_empty() { "maas" } else { cloud }.to_owned(),
        project: call.project.clone(),
        metadata: metadata.as_object().cloned().unwrap_or_default(),
        draft: Some(packs),
        definitions: array_items(&spec["variables"]).to_vec(),
        created_ms: state.now_ms,
        modified_ms: state.now_ms,
        ..Profile::default()
    })
}

fn create_from_body(state: &mut State, call: &Call, wanted: &Value) -> HandlerResult {
    let mut wanted = wanted.clone();
    if call.operation.template.contains("/import") {
        state.import_packs(&mut wanted);
    }
    let mut profile = build_profile(state, call, &wanted)?;
    if call.query_flag("publish") {
        profile.publish();
    }
    let uid = profile.uid.clone();
    state.profiles.push(profile);
    Ok(Reply::created(&uid))
}

/// Handles `POST /v1/clusterprofiles` and `…/import`.
pub(crate) fn create(state: &mut State, call: &Call) -> HandlerResult {
    create_from_body(state, call, &call.body)
}

/// `POST /v1/clusterprofiles/import/file`: YAML or JSON in a form.
pub(crate) fn import_file(state: &mut State, call: &Call) -> HandlerResult {
    let content = string_field(&call.body, "importFile");
    let wanted = crate::palette::api::uploads::parse_json_or_yaml(content)
        .ok_or_else(|| ApiError::invalid("importFile: is neither YAML nor JSON"))?;
    create_from_body(state, call, &wanted)
}

/// `POST /v1/clusterprofiles/import/validate`: validates like `create`, but stores nothing.
pub(crate) fn validate_import(state: &mut State, call: &Call) -> HandlerResult {
    ensure_validation_route(state.rules)?;

    let uids = state.uids.clone();
    let mut export = call.body.clone();
    let known = state.imported_packs.len();
    state.import_packs(&mut export);
    let built = build_profile(state, call, &export);
    state.imported_packs.truncate(known);
    state.uids = uids;
    built?;
    call.shaped_reply(state, &call.body)
}

/// Handles `GET /v1/clusterprofiles/validate/name` and `POST …/{uid}/clone/validate`.
pub(crate) fn validate_name(state: &State, call: &Call) -> HandlerResult {
    let given = |name: &str| {
        call.query_param(name)
            .unwrap_or_else(|| string_field(&call.body, name))
    };
    let version = match given("version") {
        "" => "1.0.0",
        version => version,
    };
    check_version(state, call, given("name"), version)?;
    Ok(Reply::no_content())
}

/// Handles `POST /v1/clusterprofiles/validate/packs` and `…/{uid}/validate/packs`.
pub(crate) fn validate_packs(state: &State, call: &Call) -> HandlerResult {
    ensure_validation_route(state.rules)?;

    let mut results = Vec::new();
    let mut add = |name: &str, api_error: &ApiError| {
        let error = json!({"code": api_error.string_code(), "message": api_error.message});
        results.push(json!({"name": name, "displayName": name, "errors": [error]}));
    };
    let mut packs = Vec::new();
    for (at, wanted) in array_items(&call.body["packs"]).iter().enumerate() {
        match Pack::from_request_json(state, wanted, &format!("packs[{at}]")) {
            Ok(pack) => packs.push(pack),
            Err(api_error) => add(string_field(wanted, "name"), &api_error),
        }
    }
    if let Err(api_error) = check_layers(state.rules, string_field(&call.body, "type"), &packs) {
        add("", &api_error);
    }
    for (name, api_error) in unmet_constraints(state.rules, &packs, &Value::Null) {
        add(name, &api_error);
    }
    call.shaped_reply(state, &json!({"packs": {"results": results}}))
}

impl State {
    /// Returns the profiles that are visible in the request's scope.
    fn visible_profiles<'s>(&'s self, call: &'s Call) -> impl Iterator<Item = &'s Profile> {
        let profiles = self
            .profiles
            .iter()
            .filter(|profile| profile.kind != "system");
        profiles.filter(|profile| self.is_in_scope(call, profile.project.as_deref(), true))
    }

    pub(crate) fn profile_mut(&mut self, uid: &str) -> Result<&mut Profile, ApiError> {
        let now_ms = self.now_ms;
        let found = self.profiles.iter_mut().find(|profile| profile.uid == uid);
        let profile = found.ok_or_else(|| ApiError::not_found("clusterprofile", uid))?;
        if profile.kind == "system" {
            let message = format!(
                "Cluster profile '{}' belongs to the system and cannot be changed",
                profile.name
            );
            return Err(ApiError::forbidden_by_rule("OperationForbidden", message));
        }
        profile.modified_ms = now_ms;
        Ok(profile)
    }
}

/// Handles `GET /v1/dashboard/clusterprofiles/metadata`.
pub(crate) fn list_metadata(state: &State, call: &Call) -> HandlerResult {
    let brief = |profile: &Profile| {
        json!({
            "metadata": {"name": profile.name, "uid": profile.uid},
            "spec": {"cloudType": profile.cloud, "version": profile.version},
        })
    };
    let all: Vec<Value> = state.visible_profiles(call).map(brief).collect();
    Ok(Reply::ok(json!({"items": all})))
}

/// Handles `POST /v1/dashboard/clusterprofiles`.
pub(crate) fn search(state: &State, call: &Call) -> HandlerResult {
    let filter = &call.body["filter"];
    let kinds = array_items(&filter["profileType"]);
    let scope = filter["scope"].as_str();
    let found = state.visible_profiles(call).filter(|profile| {
        text_matches(&filter["profileName"], &profile.name)
            && text_matches(&filter["version"], &profile.version)
            && (kinds.is_empty() || kinds.iter().any(|kind| *kind == profile.kind))
            && scope.is_none_or(|scope| scope == profile.scope())
    });
    let mut found: Vec<Value> = found.map(|profile| profile.summary_json(state)).collect();

    let wanted = array_items(&filter["tags"]["eq"]);
    found.retain(|profile| {
        let tags = crate::palette::clusters::cluster_search::labels_to_tags(
            &profile["metadata"]["labels"],
        );
        wanted.is_empty() || array_items(&tags).iter().any(|tag| wanted.contains(tag))
    });
    call.list_reply(state, found)
}

/// Handles `GET /v1/dashboard/clusterprofiles/{uid}`.
pub(crate) fn get_summary(state: &State, call: &Call) -> HandlerResult {
    call.shaped_reply(
        state,
        &state.profile(call.path_param("uid"))?.summary_json(state),
    )
}

/// Handles `GET /v1/clusterprofiles/{uid}`.
pub(crate) fn get_profile(state: &State, call: &Call) -> HandlerResult {
    Ok(Reply::ok(
        state.profile(call.path_param("uid"))?.to_json(state),
    ))
}

/// `PUT /v1/clusterprofiles/{uid}`: updates the draft, even if the version is published.
pub(crate) fn update(state: &mut State, call: &Call) -> HandlerResult {
    let uid = call.path_param("uid");
    let known = state.profile(uid)?;
    let kind = known.kind.clone();
    let name = known.name.clone();
    let version = string_field(&call.body["spec"], "version").to_owned();
    if !version.is_empty() && version != known.version {
        check_version(state, call, &name, &version)?;
    }
    let packs = parse_template_packs(state, &call.body["spec"]["template"])?;
    check_layers(state.rules, &kind, &packs)?;
    let profile = state.profile_mut(uid)?;
    profile.draft = Some(packs);
    if !version.is_empty() {
        profile.version = version;
    }
    crate::palette::objects::object::merge_fields(&mut profile.metadata, &call.body["metadata"]);
    Ok(Reply::no_content())
}

/// Handles `PATCH /v1/clusterprofiles/{uid}/metadata`.
pub(crate) fn update_metadata(state: &mut State, call: &Call) -> HandlerResult {
    let metadata = &call.body["metadata"];
    let version = string_field(&call.body["spec"], "version");
    let known = state.profile(call.path_param("uid"))?;
    let name = match string_field(metadata, "name") {
        "" => known.name.clone(),
        name => name.to_owned(),
    };
    let version = if version.is_empty() {
        known.version.clone()
    } else {
        version.to_owned()
    };
    if (&name, &version) != (&known.name, &known.version) {
        check_version(state, call, &name, &version)?;
    }
    let profile = state.profile_mut(call.path_param("uid"))?;
    profile.name = name;
    profile.version = version;
    crate::palette::objects::object::merge_fields(&mut profile.metadata, metadata);
    Ok(Reply::no_content())
}

/// Handles `PATCH /v1/clusterprofiles/{uid}/publish`.
pub(crate) fn publish(state: &mut State, call: &Call) -> HandlerResult {
    state.profile_mut(call.path_param("uid"))?.publish();
    Ok(Reply::no_content())
}

/// Handles `DELETE /v1/clusterprofiles/{uid}`.
pub(crate) fn delete(state: &mut State, call: &Call) -> HandlerResult {
    remove_unused_profile(state, call.path_param("uid"))?;
    Ok(Reply::no_content())
}

fn remove_unused_profile(state: &mut State, uid: &str) -> Result<(), ApiError> {
    let name = state.profile_mut(uid)?.name.clone();
    let users: Vec<String> = state
        .profile(uid)?
        .attached_clusters(state)
        .map(|cluster| format!("cluster '{}'", cluster.name))
        .collect();
    if !users.is_empty() {
        return Err(ApiError::in_use("Cluster profile", &name, &users));
    }
    state.profiles.retain(|profile| profile.uid != uid);
    Ok(())
}

/// Handles `DELETE /v1/clusterprofiles/bulk`.
pub(crate) fn bulk_delete(state: &mut State, call: &Call) -> HandlerResult {
    let mut deleted = 0;
    let mut failures = Vec::new();
    for uid in array_items(&call.body["uids"])
        .iter()
        .filter_map(Value::as_str)
    {
        let name = state.resource_name(uid).unwrap_or_default();
        match remove_unused_profile(state, uid) {
            Ok(()) => deleted += 1,
            Err(api_error) => {
                failures.push(json!({"uid": uid, "name": name, "errMsg": api_error.message}));
            }
        }
    }
    let is_succeeded = failures.is_empty();
    Ok(Reply::ok(json!({
        "deletedCount": deleted, "failures": failures, "isSucceeded": is_succeeded, "message": format!("{deleted} deleted"),
    })))
}

/// Handles `POST /v1/clusterprofiles/{uid}/clone`.
pub(crate) fn clone_profile(state: &mut State, call: &Call) -> HandlerResult {
    let wanted = &call.body["metadata"];
    let source = state.profile(call.path_param("uid"))?.clone();
    let target = &wanted["target"];
    let project = match string_field(target, "scope") {
        "project" if string_field(target, "projectUid").is_empty() => call.project.clone(),
        "project" => Some(string_field(target, "projectUid").to_owned()),
        _ => None,
    };
    let call = Call {
        project: project.clone(),
        ..call.clone()
    };
    let name = string_field(wanted, "name");
    let version = version_or_default(wanted);
    check_version(state, &call, name, version)?;
    let uid = state.uids.next();
    state.profiles.push(Profile {
        uid: uid.clone(),
        name: name.to_owned(),
        version: version.to_owned(),
        project,
        created_ms: state.now_ms,
        modified_ms: state.now_ms,
        is_builtin: false,
        ..source
    });
    Ok(Reply::created(&uid))
}

/// `GET /v1/clusterprofiles/{uid}/export`: responds with JSON, which is also valid YAML.
pub(crate) fn export(state: &State, call: &Call) -> HandlerResult {
    let profile = state.profile(call.path_param("uid"))?;
    if !call.accepts_files {
        return Ok(Reply::ok(json!({"Reader": {}})));
    }
    let format = call.query_param("format").unwrap_or("yaml");
    let text = format!("{:#}\n", profile.export());
    Ok(Reply::file(&format!("{}.{format}", profile.name), text))
}

/// Handles `GET /v1/clusterprofiles/{uid}/spc/download` and `POST /v1/spectroclusters/spc/download`.
pub(crate) fn download(state: &State, call: &Call) -> HandlerResult {
    let uid = match call.path_param("uid") {
        "" => string_field(&call.body["spec"]["profiles"][0], "uid"),
        uid => uid,
    };
    let profile = state.profile(uid)?;
    let content = format!("{:#}\n", profile.export());
    let archive = crate::maas::tar_gz("profile.json", content.as_bytes());
    Ok(Reply::file(&format!("{}.tgz", profile.name), archive))
}

/// Handles `GET /v1/clusterprofiles/{uid}/packs`.
pub(crate) fn list_packs(state: &State, call: &Call) -> HandlerResult {
    let profile = state.profile(call.path_param("uid"))?;
    let packs: Vec<Value> = profile
        .current_packs()
        .iter()
        .map(|pack| pack.entity_json(state))
        .collect();
    Ok(Reply::ok(json!({"items": packs})))
}

fn find_pack<'s>(state: &'s State, call: &Call) -> Result<&'s Pack, ApiError> {
    let name = call.path_param("packName");
    let mut packs = state
        .profile(call.path_param("uid"))?
        .current_packs()
        .iter();
    packs
        .find(|pack| pack.name == name)
        .ok_or_else(|| ApiError::not_found("pack", name))
}

/// Handles `GET /v1/clusterprofiles/{uid}/packs/{packName}/manifests`.
pub(crate) fn list_pack_manifests(state: &State, call: &Call) -> HandlerResult {
    let manifests = find_pack(state, call)?.manifests.iter();
    let manifests: Vec<Value> = manifests.map(|manifest| manifest.to_json(state)).collect();
    call.shaped_reply(state, &json!({"items": manifests}))
}

/// Handles `GET /v1/clusterprofiles/{uid}/packs/{packName}`.
pub(crate) fn read_pack(state: &State, call: &Call) -> HandlerResult {
    let pack = find_pack(state, call)?;
    let entity = pack.entity_json(state);
    let mut registries = state.objects_of_kind("registry");
    let registry = registries.find(|registry| registry.uid == pack.registry_uid);
    let registry = registry.map(
        |registry| json!({"name": registry.name(), "uid": registry.uid, "kind": registry.subtype, "scope": registry.scope()}),
    );
    call.shaped_reply(
        state,
        &json!({"metadata": entity["metadata"], "spec": {"pack": entity["spec"], "registry": registry}}),
    )
}

/// Handles `GET`, `PUT`, `PATCH` and `DELETE /v1/clusterprofiles/{uid}/variables`.
pub(crate) fn handle_variables_request(state: &mut State, call: &Call) -> HandlerResult {
    let uid = call.path_param("uid");
    let given = array_items(&call.body["variables"]);
    if call.operation.method == "GET" {
        let all: Vec<_> = state
            .profile(uid)?
            .definitions
            .iter()
            .map(|definition| variable_definition_json(state, definition))
            .collect();
        return call.shaped_reply(state, &json!({"variables": all}));
    }

    let definitions = &mut state.profile_mut(uid)?.definitions;
    match call.operation.method {
        "PUT" => *definitions = given.to_vec(),
        method => {
            let named = |known: &Value| {
                given
                    .iter()
                    .any(|entry| *entry == known["name"] || entry["name"] == known["name"])
            };
            definitions.retain(|known| !named(known));
            if method == "PATCH" {
                definitions.extend_from_slice(given);
            }
        }
    }
    Ok(Reply::no_content())
}
