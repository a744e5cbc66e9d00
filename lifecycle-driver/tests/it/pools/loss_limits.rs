//! `max_lost` and saved plans limit losses at the moment of the loss, not only when a run starts.

use lifecycle_core::Pct;
use lifecycle_driver::pools::PoolsFile;
use lifecycle_driver::{PLAN_CHANGED, TOO_MANY_LOST};

use crate::support::events::pause_at;
use crate::support::pools::{Fixture, HOUR, lab};

const CONTRACT_FIRST: &str = "rolling_update: contract_first";
const SCALABLE: &str = "min_size: 1, max_size: 5";

fn limited(mut file: PoolsFile, max_lost: u32) -> PoolsFile {
    file.document.max_lost = Some(Pct::Count(max_lost));
    file
}

#[tokio::test]
async fn watch_applies_the_limit_when_a_spare_becomes_free_later() {
    for (max_lost, expected_releases) in [(1, 0), (3, 3)] {
        let it = Fixture::start().await;
        it.admin.apply(&lab(3, "jammy", "")).await.unwrap();
        let spares = it.allocate_all_spares().await;
        let mut watch = it.admin.keep(limited(lab(3, "noble", ""), max_lost));
        let mut events = it.run_for(&mut watch, HOUR).await;
        it.free(&spares);
        it.testbed.history().clear();
        events += &it.run_for(&mut watch, 3 * HOUR).await;

        assert_eq!(it.requests("release"), expected_releases, "{events}");
        assert_eq!(it.requests("allocate"), expected_releases, "{events}");
        let warnings = events.matches("max_lost in the document allows 1").count();
        assert_eq!(warnings, usize::from(max_lost == 1), "{events}");
    }
}

#[tokio::test]
async fn machines_that_are_unlocked_one_by_one_share_the_limit() {
    let it = Fixture::start().await;
    let old = lab(3, "jammy", CONTRACT_FIRST);
    it.admin.apply(&old).await.unwrap();
    let before = it.deployed_by("admin").await;
    let handles = before.keys().map(|name| it.maas.machine(it.id(name)));
    let locked: Vec<_> = handles.skip(1).collect();
    for machine in &locked {
        machine.lock(None).await.unwrap();
    }
    let mut watch = it.admin.keep(limited(lab(3, "noble", CONTRACT_FIRST), 1));
    let mut events = it.run_for(&mut watch, HOUR).await;
    for machine in &locked {
        machine.unlock(None).await.unwrap();
        events += &it.run_for(&mut watch, HOUR).await;
    }
    assert_eq!(it.requests("release"), 1, "{events}");
    assert!(events.contains(TOO_MANY_LOST), "{events}");
    assert_eq!(it.deployed_by("admin").await.len(), 3);
}

#[tokio::test]
async fn apply_finishes_the_started_replacement_and_then_fails() {
    let it = Fixture::start().await;
    let old = lab(2, "jammy", CONTRACT_FIRST);
    it.admin.apply(&old).await.unwrap();
    let last = it.deployed_by("admin").await.pop_last().unwrap().0;
    let locked = it.maas.machine(it.id(&last));
    locked.lock(None).await.unwrap();
    let driver = it.admin.clone().max_lost(Pct::Count(1));
    let mut rollout = driver.apply(&lab(2, "noble", CONTRACT_FIRST));
    pause_at(&mut rollout, "giving").await;
    locked.unlock(None).await.unwrap();

    let error = rollout.finish().await.unwrap_err();
    assert_eq!(error.code(), TOO_MANY_LOST, "{error}");
    assert!(error.message().contains("`max_lost` allows 1"), "{error}");
    assert_eq!(it.requests("release"), 1);
    assert_eq!(it.deployed_by("admin").await.len(), 2);
}

#[tokio::test]
async fn each_scaling_is_a_change_of_its_own() {
    let it = Fixture::start().await;
    let mut watch = it.admin.keep(limited(lab(5, "jammy", SCALABLE), 1));
    it.run_for(&mut watch, HOUR).await;
    for (size, expected) in [(4, 4), (3, 3), (1, 3)] {
        it.admin.scale("lab", None, size).await.unwrap();
        let events = it.run_for(&mut watch, HOUR).await;
        assert_eq!(it.deployed_by("admin").await.len(), expected, "{events}");
        assert_eq!(events.contains(TOO_MANY_LOST), size == 1, "{events}");
    }
}

