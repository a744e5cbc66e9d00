//! The MAAS region at the start of a history.

use std::time::Duration;

use maas_client::{AllocateOptions, Client, CreateBlockDevice, CreateMachine, PowerParameters};
use serde_json::json;
use testbed::{Region, Testbed, Timings};

use super::host::{MANUAL_MACHINE, OUR_USER};
use super::steps::{ClockChange, Origin, Start};
use crate::network::start_servers;
use crate::processes::MINUTE;

/// Machines of the recorded inventory, with three power types, three zones and two resource pools.
const MACHINES: [&str; 8] = [
    "node02", "node03", "node09", "node11", "node13", "node14", "node18", "node19",
];

pub(super) async fn start_testbed(seed: u64, start: &Start) -> Testbed {
    let mut timings = Timings::default();
    timings.deploy = Duration::from_secs(150);
    timings.testing = Duration::from_secs(100);
    timings.release = Duration::from_secs(if start.instant_release { 0 } else { 30 });
    timings.quick_erase = Duration::from_secs(60);
    timings.erase = Duration::from_secs(200);

    let time = match start.clock_change {
        None => crate::network::START_TIME,
        Some(ClockChange::Forward) => "2026-03-29T00:30:00Z",
        Some(ClockChange::Back) => "2026-10-25T00:10:00Z",
    };
    let testbed = start_servers(seed, timings, time).await;

    let region = testbed.region();
    for machine in region.machines() {
        let is_used = MACHINES.contains(&&*machine.hostname)
            || start.manual_power && machine.hostname == MANUAL_MACHINE;
        if !is_used {
            region.remove(&machine.system_id).unwrap();
        }
    }
    testbed
}

/// Gives each machine a second data disk, and starts the machines that run before the first `apply`.
pub(super) async fn prepare_machines(region: &Region, maas: &Client, start: &Start) {
    let machines = region.machines();
    for machine in &machines {
        let disk = CreateBlockDevice::new().id_path("/dev/sdc");
        let disks = maas.block_devices(&machine.system_id);
        disks
            .create("sdc", 300_000_000_000, 512, &disk)
            .await
            .unwrap();
        region
            .set_serial(&machine.hostname, &machine.system_id)
            .unwrap();
    }

    for (index, origin) in start.running.iter().enumerate() {
        if *origin == Origin::Enlisted {
            enlist(region, maas, index).await;
        } else {
            region
                .allocate(&machines[index].system_id, OUR_USER, "")
                .unwrap();
            region.deploy(&machines[index].system_id, "jammy").unwrap();
        }
    }
    tokio::time::sleep(5 * MINUTE).await;

    for (machine, origin) in machines.iter().zip(&start.running) {
        if matches!(origin, Origin::VmHost | Origin::ComposedVm) {
            region
                .make_vm_host(&machine.system_id, &machine.hostname)
                .unwrap();
        }
        if *origin == Origin::ComposedVm {
            let options = AllocateOptions::new()
                .pod(&*machine.hostname)
                .storage("root:20,data:50,more:50");
            let vm = maas.machines().allocate(&options).await.unwrap();
            region.deploy(&vm.system_id, "jammy").unwrap();
            tokio::time::sleep(5 * MINUTE).await;
        }
    }
}

async fn enlist(region: &Region, maas: &Client, index: usize) {
    let power = serde_json::from_value::<PowerParameters>(json!({"power_address": "127.0.0.9"}));
    let options = CreateMachine::new()
        .hostname(format!("old{index}"))
        .deployed(true);
    let options = options.power_type("ipmi").power_parameters(power.unwrap());
    let address = format!("52:54:00:aa:00:{index:02}");
    let created = maas
        .machines()
        .create("amd64/generic", [address], &options)
        .await;
    region.set_power(&created.unwrap().system_id, true).unwrap();
}
