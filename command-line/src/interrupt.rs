//! Ctrl-C, the signal with which jobs are cancelled, and that of a terminal that is closed.

use tokio::sync::watch;

/// Whether the program is to stop. What came while nobody waited is not lost.
pub(crate) struct Interrupt(watch::Receiver<bool>);

impl Interrupt {
    /// Listens from this call on.
    pub(crate) fn listen() -> Self {
        let (sender, receiver) = watch::channel(false);
        let mut asked = Box::pin(asked_to_stop());
        // The first poll installs the handlers, before anything else runs.
        let ended = futures_util::FutureExt::now_or_never(&mut asked);
        tokio::spawn(async move {
            if ended.is_none() {
                asked.await;
            }
            let _ = sender.send(true);
        });
        Self(receiver)
    }

    /// Ends when the program is to stop.
    pub(crate) async fn wait(&mut self) {
        if self.0.wait_for(|asked| *asked).await.is_err() {
            std::future::pending::<()>().await;
        }
    }
}

#[cfg(unix)]
async fn asked_to_stop() {
    use tokio::signal::unix::{SignalKind, signal};

    let next = async |kind: Option<SignalKind>| match kind.map(signal) {
        Some(Ok(mut signals)) => _ = signals.recv().await,
        _ => std::future::pending().await,
    };
    tokio::select! {
        _ = tokio::signal::ctrl_c() => {}
        () = next(Some(SignalKind::terminate())) => {}
        () = next(hears_hangup().then(SignalKind::hangup)) => {}
    }
}

/// Whether a closed terminal is to end this program. `nohup` has it ignored, which a handler would undo. Where that cannot be read, the system ends the
/// program by itself.
#[cfg(unix)]
fn hears_hangup() -> bool {
    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    let ignored = status.lines().find_map(|line| line.strip_prefix("SigIgn:"));
    let ignored = ignored.and_then(|mask| u64::from_str_radix(mask.trim(), 16).ok());
    ignored.is_some_and(|mask| mask & 1 == 0)
}

/// Programs cancel another one with Ctrl-Break, since they cannot aim a Ctrl-C.
#[cfg(windows)]
async fn asked_to_stop() {
    use tokio::signal::windows::{ctrl_break, ctrl_c, ctrl_close};

    let (Ok(mut pressed), Ok(mut cancelled), Ok(mut closed)) =
        (ctrl_c(), ctrl_break(), ctrl_close())
    else {
        return std::future::pending().await;
    };
    tokio::select! {
        _ = pressed.recv() => {}
        _ = cancelled.recv() => {}
        _ = closed.recv() => {}
    }
}
