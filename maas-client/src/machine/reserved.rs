//! Keeps allocation away from machines that are in maintenance mode, or reserved for a machine pool.
//!
//! A pool that keeps the same machines marks them with a tag. During redeployment, such a machine is Ready for a few
//! seconds. MAAS could then allocate it to any user, with its data still on the disks.

use std::{
    collections::BTreeSet,
    sync::{Mutex, MutexGuard, PoisonError},
};

use sdk_transport::{Error, ErrorKind};

use super::held::HeldMachines;
use super::hidden_disks::HiddenDisks;
use super::{
    AllocateOptions, DeployCheck, DeployProblem, Machine, MachineFilter, Machines, ReleaseOptions,
};

/// The prefix of the tags that reserve a machine for a machine pool.
pub const RESERVING_TAG: &str = "palette-maas_";

/// Returns the tag in `tags` that reserves a machine for a machine pool, or `None` if the machine is not reserved.
///
/// `named` lists the tags that the caller selects machines by. Selecting a pool's tag explicitly opts in to that pool's
/// machines, so those tags are ignored. You can skip this check if the caller selects the machine by system ID or
/// hostname.
///
/// ```
/// # mod palette_maas { pub use maas_client as maas; }
/// use palette_maas::maas::reserved_by;
///
/// let tags = ["ssd", "palette-maas_lab_storage"];
/// assert_eq!(reserved_by(&tags, &[]), Some("palette-maas_lab_storage"));
/// assert_eq!(reserved_by(&tags, &["palette-maas_lab_storage"]), None);
/// assert_eq!(reserved_by(&["ssd"], &[]), None);
/// ```
pub fn reserved_by<'a>(tags: &'a [impl AsRef<str>], named: &[&str]) -> Option<&'a str> {
    let mut tags = tags.iter().map(AsRef::as_ref);
    tags.find(|tag| tag.starts_with(RESERVING_TAG) && !named.contains(tag))
}

const MAINTENANCE_TAG: &str = "maintenance";

/// Like [`reserved_by`], but also returns the tag for maintenance mode.
pub(super) fn excluding_tag<'a>(tags: &'a [String], named: &[&str]) -> Option<&'a str> {
    let is_in_maintenance =
        tags.iter().any(|tag| tag == MAINTENANCE_TAG) && !named.contains(&MAINTENANCE_TAG);
    reserved_by(tags, named).or(is_in_maintenance.then_some(MAINTENANCE_TAG))
}

/// The pool tags of machines that MAAS has returned. Later requests exclude them, so that a retry loop does not keep
/// allocating a pool's machines.
#[derive(Debug, Default)]
pub(crate) struct ReservedTagCache(Mutex<BTreeSet<String>>);

impl ReservedTagCache {
    fn lock_tags(&self) -> MutexGuard<'_, BTreeSet<String>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn tag_strs(tags: Option<&Vec<String>>) -> Vec<&str> {
    tags.into_iter().flatten().map(String::as_str).collect()
}

impl MachineFilter {
    /// Returns the tag that excludes a free machine from an allocation with these constraints.
    pub(super) fn reserving_tag<'a>(&self, machine: &'a Machine) -> Option<&'a str> {
        let names = [&self.system_id, &self.hostname, &self.mac_address];
        if names.iter().any(|names| names.is_some()) {
            return None;
        }
        excluding_tag(&machine.tag_names, &tag_strs(self.tags.as_ref()))
    }
}

impl DeployCheck {
    /// Builds the failed check for a machine that a pool still needs.
    pub(super) fn for_skipped_machine(machine: &Machine, problem: DeployProblem) -> Self {
        Self {
            system_id: machine.system_id.clone(),
            hostname: machine.hostname.clone(),
            problems: vec![problem],
            ..Self::default()
        }
    }
}

impl DeployProblem {
    pub(super) fn for_kept_disks(disks: &HiddenDisks) -> Self {
        Self {
            code: "reserved".to_owned(),
            message: format!(
                "MAAS erases every released machine, and {}",
                disks.skip_reason()
            ),
            fatal: true,
            ..Self::default()
        }
    }

    pub(super) fn for_reservation_tag(tag: &str) -> Self {
        let state = if tag == MAINTENANCE_TAG {
            "in maintenance mode"
        } else {
            "reserved for a machine pool"
        };
        Self {
            code: "reserved".to_owned(),
            message: format!(
                "the machine is {state} by the tag \"{tag}\"; to use it anyway, select it by hostname or by that tag"
            ),
            fatal: true,
            ..Self::default()
        }
    }
}

