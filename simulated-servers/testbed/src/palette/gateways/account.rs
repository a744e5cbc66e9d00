//! MAAS cloud accounts, and the MAAS lookups that use them.

use serde_json::{Map, Value, json};

use crate::maas::Region;
use crate::palette::api::call::Call;
use crate::palette::api::reply::{ApiError, HandlerResult, Reply};
use crate::palette::controllers::region_client::RegionClient;
use crate::palette::objects::object::SECRET_MASK;
use crate::palette::state::{State, array_items, string_field};

/// A MAAS endpoint and its API key.
#[derive(Clone, Debug)]
pub(crate) struct Account {
    pub(crate) uid: String,
    pub(crate) name: String,
    /// The UID of the owning project, or `None` for tenant scope.
    pub(crate) project: Option<String>,
    /// Whether this tenant account is shared with all projects.
    pub(crate) is_shared: bool,
    /// Whether it is part of the simulator's initial state.
    pub(crate) is_builtin: bool,
    pub(crate) metadata: Map<String, Value>,
    pub(crate) endpoint: String,
    pub(crate) api_key: String,
    /// The MAAS user who owns the API key.
    pub(crate) user: String,
    preferred_subnets: Vec<Value>,
    created_ms: i64,
    modified_ms: i64,
}

impl Account {
    fn from_request(state: &mut State, region: &Region, call: &Call) -> Result<Self, ApiError> {
        let metadata = &call.body["metadata"];
        let spec = &call.body["spec"];
        let name = string_field(metadata, "name");
        if name.is_empty() {
            return Err(ApiError::invalid("metadata.name: is required"));
        }
        let gateway = metadata["annotations"]["overlordUid"].as_str();
        state.ensure_gateway_running(gateway.filter(|uid| !uid.is_empty()))?;
        let endpoint = string_field(spec, "apiEndpoint");
        let api_key = string_field(spec, "apiKey");
        let user = verify_maas_api_key(state, region, endpoint, api_key)?;
        Ok(Self {
            uid: state.uids.next(),
            name: name.to_owned(),
            project: call.project.clone(),
            is_shared: true,
            is_builtin: false,
            metadata: metadata.as_object().cloned().unwrap_or_default(),
            endpoint: endpoint.to_owned(),
            api_key: api_key.to_owned(),
            user,
            preferred_subnets: array_items(&spec["preferredSubnets"]).to_vec(),
            created_ms: state.now_ms,
            modified_ms: state.now_ms,
        })
    }

    /// Returns the UID of the account's gateway.
    pub(crate) fn gateway(&self) -> Option<&str> {
        let uid = self.metadata.get("annotations")?["overlordUid"].as_str();
        uid.filter(|uid| !uid.is_empty())
    }

    /// Moves the account to the `target` gateway, if it uses the `source` gateway.
    pub(crate) fn migrate_gateway(&mut self, source: &str, target: &str) {
        if self.gateway() == Some(source) {
            self.metadata["annotations"]["overlordUid"] = target.into();
        }
    }

    /// Stores an endpoint and an API key that MAAS has accepted for `user`.
    pub(crate) fn set_credentials(&mut self, spec: &Value, user: &str) {
        string_field(spec, "apiEndpoint").clone_into(&mut self.endpoint);
        string_field(spec, "apiKey").clone_into(&mut self.api_key);
        user.clone_into(&mut self.user);
        self.preferred_subnets = array_items(&spec["preferredSubnets"]).to_vec();
    }

    /// Whether the account is visible in the request's scope.
    pub(crate) fn is_visible(&self, state: &State, call: &Call) -> bool {
        state.is_in_scope(call, self.project.as_deref(), self.is_shared)
    }

    fn to_json(&self, state: &State) -> Value {
        let mut metadata = state.resource_metadata_json(
            self.project.as_deref(),
            &self.name,
            &self.uid,
            self.created_ms,
            self.modified_ms,
        );
        state.add_labels_and_annotations(&mut metadata, &self.metadata);
        let key = if state.rules.shows_keys {
            &self.api_key
        } else {
            SECRET_MASK
        };
        json!({
            "apiVersion": "cluster.spectrocloud.com/v1alpha1", "kind": "maas", "metadata": metadata,
            "spec": {"apiEndpoint": self.endpoint, "apiKey": key, "preferredSubnets": self.preferred_subnets},
            "status": {"state": "Active"},
        })
    }
}

