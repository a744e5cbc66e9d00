//! The simulated tenant, with its admin, first project and API key, and the generation of UIDs.

use serde_json::{Value, json};

use super::user;
use crate::palette::api::call::Call;
use crate::palette::api::reply::{ApiError, HandlerResult, Reply};
use crate::palette::objects::object::Object;
use crate::palette::profiles::registry;
use crate::palette::state::{State, array_items};

/// The name of the first project.
pub(crate) const DEFAULT_PROJECT_NAME: &str = "Default";
/// The name of the organisation.
pub(crate) const ORGANIZATION_NAME: &str = "testbed";
/// The name of the first backup location.
pub(crate) const BACKUP_LOCATION_NAME: &str = "backup-store";

/// The UIDs and API key of the tenant and its built-in objects.
#[derive(Clone, Debug)]
pub(crate) struct Tenant {
    pub(crate) uid: String,
    pub(crate) user_uid: String,
    pub(crate) project_uid: String,
    pub(crate) location_uid: String,
    pub(crate) api_key: String,
}

/// Generates UIDs of 24 hexadecimal digits. The same seed gives the same sequence.
#[derive(Clone, Debug)]
pub(crate) struct UidGenerator(fastrand::Rng);

impl UidGenerator {
    pub(crate) fn new(seed: u64) -> Self {
        Self(fastrand::Rng::with_seed(seed ^ 0x7061_6c65_7474_6500))
    }

    pub(crate) fn next(&mut self) -> String {
        format!("{:016x}{:08x}", self.0.u64(..), self.0.u32(..))
    }

    /// Returns a random alphanumeric string, for keys.
    pub(crate) fn random_string(&mut self, length: usize) -> String {
        (0..length).map(|_| self.0.alphanumeric()).collect()
    }
}

impl Tenant {
    pub(crate) fn new(uids: &mut UidGenerator) -> Self {
        Self {
            uid: uids.next(),
            user_uid: uids.next(),
            project_uid: uids.next(),
            location_uid: uids.next(),
            api_key: uids.random_string(44),
        }
    }

    /// Returns the annotations that record a resource's scope and owner.
    pub(crate) fn scope_annotations(
        &self,
        project: Option<&str>,
    ) -> serde_json::Map<String, Value> {
        let scope = if project.is_some() {
            "project"
        } else {
            "tenant"
        };
        let pairs = [
            ("scope", Some(scope)),
            ("projectUid", project),
            ("tenantUid", Some(&self.uid)),
            ("ownerUid", Some(&self.user_uid)),
        ];
        pairs
            .into_iter()
            .filter_map(|(name, value)| Some((name.to_owned(), Value::from(value?))))
            .collect()
    }
}

/// Adds the built-in project, backup location, users, roles and registry.
pub(crate) fn add_builtins(state: &mut State) {
    let Tenant {
        project_uid,
        location_uid,
        ..
    } = state.tenant.clone();
    let project = Object::builtin(
        "project",
        project_uid.clone(),
        DEFAULT_PROJECT_NAME,
        json!({"logoUrl": ""}),
    );
    let location = Object {
        subtype: "s3",
        project: Some(project_uid),
        ..Object::builtin(
            "location",
            location_uid,
            BACKUP_LOCATION_NAME,
            json!({
                "isDefault": true, "storage": "s3", "type": "s3",
                "config": {"bucketName": "backups", "region": "us-east-1", "credentials": {"accessKey": "testbed"}},
            }),
        )
    };
    state.objects.extend([project, location]);
    user::add_builtins(state);
    registry::add_builtins(state);
}

/// Handles `GET /v1/users/info`.
pub(crate) fn who_am_i(state: &State, call: &Call) -> HandlerResult {
    Ok(Reply::ok(
        json!({"orgName": ORGANIZATION_NAME, "tenantUid": state.tenant.uid, "userUid": call.user}),
    ))
}

/// Handles `GET /v1/health/ping`, `GET /v1/health/ready`.
pub(crate) fn get_health(_: &State, _: &Call) -> HandlerResult {
    Ok(Reply::ok(json!({"msg": "ok"})))
}

/// `DELETE /v1/projects/{uid}/validate`: lists the resources that prevent deleting the project.
pub(crate) fn list_active_resources(state: &State, call: &Call) -> HandlerResult {
    let uid = call.path_param("uid");
    let clusters = state
        .clusters
        .iter()
        .filter(|cluster| !cluster.is_deleted() && cluster.project.as_deref() == Some(uid));
    let clusters: Vec<Value> = clusters
        .map(|cluster| json!({"clusterRef": {"name": cluster.name, "uid": cluster.uid}, "state": cluster.state()}))
        .collect();
    let none = json!({"count": 0});
    call.shaped_reply(
        state,
        &json!({
            "clusters": {"count": clusters.len(), "clusters": clusters}, "appDeployments": none, "virtualClusters": none,
        }),
    )
}

/// `PUT /v1/projects/{uid}/alerts/{component}`: an empty channel list removes the alert.
pub(crate) fn set_alert(state: &mut State, call: &Call) -> HandlerResult {
    let uid = call.path_param("uid");
    let component = call.path_param("component");
    let mut channels = array_items(&call.body["channels"]).to_vec();
    for channel in &mut channels {
        channel["uid"] = state.uids.next().into();
    }
    let mut projects = state.objects.iter_mut();
    let project = projects.find(|project| project.kind_name == "project" && project.uid == uid);
    let project = project.ok_or_else(|| ApiError::not_found("project", uid))?;
    let mut alerts = array_items(&project.spec["alerts"]).to_vec();
    alerts.retain(|alert| alert["component"] != component);
    if !channels.is_empty() {
        alerts.push(json!({"component": component, "channels": channels}));
    }
    project.spec["alerts"] = alerts.into();
    Ok(Reply::no_content())
}

/// Validates accounts for other clouds and services. Accepts every request that matches the schema.
pub(crate) fn accept_any_account(_: &State, _: &Call) -> HandlerResult {
    Ok(Reply::no_content())
}

impl State {
    /// Removes the accounts of deleted projects, once no cluster uses them.
    pub(crate) fn prune_orphaned_accounts(&mut self) {
        let projects = self.objects_of_kind("project");
        let projects: Vec<String> = projects.map(|project| project.uid.clone()).collect();
        let clusters = &self.clusters;
        self.accounts.retain(|account| {
            let exists = |uid: &String| projects.contains(uid);
            account.project.as_ref().is_none_or(exists)
                || clusters
                    .iter()
                    .any(|cluster| cluster.account_uid == account.uid && !cluster.is_deleted())
        });
    }
}

/// `DELETE /v1/projects/{uid}`: with `cleanupProjectResources`, also deletes the project's resources.
pub(crate) fn delete_project(state: &mut State, call: &Call) -> HandlerResult {
    let uid = call.path_param("uid");
    let now_ms = state.now_ms;
    if call.query_flag("cleanupProjectResources") {
        let clusters = state.clusters.iter_mut();
        for cluster in clusters.filter(|cluster| cluster.project.as_deref() == Some(uid)) {
            cluster.request_deletion(now_ms);
        }
        state
            .objects
            .retain(|object| object.uid != uid && object.project.as_deref() != Some(uid));
        return Ok(Reply::no_content());
    }
    crate::palette::objects::object::try_handle_object_request(state, call)
        .unwrap_or_else(|| Err(ApiError::not_found("project", uid)))
}
