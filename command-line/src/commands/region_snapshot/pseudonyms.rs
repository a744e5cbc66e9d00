//! Consistent pseudonyms for names, IDs and addresses: the same input always gets the same replacement.

use std::collections::BTreeMap;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr};

use super::non_identifying_names::is_non_identifying_name;

/// The characters for system IDs. There are no vowels, so that no ID looks like a word.
const ID_LETTERS: &[u8] = b"34678bcdfghkmnpqrstwxyz";

#[derive(Default)]
pub(super) struct Pseudonyms {
    /// The sequence number of each name, by kind and name.
    names: BTreeMap<(&'static str, String), usize>,
    /// The number of names of each kind.
    counts: BTreeMap<&'static str, usize>,
    networks: Vec<(Network, Network)>,
}

impl Pseudonyms {
    /// Assigns a replacement to each of the region's subnets.
    pub(super) fn with_remapped_subnets<'a>(networks: impl Iterator<Item = &'a str>) -> Self {
        // A `/0` network reveals nothing.
        let old = networks
            .filter_map(Network::parse)
            .filter(|network| network.length > 0);
        let mut old: Vec<Network> = old.collect();
        // An address belongs to the smallest network that contains it.
        old.sort_by_key(|network| std::cmp::Reverse(network.length));
        let mut free = [
            u128::from(Ipv4Addr::new(10, 0, 0, 0).to_bits()),
            UNIQUE_LOCAL,
        ];
        let mut networks = Vec::new();
        for network in &old {
            let free = &mut free[usize::from(network.is_v6)];
            if let Some(new) = network.find_free_network_of_same_size(*free, &old) {
                *free = new.end_address();
                networks.push((*network, new));
            }
        }
        Self {
            networks,
            ..Self::default()
        }
    }

    fn get_or_assign_pseudonym_number(&mut self, kind: &'static str, name: &str) -> usize {
        let count = self.counts.entry(kind).or_default();
        let known = self.names.entry((kind, name.to_owned()));
        *known.or_insert_with(|| {
            *count += 1;
            *count
        })
    }

    pub(super) fn pseudonym_for(&mut self, kind: &'static str, name: &str) -> String {
        if name.is_empty() || is_non_identifying_name(kind, name) {
            return name.to_owned();
        }
        format!(
            "anon-{kind}{:04}",
            self.get_or_assign_pseudonym_number(kind, name)
        )
    }

    pub(super) fn anonymize_system_id(&mut self, id: &str) -> String {
        // Consecutive IDs are hard to tell apart. This multiplication spreads them out without collisions.
        let base = ID_LETTERS.len() as u64;
        let mut number =
            self.get_or_assign_pseudonym_number("system id", id) as u64 * 61_803_399 % base.pow(6);
        let letters = (0..6).map(|_| {
            let character = ID_LETTERS[(number % base) as usize];
            number /= base;
            char::from(character)
        });
        letters.collect()
    }

    /// Returns a locally administered MAC address.
    pub(super) fn anonymize_mac(&mut self, mac: &str) -> String {
        let number = self.get_or_assign_pseudonym_number("MAC address", mac);
        let [.., a, b, c, d] = number.to_be_bytes();
        format!("0a:00:{a:02x}:{b:02x}:{c:02x}:{d:02x}")
    }

    pub(super) fn anonymize_uuid(&mut self, uuid: &str) -> String {
        let number = self.get_or_assign_pseudonym_number("UUID", uuid);
        format!("00000000-0000-4000-8000-{number:012x}")
    }

    pub(super) fn anonymize_cidr(&self, cidr: &str) -> Option<String> {
        let network = Network::parse(cidr)?;
        let mut known = self.networks.iter();
        let new = match known.find(|(old, _)| *old == network) {
            Some((_, new)) => *new,
            None if network.length == 0 => network,
            None => return None,
        };
        Some(format!("{}/{}", new.address_at_offset(0), new.length))
    }

    /// Maps an address to the same offset in the replacement network. Addresses outside all subnets are numbered
    /// instead, as are large IPv6 offsets, which can contain MAC addresses.
    pub(super) fn anonymize_ip(&mut self, address: &str) -> Option<String> {
        let parsed: IpAddr = address.parse().ok()?;
        let mut known = self.networks.iter();
        let containing = known.find(|(old, _)| old.contains(parsed)).copied();
        let network = containing.map_or_else(
            || Network::for_address_outside_known_subnets(parsed),
            |(_, new)| new,
        );
        let offset = containing.map(|(old, _)| ip_address_to_u128(parsed) - old.start);
        let offset = match offset.filter(|offset| *offset <= u128::from(u32::MAX)) {
            Some(offset) => offset,
            None => {
                let number = self.get_or_assign_pseudonym_number("address", address) as u128;
                let is_far = containing.is_some();
                number + if is_far { 1 << 32 } else { 0 }
            }
        };
        Some(network.address_at_offset(offset).to_string())
    }
}

/// The start of the IPv6 unique local address range.
const UNIQUE_LOCAL: u128 = 0xfd00 << 112;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Network {
    is_v6: bool,
    start: u128,
    length: u8,
}

