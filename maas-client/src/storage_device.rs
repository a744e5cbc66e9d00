//! The member devices of volume groups, RAIDs and bcaches.

use serde::{Deserialize, Deserializer, Serialize};
use serde_json::Value;

use sdk_transport::definition::{Described, Recorded, Type, readable};

use crate::{BlockDevice, Partition};

/// A block device or partition that is a member of a volume group, RAID or bcache.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(untagged)]
#[non_exhaustive]
pub enum StorageDevice {
    /// A whole block device.
    BlockDevice(Box<BlockDevice>),
    /// A partition of a block device.
    Partition(Box<Partition>),
}

impl StorageDevice {
    /// Returns the size of the device, in bytes.
    pub fn size(&self) -> u64 {
        match self {
            Self::BlockDevice(device) => device.size,
            Self::Partition(partition) => partition.size,
        }
    }
}

impl Default for StorageDevice {
    fn default() -> Self {
        Self::BlockDevice(Box::default())
    }
}

impl<'de> Deserialize<'de> for StorageDevice {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let value = Value::deserialize(deserializer)?;
        if value["type"] == "partition" {
            Box::deserialize(value).map(Self::Partition)
        } else {
            Box::deserialize(value).map(Self::BlockDevice)
        }
        .map_err(serde::de::Error::custom)
    }
}

readable!(StorageDevice => Other);

impl Described for StorageDevice {
    const TYPE: Type = Type::OneOf(&[
        ("partition", <Partition as Recorded>::record),
        ("", <BlockDevice as Recorded>::record),
    ]);
}
