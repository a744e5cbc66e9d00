//! Interface and link rules from the forms, models and signals of MAAS 3.7.3.

use reqwest::Method;
use serde_json::{Value, json};

use super::machine::{Machine, field_values};
use crate::common::start_paused_testbed;

const POST: Method = Method::POST;
const PUT: Method = Method::PUT;
/// VLAN IDs in the sample region: eth0 is on the untagged VLAN, and eth1 is on the VLAN with tag 10.
const UNTAGGED_VLAN_ID: u64 = 5001;
const TAGGED_VLAN_ID: u64 = 5002;

async fn interface_id(machine: &Machine, name: &str) -> u64 {
    let shown = machine.get(&format!("interfaces/{name}/")).await;
    shown["id"].as_u64().expect("id")
}

/// Returns an interface's VLAN and the modes of its links.
async fn vlan_and_link_modes(machine: &Machine, name: &str) -> (Value, Value) {
    let shown = machine.get(&format!("interfaces/{name}/")).await;
    (
        shown["vlan"]["id"].clone(),
        json!(field_values(&shown["links"], "mode")),
    )
}

/// Follows MAAS's `forms/interface.py` `BondInterfaceForm`, `models/interface.py` `BondInterface`.
#[tokio::test]
async fn bond_requires_unused_nics_on_one_vlan() {
    let testbed = start_paused_testbed().await;
    let machine = Machine::new(&testbed, "node01");
    let (eth0, eth1) = (
        interface_id(&machine, "eth0").await,
        interface_id(&machine, "eth1").await,
    );
    let both = format!("parents={eth0}&parents={eth1}");
    let create = "interfaces/?op=create_bond";
    machine
        .assert_all_rejected(&[
            (
                POST,
                create,
                &format!("name=bond0&{both}"),
                "All parents must belong to the same VLAN.",
            ),
            (
                POST,
                create,
                "name=bond0",
                "A bond interface must have one or more parents.",
            ),
            (
                POST,
                create,
                &format!("parents={eth0}"),
                "This field is required.",
            ),
            (
                POST,
                create,
                &format!("name=eth1&parents={eth0}"),
                "Interface with this Node config and Name already exists.",
            ),
            (
                POST,
                create,
                &format!("name=bond/0&parents={eth0}"),
                "must be 1 to 15 characters long",
            ),
            (
                POST,
                create,
                &format!("name=bond0&parents={eth0}&bond_num_grat_arp=256"),
                "less than or equal to 255",
            ),
            (
                POST,
                create,
                "name=bond0&parents=99999",
                "99999 is not one of the available choices.",
            ),
        ])
        .await;
    machine
        .put("interfaces/eth1/", &format!("vlan={UNTAGGED_VLAN_ID}"))
        .await;
    let bond = machine
        .post(create, &format!("name=bond0&{both}&mtu=9000"))
        .await;
    assert_eq!(field_values(&bond["links"], "mode"), ["link_up"]);
    for card in ["eth0", "eth1"] {
        assert_eq!(
            vlan_and_link_modes(&machine, card).await,
            (json!(UNTAGGED_VLAN_ID), json!([]))
        );
        let shown = machine.get(&format!("interfaces/{card}/")).await;
        assert_eq!(
            shown["params"],
            json!({"mtu": 9000}),
            "the cards must carry it"
        );
    }
    let link = "interfaces/eth0/?op=link_subnet";
    machine
        .assert_all_rejected(&[
            (
                POST,
                create,
                &format!("name=bond1&parents={eth0}"),
                "Interfaces already in-use: eth0.",
            ),
            (
                POST,
                link,
                "mode=auto&subnet=1",
                "Cannot link interface(eth0) when interface is in a bond(bond0).",
            ),
            (
                POST,
                "interfaces/?op=create_vlan",
                &format!("parent={eth0}&vlan={TAGGED_VLAN_ID}"),
                "already in a bond.",
            ),
            (
                POST,
                "interfaces/?op=create_bridge",
                &format!("name=br0&parent={eth0}"),
                "already in a bond or a bridge.",
            ),
        ])
        .await;
    // The NICs follow the bond to another VLAN, and cannot change VLAN on their own.
    machine
        .put("interfaces/bond0/", &format!("vlan={TAGGED_VLAN_ID}"))
        .await;
    assert_eq!(
        vlan_and_link_modes(&machine, "eth1").await,
        (json!(TAGGED_VLAN_ID), json!([]))
    );
    machine
        .put("interfaces/eth1/", &format!("vlan={UNTAGGED_VLAN_ID}"))
        .await;
    assert_eq!(
        vlan_and_link_modes(&machine, "eth1").await,
        (json!(TAGGED_VLAN_ID), json!([]))
    );
    // The bond survives losing one NIC, and is deleted with its last NIC.
    let left = machine
        .put("interfaces/bond0/", &format!("parents={eth1}"))
        .await;
    assert_eq!(
        (&left["parents"], &left["mac_address"]),
        (&json!(["eth1"]), &json!("52:54:00:00:01:02"))
    );
    machine.delete("interfaces/eth1/").await;
    assert_eq!(
        field_values(&machine.get("interfaces/").await, "name"),
        ["eth0"]
    );
}

