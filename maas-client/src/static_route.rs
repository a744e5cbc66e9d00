//! Static routes between subnets.

use sdk_transport::{
    Error, List,
    definition::{Key, calls, model, options},
};

use crate::Subnet;

/// A static route that MAAS configures on the machines in a subnet.
#[model(key = "id")]
pub struct StaticRoute {
    /// The ID of the static route.
    pub id: i64,
    /// The source subnet. Machines with an address in this subnet get the route.
    pub source: Option<Subnet>,
    /// The subnet that the route leads to.
    pub destination: Option<Subnet>,
    /// The gateway's address on the source subnet.
    pub gateway_ip: String,
    /// The route metric. Routes with lower values are preferred.
    pub metric: i64,
    /// The API path of the static route.
    pub resource_uri: String,
}

/// Optional settings for a new static route.
#[options]
pub struct CreateStaticRoute {
    /// The route metric. Routes with lower values are preferred.
    pub metric: Option<u32>,
}

/// The fields to update on a static route.
#[options]
pub struct UpdateStaticRoute {
    /// The source subnet. Machines with an address in this subnet get the route.
    #[of(Subnet)]
    pub source: Option<Key>,
    /// The subnet that the route leads to.
    #[of(Subnet)]
    pub destination: Option<Key>,
    /// The gateway's address on the source subnet.
    pub gateway_ip: Option<String>,
    /// The route metric. Routes with lower values are preferred.
    pub metric: Option<u32>,
}

/// Manages static routes between subnets.
#[calls(static_routes, noun = "static_route")]
impl StaticRoutes {
    /// Lists all static routes.
    #[get("static-routes/")]
    pub async fn list(&self) -> Result<List<StaticRoute>, Error>;

    /// Gets a static route.
    #[get("static-routes/{static_route}/")]
    pub async fn get(&self, #[of(StaticRoute)] static_route: i64) -> Result<StaticRoute, Error>;

    /// Creates a static route from a source subnet to a destination subnet. The gateway must be in the source subnet.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if the gateway is not on the source subnet.
    #[post("static-routes/", administrator)]
    pub async fn create(
        &self,
        #[of(Subnet)] source: impl Into<Key>,
        #[of(Subnet)] destination: impl Into<Key>,
        gateway_ip: &str,
        options: &CreateStaticRoute,
    ) -> Result<StaticRoute, Error>;

    /// Updates a static route.
    #[put("static-routes/{static_route}/", administrator)]
    pub async fn update(
        &self,
        #[of(StaticRoute)] static_route: i64,
        options: &UpdateStaticRoute,
    ) -> Result<StaticRoute, Error>;

    /// Deletes a static route. Returns whether it existed.
    #[delete("static-routes/{static_route}/", administrator)]
    pub async fn delete(&self, #[of(StaticRoute)] static_route: i64) -> Result<bool, Error>;
}
