//! `palette-maas init pools --from-deployed`: describes machines that are already deployed.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use std::path::Path;

use lifecycle_driver::pools::{AdoptOptions, adoptable_machines};
use lifecycle_driver::stored_file::Readers;
use maas_client::Machine;
use sdk_transport::text::one_line;
use sdk_transport::{Error, ErrorKind, Report};

use super::unique_name::{choose_unused_name, fetch_names_in_use};
use super::{quote_yaml, validate_document_name, write_new_file};
use crate::args::DocumentKind;
use crate::commands::adoption::adoption_driver;
use crate::invocation::{ExitReason, Invocation};

const HEADER: &str = "\
---
# Machine pools for machines that are already deployed.
# Adopt the machines BEFORE you apply this document. Otherwise `apply` deploys other machines.
# For all fields, see docs/reference/pools.md in the palette-maas repository.
schema_version: 1
";
const USER_DATA_HELP: &str = "    # If the machines were deployed with user data, add it before you adopt them. Changing it later replaces them.
    # user_data: cloud-init.yaml
";
const DISK_HELP: &str = "    # By default, an update releases these machines and deploys others, so the data on these disks is lost.
    # To preserve it, uncomment the next lines. `same_machine` redeploys each machine in place, one at a time,
    # and `keep_disks` stops MAAS from wiping the listed disks. Every machine in the pool must have those disks.
    # rolling_update: contract_first
    # same_machine: true
";
const MAX_POOL_NAME: usize = 28;

/// What the machines of one pool have in common.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Group {
    resource_pool: String,
    os: String,
    series: String,
    in_memory: bool,
}

pub(super) async fn run(
    invocation: &Invocation,
    name: Option<&str>,
    file: &Path,
    selection: &AdoptOptions,
) -> Result<(), ExitReason> {
    let servers = invocation.resolve_api_config()?;
    let existing = fetch_names_in_use(&servers, DocumentKind::Pools, name.unwrap_or("lab")).await?;
    let name = choose_unused_name(DocumentKind::Pools, name, "lab", &existing)?;

    let (machines, warnings) =
        Box::pin(adoptable_machines(&adoption_driver(&servers)?, selection)).await?;
    for warning in warnings {
        log_lines!("{}", warning.report());
    }

    let groups = group_machines(&machines);
    if groups.is_empty() {
        let error = Error::new(
            ErrorKind::NotFound,
            "none of the selected machines can be adopted",
        );
        return Err(error
            .with_hint(format!(
                "to see what holds them, run `{}`",
                command!("status", "--machines")
            ))
            .into());
    }

    let pools: Vec<_> = pool_names(&groups, selection)
        .into_iter()
        .zip(&groups)
        .collect();
    let mut text = format!("{HEADER}name: {}\n\npools:\n", quote_yaml(&name));
    text.extend(
        pools
            .iter()
            .map(|(pool, (group, machines))| render_pool(pool, group, machines, selection)),
    );
    validate_document_name(&text)?;
    write_new_file(invocation, file, &text, Readers::Usual)?;

    let file = file.display().to_string();
    let file = if file == "-" {
        log!("Save and review the document, then adopt the machines:");
        "FILE".to_owned()
    } else {
        log!("Wrote {file}. Review it, then adopt the machines:");
        file
    };
    let option = selection.ignore_agent_name.then_some("--ignore-agent-name");
    for (pool, (_, machines)) in pools {
        let words = ["pools", "adopt", &file]
            .into_iter()
            .chain(option)
            .chain(["--pool", &pool]);
        let names = machines.iter().map(|machine| machine.hostname.as_str());
        log!(
            "  {}",
            sdk_transport::Suggestion::command(words.chain(names))
        );
    }
    Ok(())
}

fn group_machines(machines: &[Machine]) -> BTreeMap<Group, Vec<&Machine>> {
    let mut groups: BTreeMap<Group, Vec<&Machine>> = BTreeMap::new();
    for machine in machines {
        if machine.osystem.is_empty() || machine.distro_series.is_empty() {
            let warning = Report::warning(
                "",
                format!(
                    "skipping {}: MAAS does not know its image",
                    machine.hostname
                ),
            );
            log_lines!(
                "{}",
                warning.with_hint(
                    "raise the `size` of a pool with that image, and adopt the machine by name"
                )
            );
            continue;
        }
        let group = Group {
            resource_pool: machine.pool.clone().unwrap_or_default().name,
            os: machine.osystem.clone(),
            series: machine.distro_series.clone(),
            in_memory: machine.ephemeral_deploy,
        };
        groups.entry(group).or_default().push(machine);
    }
    groups
}

/// Names each pool after the first tag, and after whatever tells it from the other pools.
fn pool_names(groups: &BTreeMap<Group, Vec<&Machine>>, selection: &AdoptOptions) -> Vec<String> {
    let mut names = Vec::new();
    for group in groups.keys() {
        let parts = [
            Some(selection.tags.first().map_or("workers", String::as_str)),
            groups
                .keys()
                .any(|other| other.resource_pool != group.resource_pool)
                .then_some(&*group.resource_pool),
            groups
                .keys()
                .any(|other| other.series != group.series)
                .then_some(&*group.series),
        ];

        let words = parts
            .into_iter()
            .flatten()
            .flat_map(|part| part.split(|letter: char| !letter.is_ascii_alphanumeric()));
        let mut name = words
            .filter(|word| !word.is_empty())
            .collect::<Vec<_>>()
            .join("-")
            .to_lowercase();
        if !name.starts_with(char::is_alphabetic) {
            name.insert_str(0, "pool-");
        }
        name.truncate(MAX_POOL_NAME);
        let name = name.trim_end_matches('-');

        let mut candidates = std::iter::once(name.to_owned())
            .chain((2..=groups.len()).map(|number| format!("{name}-{number}")));
        names.extend(candidates.find(|candidate| !names.contains(candidate)));
    }
    names
}

