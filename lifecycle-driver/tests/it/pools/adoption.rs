//! Adopting deployed machines, and disowning members.

use std::future::poll_fn;
use std::pin::pin;
use std::task::Poll;

use lifecycle_core::Pct;
use lifecycle_driver::pools::{AdoptOptions, PoolsDocument, ServiceOptions};
use maas_client::UpdateTagNodes;

use crate::support::case_runners::run_in_parallel;
use crate::support::fake_kubernetes::FakeKubernetes;
use crate::support::pools_fixture::{HOUR, PoolsFixture, lab_document};
use crate::support::request_history::write_requests;

const KEEP_DATA: &str =
    "same_machine: true, rolling_update: contract_first, keep_disks: [sdb], max_parallel: 2";

fn named(hostnames: &[String]) -> AdoptOptions {
    AdoptOptions::new().machines(hostnames.to_vec())
}

async fn members(lab: &PoolsFixture) -> Vec<String> {
    let mut names = Vec::from_iter(
        lab.admin
            .status("lab")
            .await
            .unwrap()
            .nodes
            .into_iter()
            .map(|it| it.name),
    );
    names.sort();
    names
}

fn assert_only_records_were_written(lab: &PoolsFixture) {
    for request in write_requests(&lab.testbed) {
        assert!(
            request.path.contains("/tags/") || request.query == "op=set_workload_annotations",
            "{request:?}"
        );
    }
}

async fn assert_rolled_with_data(lab: &PoolsFixture, hostnames: &[String]) {
    assert_eq!(members(lab).await, hostnames);
    for hostname in hostnames {
        assert_eq!(
            lab.maas
                .machine(lab.system_id(hostname))
                .get()
                .await
                .unwrap()
                .distro_series,
            "noble"
        );
        let disks = lab.testbed.region().disks(hostname).unwrap();
        assert!(
            disks
                .iter()
                .all(|it| it.survived == (it.name == "sdb") && !it.serial.is_empty()),
            "{disks:?}"
        );
    }
}

async fn assert_refused(
    lab: &PoolsFixture,
    document: &PoolsDocument,
    options: AdoptOptions,
    reason: &str,
) {
    lab.testbed.history().clear();
    let error = lab
        .admin
        .adopt(document, &options)
        .await
        .expect_err(reason)
        .to_string();
    assert!(error.contains(reason), "{reason}: {error}");
    assert_eq!(write_requests(&lab.testbed), []);
}

#[tokio::test]
async fn eight_machines_are_adopted_untouched_and_rolled_with_their_data() {
    let lab = PoolsFixture::start().await;
    let hostnames = lab.deploy_by_hand(8, "admin", "").await;
    let (document, options) = (lab_document(8, "jammy", ""), named(&hostnames));
    lab.testbed.history().clear();
    let preview = lab.admin.preview_adopt(&document, &options).await.unwrap();
    assert!(
        preview.to_string().contains("Next `apply`: no changes"),
        "{preview}"
    );
    assert_eq!(write_requests(&lab.testbed), []);
    assert_eq!(
        lab.admin.adopt(&document, &options).await.unwrap().machines,
        hostnames
    );
    assert_eq!(
        lab.admin
            .adopt(&document, &options)
            .await
            .unwrap()
            .already_members,
        hostnames
    );
    lab.admin.apply(&document).await.unwrap();
    assert_only_records_were_written(&lab);
    let restart = lab
        .admin
        .preview_service(&document, &ServiceOptions::new())
        .await
        .unwrap()
        .to_string();
    assert!(hostnames.iter().all(|it| restart.contains(it)), "{restart}");

    let misspelled = lab_document(8, "noble", &KEEP_DATA.replace("sdb", "sdx"));
    assert!(
        lab.admin
            .apply(&misspelled)
            .await
            .unwrap_err()
            .to_string()
            .contains("\"sdx\" in `keep_disks` not found")
    );
    let next = lab_document(8, "noble", KEEP_DATA);
    let limited = lab
        .admin
        .clone()
        .max_lost(serde_json::from_str::<Pct>("7").unwrap());
    assert_eq!(
        limited.apply(&next).await.unwrap_err().code(),
        "TOO_MANY_LOST"
    );
    let plan = lab.admin.preview(&next).await.unwrap().agreement.unwrap();
    lab.admin.clone().plan(&plan).apply(&next).await.unwrap();
    assert_rolled_with_data(&lab, &hostnames).await;

    lab.admin.delete("lab").await.unwrap();
    assert!(
        lab.maas
            .tags()
            .list()
            .await
            .unwrap()
            .iter()
            .all(|tag| !tag.name.starts_with("palette-maas"))
    );
}

