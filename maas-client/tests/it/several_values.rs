//! Tests list values, duplicate objects and references to existing objects.

use maas_client::{
    CreateDnsResource, CreateUser, CreateVlan, ErrorKind, InterfaceDescription, LinkDescription,
    LinkMode, MachineDescription, Secret, UpdateDnsResource, VlanDescription,
};
use serde_json::json;

use crate::operations::start_testbed;

#[tokio::test(start_paused = true)]
async fn dns_resources_and_settings_store_all_list_values() {
    let (testbed, maas) = start_testbed().await;
    let names = maas.dns_resources();
    let domain = maas.domains().list().await.unwrap().complete().unwrap();
    let fqdn = format!("two.{}", domain[0].name);
    let two = ["10.220.0.81", "10.220.0.82"];
    let made = names
        .create(&fqdn, &CreateDnsResource::new().ip_addresses(two))
        .await
        .unwrap();
    let addresses = |name: &maas_client::DnsResource| {
        let addresses = name.ip_addresses.iter();
        let mut addresses: Vec<_> = addresses.filter_map(|address| address.ip.clone()).collect();
        addresses.sort();
        addresses
    };
    assert_eq!(addresses(&names.get(made.id).await.unwrap()), two);
    let update = UpdateDnsResource::new().ip_addresses(["10.220.0.83", "10.220.0.84"]);
    names.update(made.id, &update).await.unwrap();
    let now = names.get(made.id).await.unwrap();
    assert_eq!(addresses(&now), ["10.220.0.83", "10.220.0.84"]);
    let settings = maas.configuration();
    let servers = json!(["10.0.0.1", "10.0.0.2"]);
    settings.set("ntp_servers", servers).await.unwrap();
    let kept = settings.get("ntp_servers").await.unwrap().to_string();
    assert!(
        kept.contains("10.0.0.1") && kept.contains("10.0.0.2"),
        "{kept}"
    );
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn duplicate_user_or_ssh_key_fails_with_already_exists() {
    let (testbed, maas) = start_testbed().await;
    let password = Secret::new("pw");
    let error = maas
        .users()
        .create("user1", "other@example.com", &password, &CreateUser::new())
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::AlreadyExists, "{error}");
    let key =
        "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIGKmSXQp4Rl7Fyd8VYHzLBzdbBlBhMFPvm+v3L4HsWzR me@here";
    maas.ssh_keys().create(key).await.unwrap();
    let error = maas.ssh_keys().create(key).await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::AlreadyExists, "{error}");
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn vlan_is_resolved_by_vid_or_id() {
    let (testbed, maas) = start_testbed().await;
    let machine = maas.machines().find("node02").await.unwrap();
    let fabric = machine.interface_set[0].vlan.as_ref().unwrap().fabric_id;
    let made = maas
        .vlans(fabric)
        .create(220, &CreateVlan::new())
        .await
        .unwrap();
    let handle = maas.machine(&machine);
    for given in [220, made.id] {
        let vlan = VlanDescription::new().parent("eth0").vlan(given);
        let plan = handle
            .plan(&MachineDescription::new().vlans([vlan]))
            .await
            .unwrap();
        assert_eq!(plan[0].name, "eth0.220", "{plan:?}");
        let card = InterfaceDescription::new().name("eth1").vlan(given);
        let plan = handle
            .plan(&MachineDescription::new().interfaces([card]))
            .await
            .unwrap();
        let wanted = plan[0].wanted.as_deref().unwrap();
        assert!(wanted.ends_with("VLAN fabric-lab/220"), "{plan:?}");
    }
    let unknown = VlanDescription::new().parent("eth0").vlan(77);
    let plan = handle
        .plan(&MachineDescription::new().vlans([unknown]))
        .await;
    let error = plan.unwrap_err();
    assert!(error.hint().unwrap().contains("220 (ID"), "{error}");
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn maas_chooses_the_address_of_a_static_link() {
    let (testbed, maas) = start_testbed().await;
    let machine = maas.machines().find("node04").await.unwrap();
    let subnet = maas.subnets().list().await.unwrap().complete().unwrap();
    let vlan = machine.interface_set[0].vlan.as_ref().unwrap().id;
    let is_there = |subnet: &&maas_client::Subnet| subnet.vlan.as_ref().unwrap().id == vlan;
    let subnet = subnet.iter().find(is_there).unwrap();
    let link = LinkDescription::new()
        .mode(LinkMode::Static)
        .subnet(&subnet.cidr);
    let card = InterfaceDescription::new().name("eth0").links([link]);
    let handle = maas.machine(&machine);
    let description = MachineDescription::new().interfaces([card]);
    assert!(!handle.apply(&description).await.unwrap().is_empty());
    assert!(handle.apply(&description).await.unwrap().is_empty());
    let links = handle.get().await.unwrap().interface_set[0].links.clone();
    assert!(links[0].ip_address.is_some(), "{links:?}");
    testbed.stop().await;
}
