//! The cluster document.

use super::reader::{Fields, Located, New, Read, Reader, list};
use super::tree::{Node, Value};
use super::{ControlPlaneDocument, Features, NetworkDocument, WorkerPoolDocument, document_path};
use crate::prelude::*;
use crate::{
    ClusterSpec, Code, Desired, Finding, ManagedBy, NetworkInput, Pct, Policy, Severity, Version,
    plan_network, validate,
};

/// The `schema_version` that this release reads and writes.
pub(super) const SCHEMA_VERSION: u32 = 1;

/// A document that names no version has this one.
pub(super) const fn this_version() -> u32 {
    SCHEMA_VERSION
}

/// A cluster as a user describes it.
///
/// Only data: what MAAS and Palette have to know about the cluster. `examples/cluster.yaml` explains every field.
#[plain(Eq, New, Read)]
#[serde(deny_unknown_fields)]
#[read(check = of_cluster)]
pub struct ClusterDocument {
    /// Version of this shape: 1, also if it is left out.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = 1)))]
    #[serde(default = "this_version")]
    #[read(with = schema_version, new = SCHEMA_VERSION)]
    pub schema_version: u32,
    /// Name of the cluster: lower-case letters, digits and dashes, at most 63.
    #[cfg_attr(feature = "schema", schemars(regex(pattern = "^[a-z0-9-]{1,63}$")))]
    pub name: String,
    /// What the cluster is for.
    pub description: Option<String>,
    /// Tags of the cluster in Palette: `key:value`, or a bare word.
    #[or_default]
    pub tags: Vec<String>,
    /// Who carries the cluster out: `palette` (default) or `cluster_api` with its provider for MAAS. `engine` is for plans only: nothing here carries that out.
    #[serde(default = "palette", skip_serializing_if = "is_palette")]
    #[cfg_attr(feature = "schema", schemars(!skip_serializing_if))]
    pub managed_by: ManagedBy,
    /// The cluster profile and what is changed in its packs. Needed when Palette carries the cluster out.
    pub cluster_profile: Option<ClusterProfile>,
    /// The cloud account that Palette uses to reach MAAS. Needed when Palette carries the cluster out.
    pub cloud_account: Option<CloudAccount>,
    /// DNS domain of the machines in MAAS. It cannot change later.
    pub domain: String,
    /// Image as MAAS names it (`ubuntu/jammy`, `custom/golden`). When Palette carries the cluster out, the profile's OS pack decides. Cluster API
    /// needs an image with Kubernetes.
    pub image: Option<String>,
    /// Kubernetes version of the nodes, as in the profile: lets version rules be checked before anything is sent.
    pub kubernetes_version: Option<Version>,
    /// Public SSH keys that may log in to the nodes.
    #[or_default]
    #[read(with = ssh_keys)]
    pub ssh_keys: Vec<String>,
    /// NTP servers instead of the image's own.
    #[or_default]
    pub ntp_servers: Vec<String>,
    /// Whether MAAS makes VM hosts of the cluster's servers, on which other clusters have virtual machines (`on_vm_hosts`). Its network plugin has to
    /// leave the servers' own network alone: Cilium does, Calico does not.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    #[cfg_attr(feature = "schema", schemars(!skip_serializing_if))]
    pub vm_hosts: bool,
    /// Address ranges.
    #[or_default]
    pub network: NetworkDocument,
    /// The control-plane pool.
    pub control_plane: ControlPlaneDocument,
    /// The worker pools.
    #[or_default]
    pub workers: Vec<WorkerPoolDocument>,
    /// Names of worker pools in the order in which their outdated nodes are replaced: each after the one before it is done, pools that are not
    /// named last. Absent: Palette chooses, and the engine goes by their names.
    #[or_default]
    pub update_order: Vec<String>,
    /// `apply` does not begin if more machines in use would be lost: so many, or a share of those that there are, rounded down.
    pub max_lost: Option<Pct>,
    /// Kubernetes manifests that the new cluster gets, its network plugin above all: files beside the document, or the text itself if it has
    /// several lines. For Cluster API; with Palette the cluster profile has them.
    #[or_default]
    pub addons: Vec<String>,
    /// Management features.
    #[or_default]
    pub features: Features,
}

/// A cluster profile of Palette, by name or by uid.
#[plain(Default, Eq, New, Read)]
#[serde(deny_unknown_fields)]
#[read(check = named)]
pub struct ClusterProfile {
    /// Name of the profile; either this or `uid`.
    pub name: Option<String>,
    /// Uid of the profile; either this or `name`.
    pub uid: Option<String>,
    /// Version of the profile, with `name`; absent: the latest.
    pub version: Option<String>,
    /// Pack overrides: values that replace those of the profile.
    #[or_default]
    pub packs: Vec<PackOverride>,
    /// Values of the profile's variables.
    #[or_default]
    pub variables: BTreeMap<String, String>,
}

