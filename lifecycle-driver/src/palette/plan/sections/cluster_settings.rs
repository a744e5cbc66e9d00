//! Comparison of cluster-wide settings: metadata, time zone, agent upgrades, SSH keys, NTP servers, VM hosts, network.

use std::collections::BTreeSet;
use std::net::IpAddr;

use ipnet::IpNet;
use lifecycle_core::spec::{CloudAccount, ClusterDocument, NetworkDocument, ssh_key};
use lifecycle_core::{Code, ManagedBy};
use palette_client::{ClusterOptions, Metadata, PackLayer, check_tags, labels_from_tags};
use sdk_transport::Error;

use crate::palette::context::is_same_url;
use crate::palette::plan::diff::{
    ChangeSet, DiffSources, FieldComparison, ReplacedNodes, UpdateRequest,
};
use crate::palette::store::cluster::{StoredCluster, is_utc};
use crate::palette::store::node_pool_spec::keep_order_if_same_items;
use crate::palette::store::packs::{find_pack_by_layer, is_same_family, read_range};
use crate::problem::problems_to_error;
use crate::{DocumentRef, Problem};

/// Fails for a document that Palette cannot apply, before Palette is asked for a cluster that may only share its name.
pub(crate) fn reject_unusable_document(source: DocumentRef<'_>) -> Result<(), Error> {
    let other_back_end = check_managed_by_palette(source.document.managed_by);
    let mut problems = source.empty_value_errors();
    problems.extend(other_back_end.map(|problem| problem.with_position(source.positions)));
    if problems.is_empty() {
        Ok(())
    } else {
        Err(problems_to_error(&problems))
    }
}

pub(crate) fn check_managed_by_palette(managed_by: ManagedBy) -> Option<Problem> {
    let (message, hint) = match managed_by {
        ManagedBy::Palette => return None,
        ManagedBy::ClusterApi => (
            "the document has `managed_by: cluster_api`, but this operation uses Palette",
            "remove `managed_by` to manage the cluster with Palette",
        ),
        ManagedBy::Engine => (
            "a cluster with `managed_by: engine` cannot be applied",
            "remove `managed_by` to use Palette, or set `managed_by: cluster_api`",
        ),
    };
    Some(Problem::new(Code::Unsupported, "/managed_by", message).hint(hint))
}

pub(crate) fn check_tag_keys(document: &ClusterDocument) -> Option<Problem> {
    let mut problem = Problem::from_error(&check_tags(&document.tags).err()?).with_path("/tags");
    Code::DuplicateField.as_str().clone_into(&mut problem.code);
    Some(problem)
}

pub(crate) fn read_current_metadata(sources: &DiffSources<'_>, current: &mut ClusterDocument) {
    let stored = sources.stored;
    current.name.clone_from(&stored.name);
    current.description = Some(stored.description.clone());
    current.addons.clear();
    // `check_managed_by_palette` reports another back end, so avoid a second problem for this field.
    if check_managed_by_palette(current.managed_by).is_none() {
        current.managed_by = ManagedBy::Palette;
    }
    current.tags = current_tags(stored, &current.tags);
    current.deletion_protection = stored.has_deletion_protection;

    if let Some(is_paused) = &mut current.pause_agent_upgrades {
        *is_paused = stored.are_agent_upgrades_paused;
    }

    let zone = &stored.settings.timezone;
    if let Some(desired) = &mut current.time_zone
        && !(is_utc(desired) && is_utc(zone))
    {
        desired.clone_from(zone);
    }
}

pub(crate) fn compare_time_zone(comparison: &FieldComparison<'_>, changes: &mut ChangeSet) {
    let fields = comparison.describe_changes(&["/time_zone"]);
    changes.add_settings_change(UpdateRequest::TimeZone, fields, ReplacedNodes::Nothing);
}

pub(crate) fn compare_agent_upgrades(comparison: &FieldComparison<'_>, changes: &mut ChangeSet) {
    let fields = comparison.describe_changes(&["/pause_agent_upgrades"]);
    changes.add_settings_change(UpdateRequest::AgentUpgrades, fields, ReplacedNodes::Nothing);
}

pub(crate) fn compare_deletion_protection(
    comparison: &FieldComparison<'_>,
    changes: &mut ChangeSet,
) {
    let fields = comparison.describe_changes(&["/deletion_protection"]);
    changes.add_settings_change(
        UpdateRequest::DeletionProtection,
        fields,
        ReplacedNodes::Nothing,
    );
}

/// Returns the cluster's tags, or `desired` if they are equivalent.
fn current_tags(stored: &StoredCluster, desired: &[String]) -> Vec<String> {
    let mut metadata = Metadata::default();
    metadata.labels.clone_from(&stored.labels);
    if labels_from_tags(desired) == stored.labels {
        desired.to_vec()
    } else {
        metadata.tags()
    }
}

pub(crate) fn compare_metadata(comparison: &FieldComparison<'_>, changes: &mut ChangeSet) {
    let fields = comparison.describe_changes(&["/description", "/tags"]);
    changes.add_settings_change(UpdateRequest::Metadata, fields, ReplacedNodes::Nothing);
}

