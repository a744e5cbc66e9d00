//! Untyped Kubernetes objects, and the kinds that make up a cluster.

use cluster_api::drain_rule::Labels;
use jiff::Timestamp;
use lifecycle_core::Millis;
use sdk_transport::{Error, ErrorKind};
use serde::Deserialize;
use serde_json::Value;

/// Cluster API deletes a Machine with this annotation first when its owner scales down.
pub(super) const DELETE_FIRST_ANNOTATION: &str = "cluster.x-k8s.io/delete-machine";

/// The kind and the name of an object.
pub(super) type ObjectKey = (String, String);

#[derive(Clone, Debug, Default, PartialEq, Deserialize)]
#[serde(transparent)]
pub(super) struct Object(pub(super) Value);

/// An object before and after a dry run.
#[derive(Clone, Debug)]
pub(super) struct ObjectDiff {
    pub(super) before: Option<Object>,
    pub(super) after: Object,
}

/// An entry of `status.conditions`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Condition<'o> {
    /// `True`, `False` or `Unknown`.
    pub(super) status: &'o str,
    pub(super) reason: &'o str,
    pub(super) message: &'o str,
    /// The last transition, by the management cluster's clock.
    pub(super) since_ms: Option<Millis>,
}

fn parse_timestamp_ms(text: &str) -> Option<Millis> {
    Some(text.parse::<Timestamp>().ok()?.as_millisecond())
}

impl Object {
    /// Returns the string at a JSON pointer, or an empty string.
    pub(super) fn str_at(&self, pointer: &str) -> &str {
        let value = self.0.pointer(pointer).and_then(Value::as_str);
        value.unwrap_or_default()
    }

    pub(super) fn number_at(&self, pointer: &str) -> Option<u32> {
        let value = self.0.pointer(pointer).and_then(Value::as_u64)?;
        u32::try_from(value).ok()
    }

    pub(super) fn name(&self) -> &str {
        self.str_at("/metadata/name")
    }

    pub(super) fn uid(&self) -> &str {
        self.str_at("/metadata/uid")
    }

    pub(super) fn kind(&self) -> &str {
        self.str_at("/kind")
    }

    pub(super) fn desired_replicas(&self) -> u32 {
        self.number_at("/spec/replicas").unwrap_or(1)
    }

    pub(super) fn is_credential_secret(&self) -> bool {
        self.kind() == "Secret" && self.str_at("/type") != "addons.cluster.x-k8s.io/resource-set"
    }

    pub(super) fn kind_and_name(&self) -> ObjectKey {
        (self.kind().to_owned(), self.name().to_owned())
    }

    fn label_or_annotation(&self, list: &str, name: &str) -> Option<&str> {
        self.0.get("metadata")?.get(list)?.get(name)?.as_str()
    }

    pub(super) fn label(&self, name: &str) -> Option<&str> {
        self.label_or_annotation("labels", name)
    }

    pub(super) fn labels(&self) -> Labels {
        let labels = self.0.pointer("/metadata/labels");
        let labels = labels.and_then(|labels| Labels::deserialize(labels).ok());
        labels.unwrap_or_default()
    }

    pub(super) fn annotation(&self, name: &str) -> Option<&str> {
        self.label_or_annotation("annotations", name)
    }

    pub(super) fn created_ms(&self) -> Option<Millis> {
        parse_timestamp_ms(self.str_at("/metadata/creationTimestamp"))
    }

    /// Returns the deletion timestamp, which is set while finalizers run.
    pub(super) fn deleted_at_ms(&self) -> Option<Millis> {
        parse_timestamp_ms(self.str_at("/metadata/deletionTimestamp"))
    }

    pub(super) fn is_deleting(&self) -> bool {
        self.deleted_at_ms().is_some()
    }

    pub(super) fn status_reflects_latest_spec(&self) -> bool {
        let observed = self.number_at("/status/observedGeneration");
        observed.is_some() && observed >= self.number_at("/metadata/generation")
    }

    pub(super) fn condition(&self, kind: &str) -> Option<Condition<'_>> {
        let conditions = self.0.pointer("/status/conditions")?.as_array()?;
        let found = conditions
            .iter()
            .find(|condition| condition["type"] == kind)?;
        let text = |name: &str| found.get(name).and_then(Value::as_str).unwrap_or_default();
        Some(Condition {
            status: text("status"),
            reason: text("reason"),
            message: text("message"),
            since_ms: parse_timestamp_ms(text("lastTransitionTime")),
        })
    }

    pub(super) fn is_condition_true(&self, condition: &str) -> bool {
        self.condition(condition)
            .is_some_and(|condition| condition.status == "True")
    }

    pub(super) fn is_machine_outdated(&self) -> bool {
        self.condition("UpToDate")
            .is_some_and(|condition| condition.status == "False")
    }

    /// Returns the distinct field managers, excluding those of subresources such as `status`.
    pub(super) fn field_managers(&self) -> Vec<&str> {
        let fields = self.0.pointer("/metadata/managedFields");
        let entries = fields.and_then(Value::as_array).into_iter().flatten();
        let spec_entries = entries.filter(|entry| entry.get("subresource").is_none());
        let mut managers: Vec<&str> = spec_entries
            .filter_map(|entry| entry.get("manager")?.as_str())
            .collect();
        managers.sort_unstable();
        managers.dedup();
        managers
    }
}