/// Adopts and rolls machines, drops the run after this many writes, and resumes. Returns the writes of the first run.
async fn run_and_kill(size: u32, writes: usize) -> usize {
    let lab = PoolsFixture::start().await;
    let hostnames = lab.deploy_by_hand(size as usize, "admin", "").await;
    lab.testbed.history().clear();
    let is_adopted = std::cell::Cell::new(false);
    let run = async || {
        if !is_adopted.get() {
            lab.admin
                .adopt(&lab_document(size, "jammy", KEEP_DATA), &named(&hostnames))
                .await
                .unwrap();
            assert_only_records_were_written(&lab);
            is_adopted.set(true);
        }
        lab.admin
            .apply(&lab_document(size, "noble", KEEP_DATA))
            .await
            .unwrap();
    };
    let count = || {
        ["POST", "PUT", "DELETE"]
            .iter()
            .map(|method| lab.testbed.history().count(method, ""))
            .sum::<usize>()
    };
    {
        let mut first = pin!(run());
        poll_fn(|context| {
            if count() >= writes {
                Poll::Ready(())
            } else {
                first.as_mut().poll(context)
            }
        })
        .await;
    }
    let written = count();
    run().await;
    assert_rolled_with_data(&lab, &hostnames).await;
    written
}

#[test]
fn data_survives_a_kill_at_any_write() {
    let size = if std::env::var_os("PROVE").is_some() {
        8
    } else {
        2
    };
    let run = |cases: &[usize]| {
        run_in_parallel(cases, async |(): &mut (), writes| {
            Box::pin(run_and_kill(size, *writes)).await
        })
    };
    let kills = Vec::from_iter(1..run(&[usize::MAX])[0]);
    assert!(kills.len() > 8 * size as usize);
    run(&kills);
}

#[tokio::test]
async fn bad_input_is_refused_before_any_write() {
    let lab = PoolsFixture::start().await;
    let good = lab.deploy_by_hand(2, "admin", "").await;
    let mut other = lab_document(1, "jammy", "");
    other.name = "other".to_owned();
    lab.admin.adopt(&other, &named(&good[1..])).await.unwrap();
    let with = |bad: Vec<String>| named(&[&good[..1], &bad].concat());
    for (options, reason) in [
        (with(vec!["node02".to_owned()]), "its status is Ready"),
        (with(vec!["nowhere".to_owned()]), "not found"),
        (
            with(lab.deploy_by_hand(1, "user1", "").await),
            "its owner in MAAS is user1",
        ),
        (
            with(lab.deploy_by_hand(1, "admin", "juju-model").await),
            "another tool",
        ),
        (named(&good), "belongs to machine pool other/web"),
        (
            named(&good[..1]).pool("db"),
            "pool \"db\" is not in the document",
        ),
        (AdoptOptions::new(), "no machines were selected"),
        (named(&[]).zone("default"), "`machines` is an empty list"),
        (AdoptOptions::new().tags([""]), "the tag filter is empty"),
        (AdoptOptions::new().zone(" "), "the zone filter is empty"),
        (with(vec![String::new()]), "a machine name is empty"),
    ] {
        assert_refused(
            &lab,
            &lab_document(2, "jammy", ""),
            options.allow_replacement(true),
            reason,
        )
        .await;
    }
    assert_eq!(
        lab.user
            .adopt(&other, &named(&good))
            .await
            .unwrap_err()
            .code(),
        "FORBIDDEN"
    );
}

