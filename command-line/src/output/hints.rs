//! Renders the libraries' suggestions and rustdoc for the CLI: calls become commands, and arguments become options.

use sdk_transport::Suggestion;
use sdk_transport::definition::{Api, Definition};

use crate::context::server_options::ServerOptions;

type Maas = maas_client::Client;
type Palette = palette_client::Client;

/// Follows the number of steps that a plan does not list.
pub(crate) const SHOW_STEPS: &str = "steps (use `-o wide` to list them)";

/// Returns the CLI's text for a suggestion, or `None` if the libraries' text applies.
///
/// `call_options` holds the names of the arguments that the running API command takes as options.
pub(crate) fn render_suggestion(
    suggestion: &Suggestion,
    call_options: &[&str],
    servers: &ServerOptions,
) -> Option<String> {
    let flag = |name: &str| format!("`--{}`", name.replace('_', "-"));
    fn words(arguments: &[String]) -> Vec<&str> {
        arguments.iter().map(String::as_str).collect()
    }
    Some(match suggestion {
        Suggestion::Retry => "the same command".to_owned(),
        Suggestion::TrustCa => "set SSL_CERT_FILE to a PEM file with the server's CA certificate, or use the hostname in the server's certificate".to_owned(),
        Suggestion::RaiseRequestTimeout => "if the server is only slow, raise `--request-timeout` or PALETTE_MAAS_REQUEST_TIMEOUT".to_owned(),
        Suggestion::ShowSteps => SHOW_STEPS.to_owned(),
        Suggestion::VendorInstaller => "see the Palette documentation".to_owned(),
        Suggestion::Option("without_maas") => "`--without-maas` (which `login` can store in a login profile)".to_owned(),
        Suggestion::Option(name) => flag(name),
        Suggestion::Allow(risk) => format!("`--allow {}`", risk.replace('_', "-")),
        // A name of one word already reads like its option.
        Suggestion::Argument(name) if name.contains('_') && call_options.contains(&name.as_str()) => flag(name),
        Suggestion::MaasCommand { resource, action } => {
            let resource = if *resource == "dnsresource" { "dns-resources" } else { resource };
            format!("palette-maas maas {resource} {action}{}", servers.options_for(&["maas"]))
        }
        Suggestion::Command(arguments) => servers.command(&words(arguments)),
        Suggestion::Kubectl(arguments) => servers.kubectl(&words(arguments)),
        _ => format!("`{}`", servers.command(&words(&arguments_of_suggested_command(suggestion)?))),
    })
}

/// Returns the arguments of the command that does what a suggested call does.
fn arguments_of_suggested_command(suggestion: &Suggestion) -> Option<Vec<String>> {
    let words = |command: &str, object: Option<&str>| {
        command
            .split(' ')
            .chain(object)
            .map(str::to_owned)
            .collect()
    };

    Some(match suggestion {
        Suggestion::LogIn => words("login", None),
        Suggestion::Apply => words("apply", None),
        Suggestion::Delete => words("delete", None),
        Suggestion::ResumePools(name) => words("pools resume", Some(name)),
        Suggestion::Preview => words("plan", None),
        Suggestion::Call {
            resource: Some(resource),
            method,
        } if resource == "driver" => match *method {
            "begin_maintenance" => words("pools maintenance", None),
            "disown" => words("pools disown", None),
            "remove" => words("pools remove", None),
            "abort" | "apply" | "check" | "describe" | "replace" | "status" => words(method, None),
            "preview" => words("plan", None),
            _ => return None,
        },
        Suggestion::Call { resource, method } => {
            let accessor = resource
                .as_deref()
                .and_then(|resource| resource.split('(').next());
            words(&cli_command_for_sdk_method(accessor, method)?, None)
        }
        Suggestion::ClusterCall(method) => {
            words(&cli_command_for_sdk_method(Some("cluster"), method)?, None)
        }
        // Unlike the API call, this command lists the machines that stay allocated.
        Suggestion::ForObject { call, object } if **call == Suggestion::Method("force_delete") => {
            ["delete", object, "--force", "REASON"]
                .map(str::to_owned)
                .into()
        }
        Suggestion::ForObject { call, object } => {
            [arguments_of_suggested_command(call)?, vec![object.clone()]].concat()
        }
        Suggestion::InTenant(call) => [
            arguments_of_suggested_command(call)?,
            words("--tenant", None),
        ]
        .concat(),
        Suggestion::Method("abort") => words("abort", None),
        Suggestion::Method("delete_gateway") => words("gateway delete", None),
        Suggestion::Method(method) => words(&cli_command_for_sdk_method(None, method)?, None),
        Suggestion::GetRequest(path) => words(
            &cli_command_for_http_request("GET", |template| template == *path)?,
            None,
        ),
        // The call that sends only this request is `delete-in-use`, which ignores dependent clusters.
        Suggestion::DeleteRequest {
            collection: "/v1/overlords",
            uid,
        } => words("palette gateway delete", Some(uid)),
        Suggestion::DeleteRequest { collection, uid } => {
            let is_member = |template: &str| {
                template
                    .rsplit_once('/')
                    .is_some_and(|(parent, last)| parent == *collection && last.starts_with('{'))
            };
            words(
                &cli_command_for_http_request("DELETE", is_member)?,
                Some(uid),
            )
        }
        _ => return None,
    })
}

