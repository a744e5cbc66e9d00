//! Cluster profiles, with their packs and their draft and published states.

use serde_json::{Map, Value, json};

use super::pack::Pack;
use crate::palette::access::tenant::UidGenerator;
use crate::palette::api::reply::ApiError;
use crate::palette::catalog::CATALOGUE;
use crate::palette::clusters::cluster::Cluster;
use crate::palette::rules::Rules;
use crate::palette::state::{State, string_field};

/// The name of the built-in profile.
pub(crate) const BUILTIN_NAME: &str = "maas-infra";
/// The name of the read-only system profile for gateways.
pub(crate) const GATEWAY_PROFILE_NAME: &str = "private-gateway-maas";
/// The layers that every cluster has.
const CORE_LAYERS: [&str; 4] = ["os", "k8s", "cni", "csi"];

/// One version of a cluster profile, or a cluster's copy of it.
#[derive(Clone, Debug, Default)]
pub(crate) struct Profile {
    pub(crate) uid: String,
    pub(crate) name: String,
    pub(crate) version: String,
    /// `cluster`, `infra`, `add-on` or `system`.
    pub(crate) kind: String,
    /// `cloudType`: for example `maas`, or `all` for add-ons that support every cloud.
    pub(crate) cloud: String,
    /// The UID of the owning project, or `None` for tenant scope.
    pub(crate) project: Option<String>,
    pub(crate) metadata: Map<String, Value>,
    /// The most recently published packs.
    pub(crate) packs: Vec<Pack>,
    /// Changes that are not published.
    pub(crate) draft: Option<Vec<Pack>>,
    /// The number of times that the profile was published.
    pub(crate) revision: u32,
    /// Items in Palette's `v1Variable` format.
    pub(crate) definitions: Vec<Value>,
    /// `v1SpectroClusterVariable`: the values that a cluster gave to variables.
    pub(crate) variables: Vec<Value>,
    pub(crate) created_ms: i64,
    pub(crate) modified_ms: i64,
    /// Whether it is part of the simulator's initial state.
    pub(crate) is_builtin: bool,
    /// In a cluster's copy: the packs before the cluster's overrides.
    pub(crate) inherited: Vec<Pack>,
    /// In a cluster's copy: the value of `Rules::repaves_only_for_node_values`.
    pub(crate) repaves_only_for_node_values: bool,
}

impl Profile {
    /// Returns the gateway profile and two versions of the built-in profile. The second version upgrades Kubernetes,
    /// which replaces every node.
    pub(crate) fn builtin_profiles(uids: &mut UidGenerator) -> Vec<Self> {
        let version = |uid: String, name: &str, version: &str, kind: &str, k8s: &str| {
            let tags = ["22.04", k8s, "3.30.2", "1.17.5"];
            let packs = CORE_LAYERS.iter().zip(tags).filter_map(|(layer, tag)| {
                let listed = CATALOGUE.iter().find(|listed| listed.layer == *layer)?;
                Some(listed.to_pack(tag))
            });
            Self {
                uid,
                name: name.to_owned(),
                version: version.to_owned(),
                kind: kind.to_owned(),
                cloud: "maas".to_owned(),
                packs: packs.collect(),
                revision: 1,
                is_builtin: true,
                ..Self::default()
            }
        };

        let mut profiles = vec![
            version(uids.next(), BUILTIN_NAME, "1.0.0", "cluster", "1.32.8"),
            version(uids.next(), BUILTIN_NAME, "1.1.0", "cluster", "1.33.4"),
            version(
                uids.next(),
                GATEWAY_PROFILE_NAME,
                "1.0.0",
                "system",
                "1.32.8",
            ),
        ];
        profiles
            .iter_mut()
            .for_each(|profile| profile.set_proxy_values(true));
        profiles
    }

    /// Adds or removes the proxy settings, if this is the gateway profile.
    pub(crate) fn set_proxy_values(&mut self, has_proxy: bool) {
        const PROXY: &str = "\nproxy:\n  httpProxy: \"\"\n  httpsProxy: \"\"\n  noProxy: \"\"\n";
        for pack in self
            .packs
            .iter_mut()
            .filter(|pack| self.name == GATEWAY_PROFILE_NAME && pack.layer == "os")
        {
            pack.values = pack.values.replace(PROXY, "") + if has_proxy { PROXY } else { "" };
        }
    }

    /// Publishes the profile with the next Kubernetes version.
    pub(crate) fn upgrade_kubernetes(&mut self) {
        let listed = CATALOGUE.iter().find(|listed| listed.layer == "k8s");
        let pack = self.packs.iter_mut().find(|pack| pack.layer == "k8s");
        if let (Some(listed), Some(pack)) = (listed, pack) {
            let mut newer = listed
                .tags
                .iter()
                .skip_while(|tag| **tag != pack.tag)
                .skip(1);
            if let Some(tag) = newer.next() {
                *pack = listed.to_pack(tag);
                self.revision += 1;
            }
        }
    }

    /// `v1ClusterProfileTemplate`: the profile as embedded in a cluster.
    pub(crate) fn template_json(&self) -> Value {
        self.template_json_with_packs(&self.packs)
    }

