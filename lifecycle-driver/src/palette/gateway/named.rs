//! The Palette that a gateway's document names, and the keys that are this program's own.

use lifecycle_core::Code;
use lifecycle_core::spec::{GatewayDocument, PaletteAccess, SecretSource};
use palette_client::Client;
use sdk_transport::{Error, TlsOptions};
use url::Url;

use super::read_secret;
use crate::problem::problems_to_error;
use crate::{Driver, Problem};

/// Whether a document means the key that the program has given to its client or its driver: programs can have it from elsewhere than this variable.
pub(super) fn is_own(source: &SecretSource, variable: &str) -> bool {
    match source {
        SecretSource::Env(name) => name == variable,
        SecretSource::File(_) => false,
        SecretSource::Prompt => true,
    }
}

impl Driver {
    /// The same driver over the Palette, and with the key, that a gateway's document names.
    ///
    /// # Errors
    /// What is wrong with the document: its key is missing, or its Palette is another one than that of this driver's key.
    pub(super) fn named_by(&self, gateway: &GatewayDocument) -> Result<Self, Box<Problem>> {
        let Some(access) = &gateway.palette else {
            return Ok(self.clone());
        };
        let ours = self.palette.base_url();
        let is_ours = Url::parse(&access.url).is_ok_and(|theirs| is_same(&theirs, ours));
        let key = access.api_key.as_ref();
        let Some(key) = key.filter(|key| !is_own(key, "PALETTE_API_KEY")) else {
            if is_ours {
                return Ok(self.clone());
            }
            let theirs = &access.url;
            let message = format!("the document names {theirs}, and the key is one for {ours}");
            let hint = "correct the address, connect to that Palette, or name a variable of its own for its key";
            let problem = Problem::new(Code::Invalid, "/palette/url", message);
            return Err(Box::new(problem.hint(hint)));
        };
        let url = if is_ours { ours.as_str() } else { &access.url };
        let palette = read_secret("palette/api_key", key).and_then(|key| {
            Client::builder(url)
                .api_key(key)
                .clock(self.palette.clock().clone())
                .tls(trust(access)?)
                .build()
        });
        match palette {
            Ok(palette) => Ok(Self {
                palette,
                ..self.clone()
            }),
            Err(error) => Err(Box::new(Problem::from_error(&error).at("/palette/api_key"))),
        }
    }

    /// The same, for calls that take the name of a gateway and not its document.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if the document's key is missing, or names a Palette for which this driver has none.
    pub fn for_gateway(&self, gateway: &GatewayDocument) -> Result<Self, Error> {
        let driver = self.named_by(gateway);
        driver.map_err(|problem| problems_to_error(&[*problem]))
    }
}

/// Whether two addresses are those of one Palette: the vendor's has one for people and one for programs.
fn is_same(one: &Url, other: &Url) -> bool {
    let is_vendors = |url: &Url| {
        let hosts = ["api.spectrocloud.com", "console.spectrocloud.com"];
        url.host_str().is_some_and(|host| hosts.contains(&host))
    };
    one.origin() == other.origin() || is_vendors(one) && is_vendors(other)
}

/// Whose certificates are accepted.
fn trust(access: &PaletteAccess) -> Result<TlsOptions, Error> {
    let options = TlsOptions::new();
    match &access.ca_certificate {
        Some(file) => options.ca_file(file),
        None => Ok(options),
    }
}