#[tokio::test]
async fn adoption_that_leads_to_a_release_must_be_allowed() {
    let lab = PoolsFixture::start().await;
    let hostnames = lab.deploy_by_hand(2, "admin", "").await;
    for (document, reason) in [
        (
            lab_document(2, "noble", ""),
            "the pool's image is ubuntu/noble",
        ),
        (lab_document(1, "jammy", ""), "its `size` is 1"),
        (
            lab_document(2, "jammy", "machines: {min_cpu: 512}"),
            "the pool requires 512",
        ),
    ] {
        assert_refused(&lab, &document, named(&hostnames), reason).await;
    }
    let elsewhere = lab_document(2, "jammy", "machines: {resource_pool: pool-a}");
    lab.admin
        .adopt(&elsewhere, &named(&hostnames).allow_replacement(true))
        .await
        .unwrap();
    assert_eq!(
        lab.admin.preview(&elsewhere).await.unwrap().releases,
        hostnames
    );
}

#[tokio::test]
async fn tag_finds_a_member_but_does_not_make_one() {
    let lab = PoolsFixture::start().await;
    let hostnames = lab.deploy_by_hand(2, "admin", "old-script").await;
    lab.admin
        .adopt(
            &lab_document(1, "jammy", ""),
            &named(&hostnames[..1]).ignore_agent_name(true),
        )
        .await
        .unwrap();
    let other = UpdateTagNodes::new().add([lab.system_id(&hostnames[1])]);
    lab.maas
        .tags()
        .update_nodes("palette-maas-adopted_lab", &other)
        .await
        .unwrap();
    assert_eq!(members(&lab).await, hostnames[..1]);
    lab.admin.delete("lab").await.unwrap();
    assert_eq!(lab.count_requests("release"), 1);
}

#[tokio::test]
async fn disowned_machines_keep_running_and_can_be_adopted_again() {
    let lab = PoolsFixture::start().await;
    let document = lab_document(
        2,
        "jammy",
        "same_machine: true, rolling_update: contract_first",
    );
    lab.admin
        .adopt(&document, &named(&lab.deploy_by_hand(1, "admin", "").await))
        .await
        .unwrap();
    lab.admin.apply(&document).await.unwrap();
    let (before, hostnames) = (lab.deployed_by("admin").await, members(&lab).await);
    lab.testbed.history().clear();
    for _ in 0..2 {
        assert_eq!(
            lab.admin.disown("lab", &hostnames).await.unwrap().machines,
            hostnames
        );
    }
    assert_only_records_were_written(&lab);
    lab.admin.apply(&document).await.unwrap();
    assert!(members(&lab).await.iter().all(|it| !hostnames.contains(it)));
    lab.admin.delete("lab").await.unwrap();
    lab.admin
        .adopt(&document, &named(&hostnames))
        .await
        .unwrap();
    assert_eq!(lab.deployed_by("admin").await, before);
}

#[tokio::test]
async fn only_workers_are_adopted_and_a_disowned_worker_keeps_its_node() {
    let (lab, kubernetes) = (PoolsFixture::start().await, FakeKubernetes::start().await);
    let hostnames = lab.deploy_by_hand(4, "admin", "").await;
    for hostname in &hostnames[..3] {
        kubernetes
            .state()
            .register_node(hostname, &lab.system_id(hostname));
    }
    kubernetes.state().nodes.get_mut(&hostnames[2]).unwrap()["metadata"]["labels"]["node-role.kubernetes.io/control-plane"] =
        "".into();
    let file = tempfile::NamedTempFile::new().unwrap();
    kubernetes.write_kubeconfig(file.path());
    let mut document = lab_document(2, "jammy", "");
    document.kubernetes =
        serde_json::from_value(serde_json::json!({"kubeconfig": file.path()})).unwrap();
    assert_refused(
        &lab,
        &document,
        named(&hostnames[2..3]),
        "control plane node",
    )
    .await;
    lab.admin
        .adopt(&document, &named(&hostnames[..2]))
        .await
        .unwrap();
    assert_refused(&lab, &document, named(&hostnames[3..]), "not a node").await;
    lab.admin.apply(&document).await.unwrap();

    lab.admin.disown("lab", &hostnames[..1]).await.unwrap();
    kubernetes.state().mark_unreachable(&hostnames[0]);
    lab.testbed.clock().advance(HOUR).await;
    lab.admin.destroy(&document).await.unwrap();
    let nodes = Vec::from_iter(kubernetes.state().nodes.keys().cloned());
    assert_eq!(nodes, [&*hostnames[0], &*hostnames[2]]);
}
