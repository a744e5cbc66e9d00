//! Users.

use serde_json::{Value, json};

use super::kind::{Kind, Permission, RenderContext, collection_op, custom_lookup_op};
use super::kinds::{ADDRESS, IP_RANGE};
use super::{object_response, render_embedded};
use crate::call::{Call, last_value};
use crate::reply::{HandlerResult, Reply};
use crate::state::State;

pub(crate) static USER: Kind = Kind {
    uri: "users/{username}/",
    keys: &["username"],
    numbered: false,
    order: Some("username"),
    idempotent_delete: true,
    operations: &[
        collection_op("POST", "", Permission::Admin, create),
        collection_op("GET", "whoami", Permission::AnyUser, whoami),
        custom_lookup_op("DELETE", "", Permission::Admin, delete_user),
    ],
    delete: before_delete,
    ..Kind::new("users/", &["users/{username}/"], "User", "User")
};

fn whoami(state: &mut State, call: &Call) -> HandlerResult {
    let name = [call.user()?.name.clone()];
    let at = state.resolve_path(&USER, &name)?;
    Ok(object_response(state, &USER, at, RenderContext::Detail))
}

/// `POST users/`. Reports only the first missing field.
pub(crate) fn create(state: &mut State, call: &Call) -> HandlerResult {
    let needed = |name: &str| call.form.required_value(name);
    let username = needed("username")?;
    let email = needed("email")?;
    let password = needed("password")?;
    let superuser = match needed("is_superuser")? {
        "0" => false,
        "1" => true,
        other => {
            return Err(Reply::error(
                500,
                &format!("invalid literal for int() with base 10: '{other}'"),
            ));
        }
    };

    if username.is_empty() {
        return Err(Reply::error(500, "The given username must be set"));
    }
    let is_taken = |key: &str, text: &str| state.find_index_by(&USER, key, text).is_some();
    if is_taken("username", username) || (!email.is_empty() && is_taken("email", email)) {
        // MAAS retries the database's uniqueness violation, and finally returns 409.
        return Err(Reply::conflict());
    }

    let mut user = json!({
        "username": username, "email": email, "is_superuser": superuser, "is_local": true,
    });
    user["resource_uri"] = USER.uri(&user).into();
    let reply = Reply::json(&user);
    user["_password"] = password.into();
    state.objects_of_mut(&USER).push(user);
    Ok(reply)
}

/// `DELETE users/{username}/`. Can transfer the user's resources to another user.
fn delete_user(state: &mut State, call: &Call) -> HandlerResult {
    if call.user()?.name == call.path_id() {
        return Err(Reply::error(400, "An administrator cannot self-delete."));
    }
    let Some(at) = state.find_index_by(&USER, "username", call.path_id()) else {
        return Ok(Reply::deleted());
    };
    let user = state.objects_of(&USER)[at].clone();
    let new_owner =
        last_value(&call.query, "transfer_resources_to").filter(|new_owner| !new_owner.is_empty());
    if let Some(new_owner) = new_owner {
        let new_owner = state.resolve_path(&USER, &[new_owner.to_owned()])?;
        let new_owner = render_embedded(state, &USER, &state.objects_of(&USER)[new_owner]);
        transfer_resources(state, call.path_id(), &new_owner);
    }
    state.delete(&USER, &user)?;
    Ok(Reply::deleted())
}

/// User-owned object types, with their owner field and their name in error messages.
static USER_OWNED_KINDS: [(&Kind, &str, &str); 2] = [
    (&ADDRESS, "owner", "static IP address(es)"),
    (&IP_RANGE, "user", "IP range(s)"),
];

fn transfer_resources(state: &mut State, from: &str, to: &Value) {
    for (kind, field, _) in USER_OWNED_KINDS {
        let objects = state.objects_of_mut(kind).iter_mut();
        for object in objects.filter(|object| object[field]["username"] == from) {
            object[field] = to.clone();
        }
    }
    let nodes = state.nodes.iter_mut();
    for node in nodes.filter(|node| node.owner() == Some(from)) {
        node.set("owner", to["username"].clone());
    }
}

/// Rejects deleting a user who still owns resources, and otherwise removes the user's API keys.
fn before_delete(state: &mut State, user: &Value) -> Result<(), Reply> {
    let name = user["username"].as_str().unwrap_or_default();
    let mut left: Vec<(usize, &str)> = Vec::new();
    for (kind, field, noun) in USER_OWNED_KINDS {
        let objects = state.objects_of(kind).iter();
        let own = objects.filter(|object| object[field]["username"] == name);
        left.push((own.count(), noun));
    }
    let nodes = state.nodes.iter();
    let own = nodes.filter(|node| node.owner() == Some(name));
    left.push((own.count(), "node(s)"));
    left.retain(|(count, _)| *count > 0);
    if !left.is_empty() {
        let left: Vec<String> = left
            .iter()
            .map(|(count, noun)| format!("{count} {noun}"))
            .collect();
        let left = left.join(", ");
        let message = format!("User {name} cannot be deleted: {left} are still allocated");
        return Err(Reply::error(400, &message));
    }
    state.keys.retain(|key| key.user != name);
    Ok(())
}

impl State {
    /// The ID of a user, which only DNS records expose.
    pub(crate) fn user_id(&self, name: &str) -> Option<u64> {
        let at = self.find_index_by(&USER, "username", name)?;
        self.objects_of(&USER)[at]["_id"].as_u64()
    }
}
