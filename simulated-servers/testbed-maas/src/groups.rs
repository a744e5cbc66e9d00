//! The user groups of MAAS 3.8 (`api/usergroups.py`).

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

use super::call::Call;
use super::entitlements::{DEPLOY_MACHINES, EDIT_MACHINES, Grant};
use super::object::user::USER;
use super::reply::{HandlerResult, Reply};
use super::state::State;

const GROUPS_PATH: &str = "/MAAS/api/2.0/groups/";
const GROUP_PATH: &str = "/MAAS/api/2.0/groups/{id}/";

/// The method, path and operation of each endpoint.
pub(crate) const ENDPOINTS: [(&str, &str, Option<&str>); 11] = [
    ("GET", GROUPS_PATH, None),
    ("POST", GROUPS_PATH, None),
    ("GET", GROUP_PATH, None),
    ("PUT", GROUP_PATH, None),
    ("DELETE", GROUP_PATH, None),
    ("GET", GROUP_PATH, Some("list_members")),
    ("POST", GROUP_PATH, Some("add_member")),
    ("POST", GROUP_PATH, Some("remove_member")),
    ("GET", GROUP_PATH, Some("list_entitlements")),
    ("POST", GROUP_PATH, Some("add_entitlement")),
    ("POST", GROUP_PATH, Some("remove_entitlement")),
];

const ADMINISTRATORS: u64 = 1;
const USERS: u64 = 2;
const ADMINISTRATOR_ENTITLEMENTS: &[&str] = &[
    EDIT_MACHINES,
    "can_edit_global_entities",
    "can_edit_controllers",
    "can_edit_identities",
    "can_edit_configurations",
    "can_edit_notifications",
    "can_edit_boot_entities",
    "can_edit_license_keys",
    "can_view_devices",
    "can_view_ipaddresses",
    "can_view_dnsrecords",
    "can_view_operations",
    "can_edit_operations",
];
const USER_ENTITLEMENTS: &[&str] = &[
    DEPLOY_MACHINES,
    "can_view_available_machines",
    "can_view_global_entities",
];

#[derive(Clone)]
struct Group {
    name: String,
    description: String,
    members: BTreeSet<String>,
    grants: Vec<Grant>,
}

impl Group {
    fn new(name: &str, description: &str, entitlements: &[&str]) -> Self {
        Self {
            name: name.to_owned(),
            description: description.to_owned(),
            members: BTreeSet::new(),
            grants: entitlements.iter().copied().map(Grant::global).collect(),
        }
    }

    fn to_json(&self, id: u64) -> Value {
        json!({"id": id, "name": self.name, "description": self.description, "resource_uri": format!("{GROUPS_PATH}{id}/")})
    }
}

#[derive(Clone)]
pub(crate) struct Groups {
    by_id: BTreeMap<u64, Group>,
    last_id: u64,
    /// The users who have been given their first group.
    known_users: BTreeSet<String>,
}

impl Default for Groups {
    fn default() -> Self {
        let administrators = Group::new(
            "Administrators",
            "Default administrators group",
            ADMINISTRATOR_ENTITLEMENTS,
        );
        let users = Group::new("Users", "Default users group", USER_ENTITLEMENTS);
        Self {
            by_id: [(ADMINISTRATORS, administrators), (USERS, users)].into(),
            last_id: USERS,
            known_users: BTreeSet::new(),
        }
    }
}

impl Groups {
    /// Gives each new user a default group, and forgets deleted users. `users` says who is a superuser.
    pub(crate) fn sync_users(&mut self, users: BTreeMap<String, bool>) {
        for name in self
            .known_users
            .clone()
            .iter()
            .filter(|name| !users.contains_key(*name))
        {
            self.remove_user(name);
        }
        for (name, is_superuser) in users {
            let id = if is_superuser { ADMINISTRATORS } else { USERS };
            if self.known_users.insert(name.clone())
                && let Some(group) = self.by_id.get_mut(&id)
            {
                group.members.insert(name);
            }
        }
    }

    pub(crate) fn remove_user(&mut self, name: &str) {
        self.known_users.remove(name);
        for group in self.by_id.values_mut() {
            group.members.remove(name);
        }
    }

    pub(crate) fn grants_of(&self, name: &str) -> Vec<Grant> {
        let groups = self
            .by_id
            .values()
            .filter(|group| group.members.contains(name));
        groups.flat_map(|group| group.grants.clone()).collect()
    }

    fn get_mut(&mut self, id: u64) -> Result<&mut Group, Reply> {
        self.by_id
            .get_mut(&id)
            .ok_or_else(|| Reply::error(404, &format!("UserGroup with id {id} not found.")))
    }

    fn check_name_is_free(&self, name: &str, own_id: Option<u64>) -> Result<(), Reply> {
        if self
            .by_id
            .iter()
            .any(|(id, group)| group.name == name && Some(*id) != own_id)
        {
            return Err(Reply::error(
                500,
                "An instance with the same unique attributes already exists.",
            ));
        }
        Ok(())
    }
}

