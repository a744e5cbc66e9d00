//! Lists the allocated machines of a region, each with the cluster, gateway or machine pool that holds it.

mod claims;
pub(crate) mod provider_evidence;

pub use self::claims::HolderKind;
pub(crate) use self::claims::{Claim, ClaimSource, Claims, DeletedClusterRecord, ListedCluster};

use std::fmt;

use call_definitions::data;
use futures_util::future::BoxFuture;
use maas_client::{Client, Machine, MachineFilter, NodeStatus};
use sdk_transport::{Error, ErrorKind, Suggestion, write_escaped};

use self::provider_evidence::add_provider_claims;
use crate::Problem;
use crate::inventory::visibility::sees_all_machines;
use crate::plan::format_count;
use crate::plan::text::{append_lines, append_reports};

/// The statuses in which a machine can have an owner and is not being released.
const HELD_STATUSES: [NodeStatus; 14] = [
    NodeStatus::Allocated,
    NodeStatus::Deploying,
    NodeStatus::Deployed,
    NodeStatus::FailedDeployment,
    NodeStatus::FailedReleasing,
    NodeStatus::FailedDiskErasing,
    NodeStatus::Broken,
    NodeStatus::Testing,
    NodeStatus::FailedTesting,
    NodeStatus::RescueMode,
    NodeStatus::EnteringRescueMode,
    NodeStatus::FailedEnteringRescueMode,
    NodeStatus::ExitingRescueMode,
    NodeStatus::FailedExitingRescueMode,
];

/// An allocated or deployed machine, and what holds it.
#[data(Eq)]
#[non_exhaustive]
pub struct HeldMachine {
    /// The hostname.
    pub hostname: String,
    /// The MAAS system ID.
    pub system_id: String,
    /// The MAAS status, such as `Deployed`.
    pub status: String,
    /// The MAAS user who owns the machine.
    pub owner: Option<String>,
    /// What holds the machine.
    pub holder: HolderKind,
    /// The name of the cluster, gateway or machine pools document.
    pub holder_name: Option<String>,
    /// The machine's pool within its holder.
    pub pool: Option<String>,
    /// Whether the machine was deployed for a cluster that no longer exists.
    pub orphan: bool,
    /// Why the machine is an orphan, or why its holder is unknown.
    pub evidence: Option<String>,
    /// The command that releases an orphan.
    pub release_command: Option<String>,
}

impl fmt::Display for HeldMachine {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let name = self
            .holder_name
            .iter()
            .chain(&self.pool)
            .cloned()
            .collect::<Vec<_>>()
            .join("/");
        let holder = format!("{} {name}", self.holder);
        write_escaped!(
            f,
            "{} ({}): {}",
            self.hostname,
            self.status,
            holder.trim_end()
        )
    }
}

/// The allocated and deployed machines of a region.
#[data]
#[non_exhaustive]
pub struct MachineHolders {
    /// The machines, sorted by hostname.
    pub machines: Vec<HeldMachine>,
    /// A warning for each source that could not be read completely.
    pub warnings: Vec<Problem>,
}

impl fmt::Display for MachineHolders {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} in use", format_count(self.machines.len(), "machine"))?;
        append_lines(f, "  ", &self.machines)?;
        append_reports(f, &self.warnings)
    }
}

fn to_held_machine(claims: &Claims, machine: Machine) -> HeldMachine {
    let claim = claims
        .of(&machine)
        .unwrap_or_else(|| match claims.failures.first() {
            Some(failure) => Claim::unnamed(HolderKind::Unknown, Some(failure.message.clone())),
            None => Claim::unnamed(HolderKind::None, None),
        });
    let orphan = claim.kind == HolderKind::DeletedCluster;
    // Users pipe the command into a shell.
    let is_plain_id = machine
        .system_id
        .chars()
        .all(|letter| letter.is_ascii_alphanumeric());

    HeldMachine {
        release_command: (orphan && is_plain_id).then(|| {
            Suggestion::command(["maas", "machine", "release", &machine.system_id]).to_string()
        }),
        hostname: machine.hostname,
        system_id: machine.system_id,
        status: machine.status_name,
        owner: machine.owner,
        holder: claim.kind,
        holder_name: claim.name,
        pool: claim.pool,
        orphan,
        evidence: claim.evidence,
    }
}

pub(crate) async fn list_held_machines(maas: &Client) -> Result<Vec<Machine>, Error> {
    let mut machines = maas
        .machines()
        .list(&MachineFilter::new().status(HELD_STATUSES))
        .await?
        .complete()?;
    machines.retain(|machine| machine.owner.is_some() || machine.status == NodeStatus::Deployed);
    machines.sort_by(|a, b| a.hostname.cmp(&b.hostname));
    Ok(machines)
}

pub(crate) fn list_holders<'a>(
    maas: &'a Client,
    sources: Vec<&'a dyn ClaimSource>,
) -> BoxFuture<'a, Result<MachineHolders, Error>> {
    Box::pin(async move {
        // MAAS comes first, so that a cluster that is allocating a machine has recorded it by the time it is read.
        let machines = list_held_machines(maas).await?;

        let mut claims = Claims::default();
        for source in sources {
            source.add_claims(&mut claims).await;
        }
        claims.match_nodes(&machines);
        if claims.failures.is_empty() {
            let added = add_provider_claims(maas, &machines, &mut claims).await;
            claims.ok_or_warn("the DNS records and events in MAAS", added);
        }

        let machines = machines
            .into_iter()
            .map(|machine| to_held_machine(&claims, machine))
            .collect();

        let mut warnings = claims.failures;
        if !sees_all_machines(maas).await? {
            let warning = Problem::warning(
                ErrorKind::Forbidden.code(),
                "the list may omit the machines of other MAAS users",
            );
            warnings.push(warning.hint("use an administrator's API key"));
        }

        Ok(MachineHolders { machines, warnings })
    })
}
