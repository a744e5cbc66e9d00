//! Rollouts of clusters that Palette carries out, held against [recordings](../../recordings/cluster-api/README.md) of Cluster API's real
//! controllers.

#![allow(clippy::unwrap_used, unreachable_pub)]

mod change;
mod forecast;
mod recording;
mod stage;

use change::{Dice, recorded};
use lifecycle_core::{Code, ManagedBy, Planner, Verb};
use palette_client::{ProfileOptions, ProfilesOptions};
use recording::{Counts, Course, Outline, Recording, Start, What};
use stage::{APART_MS, Stage};

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// Makes the change that a recording is about, and lets it be carried out.
async fn play(stage: &mut Stage, file: &str, start: &Start) {
    let change = recorded(file, start);
    let region = stage.testbed.region();
    match file {
        "01-create" => stage.create(&change).await,
        "09-upgrade" => {
            let (old, new) = (stage.profile("1.0.0"), stage.profile("1.1.0"));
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
            stage.change(&change).await;
            for _ in 0..100 {
                stage.step().await;
            }
            assert_eq!(stage.events, [], "nothing can happen without a machine");
            let mut free = free.iter();
            let fits = free.find(|it| it.pool == "default" && it.architecture.starts_with("amd64"));
            region.release(&fits.unwrap().system_id, false).unwrap();
        }
        "12-failed-deployment" => {
            stage.change(&change).await;
            while stage
                .events
                .last()
                .is_none_or(|event| event.what != What::Deploying)
            {
                stage.step().await;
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
                let pool = stage.pool(name, target).node_labels(labels);
                stage.update(&pool).await;
            }
        }
        "16-delete" => stage.palette.cluster(&stage.uid).delete().await.unwrap(),
        "17-chosen-worker" => {
            let chosen = stage.machine("workers-3").to_owned();
            let workers = stage
                .palette
                .cloud_config(&stage.config)
                .node_pool("workers");
            workers.delete_machine(&chosen).await.unwrap();
            stage.change(&change).await;
        }
        _ => stage.change(&change).await,
    }
    stage.play().await;
}

#[test]
fn recordings_are_counted_as_their_controllers_were() {
    for (file, recording) in Recording::all() {
        let counted = Counts::of(&recording.start, &recording.events);
        assert_eq!(counted, recording.result, "{file}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_simulated_palette_does_what_cluster_api_did() {
    let mut wrong = Vec::new();
    for (file, recording) in Recording::all() {
        let mut stage = Stage::set(&recording.start).await;
        play(&mut stage, &file, &recording.start).await;
        let played = Course::of(&recording.start, &stage.events);
        if played != recording.course() {
            let recorded = recording.course();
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
fn the_preview_says_what_cluster_api_did() {
    for (file, recording) in Recording::all() {
        let start = &recording.start;
        let change = Some(recorded(&file, start)).filter(|_| file != "16-delete");
        let is_spare = |free: u32| forecast::plan(start, change.as_ref(), free);
        let plan = is_spare(if file == "01-create" { 5 } else { 2 });
        assert!(plan.feasible, "{file}: {plan}");
        let mut recorded = Outline::of(&recording.events, recording.result, 2000);
        let planned = forecast::outline(&plan);
        if change.is_none() || start.control_plane == 0 {
            // That a cluster has too few nodes while it comes or goes is no news.
            recorded.least_ready.clone_from(&planned.least_ready);
        }
        assert_eq!(planned, recorded, "{file}: {plan}");
        if file == "10-no-spare" {
            let stuck = is_spare(0);
            let codes: Vec<Code> = stuck.blockers.iter().map(|blocker| blocker.code).collect();
            assert_eq!(
                (stuck.feasible, codes),
                (false, vec![Code::Capacity]),
                "{stuck}"
            );
        }
    }
}

/// A cluster of the engine's as Cluster API would change it, and one of Palette's when somebody asks for Cluster API's rules by name.
#[test]
fn cluster_api_rollouts_do_not_depend_on_the_cluster_manager() {
    for (file, recording) in Recording::all() {
        let start = &recording.start;
        let change = Some(recorded(&file, start)).filter(|_| file != "16-delete");
        let free = if file == "01-create" { 5 } else { 2 };
        let expected = forecast::plan(start, change.as_ref(), free);
        for managed_by in [ManagedBy::Engine, ManagedBy::Palette, ManagedBy::ClusterApi] {
            let planner = Some(Planner::ClusterApi);
            let mut plan = forecast::plan_by(planner, managed_by, start, change.as_ref(), free);
            // Of a cluster of its own the engine also says which machines it takes, as since the first release.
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

/// Changes that nobody recorded: what is previewed is what the simulated Palette then does.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn previews_come_true() {
    let changes = if std::env::var_os("PROVE").is_some() {
        400
    } else {
        24
    };
    let sizes = [("east".to_owned(), 2), ("west".to_owned(), 3)];
    let mut start = Start {
        control_plane: 1,
        pools: sizes.into(),
    };
    let mut stage = Stage::set(&start).await;
    let mut dice = Dice(372);
    for number in 0..changes {
        let change = dice.change(&start);
        let plan = forecast::plan(&start, Some(&change), 10);
        assert!(plan.feasible, "{number}: {change:#?}\n{plan}");
        stage.begin();
        stage.change(&change).await;
        stage.play().await;
        let counts = Counts::of(&start, &stage.events);
        let played = Outline::of(&stage.events, counts, APART_MS);
        assert_eq!(
            forecast::outline(&plan),
            played,
            "{number}: {start:?} {change:#?}\n{plan}"
        );
        start = Start::after(&change);
    }
    stage.testbed.stop().await;
}
