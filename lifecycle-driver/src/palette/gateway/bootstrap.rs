//! The temporary Kubernetes cluster from which a new gateway registers with Palette.

use std::collections::BTreeSet;

use base64::prelude::{BASE64_STANDARD, Engine};
use futures_util::future::try_join_all;
use sdk_transport::{Clock, Error, ErrorKind, Secret};
use serde_json::{Value, json};

use crate::kubernetes::ApiServer;
use crate::kubernetes::manifest::{apply_object, parse_objects, text_at};
use crate::palette::context::Context;
use crate::plan::settings::{BOOTSTRAP_CLUSTER, PlannedSettings};
use crate::problem::{ignore_error_kinds, none_if_not_found};
use crate::{Check, CheckName};

/// The Secret in the namespace `default` that holds the [`Pairing`].
const PAIRING_SECRET: &str = "palette-maas-gateway";
/// Palette issues a manifest only with a pairing code, so a check tests the resources that an agent usually consists of.
const WRITTEN_RESOURCES: [&str; 8] = [
    "namespaces",
    "secrets",
    "configmaps",
    "serviceaccounts",
    "deployments.apps",
    "customresourcedefinitions.apiextensions.k8s.io",
    "clusterroles.rbac.authorization.k8s.io",
    "clusterrolebindings.rbac.authorization.k8s.io",
];
const MAX_DESCRIBED_PODS: usize = 10;

/// The installation that a bootstrap cluster serves. With it, a run on any host can resume with the same manifest.
pub(super) struct Pairing {
    pub(super) gateway: String,
    /// Empty if the manifest names no UID.
    pub(super) uid: String,
    pub(super) code: Secret,
}

pub(super) struct BootstrapCluster {
    server: ApiServer,
    /// The context and the address of the API server.
    pub(super) label: String,
}

impl BootstrapCluster {
    /// Reads the kubeconfig. Returns `None` if the user applies the manifest.
    pub(super) fn from_context(context: &Context) -> Result<Option<Self>, Error> {
        let Some(path) = &context.bootstrap_kubeconfig else {
            return Ok(None);
        };
        let (server, name) = ApiServer::from_only_context(path)?;
        let address = server
            .address()
            .parse()
            .map(|url| crate::plan::endpoints::normalize_url(&url));
        Ok(Some(Self {
            label: format!("\"{name}\" at {}", address.unwrap_or_default()),
            server,
        }))
    }

    /// Returns the entry that binds a saved plan to this cluster.
    pub(super) fn planned_settings(&self) -> PlannedSettings {
        let mut settings = PlannedSettings::default();
        settings.set(BOOTSTRAP_CLUSTER, &self.label);
        settings
    }

    async fn check_permissions(&self) -> Result<(), Error> {
        let writes = WRITTEN_RESOURCES
            .into_iter()
            .flat_map(|resource| [("create", resource), ("patch", resource)]);
        let needed: Vec<_> = writes
            .chain([("get", "secrets"), ("list", "pods")])
            .collect();
        let allowed = try_join_all(
            needed
                .iter()
                .map(|(verb, resource)| self.server.is_allowed(verb, resource)),
        )
        .await?;

        let missing = needed
            .iter()
            .zip(allowed)
            .filter(|(_, is_allowed)| !is_allowed);
        let missing: Vec<_> = missing
            .map(|((verb, resource), _)| format!("{verb} {resource}"))
            .collect();
        if missing.is_empty() {
            return Ok(());
        }
        Err(Error::new(
            ErrorKind::Forbidden,
            format!(
                "the user in {} may not apply the gateway's manifest",
                self.server.file
            ),
        )
        .with_evidence("missing permissions", missing.join(", "))
        .with_hint("use the kubeconfig of the temporary cluster's administrator"))
    }