#[tokio::test]
async fn repairs_and_removals_do_not_count() {
    let it = Fixture::start().await;
    let file = lab(3, "jammy", "ready: {replace_after_s: 600}");
    let unreachable = std::sync::Arc::new(std::sync::Mutex::new(String::new()));
    let hostname = unreachable.clone();
    let driver = it
        .admin
        .clone()
        .is_ready(move |machine| std::future::ready(Ok(machine.name != *hostname.lock().unwrap())));
    let mut watch = driver.keep(limited(file, 0));
    it.run_for(&mut watch, HOUR).await;
    let before = it.deployed_by("admin").await;
    let names: Vec<&String> = before.keys().collect();

    it.admin.remove("lab", names[0]).await.unwrap();
    let mut events = it.run_for(&mut watch, HOUR).await;
    unreachable.lock().unwrap().clone_from(names[1]);
    events += &it.run_for(&mut watch, 2 * HOUR).await;

    let after = it.deployed_by("admin").await;
    assert_eq!(after.len(), 3, "{events}");
    let kept = before
        .iter()
        .filter(|(name, id)| after.get(*name) == Some(id));
    assert_eq!(kept.count(), 1, "{events}");
    assert!(!events.contains(TOO_MANY_LOST), "{events}");
}

#[tokio::test]
async fn removal_proceeds_while_the_limit_blocks_a_change() {
    for strategy in ["expand_first", "contract_first"] {
        let it = Fixture::start().await;
        let fields = format!("rolling_update: {strategy}");
        it.admin.apply(&lab(3, "jammy", &fields)).await.unwrap();
        let mut before = it.deployed_by("admin").await;
        // Locked machines let the document pass the check of its plan.
        let locked: Vec<_> = before.keys().map(|n| it.maas.machine(it.id(n))).collect();
        for machine in &locked {
            machine.lock(None).await.unwrap();
        }
        let mut watch = it.admin.keep(limited(lab(3, "noble", &fields), 1));
        it.run_for(&mut watch, HOUR).await;
        for machine in &locked {
            machine.unlock(None).await.unwrap();
        }
        let mut events = it.run_for(&mut watch, HOUR).await;
        assert!(events.contains(TOO_MANY_LOST), "{events}");

        let (removed, _) = before.pop_last().unwrap();
        it.admin.remove("lab", &removed).await.unwrap();
        events += &it.run_for(&mut watch, 2 * HOUR).await;
        let after = it.deployed_by("admin").await;
        assert!(!after.contains_key(&removed), "{events}");
        assert_eq!((after.len(), it.requests("release")), (3, 1), "{events}");
        assert!(before.iter().all(|(name, id)| after.get(name) == Some(id)));
    }
}

#[tokio::test]
async fn removal_proceeds_while_the_limit_blocks_scaling_down() {
    let it = Fixture::start().await;
    let mut watch = it.admin.keep(limited(lab(4, "jammy", SCALABLE), 1));
    it.run_for(&mut watch, HOUR).await;
    let mut before = it.deployed_by("admin").await;
    it.admin.scale("lab", None, 1).await.unwrap();
    let mut events = it.run_for(&mut watch, HOUR).await;
    let (removed, _) = before.pop_last().unwrap();
    it.admin.remove("lab", &removed).await.unwrap();
    events += &it.run_for(&mut watch, HOUR).await;
    assert_eq!(it.deployed_by("admin").await, before, "{events}");
}

#[tokio::test]
async fn removal_before_the_run_does_not_count() {
    for is_watch in [false, true] {
        let it = Fixture::start().await;
        let file = limited(lab(2, "jammy", ""), 0);
        it.admin.apply(&file).await.unwrap();
        let (removed, _) = it.deployed_by("admin").await.pop_last().unwrap();
        it.admin.remove("lab", &removed).await.unwrap();
        assert_eq!(it.admin.preview(&file).await.unwrap().warnings, []);
        if is_watch {
            it.run_for(&mut it.admin.keep(file), HOUR).await;
        } else {
            it.admin.apply(&file).await.unwrap();
        }
        let after = it.deployed_by("admin").await;
        assert!(after.len() == 2 && !after.contains_key(&removed));
    }
}