/// A pack of the profile whose values are replaced.
#[plain(Eq, New, Read)]
#[serde(deny_unknown_fields)]
pub struct PackOverride {
    /// Name of the pack in the profile.
    pub name: String,
    /// Version tag of the pack; absent: as in the profile.
    pub tag: Option<String>,
    /// The values, as the text of the pack's `values.yaml`.
    #[read(with = pack_values)]
    pub values: String,
}

/// The cloud account through which Palette reaches MAAS. MAAS's address and key are never written here.
#[plain(Eq, New, Read)]
#[serde(deny_unknown_fields)]
#[read(check = without_key)]
pub struct CloudAccount {
    /// Name of the account; it is created if there is none.
    pub name: String,
    /// Name of the private cloud gateway behind which MAAS is reached.
    #[cfg_attr(feature = "schema", schemars(regex(pattern = "^[a-z0-9-]{1,63}$")))]
    pub gateway: String,
}

pub(super) fn palette() -> ManagedBy {
    ManagedBy::Palette
}

#[allow(clippy::trivially_copy_pass_by_ref)]
pub(super) fn is_palette(by: &ManagedBy) -> bool {
    *by == ManagedBy::Palette
}

impl ClusterDocument {
    /// Reads a document field by field.
    ///
    /// # Errors
    /// Everything that is wrong with the document's shape, in the order of the text: unknown and missing fields, wrong types and values.
    /// What is wrong with its meaning is [`ClusterDocument::check`]'s business.
    pub fn read(root: &Node) -> Result<Self, Vec<Located<Finding>>> {
        read_root(root)
    }

    /// What is wrong or risky about the document in itself, before MAAS or Palette are asked: [`validate`] of its plan, and of its
    /// [address plan](plan_network) that part which needs no look at MAAS (how many addresses are free is not known yet).
    ///
    /// The paths are pointers into the document; errors come first.
    #[must_use]
    pub fn check(&self) -> Vec<Finding> {
        let desired = Desired {
            clusters: vec![self.plan()],
            ..Desired::default()
        };
        let mut findings = check(desired, &self.network);
        let workers = self.workers.iter().enumerate();
        let of_workers =
            workers.filter_map(|(index, pool)| pool.contradiction(self.managed_by, index));
        findings.splice(0..0, of_workers.chain(self.order_findings()));
        let pool = &self.control_plane;
        let of_control_plane = (&pool.machines, pool.in_memory, pool.on_vm_hosts);
        let workers = self.workers.iter().enumerate();
        let workers = workers.map(|(index, pool)| {
            let path = format!("/workers/{index}");
            (path, (&pool.machines, pool.in_memory, pool.on_vm_hosts))
        });
        let pools = core::iter::once(("/control_plane".to_string(), of_control_plane));
        for (path, (machines, in_memory, on_vm_hosts)) in pools.chain(workers) {
            let small = machines.small_memory(&path);
            let from_memory = || machines.run_from_memory(self.managed_by, &path);
            findings.extend(small.or_else(|| in_memory.then(from_memory).flatten()));
            findings.extend(
                on_vm_hosts
                    .then(|| self.on_vm_hosts(&path, in_memory))
                    .flatten(),
            );
        }
        findings.sort_by_key(|finding| finding.severity != Severity::Error);
        findings
    }

    /// What stands in the way of virtual machines in the pool at this place.
    fn on_vm_hosts(&self, pool: &str, in_memory: bool) -> Option<Finding> {
        let refused = |field: &str, message: &str, hint: &str| {
            let path = format!("{pool}/{field}");
            Some(Finding::new(Code::Unsupported, path, message).hint(hint))
        };
        if in_memory {
            let message = "a virtual machine does not run from memory";
            return refused("in_memory", message, "leave out in_memory or on_vm_hosts");
        }
        if !self.vm_hosts {
            return None;
        }
        if pool == "/control_plane" {
            return refused(
                "on_vm_hosts",
                "a control plane whose servers become VM hosts cannot run on VM hosts itself",
                "leave one of the two out: the hosts are one cluster, and what runs on them is another",
            );
        }
        let message = "these nodes would become VM hosts themselves: with vm_hosts every node does";
        let hint = "put virtual machines into another cluster";
        let finding = Finding::new(Code::Unsupported, format!("{pool}/on_vm_hosts"), message);
        Some(finding.hint(hint).warning())
    }

