//! Clusters whose machines are VM hosts, and clusters of virtual machines that run on them.

use std::time::Duration;

use lifecycle_core::spec::{ClusterDocument, MachineRequirements};
use lifecycle_core::{Severity, Strategy};
use lifecycle_driver::document::read_cluster;
use lifecycle_driver::{ApplyOptions, Change, Problem, WatchOptions};
use maas_client::{CreateBond, LinkMode, LinkOptions};
use testbed::maas::MachineSummary;
use testbed::{Fault, FaultKind};

use crate::support::event_collection::run_with_events;
use crate::support::fake_management_cluster::start_one_worker_cluster_with_paused_clock;
use crate::support::fault_injection::inject_fault;
use crate::support::palette_fixture::{PaletteFixture, start_palette};
use crate::support::real_management_cluster::RealManagementCluster;
use crate::support::request_history::write_summaries;
use crate::support::running_clock::maas_client;
use crate::support::sample_documents::{edge_cluster, small_cluster_api_cluster};
use crate::support::virtual_network::{direct_transport, palette_builder};

fn parse_cluster(text: &str) -> ClusterDocument {
    read_cluster(text)
        .unwrap_or_else(|error| panic!("{error}"))
        .0
}

/// A control plane of three machines that become VM hosts.
fn vm_host_cluster() -> ClusterDocument {
    parse_cluster(
        "\
name: hosts
cluster_profile: {name: maas-infra, version: 1.0.0}
cloud_account: {name: maas-lab, gateway: maas-gateway}
domain: lab.test
vm_hosts: true
control_plane:
  size: 3
  machines: {resource_pool: default, min_cpu: 4, min_memory_mib: 8192}
  rolling_update: contract_first
",
    )
}

/// A control plane of three virtual machines, and one physical worker.
fn guest_cluster() -> ClusterDocument {
    parse_cluster(
        "\
name: guests
cluster_profile: {name: maas-infra, version: 1.0.0}
cloud_account: {name: maas-lab, gateway: maas-gateway}
domain: lab.test
control_plane:
  size: 3
  on_vm_hosts: true
  machines: {resource_pool: default, min_cpu: 1, min_memory_mib: 2048}
workers:
  - name: workers
    size: 1
    machines: {resource_pool: pool-a, min_cpu: 2, min_memory_mib: 2048}
",
    )
}

async fn apply(fixture: &PaletteFixture, document: &ClusterDocument) {
    let applied = run_with_events(fixture.driver.apply(document, &ApplyOptions::new())).await;
    let last = &applied.1[applied.1.len().saturating_sub(20)..];
    applied
        .0
        .unwrap_or_else(|error| panic!("{error}\n{last:#?}"));
}

#[tokio::test(start_paused = true)]
async fn cluster_of_virtual_machines_alone_is_found_in_its_region() {
    let fixture = start_palette().await;
    let mut guests = guest_cluster();
    guests.workers.clear();
    guests.control_plane.size = 1;
    guests.control_plane.allow_workloads = true;
    apply(&fixture, &vm_host_cluster()).await;
    apply(&fixture, &guests).await;

    // With another URL than the cloud account's, only the machines show the region.
    let testbed = &fixture.testbed;
    let url = testbed.maas_url().replace("127.0.0.1", "localhost");
    let maas = maas_client::Client::builder(url)
        .shared_transport(direct_transport(testbed))
        .api_key(testbed.maas_api_key().parse().unwrap())
        .build()
        .unwrap();
    let palette = palette_builder(testbed).api_key(testbed.palette_api_key());
    let driver = lifecycle_driver::Driver::new(maas.clone(), palette.build().unwrap());
    let node = driver.status("guests").await.unwrap().nodes.remove(0);
    let machine = maas.machine(node.system_id.unwrap()).get().await.unwrap();
    assert_eq!(machine.swap_size, None);
}

