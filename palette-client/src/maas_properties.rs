//! The MAAS zones, domains, resource pools, subnets and tags that a cloud account can see.

use sdk_transport::{
    Error, List,
    definition::{calls, model},
};

use crate::CloudAccountHandle;

/// An availability zone in MAAS. Mirrors `v1MaasZone`.
#[model(key = "name")]
pub struct MaasZone {
    /// A description of the MAAS zone.
    pub description: String,
    /// The name of the MAAS zone.
    pub name: String,
}

/// A DNS domain in MAAS. Mirrors `v1MaasDomain`.
#[model(key = "name")]
pub struct MaasDomain {
    /// The name of the MAAS domain.
    pub name: String,
}

/// A resource pool in MAAS. Mirrors `v1MaasPool`.
#[model(key = "name")]
pub struct MaasResourcePool {
    /// A description of the MAAS resource pool.
    pub description: String,
    /// The name of the MAAS resource pool.
    pub name: String,
}

/// A subnet in MAAS. Mirrors `v1MaasSubnet`.
#[model(key = "name")]
pub struct MaasSubnet {
    /// The MAAS ID of the subnet.
    pub id: i32,
    /// The name of the MAAS subnet.
    pub name: String,
    /// The MAAS space that contains the subnet.
    pub space: String,
    /// The VLAN that the subnet is on.
    #[wire("vlans")]
    pub vlan: Option<MaasVlan>,
}

/// A VLAN in MAAS. Mirrors `v1MaasVlan`.
#[model]
pub struct MaasVlan {
    /// The fabric that contains the VLAN.
    pub fabric: String,
    /// The MAAS ID of the VLAN.
    pub id: i32,
    /// The name of the MAAS VLAN.
    pub name: String,
}

/// A tag in MAAS. Mirrors `v1MaasTag`.
#[model(key = "name")]
pub struct MaasTag {
    /// A comment on the tag.
    pub comment: String,
    /// The `XPath` expression that applies the tag automatically.
    pub definition: String,
    /// The kernel command-line options for machines with this tag.
    pub kernel_opts: String,
    /// The name of the MAAS tag.
    pub name: String,
    /// The path of the tag in the MAAS API.
    pub resource_uri: String,
}

/// Lists the resources in the account's MAAS region. Each call queries MAAS through the gateway, so the gateway must be
/// running and calls can be slow.
#[calls(noun = "cloud_account", part = "properties")]
impl CloudAccountHandle {
    /// Lists the MAAS availability zones.
    ///
    /// Calls `GET /v1/cloudaccounts/maas/{uid}/properties/azs`.
    #[get("/v1/cloudaccounts/maas/{uid}/properties/azs")]
    pub async fn zones(&self) -> Result<List<MaasZone>, Error>;

    /// Lists the MAAS DNS domains.
    ///
    /// Calls `GET /v1/cloudaccounts/maas/{uid}/properties/domains`.
    #[get("/v1/cloudaccounts/maas/{uid}/properties/domains")]
    pub async fn domains(&self) -> Result<List<MaasDomain>, Error>;

    /// Lists the MAAS resource pools.
    ///
    /// Calls `GET /v1/cloudaccounts/maas/{uid}/properties/resourcePools`.
    #[get("/v1/cloudaccounts/maas/{uid}/properties/resourcePools")]
    pub async fn resource_pools(&self) -> Result<List<MaasResourcePool>, Error>;

    /// Lists the MAAS subnets.
    ///
    /// Calls `GET /v1/cloudaccounts/maas/{uid}/properties/subnets`.
    #[get("/v1/cloudaccounts/maas/{uid}/properties/subnets")]
    pub async fn subnets(&self) -> Result<List<MaasSubnet>, Error>;

    /// Lists the MAAS tags.
    ///
    /// Calls `GET /v1/cloudaccounts/maas/{uid}/properties/tags`.
    #[get("/v1/cloudaccounts/maas/{uid}/properties/tags")]
    pub async fn tags(&self) -> Result<List<MaasTag>, Error>;
}
