//! Plans and applies one machine description on many machines.

use futures_util::future::join_all;
use sdk_transport::{
    Error, Suggestion,
    definition::{CallArgs, Value, calls, find, model, resolve},
    message,
};
use serde_json::Map;

use super::{Difference, MachineDescription};
use crate::{Client, Machine, MachineFilter, Machines};

/// The result of applying a description to one machine.
#[model(key = "system_id")]
pub struct Applied {
    /// The system ID of the machine.
    pub system_id: String,
    /// The hostname of the machine that the description was applied to.
    pub hostname: String,
    /// The steps that were run, in order. Empty if the machine was up to date.
    pub steps: Vec<String>,
    /// The error code, if applying the description failed.
    pub code: Option<String>,
    /// The error message, if the operation failed for this machine.
    pub message: Option<String>,
}

/// The changes that applying a description would make to one machine.
#[model(key = "system_id")]
pub struct Planned {
    /// The system ID of the machine.
    pub system_id: String,
    /// The hostname of the machine that the plan is for.
    pub hostname: String,
    /// The differences from the description. Empty if the machine is up to date.
    pub differences: Vec<Difference>,
    /// The error code, if the description cannot be applied to this machine.
    pub code: Option<String>,
    /// The error message, if the description cannot be applied to this machine.
    pub message: Option<String>,
}

/// Parses a description, and resolves its VLAN names as the calls for one machine do.
async fn parse_description(
    client: &Client,
    description: &Map<String, Value>,
) -> Result<MachineDescription, Error> {
    let mut description = description.clone();
    let sections: Map<String, Value> = ["interfaces", "vlans"]
        .into_iter()
        .filter_map(|section| description.remove_entry(section))
        .collect();

    let (_, plan) = find::<Client>("MachineHandle.plan")?;
    let mut sections = CallArgs::from(sections);
    Box::pin(resolve(client, &plan.definition, &mut sections)).await?;
    description.extend(sections.values().clone());

    serde_json::from_value(description.into())
        .map_err(|error| Error::invalid_input(format!("invalid `description`: {error}")))
}

/// Requires a filter, so that a forgotten one cannot change every machine in the region.
fn require_filter(machines: &MachineFilter) -> Result<(), Error> {
    if *machines != MachineFilter::default() {
        return Ok(());
    }
    Err(Error::invalid_input("no filter selects the machines to apply the description to").with_hint(
        message!["select machines by `pool`, `tags` or `hostname` (`status: Ready` selects all free machines), and preview the changes with ", Suggestion::Method("plan_each")],
    ))
}

#[calls(noun = "machine", part = "apply_each")]
impl Machines {
    /// Previews the changes that [`Machines::apply_each`] would make. Does not change anything.
    ///
    /// # Errors
    /// The same errors as [`Machines::list`]. An error for a single machine is reported in that machine's result.
    pub async fn plan_each(
        &self,
        machines: &MachineFilter,
        #[wire("description")] description: &Map<String, Value>,
    ) -> Result<Vec<Planned>, Error> {
        let description = &parse_description(&self.client, description).await?;
        let found = self.list(machines).await?.complete()?;
        let one = |machine: Machine| async move {
            let planned = self
                .client
                .machine(&machine.system_id)
                .plan_differences(description)
                .await;
            let error = planned.as_ref().err();
            Planned {
                code: error.map(|error| error.code().to_owned()),
                message: error.map(ToString::to_string),
                differences: planned.unwrap_or_default(),
                system_id: machine.system_id,
                hostname: machine.hostname,
                ..Planned::default()
            }
        };
        Ok(join_all(found.into_iter().map(one)).await)
    }

    /// Applies a description to each machine that matches the filter. Each machine succeeds or fails independently.
    ///
    /// The filter is required. To select every machine, pass `ANY` for a condition, or an empty `not_tags`.
    ///
    /// # Errors
    /// [`InvalidInput`](crate::ErrorKind::InvalidInput) if the filter is empty,
    /// or the errors of [`Machines::list`]. An error for a single machine is reported in that machine's result.
    pub async fn apply_each(
        &self,
        machines: &MachineFilter,
        #[wire("description")] description: &Map<String, Value>,
    ) -> Result<Vec<Applied>, Error> {
        let named = |error: Error| error.with_operation("machine.apply_each");
        let description = &parse_description(&self.client, description)
            .await
            .map_err(named)?;
        require_filter(machines).map_err(named)?;
        let found = self.list(machines).await?.complete()?;
        let one = |machine: Machine| async move {
            let mut steps = Vec::new();
            let handle = self.client.machine(&machine.system_id);
            let error = handle
                .apply_with_rollback(description, &mut steps)
                .await
                .err();
            Applied {
                system_id: machine.system_id,
                hostname: machine.hostname,
                steps,
                code: error.as_ref().map(|error| error.code().to_owned()),
                message: error.map(|error| error.to_string()),
                ..Applied::default()
            }
        };
        Ok(join_all(found.into_iter().map(one)).await)
    }
}
