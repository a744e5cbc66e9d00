//! Machine settings: hostname, domain, zone, resource pool, tags, power and kernel options.

use std::collections::{BTreeMap, BTreeSet};

use ring::digest::{SHA256, digest};
use sdk_transport::{Error, Patch, Suggestion, message};

use super::{
    MachineDescription,
    seen::Component,
    step::{Action, Difference, Step},
};
use crate::{
    Client, Machine, MachineFilter, MachineUpdate, PowerParameters, upload::digest_to_hex,
};

/// The prefix of tags that hold kernel options.
pub(super) const KERNEL_TAG_PREFIX: &str = "kernel-options-";

/// Derives a tag name from kernel options, so that equal options share a tag.
fn kernel_options_tag_name(options: &str) -> String {
    let hash = digest_to_hex(&digest(&SHA256, options.as_bytes()));
    format!("{KERNEL_TAG_PREFIX}{}", &hash[..16])
}

/// Returns the settings that a machine update must change, as (name, current value, desired value).
fn changed_settings(
    machine: &Machine,
    wanted: &MachineDescription,
) -> Vec<(&'static str, String, String)> {
    let domain = machine.domain.as_ref().map(|domain| domain.name.clone());
    let zone = machine.zone.as_ref().map(|zone| zone.name.clone());
    let pool = machine.pool.as_ref().map(|pool| pool.name.clone());

    // The hostname may include a domain.
    let full = wanted
        .hostname
        .as_deref()
        .and_then(|name| name.split_once('.'));
    let hostname = full.map(|(name, _)| name.to_owned());
    let hostname = hostname.or_else(|| wanted.hostname.clone());
    let own_domain = full.map(|(_, domain)| domain.to_owned());
    let wanted_domain = wanted.domain.clone().or(own_domain);

    [
        ("hostname", Some(machine.hostname.clone()), &hostname),
        ("domain", domain, &wanted_domain),
        (
            "description",
            Some(machine.description.clone()),
            &wanted.description,
        ),
        ("zone", zone, &wanted.zone),
        ("pool", pool, &wanted.pool),
        (
            "power_type",
            Some(machine.power_type.clone()),
            &wanted.power_type,
        ),
        (
            "min_hwe_kernel",
            machine.min_hwe_kernel.clone(),
            &wanted.min_hwe_kernel,
        ),
    ]
    .into_iter()
    .filter_map(|(name, actual, should)| Some((name, actual.unwrap_or_default(), should.clone()?)))
    .filter(|(_, actual, should)| actual != should)
    .collect()
}

/// The objects in the region that a description can refer to.
#[derive(Clone, Debug, Default)]
pub(super) struct RegionObjects {
    zones: Option<Vec<String>>,
    pools: Option<Vec<String>>,
    domains: Option<Vec<String>>,
    /// Whether another machine has the desired hostname.
    hostname_is_taken: bool,
    /// All tags, and whether each is automatic (has a definition).
    tags: BTreeMap<String, bool>,
    /// The current power parameters. Read only if the description sets them.
    power: Option<PowerParameters>,
}

impl RegionObjects {
    /// Reads the region objects that are needed to validate the requested changes.
    pub(super) async fn read(
        client: &Client,
        machine: &Machine,
        wanted: &MachineDescription,
    ) -> Result<Self, Error> {
        let mut region = Self::default();
        for (name, _, should) in changed_settings(machine, wanted) {
            match name {
                "zone" => {
                    let zones = client.zones().list().await?.complete()?;
                    region.zones = Some(zones.into_iter().map(|zone| zone.name).collect());
                }
                "pool" => {
                    let pools = client.resource_pools().list().await?.complete()?;
                    region.pools = Some(pools.into_iter().map(|pool| pool.name).collect());
                }
                "domain" => {
                    let domains = client.domains().list().await?.complete()?;
                    region.domains = Some(domains.into_iter().map(|domain| domain.name).collect());
                }
                "hostname" => {
                    let filter = MachineFilter::new().hostname(should);
                    let found = client.machines().list(&filter).await?;
                    region.hostname_is_taken = !found.is_empty();
                }
                _ => {}
            }
        }

        let affects_tags =
            wanted.tags.is_some() || wanted.kernel_opts.is_some() || !wanted.remove_tags.is_empty();
        if affects_tags {
            let tags = client.tags().list().await?.complete()?;
            let tags = tags
                .into_iter()
                .map(|tag| (tag.name, !tag.definition.is_empty()));
            region.tags = tags.collect();
        }

        if wanted.power_parameters.is_some() {
            let handle = client.machine(&machine.system_id);
            region.power = Some(handle.power_parameters().await?);
        }
        Ok(region)
    }

