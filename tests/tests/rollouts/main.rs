//! Compares Palette rollouts with [recordings](../../recordings/cluster-api/README.md) of real Cluster API controllers.

#![allow(clippy::unwrap_used, unreachable_pub)]

mod change;
mod forecast;
mod recording;
mod stage;

use change::{SeededRng, recorded_change};
use lifecycle_core::{Code, ManagedBy, Planner, Verb};
use palette_client::{ProfileOptions, ProfilesOptions};
use recording::{Counts, Phase, Recording, RolloutOutline, RolloutSummary, Start};
use stage::{ORDER_TOLERANCE_MS, SimulatedCluster};

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// Applies a recording's change to the simulator, and runs it to completion.
async fn replay_recording(stage: &mut SimulatedCluster, file: &str, start: &Start) {
    let change = recorded_change(file, start);
    let region = stage.testbed.region();
    match file {
        "01-create" => stage.create_cluster(&change).await,
        "09-upgrade" => {
            let (old, new) = (
                stage.profile_version_uid("1.0.0"),
                stage.profile_version_uid("1.1.0"),
            );
            let change = ProfilesOptions::new(ProfileOptions::new(new).replaces(old));
            let cluster = stage.palette.cluster(&stage.uid);
            cluster.update_profiles(&change).await.unwrap();
            cluster.approve_repave().await.unwrap();
        }
        "10-no-spare" => {
            let machines = region.machines().into_iter();
            let free: Vec<_> = machines.filter(|it| it.status == "Ready").collect();
            for machine in &free {
                region.allocate(&machine.system_id, "admin", "").unwrap();
            }
            stage.apply_change(&change).await;
            for _ in 0..100 {
                stage.advance_and_record().await;
            }
            assert_eq!(stage.events, [], "nothing can happen without a machine");
            let mut free = free.iter();
            let fits = free.find(|it| it.pool == "default" && it.architecture.starts_with("amd64"));
            region.release(&fits.unwrap().system_id, false).unwrap();
        }
        "12-failed-deployment" => {
            stage.apply_change(&change).await;
            while stage
                .events
                .last()
                .is_none_or(|event| event.what != Phase::Deploying)
            {
                stage.advance_and_record().await;
            }
            let mut machines = region.machines().into_iter();
            let deploying =
                machines.find(|it| it.status == "Deploying" && it.agent_name == stage.uid);
            let deploying = deploying.unwrap().system_id;
            region.fail_deployment(&deploying, "no answer").unwrap();
        }
        "15-in-place" => {
            for (name, target) in &change {
                let labels = [("rack".to_owned(), "r1".to_owned())];
                let pool = stage.pool_options(name, target).node_labels(labels);
                stage.replace_pool_config(&pool).await;
            }
        }
        "16-delete" => stage.palette.cluster(&stage.uid).delete().await.unwrap(),
        "17-chosen-worker" => {
            let chosen = stage.machine_uid("workers-3").to_owned();
            let workers = stage
                .palette
                .cloud_config(&stage.config)
                .node_pool("workers");
            workers.delete_machine(&chosen).await.unwrap();
            stage.apply_change(&change).await;
        }
        _ => stage.apply_change(&change).await,
    }
    stage.run_until_idle().await;
}

