//! Packs, which form the layers of a cluster profile, and the registries that offer them.

use serde_json::{Value, json};

use super::profile::Profile;
use crate::palette::api::call::Call;
use crate::palette::api::reply::{ApiError, HandlerResult, Reply};
use crate::palette::catalog::{
    CATALOGUE, CatalogEntry, REGISTRY_NAME, presets_json, supported_clouds,
};
use crate::palette::objects::object::{Object, SECRET_MASK, supports_sync, text_matches};
use crate::palette::state::{State, array_items, digest, string_field};

/// A layer of a profile.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Pack {
    pub(crate) name: String,
    pub(crate) layer: String,
    pub(crate) tag: String,
    pub(crate) values: String,
    pub(crate) uid: String,
    pub(crate) registry_uid: String,
    /// `spectro`, `helm`, `manifest` or `oci`.
    pub(crate) kind: String,
    pub(crate) manifests: Vec<Manifest>,
    pub(crate) has_floating_tag: bool,
}

/// A Kubernetes manifest that is attached to a pack.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Manifest {
    pub(crate) uid: String,
    pub(crate) name: String,
    pub(crate) content: String,
}

/// Derives a stable UID from a name.
pub(crate) fn uid_from_name(name: &str) -> String {
    format!("{}{}", digest(name), &digest(&format!("{name}."))[..8])
}

impl CatalogEntry {
    /// Returns one version of the pack as a profile layer.
    pub(crate) fn to_pack(&self, tag: &str) -> Pack {
        Pack {
            name: self.name.to_owned(),
            layer: self.layer.to_owned(),
            tag: tag.to_owned(),
            values: self.values_for_version(tag),
            uid: uid_from_name(&format!("pack/{}/{tag}", self.name)),
            registry_uid: uid_from_name(REGISTRY_NAME),
            kind: "spectro".to_owned(),
            manifests: Vec::new(),
            has_floating_tag: false,
        }
    }
}

/// A pack as a registry offers it.
struct RegistryPack<'s> {
    /// Its versions as layers, the oldest first.
    versions: Vec<Pack>,
    display: &'s str,
    addon: &'s str,
    clouds: &'static [&'static str],
    registry: &'s Object,
}

impl State {
    fn catalog_pack(&self, listed: &CatalogEntry, tag: &str) -> Pack {
        let mut pack = listed.to_pack(tag);
        if self.rules.repushes_packs {
            pack.values += "revision: 2\n";
        }
        pack
    }

    /// Returns the available packs: the catalog, plus `added_packs` for each synced registry that a client has added.
    fn available_packs(&self) -> Vec<RegistryPack<'_>> {
        let mut offers = Vec::new();
        for registry in self.objects_of_kind("registry") {
            if registry.is_builtin {
                offers.extend(CATALOGUE.iter().map(|listed| {
                    RegistryPack {
                        versions: listed
                            .tags
                            .iter()
                            .map(|tag| self.catalog_pack(listed, tag))
                            .collect(),
                        display: listed.display,
                        addon: listed.addon,
                        clouds: supported_clouds(listed.name),
                        registry,
                    }
                }));
            } else if supports_sync(registry) {
                offers.extend(self.added_packs.iter().map(|(name, tags)| {
                    RegistryPack {
                        versions: tags
                            .iter()
                            .map(|tag| custom_pack(registry, name, tag))
                            .collect(),
                        display: name,
                        addon: "",
                        clouds: &["all"],
                        registry,
                    }
                }));
            }
        }

        for pack in &self.imported_packs {
            let known = offers
                .iter_mut()
                .find(|offer| offer.name() == pack.name && offer.registry.uid == pack.registry_uid);
            match (
                known,
                self.objects_of_kind("registry")
                    .find(|registry| registry.uid == pack.registry_uid),
            ) {
                (Some(offer), _) => offer.versions.push(pack.clone()),
                (None, Some(registry)) => offers.push(RegistryPack {
                    versions: vec![pack.clone()],
                    display: &pack.name,
                    addon: "",
                    clouds: &["all"],
                    registry,
                }),
                (None, None) => {}
            }
        }

