//! User credentials: API tokens, SSH keys and SSL certificates.

use serde_json::{Value, json};

use super::ObjectDraft;
use super::field::{Field, error_unless};
use super::kind::{Action, Kind, Permission, RenderContext, collection_op};
use super::kinds::USER;
use crate::oauth::{ApiKey, User};
use crate::reply::{HandlerResult, Reply};
use crate::state::State;
use crate::{call::Call, form::Form};

/// The characters used in generated tokens.
const TOKEN_ALPHABET: &[u8] = b"ABCDEFGHJKLMNPQRSTUVWXYZabcdefghjkmnpqrstuvwxyz23456789";

/// The token operations. The tokens themselves are stored in `State::keys`.
pub(crate) static TOKEN: Kind = Kind {
    operations: &[
        collection_op(
            "GET",
            "list_authorisation_tokens",
            Permission::AnyUser,
            list_tokens,
        ),
        collection_op(
            "POST",
            "create_authorisation_token",
            Permission::AnyUser,
            create_token,
        ),
        collection_op(
            "POST",
            "update_token_name",
            Permission::AnyUser,
            rename_token,
        ),
        collection_op(
            "POST",
            "delete_authorisation_token",
            Permission::AnyUser,
            delete_token,
        ),
    ],
    ..Kind::new("account/", &[""], "Token", "Token")
};

fn list_tokens(state: &mut State, call: &Call) -> HandlerResult {
    let user = call.user()?;
    let own = state.keys.iter().filter(|key| key.user == user.name);
    let tokens: Vec<Value> = own
        .map(|key| json!({ "name": key.name, "token": format!("{}:{}:{}", key.consumer, key.token, key.secret) }))
        .collect();
    Ok(Reply::json(&tokens))
}

fn create_token(state: &mut State, call: &Call) -> HandlerResult {
    let user = call.user()?.name.clone();
    let name = call.form.get("name").filter(|name| !name.is_empty());
    Ok(Reply::json(&render_token(create_key(state, &user, name))))
}

fn create_key<'a>(state: &'a mut State, user: &str, name: Option<&str>) -> &'a ApiKey {
    let key = ApiKey {
        user: user.to_owned(),
        name: name.unwrap_or(ApiKey::DEFAULT_NAME).to_owned(),
        consumer: state.sequences.random_string(TOKEN_ALPHABET, 18),
        token: state.sequences.random_string(TOKEN_ALPHABET, 18),
        secret: state.sequences.random_string(TOKEN_ALPHABET, 32),
    };
    state.keys.push(key);
    &state.keys[state.keys.len() - 1]
}

fn render_token(key: &ApiKey) -> Value {
    json!({ "token_key": key.token, "token_secret": key.secret, "consumer_key": key.consumer, "name": key.name })
}

/// Exchanges a username and password for an API key. The password of an initial user is the username.
pub(crate) fn log_in(state: &mut State, form: &Form) -> HandlerResult {
    let name = form.get("username").unwrap_or_default();
    let user = state
        .objects_of(&USER)
        .iter()
        .find(|user| user["username"] == name);
    let password = user.map(|user| user["_password"].as_str().unwrap_or(name));
    if password.is_none() || password != form.get("password") {
        return Err(Reply::forbidden());
    }
    let consumer = form.get("consumer");
    let of_user =
        |key: &&ApiKey| key.user == name && consumer.is_none_or(|consumer| key.name == consumer);
    if let Some(key) = state.keys.iter().find(of_user) {
        return Ok(Reply::json(&render_token(key)));
    }
    let name = name.to_owned();
    let consumer = consumer.map(str::to_owned);
    Ok(Reply::json(&render_token(create_key(
        state,
        &name,
        consumer.as_deref(),
    ))))
}

/// Returns the index of the caller's token, given alone or as a full API key.
fn find_own_token_index(state: &State, call: &Call, text: &str) -> Result<usize, Reply> {
    let user = call.user()?;
    let token = text.split(':').nth(1).unwrap_or(text);
    let mut keys = state.keys.iter();
    keys.position(|key| key.token == token && key.user == user.name)
        .ok_or_else(|| Reply::not_found("Token"))
}

fn rename_token(state: &mut State, call: &Call) -> HandlerResult {
    let token = call.form.required_value("token")?;
    let name = call.form.required_value("name")?;
    let at = find_own_token_index(state, call, token)?;
    name.clone_into(&mut state.keys[at].name);
    Ok(Reply::plain_text(202, "Accepted"))
}