/// Follows MAAS's `forms/interface.py` `VLANInterfaceForm` and `BridgeInterfaceForm`, `api/interfaces.py`.
#[tokio::test]
async fn vlan_interfaces_and_bridges_have_one_parent() {
    let testbed = start_paused_testbed().await;
    let machine = Machine::new(&testbed, "node01");
    let (eth0, eth1) = (
        interface_id(&machine, "eth0").await,
        interface_id(&machine, "eth1").await,
    );
    let (vlan, bridge) = ("interfaces/?op=create_vlan", "interfaces/?op=create_bridge");
    machine
        .post(
            vlan,
            &format!("parents={eth0}&vlan={TAGGED_VLAN_ID}&name=storage"),
        )
        .await;
    let storage = interface_id(&machine, "storage").await;
    assert_eq!(
        vlan_and_link_modes(&machine, "eth0").await.1,
        json!(["auto"]),
        "it keeps its links"
    );
    machine
        .assert_all_rejected(&[
            (
                POST,
                vlan,
                &format!("parent={eth0}&vlan={TAGGED_VLAN_ID}&name=storage"),
                "already has an interface named 'storage'.",
            ),
            (
                POST,
                vlan,
                &format!("parent={storage}&vlan={TAGGED_VLAN_ID}"),
                "another VLAN interface as parent.",
            ),
            (
                POST,
                vlan,
                &format!("parent={eth0}&vlan={UNTAGGED_VLAN_ID}"),
                "can only belong to a tagged VLAN.",
            ),
            (
                POST,
                vlan,
                &format!("parent={eth0}"),
                "must be connected to a tagged VLAN.",
            ),
            (
                POST,
                vlan,
                &format!("parents={eth0}&parents={eth1}&vlan={TAGGED_VLAN_ID}"),
                "exactly one parent.",
            ),
            (
                POST,
                "interfaces/storage/?op=disconnect",
                "",
                "VLAN interface requires connection to a VLAN.",
            ),
            (
                POST,
                bridge,
                &format!("parent={eth0}"),
                "This field is required.",
            ),
        ])
        .await;
    let made = machine
        .post(
            bridge,
            &format!("name=br0&parents={eth0}&vlan={TAGGED_VLAN_ID}"),
        )
        .await;
    assert_eq!(field_values(&made["links"], "mode"), ["link_up"]);
    assert_eq!(
        vlan_and_link_modes(&machine, "eth0").await,
        (json!(TAGGED_VLAN_ID), json!([])),
        "it follows its bridge"
    );
    let br0 = interface_id(&machine, "br0").await;
    machine
        .assert_all_rejected(&[
            (
                POST,
                bridge,
                &format!("name=br1&parent={br0}"),
                "another bridge interface as parent.",
            ),
            (
                POST,
                bridge,
                &format!("name=br1&parent={eth0}"),
                "already in a bond or a bridge.",
            ),
        ])
        .await;
    machine.post("interfaces/eth1/?op=disconnect", "").await;
    machine
        .assert_rejected(
            POST,
            vlan,
            &format!("parent={eth1}&vlan={TAGGED_VLAN_ID}"),
            500,
            "has no attribute 'fabric_id'",
        )
        .await;
}

/// `models/signals/interfaces.py`: an interface loses its links when it changes VLAN or is disabled.
#[tokio::test]
async fn changing_vlan_or_disabling_a_nic_removes_its_links() {
    let testbed = start_paused_testbed().await;
    let machine = Machine::new(&testbed, "node01");
    machine
        .put("interfaces/eth0/", &format!("vlan={UNTAGGED_VLAN_ID}"))
        .await;
    assert_eq!(
        vlan_and_link_modes(&machine, "eth0").await.1,
        json!(["auto"]),
        "it was there"
    );
    machine
        .put("interfaces/eth0/", &format!("vlan={TAGGED_VLAN_ID}"))
        .await;
    assert_eq!(
        vlan_and_link_modes(&machine, "eth0").await,
        (json!(TAGGED_VLAN_ID), json!([]))
    );
    machine.put("interfaces/eth1/", "enabled=false").await;
    assert_eq!(vlan_and_link_modes(&machine, "eth1").await.1, json!([]));
    machine.put("interfaces/eth1/", "enabled=true").await;
    assert_eq!(
        vlan_and_link_modes(&machine, "eth1").await.1,
        json!(["link_up"])
    );
}

