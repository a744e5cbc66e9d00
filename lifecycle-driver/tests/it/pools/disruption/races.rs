//! A race that another controller has won is no error.

use lifecycle_driver::EventKind;

use crate::support::event_collection::{format_events, pause_at_event, run_with_events};
use crate::support::pools_fixture::{PoolsFixture, lab_document};

#[tokio::test]
async fn machine_that_another_controller_allocates_first_causes_no_warning() {
    let lab = PoolsFixture::start().await;
    let file = lab_document(1, "jammy", "");
    let mut slower = lab.admin.apply(&file);
    pause_at_event(&mut slower, "allocating").await;
    lab.admin.apply(&file).await.unwrap();
    let (applied, events) = run_with_events(slower).await;
    assert_eq!(applied.unwrap().look.nodes.len(), 1);
    let log = format_events(&events);
    assert!(
        log.contains("skipped: another process has changed the machine"),
        "{log}"
    );
    let is_error = |event: &EventKind| match event {
        EventKind::Warning { problem } => problem.is_error(),
        event => matches!(event, EventKind::LookFailed { .. }),
    };
    assert!(!events.iter().any(is_error), "{log}");
}
