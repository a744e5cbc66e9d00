//! Reports calls that MAAS completes after it has responded, such as `power-off`.
//!
//! The response to such a call shows the node as it was before the change, so it is not printed as the result.

use sdk_transport::Report;
use sdk_transport::definition::Definition;
use sdk_transport::text::one_line;
use serde_json::Value;

use crate::invocation::ExitReason;
use crate::output::Output;
use crate::output::api_response::ResponsePrinter;
use crate::output::format::Format;

/// A change that MAAS has accepted, but that its response does not show yet.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct PendingChange {
    /// Such as `node01: power-off requested`.
    summary: String,
    /// The command that shows the outcome.
    hint: String,
}

impl PendingChange {
    /// Returns `None` if the response of `call` is up to date.
    pub(super) fn from_response(call: &Definition, response: &Value) -> Option<Self> {
        let hostname = response.get("hostname")?.as_str()?;
        let is_machine = call.name.starts_with("machine.");
        let power_hint = |state: &str| {
            if is_machine {
                format!(
                    "to wait for it, run `{}`",
                    command!("maas", "machine", "wait-power", hostname, state)
                )
            } else {
                format!(
                    "to check it, run `{}`",
                    command!("maas", "rack-controllers", "query-power-state", hostname)
                )
            }
        };

        let (action, hint) = match call.function {
            "power_on" => ("power-on", power_hint("on")),
            "power_off" => ("power-off", power_hint("off")),
            "power_cycle" => ("powered off, power-on", power_hint("on")),
            "abort" => {
                let resource = if is_machine {
                    "machine"
                } else {
                    "rack-controllers"
                };
                (
                    "abort",
                    format!(
                        "to check it, run `{}`",
                        command!("maas", resource, "get", hostname)
                    ),
                )
            }
            _ => return None,
        };

        let summary = format!("{hostname}: {action} requested");
        Some(Self { summary, hint })
    }

    /// Prints the summary in place of a table. Formats for scripts get the response, with a warning if it has states.
    pub(super) fn print(
        self,
        output: &Output,
        printer: ResponsePrinter<'_>,
        response: Value,
    ) -> Result<(), ExitReason> {
        match output.format {
            None | Some(Format::Table | Format::Wide) => {
                output.print_report(&one_line(&self.summary))?;
                log!("hint: {}", self.hint);
            }
            Some(Format::Name) => printer.print_value(response)?,
            Some(_) => {
                printer.print_value(response)?;
                let message = format!(
                    "{}; the output may show the state before this change",
                    self.summary
                );
                log_lines!("{}", Report::warning("", message).with_hint(self.hint));
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use sdk_transport::definition::find;
    use serde_json::json;

    use super::*;

    fn pending_change(call: &str, response: &Value) -> Option<PendingChange> {
        let (_, entry) = find::<maas_client::Client>(call).unwrap();
        PendingChange::from_response(&entry.definition, response)
    }

    #[test]
    fn power_calls_report_the_request_instead_of_the_old_state() {
        let node = json!({"hostname": "node01", "power_state": "on"});
        let change = pending_change("MachineHandle.power_off", &node).unwrap();
        assert_eq!(change.summary, "node01: power-off requested");
        assert!(change.hint.ends_with("machine wait-power node01 off`"));
        let change = pending_change("RackControllers.power_on", &node).unwrap();
        assert!(
            change
                .hint
                .ends_with("rack-controllers query-power-state node01`")
        );
        assert_eq!(pending_change("MachineHandle.get", &node), None);
        assert_eq!(
            pending_change("MachineHandle.power_off", &Value::Null),
            None
        );
    }
}
