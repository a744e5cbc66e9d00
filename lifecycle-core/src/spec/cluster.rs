//! The cluster document (`cluster.yaml`).

use super::namespace::check_namespaces;
use super::reader::{Fields, Located, New, Read, Reader, read_list};
use super::role_binding::check_role_bindings;
use super::tree::{Node, Value};
use super::{
    AddonProfile, ClusterProfile, ControlPlaneDocument, Features, NamespaceDocument,
    NetworkDocument, RoleBindingDocument, WorkerPoolDocument, WrittenDefaults, document_path,
};
use crate::prelude::*;
use crate::validate::check_annotation_keys;
use crate::{
    ClusterSpec, Code, Desired, Finding, ManagedBy, NetworkInput, Pct, Policy, Severity, Version,
    plan_network, validate,
};

/// The `schema_version` that this release reads and writes.
pub(super) const SCHEMA_VERSION: u32 = 1;

/// Returns the default for a document that omits `schema_version`.
pub(super) const fn default_schema_version() -> u32 {
    SCHEMA_VERSION
}

/// Desired configuration of a Kubernetes cluster on MAAS machines: the contents of `cluster.yaml`.
///
/// The document defines a control plane, worker pools and network ranges. Its `managed_by` field selects Palette or
/// Cluster API to create and update the cluster. It contains no credentials. See `examples/cluster.yaml` for a
/// commented example.
#[data(exhaustive, Eq, New, Read)]
#[serde(deny_unknown_fields)]
#[read(check = check_cluster_fields)]
pub struct ClusterDocument {
    /// Version of the document format, which must be 1. Default: 1.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = 1)))]
    #[serde(default = "default_schema_version")]
    #[read(with = read_schema_version, new = SCHEMA_VERSION)]
    pub schema_version: u32,
    /// Name of the cluster: 1 to 63 lowercase letters, digits and dashes. Palette may accept only 3 to 33.
    #[cfg_attr(feature = "schema", schemars(regex(pattern = "^[a-z0-9-]{1,63}$")))]
    pub name: String,
    /// Free-text description of the cluster.
    pub description: Option<String>,
    /// Palette tags for the cluster, each either `key:value` or a single word. Default: none.
    #[or_default]
    pub tags: Vec<String>,
    /// Back end that creates and updates the cluster: `palette`, or `cluster_api` (Cluster API with the MAAS provider).
    /// A cluster document with `managed_by: engine` can be previewed but not applied. Default: `palette`.
    #[serde(default = "default_managed_by", skip_serializing_if = "is_palette")]
    #[cfg_attr(feature = "schema", schemars(!skip_serializing_if))]
    pub managed_by: ManagedBy,
    /// Name or UID of the Palette project of the cluster. It overrides `PALETTE_PROJECT`, the login profile and
    /// the project of the driver's client. Default: their project.
    #[read(with = super::access::read_project)]
    pub project: Option<String>,
    /// Palette cluster profile to deploy, with optional pack overrides. This field is required when `managed_by` is
    /// `palette`.
    pub cluster_profile: Option<ClusterProfile>,
    /// Palette add-on profiles to attach, upgrade and configure. Default: none.
    #[or_default]
    #[read(with = super::profiles::read_addon_profiles)]
    pub addon_profiles: Vec<AddonProfile>,
    /// Palette cloud account that gives access to MAAS. This field is required when `managed_by` is `palette`.
    pub cloud_account: Option<CloudAccount>,
    /// MAAS DNS domain of the cluster's machines. You cannot change the domain after the cluster is created.
    pub domain: String,
    /// MAAS image to deploy, such as `ubuntu/jammy` or `custom/golden`. Cluster API requires an image that includes
    /// Kubernetes. With Palette, the OS pack of the cluster profile selects the image.
    pub image: Option<String>,
    /// Kubernetes version of the nodes, such as `1.33.4`. Cluster API requires this field. With Palette, set this field
    /// to the cluster profile's Kubernetes version, so that palette-maas can check an upgrade before it starts.
    pub kubernetes_version: Option<Version>,
    /// Public SSH keys that are authorized to log in to the nodes, each as a line of `authorized_keys`. Default: none.
    #[or_default]
    #[read(with = read_ssh_keys)]
    pub ssh_keys: Vec<String>,
    /// NTP servers for the nodes. Default: the servers configured in the image.
    #[or_default]
    pub ntp_servers: Vec<String>,
    /// Register the cluster's machines as MAAS VM hosts, so that other clusters can run on them with `on_vm_hosts`. On
    /// VM hosts, the cluster's CNI plugin must not alter the host network: Cilium works, but Calico does not. Default:
    /// `false`.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    #[cfg_attr(feature = "schema", schemars(!skip_serializing_if))]
    pub vm_hosts: bool,
    /// IP address ranges for machines, pods and services.
    #[or_default]
    pub network: NetworkDocument,
    /// Size, machine constraints and update settings of the control plane.
    pub control_plane: ControlPlaneDocument,
    /// Worker pools of the cluster. Default: none.
    #[or_default]
    pub workers: Vec<WorkerPoolDocument>,
    /// Names of the worker pools, in the order in which to update them. Each listed pool is updated after the previous
    /// pool finishes, and unlisted pools are updated last. If the list is empty, Palette chooses the order, and
    /// `managed_by: engine` updates the pools in name order.
    #[or_default]
    pub update_order: Vec<String>,
    /// Maximum number of in-use machines that one run with this document may release or redeploy. If the plan exceeds
    /// this limit, the run fails before it changes anything. The limit is a number, or a percentage of the current
    /// machines (rounded down). `delete` ignores it. Default: no limit.
    pub max_lost: Option<Pct>,
    /// Kubernetes manifests to install in the cluster, such as the CNI plugin. Each entry is either the path of a
    /// manifest file, relative to the document, or a manifest written inline as multi-line YAML. With Palette, use
    /// `addon_profiles` instead. Default: none.
    #[or_default]
    pub addons: Vec<String>,
    /// Palette management features: OS patching, scans and backups. All of the features are disabled by default.
    #[or_default]
    pub features: Features,
    /// IANA time zone in which Palette schedules the cluster's maintenance, such as `Europe/Berlin`.
    pub time_zone: Option<String>,
    /// Namespaces that Palette creates in the cluster, with their quotas. `apply` never deletes a namespace.
    pub namespaces: Option<Vec<NamespaceDocument>>,
    /// Role bindings that Palette creates in the cluster. Default: none.
    pub role_bindings: Option<Vec<RoleBindingDocument>>,
    /// Keep Palette's agent in the cluster at its version when Palette itself is upgraded. Default: `false`.
    pub pause_agent_upgrades: Option<bool>,
    /// Refuse to delete the cluster, until an `apply` has removed this setting. The protection starts when the creation
    /// has finished. Default: `false`.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    #[cfg_attr(feature = "schema", schemars(!skip_serializing_if))]
    pub deletion_protection: bool,
    /// The fields that the document sets to their default value. It is no part of the format.
    #[serde(skip)]
    pub written_defaults: WrittenDefaults,
}

