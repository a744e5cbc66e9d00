//! A cluster is watched until it is gone. Nothing is changed.

use std::convert::Infallible;

use sdk_transport::{Error, ErrorKind};

use super::ClusterApiDriver;
use super::watch::Watch;
use crate::reconcile::operation::Reporter;
use crate::reconcile::options::without_timeout;
use crate::reconcile::{Next, Reconciler, Requeue, reconcile};
use crate::{Look, Operation};

impl ClusterApiDriver {
    /// Reports what a cluster is like now, each change from there on, and the reasons for waiting, until it is gone. Nothing is changed.
    ///
    /// # Errors
    /// [`NotFound`](ErrorKind::NotFound) at the beginning; those of the two clients that do not pass.
    pub fn follow(&self, name: &str) -> Operation<()> {
        let (driver, name) = (self.clone(), name.to_owned());
        Operation::start(self.clock.clone(), |report| async move {
            let (seen, _) = driver.existing(&name).await?;
            let there = driver.look(&seen, &Look::default()).await?;
            let mut following = Following(Watch::new(&driver, &name, there));
            // What is there is the first news.
            following.0.last = Look::default();
            let options = without_timeout(&driver.watch);
            Box::pin(reconcile(&mut following, &driver.clock, &options, &report)).await
        })
    }
}

struct Following<'a>(Watch<'a>);

impl Reconciler for Following<'_> {
    /// Whether the cluster is there.
    type Observation = bool;
    type Step = Infallible;

    async fn observe(&mut self, report: &Reporter) -> Result<bool, Error> {
        match self.0.poll(report).await {
            // Its reason was told: somebody may help.
            Err(error) if error.kind() == ErrorKind::FailedState => Ok(true),
            seen => Ok(seen?.cluster.is_some()),
        }
    }

    fn plan(&mut self, is_there: bool) -> Result<Next<Infallible>, Error> {
        Ok(if is_there { Next::Wait } else { Next::Done })
    }

    async fn execute(&mut self, step: Infallible, _: &Reporter) -> Result<Requeue, Error> {
        match step {}
    }
}
