//! Failures that can be injected into a cluster or a gateway.

use serde::{Deserialize, Serialize};

use super::clusters::cluster::Cluster;
use super::gateways::gateway::GatewayState;
use super::state::State;

/// A Palette failure to inject into the cluster or gateway that a request targets.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Trouble {
    /// The cluster's deletion hangs until it is force-deleted.
    StuckDeletion,
    /// The cluster's machines fail to deploy.
    FailedDeployments,
    /// The cluster's agent stops reporting to Palette.
    SilentAgent,
    /// One of the cluster's packs does not become ready.
    FailedPack,
    /// MAAS rejects the API key of the cluster's cloud account.
    ExpiredCredentials,
    /// The gateway is unreachable.
    GatewayDown,
    /// The gateway is restarting.
    GatewayRestarting,
    /// A changed pack takes four minutes to install, and shows its earlier status meanwhile.
    SlowPacks,
}

/// A failure that a request triggers.
#[derive(Clone, Copy, Debug)]
pub(crate) struct InjectedTrouble {
    pub(crate) trouble: Trouble,
    /// The duration. `None` means permanent.
    pub(crate) seconds: Option<u64>,
}

/// An injected failure. It is permanent if `until_ms` is `None`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ActiveTrouble {
    trouble: Trouble,
    since_ms: i64,
    pub(crate) until_ms: Option<i64>,
}

impl Cluster {
    /// Returns when this failure started, if it is still active.
    pub(crate) fn trouble_started_ms(&self, trouble: Trouble, now_ms: i64) -> Option<i64> {
        let mut lasting = self.troubles.iter().filter(|active| {
            active.trouble == trouble && active.until_ms.is_none_or(|until| until > now_ms)
        });
        lasting.next().map(|active| active.since_ms)
    }

    pub(crate) fn has_trouble(&self, trouble: Trouble, now_ms: i64) -> bool {
        self.trouble_started_ms(trouble, now_ms).is_some()
    }
}

impl State {
    /// Injects a failure into the cluster or gateway with this UID. Ignores other UIDs.
    pub(crate) fn inject_trouble(&mut self, uid: &str, trouble: Trouble, seconds: Option<u64>) {
        let now_ms = self.now_ms;
        let duration_ms =
            seconds.map(|s| i64::try_from(s.saturating_mul(1000)).unwrap_or(i64::MAX));
        let until_ms = duration_ms.map(|lasts| now_ms.saturating_add(lasts));
        let gateway_uid = self
            .clusters
            .iter_mut()
            .find(|cluster| cluster.uid == uid || cluster.config_uid == uid)
            .map(|cluster| {
                cluster.troubles.push(ActiveTrouble {
                    trouble,
                    since_ms: now_ms,
                    until_ms,
                });
                cluster.gateway_uid.clone().unwrap_or_default()
            });
        let gateway_uid = gateway_uid.as_deref().unwrap_or(uid);
        let injected = match trouble {
            Trouble::GatewayDown => GatewayState::Stopped,
            Trouble::GatewayRestarting => GatewayState::Upgrading,
            _ => return,
        };
        for gateway in self
            .gateways
            .iter_mut()
            .filter(|gateway| gateway.uid == gateway_uid)
        {
            gateway.injected = injected;
            gateway.injected_until_ms = until_ms;
        }
    }
}
