//! Whose a machine is, beyond its status.

use call_definitions::plain;

use std::collections::BTreeMap;

/// The annotation that names a machine of machine pools: `document/pool/node`.
pub(crate) const NODE_ANNOTATION: &str = "palette-maas.node";

/// Who holds a machine, as MAAS tells it. Two clusters may use one MAAS user, and not everybody annotates: each part may be missing, and only
/// two that contradict each other say that a machine has changed hands.
#[plain(Default, Eq)]
#[serde(default)]
pub struct Holder {
    /// The MAAS user.
    pub owner: Option<String>,
    /// Those workload annotations that name the cluster.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub annotations: BTreeMap<String, String>,
}

impl Holder {
    /// The holder of a machine, by its owner and all of its annotations, of which only those are kept that name the cluster by one of `ids`.
    pub(crate) fn from_machine(
        owner: Option<&str>,
        annotations: &BTreeMap<String, String>,
        ids: &[&str],
    ) -> Self {
        Self {
            owner: owner.filter(|owner| !owner.is_empty()).map(str::to_owned),
            annotations: annotations
                .iter()
                .filter(|(_, value)| ids.contains(&value.as_str()))
                .map(|(name, value)| (name.clone(), value.clone()))
                .collect(),
        }
    }

    /// Whether a machine that this one held is somebody else's by now.
    pub(crate) fn conflicts_with(
        &self,
        owner: Option<&str>,
        annotations: &BTreeMap<String, String>,
    ) -> bool {
        let other_owner = self
            .owner
            .as_deref()
            .zip(owner.filter(|owner| !owner.is_empty()))
            .is_some_and(|(before, now)| before != now);
        other_owner
            || self
                .annotations
                .iter()
                .any(|(name, value)| annotations.get(name).is_some_and(|now| now != value))
    }

    pub(crate) fn is_known(&self) -> bool {
        *self != Self::default()
    }

    /// Takes in what is now known of the same holder.
    pub(crate) fn merge(&mut self, more: Self) {
        self.owner = self.owner.take().or(more.owner);
        self.annotations.extend(more.annotations);
    }
}