    fn template_json_with_packs(&self, packs: &[Pack]) -> Value {
        json!({
            "cloudType": self.cloud, "name": self.name, "packs": packs.iter().map(Pack::reference_json).collect::<Vec<_>>(),
            "profileVersion": self.version, "type": self.kind, "uid": self.uid, "version": self.revision,
        })
    }

    /// Builds the JSON for Palette's `v1ClusterProfileTemplateMeta` schema.
    pub(crate) fn template_meta(&self) -> Value {
        json!({
            "cloudType": self.cloud, "name": self.name, "packs": self.packs.iter().map(Pack::reference_json).collect::<Vec<_>>(),
            "scope": self.scope(), "type": self.kind, "uid": self.uid, "version": self.revision,
        })
    }

    pub(crate) fn scope(&self) -> &'static str {
        match (self.kind.as_str(), &self.project) {
            ("system", _) => "system",
            (_, Some(_)) => "project",
            _ => "tenant",
        }
    }

    pub(crate) fn pack_for_layer(&self, layer: &str) -> Option<&Pack> {
        self.packs.iter().find(|pack| pack.layer == layer)
    }

    /// Returns the `v1ClusterProfile`, plus the fields of other responses.
    pub(crate) fn to_json(&self, state: &State) -> Value {
        let versions: Vec<Value> = state
            .profiles
            .iter()
            .filter(|profile| profile.name == self.name && profile.project == self.project)
            .map(|profile| json!({"uid": profile.uid, "version": profile.version}))
            .collect();
        let users: Vec<&Cluster> = self.attached_clusters(state).collect();
        let in_use: Vec<Value> = users
            .iter()
            .map(|cluster| {
                json!({
                    "kind": "spectrocluster", "name": cluster.name, "uid": cluster.uid,
                    "projectUid": cluster.project.clone().unwrap_or_default(), "tenantUid": state.tenant.uid,
                })
            })
            .collect();

        let is_published = self.revision > 0;
        let mut spec = json!({"version": self.version, "versions": versions});
        if is_published {
            spec["published"] = self.template_json();
        }
        if let Some(draft) = &self.draft {
            spec["draft"] = self.template_json_with_packs(draft);
        }

        json!({
            "apiVersion": "cluster.spectrocloud.com/v1alpha1", "kind": "ClusterProfile", "metadata": self.metadata_json(state), "spec": spec,
            "status": {
                "hasUserMacros": false, "inUseClusterTemplates": [], "inUseClusters": in_use,
                "inUseClusterUids": users.iter().map(|cluster| &cluster.uid).collect::<Vec<_>>(), "isPublished": is_published,
            },
        })
    }

    /// Builds the JSON for Palette's `v1ClusterProfileSummary` schema.
    pub(crate) fn summary_json(&self, state: &State) -> Value {
        let mut json = self.to_json(state);
        let packs = |packs: &[Pack]| {
            let packs: Vec<Value> = packs.iter().map(Pack::summary_json).collect();
            json!({"cloudType": self.cloud, "packs": packs, "type": self.kind})
        };
        let mut spec = json!({"version": self.version, "versions": json["spec"]["versions"]});
        if self.revision > 0 {
            spec["published"] = packs(&self.packs);
        }
        if let Some(draft) = &self.draft {
            spec["draft"] = packs(draft);
        }
        json["specSummary"] = spec;
        json
    }

    /// Returns the clusters that use the profile.
    pub(crate) fn attached_clusters<'s>(
        &'s self,
        state: &'s State,
    ) -> impl Iterator<Item = &'s Cluster> {
        state.clusters.iter().filter(|cluster| {
            !cluster.is_deleted()
                && cluster
                    .profiles
                    .iter()
                    .any(|profile| profile.uid == self.uid)
        })
    }

    pub(crate) fn metadata_json(&self, state: &State) -> Value {
        let created_ms = self.created_ms.max(state.started_ms);
        let modified_ms = self.modified_ms.max(created_ms);
        let project = self.project.as_deref();
        let mut metadata =
            state.resource_metadata_json(project, &self.name, &self.uid, created_ms, modified_ms);
        state.add_labels_and_annotations(&mut metadata, &self.metadata);
        metadata["annotations"]["scope"] = self.scope().into();
        metadata
    }

    /// Returns the draft's packs, or the published packs if there is no draft.
    pub(crate) fn current_packs(&self) -> &[Pack] {
        self.draft.as_deref().unwrap_or(&self.packs)
    }

    /// Rejects a set of packs that is invalid for the profile type.
    pub(crate) fn check_layers(&self, rules: Rules, packs: &[Pack]) -> Result<(), ApiError> {
        check_layers(rules, &self.kind, packs)
    }

    /// Saves the packs as the draft.
    pub(crate) fn save_draft(&mut self, packs: Vec<Pack>) {
        self.draft = Some(packs);
    }

    /// Publishes the draft, if there is one.
    pub(crate) fn publish(&mut self) {
        if let Some(draft) = self.draft.take() {
            self.packs = draft;
            self.revision += 1;
        }
    }

    /// Returns the profile in the import format.
    pub(crate) fn export(&self) -> Value {
        let packs: Vec<Value> = self
            .current_packs()
            .iter()
            .map(|pack| {
                let manifests = pack.manifests.iter();
                json!({
                    "name": pack.name, "tag": pack.tag, "version": pack.tag, "layer": pack.layer, "type": pack.kind, "values": pack.values,
                    "manifests": manifests.map(|it| json!({"name": it.name, "content": it.content})).collect::<Vec<_>>(),
                })
            })
            .collect();
        json!({
            "metadata": {"name": self.name, "labels": self.metadata.get("labels").cloned().unwrap_or_else(|| json!({}))},
            "spec": {
                "version": self.version, "variables": self.definitions,
                "template": {"type": self.kind, "cloudType": self.cloud, "packs": packs},
            },
        })
    }
}

