//! Decides whether an attached profile has a pending update.

use sdk_transport::Error;

use crate::pack_lookup::ignore_permanent_error;
use crate::{ClusterHandle, ClusterProfileTemplate, Notification, NotificationFilter};

/// The open notifications of a cluster.
#[derive(Debug, Default)]
pub struct UpdateNotices(Vec<Notification>);

impl ClusterHandle {
    /// Reads the cluster's open notifications, if the API key may.
    #[doc(hidden)]
    pub async fn update_notices(&self) -> Result<UpdateNotices, Error> {
        let open = ignore_permanent_error(
            self.notifications(&NotificationFilter::open())
                .collect_all()
                .await,
        )?;
        Ok(UpdateNotices(
            open.into_iter()
                .flat_map(sdk_transport::List::into_items)
                .collect(),
        ))
    }
}

impl UpdateNotices {
    /// Returns whether a cluster's copy of a profile is behind, even if the notification was dismissed.
    pub fn has_update(
        &self,
        copy: &ClusterProfileTemplate,
        published: &ClusterProfileTemplate,
    ) -> bool {
        (1..published.version).contains(&copy.version)
            || !have_same_packs(copy, published)
            || self
                .0
                .iter()
                .any(|notification| mentions_profile(notification, &copy.uid))
    }

    /// Returns the notification that accepting these updates resolves.
    pub(super) fn notification_uid(&self, updates: &[ClusterProfileTemplate]) -> Option<String> {
        let matching = self.0.iter().find(|notification| {
            updates
                .iter()
                .any(|update| mentions_profile(notification, &update.uid))
        });
        Some(matching.or(self.0.first())?.metadata.uid.clone())
    }
}

fn have_same_packs(one: &ClusterProfileTemplate, other: &ClusterProfileTemplate) -> bool {
    one.packs.len() == other.packs.len()
        && one.packs.iter().all(|pack| {
            other
                .packs
                .iter()
                .any(|candidate| candidate.name == pack.name && candidate.has_version_of(pack))
        })
}

/// Whether a notification concerns this profile. Its events have each edited profile's UID in their keys or values.
fn mentions_profile(notification: &Notification, profile_uid: &str) -> bool {
    let events = notification
        .action
        .iter()
        .filter(|action| !action.is_done)
        .flat_map(|action| &action.events);
    events
        .flat_map(|(key, fields)| fields.values().chain([key]))
        .any(|text| text.contains(profile_uid))
}
