//! Users, roles and permissions.

use serde::Serialize;
use serde_json::{Value, json};

use crate::palette::api::call::Call;
use crate::palette::api::reply::{ApiError, HandlerResult};
use crate::palette::objects::object::Object;
use crate::palette::profiles::pack::uid_from_name;
use crate::palette::rules::Rules;
use crate::palette::state::{State, array_items, string_field};

/// The permission for the admin kubeconfig since Palette 4.8.
const ADMIN_KUBECONFIG: &str = "cluster.adminKubeconfigDownload";

/// The verbs of permissions.
const PERMISSION_VERBS: [&str; 5] = ["create", "delete", "get", "list", "update"];

/// Maps the path segment after `/v1` to the resource name in permissions. Tenant resources come last.
const RESOURCES: [(&str, &str); 25] = [
    ("spectroclusters", "cluster"),
    ("cloudconfigs", "cluster"),
    ("clusterTemplates", "clusterTemplate"),
    ("clusterprofiles", "clusterProfile"),
    ("cloudaccounts", "cloudaccount"),
    ("clouds", "cloudaccount"),
    ("packs", "packRegistry"),
    ("registries", "packRegistry"),
    ("spcPolicies", "policy"),
    ("assets", "location"),
    ("events", "cluster"),
    ("notifications", "cluster"),
    ("metrics", "cluster"),
    ("workspaces", "workspace"),
    ("clustergroups", "clusterGroup"),
    ("overlords", "privateGateway"),
    ("pcg", "privateGateway"),
    ("projects", "project"),
    ("users", "user"),
    ("teams", "team"),
    ("roles", "role"),
    ("permissions", "role"),
    ("filters", "filter"),
    ("apiKeys", "apiKey"),
    ("tenants", "tenant"),
];
/// The number of leading `RESOURCES` entries that have project scope.
const PROJECT_RESOURCE_COUNT: usize = 15;

/// The roles of the built-in users: name, scope and verbs.
const ROLES: [(&str, &str, &[&str]); 4] = [
    ("Tenant Admin", "tenant", &PERMISSION_VERBS),
    ("Project Admin", "project", &PERMISSION_VERBS),
    (
        "Project Editor",
        "project",
        &["create", "get", "list", "update"],
    ),
    ("Project Viewer", "project", &["get", "list"]),
];

/// Built-in roles without users: name, scope, resources (empty means all) and verbs. The names come from the vendor's
/// documentation of tenant, project and resource roles. The permissions are inferred from the names.
const UNASSIGNED_ROLES: [(&str, &str, &[&str], &[&str]); 26] = [
    ("Tenant Viewer", "tenant", &[], &["get", "list"]),
    ("Tenant Project Admin", "tenant", &[], &PERMISSION_VERBS),
    (
        "Tenant Cluster Profile Admin",
        "tenant",
        &["clusterProfile"],
        &PERMISSION_VERBS,
    ),
    (
        "Tenant Cluster Group Admin",
        "tenant",
        &["clusterGroup"],
        &PERMISSION_VERBS,
    ),
    (
        "Tenant Cluster Group Editor",
        "tenant",
        &["clusterGroup"],
        &EDIT_VERBS,
    ),
    (
        "Tenant Cluster Group Viewer",
        "tenant",
        &["clusterGroup"],
        &["get", "list"],
    ),
    ("Tenant Role Admin", "tenant", &["role"], &PERMISSION_VERBS),
    ("Tenant Team Admin", "tenant", &["team"], &PERMISSION_VERBS),
    ("Tenant User Admin", "tenant", &["user"], &PERMISSION_VERBS),
    ("Cluster Admin", "project", &["cluster"], &PERMISSION_VERBS),
    ("Cluster Editor", "project", &["cluster"], &EDIT_VERBS),
    ("Cluster Viewer", "project", &["cluster"], &["get", "list"]),
    (
        "Cluster Profile Admin",
        "project",
        &["clusterProfile"],
        &PERMISSION_VERBS,
    ),
    (
        "Cluster Profile Editor",
        "project",
        &["clusterProfile"],
        &EDIT_VERBS,
    ),
    (
        "Cluster Profile Viewer",
        "project",
        &["clusterProfile"],
        &["get", "list"],
    ),
    (
        "Cloud Account Admin",
        "project",
        &["cloudaccount"],
        &PERMISSION_VERBS,
    ),
    (
        "Cloud Account Editor",
        "project",
        &["cloudaccount"],
        &EDIT_VERBS,
    ),
    (
        "Cloud Account Viewer",
        "project",
        &["cloudaccount"],
        &["get", "list"],
    ),
    (
        "Workspace Admin",
        "project",
        &["workspace"],
        &PERMISSION_VERBS,
    ),
    ("Workspace Operator", "project", &["workspace"], &EDIT_VERBS),
    (
        "Resource Cluster Admin",
        "resource",
        &["cluster"],
        &MANAGE_VERBS,
    ),
    (
        "Resource Cluster Editor",
        "resource",
        &["cluster"],
        &EDIT_VERBS,
    ),
    (
        "Resource Cluster Viewer",
        "resource",
        &["cluster"],
        &["get", "list"],
    ),
    (
        "Resource Cluster Profile Admin",
        "resource",
        &["clusterProfile"],
        &MANAGE_VERBS,
    ),
    (
        "Resource Cluster Profile Editor",
        "resource",
        &["clusterProfile"],
        &EDIT_VERBS,
    ),
    (
        "Resource Cluster Profile Viewer",
        "resource",
        &["clusterProfile"],
        &["get", "list"],
    ),
];
/// Gateways belong to the tenant, but the project roles for clusters may read them.
const GATEWAY_READS: [&str; 2] = ["privateGateway.get", "privateGateway.list"];
const EDIT_VERBS: [&str; 3] = ["get", "list", "update"];
const MANAGE_VERBS: [&str; 4] = ["delete", "get", "list", "update"];

