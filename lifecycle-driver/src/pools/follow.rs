//! Pools are watched until their last machine is gone. Nothing is changed.

use std::collections::BTreeSet;
use std::convert::Infallible;

use futures_util::future::BoxFuture;
use sdk_transport::{Clock, Error};

use super::driver::PoolDriver;
use super::observe::{FULL_POLL, changed_since};
use super::snapshot::Seen;
use crate::reconcile::operation::Reporter;
use crate::reconcile::options::without_timeout;
use crate::reconcile::{Next, Reconciler, Requeue, reconcile};
use crate::{Look, Operation, WatchOptions};

impl PoolDriver {
    /// The machines of these pools as MAAS shows them now. The state is `Paused` or absent.
    ///
    /// # Errors
    /// Those of the client.
    pub fn status<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Result<Look, Error>> {
        Box::pin(async move {
            let seen = Seen::look_and_warn(self, name).await?;
            Ok(seen.or_foreign().shown_with_state())
        })
    }

    /// Reports what the machines of these pools are like now and each change from there on, until the last one is gone. At rest it makes one cheap call for
    /// each poll. Nothing is changed.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound) at the beginning; those of the client that do not pass.
    pub fn follow(&self, name: &str) -> Operation<()> {
        let (driver, name) = (self.clone(), name.to_owned());
        Operation::start(self.clock.clone(), |report| async move {
            driver.check_name(&name).await?;
            let mut following = Following {
                driver: &driver,
                name: &name,
                last: Look::default(),
                newest: None,
                follows_own: None,
                warned: BTreeSet::new(),
            };
            let options = without_timeout(&driver.watch);
            Box::pin(reconcile(&mut following, &driver.clock, &options, &report)).await
        })
    }
}

struct Following<'a> {
    driver: &'a PoolDriver,
    name: &'a str,
    last: Look,
    /// The newest event of MAAS that was seen.
    newest: Option<i64>,
    /// Whether the caller owned members at the first poll. The stream then ends with the last of them, whatever other users have.
    follows_own: Option<bool>,
    /// The messages of warnings that were reported.
    warned: BTreeSet<String>,
}

impl Reconciler for Following<'_> {
    type Observation = ();
    type Step = Infallible;

    async fn observe(&mut self, report: &Reporter) -> Result<(), Error> {
        if self.newest.is_none() {
            changed_since(&self.driver.maas, &mut self.newest).await?;
        }
        let seen = Seen::look(self.driver, self.name, None).await?;
        let has_members = !seen.owners.is_empty();
        if *self.follows_own.get_or_insert(has_members) {
            for warning in seen.foreign_warnings() {
                if self.warned.insert(warning.message.clone()) {
                    report.warn(warning);
                }
            }
        }
        let mut look = match self.follows_own {
            Some(true) => seen.shown_with_state(),
            _ => seen.or_foreign().shown_with_state(),
        };
        // Pools that are not paused have no word for their state.
        look.state.get_or_insert_with(|| "Active".to_owned());
        for change in look.changes(&self.last) {
            report.emit(change);
        }
        self.last = look;
        Ok(())
    }

    fn plan(&mut self, (): ()) -> Result<Next<Infallible>, Error> {
        let is_gone = self.last.nodes.is_empty();
        Ok(if is_gone { Next::Done } else { Next::Wait })
    }

    async fn execute(&mut self, step: Infallible, _: &Reporter) -> Result<Requeue, Error> {
        match step {}
    }

    /// Rests until MAAS has events of these machines, or it is time for a full poll.
    async fn sleep(&mut self, clock: &Clock, options: &WatchOptions, _: &Reporter) {
        for _ in 0..FULL_POLL {
            clock.sleep(options.poll_interval()).await;
            let changed = changed_since(&self.driver.maas, &mut self.newest).await;
            let is_ours = |id: &String| self.last.nodes.iter().any(|node| node.uid == *id);
            // The next poll tells why it failed.
            if changed.map_or(true, |changed| changed.iter().any(is_ours)) {
                return;
            }
        }
    }
}