/// Rejects a set of packs that is invalid for the profile type.
pub(crate) fn check_layers(rules: Rules, kind: &str, packs: &[Pack]) -> Result<(), ApiError> {
    let wrong = |code, message: String| Err(ApiError::forbidden_by_rule(code, message));
    for (at, pack) in packs.iter().enumerate() {
        if packs[..at].iter().any(|other| other.name == pack.name) {
            return wrong(
                "ClusterProfilePackNotAllowed",
                format!(
                    "spec.template.packs[{at}].name: '{}' is listed twice",
                    pack.name
                ),
            );
        }
        let is_core = CORE_LAYERS.contains(&pack.layer.as_str());
        let suits_addon = !is_core
            || rules.addons_hold_network_and_storage && ["cni", "csi"].contains(&&*pack.layer);
        let is_misplaced = (kind == "add-on" && !suits_addon) || (kind == "infra" && !is_core);
        if is_misplaced {
            return wrong(
                "ClusterProfilePackNotAllowed",
                format!(
                    "pack '{}' of layer '{}' is not allowed in a profile of type '{kind}'",
                    pack.name, pack.layer
                ),
            );
        }
    }

    // Edge hosts do not need a storage layer.
    let is_on_edge = packs.iter().any(|pack| pack.name == "edge-native-byoi");
    let missing: Vec<&str> = CORE_LAYERS
        .into_iter()
        .filter(|layer| !(is_on_edge && *layer == "csi"))
        .filter(|layer| !packs.iter().any(|pack| pack.layer == *layer))
        .collect();
    if kind != "add-on" && !missing.is_empty() {
        return wrong(
            "ErrPackCoreLayersMissing",
            format!(
                "a profile of type '{kind}' needs the layers {}",
                missing.join(", ")
            ),
        );
    }
    Ok(())
}

/// Returns a profile's variables, with the values that the cluster has set.
pub(crate) fn variables_with_values(state: &State, profile: &Profile) -> Vec<Value> {
    let definitions = state
        .profile(&profile.uid)
        .map(|known| known.definitions.as_slice());
    let definitions = definitions.unwrap_or_default();
    let value = |name: &Value| {
        profile
            .variables
            .iter()
            .find(|variable| variable["name"] == *name)
    };
    let defined = definitions.iter().map(|definition| {
        let mut variable = variable_definition_json(state, definition);
        let given = value(&definition["name"]).map(|variable| variable["value"].clone());
        let is_set = given.as_ref().is_some_and(|value| value != "")
            || variable["defaultValue"] == crate::palette::objects::object::SECRET_MASK;
        variable["value"] = if definition["isSensitive"] == true && is_set {
            crate::palette::objects::object::SECRET_MASK.into()
        } else {
            given.unwrap_or_else(|| "".into())
        };
        variable
    });
    let is_defined = |variable: &&Value| {
        definitions
            .iter()
            .any(|known| known["name"] == variable["name"])
    };
    let others = profile
        .variables
        .iter()
        .filter(|variable| !is_defined(variable))
        .cloned();
    defined.chain(others).collect()
}

/// Fails if a required variable has neither a value nor a default.
pub(crate) fn check_variables(
    profile: &Profile,
    given: &[Value],
    place: &str,
) -> Result<(), ApiError> {
    let named = |name: &Value| given.iter().find(|variable| variable["name"] == *name);
    for definition in &profile.definitions {
        let value =
            named(&definition["name"]).map_or("", |variable| string_field(variable, "value"));
        let is_missing = value.is_empty() && string_field(definition, "defaultValue").is_empty();
        if definition["required"] == true && is_missing {
            let message = format!(
                "{place}.variables: '{}' needs a value",
                string_field(definition, "name")
            );
            return Err(ApiError::forbidden_by_rule(
                "ClusterProfileVariableRequired",
                message,
            ));
        }
    }
    Ok(())
}

/// Returns a variable's definition as responses show it.
pub(crate) fn variable_definition_json(state: &State, definition: &Value) -> Value {
    let mut shown = definition.clone();
    let has_sensitive_default =
        shown["isSensitive"] == true && !string_field(definition, "defaultValue").is_empty();
    if state.rules.masks_defaults && has_sensitive_default {
        shown["defaultValue"] = crate::palette::objects::object::SECRET_MASK.into();
    }
    shown
}
