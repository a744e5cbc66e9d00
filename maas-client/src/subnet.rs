//! Subnets.

use std::net::IpAddr;

use ipnet::IpNet;
use jiff::Timestamp;
use sdk_transport::{
    Error, List, Patch,
    definition::{Key, Value, calls, model, open_enum, options},
};

use crate::{Fabric, Vlan, form::CommaList, ignored_options::ignored_option_error};

/// The reverse DNS mode of a subnet.
#[open_enum(sends_number)]
pub enum RdnsMode {
    /// MAAS creates no reverse DNS zone.
    Disabled = (0, "disabled", "Disabled"),
    /// MAAS creates a reverse DNS zone for the subnet.
    Enabled = (1, "enabled", "Enabled"),
    /// MAAS also supports classless reverse delegation (RFC 2317) for small subnets.
    #[default]
    Rfc2317 = (2, "rfc2317", "RFC 2317"),
}

/// An IPv4 or IPv6 subnet that MAAS knows.
#[model(key = "id")]
pub struct Subnet {
    /// The ID of the subnet. IDs start at 1.
    pub id: i64,
    /// The name of the subnet. Names do not have to be unique.
    pub name: String,
    /// A description of the subnet.
    pub description: String,
    /// The CIDR of the subnet, such as `10.10.0.0/24` or `2001:db8::/64`.
    pub cidr: String,
    /// The VLAN that the subnet is on.
    pub vlan: Option<Vlan>,
    /// The name of the space, or `undefined` if the subnet is in no space.
    pub space: Option<String>,
    /// The IP address of the gateway. Empty if the gateway was cleared.
    pub gateway_ip: Option<String>,
    /// The IP addresses of the subnet's DNS servers.
    pub dns_servers: Vec<String>,
    /// The reverse DNS mode of the subnet.
    pub rdns_mode: RdnsMode,
    /// Whether MAAS actively scans the subnet for hosts.
    pub active_discovery: bool,
    /// Whether machines on the subnet may use MAAS as their DNS server.
    pub allow_dns: bool,
    /// Whether machines on the subnet may use the MAAS HTTP proxy.
    pub allow_proxy: bool,
    /// Whether MAAS manages IP allocation. If true, MAAS assigns any address outside reserved ranges. If false, it
    /// assigns only addresses inside them.
    pub managed: bool,
    /// The boot architectures that cannot network-boot on this subnet.
    pub disabled_boot_architectures: Vec<String>,
    /// The API path of the subnet.
    pub resource_uri: String,
}

impl Subnet {
    /// Parses `cidr`. Returns `None` if it is not a valid CIDR.
    pub fn network(&self) -> Option<IpNet> {
        self.cidr.parse().ok()
    }

    /// Returns the IP address of the gateway, if the subnet has one.
    pub fn gateway(&self) -> Option<IpAddr> {
        self.gateway_ip.as_deref()?.parse().ok()
    }
}

/// A range of IP addresses in a subnet, with its purpose.
#[model]
pub struct AddressRange {
    /// The first IP address of the range.
    pub start: String,
    /// The last IP address of the range.
    pub end: String,
    /// The number of addresses in the range. Approximate for very large IPv6 ranges.
    pub num_addresses: f64,
    /// The purposes of the range, such as `gateway-ip`, `assigned-ip`, `dynamic`, `reserved` or `unused`.
    pub purpose: Vec<String>,
}

impl AddressRange {
    /// Returns the first and last IP address, or `None` if either cannot be parsed.
    pub fn bounds(&self) -> Option<(IpAddr, IpAddr)> {
        Some((self.start.parse().ok()?, self.end.parse().ok()?))
    }
}

