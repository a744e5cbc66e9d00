//! The back end's [`Context`] and its requests to the management cluster.

use std::collections::BTreeSet;

use cluster_api::APPROVED_ANNOTATION;
use futures_util::future::try_join_all;
use http::{Method, header};
use jiff::fmt::rfc2822;
use lifecycle_core::Millis;
use sdk_transport::{Error, ErrorKind};
use serde_json::{Value, json};

use super::object::{CLUSTER, DELETE_FIRST_ANNOTATION, Kind, MACHINE, Object, REQUIRED_APIS};
use crate::Endpoints;
use crate::gate::Permit;
use crate::kubernetes::ApiServer;
use crate::plan::digest::{CachedKey, DigestKey};
use crate::problem::{ignore_error_kinds, none_if_not_found};
use crate::reconcile::{Reporter, retry_with_limit};
use crate::region::LocalClusters;
use crate::run_context::{RunContext, extends_run_context};

/// Maximum number of poll intervals to wait for an admission webhook that is restarting.
const WEBHOOK_RETRIES: u32 = 30;

pub(super) const FIELD_MANAGER: &str = "palette-maas";

/// The label that ties an object to its cluster. Cluster API reads it too.
pub(super) const CLUSTER_NAME_LABEL: &str = "cluster.x-k8s.io/cluster-name";

#[derive(Clone, Debug)]
pub(crate) struct Context {
    pub(crate) run: RunContext,
    pub(crate) maas: maas_client::Client,
    pub(super) api: ApiServer,
    pub(super) namespace: String,
    pub(super) local_clusters: LocalClusters,
    pub(super) digest_key: CachedKey,
}

extends_run_context!(Context);

impl Context {
    /// Identifies the management cluster by the UID of `kube-system`, or by its address if that is unreadable.
    pub(super) async fn management_cluster_id(&self) -> Result<Endpoints, Error> {
        let path = "/api/v1/namespaces/kube-system";
        let found = self.api.get::<Object>("kubernetes.get", path).await;
        let found = ignore_error_kinds(&[ErrorKind::Forbidden, ErrorKind::NotFound], found)?;
        let uid = found.as_ref().map_or(self.api.address(), Object::uid);
        Ok(Endpoints {
            management_cluster: Some(format!("{uid}/{}", self.namespace)),
            ..Endpoints::for_maas(&self.maas)
        })
    }

    /// Returns the key for the digests in saved plans, which is the UID of the namespace `default`.
    pub(super) async fn digest_key(&self) -> Result<Option<DigestKey>, Error> {
        let read = async {
            let found = self
                .api
                .get::<Object>("kubernetes.get", "/api/v1/namespaces/default")
                .await;
            let found = ignore_error_kinds(&[ErrorKind::Forbidden, ErrorKind::NotFound], found)?;
            Ok(found.and_then(|namespace| DigestKey::new(namespace.uid())))
        };
        self.digest_key.get_or_read(Box::pin(read)).await
    }

    pub(super) async fn get_with_server_time(
        &self,
        kind: &Kind,
        name: &str,
    ) -> Result<(Option<Object>, Option<Millis>), Error> {
        let path = format!("{}/{name}", kind.api_path(&self.namespace));
        let response = self.api.send("kubernetes.get", Method::GET, &path, None);
        let Some(response) = none_if_not_found(response.await)? else {
            return Ok((None, None));
        };
        let date = response.headers().get(header::DATE);
        let date = date.and_then(|date| rfc2822::parse(date.to_str().ok()?).ok());
        let object = serde_json::from_slice(response.body()).map_err(|error| {
            Error::decode(format!("cannot parse {} \"{name}\"", kind.name()))
                .with_evidence("cause", error.to_string())
        })?;
        let now_ms = date.map(|date| date.timestamp().as_millisecond());
        Ok((Some(object), now_ms))
    }

    pub(super) async fn get_object(
        &self,
        kind: &Kind,
        name: &str,
    ) -> Result<Option<Object>, Error> {
        Ok(self.get_with_server_time(kind, name).await?.0)
    }

    pub(super) async fn list_cluster_objects(
        &self,
        kind: &Kind,
        cluster: &str,
    ) -> Result<Vec<Object>, Error> {
        let label = CLUSTER_NAME_LABEL.replace('/', "%2F");
        let filter = format!("&labelSelector={label}%3D{cluster}");
        let path = kind.api_path(&self.namespace);
        let mut found: Vec<Object> = self.api.list("kubernetes.list", &path, &filter).await?;
        for object in &mut found {
            // List items have no `kind`.
            object.0["kind"] = json!(kind.name());
        }
        Ok(found)
    }

