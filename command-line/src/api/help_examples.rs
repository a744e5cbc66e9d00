//! Builds the examples at the end of the help pages of API commands.

use sdk_transport::definition::Type;

use super::help_arguments::example_value;
use super::{ApiCommand, can_read_options_from_file, list_api_call_arguments};

/// The rest of the example for calls that need, or are typically used with, particular options.
#[rustfmt::skip]
const EXAMPLE_OPTIONS: &[(&str, &str)] = &[
    ("Bcaches.create", "--cache-set 1 --backing-device sdb --cache-mode writeback"),
    ("BlockDevices.create", "--id-path /dev/disk/by-id/wwn-0x5000c500a1b2c3d4"),
    ("BootResources.create", "-f image.yaml"),
    ("BootSourceSelections.create", "--os ubuntu --release noble --arches amd64"),
    ("BootSources.create", "--keyring-filename /usr/share/keyrings/ubuntu-cloudimage-keyring.gpg"),
    ("CacheSets.create", "--cache-device sdb"),
    ("ClusterHandle.update_node_pool", "--update-strategy contract_first"),
    ("Discoveries.clear", "--all"),
    ("Discoveries.scan", "--cidr 10.20.0.0/24"),
    ("DnsResources.create", "--ip-addresses 10.20.0.15"),
    ("Fabrics.create", "--name lab"),
    ("Interfaces.create_bond", "eth1"),
    ("Interfaces.link_subnet", "--subnet 10.20.0.0/24"),
    ("IpAddresses.reserve", "--subnet 10.20.0.0/24"),
    ("MachineHandle.apply", "-f machine.yaml"),
    ("MachineHandle.deploy", "--distro-series jammy"),
    ("MachineHandle.plan", "-f machine.yaml"),
    ("Machines.add_chassis", "--accept-all"),
    ("Machines.allocate", "--min-cpu 4 --min-memory-mib 8192"),
    ("Machines.apply_each", "--tags gpu"),
    ("Machines.clone_to", "--storage"),
    ("Machines.create", "--power-type manual"),
    ("Machines.ensure", "-f machine.yaml"),
    ("Machines.list", "--status ready"),
    ("Machines.plan_each", "--tags gpu"),
    ("Partitions.create", "--size 100G"),
    ("Raids.create", "--block-devices sdb,sdc"),
    ("Tags.update_nodes", "--add node01"),
    ("VmHosts.compose", "--cores 4 --memory-mib 8192"),
    ("VmfsDatastores.create", "--block-devices sdb"),
    ("VolumeGroups.create", "--block-devices sdb"),
];

/// Returns the examples for `maas` or `palette`.
pub(super) fn for_client(client: &str) -> String {
    let calls = match client {
        "maas" => [
            "machines list --status ready",
            "machine get node01 -o yaml",
            "machine deploy node01 --distro-series jammy",
        ],
        _ => [
            "clusters list",
            "cluster get edge-lab -o yaml",
            "cluster admin-kubeconfig edge-lab",
        ],
    };
    format_examples(calls.map(|call| format!("palette-maas {client} {call}")))
}

/// Returns the examples for a resource: its most common calls, or else its first call.
pub(super) fn for_resource(client: &str, resource: &str, calls: &[&ApiCommand]) -> String {
    let find = |name: &str| calls.iter().find(|known| known.call.function == name);
    let mut common: Vec<_> = ["list", "get", "create"]
        .into_iter()
        .filter_map(find)
        .collect();
    if common.is_empty() {
        common.extend(calls.first());
    }
    format_examples(
        common
            .iter()
            .map(|known| command_line(client, resource, known)),
    )
}

/// Returns the example for one call.
pub(super) fn for_call(client: &str, resource: &str, known: &ApiCommand) -> String {
    format_examples([command_line(client, resource, known)])
}

fn format_examples(lines: impl IntoIterator<Item = String>) -> String {
    let lines = lines.into_iter();
    lines.fold("Examples:".to_owned(), |text, line| {
        format!("{text}\n  {line}")
    })
}

