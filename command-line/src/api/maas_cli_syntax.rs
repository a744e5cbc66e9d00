//! Supports the option syntax of the MAAS CLI (`dhcp_on=True`, `script@=FILE`), MAAS parameter names and option
//! aliases.

use std::ffi::OsString;
use std::net::IpAddr;

use base64::{Engine, engine::general_purpose::STANDARD};
use sdk_transport::definition::{Field, Type};

use crate::api::normalize_args::option_consumes_next_argument;
use crate::api::{ApiCommand, argument_values, can_read_options_from_file};

/// Option aliases, each with the canonical names to try.
const OPTION_ALIASES: [(&[&str], &[&str]); 13] = [
    (
        &["distro", "image", "os", "release", "series"],
        &["distro_series"],
    ),
    (
        &["host", "machine", "name", "node", "server"],
        &["hostname", "system_id"],
    ),
    (&["state"], &["status"]),
    (&["arch"], &["architecture"]),
    (&["kernel"], &["hwe_kernel"]),
    (&["cloud_init", "userdata"], &["user_data"]),
    (&["az", "availability_zone"], &["zone"]),
    (&["pool"], &["resource_pool"]),
    (&["resource_pool"], &["pool"]),
    (&["cores", "cpu", "cpus"], &["min_cpu"]),
    (&["ip"], &["ip_address", "ip_addresses"]),
    (&["mac"], &["mac_address"]),
    (&["message", "reason"], &["comment"]),
];

/// Global options, which are never treated as abbreviations of other options.
const GLOBAL_OPTIONS: [&str; 16] = [
    "",
    "file",
    "filename",
    "help",
    "ignore_not_found",
    "no_headers",
    "output",
    "profile",
    "project",
    "request_timeout",
    "show_secrets",
    "sort_by",
    "tenant",
    "timeout",
    "without_maas",
    "yes",
];

