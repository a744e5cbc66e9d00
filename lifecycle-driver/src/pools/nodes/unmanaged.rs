//! Pods that end for good when their node is drained: no controller starts them again.

use futures_util::future::try_join_all;
use sdk_transport::Error;

use crate::Problem;
use crate::kubernetes::core_v1::Pod;
use crate::kubernetes::drain::PodAction;
use crate::pools::codes::PODS_END;
use crate::pools::snapshot::Seen;

/// So many are named.
const MOST_NAMES: usize = 10;

impl Seen {
    /// Names those on the machines with these host names, before anything is drained.
    pub(in crate::pools) async fn pods_that_end(
        &self,
        hostnames: &[String],
    ) -> Result<Option<Problem>, Error> {
        let Some(workers) = &self.workers else {
            return Ok(None);
        };
        let going = self.ours().filter_map(|(machine, _)| {
            let (system_id, worker) = workers.by_machine.get_key_value(&machine.system_id)?;
            let goes = hostnames.contains(&machine.hostname);
            goes.then_some((system_id, worker))
        });
        let going = going.map(|(system_id, worker)| async move {
            let mut pods = workers.api.list_pods_on(&worker.node).await?;
            let rules = self.rules_for(workers, system_id).await?;
            pods.retain(|pod| {
                let mut owners = pod.metadata.owner_references.iter();
                rules.blocks_drain(pod, true, self.at_ms)
                    && matches!(rules.action_for(pod), PodAction::Evict(_))
                    && !owners.any(|owner| owner.controller)
            });
            Ok::<_, Error>(pods)
        });
        let pods = try_join_all(going).await?.into_iter().flatten();
        let mut names: Vec<String> = pods.map(|pod| described(&pod)).collect();
        if names.is_empty() {
            return Ok(None);
        }
        names.sort();
        let more = names.len().saturating_sub(MOST_NAMES);
        names.truncate(MOST_NAMES);
        if more > 0 {
            names.push(format!("{more} more"));
        }
        let message = format!(
            "pods without a controller end for good with their node: {}",
            names.join(", ")
        );
        Ok(Some(Problem::warning(PODS_END, message)))
    }
}

fn described(pod: &Pod) -> String {
    let has_data = pod.spec.volumes.iter().any(|it| it.empty_dir.is_some());
    let data = if has_data {
        " with the data in its `emptyDir`"
    } else {
        ""
    };
    format!("{}{data}", pod.metadata.full_name())
}
