//! `max_lost`: the limit on in-use machines that one change may release or redeploy.

use std::collections::BTreeMap;
use std::sync::Arc;

use lifecycle_core::Pct;
use sdk_transport::Error;

use super::agreement::{Agreement, Lost, plan_changed_error};
use crate::Problem;

/// The code of the error for a change that exceeds `max_lost`.
pub const TOO_MANY_LOST: &str = "TOO_MANY_LOST";

/// A pool of a cluster after something was asked for: nodes come then that nobody could name before.
pub(crate) struct PoolSize {
    pub(crate) name: String,
    /// How many nodes it was asked to have, whoever asked.
    pub(crate) current: u32,
    pub(crate) desired: u32,
    /// Whether what is left to do replaces its nodes.
    pub(crate) is_replaced: bool,
}

/// A limit, with where it was set.
#[derive(Clone, Copy, Debug)]
pub(crate) enum LossLimit {
    /// An argument of the call, or a flag of the command.
    Call(Pct),
    /// The field of the document.
    Document(Pct),
}

impl LossLimit {
    /// Checks that `name` may lose this many of its in-use machines.
    ///
    /// # Errors
    /// [`Refused`](sdk_transport::ErrorKind::Refused) with [`TOO_MANY_LOST`]. `consequence` says what happens instead.
    pub(crate) fn check(
        self,
        name: &str,
        lost: u32,
        in_use: u32,
        consequence: &str,
    ) -> Result<(), Error> {
        // A name in backticks is an argument, which the CLI and Node show in their own spelling.
        let (limit, source, hint) = match self {
            Self::Call(limit) => (limit, "`max_lost`", "if this is intended, raise `max_lost`"),
            Self::Document(limit) => (
                limit,
                "max_lost in the document",
                "if this is intended, raise max_lost in the document, or override it with `max_lost` for this call",
            ),
        };
        if lost <= limit.down(in_use) {
            return Ok(());
        }
        let message = format!(
            "{name} would lose {lost} of {in_use} machines in use, and {source} allows {limit}; {consequence}"
        );
        Err(Error::refused(TOO_MANY_LOST, message).with_hint(hint))
    }
}

/// What the update of a cluster was expected to lose when it started.
///
/// An update takes several requests. If a pool is enlarged between two of them, a later request would also remove or replace the added nodes.
#[derive(Clone, Debug, Default)]
pub(crate) struct ClusterLosses {
    limit: Option<LossLimit>,
    planned: u32,
    in_use: u32,
    /// By pool: the larger of its size at the start and its size in the document.
    max_pool_sizes: BTreeMap<String, u32>,
}

impl ClusterLosses {
    pub(crate) fn new(
        limit: Option<LossLimit>,
        planned: u32,
        in_use: u32,
        pools: Vec<PoolSize>,
    ) -> Self {
        let pools = pools.into_iter();
        Self {
            limit,
            planned,
            in_use,
            max_pool_sizes: pools
                .map(|it| (it.name, it.current.max(it.desired)))
                .collect(),
        }
    }

    /// Checks the limit again before a request, with the pools as they are now.
    ///
    /// # Errors
    /// As [`LossLimit::check`].
    pub(crate) fn check(&self, name: &str, pools: &[PoolSize]) -> Result<(), Error> {
        let Some(limit) = self.limit else {
            return Ok(());
        };
        let (mut lost, mut in_use) = (self.planned, self.in_use);
        for pool in pools {
            let expected = self.max_pool_sizes.get(&pool.name).copied();
            let added = pool
                .current
                .saturating_sub(expected.unwrap_or(pool.desired));
            in_use = in_use.saturating_add(added);
            lost = lost.saturating_add(match pool.is_replaced {
                true => added,
                false => added.min(pool.current.saturating_sub(pool.desired)),
            });
        }
        limit.check(name, lost, in_use, "no further change was requested")
    }
}

/// What the operations of a driver may do at most.
#[derive(Clone, Debug, Default)]
pub(crate) struct OperationLimits {
    pub(crate) agreement: Option<Arc<Agreement>>,
    pub(crate) max_lost: Option<Pct>,
}

impl OperationLimits {
    /// Whether an operation that would do this may begin. `in_use` machines are there; the document has a limit of its own.
    ///
    /// # Errors
    /// [`Refused`](sdk_transport::ErrorKind::Refused) with [`TOO_MANY_LOST`](crate::TOO_MANY_LOST); those of [`Agreement::check_matches`].
    pub(crate) fn check(
        &self,
        needed: &Agreement,
        in_use: u32,
        of_document: Option<Pct>,
    ) -> Result<(), Error> {
        self.check_saved_plan(needed)?;
        self.check_limit(needed, in_use, of_document)
    }

    /// The part of [`OperationLimits::check`] that concerns the saved plan.
    pub(crate) fn check_saved_plan(&self, needed: &Agreement) -> Result<(), Error> {
        let agreed = self.agreement.as_ref();
        agreed.map_or(Ok(()), |agreed| agreed.check_matches(needed))
    }

    /// The part of [`OperationLimits::check`] that concerns `max_lost`.
    pub(crate) fn check_limit(
        &self,
        needed: &Agreement,
        in_use: u32,
        of_document: Option<Pct>,
    ) -> Result<(), Error> {
        let excess = self.limit_error(needed, in_use, of_document, "nothing was changed");
        excess.map_or(Ok(()), Err)
    }

