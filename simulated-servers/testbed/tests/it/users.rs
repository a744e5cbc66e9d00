//! Deleting users.

use reqwest::Method;

use crate::common::{MaasClient, start_paused_testbed};
use crate::hardware::machine::field_values;

#[tokio::test]
async fn deleting_a_user_can_transfer_their_resources() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let user = MaasClient::with_key(&testbed, testbed.maas_user_api_key());
    user.post_json("ipaddresses/?op=reserve", "subnet=1").await;
    let delete = maas.request(Method::DELETE, "users/user1/").send().await;
    let refusal = delete.expect("answer").text().await.expect("text");
    assert!(refusal.contains("1 static IP address(es), "), "{refusal}");
    assert_eq!(
        maas.delete("users/user1/?transfer_resources_to=nobody")
            .await,
        404
    );
    let before = maas.get("machines/?owner=user1").await;
    assert_eq!(
        maas.delete("users/user1/?transfer_resources_to=user2")
            .await,
        204
    );
    let after = maas.get("machines/?owner=user2").await;
    assert_eq!(
        field_values(&after, "hostname"),
        field_values(&before, "hostname")
    );
    let addresses = maas.get("ipaddresses/?owner=user2").await;
    assert_eq!(addresses.as_array().map(Vec::len), Some(1));
}
