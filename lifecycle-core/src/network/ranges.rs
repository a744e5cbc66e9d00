//! Checks that IP address ranges are canonical, large enough and disjoint.

use core::net::IpAddr;

use ipnet::IpNet;

use super::interval::{Interval, IntervalIndex};
use super::usage::{AddressConsumer, peak_nodes};
use crate::model::{Findings, count_with_noun};
use crate::prelude::*;
use crate::{Args, Code, Desired, Finding, NetSpec, Policy, Subnet};

/// Ranges that are reserved on every host.
const RESERVED_RANGES: [(&str, &str); 7] = [
    ("172.17.0.0/16", "the Docker bridge"),
    ("127.0.0.0/8", "loopback"),
    ("169.254.0.0/16", "link-local addresses"),
    ("224.0.0.0/4", "multicast"),
    ("::1/128", "loopback"),
    ("fe80::/10", "link-local addresses"),
    ("ff00::/8", "multicast"),
];

/// Default pod CIDR of Palette's Kubernetes pack for MAAS.
const DEFAULT_POD_CIDR: &str = "192.168.0.0/16";

/// Checks the ranges of all clusters and gateways. If `subnets` is empty, the checks against machine subnets are
/// skipped.
pub(crate) fn range_findings(
    desired: &Desired,
    subnets: &[Subnet],
    policy: &Policy,
) -> Vec<Finding> {
    let reserved = RESERVED_RANGES.iter();
    let reserved = reserved.filter_map(|of| Some((of.0.parse::<IpNet>().ok()?.into(), *of)));
    let reserved = IntervalIndex::new(reserved);
    let by_id: BTreeMap<&str, &Subnet> = subnets.iter().rev().map(|s| (s.id.as_str(), s)).collect();
    let every_subnet = IntervalIndex::new(subnets.iter().map(|s| (Interval::from(s.cidr), s)));

    let owners = AddressConsumer::all_from_desired(desired);
    let mut findings = Vec::new();
    for owner in &owners {
        owner.check_host_bits(&mut findings);
        owner.check_reserved_overlap(&reserved, &mut findings);
        owner.check_own_ranges_disjoint(&mut findings);
        owner.check_subnet_overlap(&by_id, &every_subnet, &mut findings);
        owner.check_cidr_sizes(policy, &mut findings);
    }
    report_shared_vips(&owners, &mut findings);
    report_pod_cidr_overlaps(&owners, &mut findings);
    findings
}