/// Palette cloud account that gives access to MAAS. The MAAS API key comes from the environment, never from the
/// document.
#[data(exhaustive, Eq, New, Read)]
#[serde(deny_unknown_fields)]
#[read(check = reject_credential_fields)]
pub struct CloudAccount {
    /// Name of the Palette cloud account. `apply` creates the cloud account if it does not exist.
    pub name: String,
    /// Name of the Private Cloud Gateway through which Palette reaches MAAS. A self-hosted Palette also has the
    /// built-in `System Private Gateway`.
    #[cfg_attr(
        feature = "schema",
        schemars(regex(pattern = "^([a-z0-9-]{1,63}|System Private Gateway)$"))
    )]
    pub gateway: String,
    /// URL at which the gateway reaches MAAS, such as `http://10.11.12.13:5240/MAAS`. A new cloud account gets this URL,
    /// and an existing account must have it. Default: the URL that palette-maas uses for MAAS.
    #[read(with = super::access::read_maas_url)]
    pub maas_url: Option<String>,
}

pub(super) fn default_managed_by() -> ManagedBy {
    ManagedBy::Palette
}

#[allow(clippy::trivially_copy_pass_by_ref)]
pub(super) fn is_palette(by: &ManagedBy) -> bool {
    *by == ManagedBy::Palette
}

/// # Examples
///
/// Build a document in code and validate it offline:
///
/// ```
/// # mod palette_maas { pub use lifecycle_core as lifecycle; }
/// use palette_maas::lifecycle::Code;
/// use palette_maas::lifecycle::spec::{ClusterDocument, ControlPlaneDocument, MachineRequirements};
///
/// let machines = MachineRequirements::new("default", 4, 8192); // resource pool, CPU cores, MiB of memory
/// let cluster = ClusterDocument::new("edge", "maas", ControlPlaneDocument::new(2, machines));
///
/// let findings = cluster.check();
/// assert_eq!(findings[0].code, Code::CpSizeEven);
/// assert_eq!(findings[0].path, "/control_plane/size");
/// ```
impl ClusterDocument {
    /// Parses a cluster document from a tree of YAML or JSON values.
    ///
    /// # Errors
    /// Returns every unknown field, missing field, wrong type and malformed value, in source order. Call
    /// [`ClusterDocument::check`] afterwards to validate the configuration itself.
    pub fn read(root: &Node) -> Result<Self, Vec<Located<Finding>>> {
        let mut document: Self = read_document_root(root)?;
        document.written_defaults = WrittenDefaults::of(root, &document);
        Ok(document)
    }

