//! Counts the machines that the pools can use, to tell a real shortage from a false one.

use std::collections::BTreeSet;

use super::Checker;
use crate::pools::document::{Document, Pool, pool_tag};
use crate::pools::host::Host;

impl Checker {
    /// Whether one pool, or all pools together, may need more machines than they are sure to get.
    pub(super) fn may_lack_machines(&self, document: &Document) -> bool {
        let pools = Vec::from_iter(document.pools());
        let mut groups = pools.chunks(1).chain([&pools[..]]);
        groups.any(|group| {
            let needed: u64 = group.iter().map(|it| self.count_needed(*it)).sum();
            let usable = group
                .iter()
                .flat_map(|pool| self.hosts.all.iter().filter(|it| self.is_usable(it, *pool)));
            needed > BTreeSet::from_iter(usable.map(Host::id)).len() as u64
        })
    }

    /// An update that must not go below the pool's size needs a spare machine.
    fn count_needed(&self, pool: Pool<'_>) -> u64 {
        let size = *self
            .settings
            .possible_sizes(pool, self.trace.now_ms())
            .last()
            .unwrap();
        let mut members = self
            .hosts
            .members()
            .filter(|it| it.pool() == Some(pool.name()));
        let is_updated = members.any(|it| {
            it.has_annotation("removed") || it.deployed_as.as_ref() != Some(&pool.revision())
        });
        size + u64::from(is_updated && size > 0 && pool.max_unavailable(size) == 0)
    }

    fn is_usable(&self, host: &Host, pool: Pool<'_>) -> bool {
        if !pool.accepts(host) || host.may_be_excluded {
            return false;
        }
        if host.is_member() {
            return host.pool() == Some(pool.name()) && !self.needs_a_person(host);
        }

        let is_for_another_pool =
            host.is_reserved() && !host.machine.tags.contains(&pool_tag(pool.name()));
        let may_erase =
            !pool.0["erase"].is_null() || pool.has_destructive_test() || self.erases_on_release;
        let has_unusable_disks = if pool.kept_disks().is_empty() {
            may_erase && self.has_hidden_disks(host)
        } else {
            self.is_disk_hidden_from(host, pool.name())
        };
        host.has_status(&["Ready"])
            && !host.is_in_maintenance()
            && !is_for_another_pool
            && !has_unusable_disks
    }
}
