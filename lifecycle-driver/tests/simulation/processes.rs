//! The processes in which our users run commands. Each has its own identity and connection, and can be killed.

use std::future::{Future, poll_fn};
use std::pin::pin;
use std::sync::atomic::Ordering;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use futures_util::FutureExt;
use lifecycle_driver::simulated_host::{self, Host};
use lifecycle_driver::{EventKind, Operation};
use sdk_transport::deadline::{CLEANUP_GRACE, WRITE_GRACE};
use sdk_transport::{Error, Transport};
use serde_json::Value;
use tokio::task::JoinHandle;
use tokio::time::{sleep, timeout};

use crate::callers::Caller;
use crate::checks::Check;
use crate::differences::items;
use crate::history::{Delay, name_of};
use crate::network::{Connection, Failure, Network, Servers, Traffic};
use crate::trace::{PROCESS_SUFFIX, Trace};

pub(crate) const MINUTE: Duration = Duration::from_secs(60);
/// The timeout that commands are given.
pub(crate) const COMMAND_TIMEOUT: Duration = Duration::from_secs(4 * 3600);
const MAX_PROCESSES: usize = 3;
/// A watch that has sent no write for this long counts as idle.
const WATCH_IDLE: Duration = Duration::from_secs(4 * 60);
const MAX_WATCH_WAIT: Duration = Duration::from_secs(30 * 60);
/// A user interrupts a watch after this time.
const WATCH_LIFETIME: Duration = Duration::from_secs(90 * 60);

/// Returns the time that a user adds to the timeout, because a cluster document asks for pauses between nodes.
pub(crate) fn time_for_pauses(cluster: &Value) -> Duration {
    let seconds = items(&cluster["workers"])
        .filter_map(|pool| Some(pool["node_repave_interval_s"].as_u64()? * pool["size"].as_u64()?));
    // A command that takes twice `COMMAND_TIMEOUT` counts as hung.
    Duration::from_secs(seconds.sum()).min(COMMAND_TIMEOUT * 3 / 4)
}

struct ProcessHost(Arc<Connection>);

impl Host for ProcessHost {
    fn transport(&self) -> Arc<dyn Transport> {
        self.0.clone()
    }

    fn is_port_open(&self, address: &str, _: u16) -> bool {
        self.0.servers.is_port_open(address)
    }

    fn process_name(&self) -> Option<String> {
        Some(format!("host{}{PROCESS_SUFFIX}", self.0.process))
    }
}

/// Closes a connection when its process ends, however it ends.
struct CloseOnDrop(Arc<Connection>);

impl Drop for CloseOnDrop {
    fn drop(&mut self) {
        self.0.is_closed.store(true, Ordering::Relaxed);
    }
}

struct Process {
    task: JoinHandle<()>,
    is_watch: bool,
}

pub(crate) struct Processes {
    trace: Arc<Trace>,
    network: Arc<Network>,
    servers: Arc<dyn Servers>,
    running: Vec<Process>,
    count: usize,
    /// The result of the last command that ended by itself.
    last_result: Arc<Mutex<Option<Result<(), Error>>>>,
}

impl Processes {
    pub(crate) fn new(trace: Arc<Trace>, network: Arc<Network>, servers: Arc<dyn Servers>) -> Self {
        Self {
            trace,
            network,
            servers,
            running: Vec::new(),
            count: 0,
            last_result: Arc::default(),
        }
    }

    /// Starts a process. If too many are running, the oldest one finishes first, or is stopped if it is a watch.
    ///
    /// `command` returns `None` if it has no target.
    pub(crate) async fn spawn<F>(
        &mut self,
        is_watch: bool,
        command: impl FnOnce(Arc<Connection>) -> Option<F>,
    ) where
        F: Future<Output = Result<(), Error>> + Send + 'static,
    {
        self.running.retain(|it| !it.task.is_finished());
        if self.running.len() == MAX_PROCESSES {
            self.running.remove(0).end().await;
        }
        self.count += 1;
        let mut connection =
            Connection::new(self.count, self.network.clone(), self.servers.clone());
        // A watch has no timeout.
        connection
            .caller
            .take_if(|caller| is_watch && caller.timeout().is_some());
        let connection = Arc::new(connection);
        self.last_result.lock().unwrap().take();
        let Some(command) = command(connection.clone()) else {
            return;
        };
        let last_result = self.last_result.clone();
        let command =
            Box::pin(command).map(move |result| *last_result.lock().unwrap() = Some(result));
        let task = tokio::spawn(supervise(self.trace.clone(), connection, is_watch, command));
        self.running.push(Process { task, is_watch });
    }

    pub(crate) async fn wait(&mut self, delay: Delay) {
        match delay {
            Delay::Seconds(seconds) => sleep(Duration::from_secs(seconds)).await,
            Delay::Writes(count) => {
                self.wait_for(|first, now| now.writes >= first.writes + count)
                    .await;
            }
            Delay::Lookups(count) => {
                self.wait_for(|first, now| now.lookups >= first.lookups + count)
                    .await;
            }
            Delay::Until(kind) => {
                self.wait_for(|first, now| {
                    now.writes > first.writes && now.last_write == Some(kind)
                })
                .await;
            }
            Delay::Idle => self.wait_until_idle().await,
        }
    }

    /// Waits until the traffic has grown as `is_reached` requires, or the commands have finished.
    async fn wait_for(&mut self, is_reached: impl Fn(&Traffic, &Traffic) -> bool) {
        let mut traffic = self.network.traffic.subscribe();
        let first = traffic.borrow().clone();
        tokio::select! {
            biased;
            _ = traffic.wait_for(|now| is_reached(&first, now)) => {}
            () = self.wait_until_idle() => {}
        }
    }