    pub(super) async fn list_by_kinds(
        &self,
        kinds: &[&Kind],
        cluster: &str,
    ) -> Result<Vec<Object>, Error> {
        let lists = kinds
            .iter()
            .map(|kind| self.list_cluster_objects(kind, cluster));
        Ok(try_join_all(lists).await?.concat())
    }

    /// Without a permit, this is a dry run.
    async fn server_side_apply(
        &self,
        object: &Object,
        permit: Option<Permit>,
    ) -> Result<Object, Error> {
        let path = Kind::for_object(object)?.api_path(&self.namespace);
        let dry_run = if permit.is_none() { "&dryRun=All" } else { "" };
        let query = format!("fieldManager={FIELD_MANAGER}&fieldValidation=Strict{dry_run}");
        let path = format!("{path}/{}?{query}", object.name());
        let call = self.api.build_apply_call(&path, &object.0);
        let response = self.api.fetch_json(&call?).await;
        response.map_err(|error| add_object_name_to_error(&error, object))
    }

    /// Applies an object, and retries while its webhook is unavailable. Without a permit, this is a dry run.
    pub(super) async fn apply_with_retry(
        &self,
        object: &Object,
        permit: Option<Permit>,
        report: Option<&Reporter>,
    ) -> Result<Object, Error> {
        let should_retry =
            |outcome: &Result<Object, Error>| outcome.as_ref().is_err_and(is_webhook_unavailable);
        let apply = || self.server_side_apply(object, permit);
        let clock = &self.clock;
        let watch = &self.watch;
        retry_with_limit(WEBHOOK_RETRIES, clock, watch, report, should_retry, apply).await
    }

    /// Makes Cluster API delete this Machine first when its pool scales down.
    pub(super) async fn mark_machine_for_deletion(
        &self,
        machine: &str,
        _: Permit,
    ) -> Result<(), Error> {
        let chosen = json!({DELETE_FIRST_ANNOTATION: "yes"});
        let result = self.set_annotations("kubernetes.remove_first", &MACHINE, machine, chosen);
        none_if_not_found(result.await).map(drop)
    }

    /// Records the approved replacement on the Cluster. `None` removes the annotation.
    pub(super) async fn set_approval_annotation(
        &self,
        cluster: &str,
        approval: Option<&str>,
        _: Permit,
    ) -> Result<(), Error> {
        let approval = json!({APPROVED_ANNOTATION: approval});
        self.set_annotations("kubernetes.note_approval", &CLUSTER, cluster, approval)
            .await
    }

    /// Merges annotations into an object. A `null` value removes one.
    pub(super) async fn set_annotations(
        &self,
        operation: &'static str,
        kind: &Kind,
        name: &str,
        annotations: Value,
    ) -> Result<(), Error> {
        let path = kind.api_path(&self.namespace);
        let path = format!("{path}/{name}?fieldManager={FIELD_MANAGER}");
        let change = json!({"metadata": {"annotations": annotations}});
        self.api.patch(operation, &path, &change).await
    }

    /// Deletes the object with this UID, not a later one with the same name. Succeeds if it is already gone.
    pub(super) async fn delete(&self, object: &Object, _: Permit) -> Result<(), Error> {
        let path = Kind::for_object(object)?.api_path(&self.namespace);
        let path = format!("{path}/{}", object.name());
        let options = json!({
            "apiVersion": "v1", "kind": "DeleteOptions",
            "preconditions": {"uid": object.uid()}, "propagationPolicy": "Background",
        });
        let api = &self.api;
        let options = Some(&options);
        none_if_not_found(
            api.send("kubernetes.delete", Method::DELETE, &path, options)
                .await,
        )
        .map(drop)
    }

    pub(super) async fn check_cluster_api_crds(&self) -> Result<(), Error> {
        let each = REQUIRED_APIS.map(|(group, version, plural, component)| async move {
            let path = format!("/apis/{group}/{version}");
            let served = none_if_not_found(self.api.get("kubernetes.kinds", &path).await)?;
            let served: Value = served.unwrap_or_default();
            let mut kinds = served["resources"].as_array().into_iter().flatten();
            if kinds.any(|kind| kind["name"] == *plural) {
                return Ok(());
            }
            Err(self.missing_crd_error(group, version, component).await)
        });
        try_join_all(each).await.map(drop)
    }

