//! A machine whose pool inserted a secret into its user data.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use lifecycle_driver::pools::PoolsDocument;

use super::fixture::read;
use crate::support::request_history::write_requests;
use crate::support::stored_data::StoredPools;

const NAME: &str = "01e37fc1/user-data-secrets";

#[tokio::test]
async fn stored_member_stays_when_its_secret_is_missing_or_rotated() {
    let stored: StoredPools = read(NAME);
    let lab = stored.load().await;
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("pools.yaml");
    let mut file = PoolsDocument::parse(&stored.document, path.to_str().unwrap()).unwrap();

    let nodes = lab.admin.apply(&file).await.unwrap().look.nodes;
    assert_eq!(nodes.len(), 1);
    assert_eq!(lab.count_requests("deploy"), 0);

    std::fs::write(folder.path().join("token"), "second.s3cret").unwrap();
    file.document.pools[0].size = 2;
    let nodes = lab.admin.apply(&file).await.unwrap().look.nodes;
    assert_eq!(nodes.len(), 2);
    assert_eq!(lab.count_requests("release"), 0);

    let mut deployments = write_requests(&lab.testbed);
    deployments.retain(|request| request.query == "op=deploy");
    assert_eq!(deployments.len(), 1);
    let mut form = url::form_urlencoded::parse(deployments[0].body.as_bytes());
    let (_, user_data) = form.find(|(name, _)| name == "user_data").unwrap();
    assert_eq!(
        user_data,
        STANDARD.encode("#!/bin/sh\njoin second.s3cret\n")
    );
}
