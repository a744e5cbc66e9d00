//! The dashboard's cluster search endpoints.

use serde_json::{Value, json};

use super::call::Call;
use super::cluster::Cluster;
use super::object::text_matches;
use super::profile::Profile;
use super::reply::{ApiError, HandlerResult, Reply};
use super::state::{State, items, text};

/// The filterable properties and their types.
const PROPERTIES: [(&str, &str); 8] = [
    ("clusterName", "string"),
    ("environment", "string"),
    ("clusterState", "string"),
    ("healthState", "string"),
    ("isDeleted", "bool"),
    ("tags", "string"),
    ("projectUid", "string"),
    ("cloudAccountUid", "string"),
];

fn property(state: &State, cluster: &Cluster, name: &str) -> Value {
    match name {
        "environment" => json!(cluster.environment()),
        "clusterState" => json!(cluster.state()),
        "healthState" => json!(
            cluster
                .health_json(state)
                .map_or_else(String::new, |health| text(&health, "state").to_owned())
        ),
        "isDeleted" => json!(cluster.is_deleted()),
        "projectUid" => json!(cluster.project),
        "cloudAccountUid" => json!(cluster.account_uid),
        "tags" => tags_of(&Value::Object(cluster.labels.clone())),
        "creationTimestamp" => json!(cluster.created_ms),
        "lastModifiedTimestamp" => json!(cluster.modified_ms),
        _ => json!(cluster.name),
    }
}

impl State {
    /// Whether a cluster is visible in the request's scope. The tenant scope includes all clusters.
    pub(crate) fn is_cluster_in_scope(&self, call: &Call, cluster: &Cluster) -> bool {
        call.project.is_none() || cluster.project == call.project
    }
}

/// Converts labels to tags. The placeholder `spectro__tag` marks a label without a value.
pub(crate) fn tags_of(labels: &Value) -> Value {
    let labels = labels.as_object().into_iter().flatten();
    let tags = labels.map(|(name, value)| match value.as_str() {
        None | Some("" | "spectro__tag") => name.clone(),
        Some(value) => format!("{name}:{value}"),
    });
    tags.collect()
}

/// Whether an object matches a search filter. `known` lists the filterable properties and types, and `property` returns
/// their values.
pub(crate) fn fits(
    filter: &Value,
    known: &[(&str, &str)],
    property: &dyn Fn(&str) -> Value,
) -> Result<bool, ApiError> {
    let mut groups = Vec::new();
    for group in items(&filter["filterGroups"]) {
        let mut results = Vec::new();
        for item in items(&group["filters"]) {
            results.push(matches_filter_item(item, known, property)?);
        }
        groups.push(combine_results(&results, &group["conjunction"]));
    }
    Ok(combine_results(&groups, &filter["conjunction"]))
}

fn combine_results(results: &[bool], conjunction: &Value) -> bool {
    if conjunction == "or" && !results.is_empty() {
        results.contains(&true)
    } else {
        !results.contains(&false)
    }
}

fn matches_filter_item(
    item: &Value,
    known: &[(&str, &str)],
    property: &dyn Fn(&str) -> Value,
) -> Result<bool, ApiError> {
    let name = text(item, "property");
    let Some((_, kind)) = known.iter().find(|(known, _)| *known == name) else {
        return Err(ApiError::invalid(format!(
            "filter: the property '{name}' is not known"
        )));
    };
    let condition = &item["condition"][kind];
    if condition.is_null() {
        return Err(ApiError::invalid(format!(
            "filter: the property '{name}' needs a condition.{kind}"
        )));
    }
    let found = property(name);
    if *kind == "bool" {
        // Go's JSON encoder omits `false`.
        return Ok(condition["value"].as_bool().unwrap_or_default() == found);
    }
    let fold = |text: &str| {
        if condition["ignoreCase"] == true {
            text.to_lowercase()
        } else {
            text.to_owned()
        }
    };
    let found: Vec<String> = match &found {
        Value::Array(all) => all.iter().filter_map(Value::as_str).map(fold).collect(),
        one => vec![fold(one.as_str().unwrap_or_default())],
    };
    let results: Vec<bool> = items(&condition["match"]["values"])
        .iter()
        .filter_map(Value::as_str)
        .map(fold)
        .map(|wanted| {
            found.iter().any(|found| match text(condition, "operator") {
                "contains" => found.contains(&wanted),
                "beginsWith" => found.starts_with(&wanted),
                _ => *found == wanted,
            })
        })
        .collect();
    let fits = combine_results(&results, &condition["match"]["conjunction"]);
    Ok(fits != (condition["negation"] == true))
}

/// Returns the matching clusters in the requested order. Omits deleted clusters unless the filter uses `isDeleted`.
fn matching_clusters<'s>(state: &'s State, call: &Call) -> Result<Vec<&'s Cluster>, ApiError> {
    let filter = &call.body["filter"];
    let filters_on_deleted = items(&filter["filterGroups"])
        .iter()
        .flat_map(|group| items(&group["filters"]))
        .any(|item| item["property"] == "isDeleted");
    let mut found = Vec::new();
    let clusters = state
        .clusters
        .iter()
        .filter(|cluster| !cluster.is_gateway && state.is_cluster_in_scope(call, cluster));
    for cluster in clusters {
        let property = |name: &str| property(state, cluster, name);
        if (filters_on_deleted || !cluster.is_deleted()) && fits(filter, &PROPERTIES, &property)? {
            found.push(cluster);
        }
    }
    for key in items(&call.body["sort"]).iter().rev() {
        let field = text(key, "field");
        let number = |cluster: &Cluster| property(state, cluster, field).as_i64().unwrap_or(0);
        let word = |cluster: &Cluster| {
            property(state, cluster, field)
                .as_str()
                .unwrap_or_default()
                .to_owned()
        };
        found.sort_by(|a, b| {
            let order = (number(a), word(a)).cmp(&(number(b), word(b)));
            if key["order"] == "desc" {
                order.reverse()
            } else {
                order
            }
        });
    }
    Ok(found)
}

