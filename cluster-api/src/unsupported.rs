//! Checks for document fields that Cluster API and the MAAS provider cannot express.
//!
//! A field is an error if the cluster would get the wrong machines or would never start. A field that is only ignored
//! is a warning that describes the consequence.

use lifecycle_core::spec::{Arch, ClusterDocument, MachineRequirements, is_synchronised};
use lifecycle_core::{Code, Erase, Finding, ManagedBy, OnNoSpare, Severity, Strategy};

use crate::health_limit::check_health_limits;
use crate::image::{is_plain_ubuntu, kubernetes_of_image};
use crate::kubeadm::is_refused_by_kubelet;
use crate::{Options, kubeadm};

/// Maximum length of a kubeadm argument value in the CRDs.
const MAX_ARGUMENT_LENGTH: usize = 1024;

fn ignored_field_warning(
    path: impl Into<String>,
    message: impl Into<String>,
    hint: &str,
) -> Finding {
    Finding::new(Code::LeftOut, path, message).hint(hint)
}

/// Runs all checks, and returns the findings in document order.
pub(crate) fn check_document_support(
    document: &ClusterDocument,
    options: &Options,
) -> Vec<Finding> {
    // Validate against Cluster API's rules, even if the document is also used with Palette.
    let mut own = document.clone();
    own.managed_by = ManagedBy::ClusterApi;
    let mut findings = own.check();
    findings.retain(|finding| finding.severity == Severity::Error);
    check_names(document, options, &mut findings);
    if options.earlier.is_empty() && !options.skips_creation_checks {
        findings.extend(check_endpoint_name(document));
    }
    check_palette_fields(document, &mut findings);
    check_image_and_version(document, &mut findings);
    check_network(document, &mut findings);
    check_default_service_range(document, &mut findings);
    check_pools(document, &mut findings);
    check_overrides(document, &mut findings);
    check_health_limits(document, &mut findings);
    check_features(document, &mut findings);
    check_cluster_settings(document, &mut findings);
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
            let message = format!("\"{name}\" is not a valid Kubernetes name");
            let hint = "start and end the name with a letter or a digit";
            findings.push(Finding::new(Code::Invalid, path, message).hint(hint));
        }
    }
    if document.domain.is_empty() {
        let message = "`domain` is required for the DNS name of the cluster's API server";
        let hint = "set it to a MAAS DNS domain, such as `domain: maas`";
        findings.push(Finding::new(Code::Required, "/domain", message).hint(hint));
    }
    if let Some(namespace) = &options.namespace
        && !(lifecycle_core::is_id(namespace) && has_no_outer_dash(namespace))
    {
        let message = format!("{namespace:?} is not a valid namespace name");
        let hint = "use 1 to 63 lowercase letters, digits and dashes, with no dash at either end";
        findings.push(Finding::new(Code::Invalid, "", message).hint(hint));
    }
}

/// Checks that the DNS name which the provider gives a new cluster's API server is short enough.
#[doc(hidden)]
#[must_use]
pub fn check_endpoint_name(document: &ClusterDocument) -> Option<Finding> {
    const SUFFIX: &str = "-xxxxxx";
    const MAX_LABEL_LENGTH: usize = 63;
    const MAX_DNS_NAME_LENGTH: usize = 253;

    let domain = &document.domain;
    let label_limit = MAX_LABEL_LENGTH.min(MAX_DNS_NAME_LENGTH.saturating_sub(domain.len() + 1));
    let limit = label_limit.saturating_sub(SUFFIX.len());
    let length = document.name.len();

    (length > limit).then(|| {
        let message = format!("`name` has {length} characters, too many for the API server's DNS name NAME{SUFFIX}.{domain}");
        Finding::new(Code::Limit, "/name", message).hint(format!("use at most {limit} characters"))
    })
}

