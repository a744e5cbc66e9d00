//! `max_lost`: the limit on the in-use machines that a change may release or redeploy.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use lifecycle_core::Pct;
use lifecycle_core::spec::change_rules::check_max_lost;
use sdk_transport::{Error, Message, Suggestion, message};

use super::{format_count, join_names_truncated};
use crate::status::count;

/// The code of the error for a change that exceeds `max_lost`.
pub const TOO_MANY_LOST: &str = "TOO_MANY_LOST";

const MAX_LISTED_DOCUMENTS: usize = 10;

/// A node pool during an update.
pub(crate) struct PoolSize {
    pub(crate) name: String,
    /// The size that is currently requested, by any client.
    pub(crate) current: u32,
    pub(crate) desired: u32,
    /// The size up to which the autoscaler may currently enlarge the pool.
    pub(crate) max_size: Option<u32>,
    /// Whether the document omits the pool, or this zone of it.
    pub(crate) is_deleted: bool,
    pub(crate) is_replaced: bool,
    /// The UIDs of the nodes that have joined, and that the remaining changes replace.
    pub(crate) replaced_nodes: BTreeSet<String>,
    /// The number of new nodes that the plan replaces again.
    pub(crate) planned_repeats: u32,
}

impl PoolSize {
    const fn count_leaving(&self) -> u32 {
        if self.is_replaced {
            self.current
        } else {
            self.current.saturating_sub(self.desired)
        }
    }
}

/// Cluster API has one entry for each zone of a pool.
pub(crate) fn group_by_pool<'a>(
    zones: impl IntoIterator<Item = &'a PoolSize>,
) -> BTreeMap<&'a str, Vec<&'a PoolSize>> {
    let mut pools: BTreeMap<&str, Vec<&PoolSize>> = BTreeMap::new();
    for zone in zones {
        pools.entry(&zone.name).or_default().push(zone);
    }
    pools
}

#[derive(Clone, Debug)]
pub(crate) enum LossLimit {
    /// An argument of the call, or a flag of the command.
    Call(Pct),
    /// The field of the document.
    Document(Pct),
    /// The limit of a call for several documents.
    Set(SetShare),
}

impl LossLimit {
    /// Checks that `name` may release or redeploy `lost` of its in-use machines.
    ///
    /// # Errors
    /// [`Refused`](sdk_transport::ErrorKind::Refused) with [`TOO_MANY_LOST`]. `consequence` says what happens instead.
    pub(crate) fn check(
        &self,
        name: &str,
        lost: u32,
        in_use: u32,
        consequence: &str,
    ) -> Result<(), Error> {
        let (limit, is_from_document) = match self {
            Self::Call(limit) => (*limit, false),
            Self::Document(limit) => (*limit, true),
            Self::Set(share) => {
                let documents = share.set.lock();
                return share
                    .check(&documents, Losses::new(name, lost, in_use), consequence)
                    .map(drop);
            }
        };
        let Some(excess) = check_max_lost(name, limit, lost, in_use) else {
            return Ok(());
        };

        let error = Error::refused(TOO_MANY_LOST, excess.message);
        Err(if is_from_document {
            explain_document_limit(error, limit, consequence)
        } else {
            explain_call_limit(error, limit, consequence)
        })
    }

    /// Like [`Self::check`], during a run. The other documents of a set can no longer use these machines' share.
    pub(crate) fn claim(
        &self,
        name: &str,
        lost: u32,
        in_use: u32,
        consequence: &str,
    ) -> Result<(), Error> {
        let Self::Set(share) = self else {
            return self.check(name, lost, in_use, consequence);
        };
        let mut documents = share.set.lock();
        *documents = share.check(&documents, Losses::new(name, lost, in_use), consequence)?;
        Ok(())
    }
}

fn explain_call_limit(error: Error, limit: Pct, consequence: &str) -> Error {
    let option = Suggestion::Option("max_lost");
    explain(error, limit, message![option.clone()], consequence)
        .with_hint(message!["if this is intended, raise ", option])
}

fn explain_document_limit(error: Error, limit: Pct, consequence: &str) -> Error {
    explain(
        error,
        limit,
        "`max_lost` in the document".into(),
        consequence,
    )
    .with_hint(message![
        "if this is intended, raise `max_lost` in the document or override it with ",
        Suggestion::Option("max_lost")
    ])
}

fn explain(error: Error, limit: Pct, source: Message, consequence: &str) -> Error {
    error
        .with_evidence("limit", message![format!("{limit}, set by "), source])
        .with_evidence("result", consequence)
}

/// The machines that one document releases or redeploys, and those that it has in use.
#[derive(Clone, Debug, Default)]
struct Losses {
    name: String,
    lost: u32,
    in_use: u32,
}

impl Losses {
    fn new(name: &str, lost: u32, in_use: u32) -> Self {
        Self {
            name: name.to_owned(),
            lost,
            in_use,
        }
    }
}

