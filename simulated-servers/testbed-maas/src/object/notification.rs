//! Notifications: for one user, for all users or for all administrators, until they are dismissed.

use serde_json::{Value, json};

use super::ObjectDraft;
use super::field::{EmptyValuePolicy, Field, FieldType};
use super::kind::{Action, Kind, Permission, object_op};
use super::kinds::USER;
use crate::call::Call;
use crate::oauth::User;
use crate::reply::{HandlerResult, Reply};
use crate::state::{State, array_items};

pub(crate) static NOTIFICATION: Kind = Kind {
    fields: &[
        Field::text("ident")
            .default("null")
            .when_empty(EmptyValuePolicy::Null)
            .max_length(40)
            .unique("Ident"),
        Field::object_reference("user", &USER, "username").when_empty(EmptyValuePolicy::Null),
        Field::flag("users", false),
        Field::flag("admins", false),
        Field::text("message").required(),
        Field::of_type("context", FieldType::Json).default("{}"),
        Field::of_type(
            "category",
            FieldType::Choice(&["error", "warning", "success", "info"]),
        )
        .default("\"info\""),
    ],
    fixed: r#"{"_dismissed": []}"#,
    operations: &[object_op("POST", "dismiss", Permission::AnyUser, dismiss)],
    permits: check_permission,
    check: validate_notification,
    ..Kind::new(
        "notifications/",
        &["notifications/{id}/"],
        "Notification",
        "Notification",
    )
};

fn is_addressed_to(notification: &Value, user: &User) -> bool {
    let group = if user.admin { "admins" } else { "users" };
    notification["user"]["username"] == user.name.as_str() || notification[group] == true
}

fn check_permission(
    _state: &State,
    user: &User,
    notification: &Value,
    act: Action,
) -> Result<(), Reply> {
    let is_dismissed = array_items(&notification["_dismissed"])
        .iter()
        .any(|name| *name == user.name.as_str());
    let is_valid = match act {
        Action::List => is_addressed_to(notification, user) && !is_dismissed,
        _ => user.admin || is_addressed_to(notification, user),
    };
    if is_valid {
        Ok(())
    } else {
        Err(Reply::forbidden())
    }
}

/// An update that omits `dismissable` sets it to false.
fn validate_notification(_state: &State, draft: &mut ObjectDraft) {
    let dismissable = match draft.submitted_value("dismissable") {
        None => draft.is_new(),
        Some(text) => text == "true",
    };
    draft.object["dismissable"] = dismissable.into();
    if !draft.is_invalid("context") && !draft.object["context"].is_object() {
        draft.reject("context", "Context is not a mapping.");
    } else if !can_be_rendered(draft.text_field("message"), &draft.object["context"]) {
        draft.reject("__all__", "Notification cannot be rendered.");
    }
}

/// Whether the context has a value for every placeholder in the message.
fn can_be_rendered(message: &str, context: &Value) -> bool {
    let message = message.replace("{{", "").replace("}}", "");
    let mut parts = message.split('{');
    let is_plain = parts.next().is_some_and(|text| !text.contains('}'));
    is_plain
        && parts.all(|part| match part.split_once('}') {
            Some((name, rest)) => context.get(name).is_some() && !rest.contains('}'),
            None => false,
        })
}

fn dismiss(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let user = call.user()?;
    let notification = &mut state.objects_of_mut(&NOTIFICATION)[at];
    if !is_addressed_to(notification, user) {
        return Err(Reply::forbidden());
    }
    if notification["dismissable"] != true {
        return Err(Reply::error(500, "Notification is not dismissable"));
    }
    let mut dismissed = array_items(&notification["_dismissed"]).to_vec();
    dismissed.push(user.name.as_str().into());
    notification["_dismissed"] = dismissed.into();
    Ok(Reply::json(&json!(null)))
}