    async fn missing_crd_error(&self, group: &str, version: &str, component: &str) -> Error {
        let path = format!("/apis/{group}");
        let versions = self.api.get::<Value>("kubernetes.kinds", &path).await;
        let versions = versions.unwrap_or_default();
        let versions = versions["versions"].as_array().into_iter().flatten();
        let versions: Vec<&str> = versions
            .filter_map(|version| version["version"].as_str())
            .collect();
        let file = &self.api.file;
        if versions.is_empty() {
            let message = format!("{component} is not installed in the management cluster");
            let hint = "use the management cluster's kubeconfig, or run `clusterctl init --infrastructure maas`";
            return Error::new(ErrorKind::NotFound, message)
                .with_evidence("kubeconfig", file)
                .with_evidence("missing API group", group)
                .with_hint(hint);
        }
        let message = format!("the management cluster does not serve {group}/{version}");
        Error::new(ErrorKind::ServerTooOld, message)
            .with_evidence("kubeconfig", file)
            .with_evidence("served versions", versions.join(", "))
            .with_evidence("requires", component)
            .with_hint("run `clusterctl upgrade plan` to see the available upgrades")
    }

    /// Creates the namespace if it is missing, and returns whether it did.
    pub(super) async fn ensure_namespace(&self, _: Permit) -> Result<bool, Error> {
        let name = &self.namespace;
        let path = format!("/api/v1/namespaces/{name}");
        let found: Option<Object> = match self.api.get("kubernetes.get", &path).await {
            Err(error) if error.kind() == ErrorKind::NotFound => None,
            // A user may have access to a namespace's objects without being able to read the namespace.
            Err(error) if error.kind() == ErrorKind::Forbidden => return Ok(false),
            found => Some(found?),
        };
        if let Some(found) = found {
            if found.is_deleting() || found.str_at("/status/phase") == "Terminating" {
                let message = format!("namespace \"{name}\" is being deleted");
                return Err(Error::new(ErrorKind::StateConflict, message)
                    .with_hint("wait until the deletion finishes, or use another namespace"));
            }
            return Ok(false);
        }
        let namespace =
            json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}});
        let path = format!("{path}?fieldManager={FIELD_MANAGER}");
        let call = self.api.build_apply_call(&path, &namespace);
        self.api.execute(&call?).await?;
        Ok(true)
    }
}

fn is_webhook_unavailable(error: &Error) -> bool {
    let message = error.message();
    error.kind() == ErrorKind::ServerError
        && (message.contains("failed calling webhook") || message.contains("conversion webhook"))
}

/// Adds the object's name to an error and, for a conflict, the managers of the conflicting fields.
fn add_object_name_to_error(error: &Error, object: &Object) -> Error {
    let label = format!("{} \"{}\"", object.kind(), object.name());
    let mut conflicts = Vec::new();
    for (field, messages) in error.fields() {
        let owners = messages
            .iter()
            .filter_map(|message| message.strip_prefix("conflict with \""));
        let owners = owners.filter_map(|rest| rest.split('"').next());
        conflicts.extend(owners.map(|owner| (field.trim_start_matches('.'), owner)));
    }

    if error.kind() != ErrorKind::StateConflict || conflicts.is_empty() {
        let message = format!("cannot apply {label}: {}", error.message());
        let mut named = Error::new(error.kind(), message).with_retryable(error.is_retryable());
        for (label, value) in error.evidence() {
            named = named.with_evidence(label, value.clone());
        }
        return match error.hint_message() {
            Some(hint) => named.with_hint(hint.clone()),
            None => named,
        };
    }

    let owners: BTreeSet<&str> = conflicts.iter().map(|(_, owner)| &**owner).collect();
    let owners = owners.into_iter().collect::<Vec<_>>().join(", ");
    let fields: Vec<&str> = conflicts.iter().map(|(field, _)| &**field).collect();
    let message = format!("cannot apply {label}: another field manager owns the changed fields");

    Error::new(ErrorKind::StateConflict, message)
        .with_evidence("fields", fields.join(", "))
        .with_evidence("owned by", owners)
        .with_hint(
            "make the change with that tool, or plan again to see how to take over its fields",
        )
        .with_details(json!({ "conflicts": conflicts }))
}
