//! A custom `axum` service: `GET /machines` lists free machines, and `POST /machines/node01/deploy` deploys a machine.
//!
//! Reads `MAAS_URL` and `MAAS_API_KEY`. The service has no authentication, so it listens only on loopback.

use axum::{
    Json, Router,
    extract::{Path, State},
    http::StatusCode,
    response::{IntoResponse, Response},
    routing::{get, post},
};
use palette_maas::{
    Error, ErrorKind,
    maas::{Client, DeployOptions, MachineFilter, NodeStatus},
};
use serde_json::{Value, json};

/// A client error that converts to an HTTP response.
struct ApiError(Error);

impl From<Error> for ApiError {
    fn from(error: Error) -> Self {
        Self(error)
    }
}

impl IntoResponse for ApiError {
    fn into_response(self) -> Response {
        let Self(error) = self;
        let status = match error.kind() {
            ErrorKind::InvalidInput | ErrorKind::BadRequest => StatusCode::BAD_REQUEST,
            ErrorKind::NotFound => StatusCode::NOT_FOUND,
            ErrorKind::StateConflict => StatusCode::CONFLICT,
            _ => StatusCode::BAD_GATEWAY,
        };
        let reason = json!({"code": error.code(), "message": error.message()});
        (status, Json(reason)).into_response()
    }
}

async fn list_free_machines(State(maas): State<Client>) -> Result<Json<Vec<String>>, ApiError> {
    let ready = MachineFilter::new().status(NodeStatus::Ready);
    let machines = maas.machines().list(&ready).await?;
    let names = machines.into_iter().map(|machine| machine.hostname);
    Ok(Json(names.collect()))
}

/// Responds as soon as MAAS starts the deployment, which takes too long to await in an HTTP request.
async fn deploy(
    State(maas): State<Client>,
    Path(name): Path<String>,
) -> Result<(StatusCode, Json<Value>), ApiError> {
    let machine = maas.machine(name).deploy(&DeployOptions::new()).await?;
    let body = json!({"name": machine.hostname, "status": machine.status_name});
    Ok((StatusCode::ACCEPTED, Json(body)))
}

fn build_router(maas: Client) -> Router {
    Router::new()
        .route("/machines", get(list_free_machines))
        .route("/machines/{name}/deploy", post(deploy))
        .with_state(maas)
}

#[tokio::main]
async fn main() -> Result<(), Box<dyn std::error::Error>> {
    let listener = tokio::net::TcpListener::bind("127.0.0.1:8080").await?;
    axum::serve(listener, build_router(Client::from_env()?)).await?;
    Ok(())
}

#[cfg(test)]
mod tests {
    use palette_maas::testbed::Testbed;

    use super::*;

    #[tokio::test]
    async fn list_and_deploy_handlers_return_the_expected_statuses()
    -> Result<(), Box<dyn std::error::Error>> {
        let servers = Testbed::builder().start().await?;
        let maas = Client::builder(servers.maas_url()).api_key(servers.maas_api_key().parse()?);
        let maas = State(maas.build()?);
        let answer = list_free_machines(maas.clone()).await.into_response();
        assert_eq!(answer.status(), StatusCode::OK);
        for (name, status) in [
            ("node01", StatusCode::ACCEPTED),
            ("node01", StatusCode::CONFLICT),
            ("nobody", StatusCode::NOT_FOUND),
        ] {
            let answer = deploy(maas.clone(), Path(name.to_owned())).await;
            assert_eq!(answer.into_response().status(), status, "{name}");
        }
        Ok(())
    }
}
