//! VMs that MAAS has never commissioned. A release deletes them, or makes them New.

use lifecycle_driver::pools::PoolsDocument;
use maas_client::{AllocateOptions, ComposeOptions, DeployOptions, Machine, NodeStatus};

use super::fixture::{DataPool, assert_contains, named};
use crate::support::pools_fixture::lab_document;

const DISKS: &str = "root:20,data:50";
const SAME_MACHINE: &str = "rolling_update: contract_first, same_machine: true";

#[derive(Clone, Copy)]
enum Composed {
    ForAllocation,
    WithoutCommissioning,
}

async fn deploy_vm(how: Composed) -> (DataPool, Machine) {
    let pool = DataPool::empty().await;
    let deploy = DeployOptions::new().distro_series("jammy").wait(true);
    pool.handle("node09")
        .deploy(&deploy.clone().register_vmhost(true))
        .await
        .unwrap();

    let system_id = match how {
        Composed::ForAllocation => {
            let options = AllocateOptions::new().pod("node09").storage(DISKS);
            pool.maas
                .machines()
                .allocate(&options)
                .await
                .unwrap()
                .system_id
        }
        Composed::WithoutCommissioning => {
            let hosts = pool.maas.vm_hosts().list().await.unwrap();
            let host = hosts.iter().find(|it| it.name == "node09").unwrap();
            let options = ComposeOptions::new()
                .storage(DISKS)
                .extra("skip_commissioning", "true");
            pool.maas
                .vm_hosts()
                .compose(host.id, &options)
                .await
                .unwrap()
                .system_id
                .unwrap()
        }
    };
    let vm = pool.maas.machine(system_id).deploy(&deploy).await.unwrap();
    (pool, vm)
}

fn document(vm: &Machine, series: &str, fields: &str) -> PoolsDocument {
    let resource_pool = &vm.pool.as_ref().unwrap().name;
    lab_document(
        1,
        series,
        &format!("machines: {{resource_pool: {resource_pool}}}, {fields}"),
    )
}

#[tokio::test(start_paused = true)]
async fn vm_that_must_return_is_not_updated_but_can_be_released() {
    for (how, released) in [
        (Composed::ForAllocation, None),
        (Composed::WithoutCommissioning, Some(NodeStatus::New)),
    ] {
        let (pool, vm) = deploy_vm(how).await;
        let driver = pool.new_driver();
        let adopted = driver
            .adopt(&document(&vm, "jammy", SAME_MACHINE), &named(&vm.hostname))
            .await;
        assert_contains(adopted.unwrap(), "W_UPDATE_BLOCKED");

        let error = driver
            .apply(&document(&vm, "noble", SAME_MACHINE))
            .await
            .unwrap_err();
        assert_eq!(error.code(), "E_NOT_RELEASABLE", "{error}");
        assert_eq!(pool.count_requests("release"), 0);

        driver.delete("lab").await.unwrap();
        let now = pool.maas.machine(&vm.system_id).get().await;
        assert_eq!(now.ok().map(|it| it.status), released);
    }
}

#[tokio::test(start_paused = true)]
async fn vm_with_a_kept_disk_is_never_released() {
    let (pool, vm) = deploy_vm(Composed::ForAllocation).await;
    let fields = format!(
        "{SAME_MACHINE}, keep_disks: [{}]",
        vm.physicalblockdevice_set[1].name
    );
    let driver = pool.new_driver();
    driver
        .adopt(&document(&vm, "jammy", &fields), &named(&vm.hostname))
        .await
        .unwrap();

    let error = driver.delete("lab").await.unwrap_err();
    assert_eq!(error.code(), "E_NOT_RELEASABLE", "{error}");
    assert_eq!(pool.count_requests("release"), 0);
}
