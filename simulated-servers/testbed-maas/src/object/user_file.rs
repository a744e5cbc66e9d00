//! Files that users keep in the region.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};

use super::kind::{Kind, Permission, collection_op, custom_lookup_op};
use crate::call::{Call, last_value};
use crate::reply::{HandlerResult, Reply};
use crate::state::State;

pub(crate) static FILE: Kind = Kind {
    keys: &["filename"],
    numbered: false,
    create: Permission::AnyUser,
    change: Permission::AnyUser,
    operations: &[
        collection_op("GET", "", Permission::AnyUser, list),
        collection_op("POST", "", Permission::AnyUser, create),
        collection_op("DELETE", "", Permission::AnyUser, delete),
        collection_op("GET", "get", Permission::AnyUser, download_by_name),
        collection_op("GET", "get_by_key", Permission::AnyUser, download_by_key),
        custom_lookup_op("GET", "", Permission::AnyUser, read),
        custom_lookup_op("DELETE", "", Permission::AnyUser, delete),
    ],
    ..Kind::new("files/", &["files/{filename}/"], "FileStorage", "File")
};

/// Renders a file for an API response, without its content.
fn render(file: &Value) -> Value {
    let key = file["_key"].as_str().unwrap_or_default();
    json!({
        "filename": file["filename"], "resource_uri": file["resource_uri"],
        "anon_resource_uri": format!("/MAAS/api/2.0/files/?op=get_by_key&key={key}"),
    })
}

fn render_with_content(file: &Value) -> Value {
    let mut rendered = render(file);
    rendered["content"] = file["_content"].clone();
    rendered
}

/// The index of a user's own file.
fn find_own_file(state: &State, call: &Call, name: &str) -> Result<Option<usize>, Reply> {
    let user = call.user()?;
    let is_match = |file: &Value| file["filename"] == name && file["_user"] == user.name.as_str();
    Ok(state.objects_of(&FILE).iter().position(is_match))
}

fn list(state: &mut State, call: &Call) -> HandlerResult {
    let user = call.user()?;
    let prefix = last_value(&call.query, "prefix").unwrap_or_default();
    let name = |file: &Value| file["filename"].as_str().unwrap_or_default().to_owned();
    let mut files: Vec<&Value> = state
        .objects_of(&FILE)
        .iter()
        .filter(|file| file["_user"] == user.name.as_str() && name(file).starts_with(prefix))
        .collect();
    files.sort_by_key(|file| name(file));
    let files: Vec<Value> = files.into_iter().map(render).collect();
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
        Some(at) => state.objects_of_mut(&FILE)[at] = file,
        None => state.objects_of_mut(&FILE).push(file),
    }
    Ok(Reply::html(201, ""))
}

/// The 404 for a missing file, with a header that stops old clients from retrying.
fn file_not_found() -> Reply {
    let mut reply = Reply::html(404, "Not Found");
    let note = http::HeaderValue::from_static("bug1123986");
    reply.0.headers_mut().insert("workaround", note);
    reply
}

fn read(state: &mut State, call: &Call) -> HandlerResult {
    let at = find_own_file(state, call, call.path_id())?.ok_or_else(file_not_found)?;
    Ok(Reply::json(&render_with_content(
        &state.objects_of(&FILE)[at],
    )))
}

fn delete(state: &mut State, call: &Call) -> HandlerResult {
    let name = match call.arguments.first() {
        Some(name) => name,
        None => last_value(&call.query, "filename")
            .ok_or_else(|| Reply::error(400, "No provided filename!"))?,
    };
    let at = find_own_file(state, call, name)?.ok_or_else(|| Reply::not_found(FILE.model))?;
    state.objects_of_mut(&FILE).remove(at);
    Ok(Reply::deleted())
}

/// Responds with the file's content, which MAAS labels as HTML.
fn content_response(file: &Value) -> Reply {
    let content = file["_content"].as_str().unwrap_or_default();
    Reply::html(200, STANDARD.decode(content).unwrap_or_default())
}

fn download_by_name(state: &mut State, call: &Call) -> HandlerResult {
    let name = last_value(&call.query, "filename");
    let name = name.ok_or_else(|| Reply::error(400, "No provided filename!"))?;
    let at = find_own_file(state, call, name)?;
    let at = at.ok_or_else(|| Reply::error(404, "File not found"))?;
    Ok(content_response(&state.objects_of(&FILE)[at]))
}

/// A file's key gives access to the file, even without a login.
fn download_by_key(state: &mut State, call: &Call) -> HandlerResult {
    let key =
        last_value(&call.query, "key").ok_or_else(|| Reply::error(400, "No provided key!"))?;
    let mut files = state.objects_of(&FILE).iter();
    let file = files.find(|file| file["_key"] == key);
    file.map(content_response)
        .ok_or_else(|| Reply::not_found(FILE.model))
}
