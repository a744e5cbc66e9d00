//! The kinds of objects that make a cluster, and where the API server has them.

use sdk_transport::{Error, ErrorKind};

use super::object::Object;

/// A kind of objects.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Kind {
    name: &'static str,
    /// The path of its group and version.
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
    MAAS_CLUSTER "MaasCluster" MAAS "maasclusters";
    MACHINE_TEMPLATE "MaasMachineTemplate" MAAS "maasmachinetemplates";
    MAAS_MACHINE "MaasMachine" MAAS "maasmachines";
}

/// What a management cluster has to serve: group, version, a kind of each, and what brings it.
pub(super) const NEEDED: [(&str, &str, &str, &str); 4] = [
    (
        "cluster.x-k8s.io",
        "v1beta2",
        "clusters",
        "Cluster API 1.11 or newer",
    ),
    (
        "controlplane.cluster.x-k8s.io",
        "v1beta2",
        "kubeadmcontrolplanes",
        "Cluster API's kubeadm control plane",
    ),
    (
        "bootstrap.cluster.x-k8s.io",
        "v1beta2",
        "kubeadmconfigtemplates",
        "Cluster API's kubeadm bootstrap",
    ),
    (
        "infrastructure.cluster.x-k8s.io",
        "v1beta1",
        "maasclusters",
        "Cluster API's provider for MAAS",
    ),
];

impl Kind {
    /// That of an object.
    pub(super) fn of(object: &Object) -> Result<&'static Self, Error> {
        let name = object.kind();
        ALL.iter().find(|kind| kind.name == name).ok_or_else(|| {
            Error::new(
                ErrorKind::Internal,
                format!("{name} is no kind of a cluster"),
            )
        })
    }

    pub(super) const fn name(&self) -> &'static str {
        self.name
    }

    /// The path of all objects of this kind in a namespace.
    pub(super) fn path(&self, namespace: &str) -> String {
        format!("{}/namespaces/{namespace}/{}", self.api, self.plural)
    }
}

/// Where an object names a template that it makes machines from, and the kind of that.
pub(super) const REFERENCES: [(&Kind, &str); 3] = [
    (&MACHINE_TEMPLATE, MACHINES_OF_CONTROL_PLANE),
    (&MACHINE_TEMPLATE, MACHINES_OF_WORKERS),
    (&KUBEADM_TEMPLATE, KUBEADM_OF_WORKERS),
];
pub(super) const MACHINES_OF_CONTROL_PLANE: &str =
    "/spec/machineTemplate/spec/infrastructureRef/name";
pub(super) const MACHINES_OF_WORKERS: &str = "/spec/template/spec/infrastructureRef/name";
const KUBEADM_OF_WORKERS: &str = "/spec/template/spec/bootstrap/configRef/name";

/// The names of the templates that an object makes machines from.
pub(super) fn templates_of(owner: &Object) -> impl Iterator<Item = (&str, &'static Kind)> {
    let names = REFERENCES.map(|(kind, place)| (owner.text(place), kind));
    names.into_iter().filter(|(name, _)| !name.is_empty())
}
