//! Tests `ensure`: machine matching, updates and permissions.

use maas_client::{
    AllocateOptions, Client, CreateMachine, DeployOptions, EnsureMachine, ErrorKind, Machine,
    MachineFilter, NodeStatus, PowerParameters, WaitOptions,
};
use testbed::{Fault, FaultKind};

use crate::operations::{client_with_key, start_testbed};

fn guest_vm_options(number: u32) -> EnsureMachine {
    let name = format!("guest{number}");
    EnsureMachine::new()
        .architecture("amd64")
        .mac_addresses([format!("52:54:00:ab:00:0{number}")])
        .hostname(&name)
        .power_type("virsh")
        .power_parameters(
            PowerParameters::new()
                .with("power_address", "qemu+ssh://ubuntu@10.250.0.98/system")
                .with("power_id", name),
        )
}

#[tokio::test(start_paused = true)]
async fn machines_sharing_a_bmc_are_distinguished() {
    let (testbed, maas) = start_testbed().await;
    let (machines, wait) = (maas.machines(), WaitOptions::new());
    let first = machines.ensure(&guest_vm_options(1), &wait).await.unwrap();
    let second = machines.ensure(&guest_vm_options(2), &wait).await.unwrap();
    assert_ne!(first.system_id, second.system_id);
    assert_eq!(
        (second.hostname.as_str(), second.unchanged),
        ("guest2", false)
    );
    // If the MAC address is unknown, the BMC address and `power_id` identify the machine.
    let mut other_mac = guest_vm_options(2);
    other_mac.mac_addresses = vec!["52:54:00:ab:00:99".to_owned()];
    let same = machines.ensure(&other_mac, &wait).await.unwrap();
    assert_eq!((&same.system_id, same.unchanged), (&second.system_id, true));
    let mut both = guest_vm_options(1);
    both.mac_addresses
        .append(&mut guest_vm_options(2).mac_addresses);
    let error = machines.ensure(&both, &wait).await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::InvalidInput);
    assert!(error.message().contains("guest1, guest2"), "{error}");
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn ensure_updates_hostname_and_power_settings() {
    let (testbed, maas) = start_testbed().await;
    let (machines, wait) = (maas.machines(), WaitOptions::new());
    let made = machines.ensure(&guest_vm_options(1), &wait).await.unwrap();
    let corrected = guest_vm_options(1)
        .hostname("db1")
        .power_type("ipmi")
        .power_parameters(PowerParameters::new().with("power_address", "10.250.0.7"));
    let now = machines.ensure(&corrected, &wait).await.unwrap();
    assert_eq!(now.system_id, made.system_id);
    assert_eq!(
        (
            now.hostname.as_str(),
            now.power_type.as_str(),
            now.unchanged
        ),
        ("db1", "ipmi", false)
    );
    let power = maas.machine(&now).power_parameters().await.unwrap();
    assert_eq!(power.expose("power_address"), Some("10.250.0.7"));
    assert!(machines.ensure(&corrected, &wait).await.unwrap().unchanged);
    let taken = corrected.hostname("node01");
    let error = machines.ensure(&taken, &wait).await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::AlreadyExists, "{error}");
    assert!(
        error
            .to_string()
            .contains("failed step: update hostname of db1"),
        "{error}"
    );
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn ipmi_machine_is_enlisted_without_mac_addresses() {
    let (testbed, maas) = start_testbed().await;
    let power = PowerParameters::new().with("power_address", "10.250.0.12");
    let wanted = EnsureMachine::new()
        .architecture("amd64")
        .hostname("label-only")
        .power_type("ipmi")
        .power_parameters(power);
    let wait = WaitOptions::new();
    let machine = maas.machines().ensure(&wanted, &wait).await.unwrap();
    assert_eq!(machine.status, NodeStatus::Ready);
    assert!(
        maas.machines()
            .ensure(&wanted, &wait)
            .await
            .unwrap()
            .unchanged
    );
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn non_admin_ensure_fails_before_making_changes() {
    let (testbed, maas) = start_testbed().await;
    let user = client_with_key(&testbed, testbed.maas_user_api_key());
    let wait = WaitOptions::new();
    let error = user
        .machines()
        .ensure(&guest_vm_options(1), &wait)
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::Forbidden, "{error}");
    assert!(maas.machines().find("guest1").await.is_err());
    let made = maas
        .machines()
        .ensure(&guest_vm_options(1), &wait)
        .await
        .unwrap();
    let there = user
        .machines()
        .ensure(&guest_vm_options(1), &wait)
        .await
        .unwrap();
    assert_eq!((&there.system_id, there.unchanged), (&made.system_id, true));
    let renamed = guest_vm_options(1).hostname("other");
    let error = user.machines().ensure(&renamed, &wait).await.unwrap_err();
    assert!(
        error.message().contains("update the machine's hostname"),
        "{error}"
    );
    testbed.stop().await;
}

/// A machine that is identified only by its BMC address.
fn machine_with_bmc(address: &str) -> EnsureMachine {
    EnsureMachine::new()
        .architecture("amd64")
        .power_type("ipmi")
        .power_parameters(PowerParameters::new().with("power_address", address))
}

