//! Stable disk identity, independent of kernel device names.

use std::{fmt, str::FromStr};

use sdk_transport::Error;

use crate::BlockDevice;

/// The directory where udev names disks by their hardware identifiers.
const BY_ID_DIRECTORY: &str = "/dev/disk/by-id/";

/// A stable identifier for a disk, made up of its serial number, model and persistent path.
///
/// Device names are not stable: after recommissioning, `sdb` may be a different disk.
///
/// An identity converts to and from one line of text, which you can store in a workload annotation. For example:
/// `serial=s4ev-1 model=samsung_ssd_860 id_path=/dev/disk/by-id/wwn-0x5000c5003d66`.
///
/// ```
/// # mod palette_maas { pub use maas_client as maas; }
/// use palette_maas::maas::{BlockDevice, DiskIdentity};
///
/// # fn main() -> Result<(), maas_client::Error> {
/// let mut disk = BlockDevice::default();
/// disk.name = "sdc".to_owned();
/// disk.serial = Some("S4EV-1".to_owned());
/// disk.id_path = Some("/dev/disk/by-id/wwn-0x5000c5003d66".to_owned());
/// let stored = disk.identity().map(|identity| identity.to_string()).unwrap_or_default();
///
/// // After recommissioning, the disk has a different name.
/// disk.name = "sdb".to_owned();
/// let identity: DiskIdentity = stored.parse()?;
/// assert_eq!(identity.find(&[disk])?.map(|disk| disk.name.as_str()), Some("sdb"));
/// # Ok(())
/// # }
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct DiskIdentity {
    serial: Option<String>,
    model: Option<String>,
    id_path: Option<String>,
}

impl DiskIdentity {
    /// Creates an identity from a disk's model, serial number and persistent path (`id_path`).
    ///
    /// Returns `None` if the values do not identify one disk, such as a model alone or a kernel path like `/dev/sdb`.
    pub fn new(model: Option<&str>, serial: Option<&str>, id_path: Option<&str>) -> Option<Self> {
        let serial = serial.and_then(normalize_identifier);
        // Some controllers report `0000` or `-` for a disk without a serial number.
        let serial = serial.filter(|text| text.contains(|c: char| c.is_alphanumeric() && c != '0'));
        let id_path = id_path.and_then(persistent_path);
        (serial.is_some() || id_path.is_some()).then(|| Self {
            serial,
            model: model.and_then(normalize_identifier),
            id_path,
        })
    }

    /// Returns the disk's World Wide Name (WWN) in hexadecimal, if the path contains one.
    pub fn wwn(&self) -> Option<&str> {
        let path = self.id_path.as_deref()?.strip_prefix(BY_ID_DIRECTORY)?;
        // udev gives one disk several names, and the name that a tool finds first may change.
        ["wwn-0x", "scsi-3", "nvme-eui."]
            .iter()
            .find_map(|beginning| path.strip_prefix(beginning))
            .filter(|digits| digits.bytes().all(|byte| byte.is_ascii_hexdigit()))
    }

    /// Returns whether two identities refer to the same disk.
    ///
    /// They do if the serial number, the WWN or, failing those, the path matches, and no value that both have differs.
    /// Whitespace and case are ignored.
    pub fn is_same(&self, other: &Self) -> bool {
        let models = equal_if_present(self.model.as_deref(), other.model.as_deref());
        let serials = equal_if_present(self.serial.as_deref(), other.serial.as_deref());
        let numbers = equal_if_present(self.wwn(), other.wwn());
        if [models, serials, numbers].contains(&Some(false)) {
            return false;
        }
        let paths = || equal_if_present(self.id_path.as_deref(), other.id_path.as_deref());
        serials.or(numbers).or_else(paths) == Some(true)
    }

    /// Finds this disk in a list, such as a machine's `physicalblockdevice_set`. Returns `None` if no disk matches.
    ///
    /// # Errors
    /// [`StateConflict`](crate::ErrorKind::StateConflict) if more than one disk matches.
    pub fn find<'a>(&self, disks: &'a [BlockDevice]) -> Result<Option<&'a BlockDevice>, Error> {
        let is_it = |disk: &&BlockDevice| {
            disk.identity()
                .is_some_and(|identity| self.is_same(&identity))
        };
        let found: Vec<_> = disks.iter().filter(is_it).collect();
        match found[..] {
            [] => Ok(None),
            [disk] => Ok(Some(disk)),
            _ => {
                let names: Vec<_> = found.iter().map(|disk| disk.name.as_str()).collect();
                let message = format!(
                    "cannot distinguish the disks {}: each has {self}",
                    names.join(" and ")
                );
                Err(Error::new(crate::ErrorKind::StateConflict, message))
            }
        }
    }
}

/// Compares two values. Returns `None` if either is missing.
fn equal_if_present(one: Option<&str>, other: Option<&str>) -> Option<bool> {
    Some(one? == other?)
}

/// Normalizes an identifier across tools: udev replaces spaces with `_`, and some tools pad with leading spaces.
fn normalize_identifier(text: &str) -> Option<String> {
    let is_space = |c: char| c.is_whitespace() || c == '_';
    let words = text.split(is_space).filter(|word| !word.is_empty());
    let text = words.collect::<Vec<_>>().join("_").to_lowercase();
    (!text.is_empty()).then_some(text)
}

/// Compares two hardware identifiers, ignoring formatting differences between tools.
pub(crate) fn is_same_identifier(one: &str, other: &str) -> bool {
    normalize_identifier(one) == normalize_identifier(other)
}

