//! The dashboard's cluster search endpoints.

use serde_json::{Value, json};

use super::cluster::Cluster;
use crate::palette::api::call::Call;
use crate::palette::api::reply::{ApiError, HandlerResult, Reply};
use crate::palette::objects::object::text_matches;
use crate::palette::profiles::profile::Profile;
use crate::palette::state::{State, array_items, string_field};

/// The filterable properties and their types.
const FILTER_PROPERTIES: [(&str, &str); 8] = [
    ("clusterName", "string"),
    ("environment", "string"),
    ("clusterState", "string"),
    ("healthState", "string"),
    ("isDeleted", "bool"),
    ("tags", "string"),
    ("projectUid", "string"),
    ("cloudAccountUid", "string"),
];

/// See [`Rules::search_lags`](crate::palette::Rules::search_lags).
const SEARCH_LAG_MS: i64 = 600_000;

/// Returns the state that searches show.
fn searched_state(state: &State, cluster: &Cluster) -> &'static str {
    let is_recent = |deleted_ms| state.now_ms < deleted_ms + SEARCH_LAG_MS;
    if state.rules.search_lags && cluster.deleted_ms.is_some_and(is_recent) {
        return "Deleting";
    }
    cluster.state()
}

fn filter_property_value(state: &State, cluster: &Cluster, name: &str) -> Value {
    match name {
        "environment" => json!(cluster.cloud_type()),
        "clusterState" => json!(searched_state(state, cluster)),
        "healthState" => json!(
            cluster
                .health_json(state)
                .map_or_else(String::new, |health| string_field(&health, "state")
                    .to_owned())
        ),
        "isDeleted" => json!(searched_state(state, cluster) == "Deleted"),
        "projectUid" => json!(cluster.project),
        "cloudAccountUid" => json!(cluster.account_uid),
        "tags" => labels_to_tags(&Value::Object(cluster.labels.clone())),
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
pub(crate) fn labels_to_tags(labels: &Value) -> Value {
    let labels = labels.as_object().into_iter().flatten();
    let tags = labels.map(|(name, value)| match value.as_str() {
        None | Some("" | "spectro__tag") => name.clone(),
        Some(value) => format!("{name}:{value}"),
    });
    tags.collect()
}

/// Whether an object matches a search filter. `known` lists the filterable properties and types, and `property` returns
/// their values.
pub(crate) fn matches_filter(
    filter: &Value,
    known: &[(&str, &str)],
    property: &dyn Fn(&str) -> Value,
) -> Result<bool, ApiError> {
    let mut groups = Vec::new();
    for group in array_items(&filter["filterGroups"]) {
        let mut results = Vec::new();
        for item in array_items(&group["filters"]) {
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
    let name = string_field(item, "property");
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
    let results: Vec<bool> = array_items(&condition["match"]["values"])
        .iter()
        .filter_map(Value::as_str)
        .map(fold)
        .map(|wanted| {
            found
                .iter()
                .any(|found| match string_field(condition, "operator") {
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
    let filters_on_deleted = array_items(&filter["filterGroups"])
        .iter()
        .flat_map(|group| array_items(&group["filters"]))
        .any(|item| item["property"] == "isDeleted");
    let mut found = Vec::new();
    let clusters = state
        .clusters
        .iter()
        .filter(|cluster| !cluster.is_gateway && state.is_cluster_in_scope(call, cluster));
    for cluster in clusters {
        let property = |name: &str| filter_property_value(state, cluster, name);
        if (filters_on_deleted || searched_state(state, cluster) != "Deleted")
            && matches_filter(filter, &FILTER_PROPERTIES, &property)?
        {
            found.push(cluster);
        }
    }

    for key in array_items(&call.body["sort"]).iter().rev() {
        let field = string_field(key, "field");
        let number = |cluster: &Cluster| {
            filter_property_value(state, cluster, field)
                .as_i64()
                .unwrap_or(0)
        };
        let word = |cluster: &Cluster| {
            filter_property_value(state, cluster, field)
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
fn cluster_summary_json(state: &State, cluster: &Cluster) -> Value {
    let project = cluster.project.as_deref();
    let account = state
        .account(&cluster.account_uid)
        .map_or("", |account| account.name.as_str());
    let templates: Vec<Value> = cluster
        .profiles
        .iter()
        .map(Profile::template_meta)
        .collect();

    let (first, templates) = if state.rules.summaries_name_one_profile {
        // An upgraded infrastructure profile moves to the end.
        let add_on = templates
            .iter()
            .find(|template| template["type"] == "add-on");
        (add_on.or(templates.first()).cloned(), Vec::new())
    } else {
        (templates.first().cloned(), templates)
    };

    let mut status = json!({
        "state": searched_state(state, cluster), "notifications": {"isAvailable": !state.republished_profiles(cluster).is_empty(), "isTemplateVariableResolutionPending": false},
    });
    if let Some(health) = cluster.health_json(state) {
        status["health"] = health;
    }
    if let Some(repave) = cluster.repave.state() {
        status["repave"] = json!({"state": repave});
    }

    json!({
        "metadata": cluster.metadata_json(state),
        "specSummary": {
            "archTypes": ["amd64"], "cloudAccountMeta": {"name": account, "uid": cluster.account_uid},
            "cloudConfig": {
                "cloudType": cluster.cloud_type(), "uid": cluster.config_uid,
                "machinePools": cluster.pools.iter().map(|pool| pool.meta_json(cluster, state)).collect::<Vec<_>>(),
            },
            "clusterProfileTemplate": first, "clusterProfileTemplates": templates,
            "projectMeta": {"name": project.and_then(|uid| state.resource_name(uid)).unwrap_or_default(), "uid": project.unwrap_or_default()},
        },
        "status": status,
    })
}

/// Handles `POST /v1/dashboard/spectroclusters/search`.
pub(crate) fn search(state: &State, call: &Call) -> HandlerResult {
    let found: Vec<Value> = matching_clusters(state, call)?
        .into_iter()
        .map(|cluster| cluster_summary_json(state, cluster))
        .collect();
    Ok(Reply::ok(call.paginate(found)?))
}

/// Handles `GET /v1/dashboard/spectroclusters/repaveStatus`.
pub(crate) fn list_by_repave_status(state: &State, call: &Call) -> HandlerResult {
    let found: Vec<Value> = state
        .clusters
        .iter()
        .filter(|cluster| {
            !cluster.is_deleted()
                && state.is_cluster_in_scope(call, cluster)
                && cluster.repave.state()
                    == Some(call.query_param("repaveState").unwrap_or("Pending"))
        })
        .map(|cluster| cluster_summary_json(state, cluster))
        .collect();
    Ok(Reply::ok(call.paginate(found)?))
}

/// Handles `GET /v1/dashboard/spectroclusters/metadata`.
pub(crate) fn list_metadata(state: &State, call: &Call) -> HandlerResult {
    let name = &call.body["filter"]["name"];
    let items: Vec<Value> = state
        .clusters
        .iter()
        .filter(|cluster| text_matches(name, &cluster.name))
        .filter(|cluster| {
            !cluster.is_deleted() && !cluster.is_gateway && state.is_cluster_in_scope(call, cluster)
        })
        .map(|cluster| cluster.metadata_json(state))
        .collect();
    Ok(Reply::ok(json!({"items": items})))
}

/// Handles `GET /v1/dashboard/spectroclusters/search/schema`.
pub(crate) fn get_search_schema(_: &State, _: &Call) -> HandlerResult {
    let properties: Vec<Value> = FILTER_PROPERTIES
        .iter()
        .map(|(name, kind)| json!({"name": name, "displayName": name, "type": kind, "isDeprecated": false}))
        .collect();
    Ok(Reply::ok(json!({"schema": {"properties": properties}})))
}

/// Handles `GET /v1/spectroclusters/tags`.
pub(crate) fn list_tags(state: &State, call: &Call) -> HandlerResult {
    let clusters = state
        .clusters
        .iter()
        .filter(|cluster| state.is_cluster_in_scope(call, cluster));
    let tags = clusters
        .flat_map(|cluster| array_items(&filter_property_value(state, cluster, "tags")).to_vec());
    let mut tags: Vec<String> = tags
        .map(|tag| tag.as_str().unwrap_or_default().to_owned())
        .collect();
    tags.sort_unstable();
    tags.dedup();
    Ok(Reply::ok(json!({"tags": tags})))
}

/// Builds JSON that serves as both `v1SpectroClusterMetadataSearch` and `v1SpectroClusterMeta`.
fn cluster_meta_json(state: &State, cluster: &Cluster) -> Value {
    let project = cluster.project.as_deref();
    let spec = json!({
        "archType": ["amd64"], "cloudAccountUid": cluster.account_uid, "cloudType": cluster.cloud_type(), "clusterType": "PureManage",
        "tags": filter_property_value(state, cluster, "tags"),
        "projectMeta": {"name": project.and_then(|uid| state.resource_name(uid)), "uid": project},
    });
    let health = cluster.health_json(state).unwrap_or_default();
    json!({
        "metadata": cluster.metadata_json(state), "spec": spec, "specSummary": spec,
        "status": {"state": cluster.state(), "health": {"state": health["state"]}, "updates": {"isUpdatesPending": !state.republished_profiles(cluster).is_empty()}},
    })
}

/// Handles `POST /v1/dashboard/spectroclusters/metadata/search`.
pub(crate) fn search_metadata(state: &State, call: &Call) -> HandlerResult {
    let found = matching_clusters(state, call)?.into_iter();
    call.list_reply(
        state,
        found
            .map(|cluster| cluster_meta_json(state, cluster))
            .collect(),
    )
}

/// Handles `GET /v1/dashboard/spectroclusters/meta`.
pub(crate) fn list_cluster_meta(state: &State, call: &Call) -> HandlerResult {
    let found = matching_clusters(state, call)?.into_iter();
    call.shaped_reply(
        state,
        &found
            .map(|cluster| cluster_meta_json(state, cluster))
            .collect(),
    )
}
