//! Notifications in the MAAS web UI.

use serde_json::{Map, Value};

use sdk_transport::{
    Error, List,
    definition::{calls, model, open_enum, options},
};

use crate::User;

/// The severity of a notification.
#[open_enum]
pub enum NotificationCategory {
    /// An error notification.
    Error = "error",
    /// A warning notification.
    Warning = "warning",
    /// A notification that an operation succeeded.
    Success = "success",
    /// An informational notification.
    #[default]
    Info = "info",
}

/// A notification that is shown in the MAAS web UI.
#[model(key = "id")]
pub struct Notification {
    /// The ID of the notification.
    pub id: i64,
    /// An identifier chosen by the creator of the notification.
    pub ident: Option<String>,
    /// The message text. `{name}` placeholders are filled from `context`.
    pub message: String,
    /// The values for the placeholders in the message.
    pub context: Map<String, Value>,
    /// The severity of the notification.
    pub category: NotificationCategory,
    /// The user who sees the notification, if it targets one user.
    pub user: Option<User>,
    /// Whether the notification is shown to all users.
    pub users: bool,
    /// Whether the notification is shown to all admins.
    pub admins: bool,
    /// Whether users can dismiss the notification.
    pub dismissable: bool,
    /// The API path of the notification.
    pub resource_uri: String,
}

/// Optional settings for a new notification.
#[options]
pub struct CreateNotification {
    /// An identifier chosen by the creator of the notification.
    pub ident: Option<String>,
    /// The values for `{name}` placeholders in the message.
    pub context: Option<Map<String, Value>>,
    /// The severity of the notification.
    pub category: Option<NotificationCategory>,
    /// The ID of the user to show the notification to.
    pub user: Option<i64>,
    /// Whether the notification is shown to all users.
    pub users: Option<bool>,
    /// Whether the notification is shown to all admins.
    pub admins: Option<bool>,
    /// Whether users can dismiss the notification. Default: true.
    pub dismissable: Option<bool>,
}

/// The fields to update on a notification.
#[options]
pub struct UpdateNotification {
    /// The text of the notification.
    pub message: Option<String>,
    /// An identifier chosen by the creator of the notification.
    pub ident: Option<String>,
    /// The values for `{name}` placeholders in the message.
    pub context: Option<Map<String, Value>>,
    /// The severity of the notification.
    pub category: Option<NotificationCategory>,
    /// The ID of the user to show the notification to.
    pub user: Option<i64>,
    /// Whether the notification is shown to all users.
    pub users: Option<bool>,
    /// Whether the notification is shown to all admins.
    pub admins: Option<bool>,
    /// Whether users can dismiss the notification.
    pub dismissable: Option<bool>,
}

/// Manages notifications in the MAAS web UI.
#[calls(notifications, noun = "notification")]
impl Notifications {
    /// Lists the notifications that are visible to you.
    #[get("notifications/")]
    pub async fn list(&self) -> Result<List<Notification>, Error>;

    /// Gets a notification.
    #[get("notifications/{notification}/")]
    pub async fn get(&self, #[of(Notification)] notification: i64) -> Result<Notification, Error>;

    /// Creates a notification.
    #[post("notifications/", administrator)]
    pub async fn create(
        &self,
        message: &str,
        options: &CreateNotification,
    ) -> Result<Notification, Error>;

    /// Updates a notification. Requires admin permissions.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if the notification does not exist.
    pub async fn update(
        &self,
        #[of(Notification)] notification: i64,
        options: &UpdateNotification,
    ) -> Result<Notification, Error> {
        let mut options = options.clone();
        // MAAS treats an omitted flag as false.
        if options.dismissable.is_none() {
            options.dismissable = Some(self.get(notification).await?.dismissable);
        }
        self.write(notification, &options).await
    }

    #[put("notifications/{notification}/", administrator, called = "update")]
    async fn write(
        &self,
        notification: i64,
        options: &UpdateNotification,
    ) -> Result<Notification, Error>;

    /// Dismisses a notification for the current user.
    ///
    /// # Errors
    /// [`ServerError`](crate::ErrorKind::ServerError) if the notification cannot be dismissed.
    #[post("notifications/{notification}/", op = "dismiss", idempotent)]
    pub async fn dismiss(&self, #[of(Notification)] notification: i64) -> Result<(), Error>;

    /// Deletes a notification. Returns whether it existed.
    #[delete("notifications/{notification}/", administrator)]
    pub async fn delete(&self, #[of(Notification)] notification: i64) -> Result<bool, Error>;
}
