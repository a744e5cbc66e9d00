//! Region-wide MAAS settings.

use sdk_transport::{
    Error,
    definition::{Value, calls},
};

use crate::form::join_with_spaces;

/// Reads and changes region-wide MAAS settings. Examples are `default_distro_series`, `ntp_servers`, `http_proxy` and
/// `enable_disk_erasing_on_release`. [The MAAS documentation](https://maas.io/docs/reference-configuration-options)
/// lists all settings.
///
/// ```no_run
/// # async fn example(maas: maas_client::Client) -> Result<(), maas_client::Error> {
/// println!("{}", maas.configuration().get("ntp_servers").await?);
/// # Ok(())
/// # }
/// ```
#[calls(configuration, noun = "configuration")]
impl Configuration {
    /// Gets the value of a setting. The value is a string, a number or a boolean, or `null` if it is not set.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if the setting does not exist. The error lists the valid names.
    #[get("maas/", op = "get_config")]
    pub async fn get(&self, name: &str) -> Result<Value, Error>;

    /// Changes a setting. An empty string clears it. Pass a list for a setting with several values, such as
    /// `ntp_servers`.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if the setting does not exist or the value is invalid.
    #[post("maas/", op = "set_config", administrator, idempotent)]
    pub async fn set(
        &self,
        name: &str,
        #[written(join_with_spaces)] value: Value,
    ) -> Result<(), Error>;
}
