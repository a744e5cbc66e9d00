//! Reads environment variables from a per-call override, or else from the process.
//!
//! Node's worker threads and test runners have their own `process.env`, which differs from the process environment.

use std::{collections::BTreeMap, ffi::OsString, path::PathBuf, sync::Arc};

tokio::task_local! {
    static CALL_ENVIRONMENT: Environment;
}

/// Environment variables that override the process environment for one call.
#[derive(Clone, Default)]
pub struct Environment(Option<Arc<BTreeMap<String, String>>>);

impl Environment {
    /// Creates an override with these variables. If they equal the process environment, the process environment is used
    /// directly.
    pub fn new(variables: BTreeMap<String, String>) -> Self {
        let lossy = |text: OsString| text.to_string_lossy().into_owned();
        let of_process = std::env::vars_os().map(|(name, value)| (lossy(name), lossy(value)));
        let is_same = of_process.collect::<BTreeMap<_, _>>() == variables;
        Self((!is_same).then(|| Arc::new(variables)))
    }

    /// Runs a future with these environment variables.
    pub async fn during<F: Future>(self, call: F) -> F::Output {
        CALL_ENVIRONMENT.scope(self, call).await
    }

    /// Runs a synchronous function with these environment variables.
    pub fn within<T>(self, call: impl FnOnce() -> T) -> T {
        CALL_ENVIRONMENT.sync_scope(self, call)
    }
}

/// Returns the current call's variables if they differ from the process environment.
///
/// Pass them to child processes explicitly, because child processes do not inherit them.
pub fn of_call() -> Option<Arc<BTreeMap<String, String>>> {
    CALL_ENVIRONMENT
        .try_with(|environment| environment.0.clone())
        .ok()
        .flatten()
}

/// Returns the value of an environment variable.
pub fn variable(name: &str) -> Option<OsString> {
    match of_call() {
        Some(variables) => {
            let is_match = |known: &str| {
                if cfg!(windows) {
                    known.eq_ignore_ascii_case(name)
                } else {
                    known == name
                }
            };
            let found = variables.iter().find(|(known, _)| is_match(known));
            found.map(|(_, value)| value.into())
        }
        None => std::env::var_os(name),
    }
}

/// Returns the value of an environment variable if it is valid UTF-8.
pub fn text(name: &str) -> Option<String> {
    variable(name)?.into_string().ok()
}

/// Returns whether these variables have the same values in the process environment, which other libraries read.
pub fn is_of_process(names: &[&str]) -> bool {
    names
        .iter()
        .all(|name| variable(name) == std::env::var_os(name))
}

/// Returns the user's home directory.
pub fn home() -> Option<PathBuf> {
    let name = if cfg!(windows) { "USERPROFILE" } else { "HOME" };
    let named = variable(name).filter(|path| !path.is_empty());
    named.map(PathBuf::from).or_else(std::env::home_dir)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn per_call_environment_hides_process_variables() {
        let own = [("HOME", "/home/worker"), ("MAAS_URL", "http://staging")];
        let own = own.map(|(name, value)| (name.to_owned(), value.to_owned()));
        let own = Environment::new(own.into());
        let read = || (text("MAAS_URL"), text("PATH"), home());
        let expected = (
            Some("http://staging".to_owned()),
            None,
            Some("/home/worker".into()),
        );
        assert_eq!(own.clone().within(read), expected);
        assert!(!own.clone().within(|| is_of_process(&["PATH"])));
        let later = async {
            tokio::task::yield_now().await;
            read()
        };
        assert_eq!(own.during(later).await, expected);
        assert_eq!(text("PATH"), std::env::var("PATH").ok());
    }

    #[test]
    fn environment_equal_to_the_process_environment_sets_no_override() {
        let same = Environment::new(std::env::vars().collect());
        assert!(same.within(of_call).is_none());
    }
}