fn permissions_for_scope(scope: &str, verbs: &[&str]) -> Vec<String> {
    let resources = match scope {
        "tenant" => &RESOURCES[..],
        _ => &RESOURCES[..PROJECT_RESOURCE_COUNT],
    };
    let mut all: Vec<String> = resources
        .iter()
        .flat_map(|(_, resource)| verbs.iter().map(move |verb| format!("{resource}.{verb}")))
        .collect();
    if scope == "project" {
        all.extend(GATEWAY_READS.map(str::to_owned));
    }
    all.sort_unstable();
    all.dedup();
    all
}

/// Adds the built-in roles, and one user for each entry in `ROLES`.
pub(crate) fn add_builtins(state: &mut State) {
    for (name, scope, resources, verbs) in UNASSIGNED_ROLES {
        let mut permissions = permissions_for_scope(scope, verbs);
        let is_its = |permission: &String| {
            let resource = permission.split('.').next().unwrap_or_default();
            let is_for_clusters = resource == "privateGateway" && resources == ["cluster"];
            resources.is_empty() || resources.contains(&resource) || is_for_clusters
        };
        permissions.retain(is_its);
        let spec = json!({"scope": scope, "type": "system", "permissions": permissions});
        let uid = uid_from_name(name);
        state.objects.push(Object::builtin("role", uid, name, spec));
    }

    for (name, scope, verbs) in ROLES {
        let role = state.uids.next();
        let spec = json!({"scope": scope, "type": "system", "permissions": permissions_for_scope(scope, verbs)});
        state
            .objects
            .push(Object::builtin("role", role.clone(), name, spec));

        let is_admin = scope == "tenant";
        let uid = if is_admin {
            state.tenant.user_uid.clone()
        } else {
            state.uids.next()
        };
        let word = name.to_lowercase().replace(' ', "-");
        let key = if is_admin {
            state.tenant.api_key.clone()
        } else {
            state.uids.random_string(44)
        };
        let spec = json!({
            "emailId": format!("{word}@testbed.example"), "firstName": name, "lastName": "", "password": format!("{word}-password"),
            "roles": if is_admin { json!([role]) } else { json!([]) },
        });
        state
            .objects
            .push(Object::builtin("user", uid.clone(), name, spec));

        if !is_admin {
            let projects = json!([{"projectUid": state.tenant.project_uid, "roles": [role]}]);
            state.documents.insert(
                format!("/v1/users/{uid}/projects"),
                json!({"projects": projects}),
            );
            let spec = json!({"key": key, "user": {"uid": uid}});
            let stored = state.uids.next();
            state
                .objects
                .push(Object::builtin("apiKey", stored, &word, spec));
        }
    }
}

/// A user account in the simulated Palette.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct PaletteUser {
    /// `Tenant Admin`, `Project Admin`, `Project Editor` or `Project Viewer`.
    pub role: String,
    /// The email address to log in with.
    pub email: String,
    /// The password that the simulated Palette user logs in with.
    pub password: String,
    /// An API key that authenticates as the simulated Palette user.
    pub api_key: String,
}

