//! Conversion of a cluster's profiles to the fields of a document.

use lifecycle_core::spec::{
    AddonProfile, ClusterDocument, ClusterProfile as ProfileReference, PackOverride, SecretVariable,
};
use palette_client::{Client, MASK, has_masked_value};
use sdk_transport::{Error, ErrorKind};

use crate::Problem;
use crate::document::masked_secrets::{has_mask, unmask};
use crate::document::pack_files::as_inline_values;
use crate::gate::masks::find_below;
use crate::palette::store::profile_values::derive_edits;
use crate::palette::store::profiles::{AttachedProfile, ProfileEntry};

/// The form in which an exported document has its pack overrides.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Overrides {
    Values,
    /// Only overrides that no patch can express have `values`.
    Patches,
}

/// Sets `cluster_profile` and `addon_profiles`. Returns a warning for everything that they cannot express.
pub(crate) fn export_profiles(
    attached: &[AttachedProfile],
    form: Overrides,
    document: &mut ClusterDocument,
) -> Vec<String> {
    let mut warnings = Vec::new();
    for profile in attached {
        let name = &profile.copy.name;
        let exported = export_profile(profile, form, &mut warnings);

        let is_same = |other: &AddonProfile| other.name == *name && other.scope == exported.scope;
        if !profile.is_addon() {
            document.cluster_profile = Some(exported);
        } else if document.addon_profiles.iter().any(is_same) {
            let version = &profile.copy.profile_version;
            warnings.push(format!("the document omits version {version} of profile \"{name}\", which is attached twice"));
        } else {
            let plain = exported
                .variables
                .into_iter()
                .map(|(name, value)| (name, value.into()));
            let secrets = exported
                .secret_variables
                .into_iter()
                .map(|(name, secret)| (name, secret.into()));
            document.addon_profiles.push(AddonProfile {
                name: name.clone(),
                version: exported.version,
                scope: exported.scope,
                packs: exported.packs,
                variables: plain.chain(secrets).collect(),
            });
        }
    }

    warnings
}

/// Gives the masks in an entry the values that the cluster has. Returns an error for each mask that has none.
pub(crate) fn unmask_entry(
    entry: &mut ProfileEntry,
    attached: Option<&AttachedProfile>,
) -> Vec<Problem> {
    if !has_mask(&entry.desired) {
        return Vec::new();
    }

    if let Some(attached) = attached {
        let mut stored = export_profile(attached, Overrides::Patches, &mut Vec::new());
        for pack in &attached.copy.packs {
            let at = stored.packs.iter().position(|own| own.name == pack.name);
            let mut own = at.map_or_else(
                || PackOverride::new(&pack.name),
                |at| stored.packs.remove(at),
            );
            own.values = Some(as_inline_values(pack.values.clone()));
            stored.packs.push(own);
        }
        unmask(&mut entry.desired.packs, &stored.packs);
        unmask(&mut entry.desired.variables, &stored.variables);
    }
    find_below(&entry.path, &serde_json::json!(entry.desired))
}

fn export_profile(
    profile: &AttachedProfile,
    form: Overrides,
    warnings: &mut Vec<String>,
) -> ProfileReference {
    let name = &profile.copy.name;
    let versions = [&profile.copy.profile_version, &profile.source.spec.version];
    let mut exported = ProfileReference::new().name(name).scope(profile.scope());
    exported.version = versions
        .into_iter()
        .find(|version| !version.is_empty())
        .cloned();

    if profile.has_pending_update {
        warnings.push(format!("profile \"{name}\" has a pending update; the document has the pack values from before that update"));
    }

    for pack in &profile.copy.packs {
        if profile.overrides(pack) {
            // With a pending update, the profile no longer has the values that the cluster copied.
            let exports_patches = form == Overrides::Patches && !profile.has_pending_update;
            let edits = match profile.source_pack(&pack.name) {
                Some(source) if exports_patches && !has_masked_value(&pack.values) => {
                    derive_edits(&source.values, pack)
                }
                _ => None,
            };
            let mut own = PackOverride::new(&pack.name);
            match edits {
                None | Some([None, None]) => {
                    own.values = Some(as_inline_values(pack.values.clone()));
                }
                Some([patch, append]) => (own.patch, own.append) = (patch, append),
            }
            exported.packs.push(own);

            if has_masked_value(&pack.values) {
                warnings.push(format!(
                    "the document has {MASK} in place of the passwords of pack \"{}\"",
                    pack.name
                ));
            }
        }
    }

    for variable in profile.variables.iter().flatten() {
        let secret = profile.applied.secrets.get(&variable.name);
        if let Some((env, version)) = secret
            .filter(|secret| !secret.env.is_empty())
            .and_then(|secret| Some((&secret.env, secret.version?)))
        {
            exported.secret_variables.insert(
                variable.name.clone(),
                SecretVariable::new(env).version(version),
            );
        } else if variable.is_overridden() && secret.is_some() {
            // A mask keeps the variable managed. Its omission would reset it.
            exported
                .variables
                .insert(variable.name.clone(), MASK.to_owned());
            warnings.push(format!(
                "the document masks secret variable \"{}\" of profile \"{name}\"",
                variable.name
            ));
        } else if variable.is_overridden() && variable.is_secret {
            warnings.push(format!(
                "the document omits secret variable \"{}\" of profile \"{name}\"",
                variable.name
            ));
        } else if variable.is_overridden() {
            exported
                .variables
                .insert(variable.name.clone(), variable.value.clone());
        }
    }

    exported
}

/// Returns a warning for each manifest that the cluster has added, edited or removed. Documents have no field for that.
pub(crate) async fn omitted_manifests(
    palette: &Client,
    profile: &AttachedProfile,
) -> Result<Vec<String>, Error> {
    let cluster = palette.cluster(&profile.cluster_uid);
    let source = palette.cluster_profile(&profile.copy.uid);
    let unreadable = [ErrorKind::NotFound, ErrorKind::Forbidden, ErrorKind::Decode];

    let mut warnings = Vec::new();
    for pack in &profile.copy.packs {
        let published = profile.source_pack(&pack.name).cloned().unwrap_or_default();
        let read = tokio::try_join!(
            cluster.pack_manifests(pack),
            source.published_manifests(&published)
        );
        let Some((own, inherited)) = crate::problem::ignore_error_kinds(&unreadable, read)? else {
            warnings.push(format!("the document omits any changes to the manifests of pack \"{}\", which cannot be read", pack.name));
            continue;
        };

        let mut omit = |part: &str, name: &str| {
            warnings.push(format!(
                "the document omits {part}manifest \"{name}\" of pack \"{}\"",
                pack.name
            ));
        };
        for manifest in &own {
            match inherited
                .iter()
                .find(|original| original.name == manifest.name)
            {
                None => omit("", &manifest.name),
                Some(it) if it.content != manifest.content => {
                    omit("the cluster's own content for ", &it.name);
                }
                Some(_) => {}
            }
        }
        for removed in inherited
            .iter()
            .filter(|manifest| own.iter().all(|own| own.name != manifest.name))
        {
            omit("that the cluster lacks ", &removed.name);
        }
    }
    Ok(warnings)
}
