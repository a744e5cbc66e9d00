//! Files that users keep in the region.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};

use super::kind::{Guard, Kind, all, named};
use crate::call::{Call, last};
use crate::reply::{HandlerResult, Reply};
use crate::state::State;

pub(crate) static FILE: Kind = Kind {
    keys: &["filename"],
    numbered: false,
    create: Guard::AnyUser,
    change: Guard::AnyUser,
    operations: &[
        all("GET", "", Guard::AnyUser, list),
        all("POST", "", Guard::AnyUser, create),
        all("DELETE", "", Guard::AnyUser, delete),
        all("GET", "get", Guard::AnyUser, content),
        all("GET", "get_by_key", Guard::AnyUser, content_by_key),
        named("GET", "", Guard::AnyUser, read),
        named("DELETE", "", Guard::AnyUser, delete),
    ],
    ..Kind::new("files/", &["files/{filename}/"], "FileStorage", "File")
};

/// Renders a file for an API response.
fn render(file: &Value, with_content: bool) -> Value {
    let key = file["_key"].as_str().unwrap_or_default();
    let mut rendered = json!({
        "filename": file["filename"], "resource_uri": file["resource_uri"],
        "anon_resource_uri": format!("/MAAS/api/2.0/files/?op=get_by_key&key={key}"),
    });
    if with_content {
        rendered["content"] = file["_content"].clone();
    }
    rendered
}

/// The index of a user's own file.
fn find_own_file(state: &State, call: &Call, name: &str) -> Result<Option<usize>, Reply> {
    let user = call.user()?;
    let is_match = |file: &Value| file["filename"] == name && file["_user"] == user.name.as_str();
    Ok(state.all(&FILE).iter().position(is_match))
}

fn list(state: &mut State, call: &Call) -> HandlerResult {
    let user = call.user()?;
    let prefix = last(&call.query, "prefix").unwrap_or_default();
    let name = |file: &Value| file["filename"].as_str().unwrap_or_default().to_owned();
    let mut files: Vec<&Value> = state
        .all(&FILE)
        .iter()
        .filter(|file| file["_user"] == user.name.as_str() && name(file).starts_with(prefix))
        .collect();
    files.sort_by_key(|file| name(file));
    let files: Vec<Value> = files.into_iter().map(|file| render(file, false)).collect();
    Ok(Reply::json(&files))
}

/// Stores an uploaded file, replacing the caller's file of the same name.
fn create(state: &mut State, call: &Call) -> HandlerResult {
    let user = call.user()?.name.clone();
    let refused = |text: &str| Err(Reply::error(400, text));
    let Some(name) = call.form.get("filename").filter(|name| !name.is_empty()) else {
        return refused("Filename not supplied");
    };
    let content = match call.form.files.as_slice() {
        [] => return refused("File not supplied"),
        [(_, content)] => STANDARD.encode(content),
        _ => return refused("Exactly one file must be supplied"),
    };
    let mut file = json!({ "filename": name, "_user": user, "_key": state.sequences.uuid(), "_content": content });
    file["resource_uri"] = FILE.uri(&file).into();
    match find_own_file(state, call, name)? {
        Some(at) => state.all_mut(&FILE)[at] = file,
        None => state.all_mut(&FILE).push(file),
    }
    Ok(Reply::page(201, ""))
}

/// The 404 for a missing file, with a header that stops old clients from retrying.
fn missing() -> Reply {
    let mut reply = Reply::page(404, "Not Found");
    let note = http::HeaderValue::from_static("bug1123986");
    reply.0.headers_mut().insert("workaround", note);
    reply
}

fn read(state: &mut State, call: &Call) -> HandlerResult {
    let at = find_own_file(state, call, call.id())?.ok_or_else(missing)?;
    Ok(Reply::json(&render(&state.all(&FILE)[at], true)))
}

fn delete(state: &mut State, call: &Call) -> HandlerResult {
    let name = match call.arguments.first() {
        Some(name) => name,
        None => last(&call.query, "filename")
            .ok_or_else(|| Reply::error(400, "No provided filename!"))?,
    };
    let at = find_own_file(state, call, name)?.ok_or_else(|| Reply::not_found(FILE.model))?;
    state.all_mut(&FILE).remove(at);
    Ok(Reply::deleted())
}

/// Responds with the file's content, which MAAS labels as HTML.
fn bytes(file: &Value) -> Reply {
    let content = file["_content"].as_str().unwrap_or_default();
    Reply::page(200, STANDARD.decode(content).unwrap_or_default())
}

fn content(state: &mut State, call: &Call) -> HandlerResult {
    let name = last(&call.query, "filename");
    let name = name.ok_or_else(|| Reply::error(400, "No provided filename!"))?;
    let at = find_own_file(state, call, name)?;
    let at = at.ok_or_else(|| Reply::error(404, "File not found"))?;
    Ok(bytes(&state.all(&FILE)[at]))
}

/// A file's key gives access to the file, even without a login.
fn content_by_key(state: &mut State, call: &Call) -> HandlerResult {
    let key = last(&call.query, "key").ok_or_else(|| Reply::error(400, "No provided key!"))?;
    let mut files = state.all(&FILE).iter();
    let file = files.find(|file| file["_key"] == key);
    file.map(bytes).ok_or_else(|| Reply::not_found(FILE.model))
}