/// One limit for all documents of a set. Clones share the counts.
#[derive(Clone, Debug)]
pub(crate) struct SetLimit {
    limit: Pct,
    /// By the position of the document in the set.
    documents: Arc<Mutex<BTreeMap<usize, Losses>>>,
}

impl SetLimit {
    pub(crate) fn new(limit: Pct) -> Self {
        Self {
            limit,
            documents: Arc::default(),
        }
    }

    fn lock(&self) -> MutexGuard<'_, BTreeMap<usize, Losses>> {
        self.documents
            .lock()
            .unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns the share with which a document is planned. It allows any loss, because the total is not known yet.
    pub(crate) fn share_for_planning(&self, index: usize) -> SetShare {
        SetShare {
            is_enforced: false,
            ..self.share_for_run(index)
        }
    }

    /// Returns the share with which a document is applied: what the other documents leave of the limit.
    pub(crate) fn share_for_run(&self, index: usize) -> SetShare {
        SetShare {
            set: self.clone(),
            index,
            is_enforced: true,
        }
    }

    /// Returns the positions of the documents that release or redeploy machines.
    pub(crate) fn documents_with_losses(&self) -> Vec<usize> {
        let documents = self.lock();
        let losing = documents.iter().filter(|(_, document)| document.lost > 0);
        losing.map(|(index, _)| *index).collect()
    }

    /// Checks the total of all documents that have been counted.
    pub(crate) fn check(&self, consequence: &str) -> Result<(), Error> {
        check_total(self.limit, &self.lock(), consequence)
    }
}

fn check_total(
    limit: Pct,
    documents: &BTreeMap<usize, Losses>,
    consequence: &str,
) -> Result<(), Error> {
    let sum = |of: fn(&Losses) -> u32| documents.values().map(of).fold(0, u32::saturating_add);
    let lost = sum(|document| document.lost);
    let in_use = sum(|document| document.in_use);
    if check_max_lost("", limit, lost, in_use).is_none() {
        return Ok(());
    }

    let losing = documents.values().filter(|document| document.lost > 0);
    let parts: Vec<_> = losing
        .map(|document| format!("{} in \"{}\"", document.lost, document.name))
        .collect();
    let in_use = format_count(in_use as usize, "in-use machine");
    let message = format!("the documents together would release or redeploy {lost} of {in_use}");
    let error = Error::refused(TOO_MANY_LOST, message).with_evidence(
        "machines",
        join_names_truncated(&parts, MAX_LISTED_DOCUMENTS),
    );
    Err(explain_call_limit(error, limit, consequence))
}

/// One document's access to a [`SetLimit`].
#[derive(Clone, Debug)]
pub(crate) struct SetShare {
    set: SetLimit,
    index: usize,
    is_enforced: bool,
}

impl SetShare {
    /// Counts the planned losses of the document.
    pub(crate) fn record(&self, name: &str, lost: u32, in_use: u32) {
        self.set
            .lock()
            .insert(self.index, Losses::new(name, lost, in_use));
    }

    /// Returns `documents` with this document's count raised, unless the set would then exceed its limit.
    fn check(
        &self,
        documents: &BTreeMap<usize, Losses>,
        mut losses: Losses,
        consequence: &str,
    ) -> Result<BTreeMap<usize, Losses>, Error> {
        if let Some(earlier) = documents.get(&self.index) {
            losses.lost = losses.lost.max(earlier.lost);
            losses.in_use = losses.in_use.max(earlier.in_use);
        }

        let mut raised = documents.clone();
        raised.insert(self.index, losses);
        if self.is_enforced {
            check_total(self.set.limit, &raised, consequence)?;
        }
        Ok(raised)
    }
}

/// The nodes that a cluster update removes or replaces.
///
/// An update takes several requests. Between two of them, another client can enlarge a pool, or make the update replace
/// a pool that it was going to keep or has already replaced.
#[derive(Clone, Debug, Default)]
pub(crate) struct ClusterLosses {
    limit: Option<LossLimit>,
    planned: u32,
    in_use: u32,
    /// By pool: the larger of its size at the start and its size in the document.
    max_pool_sizes: BTreeMap<String, u32>,
    /// The pools whose replacement is included in `planned`, with their planned repeats.
    replaced_pools: BTreeMap<String, u32>,
    /// The pools whose replacement has been requested.
    requested: BTreeMap<String, ReplacedNodes>,
}

#[derive(Clone, Debug, Default)]
struct ReplacedNodes {
    /// The nodes of the first request.
    first: BTreeSet<String>,
    /// The nodes that joined afterwards, and that a later request has replaced.
    repeated: BTreeSet<String>,
}

impl ClusterLosses {
    pub(crate) fn new(
        limit: Option<LossLimit>,
        planned: u32,
        in_use: u32,
        pools: Vec<PoolSize>,
    ) -> Self {
        let mut losses = Self {
            limit,
            planned,
            in_use,
            ..Self::default()
        };
        for zone in pools {
            if zone.is_replaced {
                *losses.replaced_pools.entry(zone.name.clone()).or_default() +=
                    zone.planned_repeats;
            }
            *losses.max_pool_sizes.entry(zone.name).or_default() += zone.current.max(zone.desired);
        }
        losses
    }

