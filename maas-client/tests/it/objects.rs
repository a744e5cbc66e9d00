//! Tests the type checks on objects that the language bindings pass instead of IDs or names.

#![allow(clippy::unwrap_used)]

use maas_client::{
    BlockDevice, BootSource, BootSourceSelection, Client, Controller, Device, Error, ErrorKind,
    Fabric, Machine, Outcome, Reference, ResourcePool, Subnet, Vlan, Zone,
    definition::{CallArgs, KIND, Recorded, invoke, key_of},
};
use serde_json::{Value, json};

/// Adds the type tags of `T` to a JSON object.
fn with_type_tags<T: Recorded>(mut fields: Value) -> Value {
    fields[KIND] = T::record().kinds().into();
    fields
}

/// Invokes a call against a closed port, so that any request that is sent fails with `CONNECT`.
async fn invoke_expecting_error(name: &str, given: Value) -> Error {
    let client = Client::builder("http://127.0.0.1:9/MAAS")
        .api_key("aaaa:bbbb:cccc".parse().unwrap())
        .retry(maas_client::RetryPolicy::never())
        .build()
        .unwrap();
    let Value::Object(given) = given else {
        unreachable!()
    };
    invoke(client, name, CallArgs::from(given))
        .await
        .err()
        .unwrap()
}

#[tokio::test]
async fn object_of_wrong_type_is_rejected_before_sending() {
    let pool = with_type_tags::<ResourcePool>(json!({"id": 1, "name": "default"}));
    let vlan = with_type_tags::<Vlan>(json!({"id": 5001}));
    let device = with_type_tags::<Device>(json!({"system_id": "abcdef"}));
    for (name, given, said) in [
        (
            "BootSources.delete",
            json!({"boot_source": with_type_tags::<BootSourceSelection>(json!({"id": 1}))}),
            "`boot_source` is a BootSourceSelection; expected a BootSource",
        ),
        (
            "Machines.list",
            json!({"zone": ["a", pool]}),
            "`zone[1]` is a ResourcePool; expected a Zone",
        ),
        (
            "Machines.release_many",
            json!({"system_ids": [device]}),
            "`system_ids[0]` is a Device; expected a Machine",
        ),
        (
            "MachineHandle.plan",
            json!({"system_id": "abcdef", "interfaces": [{"name": "eth0", "links": [{"mode": "auto", "subnet": vlan}]}]}),
            "`interfaces[0].links[0].subnet` is a Vlan; expected a Subnet",
        ),
        (
            "Machines.list",
            json!({"interface_constraints": [{"label": "a", "subnet": vlan}]}),
            "`interface_constraints[0].subnet` is a Vlan; expected a Subnet",
        ),
    ] {
        let error = invoke_expecting_error(name, given).await;
        assert_eq!(error.kind(), ErrorKind::InvalidInput, "{error}");
        assert!(error.message().contains(said), "{error}");
    }
}

#[tokio::test]
async fn object_of_compatible_type_is_accepted() {
    let node = json!({"system_id": "abcdef"});
    for (name, given) in [
        (
            "Machines.get",
            json!({"system_id": with_type_tags::<Outcome>(node.clone())}),
        ),
        (
            "Devices.list",
            json!({"system_id": [with_type_tags::<Device>(node.clone())]}),
        ),
        (
            "Machines.get",
            json!({"system_id": with_type_tags::<Reference>(node.clone())}),
        ),
        (
            "Nodes.get",
            json!({"system_id": with_type_tags::<Device>(node.clone())}),
        ),
        (
            "RackControllers.get",
            json!({"system_id": with_type_tags::<Machine>(node.clone())}),
        ),
        ("Interfaces.list", json!({"system_id": "abcdef"})),
        ("Zones.get", json!({"zone": {"name": "default"}})),
        (
            "Machines.list",
            json!({"interface_constraints": [{"label": "a", "subnet": with_type_tags::<Subnet>(json!({"id": 1}))}]}),
        ),
    ] {
        let error = invoke_expecting_error(name, given).await;
        assert_eq!(error.kind(), ErrorKind::Connect, "{name}: {error}");
    }
}

#[test]
fn handle_key_is_extracted_and_type_checked() {
    let fabric = json!({"id": 3, "name": "lab"});
    for (class, name, given, key) in [
        (
            "Vlans",
            "fabric",
            with_type_tags::<Fabric>(fabric),
            json!("3"),
        ),
        ("Vlans", "fabric", json!(3), json!("3")),
        ("Vlans", "fabric", json!("lab"), json!("lab")),
        (
            "BootSourceSelections",
            "boot_source",
            with_type_tags::<BootSource>(json!({"id": 7})),
            json!(7),
        ),
        (
            "BootSourceSelections",
            "boot_source",
            json!("7"),
            json!("7"),
        ),
        (
            "Partitions",
            "device",
            with_type_tags::<BlockDevice>(json!({"id": 9, "name": "sda"})),
            json!("9"),
        ),
        (
            "Interfaces",
            "system_id",
            with_type_tags::<Controller>(json!({"system_id": "a"})),
            json!("a"),
        ),
    ] {
        assert_eq!(
            key_of::<Client>(class, name, given).unwrap(),
            key,
            "{class}"
        );
    }
    for (class, name, given, said) in [
        (
            "Vlans",
            "fabric",
            with_type_tags::<Zone>(json!({"id": 1})),
            "is a Zone; expected a Fabric",
        ),
        (
            "MachineHandle",
            "system_id",
            with_type_tags::<Device>(json!({"system_id": "a"})),
            "is a Device",
        ),
        (
            "MachineHandle",
            "system_id",
            json!(5),
            "must be text, not a number",
        ),
        (
            "BootSourceSelections",
            "boot_source",
            json!("x"),
            "must be an integer, not text",
        ),
    ] {
        let error = key_of::<Client>(class, name, given).unwrap_err();
        assert!(error.message().contains(said), "{error}");
    }
}

#[tokio::test]
async fn palette_maas_zone_is_accepted_only_as_a_zone() {
    let zone = json!({"name": "az1", KIND: ["palette_client::MaasZone"]});
    let taken = invoke_expecting_error("Machines.list", json!({"zone": zone})).await;
    assert_eq!(taken.kind(), ErrorKind::Connect, "{taken}");
    let refused = invoke_expecting_error("Machines.list", json!({"pool": zone})).await;
    assert_eq!(refused.kind(), ErrorKind::InvalidInput, "{refused}");
}