impl AddressConsumer<'_> {
    /// Iterates over the pod and service CIDRs that are set, each with its field name and display name.
    fn configured_cidrs(
        &self,
    ) -> impl Iterator<Item = (&'static str, &'static str, IpNet)> + use<'_> {
        let pods = self.network.pod_cidr;
        let services = self.network.service_cidr;
        let pods = pods.map(|net| ("pod_cidr", "pod CIDR", net));
        let services = services.map(|net| ("service_cidr", "service CIDR", net));
        pods.into_iter().chain(services)
    }

    fn overlap_finding(
        &self,
        field: &str,
        what: &str,
        a: IpNet,
        other: &str,
        b: IpNet,
    ) -> Option<Finding> {
        let range = Interval::from(a).intersection(b.into())?;
        let message = format!("{what} {a} overlaps {other} {b} in {range}");
        let hint = "choose a range that does not overlap the machine subnet, the pod CIDR or the service CIDR";
        let args = overlap_args(a, &b, range);
        let path = self.network_field_path(field);
        Some(Finding::with_hint_and_args(
            Code::CidrOverlap,
            path,
            message,
            hint,
            args,
        ))
    }

    fn check_host_bits(&self, findings: &mut Vec<Finding>) {
        for (field, what, net) in self
            .configured_cidrs()
            .filter(|(.., net)| *net != net.trunc())
        {
            let message = format!("{what} {net} has host bits set");
            let right = net.trunc();
            let args = facts! {"cidr": net.to_string(), "canonical": right.to_string()};
            let hint = format!("use {right}");
            findings.add(
                Code::CidrNotCanonical,
                self.network_field_path(field),
                message,
                hint,
                args,
            );
        }
    }

    fn check_reserved_overlap(
        &self,
        reserved: &IntervalIndex<(&str, &str)>,
        findings: &mut Vec<Finding>,
    ) {
        for (field, what, net) in self.configured_cidrs() {
            if let Some((range, (other, purpose))) = reserved.find_overlap(net.into()) {
                let message =
                    format!("{what} {net} overlaps {other}, which is reserved for {purpose}");
                let hint = format!("choose a range outside {other}");
                let args = overlap_args(net, &other, range);
                findings.add(
                    Code::CidrOverlap,
                    self.network_field_path(field),
                    message,
                    hint,
                    args,
                );
            }
        }
    }

    fn check_own_ranges_disjoint(&self, findings: &mut Vec<Finding>) {
        if let (Some(pods), Some(services)) = (self.network.pod_cidr, self.network.service_cidr) {
            findings.extend(self.overlap_finding(
                "pod_cidr",
                "pod CIDR",
                pods,
                "service CIDR",
                services,
            ));
        }

        let Some(vip) = self.network.vip else { return };
        for (_, what, net) in self
            .configured_cidrs()
            .filter(|(.., net)| net.contains(&vip))
        {
            let message = format!("virtual IP {vip} is inside the {what} {net}");
            let hint = "use an unused IP address in the machine subnet";
            let args = facts! {"vip": vip.to_string(), "cidr": net.to_string()};
            findings.add(
                Code::VipInCidr,
                self.network_field_path("vip"),
                message,
                hint,
                args,
            );
        }
    }

    fn check_subnet_overlap(
        &self,
        by_id: &BTreeMap<&str, &Subnet>,
        every: &IntervalIndex<&Subnet>,
        findings: &mut Vec<Finding>,
    ) {
        let of_pools = self.pools.iter().filter_map(|p| p.subnet.as_deref());
        let named = of_pools.chain(self.network.subnet.as_deref());
        let named: BTreeSet<&str> = named.collect();
        let own = named.iter().filter_map(|id| by_id.get(id).copied());
        let own: Vec<&Subnet> = own.collect();

        for (field, what, net) in self.configured_cidrs() {
            if named.is_empty() {
                // The machines may come from any subnet.
                if let Some((_, subnet)) = every.find_overlap(net.into()) {
                    findings.extend(self.overlap_finding(
                        field,
                        what,
                        net,
                        "machine subnet",
                        subnet.cidr,
                    ));
                }
            } else {
                findings.extend(own.iter().filter_map(|subnet| {
                    self.overlap_finding(field, what, net, "machine subnet", subnet.cidr)
                }));
            }
        }

        self.check_default_pod_cidr(&own, every, findings);
        if let Some(vip) = self.network.vip {
            self.check_vip_in_subnet(vip, by_id, findings);
        }
    }

    /// Warns if the default pod CIDR overlaps a MAAS subnet, which is common.
    fn check_default_pod_cidr(
        &self,
        own: &[&Subnet],
        every: &IntervalIndex<&Subnet>,
        findings: &mut Vec<Finding>,
    ) {
        let Ok(default) = DEFAULT_POD_CIDR.parse::<IpNet>() else {
            return;
        };

        let meets = |a: IpNet| Interval::from(a).intersection(default.into()).is_some();
        let met = match self.network.pod_cidr {
            None => own.iter().copied().find(|s| meets(s.cidr)),
            // An overlap with the cluster's own subnets is already reported as an error.
            Some(pods) if meets(pods) => {
                let met = every.find_overlap(pods.into()).map(|(_, subnet)| *subnet);
                met.filter(|subnet| !own.is_empty() && own.iter().all(|o| o.id != subnet.id))
            }
            Some(_) => None,
        };

        if let Some(subnet) = met {
            let cidr = subnet.cidr;
            let message = match self.network.pod_cidr {
                None => {
                    format!("the default pod CIDR {DEFAULT_POD_CIDR} overlaps MAAS subnet {cidr}")
                }
                Some(pods) => format!(
                    "pod CIDR {pods} overlaps MAAS subnet {cidr}, so pods cannot reach that subnet"
                ),
            };
            let path = self.network_field_path("pod_cidr");
            let args = facts! {"subnet": subnet.id.as_str()};
            let hint = "set `network.pod_cidr` to an unused range, such as 10.244.0.0/16";
            findings.add(Code::MaasDefaultSubnet, path, message, hint, args);
        }
    }

    fn check_vip_in_subnet(
        &self,
        vip: IpAddr,
        by_id: &BTreeMap<&str, &Subnet>,
        findings: &mut Vec<Finding>,
    ) {
        let own = self.pools.first().and_then(|pool| pool.subnet.as_deref());
        let place = own.or(self.network.subnet.as_deref());
        let Some(subnet) = place.and_then(|id| by_id.get(id)) else {
            return;
        };

        let cidr = subnet.cidr;
        let args = facts! {"vip": vip.to_string(), "subnet": cidr.to_string()};
        if !cidr.contains(&vip) {
            let message = format!("virtual IP {vip} is outside the machine subnet {cidr}");
            let hint =
                "use an IP address in the machine subnet that MAAS does not assign to machines";
            findings.add(
                Code::VipOutsideSubnet,
                self.network_field_path("vip"),
                message,
                hint,
                args,
            );
        } else if let Some(what) = reserved_address_name(vip, subnet) {
            let message = format!("virtual IP {vip} is the {what} of the machine subnet {cidr}");
            let hint = "use an unused IP address in the machine subnet";
            findings.add(
                Code::Invalid,
                self.network_field_path("vip"),
                message,
                hint,
                args,
            );
        }
    }

    fn check_cidr_sizes(&self, policy: &Policy, findings: &mut Vec<Finding>) {
        if let Some(services) = self.network.service_cidr {
            let host_bits = services.max_prefix_len() - services.prefix_len();
            if !(4..=20).contains(&host_bits) {
                let longest = services.max_prefix_len();
                let least = longest - 4;
                let most = longest - 20;
                let message = format!(
                    "service CIDR {services} must have a prefix length between /{most} and /{least}"
                );
                let code = if host_bits < 4 {
                    Code::CidrTooSmall
                } else {
                    Code::Invalid
                };
                let hint = match services {
                    IpNet::V4(_) => "use a range such as 10.96.0.0/12",
                    IpNet::V6(_) => "use a range such as fd00:10:96::/112",
                };
                let args = facts! {"cidr": services.to_string()};
                findings.add(
                    code,
                    self.network_field_path("service_cidr"),
                    message,
                    hint,
                    args,
                );
            }
        }

        let Some(pods) = self.network.pod_cidr else {
            return;
        };
        let mask = node_mask(self.network, pods);
        if mask > pods.max_prefix_len() {
            let message =
                format!("`node_mask` {mask} is not a valid prefix length for pod CIDR {pods}");
            let path = self.network_field_path("node_mask");
            let hint = "set `node_mask` to 24 for IPv4, or 64 for IPv6";
            return findings.add(Code::Invalid, path, message, hint, facts! {});
        }

        let room = mask.checked_sub(pods.prefix_len()).map_or(0, |bits| {
            1_u128.checked_shl(bits.into()).unwrap_or(u128::MAX)
        });
        let peak = peak_nodes(self.pools.iter().copied(), policy);
        if room < u128::from(peak) {
            let nodes = count_with_noun(room, "node", "nodes");
            let message = format!(
                "pod CIDR {pods} fits {nodes} with a /{mask} each, but the cluster needs up to {peak}"
            );
            let hint = "use a larger pod CIDR, or increase `network.node_mask`";
            let args = facts! {"cidr": pods.to_string(), "max_nodes": json_number_or_string(room), "peak_nodes": peak};
            findings.add(
                Code::CidrTooSmall,
                self.network_field_path("pod_cidr"),
                message,
                hint,
                args,
            );
        }
    }
}