/// Warns if the pod CIDR overlaps the service CIDR which kubeadm uses if the document sets none.
fn check_default_service_range(document: &ClusterDocument, findings: &mut Vec<Finding>) {
    let network = &document.network;
    let (None, [Some(pods), Some(services)]) = (
        network.service_cidr,
        [network.pod_cidr, "10.96.0.0/12".parse().ok()],
    ) else {
        return;
    };

    if pods.contains(&services) || services.contains(&pods) {
        let message =
            format!("pod CIDR {pods} overlaps {services}, the default service CIDR of kubeadm");
        let mut finding = Finding::new(Code::CidrOverlap, "/network/pod_cidr", message);
        finding.severity = Severity::Warning;
        findings.push(finding.hint(
            "set `network.service_cidr`, or choose another pod CIDR, before you create the cluster",
        ));
    }
}

fn check_palette_fields(document: &ClusterDocument, findings: &mut Vec<Finding>) {
    if document.cluster_profile.is_some() {
        findings.push(ignored_field_warning(
            "/cluster_profile",
            "`cluster_profile` is ignored: Cluster API does not install Palette packs",
            "list the manifests of your CNI and storage plugins in `addons`",
        ));
    }

    if !document.addon_profiles.is_empty() {
        let message =
            "`addon_profiles` is not supported: Cluster API does not install Palette packs";
        let hint =
            "remove `addon_profiles`, and list the add-ons' Kubernetes manifests in `addons`";
        findings.push(Finding::new(Code::Unsupported, "/addon_profiles", message).hint(hint));
    }

    if document.cloud_account.is_some() {
        findings.push(ignored_field_warning(
            "/cloud_account",
            "`cloud_account` is ignored: the MAAS provider uses the same credentials for all clusters",
            "set the MAAS URL and API key in the management cluster's Secret `capmaas-manager-bootstrap-credentials`",
        ));
    }

    if document.max_lost.is_some() {
        findings.push(ignored_field_warning(
            "/max_lost",
            "`max_lost` is ignored: manifests cannot limit how many machines are replaced",
            "use `palette-maas apply`, which enforces the limit",
        ));
    }

    for (index, pool) in document.plan().workers.iter().enumerate() {
        if pool.updates_zones_in_turn(lifecycle_core::ManagedBy::ClusterApi) && !pool.skip_update {
            findings.push(ignored_field_warning(
                format!("/workers/{index}/rolling_update"),
                format!(
                    "manifests cannot hold pool \"{}\" to `max_parallel`: Contract First takes nodes down in all its zones at once",
                    pool.id
                ),
                "use `palette-maas apply`, which updates one zone after another, or `expand_first`",
            ));
        }
    }

    if !document.update_order.is_empty() {
        findings.push(ignored_field_warning(
            "/update_order",
            "`update_order` is ignored: Cluster API updates all worker pools at the same time",
            "set `skip_update: true` on the pools that should be updated later",
        ));
    }
}

/// Checks the image and Kubernetes version. With wrong values, machines never become nodes, or the provider allocates
/// and releases them endlessly.
fn check_image_and_version(document: &ClusterDocument, findings: &mut Vec<Finding>) {
    let image = document.image.as_deref().unwrap_or_default();
    if image.is_empty() {
        let message = "`image` is required for Cluster API";
        let hint = "use a MAAS image that contains containerd, kubelet and kubeadm, such as `image: custom/u-2204-0-k-1335-0`";
        findings.push(Finding::new(Code::Required, "/image", message).hint(hint));
    }

    let Some(version) = document.kubernetes_version else {
        let message = "`kubernetes_version` is required for Cluster API";
        let hint = "set it to the version in the image, such as `kubernetes_version: \"1.33.5\"`";
        findings.push(Finding::new(Code::Required, "/kubernetes_version", message).hint(hint));
        return;
    };

    if is_plain_ubuntu(image) {
        findings.push(ignored_field_warning(
            "/image",
            format!("image \"{image}\" does not include Kubernetes, so machines will never join the cluster"),
            "use a MAAS image that contains containerd, kubelet and kubeadm, such as `image: custom/u-2204-0-k-1335-0`",
        ));
    }

    if let Some(contained) = kubernetes_of_image(image).filter(|contained| *contained != version) {
        let message = format!(
            "`kubernetes_version` is {version}, but the name of image \"{image}\" indicates {contained}"
        );
        let hint = format!(
            "set `kubernetes_version: \"{contained}\"`, or use an image with Kubernetes {version}"
        );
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
        findings.push(ignored_field_warning(
            "/network/vip",
            "`network.vip` is ignored: the API server endpoint is a DNS name for all control plane nodes",
            "make sure that clients can resolve names through the MAAS DNS server",
        ));
    }
    if network.machine_subnet.is_some() {
        findings.push(ignored_field_warning(
            "/network/machine_subnet",
            "`network.machine_subnet` is ignored: each node uses its machine's first IP address",
            "tag the machines of that subnet in MAAS, and add the tag to `machines.tags`",
        ));
    }
    if network.pod_cidr.is_none() {
        findings.push(ignored_field_warning(
            "/network/pod_cidr",
            "`network.pod_cidr` is not set: Flannel requires it, but Calico and Cilium do not",
            "set it to the range that your CNI plugin uses, such as `pod_cidr: 10.244.0.0/16`",
        ));
    }
}

