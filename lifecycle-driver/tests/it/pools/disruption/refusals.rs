//! A refused command ends the steps of an interrupted run, and starts none.

use lifecycle_driver::pools::{RepairOptions, ServiceOptions};

use crate::support::event_collection::pause_at_event;
use crate::support::pools_fixture::HOUR;
use crate::support::refusals::Refusal;
use crate::support::workers_fixture::WorkersFixture;

fn is_fenced(lab: &WorkersFixture, hostname: &str) -> bool {
    lab.node(hostname)["spec"]["taints"]
        .to_string()
        .contains("out-of-service")
}

#[tokio::test]
async fn refused_command_powers_on_uncordons_and_removes_the_fence() {
    for refusal in Refusal::ALL {
        let lab = WorkersFixture::start(3, "repair: {restart_after_s: 60, fence: true}").await;
        let (name, bystander) = (&lab.names[0], &lab.names[1]);
        lab.add_pods(true);
        lab.hang(name);
        let mut repair = lab.driver().repair(&lab.file, &RepairOptions::new());
        lab.run_until(&mut repair, || is_fenced(&lab, name)).await;
        drop(repair);

        refusal
            .provoke(lab.driver(), &lab.maas, &lab.file, bystander)
            .await;
        assert!(!lab.is_off(name) && !is_fenced(&lab, name), "{refusal:?}");
        assert_eq!(lab.cordoned_nodes(), [""; 0], "{refusal:?}");
        assert_eq!(lab.kubernetes.state().nodes.len(), 3, "{refusal:?}");
    }
}

#[tokio::test]
async fn refused_command_cancels_an_abandoned_drain() {
    // A run that exceeds its saved plan finishes the replacements that have started instead.
    for refusal in Refusal::ALL
        .into_iter()
        .filter(|refusal| !matches!(refusal, Refusal::ExceededPlan))
    {
        let lab = WorkersFixture::start(3, "").await;
        lab.add_pods(true);
        let smaller = lab.edited(2, "jammy");
        pause_at_event(&mut lab.driver().apply(&smaller), "still draining").await;
        let bystander = lab
            .names
            .iter()
            .find(|name| !lab.is_cordoned(name))
            .unwrap();
        assert_eq!(lab.cordoned_nodes().len(), 1);

        refusal
            .provoke(lab.driver(), &lab.maas, &lab.file, bystander)
            .await;
        assert_eq!(lab.cordoned_nodes(), [""; 0], "{refusal:?}");
    }
}

#[tokio::test]
async fn refused_restart_powers_on_its_interrupted_machine() {
    let lab = WorkersFixture::start(2, "").await;
    let (options, boots) = (ServiceOptions::new(), lab.boots());
    let other_plan = lab
        .driver()
        .preview(&lab.file)
        .await
        .unwrap()
        .agreement
        .unwrap();
    pause_at_event(
        &mut lab.driver().service(&lab.file, &options),
        "powering on",
    )
    .await;

    let error = lab
        .driver()
        .plan(&other_plan)
        .service(&lab.file, &options)
        .await
        .unwrap_err();
    assert_eq!(error.code(), "INVALID_INPUT", "{error}");
    assert_eq!(lab.boots(), [boots[0] + 1, boots[1]]);
    assert_eq!(lab.cordoned_nodes(), [""; 0]);
}

#[tokio::test]
async fn watch_of_a_refused_document_powers_on_an_interrupted_machine() {
    let lab = WorkersFixture::start(2, "").await;
    let name = &lab.names[0];
    let request = RepairOptions::new().machines([name]);
    pause_at_event(&mut lab.driver().repair(&lab.file, &request), "powering on").await;

    let log = lab
        .run_for(&mut lab.driver().reconcile(lab.edited(2, "mistyped")), HOUR)
        .await;
    assert!(log.contains("E_NOT_FOUND"), "{log}");
    assert!(!lab.is_off(name) && !lab.is_cordoned(name), "{log}");
}
