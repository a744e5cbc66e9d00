//! `palette-maas status --machines` and `--orphans`.

use lifecycle_core::ManagedBy;
use lifecycle_driver::any::AnyDriver;
use lifecycle_driver::{HeldMachine, HolderKind, machine_holders};
use serde_json::json;

use crate::context::driver_selection::{BackendArgs, BackendKind};
use crate::invocation::{ExitReason, Invocation};
use crate::output::document_results::is_human_readable_format;

const COLUMNS: &str = "HOSTNAME:.hostname,SYSTEM_ID:.system_id,STATUS:.status,OWNER:.owner,HOLDER:.holder,NAME:.holder_name,POOL:.pool,+EVIDENCE:.evidence";
const ORPHAN_COLUMNS: &str = "HOSTNAME:.hostname,STATUS:.status,CLUSTER:.holder_name,COMMAND:.release_command,+EVIDENCE:.evidence";

pub(crate) async fn run(
    invocation: &Invocation,
    backend: &BackendArgs,
    only_orphans: bool,
) -> Result<(), ExitReason> {
    backend.reject_conflicting_flags()?;

    let servers = invocation.resolve_api_config()?;
    let uses_palette = servers.has_palette_url() || backend.kind == Some(BackendKind::Palette);
    let palette = uses_palette.then(|| servers.palette_driver()).transpose()?;
    let uses_cluster_api = backend.select_backend(None) == ManagedBy::ClusterApi;
    let cluster_api = match uses_cluster_api
        .then(|| invocation.create_driver(backend, None))
        .transpose()?
    {
        Some(AnyDriver::ClusterApi(driver)) => Some(driver),
        _ => None,
    };

    let mut holders = machine_holders(
        &servers.maas_client()?,
        palette.as_ref(),
        cluster_api.as_deref(),
    )
    .await?;

    for warning in &holders.warnings {
        log_lines!("{}", warning.report());
    }
    if only_orphans
        && holders
            .machines
            .iter()
            .any(|machine| machine.holder == HolderKind::Unknown)
    {
        log!(
            "Machines with an unknown holder are not listed. To see them, run `{}`.",
            command!("status", "--machines", "-o", "wide")
        );
    }

    holders
        .machines
        .retain(|machine| machine.orphan || !only_orphans);
    let is_table = is_human_readable_format(invocation);
    if holders.machines.is_empty() && is_table {
        log!(
            "No {} machines found.",
            if only_orphans {
                "orphaned"
            } else {
                "allocated or deployed"
            }
        );
        return Ok(());
    }

    let to_row = |machine: &HeldMachine| {
        let mut row = json!(machine);
        if is_table {
            row["holder"] = machine.holder.to_string().into();
        }
        row
    };
    invocation.output.print_table(
        if only_orphans {
            ORPHAN_COLUMNS
        } else {
            COLUMNS
        },
        holders.machines.iter().map(to_row).collect(),
    )
}