#[test]
fn counts_computed_from_events_match_the_recorded_results() {
    for (file, recording) in Recording::load_all() {
        let counted = Counts::from_events(&recording.start, &recording.events);
        assert_eq!(counted, recording.result, "{file}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn simulated_palette_matches_cluster_api_recordings() {
    let mut wrong = Vec::new();
    for (file, recording) in Recording::load_all() {
        let mut stage = SimulatedCluster::start_with(&recording.start).await;
        replay_recording(&mut stage, &file, &recording.start).await;
        let played = RolloutSummary::from_events(&recording.start, &stage.events);
        if played != recording.summary() {
            let recorded = recording.summary();
            wrong.push(format!(
                "{file}: {}\n{played:#?}\nrecorded: {recorded:#?}",
                recording.about
            ));
        }
        stage.testbed.stop().await;
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn previews_match_cluster_api_recordings() {
    for (file, recording) in Recording::load_all() {
        let start = &recording.start;
        let change = Some(recorded_change(&file, start)).filter(|_| file != "16-delete");
        let plan_with_spares = |free: u32| forecast::preview_change(start, change.as_ref(), free);
        let plan = plan_with_spares(if file == "01-create" { 5 } else { 2 });
        assert!(plan.feasible, "{file}: {plan}");
        let mut recorded = RolloutOutline::from_events(&recording.events, recording.result, 2000);
        let planned = forecast::plan_outline(&plan);
        if change.is_none() || start.control_plane == 0 {
            // Ignore availability while the cluster is being created or deleted.
            recorded.least_ready.clone_from(&planned.least_ready);
        }
        assert_eq!(planned, recorded, "{file}: {plan}");
        if file == "10-no-spare" {
            let stuck = plan_with_spares(0);
            let codes: Vec<Code> = stuck.blockers.iter().map(|blocker| blocker.code).collect();
            assert_eq!(
                (stuck.feasible, codes),
                (false, vec![Code::Capacity]),
                "{stuck}"
            );
        }
    }
}

/// Selecting the Cluster API planner explicitly gives the same plan for every `managed_by` value.
#[test]
fn cluster_api_rollouts_do_not_depend_on_the_cluster_manager() {
    for (file, recording) in Recording::load_all() {
        let start = &recording.start;
        let change = Some(recorded_change(&file, start)).filter(|_| file != "16-delete");
        let free = if file == "01-create" { 5 } else { 2 };
        let expected = forecast::preview_change(start, change.as_ref(), free);
        for managed_by in [ManagedBy::Engine, ManagedBy::Palette, ManagedBy::ClusterApi] {
            let planner = Some(Planner::ClusterApi);
            let mut plan =
                forecast::plan_with_planner(planner, managed_by, start, change.as_ref(), free);
            // Plans for engine-managed clusters also list the allocated machines.
            if managed_by == ManagedBy::Engine {
                let actions = plan.steps.iter_mut().map(|step| &mut step.actions);
                let mut taken = 0;
                for actions in actions {
                    let all = actions.len();
                    actions.retain(|action| action.verb.name() != "allocate");
                    taken += all - actions.len();
                    for action in actions {
                        if let Verb::Deploy { system_id, .. } = &mut action.verb {
                            system_id.clear();
                        }
                    }
                }
                assert!(taken == 5 || file != "01-create", "{file}: {taken}");
            }
            assert_eq!(plan, expected, "{file}, {managed_by:?}: {plan}\n{expected}");
        }
    }
}

/// Covers changes for which there is no recording.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn previews_of_random_changes_match_the_simulated_palette() {
    for is_sequential in [false, true] {
        check_random_changes(is_sequential).await;
    }
}

async fn check_random_changes(is_sequential: bool) {
    let changes = if std::env::var_os("PROVE").is_some() {
        400
    } else {
        24
    };
    let sizes = [("east".to_owned(), 2), ("west".to_owned(), 3)];
    let mut start = Start {
        control_plane: 1,
        pools: sizes.into(),
        is_sequential,
    };
    let mut stage = SimulatedCluster::start_with(&start).await;
    let mut rng = SeededRng(372);
    for number in 0..changes {
        let change = rng.random_change(&start);
        let plan = forecast::preview_change(&start, Some(&change), 10);
        assert!(plan.feasible, "{number}: {change:#?}\n{plan}");
        stage.reset_history();
        stage.apply_change(&change).await;
        stage.run_until_idle().await;
        let counts = Counts::from_events(&start, &stage.events);
        let played = RolloutOutline::from_events(&stage.events, counts, ORDER_TOLERANCE_MS);
        assert_eq!(
            forecast::plan_outline(&plan),
            played,
            "{number}: {start:?} {change:#?}\n{plan}"
        );
        start = start.after_change(&change);
    }
    stage.testbed.stop().await;
}