/// Returns the built-in users and their credentials.
pub(crate) fn builtin_users(state: &State) -> Vec<PaletteUser> {
    let users = state.objects_of_kind("user").filter(|user| user.is_builtin);
    users
        .map(|user| {
            let keys = state.objects_of_kind("apiKey");
            let key = keys
                .map(|key| &key.spec)
                .find(|key| key["user"]["uid"] == user.uid.as_str());
            let key = key.map_or(state.tenant.api_key.as_str(), |key| {
                string_field(key, "key")
            });
            PaletteUser {
                role: user.name().to_owned(),
                email: string_field(&user.spec, "emailId").to_owned(),
                password: string_field(&user.spec, "password").to_owned(),
                api_key: key.to_owned(),
            }
        })
        .collect()
}

/// Validates a user. The email address identifies a user, not the name.
pub(crate) fn validate_user(
    state: &mut State,
    _: &Call,
    user: &mut Object,
) -> Result<(), ApiError> {
    let address = string_field(&user.spec, "emailId");
    if !address.contains('@') {
        return Err(ApiError::invalid(
            "spec.emailId: an e-mail address is needed",
        ));
    }

    let unknown = array_items(&user.spec["roles"]).iter().find(|role| {
        !state
            .objects_of_kind("role")
            .any(|known| *role == known.uid.as_str())
    });
    if let Some(role) = unknown {
        return Err(ApiError::invalid(format!(
            "spec.roles: there is no role with uid {role}"
        )));
    }

    let is_taken = |other: &Object| other.uid != user.uid && other.spec["emailId"] == address;
    if state.objects_of_kind("user").any(is_taken) {
        let message = format!("User with emailId '{address}' already exists");
        return Err(ApiError::new(409, "UserAlreadyExists", message));
    }

    let name = format!(
        "{} {}",
        string_field(&user.spec, "firstName"),
        string_field(&user.spec, "lastName")
    );
    user.metadata.insert("name".to_owned(), name.trim().into());
    Ok(())
}

impl State {
    /// The uids of the roles that a user has in a project, or in the tenant.
    fn user_role_uids(&self, user: &str, project: Option<&str>) -> Vec<String> {
        let stored = self
            .objects_of_kind("user")
            .find(|stored| stored.uid == user);
        let tenant = self.document_or_default(&format!("/v1/users/{user}/roles"), "{}");
        let projects = self.document_or_default(&format!("/v1/users/{user}/projects"), "{}");
        let here = array_items(&projects["projects"])
            .iter()
            .filter(|known| project.is_some() && known["projectUid"].as_str() == project);
        let mut roles: Vec<Value> = here
            .flat_map(|known| array_items(&known["roles"]).to_vec())
            .collect();
        roles.extend_from_slice(array_items(&tenant["roles"]));
        roles.extend(
            stored
                .into_iter()
                .flat_map(|user| array_items(&user.spec["roles"]).to_vec()),
        );
        roles
            .iter()
            .filter_map(Value::as_str)
            .map(str::to_owned)
            .collect()
    }

    /// Whether a user has the permission in a project, or in the tenant.
    fn has_permission(&self, user: &str, project: Option<&str>, permission: &str) -> bool {
        let roles = self.user_role_uids(user, project);
        self.objects_of_kind("role")
            .filter(|role| roles.contains(&role.uid))
            .any(|role| {
                array_items(&role.spec["permissions"]).iter().any(|known| {
                    known == permission
                        || (permission == ADMIN_KUBECONFIG && known == "cluster.delete")
                })
            })
    }

    /// Rejects a user who lacks the permission for an operation.
    pub(crate) fn check_permission(&self, call: &Call) -> Result<(), ApiError> {
        let permission = required_permission(call, self.rules);
        if call.user == self.tenant.user_uid
            || permission.is_empty()
            || self.has_permission(&call.user, call.project.as_deref(), &permission)
        {
            return Ok(());
        }
        if call.project.is_some()
            && self
                .user_role_uids(&call.user, call.project.as_deref())
                .is_empty()
        {
            let message = "You have no role in this project";
            return Err(ApiError::forbidden_by_rule("ResourceAccessDenied", message));
        }
        let message = format!("Your role does not have the permission '{permission}'");
        Err(ApiError::new(403, "AccessDenied", message))
    }
}

