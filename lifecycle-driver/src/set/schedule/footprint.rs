//! [`Footprint`]: what one document uses while it runs, and what it must wait for.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::{Machine, PoolSpec};

use crate::status::count;

/// Something that only one running document may use.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Lock {
    /// Any gateway. Installations share the manifest file and the bootstrap cluster.
    Gateways,
    /// The VM hosts, whose capacity is no list of free machines.
    VmHosts,
    /// The Kubernetes cluster with this address or CA, whose nodes the document drains.
    Kubernetes(String),
    /// The cloud account with this name, which does not exist yet.
    NewCloudAccount(String),
}

/// The machines that one pool allocates in one zone.
#[derive(Clone, Debug)]
pub(crate) struct Need {
    /// The constraints of a machine that serves the pool.
    pub(crate) required: PoolSpec,
    /// The constraints that reach MAAS. Palette and Cluster API omit some.
    pub(crate) sent: PoolSpec,
    /// The number of machines that the pool gains.
    pub(crate) growth: u32,
    /// The number of machines that take the place of others.
    pub(crate) replacements: u32,
    /// The replaced machines that are free again at once, because MAAS does not erase them.
    pub(crate) returning: Vec<Machine>,
}

impl Need {
    /// Returns how many replacements may leave fewer free machines that fit `pool`.
    pub(super) fn count_unreturned(&self, pool: &PoolSpec) -> u32 {
        let fitting = count_fitting(&self.returning, pool);
        // The back end may choose among more candidates than it replaces.
        let others = count(self.returning.iter()) - fitting;
        let unreturned = self.replacements.saturating_sub(fitting).max(others);
        unreturned.min(self.replacements)
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Footprint {
    pub(crate) name: String,
    /// Whether the document has nothing to send.
    pub(crate) is_idle: bool,
    /// Whether the back end is still carrying out an earlier request.
    pub(crate) is_rolling_out: bool,
    pub(crate) needs: Vec<Need>,
    /// The number of machines that it allocates. The needs add up to more if it is open which zone gets a node.
    pub(crate) allocations: u32,
    /// The number of machines that the document holds in addition while it replaces others.
    pub(crate) surge: u32,
    /// The constraints with which the document or its back end could allocate a machine, planned or not.
    pub(crate) selectors: Vec<PoolSpec>,
    /// The system IDs of its machines at planning.
    pub(crate) held: BTreeSet<String>,
    /// The machines that it may release for good, and how many of them it releases.
    pub(crate) leaving: Vec<Machine>,
    pub(crate) releases: u32,
    /// The machines that it releases and must get back, because of `same_machine` or `keep_disks`.
    pub(crate) reserved: Vec<Machine>,
    /// The peak number of additional addresses in each subnet that the document names, by the engine's ID.
    pub(crate) addresses: BTreeMap<String, u32>,
    pub(crate) locks: BTreeSet<Lock>,
    /// The positions of the documents that provide its profiles and its gateway, or that it needs to be gone.
    pub(crate) dependencies: BTreeSet<usize>,
    /// The profile versions that the cluster moves to.
    pub(crate) moves_to: BTreeSet<String>,
    /// The profile versions that a new cluster gets.
    pub(crate) created_with: BTreeSet<String>,
    /// The profile versions that the cluster has already, although it has failed or is still rolling out.
    pub(crate) unproven: BTreeSet<String>,
    /// The median and the 90th percentile of its duration.
    pub(crate) duration_s: [u32; 2],
    /// The time that the region takes to erase its last machine after it has ended, likewise.
    pub(crate) erasure_s: [u32; 2],
}

impl Footprint {
    /// Returns whether the number of free machines matters to it, or depends on it.
    pub(super) fn moves_machines(&self) -> bool {
        !self.needs.is_empty() || !self.leaving.is_empty()
    }

    /// Returns a machine that one of the two documents must get back, and that the other could allocate.
    pub(super) fn find_contested_machine<'a>(&'a self, other: &'a Self) -> Option<&'a Machine> {
        let find = |owner: &'a Self, rival: &Self| {
            let mut reserved = owner.reserved.iter();
            reserved.find(|machine| rival.selectors.iter().any(|pool| machine.fits(pool)))
        };
        find(self, other).or_else(|| find(other, self))
    }
}

pub(super) fn count_fitting<'a>(
    machines: impl IntoIterator<Item = &'a Machine>,
    pool: &PoolSpec,
) -> u32 {
    count(machines.into_iter().filter(|machine| machine.fits(pool)))
}
