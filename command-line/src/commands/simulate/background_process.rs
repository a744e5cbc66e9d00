//! Starts a detached process. It inherits no handles, because a shell reads our output until all writers have closed
//! it.

use std::ffi::OsString;
use std::io;

/// A child process that is killed on drop unless it has been detached.
pub(crate) struct BackgroundProcess(Option<Process>);

impl BackgroundProcess {
    /// Starts the process without standard streams, in its own process group so that Ctrl-C does not reach it.
    pub(crate) fn new(program: &OsString, arguments: &[OsString]) -> io::Result<Self> {
        Ok(Self(Some(Process::start(program, arguments)?)))
    }

    pub(crate) fn has_exited(&mut self) -> bool {
        self.0.as_mut().is_none_or(Process::has_exited)
    }

    /// Lets the process outlive this one.
    pub(crate) fn detach(mut self) {
        self.0 = None;
    }
}

impl Drop for BackgroundProcess {
    fn drop(&mut self) {
        if let Some(process) = &mut self.0 {
            process.kill();
        }
    }
}

#[cfg(unix)]
struct Process(std::process::Child);

#[cfg(unix)]
impl Process {
    fn start(program: &OsString, arguments: &[OsString]) -> io::Result<Self> {
        use std::os::unix::process::CommandExt;
        use std::process::{Command, Stdio};

        let mut command = Command::new(program);
        command.args(arguments).process_group(0);
        command.stdin(Stdio::null());
        command.stdout(Stdio::null()).stderr(Stdio::null());
        command.spawn().map(Self)
    }

    fn has_exited(&mut self) -> bool {
        !matches!(self.0.try_wait(), Ok(None))
    }

    fn kill(&mut self) {
        drop(self.0.kill().and_then(|()| self.0.wait()));
    }
}

/// Uses `CreateProcess` directly, because `std::process` passes on every inheritable handle.
#[cfg(windows)]
struct Process(winsafe::guard::CloseHandlePiGuard);

#[cfg(windows)]
impl Process {
    fn start(program: &OsString, arguments: &[OsString]) -> io::Result<Self> {
        use winsafe::co::{CREATE, STARTF};

        // The arguments are paths and numbers, which cannot contain quotes on Windows.
        let words = std::iter::once(program).chain(arguments);
        let words: Vec<String> = words
            .map(|word| format!("\"{}\"", word.to_string_lossy().trim_end_matches('\\')))
            .collect();
        let line = words.join(" ");
        let inherits_handles = false;
        // With this flag and no handles, the child gets no copies of our standard streams.
        let mut start = winsafe::STARTUPINFO::default();
        start.dwFlags = STARTF::USESTDHANDLES;
        let started = winsafe::CreateProcess(
            None,
            Some(&line),
            None,
            None,
            inherits_handles,
            CREATE::NO_WINDOW | CREATE::NEW_PROCESS_GROUP,
            &[],
            None,
            &mut start,
        );
        let failed = |error: winsafe::co::ERROR| io::Error::other(error.to_string());
        started.map(Self).map_err(failed)
    }

    fn has_exited(&mut self) -> bool {
        self.0.hProcess.WaitForSingleObject(Some(0)) != Ok(winsafe::co::WAIT::TIMEOUT)
    }

    fn kill(&mut self) {
        let _ = self.0.hProcess.TerminateProcess(1);
    }
}