/// Builds the JSON for Palette's `v1SpectroClusterSummary` schema.
fn summary(state: &State, cluster: &Cluster) -> Value {
    let project = cluster.project.as_deref();
    let account = state
        .account(&cluster.account_uid)
        .map_or("", |account| account.name.as_str());
    let templates: Vec<Value> = cluster
        .profiles
        .iter()
        .map(Profile::template_meta)
        .collect();
    let mut status = json!({
        "state": cluster.state(), "notifications": {"isAvailable": !state.updates(cluster).is_empty(), "isTemplateVariableResolutionPending": false},
    });
    if let Some(health) = cluster.health_json(state) {
        status["health"] = health;
    }
    if let Some(repave) = cluster.repave.state() {
        status["repave"] = json!({"state": repave});
    }
    json!({
        "metadata": cluster.metadata(state),
        "specSummary": {
            "archTypes": ["amd64"], "cloudAccountMeta": {"name": account, "uid": cluster.account_uid},
            "cloudConfig": {
                "cloudType": cluster.environment(), "uid": cluster.config_uid,
                "machinePools": cluster.pools.iter().map(|pool| pool.meta(cluster, state)).collect::<Vec<_>>(),
            },
            "clusterProfileTemplate": templates.first(), "clusterProfileTemplates": templates,
            "projectMeta": {"name": project.and_then(|uid| state.name_of(uid)).unwrap_or_default(), "uid": project.unwrap_or_default()},
        },
        "status": status,
    })
}

/// Handles `POST /v1/dashboard/spectroclusters/search`.
pub(crate) fn search(state: &State, call: &Call) -> HandlerResult {
    let found: Vec<Value> = matching_clusters(state, call)?
        .into_iter()
        .map(|cluster| summary(state, cluster))
        .collect();
    Ok(Reply::ok(call.paginate(found)?))
}

/// Handles `GET /v1/dashboard/spectroclusters/repaveStatus`.
pub(crate) fn by_repave(state: &State, call: &Call) -> HandlerResult {
    let found: Vec<Value> = state
        .clusters
        .iter()
        .filter(|cluster| {
            !cluster.is_deleted()
                && state.is_cluster_in_scope(call, cluster)
                && cluster.repave.state() == Some(call.query("repaveState").unwrap_or("Pending"))
        })
        .map(|cluster| summary(state, cluster))
        .collect();
    Ok(Reply::ok(call.paginate(found)?))
}

/// Handles `GET /v1/dashboard/spectroclusters/metadata`.
pub(crate) fn metadata(state: &State, call: &Call) -> HandlerResult {
    let name = &call.body["filter"]["name"];
    let items: Vec<Value> = state
        .clusters
        .iter()
        .filter(|cluster| text_matches(name, &cluster.name))
        .filter(|it| !it.is_deleted() && !it.is_gateway && state.is_cluster_in_scope(call, it))
        .map(|cluster| cluster.metadata(state))
        .collect();
    Ok(Reply::ok(json!({"items": items})))
}

/// Handles `GET /v1/dashboard/spectroclusters/search/schema`.
pub(crate) fn schema(_: &State, _: &Call) -> HandlerResult {
    let properties: Vec<Value> = PROPERTIES
        .iter()
        .map(|(name, kind)| json!({"name": name, "displayName": name, "type": kind, "isDeprecated": false}))
        .collect();
    Ok(Reply::ok(json!({"schema": {"properties": properties}})))
}

/// Handles `GET /v1/spectroclusters/tags`.
pub(crate) fn tags(state: &State, call: &Call) -> HandlerResult {
    let clusters = state
        .clusters
        .iter()
        .filter(|it| state.is_cluster_in_scope(call, it));
    let tags = clusters.flat_map(|it| items(&property(state, it, "tags")).to_vec());
    let mut tags: Vec<String> = tags
        .map(|tag| tag.as_str().unwrap_or_default().to_owned())
        .collect();
    tags.sort_unstable();
    tags.dedup();
    Ok(Reply::ok(json!({"tags": tags})))
}

/// Builds JSON that serves as both `v1SpectroClusterMetadataSearch` and `v1SpectroClusterMeta`.
fn brief(state: &State, cluster: &Cluster) -> Value {
    let project = cluster.project.as_deref();
    let spec = json!({
        "archType": ["amd64"], "cloudAccountUid": cluster.account_uid, "cloudType": cluster.environment(), "clusterType": "PureManage",
        "tags": property(state, cluster, "tags"),
        "projectMeta": {"name": project.and_then(|uid| state.name_of(uid)), "uid": project},
    });
    let health = cluster.health_json(state).unwrap_or_default();
    json!({
        "metadata": cluster.metadata(state), "spec": spec, "specSummary": spec,
        "status": {"state": cluster.state(), "health": {"state": health["state"]}, "updates": {"isUpdatesPending": !state.updates(cluster).is_empty()}},
    })
}

/// Handles `POST /v1/dashboard/spectroclusters/metadata/search`.
pub(crate) fn search_metadata(state: &State, call: &Call) -> HandlerResult {
    let found = matching_clusters(state, call)?.into_iter();
    call.list(state, found.map(|cluster| brief(state, cluster)).collect())
}

/// Handles `GET /v1/dashboard/spectroclusters/meta`.
pub(crate) fn meta(state: &State, call: &Call) -> HandlerResult {
    let found = matching_clusters(state, call)?.into_iter();
    call.shaped_reply(state, &found.map(|cluster| brief(state, cluster)).collect())
}