/// Returns the normalized path if it is persistent. Other paths depend on the kernel device name or the disk contents.
fn persistent_path(path: &str) -> Option<String> {
    let path = normalize_identifier(path)?;
    let is_name = !path.contains('/') && path.contains('-');
    let path = if is_name {
        format!("{BY_ID_DIRECTORY}{path}")
    } else {
        path
    };
    let name = [BY_ID_DIRECTORY, "/dev/disk/by-path/"]
        .iter()
        .find_map(|folder| path.strip_prefix(folder));
    name.is_some_and(|name| !name.is_empty()).then_some(path)
}

impl BlockDevice {
    /// Returns the stable identity of this disk. Returns `None` for a device built on other disks, and for a disk that
    /// has only a name, such as a virtual disk without a serial number.
    pub fn identity(&self) -> Option<DiskIdentity> {
        if self.kind != crate::BlockDeviceType::Physical {
            return None;
        }

        let [model, serial, path] =
            [&self.model, &self.serial, &self.id_path].map(|text| text.as_deref());
        DiskIdentity::new(model, serial, path)
    }

    /// Whether the installer could confuse the two disks. It finds disks by model and serial number if MAAS has both,
    /// and some controllers report the same values for all disks.
    pub(crate) fn is_indistinguishable_from(&self, other: &Self) -> bool {
        let text = |text: &Option<String>| text.as_deref().and_then(normalize_identifier);
        let is_same = |one: &Option<String>, other: &Option<String>| {
            equal_if_present(text(one).as_deref(), text(other).as_deref()) == Some(true)
        };
        self.id != other.id
            && is_same(&self.model, &other.model)
            && is_same(&self.serial, &other.serial)
    }
}

impl fmt::Display for DiskIdentity {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let parts = [
            ("serial", &self.serial),
            ("model", &self.model),
            ("id_path", &self.id_path),
        ];
        let known = parts
            .iter()
            .filter_map(|(name, value)| Some((name, value.as_ref()?)));
        for (index, (name, value)) in known.enumerate() {
            let space = if index == 0 { "" } else { " " };
            write!(f, "{space}{name}={value}")?;
        }
        Ok(())
    }
}

impl FromStr for DiskIdentity {
    type Err = Error;

    fn from_str(text: &str) -> Result<Self, Error> {
        let value = |name: &str| {
            let mut words = text.split_whitespace();
            words.find_map(|word| word.strip_prefix(name)?.strip_prefix('='))
        };
        Self::new(value("model"), value("serial"), value("id_path")).ok_or_else(|| {
            Error::invalid_input("the disk identity has no serial number or path")
                .with_hint("use `serial=…`, or `id_path=…` with a path in /dev/disk/by-id")
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn identity(model: &str, serial: &str, id_path: &str) -> Option<DiskIdentity> {
        DiskIdentity::new(Some(model), Some(serial), Some(id_path))
    }

    #[test]
    fn disk_identity_ignores_formatting_differences() {
        let disk = identity(
            "Samsung SSD 860",
            "  S4EV-1",
            "/dev/disk/by-id/wwn-0x5000C5003D66AABB",
        )
        .unwrap();

        for (model, serial, id_path) in [
            ("Samsung_SSD_860 ", "s4ev-1", "/dev/sdb"),
            ("", "S4EV-1", ""),
            ("", "", "wwn-0x5000c5003d66aabb"),
            ("", "", "/dev/disk/by-id/scsi-35000c5003d66aabb"),
            (
                "",
                "S4EV-1",
                "/dev/disk/by-id/ata-Samsung_SSD_860_EVO_S4EV-1",
            ),
        ] {
            let other = identity(model, serial, id_path).unwrap();
            assert!(
                disk.is_same(&other) && other.is_same(&disk),
                "{disk}; {other}"
            );
        }

        for (model, serial, id_path) in [
            ("Samsung SSD 860", "S4EV-2", ""),
            ("Intel", "S4EV-1", ""),
            // A storage array may report the same serial number for all its volumes.
            ("", "S4EV-1", "/dev/disk/by-id/wwn-0x5000c5003d66aabc"),
            ("", "", "/dev/disk/by-path/pci-0000:00:1f.2-ata-1"),
        ] {
            let other = identity(model, serial, id_path).unwrap();
            assert!(
                !disk.is_same(&other) && !other.is_same(&disk),
                "{disk}; {other}"
            );
        }

        assert_eq!(disk.to_string().parse::<DiskIdentity>().unwrap(), disk);
    }

    #[test]
    fn device_names_and_placeholders_are_not_identities() {
        for (model, serial, id_path) in [
            ("QEMU HARDDISK", "", "/dev/sdb"),
            ("", " ", "/dev/disk/by-label/data"),
            ("M", "0000", ""),
            ("M", "-", "/dev/disk/by-id/"),
            ("", "", "sdb"),
        ] {
            assert_eq!(identity(model, serial, id_path), None);
        }
        assert!("sdb".parse::<DiskIdentity>().is_err());
    }

    #[test]
    fn ambiguous_disk_identity_is_rejected() {
        let disk = |name: &str, serial: &str| BlockDevice {
            name: name.to_owned(),
            serial: Some(serial.to_owned()),
            ..BlockDevice::default()
        };
        let disks = [disk("sda", "1"), disk("sdb", "2"), disk("sdc", "2")];
        let find = |serial: &str| {
            DiskIdentity::new(None, Some(serial), None)
                .unwrap()
                .find(&disks)
        };
        assert_eq!(find("1").unwrap().unwrap().name, "sda");
        assert_eq!(find("3").unwrap(), None);
        let error = find("2").unwrap_err();
        assert!(error.message().contains("sdb and sdc"), "{error}");
    }
}
