//! Network interfaces and their subnet links.

use std::collections::BTreeMap;

use serde_json::Value;

use sdk_transport::{
    Error, List, Patch,
    definition::{Key, calls, model, open_enum, options},
};

use crate::{
    Controller, Device, Machine, Subnet, Vlan, form::CommaList, ignored_options::by_state,
};

/// Normalizes a MAC address to the MAAS format. Accepts `52-54-00-12-34-56`, `5254.0012.3456` and uppercase digits.
pub(crate) fn mac_address(text: &str) -> String {
    let digits: Vec<char> = text
        .chars()
        .filter(|letter| !matches!(letter, ':' | '-' | '.'))
        .map(|digit| digit.to_ascii_lowercase())
        .collect();
    if digits.len() != 12 || !digits.iter().all(char::is_ascii_hexdigit) {
        return text.to_owned();
    }
    let pairs: Vec<String> = digits.chunks(2).map(|pair| pair.iter().collect()).collect();
    pairs.join(":")
}

/// The type of a network interface.
#[open_enum]
pub enum InterfaceType {
    /// A physical NIC port.
    Physical = "physical",
    /// A bond of several interfaces.
    Bond = "bond",
    /// A network bridge.
    Bridge = "bridge",
    /// A tagged VLAN interface on top of another interface.
    Vlan = "vlan",
    /// An alias of another interface.
    Alias = "alias",
    /// An interface that was observed on the network but is not modelled in MAAS.
    #[default]
    Unknown = "unknown",
}

/// How an interface is assigned an IP address on a subnet.
#[open_enum]
pub enum LinkMode {
    /// MAAS assigns a free IP address at deployment.
    Auto = "auto",
    /// The interface gets its IP address through DHCP.
    Dhcp = "dhcp",
    /// The interface has a static IP address.
    Static = "static",
    /// The interface is brought up without an IP address.
    #[default]
    LinkUp = "link_up",
}

/// A link between an interface and a subnet, with its IP configuration.
#[model(key = "id")]
pub struct Link {
    /// The ID of this link between the interface and a subnet.
    pub id: i64,
    /// How the interface is assigned an IP address on the subnet.
    pub mode: LinkMode,
    /// The IP address of the link, if one is assigned.
    pub ip_address: Option<String>,
    /// The linked subnet. May be absent if the mode is `link_up`.
    pub subnet: Option<Subnet>,
}

/// An IP address that commissioning discovered on an interface.
#[model]
pub struct DiscoveredAddress {
    /// The IP address that MAAS discovered on the interface.
    pub ip_address: Option<String>,
    /// The subnet that contains the address.
    pub subnet: Option<Subnet>,
}

/// A network interface of a machine.
#[model(key = "id")]
pub struct Interface {
    /// The ID of the interface.
    pub id: i64,
    /// The system ID of the machine.
    pub system_id: String,
    /// The name of the interface, such as `eth0`.
    pub name: String,
    /// The interface type, such as physical, bond, bridge or VLAN.
    #[wire("type")]
    pub kind: InterfaceType,
    /// The MAC address of the interface.
    pub mac_address: Option<String>,
    /// The VLAN of the interface. `None` if the interface is disconnected.
    pub vlan: Option<Vlan>,
    /// The names of the parent interfaces, such as the members of a bond.
    pub parents: Vec<String>,
    /// The names of the interfaces that are built on this one.
    pub children: Vec<String>,
    /// The tags of the interface.
    pub tags: Vec<String>,
    /// Whether the interface is enabled.
    pub enabled: bool,
    /// The subnet links (IP configuration) of the interface.
    pub links: Vec<Link>,
    /// Type-specific parameters, such as `mtu`, `bond_mode` or `bridge_stp`.
    pub params: BTreeMap<String, Value>,
    /// The IP addresses that commissioning discovered.
    pub discovered: Vec<DiscoveredAddress>,
    /// The interface's effective MTU, in bytes.
    pub effective_mtu: i64,
    /// The NIC vendor.
    pub vendor: Option<String>,
    /// The NIC model.
    pub product: Option<String>,
    /// The NIC firmware version.
    pub firmware_version: Option<String>,
    /// Whether the NIC has a link (a cable is connected).
    pub link_connected: bool,
    /// The maximum speed of the NIC, in Mbit/s, or 0 if unknown.
    pub interface_speed: i64,
    /// The negotiated link speed, in Mbit/s, or 0 if unknown.
    pub link_speed: i64,
    /// The index of the NUMA node that the interface is attached to.
    pub numa_node: Option<i64>,
    /// The maximum number of SR-IOV virtual functions that the NIC supports.
    pub sriov_max_vf: i64,
    /// The API path of the interface.
    pub resource_uri: String,
}

