//! Plans and applies a machine description on one machine.

use sdk_transport::{
    Error, ErrorKind,
    definition::{ToArg, Value, calls},
    warning::warn,
};
use serde_json::{Map, json};

use super::{
    MachineDescription,
    normalize::normalize,
    omissions::list_omissions,
    seen::ChangeTracker,
    settings::KERNEL_TAG_PREFIX,
    snapshot::Snapshot,
    step::{Difference, Step},
};
use crate::MachineHandle;

/// Maximum number of apply rounds. Needing more means that MAAS accepts a step without applying it.
const MAX_ROUNDS: usize = 3;

/// Maximum number of times that the steps are replanned because another process changed the machine.
const MAX_REPLANS: usize = 20;

/// How a list of steps ended.
enum StepsOutcome {
    Done,
    /// Another process changed the machine, so the remaining steps may no longer apply.
    ConcurrentChange,
    Failed(Error, Option<Box<Step>>),
}

/// Whether the failed request is certain to have changed nothing.
fn had_no_effect(error: &Error) -> bool {
    !matches!(
        error.kind(),
        ErrorKind::OutcomeUnknown | ErrorKind::Timeout | ErrorKind::Transport | ErrorKind::Decode
    )
}

impl MachineHandle {
    /// Computes the result of `plan`.
    pub(super) async fn plan_differences(
        &self,
        description: &MachineDescription,
    ) -> Result<Vec<Difference>, Error> {
        let description =
            &normalize(description).map_err(|error| error.with_operation("machine.plan"))?;
        let snapshot = Snapshot::read(self, description).await?;
        snapshot.warn_about_recreation(description);
        let differences = snapshot.plan_differences(description);
        differences.map_err(|error| error.with_operation("machine.plan"))
    }

    /// Applies the steps that `plan` shows. If a step fails, rolls back the earlier steps.
    pub(super) async fn apply_with_rollback(
        &self,
        description: &MachineDescription,
        done: &mut Vec<String>,
    ) -> Result<(), Error> {
        let description = &normalize(description)?;
        let mut snapshot = Snapshot::read(self, description).await?;
        snapshot.warn_about_recreation(description);
        let before = snapshot.clone();
        let mut seen = ChangeTracker::new(snapshot.machine());
        let mut rounds = 0;
        let mut replans = 0;

        loop {
            let steps = match snapshot.plan_steps(description) {
                Ok(steps) => steps,
                Err(error) => {
                    return Err(self
                        .roll_back_and_report(error, &before, &mut seen, done)
                        .await);
                }
            };
            let Some(step) = steps.first() else {
                return Ok(());
            };

            if rounds == MAX_ROUNDS || replans == MAX_REPLANS {
                let message = format!(
                    "MAAS accepted the step `{}`, but the machine still does not match the description",
                    step.what
                );
                let mut error = Error::new(ErrorKind::ServerError, message);
                if replans > 0 {
                    error =
                        error.with_hint("check whether another process is changing this machine");
                }
                return Err(self
                    .roll_back_and_report(error, &before, &mut seen, done)
                    .await);
            }

            snapshot.record_deletions(&steps);
            match self.run_steps(&mut snapshot, &mut seen, steps, done).await {
                StepsOutcome::Done => rounds += 1,
                StepsOutcome::ConcurrentChange => replans += 1,
                // Another process may just have made the same change.
                StepsOutcome::Failed(error, _)
                    if had_no_effect(&error) && self.has_concurrent_change(&mut seen).await =>
                {
                    replans += 1;
                }
                StepsOutcome::Failed(error, None) if done.is_empty() => return Err(error),
                StepsOutcome::Failed(error, step) => {
                    let step = step.as_deref();
                    if let Some(step) = step
                        && !had_no_effect(&error)
                    {
                        self.attribute_uncertain_step(&snapshot, description, step, &mut seen)
                            .await;
                    }
                    let error = match step {
                        Some(step) => error.with_evidence("failed step", step.what.clone()),
                        None => error,
                    };
                    return Err(self
                        .roll_back_and_report(error, &before, &mut seen, done)
                        .await);
                }
            }

            let mut next = Snapshot::read(self, description).await?;
            seen.detect_external_changes(next.machine());
            next.inherit_deletions(snapshot);
            snapshot = next;
        }
    }

