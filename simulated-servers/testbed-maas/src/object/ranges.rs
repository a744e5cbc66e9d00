//! Calculates which addresses in a subnet are in use, and for what purpose.

use std::collections::BTreeSet;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};

use ipnet::IpNet;
use serde_json::{Value, json};

use super::kinds::{ADDRESS, IP_RANGE, STATIC_ROUTE, SUBNET};
use crate::state::{State, array_items};

/// An inclusive address range and its purposes.
#[derive(Clone, Debug)]
pub(crate) struct Range {
    pub(crate) start: u128,
    pub(crate) end: u128,
    pub(crate) purpose: BTreeSet<&'static str>,
}

impl Range {
    pub(crate) fn new(start: u128, end: u128, purpose: &'static str) -> Self {
        Self {
            start,
            end,
            purpose: BTreeSet::from([purpose]),
        }
    }

    pub(crate) fn size(&self) -> u128 {
        self.end - self.start + 1
    }

    pub(crate) fn contains_address(&self, address: u128) -> bool {
        (self.start..=self.end).contains(&address)
    }
}

pub(crate) fn to_number(ip: IpAddr) -> u128 {
    match ip {
        IpAddr::V4(ip) => u128::from(u32::from(ip)),
        IpAddr::V6(ip) => u128::from(ip),
    }
}

/// Converts an integer to an address of the network's IP version.
pub(crate) fn to_ip(number: u128, network: &IpNet) -> IpAddr {
    match network {
        IpNet::V4(_) => Ipv4Addr::from(u32::try_from(number).unwrap_or(u32::MAX)).into(),
        IpNet::V6(_) => Ipv6Addr::from(number).into(),
    }
}

/// Converts a JSON IP address to an integer.
pub(crate) fn json_ip_to_number(ip: &Value) -> Option<u128> {
    ip.as_str()?.parse().ok().map(to_number)
}

pub(crate) fn subnet_network(subnet: &Value) -> Option<IpNet> {
    subnet["cidr"].as_str()?.parse().ok()
}

/// Returns the key by which MAAS's database sorts networks: IP version, address and prefix length.
pub(crate) fn cidr_sort_key(cidr: &str) -> Option<(bool, u128, u8)> {
    let network: IpNet = cidr.parse().ok()?;
    let is_v6 = matches!(network, IpNet::V6(_));
    Some((is_v6, to_number(network.network()), network.prefix_len()))
}

/// The first and the last address that a host can have.
pub(crate) fn host_address_bounds(network: &IpNet) -> (u128, u128) {
    let first = to_number(network.network());
    let last = to_number(network.broadcast());
    match network {
        IpNet::V4(v4) if v4.prefix_len() < 31 => (first + 1, last - 1),
        IpNet::V4(_) => (first, last),
        IpNet::V6(_) => (first + 1, last),
    }
}

/// Returns a subnet's IP ranges of one type, omitting the range with ID `except`.
pub(crate) fn ranges_of_type(
    state: &State,
    subnet: &Value,
    kind: &'static str,
    except: &Value,
) -> Vec<Range> {
    let mut ranges: Vec<Range> = state
        .objects_of(&IP_RANGE)
        .iter()
        .filter(|range| range["subnet"]["id"] == subnet["id"])
        .filter(|range| range["type"] == kind && (except.is_null() || range["id"] != *except))
        .filter_map(|range| {
            let start = json_ip_to_number(&range["start_ip"])?;
            let end = json_ip_to_number(&range["end_ip"])?;
            Some(Range::new(start, end, kind))
        })
        .collect();
    ranges.sort_by_key(|range| range.start);
    ranges
}

/// Selects which addresses count as used.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum UsageScope {
    /// All ranges and addresses.
    All,
    /// All except discovered addresses.
    ExceptDiscovered,
    /// Only ranges.
    Ranges,
}