        offers
    }

    /// Adds the unknown packs of an exported profile to the built-in registry, with the exported values as their
    /// defaults.
    pub(crate) fn import_packs(&mut self, export: &mut Value) {
        let packs = export
            .pointer_mut("/spec/template/packs")
            .and_then(Value::as_array_mut);
        for exported in packs
            .into_iter()
            .flatten()
            .filter(|pack| pack.is_object() && pack["type"] != "manifest")
        {
            let or = |field: &str, default: &str| {
                Some(string_field(exported, field))
                    .filter(|text| !text.is_empty())
                    .unwrap_or(default)
                    .to_owned()
            };
            let name = string_field(exported, "name")
                .rsplit("--")
                .next()
                .unwrap_or_default();
            let tag = or("version", string_field(exported, "tag"));
            let pack = Pack {
                name: name.to_owned(),
                layer: or("layer", "addon"),
                values: or("values", ""),
                uid: uid_from_name(&format!("pack/{name}/{tag}")),
                registry_uid: uid_from_name(REGISTRY_NAME),
                kind: or("type", "spectro"),
                manifests: Vec::new(),
                has_floating_tag: false,
                tag,
            };

            let known = self
                .available_packs()
                .into_iter()
                .flat_map(|offer| offer.versions)
                .find(|version| version.name == pack.name && version.tag == pack.tag);
            exported["tag"] = pack.tag.clone().into();
            exported["registryUid"] = known.as_ref().unwrap_or(&pack).registry_uid.clone().into();
            if known.is_none() {
                self.imported_packs.push(pack);
            }
        }
    }
}

/// Builds one version of a pack or chart for a registry that a client has added.
fn custom_pack(registry: &Object, name: &str, tag: &str) -> Pack {
    let kind = match registry.subtype {
        "helm" => "helm",
        "pack" => "spectro",
        _ => "oci",
    };
    Pack {
        name: name.to_owned(),
        layer: "addon".to_owned(),
        tag: tag.to_owned(),
        values: format!("pack:\n  namespace: {name}\ncharts:\n  {name}: {{}}\n"),
        uid: uid_from_name(&format!("pack/{}/{name}/{tag}", registry.uid)),
        registry_uid: registry.uid.clone(),
        kind: kind.to_owned(),
        manifests: Vec::new(),
        has_floating_tag: false,
    }
}

impl RegistryPack<'_> {
    fn name(&self) -> &str {
        self.versions.first().map_or("", |pack| &pack.name)
    }

    /// Finds a version by UID, or else by tag. The UID takes precedence.
    fn find_version(&self, uid: &str, tag: &str) -> Option<&Pack> {
        let mut versions = self.versions.iter();
        let by_uid = versions.find(|pack| pack.uid == uid);
        by_uid.or_else(|| self.versions.iter().find(|pack| pack.tag == tag))
    }

    /// Returns one version as `v1PackSummarySpec`, plus the fields of other responses.
    fn version_json(&self, state: &State, pack: &Pack) -> Value {
        let mut json = pack.entity_json(state);
        let spec = &mut json["spec"];
        spec["displayName"] = self.display.into();
        spec["addonType"] = self.addon.into();
        spec["cloudTypes"] = json!(self.clouds);
        spec["template"] = json!({"manifest": "", "values": pack.values, "parameters": {"inputParameters": [], "outputParameters": []}});
        json["kind"] = "Pack".into();
        json["apiVersion"] = "cluster.spectrocloud.com/v1alpha1".into();
        json
    }

    /// Builds the JSON for Palette's `v1RegistryPackMetadata` schema.
    fn registry_json(&self) -> Value {
        let latest = self.versions.last();
        json!({
            "annotations": {}, "latestPackUid": latest.map(|pack| &pack.uid), "latestVersion": latest.map(|pack| &pack.tag),
            "logoUrl": "", "name": self.registry.name(), "scope": self.registry.scope(), "uid": self.registry.uid,
        })
    }

    /// Builds the JSON for Palette's `v1PackTagEntity` schema.
    fn tags_json(&self, versions: &[Pack]) -> Value {
        let tags = versions.iter().map(|pack| {
            json!({"packUid": pack.uid, "tag": pack.tag, "version": pack.tag, "group": "", "parentTags": []})
        });
        let values = versions.iter().map(|pack| {
            json!({
                "packUid": pack.uid, "values": pack.values, "annotations": {}, "dependencies": [], "presets": presets_json(&pack.name),
                "readme": format!("# {} {}\n", self.display, pack.tag), "schema": [],
            })
        });
        json!({
            "name": self.name(), "displayName": self.display, "layer": versions.first().map(|pack| &pack.layer),
            "addonType": self.addon, "addonSubType": "", "cloudTypes": self.clouds, "logoUrl": "",
            "registryUid": self.registry.uid, "packValues": values.collect::<Vec<_>>(), "tags": tags.collect::<Vec<_>>(),
        })
    }
}

