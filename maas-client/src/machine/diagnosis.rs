//! Diagnoses why an operation on a machine failed.

use std::fmt;

use base64::{Engine, engine::general_purpose::STANDARD};
use sdk_transport::{
    Error, ErrorKind,
    definition::{calls, model},
};

use super::{Machine, MachineHandle, NodeStatus, PowerState, ScriptStatus};
use crate::compatibility::ServerVersion;
use crate::{Event, EventFilter, ResultType, ScriptResultFilter};

/// Maximum number of bytes to keep from the end of a script's output.
const MAX_OUTPUT_BYTES: usize = 2000;
/// The text that MAAS reports instead of a reason when an installation fails.
const SEE_INSTALL_LOG_TEXT: &str = "refer to the installation log";
/// The type of the event that has the reason for a failure.
const FAILURE_EVENT: &str = "Marking node failed";
/// The installer's log, as MAAS names it.
const INSTALLATION_LOG: &str = "install.log";
/// The number of final log lines that show a failure: the command, its exit code and its output.
const LOG_TAIL_LINES: usize = 5;

/// A script that failed on a machine.
#[model(key = "name")]
pub struct FailedScript {
    /// The name of the script that failed.
    pub name: String,
    /// The final status of the script.
    pub status: ScriptStatus,
    /// The exit status of the script.
    pub exit_status: Option<i64>,
    /// The last part of the script's output.
    pub output: String,
}

/// The information that MAAS has about why a machine is in its current status.
#[model]
pub struct Diagnosis {
    /// The system ID of the machine.
    pub system_id: String,
    /// The hostname of the diagnosed machine.
    pub hostname: String,
    /// The display name of the machine's status.
    pub status_name: String,
    /// The failure message from MAAS, or empty if there is none. If the message only points to the installation log,
    /// this field holds the last lines of that log instead.
    pub reason: String,
    /// The scripts that failed in the most recent run.
    pub failed_scripts: Vec<FailedScript>,
    /// The machine's most recent events, newest first.
    pub events: Vec<Event>,
}

/// Formats one line with the reason and the failed scripts' last output, or else the most recent events.
impl fmt::Display for Diagnosis {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut reported: Vec<String> = Vec::new();
        if !self.reason.is_empty() {
            reported.push(self.reason.clone());
        }

        for script in &self.failed_scripts {
            let exit = match script.exit_status {
                Some(status) => format!("exit {status}"),
                None => script.status.label().to_owned(),
            };
            let last = script.output.trim_end().lines().last().unwrap_or_default();
            let last = if last.is_empty() || self.reason.contains(last.trim()) {
                String::new()
            } else {
                format!(": {last}")
            };
            let line = format!("script {} failed ({exit}){last}", script.name);
            // Storage scripts run once per disk, so skip duplicate lines.
            if !reported.contains(&line) {
                reported.push(line);
            }
        }

        if reported.is_empty() {
            reported.extend(self.events.iter().map(ToString::to_string));
        }
        if reported.is_empty() {
            return f.write_str("MAAS reported no reason");
        }
        sdk_transport::write_escaped!(f, "{}", reported.join("; "))
    }
}

#[calls(noun = "machine", part = "diagnosis")]
impl MachineHandle {
    /// Explains why the machine is in its current status. Collects the message from MAAS, the failed scripts with the
    /// end of their output, and the most recent events.
    ///
    /// # Errors
    /// The same errors as [`MachineHandle::get`].
    pub async fn diagnose(&self) -> Result<Diagnosis, Error> {
        Ok(self.collect_diagnosis(&self.get().await?).await)
    }

    /// Gets the log of the machine's most recent installation. The log is empty until the installer sends output.
    /// Secrets are redacted.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if MAAS has no installation log for the machine.
    pub async fn installation_log(&self) -> Result<String, Error> {
        let installation = ScriptResultFilter {
            include_output: Some(true),
            ..ScriptResultFilter::new().kind(ResultType::Installation)
        };
        let installations = self.script_results(&installation).await?;
        let Some(latest) = installations.into_items().into_iter().next() else {
            let message = "MAAS has no installation log for this machine";
            return Err(
                Error::new(ErrorKind::NotFound, message).with_operation("machine.installation_log")
            );
        };
        let mut logs = latest.results.into_iter();
        let log = logs.find(|result| result.name.ends_with(INSTALLATION_LOG));
        let log = decode_output(log.and_then(|log| log.output).as_deref());
        Ok(self.client.redact(&log))
    }
}

impl MachineHandle {
    /// Builds a diagnosis. Omits data that cannot be read, so that diagnosing a failure cannot itself fail.
    pub(crate) async fn collect_diagnosis(&self, machine: &Machine) -> Diagnosis {
        let latest = EventFilter::new().system_id(&machine.system_id).limit(5);
        let events = self.client.events();
        let results = self.client.script_results(&machine.system_id);
        let output = ScriptResultFilter::new().include_output(true);
        let events = events.query(&latest).await;
        let results = results.list(&output).await;

        // Installers and BMCs may echo secrets from their input.
        let clean = |text: &str| self.client.redact(text);
        let mut events = events.unwrap_or_default().events;
        for event in &mut events {
            event.description = clean(&event.description);
        }

        let current = [
            machine.current_commissioning_result_id,
            machine.current_installation_result_id,
            machine.current_testing_result_id,
        ];
        let failed: Vec<_> = results
            .unwrap_or_default()
            .into_items()
            .into_iter()
            .filter(|set| current.contains(&Some(set.id)))
            .flat_map(|set| set.results)
            .filter(|result| {
                // MAAS marks the log as passed if it was uploaded before the deployment failed.
                let is_log = result.name.ends_with(INSTALLATION_LOG);
                let has_run = result.status != ScriptStatus::Pending;
                let ended_badly =
                    is_log && has_run && machine.status == NodeStatus::FailedDeployment;
                (result.status.is_failed() || ended_badly) && !result.suppressed
            })
            .map(|result| FailedScript {
                output: clean(&output_tail(&decode_output(result.output.as_deref()))),
                name: result.name,
                status: result.status,
                exit_status: result.exit_status,
                ..FailedScript::default()
            })
            .collect();

        let reason =
            if lacks_recorded_failure(machine, &events, &failed) && self.fails_silently().await {
                silent_failure_reason(machine)
            } else {
                failure_reason(&clean(machine.reason().unwrap_or_default()), &failed)
            };
        Diagnosis {
            system_id: machine.system_id.clone(),
            hostname: machine.hostname.clone(),
            status_name: clean(&machine.status_name),
            reason,
            failed_scripts: failed,
            events,
            ..Diagnosis::default()
        }
    }

