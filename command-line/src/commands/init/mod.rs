//! `palette-maas init`: writes a starter document with values from MAAS and Palette.

mod from_deployed;
mod palette_values;
mod placement;
mod unique_name;

use std::collections::BTreeMap;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use lifecycle_driver::any::AnyDocument;
use lifecycle_driver::stored_file;
use lifecycle_driver::stored_file::Readers;
use maas_client::{BootResource, BootResourceFilter, Subnet};
use sdk_transport::{Error, Report};

use crate::args::{DocumentKind, InitArguments};
use crate::context::api_clients::ApiConfig;
use crate::invocation::{ExitReason, Invocation};
use unique_name::{choose_unused_name, fetch_names_in_use};

/// The candidates for each template placeholder, best first.
type TemplateValues = BTreeMap<&'static str, Vec<String>>;

pub(crate) async fn run(
    invocation: &Invocation,
    arguments: InitArguments,
) -> Result<(), ExitReason> {
    let (template, name, file) = match arguments.kind {
        DocumentKind::Cluster => (include_str!("cluster.yaml"), "edge-lab", "cluster.yaml"),
        DocumentKind::Gateway => (include_str!("gateway.yaml"), "maas-gateway", "gateway.yaml"),
        DocumentKind::Pools => (include_str!("pools.yaml"), "lab", "pools.yaml"),
        DocumentKind::Profile => (include_str!("profile.yaml"), "base", "profile.yaml"),
    };
    let file = arguments.write.unwrap_or_else(|| PathBuf::from(file));
    let given = arguments.name.as_deref();

    if arguments.from_deployed {
        if arguments.kind != DocumentKind::Pools {
            let error = Error::invalid_input("`--from-deployed` applies only to `init pools`");
            return Err(error
                .with_hint(format!(
                    "to export an existing cluster, use `{}`",
                    command!("describe")
                ))
                .into());
        }
        return from_deployed::run(invocation, given, &file, &arguments.filters.into_options())
            .await;
    }

    let wanted = given.unwrap_or(name);
    let known = match invocation.resolve_api_config() {
        Ok(servers) => {
            let fetched = tokio::try_join!(
                fetch_template_values(&servers, arguments.kind),
                fetch_names_in_use(&servers, arguments.kind, wanted)
            );
            fetched.unwrap_or_else(|error| {
                let warning = Report::warning(
                    "",
                    "cannot query MAAS or Palette, so the document has example values",
                );
                log_lines!(
                    "{}",
                    warning
                        .with_evidence("cause", error.message())
                        .with_hint(error.hint().unwrap_or_default())
                );
                Default::default()
            })
        }
        Err(_) => {
            let warning = Report::warning(
                "",
                "MAAS is not configured, so the document has example values",
            );
            log_lines!(
                "{}",
                warning.with_hint(format!(
                    "run `{}` first to get values from your MAAS",
                    command!("login")
                ))
            );
            Default::default()
        }
    };

    let (mut values, existing) = known;
    let name = choose_unused_name(arguments.kind, given, name, &existing)?;
    values.insert("name", vec![name]);
    values.extend(
        invocation
            .resolve_api_config()
            .iter()
            .flat_map(|config| configured_urls(config)),
    );
    let text = render_template(template, &values);
    validate_document_name(&text)?;

    write_new_file(invocation, &file, &text, Readers::Usual)?;
    if file.as_os_str() != "-" {
        log!(
            "Wrote {}. Review it, then run `{}`.",
            file.display(),
            command!("check", file.to_string_lossy())
        );
    }
    Ok(())
}

/// Rejects an invalid name before the document is written.
fn validate_document_name(text: &str) -> Result<(), Error> {
    let Err(error) = AnyDocument::parse(text, "") else {
        return Ok(());
    };
    let problems = error
        .details()
        .and_then(|details| details["problems"].as_array());
    let mut problems = problems.into_iter().flatten();
    let Some(problem) = problems.find(|problem| problem["path"] == "/name") else {
        return Ok(());
    };
    let text = |field: &str| problem[field].as_str().unwrap_or_default();
    Err(Error::invalid_input(text("message")).with_hint(text("hint")))
}

/// Writes a new file, or standard output for `-`. Fails if the file exists.
pub(crate) fn write_new_file(
    invocation: &Invocation,
    file: &Path,
    text: &str,
    readers: Readers,
) -> Result<(), ExitReason> {
    if file.as_os_str() == "-" {
        return invocation.output.print_text(text);
    }
    stored_file::create(file, text.as_bytes(), readers).map_err(|error| {
        let shown = file.display();
        let error = match error.kind() {
            ErrorKind::AlreadyExists => Error::invalid_input(format!("{shown} already exists"))
                .with_hint("remove the file, or pass another path with `--write`"),
            _ => Error::invalid_input(format!("cannot write {shown}: {error}")),
        };
        ExitReason::Failed(error)
    })
}