/// The fields that control-plane and worker pools share.
struct CommonPoolFields<'a> {
    path: String,
    name: &'a str,
    machines: &'a MachineRequirements,
    strategy: Strategy,
    on_no_spare: OnNoSpare,
    erase: Erase,
    labels: &'a std::collections::BTreeMap<String, String>,
    has_annotations: bool,
    on_vm_hosts: bool,
}

fn check_pools(document: &ClusterDocument, findings: &mut Vec<Finding>) {
    let pool = &document.control_plane;
    let control_plane = CommonPoolFields {
        path: "/control_plane".to_owned(),
        name: &pool.name,
        machines: &pool.machines,
        strategy: pool.rolling_update,
        on_no_spare: pool.on_no_spare,
        erase: pool.erase,
        labels: &pool.labels,
        has_annotations: pool.annotations.iter().flatten().next().is_some(),
        on_vm_hosts: pool.on_vm_hosts,
    };
    let workers = document.workers.iter().enumerate();
    let workers = workers.map(|(index, pool)| CommonPoolFields {
        path: format!("/workers/{index}"),
        name: &pool.name,
        machines: &pool.machines,
        strategy: pool.rolling_update,
        on_no_spare: pool.on_no_spare,
        erase: pool.erase,
        labels: &pool.labels,
        has_annotations: pool.annotations.iter().flatten().next().is_some(),
        on_vm_hosts: pool.on_vm_hosts,
    });

    for pool in core::iter::once(control_plane).chain(workers) {
        check_machines(&pool, findings);
        check_spare_machine_policy(&pool, findings);
        check_labels(&pool, findings);
        if pool.has_annotations {
            findings.push(ignored_field_warning(
                format!("{}/annotations", pool.path),
                format!(
                    "`annotations` of pool \"{}\" is ignored: only Palette sets them on nodes",
                    pool.name
                ),
                "use `labels`, or annotate the nodes with kubectl",
            ));
        }
        if pool.erase != Erase::None {
            findings.push(ignored_field_warning(
                format!("{}/erase", pool.path),
                format!(
                    "`erase` of pool \"{}\" is ignored: only the global MAAS setting controls disk erasure",
                    pool.name
                ),
                "turn on `enable_disk_erasing_on_release` in the MAAS settings",
            ));
        }
    }

    for (index, pool) in document.workers.iter().enumerate() {
        let path = format!("/workers/{index}");
        if !pool.remove_first.is_empty() {
            findings.push(ignored_field_warning(
                format!("{path}/remove_first"),
                format!("`remove_first` of pool \"{}\" is ignored: Cluster API chooses which machines to remove", pool.name),
                "annotate those Machines with `cluster.x-k8s.io/delete-machine` before you scale down",
            ));
        }
        if pool.bounds().is_some_and(|(min, _)| min != pool.size) {
            findings.push(ignored_field_warning(
                format!("{path}/size"),
                format!(
                    "`size` of pool \"{}\" is ignored: an autoscaled pool starts at `min_size`",
                    pool.name
                ),
                "set `size` to the same value as `min_size`",
            ));
        }
    }
}