/// The Linux bonding mode.
#[open_enum]
pub enum BondMode {
    /// One member is active, and another takes over if it fails.
    #[default]
    ActiveBackup = "active-backup",
    /// Packets are sent over the members in round-robin order.
    BalanceRr = "balance-rr",
    /// A hash of the source and destination selects the member.
    BalanceXor = "balance-xor",
    /// The bond sends every packet over all of its member interfaces.
    Broadcast = "broadcast",
    /// IEEE 802.3ad link aggregation (LACP). Requires switch support.
    Lacp = "802.3ad",
    /// Outgoing traffic is balanced across the members by load.
    BalanceTlb = "balance-tlb",
    /// Outgoing and incoming traffic is balanced across the members by load.
    BalanceAlb = "balance-alb",
}

/// The transmit hash policy, which selects the bond member for a flow.
#[open_enum]
pub enum XmitHashPolicy {
    /// Selects the bond member for a packet by hashing the MAC addresses.
    #[default]
    Layer2 = "layer2",
    /// Selects the bond member for a packet by hashing the MAC and IP addresses.
    Layer2And3 = "layer2+3",
    /// Selects the bond member for a packet by hashing the IP addresses and ports.
    Layer3And4 = "layer3+4",
    /// Hashes the inner MAC and IP addresses of encapsulated traffic.
    Encap2And3 = "encap2+3",
    /// Hashes the inner IP addresses and ports of encapsulated traffic.
    Encap3And4 = "encap3+4",
}

/// The implementation of a network bridge.
#[open_enum]
pub enum BridgeType {
    /// A standard Linux kernel bridge.
    #[default]
    Standard = "standard",
    /// An Open vSwitch bridge.
    Ovs = "ovs",
}

/// Optional settings for a new interface.
#[options]
pub struct CreatePhysical {
    /// The interface name. Default: `eth` followed by a number.
    pub name: Option<String>,
    /// The MAAS ID of the VLAN. If omitted, the interface is disconnected.
    #[of(Vlan)]
    pub vlan: Option<i64>,
    /// The tags of the interface.
    pub tags: Option<CommaList>,
    /// The interface's MTU, in bytes.
    pub mtu: Option<u32>,
    /// Whether to accept IPv6 router advertisements.
    pub accept_ra: Option<bool>,
    /// Whether the interface is enabled. Default: true.
    pub enabled: Option<bool>,
    /// The index of the NUMA node that the interface is attached to.
    pub numa_node: Option<u32>,
}

/// Optional settings for a new bond.
#[options]
pub struct CreateBond {
    /// The MAC address of the bond. Default: the MAC address of its first member.
    #[spelt(mac_address)]
    pub mac_address: Option<String>,
    /// The MAAS ID of the VLAN. Default: the VLAN of the members, which must all be on the same VLAN.
    #[of(Vlan)]
    pub vlan: Option<i64>,
    /// The tags of the bond.
    pub tags: Option<CommaList>,
    /// The bond's MTU, in bytes.
    pub mtu: Option<u32>,
    /// Whether to accept IPv6 router advertisements.
    pub accept_ra: Option<bool>,
    /// The Linux bonding mode of the bond.
    pub bond_mode: Option<BondMode>,
    /// How often the bond checks the links of its members, in milliseconds. Default: 100.
    pub bond_miimon: Option<u32>,
    /// The delay before a bond member is disabled after its link fails, in milliseconds.
    pub bond_downdelay: Option<u32>,
    /// The delay before a bond member is enabled after its link recovers, in milliseconds.
    pub bond_updelay: Option<u32>,
    /// The LACP packet rate: `slow` (every 30 seconds) or `fast` (every second, the default).
    pub bond_lacp_rate: Option<String>,
    /// The transmit hash policy, which selects the bond member for a flow.
    pub bond_xmit_hash_policy: Option<XmitHashPolicy>,
    /// The number of gratuitous ARP messages to send after a failover. Default: 1.
    pub bond_num_grat_arp: Option<u32>,
}