/// Creates a gateway's default account, and returns its UID.
pub(crate) fn create_default(state: &mut State, gateway: &str, name: &str) -> String {
    let uid = state.uids.next();
    let annotations = json!({"overlordUid": gateway});
    state.accounts.push(Account {
        uid: uid.clone(),
        name: name.to_owned(),
        project: None,
        is_shared: false,
        is_builtin: state.now_ms == state.started_ms,
        metadata: Map::from_iter([("annotations".to_owned(), annotations)]),
        endpoint: format!("{}/MAAS", state.origin),
        api_key: crate::maas::ADMIN_KEY.to_owned(),
        user: "admin".to_owned(),
        preferred_subnets: Vec::new(),
        created_ms: state.now_ms,
        modified_ms: state.now_ms,
    });
    uid
}

/// Validates the API key with MAAS, and returns the username.
pub(crate) fn verify_maas_api_key(
    state: &mut State,
    region: &Region,
    endpoint: &str,
    api_key: &str,
) -> Result<String, ApiError> {
    let nonce = state.uids.next();
    RegionClient::new(region, &state.origin, endpoint, api_key, nonce).fetch_username()
}

/// Handles `POST /v1/clouds/maas/account/validate`.
pub(crate) fn validate_credentials(
    state: &mut State,
    region: &Region,
    call: &Call,
) -> HandlerResult {
    verify_maas_api_key(
        state,
        region,
        string_field(&call.body, "apiEndpoint"),
        string_field(&call.body, "apiKey"),
    )?;
    Ok(Reply::no_content())
}

/// Handles `GET /v1/cloudaccounts/maas`.
pub(crate) fn list(state: &State, call: &Call) -> HandlerResult {
    call.page_reply(
        visible_accounts(state, call)
            .map(|account| account.to_json(state))
            .collect(),
    )
}

/// Returns the accounts that are visible in the request's scope.
fn visible_accounts<'s>(state: &'s State, call: &'s Call) -> impl Iterator<Item = &'s Account> {
    let accounts = state.accounts.iter();
    accounts.filter(|account| account.is_visible(state, call))
}

/// Handles `GET /v1/cloudaccounts/summary`.
pub(crate) fn list_summaries(state: &State, call: &Call) -> HandlerResult {
    let entry = |account: &Account| {
        let json = account.to_json(state);
        json!({"kind": "maas", "metadata": json["metadata"], "specSummary": {"accountId": ""}, "status": json["status"]})
    };
    call.page_reply(visible_accounts(state, call).map(entry).collect())
}

/// Handles `GET /v1/dashboard/cloudaccounts/metadata`.
pub(crate) fn list_metadata(state: &State, call: &Call) -> HandlerResult {
    let is_maas = call
        .query_param("environment")
        .is_none_or(|environment| environment == "maas");
    let entry =
        |account: &Account| json!({"kind": "maas", "metadata": account.to_json(state)["metadata"]});
    let items: Vec<_> = if is_maas {
        visible_accounts(state, call).map(entry).collect()
    } else {
        Vec::new()
    };
    Ok(Reply::ok(json!({"items": items})))
}

/// Handles `POST /v1/cloudaccounts/maas`.
pub(crate) fn create(state: &mut State, region: &Region, call: &Call) -> HandlerResult {
    let account = Account::from_request(state, region, call)?;
    let is_taken =
        |known: &Account| (&known.name, &known.project) == (&account.name, &account.project);
    if state.accounts.iter().any(is_taken) {
        let message = format!("Cloud account with name '{}' already exists", account.name);
        return Err(ApiError::new(409, "CloudAccountAlreadyExists", message));
    }
    let uid = account.uid.clone();
    state.accounts.push(account);
    Ok(Reply::created(&uid))
}

/// Handles `GET /v1/cloudaccounts/maas/{uid}`.
pub(crate) fn get_account(state: &State, call: &Call) -> HandlerResult {
    Ok(Reply::ok(
        find_account_in_scope(state, call, call.path_param("uid"))?.to_json(state),
    ))
}

/// Looks up an account in the request's scope.
pub(crate) fn find_account_in_scope<'s>(
    state: &'s State,
    call: &Call,
    uid: &str,
) -> Result<&'s Account, ApiError> {
    let account = state.account(uid)?;
    if account.is_visible(state, call) {
        Ok(account)
    } else {
        Err(ApiError::not_found("cloudaccount", uid))
    }
}

