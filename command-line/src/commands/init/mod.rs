//! Documents to begin with, filled with what the servers have.

mod unique_name;

use std::collections::BTreeMap;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use lifecycle_driver::any::AnyDocument;
use lifecycle_driver::stored_file;
use maas_client::{BootResource, BootResourceFilter, Subnet};
use palette_client::{CloudAccountFilter, ClusterProfileFilter};
use sdk_transport::Error;

use crate::args::{InitArguments, Kind};
use crate::context::servers::Servers;
use crate::session::{Session, Stop};
use unique_name::{choose, taken};

/// What there is of each kind, the best first.
type Offers = BTreeMap<&'static str, Vec<String>>;

pub(crate) async fn run(session: &Session, arguments: InitArguments) -> Result<(), Stop> {
    let (template, name, file) = match arguments.kind {
        Kind::Cluster => (include_str!("cluster.yaml"), "edge-lab", "cluster.yaml"),
        Kind::Gateway => (include_str!("gateway.yaml"), "maas-gateway", "gateway.yaml"),
        Kind::Pools => (include_str!("pools.yaml"), "lab", "pools.yaml"),
    };
    let file = arguments.write.unwrap_or_else(|| PathBuf::from(file));
    let given = arguments.name.as_deref();
    let wanted = given.unwrap_or(name);
    let known = match session.servers() {
        Ok(servers) => {
            let asked = tokio::try_join!(
                offers(&servers, arguments.kind),
                taken(&servers, arguments.kind, wanted)
            );
            asked.unwrap_or_else(|error| {
                say!("The servers were not asked what they have: {error}");
                Default::default()
            })
        }
        Err(_) => {
            say!(
                "No servers are known, so that the document has examples in it. `palette-maas login` changes that."
            );
            Default::default()
        }
    };
    let (mut offers, taken) = known;
    let name = choose(arguments.kind, given, name, &taken)?;
    offers.insert("name", vec![name]);
    let text = filled(template, &offers);
    check_name(&text)?;
    save(session, &file, &text)?;
    if file.as_os_str() != "-" {
        say!("Wrote {0}. Next: palette-maas check {0}", file.display());
    }
    Ok(())
}

/// Refuses a name that nothing can have, before a document with it is there.
fn check_name(text: &str) -> Result<(), Error> {
    let Err(error) = AnyDocument::parse(text, "") else {
        return Ok(());
    };
    let problems = error.details().and_then(|it| it["problems"].as_array());
    let mut problems = problems.into_iter().flatten();
    let Some(problem) = problems.find(|problem| problem["path"] == "/name") else {
        return Ok(());
    };
    let text = |field: &str| problem[field].as_str().unwrap_or_default();
    Err(Error::invalid_input(text("message")).with_hint(text("hint")))
}

/// Writes a new file; what is there already stays.
pub(crate) fn save(session: &Session, file: &Path, text: &str) -> Result<(), Stop> {
    if file.as_os_str() == "-" {
        return session.output.text(text);
    }
    stored_file::create(file, text.as_bytes()).map_err(|error| {
        let shown = file.display();
        let error = match error.kind() {
            ErrorKind::AlreadyExists => Error::invalid_input(format!("{shown} exists already"))
                .with_hint("name another file with --write, or remove this one"),
            _ => Error::invalid_input(format!("cannot write {shown}: {error}")),
        };
        Stop::Failed(error)
    })
}

async fn offers(servers: &Servers, kind: Kind) -> Result<Offers, Error> {
    let maas = servers.maas()?;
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
    subnets.sort_by_key(rank);
    let mut images: Vec<String> = images.iter().map(BootResource::deployed_as).collect();
    // Releases of Ubuntu follow the alphabet: the newest comes first.
    images.sort_by_key(|image| (image.starts_with("ubuntu/"), image.clone()));
    images.reverse();
    images.dedup();
    let mut offers = Offers::from([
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
        (
            "maas_url",
            vec![
                maas.base_url()
                    .as_str()
                    .trim_end_matches("/api/2.0/")
                    .to_owned(),
            ],
        ),
    ]);
    if kind != Kind::Pools && servers.has_palette() {
        let palette = servers.palette()?;
        let filter = ClusterProfileFilter::new().clouds(["maas".to_owned()]);
        let tenant = palette.tenant();
        let (profiles, accounts, gateways) = tokio::try_join!(
            async {
                palette
                    .cluster_profiles()
                    .list(&filter)
                    .collect_all()
                    .await?
                    .complete()
            },
            async {
                palette
                    .cloud_accounts()
                    .list(&CloudAccountFilter::default())
                    .collect_all()
                    .await?
                    .complete()
            },
            async { tenant.gateways().list().await?.complete() },
        )?;
        let names = profiles.into_iter().map(|profile| profile.metadata.name);
        let mut names: Vec<String> = names.collect();
        names.dedup();
        offers.insert("profile", names);
        let names = accounts.into_iter().map(|account| account.metadata.name);
        offers.insert("account", names.collect());
        let names = gateways.into_iter().map(|gateway| gateway.metadata.name);
        offers.insert("gateway", names.collect());
        offers.insert(
            "palette_url",
            vec![palette.base_url().as_str().trim_end_matches('/').to_owned()],
        );
    }
    Ok(offers)
}