impl Pack {
    /// Parses a pack from a request, with defaults from its registry. `place` is the field path for errors.
    pub(crate) fn from_request_json(
        state: &State,
        wanted: &Value,
        place: &str,
    ) -> Result<Self, ApiError> {
        let name = string_field(wanted, "name");
        let kind = match string_field(wanted, "type") {
            "" => "spectro",
            kind => kind,
        };
        let mut pack = Self {
            name: name.to_owned(),
            layer: "addon".to_owned(),
            tag: string_field(wanted, "tag").to_owned(),
            values: String::new(),
            uid: string_field(wanted, "uid").to_owned(),
            registry_uid: string_field(wanted, "registryUid").to_owned(),
            kind: kind.to_owned(),
            manifests: Vec::new(),
            has_floating_tag: false,
        };

        // A profile can include a pack twice by using a name such as `another--nginx`.
        let offered_name = name.rsplit("--").next().unwrap_or_default();
        let mut offers = state.available_packs();
        offers.retain(|offer| offer.name() == offered_name);
        let at = offers
            .iter()
            .position(|offer| offer.registry.uid == pack.registry_uid);
        let at = at.or((kind == "spectro").then_some(0));
        if let Some(offer) = at.and_then(|at| offers.get(at)) {
            let known = offer.find_version(&pack.uid, &pack.tag).ok_or_else(|| {
                let tags: Vec<&str> = offer
                    .versions
                    .iter()
                    .map(|version| version.tag.as_str())
                    .collect();
                let message = format!(
                    "{place}.tag: pack '{name}' has no version '{}', only {}",
                    pack.tag,
                    tags.join(", ")
                );
                ApiError::forbidden_by_rule("InvalidPackVersion", message)
            })?;
            pack = Self {
                name: pack.name,
                kind: pack.kind,
                ..known.clone()
            };
        } else if kind == "spectro" {
            let message = format!("{place}.name: no registry has a pack '{name}'");
            return Err(ApiError::forbidden_by_rule("PackNotSupported", message));
        } else if pack.uid.is_empty() {
            pack.uid = uid_from_name(&format!("pack/{}/{name}/{}", pack.registry_uid, pack.tag));
        }

        pack.apply_values_and_manifests(wanted);
        pack.has_floating_tag = state.rules.stores_floating_tags;
        if state.rules.rewrites_pack_values {
            let lines = pack.values.split_inclusive('\n');
            pack.values = lines
                .map(|line| {
                    if line.starts_with("  namespace:") {
                        "  namespace: palette-system\n"
                    } else {
                        line
                    }
                })
                .collect();
        }
        Ok(pack)
    }

    pub(crate) fn shown_tag(&self) -> String {
        match self.tag.rsplit_once('.') {
            Some((series, _)) if self.has_floating_tag => format!("{series}.x"),
            _ => self.tag.clone(),
        }
    }

    /// Applies a request's values and manifests. A manifest without a UID gets a UID derived from its content.
    pub(crate) fn apply_values_and_manifests(&mut self, wanted: &Value) {
        if let Some(values) = wanted["values"]
            .as_str()
            .filter(|values| !values.is_empty())
        {
            values.clone_into(&mut self.values);
        }
        if wanted["manifests"].is_array() {
            let manifests = array_items(&wanted["manifests"]).iter();
            self.manifests = manifests
                .map(|manifest| Manifest {
                    uid: match string_field(manifest, "uid") {
                        "" => uid_from_name(&manifest.to_string()),
                        uid => uid.to_owned(),
                    },
                    name: string_field(manifest, "name").to_owned(),
                    content: string_field(manifest, "content").to_owned(),
                })
                .collect();
        }
    }

