//! Derives the summary and the description of an API command from its rustdoc.

use super::ApiCommand;

const MAX_SUMMARY_LENGTH: usize = 60;

/// Where a long first sentence can be cut without changing its meaning.
const CLAUSE_STARTS: [&str; 7] = [
    ", ",
    "; ",
    ": ",
    " so that ",
    " without ",
    " and return ",
    " that are used ",
];

/// Verbs that can follow another verb, as in `Reads and changes settings`.
const COORDINATED_VERBS: [&str; 8] = [
    "changes",
    "deploys",
    "finds",
    "reads",
    "releases",
    "returns",
    "synchronizes",
    "waits",
];

/// Summaries of the resources and calls whose first sentence is too long and has no clause to cut.
#[rustfmt::skip]
const SUMMARIES: &[(&str, &str)] = &[
    ("log_in", "Log in with a username and password"),
    ("boot_sources", "Manage the mirrors that MAAS imports images from"),
    ("commissioning_scripts", "Manage commissioning scripts (legacy API)"),
    ("discoveries", "Manage the hosts found by network discovery"),
    ("dns_records", "Manage DNS records such as CNAME, MX, SRV and TXT"),
    ("ip_addresses", "Reserve and release IP addresses"),
    ("machine", "Manage a single machine"),
    ("machines", "List, allocate, enlist and deploy machines"),
    ("networks", "Read subnets (legacy API)"),
    ("node_results", "Read script results (legacy API)"),
    ("package_repositories", "Manage APT package repositories"),
    ("scripts", "Manage commissioning, testing and release scripts"),
    ("devices restore_default_configuration", "Reset the device's interfaces and subnet links"),
    ("discoveries by_unknown_ip_and_mac", "List discovered hosts with an unknown IP and MAC address"),
    ("files read_by_key", "Download a file by its secret key"),
    ("interfaces set_default_gateway", "Use the gateway of an interface's subnet as the default"),
    ("machine abort", "Abort the machine's current operation"),
    ("machine describe", "Export the machine's configuration"),
    ("machine lock", "Lock the machine against release, deletion and power changes"),
    ("machine mount_special", "Mount a special filesystem, such as `tmpfs`"),
    ("machine restore_default_configuration", "Reset the machine's network and storage configuration"),
    ("machine restore_networking_configuration", "Reset the machine's network configuration"),
    ("machine restore_storage_configuration", "Reset the machine's storage configuration"),
    ("machine script_results", "List commissioning, testing and installation results"),
    ("machine unlock", "Unlock the machine"),
    ("machines clone_to", "Copy storage or network configuration to other machines"),
    ("machines ensure", "Add and commission a machine, unless it already exists"),
    ("machines is_action_in_progress", "Check whether a machine is being commissioned or deployed"),
    ("machines list_allocated", "List your Allocated machines"),
    ("machines plan_each", "Preview the changes that `apply-each` would make"),
    ("nodes is_action_in_progress", "Check whether a node is being commissioned or deployed"),
    ("rack_controllers abort", "Abort the hardware tests on a rack controller"),
    ("rack_controllers import_all_boot_images", "Start syncing boot images to all rack controllers"),
    ("rack_controllers import_boot_images", "Start syncing boot images to a rack controller"),
    ("ssh_keys import_from", "Import SSH keys from Launchpad or GitHub"),
    ("static_routes create", "Create a static route between two subnets"),
    ("cloud_account", "Manage a single MAAS cloud account"),
    ("cloud_accounts", "List, create and validate MAAS cloud accounts"),
    ("cloud_config", "Manage a cluster's MAAS settings and node pools"),
    ("cloud_accounts summaries", "List summaries of the cloud accounts for all cloud types"),
    ("cluster", "Manage a single cluster"),
    ("cluster kube_bench_report", "Get a kube-bench (CIS benchmark) report"),
    ("cluster manage_imported", "Switch a read-only imported cluster to full management"),
    ("cluster replace_rbacs", "Replace all of the cluster's Palette-managed role bindings"),
    ("cluster restore", "Restore a backup to this cluster or another cluster"),
    ("cluster set_component_upgrades", "Set whether Palette components are upgraded automatically"),
    ("cluster set_control_plane_health_check_timeout", "Set how long a control plane node can be `NotReady`"),
    ("cluster set_host_cluster", "Set whether the cluster hosts virtual clusters"),
    ("cluster set_meta_attribute", "Set the cluster's free-form meta attribute"),
    ("cluster sbom", "Download the SBOM of a container image"),
    ("cluster token_kubeconfig", "Download an admin kubeconfig that uses a token"),
    ("cluster update_packs", "Approve pending pack updates"),
    ("cluster validate_repave", "Check whether a profile change would repave nodes"),
    ("cluster variables", "List the cluster's profile variables and their values"),
    ("cluster wait_deleted", "Wait until the cluster has been deleted"),
    ("cluster_groups replace_profiles", "Replace the profiles of a group's virtual clusters"),
    ("cluster_groups update", "Replace a cluster group's host clusters and settings"),
    ("cluster_profile", "Manage a single cluster profile"),
    ("cluster_profile export", "Export the profile as a file"),
    ("cluster_profiles", "List, create, import and delete cluster profiles"),
    ("cluster_profiles validate_name", "Check whether a profile name and version are available"),
    ("clusters", "List, validate, create and import clusters"),
    ("clusters default_component_upgrades", "Get the default for automatic Palette component upgrades"),
    ("clusters set_default_component_upgrades", "Set the default for automatic Palette component upgrades"),
    ("data_sinks", "Manage the export of audit logs to AWS CloudWatch"),
    ("gateway", "Manage a single Private Cloud Gateway"),
    ("gateways", "List, register and migrate Private Cloud Gateways"),
    ("gateways migrate", "Move all clusters and cloud accounts to another gateway"),
    ("gateways pairing_code", "Get a pairing code for registering a new gateway"),
    ("node_pool", "Manage a single node pool"),
    ("packs search", "Search for packs in all registries"),
    ("projects set_remediation", "Set whether a project's unhealthy nodes are replaced"),
    ("splunk_sinks validate", "Check whether Palette can reach a Splunk endpoint"),
    ("tenant_settings automatic_role_binding", "Show whether Palette creates cluster role bindings"),
    ("tenant_settings hide_system_cluster_groups", "Set whether system cluster groups are hidden from users"),
    ("tenant_settings hides_system_cluster_groups", "Check whether system cluster groups are hidden from users"),
    ("tenant_settings set_automatic_role_binding", "Set whether role bindings are created automatically"),
    ("tenant_settings set_remediation", "Set whether the tenant's unhealthy nodes are replaced"),
];