pub(crate) fn add_metadata_to_request(
    document: &ClusterDocument,
    options: ClusterOptions,
) -> ClusterOptions {
    let mut options = options.tags(&document.tags);
    if let Some(description) = &document.description {
        options
            .annotations
            .insert("description".to_owned(), description.clone());
    }
    options
}

const ACCESS_PATHS: &[&str] = &["/ssh_keys", "/ntp_servers", "/vm_hosts"];

pub(crate) fn read_current_ssh_and_ntp(sources: &DiffSources<'_>, current: &mut ClusterDocument) {
    let stored = sources.stored;
    let normalized =
        |keys: &[String]| -> BTreeSet<String> { keys.iter().map(|key| ssh_key(key)).collect() };
    // Equivalent keys are not a difference, because sending them would replace every node.
    if normalized(&current.ssh_keys) != normalized(&stored.config.ssh_keys) {
        current.ssh_keys.clone_from(&stored.config.ssh_keys);
    }
    current.ntp_servers =
        keep_order_if_same_items(&current.ntp_servers, &stored.config.ntp_servers);
    current.vm_hosts = stored.config.enable_lxd_vm;
}

pub(crate) fn compare_ssh_and_ntp(comparison: &FieldComparison<'_>, changes: &mut ChangeSet) {
    let replaces = if comparison.replaces_nodes(|_| true, ACCESS_PATHS) {
        ReplacedNodes::All
    } else {
        ReplacedNodes::Nothing
    };
    let fields = comparison.describe_changes(ACCESS_PATHS);
    changes.add_settings_change(UpdateRequest::Access, fields, replaces);
}

pub(crate) fn add_ssh_and_ntp_to_request(
    document: &ClusterDocument,
    options: ClusterOptions,
) -> ClusterOptions {
    options
        .ssh_keys(&document.ssh_keys)
        .ntp_servers(&document.ntp_servers)
        .enable_lxd_vm(document.vm_hosts)
}

pub(crate) fn read_current_network(sources: &DiffSources<'_>, current: &mut ClusterDocument) {
    let stored = sources.stored;
    current.domain.clone_from(&stored.config.domain);

    let uid = stored.gateway_uid.clone().unwrap_or_default();
    let mut gateways = sources.gateways.iter();
    let gateway = gateways.find(|gateway| gateway.metadata.uid == uid);
    let desired_url = current
        .cloud_account
        .take()
        .and_then(|account| account.maas_url);
    current.cloud_account = Some(CloudAccount {
        name: stored.account.name.clone(),
        gateway: gateway.map_or(uid, |gateway| gateway.metadata.name.clone()),
        maas_url: desired_url.map(|desired| match &sources.details.account_url {
            Some(actual) if !is_same_url(actual, &desired) => actual.clone(),
            _ => desired,
        }),
    });

    let profile_uid = stored.infra_profile().map(|profile| &profile.uid);
    let variables = sources.details.variables.iter().flatten();
    let variables = variables.filter(|variable| Some(&variable.profile_uid) == profile_uid);
    let variables: Vec<_> = variables
        .map(|variable| (&*variable.name, variable.effective_value()))
        .collect();
    let pack = find_pack_by_layer(stored.packs(), &PackLayer::Kubernetes);
    // The document names one address family of a dual-stack range.
    let range = |key: &str, desired: Option<IpNet>| {
        let (desired, ranges) = (desired?, read_range(&pack?.values, key, &variables));
        let same = ranges.iter().find(|range| is_same_family(**range, desired));
        same.or(ranges.first()).copied()
    };

    let addresses = sources.status.nodes.iter().flat_map(|node| &node.addresses);
    let addresses: Vec<IpAddr> = addresses
        .filter_map(|address| address.parse().ok())
        .collect();
    current.network = NetworkDocument {
        machine_subnet: current.network.machine_subnet.map(|subnet| {
            let is_in_use = addresses.iter().any(|address| subnet.contains(address));
            match addresses.first() {
                Some(address) if !is_in_use => (*address).into(),
                _ => subnet,
            }
        }),
        // The profile controls any CIDR that the document omits.
        pod_cidr: range("podCIDR", current.network.pod_cidr),
        service_cidr: range("serviceClusterIpRange", current.network.service_cidr),
        vip: None,
        node_mask: None,
        routable_pods: false,
    };
}

/// Omits a dual-stack range, and a range that depends on a variable.
pub(crate) fn read_pod_and_service_cidrs(stored: &StoredCluster) -> NetworkDocument {
    let pack = find_pack_by_layer(stored.packs(), &PackLayer::Kubernetes);
    let range = |key: &str| match *read_range(&pack?.values, key, &[]) {
        [network] => Some(network),
        _ => None,
    };
    NetworkDocument {
        pod_cidr: range("podCIDR"),
        service_cidr: range("serviceClusterIpRange"),
        ..NetworkDocument::default()
    }
}
