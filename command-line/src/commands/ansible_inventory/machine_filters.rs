//! The machine filters of `inventory`.

use clap::Args;
use futures_util::future::try_join4;
use maas_client::{Client, MachineFilter, NodeStatus};
use sdk_transport::Error;

use super::cluster_membership::ClusterMembership;
use super::group_names::AnsibleGroup;

const MAX_SUGGESTED_NAMES: usize = 20;

/// The machine filters. Each option is repeatable.
#[derive(Args, Debug)]
#[command(next_help_heading = "Filter options")]
pub(crate) struct MachineFilterArgs {
    /// Only machines in this availability zone (repeatable)
    #[arg(long, value_name = "NAME")]
    zone: Vec<String>,
    /// Only machines in this MAAS resource pool (repeatable)
    #[arg(long, value_name = "NAME")]
    pool: Vec<String>,
    /// Only machines with this tag; if repeated, with all of the tags
    #[arg(long, value_name = "NAME")]
    tag: Vec<String>,
    /// Only machines in this DNS domain (repeatable)
    #[arg(long, value_name = "NAME")]
    domain: Vec<String>,
    /// Only nodes of this Palette cluster (repeatable)
    #[arg(long, value_name = "NAME")]
    cluster: Vec<String>,
    /// Only machines with this MAAS status (repeatable) [default: Deployed]
    #[arg(long, value_name = "STATUS", value_parser = parse_machine_status)]
    status: Vec<NodeStatus>,
}

fn parse_machine_status(text: &str) -> Result<NodeStatus, String> {
    let labels = || NodeStatus::ALL.iter().map(ToString::to_string);
    let list_choices = || {
        format!(
            "expected one of: {}",
            labels().collect::<Vec<_>>().join(", ")
        )
    };
    NodeStatus::from_name(text).ok_or_else(list_choices)
}

/// The zones, resource pools, tags and domains of a region.
pub(super) struct MaasObjectNames {
    zones: Vec<String>,
    pools: Vec<String>,
    tags: Vec<String>,
    domains: Vec<String>,
}

impl MaasObjectNames {
    pub(super) async fn fetch(maas: &Client) -> Result<Self, Error> {
        let zones = maas.zones();
        let pools = maas.resource_pools();
        let tags = maas.tags();
        let domains = maas.domains();
        let lists = try_join4(zones.list(), pools.list(), tags.list(), domains.list());
        let (zones, pools, tags, domains) = lists.await?;
        Ok(Self {
            zones: zones.into_iter().map(|zone| zone.name).collect(),
            pools: pools.into_iter().map(|pool| pool.name).collect(),
            tags: tags.into_iter().map(|tag| tag.name).collect(),
            domains: domains.into_iter().map(|domain| domain.name).collect(),
        })
    }

    pub(super) fn to_ansible_groups(&self) -> impl Iterator<Item = AnsibleGroup> {
        let zones = self.zones.iter().map(|name| AnsibleGroup::for_zone(name));
        let pools = self
            .pools
            .iter()
            .map(|name| AnsibleGroup::for_resource_pool(name));
        let tags = self.tags.iter().map(|name| AnsibleGroup::for_tag(name));
        let domains = self
            .domains
            .iter()
            .map(|name| AnsibleGroup::for_domain(name));
        zones.chain(pools).chain(tags).chain(domains)
    }
}

impl MachineFilterArgs {
    /// Returns the filters that MAAS can apply.
    pub(super) fn to_maas_filter(&self) -> MachineFilter {
        let mut filter = MachineFilter::new().status(match &*self.status {
            [] => vec![NodeStatus::Deployed],
            given => given.to_vec(),
        });
        // `None` matches every machine, but an empty list matches none.
        let given = |names: &[String]| (!names.is_empty()).then(|| names.to_vec());
        filter.zone = given(&self.zone);
        filter.pool = given(&self.pool);
        filter.tags = given(&self.tag);
        filter.domain = given(&self.domain);
        filter
    }

    /// Rejects filter values that do not exist.
    pub(super) fn reject_unknown_filter_values(
        &self,
        names: &MaasObjectNames,
        clusters: &ClusterMembership,
    ) -> Result<(), Error> {
        check_filter_values_exist("zone", &self.zone, &names.zones)?;
        check_filter_values_exist("pool", &self.pool, &names.pools)?;
        check_filter_values_exist("tag", &self.tag, &names.tags)?;
        check_filter_values_exist("domain", &self.domain, &names.domains)?;
        match &clusters.names {
            Some(existing) => check_filter_values_exist("cluster", &self.cluster, existing),
            None if self.cluster.is_empty() => Ok(()),
            None => {
                let error = Error::invalid_input(
                    "cannot filter by `--cluster`: Palette is not configured or cannot be reached",
                );
                Err(error.with_hint("check PALETTE_URL and PALETTE_API_KEY"))
            }
        }
    }

    /// Whether `--cluster` admits a machine. `cluster` is `None` for a machine that is not a node.
    pub(super) fn matches_cluster_filter(&self, cluster: Option<&str>) -> bool {
        let is_wanted = |cluster| self.cluster.iter().any(|wanted| wanted == cluster);
        self.cluster.is_empty() || cluster.is_some_and(is_wanted)
    }
}

fn check_filter_values_exist(
    option: &str,
    wanted: &[String],
    existing: &[String],
) -> Result<(), Error> {
    let Some(missing) = wanted.iter().find(|name| !existing.contains(name)) else {
        return Ok(());
    };
    let mut names: Vec<&str> = existing.iter().map(|name| &**name).collect();
    names.sort_unstable();
    let more = match names.len().saturating_sub(MAX_SUGGESTED_NAMES) {
        0 => String::new(),
        more => format!(" and {more} more"),
    };
    names.truncate(MAX_SUGGESTED_NAMES);
    let available = match &*names {
        [] => "none".to_owned(),
        names => format!("{}{more}", names.join(", ")),
    };
    Err(
        Error::invalid_input(format!("{option} \"{missing}\" not found"))
            .with_evidence("available", available)
            .with_hint(format!("correct or remove `--{option}`")),
    )
}
