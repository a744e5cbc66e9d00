//! Tests of `admit`: every combination of state and request, force-delete timing, and every refusal.
#![allow(clippy::unwrap_used, clippy::expect_used)]

mod capacity;
mod clauses;
mod gateway;
mod messages;
mod removal;
mod update;
mod world;

use lifecycle_core::{
    Admission, ClusterSpec, Code, ForceDelete, Refusal, Request, Role, World, admit,
};
use world::*;

fn update_request(cluster: ClusterSpec) -> Request {
    Request::Update {
        cluster: Box::new(cluster),
    }
}

fn create_request(cluster: ClusterSpec) -> Request {
    Request::Create {
        cluster: Box::new(cluster),
        queue_if_short: false,
    }
}

/// Returns the refusal, and asserts that it has a message and a hint.
fn expect_refusal(world: &World, request: &Request) -> Refusal {
    let refusal = admit(request, world).expect_err(&format!("{request:?} is accepted"));
    assert!(
        !refusal.message.is_empty() && !refusal.hint.is_empty(),
        "{refusal:?}"
    );
    assert!(
        !refusal.message.contains("master") && !refusal.hint.contains("master"),
        "{refusal}"
    );
    refusal
}

/// Returns the evidence line of a refusal that has this label.
fn evidence_line(refusal: &Refusal, label: &str) -> Option<String> {
    let mut lines = refusal.args.evidence().into_iter();
    lines.find_map(|(name, text)| (name == label).then_some(text))
}

fn refusal_code(world: &World, request: &Request) -> Code {
    expect_refusal(world, request).code
}

fn expect_admission(world: &World, request: &Request) -> Admission {
    admit(request, world).unwrap_or_else(|refusal| panic!("{request:?}: {refusal}"))
}

fn warning_codes(admission: &Admission) -> Vec<Code> {
    admission.warnings.iter().map(|w| w.code).collect()
}

/// A specification cannot set the fields that only dedicated requests may set.
#[test]
fn spec_cannot_set_request_only_fields() {
    let with_orders = |mut spec: ClusterSpec| {
        spec.requested_ms = 7;
        for at in [
            &mut spec.resumed_ms,
            &mut spec.delete_requested_ms,
            &mut spec.abort_requested_ms,
            &mut spec.workers[0].resumed_ms,
        ] {
            *at = Some(7);
        }
        spec.force_delete = Some(ForceDelete::new(7, Role::Other, String::new()));
        spec.confirmed_off.insert("cp-1".to_owned());
        spec.reuses_name = true;
        spec
    };
    let (mut new, world) = (World::new(NOW), running_world());
    add_free_machines(&mut new, 5, 16);
    let updated = changed_spec(&world, |spec| spec.priority = 1);
    for (world, request, spec) in [
        (&new, create_request as fn(_) -> _, cluster_spec()),
        (&world, update_request, updated),
    ] {
        let plain = expect_admission(world, &request(spec.clone())).desired;
        assert_eq!(
            expect_admission(world, &request(with_orders(spec))).desired,
            plain
        );
    }
}

#[test]
fn invalid_cluster_does_not_block_requests_for_others() {
    let mut world = running_world();
    let mut wrong = cluster_spec();
    (wrong.id, wrong.priority) = ("c2".to_owned(), 10);
    world.desired.clusters.push(wrong);
    expect_admission(
        &world,
        &update_request(changed_spec(&world, |spec| spec.priority = 1)),
    );
    let invalid = changed_spec(&world, |spec| spec.priority = 10);
    assert_eq!(
        refusal_code(&world, &update_request(invalid)),
        Code::Invalid
    );
}

/// The expected outcome for a state and a request.
#[derive(Debug, PartialEq)]
enum AdmissionOutcome {
    Refused(Code),
    /// Accepted, nothing changes.
    NoOp,
    /// The new spec is accepted.
    Taken,
    /// The request time of a delete, abort or force delete is set.
    Delete,
    Abort,
    Force,
}

fn admission_outcome(world: &World, request: &Request) -> AdmissionOutcome {
    let before = &world.desired.clusters[0];
    match admit(request, world) {
        Err(refusal) => AdmissionOutcome::Refused(refusal.code),
        Ok(admission) => {
            let after = &admission.desired.clusters[0];
            if after == before {
                AdmissionOutcome::NoOp
            } else if after.force_delete != before.force_delete {
                AdmissionOutcome::Force
            } else if after.delete_requested_ms != before.delete_requested_ms {
                AdmissionOutcome::Delete
            } else if after.abort_requested_ms != before.abort_requested_ms {
                AdmissionOutcome::Abort
            } else {
                AdmissionOutcome::Taken
            }
        }
    }
}

