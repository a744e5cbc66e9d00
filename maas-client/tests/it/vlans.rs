//! The rack controllers that serve DHCP on a VLAN.

use maas_client::{MachineFilter, Patch, UpdateVlan};
use serde_json::json;
use testbed::Testbed;

use crate::operations::client_with_key;

#[tokio::test(start_paused = true)]
async fn one_vlan_update_clears_both_rack_controllers() {
    let rack = |name: &str, mac: &str| {
        let card = json!({ "name": "eth0", "type": "physical", "mac_address": mac, "vlan": { "id": 5001 } });
        json!({ "system_id": name, "hostname": name, "interface_set": [card] })
    };
    let racks = json!([
        rack("rackaa", "52:54:00:aa:00:11"),
        rack("rackbb", "52:54:00:aa:00:12")
    ]);
    let testbed = Testbed::builder().objects([("rackcontrollers/", racks)]);
    let testbed = testbed.start().await.unwrap();
    let maas = client_with_key(&testbed, testbed.maas_api_key());
    let vlans = maas.vlans("fabric-lab");
    let both = UpdateVlan::new()
        .primary_rack("rackaa")
        .secondary_rack("rackbb");
    let served = vlans.update(0, &both).await.unwrap();
    assert_eq!(served.secondary_rack.as_deref(), Some("rackbb"));
    // MAAS promotes the secondary rack controller to primary.
    let mut first = UpdateVlan::new();
    first.primary_rack = Patch::Clear;
    let served = vlans.update(0, &first).await.unwrap();
    assert_eq!(
        (served.primary_rack.as_deref(), served.secondary_rack),
        (Some("rackbb"), None)
    );
    let second = UpdateVlan::new().secondary_rack("rackaa");
    vlans.update(0, &second).await.unwrap();
    let mut none = UpdateVlan::new().dhcp_on(false);
    (none.primary_rack, none.secondary_rack) = (Patch::Clear, Patch::Clear);
    let served = vlans.update(0, &none).await.unwrap();
    assert_eq!((served.primary_rack, served.secondary_rack), (None, None));
    testbed.stop().await;
}

/// Enables DHCP in the same way as the Terraform provider's `maas_vlan_dhcp` resource.
#[tokio::test(start_paused = true)]
async fn dhcp_can_be_enabled_on_a_vlan_of_a_healthy_region() {
    let testbed = Testbed::builder().healthy(true).start().await.unwrap();
    let maas = client_with_key(&testbed, testbed.maas_api_key());
    let racks = maas.rack_controllers().list(&MachineFilter::new()).await;
    let racks = racks.unwrap();
    let rack = racks.iter().next().unwrap().system_id.clone();
    let dhcp = UpdateVlan::new().dhcp_on(true).primary_rack(rack);
    let vlan = maas.vlans("fabric-lab").update(0, &dhcp).await.unwrap();
    assert!(vlan.dhcp_on);
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn hint_does_not_offer_the_rack_controller_that_was_refused() {
    let testbed = Testbed::builder().healthy(true).start().await.unwrap();
    let maas = client_with_key(&testbed, testbed.maas_api_key()).for_people();
    let racks = maas.rack_controllers().list(&MachineFilter::new()).await;
    let rack = racks.unwrap().into_items().remove(0);
    let vlans = maas.vlans("fabric-lab");
    vlans.create(77, &Default::default()).await.unwrap();

    for (name, has_hint) in [
        (&*rack.system_id, false),
        (&rack.hostname, false),
        ("norack", true),
    ] {
        let error = vlans
            .update(77, &UpdateVlan::new().primary_rack(name))
            .await
            .unwrap_err();
        assert!(
            error.message().contains("not one of the available choices"),
            "{error}"
        );
        assert_eq!(
            error.hint().is_some_and(|it| it.contains(&rack.hostname)),
            has_hint,
            "{name}: {error}"
        );
    }
}
