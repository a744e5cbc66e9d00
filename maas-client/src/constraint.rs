//! Storage and interface constraints for selecting machines.

use std::{collections::BTreeMap, fmt, str::FromStr};

use sdk_transport::{
    Error,
    definition::{Problem, Value, options},
};
use serde_json::Map;

use crate::{Fabric, LinkMode, Space, Subnet};

/// A storage constraint: a disk that a machine must have to match.
///
/// ```
/// # mod palette_maas { pub use maas_client as maas; }
/// use palette_maas::maas::DiskConstraint;
///
/// let disk = DiskConstraint::new().label("root").min_size_gb(50.0).tags(["ssd"]);
/// assert_eq!(disk.to_string(), "root:50(ssd)");
/// assert_eq!("root:50(ssd)".parse::<DiskConstraint>()?, disk);
/// # Ok::<(), maas_client::Error>(())
/// ```
#[options(finish = reject_empty_constraint)]
pub struct DiskConstraint {
    /// A label that identifies the matching disk in the allocation response.
    pub label: Option<String>,
    /// Minimum disk size, in GB (10⁹ bytes).
    pub min_size_gb: f64,
    /// Tags that the disk must have, such as `ssd`. All must match.
    pub tags: Vec<String>,
}

/// An interface constraint: a network interface that a machine must have to match.
///
/// ```
/// # mod palette_maas { pub use maas_client as maas; }
/// use palette_maas::maas::InterfaceConstraint;
///
/// let interface = InterfaceConstraint::new().label("nic0").space("dmz").min_link_speed(10_000);
/// assert_eq!(interface.to_string(), "nic0:space=dmz,link_speed=10000");
/// assert_eq!("nic0:space=dmz,link_speed=10000".parse::<InterfaceConstraint>()?, interface);
/// # Ok::<(), maas_client::Error>(())
/// ```
#[options(finish = reject_empty_constraint)]
pub struct InterfaceConstraint {
    /// A label that identifies the matching interface in the allocation response.
    pub label: String,
    /// The name that the interface must have, such as `eth0`.
    pub name: Option<String>,
    /// The name of the space that the interface must be connected to.
    #[of(Space)]
    pub space: Option<String>,
    /// The name of the fabric that the interface must be on.
    #[of(Fabric)]
    pub fabric: Option<String>,
    /// The class of the fabric that the interface must be on.
    pub fabric_class: Option<String>,
    /// The ID or CIDR of the subnet that the interface must be on.
    #[of(Subnet)]
    pub subnet: Option<String>,
    /// The CIDR of the subnet that the interface must be on, such as `10.10.0.0/24`.
    pub subnet_cidr: Option<String>,
    /// An IP address that the interface must have.
    pub ip: Option<String>,
    /// The 802.1Q VLAN ID (VID) that the interface must be on.
    pub vid: Option<u32>,
    /// Set to `unconfigured` to match an interface with no IP address. MAAS supports no other mode here.
    pub mode: Option<LinkMode>,
    /// A tag that the interface must have.
    pub tag: Option<String>,
    /// Minimum link speed of the interface, in Mbit/s.
    #[wire("link_speed")]
    pub min_link_speed: Option<u32>,
}

/// Rejects empty constraints, as filters do: `{"label": "nic0", "space": null}` does not mean "any space".
fn reject_empty_constraint(
    given: &Map<String, Value>,
    _: &mut Map<String, Value>,
) -> Result<(), Problem> {
    for (name, value) in given {
        let what = match value {
            Value::Null => "is null; omit it to match any value",
            Value::String(text) if text.is_empty() => "is empty; omit it to match any value",
            _ => continue,
        };
        // A label only names the match in the response.
        if name != "label" {
            return Err(Problem::new(name, what));
        }
    }
    Ok(())
}

/// Whether the text is non-empty and has no characters that the constraint syntax reserves.
fn is_valid_token(text: &str) -> bool {
    !text.is_empty() && !text.contains([':', ';', ',', '=', '(', ')', ' '])
}

fn validate_token(what: &str, text: &str) -> Result<String, String> {
    if is_valid_token(text) {
        return Ok(text.to_owned());
    }
    Err(format!(
        "has an invalid {what} `{text}`: it must not be empty or contain spaces or any of `: ; , = ( )`"
    ))
}

fn format_disk(value: &Value) -> Result<String, String> {
    let size = value["min_size_gb"].as_f64().unwrap_or_default();
    if size <= 0.0 {
        return Err("has a disk without `min_size_gb`".to_owned());
    }
    let label = match value["label"].as_str() {
        Some(label) => format!("{}:", validate_token("label", label)?),
        None => String::new(),
    };
    let tags = value["tags"].as_array().into_iter().flatten();
    let tags = tags
        .filter_map(Value::as_str)
        .map(|tag| validate_token("tag", tag))
        .collect::<Result<Vec<_>, _>>()?;
    let tags = if tags.is_empty() {
        String::new()
    } else {
        format!("({})", tags.join(","))
    };
    Ok(format!("{label}{size}{tags}"))
}

