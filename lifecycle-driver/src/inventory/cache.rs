//! Keeps machine lists current from the MAAS event log. A region spends about 25 ms on each machine that it lists, and
//! 10 ms on a page of events.

use std::borrow::Borrow;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use maas_client::{Client, EventPosition, Machine, MachineFilter};
use sdk_transport::Error;
use tokio::sync::Mutex;

/// Maximum number of filter values in one request, whose request line is limited to 8 KiB.
pub(crate) const MAX_FILTER_VALUES: usize = 100;

/// A position in the MAAS event log.
#[derive(Debug, Default)]
pub(crate) struct EventCursor {
    position: EventPosition,
    is_behind: bool,
}

impl EventCursor {
    pub(crate) const fn is_started(&self) -> bool {
        self.position.is_started()
    }

    /// Whether the last poll may have missed events, because it was the first, failed, or filled its page.
    pub(crate) const fn is_behind(&self) -> bool {
        self.is_behind
    }

    /// Returns the system IDs in the events since the last poll.
    pub(crate) async fn poll(&mut self, maas: &Client) -> Result<BTreeSet<String>, Error> {
        self.is_behind = true;
        let now = maas.clock().now();
        let page = maas.events().query(&self.position.filter()).await?.events;
        self.is_behind = !self.is_started() || EventPosition::is_full(&page);
        let events = self.position.advance(page, now);
        Ok(events
            .into_iter()
            .map(|event| event.node)
            .filter(|id| !id.is_empty())
            .collect())
    }
}

/// Splits a filter into the requests for these system IDs. Without IDs, returns the filter itself.
pub(crate) fn restrict_filter(
    filter: MachineFilter,
    only: Option<&BTreeSet<String>>,
) -> Vec<MachineFilter> {
    let Some(ids) = only else {
        return vec![filter];
    };
    let ids: Vec<_> = ids.iter().cloned().collect();
    ids.chunks(MAX_FILTER_VALUES)
        .map(|ids| filter.clone().system_id(ids.to_vec()))
        .collect()
}

/// Updates a list with the response to a request for the machines in `requested`, or for all machines.
pub(crate) fn merge_machines<M: Borrow<Machine>>(
    list: &mut Vec<M>,
    requested: Option<&BTreeSet<String>>,
    response: Vec<M>,
) {
    let Some(requested) = requested else {
        *list = response;
        return;
    };

    // If a machine is listed twice, its first entry counts.
    let mut fresh: BTreeMap<_, _> = response
        .into_iter()
        .rev()
        .map(|machine| (machine.borrow().system_id.clone(), machine))
        .collect();
    list.retain_mut(
        |machine| match fresh.remove(&M::borrow(machine).system_id) {
            Some(now) => {
                *machine = now;
                true
            }
            None => !requested.contains(&M::borrow(machine).system_id),
        },
    );
    list.extend(fresh.into_values());
}

/// The machines that a cluster operation plans with. Clones share the list. The default value caches nothing.
#[derive(Clone, Default)]
pub(crate) struct MachineListCache(Option<Arc<Mutex<CachedLists>>>);

#[derive(Default)]
struct CachedLists {
    lists: Vec<CachedList>,
    is_used: bool,
}

#[derive(Default)]
struct CachedList {
    filter: MachineFilter,
    machines: Vec<Machine>,
    events: EventCursor,
}

impl std::fmt::Debug for MachineListCache {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("MachineListCache").finish_non_exhaustive()
    }
}

impl MachineListCache {
    pub(crate) fn enabled() -> Self {
        Self(Some(Arc::default()))
    }

    /// Lists machines, and skips those that cannot be decoded. A repeated call reads only the machines with new events.
    pub(crate) async fn list(
        &self,
        maas: &Client,
        filter: MachineFilter,
    ) -> Result<Vec<Machine>, Error> {
        let Some(cache) = &self.0 else {
            return maas.machines().list(&filter).await?.complete();
        };
        let mut cache = cache.lock().await;
        cache.is_used = true;
        // The list is absent until it is current again, so a failed request cannot leave it stale.
        let known = cache.lists.iter().position(|list| list.filter == filter);
        let mut list = known
            .map(|at| cache.lists.swap_remove(at))
            .unwrap_or_default();
        let changed = list.events.poll(maas).await.ok();
        let changed = changed.filter(|_| !list.events.is_behind());

        let mut response = Vec::new();
        for request in restrict_filter(filter.clone(), changed.as_ref()) {
            response.extend(maas.machines().list(&request).await?.complete()?);
        }
        merge_machines(&mut list.machines, changed.as_ref(), response);
        let machines = list.machines.clone();
        cache.lists.push(CachedList { filter, ..list });
        Ok(machines)
    }

    /// Makes the next call list all machines. Some changes, such as a new tag or resource pool, have no event.
    pub(crate) async fn invalidate(&self) {
        if let Some(cache) = &self.0 {
            let mut cache = cache.lock().await;
            cache.lists.clear();
            cache.is_used = true;
        }
    }

    /// Whether the cache is enabled, and has never been asked for a list or invalidated.
    pub(crate) async fn is_unused(&self) -> bool {
        match &self.0 {
            Some(cache) => !cache.lock().await.is_used,
            None => false,
        }
    }
}