    /// Validates the document without contacting MAAS or Palette, and returns errors followed by warnings.
    ///
    /// Runs [`validate()`] and the range checks of [`plan_network`]. It cannot check the number of free IP addresses. The
    /// path of each finding is a JSON pointer into the document.
    #[must_use]
    pub fn check(&self) -> Vec<Finding> {
        let desired = Desired {
            clusters: vec![self.plan()],
            ..Desired::default()
        };
        let mut findings = validate_document_state(desired, &self.network);

        let workers = self.workers.iter().enumerate();
        let worker_findings =
            workers.filter_map(|(index, pool)| pool.first_field_error(self.managed_by, index));
        findings.splice(0..0, worker_findings.chain(self.check_update_order()));

        let pool = &self.control_plane;
        let control_plane_settings = (&pool.machines, pool.in_memory, pool.on_vm_hosts);
        let workers = self.workers.iter().enumerate();
        let workers = workers.map(|(index, pool)| {
            let path = format!("/workers/{index}");
            (path, (&pool.machines, pool.in_memory, pool.on_vm_hosts))
        });
        let pools = core::iter::once(("/control_plane".to_string(), control_plane_settings));
        for (path, (machines, in_memory, on_vm_hosts)) in pools.chain(workers) {
            let small = machines.memory_unit_warning(&path);
            let from_memory = || machines.check_in_memory_support(self.managed_by, &path);
            findings.extend(small.or_else(|| in_memory.then(from_memory).flatten()));
            findings.extend(
                on_vm_hosts
                    .then(|| self.check_on_vm_hosts(&path, in_memory))
                    .flatten(),
            );
        }

        findings.extend(self.check_annotations());
        findings.extend(check_namespaces(
            self.namespaces.as_deref().unwrap_or_default(),
        ));
        findings.extend(check_role_bindings(
            self.role_bindings.as_deref().unwrap_or_default(),
        ));

        findings.stable_sort_by_key(|finding| finding.severity != Severity::Error);
        findings
    }

    fn check_annotations(&self) -> Vec<Finding> {
        let mut findings = Vec::new();
        if let Some(annotations) = &self.control_plane.annotations {
            findings.extend(check_annotation_keys(annotations, "/control_plane"));
        }
        for (index, pool) in self.workers.iter().enumerate() {
            if let Some(annotations) = &pool.annotations {
                let path = format!("/workers/{index}");
                findings.extend(check_annotation_keys(annotations, &path));
            }
        }
        findings
    }

    /// Checks whether the pool at this path may use `on_vm_hosts`.
    fn check_on_vm_hosts(&self, pool: &str, in_memory: bool) -> Option<Finding> {
        let refused = |field: &str, message: &str, hint: &str| {
            let path = format!("{pool}/{field}");
            Some(Finding::new(Code::Unsupported, path, message).hint(hint))
        };

        if in_memory {
            let message = "`in_memory` cannot be combined with `on_vm_hosts`";
            return refused("in_memory", message, "remove `in_memory` or `on_vm_hosts`");
        }

        if !self.vm_hosts {
            return None;
        }
        if pool == "/control_plane" {
            return refused(
                "on_vm_hosts",
                "the control plane of a cluster with `vm_hosts` cannot use `on_vm_hosts`",
                "remove `vm_hosts` or `on_vm_hosts`, and use separate clusters for the VM hosts and the virtual machines",
            );
        }

        let message =
            "with `vm_hosts`, the virtual machines of this pool would become VM hosts too";
        let hint = "move this pool to a cluster without `vm_hosts`";
        let finding = Finding::new(Code::Unsupported, format!("{pool}/on_vm_hosts"), message);
        Some(finding.hint(hint).into_warning())
    }

    /// Reports unknown and repeated pool names in `update_order`.
    fn check_update_order(&self) -> Vec<Finding> {
        let refused = |index: usize, message: String, hint: String| {
            Finding::new(Code::Invalid, format!("/update_order/{index}"), message).hint(hint)
        };
        let names: Vec<&str> = self.workers.iter().map(|pool| pool.name.as_str()).collect();
        let order = self.update_order.iter().enumerate();
        let findings = order.filter_map(|(index, name)| {
            if self.update_order[..index].contains(name) {
                let message = format!("`update_order` lists pool \"{name}\" twice");
                return Some(refused(
                    index,
                    message,
                    "list each pool only once".to_owned(),
                ));
            }
            let message = format!("`update_order` lists \"{name}\", which is not a worker pool");
            let hint = match names.as_slice() {
                [] => "remove `update_order`: the document has no worker pools".to_owned(),
                names => format!("list only worker pools: {}", names.join(", ")),
            };
            (!names.contains(&name.as_str())).then(|| refused(index, message, hint))
        });
        findings.collect()
    }

