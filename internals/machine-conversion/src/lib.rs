//! Converts MAAS machines for the engine. Neither the engine nor the MAAS client depends on the other.
//!
//! Cargo cannot add a dependency for a pair of features, so this crate is empty without its feature `maas`.
#![cfg(feature = "maas")]

use lifecycle_core::{Machine, MachineStatus, Power};
use maas_client::{NodeStatus, PowerState};

/// Converts a machine of the MAAS client to the engine's input.
///
/// MAAS does not know which node uses the machine, so set `owner` on each machine that you have allocated.
#[must_use]
pub fn machine_from_maas(machine: &maas_client::Machine) -> Machine {
    let gb = |bytes: u64| u32::try_from(bytes / 1_000_000_000).unwrap_or(u32::MAX);
    let boot = machine.boot_disk.as_ref().map(|disk| disk.id);
    let mut disks: Vec<&maas_client::BlockDevice> =
        machine.physicalblockdevice_set.iter().collect();
    disks.sort_by_key(|disk| Some(disk.id) != boot);

    let zone = machine.zone.as_ref().map(|zone| zone.name.clone());
    let pool = machine.pool.as_ref().map(|pool| pool.name.clone());
    let mut converted = Machine::default();
    converted.system_id = machine.system_id.clone();
    converted.hostname = machine.hostname.clone();
    converted.status = convert_machine_status(machine.status);
    converted.locked = machine.locked;
    converted.zone = zone.unwrap_or_default();
    converted.resource_pool = pool.unwrap_or_default();
    converted.arch = machine.architecture.clone();
    converted.cpu = machine.cpu_count;
    converted.mem_mib = u32::try_from(machine.memory).unwrap_or(u32::MAX);
    converted.disk_gb = disks.into_iter().map(|disk| gb(disk.size)).collect();
    converted.tags = machine.tag_names.clone();
    converted.power = match machine.power_state {
        PowerState::On => Power::On,
        PowerState::Off => Power::Off,
        PowerState::Error => Power::Error,
        _ => Power::Unknown,
    };
    converted
}

/// Converts a status of the MAAS client to that of the engine.
#[must_use]
pub fn convert_machine_status(status: NodeStatus) -> MachineStatus {
    serde_json::from_value(status.name().into()).unwrap_or_default()
}
