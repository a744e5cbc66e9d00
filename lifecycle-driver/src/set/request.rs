//! The one form that the options of a run take, whichever entry point has received them.

use std::num::NonZero;
use std::path::PathBuf;
use std::time::Duration;

use lifecycle_core::Pct;
use sdk_transport::Error;
use serde::Deserialize;
use serde_json::Value;

use super::saved_plans::{SetPlan, read_single_plan};
use super::schedule::ScheduleOptions;
use crate::any::AnyDriver;
use crate::{ApplyOptions, PoolDriver, Risk, optional_argument};

/// What a call asks of a run. An option that is not set keeps the driver's setting.
///
/// The bindings send it as JSON. JavaScript's names are accepted too, so that errors quote the name that the caller wrote.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[allow(clippy::struct_excessive_bools, reason = "independent options")]
pub struct RunRequest {
    #[serde(skip)]
    pub(super) set_plan: Option<SetPlan>,
    /// A saved plan, a preview that contains one, or the path of its file. It has not been read yet.
    #[serde(deserialize_with = "optional_argument::deserialize")]
    pub(super) plan: Option<Value>,
    #[serde(alias = "maxLost", deserialize_with = "optional_argument::deserialize")]
    pub(super) max_lost: Option<Pct>,
    #[serde(alias = "timeoutMs")]
    pub(super) timeout_ms: Option<u64>,
    #[serde(alias = "bootstrapKubeconfig")]
    pub(super) bootstrap_kubeconfig: Option<PathBuf>,
    #[serde(alias = "ignoreWindows")]
    pub(super) ignore_windows: bool,
    #[serde(alias = "failFast")]
    pub(super) fail_fast: bool,
    pub(super) prune: bool,
    pub(super) allow: Vec<Risk>,
    /// Only `describe` reads this.
    #[serde(alias = "showSecrets")]
    pub(super) show_secrets: bool,

    // Only sets read these. The call for one document has them as its own arguments.
    pub(super) approve_repave: bool,
    pub(super) wait_for_approval: bool,
    pub(super) ignore_blockers: bool,
    pub(super) manifest: Option<PathBuf>,
    pub(super) concurrency: Option<u32>,
    #[serde(skip)]
    pub(crate) pool_driver: Option<PoolDriver>,
}

impl RunRequest {
    /// Returns a driver whose operations follow this request. The saved plan is left out, because it differs by document.
    pub(super) fn bind(&self, driver: AnyDriver) -> AnyDriver {
        let mut driver = driver
            .with_limits(None, self.max_lost)
            .ignore_windows(self.ignore_windows)
            .prune(self.prune)
            .show_secrets(self.show_secrets)
            .allow(self.allow.iter().copied())
            .with_bootstrap_kubeconfig(self.bootstrap_kubeconfig.as_deref());

        let timeout = self.timeout_ms.map(Duration::from_millis);
        let limits = driver.limits_mut();
        limits.fails_fast |= self.fail_fast;
        limits.call_timeout = timeout.or(limits.call_timeout);
        timeout.into_iter().fold(driver, AnyDriver::timeout)
    }

    /// Like [`Self::bind`], with the saved plan of a call that has a single target.
    pub(crate) fn bind_single(&self, driver: AnyDriver) -> Result<AnyDriver, Error> {
        let mut driver = self.bind(driver);
        if let Some(argument) = &self.plan {
            let (plan, is_fail_fast) = read_single_plan(argument)?;
            driver = driver.with_limits(Some(&plan), None);
            driver.limits_mut().fails_fast |= is_fail_fast;
        }
        Ok(driver)
    }

    /// Reads the plan argument as the plan of a set.
    pub(crate) fn read_set_plan(mut self) -> Result<Self, Error> {
        if let Some(argument) = &self.plan {
            self.set_plan = Some(match argument {
                Value::String(path) => SetPlan::read(path)?,
                preview => SetPlan::from_json(preview, "`plan`")?,
            });
        }
        Ok(self)
    }

    /// Adds the settings of the driver that concern a whole set.
    pub(super) fn with_settings_of(mut self, driver: &AnyDriver) -> Self {
        let limits = driver.limits();
        self.max_lost = self.max_lost.or(limits.max_lost);
        self.fail_fast |= limits.fails_fast;
        self.allow.extend(&limits.allowed);
        self
    }

    pub(super) fn to_schedule_options(&self) -> Result<ScheduleOptions, Error> {
        let concurrency = NonZero::new(self.concurrency.unwrap_or(1)).ok_or_else(|| {
            Error::invalid_input("`concurrency` must be at least 1")
                .with_hint("omit it to run one document at a time")
        })?;
        Ok(ScheduleOptions {
            concurrency,
            fail_fast: self.fail_fast || self.set_plan.as_ref().is_some_and(SetPlan::is_fail_fast),
        })
    }

    pub(super) fn to_apply_options(&self) -> ApplyOptions {
        ApplyOptions::new()
            .approve_repave(self.approve_repave)
            .wait_for_approval(self.wait_for_approval)
            .ignore_blockers(self.ignore_blockers)
    }
}
