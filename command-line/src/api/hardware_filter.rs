//! Client-side filters that MAAS does not offer: machines by serial number, IP address or BMC address, and machines and
//! images by age.

use std::collections::BTreeMap;
use std::net::IpAddr;

use clap::{Arg, ArgMatches};
use futures_util::{StreamExt, TryStreamExt, stream};
use jiff::{SignedDuration, Timestamp};
use maas_client::{
    BootResourceFilter, Client, HardwareInfo, MachineFilter, NodeStatus, ResultType,
    ScriptResultFilter,
};
use sdk_transport::definition::Definition;
use sdk_transport::{Error, ErrorKind};
use serde::Deserialize;
use serde_json::{Map, Value, json};

use crate::api::argument_values::parse_duration;

const MAX_CONCURRENT_REQUESTS: usize = 8;

const LIST_MACHINES: &str = "Machines.list";
const LIST_IMAGES: &str = "BootResources.list";

/// The values of `--serial`, `--ip`, `--bmc` and `--older-than`.
#[derive(Debug, Default)]
pub(super) struct HardwareFilter {
    serial: Option<String>,
    ip: Option<String>,
    bmc: Option<String>,
    older_than: Option<SignedDuration>,
}

/// Restricts a list to `rows`, which are indexed by the field `key`. A non-null value is added as the field `column`.
pub(crate) struct RowFilter {
    pub(crate) key: &'static str,
    pub(crate) column: &'static str,
    pub(crate) rows: BTreeMap<String, Value>,
}

/// Returns the client-side filter options of a call.
pub(super) fn build_client_side_filter_args(class: &str, call: &Definition) -> Vec<Arg> {
    let option = |name: &'static str, value: &'static str, help: &'static str| {
        Arg::new(name).long(name).value_name(value).help(help)
    };
    let age = |help| {
        let parse = |text: &str| {
            parse_duration(text).ok_or("expected a duration such as `12h`, `30d` or `6w`")
        };
        option("older-than", "TIME", help).value_parser(parse)
    };

    match &*format!("{class}.{}", call.function) {
        LIST_MACHINES => vec![
            option(
                "serial",
                "NUMBER",
                "Only machines with this system, mainboard or chassis serial number",
            )
            .alias("serial-number"),
            option("ip", "ADDRESS", "Only machines with this IP address"),
            option("bmc", "ADDRESS", "Only machines with this BMC address").aliases([
                "bmc-address",
                "power-address",
                "ipmi",
            ]),
            age("Only machines that were deployed more than TIME ago, such as `30d`")
                .aliases(["deployed-before", "installed-before"]),
        ],
        LIST_IMAGES => vec![age(
            "Only images whose newest version is older than TIME, such as `30d`",
        )],
        _ => Vec::new(),
    }
}

