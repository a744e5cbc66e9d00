//! Checks for document fields that Cluster API and the MAAS provider cannot express.
//!
//! A field is an error if the cluster would get the wrong machines or would never start. A field that is only ignored
//! is a warning that describes the consequence.

use lifecycle_core::spec::{Arch, ClusterDocument, MachineRequirements, is_synchronised};
use lifecycle_core::{Code, Erase, Finding, ManagedBy, OnNoSpare, Severity, Strategy};

use crate::image::{is_plain_ubuntu, kubernetes_of_image};
use crate::kubeadm::is_refused_by_kubelet;
use crate::{Options, kubeadm};

/// Maximum length of a kubeadm argument value in the CRDs.
const MAX_ARGUMENT_LENGTH: usize = 1024;

fn ignored_field(path: impl Into<String>, message: impl Into<String>, hint: &str) -> Finding {
    Finding::new(Code::LeftOut, path, message).hint(hint)
}

/// Runs all checks, and returns the findings in document order.
pub(crate) fn check(document: &ClusterDocument, options: &Options) -> Vec<Finding> {
    // Validate against Cluster API's rules, even if the document is also used with Palette.
    let mut own = document.clone();
    own.managed_by = ManagedBy::ClusterApi;
    let mut findings = own.check();
    findings.retain(|finding| finding.severity == Severity::Error);
    check_names(document, options, &mut findings);
    check_palette_fields(document, &mut findings);
    check_software(document, &mut findings);
    check_network(document, &mut findings);
    check_pools(document, &mut findings);
    check_features(document, &mut findings);
    findings
}

/// Returns whether a name neither starts nor ends with a dash. Document validation has already checked its characters
/// and length.
fn has_no_outer_dash(name: &str) -> bool {
    !name.starts_with('-') && !name.ends_with('-')
}

fn check_names(document: &ClusterDocument, options: &Options, findings: &mut Vec<Finding>) {
    let control_plane = (
        "/control_plane/name".to_owned(),
        &document.control_plane.name,
    );
    let workers = document.workers.iter().enumerate();
    let workers = workers.map(|(index, pool)| (format!("/workers/{index}/name"), &pool.name));
    let named = [("/name".to_owned(), &document.name), control_plane];
    for (path, name) in named.into_iter().chain(workers) {
        if !has_no_outer_dash(name) {
            let message = format!("Kubernetes takes no name like {name}");
            let hint = "begin and end it with a letter or a digit";
            findings.push(Finding::new(Code::Invalid, path, message).hint(hint));
        }
    }
    if document.domain.is_empty() {
        let message = "domain is empty: the cluster's endpoint gets its name there";
        let hint = "write the DNS domain of the machines in MAAS, such as `domain: maas`";
        findings.push(Finding::new(Code::Required, "/domain", message).hint(hint));
    }
    if let Some(namespace) = &options.namespace
        && !(lifecycle_core::is_id(namespace) && has_no_outer_dash(namespace))
    {
        let message = format!("{namespace:?} cannot be a namespace");
        let hint = "use 1 to 63 lower-case letters, digits and dashes";
        findings.push(Finding::new(Code::Invalid, "", message).hint(hint));
    }
}

fn check_palette_fields(document: &ClusterDocument, findings: &mut Vec<Finding>) {
    if document.cluster_profile.is_some() {
        findings.push(ignored_field(
            "/cluster_profile",
            "cluster_profile is left out: nothing that its packs install comes to the cluster",
            "name an image with Kubernetes in `image`, and manifests of network plugin and storage in `addons`",
        ));
    }
    if document.cloud_account.is_some() {
        findings.push(ignored_field(
            "/cloud_account",
            "cloud_account is left out: the provider has one MAAS for all clusters",
            "its address and key are in the Secret capmaas-manager-bootstrap-credentials of the management cluster",
        ));
    }
    if document.max_lost.is_some() {
        findings.push(ignored_field(
            "/max_lost",
            "max_lost is left out: whoever applies the manifests replaces as many machines as they say",
            "`palette-maas apply` keeps to it",
        ));
    }
    if !document.update_order.is_empty() {
        findings.push(ignored_field(
            "/update_order",
            "update_order is left out: all worker pools get a new version at the same time, after the control plane",
            "for an order, set `skip_update` of the pools that are to wait",
        ));
    }
}

