//! Generates the kubeconfigs of simulated clusters.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;

use crate::palette::api::call::Call;
use crate::palette::api::reply::{ApiError, HandlerResult, Reply};
use crate::palette::state::State;

/// Handles `GET /v1/spectroclusters/{uid}/assets/adminKubeconfig`, `…/kubeconfig`, `…/kubeconfigclient`.
pub(crate) fn get_kubeconfig(state: &State, call: &Call) -> HandlerResult {
    let user = if call.url.ends_with("client") {
        "client"
    } else {
        "admin"
    };
    let cluster = state.cluster(call.path_param("uid"))?;
    if !cluster.has_kubeconfig() {
        return Err(ApiError::not_found("kubeconfig", &cluster.uid));
    }
    let name = &cluster.name;
    let token = cluster.bearer_token(user);
    let server = format!("{}/kubernetes/{}", state.origin, cluster.uid);
    let authority = state.authority.as_ref().map_or_else(String::new, |pem| {
        let pem = STANDARD.encode(pem.as_bytes());
        format!("    certificate-authority-data: {pem}\n")
    });
    let text = format!(
        "apiVersion: v1\nkind: Config\nclusters:\n- name: {name}\n  cluster:\n    server: {server}\n{authority}\
         contexts:\n- name: {user}@{name}\n  context:\n    cluster: {name}\n    user: {user}\ncurrent-context: {user}@{name}\n\
         users:\n- name: {user}\n  user:\n    token: {token}\n"
    );
    Ok(Reply::file(&format!("{user}.{name}.kubeconfig"), text))
}
