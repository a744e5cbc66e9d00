//! Storage device types.

use std::{collections::BTreeSet, fmt};

use crate::{
    CacheMode, RaidLevel,
    description::{FilesystemDescription, seen::Component},
};

/// MAAS rounds sizes down to a multiple of this many bytes.
pub(super) const ALIGNMENT: u64 = 4 * 1024 * 1024;

/// The type of a device, with the names of its underlying devices.
#[derive(Clone, Debug, PartialEq)]
pub(in crate::description) enum Kind {
    Disk,
    Partition {
        disk: String,
        /// The zero-based position on the disk.
        index: usize,
        /// The size in bytes, or `None` for all remaining space.
        size: Option<u64>,
        bootable: bool,
    },
    Raid {
        level: RaidLevel,
        devices: BTreeSet<String>,
        spares: BTreeSet<String>,
    },
    VolumeGroup {
        devices: BTreeSet<String>,
    },
    Volume {
        group: String,
        /// The size in bytes, or `None` for all remaining space.
        size: Option<u64>,
    },
    CacheSet {
        device: String,
    },
    Bcache {
        backing: String,
        cache: String,
        mode: CacheMode,
    },
}

impl Kind {
    /// The underlying devices.
    pub(super) fn parent_names(&self) -> Vec<&String> {
        match self {
            Self::Disk => Vec::new(),
            Self::Partition { disk, .. } => vec![disk],
            Self::Raid {
                devices, spares, ..
            } => devices.iter().chain(spares).collect(),
            Self::VolumeGroup { devices } => devices.iter().collect(),
            Self::Volume { group, .. } => vec![group],
            Self::CacheSet { device } => vec![device],
            Self::Bcache { backing, cache, .. } => vec![backing, cache],
        }
    }

    /// The devices that it uses exclusively. Volumes share a group, and bcaches share a cache set.
    pub(super) fn exclusive_parents(&self) -> Vec<&String> {
        match self {
            Self::Volume { .. } => Vec::new(),
            Self::Bcache { backing, .. } => vec![backing],
            kind => kind.parent_names(),
        }
    }
}

fn join_names(names: &BTreeSet<String>) -> String {
    names.iter().cloned().collect::<Vec<_>>().join(", ")
}

/// Formats a byte count in MB or GB.
pub(super) struct DisplayBytes(pub(super) u64);

impl fmt::Display for DisplayBytes {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0 {
            small if small < 1_000_000_000 => write!(f, "{} MB", small / 1_000_000),
            #[expect(clippy::cast_precision_loss, reason = "one decimal is shown")]
            large => write!(f, "{:.1} GB", large as f64 / 1e9),
        }
    }
}

fn format_size(size: Option<u64>) -> String {
    size.map_or_else(
        || "all remaining space".to_owned(),
        |size| DisplayBytes(size).to_string(),
    )
}

impl fmt::Display for Kind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Disk => f.write_str("disk"),
            Self::Partition {
                size: capacity,
                bootable,
                ..
            } => {
                let boot = if *bootable { ", bootable" } else { "" };
                write!(f, "partition of {}{boot}", format_size(*capacity))
            }
            Self::Raid {
                level,
                devices,
                spares,
            } => {
                write!(f, "{level} of {}", join_names(devices))?;
                if !spares.is_empty() {
                    write!(f, " (spare: {})", join_names(spares))?;
                }
                Ok(())
            }
            Self::VolumeGroup { devices } => write!(f, "volume group of {}", join_names(devices)),
            Self::Volume { size: capacity, .. } => {
                write!(f, "logical volume of {}", format_size(*capacity))
            }
            Self::CacheSet { device } => write!(f, "cache on {device}"),
            Self::Bcache { backing, mode, .. } => write!(f, "bcache of {backing}, {mode}"),
        }
    }
}

/// The current or desired state of a storage device.
#[derive(Clone, Debug)]
pub(in crate::description) struct Device {
    pub(super) kind: Kind,
    pub(super) filesystem: Option<FilesystemDescription>,
    /// The ID of the partition, RAID, volume group, cache set or bcache itself.
    pub(super) id: i64,
    /// The ID of the block device that holds the filesystem or the partitions.
    pub(super) block_device: i64,
    /// The size in bytes, or 0 if the device does not exist yet.
    pub(super) size: u64,
}

impl Device {
    /// Describes a device that does not exist yet.
    pub(super) fn new(kind: Kind, filesystem: Option<FilesystemDescription>) -> Self {
        Self {
            kind,
            filesystem,
            id: 0,
            block_device: 0,
            size: 0,
        }
    }

    /// Returns the tracked components of this device. A cache set has none, because MAAS keeps it while it is in use.
    pub(super) fn components(&self) -> Vec<Component> {
        let device = Component::Device(self.block_device);
        match self.kind {
            Kind::Disk | Kind::Volume { .. } => vec![device],
            Kind::Partition { .. } => vec![Component::Partition(self.id)],
            Kind::VolumeGroup { .. } => vec![Component::Group(self.id)],
            Kind::Raid { .. } | Kind::Bcache { .. } => vec![Component::Group(self.id), device],
            Kind::CacheSet { .. } => Vec::new(),
        }
    }

    pub(super) fn with_filesystem(&self, filesystem: Option<FilesystemDescription>) -> Self {
        Self {
            filesystem,
            ..self.clone()
        }
    }
}

impl fmt::Display for Device {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.kind.fmt(f)?;
        if let Some(filesystem) = &self.filesystem {
            write!(f, ", {}", filesystem.fstype)?;
            if let Some(label) = &filesystem.label {
                write!(f, " `{label}`")?;
            }
            if let Some(place) = filesystem.mount_point.as_ref().filter(|at| *at != "none") {
                write!(f, " at {place}")?;
            }
            if let Some(options) = &filesystem.mount_options {
                write!(f, " ({options})")?;
            }
        }
        Ok(())
    }
}
