//! What machines of a pool are made from.

use std::ops::Deref;

use lifecycle_core::spec::MachinePool;
use maas_client::{DeployOptions, Machine};
use serde_json::{Value, json};

/// A pool of the document, with what machines need that it does not say itself.
#[derive(Clone)]
pub(super) struct Template {
    pub(super) pool: MachinePool,
    /// The text, not the name of its file.
    pub(super) user_data: Option<String>,
    pub(super) revision: String,
    /// The tag of the pool's own machines, if they stay the same.
    pub(super) member: Option<String>,
}

impl Deref for Template {
    type Target = MachinePool;

    fn deref(&self) -> &MachinePool {
        &self.pool
    }
}

impl Template {
    pub(super) fn deployment(&self) -> DeployOptions {
        match &self.user_data {
            Some(text) => deployment(self).user_data(text.as_str()),
            None => deployment(self),
        }
    }
}

/// What MAAS is told of a pool. Free machines are checked against the same.
pub(super) fn deployment(pool: &MachinePool) -> DeployOptions {
    let mut options = DeployOptions::new().distro_series(&pool.image);
    if pool.in_memory {
        options = options.ephemeral(true);
    }
    options
}

/// The way back from [`deployment`]: the fields of a pool, as far as a machine shows them.
pub(super) fn deployed_with(machine: &Machine) -> Value {
    json!({
        "image": format!("{}/{}", machine.osystem, machine.distro_series),
        "in_memory": machine.ephemeral_deploy,
    })
}
