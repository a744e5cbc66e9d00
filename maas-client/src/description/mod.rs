//! Declarative machine configuration: describe the desired state, preview the steps, and apply them.

mod apply;
mod apply_each;
mod network;
mod normalize;
mod omissions;
mod seen;
mod settings;
mod snapshot;
mod step;
mod storage;

use std::collections::BTreeMap;

use sdk_transport::{Error, definition::options};

pub use apply_each::{Applied, Planned};
pub use step::Difference;

use crate::{
    BondMode, BridgeType, CacheMode, Domain, LinkMode, PowerParameters, RaidLevel, ResourcePool,
    Subnet, Vlan, XmitHashPolicy, Zone, interface::mac_address,
};
use normalize::{byte_size, raid_level};

/// The desired filesystem and mount point. For an existing filesystem, omitted fields keep their values and an empty
/// string clears a field.
#[options]
pub struct FilesystemDescription {
    /// The filesystem type, such as `ext4`, `xfs`, `fat32` or `swap`.
    pub fstype: String,
    /// The filesystem label.
    pub label: Option<String>,
    /// The path at which to mount the filesystem.
    pub mount_point: Option<String>,
    /// The mount options, as in `/etc/fstab`.
    pub mount_options: Option<String>,
}

/// The desired state of a partition. Refer to the first partition of the disk `root` as `root-part1`.
#[options]
pub struct PartitionDescription {
    /// The partition size, in bytes. A file may give it as `500M`. Default: the remaining space on the disk.
    #[spelt(byte_size)]
    pub size: Option<u64>,
    /// Whether the partition has the boot flag.
    pub bootable: bool,
    /// The filesystem on the partition. If omitted, the existing filesystem is kept.
    pub filesystem: Option<FilesystemDescription>,
}

/// The desired state of a disk, and the selectors that identify it.
///
/// With selectors such as `serial` or `min_size`, the first matching disk that no other entry uses is chosen. Without
/// selectors, the disk is matched by `name`, which can change at the next commissioning. If both `partitions` and
/// `filesystem` are omitted, the disk keeps its layout.
#[options]
pub struct DiskDescription {
    /// The name that other entries in the description use to refer to this disk.
    pub name: String,
    /// The stable disk identity that `describe` writes. Ignored on a machine that has none of the disks identified this
    /// way.
    pub identity: Option<String>,
    /// Selects a disk of this model.
    pub model: Option<String>,
    /// Matches the disk with this serial number. Exactly one disk must have it.
    pub serial: Option<String>,
    /// Matches the disk with this persistent path, such as `/dev/disk/by-id/wwn-0x5000c5003d66`, or with this file name
    /// in that directory. Exactly one disk must have it.
    pub id_path: Option<String>,
    /// Minimum disk size, in bytes.
    #[spelt(byte_size)]
    pub min_size: Option<u64>,
    /// Maximum disk size, in bytes.
    #[spelt(byte_size)]
    pub max_size: Option<u64>,
    /// Tags that the disk must have, such as `ssd`. All must match.
    pub tags: Vec<String>,
    /// Whether the disk is the machine's boot disk.
    pub boot: bool,
    /// The disk's partitions, in order from the first. Additional existing partitions are kept. If they cannot be kept,
    /// the description is rejected.
    pub partitions: Vec<PartitionDescription>,
    /// The filesystem on the whole disk, if it has no partitions.
    pub filesystem: Option<FilesystemDescription>,
}

/// The desired state of a software RAID.
#[options]
pub struct RaidDescription {
    /// The name of the RAID, such as `md0`.
    pub name: String,
    /// The RAID level of the array.
    #[spelt(raid_level)]
    pub level: RaidLevel,
    /// The names of the member disks and partitions. If omitted, an existing RAID keeps its members.
    pub devices: Vec<String>,
    /// The names of the spare disks and partitions.
    pub spare_devices: Vec<String>,
    /// The filesystem on the RAID.
    pub filesystem: Option<FilesystemDescription>,
}