    async fn wait_until_idle(&mut self) {
        for process in &mut self.running {
            if !process.is_watch && !process.task.is_finished() {
                (&mut process.task).await.unwrap();
            }
        }
        self.running.retain(|it| !it.task.is_finished());
        if !self.running.is_empty() {
            let mut traffic = self.network.traffic.subscribe();
            let quiet = async {
                loop {
                    let writes = traffic.borrow().writes;
                    if timeout(WATCH_IDLE, traffic.wait_for(|it| it.writes > writes))
                        .await
                        .is_err()
                    {
                        break;
                    }
                }
            };
            timeout(MAX_WATCH_WAIT, quiet).await.ok();
        }
    }

    /// Waits for the commands, and returns the last result. A command has none if it had no target, or crashed.
    pub(crate) async fn result(&mut self) -> Option<Result<(), Error>> {
        self.wait_until_idle().await;
        self.last_result.lock().unwrap().take()
    }

    /// Kills the oldest process.
    pub(crate) async fn interrupt(&mut self) {
        self.trace.came_up("interrupt");
        self.running.retain(|it| !it.task.is_finished());
        if !self.running.is_empty() {
            let process = self.running.remove(0);
            process.task.abort();
            process.task.await.ok();
            self.trace.took_effect("interrupt");
        }
    }

    pub(crate) async fn kill_all(&mut self) {
        self.running.retain(|it| !it.task.is_finished());
        for process in std::mem::take(&mut self.running) {
            process.task.abort();
            process.task.await.ok();
        }
    }

    /// Stops the watches, and waits for the other processes.
    pub(crate) async fn end_all(&mut self) {
        self.running.sort_by_key(|it| !it.is_watch);
        for process in std::mem::take(&mut self.running) {
            process.end().await;
        }
    }
}

impl Process {
    async fn end(self) {
        if self.is_watch {
            self.task.abort();
        }
        // An interrupted wait may have taken the result already.
        if !self.task.is_finished() {
            self.task.await.ok();
        }
    }
}

/// Runs a command on its simulated host until it ends, crashes, panics or hangs.
async fn supervise(
    trace: Arc<Trace>,
    connection: Arc<Connection>,
    is_watch: bool,
    command: impl Future<Output = ()>,
) {
    let host: Arc<dyn Host> = Arc::new(ProcessHost(connection.clone()));
    let _close = CloseOnDrop(connection.clone());
    let process = format!("#{}", connection.process);
    let mut command = pin!(trace.catch_panic(&process, command));
    let hosted = poll_fn(|context| {
        let _host = simulated_host::enter(host.clone());
        command.as_mut().poll(context)
    });
    let limit = if is_watch {
        WATCH_LIFETIME
    } else {
        COMMAND_TIMEOUT * 2
    };

    tokio::select! {
        biased;
        () = connection.crashed.notified() => {}
        ended = timeout(limit, hosted) => match ended {
            Err(_) if is_watch => trace.log(format_args!("{process} is stopped")),
            _ => trace.record(Check::CommandEnds.requires(ended.is_ok(), || format!("{process} hangs"))),
        },
    }
}

/// Runs the operation of one document, which must keep its caller's deadline.
pub(crate) async fn finish_in_time<T>(
    trace: &Trace,
    connection: &Connection,
    operation: Operation<T>,
) -> Result<T, Error> {
    let Some(limit) = connection.caller.and_then(Caller::timeout) else {
        return finish(trace, connection, operation).await;
    };
    let started = tokio::time::Instant::now();
    *connection.deadline.lock().unwrap() = Some((trace.now_ms() + limit.as_millis() as i64, false));
    let result = finish(trace, connection, operation).await;
    *connection.deadline.lock().unwrap() = None;

    let excess = started.elapsed().saturating_sub(limit);
    trace.record(
        Check::CommandEnds.requires(excess <= WRITE_GRACE + CLEANUP_GRACE, || {
            format!(
                "#{} ended {excess:?} after its deadline",
                connection.process
            )
        }),
    );
    result
}

/// Runs an operation to its end, and logs its events.
pub(crate) async fn finish<T>(
    trace: &Trace,
    connection: &Connection,
    mut operation: Operation<T>,
) -> Result<T, Error> {
    let process = connection.process;
    let started = tokio::time::Instant::now();
    while let Some(event) = operation.next().await {
        if !matches!(event.kind, EventKind::Progress { .. }) {
            trace.log(format_args!("#{process} | {event}"));
        }
        if let EventKind::Warning { problem } = event.kind {
            connection
                .warnings
                .lock()
                .unwrap()
                .push(problem.to_string());
        }
        if let Some(Caller::SlowReader(seconds)) = connection.caller {
            sleep(Duration::from_secs(seconds)).await;
        }
    }

    if let Some(caller) = connection.caller {
        trace.took_effect(&name_of(&caller));
        if caller
            .timeout()
            .is_some_and(|limit| started.elapsed() >= limit)
        {
            connection.servers.disturb(process, Failure::Deadline);
        }
    }
    operation.finish().await
}

pub(crate) fn log_result(trace: &Trace, process: usize, result: &Result<(), Error>) {
    match result {
        Ok(()) => trace.log(format_args!("#{process} succeeds")),
        Err(error) => trace.log(format_args!(
            "#{process} fails with {}: {error}",
            error.code()
        )),
    }
}
