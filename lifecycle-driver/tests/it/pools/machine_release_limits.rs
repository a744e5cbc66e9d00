//! `max_lost` and saved plans limit losses at the moment of the loss, not only when a run starts.

use lifecycle_core::Pct;
use lifecycle_driver::pools::PoolsDocument;
use lifecycle_driver::{PLAN_CHANGED, TOO_MANY_LOST};

use crate::support::event_collection::pause_at_event;
use crate::support::member_origin::{create_pools, repeat_with_adopted_members};
use crate::support::pools_fixture::{HOUR, PoolsFixture, lab_document};

const CONTRACT_FIRST: &str = "rolling_update: contract_first";
const SCALABLE: &str = "min_size: 1, max_size: 5";

fn with_max_lost(mut file: PoolsDocument, max_lost: u32) -> PoolsDocument {
    file.document.max_lost = Some(Pct::Count(max_lost));
    file
}

#[tokio::test]
async fn release_limit_still_applies_when_a_blocked_rollout_resumes() {
    for (max_lost, expected_releases) in [(1, 0), (3, 3)] {
        let fixture = PoolsFixture::start().await;
        create_pools(
            &fixture.testbed,
            &fixture.admin,
            &lab_document(3, "jammy", ""),
        )
        .await;
        let spares = fixture.allocate_all_spares().await;
        let mut watch = fixture
            .admin
            .reconcile(with_max_lost(lab_document(3, "noble", ""), max_lost));
        let mut events = fixture.run_for(&mut watch, HOUR).await;
        fixture.release_machines(&spares);
        fixture.testbed.history().clear();
        events += &fixture.run_for(&mut watch, 3 * HOUR).await;

        assert_eq!(
            fixture.count_requests("release"),
            expected_releases,
            "{events}"
        );
        assert_eq!(
            fixture.count_requests("allocate"),
            expected_releases,
            "{events}"
        );
        let warnings = events
            .matches("limit: 1, set by `max_lost` in the document")
            .count();
        assert_eq!(warnings, usize::from(max_lost == 1), "{events}");
    }
}

#[tokio::test]
async fn machines_unlocked_one_by_one_count_toward_the_same_release_limit() {
    let fixture = PoolsFixture::start().await;
    let old = lab_document(3, "jammy", CONTRACT_FIRST);
    create_pools(&fixture.testbed, &fixture.admin, &old).await;
    let before = fixture.deployed_by("admin").await;
    let handles = before
        .keys()
        .map(|name| fixture.maas.machine(fixture.system_id(name)));
    let locked: Vec<_> = handles.skip(1).collect();
    for machine in &locked {
        machine.lock(None).await.unwrap();
    }
    let mut watch = fixture
        .admin
        .reconcile(with_max_lost(lab_document(3, "noble", CONTRACT_FIRST), 1));
    let mut events = fixture.run_for(&mut watch, HOUR).await;
    for machine in &locked {
        machine.unlock(None).await.unwrap();
        events += &fixture.run_for(&mut watch, HOUR).await;
    }
    assert_eq!(fixture.count_requests("release"), 1, "{events}");
    assert!(events.contains(TOO_MANY_LOST), "{events}");
    assert_eq!(fixture.deployed_by("admin").await.len(), 3);
}

#[tokio::test]
async fn apply_finishes_the_current_replacement_before_failing_at_the_release_limit() {
    let fixture = PoolsFixture::start().await;
    let old = lab_document(2, "jammy", CONTRACT_FIRST);
    create_pools(&fixture.testbed, &fixture.admin, &old).await;
    let last = fixture.deployed_by("admin").await.pop_last().unwrap().0;
    let locked = fixture.maas.machine(fixture.system_id(&last));
    locked.lock(None).await.unwrap();
    let driver = fixture.admin.clone().max_lost(Pct::Count(1));
    let mut rollout = driver.apply(&lab_document(2, "noble", CONTRACT_FIRST));
    pause_at_event(&mut rollout, ": releasing").await;
    locked.unlock(None).await.unwrap();

    let error = rollout.finish().await.unwrap_err();
    assert_eq!(error.code(), TOO_MANY_LOST, "{error}");
    assert!(
        error.to_string().contains("limit: 1, set by `max_lost`"),
        "{error}"
    );
    assert_eq!(fixture.count_requests("release"), 1);
    assert_eq!(fixture.deployed_by("admin").await.len(), 2);
}

#[tokio::test]
async fn release_limit_applies_to_each_scale_down_separately() {
    let fixture = PoolsFixture::start().await;
    let mut watch = fixture
        .admin
        .reconcile(with_max_lost(lab_document(5, "jammy", SCALABLE), 1));
    fixture.run_for(&mut watch, HOUR).await;
    for (size, expected) in [(4, 4), (3, 3), (1, 3)] {
        fixture.admin.scale("lab", None, size).await.unwrap();
        let events = fixture.run_for(&mut watch, HOUR).await;
        assert_eq!(
            fixture.deployed_by("admin").await.len(),
            expected,
            "{events}"
        );
        assert_eq!(events.contains(TOO_MANY_LOST), size == 1, "{events}");
    }
}