    /// The current power parameters.
    pub(super) fn current_power_parameters(&self) -> Option<&PowerParameters> {
        self.power.as_ref()
    }

    /// Rejects a name that MAAS would reject.
    fn validate_setting(&self, name: &str, should: &str) -> Result<(), Error> {
        let known = match name {
            "zone" => &self.zones,
            "pool" => &self.pools,
            "domain" => &self.domains,
            "hostname" if self.hostname_is_taken => {
                return Err(Error::invalid_input(format!(
                    "`hostname`: another machine is already named {should}"
                )));
            }
            "hostname" => return check_hostname(should),
            _ => &None,
        };
        match known {
            Some(known) if !known.iter().any(|known| known == should) => Err(Error::invalid_input(
                format!("`{name}`: \"{should}\" not found"),
            )
            .with_hint(format!("use one of: {}", known.join(", ")))),
            _ => Ok(()),
        }
    }
}

fn check_hostname(name: &str) -> Result<(), Error> {
    let label = name.split('.').next().unwrap_or_default();
    let is_fine = |letter: char| letter.is_ascii_alphanumeric() || letter == '-';
    let is_dns_label = (1..=63).contains(&label.len())
        && label.chars().all(is_fine)
        && !label.starts_with('-')
        && !label.ends_with('-');
    if is_dns_label {
        return Ok(());
    }
    Err(
        Error::invalid_input(format!("`hostname`: \"{name}\" is not a valid hostname")).with_hint(
            "use at most 63 letters, digits and hyphens, with no hyphen at the start or end",
        ),
    )
}

/// Returns the desired tags of a machine.
fn desired_tags(
    region: &RegionObjects,
    machine: &Machine,
    wanted: &MachineDescription,
) -> Result<BTreeSet<String>, Error> {
    let mut tags: BTreeSet<String> = machine.tag_names.iter().cloned().collect();
    let given = wanted.tags.as_deref().unwrap_or_default();
    if let Some(tag) = given.iter().find(|tag| wanted.remove_tags.contains(tag)) {
        return Err(Error::invalid_input(message![
            "`tags` and ",
            Suggestion::argument("remove_tags"),
            format!(" both contain \"{tag}\"")
        ]));
    }

    let is_kernel = |tag: &String| tag.starts_with(KERNEL_TAG_PREFIX);
    // MAAS reapplies automatic tags, which have a definition.
    let is_automatic = |tag: &String| region.tags.get(tag).copied().unwrap_or_default();
    if wanted.only && wanted.tags.is_some() {
        let names_kernel = given.iter().any(is_kernel);
        tags.retain(|tag| is_kernel(tag) && !names_kernel || is_automatic(tag));
    }
    tags.retain(|tag| !wanted.remove_tags.contains(tag));

    if let Some(options) = wanted.kernel_opts.as_deref() {
        tags.retain(|tag| !is_kernel(tag));
        if !options.is_empty() {
            tags.insert(kernel_options_tag_name(options));
        }
    }
    tags.extend(given.iter().cloned());

    let is_fine = |letter: char| letter.is_ascii_alphanumeric() || "_-".contains(letter);
    let odd = |tag: &&String| tag.is_empty() || !tag.chars().all(is_fine);
    if let Some(tag) = given
        .iter()
        .find(odd)
        .filter(|tag| !region.tags.contains_key(*tag))
    {
        return Err(
            Error::invalid_input(format!("`tags`: \"{tag}\" is not a valid tag name"))
                .with_hint("use only letters, digits, `_` and `-`"),
        );
    }
    Ok(tags)
}

/// Whether the machine already has the requested power parameters.
fn power_parameters_match(region: &RegionObjects, wanted: &MachineDescription) -> bool {
    let Some(wanted) = &wanted.power_parameters else {
        return true;
    };
    let actual = region.power.as_ref().map(PowerParameters::expose_all);
    let has =
        |(name, value): (&String, _)| actual.and_then(|actual| actual.get(name)) == Some(value);
    wanted.expose_all().iter().all(has)
}