/// Checks the image and Kubernetes version. With wrong values, machines never become nodes, or the provider allocates
/// and releases them endlessly.
fn check_software(document: &ClusterDocument, findings: &mut Vec<Finding>) {
    let image = document.image.as_deref().unwrap_or_default();
    if image.is_empty() {
        let message = "image is required: Cluster API has no profile that says it";
        let hint = "name an image in MAAS that contains containerd, kubelet and kubeadm, such as `image: custom/u-2204-0-k-1335-0`";
        findings.push(Finding::new(Code::Required, "/image", message).hint(hint));
    }
    let Some(version) = document.kubernetes_version else {
        let message = "kubernetes_version is required: Cluster API has no profile that says it";
        let hint =
            "write the version that the image contains, such as `kubernetes_version: \"1.33.5\"`";
        findings.push(Finding::new(Code::Required, "/kubernetes_version", message).hint(hint));
        return;
    };
    if is_plain_ubuntu(image) {
        findings.push(ignored_field(
            "/image",
            format!("{image} has no Kubernetes: machines are deployed with it, but never become nodes"),
            "name an image that contains containerd, kubelet and kubeadm, such as custom/u-2204-0-k-1335-0",
        ));
    }
    if let Some(contained) = kubernetes_of_image(image).filter(|contained| *contained != version) {
        let message = format!("by its name {image} contains Kubernetes {contained}, not {version}");
        let hint =
            "kubeadm installs only the version that the image contains: change one of the two";
        findings.push(
            Finding::new(Code::Invalid, "/image", message)
                .hint(hint)
                .arg("image", contained.to_string())
                .arg("kubernetes_version", version.to_string()),
        );
    }
}

fn check_network(document: &ClusterDocument, findings: &mut Vec<Finding>) {
    let network = &document.network;
    if network.vip.is_some() {
        findings.push(ignored_field(
            "/network/vip",
            "network.vip is left out: the API server is reached by a DNS name with the addresses of all control-plane nodes",
            "what reaches it has to ask MAAS's DNS",
        ));
    }
    if network.machine_subnet.is_some() {
        findings.push(ignored_field(
            "/network/machine_subnet",
            "network.machine_subnet is left out: a node has the first address that its machine has in MAAS",
            "where machines are in several subnets, mark fitting ones with a tag in MAAS, and name it in `tags`",
        ));
    }
    if network.pod_cidr.is_none() {
        findings.push(ignored_field(
            "/network/pod_cidr",
            "without network.pod_cidr nodes get no part of a range for their pods: Calico and Cilium do without, Flannel does not",
            "write the range that the network plugin uses, such as `pod_cidr: 10.244.0.0/16`",
        ));
    }
}

/// The fields that control-plane and worker pools share.
struct Pool<'a> {
    path: String,
    name: &'a str,
    machines: &'a MachineRequirements,
    strategy: Strategy,
    on_no_spare: OnNoSpare,
    erase: Erase,
    labels: &'a std::collections::BTreeMap<String, String>,
    on_vm_hosts: bool,
}

fn check_pools(document: &ClusterDocument, findings: &mut Vec<Finding>) {
    let pool = &document.control_plane;
    let control_plane = Pool {
        path: "/control_plane".to_owned(),
        name: &pool.name,
        machines: &pool.machines,
        strategy: pool.rolling_update,
        on_no_spare: pool.on_no_spare,
        erase: pool.erase,
        labels: &pool.labels,
        on_vm_hosts: pool.on_vm_hosts,
    };
    let workers = document.workers.iter().enumerate();
    let workers = workers.map(|(index, pool)| Pool {
        path: format!("/workers/{index}"),
        name: &pool.name,
        machines: &pool.machines,
        strategy: pool.rolling_update,
        on_no_spare: pool.on_no_spare,
        erase: pool.erase,
        labels: &pool.labels,
        on_vm_hosts: pool.on_vm_hosts,
    });
    for pool in core::iter::once(control_plane).chain(workers) {
        check_machines(&pool, findings);
        check_spare(&pool, findings);
        check_labels(&pool, findings);
        if pool.erase != Erase::None {
            findings.push(ignored_field(
                format!("{}/erase", pool.path),
                format!(
                    "erase of {} is left out: MAAS erases disks only if its own settings say so",
                    pool.name
                ),
                "in MAAS, switch on erasing before release (enable_disk_erasing_on_release)",
            ));
        }
    }
    for (index, pool) in document.workers.iter().enumerate() {
        let path = format!("/workers/{index}");
        if !pool.remove_first.is_empty() {
            findings.push(ignored_field(
                format!("{path}/remove_first"),
                format!("remove_first of {} is left out: Cluster API chooses the machines that go", pool.name),
                "give their Machines the annotation cluster.x-k8s.io/delete-machine before the pool gets smaller",
            ));
        }
        if pool.bounds().is_some_and(|(least, _)| least != pool.size) {
            findings.push(ignored_field(
                format!("{path}/size"),
                format!(
                    "size of {} is left out: an autoscaled pool begins with min_size",
                    pool.name
                ),
                "the autoscaler decides from then on",
            ));
        }
    }
}