/// Returns the imperative summary of a resource, such as `Manage fabrics`.
pub(super) fn summarize_resource(resource: &str, sentence: &str) -> String {
    summarize(resource, &to_imperative_sentence(sentence))
}

/// Returns the imperative summary of a call, and the part of `doc` that the summary does not cover.
pub(super) fn summarize_api_call(
    known: &ApiCommand,
    resource: &str,
    doc: &str,
) -> (String, String) {
    let sentence = first_sentence(doc);
    let imperative = to_imperative_sentence(sentence);
    let path = format!("{resource} {}", known.call.function);
    let summary = summarize(path.trim_start(), &imperative);
    let description = if summary == imperative {
        doc[sentence.len()..].trim_start_matches(['.', ' '])
    } else {
        doc
    };
    (summary, description.to_owned())
}

fn summarize(path: &str, sentence: &str) -> String {
    if let Some((_, summary)) = SUMMARIES.iter().find(|(name, _)| *name == path) {
        return (*summary).to_owned();
    }
    if sentence.len() <= MAX_SUMMARY_LENGTH {
        return sentence.to_owned();
    }
    let ends = CLAUSE_STARTS
        .iter()
        .filter_map(|start| sentence.find(start));
    sentence[..ends.min().unwrap_or(sentence.len())].to_owned()
}

