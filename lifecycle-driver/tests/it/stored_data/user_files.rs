//! The MAAS files that hold the pause and the size of a user who cannot create tags.

use std::collections::BTreeMap;

use lifecycle_driver::pools::PoolsDocument;

use super::fixture::read_field;
use crate::support::pools_fixture::PoolsFixture;
use crate::support::simulated_time::maas_client_with_key;

const NAME: &str = "a4b558b9/user-pause-and-size";

#[tokio::test]
async fn stored_files_pause_and_scale_pools_without_members() {
    let lab = PoolsFixture::start().await;
    let maas = maas_client_with_key(&lab.testbed, lab.testbed.maas_user_api_key());
    for (name, content) in read_field::<BTreeMap<String, String>>(NAME, "/files") {
        maas.files()
            .create(&name, content.as_str().into())
            .await
            .unwrap();
    }
    let file =
        PoolsDocument::parse(&read_field::<String>(NAME, "/document"), "pools.yaml").unwrap();

    assert_eq!(lab.user.apply(&file).await.unwrap_err().code(), "E_PAUSED");
    lab.user.resume("lab").await.unwrap();
    lab.user.apply(&file).await.unwrap();
    assert_eq!(lab.user.status("lab").await.unwrap().nodes.len(), 2);
}
