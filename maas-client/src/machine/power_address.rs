//! Compares BMC addresses regardless of how they are written.

use std::net::{IpAddr, Ipv6Addr};

/// The default ports of SSH, HTTP, HTTPS and IPMI. Specifying one is equivalent to omitting the port.
const DEFAULT_PORTS: [u16; 4] = [22, 80, 443, 623];

/// A parsed BMC address, such as `2001:db8::a1`, `[2001:DB8::A1]:623`, `https://BMC5.lab.test./redfish/v1` or
/// `qemu+ssh://ubuntu@10.0.0.9/system`.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct PowerAddress {
    /// A canonical IP address, or a lowercase hostname without a trailing dot.
    host: String,
    /// A non-default port, as in labs that have several BMCs at one address.
    port: Option<u16>,
}

/// Whether two addresses refer to the same BMC.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum AddressMatch {
    Same,
    /// The addresses differ only in that one has a domain or a non-default port.
    Ambiguous,
    Other,
}

impl PowerAddress {
    /// Reads an address; `None` if it is empty.
    pub(super) fn parse_address(text: &str) -> Option<Self> {
        let text = text.trim();
        let location = text.split_once("://").map_or(text, |(_, rest)| rest);
        let authority = location.split(['/', '?', '#']).next().unwrap_or_default();
        let host = authority
            .rsplit_once('@')
            .map_or(authority, |(_, host)| host);
        let (host, port) = split_host_port(host.trim());
        // A hypervisor on the region itself, such as `qemu:///system`, has no host.
        let host = if host.is_empty() { text } else { host };
        let host = host.trim_end_matches('.').to_lowercase();
        (!host.is_empty()).then(|| Self {
            host: parse_canonical_ip(&host).map_or(host, |ip| ip.to_string()),
            port: port.filter(|port| !DEFAULT_PORTS.contains(port)),
        })
    }

    pub(super) fn compare_with(&self, other: &Self) -> AddressMatch {
        let is_ip = |host: &str| host.parse::<IpAddr>().is_ok();
        let is_short_for = |short: &str, long: &str| {
            !short.contains(['.', ':'])
                && !is_ip(long)
                && long.split_once('.').is_some_and(|(name, _)| name == short)
        };
        let is_one_host = self.host == other.host;
        let is_abbreviated =
            is_short_for(&self.host, &other.host) || is_short_for(&other.host, &self.host);
        if !is_one_host && !is_abbreviated {
            return AddressMatch::Other;
        }
        match (self.port, other.port) {
            (Some(one), Some(other)) if one != other => AddressMatch::Other,
            (one, other) if one == other && is_one_host => AddressMatch::Same,
            _ => AddressMatch::Ambiguous,
        }
    }

    /// Derives a hostname from the address. Hostnames are unique in MAAS, so two processes cannot both add the machine.
    pub(super) fn to_hostname(&self) -> String {
        let host = match self.host.parse::<Ipv6Addr>() {
            // Expand `::`, which would become a double hyphen that some resolvers reject.
            Ok(ip) => ip.segments().map(|part| format!("{part:x}")).join("-"),
            Err(_) => self.host.clone(),
        };
        let port = self.port.map(|port| format!("-{port}")).unwrap_or_default();
        let is_allowed = |c: char| c.is_ascii_alphanumeric();
        let name = format!("bmc-{host}{port}").replace(|c| !is_allowed(c), "-");
        // Truncate to the maximum length of a DNS label, which drops the domain first.
        let name: String = name.chars().take(63).collect();
        name.trim_end_matches('-').to_owned()
    }
}

/// Returns whether the BMC address `stored` is the one that a user searches for. A search without a port finds every port.
#[doc(hidden)]
#[must_use]
pub fn matches_bmc_address(stored: &str, wanted: &str) -> bool {
    let addresses = PowerAddress::parse_address(stored).zip(PowerAddress::parse_address(wanted));
    addresses.is_some_and(|(stored, wanted)| {
        stored.compare_with(&wanted) != AddressMatch::Other
            && (wanted.port.is_none() || wanted.port == stored.port)
    })
}

