//! The RBAC permissions that requests need, and those that the user lacks.

use serde_json::{Value, json};

use super::{Cluster, Failure};

impl Cluster {
    /// Records the permission that a request uses, and rejects a forbidden list or creation.
    pub(super) fn authorize(&mut self, method: &str, path: &[&str]) -> Result<(), Failure> {
        self.used_permissions
            .extend(required_permission(method, path));
        let kind = path.last().copied().unwrap_or_default();
        let verb = match method {
            "GET" => "list",
            "POST" => "create",
            _ => return Ok(()),
        };
        if self.forbidden.contains(&format!("{verb} {kind}")) {
            return Err(Failure::new(
                403,
                "Forbidden",
                format!("{kind} is forbidden"),
            ));
        }
        Ok(())
    }

    /// Completes a `SelfSubjectAccessReview`.
    pub(super) fn review_access(&self, review: &Value) -> Value {
        let attributes = &review["spec"]["resourceAttributes"];
        let text = |name: &str| attributes[name].as_str().unwrap_or_default();
        let requested = format!(
            "{} {}/{}",
            text("verb"),
            text("resource"),
            text("subresource")
        );
        let group = match text("resource") {
            "volumeattachments" => "storage.k8s.io",
            "poddisruptionbudgets" => "policy",
            "daemonsets" => "apps",
            _ => "",
        };
        let is_allowed =
            !self.forbidden.contains(requested.trim_end_matches('/')) && text("group") == group;
        let mut review = review.clone();
        review["status"] = json!({"allowed": is_allowed});
        review
    }
}

fn required_permission(method: &str, path: &[&str]) -> Option<String> {
    let (group, path) = match path {
        ["api", "v1", path @ ..] => ("", path),
        ["apis", group, "v1", path @ ..] => (*group, path),
        _ => return None,
    };
    let path = match path {
        ["namespaces", _, path @ ..] if !path.is_empty() => path,
        path => path,
    };
    let verb = match (method, path) {
        ("GET", [_]) => "list",
        ("GET", _) => "get",
        ("POST", _) => "create",
        ("PATCH", _) => "patch",
        _ => "delete",
    };
    let subresource = path
        .get(2)
        .map(|name| format!("/{name}"))
        .unwrap_or_default();
    Some(format!("{verb} {group}/{}{subresource}", path.first()?))
}