/// Returns a command line with all required arguments and the typical options.
fn command_line(client: &str, resource: &str, known: &ApiCommand) -> String {
    let names = ["palette-maas", client, resource, known.call.function];
    let mut words: Vec<String> = names.map(|name| name.replace('_', "-")).into();
    for (field, is_positional) in list_api_call_arguments(known) {
        let is_plain = known
            .call
            .arguments
            .iter()
            .any(|plain| std::ptr::eq(plain, field));
        let is_required = is_plain && !field.kind.required().1 && !matches!(field.kind, Type::Wait);
        if is_positional {
            words.push(example_value(known, field));
        } else if is_required {
            let name = field.name.replace('_', "-");
            let value = example_value(known, field);
            words.push(format!("--{name}={value}"));
        }
    }
    words.push(example_options(client, known).to_owned());
    words.retain(|word| !word.is_empty());
    words.join(" ")
}

fn example_options(client: &str, known: &ApiCommand) -> &'static str {
    let function = known.call.function;
    let call = format!("{}.{function}", known.class);
    if let Some((_, options)) = EXAMPLE_OPTIONS.iter().find(|(name, _)| *name == call) {
        return options;
    }
    if !can_read_options_from_file(known) {
        return "";
    }
    let has_option = |name: &str| known.call.fields().any(|field| field.name == name);
    let verb = function.split('_').next().unwrap_or_default();
    match (client, verb) {
        ("maas", "update") if has_option("description") => {
            "--description 'Managed by the infra team'"
        }
        ("maas", "update") if has_option("comment") => "--comment 'Managed by the infra team'",
        ("maas", "update") => "-f changes.yaml",
        ("maas", _) | (_, "apply" | "delete" | "events" | "logs" | "request") => "",
        // Palette's options are nested objects, which are easier to write in a file.
        _ => "-f options.yaml",
    }
}

#[cfg(test)]
mod tests {
    use std::ffi::OsString;

    use sdk_transport::definition::Api;

    use super::*;
    use crate::api::normalize_args::normalize_api_arguments;
    use crate::api::{build_api_command_tree, group_api_calls_by_resource};

    fn find_invalid_examples<A: Api>(client: &'static str) -> Vec<String> {
        let mut parser = build_api_command_tree::<A>(client);
        let mut lines: Vec<String> = for_client(client)
            .lines()
            .skip(1)
            .map(str::to_owned)
            .collect();
        for (resource, calls) in group_api_calls_by_resource::<A>() {
            lines.extend(
                calls
                    .values()
                    .map(|known| command_line(client, resource, known)),
            );
        }

        let known = group_api_calls_by_resource::<A>();
        let errors = lines.iter().filter_map(|line| {
            let parts = line.split('\'').enumerate();
            let words = parts.flat_map(|(index, part)| match index % 2 {
                0 => part.split_whitespace().collect(),
                _ => vec![part],
            });
            let words = words.skip(2).map(OsString::from).collect();
            let words = match normalize_api_arguments(words, &known) {
                Ok(words) => std::iter::once(OsString::from(client)).chain(words),
                Err(error) => return Some(format!("{line}: {}", error.message)),
            };
            let error = parser.try_get_matches_from_mut(words).err()?;
            Some(format!("{line}: {error}"))
        });
        errors.collect()
    }

    #[test]
    fn every_example_is_a_valid_command_line() {
        let mut invalid = find_invalid_examples::<maas_client::Client>("maas");
        invalid.extend(find_invalid_examples::<palette_client::Client>("palette"));
        assert!(invalid.is_empty(), "{invalid:#?}");
    }

    #[test]
    fn every_listed_example_belongs_to_a_call() {
        for (call, _) in EXAMPLE_OPTIONS {
            let in_maas = sdk_transport::definition::find::<maas_client::Client>(call);
            let in_palette = sdk_transport::definition::find::<palette_client::Client>(call);
            assert!(in_maas.is_ok() || in_palette.is_ok(), "{call}");
        }
    }
}