    /// Returns the values with passwords masked. Palette finds passwords in the pack's schema. Simulated packs have no
    /// schema, so every key that ends in `password` counts. Empty values and variable references stay visible.
    fn masked_values(&self) -> String {
        let mask = |line: &str| {
            let (key, value) = line.split_once(": ")?;
            let secret = value.trim().trim_matches(['"', '\'']);
            let is_password =
                key.to_ascii_lowercase().ends_with("password") && !key.contains(['#', '{']);
            let is_literal =
                !secret.is_empty() && !secret.contains("{{") && !value.starts_with(['|', '>']);
            (is_password && is_literal).then(|| format!("{key}: '{SECRET_MASK}'"))
        };
        let lines = self.values.split('\n');
        let lines: Vec<String> = lines
            .map(|line| mask(line).unwrap_or_else(|| line.to_owned()))
            .collect();
        lines.join("\n")
    }

    fn manifest_references(&self) -> Vec<Value> {
        let manifests = self.manifests.iter();
        manifests
            .map(|manifest| json!({"kind": "manifest", "name": manifest.name, "uid": manifest.uid}))
            .collect()
    }

    /// Builds the JSON for Palette's `v1PackRef` schema.
    pub(crate) fn reference_json(&self) -> Value {
        json!({
            "name": self.name, "layer": self.layer, "tag": self.shown_tag(), "version": self.tag, "type": self.kind, "values": self.masked_values(),
            "packUid": self.uid, "registryUid": self.registry_uid, "digest": digest(&self.values), "annotations": {},
            "manifests": self.manifest_references(),
        })
    }

    /// Builds the JSON for Palette's `v1ClusterProfilePacksEntity` schema.
    pub(crate) fn entity_json(&self, state: &State) -> Value {
        let started_ms = state.started_ms;
        json!({
            "metadata": state.resource_metadata_json(None, &self.name, &self.uid, started_ms, started_ms),
            "spec": {
                "name": self.name, "displayName": self.name, "layer": self.layer, "version": self.tag, "type": self.kind, "values": self.masked_values(),
                "registryUid": self.registry_uid, "cloudTypes": supported_clouds(&self.name), "digest": digest(&self.values), "annotations": {},
                "manifests": self.manifest_references(), "presets": [], "schema": [], "logoUrl": "",
            },
            "status": {},
        })
    }

    /// Builds the JSON for Palette's `v1PackRefSummary` schema.
    pub(crate) fn summary_json(&self) -> Value {
        json!({
            "name": self.name, "displayName": self.name, "layer": self.layer, "tag": self.shown_tag(), "version": self.tag, "type": self.kind,
            "packUid": self.uid, "annotations": {},
        })
    }
}

impl Manifest {
    /// Builds the JSON for Palette's `v1ManifestEntity` schema.
    pub(crate) fn to_json(&self, state: &State) -> Value {
        let content = json!({"content": self.content, "digest": digest(&self.content)});
        json!({
            "metadata": state.resource_metadata_json(None, &self.name, &self.uid, state.started_ms, state.started_ms),
            "name": self.name, "uid": self.uid, "content": self.content, "digest": digest(&self.content),
            "spec": {"published": content},
        })
    }
}

/// Handles `GET /v1/packs`.
pub(crate) fn list(state: &State, call: &Call) -> HandlerResult {
    let offers = state.available_packs();
    let all = offers.iter().flat_map(|offer| {
        let versions = offer.versions.iter();
        versions.map(|pack| offer.version_json(state, pack))
    });
    call.list_reply(state, all.collect())
}