/// Handles `PUT /v1/cloudaccounts/maas/{uid}`.
pub(crate) fn update(state: &mut State, region: &Region, call: &Call) -> HandlerResult {
    let uid = state.account(call.path_param("uid"))?.uid.clone();
    let fresh = Account::from_request(state, region, call)?;
    if let Some(account) = state.accounts.iter_mut().find(|account| account.uid == uid) {
        let old = account.clone();
        *account = Account {
            uid,
            project: old.project,
            is_shared: old.is_shared,
            is_builtin: old.is_builtin,
            created_ms: old.created_ms,
            ..fresh
        };
    }
    Ok(Reply::no_content())
}

/// `PATCH /v1/cloudaccounts/maas/{uid}`: applies a JSON Patch. The API key changes only if the patch sets it.
pub(crate) fn patch(state: &mut State, region: &Region, call: &Call) -> HandlerResult {
    let account = state.account(call.path_param("uid"))?;
    let mut whole = json!({
        "metadata": account.metadata, "spec": {"apiEndpoint": account.endpoint, "apiKey": account.api_key},
    });
    whole["metadata"]["name"] = account.name.clone().into();
    whole["spec"]["preferredSubnets"] = account.preferred_subnets.clone().into();

    for (at, change) in array_items(&call.body).iter().enumerate() {
        let path = string_field(change, "path");
        let (parent, field) = path.rsplit_once('/').unwrap_or_default();
        let field = field.replace("~1", "/").replace("~0", "~");
        let Some(parent) = whole.pointer_mut(parent).and_then(Value::as_object_mut) else {
            return Err(ApiError::invalid(format!(
                "[{at}].path: '{path}' does not exist"
            )));
        };
        match string_field(change, "op") {
            "remove" => drop(parent.remove(&field)),
            "add" | "replace" => drop(parent.insert(field, change["value"].clone())),
            other => {
                let message =
                    format!("[{at}].op: '{other}' is not simulated, only add, replace and remove");
                return Err(ApiError::invalid(message));
            }
        }
    }

    let whole = Call {
        body: whole,
        ..call.clone()
    };
    update(state, region, &whole)
}

/// Handles `DELETE /v1/cloudaccounts/maas/{uid}`.
pub(crate) fn delete(state: &mut State, call: &Call) -> HandlerResult {
    let account = state.account(call.path_param("uid"))?;
    let uid = account.uid.clone();
    let name = account.name.clone();
    let users = state
        .clusters
        .iter()
        .filter(|cluster| cluster.account_uid == uid && !cluster.is_deleted());
    let users: Vec<String> = users
        .map(|cluster| format!("cluster '{}'", cluster.name))
        .collect();
    if !users.is_empty() {
        return Err(ApiError::in_use("Cloud account", &name, &users));
    }
    state.accounts.retain(|account| account.uid != uid);
    Ok(Reply::no_content())
}

/// `GET /v1/cloudaccounts/maas/{uid}/properties/…` and `GET /v1/clouds/maas/…?cloudAccountUid=`: queries MAAS through
/// the gateway.
pub(crate) fn list_maas_resources(
    state: &mut State,
    region: &Region,
    call: &Call,
) -> HandlerResult {
    let what = call.url.rsplit('/').next().unwrap_or_default();
    let uid = call
        .query_param("cloudAccountUid")
        .unwrap_or_else(|| call.path_param("uid"));
    let account = find_account_in_scope(state, call, uid)?.clone();
    state.ensure_gateway_running(account.gateway())?;

    // A read must not change the UIDs of later objects.
    let origin = std::sync::Arc::clone(&state.origin);
    let nonce = state.references.next();
    let maas = RegionClient::new(region, &origin, &account.endpoint, &account.api_key, nonce);
    let resource = match what {
        "azs" => "zones/",
        "resourcePools" => "resourcepools/",
        other => &format!("{other}/"),
    };
    let found = maas.get(resource)?;

    let entry = |value: &Value| match what {
        "domains" => json!({"name": value["name"]}),
        "subnets" => json!({
            "id": value["id"], "name": value["name"], "space": value["space"],
            "vlans": {"fabric": value["vlan"]["fabric"], "id": value["vlan"]["id"], "name": value["vlan"]["name"]},
        }),
        "tags" => json!({
            "name": value["name"], "comment": value["comment"], "definition": value["definition"],
            "kernelOpts": value["kernel_opts"].as_str().unwrap_or_default(), "resourceUri": value["resource_uri"],
        }),
        _ => json!({"name": value["name"], "description": value["description"]}),
    };
    Ok(Reply::ok(
        json!({"items": array_items(&found).iter().map(entry).collect::<Vec<_>>()}),
    ))
}