/// Returns the subcommand for a client's method. MAAS is searched before Palette.
fn cli_command_for_sdk_method(accessor: Option<&str>, method: &str) -> Option<String> {
    let is_match = |call: &Definition, _: &str, resource: &str| {
        call.function == method && accessor.is_none_or(|accessor| accessor == resource)
    };
    let maas = find_matching_subcommand::<Maas>(is_match).map(|path| format!("maas {path}"));
    maas.or_else(|| {
        find_matching_subcommand::<Palette>(is_match).map(|path| format!("palette {path}"))
    })
}

/// Returns the subcommand that sends a request to the Palette API.
fn cli_command_for_http_request(
    method: &str,
    matches_path: impl Fn(&str) -> bool,
) -> Option<String> {
    let path = find_matching_subcommand::<Palette>(|call, _, _| {
        let operation = call.operation.as_ref();
        operation
            .is_some_and(|operation| operation.method == method && matches_path(operation.path))
    })?;
    Some(format!("palette {path}"))
}

/// Rewrites the rustdoc of a call as help text. `client` is `maas` or `palette`, and names in `options` become flags.
pub(crate) fn rustdoc_to_help_text<A: Api>(client: &str, text: &str, options: &[&str]) -> String {
    let text = text.replace("`None`", "nothing");
    let parts = text.split('`').enumerate().map(|(index, part)| {
        let is_code = index % 2 == 1;
        match part {
            part if !is_code => part.to_owned(),
            part if options.contains(&part) => format!("--{}", part.replace('_', "-")),
            part => rust_path_to_cli_syntax::<A>(client, part)
                .or_else(|| cli_command_for_sdk_class::<A>(client, part))
                .unwrap_or_else(|| part.to_owned()),
        }
    });
    parts.collect::<Vec<_>>().join("`")
}