#[tokio::test]
async fn repairs_and_manual_removals_do_not_count_toward_the_release_limit() {
    let fixture = PoolsFixture::start().await;
    let file = lab_document(3, "jammy", "ready: {replace_after_s: 600}");
    let unreachable = std::sync::Arc::new(std::sync::Mutex::new(String::new()));
    let hostname = unreachable.clone();
    let driver = fixture
        .admin
        .clone()
        .is_ready(move |machine| std::future::ready(Ok(machine.name != *hostname.lock().unwrap())));
    let mut watch = driver.reconcile(with_max_lost(file, 0));
    fixture.run_for(&mut watch, HOUR).await;
    let before = fixture.deployed_by("admin").await;
    let names: Vec<&String> = before.keys().collect();

    fixture.admin.remove("lab", names[0]).await.unwrap();
    let mut events = fixture.run_for(&mut watch, HOUR).await;
    unreachable.lock().unwrap().clone_from(names[1]);
    events += &fixture.run_for(&mut watch, 2 * HOUR).await;

    let after = fixture.deployed_by("admin").await;
    assert_eq!(after.len(), 3, "{events}");
    let unchanged = before
        .iter()
        .filter(|(name, id)| after.get(*name) == Some(id));
    assert_eq!(unchanged.count(), 1, "{events}");
    assert!(!events.contains(TOO_MANY_LOST), "{events}");
}

#[tokio::test]
async fn manual_removal_proceeds_while_the_release_limit_blocks_a_rollout() {
    for strategy in ["expand_first", "contract_first"] {
        let fixture = PoolsFixture::start().await;
        let fields = format!("rolling_update: {strategy}");
        create_pools(
            &fixture.testbed,
            &fixture.admin,
            &lab_document(3, "jammy", &fields),
        )
        .await;
        let mut before = fixture.deployed_by("admin").await;
        // Locked machines let the document pass the check of its plan.
        let locked: Vec<_> = before
            .keys()
            .map(|n| fixture.maas.machine(fixture.system_id(n)))
            .collect();
        for machine in &locked {
            machine.lock(None).await.unwrap();
        }
        let mut watch = fixture
            .admin
            .reconcile(with_max_lost(lab_document(3, "noble", &fields), 1));
        fixture.run_for(&mut watch, HOUR).await;
        for machine in &locked {
            machine.unlock(None).await.unwrap();
        }
        let mut events = fixture.run_for(&mut watch, HOUR).await;
        assert!(events.contains(TOO_MANY_LOST), "{events}");

        let (removed, _) = before.pop_last().unwrap();
        fixture.admin.remove("lab", &removed).await.unwrap();
        events += &fixture.run_for(&mut watch, 2 * HOUR).await;
        let after = fixture.deployed_by("admin").await;
        assert!(!after.contains_key(&removed), "{events}");
        assert_eq!(
            (after.len(), fixture.count_requests("release")),
            (3, 1),
            "{events}"
        );
        assert!(before.iter().all(|(name, id)| after.get(name) == Some(id)));
    }
}

#[tokio::test]
async fn manual_removal_proceeds_while_the_release_limit_blocks_scaling_down() {
    let fixture = PoolsFixture::start().await;
    let mut watch = fixture
        .admin
        .reconcile(with_max_lost(lab_document(4, "jammy", SCALABLE), 1));
    fixture.run_for(&mut watch, HOUR).await;
    let mut before = fixture.deployed_by("admin").await;
    fixture.admin.scale("lab", None, 1).await.unwrap();
    let mut events = fixture.run_for(&mut watch, HOUR).await;
    let (removed, _) = before.pop_last().unwrap();
    fixture.admin.remove("lab", &removed).await.unwrap();
    events += &fixture.run_for(&mut watch, HOUR).await;
    assert_eq!(fixture.deployed_by("admin").await, before, "{events}");
}

#[tokio::test]
async fn manual_removal_requested_before_apply_does_not_count_toward_the_release_limit() {
    for is_watch in [false, true] {
        let fixture = PoolsFixture::start().await;
        let file = with_max_lost(lab_document(2, "jammy", ""), 0);
        create_pools(&fixture.testbed, &fixture.admin, &file).await;
        let (removed, _) = fixture.deployed_by("admin").await.pop_last().unwrap();
        fixture.admin.remove("lab", &removed).await.unwrap();
        let warnings = fixture.admin.preview(&file).await.unwrap().warnings;
        assert!(
            warnings.iter().all(|it| it.code == "W_MANUAL_POWER"),
            "{warnings:?}"
        );
        if is_watch {
            fixture
                .run_for(&mut fixture.admin.reconcile(file), HOUR)
                .await;
        } else {
            fixture.admin.apply(&file).await.unwrap();
        }
        let after = fixture.deployed_by("admin").await;
        assert!(after.len() == 2 && !after.contains_key(&removed));
    }
}

