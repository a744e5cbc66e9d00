//! Shares the clock of a simulator in another process, so that clients wait in simulated time.
//!
//! The simulator maintains a file that maps real time to simulated time, and the client rereads it at each step. A file
//! is used because HTTP requests would be affected by injected faults and would appear in the request history.
//! In virtual time, the client also tells the simulator what it waits for.

mod connection;

use std::{
    path::{Path, PathBuf},
    sync::{Arc, Mutex, PoisonError},
    time::Duration,
};

use jiff::{SignedDuration, Timestamp};
use serde::Deserialize;
use url::{Host, Url};

use crate::per_process::PerProcess;
use crate::{Clock, Error};
use connection::Connection;

/// The environment variable that holds the path of the simulator's clock file. `testbed` prints it with the server
/// URLs.
pub const SIMULATED_CLOCK: &str = "PALETTE_MAAS_SIMULATED_CLOCK";

/// Maximum delay before a sleeping task notices that the clock was moved, paused or changed speed.
const POLL_INTERVAL: Duration = Duration::from_millis(20);

/// A wall time and the matching simulated time, in microseconds since the Unix epoch. `speed` is 0 while paused,
/// and in virtual time.
#[derive(Clone, Copy, Debug, Deserialize)]
struct Reading {
    wall_us: i64,
    simulated_us: i64,
    speed: f64,
    /// Where to report waits, if the simulator was started in virtual time.
    port: Option<u16>,
}

impl Reading {
    fn read(file: &Path) -> std::io::Result<Self> {
        Ok(serde_json::from_slice(&crate::file::read(file)?)?)
    }

    fn now(self) -> Timestamp {
        let passed = (Timestamp::now().as_microsecond() - self.wall_us) as f64 * self.speed;
        let now = self.simulated_us.saturating_add(passed as i64);
        Timestamp::from_microsecond(now).unwrap_or(Timestamp::MAX)
    }
}

/// Returns the simulated clock that the environment specifies, for a client of the server at `base`.
///
/// Returns `None` if the variable is unset or the server is not on loopback. Real servers therefore use real time, even
/// if the variable is still set.
///
/// # Errors
/// [`InvalidInput`](crate::ErrorKind::InvalidInput) if the clock file cannot be read, for example after the simulator
/// has stopped.
pub fn simulated_clock(
    base: &Url,
    variable: impl Fn(&str) -> Option<String>,
) -> Result<Option<Clock>, Error> {
    let is_local = match base.host() {
        Some(Host::Domain(name)) => name == "localhost",
        Some(Host::Ipv4(address)) => address.is_loopback(),
        Some(Host::Ipv6(address)) => address.is_loopback(),
        None => false,
    };
    let file = variable(SIMULATED_CLOCK).filter(|file| !file.trim().is_empty());
    let file = match file {
        Some(file) if is_local => PathBuf::from(file),
        _ => return Ok(None),
    };

    let shared = SharedClock::open(&file).map_err(|error| {
        let message = format!("{SIMULATED_CLOCK}: cannot read {}: {error}", file.display());
        Error::invalid_input(message).with_hint("restart the simulator, or unset the variable")
    })?;
    Ok(Some(Arc::new(shared).into_clock()))
}

/// The clock of a simulator in another process.
struct SharedClock {
    file: PathBuf,
    last: PerProcess<Mutex<Reading>>,
    first: Reading,
    /// `None` unless the simulator was started in virtual time.
    connection: Option<PerProcess<Option<Arc<Connection>>>>,
}

impl SharedClock {
    fn open(file: &Path) -> std::io::Result<Self> {
        let first = Reading::read(file)?;
        let connection = first.port.map(|port| Connection::open(file, port));
        Ok(Self {
            file: file.to_owned(),
            last: PerProcess::default(),
            first,
            connection: connection.transpose()?.map(Some).map(PerProcess::new),
        })
    }

    fn into_clock(self: Arc<Self>) -> Clock {
        let reading = Arc::clone(&self);
        let sleeping = Arc::clone(&self);
        let clock = Clock::new(
            move || reading.read().now(),
            move |duration| {
                let end = sleeping.read().now().saturating_add(duration);
                Arc::clone(&sleeping).sleep_until(end.unwrap_or(Timestamp::MAX))
            },
        );

        if self.connection.is_none() {
            return clock;
        }
        clock.in_virtual_time(move || self.connection().map(|connection| connection.hold()))
    }

    /// If the simulator has stopped, the last reading stays valid.
    fn read(&self) -> Reading {
        let has_stopped = self
            .connection()
            .is_some_and(|connection| connection.is_closed());
        let mut last = self.lock_last();
        if !has_stopped && let Ok(reading) = Reading::read(&self.file) {
            *last = reading;
        }
        *last
    }

    /// Returns the connection, which a forked process opens again.
    fn connection(&self) -> Option<Arc<Connection>> {
        let reopen = || Connection::open(&self.file, self.first.port?).ok();
        self.connection.as_ref()?.get_or_init(reopen).clone()
    }

    /// A forked process has its own lock, because another thread may have held this one at the fork.
    fn lock_last(&self) -> std::sync::MutexGuard<'_, Reading> {
        let last = self.last.get_or_init(|| Mutex::new(self.first));
        last.lock().unwrap_or_else(PoisonError::into_inner)
    }

    async fn sleep_until(self: Arc<Self>, end: Timestamp) {
        let connection = self.connection();
        // Round up, or the clock would stop just short of the end.
        let end_us = end.as_microsecond() + i64::from(end.subsec_nanosecond() % 1000 > 0);
        let _wait = connection
            .as_ref()
            .map(|connection| connection.register(end_us));

        loop {
            let deadline_reached = connection.as_deref().map(Connection::deadline_reached);
            let reading = self.read();
            let left = end.duration_since(reading.now());
            if left <= SignedDuration::ZERO {
                return;
            }

            let is_open = connection
                .as_ref()
                .is_some_and(|connection| !connection.is_closed());
            if self.connection.is_some() && !is_open {
                return self.skip_to(end_us).await;
            }

            let wall = Duration::try_from_secs_f64(left.as_secs_f64() / reading.speed);
            let wall = wall.unwrap_or(POLL_INTERVAL).min(POLL_INTERVAL);
            match deadline_reached {
                Some(reached) => drop(tokio::time::timeout(wall, reached).await),
                None => tokio::time::sleep(wall).await,
            }
        }
    }

    /// Advances virtual time without the simulator, which has stopped, so that timeouts still expire.
    async fn skip_to(&self, end_us: i64) {
        tokio::task::yield_now().await;
        let mut last = self.lock_last();
        last.simulated_us = last.simulated_us.max(end_us);
    }
}