/// `POST /v1/packs/search`: lists a pack once, even if several registries have it.
pub(crate) fn search(state: &State, call: &Call) -> HandlerResult {
    let filter = &call.body["filter"];
    let is_one_of = |name: &str, found: &str| {
        let wanted = array_items(&filter[name]);
        wanted.is_empty()
            || wanted
                .iter()
                .any(|wanted| wanted == found || wanted == "all")
    };

    let mut found: Vec<Value> = Vec::new();
    for offer in state.available_packs() {
        let Some(latest) = offer.versions.last() else {
            continue;
        };
        let fits = text_matches(&filter["name"], &latest.name)
            && text_matches(&filter["displayName"], offer.display)
            && is_one_of("layer", &latest.layer)
            && is_one_of("type", &latest.kind)
            && (offer.clouds.iter())
                .any(|cloud| *cloud == "all" || is_one_of("environment", cloud))
            && is_one_of("addOnType", offer.addon)
            && is_one_of("registryUid", &offer.registry.uid);
        if !fits {
            continue;
        }

        let known = found.iter_mut().find(|known| {
            let spec = &known["spec"];
            spec["name"] == latest.name.as_str() && spec["type"] == latest.kind.as_str()
        });
        if let Some(registries) =
            known.and_then(|family| family["spec"]["registries"].as_array_mut())
        {
            registries.push(offer.registry_json());
        } else {
            let mut json = offer.version_json(state, latest);
            json["spec"]["registries"] = json!([offer.registry_json()]);
            found.push(json);
        }
    }

    call.list_reply(state, found)
}

/// Handles `GET /v1/packs/{packName}/registries/{registryUid}`.
pub(crate) fn get_registry_pack(state: &State, call: &Call) -> HandlerResult {
    let name = call.path_param("packName");
    let registry = call.path_param("registryUid");
    let mut offers = state.available_packs().into_iter();
    let found = offers.find(|offer| offer.registry.uid == registry && offer.name() == name);
    let found = found.ok_or_else(|| {
        let mut api_error = ApiError::not_found("pack", name);
        let added = state.objects_of_kind("registry").filter(|registry| !registry.is_builtin);
        if added.into_iter().any(|known| known.uid == registry) {
            api_error.message += &format!(
                ". To simulate a pack from your own registry, send PUT /_testbed/palette {{\"packs\": {{\"{name}\": [\"1.0.0\"]}}}}"
            );
        }
        api_error
    })?;
    call.shaped_reply(state, &found.tags_json(&found.versions))
}

/// Returns the `v1PackTagEntity` for one version's UID. Packs in a private registry are found once a profile uses them.
fn pack_version_json(state: &State, uid: &str) -> Result<Value, ApiError> {
    let offers = state.available_packs();
    let with_uid = |pack: &&Pack| pack.uid == uid;
    let mut offered = offers.iter().filter_map(|offer| {
        let pack = offer.versions.iter().find(with_uid)?;
        Some(offer.tags_json(std::slice::from_ref(pack)))
    });
    let taken = || {
        let mut packs = state.profiles.iter().flat_map(Profile::current_packs);
        let pack = packs.find(with_uid)?;
        let mut registries = state.objects_of_kind("registry");
        let offer = RegistryPack {
            // The profile's values are not the chart's defaults.
            versions: vec![Pack {
                values: String::new(),
                ..pack.clone()
            }],
            display: &pack.name,
            addon: "",
            clouds: &["all"],
            registry: registries.find(|registry| registry.uid == pack.registry_uid)?,
        };
        Some(offer.tags_json(&offer.versions))
    };
    let found = offered.next().or_else(taken);
    found.ok_or_else(|| ApiError::not_found("pack", uid))
}

/// Handles `GET /v1/packs/{uid}`.
pub(crate) fn get_pack(state: &State, call: &Call) -> HandlerResult {
    call.shaped_reply(state, &pack_version_json(state, call.path_param("uid"))?)
}

/// Handles `GET /v1/packs/{uid}/readme`.
pub(crate) fn get_readme(state: &State, call: &Call) -> HandlerResult {
    let version = pack_version_json(state, call.path_param("uid"))?;
    Ok(Reply::ok(
        json!({"readme": version["packValues"][0]["readme"]}),
    ))
}
