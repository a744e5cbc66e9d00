//! The gateway document (`gateway.yaml`).

use ipnet::IpNet;

use super::cluster::{
    SCHEMA_VERSION, default_managed_by, default_schema_version, is_palette, read_document_root,
    read_schema_version, read_ssh_keys, validate_document_state,
};
use super::reader::{Fields, Located, New, Read};
use super::tree::Node;
use super::{
    ImageRegistry, MaasAccess, MachineRequirements, NetworkDocument, OsPatching, PaletteAccess,
    Proxy, SecretSource, WrittenDefaults, access,
};
use crate::prelude::*;
use crate::{Code, Desired, Finding, ManagedBy, OnNoSpare, PcgSpec, Version};

/// Desired configuration of a Palette Private Cloud Gateway: the contents of `gateway.yaml`.
///
/// A gateway is a cluster of 1 or 3 nodes inside your network. Palette uses it to create and delete clusters on a MAAS
/// that is behind a firewall. The document says where to read each secret from, and never contains one.
#[data(exhaustive, Eq, New, Read)]
#[serde(deny_unknown_fields)]
#[read(check = check_gateway_fields)]
pub struct GatewayDocument {
    /// Version of the document format, which must be 1. Default: 1.
    #[cfg_attr(feature = "schema", schemars(range(min = 1, max = 1)))]
    #[serde(default = "default_schema_version")]
    #[read(with = read_schema_version, new = SCHEMA_VERSION)]
    pub schema_version: u32,
    /// Name of the gateway: 1 to 63 lowercase letters, digits and dashes. The name must be unique among clusters and
    /// gateways.
    #[cfg_attr(feature = "schema", schemars(regex(pattern = "^[a-z0-9-]{1,63}$")))]
    pub name: String,
    /// Free-text description of the gateway.
    pub description: Option<String>,
    /// Back end that manages the gateway. A gateway document with `managed_by: engine` can be previewed but not
    /// applied. Gateways do not support `cluster_api`. Default: `palette`.
    #[serde(default = "default_managed_by", skip_serializing_if = "is_palette")]
    #[cfg_attr(feature = "schema", schemars(!skip_serializing_if))]
    pub managed_by: ManagedBy,
    /// Palette URL and credentials for the gateway installation.
    pub palette: Option<PaletteAccess>,
    /// Name or UID of the Palette project in which to look for a shared account. It overrides `PALETTE_PROJECT`, the login profile and
    /// the project of the driver's client. Default: their project.
    #[read(with = super::access::read_project)]
    pub project: Option<String>,
    /// MAAS URL and credentials for the gateway and its cloud account.
    pub maas: Option<MaasAccess>,
    /// Private registry that hosts the container images for installing the gateway. Default: Palette's registry.
    pub image_registry: Option<ImageRegistry>,
    /// Source of the token that attaches the gateway nodes to an Ubuntu Pro subscription.
    pub ubuntu_pro_token: Option<SecretSource>,
    /// MAAS DNS domain of the gateway's machines.
    pub domain: String,
    /// Kubernetes version of the gateway nodes, such as `1.33.4`.
    pub kubernetes_version: Option<Version>,
    /// Public SSH keys that are authorized to log in to the nodes. Default: none.
    #[or_default]
    #[read(with = read_ssh_keys)]
    pub ssh_keys: Vec<String>,
    /// NTP servers for the nodes. Default: the servers configured in the image.
    #[or_default]
    pub ntp_servers: Vec<String>,
    /// OS patching of the gateway nodes. Default: disabled.
    pub machine_management: Option<OsPatching>,
    /// Schedule all of Palette's system pods on control-plane nodes. Default: `false`.
    #[or_default]
    pub node_affinity: bool,
    /// HTTP proxy for the gateway and for every cluster that uses the gateway. Default: no proxy.
    pub proxy: Option<Proxy>,
    /// IP address ranges for machines, pods and services.
    #[or_default]
    pub network: NetworkDocument,
    /// Number of gateway nodes: 1 or 3. You can scale a gateway up from 1 node to 3, but you cannot scale it down.
    pub size: u32,
    /// Constraints for the MAAS machines of the gateway. Palette requires each gateway machine to have at least 4 CPU
    /// cores, 8192 MiB of memory and a 60 GiB (65 GB) disk.
    pub machines: MachineRequirements,
    /// Action to take if a gateway upgrade finds no free machine for the new node: `wait`, `fallback_contract` or
    /// `refuse`. Default: `wait`.
    #[or_default]
    pub on_no_spare: OnNoSpare,
    /// Refuse to delete the gateway, until an `apply` has removed this setting. The protection starts when the creation
    /// has finished. Default: `false`.
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    #[cfg_attr(feature = "schema", schemars(!skip_serializing_if))]
    pub deletion_protection: bool,
    /// The fields that the document sets to their default value. It is no part of the format.
    #[serde(skip)]
    pub written_defaults: WrittenDefaults,
}