/// Translates a Rust path. `MachineHandle::deploy`, `machines.list()` and `block_devices().set_boot_disk()` become
/// commands, `MachineFilter::agent_name` becomes an option, and `LinkMode::Static` becomes a value.
fn rust_path_to_cli_syntax<A: Api>(client: &str, code: &str) -> Option<String> {
    let full_command = |place: String| format!("palette-maas {client} {place}");
    if let Some((class, name)) = code.trim_end_matches("()").split_once("::") {
        let is_name = |text: &str| {
            text.chars()
                .all(|character| character.is_alphanumeric() || character == '_')
        };
        if !is_name(class) || !is_name(name) {
            return None;
        }
        return find_matching_subcommand::<A>(|call, known, _| {
            call.function == name && known == class
        })
        .map(full_command)
        .or_else(|| {
            if name.starts_with(char::is_uppercase) {
                Some(split_camel_case(name).join("-"))
            } else if class.ends_with("Filter") || class.ends_with("Options") {
                Some(format!("--{}", name.replace('_', "-")))
            } else {
                None
            }
        });
    }

    if let Some(code) = code.strip_suffix("()") {
        let (resource, name) = match code.rsplit_once('.') {
            Some((resource, name)) => (Some(resource.trim_end_matches("()")), name),
            None => (None, code),
        };
        let matches_resource =
            |accessor: &str| resource.is_none_or(|resource| resource == accessor);
        return find_matching_subcommand::<A>(|call, _, accessor| {
            call.function == name && matches_resource(accessor)
        })
        .map(full_command);
    }

    None
}

/// Returns the command group for an SDK class such as `Interfaces`.
fn cli_command_for_sdk_class<A: Api>(client: &str, class: &str) -> Option<String> {
    let block = A::BLOCKS.iter().find(|block| block.class == class)?;
    let accessor = block.accessor?.replace('_', "-");
    Some(format!("palette-maas {client} {accessor}"))
}

/// Returns `RESOURCE CALL` for the first public call whose definition, class and resource match.
fn find_matching_subcommand<A: Api>(
    matches_call: impl Fn(&Definition, &str, &str) -> bool,
) -> Option<String> {
    A::BLOCKS.iter().find_map(|block| {
        let same = A::BLOCKS.iter().filter(|other| other.class == block.class);
        let resource = same.filter_map(|block| block.accessor).next().unwrap_or("");
        let mut calls = block.calls.iter().map(|entry| &entry.definition);
        let call = calls.find(|call| call.public && matches_call(call, block.class, resource))?;
        let place = format!("{resource} {}", call.function).replace('_', "-");
        Some(place.trim_start().to_owned())
    })
}