#[tokio::test]
async fn release_limit_does_not_block_scaling_up_during_a_manual_removal() {
    let fixture = PoolsFixture::start().await;
    let mut watch = fixture
        .admin
        .reconcile(with_max_lost(lab_document(2, "jammy", SCALABLE), 0));
    fixture.run_for(&mut watch, HOUR).await;
    let (removed, _) = fixture.deployed_by("admin").await.pop_last().unwrap();
    fixture.admin.remove("lab", &removed).await.unwrap();
    pause_at_event(&mut watch, "→ Deploying").await;
    fixture.admin.scale("lab", None, 3).await.unwrap();
    let events = fixture.run_for(&mut watch, HOUR).await;
    let after = fixture.deployed_by("admin").await;
    assert!(
        after.len() == 3 && !after.contains_key(&removed),
        "{events}"
    );
    assert!(!events.contains(TOO_MANY_LOST), "{events}");
}

#[tokio::test]
async fn percentage_release_limit_grows_with_the_pool_during_a_run() {
    let fixture = PoolsFixture::start().await;
    let mut file = lab_document(4, "jammy", "");
    file.document.max_lost = Some(Pct::Percent(25));
    let mut watch = fixture.admin.reconcile(file);
    fixture.run_for(&mut watch, HOUR).await;
    let (outdated, _) = fixture.deployed_by("admin").await.pop_last().unwrap();
    let revision = [("palette-maas.revision".to_owned(), "old".to_owned())];
    let machine = fixture.maas.machine(fixture.system_id(&outdated));
    machine
        .set_workload_annotations(&revision.into())
        .await
        .unwrap();
    let events = fixture.run_for(&mut watch, HOUR).await;
    assert_eq!(fixture.count_requests("release"), 1, "{events}");
    assert!(!events.contains(TOO_MANY_LOST), "{events}");
}

#[tokio::test]
async fn deleting_pools_ignores_the_release_limit() {
    let fixture = PoolsFixture::start().await;
    let file = with_max_lost(lab_document(2, "jammy", ""), 0);
    create_pools(&fixture.testbed, &fixture.admin, &file).await;
    assert_eq!(
        fixture.admin.destroy(&file).await.unwrap().machines.len(),
        2
    );
}

/// The first run either finishes, or is killed before it can record that its machines are ready.
#[tokio::test]
async fn saved_plan_that_only_adds_machines_is_rejected_after_a_scale_down() {
    for is_killed in [false, true] {
        let fixture = PoolsFixture::start().await;
        let file = lab_document(3, "jammy", SCALABLE);
        let plan = fixture
            .admin
            .preview(&file)
            .await
            .unwrap()
            .agreement
            .unwrap();
        let job = fixture.admin.clone().plan(&plan);
        let mut first_run = job.apply(&file);
        if is_killed {
            for _ in 0..3 {
                pause_at_event(&mut first_run, "→ Deploying").await;
            }
            drop(first_run);
            fixture.testbed.clock().advance(HOUR).await;
        } else {
            first_run.finish().await.unwrap();
        }
        fixture.admin.scale("lab", None, 1).await.unwrap();

        let error = job.apply(&file).await.unwrap_err();
        assert_eq!(error.code(), PLAN_CHANGED, "{error}");
        assert_eq!(fixture.deployed_by("admin").await.len(), 3);
    }
}

#[tokio::test]
async fn saved_plan_does_not_release_machines_that_were_deploying_when_it_was_saved() {
    let fixture = PoolsFixture::start().await;
    let file = lab_document(2, "jammy", SCALABLE);
    let mut first_run = fixture.admin.apply(&file);
    pause_at_event(&mut first_run, "→ Deploying").await;
    let plan = fixture
        .admin
        .preview(&file)
        .await
        .unwrap()
        .agreement
        .unwrap();
    assert_eq!((plan.lost.len(), plan.unfinished.len()), (0, 2));
    first_run.finish().await.unwrap();
    fixture.admin.scale("lab", None, 1).await.unwrap();

    let job = fixture.admin.clone().plan(&plan);
    assert_eq!(job.apply(&file).await.unwrap_err().code(), PLAN_CHANGED);
    assert_eq!(fixture.deployed_by("admin").await.len(), 2);
}

#[tokio::test]
async fn saved_plan_allows_replacing_a_new_machine_that_never_becomes_ready() {
    let fixture = PoolsFixture::start().await;
    let file = lab_document(1, "jammy", "ready: {within_s: 600}");
    let plan = fixture
        .admin
        .preview(&file)
        .await
        .unwrap()
        .agreement
        .unwrap();
    let first = std::sync::OnceLock::new();
    let job = fixture.admin.clone().plan(&plan).is_ready(move |machine| {
        let is_first = *first.get_or_init(|| machine.uid.clone()) == machine.uid;
        std::future::ready(Ok(!is_first))
    });
    job.apply(&file).await.unwrap();
    assert_eq!(
        (
            fixture.count_requests("release"),
            fixture.count_requests("deploy")
        ),
        (1, 2)
    );
}

repeat_with_adopted_members!(
    release_limit_still_applies_when_a_blocked_rollout_resumes,
    machines_unlocked_one_by_one_count_toward_the_same_release_limit,
    apply_finishes_the_current_replacement_before_failing_at_the_release_limit,
    manual_removal_proceeds_while_the_release_limit_blocks_a_rollout,
    deleting_pools_ignores_the_release_limit,
);