/// # Examples
///
/// ```
/// # mod palette_maas { pub use lifecycle_core as lifecycle; }
/// use palette_maas::lifecycle::spec::{GatewayDocument, MachineRequirements};
///
/// let machines = MachineRequirements::new("default", 4, 8192).min_disk_gb(65);
/// let gateway = GatewayDocument::new("edge-gateway", "lab.test", 3, machines);
/// assert!(gateway.check().is_empty());
/// ```
impl GatewayDocument {
    /// Parses a gateway document from a tree of YAML or JSON values.
    ///
    /// # Errors
    /// Returns every unknown field, missing field, wrong type and malformed value, in source order.
    pub fn read(root: &Node) -> Result<Self, Vec<Located<Finding>>> {
        let mut document: Self = read_document_root(root)?;
        document.written_defaults = WrittenDefaults::of(root, &document);
        Ok(document)
    }

    /// Validates the document without contacting MAAS or Palette, and returns its errors and warnings. The path of each
    /// finding is a JSON pointer into the document.
    #[must_use]
    pub fn check(&self) -> Vec<Finding> {
        let desired = Desired {
            pcgs: vec![self.plan()],
            ..Desired::default()
        };
        let mut findings = validate_document_state(desired, &self.network);
        let own = (self.reject_cluster_api_backend().into_iter())
            .chain(self.check_minimum_hardware())
            .chain(self.no_proxy_findings());
        findings.extend(self.disk_unit_warning());
        findings.splice(0..0, own.collect::<Vec<_>>());
        findings
    }

    /// Rejects `managed_by: cluster_api`, because only Palette uses gateways.
    fn reject_cluster_api_backend(&self) -> Option<Finding> {
        (self.managed_by == ManagedBy::ClusterApi).then(|| {
            let message =
                "`managed_by: cluster_api` is not supported for gateways, which only Palette uses";
            Finding::new(Code::Unsupported, "/managed_by", message).hint("remove `managed_by`")
        })
    }

    /// Returns the constraints, with Palette's minimum disk size if the document sets none.
    pub(super) fn effective_machines(&self) -> MachineRequirements {
        let mut machines = self.machines.clone();
        if self.managed_by == ManagedBy::Palette && machines.min_disk_gb == 0 {
            machines.min_disk_gb = 65;
        }
        machines
    }

    /// Reports machine constraints that are below Palette's minimum for a gateway.
    fn check_minimum_hardware(&self) -> impl Iterator<Item = Finding> {
        let machines = self.effective_machines();
        let least = [
            ("min_cpu", machines.min_cpu, 4, 4),
            ("min_memory_mib", machines.min_memory_mib, 8192, 8192),
            // 60 to 64 GB is accepted, but `disk_unit_warning` warns about it.
            ("min_disk_gb", machines.min_disk_gb, 60, 65),
        ];
        let by_palette = self.managed_by == ManagedBy::Palette;
        let small = least
            .into_iter()
            .filter(move |(_, given, least, _)| by_palette && given < least);
        small.map(|(field, given, _, recommended)| {
            let message =
                format!("`{field}` must be at least {recommended} for a gateway, found {given}");
            Finding::new(Code::Invalid, format!("/machines/{field}"), message)
                .hint(format!("write `{field}: {recommended}`"))
        })
    }

    /// Warns about a `min_disk_gb` of 60 to 64: Palette requires 60 GiB, which is 65 GB.
    fn disk_unit_warning(&self) -> Option<Finding> {
        let given = self.machines.min_disk_gb;
        let by_palette = self.managed_by == ManagedBy::Palette;
        (by_palette && (60..65).contains(&given)).then(|| {
            let message = format!(
                "`min_disk_gb` is {given}, but Palette requires 65 GB (60 GiB) for a gateway and skips smaller machines"
            );
            let finding = Finding::new(Code::Invalid, "/machines/min_disk_gb", message);
            finding.into_warning().hint("write `min_disk_gb: 65`")
        })
    }

    /// Reports internal hosts and ranges that are missing from `no_proxy`.
    fn no_proxy_findings(&self) -> impl Iterator<Item = Finding> {
        let network = &self.network;
        let range = |range: Option<IpNet>| range.map(|range| range.to_string());
        let maas = self.maas.as_ref().map(|maas| access::url_host(&maas.url));
        let inside = [
            ("MAAS", maas.map(ToOwned::to_owned)),
            ("the machine domain", Some(self.domain.clone())),
            ("the machine subnet", range(network.machine_subnet)),
            ("the pod CIDR", range(network.pod_cidr)),
            ("the service CIDR", range(network.service_cidr)),
        ];
        let proxy = self.proxy.as_ref();
        let inside = inside
            .into_iter()
            .filter_map(|(what, host)| Some((what, host?)));
        inside
            .filter(move |(_, host)| proxy.is_some_and(|proxy| !proxy.is_bypassed_for(host)))
            .map(|(what, host)| {
                let message = format!("`no_proxy` does not cover {what} ({host}), which the gateway must reach directly");
                Finding::new(Code::NoProxy, "/proxy/no_proxy", message)
                    .hint(format!("add \"{host}\" to `proxy.no_proxy`"))
                    .arg("host", host)
            })
    }

    /// Converts the document to the engine's [`PcgSpec`]. `requested_ms` is 0 until [`admit`](crate::admit()) sets it.
    #[must_use]
    pub fn plan(&self) -> PcgSpec {
        super::plan::to_gateway_spec(self)
    }
}

fn check_gateway_fields(f: &mut Fields<'_, '_>) {
    f.refuse_secrets();
    f.reject_field(
        "pairing_code",
        "`pairing_code` is not allowed in a document",
        "remove it: Palette generates a pairing code for each installation",
    );
}
