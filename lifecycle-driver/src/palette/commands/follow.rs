//! The event stream of a cluster or gateway.

use std::convert::Infallible;

use sdk_transport::deadline;
use sdk_transport::{Clock, Error};

use crate::palette::context::Context;
use crate::palette::observe::cluster::fetch_cluster;
use crate::palette::observe::project::find_cluster_or_fail;
use crate::palette::observe::watch::ClusterWatch;
use crate::palette::store::cluster::ClusterState;
use crate::reconcile::{
    Next, Reconciler, Reporter, Requeue, Supervisor, reconcile, without_timeout,
};
use crate::status::Status;
use crate::{Operation, WatchOptions};

/// An idle cluster is polled once per this many poll intervals.
const IDLE_INTERVAL_FACTOR: u32 = 3;
/// The pool names are read again after this many polls.
const POOL_REFRESH_POLLS: u32 = 10;

pub(crate) fn start_cluster_event_stream(context: &Context, name: &str) -> Operation<()> {
    let context = context.clone();
    let name = name.to_owned();
    let supervisor = Supervisor::new("follow", &name, &context.clock);
    Operation::start(supervisor, |report| async move {
        let (context, found) = find_cluster_or_fail(&context, &name).await?;
        stream_cluster_events(&context, &name, &found.uid, &report).await
    })
}

pub(crate) fn start_gateway_event_stream(context: &Context, name: &str) -> Operation<()> {
    let context = context.for_tenant();
    let name = name.to_owned();
    let supervisor = Supervisor::new("follow", &name, &context.clock);
    Operation::start(supervisor, |report| async move {
        let gateway = context.palette.gateways().find(&name).await?;
        let uid = &gateway.spec.spectro_cluster_uid;
        stream_cluster_events(&context, &name, uid, &report).await
    })
}

async fn stream_cluster_events(
    context: &Context,
    name: &str,
    uid: &str,
    report: &Reporter,
) -> Result<(), Error> {
    let mut watch = ClusterWatch::for_cluster(context, name, &fetch_cluster(context, uid).await?);
    watch.poll_initial_status().await?;
    // Report the initial state as the first changes.
    watch.last = Status::default();
    watch.explains_stalls = false;
    let mut follower = StatusFollower {
        watch,
        polls: 0,
        is_idle: false,
    };
    let options = without_timeout(&context.watch);
    Box::pin(reconcile(&mut follower, &context.clock, &options, report)).await
}

struct StatusFollower<'a> {
    watch: ClusterWatch<'a>,
    polls: u32,
    is_idle: bool,
}

impl Reconciler for StatusFollower<'_> {
    type Observation = Status;
    type Step = Infallible;

    async fn observe(&mut self, report: &Reporter) -> Result<Status, Error> {
        self.polls += 1;
        if self.polls.is_multiple_of(POOL_REFRESH_POLLS)
            && ClusterState::from_status(&self.watch.last) != ClusterState::Deleting
        {
            let stored = fetch_cluster(self.watch.context, &self.watch.uid).await;
            self.watch
                .add_watched_pools(stored.into_iter().flat_map(|stored| stored.pool_names()));
        }
        let before = self.watch.last.clone();
        let status = self.watch.poll(Some(report)).await?;
        self.is_idle = ClusterState::from_status(&status) == ClusterState::Running
            && status.changes(&before).is_empty();
        Ok(status)
    }

    fn plan(&mut self, status: Status) -> Result<Next<Infallible>, Error> {
        Ok(match ClusterState::from_status(&status) {
            ClusterState::Deleted => Next::Done,
            _ => Next::Wait,
        })
    }

    async fn execute(&mut self, step: Infallible, _: &Reporter) -> Result<Requeue, Error> {
        match step {}
    }

    async fn sleep(&mut self, clock: &Clock, options: &WatchOptions, _: &Reporter) {
        let intervals = if self.is_idle {
            IDLE_INTERVAL_FACTOR
        } else {
            1
        };
        clock
            .sleep(deadline::limit_sleep(options.poll_interval() * intervals))
            .await;
    }
}
