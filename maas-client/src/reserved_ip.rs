//! Reserved IPs: static DHCP leases for a MAC address.

use sdk_transport::{
    Error, List, Patch,
    definition::{calls, model, options},
};

use crate::{Subnet, interface::mac_address};

/// A reserved IP: a static DHCP lease for one MAC address.
#[model(key = "id")]
pub struct ReservedIp {
    /// The ID of the IP reservation.
    pub id: i64,
    /// The reserved IP address.
    pub ip: String,
    /// The MAC address that the IP address is reserved for.
    pub mac_address: Option<String>,
    /// The subnet that contains the IP reservation.
    pub subnet: Option<Subnet>,
    /// A comment on the IP reservation.
    pub comment: String,
    /// The API path of the IP reservation.
    pub resource_uri: String,
}

/// Optional settings for a new IP reservation.
#[options]
pub struct CreateReservedIp {
    /// The ID of the subnet. Default: the subnet that contains the address.
    #[of(Subnet)]
    pub subnet: Option<i64>,
    /// A comment on the IP reservation.
    pub comment: Option<String>,
}

/// The fields to update on an IP reservation.
#[options]
pub struct UpdateReservedIp {
    /// A comment on the IP reservation.
    pub comment: Patch<String>,
}

/// Manages reserved IPs (static DHCP leases for a MAC address).
#[calls(reserved_ips, noun = "reserved_ip")]
impl ReservedIps {
    /// Lists all IP reservations.
    #[get("reservedips/", since = "3.6")]
    pub async fn list(&self) -> Result<List<ReservedIp>, Error>;

    /// Gets an IP reservation.
    #[get("reservedips/{reserved_ip}/", since = "3.6")]
    pub async fn get(&self, #[of(ReservedIp)] reserved_ip: i64) -> Result<ReservedIp, Error>;

    /// Reserves an IP address for a MAC address.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if the IP or MAC address already has a reservation, or no subnet
    /// contains the IP address.
    #[post("reservedips/", administrator, since = "3.6")]
    pub async fn create(
        &self,
        ip: &str,
        #[spelt(mac_address)] mac_address: &str,
        options: &CreateReservedIp,
    ) -> Result<ReservedIp, Error>;

    /// Updates an IP reservation.
    #[put("reservedips/{reserved_ip}/", administrator, since = "3.6")]
    pub async fn update(
        &self,
        #[of(ReservedIp)] reserved_ip: i64,
        options: &UpdateReservedIp,
    ) -> Result<ReservedIp, Error>;

    /// Deletes an IP reservation. Returns whether it existed.
    #[delete("reservedips/{reserved_ip}/", administrator, since = "3.6")]
    pub async fn delete(&self, #[of(ReservedIp)] reserved_ip: i64) -> Result<bool, Error>;
}