/// Optional settings for a new bridge.
#[options]
pub struct CreateBridge {
    /// The name of the bridge. Required by MAAS.
    pub name: Option<String>,
    /// The MAC address of the bridge. Default: the MAC address of the parent interface.
    #[spelt(mac_address)]
    pub mac_address: Option<String>,
    /// The MAAS ID of the VLAN. Default: the VLAN of the parent interface.
    #[of(Vlan)]
    pub vlan: Option<i64>,
    /// The tags of the bridge.
    pub tags: Option<CommaList>,
    /// The bridge's MTU, in bytes.
    pub mtu: Option<u32>,
    /// Whether to accept IPv6 router advertisements.
    pub accept_ra: Option<bool>,
    /// The bridge type: a standard Linux bridge or Open vSwitch.
    pub bridge_type: Option<BridgeType>,
    /// Whether to enable the Spanning Tree Protocol (STP) on the bridge.
    pub bridge_stp: Option<bool>,
    /// The bridge forward delay, in seconds. Default: 15.
    pub bridge_fd: Option<u32>,
}

/// Optional settings for a new VLAN interface.
#[options]
pub struct CreateVlanInterface {
    /// The tags of the VLAN interface.
    pub tags: Option<CommaList>,
    /// The VLAN interface's MTU, in bytes.
    pub mtu: Option<u32>,
    /// Whether to accept IPv6 router advertisements.
    pub accept_ra: Option<bool>,
}

/// The fields to update on an interface. On a deployed machine, only the name, the MAC address and the link status and
/// speeds can be changed.
#[options]
pub struct UpdateInterface {
    /// The new name of the interface.
    pub name: Option<String>,
    /// The MAC address of the interface.
    #[spelt(mac_address)]
    pub mac_address: Option<String>,
    /// The MAAS ID of the VLAN. Clear it to disconnect the interface.
    #[of(Vlan)]
    pub vlan: Patch<i64>,
    /// The tags of the interface.
    pub tags: Patch<CommaList>,
    /// The interface's MTU, in bytes.
    pub mtu: Patch<u32>,
    /// Whether to accept IPv6 router advertisements.
    pub accept_ra: Option<bool>,
    /// The IDs of a bond's member interfaces. In MAAS 3.8 or newer, this can also be the parent of a bridge.
    #[of(Interface)]
    pub parents: Option<Vec<i64>>,
    /// The ID of the parent interface of a bridge or VLAN interface.
    // MAAS reads `parent` for a VLAN only.
    #[wire("parents")]
    #[of(Interface)]
    pub parent: Option<i64>,
    /// The Linux bonding mode of the bond.
    pub bond_mode: Option<BondMode>,
    /// The link monitoring interval of a bond, in milliseconds.
    pub bond_miimon: Option<u32>,
    /// The delay before a bond member is disabled after its link fails, in milliseconds.
    pub bond_downdelay: Option<u32>,
    /// The delay before a bond member is enabled after its link recovers, in milliseconds.
    pub bond_updelay: Option<u32>,
    /// The LACP packet rate: `slow` or `fast`.
    pub bond_lacp_rate: Option<String>,
    /// The transmit hash policy, which selects the bond member for a flow.
    pub bond_xmit_hash_policy: Option<XmitHashPolicy>,
    /// The number of gratuitous ARP messages that a bond sends after a failover.
    pub bond_num_grat_arp: Option<u32>,
    /// The bridge type: a standard Linux bridge or Open vSwitch.
    pub bridge_type: Option<BridgeType>,
    /// Whether to enable the Spanning Tree Protocol (STP) on a bridge.
    pub bridge_stp: Option<bool>,
    /// A bridge's forward delay, in seconds.
    pub bridge_fd: Option<u32>,
    /// Whether a physical interface is enabled.
    pub enabled: Option<bool>,
    /// The index of the NUMA node that a physical interface is attached to.
    pub numa_node: Option<u32>,
    /// Whether the NIC has a link (a cable is connected).
    pub link_connected: Option<bool>,
    /// The maximum speed of the NIC, in Mbit/s.
    pub interface_speed: Option<u32>,
    /// The negotiated link speed, in Mbit/s.
    pub link_speed: Option<u32>,
}

