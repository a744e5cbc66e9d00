//! DNS resources and their IP addresses.

use serde_json::{Value, json};

use crate::common::{MaasClient, start_paused_testbed};
use crate::hardware::machine::field_values;

#[tokio::test]
async fn dns_update_accepts_the_same_fields_as_create() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let made = maas
        .post_json(
            "dnsresources/",
            "fqdn=a.example.com&ip_addresses=10.10.0.151",
        )
        .await;
    let item = format!("dnsresources/{}/", made["id"]);
    for (form, fqdn) in [
        ("fqdn=b.example.com", "b.example.com"),
        ("name=c&domain=lab.test", "c.lab.test"),
        ("domain=0", "c.maas"),
    ] {
        let changed = maas.put_json(&item, form).await;
        assert_eq!(changed["fqdn"], fqdn, "{form}");
        assert_eq!(
            field_values(&changed["ip_addresses"], "ip"),
            ["10.10.0.151"]
        );
    }
}

/// MAAS does not delete a DNS resource's addresses (`maasserver/models/signals/dnsresource.py`). The vendor's Terraform
/// provider therefore releases them after deleting the resource (`resource_maas_dns_record.go`).
#[tokio::test]
async fn ip_stays_reserved_after_its_dns_resources_are_deleted() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let create = async |name: &str| {
        let form = format!("fqdn={name}.maas&ip_addresses=10.99.0.1");
        let made = maas.post_json("dnsresources/", &form).await;
        format!("dnsresources/{}/", made["id"])
    };
    let (one, two) = (create("one").await, create("two").await);
    let reserved = async || -> Value { maas.get("ipaddresses/?ip=10.99.0.1").await };
    assert_eq!(maas.delete(&one).await, 204);
    let left = maas.get(&two).await;
    assert_eq!(field_values(&left["ip_addresses"], "ip"), ["10.99.0.1"]);
    assert_eq!(reserved().await.as_array().map(Vec::len), Some(1));
    assert_eq!(maas.delete(&two).await, 204);
    assert_eq!(reserved().await[0]["alloc_type_name"], "User reserved");
    let (status, text) = maas
        .post_text("ipaddresses/?op=release", "ip=10.99.0.1")
        .await;
    assert_eq!(status, 204, "{text}");
    assert_eq!(reserved().await, json!([]));

    // Releasing the last address deletes the DNS resource (`maasserver/models/signals/staticipaddress.py`).
    create("three").await;
    let (status, text) = maas
        .post_text("ipaddresses/?op=release", "ip=10.99.0.1")
        .await;
    assert_eq!(status, 204, "{text}");
    assert_eq!(maas.get("dnsresources/?fqdn=three.maas").await, json!([]));
}

#[tokio::test]
async fn srv_fqdn_needs_three_labels_before_the_domain() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let create = async |name: &str| {
        let form = format!("{name}&rrtype=SRV&rrdata=0+5+5060+sip.example.com");
        maas.post_text("dnsresourcerecords/", &form).await
    };
    let (status, text) = create("fqdn=_sip._tcp.voip.example.com").await;
    assert_eq!(status, 200, "{text}");
    let found = maas.get("dnsresources/?domain=example.com").await;
    assert!(
        found.to_string().contains("_sip._tcp.voip.example.com"),
        "{found}"
    );
    // With fewer labels MAAS looks for the domain "com".
    let (status, text) = create("fqdn=_ldap._tcp.example.com").await;
    assert_eq!(
        (status, &*text),
        (404, "No Domain matches the given query.")
    );
    assert_eq!(create("name=_ldap._tcp&domain=example.com").await.0, 200);
}

/// MAAS also lists the addresses of each DNS name as synthetic records. See `_generate_synthetic_rrdata` in
/// `src/maasserver/api/dnsresources.py`.
#[tokio::test]
async fn listing_all_dns_resources_includes_synthetic_address_records() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let form = "fqdn=web.example.com&ip_addresses=10.20.0.210";
    let made = maas.post_json("dnsresources/", form).await;
    let found = maas.get("dnsresources/?all=true&domain=example.com").await;
    assert_eq!(field_values(&found, "id"), [&json!(-1), &made["id"]]);
    let record = &found[0]["resource_records"][0];
    assert_eq!(
        [&record["rrdata"], &record["dnsresource_id"]],
        [&json!("10.20.0.210"), &made["id"]]
    );
}
