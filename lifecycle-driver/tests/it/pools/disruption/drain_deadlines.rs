//! A drain that an outage, a denial or a signal interrupts.

use std::time::Duration;

use lifecycle_driver::Operation;
use lifecycle_driver::pools::ServiceOptions;
use sdk_transport::Error;

use crate::support::event_collection::pause_at_event;
use crate::support::pools_fixture::HOUR;
use crate::support::workers_fixture::WorkersFixture;

const MINUTE: Duration = Duration::from_secs(60);
const FORCE: &str = "drain_deadline_s: 600, on_drain_deadline: force";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Work {
    ScaleDown,
    Watch,
    Restart,
}

/// One of the operations that drain a node.
#[expect(clippy::large_enum_variant, reason = "a test has one value")]
enum Run {
    Apply(Operation<lifecycle_driver::pools::AppliedPools>),
    Watch(Operation<()>),
    Restart(Operation<lifecycle_driver::pools::ServicedPools>),
}

macro_rules! with_operation {
    ($run:expr, |$operation:ident| $body:expr) => {
        match $run {
            Run::Apply($operation) => $body,
            Run::Watch($operation) => $body,
            Run::Restart($operation) => $body,
        }
    };
}

impl Run {
    fn start(lab: &WorkersFixture, work: Work) -> Self {
        let smaller = lab.edited(1, "jammy");
        match work {
            Work::ScaleDown => Self::Apply(lab.driver().apply(&smaller)),
            Work::Watch => Self::Watch(lab.driver().reconcile(smaller)),
            Work::Restart => {
                let options = ServiceOptions::new().machines([&lab.names[0]]);
                Self::Restart(lab.driver().service(&lab.file, &options))
            }
        }
    }

    async fn run_for(&mut self, lab: &WorkersFixture, time: Duration) -> String {
        with_operation!(self, |operation| lab.run_for(operation, time).await)
    }

    async fn run_until_cordoned(&mut self, lab: &WorkersFixture) {
        with_operation!(self, |operation| lab
            .run_until(operation, || !lab.cordoned_nodes().is_empty())
            .await);
    }

    async fn finish(self) -> Result<(), Error> {
        with_operation!(self, |operation| operation.await.map(drop))
    }
}

#[tokio::test]
async fn outage_does_not_use_up_the_deadline() {
    for work in [Work::ScaleDown, Work::Watch, Work::Restart] {
        for is_killed in [false, true] {
            let lab = WorkersFixture::start(2, FORCE).await;
            lab.add_pods(true);
            let mut run = Run::start(&lab, work);
            run.run_until_cordoned(&lab).await;

            lab.kubernetes.state().is_down = true;
            run.run_for(&lab, 12 * MINUTE).await;
            if is_killed {
                run = Run::start(&lab, work);
            }
            lab.kubernetes.state().is_down = false;

            let log = run.run_for(&lab, 8 * MINUTE).await;
            assert_eq!(
                lab.kubernetes.state().deleted,
                0,
                "{work:?} {is_killed}\n{log}"
            );
            let log = run.run_for(&lab, 20 * MINUTE).await;
            assert_eq!(
                lab.kubernetes.state().deleted,
                1,
                "{work:?} {is_killed}\n{log}"
            );
        }
    }
}

#[tokio::test]
async fn brief_denial_of_a_write_is_retried_and_a_lasting_one_is_final() {
    for (work, announcement) in [
        (Work::ScaleDown, "draining"),
        (Work::Restart, "taking out of service"),
    ] {
        for (denied_for, succeeds) in [(MINUTE, true), (2 * HOUR, false)] {
            let lab = WorkersFixture::start(2, "").await;
            lab.add_pods(false);
            let mut run = Run::start(&lab, work);
            with_operation!(&mut run, |operation| pause_at_event(
                operation,
                announcement
            )
            .await);

            lab.kubernetes.state().is_loading_roles = true;
            let log = run.run_for(&lab, denied_for).await;
            lab.kubernetes.state().is_loading_roles = false;
            assert_eq!(run.finish().await.is_ok(), succeeds, "{work:?}\n{log}");
        }
    }
}

#[tokio::test]
async fn interrupted_drain_names_the_node_that_stays_cordoned() {
    for work in [Work::ScaleDown, Work::Watch, Work::Restart] {
        let lab = WorkersFixture::start(2, "").await;
        lab.add_pods(true);
        let mut run = Run::start(&lab, work);
        run.run_until_cordoned(&lab).await;

        let remainder = with_operation!(&run, |operation| operation.remainder().to_string());
        let expected = format!("node {} stays cordoned", lab.cordoned_nodes()[0]);
        assert!(remainder.contains(&expected), "{work:?}: {remainder}");
    }
}
