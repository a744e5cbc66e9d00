//! The Kubernetes role bindings that Palette creates in a cluster.

use super::namespace::{invalid_namespace_name, is_namespace_name, is_namespace_pattern};
use super::reader::{Fields, New, Read, Reader};
use super::tree::Node;
use crate::prelude::*;
use crate::{Code, Finding};

/// Grants a Kubernetes role to users, groups or service accounts.
#[data(exhaustive, Eq, New, Read)]
#[serde(deny_unknown_fields)]
#[read(check = reject_empty_namespace)]
pub struct RoleBindingDocument {
    /// Name of the role, such as `view`, `edit` or `cluster-admin`. The role must exist in the cluster.
    pub role: String,
    /// Kind of the role: `ClusterRole`, or `Role` for a role in `namespace`. Default: `ClusterRole`.
    #[or_default]
    pub role_kind: BoundRoleKind,
    /// Namespace in which the role is granted, with a RoleBinding. Default: all namespaces, with a ClusterRoleBinding.
    pub namespace: Option<String>,
    /// Users, groups and service accounts that get the role.
    pub subjects: Vec<BindingSubject>,
}

/// An unset template variable must not widen a grant to the whole cluster.
fn reject_empty_namespace(fields: &mut Fields<'_, '_>) {
    if fields.is_null("namespace") {
        let hint = "name a namespace, or remove the key to grant the role in all namespaces";
        fields.report(Code::Invalid, "has a `namespace` without a value", hint);
    }
}

/// Kind of the role in a role binding.
#[data(Copy, Default, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum BoundRoleKind {
    /// A role that is defined for the whole cluster.
    #[default]
    #[serde(rename = "ClusterRole")]
    ClusterRole,
    /// A role that is defined in the binding's namespace.
    #[serde(rename = "Role")]
    Role,
}

/// A user, group or service account in a role binding.
#[data(exhaustive, Eq, New, Read, PartialOrd, Ord)]
#[serde(deny_unknown_fields)]
pub struct BindingSubject {
    /// Kind of the subject: `User`, `Group` or `ServiceAccount`.
    pub kind: BindingSubjectKind,
    /// Name of the subject. A user or group has the name that your identity provider gives it.
    pub name: String,
    /// Namespace of a service account. This field is required for a service account, and not allowed otherwise.
    pub namespace: Option<String>,
}

/// Kind of a subject in a role binding.
#[data(Copy, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum BindingSubjectKind {
    /// A user.
    #[serde(rename = "User")]
    User,
    /// A group of users.
    #[serde(rename = "Group")]
    Group,
    /// A Kubernetes service account.
    #[serde(rename = "ServiceAccount")]
    ServiceAccount,
}

impl Read for BoundRoleKind {
    fn read(node: &Node, path: &str, reader: &mut Reader) -> Option<Self> {
        let words = [("ClusterRole", Self::ClusterRole), ("Role", Self::Role)];
        reader.one_of(node, path, &words)
    }
}

impl Read for BindingSubjectKind {
    fn read(node: &Node, path: &str, reader: &mut Reader) -> Option<Self> {
        let words = [
            ("User", Self::User),
            ("Group", Self::Group),
            ("ServiceAccount", Self::ServiceAccount),
        ];
        reader.one_of(node, path, &words)
    }
}

pub(super) fn check_role_bindings(bindings: &[RoleBindingDocument]) -> Vec<Finding> {
    let mut findings = Vec::new();
    for (index, binding) in bindings.iter().enumerate() {
        let path = format!("/role_bindings/{index}");
        findings.extend(binding.first_error(&path));
        for (index, subject) in binding.subjects.iter().enumerate() {
            findings.extend(subject.first_error(&format!("{path}/subjects/{index}")));
        }
    }
    findings
}

fn missing(path: String, message: &str, hint: &str) -> Option<Finding> {
    Some(Finding::new(Code::Required, path, message).hint(hint))
}

impl RoleBindingDocument {
    fn first_error(&self, path: &str) -> Option<Finding> {
        if self.role.trim().is_empty() {
            let hint = "name a role, such as `view`";
            return missing(format!("{path}/role"), "`role` is empty", hint);
        }
        if self.subjects.is_empty() {
            let hint = "list a user, group or service account, or remove the binding";
            return missing(format!("{path}/subjects"), "`subjects` is empty", hint);
        }

        match &self.namespace {
            Some(name) if !is_namespace_name(name) && !is_namespace_pattern(name) => {
                Some(invalid_namespace_name(format!("{path}/namespace")))
            }
            None if self.role_kind == BoundRoleKind::Role => missing(
                format!("{path}/role_kind"),
                "a `Role` can be granted only in its namespace",
                "add `namespace`, or remove `role_kind` to grant a ClusterRole",
            ),
            _ => None,
        }
    }
}

impl BindingSubject {
    fn first_error(&self, path: &str) -> Option<Finding> {
        if self.name.trim().is_empty() {
            let hint = "name a user, group or service account";
            return missing(format!("{path}/name"), "`name` is empty", hint);
        }

        let is_service_account = self.kind == BindingSubjectKind::ServiceAccount;
        let namespace_path = format!("{path}/namespace");
        match &self.namespace {
            None if is_service_account => missing(
                path.to_owned(),
                "a service account needs its `namespace`",
                "add `namespace` to this subject",
            ),
            Some(_) if !is_service_account => {
                let message = "only a service account has a `namespace`";
                let hint = "to grant the role in one namespace, set `namespace` beside `role`";
                Some(Finding::new(Code::Invalid, namespace_path, message).hint(hint))
            }
            Some(name) if !is_namespace_name(name) => Some(invalid_namespace_name(namespace_path)),
            _ => None,
        }
    }
}
