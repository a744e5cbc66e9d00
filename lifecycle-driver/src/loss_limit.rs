//! `max_lost`: the limit on in-use machines that one change may release or redeploy.

use std::collections::BTreeMap;

use lifecycle_core::Pct;
use sdk_transport::Error;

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