/// These need no request, so that a failed query leaves no example URL for later commands to contact.
fn configured_urls(servers: &ApiConfig) -> TemplateValues {
    let mut values = TemplateValues::new();
    if let Ok(maas) = servers.maas_client() {
        let url = maas.base_url().as_str().trim_end_matches("/api/2.0/");
        values.insert("maas_url", vec![url.to_owned()]);
    }
    if let Ok(palette) = servers.palette_client() {
        let url = palette.base_url().as_str().trim_end_matches('/');
        values.insert("palette_url", vec![url.to_owned()]);
    }
    values
}

async fn fetch_template_values(
    servers: &ApiConfig,
    kind: DocumentKind,
) -> Result<TemplateValues, Error> {
    if kind == DocumentKind::Profile {
        return palette_values::fetch_pack_versions(&servers.palette_client()?).await;
    }

    if kind != DocumentKind::Pools && servers.lacks_maas() {
        log!("Without MAAS, the zones, resource pools, domain and subnet are examples.");
        return palette_values::fetch_cluster_values(&servers.palette_client()?, None).await;
    }

    let maas = servers.maas_client()?;
    let images = BootResourceFilter::new();
    let (zones, pools, domains, subnets, images, keys) = tokio::try_join!(
        async { maas.zones().list().await?.complete() },
        async { maas.resource_pools().list().await?.complete() },
        async { maas.domains().list().await?.complete() },
        async { maas.subnets().list().await?.complete() },
        async { maas.boot_resources().list(&images).await?.complete() },
        async { maas.ssh_keys().list().await?.complete() },
    )?;

    let mut domains = domains;
    domains.sort_by_key(|domain| !domain.is_default);
    let mut subnets = subnets;
    subnets.sort_by_key(rank_subnet_as_template_default);
    let mut images: Vec<String> = images.iter().map(BootResource::deployed_as).collect();
    // Ubuntu release names are alphabetical, so reversing the order puts the newest first.
    images.sort_unstable_by_key(|image| (image.starts_with("ubuntu/"), image.clone()));
    images.reverse();
    images.dedup();

    let mut values = TemplateValues::from([
        ("zone", zones.into_iter().map(|zone| zone.name).collect()),
        ("pool", pools.into_iter().map(|pool| pool.name).collect()),
        (
            "domain",
            domains.into_iter().map(|domain| domain.name).collect(),
        ),
        (
            "subnet",
            subnets.into_iter().map(|subnet| subnet.cidr).collect(),
        ),
        ("image", images),
        (
            "keys",
            keys.into_iter().map(|key| key.key).take(1).collect(),
        ),
    ]);

    if kind != DocumentKind::Pools {
        placement::choose(&maas, kind, &mut values).await?;
    }
    if kind != DocumentKind::Pools && servers.has_palette_url() {
        values.extend(
            palette_values::fetch_cluster_values(
                &servers.palette_client()?,
                Some(maas.base_url().as_str()),
            )
            .await?,
        );
    }
    Ok(values)
}

/// Returns a sort key that prefers managed IPv4 subnets with a gateway, where machines usually are.
fn rank_subnet_as_template_default(subnet: &Subnet) -> (bool, bool, bool) {
    (
        subnet.cidr.contains(':'),
        !subnet.managed,
        subnet.gateway_ip.is_none(),
    )
}

/// Example values for placeholders that have no candidates.
const FALLBACK_VALUES: [(&str, &str); 15] = [
    ("os_version", "\"22.04\""),
    ("kubernetes_version", "\"1.33.4\""),
    ("network_version", "\"3.30.2\""),
    ("storage_version", "\"1.17.5\""),
    ("profile", "maas-infra"),
    ("account", "maas"),
    ("gateway", "maas-gateway"),
    ("domain", "maas"),
    ("image", "ubuntu/jammy"),
    ("subnet", "10.10.0.0/24"),
    ("pool", "default"),
    ("zone", "default"),
    ("feasible_zones", "[default]"),
    ("maas_url", "http://10.11.12.13:5240/MAAS"),
    ("palette_url", "https://api.spectrocloud.com"),
];

/// Starts a template comment that lists all candidates for a placeholder.
const LIST_MARKER: &str = "# Available: @";

