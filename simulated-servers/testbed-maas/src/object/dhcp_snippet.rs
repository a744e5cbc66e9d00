//! DHCP snippets, which apply globally, to a subnet or to a node.

use serde_json::{Value, json};

use super::field::{EmptyValuePolicy, Field, INVALID_CHOICE};
use super::history::{self, REVISION_ID_SEQUENCE};
use super::kind::{Kind, Permission, RenderContext, collection_op, object_op};
use super::kinds::SUBNET;
use super::{ObjectDraft, create_from_fields, object_response, update_from_fields};
use crate::call::Call;
use crate::reply::{HandlerResult, Reply};
use crate::state::{State, array_items};

pub(crate) static DHCP_SNIPPET: Kind = Kind {
    keys: &["id", "name"],
    fields: &[
        Field::text("name").required().max_length(255),
        Field::text("description"),
        Field::flag("enabled", true),
        Field::object_reference("subnet", &SUBNET, "")
            .when_empty(EmptyValuePolicy::Null)
            .cascade_on_delete(),
    ],
    fixed: r#"{"node": null, "history": []}"#,
    operations: &[
        collection_op("POST", "", Permission::Admin, create),
        object_op("PUT", "", Permission::Admin, update),
        object_op("POST", "revert", Permission::Admin, revert),
    ],
    check: validate_snippet,
    render,
    ..Kind::new(
        "dhcp-snippets/",
        &["dhcp-snippets/{id}/"],
        "DHCPSnippet",
        "DHCP snippet",
    )
};

fn current_text(snippet: &Value) -> Option<&str> {
    snippet["history"][0]["value"].as_str()
}

fn create(state: &mut State, call: &Call) -> HandlerResult {
    let fields = history::fields_with_revision_id(state, call, "value", None);
    let at = create_from_fields(state, &DHCP_SNIPPET, call, fields)?;
    Ok(object_response(
        state,
        &DHCP_SNIPPET,
        at,
        RenderContext::Saved,
    ))
}

fn update(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let snippet = state.objects_of(&DHCP_SNIPPET)[at].clone();
    let mut fields = history::fields_with_revision_id(state, call, "value", current_text(&snippet));
    if call.form.get("value").is_none() {
        // MAAS defaults a missing value to the revision ID, and saves that ID as the new text.
        let number = snippet["history"][0]["id"].to_string();
        fields.push(("value".to_owned(), number));
        let number = state.allocate_id(REVISION_ID_SEQUENCE).to_string();
        fields.push((REVISION_ID_SEQUENCE.to_owned(), number));
    }
    update_from_fields(state, &DHCP_SNIPPET, call, at, fields)
}

fn validate_snippet(state: &State, draft: &mut ObjectDraft) {
    if let (Some(value), Some(number)) = (
        draft.submitted_value("value"),
        draft.submitted_value(REVISION_ID_SEQUENCE),
    ) {
        let version = json!({ "value": value });
        let number = number.to_owned();
        history::add_revision(state, &mut draft.object, &number, version);
    } else if array_items(&draft.object["history"]).is_empty() {
        draft.reject("value", "Must be given a value");
    }

    if let Some(id) = draft.submitted_value("node") {
        let node = state.node_index(id).map(|at| state.nodes[at].system_id());
        if node.is_none() && !id.is_empty() {
            draft.reject("node", INVALID_CHOICE);
        }
        draft.object["node"] = node
            .map(|id| json!({ "system_id": id, "__incomplete__": true }))
            .into();
    }

    if draft
        .submitted_value("global_snippet")
        .is_some_and(crate::call::parse_checkbox)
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
    history::revert(&mut state.objects_of_mut(&DHCP_SNIPPET)[at], to)?;
    Ok(object_response(
        state,
        &DHCP_SNIPPET,
        at,
        RenderContext::Detail,
    ))
}

fn render(_state: &State, snippet: &mut Value, _render_context: RenderContext) {
    snippet["value"] = snippet["history"][0]["value"].clone();
    snippet["global_snippet"] = (snippet["node"].is_null() && snippet["subnet"].is_null()).into();
}