/// The desired state of an LVM logical volume. Refer to the volume `root` in the group `vg0` as `vg0-root`.
#[options]
pub struct VolumeDescription {
    /// The name of the logical volume.
    pub name: String,
    /// The volume size, in bytes. A file may give it as `20G`. Default: the present size, or the remaining space in the
    /// volume group if the volume is new or fills the group.
    #[spelt(byte_size)]
    pub size: Option<u64>,
    /// The filesystem on the logical volume.
    pub filesystem: Option<FilesystemDescription>,
}

/// The desired state of an LVM volume group.
#[options]
pub struct VolumeGroupDescription {
    /// The name of the volume group.
    pub name: String,
    /// The names of the disks, partitions and RAIDs to use as physical volumes. If omitted, an existing group keeps them.
    pub devices: Vec<String>,
    /// The logical volumes in the group.
    pub volumes: Vec<VolumeDescription>,
}

/// The desired state of a bcache: a slow backing device cached by a fast device.
#[options]
pub struct BcacheDescription {
    /// The name of the bcache, such as `bcache0`.
    pub name: String,
    /// The name of the backing device (the slow device).
    pub backing_device: String,
    /// The name of the cache device (the fast device). Several bcaches can share it.
    pub cache_device: String,
    /// The bcache write policy: `writeback`, `writethrough` or `writearound`.
    pub cache_mode: Option<CacheMode>,
    /// The filesystem on the bcache.
    pub filesystem: Option<FilesystemDescription>,
}

/// The desired IP configuration of an interface on one subnet.
#[options]
pub struct LinkDescription {
    /// How the interface is assigned an IP address on the subnet.
    pub mode: LinkMode,
    /// The ID, CIDR or name of the subnet to link the interface to.
    #[of(Subnet)]
    pub subnet: Option<String>,
    /// The IP address to assign, if the link's mode is static.
    pub ip_address: Option<String>,
    /// Whether the subnet's gateway becomes the machine's default gateway for its IP family.
    pub default_gateway: bool,
}

/// The desired state of a physical network interface, and the selectors that identify it.
///
/// With selectors such as `mac_address`, the first matching interface that no other entry uses is chosen. Without
/// selectors, the interface is matched by `name`.
#[options]
pub struct InterfaceDescription {
    /// The name that other entries in the description use to refer to this interface.
    pub name: String,
    /// Selects the interface that has this MAC address.
    #[spelt(mac_address)]
    pub mac_address: Option<String>,
    /// Minimum link speed of the interface, in Mbit/s.
    pub min_link_speed: Option<u32>,
    /// The interface's VLAN. Default: the VLAN of its first subnet.
    ///
    /// A number is first looked up as a MAAS VLAN ID (the VLAN's `id`). If no VLAN has that ID, the number is a VID
    /// (802.1Q tag): of a VLAN in the interface's fabric, or else of the only VLAN in the region with that VID.
    #[of(Vlan)]
    pub vlan: Option<i64>,
    /// The interface's MTU, in bytes.
    pub mtu: Option<u32>,
    /// The complete list of the interface's subnet links. An empty list changes nothing. To remove all addresses, give
    /// one link with the mode `link_up`.
    pub links: Option<Vec<LinkDescription>>,
    /// The name of the interface's fabric. `vlan` is then a VID in this fabric. Default VID: 0, the untagged VLAN.
    pub fabric: Option<String>,
}

/// The desired state of a network bond.
#[options]
pub struct BondDescription {
    /// The name of the bond, such as `bond0`.
    pub name: String,
    /// The names of the interfaces to bond. If omitted, an existing bond keeps its members.
    pub parents: Vec<String>,
    /// The Linux bonding mode of the bond.
    pub mode: Option<BondMode>,
    /// The bond's MTU, in bytes.
    pub mtu: Option<u32>,
    /// The subnet links (IP configuration) of the interface.
    pub links: Option<Vec<LinkDescription>>,
    /// The transmit hash policy, which selects the bond member for a flow.
    pub xmit_hash_policy: Option<XmitHashPolicy>,
    /// The LACP packet rate: `slow` or `fast`.
    pub lacp_rate: Option<String>,
    /// How often the bond checks the links of its members, in milliseconds.
    pub miimon: Option<u32>,
    /// The delay before a member is enabled after its link recovers, in milliseconds.
    pub updelay: Option<u32>,
    /// The delay before a member is disabled after its link fails, in milliseconds.
    pub downdelay: Option<u32>,
    /// The number of gratuitous ARP messages to send after a failover. Maximum: 255.
    pub num_grat_arp: Option<u32>,
    /// The MAC address of the bond. Default: that of a member.
    #[spelt(mac_address)]
    pub mac_address: Option<String>,
    /// The interface's complete list of tags.
    pub tags: Option<Vec<String>>,
    /// Whether to accept IPv6 router advertisements.
    pub accept_ra: Option<bool>,
}