/// Returns the first paragraph of a rustdoc comment as one line, without link targets.
pub(super) fn first_paragraph(doc: &str) -> String {
    let paragraph = doc.trim().split("\n\n").next().unwrap_or_default();
    strip_markdown_links(paragraph).replace('\n', " ")
}

/// Returns the first sentence, without its full stop.
pub(super) fn first_sentence(text: &str) -> &str {
    let mut ends = text.match_indices(". ").map(|(end, _)| end);
    let end = ends.find(|end| !text[..*end].ends_with("e.g") && !text[..*end].ends_with("i.e"));
    text[..end.unwrap_or(text.len())].trim_end_matches('.')
}

pub(super) fn strip_markdown_links(text: &str) -> String {
    let mut plain = String::new();
    let mut rest = text;
    while let Some((before, after)) = rest.split_once('[') {
        let Some((words, after)) = after.split_once(']') else {
            break;
        };
        plain.push_str(before);
        plain.push_str(words);
        rest = match after.strip_prefix('(') {
            Some(after) => after.split_once(')').map_or(after, |(_, after)| after),
            None => after,
        };
    }
    plain + rest
}

/// Turns `Marks it as broken and releases it` into `Mark it as broken and release it`.
fn to_imperative_sentence(sentence: &str) -> String {
    let mut previous = "";
    let words = sentence.split(' ').map(|word| {
        let is_verb = match std::mem::replace(&mut previous, word) {
            "" => true,
            "and" => COORDINATED_VERBS.contains(&word),
            _ => false,
        };
        if is_verb {
            to_imperative_verb(word)
        } else {
            word.to_owned()
        }
    });
    words.collect::<Vec<_>>().join(" ")
}

/// Turns `Attaches` into `Attach`. A word that is not a third-person verb is returned unchanged.
fn to_imperative_verb(word: &str) -> String {
    if let Some(stem) = word.strip_suffix("ies") {
        return format!("{stem}y");
    }
    let ends_in_es = ["ches", "shes", "sses", "xes"]
        .iter()
        .any(|end| word.ends_with(end));
    let suffix = if ends_in_es { "es" } else { "s" };
    word.strip_suffix(suffix).unwrap_or(word).to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::api::group_api_calls_by_resource;

    #[test]
    fn doc_sentences_become_imperative_summaries() {
        for (sentence, expected) in [
            ("Releases machines", "Release machines"),
            ("Queries the BMC", "Query the BMC"),
            ("Attaches a profile", "Attach a profile"),
            (
                "Marks it as broken and releases it",
                "Mark it as broken and release it",
            ),
            ("Lists disks and partitions", "List disks and partitions"),
        ] {
            assert_eq!(to_imperative_sentence(sentence), expected);
        }
    }

    #[test]
    fn long_sentences_are_cut_at_their_first_clause() {
        let sentence = "Get the power parameters of several machines, including passwords";
        assert_eq!(
            summarize("", sentence),
            "Get the power parameters of several machines"
        );
    }

    #[test]
    fn every_listed_summary_belongs_to_a_command() {
        let clients = [
            group_api_calls_by_resource::<maas_client::Client>(),
            group_api_calls_by_resource::<palette_client::Client>(),
        ];
        for (path, _) in SUMMARIES {
            let (resource, call) = path.split_once(' ').unwrap_or(("", *path));
            let exists = clients.iter().any(|all| {
                all.contains_key(path)
                    || all
                        .get(resource)
                        .is_some_and(|calls| calls.contains_key(call))
            });
            assert!(exists, "{path}");
        }
    }

    #[test]
    fn markdown_links_are_replaced_by_their_text() {
        let text = "See [`Key`](crate::Key), [Error] and [here](x).";
        assert_eq!(strip_markdown_links(text), "See `Key`, Error and here.");
    }
}
