//! [`RunOptions`]: the one declaration of each option of a run, for Rust and for the generated bindings.

use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use call_definitions::Setters;
use lifecycle_core::Pct;
use sdk_transport::Error;
use sdk_transport::input::{self, Quoting};
use serde_json::Value;

use crate::command::Command::{self, *};
use crate::command::{Form, Parameter, Place, RunOption};
use crate::plan::approval::ApprovalPolicy;
use crate::run_context::RunContext;
use crate::{PoolDriver, Risk, SetPlan};

macro_rules! run_options {
    ($(
        $(#[doc = $doc:literal])*
        $name:ident: $kind:ident $(<$element:ident>)? as $form:ident {
            runs: $runs:expr $(, previews: $previews:expr $(, checks: $checks:expr)?)? $(,)?
        }
    )*) => {
        /// The options of one call. An option that is not set keeps the driver's setting.
        ///
        /// Pass them to a method that has a parameter for them, and to any other with
        /// [`with_options`](crate::Driver::with_options). An operation on which an option has no effect fails with
        /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) before its first request. A preview ignores such an
        /// option, so one value serves for both.
        #[derive(Clone, Debug, Default, Setters)]
        #[non_exhaustive]
        pub struct RunOptions {
            $($(#[doc = $doc])* pub $name: Option<$kind $(<$element>)?>,)*
            /// The driver for the machine pools of a set, such as one with hooks. Its `max_lost` limits only the machine
            /// pools. Default: a driver with the same MAAS client.
            pub pool_driver: Option<PoolDriver>,
        }

        /// The declaration of every option that all languages have.
        pub const RUN_OPTIONS: &[RunOption] = &[$(RunOption {
            parameter: Parameter {
                name: stringify!($name),
                doc: concat!($($doc, "\n"),*),
                form: Form::$form,
                place: Place::Named,
            },
            runs: &$runs,
            previews: &first_or_empty!($($previews)?),
            checks: &first_or_empty!($($($checks)?)?),
        }),*];

        impl RunOptions {
            /// `take` returns the value of an option, and its name as the caller has spelled it.
            pub(crate) fn read(
                is_for_set: bool,
                mut take: impl FnMut(&str) -> Option<(String, Value)>,
            ) -> Result<Self, Error> {
                Ok(Self {
                    $($name: take(stringify!($name))
                        .map(|(name, value)| OptionValue::read(&name, &value, is_for_set))
                        .transpose()?,)*
                    pool_driver: None,
                })
            }

            fn list_passed(&self) -> impl Iterator<Item = &'static RunOption> {
                let are_set = [$(self.$name.as_ref().is_some_and(OptionValue::asks_for_something)),*];
                let options = RUN_OPTIONS.iter().zip(are_set);
                options.filter_map(|(option, is_set)| is_set.then_some(option))
            }
        }
    };
}

macro_rules! first_or_empty {
    () => {
        []
    };
    ($commands:expr) => {
        $commands
    };
}

const APPLY_NODES: [Command; 3] = [ApplyCluster, ApplyGateway, ApplySet];
const LOSE_MACHINES: [Command; 7] = [
    ApplyCluster,
    ApplyGateway,
    ApplyPools,
    ApplySet,
    Scale,
    Replace,
    UpgradeGateway,
];

run_options! {
    /// Maximum duration of the operation, or of each document of a set. Overrides the driver's timeout. Changes that
    /// have started continue after a timeout; repeat the call to resume.
    timeout: Duration as Timeout { runs: Command::ALL }

    /// The approved plan: a preview of the same call, its `agreement`, or a saved file. It approves the replacements
    /// that it lists. If the operation needs to do more, it fails with `PLAN_CHANGED`.
    plan: SetPlan as Plan {
        runs: [
            ApplyCluster, ApplyGateway, ApplyProfile, ApplyPools, ApplySet, DeleteCluster, DeleteGateway, DeleteProfile,
            DeletePools, DeleteSet, Scale, Replace, ResizeGateway, UpgradeGateway, ServiceCluster, ServicePools,
        ],
    }

    /// Maximum number or percentage of in-use machines to release or redeploy, such as 2 or `"20%"`. An operation that
    /// would exceed it fails with `TOO_MANY_LOST` before it changes anything. It overrides the limit in the document,
    /// and holds for a whole set.
    max_lost: Pct as Limit { runs: LOSE_MACHINES, previews: LOSE_MACHINES }

    /// Approve replacing nodes, and removing a pool that has nodes. Without approval, such an operation fails with
    /// `APPROVAL_NEEDED` before it changes anything, and `replaces` in the error's details lists the nodes. Resuming
    /// an approved operation needs no second approval.
    approve_repave: bool as Flag { runs: [ApplyCluster, ApplyGateway, ApplySet, Replace, UpgradeGateway] }

    /// Wait for a user to approve the repave in Palette. Palette asks for approval only when a cluster profile changes.
    wait_for_approval: bool as Flag { runs: APPLY_NODES }

    /// Start although the plan has a blocker that Palette can wait for, such as too few machines, or a finding of
    /// Palette's validation. No safety guard is skipped.
    ignore_blockers: bool as Flag { runs: [ApplyCluster, ApplyGateway, ApplySet, UpgradeGateway] }

    /// Also remove the settings and worker pools that no document has set. A saved plan remembers this.
    prune: bool as Flag { runs: APPLY_NODES, previews: APPLY_NODES }

    /// The harms to accept, which the operation otherwise refuses before it changes anything: `"data_loss"`,
    /// `"no_drain"` or `"replacement"`. A saved plan remembers them.
    allow: Vec<Risk> as Risks {
        runs: [
            ApplyPools, ApplySet, DeletePools, DeleteSet, ServiceCluster, ServicePools, RepairCluster, RepairPools,
            Reconcile,
        ],
        previews: [
            ApplyPools, ApplySet, DeletePools, DeleteSet, ServiceCluster, ServicePools, RepairCluster, RepairPools,
        ],
        checks: [ApplyPools, ApplySet],
    }

    /// Take the machines of machine pools out of service even outside their `maintenance_windows`. Otherwise the
    /// operation does what it may, and then fails with `E_OUTSIDE_WINDOW`.
    ignore_windows: bool as Flag {
        runs: [ApplyPools, ApplySet, ServicePools, RepairPools, Reconcile],
        previews: [ApplyPools, ApplySet, ServicePools, RepairPools],
    }

    /// Path for the manifest that registers a new gateway. The file contains secrets. On the `apply_manifest` event,
    /// apply it to a small cluster that can reach Palette and MAAS. Default: `gateway-manifest.yaml`.
    manifest: PathBuf as Path { runs: [ApplyGateway, ApplySet] }

    /// Kubeconfig of the temporary cluster to which the driver applies a new gateway's manifest, instead of writing
    /// it to a file. Overrides the driver's setting.
    bootstrap_kubeconfig: PathBuf as Path {
        runs: [ApplyGateway, ApplySet],
        previews: [ApplyGateway, ApplySet],
        checks: [ApplyGateway, ApplySet],
    }

    /// Maximum number of documents of a set that run at once. A document starts only if the free machines and
    /// addresses cover the peaks of all running documents. Default: 1.
    concurrency: u32 as Count { runs: [ApplySet, DeleteSet], previews: [ApplySet] }

    /// Fail after three successive failed attempts to add a node. In a set, also start no document after a failure;
    /// those that have not started fail with `NOT_STARTED`.
    fail_fast: bool as Flag {
        runs: [ApplyCluster, ApplyGateway, ApplyPools, ApplySet, DeleteSet],
        previews: [ApplySet],
    }
}

/// The options of [`Driver::apply`](crate::Driver::apply).
pub type ApplyOptions = RunOptions;

/// The options of the calls for a [`DocumentSet`](crate::DocumentSet).
pub type SetOptions = RunOptions;

impl RunOptions {
    /// Makes these options the defaults of a driver. The saved plan is left out, because it differs by document.
    pub(crate) fn bind(&self, run: &mut RunContext) {
        // Every field is named, so that a new option cannot be forgotten here.
        let Self {
            timeout,
            plan: _,
            max_lost,
            approve_repave,
            wait_for_approval,
            ignore_blockers,
            prune,
            allow,
            ignore_windows,
            manifest,
            bootstrap_kubeconfig,
            concurrency,
            fail_fast,
            pool_driver: _,
        } = self;

        if let Some(timeout) = *timeout {
            run.watch = run.watch.clone().timeout(timeout);
            run.limits.call_timeout = Some(timeout);
        }
        run.limits.max_lost = max_lost.or(run.limits.max_lost);
        run.limits.allowed.extend(allow.iter().flatten());
        set(&mut run.limits.prunes, *prune);
        set(&mut run.limits.fails_fast, *fail_fast);

        set(&mut run.consent.approves_repave, *approve_repave);
        set(&mut run.consent.ignores_blockers, *ignore_blockers);
        set(&mut run.ignores_validation, *ignore_blockers);
        let policy = wait_for_approval.map(|waits| {
            if waits {
                ApprovalPolicy::WaitForPalette
            } else {
                ApprovalPolicy::Fail
            }
        });
        set(&mut run.consent.unapproved, policy);

        set(&mut run.ignores_windows, *ignore_windows);
        set(&mut run.concurrency, *concurrency);
        set(&mut run.gateway_manifest, manifest.clone().map(Some));
        let kubeconfig = bootstrap_kubeconfig.clone().map(Some);
        set(&mut run.bootstrap_kubeconfig, kubeconfig);
    }

    /// Passes these options to the call for a set, which divides the plan among its documents.
    pub(crate) fn pass_to_set(&self, run: &mut RunContext) {
        self.bind(run);
        run.passed.extend(self.list_passed());
    }

    /// Passes these options to a call that has a single target.
    pub(crate) fn pass(&self, run: &mut RunContext) {
        self.pass_to_set(run);
        match self.plan.clone().map(SetPlan::into_single) {
            Some(Ok((plan, is_fail_fast))) => {
                run.limits.agreement = Some(Arc::new(plan.decode()));
                run.limits.fails_fast |= is_fail_fast;
            }
            Some(Err(error)) => run.invalid_option = Some(error),
            None => {}
        }
        if self.pool_driver.is_some() {
            let error = Error::invalid_input("`pool_driver` has an effect only on a set");
            run.invalid_option = Some(error.with_hint("pass it to the method for the set"));
        }
    }
}

fn set<T>(setting: &mut T, value: Option<T>) {
    if let Some(value) = value {
        *setting = value;
    }
}

/// The type of an option.
trait OptionValue: Sized {
    fn read(name: &str, value: &Value, is_for_set: bool) -> Result<Self, Error>;

    /// A value such as `false` suits every command.
    fn asks_for_something(&self) -> bool {
        true
    }
}

macro_rules! plain_values {
    ($($kind:ty $(=> $asks:expr)?),*) => {$(
        impl OptionValue for $kind {
            fn read(name: &str, value: &Value, _: bool) -> Result<Self, Error> {
                input::from_value(name, value, Quoting::Plain)
            }

            $(fn asks_for_something(&self) -> bool {
                let asks: fn(&Self) -> bool = $asks;
                asks(self)
            })?
        }
    )*};
}

plain_values!(u32, Pct, PathBuf, bool => |it| *it, Vec<Risk> => |it| !it.is_empty());

impl OptionValue for Duration {
    fn read(name: &str, value: &Value, _: bool) -> Result<Self, Error> {
        input::from_value(name, value, Quoting::Plain).map(Self::from_millis)
    }
}

impl OptionValue for SetPlan {
    fn read(_: &str, value: &Value, is_for_set: bool) -> Result<Self, Error> {
        Self::from_argument(value, is_for_set)
    }
}
