//! Subnet form values, and the gateway and range that MAAS suggests.

use serde_json::json;

use crate::common::{MaasClient, start_paused_testbed};

#[tokio::test]
async fn zero_means_false_only_for_allow_dns_and_allow_proxy() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let form = "managed=0&active_discovery=false&allow_dns=0&allow_proxy=yes";
    let subnet = maas.put_json("subnets/1/", form).await;
    assert_eq!(
        ["managed", "active_discovery", "allow_dns", "allow_proxy"].map(|field| &subnet[field]),
        [&json!(true), &json!(false), &json!(false), &json!(false)]
    );
    let form = "disabled_boot_architectures=0x07 pxe";
    let subnet = maas.put_json("subnets/1/", form).await;
    let methods = json!(["uefi_amd64_tftp", "pxe"]);
    assert_eq!(subnet["disabled_boot_architectures"], methods);
}

#[tokio::test]
async fn maas_suggests_a_gateway_and_a_dynamic_range() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let subnet = maas.post_json("subnets/", "cidr=10.40.0.0/24").await;
    let path = format!(
        "subnets/{}/?op=statistics&include_suggestions=true",
        subnet["id"]
    );
    let statistics = maas.get(&path).await;
    assert_eq!(statistics["suggested_gateway"], "10.40.0.1");
    let range = &statistics["suggested_dynamic_range"];
    assert_eq!(
        (&range["start"], &range["end"]),
        (&json!("10.40.0.191"), &json!("10.40.0.254"))
    );
    assert_eq!(range["purpose"], json!(["proposed-dynamic"]));
}