    /// Names in `update_order` that say nothing.
    fn order_findings(&self) -> Vec<Finding> {
        let refused = |index: usize, message: String, hint: String| {
            Finding::new(Code::Invalid, format!("/update_order/{index}"), message).hint(hint)
        };
        let names: Vec<&str> = self.workers.iter().map(|pool| pool.name.as_str()).collect();
        let order = self.update_order.iter().enumerate();
        let findings = order.filter_map(|(index, name)| {
            if self.update_order[..index].contains(name) {
                let message = format!("{name} stands in update_order twice");
                return Some(refused(index, message, "name each pool once".to_owned()));
            }
            let message = format!("there is no worker pool {name}");
            let hint = match names.as_slice() {
                [] => "the document has no worker pool: leave update_order out".to_owned(),
                names => format!(
                    "there is {}; the control plane always comes first",
                    names.join(", ")
                ),
            };
            (!names.contains(&name.as_str())).then(|| refused(index, message, hint))
        });
        findings.collect()
    }

    /// What the engine plans with. Pure: the same document gives the same specification, revisions included.
    ///
    /// `requested_ms` is 0; [`admit`](crate::admit) stamps it.
    #[must_use]
    pub fn plan(&self) -> ClusterSpec {
        super::plan::cluster(self)
    }
}

/// Reads a whole document.
pub(super) fn read_root<T: Read>(root: &Node) -> Result<T, Vec<Located<Finding>>> {
    let mut reader = Reader::default();
    let document = T::read(root, "", &mut reader);
    match document {
        Some(document) if reader.findings.is_empty() => Ok(document),
        _ => {
            let mut findings = reader.findings;
            findings.sort_by_key(|f| f.position);
            Err(findings)
        }
    }
}

/// Findings of a document's plan, with pointers into the document, errors first.
pub(super) fn check(desired: Desired, network: &NetworkDocument) -> Vec<Finding> {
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
    findings.sort_by_key(|f| f.severity != Severity::Error);
    findings
}

fn of_cluster(f: &mut Fields<'_, '_>) {
    let by_others = ["engine", "cluster_api"];
    if !by_others.iter().any(|other| f.says("managed_by", other)) {
        f.need("cluster_profile");
        f.need("cloud_account");
    }
    f.refuse_secrets();
}

fn named(f: &mut Fields<'_, '_>) {
    let (code, message, hint) = match (f.has("name"), f.has("uid")) {
        (false, false) => (Code::Required, "needs a name or a uid", "add `name:`"),
        (true, true) => (Code::Invalid, "has a name and a uid", "keep one of the two"),
        (false, true) if f.has("version") => (
            Code::Invalid,
            "has a uid, which already names one version",
            "remove `version:`",
        ),
        _ => return,
    };
    f.report(code, message, hint);
}

fn without_key(f: &mut Fields<'_, '_>) {
    for name in ["api_key", "key", "endpoint", "url", "api_endpoint"] {
        let message = format!("{name} does not belong into a document");
        let hint = "set MAAS_URL and MAAS_API_KEY in the environment";
        f.refuse(name, &message, hint);
    }
}

pub(super) fn schema_version(node: &Node, path: &str, reader: &mut Reader) -> Option<u32> {
    match u32::read(node, path, reader)? {
        SCHEMA_VERSION => Some(SCHEMA_VERSION),
        other => {
            let what = format!("{other} is not known: this release reads {SCHEMA_VERSION}");
            reader.wrong_value(node, path, &what, "")
        }
    }
}

/// Pack values are text: a pack's comments and order matter to whoever reads them later.
fn pack_values(node: &Node, path: &str, reader: &mut Reader) -> Option<String> {
    let Value::String(text) = &node.value else {
        let message = format!("values must be text, found {}", node.value.kind());
        let hint = "write `values: |` and indent the pack's YAML below it";
        reader.report(node.position, Code::Type, path, message, hint);
        return None;
    };
    Some(text.clone())
}

pub(super) fn ssh_keys(node: &Node, path: &str, reader: &mut Reader) -> Option<Vec<String>> {
    list(node, path, reader, |node, path, reader| {
        let text = String::read(node, path, reader)?;
        let known = ["ssh-", "ecdsa-sha2-", "sk-ssh-", "sk-ecdsa-"];
        let is_known = known.iter().any(|prefix| text.starts_with(prefix));
        if is_known && text.split_whitespace().count() >= 2 {
            return Some(text);
        }
        // The text is not repeated: it may be a private key.
        let hint = "it looks like `ssh-ed25519 AAAA… you@host`";
        reader.wrong_value(node, path, "is not a public SSH key", hint)
    })
}

impl Read for Version {
    fn read(node: &Node, path: &str, reader: &mut Reader) -> Option<Self> {
        let Value::String(text) = &node.value else {
            return reader.wrong_type(node, path, "text such as \"1.33.4\"");
        };
        let hint = "write all three parts: \"1.33.4\"";
        let version = text.parse().ok();
        version.or_else(|| reader.wrong_value(node, path, "is not a version", hint))
    }
}