/// Follows MAAS's `models/signals/interfaces.py` `interface_mtu_params_update`.
#[tokio::test]
async fn mtu_changes_propagate_to_parents_and_children() {
    let testbed = start_paused_testbed().await;
    let machine = Machine::new(&testbed, "node01");
    let eth0 = interface_id(&machine, "eth0").await;
    let mtu = async |name: &str| {
        machine.get(&format!("interfaces/{name}/")).await["params"]["mtu"].clone()
    };
    machine
        .post(
            "interfaces/?op=create_vlan",
            &format!("parent={eth0}&vlan={TAGGED_VLAN_ID}&mtu=4000"),
        )
        .await;
    assert_eq!(mtu("eth0").await, 4000, "the parent carries it");
    machine.put("interfaces/eth0/", "mtu=1500").await;
    assert_eq!(mtu("eth0.10").await, 1500, "the child gives way");
    machine
        .assert_all_rejected(&[(
            PUT,
            "interfaces/eth0/",
            "mtu=551",
            "greater than or equal to 552.",
        )])
        .await;
    machine.put("interfaces/eth0/", "mtu=").await;
    assert_eq!(mtu("eth0").await, Value::Null);
}

/// Follows MAAS's `forms/interface_link.py`, `models/interface.py` `link_subnet`.
#[tokio::test]
async fn links_are_validated_against_interface_and_subnet() {
    let testbed = start_paused_testbed().await;
    let machine = Machine::new(&testbed, "node01");
    let link = "interfaces/eth0/?op=link_subnet";
    machine
        .assert_all_rejected(&[
            (POST, link, "mode=auto&subnet=2", "None found with id=2."),
            (POST, link, "mode=auto", "This field is required."),
            (
                POST,
                link,
                "mode=static&subnet=1&ip_address=10.20.0.9",
                "not in the given subnet",
            ),
            (
                POST,
                link,
                "mode=link_up",
                "while other links are already configured.",
            ),
            (
                POST,
                link,
                "mode=dhcp&subnet=1&default_gateway=true",
                "Cannot use in mode 'dhcp'.",
            ),
        ])
        .await;
    let other = testbed.region().machine_named("node02").expect("node02");
    let taken = format!("mode=static&subnet=1&ip_address={}", other.ip_addresses[0]);
    machine
        .assert_rejected(POST, link, &taken, 404, "IP address is already in use.")
        .await;
    let maas = crate::common::MaasClient::new(&testbed);
    let reserved = "ip=10.10.0.78&mac_address=52:54:00:00:99:01";
    maas.post_json("reservedips/", reserved).await;
    let taken = "mode=static&subnet=1&ip_address=10.10.0.78";
    machine
        .assert_rejected(
            POST,
            link,
            taken,
            409,
            "already reserved for the MAC address 52:54:00:00:99:01.",
        )
        .await;
    machine
        .post(
            link,
            "mode=static&subnet=1&ip_address=10.10.0.77&default_gateway=true",
        )
        .await;
    assert_eq!(
        vlan_and_link_modes(&machine, "eth0").await.1,
        json!(["auto", "static"])
    );
    // With `force`, the interface moves to the subnet's VLAN and keeps only the new link.
    machine.post(link, "mode=dhcp&subnet=2&force=true").await;
    assert_eq!(
        vlan_and_link_modes(&machine, "eth0").await,
        (json!(TAGGED_VLAN_ID), json!(["dhcp"]))
    );
    machine
        .assert_all_rejected(&[(
            POST,
            link,
            "mode=dhcp&subnet=2",
            "Interface is already set to DHCP from",
        )])
        .await;
    let shown = machine.get("interfaces/eth0/").await;
    machine
        .post(
            "interfaces/eth0/?op=unlink_subnet",
            &format!("id={}", shown["links"][0]["id"]),
        )
        .await;
    assert_eq!(
        vlan_and_link_modes(&machine, "eth0").await.1,
        json!(["link_up"])
    );
}

/// `api/interfaces.py` `ALLOWED_STATES`, `DeployedInterfaceForm`: on a deployed machine, an interface's name and MAC
/// address can change.
#[tokio::test]
async fn machine_status_restricts_interface_changes() {
    let testbed = start_paused_testbed().await;
    let tested = Machine::new(&testbed, "static-failed-testing");
    tested.put("interfaces/eth0/", "tags=uplink").await;
    let machine = Machine::new(&testbed, "static-deployed-admin");
    machine
        .put(
            "interfaces/eth0/",
            "name=ens3&mac_address=52:54:00:AB:CD:EF&vlan=5002",
        )
        .await;
    let changed = machine.get("interfaces/ens3/").await;
    assert_eq!(
        (&changed["mac_address"], &changed["vlan"]["id"]),
        (&json!("52:54:00:AB:CD:EF"), &json!(UNTAGGED_VLAN_ID)),
        "the letters are kept, the VLAN too"
    );
    machine
        .assert_rejected(POST, "interfaces/ens3/?op=disconnect", "", 409, "Cannot disconnect interface because the machine is not New, Ready, Allocated, or Broken.")
        .await;
    machine
        .assert_rejected(
            POST,
            "interfaces/ens9/?op=disconnect",
            "",
            404,
            "No Interface matches",
        )
        .await;
    machine
        .assert_all_rejected(&[(
            PUT,
            "interfaces/ens3/",
            "mac_address=52-54-00-ab-cd-e0",
            "is not a valid MAC address.",
        )])
        .await;
}
