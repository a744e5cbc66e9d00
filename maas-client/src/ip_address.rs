//! IP addresses reserved by users.

use jiff::Timestamp;
use sdk_transport::{
    Error, List,
    definition::{calls, model, options},
};

use crate::{Interface, Subnet, User, interface::mac_address};

/// An IP address that MAAS tracks.
#[model]
pub struct IpAddress {
    /// The IP address.
    pub ip: Option<String>,
    /// How the address was allocated, such as 4 (reserved by a user) or 6 (discovered).
    pub alloc_type: i64,
    /// The display name of the IP address's allocation type (`alloc_type`).
    pub alloc_type_name: String,
    /// The subnet that contains the IP address.
    pub subnet: Option<Subnet>,
    /// The interfaces that use the address.
    pub interface_set: Vec<Interface>,
    /// The user who reserved the address.
    pub owner: Option<User>,
    /// When the IP address was created.
    pub created: Option<Timestamp>,
    /// The API path of the IP address.
    pub resource_uri: String,
}

/// A filter for listing IP addresses.
#[options(filter)]
pub struct IpAddressFilter {
    /// Lists only the entry for this IP address.
    pub ip: Option<String>,
    /// Whether to include the addresses of all users. Requires admin permissions.
    pub all: Option<bool>,
    /// Only addresses reserved by this user. Requires admin permissions.
    #[of(User)]
    pub owner: Option<String>,
}

/// The IP address to reserve: either a specific address or any free address in a subnet.
#[options]
pub struct ReserveIpAddress {
    /// The CIDR of the subnet to reserve a free address in, such as `10.10.0.0/24`.
    pub subnet: Option<String>,
    /// The specific IP address to reserve.
    pub ip: Option<String>,
    /// The DNS hostname to assign to the address.
    pub hostname: Option<String>,
    /// The MAC address that DHCP should lease the address to.
    #[wire("mac")]
    #[spelt(mac_address)]
    pub mac_address: Option<String>,
}

/// Options for releasing an IP address.
#[options]
pub struct ReleaseIpAddress {
    /// Whether to release the address even if another user reserved it. Requires admin permissions.
    pub force: Option<bool>,
    /// Whether to release an address that was discovered rather than reserved.
    pub discovered: Option<bool>,
}

/// Manages IP addresses that users reserve for use outside MAAS machines.
#[calls(ip_addresses, noun = "ip_address")]
impl IpAddresses {
    /// Lists the IP addresses that you have reserved, or those that match the filter.
    #[get("ipaddresses/")]
    pub async fn list(&self, filter: &IpAddressFilter) -> Result<List<IpAddress>, Error>;

    /// Reserves an IP address.
    ///
    /// # Errors
    /// [`AlreadyExists`](crate::ErrorKind::AlreadyExists) if the address is in use.
    /// [`NotFound`](crate::ErrorKind::NotFound) if it is in a reserved range.
    /// [`Unavailable`](crate::ErrorKind::Unavailable) if the subnet has no free addresses.
    #[post("ipaddresses/", op = "reserve")]
    pub async fn reserve(&self, options: &ReserveIpAddress) -> Result<IpAddress, Error>;

    /// Releases a reserved IP address.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if you have not reserved the address.
    #[post("ipaddresses/", op = "release")]
    pub async fn release(&self, ip: &str, options: &ReleaseIpAddress) -> Result<(), Error>;
}
