//! The driver of pools: its client, its clock, and what a program has it call.

use lifecycle_core::{Millis, Policy, StepTime, Timings};
use maas_client::{Client, Machine, MachineFilter};
use sdk_transport::{Clock, Error};

use super::hooks::{Hook, Hooks, hook_setters};
use super::ownership::Identity;
use crate::plan::limits::OperationLimits;
use crate::{NodeSeen, WatchOptions};

/// Manages machine pools in one MAAS region, without Palette.
///
/// A machine pool is a group of machines that are deployed with the same configuration. Describe the pools in a
/// document and read it with [`PoolsFile`](crate::PoolsFile). Then call [`preview`](Self::preview) to see the plan, and
/// [`apply`](Self::apply) to allocate, deploy, replace and release machines.
///
/// The driver is cheap to clone and stateless: each call reads the current state from MAAS.
///
/// ```
/// # mod palette_maas { pub(crate) use {lifecycle_driver as driver, maas_client as maas, sdk_transport::Error}; }
/// use palette_maas::driver::{PoolDriver, PoolsFile};
/// use palette_maas::{Error, maas};
///
/// async fn deploy_pools(maas: maas::Client) -> Result<(), Error> {
///     let driver = PoolDriver::new(maas);
///     let pools = PoolsFile::read("pools.yaml")?;
///     println!("{}", driver.preview(&pools).await?);
///     println!("{}", driver.apply(&pools).await?);
///     Ok(())
/// }
/// # #[tokio::main]
/// # async fn main() -> Result<(), Box<dyn std::error::Error>> {
/// #     std::env::set_current_dir("../examples")?;
/// #     let bed = testbed::Testbed::builder().speed(2000.0).healthy(true).start().await?;
/// #     let (now, timer) = (bed.clock(), bed.clock());
/// #     let clock = sdk_transport::Clock::new(move || now.now(), move |duration| {
/// #         let timer = timer.clone();
/// #         async move { timer.sleep(duration).await }
/// #     });
/// #     let maas = maas_client::Client::builder(bed.maas_url()).api_key(bed.maas_api_key().parse()?);
/// #     let maas = maas.clock(clock).build()?;
/// #     Ok(deploy_pools(maas).await?)
/// # }
/// ```
#[derive(Clone, Debug)]
pub struct PoolDriver {
    pub(crate) maas: Client,
    pub(super) identity: Identity,
    pub(super) clock: Clock,
    pub(super) policy: Policy,
    pub(crate) watch: WatchOptions,
    pub(super) hooks: Hooks,
    pub(crate) limits: OperationLimits,
}

impl PoolDriver {
    pub(super) fn now_ms(&self) -> Millis {
        self.clock.now().as_millisecond()
    }

    /// All machines that a filter finds.
    pub(super) async fn machines(&self, filter: &MachineFilter) -> Result<Vec<Machine>, Error> {
        self.maas.machines().list(filter).await?.complete()
    }

    /// A driver over a client of MAAS, whose clock it takes.
    #[must_use]
    pub fn new(maas: Client) -> Self {
        // A machine without Kubernetes is there when it is deployed.
        let at_once = |deadline_s| StepTime {
            p50_s: 0,
            p90_s: 0,
            deadline_s,
        };
        let usual = Timings::default();
        let policy = Policy {
            settle_s: 0,
            timings: Timings {
                join: at_once(usual.join.deadline_s),
                settle: at_once(usual.settle.deadline_s),
                drain: at_once(usual.drain.deadline_s),
                ..usual
            },
            ..Policy::default()
        };
        Self {
            clock: maas.server_clock(),
            identity: Identity::new(maas.clone()),
            maas,
            policy,
            watch: WatchOptions::default(),
            hooks: Hooks::default(),
            limits: OperationLimits::default(),
        }
    }

    /// Sets how operations are watched.
    #[must_use]
    pub fn watch(mut self, options: WatchOptions) -> Self {
        self.watch = options;
        self
    }

    fn hooks_mut(&mut self) -> &mut Hooks {
        &mut self.hooks
    }

    /// Asks this of every deployed machine, at each poll. A machine that is not ready does not count, and a rollout does not go on without it.
    #[must_use]
    pub fn is_ready<W>(mut self, check: impl Fn(NodeSeen) -> W + Send + Sync + 'static) -> Self
    where
        W: Future<Output = Result<bool, Error>> + Send + 'static,
    {
        self.hooks.set(Hook::IsReady, check);
        self
    }

    hook_setters! {
        /// Calls this before a machine that was in use is given back, and waits for it. After an error the machine stays for a while, others may go instead,
        /// and it is called again later. After an interruption it can be called twice for one machine.
        before_release: BeforeRelease;

        /// Calls this once a new machine is deployed and ready, or one stays after all that was to go. The machine counts when it has gone through; after an
        /// error it is called again later.
        after_deploy: AfterDeploy;

        /// Calls this before a server is taken out of service, and waits for it. After an error the server stays, and no further one has its turn.
        before_service: BeforeService;

        /// Calls this once a server is in service again, and waits for it.
        after_service: AfterService;

        /// Calls this to have the system of a drained server shut down that MAAS cannot ask, before it is restarted or tested, for example by `ssh … poweroff`.
        /// MAAS is asked whether it is off by then. After an error the server stays out of service, and keeps its power.
        shut_down: ShutDown;
    }
}