/// Options for linking an interface to a subnet.
#[options]
pub struct LinkOptions {
    /// The ID of the subnet to link the interface to.
    #[of(Subnet)]
    pub subnet: Option<i64>,
    /// The IP address, for `LinkMode::Static`. Default: a free address in the subnet.
    pub ip_address: Option<String>,
    /// Whether to create the link even if it conflicts with existing links on the interface.
    pub force: Option<bool>,
    /// Whether to use the subnet's gateway as the machine's default gateway.
    pub default_gateway: Option<bool>,
}

/// Manages the network interfaces of a node. Identify an interface by ID or name.
///
/// Admins can change a machine's interfaces while it is New, Ready, Allocated, Broken or Failed testing. The owner of a
/// device can also change that device's interfaces.
///
/// ```no_run
/// # mod palette_maas { pub use maas_client as maas; }
/// # async fn example(maas: maas_client::Client) -> Result<(), maas_client::Error> {
/// use palette_maas::maas::{LinkMode, LinkOptions};
///
/// let interfaces = maas.interfaces("node01");
/// interfaces.link_subnet("eth1", LinkMode::Auto, &LinkOptions::new().subnet(3)).await?;
/// # Ok(())
/// # }
/// ```
#[calls(interfaces(#[of(Machine, Device, Controller)] system_id), noun = "interface")]
impl Interfaces {
    /// Lists all interfaces of the node.
    #[get("nodes/{system_id}/interfaces/")]
    pub async fn list(&self) -> Result<List<Interface>, Error>;