/// IP address usage statistics for a subnet.
#[model]
pub struct SubnetStatistics {
    /// The number of free IP addresses in the subnet.
    pub num_available: f64,
    /// The size of the largest contiguous block of free addresses.
    pub largest_available: f64,
    /// The number of addresses that are in use or reserved.
    pub num_unavailable: f64,
    /// The total number of IP addresses in the subnet.
    pub total_addresses: f64,
    /// The fraction of addresses in use, from 0 to 1.
    pub usage: f64,
    /// The percentage of addresses in use, as text such as `39%`.
    pub usage_string: String,
    /// The percentage of free addresses, as text.
    pub available_string: String,
    /// The first IP address of the subnet.
    pub first_address: String,
    /// The last IP address of the subnet.
    pub last_address: String,
    /// The IP version: 4 or 6.
    pub ip_version: i64,
    /// All used and unused ranges in the subnet.
    pub ranges: Vec<AddressRange>,
    /// The gateway address that MAAS suggests for the subnet.
    pub suggested_gateway: Option<String>,
    /// The dynamic (DHCP) range that MAAS suggests for the subnet.
    pub suggested_dynamic_range: Option<AddressRange>,
}

/// A summary of the node that uses an IP address.
#[model]
pub struct AddressUser {
    /// The system ID of the node.
    pub system_id: String,
    /// The node type. 0 is a machine.
    pub node_type: i64,
    /// The fully qualified domain name of the node.
    pub fqdn: String,
    /// The hostname of the node, without the domain.
    pub hostname: String,
    /// Whether the node is a container that runs inside another node.
    pub is_container: bool,
    /// The name of the interface that has the address.
    pub via: String,
}

/// An IP address that is in use in a subnet.
#[model]
pub struct UsedAddress {
    /// The IP address that is in use.
    pub ip: String,
    /// How the address was allocated, such as 4 (reserved by a user) or 6 (discovered).
    pub alloc_type: i64,
    /// When the IP address was created.
    pub created: Option<Timestamp>,
    /// When the IP address was last modified.
    pub updated: Option<Timestamp>,
    /// The node that uses the address.
    pub node_summary: Option<AddressUser>,
    /// The user who reserved the address.
    pub user: Option<String>,
    /// The DNS records that point to the address.
    pub dns_records: Vec<Value>,
    /// The BMCs, including VM hosts and clusters, that use the address.
    pub bmcs: Vec<Value>,
}

/// Selects the details to include for each used IP address.
#[options]
pub struct UsedAddressOptions {
    /// Whether to include the user who reserved each address. Default: true.
    pub with_username: Option<bool>,
    /// Whether to include a summary of what uses each address. Default: true.
    pub with_summary: Option<bool>,
    /// Whether to include the node that uses each address. Default: true.
    pub with_node_summary: Option<bool>,
}

/// Optional settings for a new subnet.
#[options]
pub struct CreateSubnet {
    /// The name of the subnet. Default: its CIDR.
    pub name: Option<String>,
    /// A description of the subnet.
    pub description: Option<String>,
    /// The MAAS ID of the VLAN. Default: the VLAN given by `fabric` and `vid`, or else the default VLAN.
    #[of(Vlan)]
    pub vlan: Option<i64>,
    /// The ID of the fabric to create the subnet in.
    #[of(Fabric)]
    pub fabric: Option<i64>,
    /// The 802.1Q ID (VID) of the subnet's VLAN.
    pub vid: Option<u32>,
    /// The IP address of the gateway.
    pub gateway_ip: Option<String>,
    /// The IP addresses of the DNS servers.
    pub dns_servers: Option<CommaList>,
    /// The reverse DNS mode of the subnet.
    pub rdns_mode: Option<RdnsMode>,
    /// Whether MAAS actively scans the subnet for hosts.
    pub active_discovery: Option<bool>,
    /// Whether machines may use MAAS for DNS.
    pub allow_dns: Option<bool>,
    /// Whether machines may use MAAS's proxy.
    pub allow_proxy: Option<bool>,
    /// Whether MAAS may assign any address that is outside the reserved ranges.
    pub managed: Option<bool>,
    /// The boot architectures that cannot network-boot on this subnet.
    #[since("3.0")]
    pub disabled_boot_architectures: Option<CommaList>,
}

