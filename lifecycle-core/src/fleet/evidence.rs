//! Incomplete observations (rule 3.5.2c): detects incomplete observations. A source is not trusted if it is unread, is
//! empty, or lacks at least half of what other sources report.
use crate::prelude::*;
use crate::{ClusterSpec, Machine, MachineStatus, Node, Power};

use crate::fleet::WorldIndex;
use crate::fleet::index::is_free_status;

/// M-3: returns whether the node's pods may still run. They cannot if its machine is off, free, reassigned or erasing
/// its disks.
pub(crate) fn may_still_run_pods(node: &Node, machine: Option<&Machine>) -> bool {
    let reports = node.ready.is_true();
    let Some(m) = machine else { return reports };
    let is_back = m.status.is_returning() || m.status.is_gone();
    let is_its = match &m.owner {
        Some(o) if o.cluster == node.cluster => o.node.as_ref().is_none_or(|own| *own == node.id),
        _ => reports || is_back,
    };
    let erases = m.status == MachineStatus::DiskErasing && !reports;
    is_its && m.power != Power::Off && !is_free_status(m.status) && !erases
}

/// A source of observed state.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum ObservationSource {
    Machines,
    Nodes,
    Etcd,
}

impl ObservationSource {
    pub(crate) const fn source_name(self) -> &'static str {
        match self {
            Self::Machines => "machines",
            Self::Nodes => "nodes",
            Self::Etcd => "etcd members",
        }
    }
}

/// A source that cannot be trusted at present.
#[derive(Clone, Copy, Debug)]
pub(crate) struct UntrustedSource {
    pub(crate) source: ObservationSource,
    /// Number of objects that other sources report. `None` if this source was not read.
    pub(crate) known: Option<usize>,
    pub(crate) missing: usize,
}

/// Number of objects that one source reports, and how many of them another source lacks.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct CrossCheckCounts {
    pub(crate) all: usize,
    pub(crate) missing: usize,
    /// Whether the other source is completely empty.
    pub(crate) is_empty: bool,
}

impl CrossCheckCounts {
    /// Returns whether the gap is implausible: the source is empty, or lacks at least two objects and at least half.
    fn is_implausible(self) -> bool {
        let many = self.missing >= 2 && self.missing.saturating_mul(2) >= self.all;
        self.missing > 0 && (self.is_empty || many)
    }
}

/// Counts the cluster's deployed machines, and those without a node.
pub(crate) fn count_machines_without_nodes<'m>(
    machines: &[&'m Machine],
    on_nodes: impl Fn(&'m Machine) -> bool,
    is_empty: bool,
) -> CrossCheckCounts {
    let run = |m: &&&Machine| m.status == MachineStatus::Deployed;
    let mut known = CrossCheckCounts {
        is_empty,
        ..CrossCheckCounts::default()
    };
    for m in machines.iter().filter(run) {
        known.all += 1;
        known.missing += usize::from(!on_nodes(m));
    }
    known
}

/// Returns the untrusted sources, and whether an operator has confirmed the gaps by resuming the cluster.
pub(crate) fn find_untrusted_sources(
    index: &WorldIndex<'_>,
    spec: &ClusterSpec,
    known: [(ObservationSource, CrossCheckCounts); 3],
) -> (Vec<UntrustedSource>, bool) {
    let unread = &index.observed.unread;
    let since = index
        .world
        .memory
        .clusters
        .get(&spec.id)
        .and_then(|m| m.doubted_since_ms);
    let is_confirmed = spec
        .resumed_ms
        .is_some_and(|r| since.is_some_and(|t| r >= t));

    let doubt = |(source, k): (ObservationSource, CrossCheckCounts)| {
        let is_unread = !unread.is_empty()
            && match source {
                ObservationSource::Machines => unread.contains("machines"),
                ObservationSource::Nodes => unread.contains(&format!("nodes/{}", spec.id)),
                ObservationSource::Etcd => unread.contains(&format!("etcd/{}", spec.id)),
            };
        let is_doubted = is_unread || (k.is_implausible() && !is_confirmed);
        is_doubted.then_some(UntrustedSource {
            source,
            known: (!is_unread).then_some(k.all),
            missing: k.missing,
        })
    };

    let is_confirmed = is_confirmed && known.iter().any(|(_, k)| k.is_implausible());
    (known.into_iter().filter_map(doubt).collect(), is_confirmed)
}
