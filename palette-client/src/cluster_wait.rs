//! Waits for a cluster to become healthy or to be deleted.

use sdk_transport::{
    Error, ErrorKind, Observation, Suggestion, WaitOptions, definition::calls, message,
};

use crate::{
    Cluster, ClusterHandle, ClusterOverview, ClusterState, Condition, Health, RepaveState,
    feature::is_palette_not_found,
};

#[calls(noun = "cluster")]
impl ClusterHandle {
    /// Waits until the cluster is running and healthy, and each node pool has its size in ready nodes. Warns if you may
    /// not read the nodes. To wait for a repave too, use [`ClusterHandle::wait_nodes`].
    ///
    /// A cluster reaches Running before it becomes healthy. Conditions that are not yet true are reported as progress,
    /// because Palette retries failed steps indefinitely.
    /// The wait fails if a repave is waiting for approval, because the cluster cannot progress until you call
    /// [`ClusterHandle::approve_repave`].
    ///
    /// # Errors
    /// [`FailedState`](crate::ErrorKind::FailedState), with the reason from Palette, if the cluster fails, is deleted
    /// or has a repave waiting for approval. [`Timeout`](crate::ErrorKind::Timeout) if the wait times out.
    /// [`Cancelled`](crate::ErrorKind::Cancelled) if it is cancelled.
    pub async fn wait_running_and_healthy(
        &self,
        options: &WaitOptions,
    ) -> Result<ClusterOverview, Error> {
        let subject = format!("{} running and healthy", self.uid.describe());
        self.client
            .waiter(options, subject)
            .waiting_for(format!("{} to be running and healthy", self.uid.describe()))
            .wait(|| self.poll_running())
            .await
    }

    /// Waits until the cluster's state is `Deleted` or Palette no longer has the cluster. This does not wait for MAAS
    /// to release and erase the cluster's machines.
    ///
    /// # Errors
    /// [`FailedState`](crate::ErrorKind::FailedState), with the reason from Palette, if the operation fails.
    /// [`Timeout`](crate::ErrorKind::Timeout) if the wait times out. [`Cancelled`](crate::ErrorKind::Cancelled) if it
    /// is cancelled.
    pub async fn wait_deleted(&self, options: &WaitOptions) -> Result<(), Error> {
        let subject = format!("{} deleted", self.uid.describe());
        self.client
            .waiter(options, subject)
            .waiting_for(format!("{} to be deleted", self.uid.describe()))
            .wait(|| self.poll_deleted())
            .await
            .map_err(|error| match error.kind() {
                ErrorKind::Timeout if error.attempts() == 0 => error.with_hint(message![
                    "if the deletion has been stuck for 15 minutes, force it with ",
                    self.uid.suggest(Suggestion::ClusterCall("force_delete"))
                ]),
                _ => error,
            })
    }
}

impl ClusterHandle {
    async fn poll_running(&self) -> Result<Observation<ClusterOverview>, Error> {
        let cluster = self.get().await?;
        if let Some(observation) = observe_not_running(&cluster) {
            return Ok(observation);
        }
        // Only the overview reports health. It has a lower rate limit, so fetch it only once the cluster is running.
        let overview = self.overview().await?;
        if overview.is_running_and_healthy() {
            return Ok(
                match self.describe_unsettled_pools(cluster, &overview).await? {
                    Some(state) => Observation::Pending { state },
                    None => Observation::Reached(overview),
                },
            );
        }
        Ok(Observation::Pending {
            state: describe_health(overview.status.health.as_ref()),
        })
    }

    pub(crate) async fn poll_deleted(&self) -> Result<Observation<()>, Error> {
        match self.get().await {
            Ok(cluster) => Ok(observe_deletion(&cluster)),
            Err(error) if is_palette_not_found(&error) => Ok(Observation::Reached(())),
            Err(error) => Err(error),
        }
    }
}

/// Returns why the cluster is not running, or `None` if it is.
pub(crate) fn observe_not_running<T>(cluster: &Cluster) -> Option<Observation<T>> {
    let Some((status, state)) = cluster
        .status
        .as_ref()
        .and_then(|status| Some((status, status.state.as_ref()?)))
    else {
        return Some(Observation::Pending {
            state: "no status yet".to_owned(),
        });
    };

    let repave = status
        .repave
        .as_ref()
        .and_then(|repave| repave.state.as_ref());
    Some(match state {
        ClusterState::Error | ClusterState::Deleting | ClusterState::Deleted => {
            Observation::Failed {
                state: state.to_string(),
                reason: failure_reason(&status.conditions),
            }
        }
        _ if repave == Some(&RepaveState::Pending) => Observation::Failed {
            state: format!("{state}, repave pending"),
            reason: format!(
                "a change that replaces nodes needs approval; review it with {} and approve it with {}",
                Suggestion::call("repave").for_object(&cluster.metadata.uid),
                Suggestion::call("approve_repave").for_object(&cluster.metadata.uid)
            ),
        },
        ClusterState::Running => return None,
        _ => Observation::Pending {
            state: describe_state(state, &status.conditions),
        },
    })
}

fn observe_deletion(cluster: &Cluster) -> Observation<()> {
    let state = cluster.state();
    let deletion_requested = cluster.metadata.deletion_timestamp.is_some();
    match state {
        Some(ClusterState::Deleted) => Observation::Reached(()),
        Some(state @ ClusterState::Error) if !deletion_requested => Observation::Failed {
            state: state.to_string(),
            reason: failure_reason(cluster.conditions()),
        },
        Some(state) => Observation::Pending {
            state: describe_state(state, cluster.conditions()),
        },
        None => Observation::Pending {
            state: "no state".to_owned(),
        },
    }
}

fn unmet_conditions(conditions: &[Condition]) -> impl Iterator<Item = String> + '_ {
    conditions
        .iter()
        .filter(|condition| !condition.is_true())
        .map(|condition| match condition.message.as_str() {
            "" => format!("{} {}", condition.kind, condition.status),
            message => format!("{} {}: {message}", condition.kind, condition.status),
        })
}

/// Formats the state with the first unmet condition.
fn describe_state(state: &ClusterState, conditions: &[Condition]) -> String {
    match unmet_conditions(conditions).next() {
        Some(step) => format!("{state} ({step})"),
        None => state.to_string(),
    }
}

fn failure_reason(conditions: &[Condition]) -> String {
    let steps: Vec<_> = unmet_conditions(conditions).collect();
    if steps.is_empty() {
        "Palette reported no reason".to_owned()
    } else {
        steps.join("; ")
    }
}

fn describe_health(health: Option<&Health>) -> String {
    match health {
        None => "Running, health not reported yet".to_owned(),
        Some(health) => {
            let messages: Vec<_> = health
                .conditions
                .iter()
                .map(|condition| condition.message.as_str())
                .collect();
            let word = if health.state.is_empty() {
                "health not reported yet"
            } else {
                &health.state
            };
            match messages.as_slice() {
                [] => format!("Running, {word}"),
                messages => format!("Running, {word} ({})", messages.join("; ")),
            }
        }
    }
}