    /// Fails while the cluster is installing another gateway, whose agent the new manifest would replace.
    async fn check_unused(&self, context: &Context, gateway: &str) -> Result<(), Error> {
        let Some(other) = self
            .read_pairing()
            .await?
            .filter(|pairing| pairing.gateway != gateway)
        else {
            return Ok(());
        };
        let gateways = context
            .palette
            .tenant()
            .gateways()
            .list()
            .await?
            .complete()?;
        if gateways
            .iter()
            .all(|gateway| gateway.metadata.uid != other.uid || gateway.is_running())
        {
            return Ok(());
        }

        let message = format!(
            "the bootstrap cluster is still installing gateway \"{}\"",
            other.gateway
        );
        Err(Error::new(ErrorKind::StateConflict, message)
            .with_hint("finish that installation first, or use another temporary cluster"))
    }

    pub(super) async fn read_pairing(&self) -> Result<Option<Pairing>, Error> {
        let path = format!("/api/v1/namespaces/default/secrets/{PAIRING_SECRET}");
        let secret: Value =
            none_if_not_found(self.server.get("kubernetes.get_secret", &path).await)?
                .unwrap_or_default();
        let field = |name: &str| decode(secret["data"][name].as_str()?);
        let uid = field("uid").unwrap_or_default();
        Ok(field("gateway")
            .zip(field("code"))
            .map(|(gateway, code)| Pairing {
                gateway,
                uid,
                code: code.into(),
            }))
    }

    /// Returns the settings that a registered agent has written, which include its gateway's UID.
    pub(super) async fn read_agent_settings(&self) -> Result<Option<String>, Error> {
        let path = "/api/v1/namespaces/jet-system/configmaps/overlord-config";
        let response = self
            .server
            .get::<Value>("kubernetes.get_config_map", path)
            .await;
        let absent = [ErrorKind::NotFound, ErrorKind::Forbidden];
        Ok(ignore_error_kinds(&absent, response)?.map(|config| config["data"].to_string()))
    }

