//! A cluster or a gateway is watched until it is gone. Nothing is changed.

use std::convert::Infallible;

use sdk_transport::{Clock, Error};

use super::Driver;
use super::watch::Watch;
use crate::reconcile::operation::Reporter;
use crate::reconcile::options::without_timeout;
use crate::reconcile::{Next, Reconciler, Requeue, reconcile};
use crate::{Look, Operation, WatchOptions};

/// At rest a cluster is looked at once in so many pauses.
const REST: u32 = 3;
/// After so many looks the names of its pools are read again.
const POOLS_READ_AGAIN: u32 = 10;

impl Driver {
    /// Reports what a cluster is like now and each change from there on, until it is gone. Nothing is changed.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound) at the beginning; those of the two clients that do not pass.
    pub fn follow(&self, name: &str) -> Operation<()> {
        let (driver, name) = (self.clone(), name.to_owned());
        Operation::start(self.clock.clone(), |report| async move {
            let (driver, found) = driver.cluster_named(&name).await?;
            driver.follow_uid(&name, &found.uid, &report).await
        })
    }

    /// The same for a gateway.
    ///
    /// # Errors
    /// As [`Driver::follow`].
    pub fn follow_gateway(&self, name: &str) -> Operation<()> {
        let (driver, name) = (self.of_tenant(), name.to_owned());
        Operation::start(self.clock.clone(), |report| async move {
            let gateway = driver.palette.gateways().find(&name).await?;
            let uid = &gateway.spec.spectro_cluster_uid;
            driver.follow_uid(&name, uid, &report).await
        })
    }

    async fn follow_uid(&self, name: &str, uid: &str, report: &Reporter) -> Result<(), Error> {
        let mut watch = Watch::of(self, name, &self.present(uid).await?);
        watch.before().await?;
        // What is there is the first news.
        watch.last = Look::default();
        let mut following = Following {
            watch,
            looks: 0,
            is_at_rest: false,
        };
        let options = without_timeout(&self.watch);
        Box::pin(reconcile(&mut following, &self.clock, &options, report)).await
    }
}

struct Following<'a> {
    watch: Watch<'a>,
    looks: u32,
    is_at_rest: bool,
}

impl Reconciler for Following<'_> {
    type Observation = Look;
    type Step = Infallible;

    async fn observe(&mut self, report: &Reporter) -> Result<Look, Error> {
        self.looks += 1;
        if self.looks.is_multiple_of(POOLS_READ_AGAIN) && !self.watch.last.is("Deleting") {
            let present = self.watch.driver.present(&self.watch.uid).await;
            self.watch
                .also(present.into_iter().flat_map(|it| it.pool_names()));
        }
        let before = self.watch.last.clone();
        let look = self.watch.look(Some(report)).await?;
        self.is_at_rest = look.is("Running") && look.changes(&before).is_empty();
        Ok(look)
    }

    fn plan(&mut self, seen: Look) -> Result<Next<Infallible>, Error> {
        Ok(if seen.is("Deleted") {
            Next::Done
        } else {
            Next::Wait
        })
    }

    async fn execute(&mut self, step: Infallible, _: &Reporter) -> Result<Requeue, Error> {
        match step {}
    }

    async fn sleep(&mut self, clock: &Clock, options: &WatchOptions, _: &Reporter) {
        let pauses = if self.is_at_rest { REST } else { 1 };
        clock.sleep(options.poll_interval() * pauses).await;
    }
}