/// The desired state of a tagged VLAN interface. Refer to it by the name that MAAS assigns, such as `bond0.10`.
#[options]
pub struct VlanDescription {
    /// The name of the parent interface.
    pub parent: String,
    /// The VLAN to tag traffic for.
    ///
    /// A number is first looked up as a MAAS VLAN ID (the VLAN's `id`). If no VLAN has that ID, the number is a VID
    /// (802.1Q tag): of a VLAN in the interface's fabric, or else of the only VLAN in the region with that VID.
    #[of(Vlan)]
    pub vlan: i64,
    /// The VLAN interface's MTU, in bytes.
    pub mtu: Option<u32>,
    /// The subnet links (IP configuration) of the interface.
    pub links: Option<Vec<LinkDescription>>,
    /// The interface's complete list of tags.
    pub tags: Option<Vec<String>>,
    /// Whether to accept IPv6 router advertisements.
    pub accept_ra: Option<bool>,
}

/// The desired state of a network bridge.
#[options]
pub struct BridgeDescription {
    /// The name of the bridge, such as `br0`.
    pub name: String,
    /// The name of the parent interface.
    pub parent: String,
    /// The bridge type: a standard Linux bridge or Open vSwitch.
    pub kind: Option<BridgeType>,
    /// The bridge's MTU, in bytes.
    pub mtu: Option<u32>,
    /// The subnet links (IP configuration) of the interface.
    pub links: Option<Vec<LinkDescription>>,
    /// Whether to enable the Spanning Tree Protocol (STP).
    pub stp: Option<bool>,
    /// The forward delay, in seconds.
    pub fd: Option<u32>,
    /// The MAC address of the bridge. Default: that of its parent.
    #[spelt(mac_address)]
    pub mac_address: Option<String>,
    /// The interface's complete list of tags.
    pub tags: Option<Vec<String>>,
    /// Whether to accept IPv6 router advertisements.
    pub accept_ra: Option<bool>,
}