    /// What a preview says of an operation that the limit would refuse. Its plan holds all the same: the call can raise the limit.
    pub(crate) fn limit_warning(
        &self,
        needed: Option<&Agreement>,
        in_use: u32,
        of_document: Option<Pct>,
    ) -> Option<Problem> {
        let excess = self.limit_error(needed?, in_use, of_document, "it will be refused")?;
        Some(Problem::from_error(&excess).into_warning())
    }

    fn limit_error(
        &self,
        needed: &Agreement,
        in_use: u32,
        of_document: Option<Pct>,
        then: &str,
    ) -> Option<Error> {
        let limit = self.loss_limit(of_document)?;
        let checked = limit.check(&needed.name, needed.machines_lost(), in_use, then);
        checked.err()
    }

    /// The limit that applies: that of the call, or else that of the document.
    pub(crate) fn loss_limit(&self, of_document: Option<Pct>) -> Option<LossLimit> {
        let of_call = self.max_lost.map(LossLimit::Call);
        of_call.or(of_document.map(LossLimit::Document))
    }
}

impl PoolSize {
    /// Why more would go than was agreed to.
    fn describe_excess(&self, agreed: &Agreement) -> Option<String> {
        let name = &self.name;
        let of_pool = |it: &&Lost| it.pool.as_ref() == Some(name);
        let named = u32::try_from(agreed.lost.iter().filter(of_pool).count()).unwrap_or(u32::MAX);
        let count = |counts: &BTreeMap<String, u32>| counts.get(name).copied().unwrap_or(0);
        let (taken, chosen) = (count(&agreed.taken), count(&agreed.chosen));
        let (goes, may_go) = match self.is_replaced {
            true => (self.current, named.max(taken)),
            false => (
                self.current.saturating_sub(self.desired),
                named.saturating_sub(taken) + chosen,
            ),
        };
        (goes > may_go).then(|| format!("{goes} nodes of {name} would go instead of {may_go}"))
    }
}

impl OperationLimits {
    /// Whether whoever keeps a cluster may be asked for this. With the pools as they are `now` if an earlier request under the same agreement is being carried
    /// out: then their sizes count.
    ///
    /// # Errors
    /// [`Refused`](sdk_transport::ErrorKind::Refused) with [`PLAN_CHANGED`].
    pub(crate) fn permit(
        &self,
        needed: &Agreement,
        now: Option<Vec<PoolSize>>,
    ) -> Result<Permit, Error> {
        let Some(agreed) = &self.agreement else {
            return Ok(Permit(()));
        };
        let mut needed = needed.clone();
        let mut then = "nothing was changed";
        let mut more = Vec::new();
        if let Some(pools) = now {
            then = "what was begun goes on by itself";
            more.extend(pools.iter().filter_map(|pool| pool.describe_excess(agreed)));
            needed.lost.clear();
            needed.chosen.clear();
            if agreed.uid.is_none() {
                needed.uid = None;
            }
        }
        more.extend(agreed.describe_excess(&needed));
        match more.is_empty() {
            true => Ok(Permit(())),
            false => Err(plan_changed_error(&agreed.name, &more, then)),
        }
    }

    /// For templates that no machine uses any more.
    pub(crate) fn permit_unused_templates(&self) -> Permit {
        Permit(())
    }

    /// For what an earlier deletion has left. The agreement to that deletion holds, although its cluster is gone.
    ///
    /// # Errors
    /// As [`OperationLimits::check`] and [`OperationLimits::permit`].
    pub(crate) fn permit_leftovers(&self, needed: &Agreement) -> Result<Permit, Error> {
        self.check(needed, 0, None)?;
        let uid = self
            .agreement
            .as_ref()
            .and_then(|agreed| agreed.uid.clone());
        self.permit(
            &Agreement {
                uid,
                ..needed.clone()
            },
            None,
        )
    }

    /// For a server that somebody else asks for by a label: a plan has none of these.
    ///
    /// # Errors
    /// As [`OperationLimits::permit`].
    pub(crate) fn permit_requested_replacement(&self, name: &str) -> Result<Permit, Error> {
        match self.agreement {
            None => Ok(Permit(())),
            Some(_) => {
                let more = ["a server would be replaced".to_owned()];
                Err(plan_changed_error(name, &more, "it stays as it is"))
            }
        }
    }

    /// Whether somebody has agreed that nodes are replaced.
    pub(crate) fn approves_replacement(&self) -> bool {
        let agreed = self.agreement.as_ref();
        agreed.is_some_and(|agreed| !agreed.lost.is_empty())
    }
}

/// That what is asked for was agreed to: without it nothing is sent that takes or costs machines.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Permit(());

/// The methods that hold the operations of a driver to what was agreed to; it has `bounds`.
macro_rules! limit_setters {
    () => {
        /// The same driver, whose operations do no more than was agreed to: a preview has that in its `agreement`. What would need more ends with the code
        /// `PLAN_CHANGED`, once what was begun is finished.
        #[must_use]
        pub fn agreed(mut self, agreement: &$crate::Agreement) -> Self {
            self.limits.agreement = Some(std::sync::Arc::new(agreement.clone()));
            self
        }

        /// The same driver, whose operations do not begin if more machines in use would be lost: so many, or a share of those that there are. It comes before
        /// `max_lost` of a document.
        #[must_use]
        pub fn max_lost(mut self, limit: lifecycle_core::Pct) -> Self {
            self.limits.max_lost = Some(limit);
            self
        }
    };
}

pub(crate) use limit_setters;
