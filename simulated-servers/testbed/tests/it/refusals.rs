//! MAAS form validation and default values.

use crate::common::{MaasClient, start_paused_testbed};

#[tokio::test]
async fn invalid_forms_return_specific_errors() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    for (path, form, words) in [
        (
            "subnets/",
            "cidr=10.30.0.0/24&space=dmz",
            "no longer be set on subnets",
        ),
        (
            "subnets/",
            "cidr=10.30.0.0/24&fabric=0&vlan=5002",
            "VLAN fabric-lab.ten is not in fabric",
        ),
        (
            "subnets/",
            "cidr=10.30.0.0/24&disabled_boot_architectures=floppy",
            "Unknown boot architecture floppy",
        ),
        (
            "domains/",
            "name=own.test&forward_dns_servers=10.1.1.1",
            "cannot be both authoritative",
        ),
        (
            "machines/",
            "architecture=amd64&mac_addresses=52:54:00:aa:00:01&power_type=manual&is_dpu=true",
            "Only 'arm64' architecture is supported",
        ),
        // The message in `node_constraint_filter_forms.py` lacks its closing quotation mark.
        (
            "machines/?op=allocate",
            "interfaces=eth:colour=red",
            "\"Unknown interfaces constraint: 'colour\"",
        ),
    ] {
        // The first subnet without a fabric creates the default fabric.
        maas.post("subnets/", "cidr=10.31.0.0/24").await;
        let (status, text) = maas.post_text(path, form).await;
        assert_eq!(status, 400, "{form}: {text}");
        assert!(text.contains(words), "{form}: {text}");
    }
}

/// Unusual values and the responses of MAAS 3.7.3.
#[tokio::test]
async fn unusual_values_fail_with_the_maas_error_messages() {
    const ALLOCATE_PATH: &str = "machines/?op=allocate";
    const CREATE_BOND_PATH: &str = "nodes/p77gwg/interfaces/?op=create_bond";
    const SET_CONFIG_PATH: &str = "maas/?op=set_config";
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    for (path, form, status, words) in [
        // Follows MAAS's `node_constraint_filter_forms.py`, `utils/constraints.py`, `models/interface.py`.
        (
            ALLOCATE_PATH,
            "interfaces=space=dmz",
            400,
            "Malformed constraint: 'space=dmz'",
        ),
        (
            ALLOCATE_PATH,
            "interfaces=a:",
            400,
            "Malformed key/value pair",
        ),
        (
            ALLOCATE_PATH,
            "interfaces=a:mode=dhcp",
            400,
            "is 'unconfigured'.",
        ),
        (
            ALLOCATE_PATH,
            "interfaces=a:space=attic",
            404,
            "No Space matches",
        ),
        (
            ALLOCATE_PATH,
            "interfaces=a:vid=10;a:vid=0",
            400,
            "defined more than once: 'a'",
        ),
        // `models/vlan.py` interprets a number as the VLAN tag, not the ID.
        (
            ALLOCATE_PATH,
            "vlans=5002",
            400,
            "VLAN tag (VID) out of range",
        ),
        (
            ALLOCATE_PATH,
            "devices=colour=red",
            400,
            "Unknown devices constraint: 'colour",
        ),
        (
            ALLOCATE_PATH,
            "devices=vendor_id=8086",
            409,
            "No available machine",
        ),
        (
            ALLOCATE_PATH,
            "not_system_id=whpsgc",
            400,
            "No such constraint.",
        ),
        (
            ALLOCATE_PATH,
            "subnets=fabric:fabric-lab",
            409,
            "subnets=1,2,3",
        ),
        // `forms/interface.py`: the address of a bond would come from its parents.
        (
            CREATE_BOND_PATH,
            "name=bond0",
            400,
            "This field cannot be blank.",
        ),
        (
            CREATE_BOND_PATH,
            "name=bond0&parents=1&bond_miimon=-1",
            400,
            "greater than or equal to 0.",
        ),
        // `forms/iprange.py` assumes that a dynamic range has a start and an end.
        ("ipranges/", "type=dynamic&subnet=2", 500, "'start_ip'"),
        (
            "ipranges/",
            "type=reserved&start_ip=x&end_ip=y",
            500,
            "failed to detect",
        ),
        // Follows MAAS's `models/staticroute.py`.
        (
            "static-routes/",
            "source=2&destination=2&gateway_ip=10.20.0.1",
            400,
            "cannot be the same subnet",
        ),
        (
            "static-routes/",
            "source=2&destination=3&gateway_ip=10.20.0.1",
            400,
            "the same IP version",
        ),
        (
            "static-routes/",
            "source=2&destination=99&gateway_ip=10.20.0.1",
            400,
            "None found with id=99.",
        ),
        // Follows MAAS's `forms/settings.py`.
        (
            SET_CONFIG_PATH,
            "name=http_proxy&value=http://proxy:3128/",
            400,
            "Enter a valid URL.",
        ),
        (
            SET_CONFIG_PATH,
            "name=upstream_dns&value=8.8.8.8,x",
            400,
            "Invalid IP address: x",
        ),
        (
            SET_CONFIG_PATH,
            "name=ntp_servers&value=!!",
            400,
            "Invalid hostname",
        ),
        (
            SET_CONFIG_PATH,
            "name=hardware_sync_interval&value=soon",
            400,
            "is not a valid interval",
        ),
        (
            SET_CONFIG_PATH,
            "name=active_discovery_interval&value=5",
            400,
            "one of: '0', '604800'",
        ),
        (
            SET_CONFIG_PATH,
            "name=session_length&value=5",
            400,
            "greater than or equal to 10.",
        ),
        // Follows MAAS's `fields.py`.
        (
            "package-repositories/",
            "name=own&url=x",
            400,
            "repository URL or PPA location",
        ),
        (
            "boot-sources/",
            "url=x&keyring_filename=/x",
            400,
            "Enter a valid URL.",
        ),
        // Follows MAAS's `models/notification.py`.
        (
            "notifications/",
            "message={name}",
            400,
            "Notification cannot be rendered.",
        ),
        // Follows MAAS's `forms/script.py`.
        (
            "scripts/",
            "name=own&script=%23!/bin/sh&for_hardware=usb:x",
            400,
            "Hardware identifier 'usb:x'",
        ),
        // Follows MAAS's `api/machines.py`, `forms/__init__.py`.
        (
            "machines/",
            "architecture=amd64&mac_addresses=52:54:00:aa:00:09&power_type=manual&min_hwe_kernel=x",
            400,
            "must start with",
        ),
        (
            "machines/p77gwg/?op=commission",
            "testing_scripts=",
            400,
            "Select a valid choice.",
        ),
        // `models/dnsresource.py` finds no label in such a name.
        (
            "dnsresources/",
            "fqdn=a_b.example.com",
            404,
            "No Domain matches",
        ),
        (
            "dnsresources/",
            "fqdn=ab.example.com&ip_addresses=x",
            500,
            "failed to detect",
        ),
    ] {
        let (found, text) = maas.post_text(path, form).await;
        assert_eq!(found, status, "{path} {form}: {text}");
        assert!(text.contains(words), "{path} {form}: {text}");
    }
}

