//! A region as a file keeps it: whole lists as MAAS shows them.

use std::collections::BTreeMap;
use std::fmt;

use serde::Deserialize;
use serde::de::{Deserializer, IgnoredAny, MapAccess, Visitor};
use serde_json::{Map, Value};

use crate::TestbedError;

/// An object of a region as text, which takes a tenth of the memory: a region can have thousands of machines.
#[derive(Clone, Debug)]
pub struct SavedObject(Box<str>);

impl SavedObject {
    /// Its fields.
    #[must_use]
    pub fn fields(&self) -> Map<String, Value> {
        // What was written from fields can be read again.
        serde_json::from_str(&self.0).unwrap_or_default()
    }
}

impl From<Map<String, Value>> for SavedObject {
    fn from(mut fields: Map<String, Value>) -> Self {
        if fields.contains_key("system_id") {
            shorten(&mut fields);
        }
        Self(Value::Object(fields).to_string().into())
    }
}

impl<'de> Deserialize<'de> for SavedObject {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Map::deserialize(deserializer).map(Self::from)
    }
}

/// Fields of nodes that show another object, which is known by its number.
const REFERENCES: [&str; 7] = [
    "boot_disk",
    "boot_interface",
    "domain",
    "pool",
    "subnet",
    "vlan",
    "zone",
];

/// Leaves out what a node shows of other objects, and what it shows twice.
fn shorten(fields: &mut Map<String, Value>) {
    fields.remove("blockdevice_set");
    for (name, value) in fields {
        let is_reference = REFERENCES.contains(&&**name);
        match value {
            Value::Object(inner) if is_reference => {
                inner.retain(|name, _| name == "id" || name == "name");
            }
            Value::Object(inner) => shorten(inner),
            Value::Array(items) => {
                let inner = items.iter_mut().filter_map(Value::as_object_mut);
                inner.for_each(shorten);
            }
            _ => {}
        }
    }
}

/// Lists of a region by their paths, such as `machines/`, with `vlans/` of all fabrics among them.
#[derive(Clone, Debug, Default)]
pub struct SavedRegion(BTreeMap<String, Vec<SavedObject>>);

/// What the version is called in a file, where no list is.
const VERSION: &str = "version";

impl SavedRegion {
    /// The version of the files that [`write`](Self::write) writes. The first ones had none, and are read as well.
    pub const VERSION: u64 = 1;

    /// Reads what [`write`](Self::write) has written.
    ///
    /// # Errors
    /// [`TestbedError::NewerRegion`] if a later release has written it, [`TestbedError::TooManyMachines`], and [`TestbedError::Region`] if it is no
    /// such file.
    pub fn read(text: &[u8]) -> Result<Self, TestbedError> {
        #[derive(Deserialize)]
        struct Head {
            #[serde(default)]
            version: u64,
        }
        // First of all: a later release may write anything else in another way.
        let Head { version } = serde_json::from_slice(text).map_err(TestbedError::Region)?;
        if version > Self::VERSION {
            return Err(TestbedError::NewerRegion(version));
        }
        #[derive(Deserialize)]
        struct Size {
            #[serde(default, rename = "machines/")]
            machines: Vec<IgnoredAny>,
        }
        // Counting takes no memory.
        let Size { machines } = serde_json::from_slice(text).map_err(TestbedError::Region)?;
        crate::check_size(machines.len())?;
        serde_json::from_slice(text).map_err(TestbedError::Region)
    }

    /// Sets a list.
    pub fn insert(&mut self, path: &str, objects: Vec<SavedObject>) {
        self.0.insert(path.to_owned(), objects);
    }

    /// The objects of a list; `None` if there is no such list.
    #[must_use]
    pub fn list(&self, path: &str) -> Option<&[SavedObject]> {
        self.0.get(path).map(|objects| &**objects)
    }

    /// All lists with their paths.
    pub fn lists(&self) -> impl Iterator<Item = (&str, &[SavedObject])> {
        self.0.iter().map(|(path, objects)| (&**path, &**objects))
    }

    /// The text of a file, with one object in a line.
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
        struct Lists;

        impl<'de> Visitor<'de> for Lists {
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

        deserializer.deserialize_map(Lists)
    }
}
