//! The annotation that lists the members of a document's pools.

use super::fixture::read;
use crate::support::request_history::write_summaries;
use crate::support::stored_data::StoredPools;

const NAME: &str = "1ba6fa57/member-list";

#[tokio::test]
async fn stored_list_needs_no_rewrite() {
    let stored: StoredPools = read(NAME);
    let lab = stored.load().await;
    lab.admin.apply(&stored.document()).await.unwrap();
    assert_eq!(write_summaries(&lab.testbed), [""; 0]);
}

#[tokio::test]
async fn stored_list_finds_a_member_that_lost_its_agent_name_without_a_search() {
    let stored: StoredPools = read(NAME);
    let lab = stored.load().await;
    let machine = lab.maas.machine("fpy8qd");
    machine.mark_broken(None).await.unwrap();
    machine.mark_fixed(None).await.unwrap();

    lab.testbed.history().clear();
    assert_eq!(lab.admin.status("lab").await.unwrap().nodes.len(), 2);
    let mut reads = lab.testbed.history().requests();
    reads.retain(|request| request.query.contains("status=deployed"));
    assert_eq!(reads.len(), 1);
    assert!(
        reads[0].query.starts_with("id=fpy8qd&"),
        "{}",
        reads[0].query
    );
}
