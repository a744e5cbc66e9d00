//! What each MAAS version reports and does. No other module compares versions.
//!
//! Calls and arguments declare their versions with `since` and `until`. [`Feature`] covers response fields and behavior.

use std::collections::BTreeSet;
use std::fmt;
use std::sync::{Mutex, PoisonError};

use sdk_transport::{
    Error, ErrorKind, Suggestion,
    definition::{CallArgs, Definition, Limit},
    warning::warn,
};
use serde_json::Value;

use crate::{Machine, NodeStatus};

/// A response field or a behavior that only some MAAS versions have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Feature {
    /// Machines have `workload_annotations`.
    WorkloadAnnotations,
    /// Deleting a VM host can keep its VMs.
    OptionalDecompose,
    /// A filter uses all its values, and can be negated.
    MultiValueFilters,
    /// A query of audit events applies its node filters.
    AuditEventFilters,
    /// Machines report `ephemeral_deploy`.
    EphemeralDeployField,
    /// Machines report `error_description`.
    ErrorDescriptionField,
    /// Images report `base_image`.
    BaseImageField,
    /// The progress of an upload counts the copies on the region controllers.
    UploadProgressCountsCopies,
    /// If the region erases every released machine, its settings override the request's options.
    RegionOverridesErasure,
    /// Deployment in memory works reliably, according to the Cluster API provider.
    InMemoryDeployment,
    /// A machine that is marked Broken keeps its owner.
    BrokenMachineKeepsOwner,
    /// Deleting a subnet whose addresses are in use requires `force`.
    SubnetInUseCheck,
    /// The entitlements of a user's groups decide what the user may do, and `is_superuser` does not.
    Entitlements,
    /// A UEFI machine cannot be deployed without `/boot/efi`.
    EfiPartitionCheck,
}

impl Feature {
    /// The first release of each series that got the feature, from MAAS's source. All later series have it.
    const fn first_releases(self) -> &'static [[u32; 3]] {
        match self {
            Self::WorkloadAnnotations | Self::OptionalDecompose => &[[3, 0, 0]],
            Self::MultiValueFilters | Self::AuditEventFilters => &[[3, 3, 0]],
            Self::EphemeralDeployField => &[[3, 3, 7], [3, 4, 2]],
            Self::ErrorDescriptionField
            | Self::BaseImageField
            | Self::UploadProgressCountsCopies => &[[3, 5, 0]],
            Self::RegionOverridesErasure => &[[3, 5, 4]],
            Self::InMemoryDeployment => &[[3, 5, 10], [3, 6, 3], [3, 7, 1]],
            Self::BrokenMachineKeepsOwner => &[[3, 6, 0]],
            Self::SubnetInUseCheck => &[[3, 7, 3]],
            Self::Entitlements | Self::EfiPartitionCheck => &[[3, 8, 0]],
        }
    }

    /// Names the versions that have the feature, such as `MAAS 3.3 or later`.
    #[must_use]
    pub fn versions(self) -> String {
        let releases = self.first_releases().iter().map(|release| match release {
            [major, minor, 0] => format!("{major}.{minor}"),
            [major, minor, patch] => format!("{major}.{minor}.{patch}"),
        });
        format!("MAAS {} or later", releases.collect::<Vec<_>>().join(", "))
    }
}

/// A server that does not report its version is assumed to behave like this release.
const ASSUMED_RELEASE: [u32; 3] = [3, 7, 3];

/// The version of a MAAS server. The default is an unknown version.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct ServerVersion(Option<[u32; 3]>);

impl ServerVersion {
    /// Parses text such as `3.4.10` or `3.8.0~beta6`. Any other text is an unknown version.
    #[must_use]
    pub fn parse(text: &str) -> Self {
        let mut parts = text.split(|character: char| !character.is_ascii_digit());
        let mut number = || parts.next()?.parse().ok();
        let series = number().zip(number());
        Self(series.map(|(major, minor)| [major, minor, number().unwrap_or(0)]))
    }

    pub(crate) fn major_minor(self) -> Option<(u32, u32)> {
        self.0.map(|[major, minor, _]| (major, minor))
    }

