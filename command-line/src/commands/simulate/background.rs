//! A program that goes on after this one has ended, and keeps nothing of it: a shell reads this one's output until nobody has it open any more.

use std::ffi::OsString;
use std::io;

/// A program that is being started: whoever stops that, stops the program.
pub(crate) struct BackgroundProcess(Option<Process>);

impl BackgroundProcess {
    /// Without input and output. A Ctrl-C in this terminal is not for it.
    pub(crate) fn new(program: &OsString, arguments: &[OsString]) -> io::Result<Self> {
        Ok(Self(Some(Process::start(program, arguments)?)))
    }

    pub(crate) fn has_exited(&mut self) -> bool {
        self.0.as_mut().is_none_or(Process::has_exited)
    }

    /// Leaves it running.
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

/// The standard library would hand every inheritable handle on, whatever it is told about input and output.
#[cfg(windows)]
struct Process(winsafe::guard::CloseHandlePiGuard);

#[cfg(windows)]
impl Process {
    fn start(program: &OsString, arguments: &[OsString]) -> io::Result<Self> {
        use winsafe::co::{CREATE, STARTF};

        // Paths and numbers: Windows allows no quote in them.
        let words = std::iter::once(program).chain(arguments);
        let words: Vec<String> = words
            .map(|word| format!("\"{}\"", word.to_string_lossy().trim_end_matches('\\')))
            .collect();
        let (line, inherits_handles) = (words.join(" "), false);
        // None is named; else it would get copies of this program's.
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