/// Replaces each placeholder with its first candidate, and lists all candidates in the marked comments. Inserted text
/// is not expanded again.
fn render_template(template: &str, values: &TemplateValues) -> String {
    let lines = template.split_inclusive('\n');
    let lines = lines.filter_map(|line| match line.split_once(LIST_MARKER) {
        Some((indent, kinds)) => {
            let choices = values.get(kinds.trim_end().trim_end_matches('s'));
            let choices = choices.filter(|choices| choices.len() > 1)?;
            let listed = choices.join(", ").replace(char::is_control, " ");
            Some(format!("{indent}# Available: {listed}\n"))
        }
        None if line.contains("`palette-maas ") => Some(render_commands(line)),
        None => Some(render_template_line(line, values)),
    });
    lines.collect()
}

/// Adds the options that select the servers to the commands in a comment.
fn render_commands(line: &str) -> String {
    let parts = line
        .split('`')
        .map(|part| match part.strip_prefix("palette-maas ") {
            Some(command) => sdk_transport::Suggestion::command(command.split(' ')).to_string(),
            None => part.to_owned(),
        });
    parts.collect::<Vec<_>>().join("`")
}

fn render_template_line(line: &str, values: &TemplateValues) -> String {
    let mut parts = line.split('@');
    let mut filled = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let is_other = |character: char| !character.is_ascii_lowercase() && character != '_';
        let (kind, rest) = part.split_at(part.find(is_other).unwrap_or(part.len()));
        filled.push_str(&render_template_placeholder(kind, values));
        filled.push_str(rest);
    }
    filled
}

/// Returns the value of a placeholder as YAML.
fn render_template_placeholder(kind: &str, values: &TemplateValues) -> String {
    match (kind, values.get(kind).and_then(|choices| choices.first())) {
        ("keys", Some(key)) => format!("[{}]", quote_yaml(key)),
        ("feasible_zones", Some(_)) => {
            let zones: Vec<String> = values[kind].iter().map(|zone| quote_yaml(zone)).collect();
            format!("[{}]", zones.join(", "))
        }
        ("keys", None) => "[]".to_owned(),
        (_, Some(value)) => quote_yaml(value),
        (_, None) => {
            let example = FALLBACK_VALUES.iter().find(|(known, _)| *known == kind);
            example.map_or(kind, |(_, example)| example).to_owned()
        }
    }
}

/// Quotes a string unless YAML would read it unchanged.
fn quote_yaml(text: &str) -> String {
    let is_plain =
        |character: char| character.is_ascii_alphanumeric() || "-_./:".contains(character);
    let begins_plain = text.starts_with(|character: char| character.is_ascii_alphabetic());
    let keywords = ["true", "false", "yes", "no", "null", "on", "off", "y", "n"];
    let has_plain_syntax = text.chars().all(is_plain) && !text.ends_with(':');
    let is_ordinary_word = begins_plain && !keywords.contains(&&*text.to_ascii_lowercase());
    if has_plain_syntax && (text.contains('/') || is_ordinary_word) {
        text.to_owned()
    } else {
        serde_json::Value::from(text).to_string()
    }
}

#[cfg(test)]
mod tests {
    use lifecycle_driver::document::{
        read_checked_cluster, read_checked_gateway, read_checked_pools,
    };

    use super::*;

    #[test]
    fn rendered_templates_are_valid_with_missing_or_unusual_values() {
        let key = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAbcdefghijklmnopqrstuvwxyz0123456789ABCDEF admin@nameserver";
        let odd = TemplateValues::from([
            ("pool", vec!["true".to_owned(), "a\n- b".to_owned()]),
            ("zone", vec!["# b: \"c\"".to_owned()]),
            ("feasible_zones", vec!["a, b".to_owned(), "no".to_owned()]),
            ("keys", vec![key.to_owned()]),
            ("name", vec!["edge-lab".to_owned()]),
        ]);
        for values in [
            TemplateValues::from([("name", vec!["edge-lab".to_owned()])]),
            odd,
        ] {
            let cluster_text = render_template(include_str!("cluster.yaml"), &values);
            let (cluster, _, _) = read_checked_cluster(&cluster_text).expect(&cluster_text);
            assert_eq!(cluster.name, "edge-lab");
            let keys = values.get("keys").cloned();
            assert_eq!(cluster.ssh_keys, keys.unwrap_or_default());
            let gateway = render_template(include_str!("gateway.yaml"), &values);
            read_checked_gateway(&gateway).expect(&gateway);
            let pools = render_template(include_str!("pools.yaml"), &values);
            read_checked_pools(&pools).expect(&pools);
            assert!(!(cluster_text + &gateway + &pools).contains("Available: @"));
        }
    }
}