    /// Returns whether this version has the feature.
    #[must_use]
    pub fn has(self, feature: Feature) -> bool {
        let release = self.0.unwrap_or(ASSUMED_RELEASE);
        let firsts = feature.first_releases();
        let of_series = firsts.iter().find(|first| first[..2] == release[..2]);
        of_series
            .or(firsts.last())
            .is_some_and(|first| release >= *first)
    }

    /// Checks that this version has the feature that `subject` needs.
    ///
    /// # Errors
    /// [`ServerTooOld`](ErrorKind::ServerTooOld) if it does not.
    pub fn require(self, feature: Feature, subject: &str) -> Result<(), Error> {
        if self.has(feature) {
            return Ok(());
        }
        let message = format!(
            "{subject} requires {}, but the server runs {self}",
            feature.versions()
        );
        Err(Error::new(ErrorKind::ServerTooOld, message))
    }

    /// Returns whether a dead BMC or a timeout fails a deployment without an event and without a reason.
    #[must_use]
    pub fn fails_deployments_silently(self) -> bool {
        self.major_minor() == Some((3, 6))
    }

    /// Returns whether a machine is deployed in memory. MAAS could do that before it reported `ephemeral_deploy`.
    #[must_use]
    pub fn runs_from_memory(self, machine: &Machine) -> bool {
        if self.has(Feature::EphemeralDeployField) {
            return machine.ephemeral_deploy;
        }
        // Only the installer turns the network boot off.
        machine.status == NodeStatus::Deployed && machine.netboot && !machine.osystem.is_empty()
    }
}

impl fmt::Display for ServerVersion {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0 {
            Some([major, minor, patch]) => write!(f, "{major}.{minor}.{patch}"),
            None => f.write_str("an unknown version"),
        }
    }
}

/// Filters of which only the last value counts without [`Feature::MultiValueFilters`].
const SINGLE_VALUE_FILTERS: [&str; 5] = ["agent_name", "architecture", "pool", "status", "zone"];
/// The calls that take those filters, apart from an allocation.
const NODE_LISTS: [&str; 5] = [
    "device.list",
    "machine.list",
    "node.list",
    "rack_controller.list",
    "region_controller.list",
];
const EVENT_NODE_FILTERS: [&str; 5] =
    ["agent_name", "hostname", "mac_address", "system_id", "zone"];

fn several_values<'a>(given: &'a CallArgs, name: &str) -> Option<&'a Vec<Value>> {
    given
        .values()
        .get(name)?
        .as_array()
        .filter(|values| values.len() > 1)
}

/// Returns whether the call lists nodes with a filter that [`split_filters`] would split.
pub(crate) fn has_multi_value_filter(call: &Definition, given: &CallArgs) -> bool {
    NODE_LISTS.contains(&call.name)
        && SINGLE_VALUE_FILTERS
            .iter()
            .any(|name| several_values(given, name).is_some())
}

/// Returns the arguments of one request for each combination of the filters' values.
pub(crate) fn split_filters(given: &CallArgs) -> Vec<CallArgs> {
    let mut requests = vec![given.clone()];
    for name in SINGLE_VALUE_FILTERS {
        let Some(values) = several_values(given, name) else {
            continue;
        };

        for request in std::mem::take(&mut requests) {
            for value in values {
                let mut narrowed = request.clone();
                narrowed.put_all(Some(serde_json::json!({ name: [value] })));
                requests.push(narrowed);
            }
        }
    }
    requests
}

/// A combination of arguments that MAAS misreads unless it has the feature.
pub(crate) struct Requirement {
    feature: Feature,
    subject: String,
    hint: &'static str,
}

