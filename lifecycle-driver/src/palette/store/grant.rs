//! One role for one subject: the unit in which role bindings are compared.

use std::collections::BTreeSet;
use std::fmt;

use lifecycle_core::spec::{BindingSubject, BindingSubjectKind, BoundRoleKind, fingerprint};
use palette_client::{BindingType, RoleBindingOptions, RoleKind, SubjectOptions, SubjectType};

/// The names of the sets that hold a document's bindings. The Terraform provider also sends one set for each type.
pub(crate) const CLUSTER_WIDE_SET: &str = "palette-maas-cluster-role-bindings";
pub(crate) const NAMESPACED_SET: &str = "palette-maas-role-bindings";

/// One role for one subject.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Grant {
    /// `None` for all namespaces.
    pub(crate) namespace: Option<String>,
    pub(crate) role_kind: BoundRoleKind,
    pub(crate) role: String,
    pub(crate) subject: BindingSubject,
}

impl Grant {
    /// Returns `None` for a kind that this version does not know. Such a binding is never changed.
    pub(crate) fn of(binding: &RoleBindingOptions, subject: &SubjectOptions) -> Option<Self> {
        let kind = match subject.kind.as_ref()? {
            SubjectType::User => BindingSubjectKind::User,
            SubjectType::Group => BindingSubjectKind::Group,
            SubjectType::ServiceAccount => BindingSubjectKind::ServiceAccount,
            _ => return None,
        };
        let mut named = BindingSubject::new(kind, subject.name.clone()?);
        if kind == BindingSubjectKind::ServiceAccount {
            named.namespace.clone_from(&subject.namespace);
        }

        Some(Self {
            namespace: match binding.kind.as_ref()? {
                BindingType::ClusterRoleBinding => None,
                _ => Some(binding.namespace.clone()?),
            },
            role_kind: match binding.role_kind.as_ref()? {
                RoleKind::ClusterRole => BoundRoleKind::ClusterRole,
                RoleKind::Role => BoundRoleKind::Role,
                _ => return None,
            },
            role: binding.role_name.clone()?,
            subject: named,
        })
    }

    /// Identifies the grant in the annotation, so it must not change between releases.
    pub(crate) fn id(&self) -> String {
        let Self {
            namespace,
            role_kind,
            role,
            subject,
        } = self;
        fingerprint(&(
            namespace,
            role_kind,
            role,
            subject.kind,
            &subject.name,
            &subject.namespace,
        ))
    }

    pub(crate) fn to_options(&self) -> RoleBindingOptions {
        let mut subject = SubjectOptions::default()
            .kind(SubjectType::from(&*format!("{:?}", self.subject.kind)))
            .name(&self.subject.name);
        subject.namespace.clone_from(&self.subject.namespace);

        let mut binding = RoleBindingOptions::default()
            .role_kind(RoleKind::from(&*format!("{:?}", self.role_kind)))
            .role_name(&self.role)
            .subjects([subject]);
        binding.namespace.clone_from(&self.namespace);
        binding.kind(match self.namespace {
            Some(_) => BindingType::RoleBinding,
            None => BindingType::ClusterRoleBinding,
        })
    }

    pub(crate) const fn set_name(&self) -> &'static str {
        match self.namespace {
            Some(_) => NAMESPACED_SET,
            None => CLUSTER_WIDE_SET,
        }
    }
}

/// Such as `ClusterRole view for Group shop in namespace web`.
impl fmt::Display for Grant {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let BindingSubject {
            kind,
            name,
            namespace,
        } = &self.subject;
        write!(f, "{:?} {} for {kind:?} ", self.role_kind, self.role)?;
        if let Some(namespace) = namespace {
            write!(f, "{namespace}/")?;
        }
        match &self.namespace {
            Some(namespace) => write!(f, "{name} in namespace {namespace}"),
            None => write!(f, "{name} in all namespaces"),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct GrantChanges {
    pub(crate) granted: BTreeSet<Grant>,
    pub(crate) revoked: BTreeSet<Grant>,
}