impl Machines {
    /// Allocates a machine that is not reserved for a machine pool.
    ///
    /// MAAS does not know about machine pools, so this checks the machine that MAAS returns. That needs no extra
    /// request if there are no pools. Excluding pool tags up front would require listing tags every time, because MAAS
    /// rejects unknown tags.
    pub(super) async fn allocate_unreserved(
        &self,
        options: &AllocateOptions,
    ) -> Result<Machine, Error> {
        if options.system_id.is_some() || options.hostname.is_some() {
            return self.allocate_matching(options).await;
        }

        let options = &self.without_maintenance(options).await?;
        let named = tag_strs(options.tags.as_ref());
        let mut known = self.client.reserved_tags().lock_tags().clone();
        loop {
            known.retain(|tag| !named.contains(&&**tag));
            let mut wanted = options.clone();
            if !known.is_empty() {
                let not_tags = wanted.not_tags.get_or_insert_default();
                not_tags.extend(known.iter().cloned());
            }

            let machine = match self.allocate_matching(&wanted).await {
                Ok(machine) => machine,
                // A cached tag was deleted along with its pool.
                Err(error) if !known.is_empty() && error.fields().contains_key("not_tags") => {
                    self.client.reserved_tags().lock_tags().clear();
                    known.clear();
                    continue;
                }
                Err(error) if !known.is_empty() && is_no_match(&error) => {
                    let tags: Vec<_> = known.iter().map(String::as_str).collect();
                    return Err(error.with_hint(format!(
                        "to use a machine that is reserved for a machine pool, select it by hostname or by its tag: {}",
                        tags.join(", ")
                    )));
                }
                Err(error) => return Err(error),
            };

            let Some(tag) = reserved_by(&machine.tag_names, &named) else {
                return Ok(machine);
            };
            if options.dry_run != Some(true) {
                let held = HeldMachines::new(&self.client);
                held.add(&machine);
                held.finish(self.release_reserved(&machine, tag).await)?;
                held.remove(&machine);
            }
            if known.contains(tag) {
                return Err(Error::new(
                    ErrorKind::NoMatchingMachine,
                    format!(
                        "{} is reserved for a machine pool by the tag \"{tag}\"",
                        machine.hostname
                    ),
                )
                .with_operation("machine.allocate"));
            }

            known = self.refresh_reserved_tags(tag).await;
        }
    }

    /// Excludes the machines in maintenance mode up front, because a release would power such a machine off.
    async fn without_maintenance(
        &self,
        options: &AllocateOptions,
    ) -> Result<AllocateOptions, Error> {
        let mut options = options.clone();
        let named = [&options.tags, &options.not_tags]
            .map(|tags| tag_strs(tags.as_ref()))
            .concat();
        if named.contains(&MAINTENANCE_TAG) {
            return Ok(options);
        }

        Self::check_constraints(&options)?;
        match self.client.tags().get(MAINTENANCE_TAG).await {
            Ok(_) => options
                .not_tags
                .get_or_insert_default()
                .push(MAINTENANCE_TAG.to_owned()),
            Err(error) if error.kind() == ErrorKind::NotFound => {}
            Err(error) => return Err(error.with_operation("machine.allocate")),
        }
        Ok(options)
    }

    /// Fails as the allocation would, so that invalid constraints cause no request.
    fn check_constraints(options: &AllocateOptions) -> Result<(), Error> {
        let mut definitions = Self::CALLS.calls.iter().map(|entry| &entry.definition);
        let definition = definitions.find(|definition| definition.function == "post_allocate");
        if let Some((definition, operation)) =
            definition.and_then(|it| Some((it, it.operation.as_ref()?)))
        {
            let mut given = sdk_transport::definition::CallArgs::new();
            given.put("options", options);
            definition.request(operation, given)?;
        }
        Ok(())
    }

    /// Releases a machine that is reserved for a pool. It has only just been allocated, so its disks are untouched.
    pub(super) async fn release_reserved(&self, machine: &Machine, tag: &str) -> Result<(), Error> {
        let comment = format!("reserved for a pool by its tag {tag}");
        let options = ReleaseOptions::new().comment(comment);
        let handle = self.client.machine(&machine.system_id);
        let released = handle
            .release_unless_disks_are_lost(machine, &options)
            .await;
        released.map_err(|error| {
            if error.kind() == ErrorKind::Refused {
                return error;
            }
            error.with_hint(format!(
                "release {}, which was allocated although the tag \"{tag}\" reserves it for a machine pool",
                machine.hostname
            ))
        })
    }

    /// Lists all reservation tags, including `seen`, and caches them for later requests.
    async fn refresh_reserved_tags(&self, seen: &str) -> BTreeSet<String> {
        let all = self.client.tags().list().await.unwrap_or_default();
        let names = all.into_items().into_iter().map(|tag| tag.name);
        let mut tags: BTreeSet<_> = names
            .filter(|name| name.starts_with(RESERVING_TAG))
            .collect();
        tags.insert(seen.to_owned());
        self.client.reserved_tags().lock_tags().clone_from(&tags);
        tags
    }
}

fn is_no_match(error: &Error) -> bool {
    error.kind() == ErrorKind::NoMatchingMachine
}
