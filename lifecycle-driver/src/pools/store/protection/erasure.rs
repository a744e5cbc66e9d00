//! Keeps a pool that erases disks away from the hidden disks of other pools.
//!
//! A kept disk stays hidden after its machine has left the pool. Other pools can deploy the machine, but not erase it.

use std::collections::BTreeSet;

use lifecycle_core::Erase;
use maas_client::{DiskRecords, HiddenDisks, region_may_erase};
use sdk_transport::Error;

use super::disk_list::{DiskLists, save_list};
use crate::inventory::region_erasure::ERASE_ON_RELEASE_SETTING;
use crate::pools::context::Context;
use crate::pools::context::protection_settings::Settings;
use crate::pools::store::annotations::pool_tag;
use crate::pools::store::member::Member;

/// The hidden disks of all pools in the region, and whether MAAS would erase them.
#[derive(Default)]
pub(crate) struct Erasure {
    records: DiskRecords,
    /// Read only if a machine has hidden disks.
    region_erases: bool,
}

impl Erasure {
    pub(crate) async fn read(ctx: &Context, machines: &[Member]) -> Result<Self, Error> {
        let records = DiskRecords::read(&ctx.maas).await?;
        let has_hidden_disks = machines
            .iter()
            .any(|machine| !records.hidden_on(machine).is_empty());
        let region_erases = has_hidden_disks && region_may_erase(&ctx.maas).await?;
        Ok(Self {
            records,
            region_erases,
        })
    }

    pub(crate) const fn region_erases(&self) -> bool {
        self.region_erases
    }

    /// Returns the hidden disks that a pool other than `pool` keeps on the machine.
    pub(crate) fn kept_by_others(
        &self,
        machine: &Member,
        pool: &str,
        settings: &Settings,
    ) -> Option<HiddenDisks> {
        self.hidden_by_others(machine, pool, settings)
            .into_iter()
            .find_map(|mut disks| {
                disks.kept = still_kept(&disks, settings);
                (!disks.kept.is_empty()).then_some(disks)
            })
    }

    fn hidden_by_others(
        &self,
        machine: &Member,
        pool: &str,
        settings: &Settings,
    ) -> Vec<HiddenDisks> {
        let mut hidden = self.records.hidden_on(machine);
        hidden.retain(|disks| disks.tag != pool_tag(&settings.name, pool));
        hidden
    }

    /// Whether a member's release must erase its disks. A machine that was never in use has none of the pool's data.
    pub(crate) fn is_required(&self, machine: &Member, pool: &str, settings: &Settings) -> bool {
        let is_annotated = machine.erase != Erase::None;
        let pool_erases = match settings.pools.get(pool) {
            Some(written) => written.erases() || is_annotated && !settings.replaces_stored,
            None => is_annotated,
        };
        self.region_erases || pool_erases && machine.joined.is_set()
    }

    /// Stores changes to `keep_disks` in the lists that a member's former pools have of it, so that commands without
    /// the document honour them.
    pub(crate) async fn store_changes(
        &self,
        ctx: &Context,
        member: &Member,
        settings: &Settings,
    ) -> Result<(), Error> {
        for disks in self.hidden_by_others(member, member.pool_name(), settings) {
            let kept = still_kept(&disks, settings);
            if kept == disks.kept {
                continue;
            }

            let mut lists = DiskLists::default();
            lists.read(ctx, &disks.tag).await?;
            if let Some(mut list) = lists.find(&disks.tag, &member.system_id).cloned() {
                list.set_kept_names(&kept);
                save_list(ctx, &list).await?;
            }
        }
        Ok(())
    }
}

/// Returns the names that are kept once the document is applied.
fn still_kept(disks: &HiddenDisks, settings: &Settings) -> BTreeSet<String> {
    let pool = disks.tag.strip_prefix(&pool_tag(&settings.name, ""));
    match pool.and_then(|pool| settings.pools.get(pool)) {
        Some(written) if settings.replaces_stored => {
            &(&disks.kept | &disks.former) & &written.keep_disks
        }
        _ => disks.kept.clone(),
    }
}

/// Whether the region erases the disks of every released machine, regardless of the request.
pub(crate) async fn region_erases_disks(ctx: &Context) -> Result<bool, Error> {
    let configuration = ctx.maas.configuration();
    Ok(configuration.get(ERASE_ON_RELEASE_SETTING).await? != false)
}

pub(crate) fn erase_conflict_error(pool: &str) -> Error {
    let message = format!("MAAS would erase the disks in `keep_disks` of pool \"{pool}\"");
    Error::refused("E_UNSUPPORTED", message)
        .with_evidence("cause", "MAAS is set to erase every released machine")
        .with_hint(format!(
            "set `{ERASE_ON_RELEASE_SETTING}` to false in MAAS, or apply the document without `keep_disks`"
        ))
}