/// Splits a host from its port. An IPv6 address without brackets has no port.
fn split_host_port(host: &str) -> (&str, Option<u16>) {
    if let Some((ip, rest)) = host.strip_prefix('[').and_then(|rest| rest.split_once(']')) {
        return (
            ip,
            rest.strip_prefix(':').and_then(|port| port.parse().ok()),
        );
    }
    match host.split_once(':') {
        Some((name, port)) if !port.contains(':') => match port.parse() {
            Ok(port) => (name, Some(port)),
            Err(_) => (host, None),
        },
        _ => (host, None),
    }
}

/// Parses an IP address, converting an IPv4-mapped IPv6 address to IPv4.
fn parse_canonical_ip(host: &str) -> Option<IpAddr> {
    host.parse().ok().map(|ip: IpAddr| ip.to_canonical())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn compare_addresses(one: &str, other: &str) -> AddressMatch {
        let read = |text| PowerAddress::parse_address(text).unwrap();
        let likeness = read(one).compare_with(&read(other));
        assert_eq!(read(other).compare_with(&read(one)), likeness);
        likeness
    }

    #[test]
    fn equivalent_bmc_addresses_match() {
        for (one, other) in [
            ("2001:db8::a1", "2001:DB8::A1"),
            ("2001:db8::b1", "2001:0db8:0000:0000:0000:0000:0000:00b1"),
            ("2001:db8::c1", "[2001:db8::c1]"),
            ("2001:db8::c1", "https://[2001:DB8:0::c1]:443/redfish/v1"),
            ("10.250.13.4", " 10.250.13.4\t"),
            ("10.250.13.4", "::ffff:10.250.13.4"),
            ("10.250.13.4", "10.250.13.4:623"),
            ("10.250.13.4", "https://10.250.13.4/"),
            ("bmc5.lab.test", "BMC5.lab.test."),
            ("bmc5.lab.test", "HTTPS://admin@BMC5.lab.test"),
            ("10.0.0.9:6230", "10.0.0.9:6230"),
            ("qemu:///system", "QEMU:///system"),
        ] {
            assert_eq!(
                compare_addresses(one, other),
                AddressMatch::Same,
                "{one}, {other}"
            );
        }
    }

    #[test]
    fn different_and_ambiguous_bmc_addresses_do_not_match() {
        for (one, other) in [
            ("10.250.13.4", "10.250.13.40"),
            ("10.0.0.9:6230", "10.0.0.9:6231"),
            ("bmc5.rack1.test", "bmc5.rack2.test"),
            ("bmc5", "bmc55.lab.test"),
            ("10", "10.0.0.9"),
            ("fe80::1%eth0", "fe80::1%eth1"),
        ] {
            assert_eq!(
                compare_addresses(one, other),
                AddressMatch::Other,
                "{one}, {other}"
            );
        }
        for (one, other) in [
            ("10.0.0.9", "10.0.0.9:6230"),
            ("bmc5", "BMC5.lab.test"),
            ("https://10.0.0.9:8443", "10.0.0.9"),
        ] {
            assert_eq!(
                compare_addresses(one, other),
                AddressMatch::Ambiguous,
                "{one}, {other}"
            );
        }
        assert_eq!(PowerAddress::parse_address("  "), None);
    }

    #[test]
    fn hostname_is_derived_from_normalized_bmc_address() {
        for (address, name) in [
            ("10.250.13.4 ", "bmc-10-250-13-4"),
            ("[2001:DB8::A1]:623", "bmc-2001-db8-0-0-0-0-0-a1"),
            ("https://BMC5.lab.test./", "bmc-bmc5-lab-test"),
            ("10.0.0.9:6230", "bmc-10-0-0-9-6230"),
        ] {
            assert_eq!(
                PowerAddress::parse_address(address).unwrap().to_hostname(),
                name
            );
        }
        let long = format!("{}.test", "a".repeat(80));
        assert_eq!(
            PowerAddress::parse_address(&long)
                .unwrap()
                .to_hostname()
                .len(),
            63
        );
    }
}
