//! The service annotation, which records the job and the progress of a machine.
//!
//! Annotations and saved plans identify a `service` call by its parameters. Secret values are replaced with a mask and
//! not with a hash, because a hash of a password can be guessed offline.

use std::borrow::Cow;
use std::collections::BTreeMap;

use lifecycle_core::Millis;
use lifecycle_core::repair::{self, Step};
use lifecycle_core::spec::RepairStep;
use maas_client::Script;
use sdk_transport::redact::{MASK, names_secret};
use sdk_transport::text::secret_names::is_masked_in_service_plans;
use serde::{Deserialize, Serialize};
use url::Url;

pub(super) const SERVICE: &str = "palette-maas.service";

/// The work that one call performs on each machine. Without tests, the machine is restarted.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct JobSpec {
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) tests: Vec<String>,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) parameters: Parameters,
    /// The repair step of a stored job. It is only read: new steps go to the repair annotation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) repair: Option<RepairStep>,
    /// A fingerprint of the machines that the call has named.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) selection: Option<String>,
}

impl JobSpec {
    pub(crate) fn new(tests: &[String], parameters: Parameters) -> Self {
        let mut tests = tests.to_vec();
        tests.sort();
        Self {
            tests,
            parameters,
            repair: None,
            selection: None,
        }
    }

    pub(crate) const fn step(&self) -> Step {
        if self.tests.is_empty() {
            Step::Restart
        } else {
            Step::Test
        }
    }