/// The fields to update on a subnet.
#[options]
pub struct UpdateSubnet {
    /// The new name of the subnet.
    pub name: Option<String>,
    /// A description of the subnet.
    pub description: Patch<String>,
    /// The MAAS ID of the VLAN to move the subnet to.
    #[of(Vlan)]
    pub vlan: Option<i64>,
    /// The ID of the fabric to move the subnet to. Use with `vid`.
    #[of(Fabric)]
    pub fabric: Option<i64>,
    /// The VID of the VLAN to move the subnet to.
    pub vid: Option<u32>,
    /// The new CIDR of the subnet.
    pub cidr: Option<String>,
    /// The IP address of the gateway.
    pub gateway_ip: Patch<String>,
    /// The IP addresses of the DNS servers.
    pub dns_servers: Patch<CommaList>,
    /// The reverse DNS mode of the subnet.
    pub rdns_mode: Option<RdnsMode>,
    /// Whether MAAS actively scans the subnet for hosts.
    pub active_discovery: Option<bool>,
    /// Whether machines may use MAAS for DNS.
    pub allow_dns: Option<bool>,
    /// Whether machines may use MAAS's proxy.
    pub allow_proxy: Option<bool>,
    /// Whether MAAS may assign any address that is outside the reserved ranges.
    pub managed: Option<bool>,
    /// The boot architectures that cannot network-boot on this subnet.
    #[since("3.0")]
    pub disabled_boot_architectures: Patch<CommaList>,
}

/// Manages subnets. Identify a subnet by ID, by CIDR such as `10.10.0.0/24`, or as `name:…`.
#[calls(subnets, noun = "subnet")]
impl Subnets {
    /// Lists all subnets.
    #[get("subnets/")]
    pub async fn list(&self) -> Result<List<Subnet>, Error>;

