//! Resolves the machine names that users pass to operations, by the same rules as the MAAS client's calls.

use sdk_transport::{Error, ErrorKind};

use super::snapshot::Snapshot;
use crate::plan::text::format_names;
use crate::pools::context::Context;
use crate::pools::store::member::Member;

async fn look_up(ctx: &Context, names: &[String]) -> Result<Vec<Option<Member>>, Error> {
    let version = ctx.maas.server_version().await?;
    if names.iter().any(|name| name.trim().is_empty()) {
        return Err(Error::invalid_input("a machine name is empty")
            .with_hint("pass a hostname or system ID"));
    }
    let found = Box::pin(maas_client::find_machines(&ctx.maas, names)).await?;
    Ok(found
        .into_iter()
        .map(|found| found.map(|machine| Member::parse(machine, version)))
        .collect())
}

/// Returns the named machine, or `None` if MAAS has no such machine.
pub(crate) async fn find_machine(ctx: &Context, name: &str) -> Result<Option<Member>, Error> {
    Ok(look_up(ctx, &[name.to_owned()]).await?.pop().flatten())
}

/// Returns each named machine once, sorted by hostname. Fails if MAAS lacks any of them.
pub(crate) async fn find_machines(ctx: &Context, names: &[String]) -> Result<Vec<Member>, Error> {
    let found = look_up(ctx, names).await?;
    let missing = names
        .iter()
        .zip(&found)
        .filter(|(_, machine)| machine.is_none());
    let missing: Vec<_> = missing.map(|(name, _)| name.as_str()).collect();
    if !missing.is_empty() {
        let message = format!("machine not found in MAAS: \"{}\"", missing.join("\", \""));
        return Err(Error::new(ErrorKind::NotFound, message)
            .with_hint("pass the hostname or system ID of each machine"));
    }
    let mut machines: Vec<_> = found.into_iter().flatten().collect();
    machines.sort_unstable_by(|a, b| (&a.hostname, &a.system_id).cmp(&(&b.hostname, &b.system_id)));
    machines.dedup_by(|a, b| a.system_id == b.system_id);
    Ok(machines)
}

/// Replaces each name with its machine's hostname. An unknown name is kept, so that the caller can list its own
/// machines in the error.
pub(crate) async fn to_hostnames(ctx: &Context, names: &[String]) -> Result<Vec<String>, Error> {
    let found = names.iter().zip(look_up(ctx, names).await?);
    Ok(found
        .map(|(name, machine)| {
            machine.map_or_else(|| name.clone(), |machine| machine.hostname.clone())
        })
        .collect())
}

/// Returns the member that a user has named for a restart, a test or a repair.
pub(crate) fn find_requested_member<'a>(
    snapshot: &'a Snapshot,
    hostname: &str,
) -> Result<&'a Member, Error> {
    let name = &snapshot.name;
    if let Some(member) = snapshot
        .member_machines()
        .find(|member| member.hostname == hostname)
    {
        return Ok(member);
    }

    if snapshot
        .cluster
        .control_plane
        .iter()
        .any(|node| node == hostname)
    {
        let message = format!(
            "{hostname} is a control plane node of \"{name}\", and only workers can be restarted or repaired"
        );
        return Err(Error::refused("E_UNSUPPORTED", message)
            .with_evidence(
                "cause",
                "palette-maas cannot check that etcd would keep its quorum",
            )
            .with_hint("check the health of etcd, then drain and restart the node yourself"));
    }

    let known = snapshot.member_hostnames_or_error()?;
    let message = format!("machine {hostname} is not in \"{name}\"");
    Err(Error::new(ErrorKind::NotFound, message)
        .with_evidence("machines", format_names(&known))
        .with_hint("pass the hostname of one of these machines"))
}