/// Returns the finding arguments for two ranges and their overlap.
fn overlap_args(a: IpNet, b: &impl ToString, range: Interval) -> Args {
    facts! {"a": a.to_string(), "b": b.to_string(), "range": range.to_string()}
}

/// Converts to a JSON number, or to a string if the value is too large for one.
fn json_number_or_string(n: u128) -> serde_json::Value {
    const MAX_SAFE_INTEGER: u64 = (1 << 53) - 1;
    match u64::try_from(n) {
        Ok(n @ 0..=MAX_SAFE_INTEGER) => n.into(),
        _ => n.to_string().into(),
    }
}

/// Returns the effective node mask. For IPv6, the IPv4 default of 24 becomes 64.
fn node_mask(network: &NetSpec, pods: IpNet) -> u8 {
    match pods {
        IpNet::V6(_) if network.node_mask == NetSpec::default().node_mask => 64,
        _ => network.node_mask,
    }
}

/// Returns the role of an address that no host may use: gateway, network or broadcast. The two smallest subnet sizes
/// have no network or broadcast address.
fn reserved_address_name(address: IpAddr, subnet: &Subnet) -> Option<&'static str> {
    let cidr = subnet.cidr;
    let has_ends = cidr.max_prefix_len() - cidr.prefix_len() > 1;
    if subnet.gateway == Some(address) {
        Some("gateway address")
    } else if has_ends && address == cidr.network() {
        Some("network address")
    } else if has_ends && address.is_ipv4() && address == cidr.broadcast() {
        Some("broadcast address")
    } else {
        None
    }
}