/// Warns about the overrides that only Palette can merge. They are not errors, because `describe` exports them.
fn check_overrides(document: &ClusterDocument, findings: &mut Vec<Finding>) {
    const HEALTH_CHECK: (&str, &str) = (
        "health_check_override",
        "use `max_unhealthy`, or edit the exported MachineHealthCheck",
    );
    const KUBEADM: (&str, &str) = (
        "kubeadm_override",
        "edit the pool's KubeadmConfigTemplate in the exported manifests",
    );

    let mut check = |pool: &str, (field, hint): (&str, &str), text: Option<&str>| {
        if text.is_some_and(|text| !text.trim().is_empty()) {
            let message = format!("`{field}` is ignored: only Palette merges overrides");
            findings.push(ignored_field_warning(
                format!("{pool}/{field}"),
                message,
                hint,
            ));
        }
    };

    let health_check = document.control_plane.health_check_override.as_deref();
    check("/control_plane", HEALTH_CHECK, health_check);
    for (index, pool) in document.workers.iter().enumerate() {
        let path = format!("/workers/{index}");
        check(&path, HEALTH_CHECK, pool.health_check_override.as_deref());
        check(&path, KUBEADM, pool.kubeadm_override.as_deref());
    }
}

fn check_machines(pool: &CommonPoolFields<'_>, findings: &mut Vec<Finding>) {
    let CommonPoolFields { name, machines, .. } = pool;
    let path = format!("{}/machines", pool.path);
    const TAG_HINT: &str = "tag the suitable machines in MAAS, and add the tag to `machines.tags`";

    // For VM hosts, the provider compares all tags itself.
    if machines.tags.len() > 1 && !pool.on_vm_hosts {
        let message = format!(
            "pool \"{name}\" requires {} tags, but a MAAS provider before version 0.8 requests only the last one",
            machines.tags.len()
        );
        let hint = "use a newer provider, or add a new MAAS tag to the machines that have all of these tags, and list only that tag";
        findings.push(Finding::new(Code::LeftOut, format!("{path}/tags"), message).hint(hint));
    }

    for (index, zone) in machines.availability_zones.iter().enumerate() {
        if machines.availability_zones[..index].contains(zone) {
            let message = format!("zone \"{zone}\" is listed more than once");
            let path = format!("{path}/availability_zones/{index}");
            findings.push(
                Finding::new(Code::DuplicateField, path, message).hint("remove the duplicate"),
            );
        }
    }

    // A tag implies that the user has marked suitable machines, and a VM is composed to the right size.
    if !machines.tags.is_empty() || pool.on_vm_hosts {
        return;
    }

    if machines.arch != Arch::Amd64 {
        let message = format!(
            "pool \"{name}\" requires arm64, but the MAAS provider cannot select by architecture"
        );
        findings
            .push(Finding::new(Code::Unsupported, format!("{path}/arch"), message).hint(TAG_HINT));
    }

    if machines.min_disk_gb > 0 {
        let message = format!(
            "`min_disk_gb` of pool \"{name}\" is ignored: the MAAS provider cannot select by disk size"
        );
        findings.push(ignored_field_warning(
            format!("{path}/min_disk_gb"),
            message,
            TAG_HINT,
        ));
    }

    if machines.spread_by.is_some() {
        let message = format!(
            "`spread_by` of pool \"{name}\" is ignored: Cluster API spreads nodes only across zones"
        );
        let hint = "create a MAAS zone for each failure domain, and list the zones in `availability_zones`";
        findings.push(ignored_field_warning(
            format!("{path}/spread_by"),
            message,
            hint,
        ));
    }
}

fn check_spare_machine_policy(pool: &CommonPoolFields<'_>, findings: &mut Vec<Finding>) {
    let needs_spare = match pool.strategy {
        Strategy::ExpandFirst => true,
        Strategy::ContractFirst => false,
        Strategy::Custom {
            max_unavailable, ..
        } => max_unavailable.is_zero(),
    };
    if needs_spare && pool.on_no_spare != OnNoSpare::Wait {
        let message = format!(
            "`on_no_spare` of pool \"{}\" is not supported: Cluster API always waits for a spare machine",
            pool.name
        );
        let hint = "set `on_no_spare: wait`, or `rolling_update: contract_first`, which needs no spare machine";
        let path = format!("{}/on_no_spare", pool.path);
        findings.push(Finding::new(Code::Unsupported, path, message).hint(hint));
    }
}