#[tokio::test(start_paused = true)]
async fn control_plane_runs_on_vm_hosts_of_another_cluster() {
    let fixture = start_palette().await;
    let (hosts, guests) = (vm_host_cluster(), guest_cluster());

    let found = fixture.driver.check(&guests).await;
    let text = found.to_string();
    assert!(
        !found.ok && text.contains(r#"for pool "control-plane": need 3, found 0"#),
        "{text}"
    );
    assert!(text.contains("E_CAPACITY"), "{text}");

    apply(&fixture, &hosts).await;
    let region = fixture.testbed.region();
    let made = region.vm_hosts();
    let made: Vec<_> = made
        .iter()
        .filter(|host| host.name.starts_with("lxd-host-"))
        .collect();
    assert_eq!(made.len(), 3, "{made:?}");

    let found = fixture.driver.check(&guests).await;
    assert!(found.ok, "{found}");
    let preview = fixture.driver.preview(&guests).await.unwrap();
    assert!(preview.feasible, "{preview}");
    apply(&fixture, &guests).await;
    let machines = region.machines();
    let virtual_machines = machines
        .iter()
        .filter(|machine| machine.hostname.starts_with("vm-guests-"));
    let virtual_machines: Vec<_> = virtual_machines.collect();
    assert_eq!(virtual_machines.len(), 3);
    assert!(
        virtual_machines
            .iter()
            .all(|machine| machine.status == "Deployed" && machine.cpu_count == 1)
    );
    // Each host runs one virtual machine.
    let free_cores: Vec<u64> = region
        .vm_hosts()
        .iter()
        .filter(|host| host.name.starts_with("lxd-host-"))
        .map(|host| host.cores)
        .collect();
    let before: Vec<u64> = made.iter().map(|host| host.cores - 1).collect();
    assert_eq!(free_cores, before);

    // Both clusters are up to date.
    for document in [&hosts, &guests] {
        let preview = fixture.driver.preview(document).await.unwrap();
        assert_eq!(
            (preview.changes.as_slice(), preview.warnings.as_slice()),
            (&[][..], &[][..])
        );
        let described = fixture.driver.describe(&document.name).await.unwrap();
        assert_eq!(described.vm_hosts, document.vm_hosts);
        assert_eq!(
            described.control_plane.on_vm_hosts,
            document.control_plane.on_vm_hosts
        );
    }

    // Deleting the hosts first would destroy the guests.
    let preview = fixture.driver.preview_delete("hosts").await.unwrap();
    assert_eq!(preview.blockers[0].code, "E_VM_HOST_IN_USE", "{preview}");
    let refused = fixture.driver.delete("hosts").await.unwrap_err();
    assert_eq!(refused.code(), "E_VM_HOST_IN_USE", "{refused}");
    assert!(refused.to_string().contains("vm-guests-"), "{refused}");

    // Resizing virtual machines replaces them.
    let mut larger = guests.clone();
    larger.control_plane.machines.min_disk_gb = 61;
    let preview = fixture.driver.preview(&larger).await.unwrap();
    assert!(
        preview.changes.iter().any(Change::replaces_nodes),
        "{preview}"
    );

    fixture.driver.delete("guests").await.unwrap();
    let gone = region.machines();
    assert!(
        gone.iter()
            .all(|machine| !machine.hostname.starts_with("vm-guests-"))
    );
    fixture.driver.delete("hosts").await.unwrap();
    assert!(
        region
            .vm_hosts()
            .iter()
            .all(|host| !host.name.starts_with("lxd-host-"))
    );
}

/// Palette and Cluster API would release such a host without warning.
#[tokio::test(start_paused = true)]
async fn update_that_would_release_a_vm_host_with_guests_is_rejected() {
    let fixture = start_palette().await;
    let mut hosts = vm_host_cluster();
    let mut workers = guest_cluster().workers.remove(0);
    (hosts.control_plane.size, workers.size) = (1, 2);
    hosts.control_plane.rolling_update = Strategy::ExpandFirst;
    hosts.workers.push(workers);
    apply(&fixture, &hosts).await;
    let mut guests = guest_cluster();
    guests.workers.clear();
    guests.control_plane.size = 1;
    guests.control_plane.machines.resource_pool = "pool-a".to_owned();
    apply(&fixture, &guests).await;
    let of_guests = |problems: &[Problem]| {
        let found = problems.iter().find(|it| it.code == "E_VM_HOST_IN_USE");
        found.map(ToString::to_string)
    };

    let (mut smaller, mut without) = (hosts.clone(), hosts.clone());
    smaller.workers[0].size = 1;
    without.workers.clear();
    fixture.testbed.history().clear();
    let mut message = String::new();
    for fewer in [&smaller, &without] {
        let preview = fixture.driver.preview(fewer).await.unwrap();
        message = of_guests(&preview.blockers).unwrap_or_else(|| panic!("{preview}"));
        assert!(message.contains("vm-guests-"), "{message}");
        let approved = ApplyOptions::new()
            .approve_repave(true)
            .ignore_blockers(true);
        let refused = fixture.driver.apply(fewer, &approved).await.unwrap_err();
        assert_eq!(refused.code(), "E_VM_HOST_IN_USE", "{refused}");
    }
    // A failed request must not be read as "there are no VM hosts".
    let outage = Fault::new("GET", "/MAAS/api/2.0/vm-hosts/", FaultKind::Refuse);
    let fault = inject_fault(&fixture.testbed, outage);
    let impatient = fixture
        .driver
        .clone()
        .watch(WatchOptions::new().timeout(Duration::from_secs(1)));
    assert!(
        impatient
            .apply(&smaller, &ApplyOptions::new())
            .await
            .is_err()
    );
    assert!(impatient.delete("hosts").await.is_err());
    drop(fault);
    assert_eq!(write_summaries(&fixture.testbed), Vec::<String>::new());

    let mut other_key = hosts.clone();
    other_key.ssh_keys.push(
        "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOMqqnkVzrm0SdG6UOoqKLsabgH5C9okWi0dh2l9GKJl"
            .to_owned(),
    );
    let preview = fixture.driver.preview(&other_key).await.unwrap();
    let warning = of_guests(&preview.warnings).unwrap_or_else(|| panic!("{preview}"));
    assert!(
        warning.contains("waits until their worker VMs are removed"),
        "{warning}"
    );

    let look = fixture.driver.status("hosts").await.unwrap();
    let empty = look
        .pool("workers")
        .find(|node| !message.contains(&node.name));
    smaller.workers[0].remove_first = vec![empty.unwrap().name.clone()];
    apply(&fixture, &smaller).await;
    let guests = fixture.driver.status("guests").await.unwrap();
    assert!(
        guests.nodes.len() == 1 && guests.nodes[0].ready,
        "{guests:?}"
    );
}

#[test]
fn control_plane_cannot_be_both_vm_host_and_guest() {
    let mut both = vm_host_cluster();
    both.control_plane.on_vm_hosts = true;
    let findings = both.check();
    assert_eq!(
        findings[0].path, "/control_plane/on_vm_hosts",
        "{findings:?}"
    );
    assert_eq!(findings[0].severity, Severity::Error);
}

/// The provider creates a bridge on the boot NIC, and supports no other network layout.
#[tokio::test(start_paused = true)]
async fn preflight_reports_that_a_machine_booting_from_a_bond_cannot_host_vms() {
    let fixture = start_palette().await;
    let key = fixture.testbed.maas_api_key().to_owned();
    let maas = maas_client(&fixture.testbed, &key);
    let machine = maas.machines().find("node02").await.unwrap();
    let card = machine.boot_interface.unwrap().id;
    let interfaces = maas.interfaces(&machine.system_id);
    let bond = interfaces.create_bond("bond0", &[card], &CreateBond::new());
    let bond = bond.await.unwrap().id;
    let options = LinkOptions::new().subnet(1);
    let linked = interfaces.link_subnet(bond, LinkMode::Auto, &options);
    linked.await.unwrap();
    let text = fixture.driver.check(&vm_host_cluster()).await.to_string();
    assert!(
        text.contains("node02 is Ready and may be allocated, but cannot be deployed")
            && text.contains("its boot NIC is part of the bond bond0"),
        "{text}"
    );
    let mut without = vm_host_cluster();
    without.vm_hosts = false;
    let text = fixture.driver.check(&without).await.to_string();
    assert!(!text.contains("node02"), "{text}");
}

/// MAAS 4 returns 404 for the VM host endpoints.
#[tokio::test(start_paused = true)]
async fn preflight_reports_maas_without_vm_host_support() {
    let fixture = start_palette().await;
    let missing = FaultKind::Status {
        status: 404,
        retry_after: None,
        body: Some("Unknown API endpoint: /MAAS/api/2.0/vm-hosts/.".to_owned()),
    };
    let _fault = inject_fault(
        &fixture.testbed,
        Fault::new("GET", "/MAAS/api/2.0/vm-hosts/", missing),
    );
    for document in [vm_host_cluster(), guest_cluster()] {
        let text = fixture.driver.check(&document).await.to_string();
        assert!(
            text.contains("VM hosts are not supported after MAAS 3.8"),
            "{text}"
        );
    }
}

/// Uses the real Cluster API controllers, with a fake infrastructure provider.
#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
#[ignore = "needs the programs that `make cluster-api` builds"]
async fn cluster_api_creates_and_deletes_virtual_machines() {
    let management = RealManagementCluster::start().await;
    let region = management.testbed.region();
    let driver = management.driver("virtual");
    let mut hosts = small_cluster_api_cluster("hosts", 1);
    hosts.vm_hosts = true;
    let created = driver.apply(&hosts, &ApplyOptions::new()).await.unwrap();
    assert_eq!(created.look.nodes.len(), 2);
    let mut guests = small_cluster_api_cluster("guests", 2);
    guests.control_plane.on_vm_hosts = true;
    guests.control_plane.machines = MachineRequirements::new("default", 1, 2048);
    let preview = driver.preview(&guests).await.unwrap();
    assert!(
        preview.feasible && preview.warnings.iter().all(|it| it.code != "E_CAPACITY"),
        "{preview}"
    );
    driver.apply(&guests, &ApplyOptions::new()).await.unwrap();
    let is_virtual = |machine: &MachineSummary| machine.hostname.starts_with("vm-");
    let machines = region.machines();
    let made: Vec<_> = machines.iter().filter(|it| is_virtual(it)).collect();
    assert_eq!(made.len(), 1, "{made:#?}");
    assert_eq!(
        (made[0].cpu_count, made[0].status.as_str()),
        (1, "Deployed")
    );
    for same in [&hosts, &guests] {
        let preview = driver.preview(same).await.unwrap();
        assert!(preview.changes.is_empty(), "{preview}");
        assert_eq!(
            driver.describe(&same.name).await.unwrap().vm_hosts,
            same.vm_hosts
        );
    }
    let mut fewer = hosts.clone();
    (fewer.vm_hosts, fewer.control_plane.machines.min_cpu) = (false, 1);
    fewer.workers.clear();
    let preview = driver.preview(&fewer).await.unwrap();
    let is_of_guests = |problem: &Problem| problem.code == "E_VM_HOST_IN_USE";
    assert!(preview.blockers.iter().any(is_of_guests), "{preview}");
    let refused = driver.delete("hosts").await.unwrap_err();
    assert_eq!(refused.code(), "E_VM_HOST_IN_USE", "{refused}");
    driver.delete("guests").await.unwrap();
    driver.delete("hosts").await.unwrap();
    assert!(!region.machines().iter().any(is_virtual));
}

#[tokio::test]
async fn cluster_api_keeps_a_worker_that_hosts_a_running_vm() {
    let (management, _kubernetes, worker) = start_one_worker_cluster_with_paused_clock().await;
    let (driver, region) = (&management.driver, management.testbed.region());
    let system_id = region.machine_named(&worker).unwrap().system_id;
    region.make_vm_host(&system_id, "worker-host").unwrap();
    let host = region
        .vm_hosts()
        .into_iter()
        .find(|it| it.name == "worker-host");
    let guest = region.compose(host.unwrap().id, &[], &[]).unwrap();
    management
        .testbed
        .clock()
        .advance(Duration::from_secs(3600))
        .await;
    region.allocate(&guest.system_id, "admin", "").unwrap();
    region.deploy(&guest.system_id, "").unwrap();

    let (mut scaled_down, mut without_pool) = (edge_cluster(), edge_cluster());
    scaled_down.workers[0].size = 0;
    without_pool.workers.clear();
    let approved = ApplyOptions::new().approve_repave(true);
    for document in [&scaled_down, &without_pool] {
        let preview = driver.preview(document).await.unwrap();
        assert!(!preview.feasible, "{preview}");
        let error = driver.apply(document, &approved).await.unwrap_err();
        assert_eq!(error.code(), lifecycle_driver::VM_HOST_IN_USE, "{error}");
        assert!(error.to_string().contains(&guest.hostname), "{error}");
    }
    assert!(management.objects.lock().unwrap().written.is_empty());

    region.remove(&guest.system_id).unwrap();
    driver.apply(&scaled_down, &approved).await.unwrap();
    assert_eq!(
        driver.status("edge").await.unwrap().pool("workers").count(),
        0
    );
}