/// Splits `FailedTesting` into `failed` and `testing`.
fn split_camel_case(name: &str) -> Vec<String> {
    let mut words: Vec<String> = Vec::new();
    for character in name.chars() {
        match words.last_mut() {
            Some(word) if !character.is_uppercase() => word.push(character),
            _ => words.push(character.to_lowercase().collect()),
        }
    }
    words
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use clap::error::ErrorKind;
    use clap::{Command, FromArgMatches};
    use sdk_transport::suggestion::sync_scope;
    use sdk_transport::{Error, message};

    use super::*;
    use crate::api::{self, ApiCall};
    use crate::args::Arguments;
    use crate::help::build_cli;

    fn markdown_code_spans(text: &str) -> impl Iterator<Item = &str> {
        text.split('`').skip(1).step_by(2)
    }

    /// Whether a code span is SDK syntax that a CLI user cannot use.
    fn is_rust_identifier(code: &str) -> bool {
        let is_name = |text: &str| {
            let mut letters = text.chars();
            letters.all(|character| character.is_alphanumeric() || "_.:()".contains(character))
        };
        let is_class = |class: &str| {
            let maas = maas_client::Client::BLOCKS.iter().map(|block| block.class);
            let palette = palette_client::Client::BLOCKS
                .iter()
                .map(|block| block.class);
            maas.chain(palette).any(|known| known == class)
        };
        is_name(code) && (code.contains("::") || code.ends_with("()") || is_class(code))
            || code.starts_with("GET /")
    }

    fn is_valid_cli_command(command: &str) -> bool {
        let words = command.split_whitespace().enumerate();
        // A placeholder can stand for a value, but not for the name of a command.
        let is_end = |(place, word): &(usize, &str)| {
            ["|", ">", "&&"].contains(word) || word.contains('…') && *place < 3
        };
        let words = words.take_while(|word| !is_end(word)).map(|(_, word)| word);
        let words = words.chain(["--help"]);
        let read = build_cli().try_get_matches_from(words);
        let read = read.and_then(|matches| Arguments::from_arg_matches(&matches));
        let read = read.and_then(|read| ApiCall::from_command(&read.command).map(|_| ()));
        read.is_err_and(|error| error.kind() == ErrorKind::DisplayHelp)
    }

    fn find_rust_names_and_invalid_commands_in_help(
        place: &str,
        text: &str,
        invalid: &mut BTreeMap<String, String>,
    ) {
        let commands = text
            .split([':', '\n'])
            .map(str::trim)
            .filter(|text| text.starts_with("palette-maas "));
        for code in markdown_code_spans(text).chain(commands) {
            let is_command = code.starts_with("palette-maas ");
            if !invalid.contains_key(code)
                && (is_rust_identifier(code) || is_command && !is_valid_cli_command(code))
            {
                invalid.insert(code.to_owned(), place.to_owned());
            }
        }
    }

    #[test]
    fn help_refers_only_to_valid_commands() {
        fn collect_help_text_problems(command: &Command, invalid: &mut BTreeMap<String, String>) {
            let arguments = command.get_arguments();
            let help = arguments.filter_map(|argument| argument.get_help());
            for text in help
                .chain(command.get_about())
                .chain(command.get_after_help())
            {
                let text = text.to_string();
                find_rust_names_and_invalid_commands_in_help(command.get_name(), &text, invalid);
                if text.ends_with("e.g") || text.contains("](") {
                    invalid.insert(text, command.get_name().to_owned());
                }
            }
            for inner in command.get_subcommands() {
                collect_help_text_problems(inner, invalid);
            }
        }
        let mut invalid = BTreeMap::new();
        for command in [
            build_cli(),
            api::build_api_command_tree::<maas_client::Client>("maas"),
            api::build_api_command_tree::<palette_client::Client>("palette"),
        ] {
            collect_help_text_problems(&command, &mut invalid);
        }
        assert!(invalid.is_empty(), "{invalid:#?}");
    }

    fn render_suggestion_for_test(suggestion: &Suggestion) -> Option<String> {
        render_suggestion(
            suggestion,
            &["agent_name", "owner"],
            &ServerOptions::default(),
        )
    }

    #[test]
    fn suggested_sdk_calls_are_rendered_as_valid_cli_commands() {
        for (suggestion, expected) in [
            (Suggestion::LogIn, "login"),
            (Suggestion::Apply, "apply"),
            (Suggestion::Delete, "delete"),
            (
                Suggestion::call_on("machines", "list"),
                "maas machines list",
            ),
            (
                Suggestion::call_on("block_devices(…)", "list"),
                "maas block-devices list",
            ),
            (
                Suggestion::call_on("block_devices()", "set_boot_disk"),
                "maas block-devices set-boot-disk",
            ),
            (Suggestion::Method("plan_each"), "maas machines plan-each"),
            (
                Suggestion::Method("link_subnet"),
                "maas interfaces link-subnet",
            ),
            (
                Suggestion::Method("wait_deployed"),
                "maas machine wait-deployed",
            ),
            (Suggestion::call("repave"), "palette cluster repave"),
            (
                Suggestion::call("approve_repave"),
                "palette cluster approve-repave",
            ),
            (Suggestion::call("migrate"), "palette gateways migrate"),
            (
                Suggestion::call("publish"),
                "palette cluster-profile publish",
            ),
            (
                Suggestion::ClusterCall("set_paused"),
                "palette cluster set-paused",
            ),
            (
                Suggestion::ClusterCall("apply_changes"),
                "palette cluster apply-changes",
            ),
            (
                Suggestion::GetRequest("/v1/dashboard/projects/metadata"),
                "palette projects list",
            ),
            (
                Suggestion::delete_request("/v1/spectroclusters", "u1"),
                "palette cluster delete u1",
            ),
            (
                Suggestion::delete_request("/v1/cloudaccounts/maas", "u1"),
                "palette cloud-account delete u1",
            ),
            (
                Suggestion::delete_request("/v1/overlords", "u1"),
                "palette gateway delete u1",
            ),
            (Suggestion::Preview, "plan"),
            (Suggestion::Method("delete_gateway"), "gateway delete"),
            (Suggestion::ResumePools("lab".into()), "pools resume lab"),
            (Suggestion::call_on("driver", "remove"), "pools remove"),
            (
                Suggestion::call_on("driver", "begin_maintenance"),
                "pools maintenance",
            ),
            (
                Suggestion::call_on("gateway", "rename"),
                "palette gateway rename",
            ),
            (
                Suggestion::call_on("machine", "mark_broken"),
                "maas machine mark-broken",
            ),
            (
                Suggestion::Method("force_delete").for_object("edge"),
                "delete edge --force REASON",
            ),
            (
                Suggestion::ClusterCall("force_delete").for_object("u1"),
                "palette cluster force-delete u1",
            ),
            (
                Suggestion::call_on("cluster_profiles", "import_file"),
                "palette cluster-profiles import-file",
            ),
            (
                Suggestion::maas("machine", "unlock abc"),
                "maas machine unlock abc",
            ),
            (
                Suggestion::maas("machine", "set-workload-annotations abc a=b"),
                "maas machine set-workload-annotations abc a=b",
            ),
            (
                Suggestion::maas("dnsresource", "delete 7"),
                "maas dns-resources delete 7",
            ),
            (
                Suggestion::maas("machine", "release abc"),
                "maas machine release abc",
            ),
        ] {
            let text = render_suggestion_for_test(&suggestion).unwrap_or_default();
            let command = text.trim_matches('`');
            assert_eq!(command, format!("palette-maas {expected}"));
            assert!(is_valid_cli_command(command), "{command}");
            let mut servers = ServerOptions::default();
            servers.profile = Some("east".to_owned());
            let text = render_suggestion(&suggestion, &[], &servers).unwrap();
            assert_eq!(text.trim_matches('`'), format!("{command} --profile east"));
        }
    }

    #[test]
    fn suggested_driver_options_are_rendered_as_existing_flags() {
        let root = build_cli();
        for (command, option) in [
            ("apply", "approve_repave"),
            ("apply", "ignore_blockers"),
            ("apply", "max_lost"),
            ("apply", "prune"),
            ("apply", "ignore_windows"),
            ("service", "ignore_windows"),
            ("repair", "ignore_windows"),
            ("service", "max_parallel"),
            ("service", "shut_down"),
            ("service", "allow_power_cut"),
            ("repair", "allow_power_cut"),
        ] {
            let arguments = root.find_subcommand(command).unwrap().get_arguments();
            let mut flags =
                arguments.filter_map(|argument| Some(format!("`--{}`", argument.get_long()?)));
            let rendered = render_suggestion_for_test(&Suggestion::Option(option)).unwrap();
            assert!(flags.any(|flag| flag == rendered), "{rendered}");
        }
    }

    #[test]
    fn hint_names_a_flag_only_if_the_running_command_accepts_it() {
        assert_eq!(
            render_suggestion_for_test(&Suggestion::argument("agent_name")).unwrap(),
            "`--agent-name`"
        );
        assert_eq!(
            render_suggestion_for_test(&Suggestion::argument("keep_disks")),
            None
        );
    }

    #[test]
    fn rendered_hint_keeps_quoted_user_text_verbatim() {
        let quoted =
            "`power_cycle`, `max_lost`, `None`, `log_in()`, the same call, DELETE /v1/overlords/u1";
        let error = Error::invalid_input(quoted).with_hint(message!["repeat ", Suggestion::Retry]);
        let (text, hint) = sync_scope(render_suggestion_for_test, || {
            (error.to_string(), error.hint())
        });
        assert_eq!(
            text,
            format!("INVALID_INPUT: {quoted}; repeat the same command")
        );
        assert_eq!(hint, Some("repeat the same call"));
    }
}
