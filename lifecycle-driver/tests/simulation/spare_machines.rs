//! The free machines at the start of a history with Palette.

use maas_client::{Client, MachineUpdate};
use testbed::Testbed;

/// Moves the usable machines of the recorded inventory to one resource pool and architecture. Removes those that only slow the run.
pub(crate) async fn gather_spare_machines(testbed: &Testbed, maas: &Client) {
    let region = testbed.region();
    let clusters = testbed.palette().clusters().into_iter();
    let nodes = Vec::from_iter(clusters.flat_map(|it| it.nodes).map(|it| it.system_id));

    let mut machines = region.machines();
    machines.retain(|it| !nodes.contains(&it.system_id));
    for machine in machines {
        if machine.status == "Ready" && machine.cpu_count >= 4 && machine.memory_mib >= 8192 {
            let update = MachineUpdate::new()
                .pool("default")
                .architecture("amd64/generic");
            maas.machine(&machine.system_id)
                .update(&update)
                .await
                .unwrap();
        } else if machine.status != "Deployed" {
            region.remove(&machine.system_id).unwrap();
        }
    }
}