/// Reports clusters and gateways that share a virtual IP.
fn report_shared_vips(owners: &[AddressConsumer<'_>], findings: &mut Vec<Finding>) {
    let mut by_vip: BTreeMap<IpAddr, Vec<&AddressConsumer<'_>>> = BTreeMap::new();
    for owner in owners {
        if let Some(vip) = owner.network.vip {
            by_vip.entry(vip).or_default().push(owner);
        }
    }

    for (vip, sharing) in by_vip {
        let [first, second, ..] = sharing[..] else {
            continue;
        };
        for (i, owner) in sharing.iter().enumerate() {
            let other = if i == 0 { second } else { first };
            let message = format!("virtual IP {vip} is also used by \"{}\"", other.id);
            let hint = "give each cluster and gateway its own virtual IP";
            let args = facts! {"vip": vip.to_string(), "with": other.id};
            findings.add(
                Code::Invalid,
                owner.network_field_path("vip"),
                message,
                hint,
                args,
            );
        }
    }
}

/// A pod CIDR with the index of its cluster or gateway.
type PodCidrEntry = (Interval, usize, IpNet);

/// Reports overlapping pod CIDRs of different clusters, in one pass over the sorted ranges.
fn report_pod_cidr_overlaps(owners: &[AddressConsumer<'_>], findings: &mut Vec<Finding>) {
    let pods = owners.iter().map(|owner| owner.network.pod_cidr);
    let pods = pods.enumerate().filter_map(|(at, net)| Some((at, net?)));
    let mut sorted: Vec<PodCidrEntry> = pods.map(|(at, net)| (net.into(), at, net)).collect();
    sorted.sort();

    // The range with the highest end so far, among all ranges and among routable ranges.
    let mut any: Option<PodCidrEntry> = None;
    let mut routable: Option<PodCidrEntry> = None;
    let mut found: Vec<(usize, Finding)> = Vec::new();
    for (interval, at, net) in sorted {
        let owner = &owners[at];
        let is_routable = owner.network.routable_pods;
        let meets = |other: Option<PodCidrEntry>| {
            other.filter(|(i, ..)| i.intersection(interval).is_some())
        };
        let routed = if is_routable {
            meets(routable).or(meets(any))
        } else {
            meets(routable)
        };
        let code = match routed {
            Some(_) => Code::CidrOverlap,
            None => Code::PodsShared,
        };

        if let Some((other_interval, other_at, other)) = routed.or(meets(any)) {
            let range = interval.intersection(other_interval);
            let range = range.map_or_else(String::new, |r| r.to_string());
            // Report the range that comes later in the document.
            let (later, later_net, with, with_net) = if at > other_at {
                (at, net, other_at, other)
            } else {
                (other_at, other, at, net)
            };

            let with = owners[with].id;
            let message = format!(
                "pod CIDR {later_net} overlaps pod CIDR {with_net} of \"{with}\" in {range}"
            );
            let hint = if code == Code::PodsShared {
                "use separate ranges if you route pod traffic between the clusters"
            } else {
                "give each cluster with `routable_pods` its own pod CIDR"
            };
            let args = facts! {"a": later_net.to_string(), "b": with_net.to_string(), "range": range, "with": with};
            let path = owners[later].network_field_path("pod_cidr");
            found.push((
                later,
                Finding::with_hint_and_args(code, path, message, hint, args),
            ));
        }

        let further = |known: Option<PodCidrEntry>| match known {
            Some(known) if known.0.reaches_as_far_as(interval) => Some(known),
            _ => Some((interval, at, net)),
        };
        any = further(any);
        if is_routable {
            routable = further(routable);
        }
    }

    found.stable_sort_by_key(|(later, _)| *later);
    findings.extend(found.into_iter().map(|(_, finding)| finding));
}
