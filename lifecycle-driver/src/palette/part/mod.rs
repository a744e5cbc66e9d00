//! The parts of a cluster's document. Each part knows its fields, describes what the cluster has of them, tells what differs, and sends that.

pub(crate) mod access;
pub(crate) mod answer;
pub(crate) mod call;
pub(crate) mod compared;
pub(crate) mod details;
pub(crate) mod exchange;
pub(crate) mod features;
pub(crate) mod metadata;
pub(crate) mod network;
pub(crate) mod pack;
mod pool_shape;
pub(crate) mod pools;
pub(crate) mod profile;
pub(crate) mod sending;
pub(crate) mod sources;
pub(crate) mod variables;

use lifecycle_core::spec::ClusterDocument;
use sdk_transport::Error;

use crate::palette::changes::Changes;
use crate::palette::part::call::Call;
use crate::palette::part::compared::Compared;
use crate::palette::part::details::Details;
use crate::palette::part::sending::Sending;
use crate::palette::part::sources::Sources;

/// The parts in the order in which their changes are sent.
///
/// A pool that is to skip updates has to say so before there is one. What else brings new nodes comes after the profile has been approved: otherwise
/// they would be made with the old versions, and once more with the new ones.
const IN_ORDER: [fn(&Compared<'_>, &mut Changes); 7] = [
    metadata::compare,
    features::compare,
    pools::compare_skipping,
    profile::compare,
    access::compare,
    pools::compare,
    pools::compare_removed,
];

/// Whether a gateway's document mentions this place of [`gateway::as_cluster`](crate::gateway). What else its cluster has is Palette's.
pub(crate) fn is_of_gateways(path: &str) -> bool {
    let mut places = [
        access::OF_GATEWAYS,
        features::OF_GATEWAYS,
        network::OF_GATEWAYS,
        pools::OF_GATEWAYS,
    ]
    .into_iter()
    .flatten();
    places.any(|place| path.starts_with(place))
}

impl Sources<'_> {
    /// The cluster as it is. Lists have the order of `wanted`, and what `wanted` leaves to others is left out. Its cluster profile and what
    /// recurs on it are compared by their own parts.
    pub(crate) fn describe(&self, wanted: &ClusterDocument) -> ClusterDocument {
        let mut now = wanted.clone();
        metadata::describe(self, &mut now);
        access::describe(self, &mut now);
        profile::describe(self, &mut now);
        network::describe(self, &mut now);
        pools::describe(self, &mut now);
        now.features = lifecycle_core::spec::Features::default();
        now
    }
}

impl Details {
    pub(crate) async fn read(palette: &palette_client::Client, uid: &str) -> Result<Self, Error> {
        let ((schedules, mut unread), (variables, more)) = tokio::try_join!(
            features::read(palette, uid),
            variables::read_variables(palette, uid)
        )?;
        unread.extend(more);
        Ok(Self {
            schedules,
            variables,
            unread,
        })
    }
}

impl Compared<'_> {
    /// Lets each part say what has to be sent.
    pub(crate) fn tell(&self, changes: &mut Changes) {
        for compare in IN_ORDER {
            compare(self, changes);
        }
    }
}

impl Sending<'_> {
    /// Makes one change. Each call sets the whole of what it is about, so that it can be repeated.
    pub(crate) async fn send(&self, call: &Call) -> Result<(), Error> {
        match call {
            Call::Metadata => metadata::send(self).await,
            Call::Patching | Call::Scans | Call::Backups => features::send(self, call).await,
            Call::Access => access::send(self).await,
            Call::Pool(pool) => pools::send(self, pool).await,
            Call::Profile => profile::send(self).await,
            Call::Variables => variables::send_variables(self).await,
            Call::RemovePool => Ok(()),
        }
    }
}
