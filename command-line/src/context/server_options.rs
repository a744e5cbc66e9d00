//! The options that select a command's servers. Every command that it prints repeats them, and so reaches the same
//! MAAS region, Palette project and management cluster.

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex, PoisonError};

use clap::ArgMatches;
use sdk_transport::suggestion::shell_words;

use crate::context::api_clients::SelectedProject;
use crate::help;

/// The back end options, each with its name in `kubectl`.
const BACKEND_OPTIONS: [(&str, Option<&str>); 4] = [
    ("backend", None),
    ("management", Some("kubeconfig")),
    ("context", Some("context")),
    ("namespace", Some("namespace")),
];

/// The projects that the Palette documents of a command name. Clones share them.
#[derive(Clone, Default)]
pub(crate) struct DocumentProjects(Arc<Mutex<BTreeSet<Option<String>>>>);

impl DocumentProjects {
    pub(crate) fn add(&self, project: Option<&str>) {
        let mut projects = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        projects.insert(project.map(str::to_owned));
    }

    /// Returns the project for a printed command. If the documents are in several, the user must fill it in.
    fn or_selected(&self, selected: Option<&String>) -> Option<String> {
        let named = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let projects: BTreeSet<_> = named.iter().map(|it| it.as_ref().or(selected)).collect();
        match projects.len() {
            0 | 1 => projects.first().copied().unwrap_or(selected).cloned(),
            _ => Some("PROJECT".to_owned()),
        }
    }
}

/// The values are names and paths, never secrets.
#[derive(Default)]
pub(crate) struct ServerOptions {
    pub(crate) profile: Option<String>,
    pub(crate) project: SelectedProject,
    pub(crate) document_projects: DocumentProjects,
    pub(crate) without_maas: bool,
    pub(crate) in_tenant: bool,
    /// The values of [`BACKEND_OPTIONS`].
    backend: [Option<String>; 4],
}

impl ServerOptions {
    /// Reads the back end options of a parsed command line.
    pub(crate) fn from_matches(matches: &ArgMatches) -> Self {
        let given = matches
            .subcommand()
            .filter(|(name, _)| has_backend_options(name));
        let backend = BACKEND_OPTIONS.map(|(option, _)| {
            let mut values = given?.1.get_raw(option)?;
            Some(values.next()?.to_string_lossy().into_owned())
        });
        Self {
            backend,
            ..Self::default()
        }
    }

    /// Formats a `palette-maas` command with the options that apply to it.
    pub(crate) fn command(&self, arguments: &[&str]) -> String {
        format!(
            "palette-maas {}{}",
            shell_words(arguments),
            self.options_for(arguments)
        )
    }

    /// Returns the options that apply to a `palette-maas` command and that it lacks, each after a space.
    pub(crate) fn options_for(&self, arguments: &[&str]) -> String {
        let name = arguments.first().copied().unwrap_or_default();
        let has_tenant_flag = arguments.contains(&"--tenant");
        let in_tenant = has_tenant_flag || (self.in_tenant && name == "palette");
        // Projects belong to the tenant, and the selected project may be the one that does not exist.
        let takes_project = help::uses_palette_project(name)
            && !arguments.starts_with(&["palette", "projects"])
            && !in_tenant;
        let project = self.document_projects.or_selected(self.project.get());
        let project = project.as_ref().filter(|_| takes_project);
        let mut options = vec![("profile", self.profile.as_ref()), ("project", project)];
        if self.backend.iter().any(Option::is_some) && has_backend_options(name) {
            let names = BACKEND_OPTIONS.iter().map(|(name, _)| *name);
            options.extend(names.zip(self.backend.iter().map(Option::as_ref)));
        }
        let mut text = format_missing_options(arguments, options);
        if in_tenant && !has_tenant_flag {
            text.push_str(" --tenant");
        }
        if self.without_maas && help::can_skip_maas(name) {
            text.push_str(" --without-maas");
        }
        text
    }

    /// Formats a `kubectl` command for the management cluster.
    pub(crate) fn kubectl(&self, arguments: &[&str]) -> String {
        let options = BACKEND_OPTIONS.iter().zip(&self.backend);
        let options = options
            .filter_map(|((_, name), value)| Some(((*name)?, value.as_ref())))
            .filter(|(name, _)| *name != "namespace" || !arguments.contains(&"--all-namespaces"));
        let options = format_missing_options(arguments, options);
        format!("kubectl {}{options}", shell_words(arguments))
    }
}

fn has_backend_options(command: &str) -> bool {
    let root = help::build_cli();
    let command = root.find_subcommand(command);
    command.is_some_and(|command| {
        command
            .get_arguments()
            .any(|option| option.get_id() == "backend")
    })
}

fn format_missing_options<'a>(
    arguments: &[&str],
    options: impl IntoIterator<Item = (&'a str, Option<&'a String>)>,
) -> String {
    let options = options.into_iter().filter_map(|(name, value)| {
        let flag = format!("--{name}");
        let value = value?;
        // After a space, a value with a leading dash would be read as an option.
        let separator = if value.starts_with('-') { '=' } else { ' ' };
        (!arguments.contains(&&*flag))
            .then(|| format!(" {flag}{separator}{}", shell_words(&[value])))
    });
    options.collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn printed_command_repeats_only_the_options_that_it_accepts() {
        let words = [
            "palette-maas",
            "status",
            "edge",
            "--management",
            "my config",
            "--context",
            "it's",
            "--namespace",
            "lab",
        ];
        let mut options = ServerOptions::from_matches(&help::build_cli().get_matches_from(words));
        options.profile = Some("-east".to_owned());
        options.project.set("Team $A".to_owned()).unwrap();

        let cluster = r"'my config' --context 'it'\''s'";
        assert_eq!(
            options.command(&["delete", "edge", "--namespace", "other"]),
            format!(
                "palette-maas delete edge --namespace other --profile=-east --project 'Team $A' --management {cluster}"
            )
        );
        assert_eq!(
            options.command(&["pools", "resume", "a;b"]),
            "palette-maas pools resume 'a;b' --profile=-east"
        );

        assert_eq!(
            options.kubectl(&["delete", "machine", "m"]),
            format!("kubectl delete machine m --kubeconfig {cluster} --namespace lab")
        );
        assert_eq!(
            options.kubectl(&["get", "clusters", "--all-namespaces"]),
            format!("kubectl get clusters --all-namespaces --kubeconfig {cluster}")
        );
    }
}