fn yaml_list<'a>(items: impl IntoIterator<Item = &'a String>) -> String {
    format!(
        "[{}]",
        items
            .into_iter()
            .map(|item| quote_yaml(item))
            .collect::<Vec<_>>()
            .join(", ")
    )
}

fn render_pool(
    name: &str,
    group: &Group,
    machines: &[&Machine],
    selection: &AdoptOptions,
) -> String {
    let mut lines: Vec<_> = machines
        .chunks(8)
        .map(|machines| {
            format!(
                "  # {}",
                one_line(
                    &machines
                        .iter()
                        .map(|machine| &*machine.hostname)
                        .collect::<Vec<_>>()
                        .join(", ")
                )
            )
        })
        .collect();

    lines.extend([
        format!("  - name: {}", quote_yaml(name)),
        format!("    size: {}", machines.len()),
        "    # Constraints. Adopted machines and their replacements must meet all of them."
            .to_owned(),
        "    machines:".to_owned(),
        format!("      resource_pool: {}", quote_yaml(&group.resource_pool)),
    ]);
    lines.extend(
        selection
            .zone
            .iter()
            .map(|zone| format!("      availability_zones: {}", yaml_list([zone]))),
    );
    lines.extend(selection.tags.first().map(|_| {
        format!(
            "      tags: {}",
            yaml_list(selection.tags.iter().collect::<BTreeSet<_>>())
        )
    }));
    lines.extend(hardware_minimums(machines));

    lines.push("    # The image that the machines run. Changing it replaces them.".to_owned());
    lines.push(format!(
        "    image: {}",
        quote_yaml(&format!("{}/{}", group.os, group.series))
    ));
    lines.extend(group.in_memory.then(|| "    in_memory: true".to_owned()));

    format!(
        "{}\n{USER_DATA_HELP}{}",
        lines.join("\n"),
        describe_data_disks(machines)
    )
}

/// Returns the constraints that the least capable machine meets, so that an update does not deploy a smaller one. A
/// machine that has not reported its hardware to MAAS is ignored.
fn hardware_minimums(machines: &[&Machine]) -> Vec<String> {
    let boot_disk_gb = |machine: &Machine| {
        let boot = machine
            .boot_disk
            .as_ref()
            .or(machine.physicalblockdevice_set.first());
        boot.map_or(0, |disk| disk.size / 1_000_000_000)
    };
    let values = |of: fn(&Machine) -> u64| {
        let values = machines.iter().map(|machine| of(machine));
        values.filter(|value| *value > 0).collect::<BTreeSet<_>>()
    };
    let fields = [
        ("min_cpu", values(|machine| machine.cpu_count.into())),
        ("min_memory_mib", values(|machine| machine.memory)),
        ("min_disk_gb", values(boot_disk_gb)),
    ];

    let mut lines = Vec::new();
    for (field, values) in fields {
        if let Some((least, most)) = values.first().zip(values.last()) {
            let range = if least == most {
                String::new()
            } else {
                format!("  # The largest machine has {most}.")
            };
            lines.push(format!("      {field}: {least}{range}"));
        }
    }

    let architectures: BTreeSet<_> = machines
        .iter()
        .map(|machine| &machine.architecture)
        .collect();
    if let [arch] = *architectures.into_iter().collect::<Vec<_>>()
        && !arch.is_empty()
    {
        lines.push(format!("      arch: {}", quote_yaml(arch)));
    }
    lines
}

/// Returns a comment that lists the disks other than the boot disks, or nothing if there are none.
fn describe_data_disks(machines: &[&Machine]) -> String {
    let mut comment = String::new();
    let mut names = BTreeSet::new();
    for machine in machines {
        let boot = machine
            .boot_disk
            .as_ref()
            .or(machine.block_devices().first());
        let disks = machine
            .physicalblockdevice_set
            .iter()
            .filter(|disk| boot.is_none_or(|boot| boot.id != disk.id));
        let disks: Vec<_> = disks
            .map(|disk| {
                names.insert(&disk.name);
                let limit = machine.check_kept_disk(disk).map_or(
                    ", cannot be kept: the OS or another storage device uses it",
                    |()| "",
                );
                format!("{} ({} GB{limit})", disk.name, disk.size / 1_000_000_000)
            })
            .collect();
        if !disks.is_empty() {
            let _ = writeln!(
                comment,
                "    #   {}: {}",
                one_line(&machine.hostname),
                one_line(&disks.join(", "))
            );
        }
    }

    if names.is_empty() {
        comment
    } else {
        format!(
            "    # Data disks:\n{comment}{DISK_HELP}    # keep_disks: {}\n",
            one_line(&yaml_list(names))
        )
    }
}