fn ip_address_to_u128(address: IpAddr) -> u128 {
    match address {
        IpAddr::V4(address) => u128::from(address.to_bits()),
        IpAddr::V6(address) => address.to_bits(),
    }
}

impl Network {
    fn parse(cidr: &str) -> Option<Self> {
        let (address, length) = cidr.split_once('/')?;
        let address: IpAddr = address.parse().ok()?;
        let length: u8 = length.parse().ok()?;
        let is_v6 = address.is_ipv6();
        let mut network = Self {
            is_v6,
            start: 0,
            length,
        };
        let is_length = length <= if is_v6 { 128 } else { 32 };
        network.start =
            ip_address_to_u128(address) / network.address_count() * network.address_count();
        is_length.then_some(network)
    }

    /// Returns the number of addresses.
    fn address_count(self) -> u128 {
        let all = if self.is_v6 { 128_u32 } else { 32 };
        let host = all.saturating_sub(self.length.into());
        1_u128.checked_shl(host).unwrap_or(u128::MAX)
    }

    fn end_address(self) -> u128 {
        self.start.saturating_add(self.address_count())
    }

    fn contains(self, address: IpAddr) -> bool {
        self.is_v6 == address.is_ipv6()
            && (self.start..self.end_address()).contains(&ip_address_to_u128(address))
    }

    fn address_at_offset(self, offset: u128) -> IpAddr {
        let bits = self.start.saturating_add(offset);
        match u32::try_from(bits) {
            Ok(bits) if !self.is_v6 => Ipv4Addr::from_bits(bits).into(),
            _ => Ipv6Addr::from_bits(bits).into(),
        }
    }

    /// Returns the network for addresses outside all subnets: the IPv4 benchmarking range, or a unique local IPv6
    /// network.
    fn for_address_outside_known_subnets(address: IpAddr) -> Self {
        let is_v6 = address.is_ipv6();
        let tests = u128::from(Ipv4Addr::new(198, 18, 0, 0).to_bits());
        Self {
            is_v6,
            start: if is_v6 { 0xfdff << 112 } else { tests },
            length: if is_v6 { 64 } else { 15 },
        }
    }

    /// Returns the first network of the same size that starts at or after `free` and overlaps none of `old`.
    fn find_free_network_of_same_size(self, free: u128, old: &[Self]) -> Option<Self> {
        // Each IPv6 network gets its own /48.
        let step = self
            .address_count()
            .max(if self.is_v6 { 1 << 80 } else { 1 });
        let at = |start: u128| {
            let start = start.checked_next_multiple_of(step)?;
            Some(Self { start, ..self })
        };
        let mut new = at(free)?;
        while let Some(taken) = old.iter().find(|network| network.overlaps(new)) {
            new = at(taken.end_address())?;
        }
        let last = if self.is_v6 { u128::MAX } else { 1 << 32 };
        (new.end_address() <= last).then_some(new)
    }

    fn overlaps(self, other: Self) -> bool {
        self.is_v6 == other.is_v6
            && self.start < other.end_address()
            && other.start < self.end_address()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn subnets_are_anonymized_to_unused_ranges_together_with_their_addresses() {
        let old = [
            "10.0.0.0/24",
            "10.0.1.0/30",
            "192.168.0.0/16",
            "2001:db8::/64",
            "fd00::/48",
            "0.0.0.0/0",
        ];
        let mut pseudonyms = Pseudonyms::with_remapped_subnets(old.into_iter());

        let new = old.map(|cidr| pseudonyms.anonymize_cidr(cidr).unwrap());
        assert_eq!(new[0], "10.0.2.0/24");
        assert_eq!(new[5], "0.0.0.0/0");
        for (offset, cidr) in new.iter().enumerate().take(5) {
            let network = Network::parse(cidr).unwrap();
            assert_eq!(network.length, Network::parse(old[offset]).unwrap().length);
            let moved = new[..offset].iter().map(|cidr| &**cidr);
            let others = old.iter().copied().chain(moved);
            let others = others.filter(|cidr| !cidr.ends_with("/0"));
            let mut others = others.map(|cidr| Network::parse(cidr).unwrap());
            assert!(
                !others.any(|other| other.overlaps(network)),
                "{cidr} of {new:?}"
            );
        }

        for (address, offset) in [
            ("10.0.0.9", 0),
            ("192.168.7.1", 2),
            ("2001:db8::216:3eff:fe01:203", 3),
        ] {
            let other = pseudonyms.anonymize_ip(address).unwrap();
            let network = Network::parse(&new[offset]).unwrap();
            assert!(
                network.contains(other.parse().unwrap()),
                "{other} in {network:?}"
            );
            assert_eq!(pseudonyms.anonymize_ip(address), Some(other));
        }

        // The last address contains the NIC's MAC address.
        let far = pseudonyms
            .anonymize_ip("2001:db8::216:3eff:fe01:203")
            .unwrap();
        assert!(!far.contains("3eff"), "{far}");
        assert_eq!(pseudonyms.anonymize_ip("8.8.8.8").unwrap(), "198.18.0.2");
    }
}