#[test]
fn admission_matches_the_state_request_table() {
    use AdmissionOutcome::{Abort, Delete, NoOp, Refused, Taken};
    use Code::{
        AbortAlreadyProvisioned, DeleteNotProvisioned, Deleted, ForceNotDeleting, ForceTooEarly,
        Terminating,
    };
    let rows = [
        (
            "pending",
            pending_world(),
            [
                Taken,
                Taken,
                Refused(DeleteNotProvisioned),
                Abort,
                Refused(ForceNotDeleting),
            ],
        ),
        (
            "provisioning",
            provisioning_world(),
            [
                Taken,
                Taken,
                Refused(DeleteNotProvisioned),
                Abort,
                Refused(ForceNotDeleting),
            ],
        ),
        (
            "running",
            running_world(),
            [
                Taken,
                Taken,
                Delete,
                Refused(AbortAlreadyProvisioned),
                Refused(ForceNotDeleting),
            ],
        ),
        (
            "updating",
            updating_world(),
            [
                Taken,
                Taken,
                Delete,
                Refused(AbortAlreadyProvisioned),
                Refused(ForceNotDeleting),
            ],
        ),
        (
            "aborting",
            aborting_world(),
            [
                Refused(Terminating),
                Refused(Terminating),
                NoOp,
                NoOp,
                Refused(ForceTooEarly),
            ],
        ),
        (
            "deleting",
            deleting_world(),
            [
                Refused(Terminating),
                Refused(Terminating),
                NoOp,
                Refused(Terminating),
                Refused(ForceTooEarly),
            ],
        ),
        (
            "deleted",
            deleted_world(),
            [
                Refused(Deleted),
                Refused(Deleted),
                NoOp,
                Refused(Deleted),
                NoOp,
            ],
        ),
    ];
    let id = || "c1".to_owned();
    for (state, world, expected) in rows {
        let requests = [
            update_request(changed_spec(&world, |c| {
                c.workers[0].revision = "r3".into();
            })),
            update_request(changed_spec(&world, |c| c.workers[0].size = 3)),
            Request::Delete {
                id: id(),
                actor_role: Role::TenantAdmin,
            },
            Request::Abort {
                id: id(),
                actor_role: Role::TenantAdmin,
            },
            Request::ForceDelete {
                id: id(),
                actor_role: Role::TenantAdmin,
                reason: String::new(),
            },
        ];
        for (request, expected) in requests.iter().zip(expected) {
            assert_eq!(
                admission_outcome(&world, request),
                expected,
                "{state}: {request:?}"
            );
        }
    }
}

#[test]
fn unknown_target_fails_with_not_found() {
    let world = running_world();
    let id = || "nobody".to_owned();
    for request in [
        update_request(ClusterSpec::new("nobody")),
        Request::Delete {
            id: id(),
            actor_role: Role::Other,
        },
        Request::Abort {
            id: id(),
            actor_role: Role::Other,
        },
        Request::ForceDelete {
            id: id(),
            actor_role: Role::TenantAdmin,
            reason: String::new(),
        },
        Request::Pause { id: id() },
        Request::Resume {
            id: id(),
            pool: None,
        },
        Request::ApproveRepave { id: id() },
        Request::RevertRepave { id: id() },
        Request::Resume {
            id: "c1".into(),
            pool: Some("nobody".into()),
        },
    ] {
        assert_eq!(
            refusal_code(&world, &request),
            Code::NotFound,
            "{request:?}"
        );
    }
    for request in [
        Request::ResizePcg { id: id(), size: 3 },
        Request::UpgradePcg {
            id: id(),
            revision: "r2".into(),
            k8s_version: None,
        },
        Request::DeletePcg { id: id() },
    ] {
        assert_eq!(
            refusal_code(&world, &request),
            Code::PcgMissing,
            "{request:?}"
        );
    }
}

#[test]
fn pausing_and_resuming() {
    let world = running_world();
    let paused = expect_admission(&world, &Request::Pause { id: "c1".into() }).desired;
    assert!(paused.clusters[0].paused);
    let mut world = literal!(World {
        desired: paused,
        ..world
    });
    let resumed = expect_admission(
        &world,
        &Request::Resume {
            id: "c1".into(),
            pool: None,
        },
    )
    .desired;
    assert_eq!(
        (resumed.clusters[0].paused, resumed.clusters[0].resumed_ms),
        (false, Some(NOW))
    );
    let one_pool = expect_admission(
        &world,
        &Request::Resume {
            id: "c1".into(),
            pool: Some("w".into()),
        },
    )
    .desired;
    assert_eq!(
        (
            one_pool.clusters[0].resumed_ms,
            one_pool.clusters[0].workers[0].resumed_ms
        ),
        (None, Some(NOW))
    );
    let updated = expect_admission(
        &world,
        &update_request(changed_spec(&world, |c| {
            (c.paused, c.priority) = (false, 1);
        })),
    )
    .desired;
    assert!(updated.clusters[0].paused, "only a resume ends a pause");
    world.desired.clusters[0].delete_requested_ms = Some(NOW);
    assert_eq!(
        refusal_code(&world, &Request::Pause { id: "c1".into() }),
        Code::Terminating
    );
    assert_eq!(
        refusal_code(
            &deleted_world(),
            &Request::Resume {
                id: "c1".into(),
                pool: None
            }
        ),
        Code::Deleted
    );
}
