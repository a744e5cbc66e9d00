//! A Kubernetes API server that stores what is applied. Its agent registers the gateway once the Deployment exists.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use serde_json::{Value, json};
use testbed::palette::Palette;

#[derive(Default)]
pub(crate) struct BootstrapCluster {
    /// The objects by path.
    pub(crate) objects: BTreeMap<String, Value>,
    pub(crate) denies_access: bool,
    pub(crate) lacks_image: bool,
}

pub(crate) fn write_kubeconfig(folder: &Path, server: &str, contexts: &[&str]) -> PathBuf {
    let context = |name| json!({"name": name, "context": {"cluster": "kind", "user": "admin"}});
    let config = json!({
        "current-context": contexts[0], "contexts": Value::from_iter(contexts.iter().map(context)),
        "clusters": [{"name": "kind", "cluster": {"server": server}}], "users": [{"name": "admin", "user": {"token": "sesame"}}],
    });
    let path = folder.join("bootstrap.kubeconfig");
    std::fs::write(&path, config.to_string()).unwrap();
    path
}

impl BootstrapCluster {
    /// Returns `None` for status 404.
    pub(crate) fn respond(&mut self, palette: &Palette, path: &str, body: &[u8]) -> Option<Value> {
        let settings = json!(
            self.objects
                .get("/api/v1/namespaces/jet-system/configmaps/hubble-info")
        )
        .to_string();
        match path.rsplit('/').next()? {
            "selfsubjectaccessreviews" => Some(json!({"status": {"allowed": !self.denies_access}})),
            "v1" => {
                let kinds = [
                    ("Namespace", false),
                    ("CustomResourceDefinition", false),
                    ("Secret", true),
                    ("ConfigMap", true),
                    ("Deployment", true),
                ];
                let resources = kinds.map(|(kind, namespaced)| json!({"kind": kind, "name": kind.to_lowercase() + "s", "namespaced": namespaced}));
                Some(json!({"resources": resources}))
            }
            "pods" => {
                // The message quotes the pairing code.
                let state = json!({"waiting": {"reason": "ImagePullBackOff", "message": settings}});
                let status = json!({"phase": "Pending", "containerStatuses": [{"state": state}]});
                Some(
                    json!({"items": [{"metadata": {"namespace": "jet-system", "name": "jet-1"}, "status": status}]}),
                )
            }
            _ if body.is_empty() => self.objects.get(path).cloned(),
            _ => {
                self.objects
                    .insert(path.to_owned(), serde_json::from_slice(body).unwrap());
                if path.contains("/deployments/") && !self.lacks_image {
                    palette.apply_manifest(&settings);
                }
                self.objects.get(path).cloned()
            }
        }
    }
}
