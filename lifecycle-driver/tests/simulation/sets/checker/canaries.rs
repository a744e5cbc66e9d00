//! Promise 3: no cluster moves to a profile version that another one is still rolling out.

use testbed::palette::ClusterSummary;

use super::limits::profile_version;
use super::{Checker, Run};
use crate::checks::Check;
use crate::requests::Write;
use crate::sets::directory::{has_file, key_of};

fn is_rolling_out(cluster: &ClusterSummary) -> bool {
    let mut nodes = cluster.nodes.iter().chain(&cluster.leaving_nodes);
    cluster.is_repave_pending || nodes.any(|node| node.is_outdated)
}

impl Checker {
    /// `clusters` are the states before the write.
    pub(super) fn check_canaries(&mut self, run: &Run, write: &Write, clusters: &[ClusterSummary]) {
        let find = |name: &str| clusters.iter().find(|cluster| cluster.name == name);
        self.rollouts
            .retain(|name, _| find(name).is_some_and(is_rolling_out));

        for after in self.clusters() {
            let version = profile_version(&after);
            if find(&after.name).is_none_or(|before| profile_version(before) == version) {
                continue;
            }

            let is_canary = |name: &&String| {
                let wanted = self.resolve_profile_version(&run.directory, name);
                self.rollouts[*name] == *version
                    && has_file(&run.directory, key_of(name))
                    && wanted.as_deref() == version.as_str()
            };
            let canary = self.rollouts.keys().find(is_canary);
            let evidence =
                canary.map(|canary| format!("{} did not wait for {canary}", write.target));
            self.trace.record(Check::Canary.forbids(evidence));
            self.rollouts.insert(after.name.clone(), version.clone());
        }
    }
}