pub(crate) fn dispatch(
    state: &mut State,
    call: &Call,
    method: &str,
    op: Option<&str>,
) -> HandlerResult {
    call.require_admin()?;
    let groups = &mut state.groups;
    let id = call.arguments.first().map(|id| id.parse().unwrap_or(0));

    match (id, method, op) {
        (None, "GET", _) => {
            let listed = groups
                .by_id
                .iter()
                .rev()
                .map(|(id, group)| group.to_json(*id));
            Ok(Reply::json(&listed.collect::<Value>()))
        }
        (None, ..) => create(groups, call),
        (Some(id), "GET", None) => Ok(Reply::json(&groups.get_mut(id)?.to_json(id))),
        (Some(id), "PUT", None) => update(groups, call, id),
        (Some(id), _, None) => {
            groups.get_mut(id)?;
            groups.by_id.remove(&id);
            Ok(Reply::deleted())
        }
        (Some(id), _, Some("list_entitlements")) => Ok(Reply::json(&groups.get_mut(id)?.grants)),
        (Some(id), _, Some("list_members")) => list_members(state, id),
        (Some(id), _, Some(op @ ("add_member" | "remove_member"))) => {
            set_member(state, call, id, op == "add_member")
        }
        (Some(id), _, Some(op)) => set_grant(state, call, id, op == "add_entitlement"),
    }
}

fn create(groups: &mut Groups, call: &Call) -> HandlerResult {
    let name = call.required_field("name")?;
    groups.check_name_is_free(name, None)?;

    groups.last_id += 1;
    let group = Group::new(name, call.form.get("description").unwrap_or_default(), &[]);
    let reply = Reply::json(&group.to_json(groups.last_id));
    groups.by_id.insert(groups.last_id, group);
    Ok(reply)
}

fn update(groups: &mut Groups, call: &Call, id: u64) -> HandlerResult {
    if let Some(name) = call.form.get("name") {
        groups.check_name_is_free(name, Some(id))?;
        name.clone_into(&mut groups.get_mut(id)?.name);
    }

    let group = groups.get_mut(id)?;
    if let Some(description) = call.form.get("description") {
        description.clone_into(&mut group.description);
    }
    Ok(Reply::json(&group.to_json(id)))
}

fn list_members(state: &mut State, id: u64) -> HandlerResult {
    let members = state.groups.get_mut(id)?.members.clone();
    let users = state
        .objects_of(&USER)
        .iter()
        .filter(|user| members.iter().any(|name| user["username"] == **name));
    let listed = users.map(|user| json!({"username": user["username"], "email": user["email"]}));
    Ok(Reply::json(&listed.collect::<Value>()))
}

fn set_member(state: &mut State, call: &Call, id: u64, is_member: bool) -> HandlerResult {
    let name = call.required_field("username")?;
    if state.user(name).is_none() {
        return Err(Reply::error(404, &format!("User '{name}' not found.")));
    }

    let members = &mut state.groups.get_mut(id)?.members;
    if !is_member {
        members.remove(name);
    } else if !members.insert(name.to_owned()) {
        return Err(Reply::error(
            409,
            &format!("User `{name}` is already a member of the group with ID `{id}`."),
        ));
    }
    Ok(Reply::plain_text(200, "OK"))
}

fn set_grant(state: &mut State, call: &Call, id: u64, is_granted: bool) -> HandlerResult {
    let resource_id = call.required_field("resource_id")?.parse();
    let grant = Grant {
        resource_type: call.required_field("resource_type")?.to_owned(),
        resource_id: resource_id
            .map_err(|_| Reply::error(400, "resource_id must be an integer."))?,
        entitlement: call.required_field("entitlement")?.to_owned(),
    };

    let mut known = ADMINISTRATOR_ENTITLEMENTS.iter().chain(USER_ENTITLEMENTS);
    let is_known = known.any(|name| {
        *name == grant.entitlement || name.replace("_edit_", "_view_") == grant.entitlement
    });
    match (grant.resource_type.as_str(), grant.resource_id) {
        ("maas", 0) if is_known => {}
        ("maas", _) if is_known => {
            return Err(Reply::error(400, "resource_id must be 0 for 'maas' type."));
        }
        ("pool", pool) if is_known && grant.entitlement.ends_with("_machines") => {
            state.pool(pool).ok_or_else(|| {
                Reply::error(404, &format!("ResourcePool with id {pool} not found."))
            })?;
        }
        (kind, _) => {
            let message = format!(
                "Entitlement '{}' is not defined for resource type '{kind}'.",
                grant.entitlement
            );
            return Err(Reply::error(400, &message));
        }
    }

    let grants = &mut state.groups.get_mut(id)?.grants;
    grants.retain(|other| *other != grant);
    grants.extend(is_granted.then_some(grant));
    Ok(Reply::plain_text(200, "OK"))
}
