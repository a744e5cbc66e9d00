//! Filesystems.

use sdk_transport::definition::{model, options};

/// A filesystem on a block device or partition, or a special filesystem such as `tmpfs`.
#[model]
pub struct Filesystem {
    /// The filesystem type, such as `ext4`, `fat32`, `lvm-pv` or `tmpfs`.
    pub fstype: String,
    /// The filesystem label.
    pub label: Option<String>,
    /// The UUID of the filesystem.
    pub uuid: Option<String>,
    /// The path at which the filesystem is mounted.
    pub mount_point: Option<String>,
    /// The mount options, as in `/etc/fstab`.
    pub mount_options: Option<String>,
}

/// Options for formatting a block device or partition.
#[options]
pub struct FormatOptions {
    /// The UUID of the filesystem. Default: a generated UUID.
    pub uuid: Option<String>,
    /// The filesystem label.
    pub label: Option<String>,
}
