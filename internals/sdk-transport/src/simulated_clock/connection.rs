//! The connection through which a process tells a simulator in virtual time when it works and what it waits for.
//!
//! `remote_waits.rs` in the `testbed` crate describes the messages.

use std::sync::LazyLock;
use std::{
    io::{self, Read, Write},
    net::{Ipv4Addr, TcpStream},
    path::{Path, PathBuf},
    sync::{
        Arc, Mutex, MutexGuard, PoisonError, Weak,
        atomic::{AtomicBool, AtomicU64, Ordering},
    },
};

use tokio::sync::{Notify, futures::Notified};

use crate::per_process::PerProcess;

/// The deadline of a client that is working.
const WORKING: i64 = i64::MIN;
/// Stands in the place of the deadline when a wait ends.
const END: i64 = i64::MAX;

/// The clients of a process share a connection, so that the simulator receives their messages in order.
static CONNECTIONS: LazyLock<PerProcess<Mutex<Vec<Weak<Connection>>>>> =
    LazyLock::new(PerProcess::default);

pub(super) struct Connection {
    /// The clock file, which identifies the simulator.
    file: PathBuf,
    process_id: u32,
    stream: Mutex<TcpStream>,
    is_closed: AtomicBool,
    next_id: AtomicU64,
    /// Overlapping holds share one registration, which saves most messages.
    hold: Mutex<Weak<Registration>>,
    deadline_reached: Notify,
}

/// A wait that the simulator knows of, until it is dropped.
pub(super) struct Registration {
    connection: Arc<Connection>,
    id: u64,
}

impl Drop for Registration {
    fn drop(&mut self) {
        self.connection.send(self.id, END);
    }
}

impl Connection {
    /// Returns this process's connection to the simulator that maintains `file`.
    pub(super) fn open(file: &Path, port: u16) -> io::Result<Arc<Self>> {
        let mut connections = lock(CONNECTIONS.get());
        connections.retain(|connection| connection.strong_count() > 0);
        let mut known = connections.iter().filter_map(Weak::upgrade);
        if let Some(open) = known.find(|known| known.file == file) {
            return Ok(open);
        }

        let stream = TcpStream::connect((Ipv4Addr::LOCALHOST, port))?;
        stream.set_nodelay(true)?;
        let incoming = stream.try_clone()?;
        let connection = Arc::new(Self {
            file: file.to_owned(),
            process_id: std::process::id(),
            stream: Mutex::new(stream),
            is_closed: AtomicBool::new(false),
            next_id: AtomicU64::new(0),
            hold: Mutex::default(),
            deadline_reached: Notify::new(),
        });

        // A task would belong to one runtime, but a client may be used in several.
        let reader = Arc::clone(&connection);
        std::thread::Builder::new()
            .name("simulated-clock".to_owned())
            .spawn(move || reader.read_until_closed(incoming))?;
        connections.push(Arc::downgrade(&connection));
        Ok(connection)
    }

    /// Returns whether the connection belongs to the process from which this one was forked.
    fn is_inherited(&self) -> bool {
        self.process_id != std::process::id()
    }

    /// Returns whether the simulator has stopped.
    pub(super) fn is_closed(&self) -> bool {
        self.is_closed.load(Ordering::SeqCst)
    }

    /// Completes when the clock next reaches a deadline of this process, or the simulator stops.
    pub(super) fn deadline_reached(&self) -> Notified<'_> {
        self.deadline_reached.notified()
    }

    /// Reports a wait until `deadline`, in microseconds since the Unix epoch.
    pub(super) fn register(self: &Arc<Self>, deadline: i64) -> Registration {
        let id = self.next_id.fetch_add(1, Ordering::Relaxed);
        self.send(id, deadline);
        Registration {
            connection: Arc::clone(self),
            id,
        }
    }

    /// Reports that the process is working.
    pub(super) fn hold(self: &Arc<Self>) -> Arc<Registration> {
        let mut shared = lock(&self.hold);
        shared.upgrade().unwrap_or_else(|| {
            let registration = Arc::new(self.register(WORKING));
            *shared = Arc::downgrade(&registration);
            registration
        })
    }

    fn send(&self, id: u64, deadline: i64) {
        if !self.is_inherited() {
            let message = [id.to_be_bytes(), deadline.to_be_bytes()];
            let _the_reader_notices_errors = lock(&self.stream).write_all(message.as_flattened());
        }
    }

    fn read_until_closed(&self, mut incoming: TcpStream) {
        while incoming.read_exact(&mut [0]).is_ok() {
            self.deadline_reached.notify_waiters();
        }
        self.is_closed.store(true, Ordering::SeqCst);
        self.deadline_reached.notify_waiters();
    }
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
