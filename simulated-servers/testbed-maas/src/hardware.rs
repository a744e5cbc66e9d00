//! Tracks each machine's physical disks, including disks unknown to MAAS, and whether their data was wiped.

use serde::Serialize;

use super::RegionError;
use super::node::Node;
use super::sequence::Sequences;
use super::state::State;
use super::status::Status;
use super::storage::{BlockDevice, DeviceBacking, FileSystemSlots};

/// A physical disk of a simulated machine, and whether its data was wiped.
///
/// - Deploying to disk clears the start of every disk that MAAS knows, even if the storage configuration does not use
///   it.
/// - A disk deleted from MAAS stays in the machine and keeps its data. Erasing on release clears that disk too.
/// - An ephemeral (in-memory) deployment clears no disks.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Disk {
    /// The device name, such as `sda`.
    pub name: String,
    /// The disk's serial number, or an empty string if the disk has none.
    pub serial: String,
    /// The disk size in bytes.
    pub size: u64,
    /// Whether MAAS has a record of the disk.
    ///
    /// A disk deleted from MAAS reappears when the machine is commissioned, or deployed with hardware sync.
    pub known: bool,
    /// Whether the disk's data is intact since the start, or since the last
    /// [`Region::fill_disks`](super::Region::fill_disks).
    pub survived: bool,
    /// The action that first wiped the disk, such as `deployment of ubuntu/jammy`, `disk erasing` or `test fio`.
    pub wiped_by: Option<String>,
    /// The simulated time at which the disk was wiped, in milliseconds since the Unix epoch.
    pub wiped_at_ms: Option<i64>,
}

/// A disk in the machine.
#[derive(Clone, Debug)]
pub(crate) struct HardwareDisk {
    /// The disk as commissioning discovers it. The ID is that of its current or former block device in MAAS.
    pub(crate) found: BlockDevice,
    /// The operation that wiped the disk, and the time in milliseconds.
    wiped: Option<(String, i64)>,
}

impl HardwareDisk {
    pub(crate) fn new(device: &BlockDevice) -> Self {
        Self {
            found: BlockDevice {
                table: None,
                formatted: FileSystemSlots::default(),
                ..device.clone()
            },
            wiped: None,
        }
    }

    /// Whether a block device is this disk. Like MAAS, compares the serial number or the path.
    fn is_same_disk(&self, other: &BlockDevice) -> bool {
        match (&self.found.backing, &other.backing) {
            (
                DeviceBacking::Disk {
                    serial, id_path, ..
                },
                DeviceBacking::Disk {
                    serial: other_serial,
                    id_path: other_path,
                    ..
                },
            ) => {
                (!serial.is_empty() && serial == other_serial)
                    || (!id_path.is_empty() && id_path == other_path)
            }
            _ => false,
        }
    }
}

impl Node {
    /// Matches a block device that an admin created to a disk that was deleted from MAAS, or else adds a new disk.
    pub(crate) fn attach_disk(&mut self, device: &BlockDevice) {
        let storage = &self.storage;
        let mut forgotten = self
            .disks
            .iter_mut()
            .filter(|disk| storage.device(disk.found.id).is_none());
        match forgotten.find(|disk| disk.is_same_disk(device)) {
            Some(disk) => disk.found.id = device.id,
            None => self.disks.push(HardwareDisk::new(device)),
        }
    }

    /// Refreshes the block device of every physical disk, and creates any that are missing.
    pub(crate) fn discover_disks(&mut self, sequences: &mut Sequences) {
        for disk in &mut self.disks {
            if let Some(known) = self.storage.device_mut(disk.found.id) {
                *known = BlockDevice {
                    table: known.table.take(),
                    formatted: std::mem::take(&mut known.formatted),
                    ..disk.found.clone()
                };
            } else {
                disk.found.id = sequences.next("blockdevice");
                self.storage.devices.push(disk.found.clone());
            }
        }
    }
}

impl State {
    /// Marks the matching disks as wiped, unless they already are.
    fn wipe_matching_disks(
        &mut self,
        at: usize,
        by: &str,
        should_wipe: impl Fn(&Node, u64) -> bool,
    ) {
        let now = self.now.div_euclid(1000);
        let mut disks = std::mem::take(&mut self.nodes[at].disks);
        for disk in &mut disks {
            if disk.wiped.is_none() && should_wipe(&self.nodes[at], disk.found.id) {
                disk.wiped = Some((by.to_owned(), now));
            }
        }
        self.nodes[at].disks = disks;
    }