#[tokio::test]
async fn scaling_up_during_a_removal_is_not_blocked() {
    let it = Fixture::start().await;
    let mut watch = it.admin.keep(limited(lab(2, "jammy", SCALABLE), 0));
    it.run_for(&mut watch, HOUR).await;
    let (removed, _) = it.deployed_by("admin").await.pop_last().unwrap();
    it.admin.remove("lab", &removed).await.unwrap();
    pause_at(&mut watch, "→ Deploying").await;
    it.admin.scale("lab", None, 3).await.unwrap();
    let events = it.run_for(&mut watch, HOUR).await;
    let after = it.deployed_by("admin").await;
    assert!(
        after.len() == 3 && !after.contains_key(&removed),
        "{events}"
    );
    assert!(!events.contains(TOO_MANY_LOST), "{events}");
}

#[tokio::test]
async fn percentage_refers_to_the_machines_that_the_watch_has_created() {
    let it = Fixture::start().await;
    let mut file = lab(4, "jammy", "");
    file.document.max_lost = Some(Pct::Percent(25));
    let mut watch = it.admin.keep(file);
    it.run_for(&mut watch, HOUR).await;
    let (outdated, _) = it.deployed_by("admin").await.pop_last().unwrap();
    let revision = [("palette-maas.revision".to_owned(), "old".to_owned())];
    let machine = it.maas.machine(it.id(&outdated));
    machine
        .set_workload_annotations(&revision.into())
        .await
        .unwrap();
    let events = it.run_for(&mut watch, HOUR).await;
    assert_eq!(it.requests("release"), 1, "{events}");
    assert!(!events.contains(TOO_MANY_LOST), "{events}");
}

#[tokio::test]
async fn delete_ignores_the_limit_of_the_document() {
    let it = Fixture::start().await;
    let file = limited(lab(2, "jammy", ""), 0);
    it.admin.apply(&file).await.unwrap();
    assert_eq!(it.admin.give_back(&file).await.unwrap().machines.len(), 2);
}

/// The first run either finishes, or is killed before it can record that its machines are ready.
#[tokio::test]
async fn plan_that_only_adds_machines_releases_none_after_scaling_down() {
    for is_killed in [false, true] {
        let it = Fixture::start().await;
        let file = lab(3, "jammy", SCALABLE);
        let plan = it.admin.preview(&file).await.unwrap().agreement.unwrap();
        let job = it.admin.clone().agreed(&plan);
        let mut first_run = job.apply(&file);
        if is_killed {
            for _ in 0..3 {
                pause_at(&mut first_run, "→ Deploying").await;
            }
            drop(first_run);
            it.testbed.clock().advance(HOUR).await;
        } else {
            first_run.finish().await.unwrap();
        }
        it.admin.scale("lab", None, 1).await.unwrap();

        let error = job.apply(&file).await.unwrap_err();
        assert_eq!(error.code(), PLAN_CHANGED, "{error}");
        assert_eq!(it.deployed_by("admin").await.len(), 3);
    }
}

#[tokio::test]
async fn plan_releases_no_machine_that_was_still_deploying_when_it_was_saved() {
    let it = Fixture::start().await;
    let file = lab(2, "jammy", SCALABLE);
    let mut first_run = it.admin.apply(&file);
    pause_at(&mut first_run, "→ Deploying").await;
    let plan = it.admin.preview(&file).await.unwrap().agreement.unwrap();
    assert_eq!((plan.lost.len(), plan.unfinished.len()), (0, 2));
    first_run.finish().await.unwrap();
    it.admin.scale("lab", None, 1).await.unwrap();

    let job = it.admin.clone().agreed(&plan);
    assert_eq!(job.apply(&file).await.unwrap_err().code(), PLAN_CHANGED);
    assert_eq!(it.deployed_by("admin").await.len(), 2);
}

#[tokio::test]
async fn plan_replaces_a_new_machine_that_never_becomes_ready() {
    let it = Fixture::start().await;
    let file = lab(1, "jammy", "ready: {within_s: 600}");
    let plan = it.admin.preview(&file).await.unwrap().agreement.unwrap();
    let first = std::sync::OnceLock::new();
    let job = it.admin.clone().agreed(&plan).is_ready(move |machine| {
        let is_first = *first.get_or_init(|| machine.uid.clone()) == machine.uid;
        std::future::ready(Ok(!is_first))
    });
    job.apply(&file).await.unwrap();
    assert_eq!((it.requests("release"), it.requests("deploy")), (1, 2));
}
