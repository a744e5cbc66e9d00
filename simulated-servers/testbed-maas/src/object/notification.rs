//! Notifications: for one user, for all users or for all administrators, until they are dismissed.

use serde_json::{Value, json};

use super::Draft;
use super::field::{Empty, Field, Form};
use super::kind::{Action, Guard, Kind, one};
use super::kinds::USER;
use crate::call::Call;
use crate::oauth::User;
use crate::reply::{HandlerResult, Reply};
use crate::state::{State, items};

pub(crate) static NOTIFICATION: Kind = Kind {
    fields: &[
        Field::text("ident")
            .default("null")
            .empty(Empty::Null)
            .max_length(40)
            .unique("Ident"),
        Field::object("user", &USER, "username").empty(Empty::Null),
        Field::flag("users", false),
        Field::flag("admins", false),
        Field::text("message").required(),
        Field::of("context", Form::Json).default("{}"),
        Field::of(
            "category",
            Form::Choice(&["error", "warning", "success", "info"]),
        )
        .default("\"info\""),
    ],
    fixed: r#"{"_dismissed": []}"#,
    operations: &[one("POST", "dismiss", Guard::AnyUser, dismiss)],
    permits,
    check,
    ..Kind::new(
        "notifications/",
        &["notifications/{id}/"],
        "Notification",
        "Notification",
    )
};

fn is_relevant(notification: &Value, user: &User) -> bool {
    let group = if user.admin { "admins" } else { "users" };
    notification["user"]["username"] == user.name.as_str() || notification[group] == true
}

fn permits(_state: &State, user: &User, notification: &Value, act: Action) -> Result<(), Reply> {
    let is_dismissed = items(&notification["_dismissed"])
        .iter()
        .any(|name| *name == user.name.as_str());
    let is_valid = match act {
        Action::List => is_relevant(notification, user) && !is_dismissed,
        _ => user.admin || is_relevant(notification, user),
    };
    if is_valid {
        Ok(())
    } else {
        Err(Reply::forbidden())
    }
}

/// An update that omits `dismissable` sets it to false.
fn check(_state: &State, draft: &mut Draft) {
    let dismissable = match draft.submitted_value("dismissable") {
        None => draft.is_new(),
        Some(text) => text == "true",
    };
    draft.object["dismissable"] = dismissable.into();
    if !draft.is_invalid("context") && !draft.object["context"].is_object() {
        draft.reject("context", "Context is not a mapping.");
    } else if !can_be_rendered(draft.text("message"), &draft.object["context"]) {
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
    let notification = &mut state.all_mut(&NOTIFICATION)[at];
    if !is_relevant(notification, user) {
        return Err(Reply::forbidden());
    }
    if notification["dismissable"] != true {
        return Err(Reply::error(500, "Notification is not dismissable"));
    }
    let mut dismissed = items(&notification["_dismissed"]).to_vec();
    dismissed.push(user.name.as_str().into());
    notification["_dismissed"] = dismissed.into();
    Ok(Reply::json(&json!(null)))
}