/// Returns a subnet's used ranges, sorted. Merges overlapping ranges, and adjacent ranges with the same purpose.
pub(crate) fn used_ranges(
    state: &State,
    subnet: &Value,
    what: UsageScope,
    except: &Value,
) -> Vec<Range> {
    let Some(network) = subnet_network(subnet) else {
        return Vec::new();
    };

    let mut ranges = ranges_of_type(state, subnet, "reserved", except);
    ranges.extend(ranges_of_type(state, subnet, "dynamic", except));
    if matches!(network, IpNet::V6(_)) {
        let first = to_number(network.network());
        if network.prefix_len() == 64 {
            ranges.push(Range::new(first + 1, first + 0xffff_ffff, "reserved"));
        }
        if network.prefix_len() < 127 {
            ranges.push(Range::new(first, first, "rfc-4291-2.6.1"));
        }
    }

    if what != UsageScope::Ranges {
        let mut single = |ip: &Value, purpose| {
            let ip = ip.as_str().and_then(|ip| ip.parse::<IpAddr>().ok());
            if let Some(ip) = ip.filter(|ip| network.contains(ip)) {
                ranges.push(Range::new(to_number(ip), to_number(ip), purpose));
            }
        };
        single(&subnet["gateway_ip"], "gateway-ip");
        for server in array_items(&subnet["dns_servers"]) {
            single(server, "dns-server");
        }
        for route in state.objects_of(&STATIC_ROUTE) {
            if route["source"]["id"] == subnet["id"] {
                single(&route["gateway_ip"], "gateway-ip");
            }
        }
        for address in state.objects_of(&ADDRESS) {
            single(&address["ip"], "assigned-ip");
        }
        for address in state.addresses_in(&network) {
            if what == UsageScope::All || !address.discovered {
                ranges.push(Range::new(address.number, address.number, "assigned-ip"));
            }
        }
    }

    merge(ranges)
}

fn merge(mut ranges: Vec<Range>) -> Vec<Range> {
    ranges.sort_by_key(|range| (range.start, range.end));
    let mut merged: Vec<Range> = Vec::new();
    for range in ranges {
        match merged.last_mut() {
            Some(last)
                if range.start <= last.end
                    || (range.start == last.end + 1 && last.purpose == range.purpose) =>
            {
                last.end = last.end.max(range.end);
                last.purpose.extend(range.purpose);
            }
            _ => merged.push(range),
        }
    }
    merged
}

/// Returns the gaps between the used ranges.
pub(crate) fn free_ranges(network: &IpNet, taken: &[Range]) -> Vec<Range> {
    let (first, last) = host_address_bounds(network);
    let mut free = Vec::new();
    let mut next = first;
    for range in taken {
        if range.start > next {
            free.push(Range::new(next, range.start - 1, "unused"));
        }
        next = next.max(range.end + 1);
    }
    if next <= last {
        free.push(Range::new(next, last, "unused"));
    }
    free
}

/// Returns the next address to assign: the first in the smallest free range, which keeps large ranges intact.
pub(crate) fn next_free_ip(state: &State, subnet: &Value) -> Option<IpAddr> {
    let network = subnet_network(subnet)?;
    let taken = used_ranges(state, subnet, UsageScope::All, &Value::Null);
    free_ranges(&network, &taken)
        .into_iter()
        .min_by_key(|range| (range.size(), range.start))
        .map(|range| to_ip(range.start, &network))
}

/// Returns the next free address in the subnet with this ID.
pub(crate) fn free_address(state: &State, subnet: u64) -> Option<String> {
    let mut subnets = state.objects_of(&SUBNET).iter();
    let subnet = subnets.find(|known| known["id"] == subnet)?;
    next_free_ip(state, subnet).map(|ip| ip.to_string())
}

/// Converts an address count to JSON. Saturates, because IPv6 counts can exceed `u64`.
pub(crate) fn address_count_json(addresses: u128) -> Value {
    u64::try_from(addresses).unwrap_or(u64::MAX).into()
}

pub(crate) fn render(network: &IpNet, range: &Range) -> Value {
    json!({
        "start": to_ip(range.start, network).to_string(),
        "end": to_ip(range.end, network).to_string(),
        "num_addresses": address_count_json(range.size()),
    })
}

pub(crate) fn render_with_purpose(network: &IpNet, range: &Range) -> Value {
    let mut json = render(network, range);
    json["purpose"] = json!(range.purpose);
    json
}
