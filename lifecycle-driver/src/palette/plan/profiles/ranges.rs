//! The pod and service ranges in the effective values of the Kubernetes pack.

use std::collections::BTreeSet;

use ipnet::IpNet;
use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::{Code, Subnet};
use palette_client::PackLayer;

use crate::Problem;
use crate::palette::store::packs::{
    desired_pack_values, find_pack_by_layer, published_packs, read_range,
};
use crate::palette::store::profiles::{CLUSTER_PROFILE, ProfileUpdate, ResolvedProfile};

/// The pack value and the field of `network` for each range.
const RANGES: [(&str, &str); 2] = [
    ("podCIDR", "pod_cidr"),
    ("serviceClusterIpRange", "service_cidr"),
];

fn desired_range(resolved: &ResolvedProfile, update: &ProfileUpdate, key: &str) -> Vec<IpNet> {
    let pack = find_pack_by_layer(published_packs(&resolved.profile), &PackLayer::Kubernetes);
    let values = pack.map_or("", |pack| {
        desired_pack_values(pack, Some(&resolved.entry.desired))
    });
    let set = update
        .variables
        .iter()
        .map(|(name, value)| (&**name, &**value));
    let defaults = resolved
        .definitions
        .iter()
        .flatten()
        .map(|definition| (&*definition.name, &*definition.default));
    read_range(values, key, &set.chain(defaults).collect::<Vec<_>>())
}

fn current_range(resolved: &ResolvedProfile, key: &str) -> Vec<IpNet> {
    let Some(attached) = &resolved.attached else {
        return Vec::new();
    };
    let pack = find_pack_by_layer(&attached.copy.packs, &PackLayer::Kubernetes);
    let variables = attached
        .variables
        .iter()
        .flatten()
        .map(|variable| (&*variable.name, variable.effective_value()));
    read_range(
        pack.map_or("", |pack| &pack.values),
        key,
        &variables.collect::<Vec<_>>(),
    )
}

/// Returns the ranges that the profile controls. A range in `network` is checked like any other field.
fn ranges_from_profile(
    document: &ClusterDocument,
) -> impl Iterator<Item = (&'static str, &'static str)> {
    let ranges = RANGES
        .into_iter()
        .zip([document.network.pod_cidr, document.network.service_cidr]);
    ranges
        .filter(|(_, set)| set.is_none())
        .map(|(names, _)| names)
}

fn format_range(networks: &[IpNet]) -> String {
    networks
        .iter()
        .map(ToString::to_string)
        .collect::<Vec<_>>()
        .join(",")
}

/// Rejects a profile version, pack value or variable that changes a range of a running cluster.
pub(crate) fn check_ranges_unchanged(
    document: &ClusterDocument,
    resolved: &ResolvedProfile,
    update: &ProfileUpdate,
) -> Vec<Problem> {
    let problems = ranges_from_profile(document).filter_map(|(key, field)| {
        let current = current_range(resolved, key);
        let desired = desired_range(resolved, update, key);
        let hint = match *current {
            _ if current.is_empty() || current == desired => return None,
            [network] => format!("set `network.{field}: {network}` to keep the current range"),
            _ => format!("keep the current `{key}` in `cluster_profile.packs`"),
        };

        let message =
            format!("`{key}` of the Kubernetes pack cannot be changed on an existing cluster");
        let new = if desired.is_empty() {
            "not set".to_owned()
        } else {
            format_range(&desired)
        };
        let problem = Problem::new(Code::Unsupported, CLUSTER_PROFILE, message)
            .with_evidence("current", format_range(&current))
            .with_evidence("new", new)
            .hint(hint);

        // Palette's default may equal the current range.
        Some(if desired.is_empty() {
            problem.into_warning()
        } else {
            problem
        })
    });

    problems.collect()
}

/// Reports ranges of the profile that overlap each other or the machines' subnet. Without `network.machine_subnet`,
/// that is any of `boot_subnets`. An overlap with another of the MAAS `subnets` is only a warning.
pub(crate) fn check_range_overlaps(
    document: &ClusterDocument,
    resolved: &ResolvedProfile,
    update: &ProfileUpdate,
    subnets: &[Subnet],
    boot_subnets: &BTreeSet<IpNet>,
) -> Vec<Problem> {
    const POSSIBLE_SUBNET: &str = "MAAS subnet";
    let network = &document.network;
    let mut taken: Vec<(&str, IpNet)> = match network.machine_subnet {
        Some(subnet) => vec![("the machine subnet", subnet)],
        None => subnets
            .iter()
            .map(|subnet| {
                if boot_subnets.contains(&subnet.cidr) {
                    ("the machine subnet", subnet.cidr)
                } else {
                    (POSSIBLE_SUBNET, subnet.cidr)
                }
            })
            .collect(),
    };
    taken.extend(network.pod_cidr.map(|cidr| ("pod_cidr", cidr)));
    taken.extend(network.service_cidr.map(|cidr| ("service_cidr", cidr)));

    let mut problems = Vec::new();
    for (key, field) in ranges_from_profile(document) {
        for range in desired_range(resolved, update, key) {
            for (name, other) in taken
                .iter()
                .filter(|(_, other)| other.contains(&range) || range.contains(other))
            {
                let message =
                    format!("the Kubernetes pack's {key} {range} overlaps {name} {other}");
                let problem = Problem::new(Code::CidrOverlap, CLUSTER_PROFILE, message)
                    .hint(format!("set `network.{field}` to an unused range"));
                problems.push(if *name == POSSIBLE_SUBNET {
                    problem.into_warning()
                } else {
                    problem
                });
            }
            taken.push((key, range));
        }
    }

    problems
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn range_is_read_from_literals_and_variables() {
        for (values, expected) in [
            ("pack: {podCIDR: 10.1.0.0/16}", "10.1.0.0/16"),
            (
                "pack:\n  podCIDR: '10.1.0.0/16,fd00::/48'",
                "10.1.0.0/16,fd00::/48",
            ),
            ("pack:\n  podCIDR: '{{ .spectro.var.pods }}'", "10.2.0.0/16"),
            ("pack:\n  podCIDR: {{.spectro.var.pods}}", "10.2.0.0/16"),
            ("pack:\n  # podCIDR: 10.1.0.0/16\n  other: 1", ""),
        ] {
            let range = read_range(values, "podCIDR", &[("pods", "10.2.0.0/16")]);
            assert_eq!(format_range(&range), expected, "{values}");
        }
    }
}
