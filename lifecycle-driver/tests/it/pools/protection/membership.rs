//! All commands agree on which machines are members, and `disown` is always a way out.

use lifecycle_driver::HolderKind;

use super::fixture::{DataPool, KEEP, assert_contains, document, named};
use crate::support::member_origin::repeat_with_adopted_members;
use crate::support::pools_fixture::HOUR;
use crate::support::simulated_time::run_until;

const ADOPTION_TAG: &str = "palette-maas-adopted_lab";

async fn assert_all_commands_see(pool: &DataPool, expected: &[String]) {
    assert_eq!(pool.members().await, expected);
    let sorted = |mut names: Vec<String>| {
        names.sort();
        names
    };
    let listed = pool
        .new_driver()
        .list()
        .await
        .unwrap()
        .remove("lab")
        .unwrap();
    assert_eq!(
        sorted(listed.nodes.into_iter().map(|it| it.name).collect()),
        expected
    );
    let deletion = pool.new_driver().preview_delete("lab", None).await.unwrap();
    assert_eq!(deletion.machines, expected);
    let holders = pool.new_driver().machine_holders().await.unwrap().machines;
    let held = holders
        .into_iter()
        .filter(|it| it.holder == HolderKind::MachinePool);
    assert_eq!(sorted(held.map(|it| it.hostname).collect()), expected);
}

#[tokio::test]
async fn broken_member_is_replaced_and_blocks_no_command() {
    let pool = DataPool::start(3, KEEP).await;
    pool.handle(&pool.hosts[0])
        .mark_broken(Some("fan"))
        .await
        .unwrap();
    assert_all_commands_see(&pool, &pool.hosts[1..]).await;
    pool.admin.apply(&document(3, "noble", KEEP)).await.unwrap();
    assert_eq!(pool.members().await.len(), 3);
    pool.assert_updated_in_place(&pool.hosts[1..]).await;
    pool.admin.delete("lab").await.unwrap();
    assert_eq!(pool.machine(&pool.hosts[0]).await.status_name, "Broken");
}

#[tokio::test]
async fn broken_machine_can_be_disowned_and_then_stays_out_when_it_is_fixed() {
    for is_off in [false, true] {
        let pool = DataPool::start(2, KEEP).await;
        let (broken, handle) = (&pool.hosts[..1], pool.handle(&pool.hosts[0]));
        if is_off {
            handle.power_off(&Default::default()).await.unwrap();
            pool.testbed.clock().advance(HOUR).await;
        }
        handle.mark_broken(None).await.unwrap();
        let disowned = pool.admin.disown("lab", broken).await.unwrap();
        assert_contains(disowned, "its status stays Broken");
        handle.mark_fixed(None).await.unwrap();
        assert_all_commands_see(&pool, &pool.hosts[1..]).await;
        let tags = handle.get().await.unwrap().tag_names;
        assert!(
            !tags.iter().any(|it| it.starts_with("palette-maas")),
            "{tags:?}"
        );
    }
}

#[tokio::test]
async fn member_whose_release_keeps_failing_can_be_disowned() {
    let pool = DataPool::start(1, KEEP).await;
    pool.testbed
        .region()
        .lose_power_controller(&pool.hosts[0], true);
    pool.admin.delete("lab").await.unwrap_err();
    let disowned = pool.new_driver().disown("lab", &pool.hosts).await.unwrap();
    assert_contains(disowned, "stays unfinished");
    pool.admin.delete("lab").await.unwrap();
    assert_eq!(pool.machine(&pool.hosts[0]).await.status_name, "Deployed");
}

#[tokio::test]
async fn watch_sees_a_member_return_that_was_broken() {
    let pool = DataPool::start(2, "").await;
    let handle = pool.handle(&pool.hosts[0]);
    let mut watch = pool.admin.reconcile(document(2, "jammy", ""));
    run_until(&pool.testbed, &mut watch, HOUR, || false).await;
    handle.mark_broken(None).await.unwrap();
    run_until(&pool.testbed, &mut watch, HOUR, || false).await;
    handle.mark_fixed(None).await.unwrap();
    assert_eq!(pool.members().await.len(), 3);
    run_until(&pool.testbed, &mut watch, HOUR, || false).await;
    assert_eq!(pool.members().await.len(), 2);
}

#[tokio::test]
async fn deleted_adoption_tag_changes_no_membership() {
    for agent_name in ["", "old-script"] {
        let pool = DataPool::empty().await;
        let (file, hosts) = (document(1, "jammy", ""), ["node03".to_owned()]);
        pool.deploy("node03", agent_name).await;
        let options = named("node03").ignore_agent_name(true);
        pool.admin.adopt(&file, &options).await.unwrap();
        pool.maas.tags().delete(ADOPTION_TAG).await.unwrap();
        assert_all_commands_see(&pool, &hosts).await;

        let mut watch = pool.new_driver().reconcile(file);
        for _ in 0..2 {
            run_until(&pool.testbed, &mut watch, HOUR, || false).await;
            assert!(
                pool.maas.tags().delete(ADOPTION_TAG).await.unwrap(),
                "the tag is restored"
            );
        }
        run_until(&pool.testbed, &mut watch, HOUR, || false).await;
        assert_all_commands_see(&pool, &hosts).await;
        assert_eq!(pool.count_requests("allocate"), 0);
    }
}

repeat_with_adopted_members!(
    broken_member_is_replaced_and_blocks_no_command,
    broken_machine_can_be_disowned_and_then_stays_out_when_it_is_fixed,
    member_whose_release_keeps_failing_can_be_disowned,
    watch_sees_a_member_return_that_was_broken,
);
