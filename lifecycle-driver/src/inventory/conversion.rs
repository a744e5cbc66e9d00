//! Converts MAAS machines for the engine.

use lifecycle_core::{Machine, MachineStatus, Power};
use maas_client::{NodeStatus, PowerState};

/// Converts a machine for the engine, without its owner.
pub(crate) fn to_engine_machine(machine: &maas_client::Machine) -> Machine {
    let gb = |bytes: u64| u32::try_from(bytes / 1_000_000_000).unwrap_or(u32::MAX);
    let boot = machine.boot_disk.as_ref().map(|disk| disk.id);
    let mut disks: Vec<&maas_client::BlockDevice> =
        machine.physicalblockdevice_set.iter().collect();
    disks.sort_by_key(|disk| Some(disk.id) != boot);

    let zone = machine.zone.as_ref().map(|zone| zone.name.clone());
    let pool = machine.pool.as_ref().map(|pool| pool.name.clone());
    Machine {
        system_id: machine.system_id.clone(),
        hostname: machine.hostname.clone(),
        status: convert_machine_status(machine.status),
        status_since_ms: None,
        locked: machine.locked,
        zone: zone.unwrap_or_default(),
        resource_pool: pool.unwrap_or_default(),
        arch: machine.architecture.clone(),
        cpu: machine.cpu_count,
        mem_mib: u32::try_from(machine.memory).unwrap_or(u32::MAX),
        disk_gb: disks.into_iter().map(|disk| gb(disk.size)).collect(),
        tags: machine.tag_names.clone(),
        power: match machine.power_state {
            PowerState::On => Power::On,
            PowerState::Off => Power::Off,
            PowerState::Error => Power::Error,
            _ => Power::Unknown,
        },
        ..Machine::default()
    }
}

pub(crate) fn convert_machine_status(status: NodeStatus) -> MachineStatus {
    serde_json::from_value(status.name().into()).unwrap_or_default()
}
