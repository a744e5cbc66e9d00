//! Reserved and dynamic IP ranges.

use sdk_transport::{
    Error, List, Patch,
    definition::{calls, model, open_enum, options},
};

use crate::{Subnet, User};

/// The purpose of an IP range.
#[open_enum]
pub enum IpRangeType {
    /// MAAS leases the range's IP addresses through DHCP.
    Dynamic = "dynamic",
    /// On a managed subnet, MAAS never assigns these addresses. On an unmanaged subnet, it assigns only these.
    #[default]
    Reserved = "reserved",
}

/// A reserved or dynamic range of IP addresses in a subnet.
#[model(key = "id")]
pub struct IpRange {
    /// The ID of the IP range.
    pub id: i64,
    /// Whether the range is dynamic or reserved.
    #[wire("type")]
    pub kind: IpRangeType,
    /// The first IP address of the range.
    pub start_ip: String,
    /// The last IP address of the range.
    pub end_ip: String,
    /// The subnet that contains the IP range.
    pub subnet: Option<Subnet>,
    /// The user who created the range.
    pub user: Option<User>,
    /// A comment on the IP range.
    pub comment: String,
    /// The API path of the IP range.
    pub resource_uri: String,
}

/// Optional settings for a new IP range.
#[options]
pub struct CreateIpRange {
    /// The ID of the subnet. Default: the subnet that contains the range.
    #[of(Subnet)]
    pub subnet: Option<i64>,
    /// A comment on the IP range.
    pub comment: Option<String>,
}

/// The fields to update on an IP range.
#[options]
pub struct UpdateIpRange {
    /// The first IP address of the range.
    pub start_ip: Option<String>,
    /// The last IP address of the range.
    pub end_ip: Option<String>,
    /// A comment on the range. MAAS ignores an empty value and keeps the existing comment.
    pub comment: Patch<String>,
}

/// Manages reserved and dynamic IP ranges.
#[calls(ip_ranges, noun = "ip_range")]
impl IpRanges {
    /// Lists all IP ranges.
    #[get("ipranges/")]
    pub async fn list(&self) -> Result<List<IpRange>, Error>;

    /// Gets an IP range.
    #[get("ipranges/{ip_range}/")]
    pub async fn get(&self, #[of(IpRange)] ip_range: i64) -> Result<IpRange, Error>;

    /// Creates a reserved or dynamic IP range. A dynamic range requires admin permissions.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if an address is in use, in another range or outside the subnet.
    #[post("ipranges/")]
    pub async fn create(
        &self,
        #[wire("type")] kind: IpRangeType,
        start_ip: &str,
        end_ip: &str,
        options: &CreateIpRange,
    ) -> Result<IpRange, Error>;

    /// Updates an IP range.
    #[put("ipranges/{ip_range}/", owner)]
    pub async fn update(
        &self,
        #[of(IpRange)] ip_range: i64,
        options: &UpdateIpRange,
    ) -> Result<IpRange, Error>;

    /// Deletes an IP range, which frees its addresses. Returns whether it existed.
    #[delete("ipranges/{ip_range}/", owner)]
    pub async fn delete(&self, #[of(IpRange)] ip_range: i64) -> Result<bool, Error>;
}
