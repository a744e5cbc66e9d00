//! The steps that bring a machine in line with its description. Each step is one API call.

use sdk_transport::definition::model;

use super::{network, storage};
use crate::MachineUpdate;

/// One difference between a machine and its description.
#[model(key = "name")]
pub struct Difference {
    /// The name of the setting, storage device or interface that differs.
    pub name: String,
    /// The current value, or `None` if the item does not exist.
    pub present: Option<String>,
    /// The desired value, or `None` if the item should be removed.
    pub wanted: Option<String>,
    /// The steps that resolve the difference, in order.
    pub steps: Vec<String>,
    /// For a storage difference, the disks that the next deployment wipes the start of. This includes every disk that
    /// MAAS knows, even if the description omits it.
    pub wiped_disks: Vec<String>,
    /// For a storage difference, the disks that are matched only by name, each with a stable identifier to use instead.
    /// Disk names can change at the next commissioning.
    pub found_by_name: Vec<String>,
}

impl Difference {
    pub(super) fn new(
        name: impl Into<String>,
        present: Option<String>,
        wanted: Option<String>,
    ) -> Self {
        Self {
            name: name.into(),
            present,
            wanted,
            ..Self::default()
        }
    }
}

/// One API call in a plan.
#[derive(Clone, Debug)]
pub(super) struct Step {
    /// A description of the step.
    pub(super) what: String,
    pub(super) action: Action,
    /// The differences that it resolves. One difference can take several steps.
    pub(super) differences: Vec<Difference>,
}

#[derive(Clone, Debug)]
pub(super) enum Action {
    Update(Box<MachineUpdate>),
    CreateTag {
        name: String,
        kernel_opts: Option<String>,
    },
    AddTag(String),
    RemoveTag(String),
    /// A change to the named storage device.
    Device(String, storage::Action),
    /// A change to the named interface.
    Interface(String, network::Action),
}

/// Returns the differences that the steps resolve, without duplicates.
pub(super) fn collect_differences(
    steps: Vec<Step>,
    wiped_disks: &[String],
    found_by_name: &[String],
) -> Vec<Difference> {
    let mut differences: Vec<Difference> = Vec::new();
    for step in steps {
        let of_device = matches!(step.action, Action::Device(..));
        for mut change in step.differences {
            change.steps = vec![step.what.clone()];
            match differences
                .iter_mut()
                .find(|known| known.name == change.name)
            {
                Some(known) => {
                    known.wanted = change.wanted;
                    known.steps.append(&mut change.steps);
                }
                None => {
                    if of_device {
                        change.wiped_disks = wiped_disks.to_vec();
                        change.found_by_name = found_by_name.to_vec();
                    }
                    differences.push(change);
                }
            }
        }
    }
    differences
}
