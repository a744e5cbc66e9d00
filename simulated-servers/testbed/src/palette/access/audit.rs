//! The audit log. The response to each change has the UID of its audit record in the `AuditUid` header.

use serde_json::{Value, json};

use crate::palette::api::call::Call;
use crate::palette::api::reply::{ApiError, HandlerResult};
use crate::palette::state::State;

/// Maximum number of stored audit records.
const MAX_RECORDS: usize = 1000;

/// The audit record of one change.
#[derive(Clone, Debug)]
pub(crate) struct AuditRecord {
    uid: String,
    at_ms: i64,
    user: String,
    project: Option<String>,
    /// `create`, `update` or `delete`.
    action: &'static str,
    kind: String,
    resource: String,
}

impl State {
    /// Adds an audit record for a changed resource.
    pub(crate) fn add_audit_record(&mut self, call: &Call, uid: &str, resource: &str) {
        let permission = super::user::required_permission(call, self.rules);
        let action = match call.operation.method {
            "DELETE" => "delete",
            "POST" if permission.ends_with(".create") => "create",
            _ => "update",
        };
        self.audits.push(AuditRecord {
            uid: uid.to_owned(),
            at_ms: self.now_ms,
            user: call.user.clone(),
            project: call.project.clone(),
            action,
            kind: permission.split('.').next().unwrap_or_default().to_owned(),
            resource: resource.to_owned(),
        });
        if self.audits.len() > MAX_RECORDS {
            self.audits.remove(0);
        }
    }
}

fn record_json(state: &State, record: &AuditRecord) -> Value {
    let action = record.action;
    let kind = &record.kind;
    let name = state.resource_name(&record.resource).unwrap_or_default();
    let user = json!({"uid": record.user, "org": super::tenant::ORGANIZATION_NAME});
    json!({
        "metadata": state.resource_metadata_json(record.project.as_deref(), &record.uid, &record.uid, record.at_ms, record.at_ms),
        "actionMsg": format!("{action} {kind}"), "contentMsg": format!("{kind} '{name}'"),
        "spec": {
            "actionType": action, "actionMsg": format!("{action} {kind}"), "contentMsg": format!("{kind} '{name}'"),
            "actor": {"actorType": "user", "user": user}, "resource": {"kind": kind, "name": name, "uid": record.resource},
        },
    })
}

/// `GET /v1/audits`, the newest first
pub(crate) fn list(state: &State, call: &Call) -> HandlerResult {
    let time = |name: &str| call.query_param(name)?.parse::<jiff::Timestamp>().ok();
    let start = time("startTime");
    let end = time("endTime");
    let matches_parameter =
        |name: &str, found: &str| call.query_param(name).is_none_or(|wanted| wanted == found);
    let found = state.audits.iter().rev().filter(|record| {
        start.is_none_or(|at| record.at_ms >= at.as_millisecond())
            && end.is_none_or(|at| record.at_ms <= at.as_millisecond())
            && matches_parameter("userUid", &record.user)
            && matches_parameter("projectUid", record.project.as_deref().unwrap_or_default())
            && matches_parameter("resourceKind", &record.kind)
            && matches_parameter("resourceUid", &record.resource)
            && matches_parameter("actionType", record.action)
    });
    call.list_reply(
        state,
        found.map(|record| record_json(state, record)).collect(),
    )
}

/// Handles `GET /v1/audits/{uid}` and `…/sysMsg`.
pub(crate) fn get_record(state: &State, call: &Call) -> HandlerResult {
    let uid = call.path_param("uid");
    let found = state.audits.iter().find(|record| record.uid == uid);
    let found = found.ok_or_else(|| ApiError::not_found("audit", uid))?;
    call.shaped_reply(state, &record_json(state, found))
}