    /// Runs the steps until another process changes the machine, which is read again before each step.
    async fn run_steps(
        &self,
        snapshot: &mut Snapshot,
        seen: &mut ChangeTracker,
        steps: Vec<Step>,
        done: &mut Vec<String>,
    ) -> StepsOutcome {
        for step in steps {
            match self.get().await {
                Ok(now) if seen.detect_external_changes(&now) => {
                    return StepsOutcome::ConcurrentChange;
                }
                Ok(now) => snapshot.refresh_interfaces(&now),
                Err(error) => return StepsOutcome::Failed(error, None),
            }
            match snapshot.execute_step(&self.client, &step).await {
                Ok(written) => seen.record_write(written),
                Err(error) => return StepsOutcome::Failed(error, Some(Box::new(step))),
            }
            done.push(step.what);
        }
        StepsOutcome::Done
    }

    async fn has_concurrent_change(&self, seen: &mut ChangeTracker) -> bool {
        self.get()
            .await
            .is_ok_and(|now| seen.detect_external_changes(&now))
    }

    /// Treats anything that a step with an unknown outcome may have changed as changed by this call.
    async fn attribute_uncertain_step(
        &self,
        snapshot: &Snapshot,
        description: &MachineDescription,
        step: &Step,
        seen: &mut ChangeTracker,
    ) {
        if let Ok(now) = Snapshot::read(self, description).await {
            let components = snapshot.affected_components(step).into_iter();
            seen.record_uncertain_write(
                components.chain(now.affected_components(step)),
                now.machine(),
            );
        }
    }

    /// Rolls back the applied steps, except where another process has made changes since, and reports what remains.
    async fn roll_back_and_report(
        &self,
        error: Error,
        before: &Snapshot,
        seen: &mut ChangeTracker,
        done: &[String],
    ) -> Error {
        if done.is_empty() && had_no_effect(&error) {
            return error.with_details(json!({ "done": done, "put_back": [], "different": [] }));
        }

        let mut put_back = Vec::new();
        let different = self.roll_back(before, seen, &mut put_back).await;

        let names = |different: &[Difference]| {
            let names: Vec<_> = different
                .iter()
                .map(|difference| difference.name.as_str())
                .collect();
            names.join(", ")
        };
        let state = match &different {
            Ok((own, external_changes)) if own.is_empty() && external_changes.is_empty() => {
                "the previous configuration was restored".to_owned()
            }
            Ok((own, external_changes)) if own.is_empty() => format!(
                "the previous configuration was restored, except for changes by another process: {}",
                names(external_changes)
            ),
            Ok((own, _)) => format!("incomplete, could not restore {}", names(own)),
            Err(_) => format!(
                "failed; steps already applied: {}",
                if done.is_empty() {
                    "none confirmed".to_owned()
                } else {
                    done.join(", ")
                }
            ),
        };

        let (own, external_changes) = different.unwrap_or_default();
        let different: Vec<Value> = own
            .iter()
            .chain(&external_changes)
            .map(|difference| json!(difference))
            .collect();
        error
            .with_evidence("rollback", state)
            .with_details(json!({ "done": done, "put_back": put_back, "different": different }))
    }

    /// Rolls back, and returns the remaining differences: those made by this call, and those made by other processes.
    async fn roll_back(
        &self,
        before: &Snapshot,
        seen: &mut ChangeTracker,
        done: &mut Vec<String>,
    ) -> Result<(Vec<Difference>, Vec<Difference>), Error> {
        let original = before.rollback_description();
        let mut is_over = false;
        let mut rounds = 0;
        loop {
            let mut now = Snapshot::read(self, &original).await?;
            seen.detect_external_changes(now.machine());
            now.restore_device_tags_of(before);
            let wanted = before.rollback_description_preserving(&now, seen.external_changes());
            if is_over || rounds == MAX_REPLANS {
                let own = now.plan_differences(&wanted)?;
                let mut external_changes = now.plan_differences(&original).unwrap_or_default();
                external_changes
                    .retain(|difference| own.iter().all(|own| own.name != difference.name));
                return Ok((own, external_changes));
            }
            let steps = now.plan_steps(&wanted)?;
            let ended = self.run_steps(&mut now, seen, steps, done).await;
            is_over = !matches!(ended, StepsOutcome::ConcurrentChange);
            rounds += 1;
        }
    }
}

#[calls(noun = "machine", part = "description")]
impl MachineHandle {
    /// Compares the machine with a configuration, without changing anything. Returns the differences, with the steps that
    /// [`MachineHandle::apply`] would run.
    ///
    /// Deployment wipes the start of every disk that MAAS knows, including disks that the description omits. Storage
    /// differences list those disks in `wiped_disks`. They also list, in `found_by_name`, the disks that are matched
    /// only by name, with a stable identifier to use instead.
    ///
    /// # Errors
    /// [`InvalidInput`](ErrorKind::InvalidInput) if the description does not match the hardware, MAAS would reject it,
    /// or it would destroy something that it does not mention. [`StateConflict`](ErrorKind::StateConflict) if disks or
    /// interfaces differ but cannot be changed in the machine's current status.
    pub async fn plan(&self, description: &MachineDescription) -> Result<Vec<Difference>, Error> {
        let differences = self.plan_differences(description).await?;
        let found_by_name = differences
            .iter()
            .flat_map(|difference| &difference.found_by_name);
        found_by_name.for_each(|disk| warn(disk));
        Ok(differences)
    }

