//! References to other MAAS objects.

use sdk_transport::definition::model;

/// A reference to another MAAS object, containing only its identifying fields.
#[model(names_any, text = "system_id")]
pub struct Reference {
    /// The ID of the object, if it has a numeric ID.
    pub id: Option<i64>,
    /// The system ID, if the object is a node.
    pub system_id: Option<String>,
    /// The name of the referenced object.
    pub name: Option<String>,
    /// The hostname without the domain, if the object is a node.
    pub hostname: Option<String>,
    /// The API path of the referenced object.
    pub resource_uri: Option<String>,
    /// Whether MAAS returned only some of this object's fields.
    #[wire("__incomplete__")]
    pub incomplete: Option<bool>,
}
