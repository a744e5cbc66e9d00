//! IP address ranges as integer intervals.

use core::fmt;
use core::net::{IpAddr, Ipv4Addr, Ipv6Addr};

use ipnet::IpNet;

use crate::prelude::*;

/// An inclusive range of IP addresses. An IPv4 range never overlaps an IPv6 range.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Interval {
    v6: bool,
    first: u128,
    last: u128,
}

impl From<IpNet> for Interval {
    fn from(net: IpNet) -> Self {
        match net {
            IpNet::V4(net) => Self {
                v6: false,
                first: u32::from(net.network()).into(),
                last: u32::from(net.broadcast()).into(),
            },
            IpNet::V6(net) => Self {
                v6: true,
                first: net.network().into(),
                last: net.broadcast().into(),
            },
        }
    }
}

impl Interval {
    pub(super) fn intersection(self, other: Self) -> Option<Self> {
        let first = self.first.max(other.first);
        let last = self.last.min(other.last);
        (self.v6 == other.v6 && first <= last).then_some(Self {
            v6: self.v6,
            first,
            last,
        })
    }

    /// Returns whether this range has the same address family as `other`, and ends at or after it.
    pub(super) fn reaches_as_far_as(self, other: Self) -> bool {
        self.v6 == other.v6 && self.last >= other.last
    }

    fn to_ip_address(self, n: u128) -> IpAddr {
        match u32::try_from(n) {
            Ok(n) if !self.v6 => IpAddr::V4(Ipv4Addr::from(n)),
            _ => IpAddr::V6(Ipv6Addr::from(n)),
        }
    }
}

/// Formats the range as `192.168.10.0–192.168.10.255`.
impl fmt::Display for Interval {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{}–{}",
            self.to_ip_address(self.first),
            self.to_ip_address(self.last)
        )
    }
}

/// A set of intervals that supports overlap queries in logarithmic time.
pub(super) struct IntervalIndex<T> {
    sorted: Vec<(Interval, T)>,
    /// For each position, the index of the interval up to that position that ends last, within one address family.
    reach: Vec<usize>,
}

impl<T> IntervalIndex<T> {
    pub(super) fn new(items: impl IntoIterator<Item = (Interval, T)>) -> Self {
        let mut sorted: Vec<(Interval, T)> = items.into_iter().collect();
        sorted.stable_sort_by_key(|(interval, _)| *interval);
        let mut reach: Vec<usize> = Vec::with_capacity(sorted.len());
        for (here, (interval, _)) in sorted.iter().enumerate() {
            let best = match reach.last() {
                Some(&best) if sorted[best].0.reaches_as_far_as(*interval) => best,
                _ => here,
            };
            reach.push(best);
        }
        Self { sorted, reach }
    }

    /// Finds the overlapping interval that ends last, and returns the overlap with its item.
    pub(super) fn find_overlap(&self, wanted: Interval) -> Option<(Interval, &T)> {
        let behind = self
            .sorted
            .partition_point(|(i, _)| (i.v6, i.first) <= (wanted.v6, wanted.last));
        let (interval, item) = &self.sorted[*self.reach.get(behind.checked_sub(1)?)?];
        interval.intersection(wanted).map(|common| (common, item))
    }
}