pub(super) fn is_worker_pool(object: &Object) -> bool {
    object.kind() == "MachineDeployment"
}

pub(super) fn is_control_plane(object: &Object) -> bool {
    object.kind() == "KubeadmControlPlane"
}

pub(super) fn is_node_pool_object(object: &Object) -> bool {
    is_control_plane(object) || is_worker_pool(object)
}

#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Kind {
    name: &'static str,
    /// The URL path of the group and version.
    api: &'static str,
    plural: &'static str,
}

const CORE: &str = "/api/v1";
const CLUSTER_API: &str = "/apis/cluster.x-k8s.io/v1beta2";
const CONTROL_PLANES: &str = "/apis/controlplane.cluster.x-k8s.io/v1beta2";
const BOOTSTRAP: &str = "/apis/bootstrap.cluster.x-k8s.io/v1beta2";
const ADDONS: &str = "/apis/addons.cluster.x-k8s.io/v1beta2";
const MAAS: &str = "/apis/infrastructure.cluster.x-k8s.io/v1beta1";

macro_rules! kinds {
    ($($constant:ident $name:literal $api:ident $plural:literal;)*) => {
        $(pub(super) const $constant: Kind = Kind { name: $name, api: $api, plural: $plural };)*
        const ALL: &[Kind] = &[$($constant),*];
    };
}

kinds! {
    CONFIG_MAP "ConfigMap" CORE "configmaps";
    SECRET "Secret" CORE "secrets";
    CLUSTER "Cluster" CLUSTER_API "clusters";
    MACHINE_DEPLOYMENT "MachineDeployment" CLUSTER_API "machinedeployments";
    MACHINE_SET "MachineSet" CLUSTER_API "machinesets";
    MACHINE "Machine" CLUSTER_API "machines";
    MACHINE_HEALTH_CHECK "MachineHealthCheck" CLUSTER_API "machinehealthchecks";
    DRAIN_RULE "MachineDrainRule" CLUSTER_API "machinedrainrules";
    CONTROL_PLANE "KubeadmControlPlane" CONTROL_PLANES "kubeadmcontrolplanes";
    KUBEADM_TEMPLATE "KubeadmConfigTemplate" BOOTSTRAP "kubeadmconfigtemplates";
    RESOURCE_SET "ClusterResourceSet" ADDONS "clusterresourcesets";
    RESOURCE_SET_BINDING "ClusterResourceSetBinding" ADDONS "clusterresourcesetbindings";
    MAAS_CLUSTER "MaasCluster" MAAS "maasclusters";
    MACHINE_TEMPLATE "MaasMachineTemplate" MAAS "maasmachinetemplates";
    MAAS_MACHINE "MaasMachine" MAAS "maasmachines";
}

/// The group, version and one resource of each required API, and the component that provides it.
#[rustfmt::skip]
pub(super) const REQUIRED_APIS: [(&str, &str, &str, &str); 4] = [
    ("cluster.x-k8s.io", "v1beta2", "clusters", "Cluster API 1.11 or newer"),
    ("controlplane.cluster.x-k8s.io", "v1beta2", "kubeadmcontrolplanes", "the kubeadm control plane provider"),
    ("bootstrap.cluster.x-k8s.io", "v1beta2", "kubeadmconfigtemplates", "the kubeadm bootstrap provider"),
    ("infrastructure.cluster.x-k8s.io", "v1beta1", "maasclusters", "the Cluster API provider for MAAS"),
];

impl Kind {
    pub(super) fn for_object(object: &Object) -> Result<&'static Self, Error> {
        let name = object.kind();
        let message = || format!("unexpected Kubernetes object kind \"{name}\"");
        let kind = ALL.iter().find(|kind| kind.name == name);
        kind.ok_or_else(|| Error::new(ErrorKind::Internal, message()))
    }

    pub(super) const fn name(&self) -> &'static str {
        self.name
    }

    pub(super) fn api_path(&self, namespace: &str) -> String {
        format!("{}/namespaces/{namespace}/{}", self.api, self.plural)
    }

    pub(super) fn all_namespaces_path(&self) -> String {
        format!("{}/{}", self.api, self.plural)
    }
}

/// The kinds of templates, with the JSON pointers at which pool objects refer to them.
pub(super) const TEMPLATE_REFS: [(&Kind, &str); 3] = [
    (&MACHINE_TEMPLATE, CONTROL_PLANE_TEMPLATE_REF),
    (&MACHINE_TEMPLATE, WORKER_TEMPLATE_REF),
    (&KUBEADM_TEMPLATE, WORKER_BOOTSTRAP_REF),
];
pub(super) const CONTROL_PLANE_TEMPLATE_REF: &str =
    "/spec/machineTemplate/spec/infrastructureRef/name";
pub(super) const WORKER_TEMPLATE_REF: &str = "/spec/template/spec/infrastructureRef/name";
const WORKER_BOOTSTRAP_REF: &str = "/spec/template/spec/bootstrap/configRef/name";

pub(super) fn template_refs(owner: &Object) -> impl Iterator<Item = (&str, &'static Kind)> {
    let names = TEMPLATE_REFS.map(|(kind, pointer)| (owner.str_at(pointer), kind));
    names.into_iter().filter(|(name, _)| !name.is_empty())
}
