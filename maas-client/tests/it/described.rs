//! Checks that the output of `describe` is readable and portable to other machines.

use maas_client::{
    CreateTag, CreateVlan, InterfaceDescription, LinkDescription, LinkMode, MachineDescription,
    VlanDescription,
};
use serde_json::{Value, json};

use crate::operations::start_testbed;

#[tokio::test(start_paused = true)]
async fn describe_uses_names_and_omits_empty_values() {
    let (testbed, maas) = start_testbed().await;
    let machine = maas.machines().find("node02").await.unwrap();
    let own = machine.interface_set[0].vlan.as_ref().unwrap();
    let vlans = maas.vlans(own.fabric_id);
    vlans.create(220, &CreateVlan::new()).await.unwrap();
    let subnets = maas.subnets().list().await.unwrap().complete().unwrap();
    let is_own = |subnet: &&maas_client::Subnet| subnet.vlan.as_ref().unwrap().id == own.id;
    let cidr = &subnets.iter().find(is_own).unwrap().cidr;
    let link = LinkDescription::new().mode(LinkMode::Auto).subnet(cidr);
    let wanted = MachineDescription::new()
        .kernel_opts("console=ttyS1")
        .interfaces([InterfaceDescription::new().name("eth0").links([link])])
        .vlans([VlanDescription::new().parent("eth0").vlan(220)]);
    let handle = maas.machine(&machine);
    handle.apply(&wanted).await.unwrap();
    let described = Value::Object(handle.describe().await.unwrap());
    assert_eq!(
        described["interfaces"][0]["links"],
        json!([{"mode": "auto", "subnet": cidr}])
    );
    // An MTU that is inherited from the VLAN is omitted.
    assert!(described["interfaces"][0]["mtu"].is_null());
    assert_eq!(described["vlans"][0]["vlan"], 220);
    assert_eq!(described["kernel_opts"], "console=ttyS1");
    assert!(!described["tags"].to_string().contains("kernel-options"));
    assert!(described["raids"].is_null() && described["disks"][0]["tags"].is_null());
    // The description round-trips: planning it shows no differences.
    let again: MachineDescription = serde_json::from_value(described).unwrap();
    assert_eq!(handle.plan(&again).await.unwrap(), []);
    testbed.stop().await;
}

/// Applying a description in another region creates its tags with their kernel options. Existing tags are unchanged.
#[tokio::test(start_paused = true)]
async fn description_copies_tag_kernel_options_to_another_region() {
    let (testbed, maas) = start_testbed().await;
    let tags = maas.tags();
    let options = CreateTag::new().kernel_opts("iommu=pt");
    tags.create("passthrough", &options).await.unwrap();
    let handle = maas.machine(&maas.machines().find("node02").await.unwrap());
    let tagged = MachineDescription::new().tags(["passthrough"]);
    handle.apply(&tagged).await.unwrap();
    let description = handle.description().await.unwrap();
    assert_eq!(handle.plan(&description).await.unwrap(), []);

    let (other, there) = crate::operations::start_testbed().await;
    let machine = there.machine(&there.machines().find("node02").await.unwrap());
    machine.apply(&description).await.unwrap();
    let tag = there.tags().get("passthrough").await.unwrap();
    assert_eq!(tag.kernel_opts, "iommu=pt");
    testbed.stop().await;
    other.stop().await;
}
