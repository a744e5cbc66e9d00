//! Sends a client's requests through your own code.
//!
//! A client builder's `transport` replaces the default transport, for example with your own `reqwest::Client`. Its
//! `wrap_transport` keeps the default transport and all its settings:
//!
//! ```no_run
//! # #[cfg(feature = "maas")]
//! # async fn example() -> Result<(), palette_maas::Error> {
//! use std::sync::Arc;
//!
//! use palette_maas::maas::ClientBuilder;
//! use palette_maas::transport::{BodyStream, Bytes, Request, Response, Transport, TransportError, async_trait};
//!
//! struct Audited(Arc<dyn Transport>);
//!
//! #[async_trait]
//! impl Transport for Audited {
//!     async fn send(&self, request: Request<Bytes>) -> Result<Response<BodyStream>, TransportError> {
//!         println!("{} {}", request.method(), request.uri().path());
//!         self.0.send(request).await
//!     }
//! }
//!
//! let maas = ClientBuilder::from_env()?.wrap_transport(Audited).build()?;
//! println!("{}", maas.whoami().await?.username);
//! # Ok(())
//! # }
//! ```

#[doc(no_inline)]
pub use sdk_transport::transport::{Bytes, Request, Response, async_trait};
#[doc(inline)]
pub use sdk_transport::{
    BodyStream, Transport, TransportError, TransportErrorKind, install_crypto_provider,
};
