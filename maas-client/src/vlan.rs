//! VLANs.

use serde_json::Value;

use sdk_transport::{
    Error, List, Patch,
    definition::{Key, calls, model, options},
};

use crate::{Controller, Fabric, Space};

/// A VLAN of a fabric.
#[model(key = "id", tag("fabric", "vid"))]
pub struct Vlan {
    /// The MAAS database ID of the VLAN, which is not its VID. IDs of default VLANs start at 5001.
    pub id: i64,
    /// The name of the VLAN.
    pub name: String,
    /// The 802.1Q VLAN ID (VID). 0 means untagged.
    pub vid: i64,
    /// The name of the VLAN's fabric.
    pub fabric: String,
    /// The ID of the VLAN's fabric.
    pub fabric_id: i64,
    /// The VLAN's MTU, in bytes.
    pub mtu: i64,
    /// Whether MAAS provides DHCP on this VLAN.
    pub dhcp_on: bool,
    /// The IP address of an external DHCP server on this VLAN, if any.
    pub external_dhcp: Option<String>,
    /// The VLAN that DHCP requests are relayed to. Older MAAS versions return only some of its fields.
    pub relay_vlan: Option<Value>,
    /// The system ID of the primary rack controller for DHCP.
    pub primary_rack: Option<String>,
    /// The system ID of the secondary rack controller for DHCP.
    pub secondary_rack: Option<String>,
    /// The name of the space, or `undefined` if the VLAN is in no space.
    pub space: Option<String>,
    /// The API path of the VLAN.
    pub resource_uri: String,
}

/// Optional settings for a new VLAN.
#[options]
pub struct CreateVlan {
    /// The name of the VLAN. Default: its VID.
    pub name: Option<String>,
    /// A description of the VLAN.
    pub description: Option<String>,
    /// The MTU, in bytes, from 552 to 65535. Default: 1500.
    pub mtu: Option<u32>,
    /// The name or ID of the network space to put the VLAN in.
    #[of(Space)]
    pub space: Option<String>,
}

/// The fields to update on a VLAN.
#[options]
pub struct UpdateVlan {
    /// The new name of the VLAN.
    pub name: Option<String>,
    /// A description of the VLAN.
    pub description: Patch<String>,
    /// The new 802.1Q VLAN ID (VID).
    pub vid: Option<u32>,
    /// The ID of the fabric to move the VLAN to.
    #[wire("fabric")]
    #[of(Fabric)]
    pub to_fabric: Option<i64>,
    /// The MTU, in bytes, from 552 to 65535.
    pub mtu: Option<u32>,
    /// Whether MAAS provides DHCP on this VLAN. Requires a dynamic IP range and a rack controller.
    pub dhcp_on: Option<bool>,
    /// The system ID of the primary rack controller for DHCP.
    #[of(Controller)]
    pub primary_rack: Patch<String>,
    /// The system ID of the secondary rack controller for DHCP.
    #[of(Controller)]
    pub secondary_rack: Patch<String>,
    /// The MAAS ID of the VLAN to relay DHCP requests to.
    #[of(Vlan)]
    pub relay_vlan: Patch<i64>,
    /// The name or ID of the space.
    #[of(Space)]
    pub space: Patch<String>,
}

/// Manages the VLANs of a fabric. Identify the fabric by ID or name, and a VLAN by VID or name.
#[calls(vlans(#[of(Fabric)] fabric: Key), noun = "vlan")]
impl Vlans {
    /// Lists all VLANs of the fabric.
    #[get("fabrics/{fabric}/vlans/")]
    pub async fn list(&self) -> Result<List<Vlan>, Error>;

    /// Gets a VLAN.
    #[get("fabrics/{fabric}/vlans/{vlan}/")]
    pub async fn get(&self, #[of(Vlan)] vlan: impl Into<Key>) -> Result<Vlan, Error>;

    /// Creates a VLAN with a VID from 1 to 4094.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if the fabric already has a VLAN with this VID.
    #[post("fabrics/{fabric}/vlans/", administrator)]
    pub async fn create(&self, vid: u32, options: &CreateVlan) -> Result<Vlan, Error>;

    /// Updates a VLAN. Requires admin permissions.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if the VLAN does not exist.
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if MAAS rejects the change, such as enabling DHCP without a dynamic
    /// range.
    pub async fn update(
        &self,
        #[of(Vlan)] vlan: impl Into<Key>,
        options: &UpdateVlan,
    ) -> Result<Vlan, Error> {
        let changed = self.change(vlan, options).await?;
        let is_cleared = |rack: &Patch<String>| match rack {
            Patch::Clear => true,
            Patch::Set(rack) => rack.is_empty(),
            Patch::Keep => false,
        };
        let takes_both = is_cleared(&options.primary_rack) && is_cleared(&options.secondary_rack);
        if !takes_both || changed.primary_rack.is_none() {
            return Ok(changed);
        }
        // When the primary rack controller is cleared, MAAS promotes the secondary, even if the request cleared both.
        let racks = UpdateVlan {
            primary_rack: Patch::Clear,
            secondary_rack: Patch::Clear,
            ..UpdateVlan::default()
        };
        self.change(changed.vid, &racks).await
    }

    #[put("fabrics/{fabric}/vlans/{vlan}/", administrator, called = "update")]
    async fn change(
        &self,
        #[of(Vlan)] vlan: impl Into<Key>,
        options: &UpdateVlan,
    ) -> Result<Vlan, Error>;

    /// Deletes a VLAN. Returns whether it existed.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) for the fabric's default VLAN.
    #[delete("fabrics/{fabric}/vlans/{vlan}/", administrator)]
    pub async fn delete(&self, #[of(Vlan)] vlan: impl Into<Key>) -> Result<bool, Error>;
}
