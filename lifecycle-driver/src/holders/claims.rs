//! What each source says about who holds a machine.

use std::collections::BTreeMap;
use std::fmt;
use std::ops::RangeInclusive;

use call_definitions::data;
use futures_util::future::BoxFuture;
use jiff::Timestamp;
use maas_client::{Machine, NodeStatus};
use sdk_transport::Error;

use crate::status::created_resources::NODE_ANNOTATION;
use crate::status::node_machines::{MachineIdentity, match_nodes};
use crate::{ObservedNode, Problem};

/// What holds a machine.
#[data(Copy, Eq)]
#[non_exhaustive]
pub enum HolderKind {
    /// A Palette cluster.
    PaletteCluster,
    /// A private cloud gateway.
    Gateway,
    /// A Cluster API cluster.
    ClusterApiCluster,
    /// A machine pool.
    MachinePool,
    /// A Palette cluster that no longer exists. The machine is an orphan.
    DeletedCluster,
    /// Nothing that palette-maas knows. A person or another tool may be using the machine.
    None,
    /// The holder may be in a source that was not read, or the machine may be a node that was not identified.
    Unknown,
}

impl fmt::Display for HolderKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::PaletteCluster => "Palette cluster",
            Self::Gateway => "gateway",
            Self::ClusterApiCluster => "Cluster API cluster",
            Self::MachinePool => "machine pool",
            Self::DeletedCluster => "deleted cluster",
            Self::None => "nothing known",
            Self::Unknown => "unknown",
        })
    }
}

/// A back end that knows the machines of its clusters.
pub(crate) trait ClaimSource: fmt::Debug + Send + Sync {
    fn add_claims<'a>(&'a self, claims: &'a mut Claims) -> BoxFuture<'a, ()>;
}

/// A cluster that Palette lists as deleted.
pub(crate) struct DeletedClusterRecord {
    pub(crate) name: String,
    /// From its creation to the request to delete it.
    pub(crate) lifetime: RangeInclusive<Timestamp>,
}

/// What one source says about a machine.
#[derive(Clone)]
pub(crate) struct Claim {
    pub(crate) kind: HolderKind,
    pub(crate) name: Option<String>,
    pub(crate) pool: Option<String>,
    pub(crate) evidence: Option<String>,
}

impl Claim {
    pub(crate) fn new(kind: HolderKind, name: &str, pool: Option<&str>) -> Self {
        Self {
            kind,
            name: Some(name.to_owned()),
            pool: pool.map(str::to_owned),
            evidence: None,
        }
    }

    pub(super) const fn unnamed(kind: HolderKind, evidence: Option<String>) -> Self {
        Self {
            kind,
            name: None,
            pool: None,
            evidence,
        }
    }
}

/// A cluster or gateway that Palette lists, with its nodes.
pub(crate) struct ListedCluster {
    pub(crate) kind: HolderKind,
    pub(crate) name: String,
    pub(crate) nodes: Vec<ObservedNode>,
}

/// What all sources say.
#[derive(Default)]
pub(crate) struct Claims {
    pub(crate) by_system_id: BTreeMap<String, Claim>,
    /// The clusters whose nodes [`Self::match_nodes`] must find among the machines.
    pub(crate) clusters: Vec<ListedCluster>,
    pub(crate) deleted_clusters: Vec<DeletedClusterRecord>,
    pub(crate) failures: Vec<Problem>,
}

impl Claims {
    /// Returns the response of a source, or records that the source could not be read.
    pub(crate) fn ok_or_warn<T>(&mut self, source: &str, response: Result<T, Error>) -> Option<T> {
        let warn = |error: Error| {
            let mut warning = Problem::from_error(&error)
                .into_warning()
                .with_evidence("cause", error.message());
            warning.message = format!("cannot read {source}");
            self.failures.push(warning);
        };
        response.map_err(warn).ok()
    }

    /// Claims the machine of each node that can be identified.
    pub(crate) fn match_nodes(&mut self, machines: &[Machine]) {
        let mut nodes: Vec<_> = self
            .clusters
            .iter_mut()
            .flat_map(|cluster| &mut cluster.nodes)
            .collect();
        match_nodes(
            &mut nodes,
            &machines
                .iter()
                .map(MachineIdentity::from)
                .collect::<Vec<_>>(),
        );
        for cluster in &self.clusters {
            for node in &cluster.nodes {
                let claim = Claim::new(cluster.kind, &cluster.name, Some(&node.pool));
                self.by_system_id
                    .extend(node.system_id.clone().map(|id| (id, claim)));
            }
        }
    }

    pub(crate) fn of(&self, machine: &Machine) -> Option<Claim> {
        // A Broken machine can keep the annotations of its former pool.
        if machine.status != NodeStatus::Broken
            && let Some(value) = machine.workload_annotations.get(NODE_ANNOTATION)
        {
            let mut parts = value.split('/');
            return Some(Claim::new(
                HolderKind::MachinePool,
                parts.next()?,
                parts.next(),
            ));
        }
        self.by_system_id.get(&machine.system_id).cloned()
    }
}
