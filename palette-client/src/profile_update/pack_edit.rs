//! Computes a profile's pack after `update_pack`. A new version keeps the profile's changes to the default values.

use pack_values::{Baseline, Deviations, Values};
use sdk_transport::{Error, ErrorKind};

use crate::{Client, Pack, UpdatePackOptions, has_masked_value};

pub(crate) async fn edit_pack(
    client: &Client,
    current: &Pack,
    options: &UpdatePackOptions,
    cloud: &str,
) -> Result<Pack, Error> {
    let failure = |kind, reason: String| {
        Error::new(
            kind,
            format!("cannot update pack \"{}\": {reason}", current.name),
        )
        .with_hint("pass the pack's complete text as `values`")
    };

    let mut pack = current.clone();
    if let Some(tag) = options.tag.as_ref().filter(|tag| **tag != current.tag) {
        let registry = Some(&*current.registry_uid).filter(|uid| !uid.is_empty());
        pack = client
            .find_pack(&current.name, tag, registry, cloud)
            .await?;
        if options.values.is_none() && !current.values.is_empty() {
            let defaults = client.default_pack_values(&current.pack_uid).await?;
            pack.values = merge_onto_new_defaults(&defaults, &current.values, &pack.values)
                .map_err(|error| failure(ErrorKind::StateConflict, error.to_string()))?;
        }
    }

    if let Some(values) = &options.values {
        pack.values.clone_from(values);
    }
    if let Some(patch) = &options.patch {
        let patch = patch
            .as_object()
            .ok_or_else(|| Error::invalid_input("`patch` must be an object"))?;
        let patched = Values::parse(&pack.values)
            .and_then(|values| values.patched(patch, pack.helm_scope(&values)));
        pack.values =
            patched.map_err(|error| failure(ErrorKind::InvalidInput, error.to_string()))?;
    }

    if has_masked_value(&pack.values) {
        return Err(failure(
            ErrorKind::InvalidInput,
            "a password in its values is masked".to_owned(),
        ));
    }
    Ok(pack)
}

fn merge_onto_new_defaults(
    old_defaults: &str,
    current: &str,
    new_defaults: &str,
) -> Result<String, pack_values::Error> {
    if current == old_defaults {
        return Ok(new_defaults.to_owned());
    }
    Baseline::new(Values::parse(old_defaults)?, Deviations::default()).merge(
        &Values::parse(current)?,
        &Values::parse(new_defaults)?,
        &[],
    )
}