    async fn fails_silently(&self) -> bool {
        let version = self.client.server_version().await;
        version.is_ok_and(ServerVersion::fails_deployments_silently)
    }
}

/// Returns whether a deployment has failed, although neither an event since its start nor a script says so.
fn lacks_recorded_failure(machine: &Machine, events: &[Event], failed: &[FailedScript]) -> bool {
    let mut since_start = events.iter().take_while(|event| event.kind != "Deploying");
    let message = machine.status_message.as_deref().unwrap_or_default();
    machine.status == NodeStatus::FailedDeployment
        && !message.starts_with(FAILURE_EVENT)
        && since_start.all(|event| event.kind != FAILURE_EVENT)
        && failed.iter().all(|script| !script.status.is_failed())
}

/// The power state is the only evidence. The machine's `error_description` is that of an earlier failure.
fn silent_failure_reason(machine: &Machine) -> String {
    let evidence = match machine.power_state {
        PowerState::On => "the machine is powered on, so the deployment has probably timed out",
        _ => "the machine is not known to be powered on, so check its BMC",
    };
    format!(
        "MAAS 3.6 records no reason if a BMC does not respond or a deployment times out; {evidence}"
    )
}

/// Returns the reason from MAAS, or the last log lines if that reason only refers to the log.
fn failure_reason(reported: &str, failed: &[FailedScript]) -> String {
    let logs = failed.iter().map(|script| last_lines(&script.output));
    match logs.into_iter().find(|lines| !lines.is_empty()) {
        Some(lines) if reported.contains(SEE_INSTALL_LOG_TEXT) => {
            format!("Installation failed: {lines}")
        }
        _ => reported.to_owned(),
    }
}

fn last_lines(text: &str) -> String {
    let lines = text.lines().map(str::trim).filter(|line| !line.is_empty());
    let lines: Vec<_> = lines.collect();
    lines[lines.len().saturating_sub(LOG_TAIL_LINES)..].join(" | ")
}

/// Decodes base64 script output.
fn decode_output(output: Option<&str>) -> String {
    let bytes = STANDARD.decode(output.unwrap_or_default());
    String::from_utf8_lossy(&bytes.unwrap_or_default()).into_owned()
}

/// Returns at most the last `MAX_OUTPUT_BYTES` bytes of the text.
fn output_tail(text: &str) -> String {
    let start = text.len().saturating_sub(MAX_OUTPUT_BYTES);
    let start = (start..text.len())
        .find(|at| text.is_char_boundary(*at))
        .unwrap_or(text.len());
    text[start..].to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn diagnosis_is_formatted_as_one_line() {
        let script = FailedScript {
            name: "smartctl-validate".into(),
            exit_status: Some(1),
            output: "sda\nself-test failed\n".into(),
            ..FailedScript::default()
        };
        let mut diagnosis = Diagnosis::default();
        assert_eq!(diagnosis.to_string(), "MAAS reported no reason");
        // The same script failed on two disks.
        diagnosis.failed_scripts = vec![script.clone(), script];
        assert_eq!(
            diagnosis.to_string(),
            "script smartctl-validate failed (exit 1): self-test failed"
        );
    }

    #[test]
    fn reference_to_installation_log_is_replaced_by_its_last_lines() {
        let log = FailedScript {
            name: "/tmp/install.log".into(),
            exit_status: Some(1),
            output: "one\n\ntwo\nCommand: ['apt-get', 'install']\nExit code: 100\nReason: -\nStderr: E: no package\n"
                .into(),
            ..FailedScript::default()
        };
        let reported = "Installation failed (refer to the installation log for more information).";
        let mut diagnosis = Diagnosis {
            reason: failure_reason(reported, std::slice::from_ref(&log)),
            failed_scripts: vec![log],
            ..Diagnosis::default()
        };
        assert_eq!(
            diagnosis.to_string(),
            "Installation failed: two | Command: ['apt-get', 'install'] | Exit code: 100 | Reason: - | Stderr: E: no package; \
             script /tmp/install.log failed (exit 1)"
        );
        diagnosis.reason = failure_reason(reported, &[]);
        assert_eq!(diagnosis.reason, reported);
        assert_eq!(
            failure_reason("no DHCP answer", &diagnosis.failed_scripts),
            "no DHCP answer"
        );
    }

    #[test]
    fn long_script_output_is_truncated_to_its_tail() {
        let long = format!("{}ü end", "x".repeat(3000));
        let kept = output_tail(&decode_output(Some(&STANDARD.encode(long))));
        assert!(kept.len() <= MAX_OUTPUT_BYTES && kept.ends_with("ü end"));
        assert_eq!(decode_output(Some("no base64!")), "");
    }
}