impl HardwareFilter {
    /// Returns the extra column to show with `--older-than`.
    pub(super) fn age_column_if_filtering_by_age(&self, call: &str) -> Option<&'static str> {
        self.older_than?;
        Some(match call {
            LIST_IMAGES => "VERSION:['version']",
            _ => "INSTALLED:['installed']",
        })
    }

    /// Reads the filter options. Other calls are skipped, because they have unrelated options with the same names.
    pub(super) fn from_clap_matches(call: &str, matches: &ArgMatches) -> Self {
        if ![LIST_MACHINES, LIST_IMAGES].contains(&call) {
            return Self::default();
        }
        let text = |name| matches.try_get_one::<String>(name).ok().flatten().cloned();
        Self {
            serial: text("serial"),
            ip: text("ip"),
            bmc: text("bmc"),
            older_than: matches.try_get_one("older-than").ok().flatten().copied(),
        }
    }

    /// Finds the matching rows, or returns `None` without filters. Adds their system IDs to `given`, so that MAAS
    /// returns no other machines, unless the user has given system IDs.
    pub(super) async fn find_matching_rows(
        &self,
        maas: &Client,
        call: &str,
        given: &mut Map<String, Value>,
    ) -> Result<Option<RowFilter>, Error> {
        if call == LIST_IMAGES {
            let Some(age) = self.older_than else {
                return Ok(None);
            };
            return find_images_older_than_age(maas, age).await.map(Some);
        }

        let mut found: Option<BTreeMap<String, Value>> = None;
        let mut intersect = |matches: BTreeMap<String, Value>| {
            let before = found.take();
            let matched_before = |id: &String| {
                before
                    .as_ref()
                    .is_none_or(|matches| matches.contains_key(id))
            };
            found = Some(
                matches
                    .into_iter()
                    .filter(|(id, _)| matched_before(id))
                    .collect(),
            );
        };

        if let Some(serial) = &self.serial {
            intersect(find_matching_machines(maas, |machine| machine.has_serial(serial)).await?);
        }
        if let Some(address) = &self.ip {
            intersect(
                find_matching_machines(maas, |machine| machine.ip_addresses.contains(address))
                    .await?,
            );
        }
        if let Some(address) = &self.bmc {
            intersect(find_machines_by_bmc_address(maas, address).await?);
        }
        if let Some(age) = self.older_than {
            intersect(find_machines_deployed_before(maas, age).await?);
        }

        // More IDs would make the URL too long.
        if let Some(found) = found.as_ref().filter(|found| found.len() <= 200) {
            let ids = || found.keys().cloned().collect();
            given.entry("system_id").or_insert_with(ids);
        }
        Ok(found.map(|rows| RowFilter {
            key: "system_id",
            column: "installed",
            rows,
        }))
    }
}

/// Resolves a serial number, IP address or MAC address to a system ID. Returns `None` for a hostname. If no machine
/// matches, fails if `must_exist`, because the call would list the whole region again to suggest similar hostnames.
pub(super) async fn find_system_id_by_serial_or_address(
    maas: &Client,
    text: &str,
    must_exist: bool,
) -> Result<Option<String>, Error> {
    let is_ip = text.parse::<IpAddr>().is_ok();
    let is_mac = text.len() == 17 && text.split([':', '-']).count() == 6;
    let is_serial = text.chars().any(char::is_uppercase)
        && text.chars().any(|character| character.is_ascii_digit());
    if !is_ip && !is_mac && !is_serial {
        return Ok(None);
    }
    if !is_ip
        && !is_mac
        && maas_client::find_machines(maas, &[text.to_owned()])
            .await?
            .iter()
            .any(Option::is_some)
    {
        return Ok(None);
    }

    let found = if is_mac {
        let machines = maas.machines();
        let found = machines
            .list_as::<MachineIdentity>(&MachineFilter::new().mac_address(text))
            .await?;
        found
            .complete()?
            .into_iter()
            .map(|machine| (machine.system_id, Value::Null))
            .collect()
    } else {
        find_matching_machines(maas, |machine| {
            machine.has_serial(text) || machine.ip_addresses.iter().any(|ip| ip == text)
        })
        .await?
    };

    // Only admins can read power parameters, so errors are ignored.
    let found = if found.is_empty() && is_ip {
        find_machines_by_bmc_address(maas, text)
            .await
            .unwrap_or_default()
    } else {
        found
    };

    let mut ids = found.into_keys();
    match (ids.next(), ids.next()) {
        (Some(id), None) => Ok(Some(id)),
        (None, _) if must_exist => Err(Error::new(
            ErrorKind::NotFound,
            format!("no machine has the hostname, serial number or address \"{text}\""),
        )
        .with_hint(format!(
            "hostnames are case-sensitive; list them with `{}`",
            command!("maas", "machines", "list")
        ))),
        (None, _) => Ok(None),
        (Some(first), Some(second)) => {
            let message = format!("`{text}` matches more than one machine");
            Err(Error::invalid_input(message).with_hint(format!(
                "use a system ID instead, such as {first} or {second}"
            )))
        }
    }
}

/// The fields of a machine that the filters need.
#[derive(Deserialize)]
struct MachineIdentity {
    system_id: String,
    #[serde(default)]
    ip_addresses: Vec<String>,
    #[serde(default)]
    hardware_info: Value,
}

