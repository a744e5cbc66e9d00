//! The servers that a saved plan is valid for.

use std::collections::BTreeMap;

use call_definitions::data;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// The endpoints that a saved plan is valid for.
#[data(exhaustive, Default, Eq)]
pub struct Endpoints {
    /// The MAAS URL. Empty if the plan was made without MAAS.
    pub maas: String,
    /// The Palette URL.
    pub palette: Option<String>,
    /// The Palette project. Empty for the tenant scope.
    pub project: Option<String>,
    /// The UID of the `kube-system` namespace of the Cluster API management cluster.
    pub management_cluster: Option<String>,
    /// Holds [`SavedPlan::settings`](crate::SavedPlan::settings), because programs list all fields of `SavedPlan`.
    #[doc(hidden)]
    #[serde(skip)]
    pub approved_settings: Option<BTreeMap<String, String>>,
    /// Holds [`SavedPlan::earlier_values`](crate::SavedPlan::earlier_values), for the same reason.
    #[doc(hidden)]
    #[serde(skip)]
    pub earlier_values: Option<BTreeMap<String, Vec<String>>>,
}

impl Endpoints {
    /// Returns whether the plan was made with Palette alone.
    pub(crate) const fn lacks_maas(&self) -> bool {
        self.palette.is_some() && self.maas.is_empty()
    }

    pub(crate) fn for_maas(maas: &maas_client::Client) -> Self {
        Self {
            maas: normalize_url(maas.base_url()),
            ..Self::default()
        }
    }
}

/// Removes credentials and trailing slashes, so that equivalent URLs compare equal.
pub(crate) fn normalize_url(url: &url::Url) -> String {
    let mut url = url.clone();
    // Neither call fails for a base URL.
    let _ = (url.set_username(""), url.set_password(None));
    url.as_str().trim_end_matches('/').to_owned()
}

// The fields of a serialized plan that `SavedPlan::place` stands for.
#[data]
pub(super) struct PlaceAndSettings {
    /// The endpoints that the plan is valid for.
    place: Endpoints,
    /// The settings that may change, and the versions that names resolved to. A value that may be secret is `changed`.
    /// Absent in a plan that does not restrict settings.
    settings: Option<BTreeMap<String, String>>,
    /// The value that each setting had at planning, followed by those of intermediate steps. A value that may be secret is
    /// a digest. Absent in a plan that does not restrict the present values.
    earlier_values: Option<BTreeMap<String, Vec<String>>>,
}

pub(super) fn serialize_with_settings<S: Serializer>(
    place: &Endpoints,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    let mut place = place.clone();
    let fields = PlaceAndSettings {
        settings: place.approved_settings.take(),
        earlier_values: place.earlier_values.take(),
        place,
    };
    fields.serialize(serializer)
}

pub(super) fn deserialize_with_settings<'de, D: Deserializer<'de>>(
    deserializer: D,
) -> Result<Endpoints, D::Error> {
    let fields = PlaceAndSettings::deserialize(deserializer)?;
    Ok(Endpoints {
        approved_settings: fields.settings,
        earlier_values: fields.earlier_values,
        ..fields.place
    })
}
