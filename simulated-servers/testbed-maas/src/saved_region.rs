//! Region snapshots: files that hold the complete list responses of a MAAS region.

use std::collections::BTreeMap;
use std::fmt;

use serde::Deserialize;
use serde::de::{Deserializer, IgnoredAny, MapAccess, Visitor};
use serde_json::{Map, Value};

use crate::TestbedError;

/// One MAAS object in a region snapshot.
///
/// It is stored as JSON text, which uses a tenth of the memory of a parsed value. A region can have thousands of
/// machines.
#[derive(Clone, Debug)]
pub struct SavedObject(Box<str>);

impl SavedObject {
    /// Parses the object and returns its fields.
    #[must_use]
    pub fn fields(&self) -> Map<String, Value> {
        // This cannot fail, because the text was serialized from a map.
        serde_json::from_str(&self.0).unwrap_or_default()
    }
}

impl From<Map<String, Value>> for SavedObject {
    fn from(mut fields: Map<String, Value>) -> Self {
        if fields.contains_key("system_id") {
            compact_node_fields(&mut fields);
        }
        Self(Value::Object(fields).to_string().into())
    }
}

impl<'de> Deserialize<'de> for SavedObject {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Map::deserialize(deserializer).map(Self::from)
    }
}

/// Node fields that embed another object, which can be looked up by ID.
const EMBEDDED_OBJECT_FIELDS: [&str; 7] = [
    "boot_disk",
    "boot_interface",
    "domain",
    "pool",
    "subnet",
    "vlan",
    "zone",
];

/// Reduces embedded objects to their ID and name, and removes duplicated data.
fn compact_node_fields(fields: &mut Map<String, Value>) {
    fields.remove("blockdevice_set");
    for (name, value) in fields {
        let is_reference = EMBEDDED_OBJECT_FIELDS.contains(&&**name);
        match value {
            Value::Object(inner) if is_reference => {
                inner.retain(|name, _| name == "id" || name == "name");
            }
            Value::Object(inner) => compact_node_fields(inner),
            Value::Array(items) => {
                let inner = items.iter_mut().filter_map(Value::as_object_mut);
                inner.for_each(compact_node_fields);
            }
            _ => {}
        }
    }
}

/// A region snapshot: MAAS list responses keyed by API path, such as `machines/`.
///
/// `vlans/` holds the VLANs of all fabrics.
#[derive(Clone, Debug, Default)]
pub struct SavedRegion(BTreeMap<String, Vec<SavedObject>>);

/// The key of the format version, which is the only key that does not hold a list.
const VERSION: &str = "version";

impl SavedRegion {
    /// The file format version that [`write`](Self::write) produces. Older files without a version can still be read.
    pub const VERSION: u64 = 1;

    /// Parses a region snapshot that [`write`](Self::write) produced.
    ///
    /// # Errors
    /// - [`TestbedError::NewerRegion`] if a newer release wrote the snapshot.
    /// - [`TestbedError::TooManyMachines`] if the snapshot has too many machines.
    /// - [`TestbedError::Region`] if the input is not a region snapshot.
    pub fn read(text: &[u8]) -> Result<Self, TestbedError> {
        #[derive(Deserialize)]
        struct Head {
            #[serde(default)]
            version: u64,
        }
        let (text, _, has_errors) = encoding_rs::UTF_8.decode(text);
        if has_errors {
            return Err(TestbedError::Region(serde::de::Error::custom(
                "the file is not valid UTF-8",
            )));
        }
        let text = text.as_bytes();
        // Check the version first, because a later release may change the rest of the format.
        let Head { version } = serde_json::from_slice(text).map_err(TestbedError::Region)?;
        if version > Self::VERSION {
            return Err(TestbedError::NewerRegion(version));
        }
        #[derive(Deserialize)]
        struct Size {
            #[serde(default, rename = "machines/")]
            machines: Vec<IgnoredAny>,
        }
        // Count the machines without loading them into memory.
        let Size { machines } = serde_json::from_slice(text).map_err(TestbedError::Region)?;
        crate::check_machine_count(machines.len())?;
        serde_json::from_slice(text).map_err(TestbedError::Region)
    }

    /// Sets the list of objects for an API path.
    pub fn insert(&mut self, path: &str, objects: Vec<SavedObject>) {
        self.0.insert(path.to_owned(), objects);
    }

    /// Returns the objects for an API path, or `None` if the snapshot has no such list.
    #[must_use]
    pub fn list(&self, path: &str) -> Option<&[SavedObject]> {
        self.0.get(path).map(|objects| &**objects)
    }

    /// Iterates over all lists in the snapshot, with their API paths.
    pub fn lists(&self) -> impl Iterator<Item = (&str, &[SavedObject])> {
        self.0.iter().map(|(path, objects)| (&**path, &**objects))
    }

    /// Serializes the snapshot, with one object per line.
    #[must_use]
    pub fn write(&self) -> String {
        let mut file = format!("{{\"{VERSION}\":{}", Self::VERSION);
        for (path, objects) in &self.0 {
            file.push_str(&format!(",\n{}:[", Value::from(&**path)));
            for (place, SavedObject(text)) in objects.iter().enumerate() {
                file.push_str(if place == 0 { "\n" } else { ",\n" });
                file.push_str(text);
            }
            file.push(']');
        }
        file.push_str("}\n");
        file
    }
}

impl From<Map<String, Value>> for SavedRegion {
    fn from(lists: Map<String, Value>) -> Self {
        let mut region = Self::default();
        for (path, list) in lists {
            if let Value::Array(objects) = list {
                let objects = objects.into_iter().filter_map(|object| match object {
                    Value::Object(fields) => Some(fields.into()),
                    _ => None,
                });
                region.0.insert(path, objects.collect());
            }
        }
        region
    }
}

impl<'de> Deserialize<'de> for SavedRegion {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct SavedRegionVisitor;

        impl<'de> Visitor<'de> for SavedRegionVisitor {
            type Value = SavedRegion;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("lists of a region by their paths")
            }

            fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<SavedRegion, A::Error> {
                let mut region = SavedRegion::default();
                while let Some(path) = map.next_key::<String>()? {
                    if path == VERSION {
                        map.next_value::<IgnoredAny>()?;
                    } else {
                        region.0.insert(path, map.next_value()?);
                    }
                }
                Ok(region)
            }
        }

        deserializer.deserialize_map(SavedRegionVisitor)
    }
}
