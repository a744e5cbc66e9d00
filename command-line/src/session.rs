//! One run of the command: how it ends, and what an interrupted one leaves.

use std::collections::BTreeSet;
use std::ffi::OsString;
use std::net::SocketAddr;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use lifecycle_driver::Problem;
use sdk_transport::Error;

use crate::arguments::Common;
use crate::interrupt::Interrupt;
use crate::listen::{self, Metrics};
use crate::output::Output;
use crate::servers::Servers;

/// Why the command ends before its end.
#[derive(Debug)]
pub(crate) enum Stop {
    /// It failed.
    Failed(Error),
    /// All is said; with this exit code.
    Exit(u8),
}

impl From<Error> for Stop {
    fn from(error: Error) -> Self {
        Self::Failed(error)
    }
}

/// Says what is left if the command stops now; nothing if nothing is.
type Left = Box<dyn Fn() -> Option<String> + Send>;

pub(crate) struct Session {
    pub(crate) output: Output,
    pub(crate) common: Common,
    /// What starts this program again.
    pub(crate) program: Vec<OsString>,
    /// Whether every change is told.
    pub(crate) is_verbose: bool,
    left: Mutex<Option<Left>>,
    metrics: OnceLock<Arc<Metrics>>,
    /// The messages of the warnings that a plan has printed and that its run has not reported yet.
    printed_warnings: Mutex<BTreeSet<String>>,
}

impl Session {
    pub(crate) fn new(program: Vec<OsString>, common: Common, is_verbose: bool) -> Self {
        Self {
            output: Output::new(common.writing.clone()),
            common,
            program,
            is_verbose,
            left: Mutex::new(None),
            metrics: OnceLock::new(),
            printed_warnings: Mutex::default(),
        }
    }

    /// Records the warnings of a plan that was just printed, so that its run does not repeat them.
    pub(crate) fn record_printed(&self, warnings: &[Problem]) {
        let mut printed = self
            .printed_warnings
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        printed.extend(warnings.iter().map(|warning| warning.message.clone()));
    }

    /// Whether a plan has printed this warning. A later occurrence counts as new.
    pub(crate) fn take_printed(&self, warning: &Problem) -> bool {
        let mut printed = self
            .printed_warnings
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        printed.remove(&warning.message)
    }

    /// Serves from now on what the command does.
    pub(crate) async fn listen(&self, address: SocketAddr) -> Result<(), Error> {
        let _ = self.metrics.set(listen::serve(address).await?);
        Ok(())
    }

    /// Where it is counted what the command does, if somebody wants to know.
    pub(crate) fn metrics(&self) -> Option<&Arc<Metrics>> {
        self.metrics.get()
    }

    /// Notes how to find out what a call leaves that is stopped from here on.
    pub(crate) fn leaves(&self, left: impl Fn() -> Option<String> + Send + 'static) {
        *self.left.lock().unwrap_or_else(PoisonError::into_inner) = Some(Box::new(left));
    }

    pub(crate) fn servers(&self) -> Result<Servers, Error> {
        Servers::find(self.common.profile.as_deref())
    }

    /// Works until the end or until Ctrl-C, and gives the exit code.
    pub(crate) async fn run(&self, work: impl Future<Output = Result<(), Stop>>) -> u8 {
        let mut interrupt = Interrupt::listen();
        let warned = sdk_transport::warning::heard(|warning| say!("Warning: {warning}"), work);
        let ended = tokio::select! {
            ended = warned => ended,
            () = interrupt.wait() => {
                let left = self.left.lock().unwrap_or_else(PoisonError::into_inner);
                match left.as_ref().and_then(|left| left()) {
                    Some(left) => say_lines!("\nStopped. What there is now:\n{left}"),
                    None => say_lines!("\nStopped. Nothing was changed."),
                }
                return 130;
            }
        };
        match ended {
            Ok(()) => 0,
            Err(Stop::Exit(code)) => code,
            Err(Stop::Failed(error)) => {
                say_lines!("palette-maas: {error}");
                1
            }
        }
    }
}