    /// Gets an interface.
    #[get("nodes/{system_id}/interfaces/{interface}/")]
    pub async fn get(&self, #[of(Interface)] interface: impl Into<Key>)
    -> Result<Interface, Error>;

    /// Adds a physical interface that commissioning did not detect.
    ///
    /// # Errors
    /// [`AlreadyExists`](crate::ErrorKind::AlreadyExists) if another interface has this MAC address.
    #[post("nodes/{system_id}/interfaces/", op = "create_physical", administrator)]
    pub async fn create_physical(
        &self,
        #[spelt(mac_address)] mac_address: &str,
        options: &CreatePhysical,
    ) -> Result<Interface, Error>;

    /// Creates a bond from several interfaces.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if the interfaces are on different VLANs, or one is already in a
    /// bond.
    #[post("nodes/{system_id}/interfaces/", op = "create_bond", administrator)]
    pub async fn create_bond(
        &self,
        name: &str,
        #[of(Interface)] parents: &[i64],
        options: &CreateBond,
    ) -> Result<Interface, Error>;

    /// Creates a bridge on an interface.
    #[post("nodes/{system_id}/interfaces/", op = "create_bridge", administrator)]
    pub async fn create_bridge(
        &self,
        #[of(Interface)] parent: i64,
        options: &CreateBridge,
    ) -> Result<Interface, Error>;

    /// Creates a tagged VLAN interface on a parent interface.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if the VLAN is untagged or the VLAN interface already exists.
    #[post("nodes/{system_id}/interfaces/", op = "create_vlan", administrator)]
    pub async fn create_vlan(
        &self,
        #[of(Interface)] parent: i64,
        #[of(Vlan)] vlan: i64,
        options: &CreateVlanInterface,
    ) -> Result<Interface, Error>;

    /// Updates an interface.
    /// Requires the owner or an administrator.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if there is no such interface.
    /// [`InvalidInput`](crate::ErrorKind::InvalidInput) if MAAS would ignore a change. On a Deployed machine, only the
    /// name, MAC address, link state and speeds can change. On a controller, only the VLAN, link state and speeds can
    /// change.
    pub async fn update(
        &self,
        #[of(Interface)] interface: impl Into<Key>,
        options: &UpdateInterface,
    ) -> Result<Interface, Error> {
        let interface: Key = interface.into();
        let current = self.get(interface).await?;
        let node = self.client.nodes().get(&current.system_id).await?;
        by_state::check_interface_update(&node, &current, options)
            .map_err(|error| error.with_operation("interface.update"))?;

        self.update_unchecked(current.id, options).await
    }

    #[put("nodes/{system_id}/interfaces/{interface}/", owner, called = "update")]
    pub(crate) async fn update_unchecked(
        &self,
        #[of(Interface)] interface: impl Into<Key>,
        options: &UpdateInterface,
    ) -> Result<Interface, Error>;

    /// Deletes an interface. Returns whether it existed.
    #[delete("nodes/{system_id}/interfaces/{interface}/", owner)]
    pub async fn delete(&self, #[of(Interface)] interface: impl Into<Key>) -> Result<bool, Error>;

    /// Links an interface to a subnet.
    ///
    /// # Errors
    /// [`AlreadyExists`](crate::ErrorKind::AlreadyExists) if the IP address is in use.
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if it is outside the subnet.
    #[post("nodes/{system_id}/interfaces/{interface}/", op = "link_subnet", owner)]
    pub async fn link_subnet(
        &self,
        #[of(Interface)] interface: impl Into<Key>,
        mode: LinkMode,
        options: &LinkOptions,
    ) -> Result<Interface, Error>;

    /// Removes a subnet link from an interface. Identify the link by its ID.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if the interface has no such link.
    #[post(
        "nodes/{system_id}/interfaces/{interface}/",
        op = "unlink_subnet",
        owner
    )]
    pub async fn unlink_subnet(
        &self,
        #[of(Interface)] interface: impl Into<Key>,
        #[wire("id")]
        #[of(Link)]
        link: i64,
    ) -> Result<Interface, Error>;

    /// Disconnects an interface from its VLAN. Also removes all of its subnet links.
    #[post(
        "nodes/{system_id}/interfaces/{interface}/",
        op = "disconnect",
        owner,
        idempotent
    )]
    pub async fn disconnect(
        &self,
        #[of(Interface)] interface: impl Into<Key>,
    ) -> Result<Interface, Error>;

    /// Sets the machine's default gateway to the gateway of an interface's subnet. Pass `link` if the interface has
    /// several links.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if the subnet has no gateway.
    #[post(
        "nodes/{system_id}/interfaces/{interface}/",
        op = "set_default_gateway",
        owner,
        idempotent
    )]
    pub async fn set_default_gateway(
        &self,
        #[of(Interface)] interface: impl Into<Key>,
        #[wire("link_id")]
        #[of(Link)]
        link: Option<i64>,
    ) -> Result<Interface, Error>;

    /// Adds a tag to an interface. Interface constraints can match the tag during allocation.
    #[post(
        "nodes/{system_id}/interfaces/{interface}/",
        op = "add_tag",
        owner,
        idempotent
    )]
    pub async fn add_tag(
        &self,
        #[of(Interface)] interface: impl Into<Key>,
        tag: &str,
    ) -> Result<Interface, Error>;

    /// Removes a tag from an interface.
    #[post(
        "nodes/{system_id}/interfaces/{interface}/",
        op = "remove_tag",
        owner,
        idempotent
    )]
    pub async fn remove_tag(
        &self,
        #[of(Interface)] interface: impl Into<Key>,
        tag: &str,
    ) -> Result<Interface, Error>;
}