fn format_interface(value: &Value) -> Result<String, String> {
    let label = validate_token("label", value["label"].as_str().unwrap_or_default())?;
    let mut conditions = Vec::new();
    // List the fields in declaration order, which a map does not preserve.
    let fields = [
        "name",
        "space",
        "fabric",
        "fabric_class",
        "subnet",
        "subnet_cidr",
        "ip",
        "vid",
        "mode",
        "tag",
        "link_speed",
    ];

    for name in fields {
        let text = match &value[name] {
            Value::Null => continue,
            Value::String(text) => text.clone(),
            other => other.to_string(),
        };
        // The colons of an IPv6 address are not label separators.
        if !matches!(name, "ip" | "subnet" | "subnet_cidr") {
            validate_token(name, &text)?;
        }
        conditions.push(format!("{name}={text}"));
    }

    if conditions.is_empty() {
        return Err(format!("has no constraints for interface \"{label}\""));
    }
    Ok(format!("{label}:{}", conditions.join(",")))
}

fn format_list(
    list: &Value,
    separator: &str,
    one: fn(&Value) -> Result<String, String>,
) -> Result<String, String> {
    let list = list.as_array().into_iter().flatten();
    Ok(list
        .map(one)
        .collect::<Result<Vec<_>, _>>()?
        .join(separator))
}

/// Formats disk constraints, such as `root:50(ssd),data:400`.
pub(crate) fn format_disk_constraints(list: &Value) -> Result<String, String> {
    format_list(list, ",", format_disk)
}

/// Formats interface constraints, such as `nic0:space=dmz;nic1:fabric=lab`.
pub(crate) fn format_interface_constraints(list: &Value) -> Result<String, String> {
    format_list(list, ";", format_interface)
}

fn to_wire_value<T: sdk_transport::definition::ToArg>(value: &T) -> Value {
    let mut value = value.give().unwrap_or_default();
    if let Some(speed) = value.get_mut("min_link_speed").map(Value::take) {
        value["link_speed"] = speed;
    }
    if let Some(mode) = value["mode"].as_str().map(str::to_lowercase) {
        value["mode"] = mode.into();
    }
    value
}

impl fmt::Display for DiskConstraint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&format_disk(&to_wire_value(self)).unwrap_or_else(|problem| problem))
    }
}

impl fmt::Display for InterfaceConstraint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&format_interface(&to_wire_value(self)).unwrap_or_else(|problem| problem))
    }
}

fn syntax_error(text: &str, like: &str) -> Error {
    Error::invalid_input(format!(
        "invalid constraint `{text}`: expected a value such as `{like}`"
    ))
}

/// Parses a constraint such as `root:50(ssd,nvme)`. The label and tags are optional.
impl FromStr for DiskConstraint {
    type Err = Error;

    fn from_str(text: &str) -> Result<Self, Error> {
        let wrong = || syntax_error(text, "root:50(ssd)");
        let (label, rest) = match text.split_once(':') {
            Some((label, rest)) => (Some(label), rest),
            None => (None, text),
        };
        let (size, tags) = match rest.split_once('(') {
            Some((size, tags)) => (size, tags.strip_suffix(')').ok_or_else(wrong)?),
            None => (rest, ""),
        };
        let mut disk = Self::new().min_size_gb(size.parse().map_err(|_| wrong())?);
        disk.label = label.map(str::to_owned);
        disk.tags = tags
            .split(',')
            .filter(|tag| !tag.is_empty())
            .map(str::to_owned)
            .collect();
        Ok(disk)
    }
}

/// Parses a constraint such as `nic0:space=dmz,link_speed=10000`.
impl FromStr for InterfaceConstraint {
    type Err = Error;

    fn from_str(text: &str) -> Result<Self, Error> {
        let wrong = || syntax_error(text, "nic0:space=dmz");
        let (label, rest) = text.split_once(':').ok_or_else(wrong)?;
        let mut pairs = rest
            .split(',')
            .map(|pair| pair.split_once('='))
            .collect::<Option<BTreeMap<_, _>>>()
            .ok_or_else(wrong)?;

        let mut take = |name: &str| pairs.remove(name).map(str::to_owned);
        let number = |text: Option<String>| text.map(|text| text.parse()).transpose();
        let interface = Self {
            label: label.to_owned(),
            name: take("name"),
            space: take("space"),
            fabric: take("fabric"),
            fabric_class: take("fabric_class"),
            subnet: take("subnet"),
            subnet_cidr: take("subnet_cidr"),
            ip: take("ip"),
            vid: number(take("vid")).map_err(|_| wrong())?,
            mode: take("mode").map(|mode| mode.as_str().into()),
            tag: take("tag"),
            min_link_speed: number(take("link_speed")).map_err(|_| wrong())?,
            ..Self::default()
        };

        match pairs.keys().next() {
            None => Ok(interface),
            Some(name) => Err(wrong().with_hint(format!("remove the unknown key `{name}`"))),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn constraints_round_trip_and_invalid_syntax_is_rejected() {
        for text in ["50", "root:50", "root:50(ssd)", "data:400.5(ssd,nvme)"] {
            assert_eq!(text.parse::<DiskConstraint>().unwrap().to_string(), text);
        }
        for text in [
            "nic0:space=dmz",
            "a:name=eth0,subnet_cidr=2001:db8::/64,vid=10,mode=dhcp",
        ] {
            assert_eq!(
                text.parse::<InterfaceConstraint>().unwrap().to_string(),
                text
            );
        }
        for wrong in ["", "root:", "root:50(ssd", "big"] {
            assert!(wrong.parse::<DiskConstraint>().is_err(), "{wrong}");
        }
        for wrong in ["", "nic0", "nic0:space", "nic0:colour=red", "nic0:vid=x"] {
            assert!(wrong.parse::<InterfaceConstraint>().is_err(), "{wrong}");
        }
    }
}