/// Machines are mostly in managed IPv4 subnets with a router.
fn rank(subnet: &Subnet) -> (bool, bool, bool) {
    (
        subnet.cidr.contains(':'),
        !subnet.managed,
        subnet.gateway_ip.is_none(),
    )
}

/// What stands in a document where the servers say nothing.
const EXAMPLES: [(&str, &str); 10] = [
    ("profile", "maas-infra"),
    ("account", "maas"),
    ("gateway", "maas-gateway"),
    ("domain", "maas"),
    ("image", "ubuntu/jammy"),
    ("subnet", "10.10.0.0/24"),
    ("pool", "default"),
    ("zone", "default"),
    ("maas_url", "http://10.11.12.13:5240/MAAS"),
    ("palette_url", "https://api.spectrocloud.com"),
];

/// Begins a comment that lists what there is of a kind.
const LIST: &str = "# There are: @";

/// Puts the first of each kind in its place, and all of them into the comment beside it. What is put in is not looked at again.
fn filled(template: &str, offers: &Offers) -> String {
    let lines = template.split_inclusive('\n');
    let lines = lines.filter_map(|line| match line.split_once(LIST) {
        Some((indent, kinds)) => {
            let offered = offers.get(kinds.trim_end().trim_end_matches('s'));
            let offered = offered.filter(|offered| offered.len() > 1)?;
            let listed = offered.join(", ").replace(char::is_control, " ");
            Some(format!("{indent}# There are: {listed}\n"))
        }
        None => Some(filled_line(line, offers)),
    });
    lines.collect()
}

fn filled_line(line: &str, offers: &Offers) -> String {
    let mut parts = line.split('@');
    let mut filled = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let is_other = |letter: char| !letter.is_ascii_lowercase() && letter != '_';
        let (kind, rest) = part.split_at(part.find(is_other).unwrap_or(part.len()));
        filled.push_str(&value(kind, offers));
        filled.push_str(rest);
    }
    filled
}

/// What a document says of a kind, as YAML.
fn value(kind: &str, offers: &Offers) -> String {
    match (kind, offers.get(kind).and_then(|offered| offered.first())) {
        ("keys", Some(key)) => format!("[{}]", quoted(key)),
        ("keys", None) => "[]".to_owned(),
        (_, Some(value)) => quoted(value),
        (_, None) => {
            let example = EXAMPLES.iter().find(|(known, _)| *known == kind);
            example.map_or(kind, |(_, example)| example).to_owned()
        }
    }
}

/// A name as YAML, in quotes where it would be something else without.
fn quoted(text: &str) -> String {
    let is_plain = |letter: char| letter.is_ascii_alphanumeric() || "-_./:".contains(letter);
    let begins_plain = text.starts_with(|letter: char| letter.is_ascii_alphabetic());
    let is_word = ["true", "false", "yes", "no", "null", "on", "off", "y", "n"];
    if text.contains('/') && text.chars().all(is_plain) && !text.ends_with(':')
        || begins_plain
            && text.chars().all(is_plain)
            && !text.ends_with(':')
            && !is_word.contains(&&*text.to_ascii_lowercase())
    {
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
    fn documents_can_be_read_whatever_the_servers_have() {
        let key = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAbcdefghijklmnopqrstuvwxyz0123456789ABCDEF admin@nameserver";
        let odd = Offers::from([
            ("pool", vec!["true".to_owned(), "a\n- b".to_owned()]),
            ("zone", vec!["# b: \"c\"".to_owned()]),
            ("keys", vec![key.to_owned()]),
            ("name", vec!["edge-lab".to_owned()]),
        ]);
        for offers in [Offers::from([("name", vec!["edge-lab".to_owned()])]), odd] {
            let cluster_text = filled(include_str!("cluster.yaml"), &offers);
            let (cluster, _, _) = read_checked_cluster(&cluster_text).expect(&cluster_text);
            assert_eq!(cluster.name, "edge-lab");
            let keys = offers.get("keys").cloned();
            assert_eq!(cluster.ssh_keys, keys.unwrap_or_default());
            let gateway = filled(include_str!("gateway.yaml"), &offers);
            read_checked_gateway(&gateway).expect(&gateway);
            let pools = filled(include_str!("pools.yaml"), &offers);
            read_checked_pools(&pools).expect(&pools);
            assert!(!(cluster_text + &gateway + &pools).contains("There are: @"));
        }
    }
}
