//! The accessors of MAAS's models that Python and Node.js offer as properties.

use sdk_transport::definition::{Described, Property, Record};

use crate::{BlockDevice, BootResource, Diagnosis, Machine, Partition, User};

/// Returns the properties of all models.
pub fn all() -> impl Iterator<Item = &'static Property> {
    PROPERTIES.iter().chain([&IDENTITY, &CAUSE])
}

/// Finds a property of a model.
pub fn find(model: &str, name: &str) -> Option<&'static Property> {
    all().find(|property| property.model == model && property.name == name)
}

/// Returns the properties of a model.
pub fn all_of(record: &Record) -> impl Iterator<Item = &'static Property> {
    let is_maas_model = record.module.starts_with("maas");
    all().filter(move |property| is_maas_model && property.model == record.name)
}

static IDENTITY: Property = Property::new(
    "BlockDevice",
    "identity",
    "The disk's stable identity, as machine descriptions take it, if the disk has one.",
    <Option<String> as Described>::TYPE,
    |json| {
        let identity = serde_json::from_str::<BlockDevice>(json)?.identity();
        serde_json::to_string(&identity.map(|identity| identity.to_string()))
    },
);

static CAUSE: Property = Property::new(
    "Diagnosis",
    "cause",
    "One line with the reason and the failed scripts' last output, or else the most recent events.",
    <String as Described>::TYPE,
    |json| serde_json::to_string(&serde_json::from_str::<Diagnosis>(json)?.to_string()),
);

sdk_transport::properties! {
    /// The partition's number in its device path, such as 2 for `sda-part2`.
    number: Option<u32> = Partition;
    /// The name to pass as `distro_series`, such as `ubuntu/jammy` or `custom/golden`.
    deployed_as: String = BootResource;
    /// The OS and the release that deploy this image, such as `ubuntu` and `jammy`.
    system_and_release: Vec<String> = BootResource;
    /// The message from MAAS that explains the machine's status, if there is one.
    reason: Option<String> = Machine;
    /// Whether this is a local account without the administrator flag.
    is_no_administrator: bool = User;
}
