//! DHCP snippets, which apply globally, to a subnet or to a node.

use serde_json::{Value, json};

use super::field::{Empty, Field, INVALID_CHOICE};
use super::history::{self, VERSIONS};
use super::kind::{Guard, Kind, RenderContext, all, one};
use super::kinds::SUBNET;
use super::{Draft, answer, create_from, update_from};
use crate::call::Call;
use crate::reply::{HandlerResult, Reply};
use crate::state::{State, items};

pub(crate) static DHCP_SNIPPET: Kind = Kind {
    keys: &["id", "name"],
    fields: &[
        Field::text("name").required().max_length(255),
        Field::text("description"),
        Field::flag("enabled", true),
        Field::object("subnet", &SUBNET, "")
            .empty(Empty::Null)
            .cascade(),
    ],
    fixed: r#"{"node": null, "history": []}"#,
    operations: &[
        all("POST", "", Guard::Admin, create),
        one("PUT", "", Guard::Admin, update),
        one("POST", "revert", Guard::Admin, revert),
    ],
    check,
    render,
    ..Kind::new(
        "dhcp-snippets/",
        &["dhcp-snippets/{id}/"],
        "DHCPSnippet",
        "DHCP snippet",
    )
};

fn text(snippet: &Value) -> Option<&str> {
    snippet["history"][0]["value"].as_str()
}

fn create(state: &mut State, call: &Call) -> HandlerResult {
    let fields = history::numbered(state, call, "value", None);
    let at = create_from(state, &DHCP_SNIPPET, call, fields)?;
    Ok(answer(state, &DHCP_SNIPPET, at, RenderContext::Saved))
}

fn update(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let snippet = state.all(&DHCP_SNIPPET)[at].clone();
    let mut fields = history::numbered(state, call, "value", text(&snippet));
    if call.form.get("value").is_none() {
        // MAAS defaults a missing value to the revision ID, and saves that ID as the new text.
        let number = snippet["history"][0]["id"].to_string();
        fields.push(("value".to_owned(), number));
        let number = state.allocate_id(VERSIONS).to_string();
        fields.push((VERSIONS.to_owned(), number));
    }
    update_from(state, &DHCP_SNIPPET, call, at, fields)
}

fn check(state: &State, draft: &mut Draft) {
    if let (Some(value), Some(number)) = (
        draft.submitted_value("value"),
        draft.submitted_value(VERSIONS),
    ) {
        let (version, number) = (json!({ "value": value }), number.to_owned());
        history::add(state, &mut draft.object, &number, version);
    } else if items(&draft.object["history"]).is_empty() {
        draft.reject("value", "Must be given a value");
    }
    if let Some(id) = draft.submitted_value("node") {
        let node = state.position(id).map(|at| state.nodes[at].system_id());
        if node.is_none() && !id.is_empty() {
            draft.reject("node", INVALID_CHOICE);
        }
        draft.object["node"] = node
            .map(|id| json!({ "system_id": id, "__incomplete__": true }))
            .into();
    }
    if draft
        .submitted_value("global_snippet")
        .is_some_and(crate::call::form_bool)
    {
        draft.object["node"] = Value::Null;
        draft.object["subnet"] = Value::Null;
    } else if draft.submitted_value("node").is_some() != draft.submitted_value("subnet").is_some() {
        // Setting the node clears the subnet, and vice versa.
        let other = if draft.submitted_value("node").is_some() {
            "subnet"
        } else {
            "node"
        };
        draft.object[other] = Value::Null;
    } else if !draft.object["node"].is_null() && !draft.object["subnet"].is_null() {
        let message = "A DHCP snippet cannot be enabled on a node and subnet at the same time.";
        draft.reject("__all__", message);
    }
}

fn revert(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let Some(to) = call.form.get("to") else {
        return Err(Reply::error(400, "You must specify where to revert to"));
    };
    history::revert(&mut state.all_mut(&DHCP_SNIPPET)[at], to)?;
    Ok(answer(state, &DHCP_SNIPPET, at, RenderContext::Detail))
}

fn render(_state: &State, snippet: &mut Value, _render_context: RenderContext) {
    snippet["value"] = snippet["history"][0]["value"].clone();
    snippet["global_snippet"] = (snippet["node"].is_null() && snippet["subnet"].is_null()).into();
}
