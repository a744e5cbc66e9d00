//! Project alerts and their notification channels.

use std::collections::BTreeMap;

use sdk_transport::{
    Error,
    definition::{Problem, calls, open_enum, options},
};
use serde_json::{Map, Value};

use crate::{Project, Projects, feature::always_send_list};

/// The delivery method of an alert channel. Mirrors `v1Channel.type`.
#[open_enum]
pub enum AlertChannelType {
    /// Sends alerts by email.
    #[default]
    Email = "email",
    /// Shows a notification in the Palette console.
    App = "app",
    /// Sends alerts as HTTP requests to a webhook.
    Http = "http",
}

/// An alert channel: the recipients of an alert and the delivery method. Mirrors `v1Channel`.
#[options(new = false, finish = default_to_active)]
pub struct AlertChannelOptions {
    /// The delivery method: email, console notification or webhook.
    #[wire("type")]
    pub kind: AlertChannelType,
    /// Whether the channel is active. Default: true.
    #[wire("isActive")]
    pub is_active: Option<bool>,
    /// Whether to notify all users of the project.
    #[wire("alertAllUsers")]
    pub all_users: bool,
    /// The email addresses to notify.
    pub identifiers: Vec<String>,
    /// The URL of the webhook that receives the alerts.
    #[wire("http/url")]
    #[sensitive]
    pub url: Option<String>,
    /// The HTTP method of the webhook request, such as `POST`.
    #[wire("http/method")]
    pub method: Option<String>,
    /// The HTTP headers of the webhook request.
    #[wire("http/headers")]
    #[sensitive]
    pub headers: BTreeMap<String, String>,
    /// The body of the webhook request.
    #[wire("http/body")]
    #[sensitive]
    pub body: Option<String>,
}

impl AlertChannelOptions {
    /// Creates a channel with the given delivery method.
    pub fn new(kind: AlertChannelType) -> Self {
        Self::default().kind(kind)
    }
}

fn default_to_active(_: &Map<String, Value>, body: &mut Map<String, Value>) -> Result<(), Problem> {
    body.entry("isActive").or_insert(Value::Bool(true));
    Ok(())
}

always_send_list!(channels);

/// The notification channels of an alert. Mirrors `v1AlertEntity`.
#[options(finish = channels)]
pub struct AlertOptions {
    /// The notification channels. An empty list removes the alert.
    pub channels: Vec<AlertChannelOptions>,
}

#[calls(noun = "project", part = "alert")]
impl Projects {
    /// Replaces the notification channels of a project alert. Use `get` to read a project's alerts.
    ///
    /// To keep a value, read it with [`Projects::get`], and pass it back with your edits.
    ///
    /// `component` is the subject of the alert, such as `ClusterHealth`.
    ///
    /// Calls `PUT /v1/projects/{uid}/alerts/{component}`.
    #[replaces]
    #[put("/v1/projects/{uid}/alerts/{component}", tenant)]
    pub async fn replace_alert(
        &self,
        #[of(Project)] uid: &str,
        component: &str,
        options: &AlertOptions,
    ) -> Result<(), Error>;
}