    /// Returns whether both describe the same call. Masked parameters match any value.
    pub(crate) fn is_same_as(&self, other: &Self) -> bool {
        (&self.tests, self.repair) == (&other.tests, other.repair)
            && parameters_match(&self.parameters, &other.parameters)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Phase {
    Draining,
    /// The machine is being restarted or tested.
    Working,
    Done,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct JobProgress {
    #[serde(flatten)]
    pub(crate) job: JobSpec,
    pub(crate) phase: Phase,
    /// When the phase began.
    pub(crate) since_ms: Millis,
    /// The ID of the controller that holds the lease on this job.
    #[serde(rename = "by")]
    pub(crate) holder: String,
    pub(crate) renewed_ms: Millis,
    /// The node's boot ID before the restart.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) boot_id: Option<String>,
    /// The phase in the repair state machine. A stored record can have only `phase`, and lack the following fields.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) step_phase: Option<repair::Phase>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) claimed_ms: Option<Millis>,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_reclaimed: bool,
}

impl JobProgress {
    /// Returns `None` if the annotation is missing or unreadable.
    pub(super) fn parse(annotations: &BTreeMap<String, String>) -> Option<Self> {
        serde_json::from_str(annotations.get(SERVICE)?).ok()
    }

    /// Whether a call with this job continues from the record. It finishes any step of the same work, but does not
    /// skip a machine that a call for other machines has finished.
    pub(crate) fn belongs_to(&self, job: &JobSpec) -> bool {
        self.job.is_same_as(job)
            && (self.phase != Phase::Done || self.job.selection == job.selection)
    }

    /// Returns the record of a machine that is back in service since `at_ms`.
    pub(crate) fn into_done(self, at_ms: Millis) -> Self {
        Self {
            phase: Phase::Done,
            since_ms: at_ms,
            renewed_ms: at_ms,
            boot_id: None,
            step_phase: None,
            claimed_ms: None,
            is_reclaimed: false,
            ..self
        }
    }

    pub(crate) fn to_annotation(&self) -> (&'static str, String) {
        (SERVICE, serde_json::to_string(self).unwrap_or_default())
    }
}

/// Returns the key and value of the service annotation with every parameter masked.
///
/// A stored annotation can contain passwords. An unreadable value becomes `{}`, which still means "in progress".
pub(crate) fn masked_job_annotation(
    annotations: &BTreeMap<String, String>,
) -> Option<(&'static str, String)> {
    annotations.get(SERVICE)?;
    let Some(mut record) = JobProgress::parse(annotations) else {
        return Some((SERVICE, "{}".to_owned()));
    };
    for (_, value) in record.job.parameters.values_mut().flatten() {
        MASK.clone_into(value);
    }
    Some(record.to_annotation())
}

/// Values by script name and parameter name.
pub(crate) type Parameters = BTreeMap<String, BTreeMap<String, String>>;

/// Masks passwords, and the credentials and query strings of URLs.
pub(crate) fn mask_parameters(parameters: &Parameters, scripts: &[Script]) -> Parameters {
    mask_parameters_by(names_secret, parameters, scripts)
}

/// Masks the parameters as the fingerprints of saved plans require.
pub(crate) fn parameters_in_plans(parameters: &Parameters, scripts: &[Script]) -> Parameters {
    mask_parameters_by(is_masked_in_service_plans, parameters, scripts)
}

fn mask_parameters_by(
    is_secret_name: fn(&str) -> bool,
    parameters: &Parameters,
    scripts: &[Script],
) -> Parameters {
    let mut masked = parameters.clone();
    for (name, value) in masked.values_mut().flatten() {
        *value = if is_secret_name(name) || has_password_type(name, scripts) {
            MASK.to_owned()
        } else {
            strip_url_credentials(value).into_owned()
        };
    }
    masked
}

pub(crate) fn secret_parameters<'a>(
    parameters: &'a Parameters,
    scripts: &'a [Script],
) -> impl Iterator<Item = &'a str> {
    let all = parameters.values().flatten();
    all.filter(|(name, _)| names_secret(name) || has_password_type(name, scripts))
        .map(|(_, value)| &**value)
}

/// Returns whether two sets of parameters can belong to the same call. Either set may be masked.
fn parameters_match(one: &Parameters, other: &Parameters) -> bool {
    let is_same = |one: &str, other: &str| {
        one == MASK || other == MASK || strip_url_credentials(one) == strip_url_credentials(other)
    };
    let values_match = |(one, other): (&BTreeMap<String, String>, &BTreeMap<String, String>)| {
        let mut values = one.values().zip(other.values());
        one.keys().eq(other.keys()) && values.all(|(one, other)| is_same(one, other))
    };
    one.keys().eq(other.keys()) && one.values().zip(other.values()).all(values_match)
}

/// Checks all scripts, so that a password stays secret if its script name is misspelled.
fn has_password_type(name: &str, scripts: &[Script]) -> bool {
    let mut declarations = scripts
        .iter()
        .filter_map(|script| script.parameters.get(name));
    declarations.any(|declaration| declaration["type"] == "password")
}

fn strip_url_credentials(value: &str) -> Cow<'_, str> {
    let Some(mut url) = Url::parse(value).ok().filter(Url::has_host) else {
        return value.into();
    };
    if url.username().is_empty() && url.password().is_none() && url.query().is_none() {
        return value.into();
    }
    // Both calls fail only for URLs that cannot hold credentials.
    let _ = (url.set_password(None), url.set_username(""));
    url.set_query(None);
    String::from(url).into()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn fake_params(version: &str) -> Parameters {
        let values = json!({"fw": {
            "login": "hunter2", "api_token": "hunter3", "version": version,
            "image": "https://ada:hunter4@files.test/fw.bin?signature=hunter5",
        }});
        serde_json::from_value(values).unwrap()
    }

    #[test]
    fn masked_parameters_hide_secrets_and_still_match_the_originals() {
        let script = json!({"name": "fw", "parameters": {"login": {"type": "password"}}});
        let scripts = [serde_json::from_value(script).unwrap()];
        let masked = mask_parameters(&fake_params("2.19"), &scripts);
        assert!(!format!("{masked:?}").contains("hunter"), "{masked:?}");
        assert_eq!(masked["fw"]["image"], "https://files.test/fw.bin");
        assert!(parameters_match(&masked, &fake_params("2.19")));
        assert!(parameters_match(&fake_params("2.19"), &masked));
        assert!(!parameters_match(&masked, &fake_params("2.20")));
        assert!(!parameters_match(&masked, &Parameters::new()));
    }
}
