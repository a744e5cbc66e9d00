//! Both clients take a user's HTTP client, and a wrapper around their transport.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use palette_maas::testbed::Testbed;
use palette_maas::transport::{
    BodyStream, Bytes, Request, Response, Transport, TransportError, async_trait,
    install_crypto_provider,
};

use super::{maas_builder, palette_builder};

struct Counted(Arc<dyn Transport>, Arc<AtomicUsize>);

#[async_trait]
impl Transport for Counted {
    async fn send(&self, request: Request<Bytes>) -> Result<Response<BodyStream>, TransportError> {
        self.1.fetch_add(1, Ordering::Relaxed);
        self.0.send(request).await
    }
}

#[tokio::test]
async fn wrapper_sees_every_request() {
    let servers = Testbed::builder().start().await.unwrap();
    let count = Arc::<AtomicUsize>::default();
    let counter = Arc::clone(&count);
    let wrap = move |inner| Counted(inner, Arc::clone(&counter));

    maas_builder(&servers)
        .wrap_transport(wrap.clone())
        .build()
        .unwrap()
        .whoami()
        .await
        .unwrap();
    palette_builder(&servers)
        .wrap_transport(wrap)
        .build()
        .unwrap()
        .gateways()
        .list()
        .await
        .unwrap();
    assert_eq!(
        count.load(Ordering::Relaxed),
        servers.history().requests().len()
    );
}

#[tokio::test]
async fn own_client_sends_every_request() {
    let servers = Testbed::builder().start().await.unwrap();
    install_crypto_provider();
    let headers = [(
        http::header::FROM,
        http::HeaderValue::from_static("own-client"),
    )]
    .into_iter()
    .collect();
    let client = reqwest::Client::builder()
        .no_proxy()
        .default_headers(headers)
        .build()
        .unwrap();

    maas_builder(&servers)
        .transport(client.clone())
        .build()
        .unwrap()
        .whoami()
        .await
        .unwrap();
    palette_builder(&servers)
        .transport(client)
        .build()
        .unwrap()
        .gateways()
        .list()
        .await
        .unwrap();
    for request in servers.history().requests() {
        assert!(
            format!("{:?}", request.headers).contains("own-client"),
            "{request:?}"
        );
    }
}
