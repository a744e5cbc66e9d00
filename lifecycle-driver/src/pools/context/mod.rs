//! What an operation starts with: clients, settings, hooks, its purpose and the desired state.

pub(crate) mod adopted_members;
pub(crate) mod desired_state;
pub(crate) mod document;
pub(crate) mod error_codes;
pub(crate) mod hook_runs;
pub(crate) mod hooks;
pub(crate) mod identity;
pub(crate) mod known_members;
pub(crate) mod protection_settings;
pub(crate) mod purpose;
pub(crate) mod user_data_secrets;

use std::collections::BTreeSet;
use std::sync::Arc;

use lifecycle_core::Policy;
use lifecycle_core::spec::PoolsDocument;
use maas_client::compatibility::Feature;
use maas_client::rights::{Right, Rights};
use maas_client::{Client, Machine};
use sdk_transport::{Error, ErrorKind};

use self::adopted_members::AdoptedMembers;
use self::hooks::Hooks;
use self::identity::Identity;
use self::known_members::KnownMembers;
use crate::calendar::Calendar;
use crate::gate::{Permit, RecoveryPermit};
use crate::holders::ClaimSource;
use crate::reconcile::Reporter;
use crate::run_context::{RunContext, extends_run_context};
use crate::{Endpoints, IN_MAINTENANCE, Problem};

/// What an operation may do to machines. [`Guard`](super::execute::guarded_requests::Guard) enforces it.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Access {
    ReadOnly,
    Recovery(RecoveryPermit),
    Full(Permit),
}

/// The clients and settings of a driver. They do not change during an operation.
#[derive(Clone, Debug)]
pub(crate) struct Context {
    pub(crate) run: RunContext,
    pub(crate) maas: Client,
    pub(crate) identity: Identity,
    pub(crate) adopted: AdoptedMembers,
    pub(crate) known_members: KnownMembers,
    /// Whether the command must search the region even if no member seems to be missing.
    pub(crate) requires_search: bool,
    pub(crate) hooks: Hooks,
    pub(crate) access: Access,

    /// A back end whose machines an adoption must refuse.
    pub(crate) clusters: Option<Arc<dyn ClaimSource>>,
}

extends_run_context!(Context);

impl Context {
    /// Returns the error for a right that `subject` needs for these machines, if it is known to be missing.
    pub(crate) async fn find_denial(
        &self,
        right: Right,
        subject: &str,
        machines: &[&Machine],
    ) -> Result<Option<Error>, Error> {
        Box::pin(async {
            Rights::read(&self.maas)
                .await?
                .find_denial(right, subject, machines)
                .await
        })
        .await
    }

    /// Fails with the error of [`Self::find_denial`].
    pub(crate) async fn require_right(
        &self,
        right: Right,
        subject: &str,
        machines: &[&Machine],
    ) -> Result<(), Error> {
        self.find_denial(right, subject, machines)
            .await?
            .map_or(Ok(()), Err)
    }

    /// Fails if MAAS lacks the filters that find the members of machine pools.
    pub(crate) async fn require_pools_support(&self) -> Result<(), Error> {
        let supported = self
            .maas
            .server_version()
            .await?
            .require(Feature::MultiValueFilters, "managing machine pools");
        supported.map_err(|error| {
            error.with_hint("upgrade MAAS; the API clients and clusters work with this version")
        })
    }

    pub(crate) fn new(maas: Client) -> Self {
        Self {
            run: RunContext::new(maas.server_clock(), Policy::for_machine_pools(false)),
            identity: Identity::new(maas.clone()),
            adopted: AdoptedMembers::default(),
            known_members: KnownMembers::default(),
            requires_search: false,
            maas,
            hooks: Hooks::default(),
            access: Access::ReadOnly,

            clusters: None,
        }
    }

    /// Returns the context of one command, which searches the region for its members at most once.
    pub(crate) fn for_command(&self) -> Self {
        Self {
            known_members: self.known_members.for_command(),
            ..self.clone()
        }
    }

    /// Returns the context of an operation that the gate has let start.
    pub(crate) fn with_permit(&self, permit: Permit) -> Self {
        Self {
            access: Access::Full(permit),
            ..self.clone()
        }
    }

    /// Returns a context that can only end interrupted steps.
    pub(crate) fn for_recovery(&self) -> Self {
        Self {
            access: Access::Recovery(RecoveryPermit),
            ..self.clone()
        }
    }

    /// Returns the context of a command that must not overlook any member, such as a deletion.
    pub(crate) fn with_required_search(&self) -> Self {
        Self {
            requires_search: true,
            ..self.for_command()
        }
    }

    /// Returns the maintenance windows that apply to an operation with this document.
    pub(crate) fn calendar<'d>(&self, document: Option<&'d PoolsDocument>) -> Option<Calendar<'d>> {
        if self.ignores_windows {
            return None;
        }
        Calendar::of(document?)
    }

    pub(crate) fn endpoints(&self) -> Endpoints {
        Endpoints::for_maas(&self.maas)
    }

    pub(crate) async fn annotate_machine(
        &self,
        system_id: &str,
        updates: Vec<(&str, String)>,
    ) -> Result<(), Error> {
        let pairs = updates.into_iter().map(|(key, value)| (key.into(), value));
        let machine = self.maas.machine(system_id);
        match machine.set_workload_annotations(&pairs.collect()).await {
            Ok(_) => Ok(()),
            Err(error) if error.kind() == ErrorKind::Forbidden => match machine.get().await {
                Ok(now) if now.locked => Err(locked_error(&now)),
                _ => Err(error),
            },
            Err(error) => Err(error),
        }
    }
}

#[derive(Default)]
pub(crate) struct ReportOnce {
    messages: BTreeSet<String>,
}

impl ReportOnce {
    pub(crate) fn warn(&mut self, problem: Problem, report: &Reporter) {
        if self.messages.insert(problem.message.clone()) {
            report.warn(problem);
        }
    }

    pub(crate) fn insert_if_new(&mut self, message: String) -> bool {
        self.messages.insert(message)
    }

    pub(crate) fn clear(&mut self) {
        self.messages.clear();
    }
}

/// Whether an error may come from a lost race or a temporary condition, so that the next tick should plan again.
pub(crate) fn is_worth_retrying(error: &Error) -> bool {
    error.is_retryable()
        || error.code() == IN_MAINTENANCE
        || matches!(
            error.kind(),
            ErrorKind::NoMatchingMachine
                | ErrorKind::StateConflict
                | ErrorKind::NotFound
                | ErrorKind::OutcomeUnknown
                | ErrorKind::ServerError
                | ErrorKind::Unavailable
        )
}

/// The error for a machine that was locked after the snapshot. The next tick plans without the machine.
pub(crate) fn locked_error(machine: &Machine) -> Error {
    let message = format!("skipping {}: it is locked in MAAS", machine.hostname);
    Error::new(ErrorKind::StateConflict, message)
}