/// Returns the permission that an operation needs, such as `cluster.create`. Empty if the operation is unrestricted.
pub(crate) fn required_permission(call: &Call, rules: Rules) -> String {
    let template = &call.operation.template;
    if rules.restricts_admin_kubeconfig && template.contains("/assets/admin") {
        return ADMIN_KUBECONFIG.to_owned();
    }
    let mut words = template.split('/').skip(2);
    let first = match words.next() {
        Some("dashboard") => words.next().unwrap_or_default(),
        // Asset paths are under `users`, but assets belong to projects.
        Some("users") if template.contains("/assets/") => "assets",
        Some("users") if template.ends_with("/info") => return String::new(),
        first => first.unwrap_or_default(),
    };
    let verb = match call.operation.method {
        "GET" => "get",
        "DELETE" => "delete",
        "POST" if call.operation.documents_status(201) => "create",
        // A search or validation only reads.
        "POST" if call.operation.documents_status(200) || template.contains("/validate") => "get",
        _ => "update",
    };
    // Every user can read projects.
    if verb == "get" && first == "projects" {
        return String::new();
    }
    // A pairing code registers a gateway.
    if template.ends_with("/pairing/code") || template.ends_with("/overlords/maas/manifest") {
        return "privateGateway.create".to_owned();
    }
    let found = RESOURCES.iter().find(|(path, _)| *path == first);
    found.map_or_else(String::new, |(_, resource)| format!("{resource}.{verb}"))
}

/// Returns a resource's display name, such as `App Deployment`.
fn display_name(resource: &str) -> String {
    let mut title = String::new();
    for letter in resource.chars() {
        if title.is_empty() {
            title.push(letter.to_ascii_uppercase());
        } else {
            title.extend(letter.is_ascii_uppercase().then_some(' '));
            title.push(letter);
        }
    }
    title
}

/// Handles `GET /v1/permissions`.
pub(crate) fn list_permissions(state: &State, call: &Call) -> HandlerResult {
    let scope = call.query_param("scope");
    let all: Vec<Value> = ["tenant", "project"]
        .into_iter()
        .filter(|known| scope.is_none_or(|scope| scope == *known))
        .flat_map(|scope| {
            let of_scope = permissions_for_scope(scope, &PERMISSION_VERBS);
            let mut resources: Vec<&str> = RESOURCES.iter().map(|(_, name)| *name).collect();
            resources.dedup();
            resources.into_iter().filter_map(move |name| {
                let own: Vec<&String> = of_scope
                    .iter()
                    .filter(|permission| permission.split('.').next() == Some(name))
                    .collect();
                let json = json!({"name": display_name(name), "scope": scope, "permissions": own});
                (!own.is_empty()).then_some(json)
            })
        })
        .collect();
    call.shaped_reply(state, &Value::from(all))
}

/// `GET /v1/users/{uid}/projects` and `GET /v1/teams/{uid}/projects`: returns the stored roles with project names.
pub(crate) fn list_project_roles(state: &State, call: &Call) -> HandlerResult {
    let stored = state.document_or_default(&call.url, "{}");
    let projects: Vec<Value> = array_items(&stored["projects"])
        .iter()
        .map(|project| {
            let uid = string_field(project, "projectUid");
            json!({"uid": uid, "name": state.resource_name(uid), "roles": project["roles"], "inheritedRoles": []})
        })
        .collect();
    call.shaped_reply(state, &json!({"projects": projects}))
}

/// `GET /v1/workspaces/users/{userUid}/roles` and its team equivalent: lists workspace roles by project.
pub(crate) fn list_workspace_roles(state: &State, call: &Call) -> HandlerResult {
    let stored = state.document_or_default(&call.url, "{}");
    let roles_in = |uid: &str| {
        let mut stored = array_items(&stored["workspaces"]).iter();
        let stored = stored.find(|stored| stored["uid"] == uid)?;
        Some(&stored["roles"]).filter(|roles| !array_items(roles).is_empty())
    };
    let projects = state.objects_of_kind("project").filter_map(|project| {
        let workspaces = state.objects_of_kind("workspace");
        let workspaces = workspaces.filter(|workspace| workspace.project.as_ref() == Some(&project.uid));
        let workspaces = workspaces.filter_map(|workspace| {
            let roles = roles_in(&workspace.uid)?;
            Some(json!({"uid": workspace.uid, "name": workspace.name(), "roles": roles, "inheritedRoles": []}))
        });
        let workspaces: Vec<Value> = workspaces.collect();
        let json = json!({"uid": project.uid, "name": project.name(), "workspaces": workspaces});
        (!workspaces.is_empty()).then_some(json)
    });
    call.shaped_reply(state, &json!({"projects": projects.collect::<Vec<_>>()}))
}

/// `GET /v1/users/{uid}/roles`: lists the user's tenant roles.
pub(crate) fn list_tenant_roles(state: &State, call: &Call) -> HandlerResult {
    let uid = call.path_param("uid");
    if !state.objects_of_kind("user").any(|user| user.uid == uid) {
        return Err(ApiError::not_found("user", uid));
    }
    call.shaped_reply(state, &json!({"roles": state.user_role_uids(uid, None)}))
}