/// Rewrites `key=value` pairs and aliases as canonical options. Words that could be literal values are unchanged.
pub(crate) fn convert_key_value_pairs_to_options(
    words: Vec<OsString>,
    call: &ApiCommand,
    arguments: &[(&'static Field, bool)],
) -> Result<Vec<OsString>, String> {
    let (words, values) = match words.iter().position(|word| word == "--") {
        Some(end) => (words[..end].to_vec(), words[end..].to_vec()),
        None => (words, Vec::new()),
    };
    let words = convert_script_parameters(join_name_and_domain(words, arguments), arguments)?;
    let first = find_first_key_value_argument(&words, call, arguments)?;

    let mut converted = Vec::with_capacity(words.len() + values.len());
    let mut rest = words.into_iter().enumerate().peekable();
    while let Some((index, word)) = rest.next() {
        let text = word.to_str().unwrap_or_default();
        let is_pair = first.is_some_and(|first| index >= first) && !text.starts_with('-');
        let option = text.strip_prefix("--").or(is_pair.then_some(text));
        let (typed, value) = match option.map(|option| option.split_once('=').ok_or(option)) {
            Some(Ok((typed, value))) => (typed, Some(value)),
            Some(Err(typed)) => (typed, None),
            None => ("", None),
        };
        let (typed, is_file) = match typed.strip_suffix('@') {
            Some(typed) if is_pair => (typed, true),
            _ => (typed, false),
        };
        let typed = typed.replace('-', "_");

        let found = find_argument_by_name(&typed, arguments);
        let is_option = text.starts_with("--") && !GLOBAL_OPTIONS.contains(&&*typed);
        let found = match found {
            None if is_option => {
                find_argument_by_similar_name(&typed, arguments).map(|field| (field, None))
            }
            found => found,
        };

        let Some((field, part)) = found else {
            let has_next = value.is_none() && !["json", "yaml"].contains(&&*typed);
            let next = if has_next { rest.peek() } else { None };
            let next = next.and_then(|(_, next)| Some(next.to_str()?.to_owned()));
            let given = value.map(str::to_owned).or(next);
            if is_option
                && let Some(option) = translate_output_option_alias(&typed, given.as_deref())
            {
                converted.push(option.into());
                has_next.then(|| rest.next());
                continue;
            }

            let has_value = option_consumes_next_argument(text, arguments);
            converted.push(word);
            converted.extend(
                has_value
                    .then(|| rest.next())
                    .flatten()
                    .map(|(_, value)| value),
            );
            continue;
        };

        let is_flag = matches!(field.kind.required().0, Type::Boolean);
        let is_boolean_literal = |word: &OsString| {
            let literal = ["true", "false"];
            literal
                .iter()
                .any(|literal| word.eq_ignore_ascii_case(literal))
        };
        let mut value = value.map(|value| {
            if is_pair && maas_cli_expects_base64(field, arguments) {
                OsString::from(decode_base64_text(value))
            } else {
                value.into()
            }
        });
        if value.is_none()
            && (!is_flag
                || rest
                    .peek()
                    .is_some_and(|(_, next)| is_boolean_literal(next)))
        {
            value = rest.next().map(|(_, next)| next);
        }

        let mut option = OsString::from(format!("--{}", field.name.replace('_', "-")));
        if let Some(value) = value {
            option.push("=");
            option.push(part.map(|part| format!("{part}=")).unwrap_or_default());
            option.push(match value.to_str() {
                Some(file) if is_file => {
                    argument_values::convert_file_argument_to_option_value(field, file)
                        .map_err(|error| error.to_string())?
                }
                _ => value,
            });
        }
        converted.push(option);
    }

    converted.extend(values);
    Ok(converted)
}

/// Rewrites `SCRIPT_PARAMETER=VALUE`, with which the MAAS CLI gives a script a parameter, as `--parameters`.
///
/// The script must be named in the command or have a dash in its name, or a misspelled option would be sent too.
fn convert_script_parameters(
    mut words: Vec<OsString>,
    arguments: &[(&'static Field, bool)],
) -> Result<Vec<OsString>, String> {
    let has = |name: &str| arguments.iter().any(|(field, _)| field.name == name);
    if !has("parameters") || !has("testing_scripts") {
        return Ok(words);
    }

    let texts = words.iter().filter_map(|word| word.to_str());
    let named: Vec<&str> = texts.flat_map(|text| text.split(['=', ','])).collect();
    let mut converted = Vec::new();
    for (index, text) in find_positional_arguments(&words, arguments) {
        let Some((name, _)) = text.split_once('=') else {
            continue;
        };
        if find_argument_by_name(name.trim_end_matches('@'), arguments).is_some() {
            continue;
        }

        let mut scripts = name.match_indices('_').map(|(end, _)| &name[..end]);
        if !scripts.any(|script| script.contains('-') || named.contains(&script)) {
            let known: Vec<&str> = arguments
                .iter()
                .filter(|(_, is_positional)| !is_positional)
                .map(|(field, _)| field.name)
                .collect();
            return Err(format!(
                "unknown argument `{name}=***`; valid arguments: {}; to give scripts a parameter, use `--parameters NAME=VALUE`",
                known.join(", ")
            ));
        }
        converted.push((index, format!("--parameters={text}")));
    }

    for (index, option) in converted {
        words[index] = option.into();
    }
    Ok(words)
}

/// Returns the index at which `key=value` options start. Only pairs may follow, and only identifying arguments may
/// precede them.
fn find_first_key_value_argument(
    words: &[OsString],
    call: &ApiCommand,
    arguments: &[(&'static Field, bool)],
) -> Result<Option<usize>, String> {
    let own = &arguments[call.keys.len()..];
    // For a positional map, the pairs are its entries.
    if own
        .iter()
        .any(|(field, is_positional)| *is_positional && is_map_field(field))
    {
        return Ok(None);
    }

    let path = call.call.operation.as_ref().map_or("", |call| call.path);
    let of_path = path.matches('{').count();
    let of_others = own.iter().take_while(|(field, _)| !field.of.is_empty());
    let names = of_path.max(call.keys.len() + of_others.count());
    let positions = arguments.iter().filter(|(_, is_positional)| *is_positional);
    let positions = positions.count();

    let positionals = find_positional_arguments(words, arguments);
    let is_pair = |text: &str| {
        let name = text.split_once('=').map(|(name, _)| name);
        name.is_some_and(|name| find_argument_by_name(name.trim_end_matches('@'), own).is_some())
    };
    let Some(first) = positionals.iter().position(|(_, text)| is_pair(text)) else {
        return Ok(None);
    };
    // A word that still fits a positional argument may be literal text.
    if first > names && first < positions {
        return Ok(None);
    }

    let unknown = positionals[first.min(positions)..]
        .iter()
        .find(|(_, text)| !is_pair(text));
    let Some((_, unknown)) = unknown else {
        return Ok(Some(positionals[first].0));
    };

    let is_name = |name: &str| {
        name.chars()
            .all(|character| character.is_ascii_lowercase() || character == '_')
    };
    match unknown.split_once('=') {
        Some((name, _)) if is_name(name) => {
            let known: Vec<&str> = own.iter().map(|(field, _)| field.name).collect();
            let known = known.join(", ");
            Err(format!(
                "unknown argument `{name}=***`; valid arguments: {known}"
            ))
        }
        _ => Ok(None),
    }
}

/// Turns one surplus positional argument into the option that fits its form, as in `partitions create node09 sda 10G`.
/// `@FILE` becomes `--filename` if the call accepts it.
pub(crate) fn convert_extra_positional_to_option(
    mut words: Vec<OsString>,
    arguments: &[(&'static Field, bool)],
    call: &ApiCommand,
) -> Vec<OsString> {
    let positions = arguments.iter().filter(|(_, is_positional)| *is_positional);
    let mut kinds = positions.clone().map(|(field, _)| field.kind.required().0);
    if kinds.any(argument_values::is_repeatable_argument) {
        return words;
    }

    let positionals = find_positional_arguments(&words, arguments);
    let Some((index, text)) = positionals.last().copied() else {
        return words;
    };
    // `name=value` is already an option.
    let has_pair = positionals.iter().any(|(_, text)| text.contains('='));
    if positionals.len() != positions.count() + 1 || has_pair {
        return words;
    }

    let is_size = text.starts_with(|character: char| character.is_ascii_digit())
        && text.ends_with(['K', 'M', 'G', 'T']);
    let is_text = text.contains(char::is_whitespace);
    let is_ip = text.parse::<IpAddr>().is_ok();
    let candidates = [
        ("size", is_size),
        ("ip_address", is_ip),
        ("ip", is_ip),
        ("name", call.call.function == "create" && !is_text),
        ("comment", is_text),
        ("description", is_text),
    ];

    let has = |name: &str| {
        arguments
            .iter()
            .any(|(field, is_positional)| field.name == name && !is_positional)
    };
    let name = candidates
        .iter()
        .find(|(name, is_match)| *is_match && has(name));
    let option = match name {
        _ if text.starts_with('@') => can_read_options_from_file(call).then_some("filename"),
        Some((name, _)) => Some(*name),
        None => None,
    };

    if let Some(option) = option {
        words[index] = format!("--{}={text}", option.replace('_', "-")).into();
    }
    words
}

/// Turns `name=web domain=lab.test` into `fqdn=web.lab.test` for a call that takes only the latter. A domain's ID stays.
fn join_name_and_domain(
    mut words: Vec<OsString>,
    arguments: &[(&'static Field, bool)],
) -> Vec<OsString> {
    let takes = |name| find_argument_by_name(name, arguments).is_some();
    let [name, domain] = ["name=", "domain="].map(|prefix| {
        words.iter().enumerate().find_map(|(index, word)| {
            Some((index, word.to_str()?.strip_prefix(prefix)?.to_owned()))
        })
    });

    if let Some(((name_index, name), (domain_index, domain))) = name.zip(domain)
        && takes("fqdn")
        && !takes("domain")
        && domain.parse::<u64>().is_err()
    {
        let host = if name == "@" {
            String::new()
        } else {
            format!("{name}.")
        };
        words[name_index] = format!("fqdn={host}{domain}").into();
        words.remove(domain_index);
    }
    words
}

/// Whether the MAAS CLI takes this text argument in Base64.
fn maas_cli_expects_base64(field: &Field, arguments: &[(&'static Field, bool)]) -> bool {
    let encoded = format!("{}_base64", field.name);
    arguments.iter().any(|(other, _)| other.name == encoded)
}

fn decode_base64_text(value: &str) -> String {
    // The `base64` tool wraps its output.
    let whole: String = value.split_whitespace().collect();
    let bytes = STANDARD.decode(whole).ok();
    let text = bytes.and_then(|bytes| String::from_utf8(bytes).ok());
    text.unwrap_or_else(|| value.to_owned())
}

/// Returns the words that are neither options nor option values, with their indexes.
fn find_positional_arguments<'a>(
    words: &'a [OsString],
    arguments: &[(&'static Field, bool)],
) -> Vec<(usize, &'a str)> {
    let mut positionals = Vec::new();
    let mut rest = words.iter().enumerate();
    while let Some((index, word)) = rest.next() {
        let text = word.to_str().unwrap_or_default();
        if option_consumes_next_argument(text, arguments) {
            rest.next();
        } else if !text.starts_with('-') {
            positionals.push((index, text));
        }
    }
    positionals
}

fn is_map_field(field: &Field) -> bool {
    matches!(field.kind.required().0, Type::Map(_) | Type::Secrets)
}

/// Finds an argument by its SDK name or its MAAS name. `power_parameters_power_id` yields `power_parameters` and the
/// key `power_id`.
pub(crate) fn find_argument_by_name<'a>(
    name: &'a str,
    arguments: &[(&'static Field, bool)],
) -> Option<(&'static Field, Option<&'a str>)> {
    let fields = || arguments.iter().map(|(field, _)| *field);
    // An argument that is the whole request body has no name in the API.
    let named_in_api = || fields().filter(|field| !field.wire.is_empty());
    let whole = fields()
        .find(|field| field.name == name)
        .or_else(|| named_in_api().find(|field| field.wire == name));
    let part = |field: &'static Field| {
        let part = name.strip_prefix(field.wire)?.strip_prefix('_')?;
        is_map_field(field).then_some((field, Some(part)))
    };
    whole
        .map(|field| (field, None))
        .or_else(|| named_in_api().find_map(part))
}

/// Finds an argument by its singular or plural, an alias, or a unique part of its name: `--gateway` means
/// `--gateway-ip`.
fn find_argument_by_similar_name(
    name: &str,
    arguments: &[(&'static Field, bool)],
) -> Option<&'static Field> {
    let fields = || arguments.iter().map(|(field, _)| *field);
    let with_name = |wanted: &str| fields().find(|field| field.name == wanted);

    let one = name.strip_suffix('s').unwrap_or(name);
    let several = format!("{one}s");
    let mut others = OPTION_ALIASES
        .iter()
        .filter(|(aliases, _)| aliases.contains(&name));
    let other = others
        .find_map(|(_, canonical)| canonical.iter().find_map(|canonical| with_name(canonical)));

    let only = |is_match: &dyn Fn(&str) -> bool| {
        let mut found =
            fields().filter(|field| !field.name.starts_with("not_") && is_match(field.name));
        let first = found.next()?;
        found.next().is_none().then_some(first)
    };

    let names = [one, &several];
    with_name(&several)
        .or_else(|| with_name(one))
        .or(other)
        .or_else(|| {
            only(&|field| {
                names
                    .iter()
                    .any(|name| field.starts_with(&format!("{name}_")))
            })
        })
        .or_else(|| {
            only(&|field| {
                names
                    .iter()
                    .any(|name| format!("_{field}_").contains(&format!("_{name}_")))
            })
        })
}

/// Translates the output options of other tools, such as `--json` and `--columns`.
fn translate_output_option_alias(typed: &str, value: Option<&str>) -> Option<String> {
    match (typed, value) {
        ("json" | "yaml", None) => Some(format!("--output={typed}")),
        ("columns" | "fields", Some(columns)) => Some(format!("--output=custom-columns={columns}")),
        ("format", Some(format)) => Some(format!("--output={format}")),
        ("sort" | "order_by", Some(column)) => Some(format!("--sort-by={column}")),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use std::ffi::OsString;

    use crate::api;
    use crate::api::normalize_args;

    fn normalize_arguments_for_test(typed: &[&str]) -> Vec<OsString> {
        let known = api::group_api_calls_by_resource::<maas_client::Client>();
        let typed = typed.iter().map(OsString::from).collect();
        normalize_args::normalize_api_arguments(typed, &known)
            .ok()
            .unwrap()
    }

    #[test]
    fn maas_cli_key_value_arguments_become_options_only_if_unambiguous() {
        for (typed, expected) in [
            (
                &["machine", "deploy", "a", "distro_series=jammy"][..],
                &["machine", "deploy", "a", "--distro-series=jammy"][..],
            ),
            (
                // Wrapped as the `base64` tool does.
                &[
                    "machine",
                    "deploy",
                    "a",
                    "user_data=I2Nsb3Vk\nLWNvbmZpZw==\n",
                ],
                &["machine", "deploy", "a", "--user-data=#cloud-config"],
            ),
            (
                &[
                    "machine",
                    "deploy",
                    "a",
                    "--user-data",
                    "I2Nsb3VkLWNvbmZpZw==",
                ],
                &["machine", "deploy", "a", "--user-data=I2Nsb3VkLWNvbmZpZw=="],
            ),
            (
                &["partitions", "create", "a", "sda", "10G"],
                &["partitions", "create", "a", "sda", "--size=10G"],
            ),
            (
                &["tags", "create", "fast", "on flash"],
                &["tags", "create", "fast", "--comment=on flash"],
            ),
            (
                &["machine", "get", "a", "b c"],
                &["machine", "get", "a", "b c"],
            ),
            (
                &["machines", "list", "--state", "ready", "--memory", "8G"],
                &["machines", "list", "--status=ready", "--min-memory-mib=8G"],
            ),
            (
                &["configuration", "set", "kernel_opts", "name=x"],
                &["configuration", "set", "kernel_opts", "name=x"],
            ),
            (
                &["tags", "create", "--", "name=x"],
                &["tags", "create", "--", "name=x"],
            ),
            (
                &["machine", "set-workload-annotations", "a", "system_id=x"],
                &["machine", "set-workload-annotations", "a", "system_id=x"],
            ),
        ] {
            assert_eq!(normalize_arguments_for_test(typed), expected, "{typed:?}");
        }
    }
}