    /// Stores the pairing, and then applies its manifest. Returns the namespaces of the manifest's objects.
    pub(super) async fn apply(
        &self,
        pairing: &Pairing,
        manifest: &Secret,
        clock: &Clock,
    ) -> Result<BTreeSet<String>, Error> {
        let mut objects = parse_objects(manifest.expose()).ok_or_else(|| {
            Error::decode("Palette's gateway manifest is not a list of Kubernetes objects")
                .with_hint("omit the bootstrap kubeconfig, and apply the manifest with `kubectl`")
        })?;
        self.server.redactor().learn(pairing.code.expose());
        self.server
            .redactor()
            .learn(&BASE64_STANDARD.encode(pairing.code.expose()));
        for object in &mut objects {
            self.learn_secrets(object);
            restart_for_new_pairing(object, pairing);
        }

        let data = [
            ("gateway", &*pairing.gateway),
            ("uid", &pairing.uid),
            ("code", pairing.code.expose()),
        ];
        let data: Value = data
            .map(|(name, text)| (name, BASE64_STANDARD.encode(text)))
            .into_iter()
            .collect();
        let metadata = json!({"name": PAIRING_SECRET, "namespace": "default"});
        self.apply_one(
            &json!({"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "data": data}),
            clock,
        )
        .await?;

        let mut namespaces = BTreeSet::new();
        for object in &objects {
            namespaces.extend(self.apply_one(object, clock).await?);
        }
        Ok(namespaces)
    }

    async fn apply_one(&self, object: &Value, clock: &Clock) -> Result<Option<String>, Error> {
        apply_object(&self.server, object, clock)
            .await
            .map_err(|error| {
                let name = format!(
                    "{} {}",
                    text_at(object, "/kind"),
                    text_at(object, "/metadata/name")
                );
                error
                    .with_evidence("object", self.server.redactor().clean(&name))
                    .with_evidence("bootstrap cluster", &self.label)
            })
    }

    /// The API server quotes the values that it rejects.
    fn learn_secrets(&self, object: &Value) {
        if object["kind"] != "Secret" {
            return;
        }
        let values = ["data", "stringData"]
            .into_iter()
            .filter_map(|field| object[field].as_object())
            .flatten();
        for text in values.filter_map(|(_, value)| value.as_str()) {
            for form in [text.to_owned(), BASE64_STANDARD.encode(text)]
                .into_iter()
                .chain(decode(text))
            {
                self.server.redactor().learn(&form);
            }
        }
    }

    /// Describes the pods in these namespaces, those that are not ready first.
    pub(super) async fn describe_pods(&self, namespaces: &BTreeSet<String>) -> String {
        let mut pods = Vec::new();
        for namespace in namespaces {
            let path = format!("/api/v1/namespaces/{namespace}/pods");
            match self
                .server
                .list::<Value>("kubernetes.list_pods", &path, "")
                .await
            {
                Ok(listed) => pods.extend(listed),
                Err(error) => return format!("cannot be read: {}", error.message()),
            }
        }
        if pods.is_empty() {
            return format!(
                "none in {}",
                namespaces
                    .clone()
                    .into_iter()
                    .collect::<Vec<_>>()
                    .join(", ")
            );
        }

        pods.sort_by_cached_key(|pod| pod_fault(pod).is_none());
        let described = pods.iter().take(MAX_DESCRIBED_PODS).map(|pod| {
            let [namespace, name, phase] =
                ["/metadata/namespace", "/metadata/name", "/status/phase"]
                    .map(|pointer| text_at(pod, pointer));
            format!(
                "{namespace}/{name} is {phase}{}",
                pod_fault(pod)
                    .map(|fault| format!(" ({fault})"))
                    .unwrap_or_default()
            )
        });
        self.server
            .redactor()
            .clean(&described.collect::<Vec<_>>().join("; "))
            .into_owned()
    }
}

fn decode(base64: &str) -> Option<String> {
    String::from_utf8(BASE64_STANDARD.decode(base64).ok()?).ok()
}

/// An agent from an earlier manifest would keep its old pairing code, unless its pod template changes.
fn restart_for_new_pairing(object: &mut Value, pairing: &Pairing) {
    let is_workload = matches!(
        text_at(object, "/kind"),
        "Deployment" | "StatefulSet" | "DaemonSet"
    );
    if is_workload
        && let Some(Value::Object(metadata)) = object.pointer_mut("/spec/template/metadata")
        && let annotations @ (Value::Null | Value::Object(_)) =
            metadata.entry("annotations").or_insert(Value::Null)
    {
        annotations["palette-maas/gateway-uid"] = json!(pairing.uid);
    }
}

/// Returns why a pod is not ready, such as `ImagePullBackOff` with its message.
fn pod_fault(pod: &Value) -> Option<String> {
    let items = |name: &str| pod["status"][name].as_array().into_iter().flatten();
    let containers = items("initContainerStatuses").chain(items("containerStatuses"));
    let states = containers.flat_map(|container| {
        [
            &container["state"]["waiting"],
            &container["state"]["terminated"],
        ]
    });
    let conditions = items("conditions").filter(|condition| condition["status"] == "False");

    let fault = states
        .chain(conditions)
        .find(|state| !matches!(text_at(state, "/reason"), "" | "Completed"))?;
    Some(
        format!(
            "{}: {}",
            text_at(fault, "/reason"),
            text_at(fault, "/message")
        )
        .trim_end_matches(": ")
        .to_owned(),
    )
}

/// Tests the connection and the permissions. Returns `None` if the user applies the manifest.
pub(super) async fn check_bootstrap_cluster(context: &Context, gateway: &str) -> Option<Check> {
    const NAME: CheckName = CheckName::BootstrapCluster;
    let cluster = match BootstrapCluster::from_context(context) {
        Ok(cluster) => cluster?,
        Err(error) => {
            return Some(Check::from_error(
                NAME,
                "its kubeconfig cannot be used",
                &error,
            ));
        }
    };

    let checked = async {
        cluster.check_permissions().await?;
        cluster.check_unused(context, gateway).await
    };
    Some(match checked.await {
        Ok(()) => Check::passed(NAME, &cluster.label),
        Err(error) => Check::from_error(
            NAME,
            &cluster.label,
            &error.with_evidence("bootstrap cluster", &cluster.label),
        ),
    })
}