    /// Checks the limit again before a request, with the current pools.
    pub(crate) fn check(&self, name: &str, pools: &[PoolSize]) -> Result<(), Error> {
        let Some(limit) = &self.limit else {
            return Ok(());
        };
        let mut after = self.clone();
        after.record_request(pools);

        let mut lost = after.planned;
        let mut in_use = self.in_use;
        for (pool, zones) in group_by_pool(pools) {
            let sum = |of: fn(&PoolSize) -> u32| zones.iter().copied().map(of).sum::<u32>();
            let expected = self.max_pool_sizes.get(pool).copied();
            let expected = expected.unwrap_or_else(|| sum(|zone| zone.desired));
            let added = sum(|zone| zone.current).saturating_sub(expected);
            in_use = in_use.saturating_add(added);

            // A node that another client has added may be among the repeated ones.
            let added_and_lost = added.min(sum(PoolSize::count_leaving));
            lost = lost.saturating_add(added_and_lost.max(after.count_unplanned_repeats(pool)));
        }
        limit.claim(name, lost, in_use, "no further change was requested")
    }

    /// Records that a request replaces the nodes of these pools.
    pub(crate) fn record_request(&mut self, pools: &[PoolSize]) {
        for (name, zones) in group_by_pool(pools.iter().filter(|pool| pool.is_replaced)) {
            if !self.replaced_pools.contains_key(name) {
                // `planned` has only the nodes above the desired size.
                let kept = zones.iter().map(|zone| zone.current.min(zone.desired));
                self.planned = kept.fold(self.planned, u32::saturating_add);
                self.replaced_pools.insert(name.to_owned(), 0);
            }

            let nodes = zones.iter().flat_map(|zone| &zone.replaced_nodes).cloned();
            let nodes: BTreeSet<_> = nodes.collect();
            let replaced = self.requested.entry(name.to_owned());
            let replaced = replaced.or_insert_with(|| ReplacedNodes {
                first: nodes.clone(),
                repeated: BTreeSet::new(),
            });
            replaced.repeated.extend(&nodes - &replaced.first);
        }
    }

    fn count_unplanned_repeats(&self, pool: &str) -> u32 {
        let repeated = self
            .requested
            .get(pool)
            .map_or(0, |requested| count(requested.repeated.iter()));
        repeated.saturating_sub(self.replaced_pools.get(pool).copied().unwrap_or(0))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn workers(current: u32, replaced: &[&str]) -> Vec<PoolSize> {
        vec![PoolSize {
            name: "workers".to_owned(),
            current,
            desired: 2,
            max_size: None,
            is_deleted: false,
            is_replaced: !replaced.is_empty(),
            replaced_nodes: replaced.iter().map(|it| (*it).to_owned()).collect(),
            planned_repeats: 0,
        }]
    }

    fn limited(limit: u32, planned: u32, pools: Vec<PoolSize>) -> ClusterLosses {
        ClusterLosses::new(Some(LossLimit::Call(Pct::Count(limit))), planned, 4, pools)
    }

    #[test]
    fn pool_that_needs_replacement_after_the_start_counts_towards_max_lost() {
        let losses = |limit| limited(limit, 1, workers(3, &[]));
        let replaced = workers(3, &["a", "b", "c"]);

        losses(1).check("shop", &workers(3, &[])).unwrap();
        losses(3).check("shop", &replaced).unwrap();
        let error = losses(2).check("shop", &replaced).unwrap_err();
        assert_eq!(error.code(), TOO_MANY_LOST);
    }

    #[test]
    fn second_replacement_of_a_pool_counts_towards_max_lost() {
        let check = |limit, nodes: &[&str]| {
            let mut losses = limited(limit, 2, workers(2, &["a", "b"]));
            losses.record_request(&workers(2, &["a", "b"]));
            losses.check("shop", &workers(2, nodes))
        };

        check(2, &["a", "b"]).unwrap();
        check(3, &["b", "c"]).unwrap();
        assert_eq!(check(3, &["c", "d"]).unwrap_err().code(), TOO_MANY_LOST);
    }

    #[test]
    fn document_cannot_use_the_share_of_another() {
        let set = SetLimit::new(Pct::Count(3));
        for (index, name) in ["one", "two"].into_iter().enumerate() {
            set.share_for_planning(index).record(name, 1, 5);
        }
        let [one, two] = [0, 1].map(|index| LossLimit::Set(set.share_for_run(index)));

        assert_eq!(
            one.check("one", 3, 5, "").unwrap_err().code(),
            TOO_MANY_LOST
        );
        one.claim("one", 2, 5, "").unwrap();
        assert_eq!(
            two.check("two", 2, 5, "").unwrap_err().code(),
            TOO_MANY_LOST
        );
        two.check("two", 1, 5, "").unwrap();
    }
}