    /// Applies a configuration to the machine. Requires admin permissions.
    ///
    /// Runs the steps that [`MachineHandle::plan`] shows and returns them. The list is empty if the machine is up to
    /// date. Disks can be changed only while the machine is Ready. Filesystems and interfaces can also be changed while
    /// it is Allocated.
    ///
    /// The machine is read again before each step. If another process has changed it, the remaining steps are
    /// replanned.
    ///
    /// # Errors
    /// The errors of [`MachineHandle::plan`], before anything is changed, or the error of a failed step. If a step
    /// fails, earlier changes are rolled back, except on disks, interfaces or settings that another process has since
    /// changed. In the error details, `done`, `put_back` and `different` show what was applied, what was rolled back
    /// and what still differs.
    pub async fn apply(&self, description: &MachineDescription) -> Result<Vec<String>, Error> {
        let mut steps = Vec::new();
        let ended = self.apply_with_rollback(description, &mut steps).await;
        ended.map_err(|error| error.with_operation("machine.apply"))?;
        Ok(steps)
    }

    /// Exports the machine's configuration as a description that [`MachineHandle::apply`] accepts.
    ///
    /// The description uses names, tags and CIDRs instead of IDs. It is complete, so it sets `only`. Power parameters
    /// are omitted because they are secret. Remove `hostname` to apply it to other machines with the same hardware. A
    /// warning lists everything that the description omits.
    ///
    /// # Errors
    /// The same errors as [`MachineHandle::get`].
    pub async fn describe(&self) -> Result<Map<String, Value>, Error> {
        let description = self.description().await?;
        match description.give() {
            Some(Value::Object(mut fields)) => {
                // Keep an empty tag list, because the description is complete.
                let tags = fields.get("tags").cloned();
                fields.values_mut().for_each(remove_empty_values);
                fields.retain(|_, value| !value.is_null() && *value != json!([]));
                fields.extend(tags.map(|tags| ("tags".to_owned(), tags)));
                Ok(fields)
            }
            _ => Ok(Map::new()),
        }
    }

    /// Returns the machine's current configuration, as [`MachineHandle::describe`] does, but as a typed
    /// [`MachineDescription`].
    ///
    /// # Errors
    /// The same errors as [`MachineHandle::get`].
    #[rust_only]
    pub async fn description(&self) -> Result<MachineDescription, Error> {
        let snapshot = Snapshot::read_full(self).await?;
        let omitted = list_omissions(snapshot.machine());
        if !omitted.is_empty() {
            let hostname = &snapshot.machine().hostname;
            warn(&format!(
                "the description of {hostname} omits {}",
                omitted.join(", ")
            ));
        }

        let mut description = snapshot.to_portable_description();
        let tags = description.tags.get_or_insert_default();
        // The tag's name is meaningless, and another region would not have its kernel options.
        if let Some(place) = tags
            .iter()
            .position(|tag| tag.starts_with(KERNEL_TAG_PREFIX))
        {
            let tag = self.client.tags().get(&tags.remove(place)).await?;
            description.kernel_opts = Some(tag.kernel_opts);
        }
        if !tags.is_empty() {
            let known = self.client.tags().list().await?.complete()?;
            let with_options = known.into_iter().filter(|tag| !tag.kernel_opts.is_empty());
            let of_machine = with_options.filter(|tag| tags.contains(&tag.name));
            let options = of_machine.map(|tag| (tag.name, tag.kernel_opts));
            description.tag_kernel_opts = options.collect();
        }
        Ok(description)
    }
}

/// Removes nulls, empty strings, empty collections and `false`.
fn remove_empty_values(value: &mut Value) {
    let has_content = |value: &Value| match value {
        Value::Null | Value::Bool(false) => false,
        Value::String(text) => !text.is_empty(),
        Value::Array(values) => !values.is_empty(),
        Value::Object(fields) => !fields.is_empty(),
        _ => true,
    };
    match value {
        Value::Object(fields) => {
            fields.values_mut().for_each(remove_empty_values);
            // If one of these flags is omitted, `apply` keeps its value, so `false` has a meaning.
            fields.retain(|name, value| {
                has_content(value)
                    || ["accept_ra", "stp"].contains(&name.as_str()) && value.is_boolean()
            });
        }
        Value::Array(values) => values.iter_mut().for_each(remove_empty_values),
        _ => {}
    }
}