fn delete_token(state: &mut State, call: &Call) -> HandlerResult {
    let at = find_own_token_index(state, call, call.form.required_value("token_key")?)?;
    state.keys.remove(at);
    Ok(Reply::deleted())
}

pub(crate) static SSH_KEY: Kind = Kind {
    create: Permission::AnyUser,
    change: Permission::AnyUser,
    fields: &[Field::text("key").required().with_validator(ssh_key_errors)],
    created: 201,
    fixed: r#"{"keysource": ""}"#,
    operations: &[collection_op(
        "POST",
        "import",
        Permission::AnyUser,
        import_ssh_keys,
    )],
    permits: |_, user, key, act| match act {
        Action::List | Action::Delete if !is_key_owner(user, key) => {
            let text = "Can't delete a key you don't own.";
            Err(Reply::plain_text_utf8(403, text))
        }
        _ => Ok(()),
    },
    check: |state, draft| validate_key(state, draft, &SSH_KEY),
    render: render_new_key,
    ..Kind::new(
        "account/prefs/sshkeys/",
        &["account/prefs/sshkeys/{id}/"],
        "SSHKey",
        "SSH key",
    )
};

pub(crate) static SSL_KEY: Kind = Kind {
    create: Permission::AnyUser,
    change: Permission::AnyUser,
    fields: &[Field::text("key").required().with_validator(ssl_key_errors)],
    created: 201,
    permits: |_, user, key, act| match act {
        _ if is_key_owner(user, key) => Ok(()),
        Action::Delete => Err(Reply::html(403, "Can't delete a key you don't own.")),
        _ => Err(Reply::html(403, "Can't get a key you don't own.")),
    },
    check: |state, draft| validate_key(state, draft, &SSL_KEY),
    render: render_new_key,
    ..Kind::new(
        "account/prefs/sslkeys/",
        &["account/prefs/sslkeys/{id}/"],
        "SSLKey",
        "SSL key",
    )
};

fn is_key_owner(user: &User, key: &Value) -> bool {
    key["_user"] == user.name.as_str()
}

fn ssh_key_errors(key: &str) -> Vec<String> {
    let parts: Vec<&str> = key.split_whitespace().collect();
    let is_known = ["ssh-", "ecdsa-sha2-", "sk-"]
        .iter()
        .any(|kind| key.starts_with(kind));
    error_unless(
        parts.len() >= 2 && is_known && parts[1].starts_with("AAAA"),
        "Invalid SSH public key: Invalid value.",
    )
}

fn ssl_key_errors(key: &str) -> Vec<String> {
    let is_certificate =
        key.contains("-----BEGIN CERTIFICATE-----") && key.contains("-----END CERTIFICATE-----");
    error_unless(is_certificate, "Invalid SSL key.")
}

fn validate_key(state: &State, draft: &mut ObjectDraft, kind: &Kind) {
    // Keys are stored verbatim, including line endings.
    let key = draft.submitted_value("key").unwrap_or_default().to_owned();
    draft.object["key"] = key.into();
    let user = draft.call.user.as_ref().map(|user| user.name.as_str());
    draft.object["_user"] = user.into();
    let same = |other: &Value| {
        other["key"] == draft.object["key"] && other["_user"] == draft.object["_user"]
    };
    if !draft.is_invalid("key") && state.objects_of(kind).iter().any(same) {
        draft.reject("__all__", "This key has already been added for this user.");
    }
}

/// The response for a new key has only `id` and `key`.
fn render_new_key(_state: &State, key: &mut Value, render_context: RenderContext) {
    if let (RenderContext::Saved, Some(fields)) = (render_context, key.as_object_mut()) {
        fields.retain(|name, _| ["id", "key"].contains(&name.as_str()));
    }
}

/// `op=import` always fails, because the region has no internet access.
fn import_ssh_keys(_state: &mut State, call: &Call) -> HandlerResult {
    let Some(source) = call.form.get("keysource") else {
        let text =
            "Importing SSH keys failed. Input needs to be in protocol:auth_id or auth_id format.";
        return Err(Reply::error(400, text));
    };
    let host = match source.split_once(':') {
        Some(("gh", _)) => "api.github.com",
        _ => "launchpad.net",
    };
    let text = format!("Cannot connect to host {host}:443 ssl:default [Name or service not known]");
    Err(Reply::error(500, &text))
}