/// `reserve` in `api/ip_addresses.py` works in one transaction.
#[tokio::test]
async fn failed_ip_reservation_leaves_the_address_free() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let reserve = "ipaddresses/?op=reserve";
    let (status, text) = maas
        .post_text(reserve, "ip=10.20.0.203&hostname=www.nowhere.test")
        .await;
    assert_eq!(status, 404, "{text}");
    maas.post_json(reserve, "ip=10.20.0.203").await;
}

/// `forms/__init__.py` defaults an omitted parent to its numeric ID, and then fails to look it up.
#[tokio::test]
async fn updating_a_child_device_requires_the_parent_field() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let device = maas
        .post_json("devices/", "mac_addresses=52:54:00:aa:00:03&parent=p77gwg")
        .await;
    let path = format!("devices/{}/", device["system_id"].as_str().expect("id"));
    let request = maas
        .request(reqwest::Method::PUT, &path)
        .header("Content-Type", "application/x-www-form-urlencoded")
        .body("description=camera");
    assert_eq!(request.send().await.expect("answer").status().as_u16(), 400);
    maas.put_json(&path, "description=camera&parent=p77gwg")
        .await;
}

#[tokio::test]
async fn a_device_is_in_the_domain_of_its_parent() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let id = testbed
        .region()
        .machine_named("node01")
        .expect("node01")
        .system_id;
    maas.put_json(&format!("machines/{id}/"), "domain=lab.test")
        .await;
    let form = format!("mac_addresses=52:54:00:aa:00:02&parent={id}");
    let device = maas.post_json("devices/", &form).await;
    assert_eq!(device["domain"]["name"], "lab.test");
}