/// Plans one step for all changed settings. MAAS applies them atomically.
pub(super) fn plan_setting_steps(
    region: &RegionObjects,
    machine: &Machine,
    wanted: &MachineDescription,
) -> Result<Vec<Step>, Error> {
    let mut steps = Vec::new();
    let mut differences = Vec::new();
    let mut update = MachineUpdate::new();
    for (name, actual, should) in changed_settings(machine, wanted) {
        region.validate_setting(name, &should)?;
        differences.push(Difference::new(name, Some(actual), Some(should.clone())));
        match name {
            "hostname" => update.hostname = Some(should),
            "domain" => update.domain = Some(should),
            "zone" => update.zone = Some(should),
            "pool" => update.pool = Some(should),
            "power_type" => update.power_type = Some(should),
            "description" => update.description = Patch::Set(should),
            _ => update.min_hwe_kernel = Patch::Set(should),
        }
    }

    let has_type = update.power_type.is_none();
    if !power_parameters_match(region, wanted) {
        let power_type = wanted.power_type.as_ref().unwrap_or(&machine.power_type);
        update.power_type = Some(power_type.clone());
        update.power_parameters.clone_from(&wanted.power_parameters);
        differences.push(Difference::new(
            "power_parameters",
            Some("current values".to_owned()),
            Some("new values".to_owned()),
        ));
    } else if !has_type {
        // A new power type needs all of its parameters.
        update.power_parameters.clone_from(&wanted.power_parameters);
    }

    if !differences.is_empty() {
        let names: Vec<_> = differences
            .iter()
            .map(|difference| difference.name.clone())
            .collect();
        steps.push(Step {
            what: format!("set {}", names.join(", ")),
            action: Action::Update(Box::new(update)),
            differences,
        });
    }
    Ok(steps)
}

/// Plans the steps that create, add and remove tags.
pub(super) fn plan_tag_steps(
    region: &RegionObjects,
    machine: &Machine,
    wanted: &MachineDescription,
) -> Result<Vec<Step>, Error> {
    let mut steps = Vec::new();
    let has: BTreeSet<String> = machine.tag_names.iter().cloned().collect();
    let tags = desired_tags(region, machine, wanted)?;

    let shown = |tags: &BTreeSet<String>| Some(tags.iter().cloned().collect::<Vec<_>>().join(", "));
    let mut push = |what: String, action| {
        steps.push(Step {
            what,
            action,
            differences: vec![Difference::new("tags", shown(&has), shown(&tags))],
        });
    };

    for tag in tags.difference(&has) {
        if !region.tags.contains_key(tag) {
            let kernel_opts = if tag.starts_with(KERNEL_TAG_PREFIX) {
                wanted.kernel_opts.clone()
            } else {
                wanted.tag_kernel_opts.get(tag).cloned()
            };
            let name = tag.clone();
            push(
                format!("create tag {tag}"),
                Action::CreateTag { name, kernel_opts },
            );
        }
        push(format!("add tag {tag}"), Action::AddTag(tag.clone()));
    }

    for tag in has.difference(&tags) {
        push(format!("remove tag {tag}"), Action::RemoveTag(tag.clone()));
    }
    Ok(steps)
}

/// Removes the settings that other processes have changed from a description, so that they are kept.
pub(super) fn preserve_external_changes(
    wanted: &mut MachineDescription,
    now: &Machine,
    external_changes: &BTreeSet<Component>,
) {
    for component in external_changes {
        match component {
            Component::Setting("hostname") => wanted.hostname = None,
            Component::Setting("domain") => wanted.domain = None,
            Component::Setting("description") => wanted.description = None,
            Component::Setting("zone") => wanted.zone = None,
            Component::Setting("pool") => wanted.pool = None,
            Component::Setting("min_hwe_kernel") => wanted.min_hwe_kernel = None,
            Component::Setting("power_type") => {
                wanted.power_type = None;
                wanted.power_parameters = None;
            }
            Component::Tag(tag) => {
                let tags = wanted.tags.get_or_insert_default();
                tags.retain(|known| known != tag);
                if now.tag_names.contains(tag) {
                    tags.push(tag.clone());
                }
                if tag.starts_with(KERNEL_TAG_PREFIX) {
                    wanted.kernel_opts = None;
                }
            }
            _ => {}
        }
    }
}

pub(super) fn describe_settings(machine: &Machine) -> MachineDescription {
    let filled = |text: &String| Some(text.clone()).filter(|text| !text.is_empty());
    MachineDescription {
        hostname: Some(machine.hostname.clone()),
        domain: machine.domain.as_ref().map(|domain| domain.name.clone()),
        description: filled(&machine.description),
        zone: machine.zone.as_ref().map(|zone| zone.name.clone()),
        pool: machine.pool.as_ref().map(|pool| pool.name.clone()),
        tags: Some(machine.tag_names.clone()),
        power_type: filled(&machine.power_type),
        min_hwe_kernel: machine.min_hwe_kernel.as_ref().and_then(filled),
        only: true,
        ..MachineDescription::default()
    }
}