    /// Converts the document to the engine's [`ClusterSpec`]. The same document always gives the same spec and
    /// revisions.
    ///
    /// `requested_ms` is 0 until [`admit`](crate::admit()) sets it.
    #[must_use]
    pub fn plan(&self) -> ClusterSpec {
        super::plan::to_cluster_spec(self)
    }
}

/// Parses a complete document, and returns any findings in source order.
pub(super) fn read_document_root<T: Read>(root: &Node) -> Result<T, Vec<Located<Finding>>> {
    let mut reader = Reader::default();
    let document = T::read(root, "", &mut reader);
    match document {
        Some(document) if reader.findings.is_empty() => Ok(document),
        _ => {
            let mut findings = reader.findings;
            findings.stable_sort_by_key(|f| f.position);
            Err(findings)
        }
    }
}

/// Validates the desired state of a document. Returns errors first, with JSON pointers into the document.
pub(super) fn validate_document_state(desired: Desired, network: &NetworkDocument) -> Vec<Finding> {
    let mut findings = validate(&desired);
    let subnets = network.subnet(u32::MAX).into_iter().collect();
    let planned = plan_network(&NetworkInput {
        desired,
        subnets,
        policy: Policy::default(),
    });
    for finding in planned.findings {
        if !findings.contains(&finding) {
            findings.push(finding);
        }
    }
    for finding in &mut findings {
        finding.path = document_path(&finding.path);
    }
    findings.stable_sort_by_key(|f| f.severity != Severity::Error);
    findings
}

fn check_cluster_fields(f: &mut Fields<'_, '_>) {
    let by_others = ["engine", "cluster_api"];
    if !by_others
        .iter()
        .any(|other| f.has_value("managed_by", other))
    {
        f.mark_required("cluster_profile");
        f.mark_required("cloud_account");
    }
    f.refuse_secrets();
}

fn reject_credential_fields(f: &mut Fields<'_, '_>) {
    for name in ["api_key", "key"] {
        let message = format!("`{name}` is not allowed in a document");
        let hint = "remove it, and set MAAS_API_KEY in the environment";
        f.reject_field(name, &message, hint);
    }
    for name in ["endpoint", "url", "api_endpoint"] {
        let message = format!("`{name}` is not allowed in a document");
        let hint = "set MAAS_URL in the environment, or `maas_url` here if the gateway reaches MAAS by another URL";
        f.reject_field(name, &message, hint);
    }
}

pub(super) fn read_schema_version(node: &Node, path: &str, reader: &mut Reader) -> Option<u32> {
    match u32::read(node, path, reader)? {
        SCHEMA_VERSION => Some(SCHEMA_VERSION),
        other => {
            let what = format!(
                "{other} is not supported: this release supports only version {SCHEMA_VERSION}"
            );
            reader.report_invalid_value(node, path, &what, "")
        }
    }
}

pub(super) fn read_ssh_keys(node: &Node, path: &str, reader: &mut Reader) -> Option<Vec<String>> {
    read_list(node, path, reader, |node, path, reader| {
        let text = String::read(node, path, reader)?;
        // Options such as `cert-authority` may precede the key's type, as in `authorized_keys`.
        let known = ["ssh-", "ecdsa-sha2-", "sk-ssh-", "sk-ecdsa-"];
        let is_type = |word: &&str| known.iter().any(|prefix| word.starts_with(prefix));
        let mut from_type = text.split_whitespace().skip_while(|word| !is_type(word));
        if from_type.nth(1).is_some() && !text.contains("PRIVATE KEY") {
            return Some(text);
        }
        // The message omits the value, which may be a private key.
        let hint = "use the contents of a `.pub` file, such as `ssh-ed25519 AAAA… you@host`";
        reader.report_invalid_value(node, path, "is not a public SSH key", hint)
    })
}

impl Read for Version {
    fn read(node: &Node, path: &str, reader: &mut Reader) -> Option<Self> {
        let Value::String(text) = &node.value else {
            return reader.report_wrong_type(node, path, "a string such as \"1.33.4\"");
        };
        let hint = "use the major, minor and patch version, such as \"1.33.4\"";
        let version = text.parse().ok();
        version.or_else(|| {
            reader.report_invalid_value(node, path, "is not a valid Kubernetes version", hint)
        })
    }
}