fn check_machines(pool: &Pool<'_>, findings: &mut Vec<Finding>) {
    let Pool { name, machines, .. } = pool;
    let path = format!("{}/machines", pool.path);
    const MARK: &str = "mark fitting machines with a tag in MAAS, and name it in `tags`";
    // For VM hosts, the provider compares all tags itself.
    if machines.tags.len() > 1 && !pool.on_vm_hosts {
        let message = format!(
            "{name} asks for {} tags: the provider would ask MAAS for the last one only",
            machines.tags.len()
        );
        let hint =
            "give the machines that have all of them one more tag in MAAS, and name that alone";
        findings.push(Finding::new(Code::Unsupported, format!("{path}/tags"), message).hint(hint));
    }
    for (index, zone) in machines.availability_zones.iter().enumerate() {
        if machines.availability_zones[..index].contains(zone) {
            let message = format!("zone {zone} is named twice");
            let path = format!("{path}/availability_zones/{index}");
            findings.push(
                Finding::new(Code::DuplicateField, path, message).hint("name each zone once"),
            );
        }
    }
    // A tag implies that the user has marked suitable machines, and a VM is composed to the right size.
    if !machines.tags.is_empty() || pool.on_vm_hosts {
        return;
    }
    if machines.arch != Arch::Amd64 {
        let message =
            format!("{name} wants arm64 machines, and the provider takes any architecture");
        findings.push(Finding::new(Code::Unsupported, format!("{path}/arch"), message).hint(MARK));
    }
    if machines.min_disk_gb > 0 {
        let message = format!(
            "min_disk_gb of {name} is left out: machines with smaller disks are taken, too"
        );
        findings.push(ignored_field(format!("{path}/min_disk_gb"), message, MARK));
    }
    if machines.spread_by.is_some() {
        let message = format!("spread_by of {name} is left out: nodes are spread over zones only");
        let hint = "make a zone in MAAS of each of these places";
        findings.push(ignored_field(format!("{path}/spread_by"), message, hint));
    }
}

fn check_spare(pool: &Pool<'_>, findings: &mut Vec<Finding>) {
    let needs_spare = match pool.strategy {
        Strategy::ExpandFirst => true,
        Strategy::ContractFirst => false,
        Strategy::Custom {
            max_unavailable, ..
        } => max_unavailable.is_zero(),
    };
    if needs_spare && pool.on_no_spare != OnNoSpare::Wait {
        let message = format!(
            "{} would wait without end where no machine is free: Cluster API knows nothing else",
            pool.name
        );
        let hint = "write `rolling_update: contract_first`, which needs no spare machine, or `on_no_spare: wait`";
        let path = format!("{}/on_no_spare", pool.path);
        findings.push(Finding::new(Code::Unsupported, path, message).hint(hint));
    }
}

fn check_labels(pool: &Pool<'_>, findings: &mut Vec<Finding>) {
    let path = format!("{}/labels", pool.path);
    for key in pool.labels.keys().filter(|key| is_refused_by_kubelet(key)) {
        let message =
            format!("a node cannot give itself the label {key}: its kubelet would not start");
        let hint = "labels of node.cluster.x-k8s.io, node-restriction.kubernetes.io and node-role.kubernetes.io are set from outside";
        let mut finding = Finding::new(Code::Unsupported, path.clone(), message).hint(hint);
        finding.path = format!("{path}/{}", key.replace('~', "~0").replace('/', "~1"));
        findings.push(finding);
    }
    let own = pool.labels.iter().filter(|(key, _)| !is_synchronised(key));
    let length: usize = own.map(|(key, value)| key.len() + value.len() + 2).sum();
    if length > MAX_ARGUMENT_LENGTH {
        let message = format!(
            "the labels of {} have {length} letters: the kubelet's argument {} takes {MAX_ARGUMENT_LENGTH}",
            pool.name,
            kubeadm::NODE_LABELS
        );
        let hint = "put some of them under node.cluster.x-k8s.io/";
        findings.push(Finding::new(Code::Limit, path, message).hint(hint));
    }
}

fn check_features(document: &ClusterDocument, findings: &mut Vec<Finding>) {
    let features = &document.features;
    let named = [
        (
            "machine_management",
            features.machine_management.is_some(),
            "the operating system of running nodes is not patched",
            "change to a newer image: the nodes are replaced one after the other",
        ),
        (
            "scan_policy",
            features.scan_policy.is_some(),
            "nothing scans the cluster",
            "run kube-bench or Sonobuoy as a CronJob in the cluster",
        ),
        (
            "backup_policy",
            features.backup_policy.is_some(),
            "nothing backs the cluster up",
            "install Velero, for instance by `addons`",
        ),
    ];
    for (name, _, missing, hint) in named.into_iter().filter(|(_, is_given, ..)| *is_given) {
        let message = format!("features.{name} is left out: {missing}");
        findings.push(ignored_field(format!("/features/{name}"), message, hint));
    }
}
