//! Types shared by backups, restores, scans and log collection.

use sdk_transport::{Error, ErrorKind, Observation, definition::model};

/// The user or system component that requested an operation. Mirrors `v1ClusterFeatureActor`.
#[model]
pub struct Actor {
    /// The type of actor that started the operation: `user` or `system`.
    pub actor_type: String,
    /// The UID of the user or service that started the operation.
    pub uid: String,
}

/// The schedule of a recurring backup or scan. Mirrors `v1ClusterFeatureSchedule`.
#[model]
pub struct Schedule {
    /// The schedule, as a cron expression.
    #[wire("scheduledRunTime")]
    pub cron: String,
}

/// Converts a free-form state such as `Completed`, `Failed` or `InProgress` to an observation.
pub(crate) fn state_to_observation<T>(state: &str, reason: String, reached: T) -> Observation<T> {
    let lower = state.to_ascii_lowercase();
    if lower.contains("fail") || lower.contains("error") {
        Observation::Failed {
            state: state.to_owned(),
            reason,
        }
    } else if lower.contains("complete") || lower.contains("success") {
        Observation::Reached(reached)
    } else {
        Observation::Pending {
            state: state.to_owned(),
        }
    }
}

/// Defines a function that sends a list even if it is empty, because it replaces the stored list.
macro_rules! always_send_list {
    ($name:ident) => {
        fn $name(
            _: &serde_json::Map<String, serde_json::Value>,
            body: &mut serde_json::Map<String, serde_json::Value>,
        ) -> Result<(), sdk_transport::definition::Problem> {
            body.entry(stringify!($name))
                .or_insert_with(|| serde_json::Value::Array(Vec::new()));
            Ok(())
        }
    };
}

pub(crate) use always_send_list;

/// Converts a not-found error to `None`.
pub(crate) fn ignore_not_found<T>(result: Result<T, Error>) -> Result<Option<T>, Error> {
    match result {
        Ok(found) => Ok(Some(found)),
        Err(error) if is_palette_not_found(&error) => Ok(None),
        Err(error) => Err(error),
    }
}

/// Whether Palette itself reported that the object does not exist, as opposed to a 404 from a proxy or router.
pub(crate) fn is_palette_not_found(error: &Error) -> bool {
    match error.server_code() {
        Some("BackupNotConfigured") => true,
        Some(code) => error.kind() == ErrorKind::NotFound && code.parse::<u16>().is_err(),
        None => false,
    }
}
