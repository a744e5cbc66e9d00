//! The mark that identifies the machines of one deployment call.

use crate::compatibility::Feature;
use crate::url_batches;
use std::collections::{BTreeMap, HashMap};

use base64::{Engine, engine::general_purpose::URL_SAFE_NO_PAD};
use ring::rand::{SecureRandom as _, SystemRandom};
use sdk_transport::{Error, ErrorKind};

use super::{Machine, MachineFilter, Machines};

/// The annotation that identifies an operation's machines when the caller sets a custom agent name.
pub(super) const OPERATION_ANNOTATION: &str = "palette-maas.operation";

pub(super) struct OwnerMark {
    machines: Machines,
    /// MAAS clears it whenever a machine is released.
    pub(super) agent_name: String,
    /// The annotation that marks the machines, if other callers may use the same agent name.
    pub(super) operation_id: Option<String>,
}

impl OwnerMark {
    pub(super) async fn new(machines: &Machines, agent_name: Option<&str>) -> Result<Self, Error> {
        let own = unique_name()?;
        let (agent_name, operation_id) = match agent_name {
            // MAAS before 3.0 has no workload annotations, so only the agent name identifies the machines.
            Some(name) => {
                let can_annotate = machines
                    .client
                    .has_feature(Feature::WorkloadAnnotations)
                    .await?;
                (name.to_owned(), can_annotate.then_some(own))
            }
            None => (own, None),
        };
        Ok(Self {
            machines: machines.clone(),
            agent_name,
            operation_id,
        })
    }

    /// Annotates a machine with its operation, if the agent name does not identify it.
    pub(super) async fn annotate(&self, machine: &Machine) -> Result<(), Error> {
        let Some(operation_id) = &self.operation_id else {
            return Ok(());
        };
        let handle = self.machines.client.machine(&machine.system_id);
        let annotation = BTreeMap::from([(OPERATION_ANNOTATION.to_owned(), operation_id.clone())]);
        handle.set_workload_annotations(&annotation).await.map(drop)
    }

    /// Returns the current state of the machines that this operation still owns, by system ID.
    ///
    /// `deploy` and `release` have no preconditions in MAAS, and processes often share a user. Releasing a machine
    /// clears its agent name and annotation, so its next owner is not mistaken for this operation.
    pub(super) async fn owned_machines(
        &self,
        system_ids: &[String],
    ) -> Result<HashMap<String, Machine>, Error> {
        let mut owned_machines = HashMap::new();
        for ids in url_batches(system_ids) {
            let machines = self.list_by_agent_name(ids).await?.into_iter();
            let annotated = machines
                .filter(|machine| self.operation_id.is_none() || self.has_own_annotation(machine));
            owned_machines.extend(annotated.map(|machine| (machine.system_id.clone(), machine)));
        }
        Ok(owned_machines)
    }

    /// Returns the current state of the machine, if this operation still owns it.
    pub(super) async fn get_if_owned(&self, machine: &Machine) -> Result<Option<Machine>, Error> {
        let ids = std::slice::from_ref(&machine.system_id);
        Ok(self.owned_machines(ids).await?.remove(&machine.system_id))
    }

    pub(super) async fn list_by_agent_name(
        &self,
        system_ids: &[String],
    ) -> Result<Vec<Machine>, Error> {
        let some = MachineFilter::new()
            .system_id(system_ids)
            .agent_name(&self.agent_name);
        self.machines.list(&some).await?.complete()
    }

    fn has_own_annotation(&self, machine: &Machine) -> bool {
        machine.workload_annotations.get(OPERATION_ANNOTATION) == self.operation_id.as_ref()
    }

    /// Whether another operation with the same agent name has annotated the machine as its own.
    pub(super) fn belongs_to_other_operation(&self, machine: &Machine) -> bool {
        let annotation = machine.workload_annotations.get(OPERATION_ANNOTATION);
        annotation.is_some() && annotation != self.operation_id.as_ref()
    }
}

/// Generates a unique operation name. Uses OS randomness, so that a forked process cannot repeat its parent's names.
fn unique_name() -> Result<String, Error> {
    let mut bytes = [0; 12];
    let drawn = SystemRandom::new().fill(&mut bytes);
    drawn.map_err(|_| {
        Error::new(
            ErrorKind::Internal,
            "the system's random number generator failed",
        )
    })?;
    Ok(format!("palette-maas-{}", URL_SAFE_NO_PAD.encode(bytes)))
}
