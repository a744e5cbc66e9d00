//! The engine with the input that the author of a new controller writes first.

use lifecycle_core::*;

fn cluster(revision: &str, size: u32) -> ClusterSpec {
    ClusterSpec::new("prod")
        .control_plane(PoolSpec::control_plane("cp", 3))
        .worker(PoolSpec::worker("w", size).revision(revision))
}

fn verbs_for<'a>(decision: &'a Decision, node: &str) -> Vec<&'a str> {
    decision
        .actions
        .iter()
        .filter(|it| it.node() == Some(node))
        .map(|it| it.verb.name())
        .collect()
}

fn first_sight_during_reboot(ready: Tri) -> World {
    let mut world = running_world(&cluster("r1", 3)).build().unwrap();
    for node in &mut world.observed.nodes {
        node.joined_ms = None;
        if node.id == "w-2" {
            (node.ready, node.ready_since_ms) = (ready, Some(world.now_ms - 20_000));
        }
    }
    world
}

#[test]
fn rebooting_worker_is_kept_on_first_sight() {
    for ready in [Tri::True, Tri::False, Tri::Unknown] {
        assert_eq!(
            verbs_for(&decide(&first_sight_during_reboot(ready)), "w-2"),
            [""; 0],
            "{ready:?}"
        );
    }
}

#[test]
fn ready_node_that_has_failed_is_drained_and_then_released() {
    let mut world = first_sight_during_reboot(Tri::True);
    let index = world
        .observed
        .nodes
        .iter()
        .position(|it| it.id == "w-2")
        .unwrap();
    world.observed.nodes[index].failed = Some("a test failed".into());
    assert_eq!(verbs_for(&decide(&world), "w-2"), ["drain"]);

    let drain = &mut world.observed.nodes[index].drain;
    (drain.by, drain.state) = (DrainBy::Engine, DrainState::Done);
    assert_eq!(verbs_for(&decide(&world), "w-2"), ["release"]);
}

#[test]
fn new_version_with_the_same_revision_warns_and_replaces_nothing() {
    let at = |minor| {
        ClusterSpec::new("prod")
            .control_plane(PoolSpec::control_plane("cp", 3).k8s_version(Version::new(1, minor, 4)))
    };
    let mut world = running_world(&at(32)).spare_machines(1).build().unwrap();
    let admission = admit(&Request::update(at(33)), &world).unwrap();
    assert_eq!(
        admission.warnings[0].path,
        "/clusters/0/control_plane/revision"
    );

    world.desired = admission.desired;
    let decision = decide(&world);
    assert_eq!(decision.actions, []);
    assert_eq!(decision.diagnostics[0].code, DiagnosticCode::SameRevision);
}

#[test]
fn only_an_explicit_approval_ends_a_rejection() {
    let after = |world: &World, request| {
        literal!(World {
            desired: admit(&request, world).unwrap().desired,
            ..world.clone()
        })
    };
    let repave = |world: &World| world.desired.clusters[0].repave;
    let propose = |size| {
        Request::update(literal!(ClusterSpec {
            repave: Repave::Pending,
            ..cluster("r2", size)
        }))
    };
    let world = running_world(&cluster("r1", 3))
        .spare_machines(3)
        .build()
        .unwrap();
    let mut world = after(&after(&world, propose(3)), Request::revert_repave("prod"));

    // The second resize is a retry.
    for _ in 0..2 {
        world = after(&world, Request::update(cluster("r2", 4)));
        assert_eq!(repave(&world), Repave::Reverted);
        assert_eq!(
            world.desired.clusters[0].workers[0]
                .approved_revision
                .as_deref(),
            Some("r1")
        );
    }

    let edited = literal!(ClusterSpec {
        repave: Repave::Approved,
        ..world.desired.clusters[0].clone()
    });
    assert_eq!(
        repave(&after(&world, Request::update(edited))),
        Repave::Approved
    );
    assert_eq!(
        repave(&after(
            &after(&world, propose(4)),
            Request::approve_repave("prod")
        )),
        Repave::Approved
    );
}

#[test]
fn machine_status_and_power_parse_their_names() {
    assert_eq!(
        "Failed deployment".parse(),
        Ok(MachineStatus::FailedDeployment)
    );
    assert_eq!(
        "Releasing failed".parse(),
        Ok(MachineStatus::FailedReleasing)
    );
    assert_eq!("off".parse(), Ok(Power::Off));
    assert!("redy".parse::<MachineStatus>().is_err());
}