    /// Wipes disks, which is the first step after a machine network-boots for deployment or erasing.
    pub(crate) fn wipe_disks(&mut self, at: usize) {
        let node = &self.nodes[at];
        match node.status() {
            Status::Deploying if self.has_incomplete_image(node) => {}
            Status::Deploying if !node.bool_field("ephemeral_deploy") => {
                let by = format!(
                    "deployment of {}/{}",
                    node.text_field("osystem"),
                    node.text_field("distro_series")
                );
                // The installer clears only the disks that MAAS knows.
                self.wipe_matching_disks(at, &by, |node, id| node.storage.device(id).is_some());
            }
            Status::DiskErasing => self.wipe_matching_disks(at, "disk erasing", |_, _| true),
            Status::Releasing if node.has_pending_wipe() => {
                self.wipe_matching_disks(at, "disk erasing", |_, _| true);
            }
            _ => {}
        }
    }

    /// Wipes the disks on which destructive tests run.
    pub(crate) fn wipe_tested_disks(&mut self, at: usize) {
        for (test, disk) in self.nodes[at].destructive_tests() {
            self.wipe_matching_disks(at, &format!("test {test}"), |_, id| id == disk);
        }
    }

    fn disks(&self, at: usize) -> Vec<Disk> {
        let node = &self.nodes[at];
        let rendered = node.disks.iter().map(|disk| {
            let serial = match &disk.found.backing {
                DeviceBacking::Disk { serial, .. } => serial.clone(),
                DeviceBacking::Group { .. } => String::new(),
            };
            Disk {
                name: disk.found.name.clone(),
                serial,
                size: disk.found.size,
                known: node.storage.device(disk.found.id).is_some(),
                survived: disk.wiped.is_none(),
                wiped_by: disk.wiped.as_ref().map(|(by, _)| by.clone()),
                wiped_at_ms: disk.wiped.as_ref().map(|(_, at_ms)| *at_ms),
            }
        });
        rendered.collect()
    }
}

impl super::Region {
    /// Returns the machine's physical disks, including disks deleted from MAAS, and whether their data survived.
    ///
    /// ```
    /// # mod palette_maas { pub mod testbed { pub use testbed_maas as maas; } }
    /// use palette_maas::testbed::maas::{Region, RegionError};
    ///
    /// fn assert_data_is_intact(region: &Region) -> Result<(), RegionError> {
    ///     let disks = region.disks("node12")?;
    ///     assert!(disks.iter().all(|disk| disk.known && disk.survived));
    ///     Ok(())
    /// }
    /// ```
    ///
    /// # Errors
    /// [`RegionError`] if no machine has this hostname.
    pub fn disks(&self, hostname: &str) -> Result<Vec<Disk>, RegionError> {
        self.with_machine_named(hostname, |state, at| state.disks(at))
    }

    /// Writes new data to all of the machine's disks. [`disks`](Self::disks) then reports whether this data survives.
    ///
    /// # Errors
    /// [`RegionError`] if no machine has this hostname.
    pub fn fill_disks(&self, hostname: &str) -> Result<Vec<Disk>, RegionError> {
        self.with_machine_named(hostname, |state, at| {
            for disk in &mut state.nodes[at].disks {
                disk.wiped = None;
            }
            state.disks(at)
        })
    }

    /// Sets the machine's serial number. Each of its disks gets one too: `serial`, a dash and the disk's name.
    ///
    /// # Errors
    /// [`RegionError`] if no machine has this hostname.
    pub fn set_serial(&self, hostname: &str, serial: &str) -> Result<Vec<Disk>, RegionError> {
        self.with_machine_named(hostname, |state, at| {
            let node = &mut state.nodes[at];
            let mut info = node
                .own
                .get("hardware_info")
                .and_then(|info| info.as_object())
                .cloned()
                .unwrap_or_default();
            info.insert("system_serial".to_owned(), serial.into());
            node.set("hardware_info", info);
            for disk in &mut node.disks {
                let value = format!("{serial}-{}", disk.found.name);
                for device in node
                    .storage
                    .device_mut(disk.found.id)
                    .into_iter()
                    .chain([&mut disk.found])
                {
                    if let DeviceBacking::Disk { serial, .. } = &mut device.backing {
                        serial.clone_from(&value);
                    }
                }
            }
            state.disks(at)
        })
    }

    pub(crate) fn with_machine_named<T>(
        &self,
        hostname: &str,
        act: impl FnOnce(&mut State, usize) -> T,
    ) -> Result<T, RegionError> {
        let mut state = self.state();
        let mut nodes = state.nodes.iter();
        let at = nodes.position(|node| node.is_machine() && node.hostname() == hostname);
        let at = at.ok_or_else(|| RegionError {
            status: 404,
            message: format!("machine '{hostname}' does not exist"),
        })?;
        Ok(act(&mut state, at))
    }
}