impl Requirement {
    pub(crate) fn of(call: &Definition, given: &CallArgs) -> Option<Self> {
        match call.name {
            "machine.allocate" => {
                let mut names = SINGLE_VALUE_FILTERS.into_iter().chain(["system_id"]);
                let name = names.find(|name| several_values(given, name).is_some())?;
                Some(Self {
                    feature: Feature::MultiValueFilters,
                    subject: format!("passing several values for {}", Suggestion::argument(name)),
                    hint: "make one call for each value",
                })
            }
            "event.query" if given.text("level")?.eq_ignore_ascii_case("AUDIT") => {
                let is_given = |name: &&str| {
                    given
                        .values()
                        .get(*name)
                        .is_some_and(|value| !value.is_null())
                };
                let name = EVENT_NODE_FILTERS.into_iter().find(is_given)?;
                Some(Self {
                    feature: Feature::AuditEventFilters,
                    subject: format!("filtering audit events by {}", Suggestion::argument(name)),
                    hint: "query the audit events of the whole region, and select them by their `hostname` field",
                })
            }
            _ => None,
        }
    }

    pub(crate) fn check(&self, server: ServerVersion) -> Result<(), Error> {
        server
            .require(self.feature, &self.subject)
            .map_err(|error| error.with_hint(self.hint))
    }
}

fn major_minor(text: &str) -> Option<(u32, u32)> {
    ServerVersion::parse(text).major_minor()
}

/// Rejects calls and arguments that this MAAS version does not support. MAAS would fail obscurely or ignore them.
pub(crate) fn check_version_support(limits: &[Limit], server: (u32, u32)) -> Result<(), Error> {
    let (major, minor) = server;
    for limit in limits {
        let what = match limit.argument {
            Some(argument) => Suggestion::argument(argument).to_string(),
            None => "this call".to_owned(),
        };
        if let Some(since) = limit
            .since
            .filter(|since| major_minor(since) > Some(server))
        {
            let message = format!(
                "{what} requires MAAS {since} or later, but the server runs {major}.{minor}"
            );
            return Err(Error::new(ErrorKind::ServerTooOld, message));
        }
        if let Some(until) = limit
            .until
            .filter(|until| major_minor(until) < Some(server))
        {
            let message = format!(
                "{what} was removed after MAAS {until}, and the server runs {major}.{minor}"
            );
            return Err(Error::new(ErrorKind::Gone, message));
        }
    }
    Ok(())
}

/// The warnings that have already been emitted.
static EMITTED_WARNINGS: Mutex<BTreeSet<String>> = Mutex::new(BTreeSet::new());

/// Warns once about each call or argument that the next MAAS version removes.
pub(crate) fn warn_of_upcoming_removal(call: &str, limits: &[Limit], server: (u32, u32)) {
    for limit in limits {
        let Some(until) = limit
            .until
            .filter(|until| major_minor(until) == Some(server))
        else {
            continue;
        };
        let what = match limit.argument {
            Some(argument) => format!("{} of `{call}`", Suggestion::argument(argument)),
            None => format!("`{call}`"),
        };
        let mut warned = EMITTED_WARNINGS
            .lock()
            .unwrap_or_else(PoisonError::into_inner);
        if warned.insert(what.clone()) {
            warn(&format!(
                "{what} is not available after MAAS {until}, and will stop working when you upgrade MAAS"
            ));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn backported_feature_starts_at_its_release_in_each_series() {
        let has = |version| ServerVersion::parse(version).has(Feature::InMemoryDeployment);
        for version in [
            "3.5.10",
            "3.6.3",
            "3.7.1",
            "3.7.3",
            "3.8.0",
            "4.0.0~beta1",
            "unknown",
        ] {
            assert!(has(version), "{version}");
        }
        for version in ["2.9.2", "3.4.9", "3.5.9", "3.6.2", "3.7.0"] {
            assert!(!has(version), "{version}");
        }
    }

    #[test]
    fn feature_of_a_patch_release_is_absent_before_it() {
        for (feature, before, first, next_series) in [
            (Feature::SubnetInUseCheck, "3.7.2", "3.7.3", "3.8.0"),
            (Feature::RegionOverridesErasure, "3.5.3", "3.5.4", "3.6.0"),
        ] {
            let found =
                [before, first, next_series].map(|it| ServerVersion::parse(it).has(feature));
            assert_eq!(found, [false, true, true], "{feature:?}");
        }
    }
}
