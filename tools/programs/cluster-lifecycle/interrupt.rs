//! Ctrl-C handling, installed at startup.

use tokio::sync::watch;

use crate::ExitReason;

/// Records whether Ctrl-C was pressed, even while no task was waiting for it.
#[derive(Clone, Debug)]
pub(crate) struct Interrupt(watch::Receiver<bool>);

impl Interrupt {
    /// Installs the Ctrl-C handler immediately.
    pub(crate) fn install_handler() -> Self {
        let (sender, receiver) = watch::channel(false);
        let mut pressed = Box::pin(tokio::signal::ctrl_c());
        // The first poll installs the handler, before anything else runs.
        let installed = futures_util::FutureExt::now_or_never(&mut pressed);
        tokio::spawn(async move {
            if installed.is_none() && pressed.await.is_ok() {
                let _ = sender.send(true);
            }
            // Keep the sender alive, so that receivers cannot mistake a closed channel for Ctrl-C.
            sender.closed().await;
        });
        Self(receiver)
    }

    /// Waits for Ctrl-C.
    pub(crate) async fn wait(&self) {
        if self.0.clone().wait_for(|pressed| *pressed).await.is_err() {
            std::future::pending::<()>().await;
        }
    }

    /// Runs `work`, or returns `Stop::Interrupted` if Ctrl-C comes first.
    pub(crate) async fn run_cancellable<T>(
        &self,
        work: impl Future<Output = Result<T, ExitReason>>,
    ) -> Result<T, ExitReason> {
        tokio::select! {
            result = work => result,
            () = self.wait() => Err(ExitReason::Interrupted),
        }
    }
}