/// The desired configuration of a machine: its settings, storage and networking.
///
/// Disks, interfaces, tags and fields that you omit are not changed, and an empty list changes nothing. To remove
/// something, use `remove`, `remove_tags` or `only`.
#[options]
pub struct MachineDescription {
    /// The machine's hostname, without the domain.
    pub hostname: Option<String>,
    /// The name of the DNS domain.
    #[of(Domain)]
    pub domain: Option<String>,
    /// A description of the machine.
    pub description: Option<String>,
    /// The name of the availability zone.
    #[of(Zone)]
    pub zone: Option<String>,
    /// The name of the resource pool.
    #[of(ResourcePool)]
    pub pool: Option<String>,
    /// Tags to add to the machine. Existing tags are kept, and tags that do not exist in MAAS are created.
    pub tags: Option<Vec<String>>,
    /// Tags to remove from the machine.
    pub remove_tags: Vec<String>,
    /// The power driver, such as `ipmi`.
    pub power_type: Option<String>,
    /// The parameters of the power driver, such as the BMC address and credentials. A value of the form `{env: NAME}` or
    /// `env:NAME` is read from that environment variable.
    pub power_parameters: Option<PowerParameters>,
    /// The minimum kernel version that the machine may run.
    pub min_hwe_kernel: Option<String>,
    /// Kernel command-line options. They are stored in a dedicated MAAS tag.
    pub kernel_opts: Option<String>,
    /// Kernel options for the machine's other tags, keyed by tag name. Used when a tag does not exist in the region
    /// yet.
    pub tag_kernel_opts: BTreeMap<String, String>,
    /// The physical disks and their layout.
    pub disks: Option<Vec<DiskDescription>>,
    /// The software RAIDs to configure.
    pub raids: Vec<RaidDescription>,
    /// The LVM volume groups to configure.
    pub volume_groups: Vec<VolumeGroupDescription>,
    /// The bcache devices to configure.
    pub bcaches: Vec<BcacheDescription>,
    /// The machine's physical network interfaces.
    pub interfaces: Option<Vec<InterfaceDescription>>,
    /// The network bonds to configure.
    pub bonds: Vec<BondDescription>,
    /// The tagged VLAN interfaces to configure.
    pub vlans: Vec<VlanDescription>,
    /// The network bridges to configure.
    pub bridges: Vec<BridgeDescription>,
    /// The names of RAIDs, volume groups, logical volumes, bcaches, bonds, VLANs and bridges to remove, unless the
    /// description also defines them. A disk name removes everything on that disk. Names that no longer exist are
    /// ignored.
    pub remove: Vec<String>,
    /// Whether to remove everything that is not listed, in the sections that the description uses.
    ///
    /// With `tags`, all other tags are removed. With storage, everything else on all disks is removed. With interfaces,
    /// all other bonds, VLANs, bridges and IP addresses are removed.
    pub only: bool,
}

/// Whether a description covers storage.
fn describes_storage(description: &MachineDescription) -> bool {
    description
        .disks
        .as_ref()
        .is_some_and(|disks| !disks.is_empty())
        || !description.raids.is_empty()
        || !description.volume_groups.is_empty()
        || !description.bcaches.is_empty()
}

/// Whether a description covers interfaces.
fn describes_network(description: &MachineDescription) -> bool {
    description
        .interfaces
        .as_ref()
        .is_some_and(|nics| !nics.is_empty())
        || !description.bonds.is_empty()
        || !description.vlans.is_empty()
        || !description.bridges.is_empty()
}

fn deleted_dependency_error(name: &str, below: &str) -> Error {
    Error::invalid_input(format!(
        "\"{name}\" depends on \"{below}\", which must be deleted to apply the description"
    ))
    .with_hint(format!("add \"{below}\" to the description"))
}

impl MachineDescription {
    /// The links of all interfaces.
    fn links(&self) -> impl Iterator<Item = &LinkDescription> {
        let nics = self.interfaces.iter().flatten().map(|nic| &nic.links);
        let bonds = self.bonds.iter().map(|bond| &bond.links);
        let vlans = self.vlans.iter().map(|vlan| &vlan.links);
        let bridges = self.bridges.iter().map(|bridge| &bridge.links);
        let links = nics.chain(bonds).chain(vlans).chain(bridges);
        links.flatten().flatten()
    }

    /// The MTUs of all interfaces.
    fn mtus_mut(&mut self) -> impl Iterator<Item = &mut Option<u32>> {
        let nics = self.interfaces.iter_mut().flatten();
        nics.map(|nic| &mut nic.mtu)
            .chain(self.bonds.iter_mut().map(|bond| &mut bond.mtu))
            .chain(self.vlans.iter_mut().map(|vlan| &mut vlan.mtu))
            .chain(self.bridges.iter_mut().map(|bridge| &mut bridge.mtu))
    }

    /// The lists of links of all interfaces.
    fn links_mut(&mut self) -> impl Iterator<Item = &mut Vec<LinkDescription>> {
        let nics = self.interfaces.iter_mut().flatten();
        let nics = nics.map(|nic| &mut nic.links);
        let bonds = self.bonds.iter_mut().map(|bond| &mut bond.links);
        let vlans = self.vlans.iter_mut().map(|vlan| &mut vlan.links);
        let bridges = self.bridges.iter_mut().map(|bridge| &mut bridge.links);
        nics.chain(bonds).chain(vlans).chain(bridges).flatten()
    }
}