    /// Gets a subnet.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if the subnet does not exist.
    #[get("subnets/{+subnet}/")]
    pub async fn get(&self, #[of(Subnet)] subnet: impl Into<Key>) -> Result<Subnet, Error>;

    /// Creates a subnet with a CIDR such as `10.10.0.0/24`.
    /// Requires an administrator.
    ///
    /// # Errors
    /// [`AlreadyExists`](crate::ErrorKind::AlreadyExists) if a subnet with this CIDR exists.
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if a field is invalid; the error names the field.
    /// [`InvalidInput`](crate::ErrorKind::InvalidInput) if `vid` contradicts `vlan`.
    pub async fn create(&self, cidr: &str, options: &CreateSubnet) -> Result<Subnet, Error> {
        if let Some(vlan) = options.vlan
            && options.vid.is_some()
        {
            self.check_vlan_matches(vlan, None, options.vid)
                .await
                .map_err(|error| error.with_operation("subnet.create"))?;
        }
        self.add(cidr, options).await
    }

    #[post("subnets/", administrator, called = "create")]
    async fn add(&self, cidr: &str, options: &CreateSubnet) -> Result<Subnet, Error>;

    /// Updates a subnet.
    /// Requires an administrator.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if the subnet does not exist.
    /// [`InvalidInput`](crate::ErrorKind::InvalidInput) if `fabric` or `vid` contradicts `vlan`.
    pub async fn update(
        &self,
        #[of(Subnet)] subnet: impl Into<Key>,
        options: &UpdateSubnet,
    ) -> Result<Subnet, Error> {
        let subnet: Key = subnet.into();
        let mut options = options.clone();

        // MAAS reads `fabric` and `vid` only for a new subnet (`forms/subnet.py`).
        let fabric = options.fabric.take();
        let vid = options.vid.take();
        if fabric.is_some() || vid.is_some() {
            match options.vlan {
                Some(vlan) => self
                    .check_vlan_matches(vlan, fabric, vid)
                    .await
                    .map_err(|error| error.with_operation("subnet.update"))?,
                None => options.vlan = Some(self.find_target_vlan(&subnet, fabric, vid).await?),
            }
        }

        self.change(subnet, &options).await
    }

    /// Returns the ID of the VLAN to move a subnet to. Without a VID, a subnet that stays in its fabric keeps its VLAN.
    async fn find_target_vlan(
        &self,
        subnet: &Key,
        fabric: Option<i64>,
        vid: Option<u32>,
    ) -> Result<i64, Error> {
        let current = self.get(subnet.clone()).await?.vlan.unwrap_or_default();
        let fabric = fabric.unwrap_or(current.fabric_id);
        if vid.is_none() && fabric == current.fabric_id {
            return Ok(current.id);
        }

        let vid = i64::from(vid.unwrap_or_default());
        Ok(self.client.vlans(fabric).get(vid).await?.id)
    }

    /// Rejects a fabric or VID that is not the VLAN's own. MAAS itself reports an unknown VLAN.
    async fn check_vlan_matches(
        &self,
        id: i64,
        fabric: Option<i64>,
        vid: Option<u32>,
    ) -> Result<(), Error> {
        let fabrics = self.client.fabrics().list().await?;
        let mut vlans = fabrics.iter().flat_map(|fabric| &fabric.vlans);
        let option = match vlans.find(|vlan| vlan.id == id) {
            Some(vlan) if fabric.is_some_and(|fabric| fabric != vlan.fabric_id) => "fabric",
            Some(vlan) if vid.is_some_and(|vid| i64::from(vid) != vlan.vid) => "vid",
            _ => return Ok(()),
        };
        Err(ignored_option_error(
            option,
            &format!("because it does not match the VLAN with ID {id}"),
        ))
    }

    #[put("subnets/{+subnet}/", administrator, called = "update")]
    async fn change(
        &self,
        #[of(Subnet)] subnet: impl Into<Key>,
        options: &UpdateSubnet,
    ) -> Result<Subnet, Error>;

    /// Deletes a subnet. Machines that are linked to it lose the link. Returns whether it existed.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if DHCP depends on the subnet, or if nodes use its addresses and
    /// `force` is not set.
    #[delete("subnets/{+subnet}/", administrator)]
    pub async fn delete(
        &self,
        #[of(Subnet)] subnet: impl Into<Key>,
        force: Option<bool>,
    ) -> Result<bool, Error>;

    /// Lists the IP addresses in use in a subnet, with the node or user that uses each.
    #[get("subnets/{+subnet}/", op = "ip_addresses")]
    pub async fn ip_addresses(
        &self,
        #[of(Subnet)] subnet: impl Into<Key>,
        options: &UsedAddressOptions,
    ) -> Result<List<UsedAddress>, Error>;

    /// Lists the IP ranges of a subnet that are reserved or in use.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if the subnet does not exist.
    #[get("subnets/{+subnet}/", op = "reserved_ip_ranges")]
    pub async fn reserved_ip_ranges(
        &self,
        #[of(Subnet)] subnet: impl Into<Key>,
    ) -> Result<List<AddressRange>, Error>;

    /// Lists the free IP ranges of a subnet.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if the subnet does not exist.
    #[get("subnets/{+subnet}/", op = "unreserved_ip_ranges")]
    pub async fn unreserved_ip_ranges(
        &self,
        #[of(Subnet)] subnet: impl Into<Key>,
    ) -> Result<List<AddressRange>, Error>;

    /// Gets the IP usage statistics of a subnet. Includes all ranges, and the gateway and dynamic range that MAAS
    /// suggests.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if the subnet does not exist.
    #[get(
        "subnets/{+subnet}/?include_ranges=true&include_suggestions=true",
        op = "statistics"
    )]
    pub async fn statistics(
        &self,
        #[of(Subnet)] subnet: impl Into<Key>,
    ) -> Result<SubnetStatistics, Error>;
}
