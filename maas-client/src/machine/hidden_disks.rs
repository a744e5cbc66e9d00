//! Finds the disks that machine pools keep on a machine and hide from MAAS.
//!
//! Hiding protects a disk from deployments. An erasure wipes every disk that the machine has, listed or not. The pools
//! record their disks as JSON objects in their tag's comment or, once a pool is deleted, in the machine's description.

use std::collections::{BTreeMap, BTreeSet};

use sdk_transport::{Error, ErrorKind};
use serde::Deserialize;
use serde_json::Value;

use super::{Machine, MachineHandle, RESERVING_TAG, ReleaseOptions};
use crate::{Client, DiskIdentity};

/// The part of a pool's record that identifies the disks. `lifecycle-driver` writes the record.
#[derive(Clone, Debug, Deserialize)]
struct DiskRecord {
    machine: String,
    pool: String,
    keeps: BTreeMap<String, Value>,
    #[serde(default)]
    former: BTreeMap<String, Value>,
    others: BTreeSet<i64>,
}

impl DiskRecord {
    fn find_all(text: &str) -> impl Iterator<Item = Self> {
        text.match_indices("{\"machine\":")
            .filter_map(|(start, _)| {
                serde_json::Deserializer::from_str(&text[start..])
                    .into_iter()
                    .next()?
                    .ok()
            })
    }

    fn hidden_names(&self, disks: &BTreeMap<String, Value>, machine: &Machine) -> BTreeSet<String> {
        let listed = &machine.physicalblockdevice_set;
        let is_listed = |id: &Value| match id["identity"].as_str().map(str::parse::<DiskIdentity>) {
            Some(Ok(identity)) => matches!(identity.find(listed), Ok(Some(_))),
            // Without an identity, only the number of disks shows that commissioning has found all of them again.
            _ => listed.len() >= self.others.len() + self.keeps.len() + self.former.len(),
        };
        let hidden = disks.iter().filter(|(_, id)| !is_listed(id));
        hidden.map(|(name, _)| name.clone()).collect()
    }
}

/// The disks that one pool has hidden on a machine.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct HiddenDisks {
    /// The pool's tag.
    pub tag: String,
    /// The disks that the pool keeps, by their names in its document.
    pub kept: BTreeSet<String>,
    /// The disks that the pool no longer keeps.
    pub former: BTreeSet<String>,
}

impl HiddenDisks {
    /// Describes disks that the pool with this tag keeps.
    pub const fn new(tag: String, kept: BTreeSet<String>) -> Self {
        Self {
            tag,
            kept,
            former: BTreeSet::new(),
        }
    }

    /// Returns a phrase such as `sdb, which pool "lab/db" keeps`.
    pub fn describe(&self) -> String {
        let names = self.kept.iter().cloned().collect::<Vec<_>>().join(", ");
        let pool = self
            .tag
            .trim_start_matches(RESERVING_TAG)
            .replacen('_', "/", 1);
        format!("{names}, which pool \"{pool}\" keeps")
    }

    /// Says why the machine is not allocated, and how to change that.
    pub fn skip_reason(&self) -> String {
        format!(
            "erasing its disks would destroy {}; to give the data up, commission the machine while it is Ready",
            self.describe()
        )
    }

    /// Returns the error for a release that would erase the disks.
    pub fn release_error(&self, machine: &Machine) -> Error {
        let Machine {
            hostname,
            system_id,
            ..
        } = machine;
        let message = format!(
            "cannot release {hostname}: MAAS would erase {}",
            self.describe()
        );
        Error::refused("E_NOT_RELEASABLE", message).with_hint(format!(
            "turn erasing off or, to give the data up, delete the entry for {system_id} from the comment of tag \"{}\" \
             or from the machine's description",
            self.tag
        ))
    }
}

/// The disk records in the tags of all pools, by system ID.
#[derive(Clone, Debug, Default)]
pub struct DiskRecords(BTreeMap<String, Vec<DiskRecord>>);

impl DiskRecords {
    /// Reads the records of the whole region in one request.
    pub async fn read(client: &Client) -> Result<Self, Error> {
        let mut records = Self::default();
        for tag in client.tags().list().await?.complete()? {
            for record in
                DiskRecord::find_all(&tag.comment).filter(|record| record.pool == tag.name)
            {
                records
                    .0
                    .entry(record.machine.clone())
                    .or_default()
                    .push(record);
            }
        }
        Ok(records)
    }

    pub(super) fn kept_on(&self, machine: &Machine) -> Option<HiddenDisks> {
        self.hidden_on(machine)
            .into_iter()
            .find(|hidden| !hidden.kept.is_empty())
    }

    /// Returns the machine's hidden disks, for each pool that has any.
    pub fn hidden_on(&self, machine: &Machine) -> Vec<HiddenDisks> {
        let tagged = self
            .0
            .get(&machine.system_id)
            .into_iter()
            .flatten()
            .cloned();
        let described = DiskRecord::find_all(&machine.description)
            .filter(|record| record.machine == machine.system_id);

        // If a pool has two records, the first one counts.
        let mut pools = BTreeSet::new();
        let records = tagged
            .chain(described)
            .filter(|record| pools.insert(record.pool.clone()));
        let hidden = records.map(|record| HiddenDisks {
            kept: record.hidden_names(&record.keeps, machine),
            former: record.hidden_names(&record.former, machine),
            tag: record.pool,
        });
        hidden
            .filter(|disks| !disks.kept.is_empty() || !disks.former.is_empty())
            .collect()
    }
}

/// Whether the region erases the disks of every released machine. An unreadable setting counts as set.
pub async fn region_may_erase(client: &Client) -> Result<bool, Error> {
    match client
        .configuration()
        .get("enable_disk_erasing_on_release")
        .await
    {
        Err(error) if error.kind() == ErrorKind::Forbidden => Ok(true),
        setting => Ok(setting? != false),
    }
}

/// Returns the kept disks that a release would erase, although the request does not ask for an erasure.
pub async fn disks_lost_on_release(
    client: &Client,
    machine: &Machine,
) -> Result<Option<HiddenDisks>, Error> {
    if !region_may_erase(client).await? {
        return Ok(None);
    }
    Ok(DiskRecords::read(client).await?.kept_on(machine))
}

impl MachineHandle {
    /// Releases a machine that the client has allocated by itself, unless that would erase a kept disk.
    pub(super) async fn release_unless_disks_are_lost(
        &self,
        machine: &Machine,
        options: &ReleaseOptions,
    ) -> Result<(), Error> {
        match Box::pin(disks_lost_on_release(&self.client, machine)).await? {
            Some(disks) => Err(disks.release_error(machine)),
            None => self.release(options).await.map(drop),
        }
    }
}
