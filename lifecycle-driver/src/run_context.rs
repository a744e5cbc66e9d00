//! The settings that every back end has: the driver's defaults, and the options of the current call.

use std::path::PathBuf;

use lifecycle_core::{Millis, Policy};
use sdk_transport::{Clock, Error};

use crate::WatchOptions;
use crate::command::{Command, RunOption};
use crate::gate::Consent;
use crate::inventory::forecast::Forecast;
use crate::plan::safety_limits::OperationLimits;
use crate::reconcile::Supervisor;

#[derive(Clone, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "independent settings")]
pub(crate) struct RunContext {
    pub(crate) clock: Clock,
    pub(crate) policy: Policy,
    pub(crate) forecast: Forecast,

    pub(crate) watch: WatchOptions,
    pub(crate) limits: OperationLimits,
    pub(crate) consent: Consent,
    /// Whether the findings of Palette's validation routes are only warnings.
    pub(crate) ignores_validation: bool,
    pub(crate) ignores_windows: bool,
    /// Whether an unset secret is only a warning, because the caller wants a plan and will start nothing.
    pub(crate) assumes_secrets: bool,
    /// Whether `describe` exports credentials.
    pub(crate) shows_secrets: bool,
    /// The kubeconfig of the temporary cluster that registers a new gateway.
    pub(crate) bootstrap_kubeconfig: Option<PathBuf>,
    /// Where a new gateway's manifest is written, if not at the default path.
    pub(crate) gateway_manifest: Option<PathBuf>,
    /// The maximum number of documents of a set that run at once.
    pub(crate) concurrency: u32,

    /// The options that were passed with the call. Unlike a default, each must have an effect.
    pub(crate) passed: Vec<&'static RunOption>,
    /// Why one of these options cannot be used.
    pub(crate) invalid_option: Option<Error>,
}

impl RunContext {
    pub(crate) fn new(clock: Clock, policy: Policy) -> Self {
        Self {
            clock,
            policy,
            forecast: Forecast::default(),
            watch: WatchOptions::default(),
            limits: OperationLimits::default(),
            consent: Consent::NONE,
            ignores_validation: false,
            ignores_windows: false,
            assumes_secrets: false,
            shows_secrets: false,
            bootstrap_kubeconfig: None,
            gateway_manifest: None,
            concurrency: 1,
            passed: Vec::new(),
            invalid_option: None,
        }
    }

    /// Takes over the options of a driver for which this one does a part of the work.
    pub(crate) fn copy_options_of(&mut self, other: &Self) {
        *self = Self {
            clock: self.clock.clone(),
            policy: self.policy.clone(),
            forecast: self.forecast.clone(),
            ..other.clone()
        };
    }

    pub(crate) fn now_ms(&self) -> Millis {
        self.clock.now().as_millisecond()
    }

    /// Returns the supervisor of an operation, which has the timeout and rejects the options that the command lacks.
    pub(crate) fn supervise(&self, command: Command, name: &str) -> Supervisor {
        let unused = self.passed.iter().find(|it| !it.runs.contains(&command));
        let refusal = unused.map(|option| command.reject(option.parameter.name));
        Supervisor::new(command.action(), name, &self.clock)
            .limited_by(&self.watch)
            .refusing(refusal.or_else(|| self.invalid_option.clone()))
    }
}

/// Gives a type the fields and methods of its field `run`.
macro_rules! extends_run_context {
    ($kind:ty) => {
        impl std::ops::Deref for $kind {
            type Target = crate::run_context::RunContext;

            fn deref(&self) -> &Self::Target {
                &self.run
            }
        }

        impl std::ops::DerefMut for $kind {
            fn deref_mut(&mut self) -> &mut Self::Target {
                &mut self.run
            }
        }
    };
}
pub(crate) use extends_run_context;
