//! The annotation that records the roles which a document has granted.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::fixture::read_field;
use crate::support::profiles_fixture::ProfilesFixture;

const NAME: &str = "57d45a7a/role-bindings";

#[tokio::test]
async fn stored_grant_is_revoked_and_that_of_another_user_stays() {
    let mut lab = ProfilesFixture::start().await;
    let uid = lab.apply().await.unwrap().uid;

    let mut stored: Value = read_field(NAME, "/rbacs/0");
    let subjects = stored["spec"]["bindings"][0]["subjects"]
        .as_array_mut()
        .unwrap();
    subjects.push(json!({"name": "auditors", "type": "Group"}));
    let rbac = json!({"metadata": {"name": stored["metadata"]["name"]}, "spec": stored["spec"]});
    lab.call("PUT", "/config/rbacs", json!({"rbacs": [rbac]}))
        .await;
    for (key, value) in read_field::<BTreeMap<String, String>>(NAME, "/annotations") {
        lab.palette
            .cluster(&uid)
            .set_own_annotation(&key, Some(&value))
            .await
            .unwrap();
    }

    lab.fields["role_bindings"] = json!([]);
    lab.apply().await.unwrap();
    let remaining = lab
        .call("GET", "/config/rbacs", Value::Null)
        .await
        .to_string();
    assert!(
        remaining.contains("auditors") && !remaining.contains("operators"),
        "{remaining}"
    );
}