fn check_labels(pool: &CommonPoolFields<'_>, findings: &mut Vec<Finding>) {
    let path = format!("{}/labels", pool.path);
    for key in pool.labels.keys().filter(|key| is_refused_by_kubelet(key)) {
        let message =
            format!("label \"{key}\" is reserved by Kubernetes: the kubelet would fail to start");
        let hint = "use your own prefix, or `node.cluster.x-k8s.io/`, `node-restriction.kubernetes.io/` or `node-role.kubernetes.io/`";
        let mut finding = Finding::new(Code::Unsupported, path.clone(), message).hint(hint);
        finding.path = format!("{path}/{}", key.replace('~', "~0").replace('/', "~1"));
        findings.push(finding);
    }
    let own = pool.labels.iter().filter(|(key, _)| !is_synchronised(key));
    let length: usize = own.map(|(key, value)| key.len() + value.len() + 2).sum();
    if length > MAX_ARGUMENT_LENGTH {
        let message = format!(
            "the labels of pool \"{}\" total {length} characters; the kubelet's `--{}` is limited to {MAX_ARGUMENT_LENGTH}",
            pool.name,
            kubeadm::NODE_LABELS_ARG
        );
        let hint = "give some labels the prefix `node.cluster.x-k8s.io/`, which does not count toward the limit";
        findings.push(Finding::new(Code::Limit, path, message).hint(hint));
    }
}

/// Checks the settings that Palette's agent applies to a running cluster.
fn check_cluster_settings(document: &ClusterDocument, findings: &mut Vec<Finding>) {
    if document.project.is_some() {
        findings.push(ignored_field_warning(
            "/project",
            "`project` is ignored: only Palette has projects",
            "remove `project`",
        ));
    }
    if document.time_zone.is_some() {
        findings.push(ignored_field_warning(
            "/time_zone",
            "`time_zone` is ignored: Cluster API schedules no maintenance",
            "remove `time_zone`",
        ));
    }
    if document.pause_agent_upgrades == Some(true) {
        findings.push(ignored_field_warning(
            "/pause_agent_upgrades",
            "`pause_agent_upgrades` is ignored: Cluster API installs no Palette agent",
            "remove `pause_agent_upgrades`",
        ));
    }
    if document.namespaces.iter().flatten().next().is_some() {
        findings.push(ignored_field_warning(
            "/namespaces",
            "`namespaces` is ignored: Cluster API creates no namespaces or quotas",
            "list Namespace and ResourceQuota manifests in `addons`",
        ));
    }
    if document.role_bindings.iter().flatten().next().is_some() {
        findings.push(ignored_field_warning(
            "/role_bindings",
            "`role_bindings` is ignored: Cluster API creates no role bindings",
            "list RoleBinding and ClusterRoleBinding manifests in `addons`",
        ));
    }
}

fn check_features(document: &ClusterDocument, findings: &mut Vec<Finding>) {
    let features = &document.features;
    let named = [
        (
            "machine_management",
            features.machine_management.is_some(),
            "Cluster API does not patch running nodes",
            "set `image` to a newer image to replace the nodes in a rolling update",
        ),
        (
            "scan_policy",
            features.scan_policy.is_some(),
            "Cluster API does not run compliance scans",
            "run kube-bench or Sonobuoy as a CronJob in the cluster",
        ),
        (
            "backup_policy",
            features.backup_policy.is_some(),
            "Cluster API does not run backups",
            "install Velero, for example through `addons`",
        ),
    ];

    for (name, _, reason, hint) in named.into_iter().filter(|(_, is_given, ..)| *is_given) {
        let message = format!("`features.{name}` is ignored: {reason}");
        findings.push(ignored_field_warning(
            format!("/features/{name}"),
            message,
            hint,
        ));
    }
}
