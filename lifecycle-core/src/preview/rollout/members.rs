//! The nodes of a pool in the Cluster API model, indexed so that a step does not visit the Ready ones.
use crate::prelude::*;
use crate::{Machine, Millis};

/// A node's lifecycle phase, with the time at which that phase ends.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Phase {
    Creating(Millis),
    /// The node is Ready, but its pool's repave interval has not passed. Cluster API does not count it as available.
    Resting(Millis),
    Ready,
    /// The node is not Ready, and the model never recovers it.
    Unwell,
    Draining(Millis),
    Releasing(Millis),
}

impl Phase {
    pub(super) const fn until_ms(self) -> Option<Millis> {
        match self {
            Self::Creating(at) | Self::Resting(at) | Self::Draining(at) | Self::Releasing(at) => {
                Some(at)
            }
            Self::Ready | Self::Unwell => None,
        }
    }

    pub(super) const fn is_leaving(self) -> bool {
        matches!(self, Self::Draining(_) | Self::Releasing(_))
    }
}

pub(super) struct Member {
    /// The node's name. Empty if it is unpredictable which node this is.
    pub(super) id: String,
    pub(super) is_old: bool,
    pub(super) created_ms: Millis,
    pub(super) phase: Phase,
    /// The node's machine. For a new node, this is one of the machines that MAAS could allocate.
    pub(super) machine: Machine,
}

impl Member {
    pub(super) const fn awaits_replacement(&self) -> bool {
        self.is_old && !self.phase.is_leaving()
    }
}

/// A pool's nodes, each with a number that gives their order of creation.
#[derive(Default)]
pub(super) struct Members {
    /// The nodes in any phase other than `Ready`.
    unready: BTreeMap<usize, Member>,
    /// The up-to-date Ready nodes, then the outdated ones.
    ready: [BTreeMap<usize, Member>; 2],
    added: usize,
}

impl Members {
    pub(super) fn push(&mut self, node: Member) {
        self.added += 1;
        self.insert(self.added, node);
    }

    pub(super) fn insert(&mut self, number: usize, node: Member) {
        match node.phase {
            Phase::Ready => self.ready[usize::from(node.is_old)].insert(number, node),
            _ => self.unready.insert(number, node),
        };
    }

    pub(super) fn remove(&mut self, number: usize) -> Option<Member> {
        let mut groups = self.ready.iter_mut().chain([&mut self.unready]);
        groups.find_map(|group| group.remove(&number))
    }

    pub(super) fn is_empty(&self) -> bool {
        self.iter().next().is_none()
    }

    /// Iterates over all nodes and their numbers, in no particular order.
    pub(super) fn iter(&self) -> impl Iterator<Item = (usize, &Member)> {
        let all = self.unready.iter().chain(self.ready.iter().flatten());
        all.map(|(number, node)| (*number, node))
    }

    pub(super) fn unready_nodes(&self) -> impl Iterator<Item = (usize, &Member)> {
        self.unready.iter().map(|(number, node)| (*number, node))
    }

    /// Counts nodes. `matches` may depend only on `phase` and `is_old`.
    pub(super) fn count(&self, matches: impl Fn(&Member) -> bool) -> u32 {
        let ready = self
            .ready_groups(&matches)
            .map(BTreeMap::len)
            .sum::<usize>();
        to_u32(ready + self.unready.values().filter(|node| matches(node)).count())
    }

    /// Returns the numbers of the first `count` nodes to remove: those that are not Ready, then the oldest. `matches`
    /// may depend only on `phase` and `is_old`.
    pub(super) fn first_to_remove(
        &self,
        count: usize,
        matches: impl Fn(&Member) -> bool,
    ) -> Vec<usize> {
        let ready = self
            .ready_groups(&matches)
            .flat_map(|group| group.keys().take(count));
        let ready: BTreeSet<usize> = ready.copied().collect();
        let unready = self.unready_nodes().filter(|(_, node)| matches(node));
        unready
            .map(|(number, _)| number)
            .chain(ready)
            .take(count)
            .collect()
    }

    fn ready_groups(
        &self,
        matches: impl Fn(&Member) -> bool,
    ) -> impl Iterator<Item = &BTreeMap<usize, Member>> {
        self.ready
            .iter()
            .filter(move |group| group.values().next().is_some_and(&matches))
    }
}
