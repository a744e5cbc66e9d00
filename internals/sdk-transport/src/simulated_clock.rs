//! Shares the clock of a simulator in another process, so that clients wait in simulated time.
//!
//! The simulator maintains a file that maps real time to simulated time, and the client rereads it at each step. A file
//! is used because HTTP requests would be affected by injected faults and would appear in the request history.

use std::{
    path::{Path, PathBuf},
    sync::{Arc, Mutex, PoisonError},
    time::Duration,
};

use jiff::{SignedDuration, Timestamp};
use serde::Deserialize;
use url::{Host, Url};

use crate::{Clock, Error};

/// The environment variable that holds the path of the simulator's clock file. `testbed` prints it with the server
/// URLs.
pub const SIMULATED_CLOCK: &str = "PALETTE_MAAS_SIMULATED_CLOCK";

/// Maximum delay before a sleeping task notices that the clock was moved, paused or changed speed.
const POLL_INTERVAL: Duration = Duration::from_millis(20);

/// A wall time and the matching simulated time, in microseconds since the Unix epoch. `speed` is 0 while paused.
#[derive(Clone, Copy, Debug, Deserialize)]
struct Reading {
    wall_us: i64,
    simulated_us: i64,
    speed: f64,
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

    let first = Reading::read(&file).map_err(|error| {
        let message = format!("{SIMULATED_CLOCK}: cannot read {}: {error}", file.display());
        Error::invalid_input(message).with_hint("restart the simulator, or unset the variable")
    })?;
    let last = Mutex::new(first);
    // If the simulator has stopped, extrapolate from the last reading.
    let read = Arc::new(move || {
        let mut last = last.lock().unwrap_or_else(PoisonError::into_inner);
        if let Ok(reading) = Reading::read(&file) {
            *last = reading;
        }
        *last
    });

    let sleeping = Arc::clone(&read);
    Ok(Some(Clock::new(
        move || read().now(),
        move |duration| {
            let read = Arc::clone(&sleeping);
            let end = read().now().saturating_add(duration);
            let end = end.unwrap_or(Timestamp::MAX);
            async move {
                loop {
                    let reading = read();
                    let left = end.duration_since(reading.now());
                    if left <= SignedDuration::ZERO {
                        return;
                    }
                    let wall = Duration::try_from_secs_f64(left.as_secs_f64() / reading.speed);
                    tokio::time::sleep(wall.unwrap_or(POLL_INTERVAL).min(POLL_INTERVAL)).await;
                }
            }
        },
    )))
}
