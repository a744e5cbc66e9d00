//! Kubernetes role bindings that Palette manages on a cluster.

use sdk_transport::{
    Error, List,
    definition::{calls, model, options},
};
use serde_json::{Value, json};

use crate::{
    BindingType, COMPUTED_ANNOTATIONS, ClusterHandle, Metadata, RbacOptions, Reference,
    RoleBindingOptions, RoleKind, SubjectOptions, SubjectType, feature::always_send_list,
};

/// A set of Kubernetes role bindings that Palette manages on a cluster. Mirrors `v1ClusterRbac`.
#[model(key = "metadata/uid")]
pub struct Rbac {
    /// The metadata of the role binding set, including its name and UID.
    pub metadata: Metadata,
    /// The role bindings in the set.
    pub spec: RbacSpec,
    /// Any errors from applying the role bindings.
    pub status: ResourceStatus,
}

impl Rbac {
    /// Returns the options that keep this set of role bindings in [`ClusterHandle::replace_rbacs`].
    pub fn to_options(&self) -> RbacOptions {
        let bindings = self.spec.bindings.iter().map(RoleBinding::to_options);
        let mut options = RbacOptions::default().bindings(bindings);
        options.name = non_empty(&self.metadata.name);

        let mut kept = kept_fields(&self.metadata, self.spec.related_object.as_ref());
        if self.spec.is_system {
            kept.push(("spec/isSystem", json!(true)));
        }
        kept.into_iter()
            .fold(options, |options, (path, value)| options.extra(path, value))
    }
}

impl RoleBinding {
    fn to_options(&self) -> RoleBindingOptions {
        let subjects = self.subjects.iter().map(|subject| SubjectOptions {
            kind: subject.kind.clone(),
            name: non_empty(&subject.name),
            namespace: non_empty(&subject.namespace),
            ..SubjectOptions::default()
        });
        RoleBindingOptions {
            kind: self.kind.clone(),
            namespace: non_empty(&self.namespace),
            role_kind: self.role.as_ref().and_then(|role| role.kind.clone()),
            role_name: self.role.as_ref().map(|role| role.name.clone()),
            subjects: subjects.collect(),
            ..RoleBindingOptions::default()
        }
    }
}

fn non_empty(text: &str) -> Option<String> {
    (!text.is_empty()).then(|| text.to_owned())
}

/// Returns the request fields that identify a namespace or a set of role bindings, and the object that owns it.
pub(crate) fn kept_fields(
    metadata: &Metadata,
    owner: Option<&Reference>,
) -> Vec<(&'static str, Value)> {
    let mut annotations = metadata.annotations.clone();
    annotations.retain(|name, _| !COMPUTED_ANNOTATIONS.contains(&name.as_str()));

    let mut fields = Vec::new();
    if !metadata.uid.is_empty() {
        fields.push(("metadata/uid", json!(metadata.uid)));
    }
    if !metadata.labels.is_empty() {
        fields.push(("metadata/labels", json!(metadata.labels)));
    }
    if !annotations.is_empty() {
        fields.push(("metadata/annotations", json!(annotations)));
    }
    if let Some(Reference {
        uid, name, kind, ..
    }) = owner
    {
        let parts = [("uid", uid), ("name", name), ("kind", kind)].into_iter();
        let parts = parts.filter(|(_, value)| !value.is_empty());
        let owner = parts.map(|(key, value)| (key, value.as_str()));
        fields.push(("spec/relatedObject", owner.collect()));
    }
    fields
}

/// The contents of a set of role bindings. Mirrors `v1ClusterRbacSpec`.
#[model]
pub struct RbacSpec {
    /// The role bindings in the set.
    pub bindings: Vec<RoleBinding>,
    /// Whether Palette created these role bindings for its own use.
    pub is_system: bool,
    /// The resource that the set of role bindings belongs to.
    pub related_object: Option<Reference>,
}