async fn deploy_and_wait(maas: &Client, machine: &Machine) -> Machine {
    let handle = maas.machine(machine);
    handle.deploy(&DeployOptions::new()).await.unwrap();
    handle.wait_deployed(&WaitOptions::new()).await.unwrap()
}

#[tokio::test(start_paused = true)]
async fn deployed_machine_is_found_by_equivalent_bmc_address() {
    let (testbed, maas) = start_testbed().await;
    let (machines, wait) = (maas.machines(), WaitOptions::new());
    for (as_added, as_listed) in [
        ("2001:db8::a1", "2001:DB8::A1"),
        ("2001:db8::b1", "2001:0db8:0:0:0:0:0:00b1"),
        ("2001:db8::c1", "https://[2001:db8::c1]:443/redfish/v1"),
        ("10.250.13.4", "10.250.13.4 "),
        ("bmc5.lab.test", "BMC5.lab.test."),
    ] {
        let there = machines
            .ensure(&machine_with_bmc(as_added), &wait)
            .await
            .unwrap();
        let in_use = deploy_and_wait(&maas, &there).await;
        testbed.history().clear();
        let again = machines
            .ensure(&machine_with_bmc(as_listed), &wait)
            .await
            .unwrap();
        assert_eq!(
            (&again.system_id, again.status, again.unchanged),
            (&in_use.system_id, NodeStatus::Deployed, true),
            "{as_listed}"
        );
        let requests = testbed.history().requests();
        assert!(
            requests.iter().all(|it| it.method == "GET"),
            "{requests:#?}"
        );
    }
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn ambiguous_bmc_error_lists_matching_machines() {
    let (testbed, maas) = start_testbed().await;
    let (machines, wait) = (maas.machines(), WaitOptions::new());
    for (name, address) in [("one", "10.250.13.9"), ("other", "https://10.250.13.9")] {
        let power = PowerParameters::new().with("power_address", address);
        let entry = CreateMachine::new()
            .hostname(name)
            .commission(false)
            .power_type("ipmi")
            .power_parameters(power);
        let none: [String; 0] = [];
        machines.create("amd64", none, &entry).await.unwrap();
    }
    let before = machines.list(&MachineFilter::new()).await.unwrap().len();
    for (address, part) in [
        ("10.250.13.9", "matches 2 machines: "),
        ("10.250.13.9:6230", "may refer to "),
    ] {
        let error = machines
            .ensure(&machine_with_bmc(address), &wait)
            .await
            .unwrap_err();
        assert_eq!(error.kind(), ErrorKind::InvalidInput, "{error}");
        assert!(error.message().contains(part), "{error}");
        assert!(error.message().contains("one (New)"), "{error}");
        assert!(error.message().contains("other (New)"), "{error}");
    }
    let after = machines.list(&MachineFilter::new()).await.unwrap().len();
    assert_eq!(after, before);
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn concurrent_ensure_by_bmc_creates_one_machine() {
    let (testbed, maas) = start_testbed().await;
    let (machines, wait) = (maas.machines(), WaitOptions::new());
    // Delay creation so that every caller finishes its lookup first.
    let slow = FaultKind::Delay { ms: 300 };
    testbed
        .faults()
        .inject(Fault::new("POST", "*/machines/", slow));
    for hostname in [None, Some("db7")] {
        let address = format!("2001:db8::{}", hostname.map_or(1, str::len));
        let mut wanted = machine_with_bmc(&address);
        wanted.hostname = hostname.map(str::to_owned);
        let (one, two, three) = tokio::join!(
            machines.ensure(&wanted, &wait),
            machines.ensure(&wanted, &wait),
            machines.ensure(&wanted, &wait)
        );
        let (one, two, three) = (one.unwrap(), two.unwrap(), three.unwrap());
        assert_eq!(one.system_id, two.system_id);
        assert_eq!(one.system_id, three.system_id);
        let name = hostname.unwrap_or("bmc-2001-db8-0-0-0-0-0-1");
        let found = machines.find(name).await.unwrap();
        assert_eq!(
            (&found.system_id, found.status),
            (&one.system_id, NodeStatus::Ready)
        );
        let power = machines.power_parameters(None).await.unwrap();
        let entries = power.expose_all().values();
        let same = entries.filter(|it| it["power_address"] == address.as_str());
        assert_eq!(same.count(), 1);
    }
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn duplicate_hostname_leaves_no_temporary_machine() {
    let (testbed, maas) = start_testbed().await;
    let (machines, wait) = (maas.machines(), WaitOptions::new());
    let before = machines.list(&MachineFilter::new()).await.unwrap().len();
    let taken = machine_with_bmc("10.250.13.7").hostname("node01");
    let error = machines.ensure(&taken, &wait).await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::AlreadyExists, "{error}");
    let after = machines.list(&MachineFilter::new()).await.unwrap().len();
    assert_eq!(after, before);
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn placeholder_serial_number_matches_no_machine() {
    let (testbed, maas) = start_testbed().await;
    let (machines, wait) = (maas.machines(), WaitOptions::new());
    // Every simulated machine reports this placeholder.
    let wanted = machine_with_bmc("10.250.13.6").serial("Unknown");
    let made = machines.ensure(&wanted, &wait).await.unwrap();
    assert_eq!(made.hostname, "bmc-10-250-13-6");
    let options = AllocateOptions::new().system_id(&made.system_id);
    machines.allocate(&options).await.unwrap();
    testbed.stop().await;
}

/// Inventory rows get copied, and blades share the serial number of their chassis.
#[tokio::test(start_paused = true)]
async fn machine_with_different_nics_is_not_mistaken_for_deployed_machine() {
    let (testbed, maas) = start_testbed().await;
    let (machines, wait) = (maas.machines(), WaitOptions::new());
    let line = |name: &str, mac: &str, address: &str| {
        machine_with_bmc(address)
            .hostname(name)
            .mac_addresses([mac])
    };
    let (mac, other_mac) = ("0c:c4:7a:00:01:01", "0C-C4-7A-00-01-02");
    let first = line("srv1", mac, "10.250.41.1");
    let in_use = machines.ensure(&first, &wait).await.unwrap();
    let in_use = deploy_and_wait(&maas, &in_use).await;
    let before = machines.list(&MachineFilter::new()).await.unwrap().len();
    // Simulated machines have no serial number, so inject a list response that has one.
    let with_serial = |after: u32| {
        let entry = serde_json::json!([{
            "system_id": in_use.system_id,
            "hostname": "srv1",
            "hardware_info": {"system_serial": "CHASSIS7"},
        }]);
        let answer = FaultKind::Status {
            status: 200,
            retry_after: None,
            body: Some(entry.to_string()),
        };
        let answer = Fault::new("GET", "*/machines/", answer);
        testbed.faults().inject(answer.after(after).times(1));
    };
    testbed.history().clear();
    for (wanted, part) in [
        (
            line("srv2", other_mac, "10.250.41.1"),
            "different MAC addresses",
        ),
        (
            machine_with_bmc("https://10.250.41.1").mac_addresses([other_mac]),
            "different MAC addresses",
        ),
        (
            machine_with_bmc("10.250.41.1").hostname("srv2"),
            "is in use",
        ),
        (
            machine_with_bmc("10.250.41.3").serial("chassis7"),
            "a different BMC",
        ),
    ] {
        if wanted.serial.is_some() {
            with_serial(1);
        }
        let error = machines.ensure(&wanted, &wait).await.unwrap_err();
        assert_eq!(error.kind(), ErrorKind::InvalidInput, "{error}");
        assert!(error.message().contains("srv1 (Deployed)"), "{error}");
        assert!(error.message().contains(part), "{error}");
        assert!(error.hint().unwrap().contains(" srv1"), "{error}");
    }
    let requests = testbed.history().requests();
    assert!(
        requests.iter().all(|it| it.method == "GET"),
        "{requests:#?}"
    );
    // A matching hostname means the same machine with a new NIC. A different hostname and BMC mean another machine.
    let same = line("srv1", other_mac, "10.250.41.1");
    let same = machines.ensure(&same, &wait).await.unwrap();
    assert_eq!((&same.system_id, same.unchanged), (&in_use.system_id, true));
    let second = line("srv2", other_mac, "10.250.41.2").serial("CHASSIS7");
    with_serial(2);
    let second = machines.ensure(&second, &wait).await.unwrap();
    assert_eq!(second.hostname, "srv2");
    let after = machines.list(&MachineFilter::new()).await.unwrap();
    assert_eq!(after.len(), before + 1);
    assert!(
        after
            .iter()
            .any(|it| it.hostname == "srv1" && it.status == NodeStatus::Deployed)
    );
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn concurrent_ensure_by_mac_address_creates_one_machine() {
    let (testbed, maas) = start_testbed().await;
    let (machines, wait) = (maas.machines(), WaitOptions::new());
    // One process adds the machine before the others look up its BMC address.
    let slow = FaultKind::Delay { ms: 200 };
    let power = Fault::new("GET", "*/machines/", slow.clone()).op("power_parameters");
    testbed.faults().inject(power);
    testbed
        .faults()
        .inject(Fault::new("POST", "*/machines/", slow));
    let wanted = machine_with_bmc("10.250.41.9")
        .hostname("srv9")
        .mac_addresses(["0c:c4:7a:00:01:09"]);
    let late = async {
        tokio::time::sleep(std::time::Duration::from_millis(250)).await;
        machines.ensure(&wanted, &wait).await
    };
    let (one, two, three) = tokio::join!(
        machines.ensure(&wanted, &wait),
        machines.ensure(&wanted, &wait),
        late
    );
    let (one, two, three) = (one.unwrap(), two.unwrap(), three.unwrap());
    assert_eq!(one.system_id, two.system_id);
    assert_eq!(one.system_id, three.system_id);
    testbed.stop().await;
}