impl MachineIdentity {
    fn has_serial(&self, serial: &str) -> bool {
        let info = HardwareInfo::deserialize(&self.hardware_info).unwrap_or_default();
        let serials = [
            info.system_serial,
            info.mainboard_serial,
            info.chassis_serial,
        ];
        serials
            .iter()
            .any(|candidate| candidate.eq_ignore_ascii_case(serial.trim()))
    }
}

async fn find_matching_machines(
    maas: &Client,
    is_match: impl Fn(&MachineIdentity) -> bool,
) -> Result<BTreeMap<String, Value>, Error> {
    let all = maas
        .machines()
        .list_as::<MachineIdentity>(&MachineFilter::new())
        .await?;
    let found = all.complete()?.into_iter().filter(is_match);
    Ok(found
        .map(|machine| (machine.system_id, Value::Null))
        .collect())
}

async fn find_machines_by_bmc_address(
    maas: &Client,
    address: &str,
) -> Result<BTreeMap<String, Value>, Error> {
    let all = maas.machines().power_parameters(None).await?;

    let is_match = |parameters: &Value| {
        parameters["power_address"]
            .as_str()
            .is_some_and(|stored| maas_client::matches_bmc_address(stored, address))
    };
    let found = all
        .expose_all()
        .iter()
        .filter(|(_, parameters)| is_match(parameters));
    Ok(found.map(|(id, _)| (id.clone(), Value::Null)).collect())
}

fn cutoff_time_for_age(maas: &Client, age: SignedDuration) -> Result<Timestamp, Error> {
    let before = maas.clock().now().checked_sub(age);
    before.map_err(|error| Error::invalid_input(error.to_string()))
}

/// Returns the deployed machines that were installed more than `age` ago, with their installation times.
async fn find_machines_deployed_before(
    maas: &Client,
    age: SignedDuration,
) -> Result<BTreeMap<String, Value>, Error> {
    let before = cutoff_time_for_age(maas, age)?;
    let deployed = MachineFilter::new().status(NodeStatus::Deployed);
    let machines = maas
        .machines()
        .list_as::<MachineIdentity>(&deployed)
        .await?
        .complete()?;

    let installations = ScriptResultFilter::new().kind(ResultType::Installation);
    let times = stream::iter(machines).map(|machine| {
        let results = maas.script_results(&machine.system_id);
        let installations = &installations;
        async move {
            let sets = results.list(installations).await?.complete()?;
            let ended = sets
                .iter()
                .filter_map(|set| set.ended.or(set.started))
                .max();
            Ok::<_, Error>((machine.system_id, ended))
        }
    });
    let times: Vec<_> = times
        .buffer_unordered(MAX_CONCURRENT_REQUESTS)
        .try_collect()
        .await?;

    let old = times.into_iter().filter_map(|(id, ended)| {
        let ended = ended.filter(|ended| *ended < before)?;
        Some((id, json!(ended)))
    });
    Ok(old.collect())
}

/// Selects the images whose newest complete version is older than `age`.
async fn find_images_older_than_age(
    maas: &Client,
    age: SignedDuration,
) -> Result<RowFilter, Error> {
    let before = cutoff_time_for_age(maas, age)?.to_string();
    let images = maas
        .boot_resources()
        .list(&BootResourceFilter::new())
        .await?;
    let versions = stream::iter(images.complete()?).map(|image| async move {
        let image = maas.boot_resources().get(image.id).await?;
        let sets = image.sets.into_values().filter(|set| set.complete);
        Ok::<_, Error>((image.id, sets.map(|set| set.version).max()))
    });
    let versions: Vec<_> = versions
        .buffer_unordered(MAX_CONCURRENT_REQUESTS)
        .try_collect()
        .await?;

    // A version starts with its date: `20260801` or `20260801.1`.
    let day: String = before
        .chars()
        .filter(char::is_ascii_digit)
        .take(8)
        .collect();
    let old = versions.into_iter().filter_map(|(id, version)| {
        let version =
            version.filter(|version| version.get(..8).is_some_and(|date| date < &*day))?;
        Some((id.to_string(), json!(version)))
    });
    Ok(RowFilter {
        key: "id",
        column: "version",
        rows: old.collect(),
    })
}
