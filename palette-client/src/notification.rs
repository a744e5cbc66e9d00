//! Notifications that need a decision, such as pack updates.

use std::collections::BTreeMap;

use sdk_transport::{
    Error, Pager,
    definition::{calls, model, open_enum, options},
};

use crate::{ClusterHandle, Metadata, Reference};

/// The kind of update that a Palette notification announces. Mirrors `v1Notification.type`.
#[open_enum]
pub enum NotificationType {
    /// Newer pack versions are available.
    PackUpdate = "NotificationPackUpdate",
    /// A registry has newer packs.
    RegistryUpdate = "NotificationPackRegistryUpdate",
    /// The notification does not announce a pack or registry update.
    None = "NotificationNone",
}

/// The action that a notification requests. Mirrors `v1NotificationAction.actionType`.
#[open_enum]
pub enum NotificationActionType {
    /// The notification asks you to update packs.
    UpdatePacks = "NotifyActionPacksUpdate",
    /// The notification asks you to update a cluster profile.
    UpdateProfile = "NotifyActionClusterProfileUpdate",
    /// The notification asks you to synchronize a pack registry.
    UpdateRegistry = "NotifyActionPackRegistryUpdate",
    /// The notification asks you to update a cluster.
    UpdateCluster = "NotifyActionClusterUpdate",
    /// The notification needs no action.
    None = "NotifyActionNone",
}

/// A Palette notification that may need a decision, such as a pack update. Mirrors `v1Notification`.
#[model(key = "metadata/uid")]
pub struct Notification {
    /// The action that the notification requests.
    pub action: Option<NotificationAction>,
    /// The notification's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The resource that the notification belongs to.
    pub related_object: Option<Reference>,
    /// The component that reported the notification.
    pub source: Option<NotificationSource>,
    /// The type of update that the notification announces.
    #[wire("type")]
    pub kind: Option<NotificationType>,
}

/// The action that a notification requests, and its status. Mirrors `v1NotificationAction`.
#[model]
pub struct NotificationAction {
    /// Whether the notification has been acknowledged.
    #[wire("ack")]
    pub is_seen: bool,
    /// A human-readable description of the requested action.
    #[wire("actionMessage")]
    pub message: String,
    /// The type of the requested action.
    #[wire("actionType")]
    pub kind: Option<NotificationActionType>,
    /// The events that triggered the notification, grouped by kind.
    pub events: BTreeMap<String, BTreeMap<String, String>>,
    /// Whether the notification has been resolved.
    pub is_done: bool,
    /// Whether the notification is only informational.
    pub is_info: bool,
    /// A link to the page where you can take the action.
    pub link: String,
}

/// The component that raised a notification. Mirrors `v1NotificationSource`.
#[model]
pub struct NotificationSource {
    /// The name of the reporting component.
    pub component: String,
}

/// Filter and sort options for listing a cluster's notifications.
#[options(filter)]
pub struct NotificationFilter {
    /// Whether to list only resolved (true) or only open (false) notifications. Default: both.
    #[wire("?isDone")]
    pub is_done: Option<bool>,
    /// A Palette filter expression, such as `type=NotificationPackUpdate`. Join conditions with `AND` or `OR`, without
    /// spaces.
    #[wire("?filters")]
    pub filters: Option<String>,
    /// The sort order, such as `metadata.creationTimestamp=1`. Use `-1` for descending order.
    #[wire("?orderBy")]
    pub order_by: Option<String>,
    /// The fields to include in the response. Default: all fields.
    #[wire("?fields")]
    pub fields: Option<String>,
}

/// Filter and sort options for listing all notifications in the project or tenant.
#[options(filter)]
pub struct NotificationSearch {
    /// A Palette filter expression, such as `type=NotificationPackUpdate`. Join conditions with `AND` or `OR`, without
    /// spaces.
    #[wire("?filters")]
    pub filters: Option<String>,
    /// The sort order, such as `metadata.creationTimestamp=1`. Use `-1` for descending order.
    #[wire("?orderBy")]
    pub order_by: Option<String>,
    /// The fields to include in the response. Default: all fields.
    #[wire("?fields")]
    pub fields: Option<String>,
}

impl NotificationFilter {
    /// Creates a filter that matches only open notifications.
    pub fn open() -> Self {
        Self::default().is_done(false)
    }
}

/// Manages the notifications in the client's project or tenant.
#[calls(notifications, noun = "notification")]
impl Notifications {
    /// Lists the notifications, one page at a time.
    ///
    /// Calls `GET /v1/notifications/`.
    #[get("/v1/notifications/")]
    pub fn list(&self, filter: &NotificationSearch) -> Pager<Notification>;

    /// Marks a notification as acknowledged.
    ///
    /// Calls `PATCH /v1/notifications/{uid}/ack`.
    #[patch("/v1/notifications/{uid}/ack")]
    pub async fn set_seen(&self, #[of(Notification)] uid: &str) -> Result<(), Error>;

    /// Marks a notification as resolved.
    ///
    /// Calls `PATCH /v1/notifications/{uid}/done`.
    #[patch("/v1/notifications/{uid}/done")]
    pub async fn set_done(&self, #[of(Notification)] uid: &str) -> Result<(), Error>;
}

#[calls(noun = "notification", part = "cluster_notification")]
impl ClusterHandle {
    /// Lists the cluster's notifications, one page at a time. For a gateway's notifications, use the cluster that the
    /// gateway runs on.
    ///
    /// Calls `GET /v1/notifications/{objectKind}/{objectUid}`.
    #[get("/v1/notifications/spectrocluster/{uid}", called = "list_of_cluster")]
    pub fn notifications(&self, filter: &NotificationFilter) -> Pager<Notification>;
}
