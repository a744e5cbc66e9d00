//! Converts the spellings that users write in a description to those of MAAS, and rejects unknown values.

use sdk_transport::Error;
use sdk_transport::definition::{Described, Type};

use super::MachineDescription;
use crate::RaidLevel;

const LACP_RATES: [&str; 2] = ["slow", "fast"];
const MIN_MTU: u32 = 552;
const MAX_GRATUITOUS_ARPS: u32 = 255;

/// Returns the description in the form that the planners compare with a machine.
///
/// # Errors
/// [`InvalidInput`](crate::ErrorKind::InvalidInput) for a value that MAAS would reject, and for an environment variable
/// that is not set.
pub(super) fn normalize(description: &MachineDescription) -> Result<MachineDescription, Error> {
    let mut description = description.clone();

    for link in description.links_mut().flatten() {
        link.mode = known_value("links", "mode", link.mode.as_str())?;
    }
    for raid in &mut description.raids {
        raid.level = known_value("raids", "level", &raid_level(raid.level.as_str()))?;
    }
    for mode in description
        .bcaches
        .iter_mut()
        .flat_map(|bcache| &mut bcache.cache_mode)
    {
        *mode = known_value("bcaches", "cache_mode", mode.as_str())?;
    }
    for kind in description
        .bridges
        .iter_mut()
        .flat_map(|bridge| &mut bridge.kind)
    {
        *kind = known_value("bridges", "kind", kind.as_str())?;
    }

    if let Some(mtu) = description.mtus_mut().flatten().find(|mtu| **mtu < MIN_MTU) {
        return Err(Error::invalid_input(format!(
            "`mtu` must be at least {MIN_MTU}, not {mtu}"
        )));
    }

    for bond in &mut description.bonds {
        if let Some(mode) = &mut bond.mode {
            *mode = known_value("bonds", "mode", mode.as_str())?;
        }
        if let Some(policy) = &mut bond.xmit_hash_policy {
            *policy = known_value("bonds", "xmit_hash_policy", policy.as_str())?;
        }
        if let Some(rate) = &mut bond.lacp_rate {
            rate.make_ascii_lowercase();
            if !LACP_RATES.contains(&rate.as_str()) {
                return Err(unknown_value("bonds", "lacp_rate", rate, &LACP_RATES));
            }
        }
        if bond.num_grat_arp > Some(MAX_GRATUITOUS_ARPS) {
            let message = format!("`bonds`: `num_grat_arp` must be at most {MAX_GRATUITOUS_ARPS}");
            return Err(Error::invalid_input(message));
        }
    }

    if let Some(parameters) = &mut description.power_parameters {
        parameters.resolve_references()?;
    }
    Ok(description)
}

/// Finds the value of an enum, in any case.
fn known_value<T>(section: &str, field: &str, text: &str) -> Result<T, Error>
where
    T: Described + for<'a> From<&'a str>,
{
    let Type::Choice(choices) = T::TYPE else {
        return Ok(text.into());
    };
    let found = choices().find(text).ok_or_else(|| {
        let known: Vec<&str> = choices().values.iter().map(|choice| choice.name).collect();
        unknown_value(section, field, text, &known)
    })?;
    Ok(found.name.into())
}

fn unknown_value(section: &str, field: &str, text: &str, known: &[&str]) -> Error {
    Error::invalid_input(format!("`{section}`: unknown `{field}` \"{text}\""))
        .with_hint(format!("use one of: {}", known.join(", ")))
}

/// Terraform and the custom storage layouts of MAAS give a RAID level as a number.
pub(super) fn raid_level(text: &str) -> String {
    let level = format!("raid-{text}");
    match RaidLevel::from(level.as_str()) {
        RaidLevel::Other(_) => text.to_owned(),
        _ => level,
    }
}

/// Converts a size such as `500M` to bytes. Any other text is returned unchanged.
pub(super) fn byte_size(text: &str) -> String {
    parse_byte_size(text).map_or_else(|| text.to_owned(), |bytes| bytes.to_string())
}

/// As in MAAS, `M` and `MB` are powers of 1,000. `Mi` and `MiB` are powers of 1,024.
fn parse_byte_size(text: &str) -> Option<u64> {
    let (number, unit) = text.split_at(text.find(char::is_alphabetic)?);
    let unit = unit.to_ascii_uppercase();
    let (prefix, base) = match unit.strip_suffix('B').unwrap_or(&unit).as_bytes() {
        [prefix] => (*prefix, 1000_u128),
        [prefix, b'I'] => (*prefix, 1024),
        _ => return None,
    };
    let (_, power) = b"KMGTP"
        .iter()
        .zip(1..)
        .find(|(known, _)| **known == prefix)?;

    let (whole, fraction) = number.trim().split_once('.').unwrap_or((number.trim(), ""));
    let digits: u128 = format!("{whole}{fraction}").parse().ok()?;
    let divisor = 10_u128.checked_pow(fraction.len().try_into().ok()?)?;
    (digits.checked_mul(base.pow(power))? / divisor)
        .try_into()
        .ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sizes_have_decimal_or_binary_units() {
        for (text, bytes) in [
            ("500M", Some(500_000_000)),
            ("1.5 gb", Some(1_500_000_000)),
            ("512MiB", Some(512 << 20)),
            ("2Ti", Some(2 << 40)),
            ("G", None),
            ("-1G", None),
            ("5X", None),
            ("99999999P", None),
        ] {
            assert_eq!(parse_byte_size(text), bytes, "{text}");
        }
    }
}
