//! The one form that the options of a run take, whichever entry point has received them.

use std::path::PathBuf;
use std::time::Duration;

use lifecycle_core::Pct;

use super::AnyDriver;
use crate::SavedPlan;

/// What a call asks of the run of one document. An option that is not set keeps the driver's setting.
#[derive(Clone, Debug, Default)]
pub(crate) struct RunRequest {
    pub(crate) plan: Option<SavedPlan>,
    pub(crate) max_lost: Option<Pct>,
    pub(crate) timeout: Option<Duration>,
    pub(crate) bootstrap_kubeconfig: Option<PathBuf>,
    pub(crate) ignores_windows: bool,
    pub(crate) ignores_blockers: bool,
    pub(crate) fails_fast: bool,
}

impl RunRequest {
    /// Returns a driver whose operations follow this request.
    pub(crate) fn bind(self, driver: AnyDriver) -> AnyDriver {
        // Every field is named, so that a new option cannot be forgotten here.
        let Self {
            plan,
            max_lost,
            timeout,
            bootstrap_kubeconfig,
            ignores_windows,
            ignores_blockers,
            fails_fast,
        } = self;
        let mut driver = driver
            .with_limits(plan.as_ref(), max_lost)
            .ignore_windows(ignores_windows)
            .ignore_validation(ignores_blockers)
            .with_bootstrap_kubeconfig(bootstrap_kubeconfig.as_deref());

        let limits = driver.limits_mut();
        limits.fails_fast |= fails_fast;
        limits.call_timeout = timeout.or(limits.call_timeout);
        timeout.into_iter().fold(driver, AnyDriver::timeout)
    }
}