/// A Kubernetes role binding, which grants a role to subjects. Mirrors `v1ClusterRbacBinding`.
#[model]
pub struct RoleBinding {
    /// The namespace that a `RoleBinding` applies to.
    pub namespace: String,
    /// The role that is granted.
    pub role: Option<RoleReference>,
    /// The users, groups and service accounts that are granted the role.
    pub subjects: Vec<Subject>,
    /// The kind of binding: `RoleBinding` or `ClusterRoleBinding`.
    #[wire("type")]
    pub kind: Option<BindingType>,
}

/// A reference to a Kubernetes `Role` or `ClusterRole`. Mirrors `v1ClusterRoleRef`.
#[model]
pub struct RoleReference {
    /// The kind of role: `Role` or `ClusterRole`.
    pub kind: Option<RoleKind>,
    /// The name of the Kubernetes role.
    pub name: String,
}

/// A subject of a role binding: a user, group or service account. Mirrors `v1ClusterRbacSubjects`.
#[model]
pub struct Subject {
    /// The name of the user, group or service account that receives the role.
    pub name: String,
    /// The namespace of the service account.
    pub namespace: String,
    /// The kind of subject: user, group or service account.
    #[wire("type")]
    pub kind: Option<SubjectType>,
}

/// The result of applying role bindings or namespace quotas to a cluster. Mirrors `v1ClusterRbacStatus`.
#[model]
pub struct ResourceStatus {
    /// The errors that occurred when Palette applied the resource.
    pub errors: Vec<ResourceError>,
}

/// An error from applying a role binding or namespace quota. Mirrors `v1ClusterResourceError`.
#[model]
pub struct ResourceError {
    /// A human-readable description of the error.
    #[wire("msg")]
    pub message: String,
    /// The name of the resource that failed.
    pub name: String,
    /// The type of the resource that failed.
    pub resource_type: String,
}

/// All role bindings of a cluster. Mirrors `v1ClusterRbacResourcesUpdateEntity`.
#[options(finish = rbacs)]
pub struct RbacsOptions {
    /// The complete list of role bindings. An empty list removes all role bindings.
    pub rbacs: Vec<RbacOptions>,
}

always_send_list!(rbacs);

#[calls(noun = "rbac")]
impl ClusterHandle {
    /// Lists the cluster's role bindings.
    ///
    /// Calls `GET /v1/spectroclusters/{uid}/config/rbacs`.
    #[get("/v1/spectroclusters/{uid}/config/rbacs", called = "list")]
    pub async fn rbacs(&self) -> Result<List<Rbac>, Error>;

    /// Replaces all role bindings that Palette manages on the cluster.
    ///
    /// To keep a value, read it with [`ClusterHandle::rbacs`], and pass it back with your edits.
    ///
    /// Calls `PUT /v1/spectroclusters/{uid}/config/rbacs`.
    #[replaces]
    #[put("/v1/spectroclusters/{uid}/config/rbacs", called = "replace")]
    pub async fn replace_rbacs(&self, options: &RbacsOptions) -> Result<(), Error>;

    /// Gets one set of role bindings on the cluster.
    ///
    /// Calls `GET /v1/spectroclusters/{uid}/config/rbacs/{rbacUid}`.
    #[get("/v1/spectroclusters/{uid}/config/rbacs/{rbac}", called = "get")]
    pub async fn rbac(&self, #[of(Rbac)] rbac: &str) -> Result<Rbac, Error>;

    /// Updates one set of role bindings on the cluster.
    ///
    /// The settings that you omit keep their values.
    ///
    /// Calls `PUT /v1/spectroclusters/{uid}/config/rbacs/{rbacUid}`.
    #[put("/v1/spectroclusters/{uid}/config/rbacs/{rbac}", called = "update")]
    pub async fn update_rbac(
        &self,
        #[of(Rbac)] rbac: &str,
        options: &RbacOptions,
    ) -> Result<(), Error>;
}
