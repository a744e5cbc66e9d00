//! Fabrics: groups of switches that carry the same VLANs.

use sdk_transport::{
    Error, List,
    call::Parts,
    definition::{Key, calls, model, options},
};

use crate::{Client, Vlan, Vlans};

/// A fabric: a group of interconnected switches that carry the same VLANs.
#[model(key = "name")]
pub struct Fabric {
    /// The ID of the fabric.
    pub id: i64,
    /// The name of the fabric.
    pub name: String,
    /// A user-defined fabric class, such as `10g`.
    pub class_type: Option<String>,
    /// The VLANs of the fabric.
    pub vlans: Vec<Vlan>,
    /// The API path of the fabric.
    pub resource_uri: String,
}

/// Settings for creating or updating a fabric.
#[options]
pub struct FabricOptions {
    /// The name of the fabric. Default: `fabric-` followed by its ID.
    pub name: Option<String>,
    /// A description of the fabric.
    pub description: Option<String>,
    /// A user-defined fabric class, such as `10g`.
    pub class_type: Option<String>,
}

/// Manages fabrics. Identify a fabric by ID or name.
#[calls(fabrics, noun = "fabric")]
impl Fabrics {
    /// Lists all fabrics with their VLANs.
    #[get("fabrics/")]
    pub async fn list(&self) -> Result<List<Fabric>, Error>;

    /// Gets a fabric.
    #[get("fabrics/{fabric}/")]
    pub async fn get(&self, #[of(Fabric)] fabric: impl Into<Key>) -> Result<Fabric, Error>;

    /// Creates a fabric with an untagged VLAN.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) for a reserved name such as `fabric-1`.
    #[post("fabrics/", administrator)]
    pub async fn create(&self, options: &FabricOptions) -> Result<Fabric, Error>;

    /// Updates a fabric.
    #[put("fabrics/{fabric}/", administrator)]
    pub async fn update(
        &self,
        #[of(Fabric)] fabric: impl Into<Key>,
        options: &FabricOptions,
    ) -> Result<Fabric, Error>;

    /// Deletes a fabric that has no subnets or interfaces. Returns whether it existed.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if the fabric is still in use. The error lists what uses it.
    #[delete("fabrics/{fabric}/", administrator)]
    pub async fn delete(&self, #[of(Fabric)] fabric: impl Into<Key>) -> Result<bool, Error>;
}

/// A handle for one fabric, identified by ID or name. Creating the handle does not send a request.
///
/// ```no_run
/// # async fn example(maas: maas_client::Client) -> Result<(), maas_client::Error> {
/// for vlan in maas.fabric("fabric-0").vlans().await? {
///     println!("{} {}", vlan.vid, vlan.name);
/// }
/// # Ok(())
/// # }
/// ```
// This handle has no call definitions, so it is Rust-only. In the CLI, `fabric get` is an alias of `fabrics get`, and
// defining calls on `fabric` would break that alias.
#[derive(Clone, Debug)]
pub struct FabricHandle {
    client: Client,
    fabric: Key,
}

impl Client {
    /// Returns a handle for the fabric with this ID or name.
    pub fn fabric(&self, fabric: impl Into<Key>) -> FabricHandle {
        FabricHandle {
            client: self.clone(),
            fabric: fabric.into(),
        }
    }
}

impl FabricHandle {
    /// Lists the fabric's VLANs when awaited. Omit `.await` to chain another VLAN call, as in `.vlans().create(…)`.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if the fabric does not exist.
    pub fn vlans(&self) -> Parts<List<Vlan>, Vlans> {
        let vlans = self.client.vlans(self.fabric.clone());
        Parts::new(vlans.list(), vlans)
    }
}
